#include "store/renaming.h"

#include <errno.h>
#include <stdlib.h>

#include "base/number_set.h"
#include "math/tally.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/internal.h"
#include "store/people.h"
#include "store/retention.h"
#include "store/sync.h"

enum {
        SEARCHES_MAX = 8, /* for more people, reading every case is cheaper than searching for each */
        CASES_AT_ONCE = 1000,
};

typedef struct Renaming {
        Store *store;
        const Rename *renames;
        size_t count;
        WallTime now;
        bool has_changed; /* An ID in the current row was replaced. */
} Renaming;

static void id_rename(Renaming *x, Text *id)
{
        const size_t at = FIRST_INDEX(x->count, i, text_compare(x->renames[i].from, *id) >= 0);
        if (at == x->count || !text_equal(x->renames[at].from, *id))
                return;
        *id = x->renames[at].to;
        x->has_changed = true;
}

/* ---- cases and events, whose JSON also has customers' IDs ------------------------------------------------------- */

static void steps_rename(Renaming *x, StepList steps)
{
        for (size_t i = 0; i < steps.count; i++)
                id_rename(x, &steps.items[i].recipient);
}

static void follow_ups_rename(Renaming *x, FollowUpList follow_ups)
{
        for (size_t i = 0; i < follow_ups.count; i++)
                id_rename(x, &follow_ups.items[i].who);
}

static void case_rename(Renaming *x, Case *c)
{
        id_rename(x, &c->owner);
        id_rename(x, &c->cover.of);
        id_rename(x, &c->measure.rep);
        steps_rename(x, c->steps);
        follow_ups_rename(x, c->follow_ups);
        for (size_t i = 0; i < c->measure.deadlines.count; i++) {
                id_rename(x, &c->measure.deadlines.items[i].rep);
                id_rename(x, &c->measure.deadlines.items[i].former);
        }
        for (size_t i = 0; i < c->resolutions.count; i++) {
                id_rename(x, &c->resolutions.items[i].rep);
                id_rename(x, &c->resolutions.items[i].missed_by);
        }
}

/* Up to 0.8.0, a person could have the ID of one of the system's authors. An event is then taken for the person's if
 * it was entered on a page, or while they owned the case. The system's own events have no interface. */
static bool author_is_person(const CaseEvent *e, Text owner)
{
        if (!id_is_reserved(e->by))
                return true;
        return text_is(e->door, "page") || (e->door.data && text_equal(e->by, owner));
}

/* `owner` is the case's owner after the event, with their previous ID. */
static void event_rename(Renaming *x, CaseEvent *e, Text owner, Arena *arena)
{
        Text *const ids[] = { &e->owner, &e->cover.of, &e->keeper, &e->missed_by };
        if (author_is_person(e, owner))
                id_rename(x, &e->by);
        for (size_t i = 0; i < COUNT_OF(ids); i++)
                id_rename(x, ids[i]);
        steps_rename(x, e->steps);
        steps_rename(x, e->tells);
        follow_ups_rename(x, e->follow_ups);
        if (!e->back)
                return;
        Case *back = arena_new_of(arena, Case);
        *back = *e->back;
        case_rename(x, back);
        e->back = back;
}

static Text author_json_member(Text id, Arena *arena)
{
        return arena_join(arena, TEXT("\"" ENTERED_BY_KEY "\":\""), json_inside(arena, id), TEXT("\""));
}

STATEMENT(SQL_AUTHOR_REPLACE, KEYED, "UPDATE response SET fields = replace(fields, ?, ?) WHERE number = ?");

/* Copies a complaint's author from its event to its stored response. An erased response has no author. */
static int author_copy_to_response(Store *store, const CaseEvent *e, Arena *arena)
{
        ResponseRow row;
        const JsonValue *fields = NULL;
        if (!case_event_is_complaint(e) || !e->response_id.data)
                return 0;
        const int r = store_response_find(store, e->source, e->response_id, arena, &row);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        (void)json_read_in(arena, row.fields, &fields);
        const Text stored = json_text(json_get(fields, TEXT(ENTERED_BY_KEY)));
        if (!stored.data || text_equal(stored, e->by))
                return 0;
        return statement_run(store->db, &SQL_AUTHOR_REPLACE, NULL,
                             VALUES(V_TEXT(author_json_member(stored, arena)), V_TEXT(author_json_member(e->by, arena)),
                                    V_INTEGER(row.row)));
}

