/* page.c - the data of the case page and of a grouped notification. */
#include <errno.h>

#include "access/link.h"
#include "config/taxonomy.h"
#include "message/details.h"
#include "page_parts.h"
#include "query/work_queue.h"
#include "stats/shifts.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/grouping.h"

enum {
        STORY_MAX = 50, /* events, the newest */
        SHOWN_MAX = 50, /* entries of a list */
        EARLIER_MAX = 6 /* of the same customer */
};

Text page_time(const PageView *p, WallTime t)
{
        return wording_time(p->q->arena, &p->eyes, p->now, t, DAY_NEAR);
}

static Text say(const PageView *p, const char *english)
{
        return text_from(phrase(p->eyes.language, english));
}

static Text how_it_ended(const PageView *p, const Case *c)
{
        Outcome outcome;
        if (case_is_forgotten(c))
                return say(p, outcome_words(OUTCOME_FORGOTTEN));
        if (c->outcome.data && outcome_parse(c->outcome, &outcome))
                return say(p, outcome_words(outcome));
        return say(p, c->state == CASE_OPEN        ? PHRASE("waits for a call")
                      : c->state == CASE_CONTACTED ? PHRASE("contacted")
                                                   : PHRASE("closed"));
}

Text page_token(const PageView *p, const Case *c, int32_t sequence)
{
        const Link link = { c->number, sequence, p->reader->id, p->link.until, c->id };
        return link_token(p->config->web.key.value, &link, p->q->arena);
}

/* A link with a sequence lets its holder act, like that of a notification. */
Text page_listed_token(const PageView *p, const Case *c)
{
        return page_token(p, c, access_decide(&p->principal, OPERATION_SETTLE, c) != ACCESS_NONE ? c->sequence : 0);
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
                     J_TEXT("unit", s->outlook.c.unit), J_TEXT("comment", s->comment), J_TEXT("left", v[WORDING_LEFT]),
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
                                    J_TEXT("ended", how_it_ended(p, other)), J_TEXT("owner", page_name(p, other->owner)),
                                    J_TEXT("cause", has_cause ? cause_label(p->config, other->cause, p->eyes.language)
                                                              : TEXT_NONE));
        }
        json_close(&p->q->json, ']');
        return MIN_OF(count, 0);
}

/* ---- what has happened -------------------------------------------------------------------------------------------- */

/* The escalation steps that the event has run. Its own steps do not say: those that are due may still be held back. */
static void told_write(const PageView *p, const CaseEvent *e, const CaseOutcome *outcome)
{
        for (size_t i = 0; i < outcome->tell_count && (e->kind == EVENT_DUE || e->kind == EVENT_FLAGGED); i++) {
                const Delivery *s = &outcome->tells[i];
                if ((s->rung >= 0 || s->message == MESSAGE_JOINED) && !text_starts(s->recipient, TEXT("channel:")))
                        json_object(&p->q->json, J_TEXT("at", page_time(p, e->at)), J_WORD("kind", "told"),
                                    J_TEXT("who", page_name(p, s->recipient)),
                                    J_BOOL("is_you", text_equal(s->recipient, p->reader->id)),
                                    J_WORD("message", message_text(s->message)));
        }
}

static bool is_by_person(const PageView *p, const CaseEvent *e)
{
        return text_is(e->by, "administrator") || roster_person_last(&p->config->roster, e->by, p->now);
}

/* What people note are the customer's words, too. commitment: the one that the event settles. */
static void event_line_write(const PageView *p, const CaseEvent *e, bool has_words, Text commitment)
{
        JsonWriter *w = &p->q->json;
        json_open(w, '{');
        json_members(w, J_TEXT("at", page_time(p, e->kind == EVENT_FLAGGED ? e->submitted_at : case_event_done_at(e))),
                     J_WORD("kind", event_kind_text(e->kind)), J_TEXT("who", page_name(p, e->by)),
                     J_BOOL("is_you", text_equal(e->by, p->reader->id)), J_BOOL("is_by_person", is_by_person(p, e)),
                     J_BOOL("by_itself", case_event_is_nobodys(e)), J_TEXT("result", e->result),
                     J_TEXT("channel", e->channel), J_TEXT("to", e->owner.data ? page_name(p, e->owner) : TEXT_NONE),
                     J_TEXT("keeper", e->keeper.data ? page_name(p, e->keeper) : TEXT_NONE),
                     J_TEXT("due", page_time(p, e->due_at)));
        if (has_words) {
                json_members(w, J_TEXT("note", e->note), J_TEXT("commitment", commitment));
                page_correction_write(p, &e->correction);
        }
        json_close(w, '}');
}

