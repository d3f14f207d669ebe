/* page_conversation.c - writes the conversation on the case page: unanswered messages, sent messages, the customer's
 * address, and a draft message. */
#include "cases/mark.h"
#include "outbox/customer.h"
#include "outbox/customer_zone.h"
#include "page_parts.h"
#include "query/call_request.h"
#include "text/grapheme.h"
#include "text/sink.h"

enum {
        WAITING_SHOWN = 3,  /* Only the latest unanswered messages are quoted; the timeline shows all. */
        REQUESTS_SHOWN = 3, /* The same for the messages before a call, not counting the first and those with a time. */
        NAME_CHARACTERS = 60
};

int page_conversation_load(CasePage *page)
{
        const PageView *p = page->p;
        Txn tx = txn_new(p->session, p->q->arena, p->now);
        Subject s;
        if (page->c->mode == MODE_UNIT || case_is_forgotten(page->c))
                return 0;
        int r = subject_load(&tx, page->c->number, true, &s);
        if (r < 0)
                return r;
        r = conversation_load(&tx, &s, &page->conversation);
        page->conversation.address = arena_text(tx.arena, page->conversation.address);
        page->customer_language = customer_language(p->config, s.response);
        page->has_messages = p->config->customers.channel && !page->c->is_drill;
        if (r >= 0 && page->has_messages)
                page->customer_zone = customer_zone(&tx, &s, &page->conversation.history, tx.arena);
        if (r >= 0)
                r = appointment_confirmation_is_blocked(&tx, &s, &page->is_appointment_blocked);
        page->confirms_appointment = case_has_announceable_appointment(&tx, &s.c) && !page->is_appointment_blocked;
        subject_done(&s);
        return r;
}

const ConversationEntry *page_conversation_entry(const CasePage *page, int32_t sequence)
{
        for (size_t i = 0; i < page->conversation.count; i++)
                if (page->conversation.entries[i].event && page->conversation.entries[i].sequence == sequence)
                        return &page->conversation.entries[i];
        return NULL;
}

static const char *delivery_state_name(const ConversationEntry *entry, WallTime now)
{
        if (entry->row->state == DELIVERY_ACCEPTED)
                return "sent";
        const bool is_queued = entry->row->state == DELIVERY_PENDING && !entry->problem.data;
        if (!is_queued)
                return "unsent";
        return wall_before(now, entry->at) ? "scheduled" : "pending";
}

void page_delivery_write(const CasePage *page, const ConversationEntry *entry)
{
        json_members(&page->p->q->json, J_WORD("delivery", delivery_state_name(entry, page->p->now)),
                     J_TEXT("problem", page->has_words ? entry->problem : TEXT_NONE));
}

/* ---- The customer's messages and requests ---- */

static bool note_is_hidden_from_team(const CasePage *page, const CaseEvent *e)
{
        return page->p->link.team.data && !page_shows_note(page, e);
}

static bool latest_message_is_hidden_from_team(const CasePage *page)
{
        for (const EventRow *row = page->newest; row < page->newest + page->count; row++)
                if (case_event_is_customers(&row->event) && row->event.note.len > 0)
                        return note_is_hidden_from_team(page, &row->event);
        return false;
}

/* Returns whether the entry is quoted among the unanswered messages. Answers to "Is it resolved?" are not, because
 * the page shows them separately. */
static bool is_shown_as_unanswered(const CasePage *page, const ConversationEntry *e)
{
        return e->awaits_answer && (e->event->kind == EVENT_NOTE || e->event->kind == EVENT_PREFER) &&
               !note_is_hidden_from_team(page, e->event);
}

/* Writes the customer's unanswered messages. Returns the sequence number of the first one that it quotes, or 0. */
static int32_t unanswered_write_get_first_sequence(const CasePage *page, const Work *reply)
{
        const PageView *p = page->p;
        const Conversation *all = &page->conversation;
        JsonWriter *w = &p->q->json;
        int32_t first = 0;
        int left = 0;
        for (size_t i = 0; i < all->count; i++)
                left += is_shown_as_unanswered(page, &all->entries[i]);
        json_field_open(w, "waiting", '{');
        json_members(w, J_TEXT("answer_by", page_deadline(p, reply->due_at)), J_BOOL("is_overdue", reply->is_overdue),
                     J_BOOL("hides_latest", latest_message_is_hidden_from_team(page)),
                     J_INTEGER("omitted", MAX_OF(left - WAITING_SHOWN, 0)));
        const Text assignee = party_id(reply->assignee);
        json_field_text(w, "assignee", text_equal(assignee, page->c->owner) ? TEXT_NONE : page_name(p, assignee));
        json_field_open(w, "items", '[');
        for (size_t i = 0; i < all->count; i++)
                if (is_shown_as_unanswered(page, &all->entries[i]) && left-- <= WAITING_SHOWN) {
                        page_event_write(page, NULL, all->entries[i].event);
                        first = first ?: all->entries[i].sequence;
                }
        json_close(w, ']');
        json_close(w, '}');
        return first;
}

