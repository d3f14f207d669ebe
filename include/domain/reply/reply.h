/* reply.h - what a person means by the first words of an answer to one of our messages, in any language that we speak.
 * A contact that never was loses a customer, so SPOKE is said only where every word up to it is known, and what is in doubt
 * is a NOTE: "spoke to Eva", too, who may be a colleague. The words stand in daemon/domain/reply/reply_tbl.h.
 * Owns:    nothing; the note is part of the text.
 * Pure. */
#pragma once

#include "base/arena.h"
#include "text/phrase.h"

typedef enum ReplyKind {
        REPLY_NOTE, /* nothing that we know */
        REPLY_SPOKE,
        REPLY_VOICEMAIL,
        REPLY_NO_ANSWER,
        REPLY_NOT_MINE,
        REPLY_CLAIM, /* I take it */
        REPLY_UNDO,
        REPLY_SAID_MAX,
        /* Buttons only; a reply that closes a case has ReplyIntent.outcome. */
        REPLY_RECOVERED = REPLY_SAID_MAX,
        REPLY_PARTLY,
        REPLY_LOST,
        REPLY_KEPT, /* what was promised */
        REPLY_MARK_YES, /* these four: what the customer's message means */
        REPLY_MARK_NO,
        REPLY_DISMISS,
        REPLY_LEAVING,
        REPLY_KIND_MAX
} ReplyKind;

/* text: as mail_read() gives it. Its first line decides, or the one behind a greeting. *ret_note: all that says more than
 * the ready reply does, or absent. customer: their name, by which people speak of them; or absent. */
ReplyKind reply_read(Text text, Text customer, Arena *arena, Text *ret_note);

typedef struct ReplyIntent {
        ReplyKind kind;
        Text note;
        const char *outcome; /* the case is then to be closed as "recovered", "duplicate", ...; NULL: it is not */
} ReplyIntent;

/* Like reply_read(), and recognises a request to close the case. */
ReplyIntent reply_intent(Text text, Text customer, Arena *arena);

const char *reply_kind_text(ReplyKind kind); /* "spoke", "no-answer", ... */
bool reply_kind_parse(Text text, ReplyKind *ret);

/* What a person can send without a word of their own, as case.html has it: a PHRASE(). NULL: of a note. */
const char *reply_ready(ReplyKind kind);
