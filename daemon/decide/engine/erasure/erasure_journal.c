#include "engine/erasure_journal.h"

#include <errno.h>
#include <stdlib.h>

#include "base/notice.h"
#include "cases/erasure.h"
#include "cluster/cluster.h"
#include "engine/in_force.h"
#include "jobs/commands.h"
#include "store/case_scan.h"
#include "store/customer_log.h"
#include "store/erasure_journal.h"
#include "store/id.h"
#include "store/meta.h"
#include "store/outbox.h"
#include "txn/scheduler.h"
#include "values/customer_id.h"

static const char FILE_NAME[] = "erasures.txt";
#define KIND_STOPPED "4" /* CUSTOMER_LOG_STOPPED, as the journal writes it */

typedef struct JournalJob {
        bool was_found;
        WallTime write_at; /* WALL_NEVER: the file is current */
} JournalJob;

/* ---- the file ---------------------------------------------------------------------------------------------------- */

Text erasure_journal_read(Text place, Arena *arena)
{
        return in_force_get(place, FILE_NAME, arena);
}

/* Like erasure_journal_read(), but moves an unreadable file aside, because the job is about to replace it. */
static Text journal_read_or_set_aside(Text place, Arena *arena)
{
        Text content = TEXT_NONE;
        const int r = place.len > 0 ? in_force_load(place, FILE_NAME, arena, &content) : -ENOENT;
        if (r >= 0)
                return content;
        if (r != -ENOENT && in_force_rename(place, FILE_NAME, "erasures.txt.unreadable") >= 0)
                notice_log(NOTICE_ERASURE_JOURNAL_UNREADABLE, ABOUT_NOTHING, "\"" TEXT_F ".in-force/%s\": %s",
                           TEXT_ARG(place), FILE_NAME, strerror(-r));
        return TEXT_NONE;
}

/* Parses a line with a past time and an ID. Returns the ID, or absent if either is missing. An erasure receipt shows
 * a truncated time, so *ret_at is the end of that minute or second. */
static Text request_line_parse(Text line, WallTime now, WallTime *ret_at)
{
        for (size_t end = 0; end < line.len; end++) {
                bool has_zone = false;
                if (strchr(" \t", line.data[end]) && wall_parse((Text){ line.data, end }, ret_at, &has_zone) &&
                    has_zone && wall_before(*ret_at, now)) {
                        *ret_at = wall_earlier(
                                now, wall_add(*ret_at, ret_at->us % SPAN_MINUTE.us ? SPAN_SECOND : SPAN_MINUTE));
                        return text_trim(text_from_offset(line, end));
                }
        }
        return TEXT_NONE;
}

int erasure_journal_add(Text place, Text requests, WallTime now, unsigned *reterr_line)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Text key = id_random(arena);
        Buffer b = buffer_in(arena);
        int count = 0;
        unsigned number = 1;
        Text earlier = TEXT_NONE;
        int r = in_force_load(place, FILE_NAME, arena, &earlier);
        if (r < 0 && r != -ENOENT)
                return r;
        buffer_put(&b, earlier);
        buffer_putf(&b, "key " TEXT_F "\n", TEXT_ARG(key));
        for (Text line; text_split(&requests, '\n', &line); number++) {
                WallTime at;
                if (text_trim(line).len == 0)
                        continue;
                const Text id = request_line_parse(text_trim(line), now, &at);
                if (!id.data) {
                        *reterr_line = number;
                        return -EUCLEAN;
                }
                buffer_putf(&b, "erased %s %lld\n", erasure_mark(key, customer_key(arena, id), arena).data,
                            (long long)at.us);
                count++;
        }
        r = count > 0 ? in_force_put(place, FILE_NAME, buffer_text(&b)) : 0;
        return r < 0 ? r : count;
}

static int journal_next_due(Txn *tx UNUSED, void *state, WallTime *ret)
{
        *ret = ((const JournalJob *)state)->write_at;
        return 0;
}

/* A file that cannot be updated is removed, because a restore would take it for complete. */
static int journal_file_write(Txn *tx, void *state)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        JournalJob *job = state;
        const Text place = in_force_place(tx->store, tx->config);
        Text journal;
        if (wall_before(tx->now, job->write_at))
                return 0;
        const int r = place.len > 0 ? store_erasure_journal(tx->store, arena, &journal) : 0;
        if (r < 0)
                return r;
        job->write_at = WALL_NEVER;
        if (place.len > 0 && in_force_put(place, FILE_NAME, journal) < 0) {
                (void)!in_force_put(place, FILE_NAME, TEXT_NONE);
                job->write_at = wall_add(tx->now, SPAN_MINUTE);
        }
        return 0;
}

