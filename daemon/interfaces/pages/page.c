/* page.c - the data of the case page and of a grouped notification. */
#include <errno.h>

#include "access/link.h"
#include "calendar/country.h"
#include "case/delivery_key.h"
#include "config/taxonomy.h"
#include "message/details.h"
#include "message/layout.h"
#include "page_parts.h"
#include "stats/shifts.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "txn/situation.h"
#include "web/web.h"

enum {
        SHOWN_MAX = 50, /* entries of a list */
        EARLIER_MAX = 6, /* of the same customer */
        FACT_CHARACTERS = 100
};

static Text say(const PageView *p, const char *english)
{
        return text_from(phrase(p->eyes.language, english));
}

WorkList page_case_work(const PageView *p, const Case *c, Arena *arena)
{
        const Staff staff = query_staff(p->session, p->now);
        return case_work(c, &staff, arena);
}

Text page_outcome(const PageView *p, const Case *c)
{
        Outcome outcome;
        if (case_is_forgotten(c))
                return say(p, outcome_words(OUTCOME_FORGOTTEN));
        if (c->outcome.data && outcome_parse(c->outcome, &outcome))
                return say(p, outcome_words(outcome));
        return say(p, c->state == CASE_OPEN        ? PHRASE("waiting for a call")
                      : c->state == CASE_CONTACTED ? PHRASE("contacted")
                                                   : PHRASE("closed"));
}

/* Absent: the reader may not open the case. */
static Text token_if_theirs(const void *userdata, int64_t number)
{
        const PageView *p = userdata;
        Case c;
        if (store_case_load(session_store(p->session), number, p->q->arena, &c) < 0 || case_is_forgotten(&c) ||
            access_decide(&p->principal, OPERATION_READ_CASES, &c) == ACCESS_NONE)
                return TEXT_NONE;
        return page_listed_token(p, &c);
}

/* ---- the customer ------------------------------------------------------------------------------------------------ */

static void customer_write(JsonWriter *w, const CaseSight *s)
{
        const Text *v = s->values;
        json_members(w, J_TEXT("customer", v[WORDING_CUSTOMER_FIRST]), J_TEXT("account", v[WORDING_ACCOUNT]),
                     J_TEXT("territory", v[WORDING_TERRITORY]), J_TEXT("phone", v[WORDING_PHONE]),
                     J_TEXT("email", v[WORDING_EMAIL]), J_TEXT("answer", v[WORDING_ANSWER]),
                     J_TEXT("rating", v[WORDING_RATING]), J_TEXT("unit", s->outlook.c.unit), J_TEXT("comment", s->comment),
                     J_TEXT("owner", v[WORDING_OWNER]), J_TEXT("flagged_for", v[WORDING_FLAGGED_FOR]));
}

static int earlier_write(const PageView *p, const Case *c)
{
        Case *cases;
        const CaseFilter filter = { .customer = c->customer, .limit = EARLIER_MAX };
        int count = c->customer.data ? store_cases(session_store(p->session), &filter, p->q->arena, &cases) : 0;
        json_field_open(&p->q->json, "earlier", '[');
        for (int i = 0; i < count; i++) {
                const Case *other = &cases[i];
                const bool has_cause =
                        other->cause.data && access_decide(&p->principal, OPERATION_READ_CASES, other) == ACCESS_FULL;
                if (other->number != c->number)
                        json_object(&p->q->json, J_TEXT("at", page_time(p, other->submitted_at)),
                                    J_INTEGER("number", other->number), J_TEXT("token", token_if_theirs(p, other->number)),
                                    J_TEXT("ended", page_outcome(p, other)), J_TEXT("owner", page_name(p, other->owner)),
                                    J_TEXT("cause", has_cause ? cause_label(p->config, other->cause, p->eyes.language)
                                                              : TEXT_NONE));
        }
        json_close(&p->q->json, ']');
        return MIN_OF(count, 0);
}

