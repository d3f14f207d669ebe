/* credential_directory.h - applies systemd's limits to the directory credentials/. The unit loads the whole directory,
 * and systemd fails the start because of any file that it refuses, whether or not the configuration names it.
 * Owns:    nothing; results are in the caller's arena.
 * Errors:  none. What this user cannot list is not checked. In a container there is no systemd, and so no fault.
 * Called:  from any thread. */
#pragma once

#include "base/buffer.h"

/* systemd names its copy of a file with this prefix; see LoadCredential= in the unit. */
#define CREDENTIAL_PREFIX "closedloop_"

/* Returns whether this process runs in the project's container image. */
bool process_is_in_container(void);

/* Returns why systemd refuses this name, or NULL. */
const char *credential_name_fault(Text name);

/* Describes the first file in CONFIG_FOLDER/credentials that would keep the service from starting. The result is absent
 * if there is none. */
Text credential_directory_fault(Text config_folder, Arena *arena);

/* Appends that description as a warning line, if there is one. */
void credential_directory_warn(Text config_folder, Buffer *warnings);
