/* rotation.h - the rotated backups in backup.directory, named closedloop-20261225T023000Z.db. Other files are left alone.
 * Called:  from the reader thread; all of it blocks on the disk. */
#pragma once

#include "config/config.h"

/* Their paths, oldest first, including what an interrupted backup has left. Returns their count. */
size_t rotation_list(const Config *config, Arena *arena, Text **ret_files);

/* Creates the directory, checks the free space and names the next backup. 0, or a negative errno and *reterr_message. */
int rotation_prepare(const Config *config, WallTime now, Arena *arena, Text *ret_file, Text *reterr_message) MUST_CHECK;

/* Deletes unfinished backups and all but backup.keep finished ones. newest always stays, whatever the clock said. */
int rotation_prune(const Config *config, Text newest, Arena *arena, Text *reterr_message) MUST_CHECK;
