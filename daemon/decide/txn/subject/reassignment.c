#include "txn/reassignment.h"

#include "case/delivery_key.h"
#include "store/events.h"
#include "text/outside.h"
#include "text/phrase.h"
#include "txn/situation.h"

enum {
        EVENTS_MAX = 32, /* how many of a case's newest events are searched */
        NOTE_CHARACTERS = 200,
        STEP_CHARACTERS = 80,
        NEXT_STEPS_MAX = 3
};

static bool is_repeated_owner_alert(const Delivery *row)
{
        return row->message == MESSAGE_ALERT && row->why == RECIPIENT_OWNER && row->epoch > 1;
}

static bool is_to_new_owner(const Delivery *row)
{
        return is_repeated_owner_alert(row) || row->message == MESSAGE_HANDED_OVER;
}

static bool is_to_follow_up_assignee(const Delivery *row)
{
        return row->message == MESSAGE_COMMITMENT || row->message == MESSAGE_APPOINTMENT;
}

/* Returns 1 and sets *ret to the event if the notification results from a reassignment, either of the case or of the
 * commitment of somebody who has left. Otherwise returns 0 or a negative errno. */
static int reassignment_find(Txn *tx, const Case *c, const Delivery *row, const CaseEvent **ret)
{
        EventRow *events;
        if (!c || !(is_to_new_owner(row) || is_to_follow_up_assignee(row) || row->message == MESSAGE_CLAIMED))
                return 0;
        const int count = store_events(tx->store, c->number, (Page){ .limit = EVENTS_MAX }, tx->arena, &events);
        for (int i = 0; i < count; i++) {
                *ret = &events[i].event;
                if (is_to_follow_up_assignee(row) && delivery_is_of_event(row, events[i].sequence))
                        return (*ret)->kind == EVENT_DUE &&
                               ((*ret)->cover.why == COVER_LEFT || text_is((*ret)->choice, CHOICE_BULK));
                if (!is_to_follow_up_assignee(row) && (*ret)->owner.data)
                        return (*ret)->kind == EVENT_ASSIGN;
        }
        return MIN_OF(count, 0);
}

/* Returns 1 if the former owner may have lost several cases at once, 0 if not, or a negative errno. */
static int former_owner_notice_is_bulk(Txn *tx, const Case *c, const Delivery *row, bool is_read_by_person)
{
        EventRow *cause;
        const int count =
                store_events_after(tx->store, c->number, delivery_causing_event(row, c) - 1, 1, tx->arena, &cause);
        if (count <= 0)
                return count;
        const CaseEvent *event = &cause->event;
        if (text_starts(event->choice, TEXT(CHOICE_BULK)))
                return 1;
        const bool was_away = absence_at(session_absences(tx->session), row->recipient, event->at);
        return is_read_by_person && (was_away || event->cover.why != COVER_NONE);
}

/* Reassignments that the roster causes count as bulk only on channels that people read. A webhook's receiver gets
 * them one by one, like alerts. */
int reassignment_is_bulk(Txn *tx, const Case *c, const Delivery *row)
{
        const CaseEvent *event;
        const Channel *channel = config_channel(tx->config, row->channel);
        const bool is_read_by_person = channel && !channel->driver->is_system;
        if (delivery_is_of_cover(row) && !delivery_is_help_request(row))
                return is_read_by_person;
        if (delivery_is_to_former_owner(row))
                return former_owner_notice_is_bulk(tx, c, row, is_read_by_person);
        const int r = reassignment_find(tx, c, row, &event);
        if (r <= 0)
                return r;
        return text_starts(event->choice, TEXT(CHOICE_BULK)) ||
               (text_is(event->by, AUTHOR_ROSTER) && is_read_by_person);
}

static bool channel_may_show_notes(const Txn *tx, const Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        return !channel || !channel->is_team;
}

