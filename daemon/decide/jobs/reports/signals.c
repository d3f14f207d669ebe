/* signals.c - no signal is a signal. Once a day a round goes through all that is counted, a few things a turn. A signal is a
 * row for as long as it holds, so it is told once; a round that was cut off begins again and finds nothing twice. */
#include <errno.h>

#include "cases/owners.h"
#include "cluster/cluster.h"
#include "math/rhythm.h"
#include "outbox/outbox.h"
#include "shift.h"
#include "stats/shifts.h"
#include "store/tallies.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "txn/scheduler.h"

#define LOOKED "signals_day" /* of the last whole round */

enum {
        THINGS_AT_ONCE = 32, /* a turn */
        NAME_CHARACTERS = 24,
        BEHIND_HOURS_MAX = 6 /* a round waits until Kafka is read to its end, but a topic that is gone is news, too */
};

/* Through all that is counted, once a day. All zeros: find out whether one is due. */
typedef struct Round {
        WallTime at;                      /* nothing is done before */
        WallTime waits_since;             /* for Kafka to be read */
        int64_t day;                      /* 0: none is under way */
        int64_t first_day;                /* that no round has judged */
        TallyKind kind;                   /* how far it is: the kind, */
        size_t named;                     /* of what the configuration names, */
        char after[TALLY_NAME_BYTES_MAX]; /* and of what was counted */
        size_t after_len;
        int64_t source_silent_day; /* the last on which a source was heard that is silent now */
} Round;

/* ---- what is watched -------------------------------------------------------------------------------------------- */

/* What the configuration names is missed even if it never came. False: there are no more. */
static bool named_get(const Config *config, TallyKind kind, size_t i, Text *ret)
{
        *ret = kind == TALLY_SOURCE && i < config->source_count                ? config->sources[i].name
               : kind == TALLY_RULE && i < config->rules.count                 ? config->rules.rules[i].name
               : kind == TALLY_TERRITORY && i < config->roster.territory_count ? config->roster.territories[i].pattern
                                                                               : TEXT_NONE;
        return ret->data != NULL;
}

static bool is_watched(const Txn *tx, TallyKind kind, Text name)
{
        const Config *config = session_config(tx->session);
        Text named;
        if (kind == TALLY_ACCOUNT)
                return config->signals.key_accounts != NULL;
        if (kind == TALLY_UNIT)
                return roster_has_unit(&config->roster, name);
        if (kind == TALLY_CAUSE)
                return series_of_name(config, name, &(ChartSeries){ 0 });
        if (kind == TALLY_OWNER)
                return roster_has(&config->roster, name, tx->now);
        if (kind == TALLY_TERRITORY) {
                const Territory *row = roster_territory(&config->roster, name, tx->now);
                return row && text_equal(row->pattern, name) && !text_is(name, "*");
        }
        for (size_t i = 0; named_get(config, kind, i, &named); i++)
                if (text_equal(named, name)) /* it is good news if nothing needs a review */
                        return kind != TALLY_RULE || config->rules.rules[i].then != THEN_REVIEW;
        return false;
}

/* A day without anything says since when. */
static int watch_begin(Txn *tx, const Round *round, Text name)
{
        TallyList history;
        int r = store_tallies(tx->store, round->kind, name, 1, tx->arena, &history);
        if (r < 0 || history.count > 0 || !is_watched(tx, round->kind, name))
                return r;
        return store_tally_add(tx->store, &(Tally){ round->kind, name, round->day });
}

/* ---- one thing -------------------------------------------------------------------------------------------------- */

static Text answers_words(Arena *arena, TallyKind kind, const Rhythm *r)
{
        Buffer b = buffer_in(arena);
        buffer_putf(&b, "No activity for %lld days, since %s" TEXT_F ". ", (long long)r->quiet_days,
                    r->heard_days > 0 ? "" : "counting began on ", TEXT_ARG(tally_day_text(arena, r->last_day)));
        if (r->is_learnt)
                buffer_putf(&b,
                            "Previously, it %s on %lld of %lld days. This gap is longer than usual, with a probability "
                            "below 1 in %d%s.",
                            kind == TALLY_RULE ? "fired" : "had responses", (long long)r->heard_days,
                            (long long)r->days, RHYTHM_ODDS, kind == TALLY_RULE ? ", and has lasted at least two weeks" : "");
        else
                buffer_putf(&b, "The threshold is %lld days, because there is too little data to know the usual "
                                "gaps.", (long long)r->limit);
        return buffer_text(&b);
}

