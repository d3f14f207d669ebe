/* A reader's shelf: bytes that it has made of a block of cases, for as long as none of these changes.
 *
 * It is no part of the store. It is a temporary database, whose file has no name and goes with the process; a small one has
 * no file at all. A cause may be a customer's words, and that file may be on another disk than the store, so what is in it is
 * sealed with a key that only the memory has (AES-128-GCM, NIST SP 800-38D). What was damaged there is thus missing, too.
 *
 * Nobody else can write to SQLite while it is open, so the writer sees every change. It counts its commits, and notes for a
 * block the one that will change it, before it does. Bytes are good if they were made after that commit. Of a shared store the
 * reader asks what has changed since it last did, and notes that in the same way. */
#include "sqlite.h"

#include <libgen.h>
#include <math.h>
#include <openssl/evp.h>
#include <openssl/rand.h>
#include <stdlib.h>

enum {
        TAG_BYTES = 16,
        FREE_BYTES_MIN = 256 << 20
};

typedef struct Changes {
        _Atomic int64_t commits, last, of_block[BLOCK_SLOTS];
} Changes;

struct Shelf {
        Changes *changes;
        Changes asked;               /* of a shared store ... */
        int64_t stamps[BLOCK_SLOTS]; /* ... and what it has said the last time */
        bool has_asked;              /* in this transaction */
        const char *store_path;      /* NULL: it is shared */
        int64_t seen;                /* the transaction sees at least so many commits */
        int64_t round_seen;          /* likewise, when the last round began ... */
        int64_t whole_seen;          /* ... and the last one that came to its end; -1: it was emptied since */
        atomic_bool is_interrupted;
        sqlite3 *db; /* NULL: it is empty */
        sqlite3_stmt *has, *find, *put;
        EVP_CIPHER_CTX *cipher;
        int64_t sealed;    /* so many times: no nonce is used twice */
        const char *fault; /* why it takes nothing until the next round */
};

/* ---- what has changed ------------------------------------------------------------------------------------------- */

static void slot_change(Changes *c, uint64_t slot)
{
        const int64_t commit = atomic_load_explicit(&c->commits, memory_order_relaxed) + 1;
        atomic_store_explicit(&c->of_block[slot], commit, memory_order_release);
        atomic_store_explicit(&c->last, commit, memory_order_release);
}

static void change_note(void *userdata, int kind UNUSED, const char *db UNUSED, const char *table, sqlite3_int64 number)
{
        if (strcmp(table, "cases") == 0)
                slot_change(userdata, (uint64_t)number / BLOCK_CASES % BLOCK_SLOTS);
}

/* The hook misses rows that REPLACE removes, and a DELETE without WHERE: no statement does either to cases. */
void changes_watch(Store *store)
{
        store->changes = calloc(1, sizeof(Changes));
        must(store->changes);
        if (*sqlite3_db_filename(store->db, "main")) /* one in memory has no readers */
                (void)sqlite3_update_hook(store->db, change_note, store->changes);
}

void changes_committed(Store *store)
{
        store->changes->commits++;
}

int shelf_catch_up(Store *reader)
{
        Shelf *s = reader->shelf;
        if (!reader->is_shared || s->has_asked)
                return 0;
        int64_t stamps[BLOCK_SLOTS] = { 0 };
        int r = reader->driver->stamps_find(reader, stamps);
        if (r < 0)
                return r;
        for (size_t slot = 0; slot < BLOCK_SLOTS; slot++)
                if (stamps[slot] != s->stamps[slot])
                        slot_change(s->changes, slot);
        memcpy(s->stamps, stamps, sizeof(stamps));
        s->seen = ++s->changes->commits;
        s->has_asked = true;
        return 0;
}

/* ---- the file --------------------------------------------------------------------------------------------------- */

