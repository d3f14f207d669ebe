/* page_history.c - the events of the case page: its history, and the confirmation of what the reader has just saved. */
#include <errno.h>

#include "cases/inputs.h"
#include "config/taxonomy.h"
#include "page_parts.h"
#include "text/grapheme.h"
#include "web/web.h"

enum {
        HISTORY_EVENTS = 50,       /* the newest */
        HISTORY_EVENTS_MAX = 1000, /* with ?all */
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

bool page_event_is_by_person(const PageView *p, const CaseEvent *e)
{
        return text_is(e->by, "administrator") || roster_person_last(&p->config->roster, e->by, p->now);
}

/* Notes may quote the customer, so they count as words. commitment: the one that the event settles. */
static void event_write(const PageView *p, const CaseEvent *e, bool has_words, Text commitment)
{
        JsonWriter *w = &p->q->json;
        const WallTime done_at = case_event_done_at(e);
        const bool has_outcome = e->kind == EVENT_CLOSE || e->kind == EVENT_AMEND;
        const Text who = case_event_is_customers(e) ? text_from(phrase(p->eyes.language, PHRASE("The customer")))
                                                    : page_name(p, e->by);
        json_open(w, '{');
        json_members(
                w, J_TEXT("at", page_time(p, e->kind == EVENT_FLAGGED ? e->submitted_at : done_at)),
                J_TEXT("recorded", page_time(p, wall_since(e->at, done_at).us < SPAN_MINUTE.us ? WALL_NONE : e->at)),
                J_WORD("kind", event_kind_text(e->kind)), J_TEXT("who", who),
                J_BOOL("is_you", text_equal(e->by, p->reader->id)),
                J_BOOL("is_by_person", page_event_is_by_person(p, e)), J_BOOL("by_itself", case_event_is_nobodys(e)),
                J_BOOL("is_customers", case_event_is_customers(e) ||
                                               (e->kind == EVENT_FLAGGED && e->note.data && e->response_id.data)));
        json_members(w, J_TEXT("result", e->result), J_TEXT("channel", e->channel),
                     J_TEXT("to", e->owner.data ? page_name(p, e->owner) : TEXT_NONE),
                     J_TEXT("keeper", e->keeper.data ? page_name(p, e->keeper) : TEXT_NONE),
                     J_TEXT("due", page_time(p, e->due_at)),
                     J_WORD("outcome", has_outcome ? outcome_words(e->outcome) : NULL));
        if (has_words) {
                json_members(w, J_TEXT("note", e->note), J_TEXT("commitment", commitment),
                             J_TEXT("cause",
                                    e->cause.data ? cause_label(p->config, e->cause, p->eyes.language) : TEXT_NONE));
                page_correction_write(p, &e->correction);
        }
        json_close(w, '}');
}

void page_event_write(const CasePage *page, const char *key, const CaseEvent *e)
{
        if (e == &NO_EVENT)
                return;
        if (key)
                json_key(&page->p->q->json, key);
        event_write(page->p, e, page->has_words, TEXT_NONE);
}

/* The index of the reader's last action while they can undo it; else negative. */
static int saved_find(const CasePage *page)
{
        const EventRow *newest = page->newest;
        int i = 0;
        while (i < page->count && !text_equal(newest[i].event.by, page->p->reader->id))
                i++;
        if (i == page->count || wall_since(page->p->now, newest[i].event.at).us >= UNDO_MINUTES * SPAN_MINUTE.us)
                return -1;
        return events_is_undone(newest, i) || case_is_forgotten(page->c) ? -1 : i;
}

/* One Save records up to two events, in one transaction. */
static bool is_same_save(const CaseEvent *a, const CaseEvent *b)
{
        return a->at.us == b->at.us && text_equal(a->by, b->by) && text_is(a->door, "page") && text_is(b->door, "page");
}

void page_saved_write(const CasePage *page)
{
        const PageView *p = page->p;
        JsonWriter *w = &p->q->json;
        const int i = saved_find(page);
        if (i < 0)
                return;
        const EventRow *last = &page->newest[i];
        const CaseEvent *earlier = page_event(page, last->sequence - 1);
        const bool is_pair = is_same_save(earlier, &last->event);
        if (last->event.kind != EVENT_UNDO)
                json_members(w, J_INTEGER("undo", last->sequence),
                             J_INTEGER("undo_earlier", is_pair ? last->sequence - 1 : 0));
        if (p->link.sequence >= last->sequence) /* the link is newer than the action: the reader has come back */
                return;
        json_key(w, "saved");
        event_write(p, &last->event, false, TEXT_NONE);
        if (is_pair) {
                json_key(w, "saved_earlier");
                event_write(p, earlier, false, TEXT_NONE);
        }
        if (last->event.kind == EVENT_CLOSE && !page->c->is_drill)
                json_members(w, J_WORD("warning", outcome_warning(page->c, last->event.outcome)));
}

/* The escalation steps that the event has run. Its own steps do not say: those that are due may still be held back. */
static void told_write(const PageView *p, const CaseEvent *e, const CaseOutcome *outcome)
{
        for (size_t i = 0; i < outcome->tell_count && (e->kind == EVENT_DUE || e->kind == EVENT_FLAGGED); i++) {
                const Delivery *s = &outcome->tells[i];
                if ((s->rung >= 0 || s->message == MESSAGE_JOINED || s->message == MESSAGE_UNRESOLVED) &&
                    !text_starts(s->recipient, TEXT("channel:")))
                        json_object(&p->q->json, J_TEXT("at", page_time(p, e->at)), J_WORD("kind", "told"),
                                    J_TEXT("who", page_name(p, s->recipient)),
                                    J_BOOL("is_you", text_equal(s->recipient, p->reader->id)),
                                    J_WORD("message", message_text(s->message)));
        }
}

/* The top of the page shows one response. Where a case has several, the history quotes each. */
static int comment_load(const CasePage *page, CaseEvent *e)
{
        const PageView *p = page->p;
        const bool is_only = page_last_event(page, EVENT_FLAGGED) == page_event(page, 1);
        if (e->kind != EVENT_FLAGGED || !e->response_id.data || is_only || !page->has_words || case_page_is_cut(page))
                return 0;
        ResponseRow row;
        Response response;
        int r = store_response_find(session_store(p->session), e->source, e->response_id, p->q->arena, &row);
        if (r >= 0)
                r = page_response_load(p, page->c, row.row, p->q->arena, &response);
        if (r >= 0 && response_text(&response, FIELD_COMMENT).len > 0)
                e->note = grapheme_excerpt(p->q->arena, response_text(&response, FIELD_COMMENT), COMMENT_CHARACTERS);
        return r == -ENOENT ? 0 : r;
}

int page_history_write(const CasePage *page)
{
        const PageView *p = page->p;
        const int32_t end = page->history_end;
        const bool shows_all = web_parameter(p->q->arena, p->query, "all").data != NULL;
        const int shown = shows_all ? HISTORY_EVENTS_MAX : HISTORY_EVENTS;
        json_members(&p->q->json, J_BOOL("is_shortened", page->count > shown), J_BOOL("shows_all", shows_all));
        Case replayed = { .number = page->c->number };
        json_field_open(&p->q->json, "story", '[');
        for (int i = page->count - 1; i >= 0; i--) {
                const CaseEvent *e = &page->newest[i].event;
                const int32_t sequence = page->newest[i].sequence;
                const bool is_own = text_equal(e->by, p->reader->id);
                CaseOutcome outcome;
                case_step(&replayed, e, p->q->arena, &outcome);
                replayed = outcome.next;
                if (i >= shown || (sequence > end && !is_own))
                        continue;
                CaseEvent quoted = *e;
                const int r = comment_load(page, &quoted);
                if (r < 0)
                        return r;
                if (e->kind != EVENT_DUE)
                        event_write(p, &quoted, page->has_words && (is_own || sequence < end),
                                    e->keeps < end ? page_event(page, e->keeps)->note : TEXT_NONE);
                told_write(p, e, &outcome);
        }
        json_close(&p->q->json, ']');
        return 0;
}
