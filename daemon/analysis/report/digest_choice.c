/* digest_choice.c - whose cases a digest is about, their figures, and the few that it speaks of. */
#include <errno.h>
#include <stdlib.h>

#include "report/digest.h"
#include "report/pilot_report.h"
#include "stats/shifts.h"
#include "store/cases.h"
#include "store/reporting.h"
#include "text/fold.h"
#include "text/mask.h"
#include "text/outside.h"
#include "txn/credit.h"

enum {
        WORDS_CHARACTERS = 120
};

/* ---- whose ------------------------------------------------------------------------------------------------------ */

static const DigestReader ANYBODY = { .role = ROLE_DIRECTOR };

/* Absent: none, or several. */
static Text unit_led(const Config *config, Text id)
{
        Text unit = TEXT_NONE;
        int count = 0;
        for (size_t i = 0; i < config->unit_count; i++)
                if (text_equal(config->units[i].leader, id) && ++count == 1)
                        unit = config->units[i].name;
        return count == 1 ? unit : TEXT_NONE;
}

Grouping digest_scope(const Config *config, Text id, Text *ret_name)
{
        const DigestReader *plan = digest_reader(&config->digest, id) ?: &ANYBODY;
        *ret_name = plan->department.data ? plan->department : plan->unit.data ? plan->unit : unit_led(config, id);
        return plan->department.data ? BY_DEPARTMENT : ret_name->data ? BY_UNIT : BY_NOTHING;
}

static FigureQuery query_of(const Digesting *g)
{
        const Text id = g->reader->id;
        FigureQuery query = {
                .now = g->now, .zone = g->reader->zone, .with_all_waiting = true, .by = { BY_CAUSE, BY_REP }
        };
        query.scope = digest_scope(g->config, id, &query.name);
        if (!query.scope && (g->role == ROLE_MANAGER || (g->role == ROLE_DIRECTOR && g->has_board && !g->sees_all)))
                query.under = LEADER(id);
        return query;
}

static bool is_theirs(const Digesting *g, const Fact *f, Text rep)
{
        const FigureQuery *q = &g->query;
        if (!fact_was_promised(f))
                return false;
        if (q->name.data)
                return text_equal(q->name, q->scope == BY_UNIT ? f->unit : f->department);
        return !q->under.count || roster_is_under_any(&g->config->roster, rep, &q->under, g->now);
}

bool digest_covers(const Fact *f, const void *digesting)
{
        return is_theirs(digesting, f, f->rep);
}

static FigureQuery earlier_query(const Digesting *g, int period)
{
        const Zone *zone = g->reader->zone;
        return figures_before(g->query, zone_day_begins(zone, g->days[period + 1]), zone_day_begins(zone, g->days[period]));
}

/* The previous period is compared as it stood at the same age. Its share on time is also in the trend, so it stays final. */
static int previous_make(Digesting *g)
{
        const FigureQuery query = earlier_query(g, 1);
        const Figure on_time = g->tables[1].all.of[FIGURE_IN_TIME];
        const int r = figures_make(session_store(g->session), g->config, &query, g->arena, &g->tables[1]);
        g->tables[1].all.of[FIGURE_IN_TIME] = on_time;
        return r;
}

static int tables_make(Digesting *g)
{
        const Zone *zone = g->reader->zone;
        int r = 0;
        g->days[0] = g->digest.end;
        for (int i = 0; i < DIGEST_PERIODS; i++)
                g->days[i + 1] = digest_first_day(g->digest.kind, g->days[i]);
        g->query.reader = figure_reader_of(&g->principal);
        g->query.from = zone_day_begins(zone, g->days[1]);
        g->query.until = zone_day_begins(zone, g->days[0]);
        for (int i = 0; i < (g->digest.kind == DIGEST_FIRST ? 2 : DIGEST_PERIODS) && r >= 0; i++) {
                FigureQuery query = i == 0 ? g->query : earlier_query(g, i);
                query.ago = SPAN_ZERO;
                r = figures_make(session_store(g->session), g->config, &query, g->arena, &g->tables[i]);
        }
        if (r >= 0)
                r = previous_make(g);
        if (r >= 0 && (g->role == ROLE_DIRECTOR || g->role == ROLE_FINANCE) &&
            g->tables[0].all.of[FIGURE_KEPT].is_enough)
                r = pilot_return_words(session_store(g->session), g->config, &g->query, &g->notation, g->arena,
                                       &g->added);
        return r;
}

