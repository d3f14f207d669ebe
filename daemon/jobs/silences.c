/* silences.c - the life of a silence: begun, its author reminded, ended, its cases looked at again. It costs nothing to begin
 * one: a case learns of it with its next event (silence_step()). */
#include "cases/events.h"
#include "cases/owners.h"
#include "cluster/cluster.h"
#include "engine/in_force.h"
#include "jobs/jobs.h"
#include "outbox/outbox.h"

enum {
        CASES_AT_ONCE = 256, /* a turn */
        REASON_CHARACTERS = 80
};

static WallTime silence_next_at(const Silence *s)
{
        return s->state == SILENCE_RUNS ? s->remind_at : s->state == SILENCE_REMINDED ? s->until : WALL_NONE;
}

size_t turn_silence_count(const Turn *turn)
{
        return turn->silences.count;
}

WallTime silences_wake_at(const Turn *turn)
{
        WallTime next = turn->knows_silences ? WALL_NEVER : WALL_NONE;
        for (size_t i = 0; i < turn->silences.count && !turn->doubt.is_open; i++)
                next = wall_earlier(next, silence_next_at(&turn->silences.items[i]));
        return next;
}

/* ---- as time passes --------------------------------------------------------------------------------------------- */

static Text news_words(const Work *w, const Silence *s, const Zone *zone, WallTime read_at, int64_t held)
{
        Buffer b = buffer_in(w->arena);
        bool has_ended = s->state == SILENCE_ENDING;
        buffer_putf(&b, "Silence %lld %s " TEXT_F "\nFor " TEXT_F ": " TEXT_F ". ", (long long)s->number,
                    has_ended ? "ended" : "ends",
                    TEXT_ARG(wording_time(w->arena, &(Reader){ zone, NULL }, read_at, s->until, DAY_NAMED)),
                    TEXT_ARG(silence_scope(s, w->arena)),
                    TEXT_ARG(s->customer.data ? TEXT("see closedloopctl silences --all")
                                              : wording_cut(w->arena, s->reason, REASON_CHARACTERS)));
        buffer_putf(&b, "It %s back ", has_ended ? "held" : "holds");
        buffer_put_count(&b, held, "open case");
        if (held > 0)
                buffer_putf(&b, "; alerts and reminders go on %s", has_ended ? "now" : "then");
        buffer_put_char(&b, '.');
        if (!has_ended)
                buffer_putf(&b, " If it has to last: closedloopctl silence extend %lld --until TIME --by " TEXT_F,
                            (long long)s->number, TEXT_ARG(s->author));
        return buffer_text(&b);
}

/* The reminder has its time already. Of an author who has left, operators hear. */
static int silence_move(Work *w, Silence *s, SilenceState state)
{
        const Person *author = work_person_for(w, s->author);
        int64_t held;
        s->state = state;
        int r = store_silence_save(w->store, s);
        if (r >= 0)
                r = store_count_silenced(w->store, s->number, &held);
        if (r < 0)
                return r;
        WallTime at = author && (state == SILENCE_ENDING || !text_equal(author->id, s->author))
                              ? hours_next_open(&author->hours, author->zone, w->now)
                              : w->now;
        Text words = news_words(w, s, author ? author->zone : NULL, at, held);
        return author ? work_tell_signal(w, author, at, words) : work_tell_operators(w, words);
}

/* One that was ended early has cases that are not due yet. *room: how many more this turn takes. */
static int silence_release(Work *w, Silence *s, int *room)
{
        int64_t *cases;
        int count = store_cases_silenced(w->store, s->number, (size_t)*room, w->arena, &cases), r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                r = work_due(w, cases[i]);
        *room -= count;
        if (r < 0 || *room == 0)
                return r;
        s->state = SILENCE_OVER;
        return store_silence_save(w->store, s);
}

int work_silences(Work *w)
{
        int r = 0, room = CASES_AT_ONCE;
        if (wall_before(w->now, silences_wake_at(w->turn)))
                return 0;
        for (size_t i = 0; i < w->turn->silences.count && r >= 0; i++) {
                Silence *s = &w->turn->silences.items[i];
                if (s->state < SILENCE_ENDING && !wall_before(w->now, silence_next_at(s)))
                        r = silence_move(w, s, wall_before(w->now, s->until) ? SILENCE_REMINDED : SILENCE_ENDING);
                if (r >= 0 && s->state == SILENCE_ENDING)
                        r = silence_release(w, s, &room);
        }
        news_stale(w->turn, STALE_SILENCES);
        return r < 0 ? r : silences_load(w->turn);
}

