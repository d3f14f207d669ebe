/* message.h - a mail that came in, as its reader needs it: who wrote what now, in answer to which mail.
 * Owns:    nothing; texts are in the arena or part of the bytes, valid UTF-8 without control characters but line feeds.
 * Limits:  the first MAIL_BYTES_MAX bytes are looked at; headers, parts, their depth and addresses are bounded.
 * Errors:  none: of a mail that is broken it gives what there is.
 * Trust:   none of it is proven. Anybody can write any From; what a mail may do follows from the address it was sent to.
 * Source:  RFC 5322 (headers), 2045 to 2047 (parts, words), 3676 (flowed), 3834 (automatic answers), 3464 (reports),
 *          8098 (read receipts), 5965 (spam reports), 5321 4.4 (Received). */
#pragma once

#include "base/arena.h"
#include "case/delivery.h"

enum {
        MAIL_BYTES_MAX = 1 << 20,
        MAIL_TEXT_BYTES_MAX = 1 << 16 /* nobody writes more; line by line, a megabyte would hold the loop up for a second */
};

typedef struct MailMessage {
        Text from;      /* the address alone, in lower case; absent: none or several */
        const Text *to; /* every address in To, Cc, Delivered-To, X-Original-To and Envelope-To, in lower case */
        size_t to_count;
        Text subject, message_id, in_reply_to; /* ids without <>; in_reply_to: the last of References, if it is absent */
        WallTime received_at; /* by the last mail server, which adds the first Received header; unset: there is none */
        bool is_automatic; /* nobody sat there: out of office, newsletters, our own mails, most reports; never answer it */
        bool may_be_personal; /* of such a mail: it has only one sign of that, which a person's mail can have too */
        bool has_attachment; /* or a picture */
        bool has_unreadable_part; /* an encrypted part or winmail.dat, which may hold the text */
        bool was_opened;   /* it is the read receipt of a mail that was shown to its reader */
        bool is_report;    /* of a mail that did not arrive, or not yet; it has no text */
        bool has_failed;         /* the report is final, not a delay warning */
        bool is_spam_report;     /* instead: the recipient has marked the returned mail as spam */
        Blame blame;             /* for the failure */
        Text failed_reply_to;    /* Reply-To of the returned mail, if it is quoted */
        Text failed_recipient, status; /* "ana@example.com", "5.1.1": of the first for whom it is final; absent: for none */
        Text failed_id;                /* Message-ID of the mail that came back, if it is quoted */
        Text text; /* what the person wrote now, without quoted text and signature; absent: nothing */
        Text whole_text; /* with them */
} MailMessage;

void mail_read(Text bytes, Arena *arena, MailMessage *ret);
