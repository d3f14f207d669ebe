#include "web/pages.h"

#include <sysexits.h>

#include "base/clock.h"
#include "deliver/link.h"
#include "desk/digest.h"
#include "desk/page.h"
#include "desk/sheet.h"
#include "desk/view.h"
#include "templates.h"
#include "web/api.h"
#include "web/buttons.h"

#define HTML "text/html; charset=utf-8"

enum {
        ACTS_MAX = 2, /* of one form: reached, and something promised */
        WORDS_MAX = 20
};

typedef struct PageKind {
        AskRun run;       /* gives what is shown ... */
        const char *view; /* ... and how */
        bool is_of_case;
        const char *rows; /* the list that is its table for a spreadsheet; NULL: it has none */
} PageKind;

/* One request, from its link to its answer. */
typedef struct Visit {
        WebRequest *request;
        const PageKind *kind;
        const Desk *desk;
        Config *config; /* a reference */
        Link link;
        const Language *language; /* the reader's */
        Ask ask;
        Text words[ACTS_MAX][WORDS_MAX]; /* what is still to be done */
        size_t word_counts[ACTS_MAX], act_count, done;
        Buffer errors; /* elements of a JSON array: {"field", "text"} */
        Text refused;  /* why the desk did not do it */
} Visit;

/* ---- answering --------------------------------------------------------------------------------------------------- */

/* Nothing is fetched from anywhere, nothing runs, nobody frames it, and where it leads to does not hear of the link. */
static const char *const HEADERS[] = {
        "Content-Security-Policy",
        "default-src 'none'; style-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'",
        "X-Frame-Options", /* the same, for browsers before 2016 and for scanners */
        "DENY",
        "Referrer-Policy",
        "no-referrer",
        "X-Robots-Tag",
        "noindex, nofollow",
        "Permissions-Policy",
        "interest-cohort=()",
        NULL,
};

static void visit_end(Visit *v, unsigned status, const char *type, Text body, const char *const *headers)
{
        WebRequest *request = v->request;
        v->config = config_unref(v->config);
        web_answer(request, status, type, body, headers);
}

static void page_answer(Visit *v, unsigned status, const char *view, Text document)
{
        const JsonValue *root;
        Buffer b = buffer_in(v->request->arena);
        must(json_read_in(v->request->arena, document, &root) == JSON_FAULT_NONE);
        view_put_html(&b, view, root, v->language);
        visit_end(v, status, HTML, buffer_text(&b), HEADERS);
}

#define PAGE(name) PAGE_HEAD_HTML PAGE_##name##_HTML PAGE_FOOT_HTML

static void language_write(const Visit *v, JsonWriter *w)
{
        json_members(w, J_WORD("language", language_tag(v->language)),
                     J_BOOL("is_from_right", language_is_from_right(v->language)), J_BOOL("is_served", true),
                     J_WORD("root", v->request->path.len > 0 ? "../" : ""));
}

static void link_answer(Visit *v, unsigned status, const char *what)
{
        Buffer b = buffer_in(v->request->arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        language_write(v, &w);
        json_field_bool(&w, what, true);
        json_close(&w, '}');
        page_answer(v, status, PAGE(LINK), buffer_text(&b));
}

static void away_answer(Visit *v, unsigned status, Text words)
{
        visit_end(v, status, WEB_PLAIN, words, HEADERS);
}

/* Back to the page, which shows what is true now: reloading it sends nothing again. */
static void see_other(Visit *v, Text where)
{
        const char *headers[COUNT_OF(HEADERS) + 2] = { "Location", arena_text(v->request->arena, where).data };
        for (size_t i = 0; i < COUNT_OF(HEADERS); i++)
                headers[i + 2] = HEADERS[i];
        visit_end(v, 303, WEB_PLAIN, TEXT(""), headers);
}

/* ---- looking ----------------------------------------------------------------------------------------------------- */

static const char *const FIELDS[] = { "result",     "spoke-note",  "promise",   "due",  "when",     "help-note",
                                      "close-note", "reopen-note", "cause",     "to",   "sequence", "amount",
                                      "reference",  "credit",      "may-quote", "from", "until",    "minutes" };

/* What they have typed stays, where something is missing; and the form stays the same one, so that what of it was done is
 * not done twice. */
static void given_write(const Visit *v, JsonWriter *w)
{
        json_field_open(w, "given", '{');
        for (size_t i = 0; i < COUNT_OF(FIELDS) && v->request->is_post; i++)
                json_field_text(w, FIELDS[i], web_field(v->request, FIELDS[i]));
        json_close(w, '}');
}

static Text digits_of(Arena *arena, Text phone)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < phone.len && !(phone.data[i] >= 'a' && phone.data[i] <= 'z'); i++)
                if ((phone.data[i] >= '0' && phone.data[i] <= '9') || (phone.data[i] == '+' && b.len == 0))
                        buffer_put_char(&b, phone.data[i]);
        return buffer_text(&b);
}

