/* list_command.c - the `cases` command and GET /v1/cases. */
#include <sysexits.h>

#include "list_parts.h"

enum {
        LIMIT_DEFAULT = 50,
        LIMIT_MAX = 10000,
        CSV_ROWS_PER_REPLY = 5000
};

/* With only these the newest cases come straight from an index, which matters to programs that poll. */
static bool is_indexed(const Ask *q)
{
        static const char *const INDEXED[] = { "open", "overdue", "owner", "customer", "territory", "limit", "before" };
        for (size_t i = 0; i < q->option_count; i++)
                if (!text_is_one_of(q->options[i].name, INDEXED))
                        return false;
        return !text_is(ask_option(q, "territory"), FILTER_UNSET);
}

static bool number_read(Ask *q, const char *name, int64_t *number)
{
        return !ask_option(q, name).data || ask_number(q, ask_option(q, name), number);
}

static int json_rows_write(const Listing *l, size_t skip, size_t limit)
{
        const PageView *p = &l->view;
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const size_t end = MIN_OF(skip + limit, l->results.count);
        json_open(&p->q->json, '[');
        for (size_t i = skip; i < end; i++) {
                ListRow row;
                arena_reset(scratch);
                const int r = list_row_load(p, &l->query.access, &l->results.hits[i], scratch, &row);
                if (r < 0)
                        return r;
                case_write(&p->q->json, &row.c, response_text(&row.response, FIELD_NAME), p->now);
        }
        json_close(&p->q->json, ']');
        if (end < l->results.count)
                buffer_put_literal(&p->q->about, "{\"is_cut\":true}");
        return 0;
}

/* {"header", "rows", "next": the options that fetch the rest}. limit 0: all rows. */
static int csv_piece_write(const Listing *l, size_t skip, size_t limit)
{
        Ask *q = l->view.q;
        Buffer header = buffer_in(q->arena), rows = buffer_in(q->arena);
        ListExport export;
        Text next = TEXT_NONE;
        list_export_header(l, &header, &export);
        export.written = skip;
        const int r = list_export_rows(&l->view, &export, limit > 0 ? limit : CSV_ROWS_PER_REPLY, &rows);
        if (limit == 0 && export.written < export.count)
                next = l->query.is_newest_first && skip == 0
                               ? arena_textf(q->arena, "--before=%lld",
                                             (long long)export.hits[export.written - 1].number)
                               : arena_textf(q->arena, "--skip=%zu", export.written);
        json_object(&q->json, J_TEXT("header", buffer_text(&header)), J_TEXT("rows", buffer_text(&rows)),
                    J_TEXT("next", next));
        return r;
}

void desk_case_list(Ask *q, Session *session, WallTime now)
{
        const Config *config = session_config(session);
        const Text person = ask_option(q, "for");
        Listing l = { .view = { .q = q, .session = session, .config = config, .eyes.zone = config->zone, .now = now },
                      .query.is_newest_first = true };
        int64_t limit = 0, skip = 0;
        if (is_indexed(q)) {
                desk_cases(q, session, now);
                return;
        }
        l.view.reader = person.data ? roster_person(&config->roster, person, now) : NULL;
        if (person.data && !l.view.reader) {
                (void)ask_fail(q, EX_NOINPUT, "--for: nobody in people.csv has the id \"" TEXT_F "\"",
                               TEXT_ARG(person));
                return;
        }
        if (l.view.reader)
                l.view.eyes = (Reader){ l.view.reader->zone, language_find(l.view.reader->language) };
        if (!number_read(q, "limit", &limit) || !number_read(q, "skip", &skip) ||
            !number_read(q, "before", &l.query.before) || !listing_run(&l))
                return;
        const size_t first = MIN_OF((size_t)skip, l.results.count), most = (size_t)MIN_OF(limit, (int64_t)LIMIT_MAX);
        (void)store_answered(q, session,
                             ask_option(q, "csv").data ? csv_piece_write(&l, first, most)
                                                       : json_rows_write(&l, first, most > 0 ? most : LIMIT_DEFAULT));
}
