/* rotation.h - the rotated backups in backup.directory, named closedloop-20261225T023000Z.db. Other files are left alone.
 * Called:  from the reader thread; all of it blocks on the disk. */
#pragma once

#include "config/config.h"

/* Lists the paths of the backups, oldest first, including the partial files of interrupted ones. Returns their
 * count. */
size_t rotation_list(const Config *config, Arena *arena, Text **ret_files);

/* Creates the directory, prunes old backups, checks the free space, and sets *ret_file to the next backup's path.
 * Returns 0, or a negative errno with *reterr_message. */
int rotation_prepare(const Config *config, WallTime now, Arena *arena, Text *ret_file, Text *reterr_message) MUST_CHECK;

/* Deletes unfinished backups, and all but the latest backup.keep finished ones. The file `newest` is always kept,
 * even if a wrong clock gave it an old name. */
int rotation_prune(const Config *config, Text newest, Arena *arena, Text *reterr_message) MUST_CHECK;
