/* version.h - the stage "version": is a response new, or another version of one that is stored?
 *
 * Some sources send one response in several records: page by page (the option `settle`), or edited later (`updates`). For
 * all other sources, a flagged response is taken as new here, and the stage "open" detects a repeat when it stores it.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

typedef enum VersionKind {
        VERSION_UNFLAGGED, /* It is not flagged, and no earlier version is stored. */
        VERSION_NEW,       /* It is flagged, and goes on to the stage "open". */
        VERSION_WAITING,   /* It is flagged and new, but has to wait for its remaining pages. */
        VERSION_CHANGED,   /* It changes a stored response. */
        VERSION_REPEATED,  /* It changes nothing, or its customer was erased. */
} VersionKind;

typedef struct ResponseVersion {
        VersionKind kind;
        bool is_too_old; /* A flagged response is too old to alert anybody. */

        /* These are set for VERSION_CHANGED. */
        ResponseRow stored;      /* The row as it was before this record. */
        Response *merged;        /* The stored response with this record's changes. */
        uint64_t changed_fields; /* Bit n is set if field n has changed. */
        Arena *memory;           /* The arena of `stored` and `merged`. */
} ResponseVersion;

/* Compares the response with what is stored, and writes nothing to the database. *version must be zeroed before, and
 * cleared afterwards, even after an error. */
int version_decide(Txn *tx, const KeptResponse *kept, ResponseVersion *version) MUST_CHECK;
void version_clear(ResponseVersion *version);
