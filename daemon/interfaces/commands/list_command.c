/* list_command.c - the `cases` command and GET /v1/cases. */
#include "answers.h"
#include "commands/lists.h"

enum {
        LIMIT_DEFAULT = 50,
        LIMIT_MAX = 10000,
        CSV_ROWS_PER_REPLY = 1000 /* A reply needs about 5 kB of memory per row. */
};

static int json_rows_write(const Listing *l)
{
        const PageView *p = &l->view;
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        json_open(&p->q->json, '[');
        for (size_t i = 0; i < l->results.count; i++) {
                ListRow row;
                arena_reset(scratch);
                const int r = list_row_load(p, &l->results.hits[i], scratch, &row);
                if (r < 0)
                        return r;
                case_write(&p->q->json, &row.c, response_text(&row.response, FIELD_NAME), p->now);
        }
        json_close(&p->q->json, ']');
        if (l->results.has_more)
                buffer_put_literal(&p->q->about, "{\"is_cut\":true}");
        return 0;
}

/* Writes one chunk of a CSV export as {"header", "rows", "next"}. "next" is the command-line option that fetches the
 * following chunk. */
static int csv_chunk_write(const Listing *l, bool wants_all)
{
        Request *q = l->view.q;
        const CaseFilter *filter = &l->query.filter;
        Buffer header = buffer_in(q->arena), rows = buffer_in(q->arena);
        ListExport export;
        Text next = TEXT_NONE;
        list_export_begin(l, &header, &export);
        const int r = list_export_rows(&l->view, &export, export.count, &rows);
        const bool is_newest_first = !filter->is_urgent_first && !filter->is_by_value;
        if (wants_all && l->results.has_more)
                next = is_newest_first && filter->skip == 0
                               ? arena_textf(q->arena, "--before=%lld", (long long)export.hits[export.count - 1].number)
                               : arena_textf(q->arena, "--skip=%zu", filter->skip + export.count);
        json_object(&q->json, J_TEXT("header", buffer_text(&header)), J_TEXT("rows", buffer_text(&rows)),
                    J_TEXT("next", next));
        return r;
}

void command_cases(Request *q, const CasesArgs *a, Session *session, WallTime now)
{
        Listing l = {
                page_view(q, session, now),
                { [FILTER_SEARCH] = a->search,
                  [FILTER_STATE] = state_filter_from_flags(a->state, a->open, a->overdue),
                  [FILTER_OWNER] = a->owner,
                  [FILTER_UNIT] = a->unit,
                  [FILTER_TERRITORY] = a->territory,
                  [FILTER_SEVERITY] = a->severity,
                  [FILTER_TOPIC] = a->topic,
                  [FILTER_PERIOD] = a->period,
                  [FILTER_SORT] = a->sort,
                  [FILTER_FROM] = a->from,
                  [FILTER_UNTIL] = a->until,
                  [FILTER_DEPARTMENT] = a->department,
                  [FILTER_SOURCE] = a->source,
                  [FILTER_CUSTOMER] = a->customer,
                  [FILTER_ACCOUNT] = a->account },
                .query.filter = { .before = a->before, .skip = (size_t)a->skip },
        };
        const size_t default_limit = a->csv ? CSV_ROWS_PER_REPLY : LIMIT_DEFAULT;
        l.query.filter.limit = a->limit > 0 ? (size_t)MIN_OF(a->limit, (int64_t)LIMIT_MAX) : default_limit;
        if (listing_run(&l))
                (void)store_answered(q, session, a->csv ? csv_chunk_write(&l, a->limit == 0) : json_rows_write(&l));
}
