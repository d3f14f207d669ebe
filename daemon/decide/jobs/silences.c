/* silences.c - the life of a silence: begun, its author reminded, ended, its cases looked at again. It costs nothing to begin
 * one: a case learns of it with its next event (silence_step()). */
#include "cases/events.h"
#include "cases/owners.h"
#include "cluster/cluster.h"
#include "config/team_channel.h"
#include "deliver/token_removal.h"
#include "jobs/commands.h"
#include "outbox/outbox.h"
#include "store/silences.h"
#include "text/grapheme.h"
#include "txn/scheduler.h"

enum {
        CASES_AT_ONCE = 256, /* a turn */
        REASON_CHARACTERS = 80
};

static WallTime silence_next_at(const Silence *s)
{
        return s->state == SILENCE_RUNS ? s->remind_at : s->state == SILENCE_REMINDED ? s->until : WALL_NONE;
}

static int silences_next_due(Txn *tx, void *state UNUSED, WallTime *ret)
{
        const SilenceList silences = session_silences(tx->session);
        for (size_t i = 0; i < silences.count; i++)
                *ret = wall_earlier(*ret, silence_next_at(&silences.items[i]));
        return 0;
}

/* ---- as time passes --------------------------------------------------------------------------------------------- */

static Text news_words(const Txn *tx, const Silence *s, const Zone *zone, WallTime read_at, int64_t held)
{
        Buffer b = buffer_in(tx->arena);
        bool has_ended = s->state == SILENCE_ENDING;
        buffer_putf(&b, "Silence %lld %s " TEXT_F "\nScope: " TEXT_F ". Reason: " TEXT_F ". ", (long long)s->number,
                    has_ended ? "ended" : "ends",
                    TEXT_ARG(wording_time(tx->arena, &(Reader){ zone, NULL }, read_at, s->until, DAY_NAMED)),
                    TEXT_ARG(silence_scope(s, tx->arena)),
                    TEXT_ARG(s->customer.data ? TEXT("see closedloopctl silences --all")
                                              : grapheme_excerpt(tx->arena, s->reason, REASON_CHARACTERS)));
        buffer_putf(&b, "It %s back ", has_ended ? "held" : "holds");
        buffer_put_count(&b, held, "open case");
        if (held > 0)
                buffer_putf(&b, "; alerts and reminders resume %s", has_ended ? "now" : "then");
        buffer_put_char(&b, '.');
        if (!has_ended)
                buffer_putf(&b, " To extend it, run closedloopctl silence extend %lld --until TIME --by " TEXT_F,
                            (long long)s->number, TEXT_ARG(s->author));
        return buffer_text(&b);
}

/* The reminder has its time already. Of an author who has left, operators hear. */
static int silence_move(Txn *tx, Silence *s, SilenceState state)
{
        const Person *author = person_or_stand_in(tx, s->author);
        int64_t held;
        s->state = state;
        int r = store_silence_save(tx->store, s);
        if (r >= 0)
                r = store_count_silenced(tx->store, s->number, &held);
        if (r < 0)
                return r;
        WallTime at = author && (state == SILENCE_ENDING || !text_equal(author->id, s->author))
                              ? hours_next_open(&author->hours, author->zone, tx->now)
                              : tx->now;
        Text words = news_words(tx, s, author ? author->zone : NULL, at, held);
        return author && !person_is_team_only(tx->config, author) ? outbox_notify_person(tx, author, at, words)
                                                                  : outbox_notify_operators(tx, words);
}

/* One that was ended early has cases that are not due yet. *room: how many more this turn takes. */
static int silence_release(Txn *tx, Silence *s, int *room)
{
        int64_t *cases;
        int count = store_cases_silenced(tx->store, s->number, (size_t)*room, tx->arena, &cases), r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                r = case_on_timer(tx, cases[i]);
        *room -= count;
        if (r < 0 || *room == 0)
                return r;
        s->state = SILENCE_OVER;
        return store_silence_save(tx->store, s);
}

static int silences_run(Txn *tx, void *state)
{
        WallTime due = WALL_NEVER;
        int r = silences_next_due(tx, state, &due), room = CASES_AT_ONCE;
        if (wall_before(tx->now, due))
                return 0;
        for (size_t i = 0; i < session_silences(tx->session).count && r >= 0; i++) {
                Silence *s = &session_silences(tx->session).items[i];
                if (s->state < SILENCE_ENDING && !wall_before(tx->now, silence_next_at(s)))
                        r = silence_move(tx, s, wall_before(tx->now, s->until) ? SILENCE_REMINDED : SILENCE_ENDING);
                if (r >= 0 && s->state == SILENCE_ENDING)
                        r = silence_release(tx, s, &room);
        }
        cluster_invalidate(tx->writer->cluster, STALE_SILENCES);
        return r < 0 ? r : session_reload(tx->session, STALE_SILENCES);
}

/* ---- what people ask for ---------------------------------------------------------------------------------------- */

