/* list_export.c - exports a list of cases or comments as CSV for a spreadsheet. */
#include <errno.h>
#include <math.h>

#include "base/beside.h"
#include "commands/lists.h"
#include "config/taxonomy.h"
#include "message/details.h"
#include "render/spreadsheet.h"
#include "stats/figure_labels.h"

/* The headings are in the order in which response_cells_write() and case_cells_write() write their cells. */
static const char *const RESPONSE_HEADINGS[] = {
        PHRASE("Case"),
        PHRASE("Submitted"),
        PHRASE("Customer"),
        PHRASE("Account"),
        PHRASE("Status"),
        PHRASE("Unit"),
        PHRASE("Territory"),
        "NPS",
        "CSAT",
        "CES",
        PHRASE("Comment"),
        PHRASE("Topics"),
};
static const char *const CASE_HEADINGS[] = {
        PHRASE("Owner"),  PHRASE("Severity"), PHRASE("Deadline"),  PHRASE("Phone"),
        PHRASE("Email"),  PHRASE("Attempts"), PHRASE("Contacted"), PHRASE("Hours to contact"),
        PHRASE("Closed"), PHRASE("Outcome"),  PHRASE("Cause"),
};

static void response_cells_write(Spreadsheet *s, const PageView *p, ListRow *row, Arena *scratch)
{
        const TextList topics = list_row_topics(p, row, scratch);
        Buffer joined = buffer_in(scratch);
        spreadsheet_put_number(s, row->is_masked ? NAN : (double)row->c.number, 0);
        spreadsheet_put_time(s, p->eyes.zone, row->submitted_at);
        spreadsheet_put_text(s, row->customer);
        spreadsheet_put_text(s, row->account);
        spreadsheet_put_text(s, row->status);
        spreadsheet_put_text(s, row->unit);
        spreadsheet_put_text(s, row->c.territory);
        for (int field = FIELD_NPS; field <= FIELD_CES; field++) {
                const Value *score = response_value(&row->response, (FieldId)field);
                spreadsheet_put_number(s, score->type == VALUE_NUMBER ? score->number : NAN, 1);
        }
        spreadsheet_put_text(s, row->comment);
        for (size_t i = 0; i < topics.count; i++)
                buffer_putf(&joined, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(topics.texts[i]));
        spreadsheet_put_text(s, buffer_text(&joined));
}

static void case_cells_write(Spreadsheet *s, const PageView *p, ListRow *row)
{
        const Case *c = &row->c;
        const Span wait = wall_since(c->contacted_at, c->submitted_at);
        const Text cause = row->is_full ? c->cause : config_cause(p->config, c->cause);
        spreadsheet_put_text(s, page_name(p, c->owner));
        spreadsheet_put_phrase(s, severity_text(c->severity));
        spreadsheet_put_time(s, p->eyes.zone, c->mode == MODE_UNIT ? WALL_NONE : c->window_ends_at);
        spreadsheet_put_text(s, row->is_full ? response_text(&row->response, FIELD_PHONE) : TEXT_NONE);
        spreadsheet_put_text(s, row->is_full ? response_text(&row->response, FIELD_EMAIL) : TEXT_NONE);
        spreadsheet_put_number(s, c->attempts, 0);
        spreadsheet_put_time(s, p->eyes.zone, c->contacted_at);
        spreadsheet_put_number(s, wall_is_set(c->contacted_at) ? (double)wait.us / (double)SPAN_HOUR.us : NAN, 1);
        spreadsheet_put_time(s, p->eyes.zone, c->closed_at);
        spreadsheet_put_text(s, row->outcome);
        spreadsheet_put_text(s, cause.data ? cause_label(p->config, cause, p->eyes.language) : TEXT_NONE);
}

static void custom_field_cells_write(Spreadsheet *s, const ListExport *export, ListRow *row, Arena *scratch)
{
        const Details details = details_of(row->is_full ? &row->response : NULL, s->language, scratch);
        for (size_t column = 0; column < export->label_count; column++) {
                size_t i = 0;
                while (i < details.count && !text_equal(details.items[i].label, export->labels[column]))
                        i++;
                const Value *value = i < details.count ? response_value(&row->response, details.items[i].field) : NULL;
                if (value && value->type == VALUE_NUMBER)
                        spreadsheet_put_number(s, value->number, 2);
                else
                        spreadsheet_put_text(s, value ? details.items[i].value : TEXT_NONE);
        }
}

