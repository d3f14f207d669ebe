/* page_history.c - writes the case page's event history, and the confirmation of the action that the user has just
 * saved. */
#include <errno.h>

#include "cases/actions.h"
#include "cases/mark.h"
#include "config/taxonomy.h"
#include "history_notices.h"
#include "outbox/customer.h"
#include "page_parts.h"
#include "roster/person_label.h"
#include "stats/quantity.h"
#include "text/grapheme.h"
#include "text/localize.h"
#include "web/web.h"

enum {
        HISTORY_EVENTS = 50,       /* The number of recent events shown by default, not counting timers. */
        HISTORY_EVENTS_MAX = 1000, /* The number shown with ?all. */
        COMMENT_CHARACTERS = 2000
};

static const CaseEvent NO_EVENT = { .kind = EVENT_KIND_MAX };

const CaseEvent *page_event(const CasePage *page, int32_t sequence)
{
        return sequence > 0 && sequence <= page->count ? &page->newest[page->count - sequence].event : &NO_EVENT;
}

const CaseEvent *page_last_event(const CasePage *page, EventKind kind)
{
        for (int i = 0; i < page->count; i++)
                if (page->newest[i].event.kind == kind && !events_is_undone(page->newest, i))
                        return &page->newest[i].event;
        return &NO_EVENT;
}

bool page_event_is_by_staff(const PageView *p, const CaseEvent *e)
{
        return text_is(e->by, AUTHOR_ADMINISTRATOR) || roster_named(&p->config->roster, e->by);
}

Text page_money_exact(const PageView *p, double amount)
{
        const Notation notation = { p->eyes.language, p->config->reports.currency };
        return localize_money(amount, MONEY_CENTS, &notation, p->q->arena);
}

Text page_money_if_known(const PageView *p, Real amount)
{
        const Notation notation = { p->eyes.language, p->config->reports.currency };
        return amount.is_known ? quantity_text(QUANTITY_MONEY, amount.number, &notation, p->q->arena) : TEXT_NONE;
}

/* Returns the team channel through whose link the event was recorded, or absent. */
static Text event_team_channel(const CaseEvent *e)
{
        return text_is(e->door, DOOR_TEAM) ? e->caller : TEXT_NONE;
}

/* Returns the time of the upcoming appointment that this one replaced, or unset if the event moved none. */
static WallTime appointment_moved_from(const CasePage *page, const CaseEvent *e)
{
        if (e->kind != EVENT_APPOINTMENT)
                return WALL_NONE;
        for (size_t i = 0; i < e->follow_ups.count; i++) {
                const FollowUp *change = &e->follow_ups.items[i];
                const CaseEvent *booking = page_event(page, change->number);
                const bool ends_appointment = !wall_is_set(change->due_at) && booking->kind == EVENT_APPOINTMENT;
                if (ends_appointment && wall_before(e->at, booking->due_at) && booking->due_at.us != e->due_at.us)
                        return booking->due_at;
        }
        return WALL_NONE;
}

/* Writes an event as a JSON object, which the caller must close. The note, amount and cause are included only with
 * has_words, because notes may quote the customer. `commitment` is the text of the commitment that the event
 * settles. */