/* Returns whether staff have marked this message as "not resolved", which the page then shows with its text. */
static bool is_quoted_as_rejection(const CasePage *page, const CaseEvent *e)
{
        const CaseEvent *rejection = page_last_event(page, EVENT_REJECT);
        if (page->c->customer_view != CUSTOMER_REJECTS || !rejection->is_mark)
                return false;
        return text_equal(rejection->note, text_trim(e->note));
}

/* Writes the messages that the customer sent for the coming call, oldest first. Those from `first_quoted` on are left
 * out, because they are shown as unanswered. */
static void call_request_messages_write(const CasePage *page, const CallRequest *request, int32_t first_quoted)
{
        JsonWriter *w = &page->p->q->json;
        int left = 0, omitted = 0;
        for (const EventRow *row = page->newest; row < page->newest + page->count; row++)
                left += call_request_includes(request, row);

        json_field_open(w, "requests", '[');
        for (int i = page->count - 1; i >= 0; i--) {
                const EventRow *row = &page->newest[i];
                if (!call_request_includes(request, row))
                        continue;
                const bool is_recent = left-- <= REQUESTS_SHOWN;
                const bool has_time = wall_is_set(row->event.due_at);
                if (first_quoted > 0 && row->sequence >= first_quoted)
                        break;
                if (!has_time && (!page_shows_note(page, &row->event) || is_quoted_as_rejection(page, &row->event)))
                        continue;
                if (is_recent || has_time || row == request->first)
                        page_event_write(page, NULL, &row->event);
                else
                        omitted++;
        }
        json_close(w, ']');
        json_members(w, J_INTEGER("omitted", first_quoted > 0 ? 0 : omitted));
}

/* Writes the time that the rep can confirm with one tap. A later message may have withdrawn it. */
static void requested_time_write(const CasePage *page, const CallRequest *request)
{
        const PageView *p = page->p;
        if (!request->timed || request->is_time_answered || !wall_before(p->now, request->timed->event.due_at))
                return;
        const WallTime at = request->timed->event.due_at;
        json_members(&p->q->json, J_TEXT("wanted_at", page_time_input_value(p, at)), J_TEXT("wanted", page_time(p, at)),
                     J_BOOL("is_wanted_doubtful", request->latest != request->timed));
}

/* Writes the customer's latest input as "last_message", if it is a message that no longer awaits an answer. The page
 * shows other kinds of input elsewhere. */
static void last_message_write_if_answered(const CasePage *page)
{
        for (const EventRow *row = page->newest; page->has_words && row < page->newest + page->count; row++) {
                const CaseEvent *e = &row->event;
                if (e->is_mark && event_kind_is_customers(e->kind) &&
                    !events_is_undone(page->newest, (int)(row - page->newest)))
                        return;
                if (e->kind != EVENT_FLAGGED && (!case_event_is_customers(e) || text_is(e->channel, CHANNEL_AUTOMATIC)))
                        continue;
                const ConversationEntry *entry = page_conversation_entry(page, row->sequence);
                const bool is_message =
                        e->kind == EVENT_NOTE || (e->kind == EVENT_PREFER && page->c->state != CASE_OPEN);
                const bool needs_no_answer = entry && !entry->awaits_answer;
                if (is_message && e->note.len > 0 && needs_no_answer && page_shows_note(page, e))
                        page_event_write(page, "last_message", e);
                return;
        }
}

static bool case_accepts_mark(const CasePage *page, EventKind kind)
{
        return !mark_refusal(page->c, page->newest, page->count, kind);
}

/* Writes which buttons are offered for marking the customer's message as yes, no or stop: only those that would have
 * an effect. After staff have answered the message, the buttons remain only if the case can still accept a no. */
static void mark_buttons_write(const CasePage *page)
{
        const bool waits = work_find(page->work, WORK_REPLY);
        const bool takes_no = case_accepts_mark(page, EVENT_REJECT);
        if (!(takes_no || (waits && case_accepts_mark(page, EVENT_UNSUBSCRIBE))))
                return;
        const bool has_message = case_has_message_markable_as_no(page->c, page->newest, page->count) || !takes_no;
        const bool takes_yes =
                case_accepts_mark(page, EVENT_CONFIRM) && (waits || page->c->customer_view != CUSTOMER_CONFIRMS);
        const bool takes_stop = has_message && (waits || page->conversation.address_state < ADDRESS_STOPPED);
        json_key(&page->p->q->json, "marks");
        json_object(&page->p->q->json, J_BOOL("takes_no", takes_no), J_BOOL("has_message", has_message),
                    J_BOOL("is_awaited", events_await_mark(page->c, page->newest, page->count)),
                    J_BOOL("takes_yes", takes_yes), J_BOOL("takes_stop", takes_stop));
}