static void journal_reset(void *state, const Session *session UNUSED, unsigned stale UNUSED)
{
        ((JournalJob *)state)->write_at = WALL_NONE;
}

/* The job runs before the inputs, so that it copies only committed erasures. */
const JobType ERASURE_JOURNAL_JOB = {
        .phase = JOB_PHASE_BEFORE_INPUTS,
        .state_bytes = sizeof(JournalJob),
        .resets_on = STALE_CUSTOMER | STALE_CONSENT,
        .next_due = journal_next_due,
        .run = journal_file_write,
        .reset = journal_reset,
};

/* ---- entries that the database lacks ----------------------------------------------------------------------------- */

typedef struct Marker {
        Text hash;
        WallTime at;
} Marker;

typedef struct Merge {
        Txn *tx;
        Arena *scratch;
        Text keys; /* the hash keys, separated by spaces, with the database's own key first */
        bool has_own_key;
        WallTime unblocked_at, latest;
        Marker *markers;
        size_t marker_count, marker_capacity, address_count;
} Merge;

static void reply_keys_merge(Merge *m, Text keys)
{
        for (Text key; text_split(&keys, ' ', &key);) {
                m->has_own_key |= text_equal(key, session_reply_key(m->tx->session));
                if (key.len > 0 && !memmem(m->keys.data, m->keys.len, key.data, key.len))
                        m->keys = arena_join(m->tx->arena, m->keys, TEXT(" "), key);
        }
}

static int erasure_marker_merge(Merge *m, Text hash, WallTime at)
{
        WallTime known;
        const int r = store_forgotten_at(m->tx->store, hash, &known);
        if (r < 0 || !wall_before(known, at))
                return r;
        m->markers = arena_grow(m->tx->arena, m->markers, m->marker_count, &m->marker_capacity, sizeof(Marker));
        m->markers[m->marker_count++] = (Marker){ hash, at };
        m->latest = wall_later(m->latest, at);
        return store_forgotten_add(m->tx->store, hash, at);
}

/* Adds an unsubscription or a stop by staff to the address's log, unless the log has it. A stop from before the
 * database's last unblocking is skipped, because staff may have undone it. */
static int unsubscription_merge(Merge *m, Text hash, WallTime at, Text kind)
{
        const CustomerLogRow entry = { .address = hash,
                                       .kind = text_is(kind, KIND_STOPPED) ? CUSTOMER_LOG_STOPPED
                                                                           : CUSTOMER_LOG_UNSUBSCRIBED,
                                       .at = at };
        CustomerLogRow *rows;
        if (entry.kind == CUSTOMER_LOG_STOPPED && !wall_before(m->unblocked_at, at))
                return 0;
        const int count = store_customer_log_of_address(m->tx->store, hash, m->scratch, &rows);
        for (int i = 0; i < count; i++)
                if (rows[i].kind == entry.kind)
                        return 0;
        m->address_count++;
        return count < 0 ? count : store_customer_log_add(m->tx->store, &entry);
}

/* Merges a line "TYPE HASH TIME [KIND]". A malformed line is ignored. */
static int entry_line_merge(Merge *m, Text line)
{
        Text type, hash, time;
        WallTime at;
        const bool has_fields =
                text_split(&line, ' ', &type) && text_split(&line, ' ', &hash) && text_split(&line, ' ', &time);
        if (!has_fields || !text_integer(time, &at.us))
                return 0;
        if (text_is(type, "erased"))
                return erasure_marker_merge(m, hash, at);
        return unsubscription_merge(m, hash, at, line);
}

static int lines_merge(Merge *m, Text lines)
{
        int r = 0;
        for (Text line; text_split(&lines, '\n', &line);) {
                arena_reset(m->scratch);
                if (text_scan(&line, "key ")) {
                        reply_keys_merge(m, line);
                        continue;
                }
                r = entry_line_merge(m, line);
                if (r < 0)
                        return r;
        }
        return r;
}

/* ---- erasing again ----------------------------------------------------------------------------------------------- */

static int marker_compare(const void *a, const void *b)
{
        const Text x = ((const Marker *)a)->hash, y = ((const Marker *)b)->hash;
        return x.len == y.len ? memcmp(x.data, y.data, x.len) : (x.len > y.len) - (x.len < y.len);
}

