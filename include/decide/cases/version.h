/* version.h - the stage "version": is a response new, or another version of one that is stored?
 *
 * A response may come in several records: page by page (the option `settle`), or edited later. If its source maps no ID,
 * a flagged response is taken as new here, and the stage "open" detects a repeat when it stores it.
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
        KeptResponse kept; /* The input, or a copy with another ID (cases/reused_id.h) or the time of its edit. */
        bool is_too_old; /* A flagged response is too old to alert anybody. */

        /* These are set for VERSION_CHANGED. */
        ResponseRow stored;      /* The row as it was before this record. */
        Response *merged;        /* The stored response with this record's changes. */
        uint64_t changed_fields; /* Bit n is set if field n has changed. */
        Text versions;           /* The new value of stored.versions. */
        bool is_resent;          /* The record seems to repeat an earlier version, so it is no news. */
        Arena *memory;           /* The arena of `stored` and `merged`. */
} ResponseVersion;

/* Compares the response with what is stored, and writes nothing to the database. *version must be zeroed before, and
 * cleared afterwards, even after an error. */
int version_decide(Txn *tx, const KeptResponse *kept, ResponseVersion *version) MUST_CHECK;
void version_clear(ResponseVersion *version);

/* Finds the ID under which a flagged response is stored, given the row that has its own ID. That is its own ID, unless
 * it is a separate response. */
int version_stored_id(Txn *tx, const KeptResponse *kept, const ResponseRow *row, Text *ret) MUST_CHECK;

/* Returns whether the record would replace a score, the comment or contact_me of the row with a new value. */
bool version_is_new_edit(Txn *tx, const KeptResponse *kept, const ResponseRow *row);