static int feedback_find(Digesting *g)
{
        ReportRequest request = {
                .store = session_store(g->session),
                .config = g->config,
                .arena = g->arena,
                .now = g->now,
                .under = g->query.under,
                .zone = g->reader->zone,
                .notation = g->notation,
                .period = { g->days[1], g->days[0], g->days[2], g->days[1] },
        };
        const ScoreSelection own = { .scope = g->query.scope == BY_UNIT ? SCORES_BY_UNIT : SCORES_BY_DEPARTMENT,
                                     .name = g->query.name };
        int r = topics_rank(&request, digest_covers, g, &g->topics);
        if (r >= 0)
                r = scores_line(&request, &own, &g->scores);
        if (r < 0 || (!own.name.data && !request.under.count))
                return r;
        request.under.count = 0;
        return scores_line(&request, &(ScoreSelection){ 0 }, &g->company_scores);
}

/* ---- customers -------------------------------------------------------------------------------------------------- */

void name_add(Arena *arena, NameList *names, Text name)
{
        if (!name.data || text_is_among(name, names->items, names->count))
                return;
        names->items = arena_grow(arena, names->items, names->count, &names->capacity, sizeof(Text));
        names->items[names->count++] = name;
}

static int voice_rank(const Voice *v)
{
        return 8 * v->may_quote + 4 * (v->words.data != NULL) + 2 * v->is_in_time - v->is_forgotten;
}

static int voice_order(const void *a, const void *b)
{
        const Voice *x = a, *y = b;
        const int more = voice_rank(y) - voice_rank(x);
        if (more != 0)
                return more;
        if (x->worth > y->worth || x->worth < y->worth)
                return x->worth > y->worth ? -1 : 1;
        return (x->number < y->number) - (x->number > y->number);
}

static void voice_offer(const Digesting *g, Voices *voices, const Fact *f)
{
        double in_time, second = 0;
        const bool has_second = voices == &g->won && fact_value(f, FIGURE_SECOND_SCORE, g->now, &second);
        const bool is_in_time = voices == &g->won && fact_value(f, FIGURE_IN_TIME, g->now, &in_time) && in_time > 0;
        double waited;
        const bool has_wait = voices == &g->won && fact_value(f, FIGURE_WAIT, g->now, &waited);
        if (!has_wait) /* it had no deadline */
                waited = (double)wall_since(f->reached_at, f->asked_at).us / (double)SPAN_SECOND.us;
        const Voice v = { f->number,
                          is_in_time,
                          f->amount.is_known ? f->amount.number : f->value.number,
                          f->asked_at,
                          f->reached_at,
                          f->closed_at,
                          { .number = second, .is_known = has_second },
                          .waited_seconds = waited,
                          .is_met_by_appointment = has_wait && fact_is_met_by_appointment(f),
                          .may_quote = f->outcome != OUTCOME_MAX && number_set_has(&g->consents, f->number) };
        size_t i = voices->count;
        for (; i > 0 && voice_order(&v, &voices->items[i - 1]) < 0; i--)
                voices->items[i] = voices->items[i - 1];
        voices->items[i] = v;
        voices->count += voices->count < VOICES_MAX;
}

static bool is_in_period(const Digesting *g, WallTime t)
{
        return !wall_before(t, g->query.from) && wall_before(t, g->query.until);
}

static int fact_offer(const Fact *f, void *userdata)
{
        Digesting *g = userdata;
        if (!digest_covers(f, g))
                return 0;
        const bool is_unhappy = f->outcome == OUTCOME_MAX || f->outcome == OUTCOME_PARTLY || f->outcome == OUTCOME_LOST;
        if (f->outcome == OUTCOME_RECOVERED && is_in_period(g, f->closed_at)) {
                voice_offer(g, &g->won, f);
                number_set_add(&g->wins, f->number);
        } else if (is_unhappy && (is_in_period(g, f->asked_at) || is_in_period(g, f->closed_at))) {
                voice_offer(g, &g->unhappy, f);
        }
        for (size_t i = 0; g->role == ROLE_PROGRAMME && i < g->config->rules.count; i++)
                if (f->outcome < OUTCOME_WITHDRAWN && text_equal(f->rule, g->config->rules.rules[i].name)) {
                        g->rules[i].closed++;
                        g->rules[i].no_complaint += f->outcome == OUTCOME_NOT_A_COMPLAINT;
                }
        return 0;
}

