/* What was erased leaves no bytes in the files. secure_delete overwrites a row where it stands, which is not enough:
 * - the write-ahead log has the page as it was before;
 * - when SQLite lays a page out anew, copies of its rows stay in the page's unused middle, and outlive the rows.
 * VACUUM would mend the latter, and hold up all alerts for minutes. Instead each page's middle is blanked on its way from
 * the log into the file.
 * Source: "Database File Format" of SQLite, 1.6: B-tree pages, the unallocated region. */
#include "db/sqlite.h"

#include <stdlib.h>

/* How the database file is written to. */
typedef struct Blanking {
        sqlite3_io_methods methods; /* first: the file points here */
        const sqlite3_io_methods *plain;
} Blanking;

enum {
        PAGE_BYTES = 8192
};

/* Pages that are not of a b-tree begin with the number of another page. In a file of twice this size, its first byte
 * could be taken for the kind of a b-tree page. */
static const sqlite3_int64 FILE_BYTES_MAX = (sqlite3_int64)PAGE_BYTES << 24;

static void page_blank(uint8_t page[static PAGE_BYTES])
{
        bool is_interior = page[0] == 2 || page[0] == 5, is_leaf = page[0] == 10 || page[0] == 13;
        size_t cells = (size_t)(page[3] << 8 | page[4]), content = (size_t)(page[5] << 8 | page[6]);
        size_t unused = (is_interior ? 12U : 8U) + 2 * cells;
        if ((is_interior || is_leaf) && unused < content && content <= PAGE_BYTES)
                memset(page + unused, 0, content - unused);
}

static int page_write(sqlite3_file *file, const void *bytes, int count, sqlite3_int64 offset)
{
        const Blanking *b = (const Blanking *)file->pMethods;
        uint8_t page[PAGE_BYTES];
        if (offset >= FILE_BYTES_MAX)
                file->pMethods = b->plain;
        if (count != PAGE_BYTES)
                return b->plain->xWrite(file, bytes, count, offset);
        memcpy(page, bytes, sizeof(page));
        page_blank(page);
        return b->plain->xWrite(file, page, count, offset);
}

/* Not in a file that somebody has given other pages than ours. */
int blanking_start(Db *db)
{
        sqlite3_file *file = NULL;
        Text sql = arena_textf(db->scratch,
                               "SELECT 1 FROM pragma_page_size, pragma_page_count, pragma_auto_vacuum "
                               "WHERE page_size = %d AND page_size * page_count < %lld AND auto_vacuum = 0",
                               PAGE_BYTES, FILE_BYTES_MAX);
        Text fits;
        int code = sql_ask(db->sqlite->handle, sql.data, db->scratch, &fits);
        (void)sqlite3_file_control(db->sqlite->handle, "main", SQLITE_FCNTL_FILE_POINTER, &file);
        if (!file || !file->pMethods || !fits.data)
                return code;
        db->sqlite->blanking = malloc(sizeof(Blanking));
        must(db->sqlite->blanking);
        *db->sqlite->blanking = (Blanking){ *file->pMethods, file->pMethods };
        db->sqlite->blanking->methods.xWrite = page_write;
        file->pMethods = &db->sqlite->blanking->methods;
        return SQLITE_OK;
}

int sqlite_wipe(Db *db)
{
        int code = sqlite3_wal_checkpoint_v2(db->sqlite->handle, NULL, SQLITE_CHECKPOINT_TRUNCATE, NULL, NULL);
        if (code != SQLITE_OK)
                return sqlite_failed(db, code);
        db->sqlite->log_copied = db->sqlite->log_frames = 0;
        (void)sqlite3_db_release_memory(
                db->sqlite->handle); /* pages in memory are not blanked, and would go into the next log */
        return 0;
}
