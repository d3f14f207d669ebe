/* visit.h - one request for a page, from its signed link to its response. Shared by the files that serve pages.
 * Owns:    a Visit lives in the request's arena and holds a reference to the configuration until it is answered.
 * Called:  from the loop thread only. */
#pragma once

#include "commands/command.h"
#include "page_parts.h"
#include "web/web.h"

typedef struct Visit Visit;
typedef int (*PageData)(const PageView *p);

typedef struct PageKind {
        PageData data;       /* produces the data ... */
        const char *view;    /* ... for this template */
        const char *section; /* its entry in the navigation bar; NULL: none */
        bool is_of_case;
        bool is_long; /* see Request; a search or an export always is */
        int (*resolve)(Store *store, Link *link, Arena *arena); /* of query/links.h; NULL: the link names nothing */
        const char *name, *rows; /* for ?export and ?csv: the page's name and its main table; NULL: it has none */
        void (*get)(Visit *v);   /* NULL: visit_show() */
        void (*post)(Visit *v);  /* NULL: like GET */
} PageKind;

struct Visit {
        WebRequest *request;
        const PageKind *kind;
        const Backend *backend;
        Config *config;
        Link link;
        bool is_signed_in;    /* the link is valid */
        WallTime restored_at; /* of the last restore. Forms that contain numbers send it back. */
        int64_t improvements_owned; /* by the reader, for the navigation bar */
        bool has_own_cases, has_cases; /* likewise: their lists are not empty */
        const Language *language;
        Request q;
        PageData work;      /* see visit_run() */
        Request actions[2]; /* what one Save records, such as a contact and a commitment */
        size_t action_count, done;
        Text form; /* which of the case page's forms was posted */
        Buffer errors; /* elements of a JSON array: {"field", "text"} */
        Text refused;  /* why an action was refused */
        struct ListDownload *download;
};

/* visit.c */
void visit_notice(Visit *v, unsigned status, const char *what); /* responds with this section of link.html */
void visit_answer_public(Visit *v, unsigned status, const char *view, Text page); /* without navigation */
void visit_request_init(Visit *v, Request *q, void (*answered)(Request *q));
void visit_command_run(const Visit *v, Request *q); /* as the link's person */
/* where: request_query or request_update. */
void visit_run(Visit *v, void (*where)(Request *q, RequestRun run), PageData work, void (*answered)(Request *q));
void visit_show(Visit *v);
void visit_render(Request *q); /* responds with the page for this result, or with its error */
void visit_redirect(Visit *v, Text location);
Text visit_parameter(const Visit *v, const char *name);                      /* of the URL; absent: not given */
const char *const *visit_download_headers(const Visit *v, const char *name); /* for NAME-DATE.csv */

/* forms.c */
void visit_error(Visit *v, const char *field, const char *phrase);
Text form_field(Visit *v, const char *field,
                const char *missing); /* missing: the error if it is empty; NULL: optional */
Text form_lines(const Visit *v, const char *field); /* trimmed, and without the carriage returns of a browser */
void case_form_post(Visit *v);
void thanks_form_post(Visit *v);
void rating_form_post(Visit *v);

/* absence_page.c */
int absence_page(const PageView *p) MUST_CHECK;
void absence_form_post(Visit *v);

/* new_case_page.c */
int new_case_page(const PageView *p) MUST_CHECK;
void new_case_form_post(Visit *v);

/* customer_page.c */
void customer_page_serve(Visit *v);

/* improvement_form.c */
void improvement_form_post(Visit *v);

/* download.c */
void list_get(Visit *v);

/* bulk_form.c */
void list_post(Visit *v);
int bulk_result_write(const PageView *p) MUST_CHECK; /* from the URL that list_post() redirects to */