static void event_object_open(const CasePage *page, const CaseEvent *e, bool has_words, Text commitment)
{
        const PageView *p = page->p;
        JsonWriter *w = &p->q->json;
        const WallTime done_at = case_event_done_at(e);
        const bool has_outcome = e->kind == EVENT_CLOSE || e->kind == EVENT_AMEND;
        const Text who = case_event_is_customers(e) ? text_from(phrase(p->eyes.language, PHRASE("The customer")))
                                                    : page_name(p, e->by);
        const bool quotes_response = e->kind == EVENT_FLAGGED && e->note.data && e->response_id.data;
        json_open(w, '{');
        json_members(
                w, J_TEXT("at", page_time(p, e->kind == EVENT_FLAGGED ? e->submitted_at : done_at)),
                J_TEXT("recorded", page_time(p, wall_since(e->at, done_at).us < SPAN_MINUTE.us ? WALL_NONE : e->at)),
                J_WORD("kind", event_kind_text(e->kind)), J_TEXT("who", who),
                J_BOOL("is_you", text_equal(e->by, p->reader->id)),
                J_BOOL("is_by_person", page_event_is_by_staff(p, e)), J_BOOL("by_itself", case_event_is_nobodys(e)),
                J_BOOL("is_customers", case_event_is_customers(e) || quotes_response));
        json_members(w, J_BOOL("is_manual", source_is_manual(e->source)), J_TEXT("via_team", event_team_channel(e)),
                     J_BOOL("is_mark", e->is_mark),
                     J_BOOL("is_to_you", text_equal(e->kind == EVENT_REFER ? e->keeper : e->owner, p->reader->id)),
                     J_TEXT("former_due", page_time(p, appointment_moved_from(page, e))));
        json_members(w, J_TEXT("result", e->result), J_TEXT("channel", e->channel),
                     J_TEXT("to", e->owner.data ? page_name(p, e->owner) : TEXT_NONE),
                     J_TEXT("keeper", e->keeper.data ? page_name(p, e->keeper) : TEXT_NONE),
                     J_TEXT("due", page_time(p, e->due_at)),
                     J_WORD("outcome", has_outcome ? outcome_words(e->outcome) : NULL));
        /* The template shows a translated text for a note without an author. */
        if (has_words && !(e->kind == EVENT_NOTE && case_event_is_nobodys(e))) {
                const Text note = text_is(e->by, AUTHOR_ROSTER)
                                          ? person_labels_insert(&p->config->roster, e->note, p->q->arena)
                                          : e->note;
                json_members(w, J_TEXT("note", note), J_TEXT("commitment", commitment),
                             J_TEXT("amount", e->has_amount ? page_money_exact(p, e->amount) : TEXT_NONE),
                             J_TEXT("cause",
                                    e->cause.data ? cause_label(p->config, e->cause, p->eyes.language) : TEXT_NONE));
                page_correction_write(p, &e->correction);
        }
}

static void event_write(const CasePage *page, const CaseEvent *e, bool has_words)
{
        event_object_open(page, e, has_words, TEXT_NONE);
        json_close(&page->p->q->json, '}');
}

bool page_shows_note(const CasePage *page, const CaseEvent *e)
{
        if (!page->has_words || !page->p->link.team.data)
                return page->has_words;
        if (!case_event_is_customers(e))
                return false;
        for (int i = 0; i < page->quotation_count; i++)
                if (text_equal(page_event(page, page->quotations[i].sequence)->note, e->note))
                        return true;
        return e->note.len == 0;
}

void page_event_write(const CasePage *page, const char *key, const CaseEvent *e)
{
        if (e == &NO_EVENT)
                return;
        if (key)
                json_key(&page->p->q->json, key);
        event_write(page, e, page_shows_note(page, e));
}

/* Returns the index in page->newest of the user's last action if it is recent enough to undo, and otherwise -1. */
static int recent_own_action_find(const CasePage *page)
{
        const EventRow *newest = page->newest;
        int i = 0;
        while (i < page->count && !text_equal(newest[i].event.by, page->p->reader->id))
                i++;
        if (i == page->count || wall_since(page->p->now, newest[i].event.at).us >= UNDO_MINUTES * SPAN_MINUTE.us)
                return -1;
        if (page->p->link.team.data && !text_equal(event_team_channel(&newest[i].event), page->p->link.team))
                return -1;
        return newest[i].event.kind == EVENT_FLAGGED || events_is_undone(newest, i) || case_is_forgotten(page->c) ? -1
                                                                                                                  : i;
}

