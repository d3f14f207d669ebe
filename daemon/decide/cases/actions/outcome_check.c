#include "cases/outcome_check.h"

#include "access/link.h"
#include "case/delivery_key.h"
#include "cases/actions.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "stats/quantity.h"
#include "store/outbox.h"
#include "text/outside.h"
#include "txn/history.h"

enum {
        NOTE_CHARACTERS = 300
};

/* The case's state just before an action, derived from its events. */
typedef struct PriorState {
        Outcome outcome; /* OUTCOME_MAX: not closed */
        int closings;
        bool has_contact;       /* The customer was contacted since the case was last opened. */
        bool has_reopened_loss; /* The customer has reopened a lost case, and the manager was not notified. */
} PriorState;

static bool opens_or_reopens_case(const CaseEvent *e)
{
        return e->kind == EVENT_REOPEN || ((e->kind == EVENT_FLAGGED || e->kind == EVENT_REJECT) && e->has_steps);
}

static bool event_may_need_review(const CaseEvent *e)
{
        if (case_event_is_complaint(e))
                return opens_or_reopens_case(e);
        if (e->kind == EVENT_CLOSE)
                return e->outcome >= OUTCOME_LOST && e->outcome <= OUTCOME_UNREACHABLE;
        const bool is_reopened_by_staff = e->kind == EVENT_REOPEN && !case_event_is_nobodys(e);
        return e->kind == EVENT_AMEND || e->kind == EVENT_DECLINE || e->leaves_unmarked || is_reopened_by_staff;
}

static PriorState prior_state(const EventRow *newest, int count, int index)
{
        PriorState state = { OUTCOME_MAX };
        for (int i = count - 1; i > index; i--) {
                const CaseEvent *e = &newest[i].event;
                if (e->kind == EVENT_DUE || events_is_undone(newest, i))
                        continue;
                if (opens_or_reopens_case(e)) {
                        if (state.outcome != OUTCOME_MAX)
                                state.has_reopened_loss = state.outcome == OUTCOME_LOST && !event_may_need_review(e);
                        state.outcome = OUTCOME_MAX;
                        state.has_contact = false;
                }
                if (e->kind == EVENT_CLOSE || e->kind == EVENT_AMEND)
                        state.outcome = e->outcome;
                state.closings += e->kind == EVENT_CLOSE && !case_event_is_nobodys(e);
                state.has_contact |= e->kind == EVENT_CONTACT;
        }
        return state;
}

static bool event_closes_as_recovered(const CaseEvent *e)
{
        return e->kind == EVENT_CLOSE && e->outcome < OUTCOME_LOST;
}

static bool event_confirms_or_rejects(const CaseEvent *e)
{
        return e->kind == EVENT_CONFIRM || e->kind == EVENT_REJECT;
}

const char *outcome_check_reason(const EventRow *newest, int count, int index)
{
        const CaseEvent *e = &newest[index].event;
        if (!(event_may_need_review(e) || event_closes_as_recovered(e)) || events_is_undone(newest, index))
                return NULL;
        for (int i = 0; i < index && e->leaves_unmarked; i++)
                if (event_confirms_or_rejects(&newest[i].event) && !events_is_undone(newest, i))
                        return NULL;
        if (e->leaves_unmarked)
                return PHRASE("The customer wrote after the case was closed. %who% has not recorded whether they said "
                              "it was resolved.");
        const PriorState before = prior_state(newest, count, index);
        if (event_closes_as_recovered(e))
                return before.has_reopened_loss
                               ? PHRASE("The customer was recorded as lost, but %who% changed the outcome.")
                               : NULL;
        if (e->kind == EVENT_DECLINE)
                return PHRASE("%who% declined a commitment.");
        if (e->kind == EVENT_CLOSE && e->overrides_no)
                return PHRASE("The customer said the problem was not resolved. %who% closed the case without "
                              "contacting them again.");
        if (e->kind == EVENT_CLOSE)
                return before.has_contact ? PHRASE("Closed by %who%.")
                                          : PHRASE("Closed by %who% without contacting the customer.");
        if (e->kind == EVENT_AMEND && before.outcome == OUTCOME_LOST && e->outcome != OUTCOME_LOST)
                return PHRASE("The customer was recorded as lost, but %who% changed the outcome.");
        if (e->kind == EVENT_AMEND)
                return PHRASE("Corrected by %who%.");
        if (before.outcome == OUTCOME_LOST)
                return PHRASE("The customer was recorded as lost, but %who% reopened the case.");
        return before.outcome != OUTCOME_MAX && before.closings > 1 ? PHRASE("%who% reopened the case again.") : NULL;
}

bool outcome_is_checked(const EventRow *newest, int index)
{
        for (int i = 0; i <= index; i++)
                if (newest[i].event.checks >= newest[index].sequence && !events_is_undone(newest, i))
                        return true;
        return false;
}

