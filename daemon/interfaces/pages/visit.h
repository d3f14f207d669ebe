/* visit.h - one request for a page, from its link or login to its response. Shared by the files that serve pages.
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
        bool is_of_team; /* it takes team links, and no others */
        bool is_long; /* see Request; a search or an export always is */
        int (*resolve)(Store *store, Link *link, Arena *arena); /* of query/links.h; NULL: the link names nothing */
        const char *name, *rows; /* for ?export and ?csv: the page's name and its main table; NULL: it has none */
        void (*get)(Visit *v);   /* NULL: visit_show() */
        void (*post)(Visit *v);  /* NULL: like GET */
        const char *path;        /* of its route */
} PageKind;

struct Visit {
        WebRequest *request;
        const PageKind *kind;
        const Backend *backend;
        Config *config;
        Link link;
        bool is_signed_in;    /* a personal link or the login is valid */
        bool is_verified; /* so is a team or customer link: what was posted may be shown again */
        WallTime restored_at; /* of the last restore. Forms that contain numbers send it back. */
        int64_t improvements_owned; /* by the reader, for the navigation bar */
        bool has_own_cases, has_cases; /* likewise: their lists are not empty */
        Leaders teams; /* of the reader's Principal: only a session knows the absences */
        const Language *language;
        Request q;
        PageData work;      /* see visit_run() */
        Request actions[2]; /* what one Save records, such as a contact and a commitment */
        size_t action_count, done;
        Text form; /* which of the case page's forms was posted */
        Buffer errors; /* elements of a JSON array: {"field", "text"} */
        Text refused;  /* why an action was refused */
        struct ListDownload *download;
        const char *headers[6]; /* of the response, beyond the usual ones: names and values in turn */
        size_t header_count;
};

/* visit.c */
void visit_notice(Visit *v, unsigned status, const char *what); /* responds with this section of link.html */
void visit_notice_with(Visit *v, unsigned status, const char *what, Text page); /* page: a JSON object */
void visit_answer_public(Visit *v, unsigned status, const char *view, Text page); /* without navigation */
void visit_typed_write(const Visit *v, JsonWriter *w, Text html); /* the posted texts that this page lacks */
void visit_request_init(Visit *v, Request *q, void (*answered)(Request *q));
Principal visit_principal(const Visit *v);
void visit_command_run(const Visit *v, Request *q); /* as the link's person */
/* where: request_query or request_update. */
void visit_run(Visit *v, void (*where)(Request *q, RequestRun run), PageData work, void (*answered)(Request *q));
void visit_show(Visit *v);
void visit_render(Request *q); /* responds with the page for this result, or with its error */
void visit_redirect(Visit *v, Text location);
void visit_forward(Visit *v, Text location); /* the same, but a form is sent there too */
void visit_header_add(Visit *v, const char *name, const char *value);
Text visit_parameter(const Visit *v, const char *name);                      /* of the URL; absent: not given */
const char *const *visit_download_headers(Visit *v, const char *name); /* for NAME-DATE.csv */

/* entry.c */
void staff_page_serve(Visit *v);
void start_page_serve(Visit *v);

/* login.c */
typedef struct Login {
        const Person *person; /* NULL: nobody is signed in */
        bool is_other;        /* the browser is known to be somebody else's than the link's holder */
} Login;
Login login_read(const Visit *v, const Person *holder);
Text login_address(const Visit *v); /* according to the proxy's header */
bool login_is_same_origin(const Visit *v);
Text login_offer(Visit *v, Text to);               /* the address of a login that leads back to this page */
Text login_return(const Visit *v);                 /* that page, from the URL; absent: none */
void login_begin(Visit *v, const Person *person); /* responds */
void login_end(Visit *v);

/* forms.c */
void visit_error(Visit *v, const char *field, const char *phrase);
Text form_field(Visit *v, const char *field,
                const char *missing); /* missing: the error if it is empty; NULL: optional */
Text form_lines(const Visit *v, const char *field); /* trimmed, and without the carriage returns of a browser */
void case_form_post(Visit *v);
void list_form_post(Visit *v);
void list_return(Visit *v, const char *field, const char *anchor); /* redirects to the entry that the field numbers */
void rating_form_post(Visit *v);

/* review_form.c */
void review_form_post(Visit *v);
void own_form_post(Visit *v);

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
