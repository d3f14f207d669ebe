/* dump.h - writes everything that the scenario runner and the player observe, so that two builds can be compared.
 * Format:  one JSON object per line on standard error. Its first member, "record", says what it describes.
 * Called:  from the harness's only thread. Until dump_begin(), all functions do nothing.
 *
 * The build to compare with has its own copy of this code. A change of the output therefore makes every input differ. */
#pragma once

#include "rehearsal/stage.h"

/* Starts the dump of one input, and restarts the sequence that replaces the random bytes. */
void dump_begin(Text name);
bool dump_is_on(void);

/* Wraps the stage's hooks, so that every attempted message and every batch is written. Call it once for each stage. */
void dump_attach(Stage *stage);

/* While this is on, the commit of each batch fails once, and the batch runs again. It needs SQLite. */
void dump_set_rollbacks(bool is_on);

/* Writes a record with these members, as in json_members(). */
void dump_members(const char *record, const JsonMember *members, size_t count);
#define dump_record(record, ...) \
        dump_members((record), (const JsonMember[]){ __VA_ARGS__ }, COUNT_OF(((const JsonMember[]){ __VA_ARGS__ })))

/* Writes what each person may do with the newest cases, unless it is the same as at the last call. */
void dump_access(const Stage *stage);

/* Writes the data of the case page behind the first link that each person or team channel has got for each case. */
void dump_pages(Stage *stage);

/* Writes every row of every table. It needs SQLite. */
void dump_tables(const Stage *stage);

/* For the files of this folder. */
void dump_readers_reset(void);
void dump_link_remember(Text url);