STATEMENT(SQL_COMPLAINT_EVENTS, SCAN,
          "SELECT {case_event} FROM case_event WHERE case_number BETWEEN ? AND ? AND detail LIKE '%" MANUAL_SOURCE "%'");

int store_complaint_authors_refresh(Store *store, int64_t first_case, int64_t last_case, Arena *scratch)
{
        EventRow *events = NULL;
        const int count = rows_find(store->db, &SQL_COMPLAINT_EVENTS,
                                    VALUES(V_INTEGER(first_case), V_INTEGER(last_case)), scratch, &events);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const int r = author_copy_to_response(store, &events[i].event, scratch);
                if (r < 0)
                        return r;
        }
        return 0;
}

static int stored_case_rename(Renaming *x, int64_t number, Arena *arena)
{
        Case before;
        EventRow *events = NULL;
        int r = store_case_load(x->store, number, arena, &before);
        if (r < 0)
                return r;
        Case c = before;
        x->has_changed = false;
        case_rename(x, &c);
        r = x->has_changed ? store_case_save(x->store, &before, &c) : 0;
        if (r < 0)
                return r;
        r = text_equal(before.owner, c.owner) ? 0 : store_syncs_requeue(x->store, number, x->now, arena);
        if (r < 0)
                return r;
        const int count = store_events(x->store, number, PAGE_ALL, arena, &events);
        if (count < 0)
                return count;
        Text owner = TEXT_NONE;
        for (int i = count - 1; i >= 0; i--) { /* The oldest event is the last. */
                x->has_changed = false;
                if (events[i].event.owner.data)
                        owner = events[i].event.owner;
                event_rename(x, &events[i].event, owner, arena);
                r = x->has_changed ? store_event_rewrite(x->store, &events[i]) : 0;
                if (r < 0)
                        return r;
                r = author_copy_to_response(x->store, &events[i].event, arena);
                if (r < 0)
                        return r;
        }
        return 0;
}

STATEMENT(SQL_CASES_MENTIONING, SCAN,
          "SELECT {number} FROM (SELECT DISTINCT case_number AS number FROM case_event WHERE case_number > ? AND " EITHER(
                  "instr", "strpos") "(detail, ?) > 0 ORDER BY 1 LIMIT ?) AS found");

/* Renames the IDs in each case that has an event containing `mention`. `done` keeps a case that mentions two people
 * from being renamed twice. */
static int cases_rename(Renaming *x, Text mention, NumberSet *done)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        int count = CASES_AT_ONCE;
        for (int64_t after = 0; count == CASES_AT_ONCE; arena_reset(arena)) {
                int64_t *numbers;
                count = rows_find(x->store->db, &SQL_CASES_MENTIONING,
                                  VALUES(V_INTEGER(after), V_TEXT(mention), V_INTEGER(CASES_AT_ONCE)), arena, &numbers);
                if (count < 0)
                        return count;
                for (int i = 0; i < count; i++) {
                        after = numbers[i];
                        const int r = number_set_has(done, after) ? 0 : stored_case_rename(x, after, arena);
                        if (r < 0)
                                return r;
                        number_set_add(done, after);
                }
        }
        return 0;
}

static int history_rename(Renaming *x, Arena *arena)
{
        CLEANUP(number_set_done) NumberSet done = { 0 };
        if (x->count > SEARCHES_MAX)
                return cases_rename(x, TEXT("{"), &done); /* Every event contains this. */
        for (size_t i = 0; i < x->count; i++) {
                const Text quoted_id =
                        arena_join(arena, TEXT("\""), json_inside(arena, x->renames[i].from), TEXT("\""));
                const int r = cases_rename(x, quoted_id, &done);
                if (r < 0)
                        return r;
        }
        return 0;
}