static Text query_value(const WebRequest *r, const char *name)
{
        Text rest = r->query, key, value;
        while (web_pair(r->arena, &rest, &key, &value))
                if (text_is(key, name))
                        return value.data ? value : TEXT("");
        return TEXT_NONE;
}

static void file_answer(Visit *v, const JsonValue *page)
{
        Buffer b = buffer_in(v->request->arena);
        sheet_put_csv(&b, json_get(page, text_from(v->kind->rows)));
        visit_end(v, 200, "text/csv; charset=utf-8", buffer_text(&b), HEADERS);
}

static void on_page(Ask *q)
{
        Visit *v = q->userdata;
        const JsonValue *page = NULL;
        Buffer b = buffer_in(q->arena);
        JsonWriter w = json_writer(&b);
        if (q->exit) {
                if (q->exit == EX_NOINPUT)
                        link_answer(v, 404, "is_wrong");
                else if (q->exit == EX_USAGE)
                        away_answer(v, 400, q->reason);
                else
                        away_answer(v, 503,
                                    TEXT("This page is not to be had just now. Please try again in a minute.\n"));
                return;
        }
        must(json_read_in(q->arena, buffer_text(&q->data), &page) == JSON_FAULT_NONE);
        if (v->kind->rows && query_value(v->request, "csv").data) {
                file_answer(v, page);
                return;
        }
        Text phone = json_text(json_get(page, TEXT("phone"))), email = json_text(json_get(page, TEXT("email")));
        json_open(&w, '{');
        language_write(v, &w);
        json_members(&w, J_RAW("page", buffer_text(&q->data)), J_TEXT("refused", v->refused),
                     J_TEXT("own_token", v->request->path), J_TEXT("tel", digits_of(q->arena, phone)),
                     J_TEXT("mailto", text_is_word(email, "@.-_+") ? email : TEXT_NONE));
        given_write(v, &w);
        json_field_open(&w, "errors", '[');
        buffer_put(&b, buffer_text(&v->errors));
        json_close(&w, ']');
        json_close(&w, '}');
        page_answer(v, v->errors.len > 0 ? 422 : v->refused.data ? 409 : 200, v->kind->view, buffer_text(&b));
}

static void ask_start(Visit *v, void (*answered)(Ask *q))
{
        ask_init(&v->ask, v->desk, v->request->arena);
        v->ask.door = TEXT("page");
        v->ask.caller = v->link.person;
        v->ask.answered = answered;
        v->ask.userdata = v;
}

static void page_look(Visit *v, void (*answered)(Ask *q))
{
        ask_start(v, answered);
        v->ask.operands[0] = v->kind->is_of_case
                                     ? arena_textf(v->request->arena, "%lld", (long long)v->link.case_number)
                                     : v->request->query;
        v->ask.operands[1] = arena_textf(v->request->arena, "%d", (int)v->link.sequence);
        v->ask.operands[2] = arena_textf(v->request->arena, "%lld", (long long)v->link.until.us);
        v->ask.operand_count = 3;
        ask_look(&v->ask, v->kind->run);
}

static void page_show(Visit *v)
{
        page_look(v, on_page);
}

/* ---- acting ------------------------------------------------------------------------------------------------------ */

static void error_add(Visit *v, const char *field, const char *text)
{
        JsonWriter w = json_writer(&v->errors);
        w.needs_comma = v->errors.len > 0;
        json_object(&w, J_WORD("field", field), J_WORD("text", text));
}

static void word_add(Visit *v, Text word)
{
        size_t act = v->act_count - 1;
        must(v->word_counts[act] < WORDS_MAX);
        v->words[act][v->word_counts[act]++] = word;
}

