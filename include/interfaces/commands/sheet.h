/* sheet.h - what reports have in common: their reader, their period, and their page as a file that needs nothing else.
 * A report's template (Command.html) begins with <title> and ends before </main>. In it the result is `page`, and
 * `is_served` says that links work.
 * Owns:    nothing. */
#pragma once

#include "commands/parameter.h"
#include "report/reach.h"

/* A template between head.html and foot.html, with the header of nav.html. Unless root.is_served, the style is inline. */
void sheet_put_framed(Buffer *b, const char *view, const JsonValue *root, const Language *language);
/* In the answer's "language". brand: of brand_json(); NULL: no header. */
void sheet_put_html(Buffer *b, const char *view, Text answer, const JsonValue *brand);

typedef struct SheetReader {
        const Person *person; /* of the link, or of --for; NULL: an administrator */
        Leaders under;        /* they see only what is under these managers; none: all */
        const Zone *zone;
        Notation notation;
} SheetReader;

/* Operators and reports.readers see all, managers what is under them. False: the request has failed, they lead nobody. */
bool sheet_reader(Request *q, const Config *config, WallTime now, SheetReader *ret);
/* Which links to lists the query's figures get: none unless the page is served. False: the request has failed. */
bool sheet_reach(Request *q, Session *session, const FigureQuery *query, Reach *ret);
/* --from DAY and --until DAY, the last one; what is not given stays as it is. False: the request has failed. */
bool sheet_period(Request *q, OptionalInteger first, OptionalInteger last, const Zone *zone, WallTime *from, WallTime *until);

#define PAGE_MAIN "<main id=\"content\">" /* where the content of each page begins */