static void custom_field_labels_collect(const Config *config, Arena *arena, ListExport *export)
{
        export->labels = arena_array(arena, Text, config->source_count * FIELDS_MAX);
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++)
                for (size_t i = 0; i < source_field_count(source); i++) {
                        const Text label = source_field_at(source, i)->label;
                        if (label.len > 0 && !text_is_among(label, export->labels, export->label_count))
                                export->labels[export->label_count++] = arena_text(arena, label);
                }
}

void list_export_begin(const Listing *l, Buffer *out, ListExport *ret)
{
        Spreadsheet s = { .out = out, .language = l->view.eyes.language };
        const bool has_parts = l->amount_count > 0 && !l->query.lists_comments;
        *ret = (ListExport){ .lists_comments = l->query.lists_comments,
                             .has_amounts = has_parts && subset_is_money(l->subset),
                             .has_shares = has_parts && !subset_is_money(l->subset),
                             .has_counted_cases = l->view.principal.has_counted_cases,
                             .hits = l->results.hits,
                             .count = l->results.count };
        custom_field_labels_collect(l->view.config, l->view.q->arena, ret);
        buffer_put_literal(out, SPREADSHEET_BOM);
        for (size_t i = 0; i < COUNT_OF(RESPONSE_HEADINGS); i++)
                spreadsheet_put_phrase(&s, RESPONSE_HEADINGS[i]);
        for (size_t i = 0; i < COUNT_OF(CASE_HEADINGS) && !ret->lists_comments; i++)
                spreadsheet_put_phrase(&s, CASE_HEADINGS[i]);
        for (size_t i = 0; i < ret->label_count; i++)
                spreadsheet_put_text(&s, ret->labels[i]);
        spreadsheet_put_phrase(&s, PHRASE("Source"));
        if (ret->has_amounts)
                spreadsheet_put_phrase(&s, PHRASE("Included in the total"));
        if (ret->has_shares) {
                spreadsheet_put_text(&s, share_part_label((FigureId)l->subset, s.language, out->arena));
                spreadsheet_put_text(&s, share_sample_label((FigureId)l->subset, s.language, out->arena));
        }
        spreadsheet_end_row(&s);
}

/* A case that a report counts for the user's team has a row even if it has left that team, so that the rows add up. */
static void moved_case_row_write(Spreadsheet *s, const ListExport *export, const CaseHit *hit)
{
        enum {
                STATUS_COLUMN = 4
        };
        const size_t columns = COUNT_OF(RESPONSE_HEADINGS) + COUNT_OF(CASE_HEADINGS) + export->label_count + 1;
        spreadsheet_put_number(s, (double)hit->number, 0);
        while (s->column < columns + export->has_amounts) {
                if (s->column == STATUS_COLUMN)
                        spreadsheet_put_phrase(s, PHRASE("the case is now assigned to someone else"));
                else
                        spreadsheet_put_text(s, TEXT_NONE);
        }
        if (export->has_shares) {
                spreadsheet_put_number(s, hit->counted, 0);
                spreadsheet_put_number(s, (double)hit->counted_of, 0);
        }
        spreadsheet_end_row(s);
}

int list_export_rows(const PageView *p, ListExport *export, size_t max, Buffer *out)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        Spreadsheet s = { .out = out, .language = p->eyes.language };
        for (size_t i = 0; i < max && export->written < export->count; i++) {
                ListRow row;
                give_way();
                arena_reset(scratch);
                const CaseHit *hit = &export->hits[export->written++];
                const int r = list_row_load(p, hit, scratch, &row);
                if (r == -ENOENT && export->has_counted_cases && !export->lists_comments)
                        moved_case_row_write(&s, export, hit);
                if (r == -ENOENT)
                        continue;
                if (r < 0)
                        return r;
                response_cells_write(&s, p, &row, scratch);
                if (!export->lists_comments)
                        case_cells_write(&s, p, &row);
                custom_field_cells_write(&s, export, &row, scratch);
                spreadsheet_put_text(&s, export->lists_comments && row.response.source->name.len > 0
                                                 ? row.response.source->name
                                                 : row.c.source);
                if (export->has_amounts)
                        spreadsheet_put_number(&s, row.counted.is_known ? row.counted.number : NAN, 2);
                if (export->has_shares) {
                        spreadsheet_put_number(&s, (double)row.share_part, 0);
                        spreadsheet_put_number(&s, (double)row.share_of, 0);
                }
                spreadsheet_end_row(&s);
        }
        return 0;
}