/* Returns when the ID was erased, according to the markers that were just merged; unset if it is not among them. */
static WallTime marker_erased_at(const Merge *m, Text id)
{
        WallTime at = WALL_NONE;
        Text *hashes;
        for (size_t i = erasure_marks(m->keys, id, m->scratch, &hashes); i > 0; i--) {
                const Marker *found = bsearch(&(Marker){ hashes[i - 1] }, m->markers, m->marker_count, sizeof(Marker),
                                              marker_compare);
                at = found ? wall_later(at, found->at) : at;
        }
        return at;
}

/* Erases the case if its customer has one of the merged markers. A case from after the erasure is kept. */
static int case_erase_if_marked(const void *row, void *userdata)
{
        const Case *c = row;
        const Merge *m = userdata;
        char uuid[ID_TEXT_BYTES];
        arena_reset(m->scratch);
        const Text id = c->customer.data ? c->customer : id_text(c->id, uuid);
        const WallTime at = case_is_forgotten(c) ? WALL_NONE : marker_erased_at(m, id);
        if (!wall_is_set(at) || wall_before(at, wall_earlier(c->submitted_at, c->opened_at)))
                return 0;
        int r = store_deliveries_drop(m->tx->store, c->number, m->tx->now);
        if (r < 0)
                return r;
        r = store_caseless_data_erase(m->tx->store, id);
        if (r < 0)
                return r;
        r = store_case_forget(m->tx->store, c->number);
        return MIN_OF(r, 0);
}

static int marked_customers_erase(Merge *m)
{
        Txn *tx = m->tx;
        Text *ids;
        qsort(m->markers, m->marker_count, sizeof(Marker), marker_compare);
        int r = erasure_begin(tx, m->latest);
        if (r < 0)
                return r;
        r = store_cases_visit(tx->store, (CaseFilter){ 0 }, case_erase_if_marked, m);
        if (r < 0)
                return r;
        const int count = store_customers_in_caseless_data(tx->store, tx->arena, &ids);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                if (wall_is_set(marker_erased_at(m, ids[i])))
                        r = store_caseless_data_erase(tx->store, ids[i]);
                arena_reset(m->scratch);
                if (r < 0)
                        return r;
        }
        return r;
}

static int journals_merge(Merge *m, Text file)
{
        Store *store = m->tx->store;
        Text replaced = TEXT_NONE;
        int r = store_meta_get(store, STORE_REPLACED_JOURNAL, m->tx->arena, &replaced);
        if (r < 0)
                return r;
        r = store_meta_integer(store, STORE_UNBLOCKED_AT, m->tx->arena, &m->unblocked_at.us);
        if (r < 0)
                return r;
        r = lines_merge(m, replaced);
        if (r < 0)
                return r;
        r = lines_merge(m, file);
        if (r < 0)
                return r;
        if (replaced.data) {
                r = store_meta_set(store, STORE_REPLACED_JOURNAL, TEXT_NONE);
                if (r < 0)
                        return r;
        }
        const char *former = memchr(m->keys.data, ' ', m->keys.len);
        if (former && m->marker_count + m->address_count > 0) {
                r = store_meta_set(store, STORE_FORMER_KEYS, text_from(former + 1));
                cluster_invalidate(m->tx->writer->cluster, STALE_CUSTOMER);
                if (r < 0)
                        return r;
        }
        return m->marker_count > 0 ? marked_customers_erase(m) : r;
}

int erasure_journal_apply(Session *session, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        Txn tx = txn_new(session, arena, now);
        const Text file = journal_read_or_set_aside(in_force_place(tx.store, tx.config), arena);
        int r = cluster_begin(&tx);
        Merge m = { .tx = &tx, .scratch = scratch, .keys = session_hash_keys(session) };
        if (r >= 0)
                r = journals_merge(&m, file);
        if (r >= 0 && m.marker_count > 0)
                r = session_reload(session, STALE_CUSTOMER);
        if (r >= 0 && m.marker_count > 0)
                r = erasure_sweep_letters(&tx, m.latest);
        r = cluster_end(&tx, r);
        if (r < 0)
                return r;
        ((JournalJob *)job_state(session, JOB_ERASURE_JOURNAL))->was_found =
                m.has_own_key || (session_is_new(session) && file.data);
        if (m.marker_count + m.address_count == 0)
                return 0;
        notice_log(NOTICE_ERASURES_REAPPLIED, ABOUT_NOTHING, "%zu erased identifiers, %zu unsubscribed addresses",
                   m.marker_count, m.address_count);
        scheduler_invalidate(tx.writer->scheduler, STALE_CUSTOMER);
        retention_erase_at_once(session);
        return session_reload(session, STALE_CUSTOMER);
}

bool erasure_journal_was_found(const Session *session)
{
        return ((const JournalJob *)job_state(session, JOB_ERASURE_JOURNAL))->was_found;
}