static void option_add(Visit *v, const char *name, Text value)
{
        if (text_trim(value).len == 0)
                return;
        word_add(v, text_from(name));
        word_add(v, text_cut(text_trim(value), ASK_TEXT_BYTES_MAX)); /* a promise may be recorded before it */
}

/* The same form sent twice is one act. */
static void act_add(Visit *v, const char *verb)
{
        Arena *arena = v->request->arena;
        v->act_count++;
        word_add(v, text_from(verb));
        word_add(v, arena_textf(arena, "%lld", (long long)v->link.case_number));
        option_add(v, "--by", v->link.person);
        option_add(v, "--key",
                   arena_textf(arena, "page %lld " TEXT_F " " TEXT_F " " TEXT_F " %s", (long long)v->link.case_number,
                               TEXT_ARG(v->link.person), TEXT_ARG(web_field(v->request, "sequence")),
                               TEXT_ARG(web_field(v->request, "result")), verb));
}

/* Of a promise for today, told in the evening, there is little left. */
static const char *day_end(const Visit *v, Text due)
{
        WallTime now = clock_wall();
        const Person *person = roster_person(&v->config->roster, v->link.person, now);
        Civil today = zone_local(person ? person->zone : &ZONE_UTC, now);
        Text date = arena_textf(v->request->arena, "%04d-%02d-%02d", today.year, today.month, today.day);
        return text_equal(due, date) && today.hour >= 16 ? "23:59" : "17:00";
}

/* First of all: if it cannot be done, nothing is, and the form is there still with all that was typed. */
static void take_promise(Visit *v)
{
        Text promise = text_trim(web_field(v->request, "promise")), due = text_trim(web_field(v->request, "due"));
        if (promise.len == 0 && due.len == 0)
                return;
        if (promise.len == 0)
                error_add(v, "promise", PHRASE("Say what you promised"));
        if (due.len == 0)
                error_add(v, "due", PHRASE("Say by when you promised it"));
        act_add(v, "commit");
        option_add(v, "--what", promise);
        option_add(v, "--due", arena_textf(v->request->arena, TEXT_F " %s", TEXT_ARG(due), day_end(v, due)));
}

static void take_spoke(Visit *v)
{
        take_promise(v);
        act_add(v, "contact");
        option_add(v, "--result", TEXT("spoke"));
        option_add(v, "--note", web_field(v->request, "spoke-note"));
        option_add(v, "--minutes", web_field(v->request, "minutes"));
}

static void take_attempt(Visit *v)
{
        act_add(v, "attempt");
        option_add(v, "--result", web_field(v->request, "result"));
}

static void take_later(Visit *v)
{
        Text when = text_trim(web_field(v->request, "when"));
        if (when.len == 0)
                error_add(v, "when", PHRASE("Say when you call"));
        act_add(v, "plan");
        option_add(v, "--at", when);
}

static void note_take(Visit *v, const char *field, bool is_needed)
{
        Text note = text_trim(web_field(v->request, field));
        if (is_needed && note.len == 0)
                error_add(v, field, PHRASE("Say why, in a few words"));
        option_add(v, "--note", note);
}

static void take_help(Visit *v)
{
        act_add(v, "escalate");
        note_take(v, "help-note", true);
}

static void take_mine(Visit *v)
{
        act_add(v, "claim");
}

static void take_not_mine(Visit *v)
{
        Text to = web_field(v->request, "to");
        act_add(v, to.len > 0 ? "assign" : "not-mine");
        option_add(v, "--to", to);
}

/* "1.250,50", "1,250.50", "1 250": as people write it in their country. What stands before the last one or two digits is a
 * decimal point. */
static void take_amount(Visit *v)
{
        Text said = text_trim(web_field(v->request, "amount"));
        Buffer b = buffer_in(v->request->arena);
        for (size_t i = 0; i < said.len; i++) {
                size_t behind = said.len - i - 1;
                if (char_is_digit(said.data[i]))
                        buffer_put_char(&b, said.data[i]);
                else if (strchr(".,", said.data[i]) && behind > 0 && behind <= 2)
                        buffer_put_char(&b, '.');
                else if (!strchr("., '", said.data[i]) || behind == 0) {
                        error_add(v, "amount", PHRASE("Write the amount as a number"));
                        return;
                }
        }
        option_add(v, "--amount", buffer_text(&b));
}