/* An empty event if there is none with this sequence. */
static const CaseEvent *event_find(const EventRow *newest, int count, int32_t sequence)
{
        static const CaseEvent NONE;
        return sequence > 0 && sequence <= count ? &newest[count - sequence].event : &NONE;
}

/* Confirms the reader's last action for as long as they can undo it. */
static void confirmation_write(const PageView *p, const EventRow *newest, int count)
{
        int i = 0;
        while (i < count && !text_equal(newest[i].event.by, p->reader->id))
                i++;
        if (i == count || wall_since(p->now, newest[i].event.at).us >= UNDO_MINUTES * SPAN_MINUTE.us)
                return;
        for (int later = 0; later < i; later++)
                if (newest[later].event.kind == EVENT_FORGET ||
                    (newest[later].event.kind == EVENT_UNDO && newest[later].event.undoes == newest[i].sequence))
                        return;
        json_field_integer(&p->q->json, "undo", newest[i].event.kind == EVENT_UNDO ? 0 : newest[i].sequence);
        json_key(&p->q->json, "saved");
        event_line_write(p, &newest[i].event, false, TEXT_NONE);
}

static void history_write(const PageView *p, const CaseSight *s, const EventRow *newest, int count, int32_t end)
{
        Case replayed = { .number = s->outlook.c.number };
        json_field_open(&p->q->json, "story", '[');
        for (int i = count - 1; i >= 0; i--) {
                const CaseEvent *e = &newest[i].event;
                const bool is_own = text_equal(e->by, p->reader->id);
                CaseOutcome outcome;
                case_step(&replayed, e, p->q->arena, &outcome);
                replayed = outcome.next;
                if (i >= STORY_MAX || (newest[i].sequence > end && !is_own))
                        continue;
                if (e->kind != EVENT_DUE)
                        event_line_write(p, e, s->role != RECIPIENT_INFORM && (is_own || newest[i].sequence < end),
                                         e->keeps < end ? event_find(newest, count, e->keeps)->note : TEXT_NONE);
                told_write(p, e, &outcome);
        }
        json_close(&p->q->json, ']');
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

/* They come first on the page if they are what the reader is likely to have come for. */
static void commitments_write(const PageView *p, const CaseSight *s, int32_t history_end)
{
        JsonWriter *w = &p->q->json;
        const Case *c = &s->outlook.c;
        bool come_first = c->state == CASE_CLOSED || s->role == RECIPIENT_PERSON;
        json_field_open(w, "commitments", '[');
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                const bool is_own = text_equal(f->who, p->reader->id);
                if (f->kind != FOLLOW_UP_COMMITMENT || (f->number >= history_end && !is_own))
                        continue;
                const bool is_due = zone_day(p->reader->zone, f->due_at) <= zone_day(p->reader->zone, p->now);
                const bool is_keeper = principal_owns(&p->principal, f->who);
                come_first |= s->role == RECIPIENT_OWNER ? is_keeper && is_due : is_keeper || is_due;
                json_open(w, '{');
                json_members(w, J_INTEGER("event", f->number), J_TEXT("what", f->what),
                             J_TEXT("due", page_time(p, f->due_at)), J_BOOL("is_late", wall_before(f->due_at, p->now)),
                             J_TEXT("who", page_name(p, f->who)), J_BOOL("is_you", is_own),
                             J_TEXT("reschedule", arena_textf(p->q->arena, "reschedule-%d", (int)f->number)),
                             J_TEXT("decline", arena_textf(p->q->arena, "decline-%d", (int)f->number)));
                page_fields_write(p, f->number);
                json_close(w, '}');
        }
        json_close(w, ']');
        json_field_bool(w, "commitments_first", come_first);
}

