/* commands.h - outbox operations that run in a transaction of their own, on the writer's session.
 * Sources: retry.c, receipt.c, result.c. */
#pragma once

#include "txn/session.h"

/* Queues a failed delivery again. Returns -ENOENT if there is no such delivery, or -EINVAL if it has not failed. */
int outbox_retry(Session *session, int64_t delivery, WallTime now) MUST_CHECK;
/* How many failed deliveries were queued again, and how many were skipped. */
typedef struct RetryCounts {
        int64_t queued, skipped;
} RetryCounts;
/* Queues all failed deliveries again that are still relevant: those of one channel, or of all if `channel` is
 * absent. */
int outbox_retry_failed(Session *session, Text channel, WallTime now, RetryCounts *ret) MUST_CHECK;
/* Enables a recipient's address on the channel again after a permanent error has disabled it. If `recipient` is
 * absent, enables all. */
int outbox_enable_channel(Session *session, Text channel, Text recipient) MUST_CHECK;
/* Sends a person the link to their pages, at most once in ten minutes. */
int outbox_send_link(Session *session, Text person, Text expired, WallTime now) MUST_CHECK; /* For `expired`, see link_renew(). */
/* Posts a new link to the channel of an ended team link, whose text is `token`, if it would open a case that has open
 * work. Does so at most once a day for each case, recipient and scope, unless the new link has ended too. */
struct Link;
int outbox_send_team_link(Session *session, const struct Link *ended, Text token, WallTime now) MUST_CHECK;
/* Queues a receipt with the text `words` for a person's reply, on the type of channel that the reply came by. It is
 * sent once for each key. */
int outbox_reply(Session *session, int64_t case_number, Text person, ReplyRoute route, Text key, Text words,
                 WallTime now) MUST_CHECK;

typedef struct Bounce {
        int64_t case_number;
        Text person; /* the recipient of the mail that has bounced */
        Blame blame;
        Text status, address; /* the status code, such as "5.1.1", and the address that failed; either may be absent */
        int32_t sequence; /* the sequence of the event that caused the mail; 0: assume the newest mail */
        int64_t list;     /* the row of the grouped notification that has bounced, instead of a case; 0: none */
} Bounce;

/* Records a bounce, and tries the recipient's next channel. BLAME_ADDRESS also disables a person's address until a
 * reload. Returns -EAGAIN if the result of sending the mail is not stored yet. */
int outbox_bounce(Session *session, const Bounce *bounce, WallTime now) MUST_CHECK;
