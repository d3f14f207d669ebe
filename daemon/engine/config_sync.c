#include "engine/config_sync.h"

#include <errno.h>
#include <unistd.h>

#include "base/clock.h"
#include "cluster/cluster.h"
#include "engine/change.h"
#include "engine/in_force.h"
#include "jobs/jobs.h"
#include "outbox/outbox.h"

/* In the store's meta. What is in force is "MARK NUMBER", and counts up; what an instance offers is "MARK NUMBER" as
 * well, with the number of what was in force when it began to. */
static const char IN_FORCE[] = "configuration", FILES[] = "configuration files", OFFER[] = "files of ";

static const Span TOLD_AFTER = { 15 * 60 * INT64_C(1000000) };

typedef struct Entry {
        Text mark; /* absent: there is none */
        int64_t number;
} Entry;

static int entry_get(Work *w, const char *key, Entry *ret)
{
        Entry entry = { 0 };
        Text text = TEXT_NONE;
        int r = store_meta_get(w->store, key, w->arena, &text);
        *ret = r >= 0 && text_split(&text, ' ', &entry.mark) && text_integer(text, &entry.number) ? entry
                                                                                                  : (Entry){ 0 };
        return r;
}

static int entry_set(Work *w, const char *key, Text mark, int64_t number)
{
        return store_meta_set(w->store, key, arena_textf(w->arena, TEXT_F " %lld", TEXT_ARG(mark), (long long)number));
}

static const char *offer_key(const Work *w, Text instance)
{
        return arena_textf(w->arena, "%s" TEXT_F, OFFER, TEXT_ARG(instance)).data;
}

static void own_keep(Turn *turn, const Config *own, bool is_offered)
{
        Accord *a = &turn->accord;
        if (a->own && !text_equal(a->own->edition.mark, own->edition.mark))
                a->agreed_at = WALL_NONE;
        (void)config_unref(a->own);
        a->own = config_ref(own);
        a->is_offered = is_offered;
}

/* ---- coming into force ------------------------------------------------------------------------------------------ */

typedef struct Poll {
        Text against;    /* names; absent: nobody */
        bool is_alone;   /* but for those that are silent */
        bool has_silent; /* their rows have run out: they are dead, or the database has only just come back */
        bool is_new;     /* somebody has offered it since the last change */
} Poll;

static int others_poll(Work *w, const Config *own, Entry in_force, Poll *ret)
{
        const Text name = w->turn->accord.name;
        Buffer against = buffer_in(w->arena);
        InstanceRow *rows;
        Entry offer;
        int r = entry_get(w, offer_key(w, name), &offer);
        Poll poll = { .is_alone = true, .is_new = offer.number == in_force.number };
        const int count = r = r < 0 ? r : store_instances(w->store, w->arena, &rows);
        for (int i = 0; i < count && r >= 0; i++) {
                if (text_equal(rows[i].name, name))
                        continue;
                const bool is_silent = wall_before(rows[i].expires_at, store_turn(w->store).now);
                r = entry_get(w, offer_key(w, rows[i].name), &offer);
                poll.is_alone &= is_silent;
                poll.has_silent |= is_silent;
                poll.is_new |= offer.number == in_force.number;
                if (!text_equal(offer.mark, own->edition.mark))
                        buffer_putf(&against, "%s" TEXT_F, against.len > 0 ? ", " : "", TEXT_ARG(rows[i].name));
        }
        poll.against = against.len > 0 ? buffer_text(&against) : TEXT_NONE;
        *ret = poll;
        return MIN_OF(r, 0);
}

static int edition_enact(Work *w, const Config *own, Entry before)
{
        int r = store_meta_set(w->store, FILES, own->edition.files);
        w->turn->accord.is_known = false;
        news_stale(w->turn, STALE_CONFIG);
        return r < 0 ? r : entry_set(w, IN_FORCE, own->edition.mark, before.number + 1);
}

static int offer_make(Work *w, const Config *own, Poll *ret)
{
        Entry in_force;
        int r = entry_get(w, IN_FORCE, &in_force);
        if (r >= 0)
                r = entry_set(w, offer_key(w, w->turn->accord.name), own->edition.mark, in_force.number);
        if (r < 0 || text_equal(in_force.mark, own->edition.mark))
                return r;
        r = others_poll(w, own, in_force, ret);
        return r < 0 || ret->against.data ? r : edition_enact(w, own, in_force);
}