static void take_outcome(Visit *v)
{
        take_promise(v);
        act_add(v, "close");
        option_add(v, "--outcome", web_field(v->request, "result"));
        option_add(v, "--cause", web_field(v->request, "cause"));
        note_take(v, "close-note", false);
        take_amount(v);
        option_add(v, "--reference", web_field(v->request, "reference"));
        option_add(v, "--credit", web_field(v->request, "credit"));
        if (web_field(v->request, "may-quote").data)
                word_add(v, TEXT("--may-quote"));
}

static void take_undo(Visit *v)
{
        act_add(v, "undo");
        option_add(v, "--event", web_field(v->request, "event"));
}

static void take_reopen(Visit *v)
{
        act_add(v, "reopen");
        note_take(v, "reopen-note", true);
}

static void take_kept(Visit *v)
{
        act_add(v, "kept");
        option_add(v, "--event", text_from_offset(web_field(v->request, "result"), strlen("kept-")));
}

/* What can be chosen. */
static const struct {
        const char *result;
        void (*take)(Visit *v);
} CHOICES[] = {
        { "spoke", take_spoke },
        { "voicemail", take_attempt },
        { "no-answer", take_attempt },
        { "later", take_later },
        { "help", take_help },
        { "mine", take_mine },
        { "not-mine", take_not_mine },
        { "recovered", take_outcome },
        { "partly", take_outcome },
        { "lost", take_outcome },
        { "already-handled", take_outcome },
        { "not-a-complaint", take_outcome },
        { "undo", take_undo },
        { "reopen", take_reopen },
};

static void choice_take(Visit *v)
{
        Text result = web_field(v->request, "result");
        size_t i = 0;
        while (i < COUNT_OF(CHOICES) && !text_is(result, CHOICES[i].result))
                i++;
        if (i < COUNT_OF(CHOICES))
                CHOICES[i].take(v);
        else if (text_starts(result, TEXT("kept-")))
                take_kept(v);
        else
                error_add(v, "result", PHRASE("Choose what happened"));
}

static void act_next(Visit *v);

static void on_act(Ask *q)
{
        Visit *v = q->userdata;
        if (q->exit == 0) {
                act_next(v);
                return;
        }
        v->refused = ask_refusal(q);
        page_show(v);
}

static void act_next(Visit *v)
{
        size_t act = v->done++;
        if (act == v->act_count) {
                see_other(v, v->request->path);
                return;
        }
        ask_start(v, on_act);
        if (ask_read(&v->ask, v->words[act], v->word_counts[act]))
                desk_answer(&v->ask);
        else
                on_act(&v->ask);
}

/* Who had the case when the form was opened may have it no longer: then the page says who does. */
static void on_looked(Ask *q)
{
        const JsonValue *page = NULL;
        bool is_theirs = q->exit == 0 && json_read_in(q->arena, buffer_text(&q->data), &page) == JSON_FAULT_NONE &&
                         json_is_true(json_get(page, TEXT("is_theirs")));
        if (is_theirs)
                act_next(q->userdata);
        else
                on_page(q);
}

/* ---- a new link ------------------------------------------------------------------------------------------------- */

static void on_link_sent(Ask *q)
{
        Visit *v = q->userdata;
        if (q->exit)
                away_answer(v, 503, TEXT("This cannot be done just now. Please try again in a minute.\n"));
        else
                link_answer(v, 200, "is_sent");
}

/* To the person whose the old link was, or to whom the address belongs: only there, and an answer says nothing of it. */
static void link_send(Visit *v)
{
        ask_start(v, on_link_sent);
        v->ask.operands[0] = web_field(v->request, "email");
        ask_work(&v->ask, desk_send_link);
}

/* ---- thanks ------------------------------------------------------------------------------------------------------ */

static void on_thanked(Ask *q)
{
        if (q->exit)
                on_page(q);
        else
                page_show(q->userdata); /* sent again it changes nothing */
}

static void thanks_take(Visit *v)
{
        ask_start(v, on_thanked);
        v->ask.operands[0] = web_field(v->request, "thanked");
        ask_work(&v->ask, desk_thanked);
}

/* ---- useful or not ---------------------------------------------------------------------------------------------- */

static void on_rated(Ask *q)
{
        Visit *v = q->userdata;
        if (q->exit)
                on_page(q);
        else
                see_other(v, v->request->path);
}

