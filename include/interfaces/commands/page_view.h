/* page_view.h - describes the user who made a request, with their time zone and language, and loads data that both
 * commands and pages show.
 * Errors:  negative errno from the store.
 * Called:  on a thread that has a database connection.
 * Sources: page_view.c, people.c. */
#pragma once

#include "deliver/link.h"
#include "commands/request.h"

typedef struct PageView {
        Request *q;
        Session *session;
        const Config *config;
        const Person *reader; /* The user; NULL for the administrator or a token. */
        /* The time zone and language in which the output is written. */
        Reader eyes;
        Principal principal;
        WallTime now;
        Link link;  /* The signed link that opened the page. Links on the page expire at the same time. */
        Text query; /* The query string of the page's URL. */
} PageView;

PageView page_view(Request *q, Session *session, WallTime now); /* Returns the view for q->principal. */
Text page_name(const PageView *p, Text id);                 /* Returns the display name of a person or group. */

/* Loads the case's response with this row number, or its latest response if `row` is 0. If there is no such
 * response, the call succeeds and all fields are unknown. */
int page_response_load(const PageView *p, const Case *c, int64_t row, Arena *arena, Response *ret) MUST_CHECK;
/* Writes a JSON object that shows how the case's working time was counted, in at most `max` spans. */
int clock_write(Request *q, Session *session, int64_t number, const Language *language, size_t max, WallTime now) MUST_CHECK;
/* Writes a JSON array of the person's current and future absences, or everybody's if `person` is absent. */
void absences_write(Request *q, Session *session, Text person, const Language *language, WallTime now);