int turn_offer(Turn *turn, const Config *own, Arena *arena, Text *ret_awaited)
{
        Work w = work_alone(turn, arena, WALL_NONE);
        Poll poll = { 0 };
        int r = turn_begin(turn);
        if (r >= 0)
                r = offer_make(&w, own, &poll);
        r = turn_end(turn, r);
        if (r < 0)
                return r;
        own_keep(turn, own, true);
        *ret_awaited = poll.against;
        return 0;
}

/* ---- following -------------------------------------------------------------------------------------------------- */

/* The files are read after the transaction: the others do not wait for that. */
static int in_force_load(Work *w, const Config *own, Config **ret, Text *reterr_message)
{
        CLEANUP(report_freep) Report *report = report_new();
        Entry in_force = { 0 };
        Text files = TEXT_NONE;
        int r = store_begin(w->store);
        if (r >= 0)
                r = entry_get(w, IN_FORCE, &in_force);
        if (r >= 0 && !text_equal(in_force.mark, own->edition.mark))
                r = store_meta_get(w->store, FILES, report->arena, &files);
        r = store_end(w->store, r);
        if (r >= 0 && !files.data)
                *ret = config_ref(own);
        if (r < 0 || !files.data ||
            config_load_edition(own, (Edition){ in_force.mark, files }, w->now, report, ret) >= 0)
                return r;
        Buffer words = buffer_in(w->arena);
        report_write(report, &words);
        *reterr_message = text_trim(buffer_text(&words));
        return -ENOKEY;
}

void turn_follow(Turn *turn, Batch *batch)
{
        Work w = work_alone(turn, batch->arena, batch->now);
        CLEANUP(config_unrefp) Config *config = NULL;
        batch->error_text = TEXT_NONE;
        int r = in_force_load(&w, turn->accord.own, &config, &batch->error_text);
        if (r >= 0 && !text_equal(config->edition.mark, turn->config->edition.mark))
                r = turn_adopt(turn, config, batch->now, batch->arena, &batch->error_text);
        batch->error = r < 0 ? r : -ESTALE;
        batch->in_force = r < 0 ? NULL : turn->config;
}

/* Whoever was against it may have gone since. But after an outage of the database all seem to have, for a moment. */
static int offer_pursue(Work *w)
{
        Accord *a = &w->turn->accord;
        Entry in_force;
        Poll poll = { 0 };
        int r = entry_get(w, IN_FORCE, &in_force);
        if (r >= 0)
                r = others_poll(w, a->own, in_force, &poll);
        if (r < 0 || poll.against.data || !poll.is_new)
                a->agreed_at = WALL_NONE;
        else if (!wall_is_set(a->agreed_at))
                a->agreed_at = w->now;
        else if (wall_since(w->now, a->agreed_at).us >= a->own->postgresql.lease.us)
                r = edition_enact(w, a->own, in_force);
        return r;
}

/* Once for these files beside that configuration, however often it is started. */
static int difference_tell(Work *w)
{
        const Accord *a = &w->turn->accord;
        const char *key = arena_textf(w->arena, "told of %s", offer_key(w, a->name)).data;
        Text both = arena_join(w->arena, a->own->edition.mark, w->config->edition.mark), told;
        int r = store_meta_get(w->store, key, w->arena, &told);
        if (r < 0 || text_equal(told, both))
                return r;
        r = work_tell_operators(
                w,
                arena_textf(
                        w->arena,
                        "the configuration on \"" TEXT_F
                        "\" is not the one in force. A change counts when every instance has it: "
                        "put the same files on all machines, then closedloopctl reload on each. Alerts go on meanwhile",
                        TEXT_ARG(a->name)));
        return r < 0 ? r : store_meta_set(w->store, key, both);
}

static int difference_look(Work *w)
{
        Accord *a = &w->turn->accord;
        if (text_equal(a->own->edition.mark, w->config->edition.mark)) {
                a->differs_since = a->agreed_at = WALL_NONE;
                return 0;
        }
        if (a->looked_at.us / SPAN_SECOND.us == w->now.us / SPAN_SECOND.us)
                return 0;
        a->looked_at = w->now;
        if (!wall_is_set(a->differs_since))
                a->differs_since = w->now;
        int r = wall_since(w->now, a->differs_since).us >= TOLD_AFTER.us ? difference_tell(w) : 0;
        return r < 0 || !a->is_offered ? r : offer_pursue(w);
}