/* Why it is with whom it is; the words of the page name them. NULL: the rules say so. */
static const char *reason_of(const PageView *p, const CaseSight *s)
{
        const Case *c = &s->outlook.c;
        const Territory *territory = roster_territory(&p->config->roster, c->territory, p->now);
        if (s->role == RECIPIENT_OWNER)
                return c->owner_is_group                                     ? "group"
                       : territory && text_equal(territory->owner, c->owner) ? "territory"
                                                                             : NULL;
        return s->role == RECIPIENT_MANAGER || s->role == RECIPIENT_DIRECTOR ? "manager" : NULL;
}

/* ---- the page ----------------------------------------------------------------------------------------------------- */

/* A step that goes to the owner and to their manager is announced as the escalation that it is. */
static const Step *step_escalation(const StepList *said, const Step *first)
{
        for (const Step *s = first; s < said->items + said->count; s++)
                if (s->rung == first->rung && s->occurrence == first->occurrence && s->message == first->message &&
                    s->message != MESSAGE_ALERT && s->why != RECIPIENT_OWNER && !text_starts(s->recipient, TEXT("channel:")))
                        return s;
        return first;
}

static void next_step_write(const PageView *p, const StepList *said)
{
        for (size_t i = 0; i < said->count; i++) {
                const Step *s = &said->items[i];
                if (text_starts(s->recipient, TEXT("channel:")))
                        continue;
                s = step_escalation(said, s);
                json_key(&p->q->json, "next_step");
                json_object(&p->q->json, J_TEXT("at", page_time(p, s->due_at)),
                            J_TEXT("who", page_name(p, s->recipient)),
                            J_BOOL("is_you", text_equal(s->recipient, p->reader->id)),
                            J_WORD("message", message_text(s->message)));
                return;
        }
}

static void silence_write(const PageView *p, const CaseSight *s)
{
        const Silence *silence = s->outlook.silence;
        if (!silence)
                return;
        json_key(&p->q->json, "silence");
        json_object(&p->q->json, J_TEXT("who", page_name(p, silence->author)),
                    J_TEXT("at", page_time(p, silence->until)),
                    J_TEXT("note", s->role != RECIPIENT_INFORM ? silence->reason : TEXT_NONE));
}

/* A case stays with the delegate after the absence has ended, and with the person on duty after their shift. */
static void cover_write(const PageView *p, const Case *c)
{
        const Cover cover = c->cover;
        if (cover.why == COVER_DUTY && (c->state != CASE_OPEN || wall_before(c->window_ends_at, p->now)))
                return;
        Txn tx = txn_new(p->session, p->q->arena, p->now);
        const Staff staff = txn_staff(&tx);
        if (cover.why != COVER_AWAY || !staff_is_free(&staff, roster_party(staff.roster, cover.of, p->now)))
                json_field_text(&p->q->json, "cover", wording_cover(tx.arena, staff.roster, p->reader, cover, p->now));
}

static int linked_write(const PageView *p, const Case *c)
{
        Linked *linked;
        int count = query_linked(p->session, c, p->now, p->q->arena, &linked);
        json_field_open(&p->q->json, "linked", '[');
        for (int i = 0; i < MIN_OF(count, (int)EARLIER_MAX); i++)
                json_put_text(&p->q->json, wording_linked(p->q->arena, &p->eyes, p->reader->id, p->now, c, &linked[i]));
        json_close(&p->q->json, ']');
        return MIN_OF(count, 0);
}

/* Absent if the source has labelled the field, which lists it among the details. */
static Text unlabelled_text(Response *response, FieldId field)
{
        const FieldPlace *place = response->source ? response->source->place_of[field] : NULL;
        return place && place->label.len > 0 ? TEXT_NONE : response_text(response, field);
}

static void identity_write(const PageView *p, Response *response)
{
        Arena *arena = p->q->arena;
        const Text language = language_name(unlabelled_text(response, FIELD_LANGUAGE), p->eyes.language, arena);
        json_members(&p->q->json,
                     J_TEXT("customer_id", grapheme_excerpt(arena, unlabelled_text(response, FIELD_CUSTOMER), FACT_CHARACTERS)),
                     J_TEXT("department", grapheme_excerpt(arena, unlabelled_text(response, FIELD_DEPARTMENT), FACT_CHARACTERS)),
                     J_TEXT("customer_language", grapheme_excerpt(arena, language, FACT_CHARACTERS)));
}

