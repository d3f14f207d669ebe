/* reply.h - the result of one HTTP request or SMTP transaction, before it is classified (answer.h). */
#pragma once

#include "base/instant.h"

typedef enum Fault {
        FAULT_NONE,
        FAULT_URL,     /* the URL is malformed, or its scheme is not allowed */
        FAULT_PRIVATE, /* the host has a private IP address, which Reply.reason gives */
        FAULT_NAME,    /* the host name could not be resolved */
        FAULT_CONNECT,
        FAULT_PROXY, /* the proxy failed or refused; Reply.status is its status, if it responded */
        FAULT_TLS,
        FAULT_NO_TLS, /* the mail server does not offer STARTTLS */
        FAULT_LOGIN,  /* the mail server refused the credentials */
        FAULT_TOKEN,  /* no OAuth token could be obtained */
        FAULT_TIMEOUT,
        FAULT_LOST,    /* the connection closed before a response arrived */
        FAULT_GARBAGE, /* the response is not HTTP or SMTP */
        FAULT_OTHER,
        FAULT_MAX,
} Fault;

typedef struct Reply {
        Fault fault;
        int status;           /* HTTP status or last SMTP reply code; 0: none */
        bool was_greeted;     /* the connection was established, including TLS and the SMTP login */
        bool was_logged_in;   /* SMTP: the server accepted AUTH */
        bool was_sent;        /* the whole request went out: after a fault, it was possibly delivered */
        bool was_repeated;    /* resent on a new connection because a reused one closed without a response */
        bool is_of_sender;    /* SMTP: this is the reply to MAIL FROM */
        bool is_of_recipient; /* SMTP: this is the reply to RCPT TO, or a fault occurred at or after that command */
        bool is_of_content;   /* SMTP: this is the reply to the end of the message's data */
        Text body;            /* HTTP: may be truncated */
        Text line;            /* SMTP: the last reply, joined into one line */
        Text retry_after;     /* HTTP: the header's value */
        Text reason;          /* a description of the fault */
        Span took;
} Reply;
