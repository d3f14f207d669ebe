/* help_end.c - tells those who were asked for help that the request has ended without them: it was withdrawn, somebody
 * else has answered it, or the case was closed. */
#include "case/delivery_key.h"
#include "case/work.h"
#include "cases/actions.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "txn/history.h"

static bool request_was_delivered(const Txn *tx, const Delivery *row)
{
        return row->state == DELIVERY_ACCEPTED || (row->state == DELIVERY_PENDING && outbox_is_in_flight(tx, row->row));
}

static bool reader_needs_notice(const Txn *tx, const CaseEvent *event, const CaseOutcome *outcome, Text reader)
{
        if (text_equal(reader, event->by) || absence_at(session_absences(tx->session), reader, tx->now))
                return false;
        for (size_t i = 0; i < outcome->tell_count; i++)
                if (text_equal(outcome->tells[i].recipient, reader))
                        return false;
        return true;
}

/* Chooses the kind of the notice and sets its words. Returns MESSAGE_MAX if there is none. A note would start another
 * incident on a pager, so a withdrawal only acknowledges the present one, which ends with the contact or the closing. */
static Message notice_prepare(const Txn *tx, const Delivery *request, const CaseEvent *event, const Case *next,
                              Subject *about)
{
        const Channel *channel = config_channel(tx->config, request->channel);
        if (channel && channel->driver->has_incidents) {
                subject_say(about, NULL, TEXT_NONE, TEXT_NONE);
                return event->kind == EVENT_UNDO ? MESSAGE_CLAIMED : MESSAGE_MAX;
        }
        if (next->state == CASE_CLOSED) {
                subject_say(about, NULL, TEXT_NONE, next->outcome);
                return MESSAGE_CLOSED;
        }
        const char *words = event->kind == EVENT_UNDO
                                    ? PHRASE("%who% withdrew the request for help.")
                                    : PHRASE("%who% has dealt with the request for help, so you don't need to.");
        subject_say(about, words, event->by, TEXT_NONE);
        about->answered_by = TEXT_NONE;
        return MESSAGE_NOTE;
}

static int reader_notify(Txn *tx, const Subject *s, const Delivery *request, const CaseEvent *event, const Case *next)
{
        Subject about = *s;
        const Message message = notice_prepare(tx, request, event, next, &about);
        const Person *reader = txn_recipient(tx, request);
        if (message == MESSAGE_MAX || !reader)
                return 0;
        const Delivery row = { .case_number = next->number,
                               .epoch = next->epoch,
                               .key = delivery_key_of_event(next->sequence, 0),
                               .sequence = next->sequence,
                               .recipient = reader->id,
                               .why = message == MESSAGE_NOTE ? RECIPIENT_PERSON : request->why,
                               .message = message,
                               .due_at = hours_next_open(&reader->hours, reader->zone, tx->now) };
        return outbox_enqueue(tx, &about, next, &row);
}

static int readers_notify(Txn *tx, Subject *s, const FollowUp *request, const CaseEvent *event,
                          const CaseOutcome *outcome)
{
        Delivery *rows;
        const int count = history_help_requests_list(tx, &s->c, request, &rows);
        if (count < 0)
                return count;
        const Staff staff = txn_staff(tx);
        const Work work = work_of(&s->c, request, &staff, tx->arena);
        int r = subject_answer(tx, s);
        for (const Delivery *row = rows; row < rows + count && r >= 0; row++) {
                if (!request_was_delivered(tx, row) || !work_belongs_to(&work, row->recipient))
                        continue;
                if (reader_needs_notice(tx, event, outcome, row->recipient))
                        r = reader_notify(tx, s, row, event, &outcome->next);
        }
        return r;
}

int help_end_notify(Txn *tx, Subject *s, const CaseEvent *event, const CaseOutcome *outcome)
{
        /* A new request replaces the earlier one, and an erasure leaves nothing to write about. */
        if (event->kind == EVENT_ESCALATE || event->kind == EVENT_FORGET)
                return 0;
        const Case *c = &s->c;
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (work_kind_of(c, f) != WORK_HELP || follow_up_find(outcome->next.follow_ups, f->number))
                        continue;
                const int r = readers_notify(tx, s, f, event, outcome);
                if (r < 0)
                        return r;
        }
        return 0;
}