static Text quote_of(const Digesting *g, const Mask *mask, Text text, Arena *scratch)
{
        return text_is(text, WORDS_ERASED)
                       ? TEXT_NONE
                       : arena_text(g->arena,
                                    outside_words(scratch, mask_apply(mask, text, scratch), WORDS_CHARACTERS));
}

static void words_take(const Digesting *g, const Deeds *deeds, bool is_won, Voice *v, Arena *scratch)
{
        v->may_quote = deeds->may_quote;
        const Mask mask = deeds_mask(deeds, g->config, !v->may_quote, scratch);
        /* A recovery is told with its dates, which lead a reader with partial access to the case, and so to the name. */
        if (is_won && v->access == ACCESS_PARTIAL && !v->may_quote)
                return;
        for (size_t i = 0; i < deeds->answer_count && !v->words.data; i++)
                v->words = quote_of(g, &mask, response_text(&deeds->answers[i], FIELD_COMMENT), scratch);
        if (deeds->close && v->may_quote && v->access == ACCESS_FULL)
                v->ending = quote_of(g, &mask, deeds->close->note, scratch);
}

/* Returns who made the earliest contact at or after `since`; absent if nobody did. */
static Text caller_since(const Deeds *deeds, WallTime since)
{
        const CaseEvent *first = NULL;
        for (size_t i = deeds->act_count; i-- > 0;) {
                const CaseEvent *e = &deeds->acts[i].event;
                if (e->kind != EVENT_CONTACT || wall_before(case_event_done_at(e), since))
                        continue;
                if (!first || wall_before(case_event_done_at(e), case_event_done_at(first)))
                        first = e;
        }
        return first ? first->by : TEXT_NONE;
}

static int voice_read(const Digesting *g, Voice *v)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Case c;
        Deeds deeds;
        int r = store_case_load(session_store(g->session), v->number, scratch, &c);
        if (r >= 0)
                r = deeds_load(g->session, &c, g->now, scratch, &deeds);
        if (r < 0)
                return r;
        v->first_caller = arena_text(g->arena, caller_since(&deeds, v->reached_at));
        v->caller = arena_text(g->arena, caller_since(&deeds, c.submitted_at));
        v->is_forgotten = case_is_forgotten(&c);
        v->access = access_decide(&g->principal, OPERATION_READ_CASES, &c);
        v->may_quote = false;
        v->cause = arena_text(g->arena, config_cause(g->config, c.cause));
        if (!v->is_forgotten)
                words_take(g, &deeds, text_is(c.outcome, outcome_text(OUTCOME_RECOVERED)), v, scratch);
        return 0;
}

static int voices_read(const Digesting *g, Voices *voices)
{
        int r = 0;
        for (size_t i = 0; i < voices->count && r >= 0; i++)
                r = voice_read(g, &voices->items[i]);
        qsort(voices->items, voices->count, sizeof(Voice), voice_order);
        return r;
}

static int consent_note(int64_t number, Text by UNUSED, void *userdata)
{
        number_set_add(&((Digesting *)userdata)->consents, number);
        return 0;
}

/* One case is read for each caller, not each that they have won. */
static int caller_note(int64_t number, Text by, void *userdata)
{
        Digesting *g = userdata;
        Voice v = { number };
        if (!number_set_has(&g->wins, number) || text_is_among(by, g->callers.items, g->callers.count))
                return 0;
        int r = voice_read(g, &v);
        name_add(g->arena, &g->callers, v.caller);
        return r;
}

static int customers_find(Digesting *g)
{
        Store *store = session_store(g->session);
        const WallTime since = zone_day_begins(g->reader->zone, MIN_OF(g->days[1], g->days[0] - RULE_DAYS));
        int r = store_fact_acts(store, since, g->query.until, EVENT_CLOSE, consent_note, g);
        if (r >= 0)
                r = store_facts(store, since, g->query.until, fact_offer, g);
        if (r >= 0 && g->role == ROLE_MANAGER && g->wins.count > 0)
                r = store_fact_acts(store, since, g->query.until, EVENT_CONTACT, caller_note, g);
        number_set_done(&g->consents);
        number_set_done(&g->wins);
        if (r >= 0)
                r = voices_read(g, &g->won);
        return r < 0 ? r : voices_read(g, &g->unhappy);
}

/* ---- the oldest promise ----------------------------------------------------------------------------------------- */

