/* delivery.h - one message to one reader over one channel, from its decision to its fate. The turn decides it and stores
 * it, the loop sends it, what became of that is written into it and goes back to the turn. Owned by one side at a time.
 * A row of the store is the same without what follows from it: what its words are about, and the memory of that. */
#pragma once

#include "base/arena.h"
#include "case/case.h"

typedef enum DeliveryState {
        DELIVERY_PENDING,
        DELIVERY_ACCEPTED,
        DELIVERY_FAILED,  /* for good, or given up */
        DELIVERY_DROPPED, /* before it was handed to a transport: the customer had been reached, or the owner changed */
        DELIVERY_STATE_MAX,
} DeliveryState;

const char *delivery_state_text(DeliveryState state);

/* Why it waits, or has waited, on a list. Stored. */
typedef enum Hold {
        HOLD_UNASKED,
        HOLD_NONE, /* it was let through, and counted */
        HOLD_STORM,
        HOLD_LIMIT,
        HOLD_MORNING,
        HOLD_MAX,
} Hold;

const char *hold_text(Hold hold); /* "no" of the first two, "storm", "rate-limit", "morning" */

typedef struct ListCounts {
        int64_t entries, pending; /* the former only grows */
        WallTime since;           /* when the first of the latter was due */
} ListCounts;

typedef enum FateKind {
        FATE_ACCEPTED,  /* the receiver has taken it over */
        FATE_TEMPORARY, /* try again: no connection, timeout, most HTTP statuses; SMTP 4xx */
        FATE_PERMANENT, /* this message will never be taken: HTTP 400, 413, 422; SMTP 5xx; an address that is none */
        FATE_GONE,      /* this address is no more: HTTP 410: the channel is not used for this recipient any longer */
        FATE_UNTRIED,   /* given back: there was no place for it in time, or its channel is broken */
        FATE_WITHDRAWN, /* it waited for its channel and was not sent: see Withdrawal; or is a change of an earlier message
                         * that can no longer be made */
        FATE_KIND_MAX,
} FateKind;

const char *fate_kind_text(FateKind kind); /* "accepted", "temporary", "permanent", "gone", "withdrawn" */

/* Who is at fault for a refusal, where the receiver says so. */
typedef enum Blame {
        BLAME_UNKNOWN,
        BLAME_ADDRESS,        /* it does not exist */
        BLAME_MAILBOX,        /* this recipient does not take this message, or not now; the address may work */
        BLAME_UNSUBSCRIBED,   /* the recipient has told the provider to stop */
        BLAME_SENDER,         /* our address, server or account */
        BLAME_AUTHENTICATION, /* the same, for lack of SPF or DKIM */
} Blame;

static inline bool blame_is_ours(Blame blame)
{
        return blame == BLAME_SENDER || blame == BLAME_AUTHENTICATION;
}

const char *blame_advice(Blame blame); /* to append to a detail; "" if there is none */

/* What a result says of its channel that was not known before. */
typedef enum HealthNews {
        HEALTH_SAME,
        HEALTH_CHANNEL_BREAKS,
        HEALTH_HOST_BREAKS, /* with all of its channels */
        HEALTH_CHANNEL_WORKS,
        HEALTH_HOST_WORKS,
} HealthNews;

enum {
        FATE_DETAIL_BYTES = 256,
        RECEIPT_BYTES = 64
};

/* What became of the last try. */
typedef struct Fate {
        FateKind kind;
        int32_t code;     /* HTTP or SMTP status; 0: none came */
        Span retry_after; /* what the receiver asks for; 0: nothing */
        Span took;
        bool is_unknown; /* it may have arrived without our hearing of it: whatever is sent next is a possible repeat */
        bool was_repeated; /* this try itself was sent twice: see Reply */
        bool is_of_target; /* the receiver does not work, whatever it is sent; else it is about this message */
        bool is_of_host;   /* and neither do others of its host: no answer, or a gateway's */
        bool is_blocking;  /* temporary, but a credential or quota blocks the whole channel: fall back without waiting */
        bool is_ambiguous; /* the receiver was reached, and may be failing only for this recipient or message */
        bool is_rejection; /* temporary, but possibly final, as HTTP 404: fall back without waiting, and retry soon */
        bool is_of_content; /* a mail server has rejected the message after reading it, perhaps for its text */
        bool has_timed_out; /* The request was sent, but its reply did not come within the timeout. */
        bool is_page;      /* accepted, but with an HTML page, as from a sign-in proxy */
        Blame blame;
        WallTime shared_since; /* accepted: this ends a run of failures that its recipient has shared with others since then */
        HealthNews health;  /* what channels_learn() made of it */
        char detail[FATE_DETAIL_BYTES]; /* one line for people: no secret, no URL query, no customer's text */
        char receipt[RECEIPT_BYTES];    /* what the receiver calls the message, if it can be changed; "": nothing */
        char said[FATE_DETAIL_BYTES];   /* the receiver's own words, if there are any that may repeat addresses or the
                                         * message: for the case and its deliveries, never for a log or a figure */
} Fate;

/* Returns whether the receiver answered with an HTTP or SMTP error status. */
static inline bool fate_has_error_status(const Fate *fate)
{
        return fate->code >= 400;
}

/* Why a message did not reach its recipient, or did not at first. Stored. */
typedef enum Obstacle {
        OBSTACLE_NONE,
        OBSTACLE_NO_ADDRESS, /* none that is valid, or one of the staff's */
        OBSTACLE_STOPPED,
        OBSTACLE_BOUNCED,
        /* Those above concern the customer's address, and the following only messages to staff. */
        OBSTACLE_OUTAGE, /* It has failed in an outage, and will be resent: see outbox/resend.h. */
        OBSTACLE_RESENT, /* It has been queued again after that. */
        OBSTACLE_ALERT,  /* It waits, or has waited, for the owner's alert: see outbox/alert_wait.h. */
        OBSTACLE_CONTENT, /* The mail server has rejected its text: see outbox/rejected_words.h. */
        OBSTACLE_MAX,
} Obstacle;

