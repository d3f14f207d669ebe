/* response_file.h - reads a file of survey responses, record by record, for every command that takes one: CSV or JSON in
 * UTF-8 and of any size, or encoded records (format/record_file.h). Arrays, and pages such as
 * {"responses": [...]}, yield their items. A workbook must first be converted (files/workbook.h).
 * Owns:    the open file. Messages are in the arena.
 * Errors:  a message that names the cause; NULL means success. */
#pragma once

#include <stdio.h>

#include "config/survey_csv.h"

enum {
        /* An array of this many similar objects is taken for a list of responses, because one response rarely has so
         * many. */
        RESPONSE_FILE_LARGE_ARRAY = 20
};

typedef struct ResponseFile {
        Arena *arena;
        FILE *file;    /* The file must be seekable to be read more than once. */
        int64_t bytes; /* The file's size; 0 if unknown. */

        /* Optional settings. */
        SurveyOptions options;
        /* Overrides the source's `split`. With a split, pages are not detected, but passed on as whole records. */
        const Path *split;
        void (*progress)(int64_t done, int64_t total);

        /* Results. */
        Text sheet;                 /* The sheet's name, if the file was converted from a workbook. */
        /* The file is CSV, so the records are JSON made from its rows, whatever format the source has. */
        bool is_table;
        const JsonValue *questions; /* For a CSV file, the result of survey_csv_questions(). */
        int64_t arrays, pages;      /* The numbers of arrays and pages whose items were read. A page's array counts in both. */
        const char *encoding;       /* The declared encoding, if the file was converted from it. */
        TextList warnings;
        size_t warning_capacity;
} ResponseFile;

/* Receives one record, which is valid only during the call, and absent for a tombstone. */
typedef void ResponseVisitor(void *userdata, Text record);

ResponseFile response_file_from_bytes(Text bytes, Arena *arena);
const char *response_file_read(ResponseFile *f, ResponseVisitor *visit, void *userdata) MUST_CHECK;
void response_file_warn(ResponseFile *f, Text warning); /* Adds a warning, unless f already has the same one. */
/* Returns the refusal of a file that has these bytes, and invalid text in this line. */
const char *response_file_encoding_fault(ResponseFile *f, unsigned line, Text bytes, const char *declared);
void response_file_close(ResponseFile *f);
