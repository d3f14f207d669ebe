/* message_reply.h - a person answers one of our messages, by mail or in a chat: which case it is about, whether it is still
 * theirs, what they mean, the act that follows, and words for them.
 * Owns:    nothing: a reply is its door's, in the arena, and is busy until done() is called.
 * Called:  from the loop thread only. */
#pragma once

#include "commands/request.h"
#include "reply/reply_question.h"

typedef struct MessageReply MessageReply;
struct MessageReply {
        const Backend *backend;
        Arena *arena;
        Text door;
        const Config *config; /* which the caller keeps alive */
        const Person *person; /* of its roster */
        Text address;   /* or the button's value, in which the case is signed for this person */
        Text key;       /* what comes again with the same key is one act */
        ReplyKind kind; /* a choice; REPLY_NOTE: it follows from the words */
        Text event;     /* the promise or the act that the choice is about; absent: whichever there is */
        Text words;
        WallTime sent_at; /* when the mail server or chat service received it; unset: now */
        void (*done)(MessageReply *r);
        void *userdata;

        /* what came of it */
        bool is_put_off;     /* it could not be kept now, and has to come again */
        int64_t case_number; /* 0: it answers none of our messages to them */
        const char *said;    /* for the person, in their language; a second line is advice, in place of the offer to undo */
        bool is_refused;     /* nothing was recorded, and that says why */
        const ReplyKind *choices; /* answers to the question in said, up to REPLY_NOTE; NULL: it asks none */

        bool asks_when;           /* said asks for the time of the call */

        Text customer;
        CaseId case_id;
        int64_t sequence;         /* of the case, when the notification was decided */
        WallTime asked_at;        /* the customer's response */
        WallTime late_contact_at; /* the recorded contact, if it has missed the deadline */
        WallTime called_at;       /* as the words state it; unset: they do not */
        CaseState state;     /* of the case, before the reply */
        bool is_lost;        /* likewise */
        bool has_commitment; /* likewise */
        bool awaits_answer;  /* likewise: the customer has written */
        const char *outcome; /* to close the case with; NULL: none */
        const Person *assignee; /* whom the reply names as the new owner; NULL: nobody */
        ReplyQuestion question; /* what the notification has asked */
        bool asks_commitment;   /* It also, or only, asks about an open commitment. */
        int32_t commitment;     /* Its number; 0 if the notification does not say which. */
        bool has_said_no;       /* to the question whether the customer was reached */
        bool may_assign;
        bool may_take_over; /* the case was escalated to this person, so "I take it" assigns it to them */
        const char *refusal;
        bool is_theirs;
        Leaders teams; /* as in the person's Principal */
        bool has_address_changed; /* since the message was sent, which has ended its buttons and reply address */
        bool is_former_owner; /* or a former substitute or assignee, and the case is not theirs in any other role */
        bool is_report;       /* the reply was taken as a former owner's report of a call */
        Request q;
};

/* "spoke", "kept-5": what stands before the "+" of a button. False: no choice of ours. */
bool message_reply_choose(MessageReply *r, Text pressed);
/* Which case it is about, and no more. */
void message_reply_find(MessageReply *r);
/* What to tell somebody whose message is from before a restore: a title, a line feed and a sentence. */
const char *message_reply_outdated(const MessageReply *r);
/* After that: what they say becomes an act. */
void message_reply_act(MessageReply *r);
/* The case with which to queue the receipt. 0 for a former owner's report, so that it shows nothing of the case as it is now. */
int64_t message_reply_receipt_case(const MessageReply *r);
