/* page_status.c - writes the top of the case page: the case's status, what is due, and colleagues' requests to the
 * user. */
#include "case/call_progress.h"
#include "case/deadline.h"
#include "case/resolution_history.h"
#include "case/work.h"
#include "cases/actions.h"
#include "config/taxonomy.h"
#include "page_parts.h"
#include "query/work_queue.h"

/* Makes `form` the initially expanded form, if is_due is true and none has been chosen yet. The first call wins, so
 * the most urgent parts of the page are written first. */
static void focus_set_if_unset(CasePage *page, bool is_due, Text form)
{
        if (is_due && !page->focus.data)
                page->focus = form;
}

static void dates_and_deadlines_write(const CasePage *page)
{
        const PageView *p = page->p;
        const Case *c = page->c;
        const WallTime answered_at = page_last_event(page, EVENT_FLAGGED)->submitted_at;
        const bool is_moved = wall_before(c->resolve_by_policy, c->resolve_by);
        bool has_entry = false; /* True if staff have entered a complaint in this case. */
        for (int i = 0; i < page->count; i++)
                has_entry |= source_is_manual(page->newest[i].event.source);
        json_members(&p->q->json, J_TEXT("answered", page_time(p, answered_at)), J_BOOL("has_entry", has_entry),
                     J_BOOL("is_entered", source_is_manual(page_last_event(page, EVENT_FLAGGED)->source)),
                     J_BOOL("is_late", case_is_overdue(c, p->now)), J_TEXT("contacted", page_time(p, c->contacted_at)),
                     J_TEXT("closed", page_time(p, c->closed_at)));
        page_call_due_write(p, c);
        json_members(
                &p->q->json, J_TEXT("resolve_by", page_deadline(p, c->resolve_by)),
                J_TEXT("moved_from", page_time(p, is_moved ? c->resolve_by_policy : WALL_NONE)),
                J_BOOL("is_unresolved", case_is_unresolved(c, p->now)),
                J_BOOL("asks_customer", c->informs_customer && (c->state != CASE_CLOSED || case_claims_resolution(c))),
                J_BOOL("is_confirmed", c->customer_view == CUSTOMER_CONFIRMS));
        const Resolution *last = resolution_last(c->resolutions);
        json_members(&p->q->json, J_TEXT("missed_at", page_time(p, last ? last->missed_at : WALL_NONE)),
                     J_BOOL("has_corrected_address", last && last->is_corrected));
}

/* Asks a user who recorded a contact after the deadline when the call took place, because it may have been in time.
 * The question is skipped if the case was reopened after its deadline. */
static void late_contact_time_question_write(CasePage *page)
{
        const CaseEvent *contact = page_last_event(page, EVENT_CONTACT);
        if (!deadline_was_met_late(page->c) || !text_equal(contact->by, page->p->reader->id) ||
            wall_before(deadline_current(page->c).due_at, page->c->submitted_at))
                return;
        json_members(&page->p->q->json, J_BOOL("asks_call_time", true), J_TEXT("call_channel", contact->channel));
        focus_set_if_unset(
                page, !wall_is_set(contact->happened_at) && wall_since(page->p->now, contact->at).us < SPAN_HOUR.us,
                TEXT("call-time"));
}

static int help_requests_write(CasePage *page)
{
        const PageView *p = page->p;
        const Case *c = page->c;
        Txn tx = txn_new(p->session, p->q->arena, p->now);
        bool can_answer = false;
        json_field_open(&p->q->json, "help", '[');
        for (const Work *work = page->work.items; work < page->work.items + page->work.count; work++) {
                if (work->kind != WORK_HELP)
                        continue;
                const FollowUp *f = work->follow_up;
                CaseEvent request = *page_event(page, f->number);
                request.keeper = party_id(work->assignee);
                page_event_write(page, NULL, &request);
                const int r = help_may_answer(&tx, c, f, request.by, p->reader->id);
                if (r < 0)
                        return r;
                can_answer |= r > 0;
        }
        json_close(&p->q->json, ']');
        json_field_bool(&p->q->json, "can_answer", can_answer);
        focus_set_if_unset(page, can_answer, TEXT("answer"));
        return 0;
}

