/* commands.h - outbox operations that run in a transaction of their own, on the writer's session. */
#pragma once

#include "txn/session.h"

/* Queues a failed delivery again. -ENOENT; -EINVAL if it has not failed. */
int outbox_retry(Session *session, int64_t delivery, WallTime now) MUST_CHECK;
/* The same for all failed deliveries that are still relevant. channel absent: on every channel. */
typedef struct RetryCounts {
        int64_t queued, skipped;
} RetryCounts;
int outbox_retry_failed(Session *session, Text channel, WallTime now, RetryCounts *ret) MUST_CHECK;
/* Enables addresses that a permanent error has disabled. recipient absent: all. */
int outbox_enable_channel(Session *session, Text channel, Text recipient) MUST_CHECK;
/* Sends a person the link to their pages, at most once in ten minutes. */
int outbox_send_link(Session *session, Text person, Text expired, WallTime now) MUST_CHECK; /* expired: see link_renew() */
/* Answers a person's reply on the type of channel it came by, once per key. */
int outbox_reply(Session *session, int64_t case_number, Text person, ReplyRoute route, Text key, Text words, WallTime now) MUST_CHECK;

typedef struct Bounce {
        int64_t case_number;
        Text person; /* whose mail has come back */
        Blame blame;
        Text status, address; /* "5.1.1", and the address that failed; either may be absent */
        int32_t sequence; /* of the event that caused the mail; 0: it is the newest one */
        int64_t list;     /* the delivery of a list, instead of a case; 0: none */
} Bounce;

/* Records a bounce: the next channel is used. BLAME_ADDRESS also disables a person's address until a reload.
 * -EAGAIN: the result of sending is not stored yet. */
int outbox_bounce(Session *session, const Bounce *bounce, WallTime now) MUST_CHECK;