/* Returns whether two events come from one form submission, which records up to two events in one transaction. */
static bool is_same_submission(const CaseEvent *a, const CaseEvent *b)
{
        return a->at.us == b->at.us && text_equal(a->by, b->by) && text_equal(a->door, b->door) &&
               (text_is(a->door, "page") || text_is(a->door, DOOR_TEAM));
}

void page_saved_write(const CasePage *page)
{
        const PageView *p = page->p;
        JsonWriter *w = &p->q->json;
        const int i = recent_own_action_find(page);
        if (i < 0)
                return;
        const EventRow *last = &page->newest[i];
        const CaseEvent *earlier = page_event(page, last->sequence - 1);
        const bool is_pair = is_same_submission(earlier, &last->event);
        const bool is_undoable_kind = last->event.kind != EVENT_UNDO && !event_kind_is_final(last->event.kind);
        if (is_undoable_kind && !(last->event.is_mark && mark_undo_refusal(page->newest, last->sequence)))
                json_members(w, J_INTEGER("undo", last->sequence),
                             J_INTEGER("undo_earlier", is_pair ? last->sequence - 1 : 0));
        /* Show the confirmation only right after saving, not when the user returns later through a newer link. */
        if (p->link.is_stable ? !web_parameter(p->q->arena, p->query, "saved").data
                              : p->link.sequence >= last->sequence)
                return;
        json_key(w, "saved");
        event_write(page, &last->event, false);
        if (is_pair) {
                json_key(w, "saved_earlier");
                event_write(page, earlier, false);
        }
        if (last->event.kind == EVENT_CLOSE && !page->c->is_drill)
                json_members(w, J_WORD("warning", outcome_warning(page->c, last->event.outcome)));
        if (last->event.is_mark && last->event.kind == EVENT_UNSUBSCRIBE && page->c->state != CASE_CLOSED)
                json_members(w, J_WORD("warning", MARK_UNCLOSED_WARNING));
        if (last->event.kind == EVENT_APPOINTMENT && page->is_appointment_blocked)
                json_members(w, J_WORD("warning", APPOINTMENT_BLOCKED_WARNING));
        if (last->event.kind == EVENT_DECLINE && page->c->informs_customer)
                json_members(w, J_WORD("warning", DECLINE_WARNING));
        if (last->event.kind == EVENT_ASSIGN && last->event.cover.why == COVER_DAY_OFF)
                json_members(w, J_WORD("warning", CASE_COVERED_WARNING));
        if (last->event.kind == EVENT_REFER)
                json_members(w, J_WORD("warning", referral_warning(&p->config->roster, &last->event)));
}

/* If the case has several responses, loads the comment of this event's response into e->note. The top of the page
 * shows only one response, so the history quotes each. */
static int event_comment_load_if_several(const CasePage *page, CaseEvent *e)
{
        const PageView *p = page->p;
        const bool is_only = page_last_event(page, EVENT_FLAGGED) == page_event(page, 1);
        const bool has_response = e->kind == EVENT_FLAGGED && e->response_id.data;
        const bool may_read = page->has_words && !case_page_is_cut(page);
        if (!has_response || is_only || !may_read)
                return 0;
        ResponseRow row;
        Response response;
        int r = store_response_find(session_store(p->session), e->source, e->response_id, p->q->arena, &row);
        if (r >= 0)
                r = page_response_load(p, page->c, row.row, p->q->arena, &response);
        if (r >= 0 && response_text(&response, FIELD_COMMENT).len > 0)
                e->note = grapheme_lines(p->q->arena, response_text(&response, FIELD_COMMENT), COMMENT_CHARACTERS);
        return r == -ENOENT ? 0 : r;
}

/* ---- the timeline ------------------------------------------------------------------------------------------------ */

/* Writes a conversation entry that has no case event, such as an automatic message or an unsubscription. Other
 * entries are skipped. */
