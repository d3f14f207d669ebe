/* record_file.h - splits a file of sample records into single records. The file may hold
 * - JSON: one value, one per line, or an array of them, each with or without Confluent's prefix;
 * - records of any format, each after its length in four bytes, as `kcat -f '%R%s'` writes them;
 * - one binary record. Binary records may contain line feeds, so they cannot be listed one per line.
 * Owns:    nothing; records point into the file's bytes. */
#pragma once

#include "format/decode.h"

typedef struct RecordFile {
        enum {
                RECORD_FILE_JSON,
                RECORD_FILE_PREFIXED_JSON,
                RECORD_FILE_LENGTHS,
                RECORD_FILE_SINGLE,
        } layout;
        Text rest;
} RecordFile;

/* Returns whether the file holds encoded records, and not text in some character set. The file's beginning is
 * enough. */
bool record_file_is_binary(Text bytes);

RecordFile record_file_open(const Source *source, Text bytes);
bool record_file_next(RecordFile *file, Text *ret_value);

/* Takes the next JSON value from the front of *rest, without validating it. Returns false if there is none left. */
bool json_text_next_value(Text *rest, Text *ret);