static bool cover_is_listed_earlier(WorkList list, const Work *work)
{
        for (const Work *earlier = list.items; earlier < work; earlier++)
                if (earlier->cover != COVER_NONE && text_equal(party_id(earlier->assignee), party_id(work->assignee)))
                        return true;
        return false;
}

/* Writes who acts for each assignee who is away or has a day off. */
static void substitutes_write(const CasePage *page)
{
        const PageView *p = page->p;
        json_field_open(&p->q->json, "covers", '[');
        for (const Work *work = page->work.items; work < page->work.items + page->work.count; work++)
                if (work->cover != COVER_NONE && !cover_is_listed_earlier(page->work, work))
                        json_object(&p->q->json, J_TEXT("who", page_name(p, party_id(work->acting))),
                                    J_TEXT("assignee", page_name(p, party_id(work->assignee))));
        json_close(&p->q->json, ']');
}

/* Writes what the user should read before calling: the customer's answer to "Is it resolved?", the hand-over, and a
 * colleague's unread note. */
static void notes_before_call_write(const CasePage *page)
{
        const Case *c = page->c;
        const EventRow *got = events_last_owner(page->newest, page->count);
        const CaseEvent *unread = page_event(page, c->unread_note);
        if (c->customer_view != CUSTOMER_SILENT)
                page_event_write(
                        page, "verdict",
                        page_last_event(page, c->customer_view == CUSTOMER_REJECTS ? EVENT_REJECT : EVENT_CONFIRM));
        if (got && got->event.kind == EVENT_ASSIGN && page_event_is_by_staff(page->p, &got->event))
                page_event_write(page, "hand_over", &got->event);
        if (unread->kind == EVENT_NOTE && !case_event_is_customers(unread) && page->s->role == RECIPIENT_OWNER)
                page_event_write(page, "unread", unread);
}

/* Returns when the next attempt is due, as My work shows it; unset if that is now, or a planned call stands for it. */
static WallTime next_attempt_time(const CasePage *page)
{
        const PageView *p = page->p;
        const Work *call = work_find(page->work, WORK_CALL);
        if (!call || call->is_scheduled)
                return WALL_NONE;
        return wall_before(p->now, call->starts_at) ? call->starts_at : WALL_NONE;
}

/* Writes the pending calls and the next retry. A case can have both a planned call and an appointment with the
 * customer. */
static void planned_calls_write(const CasePage *page)
{
        const PageView *p = page->p;
        const Case *c = page->c;
        const FollowUp *appointment = follow_up_appointment(c->follow_ups, p->now);
        JsonWriter *w = &p->q->json;
        bool is_agreed = false;
        json_field_open(w, "planned", '[');
        for (const Work *call = page->work.items; call < page->work.items + page->work.count; call++) {
                if (!work_is_timed_call(call))
                        continue;
                const bool is_plan = call->kind == WORK_PLANNED_CALL;
                json_object(w, J_TEXT("due", page_time(p, call->due_at)),
                            J_TEXT("who", page_name(p, party_id(call->assignee))), J_BOOL("is_plan", is_plan),
                            J_BOOL("misses_deadline", is_plan && call_would_miss_deadline(c, p->now, call->due_at)));
                is_agreed |= !is_plan && c->appointments > 0;
        }
        json_close(w, ']');
        json_members(w, J_BOOL("is_agreed", is_agreed),
                     J_TEXT("upcoming", page_time(p, appointment ? appointment->due_at : WALL_NONE)),
                     J_TEXT("retry", page_time(p, next_attempt_time(page))));
}

/* The groups of commitments, in the order in which the page lists them. */
typedef enum CommitmentRank {
        RANK_READERS_DUE,
        RANK_READERS,
        RANK_OTHERS_DUE,
        RANK_OTHERS,
        RANK_MAX,
} CommitmentRank;