static void promise_offer(Digesting *g, const Fact *f, WallTime due_at, bool is_call)
{
        const bool is_own = fact_was_promised(f) && text_equal(f->owner, g->reader->id);
        if (!wall_before(due_at, g->promise.due_at) || !(is_own || is_theirs(g, f, f->owner)))
                return;
        g->promise.number = f->number;
        g->promise.due_at = due_at;
        g->promise.is_call = is_call;
}

static int call_offer(const Fact *f, void *userdata)
{
        if (f->mode == MODE_LIVE && wall_is_set(f->waits_until))
                promise_offer(userdata, f, f->waits_until, true);
        return 0;
}

static int commitments_offer(const Fact *f, void *userdata)
{
        Digesting *g = userdata;
        Case c;
        const ArenaMark mark = arena_mark(g->arena);
        int r = store_case_load(session_store(g->session), f->number, g->arena, &c);
        for (size_t i = 0; r >= 0 && i < c.follow_ups.count; i++)
                if (c.follow_ups.items[i].kind == FOLLOW_UP_COMMITMENT)
                        promise_offer(g, f, c.follow_ups.items[i].due_at, false);
        arena_rewind(g->arena, mark);
        return r;
}

/* ---- improvements ----------------------------------------------------------------------------------------------- */

/* units: those of the reader's teams. */
static bool concerns_reader(const Digesting *g, const Improvement *m, const Text *units, size_t unit_count)
{
        const FigureQuery *q = &g->query;
        const Text id = g->reader->id;
        if (text_equal(m->owner, id) || text_equal(m->created_by, id) ||
            roster_is_under(&g->config->roster, m->owner, id, g->now))
                return true;
        if (q->under.count)
                return g->has_board && (!m->unit.data || text_is_among(m->unit, units, unit_count));
        return !q->scope || !m->unit.data ||
               text_fold_equal(g->arena, q->name, q->scope == BY_UNIT ? m->unit : m->department);
}

/* A result is news while it is being measured, or if a backdated completion has just been recorded. */
static int improvements_find(Digesting *g)
{
        Store *store = session_store(g->session);
        Improvement *rows;
        size_t unit_count = 0;
        const int count = store_improvements(store, g->arena, &rows);
        if (count <= 0)
                return count;
        const Text *units = units_under(g->config, &g->query.under, g->now, g->arena, &unit_count);
        int r = 0;
        g->improvements = arena_array(g->arena, DigestImprovement, (size_t)count);
        for (const Improvement *m = rows; m < rows + count && r >= 0; m++) {
                if (!concerns_reader(g, m, units, unit_count))
                        continue;
                DigestImprovement *item = &g->improvements[g->improvement_count++];
                item->row = m;
                item->is_overdue = m->state == IMPROVEMENT_OPEN && m->due_day < zone_day(g->config->zone, g->now);
                if (m->state == IMPROVEMENT_DONE && m->done_day < g->days[0] &&
                    (m->done_day + RATE_DAYS_MAX >= g->days[1] || !wall_before(m->closed_at, g->query.from)))
                        r = improvement_effect(store, g->config, m, g->now, &item->effect);
                item->has_worked = item->effect.own.finding == RATE_BETTER;
        }
        return r;
}

int digest_choose(Digesting *g)
{
        Store *store = session_store(g->session);
        g->config = session_config(g->session);
        g->reader = roster_person(&g->config->roster, g->digest.reader, g->now);
        if (!g->reader)
                return -ENOENT;
        const DigestReader *plan = digest_reader(&g->config->digest, g->reader->id) ?: &ANYBODY;
        g->role = plan->role;
        g->notation.language = language_find(g->reader->language);
        g->notation.currency = g->config->reports.currency;
        g->query = query_of(g);
        if (g->digest.kind == DIGEST_FIRST) /* what the programme has done, whatever they will follow later */
                g->role = ROLE_DIRECTOR;
        g->rules = arena_array(g->arena, RuleCount, g->config->rules.count + 1);
        g->promise.due_at = g->now;
        int r = tables_make(g);
        if (r >= 0)
                r = feedback_find(g);
        if (r >= 0)
                r = improvements_find(g);
        if (r >= 0)
                r = store_facts_waiting(store, g->now, g->now, false, call_offer, g);
        if (r >= 0)
                r = store_facts_followed_up(store, commitments_offer, g);
        return r < 0 ? r : customers_find(g);
}