static void rating_take(Visit *v)
{
        ask_start(v, on_rated);
        v->ask.operands[0] = web_field(v->request, "rating");
        v->ask.operands[1] = arena_textf(v->request->arena, "%d", (int)v->link.sequence);
        ask_work(&v->ask, desk_digest_rate);
}

/* ---- routes ------------------------------------------------------------------------------------------------------ */

static Visit *visit_new(const Desk *desk, WebRequest *r)
{
        Visit *v = arena_new_of(r->arena, Visit);
        *v = (Visit){ .request = r, .desk = desk, .config = config_ref(*desk->config), .errors = buffer_in(r->arena) };
        v->language = language_find(web_header(r, "Accept-Language"));
        return v;
}

static void form_take(Visit *v)
{
        choice_take(v);
        if (v->errors.len > 0)
                page_show(v);
        else if (text_is(web_field(v->request, "result"), "undo")) /* their own act, also a hand-over */
                act_next(v);
        else
                page_look(v, on_looked);
}

/* "I am away", on their own page. */
static void away_take(Visit *v)
{
        Text back = web_field(v->request, "back"), until = web_field(v->request, "until");
        v->act_count++;
        word_add(v, TEXT("away"));
        word_add(v, v->link.person);
        option_add(v, "--from", back.data ? back : web_field(v->request, "from"));
        option_add(v, "--until", until);
        option_add(v, "--delegate", web_field(v->request, "to"));
        if (back.data)
                word_add(v, TEXT("--back"));
        else if (until.data && until.len == 0)
                error_add(v, "until", PHRASE("Say which day is the last"));
        if (back.data || until.len > 0)
                act_next(v);
        else
                page_show(v);
}

/* A leader's page: its verb is asked, with what stands behind the "?" as options. */
static void sheet_show(Visit *v)
{
        /* Not which days: two reports that are a day apart would tell of that day's few cases. */
        static const char *const ASKED[] = { "period", "by", "only", "unit", "limit" };
        Arena *arena = v->request->arena;
        Text verb = query_value(v->request, "page");
        Text words[WORDS_MAX] = { verb.data ? verb : TEXT("report") };
        size_t count = 1;
        const Sheet *sheet = sheet_find(words[0]);
        const bool is_of_digest = text_is(query_value(v->request, "period"), "digest");
        const int64_t first = v->link.sequence / LINK_DAYS, days = v->link.sequence % LINK_DAYS;
        if (!sheet || !sheet->is_served || (is_of_digest && first < civil_days(1999, 1, 1))) {
                link_answer(v, 404, "is_wrong");
                return;
        }
        if (is_of_digest) {
                words[count++] = arena_join(arena, TEXT("--from="), tally_day_text(arena, first));
                words[count++] = arena_join(arena, TEXT("--until="), tally_day_text(arena, first + days - 1));
        }
        for (size_t i = 0; i < COUNT_OF(ASKED); i++) {
                const Text value = query_value(v->request, ASKED[i]);
                if (value.len > 0 && !(is_of_digest && i == 0))
                        words[count++] = arena_join(arena, TEXT("--"), text_from(ASKED[i]), TEXT("="), value);
        }
        PageKind *kind = arena_new_of(arena, PageKind);
        kind->view = arena_textf(arena, "%s%s%s", PAGE_HEAD_HTML, sheet->view, PAGE_FOOT_HTML).data;
        kind->rows = sheet->rows;
        v->kind = kind;
        ask_start(v, on_page);
        if (ask_read(&v->ask, words, count))
                desk_answer(&v->ask);
        else
                on_page(&v->ask);
}

static void visit_begin(const Desk *desk, WebRequest *r, const PageKind *kind)
{
        Visit *v = visit_new(desk, r);
        v->kind = kind;
        LinkState state = link_read(&v->config->web, r->path, clock_wall(), r->arena, &v->link);
        const Person *reader =
                state == LINK_BAD ? NULL : roster_person(&v->config->roster, v->link.person, clock_wall());
        if (reader && reader->language.len > 0) /* else the browser knows it */
                v->language = language_find(reader->language);
        if (state == LINK_EXPIRED && text_is(web_field(r, "result"), "new-link"))
                link_send(v);
        else if (state == LINK_EXPIRED)
                link_answer(v, 410, "is_expired");
        else if (state == LINK_BAD || (v->link.case_number > 0) != kind->is_of_case)
                link_answer(v, 404, "is_wrong");
        else if (!kind->run)
                sheet_show(v);
        else if (r->is_post && kind->is_of_case)
                form_take(v);
        else if (r->is_post && kind->run == desk_page_of_person)
                away_take(v);
        else if (r->is_post && kind->run == desk_page_of_list)
                thanks_take(v);
        else if (r->is_post && kind->run == desk_page_of_digest)
                rating_take(v);
        else
                page_show(v);
}