static void cause_write(const PageView *p, const Case *c, Response *response)
{
        const Text cause = c->state == CASE_CLOSED ? TEXT_NONE : cause_suggest(p->config, response, p->q->arena);
        if (cause.data)
                json_field_text(&p->q->json, "suggested_cause", cause_label(p->config, cause, p->eyes.language));
}

int page_details_write(const PageView *p, const Case *c, Response *response)
{
        Txn tx = txn_new(p->session, p->q->arena, p->now);
        FactTable earlier;
        const int r = situation_earlier(&tx, c, &p->eyes, p->q->arena, &earlier);
        json_field_open(&p->q->json, "complaints", '[');
        for (size_t i = 0; i < earlier.count; i++)
                json_object(&p->q->json, J_TEXT("label", earlier.rows[i].label),
                            J_TEXT("value", layout_expand(p->q->arena, earlier.rows[i].value, outside_lines)));
        json_close(&p->q->json, ']');
        const Details details = details_of(response, p->eyes.language, p->q->arena);
        json_field_open(&p->q->json, "details", '[');
        for (size_t i = 0; i < details.count; i++)
                if (!p->link.team.data || response->source->place_of[details.items[i].field]->in_alerts)
                        json_object(&p->q->json, J_TEXT("label", details.items[i].label),
                                    J_TEXT("value", details.items[i].value), J_TEXT("url", details.items[i].url));
        json_close(&p->q->json, ']');
        return r;
}

static int response_write(const CasePage *page)
{
        const PageView *p = page->p;
        const Case *c = page->c;
        Response response;
        const int r = page_response_load(p, c, 0, p->q->arena, &response);
        if (r < 0 || c->mode == MODE_UNIT || case_is_forgotten(c))
                return r;
        page_contact_write(page, &response);
        if (case_page_is_cut(page))
                return 0;
        page_facts_write(p, page->s);
        if (page->has_words) {
                identity_write(p, &response);
                cause_write(p, c, &response);
                page_correctable_write(p, &response);
                return page_details_write(p, c, &response);
        }
        return 0;
}

static int body_write(CasePage *page)
{
        const PageView *p = page->p;
        const CaseSight *s = page->s;
        const Case *c = page->c;
        JsonWriter *w = &p->q->json;
        int r = page_conversation_load(page);
        if (r < 0)
                return r;
        customer_write(w, s);
        json_members(w, J_TEXT("ended", page_outcome(p, c)), J_BOOL("is_group", c->owner_is_group),
                     J_BOOL("is_owner", text_equal(c->owner, p->reader->id)), J_WORD("reason", reason_of(p, s)),
                     J_BOOL("is_history_cut", case_page_is_cut(page)), J_BOOL("is_summary", !page->has_words),
                     J_BOOL("is_forgotten", case_is_forgotten(c)),
                     J_BOOL("takes_calls", page_takes_calls(page)),
                     J_BOOL("asks_minutes", p->config->pilot.hourly_rate > 0));
        r = page_status_write(page);
        if (r < 0)
                return r;
        page_forms_write(page);
        silence_write(p, s);
        next_step_write(p, &s->outlook.said);
        if (s->role == RECIPIENT_OWNER)
                cover_write(p, c);
        json_key(w, "clock");
        r = clock_write(p->q, p->session, c->number, p->eyes.language, SHOWN_MAX, p->now);
        if (r >= 0)
                r = page_history_write(page);
        if (r >= 0)
                r = linked_write(p, c);
        if (r >= 0)
                r = page_account_write(p, c);
        if (r >= 0)
                r = page_actions_write(p, s, case_page_is_cut(page) && s->role != RECIPIENT_CATCH_ALL);
        if (r >= 0)
                r = response_write(page);
        if (r >= 0)
                r = case_shift_write(w, c,
                                     &(ShiftReader){ session_store(p->session), p->config, p->now, p->eyes.language,
                                                     token_if_theirs, p });
        return r < 0 ? r : earlier_write(p, c);
}