static void planned_write(const PageView *p, const Case *c, const EventRow *newest, int count)
{
        json_field_open(&p->q->json, "planned", '[');
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (work_is_pending_call(c, f))
                        json_object(&p->q->json, J_TEXT("due", page_time(p, f->due_at)), J_TEXT("who", page_name(p, f->who)),
                                    J_BOOL("is_plan", event_find(newest, count, f->number)->kind == EVENT_PLAN));
        }
        json_close(&p->q->json, ']');
}

static void next_step_write(const PageView *p, const StepList *said)
{
        for (size_t i = 0; i < said->count; i++) {
                const Step *s = &said->items[i];
                if (text_starts(s->recipient, TEXT("channel:")))
                        continue;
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

static int linked_write(const PageView *p, const Case *c)
{
        Linked *linked;
        int count = query_linked(p->session, c, p->now, p->q->arena, &linked);
        json_field_open(&p->q->json, "linked", '[');
        for (int i = 0; i < MIN_OF(count, (int)EARLIER_MAX); i++)
                json_put_text(&p->q->json, wording_linked(p->q->arena, &p->eyes, p->now, &linked[i]));
        json_close(&p->q->json, ']');
        return MIN_OF(count, 0);
}

/* Has the customer said something that no call of this case was about? */
static bool has_postscript(const EventRow *newest, int count)
{
        for (int i = 0; i < count && newest[i].event.kind != EVENT_CONTACT; i++)
                if (newest[i].event.kind == EVENT_CHANGED || newest[i].event.reached_in != 0)
                        return true;
        return false;
}

static void details_write(const PageView *p, const Case *c, Response *response)
{
        const Details details = details_of(response, p->eyes.language, p->q->arena);
        const Text cause = c->state == CASE_CLOSED ? TEXT_NONE : cause_suggest(p->config, response, p->q->arena);
        if (cause.data)
                json_field_text(&p->q->json, "suggested_cause", cause_label(p->config, cause, p->eyes.language));
        json_field_open(&p->q->json, "details", '[');
        for (size_t i = 0; i < details.count; i++)
                json_object(&p->q->json, J_TEXT("label", details.items[i].label),
                            J_TEXT("value", details.items[i].value));
        json_close(&p->q->json, ']');
}

/* is_cut: the reader is a former owner, who sees nothing that may have changed since the hand-over. */
static int response_write(const PageView *p, const CaseSight *s, const EventRow *newest, int count, bool is_cut)
{
        const Case *c = &s->outlook.c;
        Response response;
        const int r = page_response_load(p, c, 0, p->q->arena, &response);
        if (r < 0 || c->mode == MODE_UNIT || case_is_forgotten(c))
                return r;
        page_contact_write(p, s, &response, newest, count);
        if (is_cut)
                return 0;
        page_facts_write(p, s);
        planned_write(p, c, newest, count);
        if (s->role != RECIPIENT_INFORM) {
                details_write(p, c, &response);
                page_correctable_write(p, &response);
        }
        return 0;
}

static int body_write(const PageView *p, const CaseSight *s, const EventRow *newest, int count, int32_t history_end)
{
        JsonWriter *w = &p->q->json;
        const Case *c = &s->outlook.c;
        customer_write(w, s);
        json_members(w, J_TEXT("ends", page_time(p, c->window_ends_at)), J_BOOL("is_late", case_is_overdue(c, p->now)),
                     J_TEXT("answered", page_time(p, c->submitted_at)),
                     J_TEXT("contacted", page_time(p, c->contacted_at)), J_TEXT("ended", how_it_ended(p, c)),
                     J_BOOL("is_group", c->owner_is_group), J_BOOL("is_owner", text_equal(c->owner, p->reader->id)));
        const bool is_cut = history_end != INT32_MAX, has_words = s->role != RECIPIENT_INFORM;
        json_members(w, J_WORD("reason", reason_of(p, s)), J_BOOL("is_history_cut", is_cut),
                     J_BOOL("is_summary", !has_words),
                     J_BOOL("offers_reopen", c->state != CASE_OPEN && has_postscript(newest, count)),
                     J_BOOL("is_closed", c->state == CASE_CLOSED), J_BOOL("is_forgotten", case_is_forgotten(c)),
                     J_BOOL("asks_minutes", p->config->pilot.hourly_rate > 0));
        const EventRow *got = events_last_owner(newest, count);
        if (got && got->event.kind == EVENT_ASSIGN && is_by_person(p, &got->event) && !is_cut) {
                json_key(w, "hand_over");
                event_line_write(p, &got->event, has_words, TEXT_NONE);
        }
        page_fields_write(p, 0);
        commitments_write(p, s, history_end);
        silence_write(p, s);
        next_step_write(p, &s->outlook.said);
        history_write(p, s, newest, count, history_end);
        if (s->role == RECIPIENT_OWNER)
                json_field_text(w, "cover",
                                wording_cover(p->q->arena, &p->config->roster, p->reader, c->cover, p->now));
        json_key(w, "clock");
        int r = clock_write(p->q, p->session, c->number, p->eyes.language, SHOWN_MAX, p->now);
        if (r >= 0)
                r = linked_write(p, c);
        if (r >= 0)
                r = page_actions_write(p, s, is_cut && s->role != RECIPIENT_CATCH_ALL);
        if (r >= 0)
                r = response_write(p, s, newest, count, is_cut);
        if (r >= 0)
                r = case_shift_write(w, c,
                                     &(ShiftReader){ session_store(p->session), p->config, p->now, p->eyes.language,
                                                     token_if_theirs, p });
        return r < 0 ? r : earlier_write(p, c);
}

static int theirs_find(const PageView *p, const CaseSight *s, int64_t sequence, bool *ret)
{
        const CaseLink link = { &p->principal, &s->outlook.c, s->role, sequence };
        return access_link_opens(session_store(p->session), &link, p->q->arena, ret);
}

static int case_page_write(const PageView *p, bool with_next)
{
        Request *q = p->q;
        Store *store = session_store(p->session);
        CaseSight s;
        EventRow *events;
        bool has_it = false;
        int r = query_case(p->session, p->link.case_number, p->reader->id, p->now, q->arena, &s);
        if (r >= 0)
                r = theirs_find(p, &s, p->link.sequence, &has_it);
        const bool reads_all = r >= 0 && p->principal.is_case_reader &&
                               access_decide(&p->principal, OPERATION_READ_CASES, &s.outlook.c) == ACCESS_FULL;
        if (reads_all)
                r = query_case_widen(p->session, p->now, q->arena, &s);
        int32_t history_end = INT32_MAX;
        if (r >= 0 && has_it)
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
        confirmation_write(p, events, count);
        r = has_it || reads_all ? body_write(p, &s, events, count, history_end) : 0;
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
        int r = query_promoter(p->session, entry->occurrence, p->reader, p->now, p->q->arena, &s);
        if (r < 0)
                return r;
        json_open(w, '{');
        customer_write(w, &s);
        json_members(w, J_INTEGER("promoter", entry->occurrence),
                     J_BOOL("is_thanked", wall_is_set(s.outlook.c.contacted_at)));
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
                r = theirs_find(p, &s, entry->sequence, &is_theirs);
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
                     J_TEXT("ends", page_time(p, c->window_ends_at)), J_BOOL("is_late", case_is_overdue(c, p->now)),
                     J_TEXT("ended", how_it_ended(p, c)),
                     J_TEXT("has_it", text_equal(c->owner, p->reader->id) ? TEXT_NONE : page_name(p, c->owner)));
        json_close(w, '}');
        return 0;
}

int list_page(const PageView *p)
{
        Request *q = p->q;
        Delivery *rows;
        int64_t skip = 0;
        if (!text_integer(p->query, &skip) || skip < 0)
                skip = 0;
        int count = store_entries(session_store(p->session), p->link.sequence, false,
                                  (Page){ (size_t)skip, SHOWN_MAX + 1 }, q->arena, &rows);
        int r = MIN_OF(count, 0);
        json_open(&q->json, '{');
        json_members(&q->json, J_INTEGER("more", count > SHOWN_MAX ? skip + SHOWN_MAX : 0));
        json_field_open(&q->json, "entries", '[');
        for (int i = 0; i < MIN_OF(count, (int)SHOWN_MAX) && (r >= 0 || r == -ENOENT); i++)
                if (text_equal(rows[i].recipient, p->reader->id))
                        r = rows[i].message == MESSAGE_THANKS ? promoter_write(p, &rows[i]) : entry_write(p, &rows[i]);
        json_close(&q->json, ']');
        json_close(&q->json, '}');
        return r == -ENOENT ? 0 : r;
}
