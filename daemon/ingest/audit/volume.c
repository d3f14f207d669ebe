/* volume.c - reports a source that has stopped, or has lost half of its volume. Silence is detected with the same
 * test and daily counts as in the signals job. It may mean that every customer is missed, so its notification does
 * not wait for the weekly summary of hints. */
#include "checks.h"
#include "math/rhythm.h"
#include "outbox/outbox.h"
#include "store/tallies.h"

enum {
        REPEAT_DAYS = 7,
        DISMISSED_REPEAT_DAYS = 30,
        WEEKS_MIN = 4, /* the fewest earlier weeks that the recent weeks are compared with */
        WEEKS_MAX = 26,
        WEEK_RECORDS = 40, /* the fewest records that each earlier week must have */
};

/* Describes a decline in volume, or returns TEXT_NONE. Each recent week must be below half of every earlier week, so
 * the end of a campaign is no decline. Today counts towards the last week, so that a late batch ends the decline.
 * Weeks with days off, and earlier weeks without records, are left out. */
static Text decline_text(const Config *config, TallyList days, int64_t today, Arena *arena)
{
        int64_t weeks[WEEKS_MAX] = { 0 }, usual[WEEKS_MAX], count = 0, most = 0;
        const int64_t whole_weeks = MIN_OF((today - days.items[days.count - 1].day) / 7, (int64_t)WEEKS_MAX);
        for (const Tally *t = days.items; t < days.items + days.count; t++)
                if (t->day <= today && (today - 1 - t->day) / 7 < WEEKS_MAX)
                        weeks[(today - 1 - t->day) / 7] += t->answers;
        for (int64_t i = 0; i < whole_weeks; i++)
                if (config_days_off(config, today - 7 * i - 7, today - 7 * i) == 0 && (count == 0 || weeks[i] > 0))
                        usual[count++] = weeks[i];
        for (int64_t last = 1; last + WEEKS_MIN <= count; last++) {
                int64_t least = INT64_MAX;
                most = MAX_OF(most, usual[last - 1]);
                for (int64_t i = last; i < count; i++)
                        least = MIN_OF(least, usual[i]);
                if (least >= WEEK_RECORDS && most * 2 < least)
                        return arena_textf(arena,
                                           "%lld records arrived in the last full week, compared with at least %lld "
                                           "in earlier weeks",
                                           (long long)usual[0], (long long)least);
        }
        return TEXT_NONE;
}

/* Loads the daily response counts, newest first. The arrival counts fill in the time before responses were counted.
 * If both are empty, the list holds only the day on which monitoring of the source began. */
static int daily_counts_load(const Audit *a, Store *store, TallyList arrivals, TallyList *ret)
{
        /* Offsets taken from stored responses have no time, and are all that there is just after an upgrade. */
        const bool is_marked = a->arrival_count > 0 && wall_is_set(a->arrivals->at);
        const WallTime watched_since = is_marked ? wall_later(a->arrivals->at, a->state.configured_at) : a->began_at;
        TallyList counted;
        const int r = store_tallies(store, TALLY_SOURCE, a->source->name, RHYTHM_DAYS, a->arena, &counted);
        if (r < 0)
                return r;
        Tally *days = arena_array(a->arena, Tally, counted.count + arrivals.count + 1);
        size_t count = 0;
        for (size_t i = 0; i < counted.count + arrivals.count; i++) {
                const Tally *t = i < counted.count ? &counted.items[i] : &arrivals.items[i - counted.count];
                if (count == 0 || t->day < days[count - 1].day)
                        days[count++] = *t;
        }
        if (count == 0)
                days[count++] = (Tally){ TALLY_SOURCE, .day = zone_day(a->config->zone, watched_since) };
        *ret = (TallyList){ days, count };
        return 0;
}

/* Returns whether the source has stopped. The daily counts omit an unread backlog, and date a weekly export by its
 * records' timestamps, so the audit's newest response and the arrivals must confirm the silence. */