/* ---- what people ask for ---------------------------------------------------------------------------------------- */

static const Rule *rule_find(const RuleSet *rules, Text name)
{
        for (size_t i = 0; i < rules->count; i++)
                if (rules->rules[i].then == THEN_CALL && text_equal(rules->rules[i].name, name))
                        return &rules->rules[i];
        return NULL;
}

static bool territory_is_known(const Work *w, Text territory)
{
        const Roster *roster = &w->config->roster;
        bool is_known = roster->territory_count == 0 || roster_territory(roster, territory, w->now);
        return is_known || text_ends(territory, TEXT("*"));
}

/* A slip of the pen would silence nothing, and its author would think that it does. */
static const char *scope_refusal(const Work *w, const Silence *s)
{
        if (silence_scope(s, w->arena).len == 0)
                return "say what it is for: a rule, a source, a territory, a customer or a unit";
        if (s->rule.data && !rule_find(&w->config->rules, s->rule))
                return "there is no rule of this name that asks for a call";
        if (s->source.data && !config_source(w->config, s->source))
                return "there is no source of this name";
        if (s->territory.data && !territory_is_known(w, s->territory))
                return "this territory is not in territories.csv; if it is meant, put * behind it";
        if (s->unit.data && !roster_has_unit(&w->config->roster, s->unit))
                return "nobody in people.csv has this unit";
        if (text_trim(s->reason).len == 0)
                return "it takes a reason, for those who wonder why they hear nothing";
        return w->turn->silences.count >= SILENCES_MAX ? "there are too many silences already" : NULL;
}

_Static_assert(SILENCE_DAYS_MAX == 90, "it is said below");

static const char *end_refusal(const Work *w, WallTime until)
{
        if (!wall_is_set(until))
                return "there is no silence without an end";
        if (!wall_before(w->now, until))
                return "its end has passed already";
        bool is_far = wall_since(until, w->now).us > SILENCE_DAYS_MAX * SPAN_DAY.us;
        return is_far ? "a silence ends within 90 days; it can be extended, and for good there are rules" : NULL;
}

static void silence_arm(const Work *w, Silence *s, WallTime until)
{
        s->state = SILENCE_RUNS;
        s->until = until;
        s->remind_at = silence_remind_at(roster_person(&w->config->roster, s->author, w->now), w->now, until);
}

static int silence_begin(Work *w, Silence *s, const char **ret_refusal)
{
        *ret_refusal = scope_refusal(w, s) ?: end_refusal(w, s->until);
        if (*ret_refusal)
                return 0;
        const Rule *rule = rule_find(&w->config->rules, s->rule);
        s->severity = rule ? rule->severity : SEVERITY_LOW;
        s->began_at = w->now;
        silence_arm(w, s, s->until);
        return store_silence_add(w->store, s);
}

static int silence_change(Work *w, Silence *s, const char **ret_refusal)
{
        const Silence wish = *s;
        Silence *rows;
        int count = store_silences(w->store, false, w->arena, &rows), i = 0;
        while (i < count && (rows[i].number != wish.number || rows[i].state >= SILENCE_ENDING))
                i++;
        if (i >= count) {
                *ret_refusal = "no silence of this number is in force";
                return MIN_OF(count, 0);
        }
        *s = rows[i];
        s->changed_by = wish.author;
        if (wish.state == SILENCE_ENDING) {
                s->until = w->now;
                return silence_move(w, s, SILENCE_ENDING);
        }
        *ret_refusal = end_refusal(w, wish.until)
                               ?: wall_before(s->until, wish.until) ? NULL
                                                                    : "it lasts that long already";
        if (*ret_refusal)
                return 0;
        silence_arm(w, s, wish.until);
        return store_silence_save(w->store, s);
}

int turn_silence(Turn *turn, Silence *s, WallTime now, Arena *arena, const char **ret_refusal)
{
        Work w = work_alone(turn, arena, now);
        if (!roster_person(&turn->config->roster, s->author, now)) {
                *ret_refusal = "it takes somebody of people.csv who answers for it";
                return 0;
        }
        *ret_refusal = NULL;
        int r = turn_begin(turn);
        turn->knows_silences = false;
        news_stale(turn, STALE_SILENCES);
        if (r >= 0)
                r = s->number == 0 ? silence_begin(&w, s, ret_refusal) : silence_change(&w, s, ret_refusal);
        return turn_end(turn, r);
}
