/* query.h - read-only views of cases and of the outbox. They work on any session.
 * Errors:  those of the store.
 * Sources: sight.c, explain.c, waiting.c. */
#pragma once

#include "cases/outlook.h"
#include "message/wording_names.h"
#include "txn/session.h"

/* Loads a case with up to `max` notifications that it will cause if nobody acts. Returns -ENOENT if there is no such
 * case. */
int query_forecast(Session *session, int64_t case_number, WallTime now, size_t max, Arena *arena,
                   CaseOutlook *ret) MUST_CHECK;

/* A case and its forecast as shown to one person, in their time zone. */
typedef struct CaseSight {
        CaseOutlook outlook;
        const Person *reader;     /* The person to whom the case is shown; owned by the configuration. */
        RecipientKind role;       /* The reader's current role in the case; RECIPIENT_INFORM if they have none. */
        bool has_to_answer;       /* The result of access_has_to_answer(). */
        /* The template values of a notification to the reader. The customer's words are included only if the reader
         * has a role. */
        Text values[WORDING_MAX];
        Text comment;             /* The full comment, if the reader has a role. */
} CaseSight;
/* Loads a case as `reader` sees it; texts are in the arena. Returns -ENOENT if the case or the reader does not
 * exist. */
int query_case(Session *session, int64_t case_number, Text reader, WallTime now, Arena *arena, CaseSight *ret) MUST_CHECK;
/* Adds the customer's words, for a reader who may see them without having a role in the case. */
int query_case_widen(Session *session, WallTime now, Arena *arena, CaseSight *s) MUST_CHECK;
/* Loads a promoter's response that is listed for a thank-you. In ret->outlook.c only contacted_at is valid, and
 * holds the time of the thanks. Returns -ENOENT if there is no longer anybody to thank. */
int query_promoter(Session *session, int64_t number, const Person *reader, WallTime now, Arena *arena,
                   CaseSight *ret) MUST_CHECK;
/* Loads a response on a review list. ret->outlook.c is the case that now contains the response; its number is 0 if
 * there is none. Returns -ENOENT if the response is not found. */
int query_review(Session *session, int64_t number, const Person *reader, WallTime now, Arena *arena, CaseSight *ret) MUST_CHECK;

/* Lists the other staff who are in touch with the case's customer or account, and returns their count. The customer
 * comes before the account, and a past contact before a future call. Texts belong to the arena or the configuration. */
int query_linked(Session *session, const Case *c, WallTime now, Arena *arena, Linked **ret) MUST_CHECK;

/* One line of a case's working-time breakdown: either a time span, or a milestone that the spans before it add up
 * to. */
typedef struct ClockLine {
        WorkSpan span;    /* For a milestone, both ends are equal. */
        Span sum;         /* The working time accumulated since the survey response. */
        const char *what; /* The milestone: "answered", "rung", "told", "notice", "paused", "reached" or "now". NULL for a span. */
        Text after;       /* For "rung" and "notice", the configured delay, such as "4 working hours". */
        const char *message;
} ClockLine;
typedef struct CaseClock {
        Party owner;
        ClockLine *lines;
        size_t count;
        bool is_cut; /* The list was truncated after `max` spans. */
} CaseClock;
/* Breaks down the owner's working time from the survey response to the contact or, for an open case, to now or the
 * last escalation step. Uses the current working hours and holidays. Texts are in the arena. Returns -ENOENT if
 * there is no such case. */
int query_working_time(Session *session, int64_t case_number, WallTime now, size_t max, Arena *arena, CaseClock *ret) MUST_CHECK;

/* Returns the roster and the absences at `now`. The result is valid until the session's next transaction or query. */
Staff query_staff(Session *session, WallTime now);
/* Notifications that failed on every channel, are still needed and were not dismissed. */
typedef struct GivenUp {
        int64_t count;
        int64_t erasures;         /* The number of those that are CRM syncs of erased cases. */
        int64_t row, case_number; /* The delivery and the case of the oldest failure. */
        WallTime since;
        char reply[FATE_DETAIL_BYTES]; /* The receiving system's error text, if the oldest failure is a CRM sync. */
        MonoTime rests_until; /* The query is not repeated before this time, so that it takes at most 5% of the time. */
} GivenUp;
/* Counts the notifications that were given up. `last` is the previous result; it is returned again before
 * last.rests_until, or on an error. */
GivenUp query_given_up(Session *session, WallTime now, GivenUp last);
/* The messages that are queued for a failing channel. */
typedef struct Waiting {
        Text channel;
        Text host;         /* Set if the whole host is failing; the entry then covers all of that host's channels. */
        int64_t count;     /* The number of waiting messages. */
        bool is_more;      /* More messages are waiting than were counted. */
        bool has_retries;  /* Some of the messages have failed or were deferred. */
        WallTime since;    /* The due time of the oldest message. */
        int64_t fell_over; /* The number of messages that were also sent on their recipient's next channel. */
        WallTime next_at;  /* The time at which the next message times out on this channel; WALL_NEVER if none will. */
        Text reader;       /* The recipient of the message that times out at next_at. */
        Text next_channel; /* The fallback channel for that message. If it is absent, there is none and the case escalates early. */
} Waiting;
/* Fills ret with up to `max` entries, one for each failing channel or host that has waiting messages. Texts are in
 * the arena. */
int query_waiting(Session *session, WallTime now, Arena *arena, Waiting *ret, size_t max, size_t *ret_count) MUST_CHECK;
