/* rep_page.c - produces the page with one owner's open work, monthly results, commitments and notes, for a
 * one-to-one meeting with their manager. */
#include <errno.h>
#include <stdlib.h>

#include "calendar/date.h"
#include "page_parts.h"
#include "report/summary.h"
#include "team.h"
#include "text/grapheme.h"
#include "text/mask.h"
#include "web/web.h"

enum {
        MONTHS = 6,         /* The length of the default period, including the current month. */
        CASE_AGE_DAYS = 90, /* Actions are also searched for in cases up to this much older than the period. */
        CHART_POINTS_MIN = 3,
        NOTES_MAX = 10,
        NOTE_CHARACTERS = 400
};

typedef struct RepHistory {
        const PageView *view;
        Text id;
        WallTime from, until;
        int64_t kept_in_time, kept_late, declined;
        EventRow *notes;
        size_t note_count, note_capacity;
} RepHistory;

/* ---- commitments and notes --------------------------------------------------------------------------------------- */

static bool is_in_period(const RepHistory *h, WallTime t)
{
        return !wall_before(t, h->from) && wall_before(t, h->until);
}

/* Counts the commitment made by the event newest[made] as kept on time, kept late or declined, if it ended in the
 * period. It counts for its last assignee, against its last due time. */
static void commitment_outcome_tally(RepHistory *h, const EventRow *newest, int made)
{
        const int32_t number = newest[made].sequence;
        Text keeper = newest[made].event.keeper;
        WallTime due = newest[made].event.due_at;
        for (int i = made - 1; i >= 0; i--) {
                const CaseEvent *e = &newest[i].event;
                const FollowUp *changed = follow_up_find(e->follow_ups, number);
                if (events_is_undone(newest, i))
                        continue;
                if (e->keeps == number && (e->kind == EVENT_KEPT || e->kind == EVENT_DECLINE)) {
                        const WallTime done = case_event_done_at(e);
                        if (!text_equal(keeper, h->id) || !is_in_period(h, done))
                                return;
                        if (e->kind == EVENT_DECLINE)
                                h->declined++;
                        else if (wall_before(due, done))
                                h->kept_late++;
                        else
                                h->kept_in_time++;
                        return;
                }
                if (changed && wall_is_set(changed->due_at)) {
                        keeper = changed->who;
                        due = changed->due_at;
                }
        }
}

static void commitments_and_notes_collect(RepHistory *h, const EventRow *newest, int count)
{
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                if (e->kind == EVENT_UNDO || events_is_undone(newest, i))
                        continue;
                if (e->kind == EVENT_COMMIT || e->kind == EVENT_REFER) {
                        commitment_outcome_tally(h, newest, i);
                } else if (text_equal(e->by, h->id) && e->note.len > 0 && !text_is(e->note, WORDS_ERASED) &&
                           is_in_period(h, e->at)) {
                        h->notes = arena_grow(h->view->q->arena, h->notes, h->note_count, &h->note_capacity,
                                              sizeof(EventRow));
                        h->notes[h->note_count++] = newest[i];
                }
        }
}

static int note_compare_newest_first(const void *a, const void *b)
{
        const EventRow *x = a, *y = b;
        return (x->event.at.us < y->event.at.us) - (x->event.at.us > y->event.at.us);
}

/* Writes a note with its case. Notes may quote the customer, so this needs full access to the case. Returns 1 if the
 * note was written, 0 if it was skipped, or a negative errno. */
static int note_write_if_full_access(const PageView *p, const EventRow *note)
{
        Arena *arena = p->q->arena;
        ListRow row;
        const int r = list_row_load(p, &(CaseHit){ .number = note->case_number }, arena, &row);
        if (r < 0 || !row.is_full)
                return r == -ENOENT ? 0 : r;
        json_open(&p->q->json, '{');
        json_members(&p->q->json, J_TEXT("at", page_time(p, note->event.at)),
                     J_TEXT("note", grapheme_excerpt(arena, note->event.note, NOTE_CHARACTERS)));
        const int written = list_row_write(p, &row, false, arena);
        json_close(&p->q->json, '}');
        return written < 0 ? written : 1;
}