/* A former owner, substitute or assignee may have spoken to the customer without knowing that the work has moved. */
static int call_report_form_write(const CasePage *page)
{
        const PageView *p = page->p;
        if (case_is_forgotten(page->c) || page->c->mode == MODE_UNIT)
                return 0;
        const int had_work = access_had_work(session_store(p->session), page->c->number, p->reader->id, p->q->arena);
        if (had_work <= 0)
                return had_work;
        json_field_text(&p->q->json, "unsaved_action", web_parameter(p->q->arena, p->query, "unsaved"));
        json_field_open(&p->q->json, "call_report", '{');
        page_form_state_write(page, TEXT("reached"));
        page_input_fields_write(p, 0);
        json_close(&p->q->json, '}');
        return 0;
}

static int theirs_find(const PageView *p, const CaseSight *s, bool *ret)
{
        const CaseLink link = { &p->principal, &s->outlook.c, s->role };
        return access_link_opens(p->session, &link, p->q->arena, ret);
}

static int case_page_write(const PageView *view, bool with_next)
{
        PageView covering = *view;
        const PageView *p = &covering;
        Request *q = p->q;
        Store *store = session_store(p->session);
        CaseSight s;
        EventRow *events;
        bool has_it = false;
        int r = query_case(p->session, p->link.case_number, p->reader->id, p->now, q->arena, &s);
        if (r >= 0)
                r = principal_add_cover(p->session, &s.outlook.c, q->arena, &covering.principal);
        if (r >= 0)
                r = theirs_find(p, &s, &has_it);
        const bool reads_all = r >= 0 && p->principal.is_case_reader &&
                               access_decide(&p->principal, OPERATION_READ_CASES, &s.outlook.c) == ACCESS_FULL;
        if (reads_all)
                r = query_case_widen(p->session, p->now, q->arena, &s);
        int32_t history_end = INT32_MAX;
        if (r >= 0 && has_it && !s.has_to_answer)
                r = access_history_end(store, &(CaseLink){ &p->principal, &s.outlook.c, s.role }, q->arena,
                                       &history_end);
        if (history_end != INT32_MAX) /* the customer may have written it since */
                s.comment = TEXT_NONE;
        int count = r < 0 ? r : store_events(store, p->link.case_number, PAGE_ALL, q->arena, &events);
        if (count < 0)
                return count;
        const Case *c = &s.outlook.c;
        json_open(&q->json, '{');
        json_members(&q->json, J_TEXT("reader", p->reader->name), J_INTEGER("number", c->number),
                     J_INTEGER("sequence", c->sequence), J_WORD("state", case_state_text(c->state)),
                     J_BOOL("is_drill", c->is_drill), J_BOOL("is_theirs", has_it),
                     J_BOOL("is_read_only", reads_all && !has_it),
                     J_TEXT("has_it", page_name(p, c->owner)));
        CasePage page = { p, &s, c, events, count, history_end, .has_words = s.role != RECIPIENT_INFORM };
        page.work = page_case_work(p, c, q->arena);
        r = has_it || reads_all ? body_write(&page) : call_report_form_write(&page);
        if (r >= 0)
                page_saved_write(&page);
        if (r >= 0 && with_next)
                r = page_next_write(p, c->number);
        json_close(&q->json, '}');
        return r;
}

int case_page(const PageView *p)
{
        return case_page_write(p, true);
}

int case_form_context(const PageView *p)
{
        return case_page_write(p, false);
}

/* ---- a list that they got ----------------------------------------------------------------------------------------- */

static int promoter_write(const PageView *p, const Delivery *entry)
{
        CaseSight s;
        JsonWriter *w = &p->q->json;
        int r = query_promoter(p->session, delivery_promoter_number(entry), p->reader, p->now, p->q->arena, &s);
        if (r < 0)
                return r;
        json_open(w, '{');
        customer_write(w, &s);
        json_members(w, J_INTEGER("promoter", delivery_promoter_number(entry)),
                     J_BOOL("is_thanked", wall_is_set(s.outlook.c.contacted_at)));
        json_close(w, '}');
        return 0;
}