typedef struct About About; /* what its words need: see deliver/about.h */

/* What caused a message. Only case/delivery_key.h builds and interprets these numbers. */
typedef struct DeliveryKey {
        int32_t rung, occurrence;
} DeliveryKey;

struct Delivery {
        int64_t row;
        int64_t case_number; /* 0: not about one case (operators, lists) */
        int32_t epoch;
        union {
                DeliveryKey key;
                struct {
                        int32_t rung, occurrence; /* The same two numbers, for code that only copies, compares or stores them. */
                };
        };
        int32_t sequence;   /* of the event that decided it */
        Text recipient;     /* id of the person, or "channel:NAME" */
        Text channel;
        RecipientKind why;
        Message message;
        DeliveryState state;
        WallTime due_at;  /* when it should go */
        WallTime next_at; /* when it is tried next; pending only, and not on a list */
        WallTime first_tried_at;
        WallTime ended_at; /* accepted, failed or dropped */
        int32_t attempts;
        Span late;      /* of the rung */
        bool fell_over; /* the next channel has been asked as well */
        Text note;      /* rungs that it stands for as well, as JSON; operator: the text; closed: outcome; claimed, contacted: who */
        Text language;  /* its reader's; absent: the company's */
        Text instead_of; /* id of who was to get it, and is away; absent: it is the reader's own */
        Text detail;    /* what is known of the last try */
        Text receipt;   /* what the receiver calls it, once it was accepted; absent: it cannot be changed */
        Text changes;   /* the receipt of an earlier message, which this one takes the place of; absent: it is a new one */
        Fate fate;      /* of it; in the store only its code */
        Obstacle obstacle;
        Hold hold;
        int64_t list; /* the number of the list that it is an entry of; 0: it goes by itself */
        union {
                int64_t rank;        /* there: see list_rank() */
                WallTime busy_until; /* MESSAGE_SYNC, which is on no list: a request may be under way until then */
        };

        /* on its way */
        CaseId id; /* UUID, version 8, from its key: constant over retries and restored backups */
        const About *about;
        Span timeout; /* of this attempt; 0: the channel's */
        Text address; /* the reader's at the receiver, where that has to be asked for it */
        Text merged_notes; /* a summary line: those of the case's other entries */
        Arena *memory;
        bool was_kept;      /* read back from the store: other channels may have been asked as well */
        size_t bytes;       /* of its memory, when it was handed out */
        Delivery *next;     /* in whichever list has it */
        uint64_t conversation; /* a hash of whom it shares slots and pace with; beside next, for scanning a queue */
        unsigned queued_at; /* for a place in its lane: see sending.c */
        bool has_slot;      /* it went to a transport, and counts against in_flight until it is settled */
        bool is_deferred;   /* returned untried, to wait in the database behind its recipient's backlog */
};

static inline void delivery_end(Delivery *d, DeliveryState state, WallTime now)
{
        d->state = state;
        d->next_at = WALL_NONE;
        d->ended_at = now;
}

/* Pending, as if it had never been tried. */
static inline void delivery_restart(Delivery *d, WallTime now)
{
        d->state = DELIVERY_PENDING;
        d->next_at = now;
        d->first_tried_at = d->ended_at = WALL_NONE;
        d->attempts = d->fate.code = 0;
        d->fell_over = false;
        d->detail = TEXT_NONE;
}

/* Ends the detail of an attempt whose reply was lost. */
#define DETAIL_MAY_HAVE_ARRIVED ": it may have arrived"

/* Lets a message that was held up join a grouped notification. One that may have arrived stays single, and so keeps
 * the ID by which its receiver recognises a repeat. */
static inline void delivery_allow_grouping(Delivery *d)
{
        if (d->message == MESSAGE_LIST || text_ends(d->detail, TEXT(DETAIL_MAY_HAVE_ARRIVED)))
                return;
        d->attempts = 0;
        d->hold = HOLD_UNASKED;
}

/* Returns whether an outage has delayed the message, directly or through the owner's alert. */
static inline bool delivery_is_held_up_by_outage(const Delivery *d)
{
        return d->obstacle == OBSTACLE_OUTAGE || d->obstacle == OBSTACLE_RESENT || d->obstacle == OBSTACLE_ALERT;
}

static inline WallTime delivery_decided_at(const Delivery *d)
{
        return wall_add(d->due_at, d->late);
}

/* Of a message about a follow-up: it is for the person responsible, not for their manager. */
static inline bool delivery_is_to_keeper(const Delivery *d)
{
        return d->why == RECIPIENT_OWNER || d->why == RECIPIENT_PERSON;
}

/* The same for any message. */
static inline bool delivery_is_to_assignee(const Delivery *d)
{
        return is_of_follow_up(d->message) ? delivery_is_to_keeper(d) : d->why == RECIPIENT_OWNER;
}

/* It is back, and still due. A list is withdrawn for one of its entries, and goes with the others. */
static inline bool delivery_is_untried(const Delivery *d)
{
        return d->fate.kind == FATE_UNTRIED || (d->fate.kind == FATE_WITHDRAWN && d->message == MESSAGE_LIST);
}

/* Returns whether the delivery has failed or was dropped. Any other delivery is pending or was accepted. */
static inline bool delivery_has_ended_unsent(const Delivery *d)
{
        return d->state == DELIVERY_FAILED || d->state == DELIVERY_DROPPED;
}

/* Any number, the same on each try: spreads what would be tried again at one moment. */
uint64_t delivery_chance(const Delivery *d);