static int commitments_and_notes_write(const PageView *p, const FigureQuery *query)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        RepHistory h = { p, query->name, query->from, query->until };
        EventRow *acts = NULL;
        const int count = store_actions_in_cases_involving(session_store(p->session), h.id,
                                                           wall_sub(h.from, (Span){ CASE_AGE_DAYS * SPAN_DAY.us }),
                                                           h.until, scratch, &acts);
        if (count < 0)
                return count;
        for (int first = 0, end = 0; first < count; first = end) {
                while (end < count && acts[end].case_number == acts[first].case_number)
                        end++;
                commitments_and_notes_collect(&h, acts + first, end - first);
        }
        json_members(&p->q->json, J_INTEGER("kept_in_time", h.kept_in_time), J_INTEGER("kept_late", h.kept_late),
                     J_INTEGER("declined", h.declined));
        if (h.note_count > 1)
                qsort(h.notes, h.note_count, sizeof(EventRow), note_compare_newest_first);
        int r = 0;
        json_field_open(&p->q->json, "notes", '[');
        for (size_t i = 0, shown = 0; i < h.note_count && shown < NOTES_MAX; i++) {
                r = note_write_if_full_access(p, &h.notes[i]);
                if (r < 0)
                        return r;
                shown += r > 0;
        }
        json_close(&p->q->json, ']');
        return r;
}

/* ---- results ----------------------------------------------------------------------------------------------------- */

static void fraction_write(JsonWriter *w, const char *key, const Figure *share)
{
        json_key(w, key);
        json_object(w, J_INTEGER("part", (int64_t)share->moments.sum), J_INTEGER("n", share->moments.n));
}

/* Writes a period's results as counts, not percentages. A rep has few cases a month, and counts, unlike percentages,
 * need no minimum sample size. */
static void counts_write(const PageView *p, const Figures *f)
{
        JsonWriter *w = &p->q->json;
        json_members(w, J_TEXT("name", f->name), J_INTEGER("cases", f->cases),
                     J_TEXT("median", quantity_text(QUANTITY_SECONDS, f->of[FIGURE_WORKING_WAIT].estimate.value,
                                                    &(Notation){ p->eyes.language }, p->q->arena)));
        fraction_write(w, "on_time", &f->of[FIGURE_IN_TIME_OWN]);
        fraction_write(w, "recovered", &f->of[FIGURE_RECOVERY]);
}

static void results_write(const PageView *p, const FigureTable *table)
{
        JsonWriter *w = &p->q->json;
        const FigureGroups months = table->by[0];
        size_t points = 0;
        json_field_open(w, "months", '[');
        for (size_t i = 0; i < months.count; i++) {
                points += months.items[i].of[FIGURE_IN_TIME_OWN].is_enough;
                json_open(w, '{');
                counts_write(p, &months.items[i]);
                json_close(w, '}');
        }
        json_close(w, ']');
        json_field_bool(w, "has_chart", points >= CHART_POINTS_MIN && 2 * points > months.count);
        json_field_open(w, "counts", '{');
        counts_write(p, &table->all);
        json_close(w, '}');
}

/* ---- the page ---------------------------------------------------------------------------------------------------- */

static void tasks_filter_by_person(WorkQueue *tasks, Text who)
{
        const size_t count = tasks->count;
        tasks->count = 0;
        for (size_t i = 0; i < count; i++)
                if (text_equal(tasks->items[i].who, who))
                        tasks->items[tasks->count++] = tasks->items[i];
}

