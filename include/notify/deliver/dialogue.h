/* dialogue.h - hands one mail over in an SMTP session that stands: greeted, secured and logged in by libcurl.
 * By hand, because libcurl waits for the answer to the message's end, and for the one to QUIT, with the whole program
 * standing still.
 * Pure: bytes in, bytes out. `say` is what has to be sent next; `dialogue_hear` takes what came.
 * Owns:    nothing; what is said is in the arena.
 * Source:  RFC 5321, sections 3.3, 4.2 and 4.5.2 (a dot at the start of a line is doubled). */
#pragma once

#include "base/arena.h"
#include "base/buffer.h"
#include "deliver/smtp_reply.h"

typedef enum DialogueState {
        DIALOGUE_MAIL,
        DIALOGUE_RCPT,
        DIALOGUE_DATA,
        DIALOGUE_END, /* the message was said, the answer decides */
        DIALOGUE_ACCEPTED,
        DIALOGUE_REFUSED, /* see status and reply; the session must not be used any more */
        DIALOGUE_GARBAGE, /* what came is no SMTP */
} DialogueState;

enum {
        DIALOGUE_LINE_BYTES = 512,
        DIALOGUE_HEARD_BYTES_MAX = 64 * 1024
};

typedef struct Dialogue {
        DialogueState state;
        int steps;                    /* that were taken: DIALOGUE_END of them, and the message was to be said */
        Text says[DIALOGUE_ACCEPTED]; /* by state */
        Text say;
        int status; /* of the last reply; 0: none yet */
        size_t heard_bytes;
        bool is_line_whole;
        size_t line_kept;
        char line[DIALOGUE_LINE_BYTES]; /* the beginning of what is coming in, or of the last one */
        SmtpReply reply;
} Dialogue;

/* from, to: checked addresses. message: lines ended by CR LF. */
void dialogue_begin(Dialogue *d, Text from, Text to, Text message, Arena *arena);

/* False once the dialogue is over. */
bool dialogue_hear(Dialogue *d, Text bytes);

static inline bool dialogue_is_over(const Dialogue *d)
{
        return d->state >= DIALOGUE_ACCEPTED;
}

/* Returns the last reply, joined into one line. */
static inline Text dialogue_line(const Dialogue *d)
{
        return smtp_reply_text(&d->reply);
}