/* Sets *ret to the sentence that describes one appointment or commitment. */
static int follow_up_sentence_make(Txn *tx, const Case *c, const FollowUp *f, const Reader *reader, bool with_note,
                                   Text *ret)
{
        EventRow *row = NULL;
        const int count = f->is_appointment && with_note
                                  ? store_events_after(tx->store, c->number, f->number - 1, 1, tx->arena, &row)
                                  : 0;
        const Text what = outside_words(tx->arena, count > 0 ? row->event.note : f->what, STEP_CHARACTERS);
        const char *words = !f->is_appointment ? PHRASE("Commitment due by %when%: %what%")
                            : what.data        ? PHRASE("Appointment %when%: %what%")
                                               : PHRASE("Appointment %when%.");
        const Reader dated = { reader->zone, reader->language, .dates_past = true };
        const Text when = f->is_appointment ? wording_time(tx->arena, &dated, tx->now, f->due_at, DAY_NAMED_AT)
                                            : wording_deadline(tx->arena, reader, tx->now, f->due_at);
        *ret = phrase_with(tx->arena, reader->language, words, { "what", what }, { "when", when });
        return MIN_OF(count, 0);
}

static int next_steps_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row, const Reader *reader)
{
        for (size_t i = 0, listed = 0; i < c->follow_ups.count && listed < NEXT_STEPS_MAX; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                const bool is_listed = row->message == MESSAGE_APPOINTMENT ? f->number == delivery_follow_up_number(row)
                                                                           : text_equal(f->who, c->owner);
                Text words;
                if (!is_listed || !(f->is_appointment || f->kind == FOLLOW_UP_COMMITMENT))
                        continue;
                const int r = follow_up_sentence_make(tx, c, f, reader, channel_may_show_notes(tx, row), &words);
                if (r < 0)
                        return r;
                next_steps_add_sentence(s, words);
                listed++;
        }
        return 0;
}

static const char *reassignment_phrase(const CaseEvent *event, bool has_note)
{
        if (text_starts(event->choice, TEXT(CHOICE_SEVERITY)))
                return PHRASE("Reassigned to you because the complaint has become more serious.");
        if (text_is(event->by, AUTHOR_POLICY))
                return PHRASE("Reassigned to you because the customer is still waiting.");
        return has_note ? PHRASE("Reassigned to you by %who%: %what%") : PHRASE("Reassigned to you by %who%.");
}

int reassignment_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row)
{
        const CaseEvent *event;
        s->handover = TEXT_NONE;
        int r = occasion_and_next_steps_describe(tx, s, c, row, !is_to_new_owner(row));
        const Person *reader = is_to_new_owner(row) || is_to_follow_up_assignee(row) ? txn_recipient(tx, row) : NULL;
        if (r < 0 || !reader)
                return r;
        const Language *language = language_find(reader->language);
        const Reader eyes = { reader->zone, language };
        r = row->message == MESSAGE_COMMITMENT ? 0 : next_steps_describe(tx, s, c, row, &eyes);
        if (r < 0)
                return r;
        r = reassignment_find(tx, c, row, &event);
        if (r <= 0)
                return r;
        if (event->kind == EVENT_DUE)
                s->handover = wording_cover(s->memory, &tx->config->roster, reader, event->cover, tx->now);
        /* A substitution has its own wording. On a day off, the delegate also needs the note that came with the case. */
        const bool is_substitution = event->cover.why != COVER_NONE && event->cover.why != COVER_DAY_OFF;
        if (is_substitution || text_equal(event->by, reader->id))
                return 0;
        const Person *sender = roster_person_last(&tx->config->roster, event->by, tx->now);
        Text note = outside_words(tx->arena, event->note, NOTE_CHARACTERS);
        if (note.data && !channel_may_show_notes(tx, row))
                note = text_from(phrase(language, NOTE_HIDDEN_FROM_TEAM));
        const Text who = sender ? sender->name : text_from(phrase(language, PHRASE("an administrator")));
        const char *words = reassignment_phrase(event, note.data);
        s->handover = phrase_with(s->memory, language, words, { "who", who }, { "what", note });
        const Text cover = wording_cover(s->memory, &tx->config->roster, reader, event->cover, tx->now);
        if (cover.data)
                s->handover = arena_join(s->memory, cover, TEXT(" "), s->handover);
        return 0;
}
