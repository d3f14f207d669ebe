#include "engine/config_sync.h"

#include <errno.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/memory_bound.h"
#include "cluster/cluster.h"
#include "engine/change.h"
#include "engine/in_force.h"
#include "engine/in_force.h"
#include "engine/renumbering.h"
#include "outbox/outbox.h"
#include "store/instances.h"
#include "store/meta.h"

/* In the store's meta. What is in force is "MARK NUMBER", and counts up; what an instance offers is "MARK NUMBER" as
 * well, with the number of what was in force when it began to. */
static const char IN_FORCE[] = "configuration", FILES[] = "configuration files", OFFER[] = "files of ";


struct ConfigSync {
        Arena *memory;
        Config *own; /* of this machine's files; NULL: the store is not shared */
        Text name;
        bool is_offered;
        int64_t enacts; /* its first turn puts its files in force with this number, if that is still free; 0: not */
        bool is_known;  /* that the session's configuration is in force */
        WallTime agreed_at, looked_at;
};

typedef struct Entry {
        Text mark; /* absent: there is none */
        int64_t number;
} Entry;

ConfigSync *config_sync_new(Arena *memory)
{
        ConfigSync *sync = arena_new_of(memory, ConfigSync);
        sync->memory = memory;
        return sync;
}

void config_sync_done(ConfigSync *sync)
{
        sync->own = config_unref(sync->own);
}

const Config *config_sync_own(const ConfigSync *sync)
{
        return sync->own;
}

void config_sync_invalidate(ConfigSync *sync)
{
        sync->is_known = false;
}

bool config_sync_is_stale(const ConfigSync *sync)
{
        return sync->own && !sync->is_known;
}

bool config_sync_will_enact(const ConfigSync *sync)
{
        return sync->enacts > 0;
}

static int entry_get(Txn *tx, const char *key, Entry *ret)
{
        Entry entry = { 0 };
        Text text = TEXT_NONE;
        int r = store_meta_get(tx->store, key, tx->arena, &text);
        *ret = r >= 0 && text_split(&text, ' ', &entry.mark) && text_integer(text, &entry.number) ? entry
                                                                                                  : (Entry){ 0 };
        return r;
}

static int entry_set(Txn *tx, const char *key, Text mark, int64_t number)
{
        return store_meta_set(tx->store, key,
                              arena_textf(tx->arena, TEXT_F " %lld", TEXT_ARG(mark), (long long)number));
}

/* This machine's files, when they were last in force. Without the note, a restore needs one more confirmation. */
static const char EDITION_FILE[] = "edition.txt";

static void edition_note(Txn *tx, const Config *own, Entry in_force)
{
        if (text_equal(in_force.mark, own->edition.mark))
                (void)!in_force_put(own->sqlite_path, EDITION_FILE,
                                    arena_textf(tx->arena, TEXT_F " %lld", TEXT_ARG(in_force.mark),
                                                (long long)in_force.number));
}

/* The files were accepted after what the database remembers, so it was restored. */
static bool edition_was_accepted(Txn *tx, const Config *own, Entry in_force)
{
        Text text = in_force_get(own->sqlite_path, EDITION_FILE, tx->arena), mark;
        int64_t number;
        return text_split(&text, ' ', &mark) && text_integer(text, &number) && number > in_force.number &&
               text_equal(mark, own->edition.mark);
}

static const char *offer_key(const Txn *tx, Text instance)
{
        return arena_textf(tx->arena, "%s" TEXT_F, OFFER, TEXT_ARG(instance)).data;
}

static void own_keep(ConfigSync *sync, const Config *own, bool is_offered)
{
        if (sync->own && !text_equal(sync->own->edition.mark, own->edition.mark))
                sync->agreed_at = WALL_NONE;
        (void)config_unref(sync->own);
        sync->own = config_ref(own);
        sync->is_offered = is_offered;
}

/* ---- coming into force ------------------------------------------------------------------------------------------ */

typedef struct Poll {
        Text against;    /* names; absent: nobody */
        bool is_alone;   /* but for those that are silent */
        bool has_silent; /* their rows have run out: they are dead, or the database has only just come back */
        bool is_new;     /* somebody has offered it since the last change */
} Poll;

