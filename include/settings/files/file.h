/* file.h - reads whole files and lists folders, for a configuration.
 * Owns:    nothing; contents and names live in the arena.
 * Errors:  -errno; -EFBIG beyond bytes_max, -EINVAL if it is no regular file. */
#pragma once

#include "files/report.h"

int file_read(Arena *arena, const char *path, size_t bytes_max, Text *ret) MUST_CHECK;

/* May anybody on the machine read it? False if that cannot be said. */
bool file_is_public(const char *path);

typedef struct FolderList {
        Text *names; /* in byte order; hidden ones are left out */
        size_t count;
} FolderList;

/* -ENOENT: there is no such folder. */
int folder_list(Arena *arena, const char *path, FolderList *ret) MUST_CHECK;

/* Does the name say that the file is not to be read: "nps.conf.off", "nps.conf~", "README"? */
bool name_is_put_aside(Text name);

/* strerror() for a result of file_read(); states the limit if the file is too large. */
const char *file_error_text(Arena *arena, int error, size_t bytes_max);

typedef struct FileEncoding {
        const char *declared; /* for text_decode(); may be NULL */
        const char *example;  /* how the user would declare Windows-1252; NULL if this file's encoding cannot be declared */
} FileEncoding;

/* Replaces the bytes of a text file with UTF-8. Returns false after reporting why it cannot. */
bool file_decode(Arena *arena, Text name, FileEncoding encoding, Text *content, Report *report) MUST_CHECK;
/* The same without a declared encoding, into the report's arena. */
bool file_is_text(Text name, Text *content, Report *report);
/* Returns the refusal of a file that has an invalid line, with its remedies. */
const char *file_encoding_fault(Text bytes, FileEncoding encoding, Arena *arena);

/* What -c names: that file; of a folder, the main file in it. */
Text config_main_path(const char *where, Arena *arena);
