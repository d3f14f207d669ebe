#include "audit/consistency.h"

#include "base/clock.h"
#include "cases/stranded.h"
#include "store/meta.h"

#define FIRST_NOTIFICATION_WITHIN span_times(SPAN_DAY, 7)

enum {
        OVERDUE_MINUTES = 2 /* a step is overdue after this time, which exceeds what the largest backlog takes */
};

static int due_too_late_case_numbers_find(Session *session, WallTime now, CaseNumbers *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Txn tx = txn_new(session, arena, now);
        int64_t *numbers = NULL;
        const int count = cases_due_too_late_find(&tx, &numbers);
        *ret = (CaseNumbers){ count };
        for (int i = 0; i < MIN_OF(count, (int)CASE_NUMBERS_MAX); i++)
                ret->numbers[i] = numbers[i];
        return count;
}

Consistency consistency_check(Session *session, WallTime now, Consistency last)
{
        const RouteTable *routes = &session_config(session)->routes;
        const WallTime overdue = wall_sub(now, span_times(SPAN_MINUTE, OVERDUE_MINUTES));
        const MonoTime began = clock_mono();
        Consistency next;
        if (mono_before(began, last.next_at) ||
            store_inconsistencies(session_store(session), overdue, routes->routes[routes->count - 1].owner,
                                  &next.found) < 0 ||
            due_too_late_case_numbers_find(session, now, &next.found.too_far) < 0)
                return last;
        next.next_at = mono_add(began, span_times(mono_since(clock_mono(), began), 100));
        return next;
}

static void finding_put(Buffer *b, int64_t count, const char *noun, const char *problem)
{
        if (count == 0)
                return;
        if (b->len > 0)
                buffer_put_literal(b, "; ");
        buffer_put_count(b, count, noun);
        buffer_putf(b, " %s", problem);
}

static void case_numbers_put(Buffer *b, const CaseNumbers *found)
{
        int64_t shown = 0;
        for (; shown < CASE_NUMBERS_MAX && found->numbers[shown] > 0; shown++)
                buffer_putf(b, "%s#%lld", shown > 0 ? ", " : " (", (long long)found->numbers[shown]);
        if (shown > 0)
                buffer_put(b, shown < found->count ? TEXT(", ...)") : TEXT(")"));
}

Text consistency_text(const Inconsistencies *found, Arena *arena)
{
        Buffer b = buffer_in(arena);
        finding_put(&b, found->cases_without_step, "open case", "with no next step");
        finding_put(&b, found->steps_overdue, "case", "with an overdue step");
        if (found->cases_without_step + found->steps_overdue > 0)
                case_numbers_put(&b, &found->cases);
        finding_put(&b, found->too_far.count, "case",
                    "with a next step that is missing or later than the policy allows");
        case_numbers_put(&b, &found->too_far);
        finding_put(&b, found->deliveries_without_attempt, "pending notification", "with no next attempt");
        return buffer_text(&b);
}

/* ---- cases without a notification ------------------------------------------------------------------------------- */

/* Returns the meta key of the source's dismissal. The stored value is "NUMBER MICROSECONDS"; see UnnotifiedCases. */
static const char *dismissal_key(Text source, Arena *arena)
{
        return arena_join(arena, TEXT("unnotified_dismissed "), source).data;
}

int unnotified_find(Store *store, Text source, WallTime now, CaseNumbers *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        UnnotifiedCases dismissed = { 0 }, found;
        Text stored = TEXT_NONE, number;
        const int r = store_meta_get(store, dismissal_key(source, arena), arena, &stored);
        if (text_split(&stored, ' ', &number) && text_integer(number, &dismissed.last_number))
                (void)text_integer(stored, &dismissed.last_at.us);
        return r < 0 ? r
                     : store_cases_unnotified(store, source, now, FIRST_NOTIFICATION_WITHIN, dismissed, &found, ret);
}

Text unnotified_text(const CaseNumbers *found, Arena *arena)
{
        Buffer b = buffer_in(arena);
        finding_put(&b, found->count, "open case", "with no notification in the first week");
        case_numbers_put(&b, found);
        return found->count > 0 ? buffer_text(&b) : TEXT_NONE;
}

int unnotified_dismiss(Store *store, Text source, WallTime now, Arena *arena)
{
        CaseNumbers open = { 0 }, ignored;
        UnnotifiedCases all;
        int r = unnotified_find(store, source, now, &open);
        if (r < 0 || open.count == 0)
                return r;
        r = store_cases_unnotified(store, source, now, FIRST_NOTIFICATION_WITHIN, (UnnotifiedCases){ 0 }, &all,
                                   &ignored);
        if (r < 0)
                return r;
        r = store_meta_set(store, dismissal_key(source, arena),
                           arena_textf(arena, "%lld %lld", (long long)all.last_number, (long long)all.last_at.us));
        return r < 0 ? r : (int)open.count;
}