static const Rule *rule_find(const RuleSet *rules, Text name)
{
        for (size_t i = 0; i < rules->count; i++)
                if (rules->rules[i].then == THEN_CALL && text_equal(rules->rules[i].name, name))
                        return &rules->rules[i];
        return NULL;
}

static bool territory_is_known(const Txn *tx, Text territory)
{
        const Roster *roster = &tx->config->roster;
        bool is_known = roster->territory_count == 0 || roster_territory(roster, territory, tx->now);
        return is_known || text_ends(territory, TEXT("*"));
}

/* A slip of the pen would silence nothing, and its author would think that it does. */
static const char *scope_refusal(const Txn *tx, const Silence *s)
{
        if (silence_scope(s, tx->arena).len == 0)
                return "a silence needs a scope: --rule, --source, --territory, --customer or --unit";
        if (s->rule.data && !rule_find(&tx->config->rules, s->rule))
                return "no rule with this name opens cases";
        if (s->source.data && !config_response_source(tx->config, s->source))
                return "there is no source with this name";
        if (s->territory.data && !territory_is_known(tx, s->territory))
                return "this territory is not in territories.csv; to use it anyway, add * after the name";
        if (s->unit.data && !roster_has_unit(&tx->config->roster, s->unit))
                return "nobody in people.csv belongs to this unit";
        if (text_trim(s->reason).len == 0)
                return "a reason is required, so that others know why notifications are held";
        return session_silences(tx->session).count >= SILENCES_MAX ? "too many silences are active; the maximum is 256"
                                                                   : NULL;
}

_Static_assert(SILENCES_MAX == 256 && SILENCE_DAYS_MAX == 90, "the messages state these limits");

static const char *end_refusal(const Txn *tx, WallTime until)
{
        if (!wall_is_set(until))
                return "a silence needs an end time (--until)";
        if (!wall_before(tx->now, until))
                return "the end time is in the past";
        bool is_far = wall_since(until, tx->now).us > SILENCE_DAYS_MAX * SPAN_DAY.us;
        return is_far ? "a silence can last at most 90 days; extend it later, or change the rules instead" : NULL;
}

static void silence_arm(const Txn *tx, Silence *s, WallTime until)
{
        s->state = SILENCE_RUNS;
        s->until = until;
        s->remind_at = silence_remind_at(roster_person(&tx->config->roster, s->author, tx->now), tx->now, until);
}

static int silence_begin(Txn *tx, Silence *s, const char **ret_refusal)
{
        *ret_refusal = scope_refusal(tx, s) ?: end_refusal(tx, s->until);
        if (*ret_refusal)
                return 0;
        const Rule *rule = rule_find(&tx->config->rules, s->rule);
        s->severity = rule ? rule->severity : SEVERITY_LOW;
        s->reason = staff_tokens_remove(tx->config, s->reason, tx->arena);
        s->began_at = tx->now;
        silence_arm(tx, s, s->until);
        return store_silence_add(tx->store, s);
}

static int silence_change(Txn *tx, Silence *s, const char **ret_refusal)
{
        const Silence wish = *s;
        Silence *rows;
        int count = store_silences(tx->store, false, tx->arena, &rows), i = 0;
        while (i < count && (rows[i].number != wish.number || rows[i].state >= SILENCE_ENDING))
                i++;
        if (i >= count) {
                *ret_refusal = "there is no active silence with this number";
                return MIN_OF(count, 0);
        }
        *s = rows[i];
        s->changed_by = wish.author;
        if (wish.state == SILENCE_ENDING) {
                s->until = tx->now;
                return silence_move(tx, s, SILENCE_ENDING);
        }
        *ret_refusal = end_refusal(tx, wish.until)
                               ?: wall_before(s->until, wish.until) ? NULL
                                                                    : "the silence already lasts until then";
        if (*ret_refusal)
                return 0;
        silence_arm(tx, s, wish.until);
        return store_silence_save(tx->store, s);
}

int silence_request(Session *session, Silence *s, WallTime now, Arena *arena, const char **ret_refusal)
{
        Txn tx = txn_new(session, arena, now);
        if (!roster_person(&session_config(session)->roster, s->author, now)) {
                *ret_refusal = "--by must name the responsible person in people.csv";
                return 0;
        }
        *ret_refusal = NULL;
        int r = cluster_begin(&tx);
        cluster_invalidate(tx.writer->cluster, STALE_SILENCES);
        if (r >= 0)
                r = s->number == 0 ? silence_begin(&tx, s, ret_refusal) : silence_change(&tx, s, ret_refusal);
        r = cluster_end(&tx, r);
        (void)!session_reload(session, r < 0 ? 0 : STALE_SILENCES); /* else the next transaction does */
        scheduler_hint(tx.writer->scheduler, JOB_SILENCES, now);
        return r;
}

const JobType SILENCES_JOB = {
        .needs_clock = true,
        .resets_on = STALE_SILENCES | STALE_CUSTOMER,
        .next_due = silences_next_due,
        .run = silences_run,
};