static int others_poll(Txn *tx, ConfigSync *sync, const Config *own, Entry in_force, Poll *ret)
{
        const Text name = sync->name;
        Buffer against = buffer_in(tx->arena);
        InstanceRow *rows;
        Entry offer;
        int r = entry_get(tx, offer_key(tx, name), &offer);
        Poll poll = { .is_alone = true, .is_new = offer.number == in_force.number };
        const int count = r = r < 0 ? r : store_instances(tx->store, tx->arena, &rows);
        for (int i = 0; i < count && r >= 0; i++) {
                if (text_equal(rows[i].name, name))
                        continue;
                const bool is_silent = wall_before(rows[i].expires_at, store_turn(tx->store).now);
                r = entry_get(tx, offer_key(tx, rows[i].name), &offer);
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

static int edition_enact(Txn *tx, ConfigSync *sync, const Config *own, Entry before)
{
        int r = store_meta_set(tx->store, FILES, own->edition.files);
        sync->is_known = false;
        cluster_invalidate(tx->writer->cluster, STALE_CONFIG);
        return r < 0 ? r : entry_set(tx, IN_FORCE, own->edition.mark, before.number + 1);
}

static int offer_make(Txn *tx, ConfigSync *sync, const Config *own, Poll *ret)
{
        Entry in_force;
        int r = entry_get(tx, IN_FORCE, &in_force);
        if (r >= 0)
                r = entry_set(tx, offer_key(tx, sync->name), own->edition.mark, in_force.number);
        if (r < 0 || text_equal(in_force.mark, own->edition.mark))
                return r;
        r = others_poll(tx, sync, own, in_force, ret);
        return r < 0 || ret->against.data ? r : edition_enact(tx, sync, own, in_force);
}

int config_sync_offer(ConfigSync *sync, Txn *tx, const Config *own, Text *ret_awaited)
{
        Poll poll = { 0 };
        int r = cluster_begin(tx);
        if (r >= 0)
                r = offer_make(tx, sync, own, &poll);
        r = cluster_end(tx, r);
        if (r < 0)
                return r;
        own_keep(sync, own, true);
        *ret_awaited = poll.against;
        return 0;
}

/* ---- following -------------------------------------------------------------------------------------------------- */

/* Returns -ENOKEY if the files do not fit, as they may not if another instance has a higher memory limit. */
static int files_get(Txn *tx, Arena *arena, Text *ret, Text *reterr_message)
{
        enum {
                COPIES = 4, /* Ours, libpq's result, and its buffer, which grows by doubling. */
                SMALL_BYTES = 256 << 10,
        };
        int64_t bytes = 0;
        const int r = store_meta_length(tx->store, FILES, &bytes);
        if (r < 0)
                return r;
        if (bytes > SMALL_BYTES && !memory_fits(COPIES * (size_t)bytes)) {
                *reterr_message = TEXT("the cluster's configuration is too large for this instance's memory limit; raise the limit");
                return -ENOKEY;
        }
        return store_meta_get(tx->store, FILES, arena, ret);
}

/* The files are read after the transaction: the others do not wait for that. */
static int edition_load(Txn *tx, const Config *own, bool is_start, Config **ret, Text *reterr_message)
{
        CLEANUP(report_freep) Report *report = report_new();
        Entry in_force = { 0 };
        Text files = TEXT_NONE, known_people = TEXT_NONE;
        int r = store_begin(tx->store);
        if (r >= 0)
                r = entry_get(tx, IN_FORCE, &in_force);
        if (r >= 0 && !text_equal(in_force.mark, own->edition.mark))
                r = files_get(tx, report->arena, &files, reterr_message);
        if (r >= 0 && files.data)
                r = renumbering_record(tx->store, report->arena, &known_people);
        r = store_end(tx->store, r);
        if (r >= 0 && !files.data)
                *ret = config_ref(own);
        if (r < 0 || !files.data ||
            config_load_edition(own, (Edition){ in_force.mark, files }, known_people, is_start, tx->now, report, ret) >= 0)
                return r;
        Buffer words = buffer_in(tx->arena);
        report_write(report, &words);
        *reterr_message = text_trim(buffer_text(&words));
        return -ENOKEY;
}

int config_sync_load(Txn *tx, const Config *own, Config **ret, Text *reterr_message)
{
        return edition_load(tx, own, false, ret, reterr_message);
}

/* Whoever was against it may have gone since. But after an outage of the database all seem to have, for a moment. */
static int offer_pursue(Txn *tx, ConfigSync *sync)
{
        Entry in_force;
        Poll poll = { 0 };
        int r = entry_get(tx, IN_FORCE, &in_force);
        if (r >= 0)
                r = others_poll(tx, sync, sync->own, in_force, &poll);
        if (r < 0 || poll.against.data || !poll.is_new)
                sync->agreed_at = WALL_NONE;
        else if (!wall_is_set(sync->agreed_at))
                sync->agreed_at = tx->now;
        else if (wall_since(tx->now, sync->agreed_at).us >= sync->own->postgresql.lease.us)
                r = edition_enact(tx, sync, sync->own, in_force);
        return r;
}

static int difference_look(Txn *tx, ConfigSync *sync)
{
        if (text_equal(sync->own->edition.mark, tx->config->edition.mark)) {
                sync->agreed_at = WALL_NONE;
                return 0;
        }
        if (sync->looked_at.us / SPAN_SECOND.us == tx->now.us / SPAN_SECOND.us)
                return 0;
        sync->looked_at = tx->now;
        return sync->is_offered ? offer_pursue(tx, sync) : 0;
}

int config_sync_check(ConfigSync *sync, Txn *tx)
{
        if (!sync->own)
                return 0;
        Entry in_force = { session_config(tx->session)->edition.mark };
        int r = sync->is_known ? 0 : entry_get(tx, IN_FORCE, &in_force);
        if (r < 0)
                return r;
        if (!in_force.mark.data || sync->enacts == in_force.number + 1)
                return edition_enact(tx, sync, sync->own, in_force);
        sync->enacts = 0;
        if (!sync->is_known)
                edition_note(tx, sync->own, in_force);
        sync->is_known = text_equal(in_force.mark, session_config(tx->session)->edition.mark);
        return sync->is_known && text_equal(in_force.mark, tx->config->edition.mark) ? difference_look(tx, sync)
                                                                                     : -EKEYEXPIRED;
}

/* ---- the start -------------------------------------------------------------------------------------------------- */

/* What a reload would refuse is not offered, unless somebody has said before the restart that it is meant. */
static int own_check(Txn *tx, Config *own, const Config *in_force, bool is_confirmed)
{
        Change change;
        Text why;
        int r = change_at_start(in_force ? in_force : own, own, tx->store, tx->now, tx->arena, &change);
        if (r >= 0 && !own->rescued.data &&
            change_check(&change, is_confirmed, own->arena, &why) < 0)
                own->rescued = text_trim(why);
        return r;
}

/* 1: its own files are to be in force. loaded: what is; NULL: that cannot be loaded here. -EAGAIN: only if those that
 * are silent stay so. */
static int start_offer(Txn *tx, ConfigSync *sync, Config *own, const Config *loaded, bool has_waited)
{
        const char *key = offer_key(tx, sync->name);
        Entry in_force, offer = { 0 };
        Poll poll = { 0 };
        int r = entry_get(tx, IN_FORCE, &in_force);
        if (r >= 0)
                r = entry_get(tx, key, &offer);
        if (r >= 0)
                r = own_check(tx, own, loaded,
                              text_equal(offer.mark, own->edition.mark) || edition_was_accepted(tx, own, in_force));
        const Text mark = own->rescued.data ? in_force.mark : own->edition.mark;
        if (r >= 0 && !text_equal(offer.mark, mark))
                r = entry_set(tx, key, mark, in_force.number);
        if (r >= 0)
                r = others_poll(tx, sync, own, in_force, &poll);
        if (r < 0 || text_equal(in_force.mark, own->edition.mark))
                return r;
        const bool is_agreed = !own->rescued.data && !poll.against.data && poll.is_new;
        const bool is_last_resort = !in_force.mark.data || (!loaded && poll.is_alone);
        if (!(is_agreed || is_last_resort) || policies_changed(own, tx->store, NULL, tx->arena).data)
                return 0;
        if (!is_agreed && in_force.mark.data && poll.has_silent && !has_waited)
                return -EAGAIN;
        sync->enacts = in_force.number + 1;
        return 1;
}

int config_sync_start(ConfigSync *sync, Txn *tx, Config *own, Config **ret, Text *reterr_message)
{
        CLEANUP(config_unrefp) Config *loaded = NULL;
        Text why = TEXT_NONE;
        sync->name = arena_text(sync->memory, own->postgresql.instance);
        int r = edition_load(tx, own, true, &loaded, &why);
        if (r >= 0 || r == -ENOKEY) {
                r = store_begin(tx->store);
                if (r >= 0)
                        r = start_offer(tx, sync, own, loaded, false);
        }
        if (r == -EAGAIN) {
                store_rollback(tx->store);
                (void)sleep((unsigned)(MIN_OF(own->postgresql.lease.us, SPAN_MINUTE.us / 2) / SPAN_SECOND.us));
                r = store_begin(tx->store);
                if (r >= 0)
                        r = start_offer(tx, sync, own, loaded, true);
        }
        const Config *config = r > 0 ? own : loaded;
        r = store_end(tx->store, r);
        if (r < 0 || !config) {
                *reterr_message = r < 0 ? arena_textf(tx->arena, "%s", store_error(tx->store)) : why;
                return r < 0 ? r : -ENOKEY;
        }
        own_keep(sync, own, !own->rescued.data);
        *ret = config_ref(config);
        return 0;
}