bool outcome_may_be_checked_by(const Principal *p, const Case *c)
{
        return p->person.data && !text_equal(p->person, c->owner) && principal_supervises(p, c->owner);
}

int resolve_outcome_check(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const Principal author = principal_at_work(tx->session, act->by, tx->now);
        if (!outcome_may_be_checked_by(&author, &s->c))
                return act_refuse(tx->batch, act, PHRASE("only the owner's managers can check the outcome"));
        if (act->checks > s->c.sequence)
                return act_refuse(tx->batch, act, "the case has no such event");

        EventRow *newest;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++)
                if (newest[i].sequence == act->checks) /* A second click changes nothing. */
                        act->is_done = act->is_repeated = outcome_is_checked(newest, i);
        event->checks = (int32_t)act->checks;
        return 0;
}

/* Returns the sentence about the lost amount, with a leading space; absent if no amount was entered. */
static Text lost_amount_text(const Txn *tx, const CaseEvent *event, const Language *language)
{
        if (!event->has_amount || event->outcome != OUTCOME_LOST)
                return TEXT_NONE;
        const Text amount = quantity_text(QUANTITY_MONEY, event->amount,
                                          &(Notation){ language, tx->config->reports.currency }, tx->arena);
        return arena_join(tx->arena, TEXT(" "),
                          phrase_with(tx->arena, language, PHRASE("Revenue lost: %amount%."), { "amount", amount }));
}

/* Returns the text for the manager: the reason, any lost amount or declined commitment, and the actor's note. */
static Text manager_note_make(Txn *tx, const Subject *s, const CaseEvent *event, const char *reason,
                              const Person *reader)
{
        const Language *language = language_find(reader->language);
        const Person *actor = roster_person(&tx->config->roster, event->by, tx->now);
        const Text who = actor ? actor->name : text_from(phrase(language, PHRASE("an administrator")));
        const FollowUp *declined = event->kind == EVENT_DECLINE ? follow_up_find(s->c.follow_ups, event->keeps) : NULL;
        const Text words = declined ? arena_join(tx->arena, declined->what, TEXT(": "), event->note) : event->note;
        return text_trim(arena_join(
                tx->arena, arena_capital(tx->arena, phrase_with(tx->arena, language, reason, { "who", who })),
                lost_amount_text(tx, event, language), TEXT(" "), outside_words(tx->arena, words, NOTE_CHARACTERS)));
}

static int readers_notify(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next, StepList readers,
                          const char *reason)
{
        readers = steps_without(readers, event->by);
        for (size_t i = 0; i < readers.count; i++) {
                const Step *reader = &readers.items[i];
                const Delivery row = { .case_number = next->number,
                                       .epoch = next->epoch,
                                       .key = delivery_key_of_event(next->sequence, OCCURRENCE_OWN),
                                       .sequence = next->sequence,
                                       .recipient = reader->recipient,
                                       .why = reader->why,
                                       .message = reader->message,
                                       .due_at = reader->due_at };
                Subject about = *s;
                about.saying = about.doubt = NULL;
                about.note = manager_note_make(tx, s, event, reason, txn_recipient(tx, &row));
                tx->batch->result.figures.rungs[reader->message]++;
                const int r = outbox_enqueue(tx, &about, next, &row);
                if (r < 0)
                        return r;
        }
        return 0;
}

static int managers_notify(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next, Message message,
                           const char *reason)
{
        return readers_notify(tx, s, event, next, ladder_tell_above(&s->scene, message, tx->arena), reason);
}

static bool delivery_has_not_left(Txn *tx, const Delivery *row)
{
        return row->state == DELIVERY_PENDING && !outbox_is_in_flight(tx, row->row);
}

/* Drops the unsent lines that ask the manager to check the events from `first` to `last`. */
static int checks_withdraw(Txn *tx, const Case *next, int32_t first, int32_t last, Text reason)
{
        Delivery *rows;
        const int count = store_deliveries_pending(tx->store, next->number, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                Delivery *row = &rows[i];
                const bool is_of_events = row->sequence >= first && row->sequence <= last;
                if (row->message != MESSAGE_OUTCOME_CHECK || !is_of_events || !delivery_has_not_left(tx, row))
                        continue;
                const int r = outbox_drop(tx, row, reason);
                if (r < 0)
                        return r;
        }
        return MIN_OF(count, 0);
}

/* Returns whether the undo's own message reaches its reader now, and not with their next summary. */
static bool undo_message_is_immediate(const Txn *tx, const Subject *s, const Case *next, const Step *message)
{
        const Delivery row = { .case_number = next->number,
                               .key = delivery_key_of_event(next->sequence, 0),
                               .recipient = message->recipient,
                               .why = message->why,
                               .message = message->message };
        return outbox_list_kind(tx, s, next, &row) != LIST_OF_SUMMARY;
}