static CommitmentRank commitment_rank(const CasePage *page, const Work *work)
{
        const PageView *p = page->p;
        const bool is_due = zone_day(p->reader->zone, work->due_at) <= zone_day(p->reader->zone, p->now);
        const bool is_readers = principal_has_owner_rights(&p->principal, party_id(work->assignee)) ||
                                principal_has_owner_rights(&p->principal, party_id(work->acting));
        if (is_readers)
                return is_due ? RANK_READERS_DUE : RANK_READERS;
        return is_due ? RANK_OTHERS_DUE : RANK_OTHERS;
}

static bool commitment_is_visible(const CasePage *page, const FollowUp *f)
{
        const PageView *p = page->p;
        const bool is_hidden_from_former_owner = f->number >= page->history_end && !text_equal(f->who, p->reader->id);
        if (is_hidden_from_former_owner)
                return false;
        const bool is_team_summary = p->link.team.data && !page->has_words;
        return !is_team_summary || principal_has_owner_rights(&p->principal, f->who);
}

static void commitment_write(CasePage *page, const Work *work, bool is_wanted)
{
        const FollowUp *f = work->follow_up;
        const PageView *p = page->p;
        Arena *arena = p->q->arena;
        JsonWriter *w = &p->q->json;
        const Text assignee = party_id(work->assignee);
        const Text form = arena_textf(arena, "commitment-%d", (int)f->number);
        focus_set_if_unset(page, is_wanted, form);
        json_open(w, '{');
        json_members(w, J_INTEGER("event", f->number), J_TEXT("what", f->what), J_TEXT("due", page_time(p, f->due_at)),
                     J_BOOL("is_late", work->is_overdue), J_TEXT("who", page_name(p, assignee)),
                     J_BOOL("is_you", text_equal(assignee, p->reader->id)),
                     J_TEXT("reschedule", arena_textf(arena, "reschedule-%d", (int)f->number)),
                     J_TEXT("decline", arena_textf(arena, "decline-%d", (int)f->number)));
        page_form_state_write(page, form);
        page_input_fields_write(p, f->number);
        json_close(w, '}');
}

/* Writes the commitments, and offers to expand the most relevant one. The owner of an unclosed case usually comes to
 * work on the case itself, so for them only a due commitment of their own is expanded. */
static void commitments_write(CasePage *page)
{
        const Case *c = page->c;
        JsonWriter *w = &page->p->q->json;
        const bool has_case = page->s->role == RECIPIENT_OWNER && c->state != CASE_CLOSED;
        const CommitmentRank wanted = has_case ? RANK_READERS_DUE : RANK_OTHERS_DUE;
        json_field_open(w, "commitments", '[');
        for (CommitmentRank rank = 0; rank < RANK_MAX; rank++)
                for (const Work *work = page->work.items; work < page->work.items + page->work.count; work++) {
                        if (work->kind != WORK_COMMITMENT || !commitment_is_visible(page, work->follow_up))
                                continue;
                        if (commitment_rank(page, work) == rank)
                                commitment_write(page, work, rank <= wanted);
                }
        json_close(w, ']');
        json_field_bool(w, "commitments_first", c->state != CASE_OPEN || text_starts(page->focus, TEXT("commitment-")));
}

/* Only closedloopd itself sets the outcomes after OUTCOME_UNREACHABLE. */
static bool outcome_is_chosen_by_staff(Outcome o)
{
        return o <= OUTCOME_UNREACHABLE;
}

static bool outcome_is_possible(const Case *c, Outcome o)
{
        if (c->mode == MODE_UNIT)
                return o == OUTCOME_ALREADY_HANDLED || o == OUTCOME_NOT_A_COMPLAINT;
        if (o == OUTCOME_RECOVERED || o == OUTCOME_PARTLY)
                return wall_is_set(c->contacted_at);
        return outcome_is_chosen_by_staff(o);
}

