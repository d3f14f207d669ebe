/* visit.h - handles one HTTP request for a page (a Visit), from checking its link or login to sending the response.
 * Owns:    a Visit lives in the request's arena and holds a reference to the configuration until the response is
 *          sent.
 * Called:  from the loop thread only. */
#pragma once

#include "commands/command.h"
#include "page_parts.h"
#include "web/web.h"

typedef struct Visit Visit;
typedef int (*PageData)(const PageView *p);

typedef struct PageKind {
        PageData data;       /* Produces the page's JSON data. */
        const char *view;    /* The template that renders the data. */
        const char *section; /* The page's entry in the navigation bar, or NULL. */
        bool is_of_case;
        bool is_of_team; /* The page accepts only team links. */
        bool is_long; /* Sets Request.is_long. A search or an export counts as long on any page. */
        /* Looks up the case, list or digest that a link refers to (see query/links.h). It is NULL if the page's
         * links refer to none. */
        int (*resolve)(Store *store, Link *link, Arena *arena);
        /* The page's name for ?export, and its main table for ?csv. Each is NULL if the page does not offer that
         * download. */
        const char *name, *rows;
        void (*get)(Visit *v);   /* Handles GET; NULL selects visit_show(). */
        void (*post)(Visit *v);  /* Handles POST; if NULL, a POST is handled like a GET. */
        const char *path;        /* The URL path of the page's route. */
} PageKind;

struct Visit {
        WebRequest *request;
        const PageKind *kind;
        const Backend *backend;
        Config *config;
        Link link;
        bool is_signed_in;    /* The personal link or the login is valid. */
        bool has_link_ended;  /* The personal link was issued before its holder's email address changed. */
        bool is_verified; /* The login or a link of any kind is valid, so posted text may be shown again. */
        /* The time of the last database restore. Forms send it back, so that those opened before a restore are
         * detected. */
        WallTime restored_at;
        int64_t improvements_owned; /* The number of improvements that the user owns, for the navigation bar. */
        bool has_own_cases, has_cases; /* For the navigation bar: whether the user has cases of their own, and can list any case. */
        Leaders teams; /* The user's Principal.teams, kept here because it depends on absences, which need a database session. */
        const Language *language;
        Request q;
        PageData work;      /* The function that visit_run_on_database_thread() runs. */
        Request actions[2]; /* The actions that one submitted form records, such as a contact and a commitment. */
        size_t action_count, done;
        Text form; /* The name of the case page's form that was posted. */
        Buffer errors; /* The field errors, as elements of a JSON array: {"field", "text"}. */
        Text refused;  /* The reason why an action was refused, or absent. */
        const char *unsaved_action; /* The command that a former owner's report only describes, such as "close", or NULL. */
        struct ListDownload *download;
        const char *headers[6]; /* Additional response headers, as alternating names and values. */
        size_t header_count;
};

/* Defined in visit.c: */
void visit_notice(Visit *v, unsigned status, const char *what); /* Responds with the section `what` of link.html. */
/* Responds like visit_notice(), and passes the JSON object `page` to the template. */
void visit_notice_with_data(Visit *v, unsigned status, const char *what, Text page);
/* Responds with a page that has no navigation bar. */
void visit_respond_public(Visit *v, unsigned status, const char *view, Text page);
/* Writes the member "typed": the posted free-text values that do not appear in `html`. */
void visit_unsaved_text_write(const Visit *v, JsonWriter *w, Text html);
void visit_request_init(Visit *v, Request *q, void (*answered)(Request *q));
Principal visit_principal(const Visit *v);
void visit_command_run(const Visit *v, Request *q); /* Runs the request's command with the rights of the visiting user. */
/* Runs `work` with the user's PageView on a database thread, and then calls `answered`. `where` selects the thread:
 * request_query or request_update. */
void visit_run_on_database_thread(Visit *v, void (*where)(Request *q, RequestRun run), PageData work, void (*answered)(Request *q));
/* Loads the page's data and responds with the rendered page. */
void visit_show(Visit *v);
void visit_render(Request *q); /* Responds with the page rendered from the request's result, or with its error. */
void visit_redirect(Visit *v, Text location);
/* Redirects like visit_redirect(), but makes the browser repeat a POST at the new location (HTTP 307). */
void visit_redirect_keeping_method(Visit *v, Text location);
void visit_header_add(Visit *v, const char *name, const char *value);
/* Returns a query parameter of the URL, or absent if it is not given. */
Text visit_parameter(const Visit *v, const char *name);
/* Returns the response headers for a download named NAME-DATE.csv. */
const char *const *visit_csv_download_headers(Visit *v, const char *name);

/* Defined in entry.c: */
void staff_page_serve(Visit *v);
void start_page_serve(Visit *v);

/* Defined in login.c: */
typedef struct Login {
        const Person *person; /* The person who is signed in, or NULL. */
        bool is_other;        /* The cookie or the proxy's header identifies somebody other than the link's holder. */
} Login;
Login login_read(const Visit *v, const Person *holder);
Text login_header_email(const Visit *v); /* Returns the email address in the proxy's single sign-on header. */
bool visit_is_same_origin(const Visit *v);
/* Returns the URL of a login that leads back to the page `to`, and also stores `to` in a cookie. */
Text login_url_and_return_cookie_make(Visit *v, Text to);
/* Returns the page to go to after the login, from ?return=, or absent if it is missing or invalid. */
Text login_return_url(const Visit *v);
void login_set_cookie_and_redirect(Visit *v, const Person *person); /* Sets the login cookie and responds with a redirect. */
void login_end(Visit *v);

/* Defined in forms.c: */

/* Adds a validation error for a form field. It does not send a response. */
void visit_field_error_add(Visit *v, const char *field, const char *phrase);
/* Returns a posted field, trimmed, or absent if it is empty. Adds an error if the field is too long, or if it is
 * empty and `missing`, the text of that error, is not NULL. */
Text form_field_read_and_validate(Visit *v, const char *field, const char *missing);
Text form_lines(const Visit *v, const char *field); /* Returns a posted multi-line field, trimmed and without carriage returns. */
void case_form_post(Visit *v);
void list_form_post(Visit *v);
/* Redirects back to a grouped notification's page, to the entry whose number is in the posted `field`. */
void grouped_page_redirect_to_entry(Visit *v, const char *field, const char *anchor);
void rating_form_post(Visit *v);

/* Defined in review_form.c: */
void review_form_post(Visit *v);
/* Handles a form on "My work": opens a review's case, or records an absence. */
void own_form_post(Visit *v);

/* Defined in team_outcomes.c: */
void outcome_check_form_post(Visit *v);

/* Defined in absence_page.c: */
int absence_page(const PageView *p) MUST_CHECK;
void absence_form_post(Visit *v);

/* Defined in new_case_page.c: */
int new_case_page(const PageView *p) MUST_CHECK;
void new_case_form_post(Visit *v);

/* Defined in customer_page.c: */
void customer_page_serve(Visit *v);

/* Defined in improvement_form.c: */
void improvement_form_post(Visit *v);

/* Defined in download.c: */

/* Serves a list of cases or comments as a page, or with ?export as CSV. */
void list_get(Visit *v);

/* Defined in bulk_form.c: */

/* Handles the case list's form, which reassigns the selected cases. */
void list_post(Visit *v);
/* Adds the result of a reassignment, which it reads from the URL that list_post() has redirected to. */
int bulk_result_write(const PageView *p) MUST_CHECK;
