/* volume_watch.h - notices an update of a Kubernetes ConfigMap or Secret. The kubelet writes the new files to a hidden
 * directory and then replaces the symbolic link "..data"; it sends no signal. */
#pragma once

#include <stdint.h>

/* Returns a hash that changes when the configuration's volume, or the one at $CREDENTIALS_DIRECTORY, is updated.
 * Outside Kubernetes it is always 0. */
uint64_t volume_version(const char *config_path);
