#include "outbox/problem_log.h"

#include <errno.h>

#include "outbox/outbox.h"

#define SUMMARY_EVERY span_times(SPAN_DAY, 7)
#define REMEMBERED_FOR span_times(SPAN_DAY, 180) /* A hint that recurs within this time is not mentioned again. */
#define RESOLVED "resolved: "
#define SUMMARY_KEY "hints_summarised_at"
#define HINTS_NOTE "Hints do not make the service unhealthy, and are sent at most once a week."

enum {
        SUBJECT_BYTES = 65 /* With "closedloopd: ", a mail's subject has at most 78 characters. */
};

#define IS_SHARED_INSTANCE false
#define IS_SHARED_SHARED true
#define PROBLEM_TYPE(notice, name, kind, delay, end, part, scope) \
        { NOTICE_##notice, name, KIND_##kind, DELAY_##delay, END_##end, PART_##part, IS_SHARED_##scope },
const ProblemType PROBLEM_TYPES[] = { PROBLEMS(PROBLEM_TYPE){ 0 } };

const ProblemType *problem_type(NoticeId notice)
{
        const ProblemType *type = PROBLEM_TYPES;
        while (type->name && type->notice != notice)
                type++;
        must(type->name != NULL);
        return type;
}

const ProblemType *problem_type_named(Text name)
{
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++)
                if (text_is(name, type->name))
                        return type;
        return NULL;
}

static bool is_hint(const ProblemRow *row)
{
        const ProblemType *type = problem_type_named(row->name);
        return type && type->kind == KIND_HINT;
}

ProblemRow problem_row(NoticeId notice, const char *kind, Text subject, Text detail)
{
        return (ProblemRow){ .name = text_from(problem_type(notice)->name),
                             .subject = subject.data ? subject : TEXT(""),
                             .item = TEXT(""),
                             .kind = text_from(kind),
                             .detail = text_trim(detail) };
}

/* Returns what has happened, and sets *ret_detail to the rest. A list of missing fields says it in its first line. */
static Text problem_headline(const ProblemRow *row, Text *ret_detail)
{
        const NoticeId notice = problem_type_named(row->name)->notice;
        const bool is_about_fields = notice == NOTICE_FIELD_MISSING || notice == NOTICE_FIELD_ABSENT;
        Text rest = row->detail, first;
        const bool has_headline = is_about_fields && text_split(&rest, '\n', &first) && rest.data;
        *ret_detail = has_headline ? rest : row->detail;
        return has_headline ? first : text_from(notice_row(notice)->subject);
}

/* Returns `, channel "mail"`, or an empty text for a problem without a subject. */
static Text problem_place(const ProblemRow *row, Arena *arena)
{
        if (row->kind.len == 0)
                return TEXT("");
        return arena_textf(arena, ", " TEXT_F " \"" TEXT_F "\"", TEXT_ARG(row->kind), TEXT_ARG(row->subject));
}

static Text problem_description(const ProblemRow *row, Arena *arena)
{
        Text detail;
        const Text statement = arena_join(arena, problem_headline(row, &detail), problem_place(row, arena));
        if (detail.len == 0)
                return statement;
        const bool has_lines = memchr(detail.data, '\n', detail.len) != NULL;
        return arena_join(arena, statement, has_lines ? TEXT(":\n") : TEXT(": "), detail);
}

/* Returns a note for the operators: a short subject line, then the whole description if it says more. */
static Text problem_note(const ProblemRow *row, Text prefix, Arena *arena)
{
        Text detail;
        const Text headline = arena_join(arena, prefix, problem_headline(row, &detail));
        const Text with_place = arena_join(arena, headline, problem_place(row, arena));
        const Text subject = with_place.len <= SUBJECT_BYTES ? with_place : headline;
        const Text description = arena_join(arena, prefix, problem_description(row, arena));
        return text_equal(subject, description) ? subject : arena_join(arena, subject, TEXT("\n"), description);
}

Text problem_message(const ProblemRow *row, bool is_over, Arena *arena)
{
        const NoticeRow *notice = notice_row(problem_type_named(row->name)->notice);
        if (is_over)
                return problem_note(row, TEXT(RESOLVED), arena);
        return arena_textf(arena, TEXT_F "\n\n%s\n\nWhat to do: %s", TEXT_ARG(problem_note(row, TEXT(""), arena)),
                           notice->cause, notice->cure);
}

/* Loads the problem, and returns 1 if it is open, 0 if not, or a negative errno. *ret is all zeros if it was never
 * recorded. */
static int problem_load_and_test_open(Txn *tx, const ProblemRow *key, ProblemRow *ret)
{
        *ret = (ProblemRow){ 0 };
        const int r = store_problem_load(tx->store, key, tx->arena, ret);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return !wall_is_set(ret->ended_at);
}