static int absences_rename(Renaming *x, Arena *arena)
{
        Absence *rows = NULL;
        const int count = store_absences(x->store, arena, &rows);
        x->has_changed = false;
        for (int i = 0; i < count; i++) {
                id_rename(x, &rows[i].person);
                id_rename(x, &rows[i].delegate);
        }
        return x->has_changed ? store_absences_save(x->store, (AbsenceList){ rows, (size_t)count }) : MIN_OF(count, 0);
}

/* ---- plain columns ---------------------------------------------------------------------------------------------- */

/* clang-format off */

/* Each entry gives a table, its column with an ID, a condition on the rows, and the other columns of the unique key. */
#define KEYED_COLUMNS(X)                                                                        \
        X(delivery,     recipient, "true",     "case_number, epoch, rung, occurrence, channel") \
        X(gate,         recipient, "true",     "channel, kind")                                 \
        X(address_lost, recipient, "true",     "channel")                                       \
        X(problem_log,  item,      "true",     "name, subject")                                 \
        X(digest,       reader,    "true",     "kind, end_day")                                 \
        X(score,        owner,     "true",     "day, source, unit, territory, department")      \
        X(field_score,  owner,     "true",     "field, day, source, unit, value, scores")       \
        X(tally,        name,      "kind = " N_TALLY_OWNER, "kind, day")                        \
        X(signal,       name,      "kind = " N_TALLY_OWNER, "kind")
#define OTHER_COLUMNS(X) \
        X(delivery, instead_of) X(passed, recipient) X(score_version, owner) X(silence, author) X(silence, changed_by) \
        X(improvement, owner) X(improvement, created_by) X(improvement, scoped_by)

#define UPDATE_FROM_MAP(table, column, value) \
        "UPDATE " #table " SET " #column " = " value " FROM (SELECT DISTINCT key AS old_id, value AS new_id FROM " \
        EITHER("json_each(?1)", "json_each_text(?1::text::json)") ") AS renamed WHERE " #column " = old_id"

/* Keys are checked row by row, so the new IDs first get a space before them, which no ID has. Rows of an ID's earlier
 * holder that are in the way get a suffix. */
