/* page_view.h - a request's reader, with their time zone and language; and what both commands and pages show to them.
 * Errors:  those of the store.
 * Called:  where the database is. */
#pragma once

#include "deliver/link.h"
#include "commands/request.h"

typedef struct PageView {
        Request *q;
        Session *session;
        const Config *config;
        const Person *reader; /* NULL: the administrator or a token */
        Reader eyes;
        Principal principal;
        WallTime now;
        Link link;  /* that opened the page; links on the page expire with it */
        Text query; /* of the page's URL */
} PageView;

PageView page_view(Request *q, Session *session, WallTime now); /* for q->principal */
Text page_name(const PageView *p, Text id);                 /* of a person or group */

/* row 0: the case's latest response. Where there is none, all fields are unknown. */
int page_response_load(const PageView *p, const Case *c, int64_t row, Arena *arena, Response *ret) MUST_CHECK;
int clock_write(Request *q, Session *session, int64_t number, const Language *language, size_t max, WallTime now) MUST_CHECK;
void absences_write(Request *q, Session *session, Text person, const Language *language, WallTime now); /* absent: of all */
