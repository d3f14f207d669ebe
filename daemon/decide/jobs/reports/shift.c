/* shift.c - a unit's share of unhappy answers, or the cases of one cause there, went beyond the control limit: one case, which is
 * the unit's. Nobody is to be called in it, so it has neither window nor ladder; its leader looks for the common cause. */
#include "shift.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "cases/transfer.h"
#include "stats/shifts.h"
#include "store/cases.h"
#include "store/id.h"
#include "store/tallies.h"
#include "text/localize.h"

enum {
        DAYS_BACK_MAX = 7 /* of those on which the service did not look */
};

/* Whom most of its people have, if there is such a one: Boyer and Moore's vote. */
static Text usual_manager(const Roster *roster, Text unit, WallTime now)
{
        Text manager = TEXT_NONE;
        int lead = 0;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++) {
                if (!text_equal(p->unit, unit) || p->manager.len == 0 || roster_person(roster, p->id, now) != p)
                        continue;
                if (lead == 0)
                        manager = p->manager;
                lead += text_equal(manager, p->manager) ? 1 : -1;
        }
        return manager;
}

Party unit_leader(Txn *tx, Text unit)
{
        const Roster *roster = &tx->config->roster;
        Text id = config_unit(tx->config, unit)->leader;
        if (id.data)
                id = roster_canonical_id(roster, id);
        if (owner_is_gone(tx, id))
                id = usual_manager(roster, unit, tx->now);
        Party leader = owner_is_gone(tx, id) ? txn_catch_all(tx) : roster_party(roster, id, tx->now);
        return party_or_substitute(tx, leader);
}

static Text percent(Arena *arena, const Language *language, double share)
{
        return localize_percent(100 * share, &(Notation){ language }, arena);
}

static Text shift_words(Arena *arena, const Language *language, Text cause, const Chart *chart)
{
        static const char *const WORDS[] = {
                PHRASE("%n% of %all% responses were negative (%share%, %days%). The usual rate is %usual% and the alert threshold is %limit%."),
                PHRASE("%cause%: %n% cases from %all% responses (%share%, %days%). The usual rate is %usual% and the alert threshold is %limit%."),
        };
        const ChartPoint *p = &chart->points[0];
        Text days = tally_day_text(arena, p->last_day);
        if (p->first_day < p->last_day)
                days = arena_join(arena, tally_day_text(arena, p->first_day), TEXT(" \u2013 "), days);
        return phrase_with(arena, language, WORDS[cause.data != NULL], { "cause", cause },
                           { "n", arena_textf(arena, "%lld", (long long)p->unhappy) },
                           { "all", arena_textf(arena, "%lld", (long long)p->answers) },
                           { "share", percent(arena, language, chart_share(p)) }, { "days", days },
                           { "usual", percent(arena, language, chart->line.centre) },
                           { "limit", percent(arena, language, chart_limit(chart->line, p->answers)) });
}

static int leader_give(Txn *tx, Subject *s, Party leader, CaseEvent *event)
{
        CaseOutcome outcome;
        subject_scene(tx, s, leader);
        event->engine = CASE_ENGINE;
        event->at = tx->now;
        event_owner(event, leader);
        event->tells = ladder_tell_owner(&s->scene, MESSAGE_SHIFT, tx->arena);
        s->note = event->note;
        return case_apply(tx, s, event, &outcome);
}

static int case_open(Txn *tx, Party leader, Text name, const Chart *chart, Shift *shift)
{
        Subject s = { .memory = arena_new(4096), .policy = &tx->config->policies[0] }; /* of which nothing applies */
        CaseEvent event = {
                .kind = EVENT_FLAGGED,
                .by = TEXT(AUTHOR_SURVEY),
                .case_id = id_of_case(tx->now, TEXT("unit"), name),
                .mode = MODE_UNIT,
                .unit = shift->unit,
                .rule = TEXT("control-limit"),
                .severity = SEVERITY_NORMAL,
                .policy_name = s.policy->name,
                .policy_version = s.policy->version,
                .submitted_at = tx->now,
                .note = shift_words(tx->arena, leader.person ? language_find(leader.person->language) : NULL,
                                    shift->cause, chart),
        };
        int r = store_case_next(tx->store, &s.c.number);
        if (r >= 0)
                r = leader_give(tx, &s, leader, &event);
        subject_done(&s);
        shift->case_number = s.c.number;
        return r < 0 ? r : store_shift_add(tx->store, shift);
}