#define KEYED_STATEMENTS(table, column, rows, key) \
        STATEMENT(SQL_MARK_##table, SCAN, UPDATE_FROM_MAP(table, column, "' ' || new_id") " AND " rows); \
        STATEMENT(SQL_CLEAR_##table, SCAN, "UPDATE " #table " SET " #column " = " #column " || ?1 WHERE (' ' || " #column ", " key \
                  ") IN (SELECT " #column ", " key " FROM " #table " WHERE " #column " LIKE ' %' AND " rows ")"); \
        STATEMENT(SQL_UNMARK_##table, SCAN, "UPDATE " #table " SET " #column " = substr(" #column ", 2) WHERE " #column \
                  " LIKE ' %' AND " rows);
#define OTHER_STATEMENT(table, column) STATEMENT(SQL_RENAME_##table##_##column, SCAN, UPDATE_FROM_MAP(table, column, "new_id"));
KEYED_COLUMNS(KEYED_STATEMENTS)
OTHER_COLUMNS(OTHER_STATEMENT)

#define KEYED_ROW(table, column, rows, key) { &SQL_MARK_##table, &SQL_CLEAR_##table, &SQL_UNMARK_##table },
#define OTHER_ROW(table, column) { &SQL_RENAME_##table##_##column },
static const struct {
        const Statement *rename, *clear, *unmark;
} COLUMNS[] = { KEYED_COLUMNS(KEYED_ROW) OTHER_COLUMNS(OTHER_ROW) };
/* clang-format on */

static int columns_rename(const Renaming *x, Arena *arena)
{
        const Text suffix = arena_textf(arena, ":%lld", (long long)x->now.us);
        Buffer map = buffer_in(arena);
        JsonWriter w = json_writer(&map);
        json_open(&w, '{');
        for (size_t i = 0; i < x->count; i++) {
                json_key_text(&w, x->renames[i].from);
                json_put_text(&w, x->renames[i].to);
        }
        json_close(&w, '}');
        for (size_t i = 0; i < COUNT_OF(COLUMNS); i++) {
                int r = statement_run(x->store->db, COLUMNS[i].rename, NULL, VALUES(V_TEXT(buffer_text(&map))));
                if (r < 0)
                        return r;
                if (!COLUMNS[i].clear)
                        continue;
                r = statement_run(x->store->db, COLUMNS[i].clear, NULL, VALUES(V_TEXT(suffix)));
                if (r < 0)
                        return r;
                r = statement_run(x->store->db, COLUMNS[i].unmark, NULL, NULL);
                if (r < 0)
                        return r;
        }
        return 0;
}

static int rename_order(const void *left, const void *right)
{
        return text_compare(((const Rename *)left)->from, ((const Rename *)right)->from);
}

int store_people_rename(Store *store, Rename *renames, size_t count, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Renaming x = { store, renames, count, now };
        qsort(renames, count, sizeof(Rename), rename_order);
        int r = history_rename(&x, arena);
        if (r >= 0)
                r = absences_rename(&x, arena);
        return r < 0 ? r : columns_rename(&x, arena);
}

/* ---- who is mentioned -------------------------------------------------------------------------------------------- */

typedef struct MentionSearch {
        const Text *ids; /* sorted */
        size_t count;
        bool *is_mentioned;
        Arena *scratch;
} MentionSearch;

static void mention_mark(const MentionSearch *search, Text id)
{
        const Text *found = id.len > 0 ? bsearch(&id, search->ids, search->count, sizeof(Text), text_order) : NULL;
        if (found)
                search->is_mentioned[found - search->ids] = true;
}

static int column_value_visit(const void *row, void *userdata)
{
        mention_mark(userdata, *(const Text *)row);
        return 0;
}

/* Any string counts, so a customer with a person's ID does too. */
static void json_mentions_mark(const MentionSearch *search, const JsonValue *value)
{
        mention_mark(search, json_text(value));
        for (JsonWalk walk = json_walk(value); json_next(&walk);)
                json_mentions_mark(search, walk.value);
}

static int event_detail_visit(const void *row, void *userdata)
{
        const MentionSearch *search = userdata;
        const JsonValue *detail;
        arena_reset(search->scratch);
        if (json_read_in(search->scratch, *(const Text *)row, &detail) == JSON_FAULT_NONE)
                json_mentions_mark(search, detail);
        return 0;
}

/* clang-format off */
#define KEYED_SELECT(table, column, rows, key) " UNION SELECT " #column " FROM " #table " WHERE " rows
#define OTHER_SELECT(table, column) " UNION SELECT " #column " FROM " #table
STATEMENT(SQL_PERSON_COLUMNS, SCAN, "SELECT {text} FROM (SELECT owner AS text FROM cases"
          KEYED_COLUMNS(KEYED_SELECT) OTHER_COLUMNS(OTHER_SELECT) ") AS found WHERE text IS NOT NULL");
/* clang-format on */
STATEMENT(SQL_EVENT_DETAILS, SCAN, "SELECT detail AS {text} FROM case_event WHERE detail IS NOT NULL");

int store_people_mark_mentioned(Store *store, const Text *ids, size_t count, bool *is_mentioned)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        MentionSearch search = { ids, count, is_mentioned, scratch };
        Absence *absences = NULL;
        const int absence_count = store_absences(store, scratch, &absences);
        if (absence_count < 0)
                return absence_count;
        for (int i = 0; i < absence_count; i++) {
                mention_mark(&search, absences[i].person);
                mention_mark(&search, absences[i].delegate);
        }
        const int r = rows_visit(store->db, &SQL_PERSON_COLUMNS, NULL, column_value_visit, &search);
        return r < 0 ? r : rows_visit(store->db, &SQL_EVENT_DETAILS, NULL, event_detail_visit, &search);
}