static void outcome_options_write(const CasePage *page)
{
        JsonWriter *w = &page->p->q->json;
        json_field_open(w, "outcomes", '[');
        for (Outcome o = 0; o < OUTCOME_MAX; o++) {
                const bool is_current = text_is(page->c->outcome, outcome_text(o));
                if (is_current || outcome_is_possible(page->c, o))
                        json_object(w, J_WORD("name", outcome_is_chosen_by_staff(o) ? outcome_text(o) : ""),
                                    J_TEXT("label", text_from(phrase(page->p->eyes.language, outcome_words(o)))),
                                    J_BOOL("is_current", is_current));
        }
        json_close(w, ']');
}

static void closing_details_write(CasePage *page)
{
        const PageView *p = page->p;
        const Case *c = page->c;
        const CaseEvent *e = p->link.team.data ? page_event(page, 0) : page_last_event(page, EVENT_CLOSE);
        const bool has_amount = c->measure.amount.is_known && !p->link.team.data;
        const bool can_amend = access_decide(&p->principal, OPERATION_AMEND, c) != ACCESS_NONE;
        JsonWriter *w = &p->q->json;
        json_members(w, J_BOOL("can_amend", can_amend), J_BOOL("is_questioned", case_outcome_is_questioned(c)));
        focus_set_if_unset(page, can_amend && case_outcome_is_questioned(c), TEXT("amend"));
        outcome_options_write(page);
        if (!page->has_words)
                return;
        json_key(w, "closing");
        json_object(w, J_TEXT("initial", c->cause),
                    J_TEXT("cause", c->cause.data ? cause_label(p->config, c->cause, p->eyes.language) : TEXT_NONE),
                    J_BOOL("is_unlisted",
                           c->cause.data && !text_is_among(c->cause, p->config->causes, p->config->cause_count)),
                    J_TEXT("amount", has_amount ? page_money_exact(p, c->measure.amount.number) : TEXT_NONE),
                    J_TEXT("reference", e->reference), J_TEXT("credit", e->credit), J_BOOL("may_quote", e->may_quote),
                    J_TEXT("note", e->note));
}

/* Returns whether, since the last contact, the customer has changed a response, or has responded again without a new
 * call being requested. */
static bool has_new_response_since_contact(const CasePage *page)
{
        for (int i = 0; i < page->count && page->newest[i].event.kind != EVENT_CONTACT; i++)
                if (page->newest[i].event.kind == EVENT_CHANGED || page->newest[i].event.reached_in != 0)
                        return true;
        return false;
}

/* Returns whether something remains to be done for the customer, before the case should be closed. */
static bool customer_awaits_work(WorkList list)
{
        for (const Work *work = list.items; work < list.items + list.count; work++)
                if (work_is_timed_call(work) || work->kind == WORK_COMMITMENT || work->kind == WORK_REPLY)
                        return true;
        return false;
}

void page_deadlines_and_calls_write(const CasePage *page)
{
        dates_and_deadlines_write(page);
        if (!case_page_is_cut(page) && !case_is_forgotten(page->c))
                planned_calls_write(page);
}

int page_status_write(CasePage *page)
{
        const Case *c = page->c;
        const bool is_shown = !case_page_is_cut(page) && !case_is_forgotten(c);
        page_deadlines_and_calls_write(page);
        if (is_shown) {
                const int r = help_requests_write(page);
                if (r < 0)
                        return r;
                substitutes_write(page);
                notes_before_call_write(page);
                page_reply_section_write(page);
                late_contact_time_question_write(page);
        }
        if (is_shown && c->state == CASE_CLOSED)
                closing_details_write(page);
        commitments_write(page);

        const bool waits = customer_awaits_work(page->work);
        focus_set_if_unset(page, c->state != CASE_OPEN && has_new_response_since_contact(page), TEXT("reopen"));
        focus_set_if_unset(page, !waits && (c->state == CASE_CONTACTED || c->mode == MODE_UNIT), TEXT("close"));
        return 0;
}