static void eventless_entry_write(const CasePage *page, const ConversationEntry *e, HistoryNotices *notices)
{
        const PageView *p = page->p;
        JsonWriter *w = &p->q->json;
        if (e->event || (case_page_is_cut(page) && (e->sequence == 0 || e->sequence >= page->history_end)))
                return;
        history_notices_flush(p, notices);
        json_open(w, '{');
        json_members(w, J_TEXT("at", page_time(p, e->at)), J_WORD("kind", conversation_kind_text(e->kind)),
                     J_TEXT("note", page->has_words ? e->text : TEXT_NONE));
        if (e->row) {
                json_members(w, J_WORD("message", message_text(e->row->message)));
                page_delivery_write(page, e);
        }
        json_close(w, '}');
}

static int history_entry_write(const CasePage *page, const EventRow *row, bool is_undone, HistoryNotices *notices)
{
        const PageView *p = page->p;
        const int32_t end = page->history_end;
        const ConversationEntry *said = page_conversation_entry(page, row->sequence);
        const bool is_own = text_equal(row->event.by, p->reader->id);
        CaseEvent quoted = row->event;
        const int r = event_comment_load_if_several(page, &quoted);
        if (r < 0 || quoted.kind == EVENT_DUE)
                return r;
        history_notices_flush(p, notices);
        const bool shows_note = page->has_words && (is_own || row->sequence < end);
        const bool shows_commitment = quoted.keeps < end && quoted.kind != EVENT_UNDELIVERED;
        event_object_open(page, &quoted, shows_note,
                          shows_commitment ? page_event(page, quoted.keeps)->note : TEXT_NONE);
        json_members(&p->q->json, J_BOOL("awaits_answer", said && said->awaits_answer), J_BOOL("is_undone", is_undone));
        if (quoted.kind == EVENT_UNDO) {
                json_key(&p->q->json, "undone");
                event_write(page, page_event(page, quoted.undoes), false);
        }
        if (said && said->row)
                page_delivery_write(page, said);
        json_close(&p->q->json, '}');
        return 0;
}

/* Returns how many of the newest events to show. Timer events are not counted towards the limit, or the reminders of
 * a long overdue case would displace everything that people did. */
static int shown_event_count(const CasePage *page, int limit)
{
        int shown = 0;
        for (int counted = 0; shown < page->count && counted < limit; shown++)
                counted += page->newest[shown].event.kind != EVENT_DUE;
        return shown;
}

int page_history_write(const CasePage *page)
{
        const PageView *p = page->p;
        const Conversation *all = &page->conversation;
        const bool shows_all = web_parameter(p->q->arena, p->query, "all").data != NULL;
        const int shown = shown_event_count(page, shows_all ? HISTORY_EVENTS_MAX : HISTORY_EVENTS);
        json_members(&p->q->json, J_BOOL("is_shortened", page->count > shown), J_BOOL("shows_all", shows_all),
                     J_BOOL("has_conversation", page->has_messages || all->count > 0));
        const bool *is_undone = events_find_undone(page->newest, page->count, p->q->arena);
        Case replayed = { .number = page->c->number };
        HistoryNotices notices = { 0 };
        size_t next = 0;
        json_field_open(&p->q->json, "story", '[');
        for (int i = page->count - 1; i >= 0; i--) {
                const EventRow *row = &page->newest[i];
                CaseOutcome outcome;
                case_step(&replayed, &row->event, p->q->arena, &outcome);
                replayed = outcome.next;
                for (; next < all->count && wall_before(all->entries[next].at, row->event.at); next++)
                        if (i + 1 < shown || shown == page->count)
                                eventless_entry_write(page, &all->entries[next], &notices);
                if (i >= shown || (row->sequence > page->history_end && !text_equal(row->event.by, p->reader->id)))
                        continue;
                const int r = history_entry_write(page, row, is_undone[row->sequence], &notices);
                if (r < 0)
                        return r;
                history_notices_add(p, &row->event, &outcome, &notices);
        }
        for (; next < all->count; next++)
                eventless_entry_write(page, &all->entries[next], &notices);
        history_notices_flush(p, &notices);
        json_close(&p->q->json, ']');
        return 0;
}
