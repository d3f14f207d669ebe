/* policy.h - the named, versioned promise: window, what counts as reached, ladder.
 * Plain values in the arena of a Config or of the policy archive; immutable. */
#pragma once

#include "base/arena.h"
#include "base/instant.h"
#include "rules/message_kind.h"

/* "4 hours", "4 working hours", "2 working days", "window". "N days" is N x 24 hours. */
typedef enum DelayKind {
        DELAY_ELAPSED, /* day and night */
        DELAY_WORKING_TIME, /* the owner's working hours */
        DELAY_WORKING_DAYS,
        DELAY_WINDOW, /* when the window ends */
} DelayKind;

typedef struct Delay {
        DelayKind kind;
        Span span; /* DELAY_ELAPSED, DELAY_WORKING_TIME */
        int days; /* DELAY_WORKING_DAYS */
} Delay;

/* A whole number, one space, a unit in singular or plural, or a short form such as "2h" or "1h30m"; at most ten years.
 * False if it is none of that; "window" only where allows_window, working hours and days only where allows_working. */
bool delay_parse(Text text, bool allows_window, bool allows_working, Delay *ret);
/* "4 working hours", in the words of the configuration and the largest unit that leaves no rest ("1 day" for 24 hours).
 * Reads back as the same delay. */
Text delay_text(Arena *arena, Delay delay);
/* The time that passes in the middle of a week of eight-hour days, for estimates where no calendar is known:
 * 4 hours for "4 working hours", and 24 for "8 working hours" or "1 working day". */
Span delay_nominal(Delay delay);
/* "2 h", "45 min", "1 day", "1 day 3 h", "2 h 5 min", "40 s": how long, for messages; never rounded up. Less than
 * a second is "0 min". */
Text span_text(Arena *arena, Span span);

typedef enum RecipientKind {
        RECIPIENT_OWNER,
        RECIPIENT_MANAGER,
        RECIPIENT_DIRECTOR,
        RECIPIENT_DELEGATE,
        RECIPIENT_INFORM, /* the route's list */
        RECIPIENT_GROUP, /* these four have a name */
        RECIPIENT_PERSON,
        RECIPIENT_FIELD, /* a field of the response that names a person or a group */
        RECIPIENT_CHANNEL, /* a room or a system */
        RECIPIENT_CATCH_ALL, /* nobody else was there */
        RECIPIENT_CUSTOMER, /* never in a policy */
        RECIPIENT_KIND_MAX,
} RecipientKind;

typedef struct Recipient {
        RecipientKind kind;
        Text name; /* group, person, field or channel; absent for the others */
        bool may_be_territory; /* the bare word "territory": see recipient_is_territory_owner() */
} Recipient;

const char *recipient_kind_text(RecipientKind kind); /* "owner", "manager", ... as written */
/* "owner", "person:ines", "field:account_team", "ines" (kind PERSON; the loader looks for a group next), "catch-all".
 * The name points into the text. False: an unknown word before the colon, no name, control characters, or spaces
 * around the name. */
bool recipient_parse(Text text, Recipient *ret);

/* The message that asks the owner to call: the ladder waits until they have it. Said once more of a case that a person has
 * opened again. */
static inline bool is_owner_alert(Message message, RecipientKind why)
{
        return (message == MESSAGE_ALERT || message == MESSAGE_REOPENED) && why == RECIPIENT_OWNER;
}

/* An alert to anybody but the owner or their delegate only informs: two people would call otherwise. */
static inline bool is_alert_copy(Message message, RecipientKind why)
{
        return message == MESSAGE_ALERT && why != RECIPIENT_OWNER && why != RECIPIENT_DELEGATE;
}

typedef struct Rung {
        Delay after;
        const Recipient *tell;
        size_t tell_count;
        Message message;
        bool any_time; /* at = "any time" */
        bool repeats;
        Delay repeat;
        bool reassigns; /* its only recipient becomes the owner; the message is sent only if that is impossible */
} Rung;

/* A one-off reminder or request for help is pointless once its recipient knows that the deadline was missed. */
static inline bool rung_can_be_overtaken(const Rung *rung)
{
        return (rung->message == MESSAGE_REMINDER || rung->message == MESSAGE_HELP_NEEDED) && !rung->repeats && !rung->reassigns;
}

enum { RUNGS_MAX = 32 };

typedef struct Policy {
        Text name;
        int version;
        Text approved;
        Text text; /* as written, for the archive */
        Delay window; /* never DELAY_WINDOW */
        const Text *reached_by;
        size_t reached_by_count;
        Delay attempt_pause;
        Delay appointment_within; /* how far ahead one may be, the whole of that day */
        int appointments_max;     /* in a row without a contact, before the manager is notified */
        int attempts_max; /* attempts that pause */
        Delay least_notice;
        const Rung *ladder;
        size_t rung_count;
        bool joins; /* the open case of the same customer */
        Span reopens; /* 0: never */
        int unreachable_after; /* attempts before `unreachable` closes */
        bool returns;          /* what is still open, to who is back from an absence */
        bool requires_cause;   /* for closing as recovered, partly or lost */
        bool has_resolution;
        Delay resolve_within, resolve_repeat, resolve_at_most;
} Policy;

bool policy_counts_as_reached(const Policy *policy, Text result);
bool policy_alerts_any_time(const Policy *policy); /* the owner's alert does not wait for working hours */

bool rung_tells(const Rung *rung, RecipientKind kind);
bool policy_tells(const Policy *policy, RecipientKind kind); /* in any step */
