/* new_case_page.c - serves the form for a complaint made by phone or in person, and lists the complaints that the
 * user has entered. */
#include "base/clock.h"
#include "base/number_set.h"
#include "cases/manual_case.h"
#include "query/case_list.h"
#include "rules/route.h"
#include "store/accounts.h"
#include "store/id.h"
#include "store/responses.h"
#include "text/grapheme.h"
#include "visit.h"

enum {
        SUGGESTING_CASES = 2000,
        ENTRIES_MAX = 20,
        NAME_CHARACTERS = 100
};

static const char *const LABELS[COMPLAINT_FIELD_MAX] = {
        [COMPLAINT_NAME] = PHRASE("Name"),
        [COMPLAINT_PHONE] = PHRASE("Phone"),
        [COMPLAINT_EMAIL] = PHRASE("Email"),
        [COMPLAINT_COMMENT] = PHRASE("What is the complaint?"),
        [COMPLAINT_CUSTOMER] = PHRASE("Customer ID"),
        [COMPLAINT_ACCOUNT] = PHRASE("Account"),
        [COMPLAINT_TERRITORY] = PHRASE("Territory"),
        [COMPLAINT_SEVERITY] = PHRASE("Severity"),
        [COMPLAINT_OWNER] = PHRASE("Owner"),
};

static Text field_read(const Visit *v, ComplaintField field)
{
        return web_field(v->request, complaint_field_text(field));
}

/* ---- the page ---------------------------------------------------------------------------------------------------- */

static void territory_suggestions_write(const PageView *p)
{
        const Roster *roster = &p->config->roster;
        json_field_open(&p->q->json, "territories", '[');
        for (const Territory *t = roster->territories; t < roster->territories + roster->territory_count; t++)
                if (!text_ends(t->pattern, TEXT("*")) && roster_territory(roster, t->pattern, p->now) == t)
                        json_put_text(&p->q->json, t->pattern);
        json_close(&p->q->json, ']');
}

/* Writes account names for autocompletion. They come only from the newest cases that the user can see, so that the
 * form does not wait for a scan of all cases. */
static int account_suggestions_write(const PageView *p)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        CLEANUP(number_set_done) NumberSet seen = { 0 };
        Store *store = session_store(p->session);
        const CaseFilter filter =
                case_list_filter(&(CaseQuery){ p->principal, p->config, { .limit = SUGGESTING_CASES } }, arena);
        Case *cases;
        const int count = store_cases(store, &filter, arena, &cases);
        if (count < 0)
                return count;
        json_field_open(&p->q->json, "accounts", '[');
        for (int i = 0; i < count; i++) {
                Text name = TEXT_NONE;
                if (cases[i].account == 0 || number_set_has(&seen, cases[i].account))
                        continue;
                number_set_add(&seen, cases[i].account);
                const int r = store_account_name(store, cases[i].number, cases[i].account, arena, &name);
                if (r < 0)
                        return r;
                if (name.data && grapheme_count(arena, name) <= NAME_CHARACTERS)
                        json_put_text(&p->q->json, name);
        }
        json_close(&p->q->json, ']');
        return 0;
}

/* Writes whom the routes choose for a complaint without any details, and whether the user could then correct it. */
static void default_owner_write(const PageView *p)
{
        Arena *arena = p->q->arena;
        Response blank = { .source = &p->config->manual_source, .submitted = p->now };
        response_read_fields(NULL, &p->config->fields, arena, &blank);
        const Party owner = route_party(&p->config->routes, &p->config->roster, &blank, p->now, arena);
        const Case c = {
                .state = CASE_OPEN, .mode = MODE_LIVE, .owner = party_id(owner), .owner_is_group = owner.group != NULL
        };
        json_members(&p->q->json, J_TEXT("default_owner", page_name(p, c.owner)),
                     J_BOOL("may_correct", access_decide(&p->principal, OPERATION_ACT, &c) != ACCESS_NONE));
}

/* Writes one complaint that the user has entered, with the customer's name as they typed it. If it joined an
 * existing case that the user may not read, is_passed_on makes the page hide that case's state and owner. */