/* One bad week is one case, in however many of the unit's charts it shows, and causes show later. */
static int case_find(Txn *tx, Shift *shift)
{
        Shift *known;
        int count = store_shifts(tx->store, shift->unit, INT64_MAX, CHART_CAUSE_DAYS, tx->arena, &known);
        for (int i = 0; i < count && shift->cause.data; i++)
                if (!known[i].cause.data && known[i].last_day >= shift->first_day - CHART_CAUSE_DAYS)
                        shift->case_number = known[i].case_number;
        return MIN_OF(count, 0);
}

static int shift_begin(Txn *tx, SignalRow signal, const ChartSeries *series, const Chart *chart)
{
        const Party leader = unit_leader(tx, series->unit);
        Shift shift = { 0, series->unit, series->cause, chart->points[0].first_day, chart->points[0].last_day };
        int r = case_find(tx, &shift);
        const Text with = shift.case_number > 0 ? TEXT("already covers those days")
                                                : arena_join(tx->arena, TEXT("is assigned to "), party_name(leader));
        if (r >= 0 && shift.case_number == 0)
                r = case_open(tx, leader, signal.name, chart, &shift);
        signal.words = arena_textf(
                tx->arena,
                TEXT_F " Method: Laney %c' chart, 3 sigma, with fewer than one false alarm every %d days. Case %lld " TEXT_F ".",
                TEXT_ARG(shift_words(tx->arena, NULL, shift.cause, chart)), shift.cause.data ? 'u' : 'p',
                CHART_FALSE_ALARM_DAYS, (long long)shift.case_number, TEXT_ARG(with));
        return r < 0 ? r : store_signal_add(tx->store, &signal);
}

int shift_check(Txn *tx, int64_t first_day, int64_t last_day, TallyList history, const SignalRow *known)
{
        const SignalRow signal = { history.items[0].kind, history.items[0].name, last_day };
        ChartSeries series = { signal.name, .days = history };
        Chart chart;
        bool is_cause = signal.kind == TALLY_CAUSE && series_of_name(session_config(tx->session), signal.name, &series);
        int r = is_cause ? series_load(tx->store, &series, tx->arena) : 0;
        if (r < 0)
                return r;
        if (known) {
                series_chart(&series, session_config(tx->session), last_day, &chart);
                bool is_over = chart_is_back(&chart) && chart.points[0].last_day > series_last_day(&series, known->day);
                return is_over ? store_signal_remove(tx->store, signal.kind, signal.name) : 0;
        }
        for (int64_t day = MAX_OF(first_day, last_day - DAYS_BACK_MAX) + 1; day <= last_day; day++) {
                series_chart(&series, session_config(tx->session), day, &chart);
                if (chart_is_above(&chart, 0) && chart.points[0].last_day == series_last_day(&series, day))
                        return shift_begin(tx, signal, &series, &chart);
        }
        return 0;
}

static int unit_case_hand_over(Txn *tx, int64_t number)
{
        Subject s;
        int r = subject_load(tx, number, false, &s);
        if (r < 0)
                return r;
        CaseEvent event = transfer_event(tx, TEXT(AUTHOR_ROSTER));
        r = transfer_apply(tx, &s, &(CaseTransfer){ TRANSFER_DEPARTURE, unit_leader(tx, s.c.unit) }, &event);
        subject_done(&s);
        return r;
}

int unit_cases_hand_over(Txn *tx)
{
        Case *cases;
        int count = store_cases_of_units(tx->store, TEXT_NONE, 0, tx->arena, &cases), r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                if (owner_is_gone(tx, cases[i].owner))
                        r = unit_case_hand_over(tx, cases[i].number);
        return r;
}
