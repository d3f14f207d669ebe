/* session.h - a login at an IMAP server: one command after the other, each waits for its answer.
 * Why:     libcurl resolves, connects, starts TLS and logs in (CURLOPT_CONNECT_ONLY), as for SMTP. The commands are our
 *          own: its FETCH marks a mail as read before anybody has it, and what one asks for otherwise comes without the
 *          mail.
 * Owns:    the connection; not the descriptor that ends every wait once it is readable.
 * Errors:  false, and session->words say why; the connection is closed then.
 * Called:  from a thread that may wait. */
#pragma once

#include <curl/curl.h>
#include <stdatomic.h>

#include "base/notice.h"
#include "config/config.h"
#include "mail/imap.h"

enum {
        MAIL_WORDS_BYTES = 320, /* more than sink_log() gives */
};

typedef enum MailFault {
        MAIL_FAULT_NONE,
        MAIL_FAULT_UNREACHABLE, /* also: lost, or it does not speak as it should */
        MAIL_FAULT_LOGIN,
        MAIL_FAULT_REFUSED, /* it does not do what it is asked for */
        MAIL_FAULT_MAX,
} MailFault;

NoticeId mail_fault_notice(MailFault fault);

typedef struct ImapSession {
        int stop;
        atomic_bool is_cancelled; /* like stop, for HTTP requests */
        CURLM *multi;
        CURL *easy; /* NULL: not connected */
        int socket;
        unsigned commands; /* since it is connected: the tags */
        MailFault fault;
        char words[MAIL_WORDS_BYTES]; /* of the last fault */
        char line[MAIL_WORDS_BYTES];  /* the last of the server while it logs in */
        size_t line_len;
} ImapSession;

typedef struct ImapAnswer {
        Text lines; /* for imap_next(); in the arena that was given */
        bool is_ok;
        Text why; /* what the server says to it: "[READ-ONLY] Select completed" */
} ImapAnswer;

bool session_connect(ImapSession *s, const Config *config) MUST_CHECK;
void session_close(ImapSession *s);

/* Is true also where the server says no. */
bool session_ask(ImapSession *s, Arena *arena, ImapAnswer *ret, const char *format, ...) PRINTF_LIKE(4, 5) MUST_CHECK;

/* Keeps the fault and its words, and returns false. */
bool session_fail(ImapSession *s, MailFault fault, Text words);
