/* record_file.h - divides a file of sample records. It may hold
 *   - JSON: one value, one per line, or an array of them, each with or without Confluent's prefix;
 *   - records of any format, each after its length in four bytes, as `kcat -f '%R%s'` writes them;
 *   - one binary record. Those contain line feeds anywhere, so they cannot be listed by line.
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

/* Whether it holds encoded records rather than text in some character set. Its beginning is enough. */
bool record_file_is_binary(Text bytes);

RecordFile record_file_open(const Source *source, Text bytes);
bool record_file_next(RecordFile *file, Text *ret_value);

/* Cuts the next value off JSON text. */
bool messages_next(Text *rest, Text *ret);
