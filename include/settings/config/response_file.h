/* response_file.h - reads a file of survey responses, record by record, for every command that takes one: CSV or JSON in
 * any text encoding and of any size, or encoded records (format/record_file.h). Arrays, and pages such as
 * {"responses": [...]}, yield their items. A workbook must first be converted (files/workbook.h).
 * Owns:    the open file. Messages are in the arena.
 * Errors:  a message that names the cause; NULL means success. */
#pragma once

#include <stdio.h>

#include "config/survey_csv.h"

enum {
        RESPONSE_FILE_LARGE_ARRAY = 20 /* one response hardly lists so many similar objects */
};

typedef struct ResponseFile {
        Arena *arena;
        FILE *file;    /* to be read more than once, it must be seekable */
        int64_t bytes; /* 0: unknown */

        /* Optional settings. */
        SurveyOptions options;
        const Path *split;                             /* replaces the source's; pages are then records */
        void (*progress)(int64_t done, int64_t total);

        /* Results. */
        Text sheet;                 /* of a workbook */
        bool is_table;              /* the records are JSON made from rows, whatever format the source has */
        const JsonValue *questions; /* of a table: survey_csv_questions() */
        int64_t arrays, pages;      /* whose items were read; a page's array counts in both */
        bool has_unknown_encoding;
        TextList warnings;
        size_t warning_capacity;
} ResponseFile;

/* The record is valid during the call, and absent for a tombstone. */
typedef void ResponseVisitor(void *userdata, Text record);

ResponseFile response_file_from_bytes(Text bytes, Arena *arena);
const char *response_file_read(ResponseFile *f, ResponseVisitor *visit, void *userdata) MUST_CHECK;
void response_file_warn(ResponseFile *f, Text warning); /* ignores a repeat */
void response_file_close(ResponseFile *f);