static Text acts_words(Arena *arena, const Rhythm *r)
{
        Text before = r->is_learnt ? arena_textf(arena, "Previously, they acted on %lld of %lld such days. ",
                                                 (long long)r->heard_days, (long long)r->days)
                                   : TEXT("");
        return arena_textf(arena,
                           "Asked to call on %lld days since " TEXT_F ", but recorded nothing. " TEXT_F
                           "The threshold is %lld days in a row. Check that their notifications arrive.",
                           (long long)r->quiet_days, TEXT_ARG(tally_day_text(arena, r->last_day)), TEXT_ARG(before),
                           (long long)r->limit);
}

/* What was last heard before a source fell silent is no news of its own. */
static int quiet_look(Txn *tx, Round *round, TallyList history, const SignalRow *known)
{
        const Tally *t = history.items;
        Rhythm r = (t->kind == TALLY_OWNER ? rhythm_of_acts : rhythm_of_answers)(history, round->day);
        const int64_t days_off = t->kind == TALLY_OWNER ? 0 : config_days_off(tx->config, r.last_day + 1, round->day);
        if (!rhythm_is_silent(&r, days_off))
                return known ? store_signal_remove(tx->store, t->kind, t->name) : 0;
        if (t->kind == TALLY_SOURCE && r.heard_days > 0)
                round->source_silent_day = MAX_OF(round->source_silent_day, r.last_day);
        if (t->kind != TALLY_SOURCE && t->kind != TALLY_OWNER && r.last_day <= round->source_silent_day)
                return 0;
        Text words = t->kind == TALLY_OWNER ? acts_words(tx->arena, &r) : answers_words(tx->arena, t->kind, &r);
        return known ? 0 : store_signal_add(tx->store, &(SignalRow){ t->kind, t->name, round->day, words });
}

static Text name_shown(Arena *arena, TallyKind kind, Text name)
{
        return (kind == TALLY_ACCOUNT ? outside_name : grapheme_excerpt)(arena, name, NAME_CHARACTERS);
}

/* Its counts do not say of which source they are: the shortest period counts, by the time that retention believes. */
static bool account_is_too_old(const Txn *tx, int64_t last_day)
{
        const Config *config = session_config(tx->session);
        const WallTime now = session_erasures(tx->session).round_at, last = zone_day_begins(config->zone, last_day);
        for (const Source *s = config->sources; s < config->sources + config->source_count && wall_is_set(now); s++)
                if (s->place_of[FIELD_ACCOUNT] &&
                    wall_before(last, retention_start(&s->retention, ERASURE_PERSON, now)))
                        return true;
        return false;
}

static int thing_look(Txn *tx, Round *round, Text name)
{
        SignalRow row;
        TallyList history;
        int r = store_signal_load(tx->store, round->kind, name, tx->arena, &row);
        const SignalRow *known = r < 0 ? NULL : &row;
        if (r >= 0 || r == -ENOENT)
                r = store_tallies(tx->store, round->kind, name, RHYTHM_DAYS, tx->arena, &history);
        if (r < 0)
                return r;
        if (round->kind == TALLY_ACCOUNT && account_is_too_old(tx, history.items[0].day))
                return store_account_erase(tx->store, name, name_shown(tx->arena, TALLY_ACCOUNT, name));
        if (!is_watched(tx, round->kind, name))
                return store_signal_remove(tx->store, round->kind, name);
        if (round->kind == TALLY_UNIT || round->kind == TALLY_CAUSE)
                return shift_check(tx, round->first_day, round->day, history, known);
        return quiet_look(tx, round, history, known);
}

/* ---- telling ---------------------------------------------------------------------------------------------------- */

static Text news_words(Arena *arena, const SignalRow *rows, int count)
{
        static const struct {
                const char *one, *is, *many;
        } WORDS[TALLY_KIND_MAX] = {
                [TALLY_SOURCE] = { "Source", "is silent", "sources are silent" },
                [TALLY_TERRITORY] = { "Territory", "is silent", "territories are silent" },
                [TALLY_ACCOUNT] = { "Key account", "is silent", "key accounts are silent" },
                [TALLY_RULE] = { "Rule", "is not firing", "rules are not firing" },
                [TALLY_UNIT] = { "Unit", "has more negative responses", "units have more negative responses" },
                [TALLY_OWNER] = { "Messages to", "are not being acted on", "owners are not acting on their messages" },
                [TALLY_CAUSE] = { "In", "is the cause more often", "causes are more frequent" },
        };
        const TallyKind kind = rows[0].kind;
        Text name = name_shown(arena, kind, rows[0].name);
        if (count == 1)
                return arena_textf(arena, "%s " TEXT_F " %s\n" TEXT_F, WORDS[kind].one, TEXT_ARG(name), WORDS[kind].is,
                                   TEXT_ARG(rows[0].words));
        return arena_textf(arena, "%d %s\n" TEXT_F ": " TEXT_F " For the full list, run closedloopctl signals", count,
                           WORDS[kind].many, TEXT_ARG(name), TEXT_ARG(rows[0].words));
}

