/* about.h - what the words of a message need beside it, read only, in the message's memory or in its Config; and what it
 * says, in the words that mails and chats share. Results are in the arena. */
#pragma once

#include "case/daily_summary.h"
#include "config/config.h"
#include "message/wording.h"

typedef struct AboutList {
        ListCounts counts;
        const Delivery *const *shown; /* its first entries, at least one, each as if it went by itself */
        size_t shown_count;
        const int64_t *cases; /* for a webhook: the numbers of all, in the same order */
        size_t case_count;
        SummaryCounts summary; /* of a daily summary */
} AboutList;

/* Written by digest_fill() or work_list_fill(), after the turn has handed the message out and before it is sent. */
typedef struct AboutDigest {
        Text head;       /* a title, a line feed, and words; absent: it could not be made */
        Text text, html; /* what follows, with its links; the latter as rows of a table */
} AboutDigest;

typedef struct AboutCustomer {
        Person reader; /* has the one address that is used, a language, and the owner's time zone */
        Text url, unsubscribe_url;
        const Person *replies_to; /* without an inbox; NULL: nobody at work has an email address */
        Text staff_name;             /* whom the message may name; absent: it says "we" */
        Text text;                   /* that staff have written; absent: it is an automatic message */
        WallTime appointment;        /* that the message confirms; unset: none */
        WallTime former_appointment; /* that it moves or cancels; unset: none */
        bool is_sample;              /* see deliver/sample.h */
} AboutCustomer;

struct About {
        const Config *config; /* a reference, of a message that is on its way */
        const Channel *channel;
        const Person *reader; /* NULL: the channel itself is told (a room, a system) */
        const Person **peers; /* in a team channel: the members of a group for whom this one message stands */
        size_t peer_count;
        const Case *c;        /* NULL: not about a case (operator, test), or about several */
        Response *response;   /* NULL: none */
        const Policy *policy; /* NULL without a case */
        const Linked *linked; /* the nearest other case; NULL: none */
        const Credit *credit; /* of a win; NULL: it is none */
        Text owner_name;
        Text manager_name;
        Text handover;    /* who reassigned the case to the reader and why, as a sentence; absent: nobody */
        Text next_steps;  /* the appointment and commitments that come with a hand-over; absent: none */
        Occasion occasion;
        CoverWhy cover;     /* why the delivery has an instead_of */
        bool is_restricted; /* the reader has no access to the case */
        bool is_full_copy;  /* a copy of the alert, for a person who has full access to the case */
        Text keeper_name; /* whose the follow-up is that the message asks about */
        const AboutCustomer *customer; /* NULL: the message is for staff */
        const AboutList *list; /* NULL: it is none */
        AboutDigest *digest;   /* likewise */
        Span delay;       /* from when it was due, or a list's first entry, until it left the store */
        int64_t count;    /* list: its entries; joined: answers that are new */
        WallTime told_at; /* when the owner's alert was accepted */
        WallTime next_at; /* when the ladder goes on by itself */
        Text reply_to;    /* where the reader's answer goes: an address, or what stands behind a chat's button; absent: nobody
                           * reads it. Of a digest, where its read receipt goes */
        Text thread;      /* the receipt of the message that it should stand below, where there are threads */
        WallTime links_from;    /* the reader's AddressChange.links_from; unset: their address has never changed */
        bool is_former_address; /* it goes where the reader's messages went before that, so its links must not open */
        int32_t undoes;   /* the event that its reader has told last, and can take back; 0: none */
};

/* "case.opened", "case.reminded", "case.escalated", "case.updated", "case.contacted", "case.closed", "case.reopened",
 * "test", "promoter"; of a list "cases.alerts" and so on, or "promoters"; operator messages are "operator". */
const char *delivery_type(const Delivery *d);
const char *delivery_type_in(const Delivery *d, const Case *c); /* the same of a stored row, which has no About */

/* Title and body in the reader's zone, by the configuration's template or the built-in one; shy for a shared channel.
 */
Wording delivery_wording(const Delivery *d, WallTime now, Arena *arena);
TextList delivery_words(const Delivery *d, Arena *arena); /* rules_words() of its response */
/* What a custom body may name: see wording_values(). */
void delivery_values(const Delivery *d, WallTime now, Arena *arena, Text *ret_values);

bool delivery_is_for_system(const Delivery *d);   /* to the webhook itself: not to a person on it, or to a room */
bool delivery_requests_action(const Delivery *d); /* see wording_asks_to_act() */
bool delivery_shows_response(const Delivery *d);  /* see wording_shows_response() */

/* Returns the time from which the message's links count: `at`, unless that is on the wrong side of a change of the
 * reader's address. */
WallTime delivery_link_issue_time(const Delivery *d, WallTime at);

/* It goes to every member of the owning group; a team channel gets it once. */
bool delivery_is_to_group(const Delivery *d);

typedef struct Mention {
        Text id;   /* see mention_id() */
        Text name; /* for a service that needs a text to show; different for each mention of a message */
} Mention;

typedef struct MentionList {
        const Mention *items;
        size_t count;
} MentionList;

/* In a team channel: everybody the message is for, as far as the service can mention them. */
MentionList delivery_mentions(const Delivery *d, Arena *arena);

Hold delivery_hold(const Delivery *d);         /* of a list: why its entries have waited */
Severity delivery_severity(const Delivery *d); /* of its case, or of itself */
Cover delivery_cover(const Delivery *d);       /* for whom its reader gets it */
/* The reader's working hours, with their shift of duty in the message's case. The message must have a reader. */
Hours delivery_reader_hours(const Delivery *d, WallTime now);
/* It escalates, and must therefore open an incident apart from the case's. Its id is the incident's key and receipt. */
bool delivery_opens_incident(const Delivery *d);

/* The reader's page of the case, for fourteen days from when the message was due, so that each try says the same. Absent in
 * a shared room, and without a page. A team channel gets a team link for a case, and no other link. A test links to
 * the start page, which needs no credential. So does a system, unless there is a delivery_case_url(). */
Text delivery_link(const Delivery *d, Arena *arena);
/* The case's page without a credential. Absent without single sign-on, because only personal links then open a case. */
Text delivery_case_url(const Delivery *d, Arena *arena);
bool delivery_links_to_team(const Delivery *d); /* a manager's daily summary, if it shows all its entries with their links */

/* What its reader can send without a word of their own: a mail that is written already, or a button of the chat. */
enum { READY_REPLIES_MAX = 4 };
typedef struct ReadyReply {
        Text words, url; /* "mailto:...", or of a button what comes back when it is pressed: "spoke+TOKEN" */
} ReadyReply;
size_t delivery_ready_replies(const Delivery *d, const Wording *wording, Arena *arena,
                              ReadyReply ret[static READY_REPLIES_MAX]);

const Language *delivery_language(const Delivery *d); /* its reader's; rooms are told in English */

/* The small print: "Case #12, severity high. Sent to you as its owner." Empty if it is not about a case. */
Text delivery_small_print(const Delivery *d, Arena *arena);

/* With its memory, and its reference to the configuration. */
Delivery *delivery_free(Delivery *d);
DEFINE_CLEANUP(Delivery, delivery_free)
