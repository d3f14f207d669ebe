/* shift.c - a unit's share of unhappy answers has gone beyond its control limit: one case, which is the unit's. Nobody is to be
 * called in it, so it has neither window nor ladder; its leader looks for the common cause. */
#include "core/chart.h"
#include "store/id.h"
#include "work.h"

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

Party work_unit_leader(Work *w, Text unit)
{
        const Roster *roster = &w->config->roster;
        Text id = config_unit(w->config, unit)->leader;
        if (work_owner_is_gone(w, id))
                id = usual_manager(roster, unit, w->now);
        Party leader = work_owner_is_gone(w, id) ? work_catch_all(w) : roster_party(roster, id, w->now);
        return work_cover(w, leader, &(CaseEvent){ 0 });
}

static Text percent(Arena *arena, double share)
{
        return arena_textf(arena, "%.0f %%", 100 * share);
}

static Text shift_words(Arena *arena, const Language *language, const Chart *chart)
{
        const ChartPoint *p = &chart->points[0];
        Text days = tally_day_text(arena, p->last_day);
        if (p->first_day < p->last_day)
                days = arena_join(arena, tally_day_text(arena, p->first_day), TEXT(" \u2013 "), days);
        return phrase_with(
                arena, language,
                PHRASE("%n% of %all% answers were unhappy (%share%, %days%). Usual: %usual%. Limit: %limit%."),
                { "n", arena_textf(arena, "%lld", (long long)p->unhappy) },
                { "all", arena_textf(arena, "%lld", (long long)p->answers) },
                { "share", percent(arena, chart_share(p)) }, { "days", days },
                { "usual", percent(arena, chart->line.centre) },
                { "limit", percent(arena, chart_limit(chart->line, p->answers)) });
}

static int leader_give(Work *w, Subject *s, Party leader, CaseEvent *event)
{
        CaseOutcome outcome;
        subject_scene(w, s, leader);
        event->engine = CASE_ENGINE;
        event->at = w->now;
        event_owner(event, leader);
        event->tells = ladder_tell_owner(&s->scene, MESSAGE_SHIFT, w->arena);
        s->note = event->note;
        return work_decide(w, s, event, &outcome);
}

static int shift_open(Work *w, int64_t day, Text unit, const Chart *chart)
{
        const Party leader = work_unit_leader(w, unit);
        Subject s = { .memory = arena_new(4096), .policy = &w->config->policies[0] }; /* of which nothing applies */
        CaseEvent event = {
                .kind = EVENT_FLAGGED,
                .by = TEXT("survey"),
                .case_id = id_of_case(w->now, TEXT("unit"), unit),
                .mode = MODE_UNIT,
                .unit = unit,
                .rule = TEXT("control-limit"),
                .severity = SEVERITY_NORMAL,
                .policy_name = s.policy->name,
                .policy_version = s.policy->version,
                .submitted_at = w->now,
                .note = shift_words(w->arena, leader.person ? language_find(leader.person->language) : NULL, chart),
        };
        int r = store_case_next(w->store, &s.c.number);
        if (r >= 0)
                r = leader_give(w, &s, leader, &event);
        subject_done(&s);
        Text words = arena_textf(
                w->arena,
                TEXT_F " Rule: Laney p', 3 sigma; a false alarm on fewer than 1 in %d days. Case %lld is with " TEXT_F
                       ".",
                TEXT_ARG(shift_words(w->arena, NULL, chart)), CHART_FALSE_ALARM_DAYS, (long long)s.c.number,
                TEXT_ARG(party_name(leader)));
        return r < 0 ? r : store_signal_add(w->store, &(SignalRow){ TALLY_UNIT, unit, day, words });
}

int work_shift_look(Work *w, Round *round, TallyList history, const SignalRow *known)
{
        const Text unit = history.items[0].name;
        Chart chart;
        if (known) {
                chart_make(tallies_until(history, round->day - 1), &chart);
                bool is_over = chart_is_back(&chart) && chart.points[0].last_day >= known->day;
                return is_over ? store_signal_remove(w->store, TALLY_UNIT, unit) : 0;
        }
        for (int64_t day = MAX_OF(round->first_day, round->day - DAYS_BACK_MAX); day < round->day; day++) {
                chart_make(tallies_until(history, day), &chart);
                if (chart_is_above(&chart, 0) && chart.points[0].last_day == day)
                        return shift_open(w, round->day, unit, &chart);
        }
        return 0;
}

static int unit_case_hand_over(Work *w, int64_t number)
{
        Subject s;
        int r = subject_load(w, number, false, &s);
        if (r < 0)
                return r;
        r = leader_give(w, &s, work_unit_leader(w, s.c.unit),
                        &(CaseEvent){ .kind = EVENT_ASSIGN, .by = TEXT("roster") });
        subject_done(&s);
        return r;
}

int work_unit_cases_hand_over(Work *w)
{
        Case *cases;
        int count = store_cases_of_units(w->store, TEXT_NONE, 0, w->arena, &cases), r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                if (work_owner_is_gone(w, cases[i].owner))
                        r = unit_case_hand_over(w, cases[i].number);
        return r;
}