static int open_work_write(const PageView *p, Text id)
{
        const CaseQuery query = { p->principal, p->config, { STATE_FILTER_OPEN, p->now, .owner = id } };
        const CaseFilter filter = case_list_filter(&query, p->q->arena);
        OwnerLoad *load = NULL;
        TeamTasks tasks;
        const int count = store_owner_loads(session_store(p->session), &filter, p->q->arena, &load);
        const int r = count < 0 ? count : team_tasks_find(p, p->principal.is_case_reader, &tasks);
        if (r < 0)
                return r;
        tasks_filter_by_person(&tasks.commitments, id);
        tasks_filter_by_person(&tasks.requests, id);
        tasks_filter_by_person(&tasks.replies, id);
        owner_case_counts_write(&p->q->json, count > 0 ? load : &(OwnerLoad){ 0 });
        return team_tasks_write(p, &tasks);
}

static bool optional_day_read(const PageView *p, const char *name, int64_t *day)
{
        const Text value = web_parameter(p->q->arena, p->query, name);
        return value.len == 0 || (!date_parse(value, p->q->arena, day) && *day > 0) ||
               listing_reject_filter_value(&(Listing){ *p }, text_from(name), value);
}

static bool period_read(const PageView *p, Text name, ReportPeriod *ret)
{
        int64_t last = zone_day(p->eyes.zone, p->now);
        if (name.len > 0)
                return report_period_named(name, last, ret) ||
                       listing_reject_filter_value(&(Listing){ *p }, TEXT("period"), name);
        if (!optional_day_read(p, "until", &last))
                return false;
        const Civil end = civil_from_days(last);
        const int month = end.year * 12 + end.month - MONTHS;
        int64_t first = civil_days(month / 12, month % 12 + 1, 1);
        if (!optional_day_read(p, "from", &first))
                return false;
        /* The previous period is empty, because the page compares months instead. */
        *ret = (ReportPeriod){ first, last + 1, first, first };
        return first <= last ||
               request_fail(p->q, ERROR_USAGE, "%s",
                            phrase(p->eyes.language, PHRASE("The end date cannot be before the start date.")));
}

/* An owner who has left may no longer be in the roster, so having cases counts too. */
static bool owner_is_in_roster_or_has_cases(const PageView *p, Text id)
{
        const Roster *roster = &p->config->roster;
        return roster_person_last(roster, id, WALL_NEVER) || roster_group(roster, id) ||
               owner_has_cases_in_state(p, id, STATE_FILTER_ANY) > 0;
}

int rep_page(const PageView *p)
{
        JsonWriter *w = &p->q->json;
        const Text given = web_parameter(p->q->arena, p->query, "person"), id = given.len > 0 ? given : p->reader->id;
        ReportRequest request = { session_store(p->session),
                                  p->config,
                                  p->q->arena,
                                  w,
                                  p->now,
                                  p->reader,
                                  .zone = p->eyes.zone,
                                  .notation = { p->eyes.language, p->config->reports.currency } };
        Summary summary;
        if (access_decide(&p->principal, OPERATION_READ_CASES, &(Case){ .owner = id }) == ACCESS_NONE ||
            !owner_is_in_roster_or_has_cases(p, id))
                return -ENOENT;
        const Text period = web_parameter(p->q->arena, p->query, "period");
        request.period_name = period.len > 0 ? period : TEXT_NONE;
        if (!period_read(p, period, &request.period))
                return -EINVAL;
        request.reach.has_cases =
                text_equal(id, p->reader->id) || p->principal.is_case_reader || principal_has_team(&p->principal);
        json_open(w, '{');
        person_and_absences_write(p, id);
        json_members(w, J_BOOL("is_own", text_equal(id, p->reader->id)),
                     J_BOOL("is_person", person_is_user_or_team_member(p, id)));
        int r = open_work_write(p, id);
        if (r < 0)
                return r;
        json_field_open(w, "report", '{');
        const FigureQuery query = {
                .scope = BY_REP, .name = id, .by = { BY_MONTH }, .reader = figure_reader_of(&p->principal)
        };
        r = summary_write(&request, &query, &summary);
        if (r < 0)
                return r;
        results_write(p, &summary.table);
        report_links_write(&request, TEXT("rep"), id);
        json_close(w, '}');
        r = commitments_and_notes_write(p, &summary.query);
        json_close(w, '}');
        return r;
}