static void shelf_empty(Shelf *s)
{
        (void)sqlite3_finalize(steal(s->has));
        (void)sqlite3_finalize(steal(s->find));
        (void)sqlite3_finalize(steal(s->put));
        (void)sqlite3_close(steal(s->db));
        EVP_CIPHER_CTX_free(steal(s->cipher));
        s->whole_seen = -1;
}

static int shelf_make(Shelf *s)
{
        static const char MAKE[] = "PRAGMA page_size = 8192; PRAGMA cache_size = -256; PRAGMA journal_mode = OFF;"
                                   "PRAGMA cell_size_check = ON;"
                                   "CREATE TABLE block (number INTEGER PRIMARY KEY, seen, nonce, bytes)",
                          HAS[] = "SELECT 1 FROM block WHERE number = ? AND seen >= ?",
                          FIND[] = "SELECT nonce, bytes FROM block WHERE number = ? AND seen >= ?",
                          PUT[] = "REPLACE INTO block VALUES (?, ?, ?, ?)";
        unsigned char key[16];
        s->cipher = EVP_CIPHER_CTX_new();
        if (!s->cipher || RAND_bytes(key, sizeof(key)) != 1 ||
            EVP_CipherInit_ex(s->cipher, EVP_aes_128_gcm(), NULL, key, NULL, 1) != 1)
                return SQLITE_NOMEM;
        int code = sqlite3_open_v2("", &s->db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_exec(s->db, MAKE, NULL, NULL, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_prepare_v2(s->db, HAS, -1, &s->has, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_prepare_v2(s->db, FIND, -1, &s->find, NULL);
        return code == SQLITE_OK ? sqlite3_prepare_v2(s->db, PUT, -1, &s->put, NULL) : code;
}

/* Sealed bytes are followed by their tag, which `from` does not count. The nonce also says of which block they are. */
static bool cipher_run(Shelf *s, bool seals, int64_t block, int64_t count, Text from, char *to)
{
        const uint32_t nonce[3] = { (uint32_t)block, (uint32_t)count, (uint32_t)(count >> 32) };
        unsigned char tag[TAG_BYTES];
        int len;
        if (!seals)
                memcpy(tag, from.data + from.len, TAG_BYTES);
        return EVP_CipherInit_ex(s->cipher, NULL, NULL, NULL, (const unsigned char *)nonce, seals) == 1 &&
               EVP_CipherUpdate(s->cipher, (unsigned char *)to, &len, (const unsigned char *)from.data,
                                (int)from.len) == 1 &&
               (seals || EVP_CIPHER_CTX_ctrl(s->cipher, EVP_CTRL_GCM_SET_TAG, TAG_BYTES, tag) == 1) &&
               EVP_CipherFinal_ex(s->cipher, tag, &len) == 1 &&
               (!seals || EVP_CIPHER_CTX_ctrl(s->cipher, EVP_CTRL_GCM_GET_TAG, TAG_BYTES, to + from.len) == 1);
}

/* False: it is not there, or has changed since. */
static bool block_find(Shelf *s, sqlite3_stmt *statement, int64_t block)
{
        (void)sqlite3_bind_int64(statement, 1, block);
        (void)sqlite3_bind_int64(statement, 2, s->changes->of_block[block % BLOCK_SLOTS]);
        return sqlite3_step(statement) == SQLITE_ROW;
}

bool shelf_has(Shelf *s, int64_t block)
{
        const bool has = s->db && block_find(s, s->has, block);
        (void)sqlite3_reset(s->has);
        return has;
}

Text shelf_get(Shelf *s, int64_t block, Arena *arena)
{
        const bool has = s->db && block_find(s, s->find, block);
        const Text sealed = { has ? sqlite3_column_blob(s->find, 1) : NULL,
                              has ? (size_t)sqlite3_column_bytes(s->find, 1) : 0 };
        const size_t len = sealed.len - TAG_BYTES;
        char *open = sealed.data && sealed.len >= TAG_BYTES ? arena_stretch(arena, NULL, 0, len + 1) : NULL;
        const bool is_ours =
                open && cipher_run(s, false, block, sqlite3_column_int64(s->find, 0), (Text){ sealed.data, len }, open);
        (void)sqlite3_reset(s->find);
        return is_ours ? (Text){ open, len } : TEXT_NONE;
}

static int block_put(Shelf *s, int64_t block, Text bytes)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(bytes.len + 1024);
        char *sealed = arena_alloc(arena, bytes.len + TAG_BYTES);
        if (!cipher_run(s, true, block, ++s->sealed, bytes, sealed))
                return SQLITE_NOMEM;
        (void)sqlite3_bind_int64(s->put, 1, block);
        (void)sqlite3_bind_int64(s->put, 2, s->seen);
        (void)sqlite3_bind_int64(s->put, 3, s->sealed);
        (void)sqlite3_bind_blob64(s->put, 4, sealed, bytes.len + TAG_BYTES, SQLITE_STATIC);
        (void)sqlite3_step(s->put);
        return sqlite3_reset(s->put);
}

/* SQLite chooses the folder: by SQLITE_TMPDIR, by TMPDIR, and by what it can write to. */
static double free_bytes_beside(sqlite3 *temporary)
{
        char *name = NULL;
        (void)sqlite3_file_control(temporary, "main", SQLITE_FCNTL_TEMPFILENAME, &name);
        const double bytes = name ? disk_free_bytes(dirname(name)) : NAN;
        sqlite3_free(name);
        return bytes;
}

/* Its file may be on the store's disk, or on that of a server on this machine, whose last room is for alerts. */
static bool is_in_the_way(Shelf *s)
{
        int pages_written = 0;
        if (s->db)
                (void)sqlite3_db_status(s->db, SQLITE_DBSTATUS_CACHE_WRITE, &pages_written, &(int){ 0 }, false);
        return pages_written > 0 &&
               (s->store_path ? disk_free_bytes(s->store_path) : free_bytes_beside(s->db)) < FREE_BYTES_MIN;
}

/* Without a journal nothing is sure after a write that failed. */
static void shelf_judge(Shelf *s, int code)
{
        s->fault = code != SQLITE_OK ? sqlite3_errstr(code) : is_in_the_way(s) ? "the disk is nearly full" : NULL;
        if (s->fault)
                shelf_empty(s);
}

void shelf_put(Shelf *shelf, int64_t block, Text bytes)
{
        if (shelf->fault)
                return;
        const int code = shelf->db ? SQLITE_OK : shelf_make(shelf);
        shelf_judge(shelf, code == SQLITE_OK ? block_put(shelf, block, bytes) : code);
}

/* ---- the reader ------------------------------------------------------------------------------------------------- */

void shelf_open(const Store *store, Store *reader)
{
        reader->shelf = calloc(1, sizeof(Shelf));
        must(reader->shelf);
        reader->shelf->changes = store->is_shared ? &reader->shelf->asked : store->changes;
        reader->shelf->whole_seen = -1;
        reader->shelf->store_path = store->is_shared ? NULL : sqlite3_db_filename(store->db, "main");
}

void shelf_free(Shelf *shelf)
{
        if (shelf)
                shelf_empty(shelf);
        free(shelf);
}

void shelf_begin(Shelf *shelf)
{
        shelf->seen = shelf->changes->commits;
        shelf->has_asked = false;
        shelf->is_interrupted = false;
}

/* SQLite forgets an interrupt that comes between two statements. */
void shelf_interrupt(Shelf *shelf)
{
        shelf->is_interrupted = true;
}

bool shelf_is_interrupted(Shelf *shelf)
{
        return shelf->is_interrupted;
}

bool shelf_round_begin(Shelf *shelf)
{
        shelf->round_seen = shelf->seen;
        shelf_judge(shelf, SQLITE_OK);
        return shelf->changes->last > shelf->whole_seen;
}

void shelf_round_end(Shelf *shelf)
{
        shelf->whole_seen = shelf->round_seen;
}

const char *shelf_fault(const Shelf *shelf)
{
        return shelf->fault;
}