/* Drops the notices of an undone loss that have not left, and corrects the others at once. */
static int loss_withdraw(Txn *tx, const Subject *s, const CaseEvent *undo, const Case *next)
{
        Delivery *rows;
        const int count = history_loss_reports_list(tx, next, undo->undoes, &rows);
        if (count < 0)
                return count;
        StepList readers = { 0 };
        for (Delivery *row = rows; row < rows + count; row++) {
                if (delivery_has_not_left(tx, row)) {
                        const int r = outbox_drop(tx, row, TEXT("the action was undone"));
                        if (r < 0)
                                return r;
                        continue;
                }
                readers = steps_without(readers, row->recipient);
                steps_append(&readers, ladder_tell(&s->scene, row->recipient, row->why, MESSAGE_LOSS_UNDONE, tx->arena),
                             tx->arena);
        }
        for (size_t i = 0; i < undo->tells.count; i++)
                if (undo_message_is_immediate(tx, s, next, &undo->tells.items[i]))
                        readers = steps_without(readers, undo->tells.items[i].recipient);
        return readers_notify(tx, s, undo, next, readers,
                              PHRASE("The customer was recorded as lost, but %who% undid this."));
}

static int undo_withdraw_notices(Txn *tx, const Subject *s, const CaseEvent *undo, const Case *next)
{
        const int r = checks_withdraw(tx, next, undo->undoes, undo->undoes, TEXT("the action was undone"));
        const bool ends_loss = case_is_lost(&s->c) && !case_is_lost(next);
        return r < 0 || !ends_loss ? r : loss_withdraw(tx, s, undo, next);
}

/* Drops the unsent notices about unmarked replies. They need no review once the customer's yes or no is recorded. */
static int unmarked_reply_notices_withdraw(Txn *tx, const Case *next, const EventRow *newest, int count)
{
        for (int i = 0; i < count; i++) {
                if (!newest[i].event.leaves_unmarked)
                        continue;
                const int32_t sequence = newest[i].sequence;
                const int r = checks_withdraw(tx, next, sequence, sequence, TEXT("the customer has said yes or no"));
                if (r < 0)
                        return r;
        }
        return 0;
}

/* Returns whether `previous` is a contact that the event's author recorded in the minute before the event. */
static bool contact_just_precedes_event(const CaseEvent *previous, const CaseEvent *event)
{
        return previous->kind == EVENT_CONTACT && text_equal(previous->by, event->by) &&
               wall_since(event->at, previous->at).us < SPAN_MINUTE.us;
}

int outcome_check_notify(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next)
{
        if ((next->mode != MODE_LIVE && next->mode != MODE_TOO_OLD) || next->is_drill)
                return 0;
        if (event->kind == EVENT_UNDO)
                return undo_withdraw_notices(tx, s, event, next);
        if (event->checks > 0) {
                const int32_t last = MIN_OF(event->checks, s->c.sequence);
                const int r = checks_withdraw(tx, next, 1, last, TEXT("a manager has checked the outcome"));
                if (r < 0)
                        return r;
        }
        EventRow *newest = NULL;
        const bool is_verdict = event_confirms_or_rejects(event) && case_claims_resolution(&s->c);
        const bool may_reverse_loss = event_closes_as_recovered(event) && next->epoch > 1;
        if (!event_may_need_review(event) && !is_verdict && !may_reverse_loss)
                return 0;
        const int count = store_events(tx->store, next->number, PAGE_ALL, tx->arena, &newest);
        if (count <= 0)
                return count;
        int r = is_verdict ? unmarked_reply_notices_withdraw(tx, next, newest, count) : 0;
        const char *reason = outcome_check_reason(newest, count, 0);
        if (r < 0 || !reason)
                return r;
        CaseEvent shown = *event; /* If a contact and a closing were saved together, the note is in the contact. */
        if (!shown.note.data && count > 1 && contact_just_precedes_event(&newest[1].event, event))
                shown.note = newest[1].event.note;
        /* For an unmarked reply, show the customer's last message. */
        for (int i = count - 1; i > 0 && event->leaves_unmarked; i--)
                shown.note = newest[i].event.wants_answer ? newest[i].event.note : shown.note;
        event = &shown;
        if (case_is_lost(next) && !case_is_lost(&s->c)) {
                r = managers_notify(tx, s, event, next, MESSAGE_LOST, reason);
                if (r < 0 || !tx->config->quiet.has_daily_summary) /* A second message would only repeat this one. */
                        return r;
        }
        return managers_notify(tx, s, event, next, MESSAGE_OUTCOME_CHECK, reason);
}
