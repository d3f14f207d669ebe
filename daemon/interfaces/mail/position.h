/* position.h - stores in the database how far the mailbox has been read, so that a restart or another instance can
 * continue there.
 * Errors:  none are reported; the next call tries again. If the stored position lags, some mail is read twice, and
 *          is recognised as a duplicate by its Message-ID.
 * Called:  from the loop thread only. */
#pragma once

#include "commands/request.h"
#include "mail/mailbox.h"

typedef struct StoredPosition {
        MailPosition value;
        bool is_loaded;  /* `value` has been read from the database. */
        bool is_applied; /* The loaded value has been passed to the mailbox. */
        Arena *arena;    /* The arena of the database request in progress, or NULL. The struct's owner frees it at shutdown. */
        Request q;
} StoredPosition;

/* Loads the position on the first call, and saves its changes on later calls. Returns false while the position has
 * not been loaded; the mailbox must not be read until then. */
bool stored_position_sync(StoredPosition *p, const Backend *backend, Mailbox *mailbox);
/* Makes the next stored_position_sync() load the position again. Call it when another instance reads the mailbox. */
void stored_position_invalidate(StoredPosition *p);