static int entered_complaint_write(const PageView *p, const ResponseRow *row, bool is_saved)
{
        Arena *arena = p->q->arena;
        const JsonValue *fields = NULL;
        Case c;
        const int r = store_case_load(session_store(p->session), row->case_number, arena, &c);
        if (r < 0 || case_is_forgotten(&c))
                return r;
        (void)json_read_in(arena, row->fields, &fields);
        const bool may_read = access_decide(&p->principal, OPERATION_READ_CASES, &c) != ACCESS_NONE;
        const bool has_joined = wall_before(c.opened_at, row->recorded_at);
        json_object(
                &p->q->json, J_INTEGER("number", c.number), J_BOOL("is_saved", is_saved),
                J_BOOL("has_joined", has_joined), J_BOOL("is_passed_on", has_joined && !may_read),
                J_TEXT("customer", grapheme_excerpt(arena, json_text(json_get(fields, TEXT("name"))), NAME_CHARACTERS)),
                J_TEXT("at", page_time(p, row->submitted_at)), J_WORD("state", case_state_text(c.state)),
                J_TEXT("has_it", page_name(p, c.owner)), J_BOOL("is_owner", text_equal(c.owner, p->reader->id)),
                J_TEXT("token", may_read ? page_listed_token(p, &c) : TEXT_NONE));
        return 0;
}

static int entered_complaints_write(const PageView *p)
{
        const Visit *v = p->q->userdata;
        ResponseRow *rows = NULL;
        int64_t saved = 0;
        if (!v->request->is_post)
                (void)text_integer(visit_parameter(v, "saved"), &saved);
        const int count =
                store_responses_entered_by(session_store(p->session), p->reader->id, ENTRIES_MAX, p->q->arena, &rows);
        if (count < 0)
                return count;
        json_field_open(&p->q->json, "entries", '[');
        for (int i = 0; i < count; i++) {
                const int r = entered_complaint_write(p, &rows[i], rows[i].case_number == saved);
                if (r < 0)
                        return r;
                if (rows[i].case_number == saved)
                        saved = 0;
        }
        json_close(&p->q->json, ']');
        return 0;
}

int new_case_page(const PageView *p)
{
        const Visit *v = p->q->userdata;
        JsonWriter *w = &p->q->json;
        /* A resubmitted form keeps its idempotency key, so that it cannot open a second case. It gets a new key only
         * if the old one was refused as already used. */
        const Text key = text_trim(field_read(v, COMPLAINT_KEY));
        const bool keeps_key = key.len > 0 && !v->actions[0].act.invalid;
        json_open(w, '{');
        json_members(w, J_TEXT("key", keeps_key ? key : id_random(p->q->arena)), J_TEXT("reader_id", p->reader->id),
                     J_TEXT("reader", p->reader->name),
                     J_BOOL("may_own", roster_has(&p->config->roster, p->reader->id, p->now)));
        territory_suggestions_write(p);
        default_owner_write(p);
        int r = page_colleagues_write_and_count_present(p, p->reader->id, true);
        if (r < 0)
                return r;
        r = account_suggestions_write(p);
        if (r < 0)
                return r;
        r = entered_complaints_write(p);
        if (r < 0)
                return r;
        json_close(w, '}');
        return 0;
}

/* ---- the form ---------------------------------------------------------------------------------------------------- */

static void on_saved(Request *q)
{
        Visit *v = q->userdata;
        if (!q->error) {
                visit_redirect(v, arena_textf(q->arena, TEXT_F "?saved=%lld", TEXT_ARG(v->request->path),
                                              (long long)q->act.after.number));
                return;
        }
        v->refused = q->act.invalid ? TEXT(PHRASE("This form has already been used to open the case listed below. Save "
                                                  "again to record it as a separate complaint."))
                                    : request_plain_reason(q);
        visit_show(v);
}

static void form_validate(Visit *v)
{
        StaffComplaint complaint;
        for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++)
                complaint.values[f] = field_read(v, f);
        (void)complaint_check(&complaint, &v->config->roster, clock_wall(), v->request->arena);
        JsonWriter w = json_writer(&v->errors);
        for (ComplaintField f = 0; f < COMPLAINT_KEY; f++) {
                w.needs_comma = v->errors.len > 0;
                if (complaint.problems[f])
                        json_object(&w, J_WORD("field", complaint_field_text(f)), J_WORD("label", LABELS[f]),
                                    J_WORD("text", complaint.problems[f]));
        }
}

void new_case_form_post(Visit *v)
{
        Request *q = &v->actions[0];
        form_validate(v);
        if (v->errors.len > 0) {
                visit_show(v);
                return;
        }
        visit_request_init(v, q, on_saved);
        (void)arguments_begin(q, command_get(COMMAND_OPEN));
        for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++)
                if (field_read(v, f).len > 0)
                        (void)arguments_set(q, arguments_option(q, text_from(complaint_field_text(f))),
                                            field_read(v, f));
        visit_command_run(v, q);
}