/* Returns whether the operators have heard of the hint lately. A hint whose level has more than doubled counts as
 * new. */
static bool hint_was_reported_lately(const ProblemRow *hint, const ProblemRow *known, WallTime now)
{
        return wall_is_set(known->notified_at) && wall_since(now, known->notified_at).us < REMEMBERED_FOR.us &&
               hint->level <= known->level * 2;
}

int problem_begin(Txn *tx, const ProblemRow *found)
{
        ProblemRow row = *found, known;
        const int is_open = problem_load_and_test_open(tx, found, &known);
        row.since = is_open > 0 ? known.since : wall_is_set(found->since) ? found->since : tx->now;
        int r = is_open;
        /* A live check may have reported the same hint, without an item, before the audit found it. */
        if (r >= 0 && is_hint(found) && !wall_is_set(known.notified_at))
                r = problem_load_and_test_open(tx, &(ProblemRow){ found->name, found->subject, TEXT("") }, &known);
        if (r < 0)
                return r;
        const bool is_known = is_hint(found) ? hint_was_reported_lately(found, &known, tx->now) : is_open;
        row.notified_at = is_known ? known.notified_at : is_hint(found) ? found->notified_at : tx->now;
        row.level = is_known ? known.level : found->level;
        if (!is_hint(found) && problem_type_named(found->name)->end == END_ABSENT)
                /* The detail is not stored: `status` recomputes it, and it may name a response that is erased later. */
                row.detail = TEXT_NONE;
        r = store_problem_save(tx->store, &row);
        return r < 0 || is_known || is_hint(found)
                       ? r
                       : outbox_notify_operators(tx, problem_message(found, false, tx->arena));
}

int problem_begin_or_notify_again(Txn *tx, const ProblemRow *found)
{
        const int is_open = problem_load_and_test_open(tx, found, &(ProblemRow){ 0 });
        const int r = is_open < 0 ? is_open : problem_begin(tx, found);
        return r < 0 || !is_open ? r : outbox_notify_operators(tx, problem_message(found, false, tx->arena));
}

int problem_forget(Txn *tx, const ProblemRow *row)
{
        ProblemRow ended = *row;
        ended.ended_at = tx->now;
        ended.detail = TEXT_NONE;
        return store_problem_save(tx->store, &ended);
}

static int problem_end_and_notify(Txn *tx, const ProblemRow *key, Text prefix, Text detail)
{
        ProblemRow row;
        int r = problem_load_and_test_open(tx, key, &row);
        if (r <= 0)
                return r;
        r = problem_forget(tx, &row);
        row.detail = detail;
        return r < 0 || is_hint(&row) ? r : outbox_notify_operators(tx, problem_note(&row, prefix, tx->arena));
}

int problem_end(Txn *tx, const ProblemRow *key)
{
        return problem_end_and_notify(tx, key, TEXT(RESOLVED), key->detail);
}

int problem_close(Txn *tx, const ProblemRow *key, const char *why)
{
        return problem_end_and_notify(tx, key, TEXT("closed, not verified: "), text_from(why));
}

static Text summary_note(const ProblemRow *first, int count, Text descriptions, Arena *arena)
{
        if (count == 1)
                return arena_join(arena, problem_message(first, false, arena), TEXT("\n\n" HINTS_NOTE));
        return arena_textf(arena, "%d new hints to check" TEXT_F "\n\n" HINTS_NOTE, count, TEXT_ARG(descriptions));
}

int hints_send_weekly_summary(Txn *tx)
{
        WallTime last = WALL_NONE;
        ProblemRow *rows = NULL;
        const ProblemRow *first = NULL;
        int listed = 0;
        Buffer b = buffer_in(tx->arena);
        int r = txn_number_get(tx, SUMMARY_KEY, &last.us);
        if (r < 0 || (!wall_before(tx->now, last) && wall_since(tx->now, last).us < SUMMARY_EVERY.us))
                return r;
        const int count = store_problems(tx->store, tx->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                if (!is_hint(&rows[i]) || wall_is_set(rows[i].notified_at))
                        continue;
                buffer_putf(&b, "\n\n%d. " TEXT_F, listed + 1, TEXT_ARG(problem_description(&rows[i], tx->arena)));
                if (listed++ == 0)
                        first = &rows[i];
                rows[i].notified_at = tx->now;
                r = store_problem_save(tx->store, &rows[i]);
                if (r < 0)
                        return r;
        }
        if (!first)
                return 0;
        r = txn_number_set(tx, SUMMARY_KEY, tx->now.us);
        if (r < 0)
                return r;
        r = store_problems_trim(tx->store, wall_sub(tx->now, REMEMBERED_FOR));
        if (r < 0)
                return r;
        return outbox_notify_operators(tx, summary_note(first, listed, buffer_text(&b), tx->arena));
}