/* However many are new: one message. Who has got the case of the one shift has had theirs. */
static int kind_tell(Txn *tx, TallyKind kind)
{
        const Config *config = session_config(tx->session);
        SignalRow *rows;
        int count = store_signals_take(tx->store, kind, tx->arena, &rows), r = MIN_OF(count, 0);
        ChartSeries one = { count == 1 ? rows[0].name : TEXT_NONE };
        bool has_case =
                count == 1 && (kind == TALLY_UNIT || (kind == TALLY_CAUSE && series_of_name(config, one.unit, &one)));
        Party leader = has_case ? unit_leader(tx, one.unit) : (Party){ 0 };
        for (size_t i = 0; i < config->signals.reader_count && count > 0 && r >= 0; i++) {
                const Person *reader = person_or_stand_in(tx, config->signals.readers[i]);
                for (size_t j = 0; j < i; j++)
                        if (reader == person_or_stand_in(tx, config->signals.readers[j]))
                                reader = NULL;
                if (reader && reader != leader.person)
                        r = outbox_notify_person(tx, reader, hours_next_open(&reader->hours, reader->zone, tx->now),
                                                 news_words(tx->arena, rows, count));
        }
        return r;
}

/* ---- the round -------------------------------------------------------------------------------------------------- */

static int round_step(Txn *tx, Round *round)
{
        Text name;
        if (named_get(session_config(tx->session), round->kind, round->named++, &name))
                return watch_begin(tx, round, name);
        int r = store_tally_after(tx->store, round->kind, (Text){ round->after, round->after_len }, tx->arena, &name);
        if (r == -ENOENT) {
                round->named = round->after_len = 0;
                return kind_tell(tx, round->kind++);
        }
        if (r < 0)
                return r;
        must(name.len <= sizeof(round->after));
        memcpy(round->after, name.data, name.len);
        round->after_len = name.len;
        return thing_look(tx, round, name);
}

static void round_rest(const Txn *tx, Round *round, int64_t day)
{
        *round = (Round){ .at = zone_day_begins(session_config(tx->session)->zone, day + 1) };
}

/* A day that is not read yet looks like one on which nothing came. */
static int round_begin(Txn *tx, Round *round)
{
        int64_t today = zone_day(session_config(tx->session)->zone, tx->now), looked = today - 1;
        int r = txn_number_get(tx, LOOKED, &looked);
        if (!wall_is_set(round->waits_since))
                round->waits_since = tx->now;
        Span waited = wall_since(tx->now, round->waits_since);
        if (looked == today)
                round_rest(tx, round, today);
        else if (cluster_is_behind(tx) && waited.us < BEHIND_HOURS_MAX * SPAN_HOUR.us)
                round->at = wall_add(tx->now, waited.us < SPAN_MINUTE.us ? SPAN_SECOND : SPAN_MINUTE);
        else
                *round = (Round){ .day = today, .first_day = MIN_OF(looked, today - 1) };
        return r;
}

static int signals_run(Txn *tx, void *state)
{
        Round *round = state;
        if (session_config(tx->session)->signals.reader_count == 0)
                round->at = WALL_NEVER;
        if (wall_before(tx->now, round->at))
                return 0;
        int r = round->day == 0 ? round_begin(tx, round) : 0;
        for (int i = 0; i < THINGS_AT_ONCE && r >= 0 && round->day != 0 && round->kind < TALLY_KIND_MAX; i++) {
                ArenaMark start = arena_mark(tx->arena);
                r = round_step(tx, round);
                arena_rewind(tx->arena, start);
        }
        if (r < 0 || round->kind < TALLY_KIND_MAX)
                return r;
        r = txn_number_set(tx, LOOKED, round->day);
        round_rest(tx, round, round->day);
        return r < 0 ? r : unit_cases_hand_over(tx);
}

static int signals_next_due(Txn *tx UNUSED, void *state, WallTime *ret)
{
        *ret = ((const Round *)state)->at;
        return 0;
}

const JobType SIGNALS_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(Round),
        .resets_on = STALE_ROLLBACK | STALE_RELOAD | STALE_TIME,
        .next_due = signals_next_due,
        .run = signals_run,
};