static bool source_has_stopped(const Audit *a, const Rhythm *rhythm, TallyList arrivals, int64_t today)
{
        const bool has_backlog =
                wall_is_set(a->newest_response) && zone_day(a->config->zone, a->newest_response) > rhythm->last_day;
        return !has_backlog && rhythm_is_silent(rhythm, config_days_off(a->config, rhythm->last_day + 1, today)) &&
               (arrivals.count == 0 || rhythm->quiet_days > rhythm_of_answers(arrivals, today).usual_pause);
}

static int stopped_source_notify_if_due(const Audit *a, Txn *tx, const Rhythm *rhythm, Text detail, bool is_dismissed)
{
        const Text name = a->source->name;
        const char *key = arena_join(tx->arena, TEXT("silence reported on "), name).data;
        const int64_t today = zone_day(a->config->zone, a->began_at);
        int64_t reported = 0;
        int r = txn_number_get(tx, key, &reported);
        if (r < 0)
                return r;
        const int64_t repeat_days = is_dismissed ? DISMISSED_REPEAT_DAYS : REPEAT_DAYS;
        const bool was_reported = reported > rhythm->last_day && reported <= today;
        if (was_reported && today - reported < repeat_days)
                return r;
        r = txn_number_set(tx, key, today);
        if (r < 0)
                return r;
        Buffer b = buffer_in(tx->arena);
        buffer_putf(&b, TEXT_F ", source \"" TEXT_F "\"\nSource \"" TEXT_F "\" has had no responses since " TEXT_F ".",
                    TEXT_ARG(detail), TEXT_ARG(name), TEXT_ARG(name),
                    TEXT_ARG(tally_day_text(tx->arena, rhythm->last_day)));
        buffer_put_literal(&b, "\n- Check the survey and its connection to Kafka.\n- ");
        if (is_dismissed)
                buffer_put_literal(&b, "This warning was dismissed, but it is repeated monthly while the source is "
                                       "configured.");
        else
                buffer_putf(&b,
                            "This warning is repeated weekly. If the pause is intended, run closedloopctl audit "
                            "--dismiss "
                            "--source " TEXT_F,
                            TEXT_ARG(name));
        return outbox_notify_operators(tx, buffer_text(&b));
}

int volume_check_and_notify(const Audit *a, Txn *tx, AuditRow *state, bool is_whole, ProblemRow *hint)
{
        const int64_t today = zone_day(a->config->zone, a->began_at);
        Tally *rows = NULL;
        TallyList history;
        /* Cancellations and confirmations have no regular volume, and open no cases. */
        if (!audit_expects_scores(a))
                return 0;
        int r = store_source_days(tx->store, a->source->name, a->arena, &rows);
        if (r < 0)
                return r;
        const TallyList arrivals = { rows, (size_t)r };
        r = daily_counts_load(a, tx->store, arrivals, &history);
        if (r < 0)
                return r;
        const Rhythm rhythm = rhythm_of_answers(history, today);
        const bool has_stopped = source_has_stopped(a, &rhythm, arrivals, today);
        Text detail = TEXT_NONE;
        if (has_stopped)
                detail = arena_textf(a->arena, "no responses for %lld days", (long long)rhythm.quiet_days);
        else if (arrivals.count > 0)
                detail = decline_text(a->config, arrivals, today, a->arena);
        if (!detail.data || (has_stopped && zone_day(a->config->zone, state->dismissed_at) <= rhythm.last_day))
                state->dismissed &= ~(1 << SIGN_VOLUME);
        const bool is_dismissed = state->dismissed & 1 << SIGN_VOLUME;
        hint->detail = is_dismissed ? TEXT_NONE : detail;
        hint->notified_at = has_stopped ? tx->now : WALL_NONE;
        return has_stopped && is_whole ? stopped_source_notify_if_due(a, tx, &rhythm, detail, is_dismissed) : 0;
}