int work_accord(Work *w)
{
        Accord *a = &w->turn->accord;
        if (!a->own)
                return 0;
        Entry in_force = { w->turn->config->edition.mark };
        int r = a->is_known ? 0 : entry_get(w, IN_FORCE, &in_force);
        if (r < 0)
                return r;
        if (!in_force.mark.data || a->enacts == in_force.number + 1)
                return edition_enact(w, a->own, in_force);
        a->enacts = 0;
        a->is_known = text_equal(in_force.mark, w->turn->config->edition.mark);
        return a->is_known && text_equal(in_force.mark, w->config->edition.mark) ? difference_look(w) : -EKEYEXPIRED;
}

/* ---- the start -------------------------------------------------------------------------------------------------- */

/* What a reload would refuse is not offered, unless somebody has said before the restart that it is meant. */
static int own_check(Work *w, Config *own, const Config *in_force, Entry offer)
{
        Change change;
        Text why;
        int r = change_at_start(in_force ? in_force : own, own, w->store, w->now, w->arena, &change);
        if (r >= 0 && !own->rescued.data &&
            change_check(&change, text_equal(offer.mark, own->edition.mark), own->arena, &why) < 0)
                own->rescued = text_trim(why);
        return r;
}

/* 1: its own files are to be in force. loaded: what is; NULL: that cannot be loaded here. -EAGAIN: only if those that
 * are silent stay so. */
static int start_offer(Work *w, Config *own, const Config *loaded, bool has_waited)
{
        const char *key = offer_key(w, w->turn->accord.name);
        Entry in_force, offer = { 0 };
        Poll poll = { 0 };
        int r = entry_get(w, IN_FORCE, &in_force);
        if (r >= 0)
                r = entry_get(w, key, &offer);
        if (r >= 0)
                r = own_check(w, own, loaded, offer);
        const Text mark = own->rescued.data ? in_force.mark : own->edition.mark;
        if (r >= 0 && !text_equal(offer.mark, mark))
                r = entry_set(w, key, mark, in_force.number);
        if (r >= 0)
                r = others_poll(w, own, in_force, &poll);
        if (r < 0 || text_equal(in_force.mark, own->edition.mark))
                return r;
        const bool is_agreed = !own->rescued.data && !poll.against.data && poll.is_new;
        const bool is_last_resort = !in_force.mark.data || (!loaded && poll.is_alone);
        if (!(is_agreed || is_last_resort) || policies_changed(own, w->store, NULL, w->arena).data)
                return 0;
        if (!is_agreed && in_force.mark.data && poll.has_silent && !has_waited)
                return -EAGAIN;
        w->turn->accord.enacts = in_force.number + 1;
        return 1;
}

int turn_start_among(Turn *turn, Config *own, Arena *arena, Text *reterr_message)
{
        int r = turn_clock_follow(turn);
        Work w = work_alone(turn, arena, clock_wall());
        CLEANUP(config_unrefp) Config *loaded = NULL;
        Text why = TEXT_NONE;
        turn->accord.name = arena_text(turn->memory, own->postgresql.instance);
        if (r >= 0)
                r = in_force_load(&w, own, &loaded, &why);
        if (r >= 0 || r == -ENOKEY) {
                r = store_begin(turn->store);
                if (r >= 0)
                        r = start_offer(&w, own, loaded, false);
        }
        if (r == -EAGAIN) {
                store_rollback(turn->store);
                (void)sleep((unsigned)(MIN_OF(own->postgresql.lease.us, SPAN_MINUTE.us / 2) / SPAN_SECOND.us));
                r = store_begin(turn->store);
                if (r >= 0)
                        r = start_offer(&w, own, loaded, true);
        }
        const Config *config = r > 0 ? own : loaded;
        r = store_end(turn->store, r);
        if (r < 0 || !config) {
                *reterr_message = r < 0 ? arena_textf(arena, "%s", store_error(turn->store)) : why;
                return r < 0 ? r : -ENOKEY;
        }
        own_keep(turn, own, !own->rescued.data);
        r = turn_adopt(turn, config, w.now, arena, reterr_message);
        own->is_rescue_news = own->rescued.data && in_force_note(own->sqlite_path, own->rescued);
        return r;
}