/* Writes the time and delivery state of the latest "Is it resolved?" message since the case was closed. */
static void resolved_question_status_write(const CasePage *page)
{
        const PageView *p = page->p;
        const ConversationEntry *last = NULL;
        for (size_t i = 0; i < page->conversation.count; i++) {
                const ConversationEntry *e = &page->conversation.entries[i];
                if (e->row && e->row->message == MESSAGE_CUSTOMER_RESOLVED &&
                    !wall_before(e->row->due_at, page->c->closed_at))
                        last = e;
        }
        json_field_open(&p->q->json, "question", '{');
        if (last) {
                json_field_text(&p->q->json, "at", page_time(p, last->at));
                page_delivery_write(page, last);
        } else {
                json_members(&p->q->json, J_WORD("delivery", "none"));
        }
        json_close(&p->q->json, '}');
}

void page_customer_messages_write(const CasePage *page)
{
        if (page->p->link.team.data && !page->has_words)
                return;
        const Work *reply = work_find(page->work, WORK_REPLY);
        const CallRequest request = call_request_find(page->c, page->newest, page->count);
        const int32_t first_quoted = reply ? unanswered_write_get_first_sequence(page, reply) : 0;
        call_request_messages_write(page, &request, first_quoted);
        requested_time_write(page, &request);
        if (!request.latest)
                last_message_write_if_answered(page);
}

/* Users may not mark or dismiss a message that they cannot read. Recording a call counts as answering the message
 * only if the page has shown that one is waiting (settles_reply). */
void page_reply_section_write(const CasePage *page)
{
        const Conversation *all = &page->conversation;
        const bool can_converse = page->has_words && !latest_message_is_hidden_from_team(page);
        page_customer_messages_write(page);
        if (can_converse)
                mark_buttons_write(page);
        if (page->c->state == CASE_CLOSED)
                resolved_question_status_write(page);
        json_members(&page->p->q->json, J_BOOL("can_converse", can_converse), J_BOOL("settles_reply", page->has_words),
                     J_BOOL("confirms_appointment", page->confirms_appointment),
                     J_BOOL("is_contact_promised", customer_awaits_promised_contact(&all->history, page->c)));
}

/* ---- Writing to the customer ---- */

static Text message_draft(const CasePage *page, Response *response)
{
        Arena *arena = page->p->q->arena;
        const Language *language = page->customer_language;
        const Text name = grapheme_excerpt(arena, response_text(response, FIELD_NAME), NAME_CHARACTERS);
        const Text greeting = name.data ? phrase_with(arena, language, PHRASE("Hello %name%,"), { "name", name })
                                        : text_from(phrase(language, PHRASE("Hello,")));
        return arena_textf(arena, TEXT_F "\n\n\n\n%s\n" TEXT_F, TEXT_ARG(greeting),
                           phrase(language, PHRASE("Kind regards,")), TEXT_ARG(page->p->reader->name));
}

Text page_mailto_subject_encoded(const CasePage *page)
{
        return sink_url(page->p->q->arena, text_from(phrase(page->customer_language, PHRASE("About your feedback"))));
}

/* Returns the name of the customer's time zone if their clock differs from the user's, and otherwise absent. */
static Text other_zone_label(const CasePage *page)
{
        const PageView *p = page->p;
        if (zone_offset(page->customer_zone, p->now) == zone_offset(p->reader->zone, p->now))
                return TEXT_NONE;
        return wording_zone(p->q->arena, page->customer_zone);
}

void page_address_and_draft_write(const CasePage *page, Response *response, bool is_reported_dead)
{
        const PageView *p = page->p;
        const Conversation *all = &page->conversation;
        const bool is_email = customer_channel_is_email(p->config);
        const bool is_dead = is_reported_dead && address_is_usable(all->address_state);
        const char *refusal = is_dead ? address_state_problem(ADDRESS_BOUNCED) : all->refusal;
        const Text given = response_text(response, is_email ? FIELD_EMAIL : FIELD_PHONE);
        JsonWriter *w = &p->q->json;
        json_members(w, J_BOOL("can_write", !refusal), J_BOOL("writes_email", is_email && !refusal),
                     J_TEXT("draft", message_draft(page, response)));
        json_key(w, "messages");
        json_object(w, J_BOOL("by_email", is_email), J_TEXT("address", grapheme_clean(p->q->arena, given, given.len)),
                    J_WORD("address_state", is_dead ? "reported" : address_state_text(all->address_state)),
                    J_TEXT("other_zone", other_zone_label(page)), J_WORD("refusal", refusal),
                    J_WORD("draft_language", language_tag(page->customer_language)));
}
