/* file_writer.h - creates init's files and directories, and removes them again after a failure.
 * Errors:  false after request_fail(). An existing file is never overwritten. */
#pragma once

#include <sys/types.h>

#include "commands/request.h"

typedef struct FileWriter {
        Request *q;
        Text directory;
        Text *created; /* The paths of the files and directories created so far, in order. */
        size_t count, capacity;
        Buffer names; /* The paths of the files, separated by line feeds. */
} FileWriter;

/* Creates a file in the directory, with its parents. Does nothing if `content` is absent. */
bool file_writer_create(FileWriter *w, Text name, Text content, mode_t mode);
/* If root runs init, makes the new credential files readable for the service, which runs as another user. */
bool file_writer_grant_credentials(FileWriter *w, bool is_container);

void file_writer_record(FileWriter *w, Text path); /* Notes a path that the caller has created itself. */
void file_writer_undo(FileWriter *w);              /* Removes everything that was created. */