static int review_write(const PageView *p, const Delivery *entry)
{
        CaseSight s;
        JsonWriter *w = &p->q->json;
        const int r = query_review(p->session, delivery_review_number(entry), p->reader, p->now, p->q->arena, &s);
        if (r < 0)
                return r;
        const Case *c = &s.outlook.c;
        json_open(w, '{');
        customer_write(w, &s);
        json_members(w, J_INTEGER("review", entry->row), J_INTEGER("number", c->number),
                     J_TEXT("linked", s.values[WORDING_LINKED]));
        if (c->number > 0)
                json_members(w, J_TEXT("has_it", page_name(p, c->owner)),
                             J_TEXT("token", access_decide(&p->principal, OPERATION_READ_CASES, c) != ACCESS_NONE
                                                     ? page_listed_token(p, c)
                                                     : TEXT_NONE));
        json_close(w, '}');
        return 0;
}

/* It leads as far as the link of its own message would: after a hand-over only to who has it now. */
static int entry_write(const PageView *p, const Delivery *entry)
{
        CaseSight s;
        JsonWriter *w = &p->q->json;
        bool is_theirs = false;
        int r = query_case(p->session, entry->case_number, p->reader->id, p->now, p->q->arena, &s);
        if (r >= 0)
                r = theirs_find(p, &s, &is_theirs);
        if (r < 0)
                return r;
        const Case *c = &s.outlook.c;
        json_open(w, '{');
        if (is_theirs) {
                customer_write(w, &s);
                json_members(w, J_TEXT("token", page_token(p, c, entry->sequence)),
                             J_TEXT("attempt", s.values[WORDING_ATTEMPT]));
        }
        json_members(w, J_INTEGER("number", c->number), J_WORD("state", case_state_text(c->state)),
                     J_BOOL("is_late", case_is_overdue(c, p->now)), J_TEXT("ended", page_outcome(p, c)),
                     J_TEXT("has_it", text_equal(c->owner, p->reader->id) ? TEXT_NONE : page_name(p, c->owner)));
        page_call_due_write(p, c);
        json_close(w, '}');
        return 0;
}

/* A response to review that was sent by itself is a list of one. */
static int entries_find(const PageView *p, size_t skip, Delivery **ret_rows)
{
        Store *store = session_store(p->session);
        *ret_rows = arena_new_of(p->q->arena, Delivery);
        const int r = store_delivery_load(store, p->link.sequence, p->q->arena, *ret_rows);
        if (r < 0 || (*ret_rows)->message == MESSAGE_REVIEW)
                return r < 0 ? r : 1;
        return store_entries(store, p->link.sequence, false, (Page){ skip, SHOWN_MAX + 1 }, p->q->arena, ret_rows);
}

static bool case_is_listed(const Delivery *rows, int index)
{
        for (int i = 0; i < index; i++)
                if (rows[i].case_number > 0 && rows[i].case_number == rows[index].case_number && rows[i].hold == HOLD_MORNING)
                        return true;
        return false;
}

int list_page(const PageView *p)
{
        Request *q = p->q;
        Delivery *rows;
        int64_t skip = 0;
        if (!text_integer(p->query, &skip) || skip < 0)
                skip = 0;
        int count = entries_find(p, (size_t)skip, &rows);
        int r = MIN_OF(count, 0);
        json_open(&q->json, '{');
        json_members(&q->json, J_INTEGER("more", count > SHOWN_MAX ? skip + SHOWN_MAX : 0));
        json_field_open(&q->json, "entries", '[');
        for (int i = 0; i < MIN_OF(count, (int)SHOWN_MAX) && (r >= 0 || r == -ENOENT); i++)
                if (text_equal(rows[i].recipient, p->reader->id) && !case_is_listed(rows, i))
                        r = rows[i].message == MESSAGE_THANKS ? promoter_write(p, &rows[i])
                            : rows[i].message == MESSAGE_REVIEW ? review_write(p, &rows[i])
                                                                : entry_write(p, &rows[i]);
        json_close(&q->json, ']');
        json_close(&q->json, '}');
        return r == -ENOENT ? 0 : r;
}