/* Whom the company's login has let in: a link of their own, for a day. NULL: nobody. */
static const char *login_link(const Visit *v)
{
        const WebAccess *web = &v->config->web;
        WallTime now = clock_wall();
        Text address = web->user_header.data ? text_trim(web_header(v->request, web->user_header.data)) : TEXT_NONE;
        const Person *person = page_person(&v->config->roster, address, now);
        if (!person)
                return NULL;
        const Link link = { .person = person->id, .until = wall_add(now, SPAN_DAY) };
        return arena_textf(v->request->arena, "me/" TEXT_F,
                           TEXT_ARG(link_token(web->key.value, &link, v->request->arena)))
                .data;
}

/* Who has no link asks for one with their mail address. */
static void on_start(void *userdata, WebRequest *r)
{
        Visit *v = visit_new(userdata, r);
        const char *own = login_link(v);
        if (r->path.len > 0)
                link_answer(v, 404, "is_wrong");
        else if (own)
                see_other(v, text_from(own));
        else if (web_field(r, "email").len > 0)
                link_send(v);
        else
                link_answer(v, 200, "is_start");
}

static void on_case(void *userdata, WebRequest *r)
{
        static const PageKind kind = { .run = desk_page, .view = PAGE(CASE), .is_of_case = true };
        visit_begin(userdata, r, &kind);
}

static void on_own(void *userdata, WebRequest *r)
{
        static const PageKind kind = { .run = desk_page_of_person, .view = PAGE(OWN) };
        visit_begin(userdata, r, &kind);
}

static void on_list(void *userdata, WebRequest *r)
{
        static const PageKind kind = { .run = desk_page_of_list, .view = PAGE(LIST) };
        visit_begin(userdata, r, &kind);
}

static void on_digest(void *userdata, WebRequest *r)
{
        static const PageKind kind = { .run = desk_page_of_digest, .view = PAGE(DIGEST) };
        visit_begin(userdata, r, &kind);
}

static void on_story(void *userdata, WebRequest *r)
{
        static const PageKind kind = { .run = desk_page_of_story, .view = PAGE(STORY) };
        visit_begin(userdata, r, &kind);
}

static void on_board(void *userdata, WebRequest *r)
{
        static const PageKind kind = { .run = desk_board, .view = PAGE(BOARD), .rows = "territories" };
        visit_begin(userdata, r, &kind);
}

static void on_report(void *userdata, WebRequest *r)
{
        static const PageKind kind = { 0 }; /* which one, the request says */
        visit_begin(userdata, r, &kind);
}

static void on_style(void *userdata UNUSED, WebRequest *r)
{
        static const char *const headers[] = { "Cache-Control", "public, max-age=3600", NULL };
        web_answer(r, 200, "text/css; charset=utf-8", TEXT(PAGE_PAGE_CSS), headers);
}

/* For a load balancer. Pages need no Kafka; and why it is not ready is nothing that strangers are told. */
static void on_ready(void *userdata, WebRequest *r)
{
        const Desk *desk = userdata;
        const bool is_ready = committer_takes_acts(desk->committer);
        web_answer(r, is_ready ? 200 : 503, WEB_PLAIN, is_ready ? TEXT("ok\n") : TEXT("not now\n"), NULL);
}

const WebRoute PAGE_ROUTES[] = {
        { "/c/", true, on_case },
        { "/me/", true, on_own },
        { "/list/", true, on_list },
        { "/digest/", true, on_digest },
        { "/story/", true, on_story },
        { "/board/", true, on_board },
        { "/report/", true, on_report },
        { "/page.css", false, on_style },
        { "/readyz", false, on_ready },
        { "/chat/slack", true, slack_pressed },
        { "/chat/mattermost", true, mattermost_pressed, true },
        { "/v1/", true, api_answer, true },
        { "/", true, on_start },
        { NULL, false, NULL },
};
