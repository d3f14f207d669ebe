/* outdated.c - lists the deliberate changes of behaviour since the first release with scenario tests, and matches
 * failed checks to them. */
#include "rehearsal/outdated.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "case/daily_summary.h"
#include "case/delivery_key.h"
#include "cases/actions.h"
#include "former_wording.h"
#include "math/rhythm.h"
#include "message/layout.h"
#include "outbox/customer.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "query/query.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/outbox.h"
#include "store/tallies.h"
#include "text/outside.h"
#include "txn/situation.h"

enum {
        FORECAST_STEPS = 32,
        RESOLUTION_LIMIT_DAYS = 30, /* The default of resolution.at_most, which older configurations do not set. */
};

/* The effects that a change has on the messages, fields or refusals that its `subject` names. */
enum {
        ADDED = 1 << 0,    /* The messages may arrive although they are not expected. */
        DROPPED = 1 << 1,  /* The messages may be missing. */
        RETIMED = 1 << 2,  /* The messages reach the same recipient at another time. */
        LISTED = 1 << 3,   /* The messages come at the same time, but as entries of a list. */
        REPLACED = 1 << 4, /* The same recipient gets the message named by `successor` instead. */
        REWORDED = 1 << 5, /* The messages may have any text. */
        FIELD = 1 << 6,    /* `subject` names case fields, which may have another value. */
        ALLOWED = 1 << 7,  /* `subject` is a former reason for refusing an action that is now allowed. */
        /* After a warning for this change, only a case's owner, rule and customer are still checked strictly. */
        DIVERGES = 1 << 8,
        CASELESS = 1 << 9,     /* The messages belong to no case. */
        READDRESSED = 1 << 10, /* Somebody else gets the same message, by the start of their next working hours. */
        MOVED = ADDED | RETIMED,
};

/* A case as it was when a message was decided, or as it is now. */
typedef struct Situation {
        World *w;
        const ToldEntry *entry;
        Text recipient;         /* The recipient of a missing message, as the scenario names them; otherwise absent. */
        const EventRow *events; /* The case's events, newest first. */
        int count;
} Situation;

struct BehaviourChange {
        const char *after; /* The last release with the former behaviour. */
        unsigned effects;
        const char *subject; /* The affected names, as "a|b"; each is a pattern for fnmatch(). */
        /* The condition for the change. If NULL, it always applies, even without a case. */
        bool (*applies)(const Situation *s);
        const char *text;
        const char *successor; /* For REPLACED, the names of the replacing messages, in the same form as `subject`. */
};

static bool name_matches(Text name, const char *patterns, Arena *arena)
{
        const Text pattern = arena_textf(arena, "@(%s)", patterns);
        return fnmatch(pattern.data, arena_text(arena, name).data, FNM_EXTMATCH) == 0;
}

/* ---- situations ------------------------------------------------------------------------------------------------- */

static int events_count(const Situation *s, EventKind kind)
{
        int count = 0;
        for (int i = 0; i < s->count; i++)
                count += s->events[i].event.kind == kind;
        return count;
}

static bool is_reassigned(const Situation *s)
{
        return events_count(s, EVENT_ASSIGN) > 0;
}

static bool is_for_manager(const Situation *s)
{
        return s->entry->why == RECIPIENT_MANAGER || s->entry->why == RECIPIENT_CATCH_ALL;
}

static bool has_undo(const Situation *s)
{
        return events_count(s, EVENT_UNDO) > 0;
}

static bool has_undo_and_amendment(const Situation *s)
{
        return has_undo(s) && events_count(s, EVENT_AMEND) > 0;
}

static bool has_failed_alert(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (s->events[i].event.alert == ALERT_GIVEN_UP)
                        return true;
        return false;
}

static bool was_silenced(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (s->events[i].event.silence != 0)
                        return true;
        return false;
}

static bool is_handed_back(const Situation *s)
{
        return is_reassigned(s) && (events_count(s, EVENT_ASSIGN) > 1 || has_undo(s));
}

static bool assignment_skipped_former_owner(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (text_ends(s->events[i].event.choice, TEXT(" has already passed this case on")))
                        return true;
        return false;
}

static bool has_declined_contact(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (event_declines_contact(&s->events[i].event))
                        return true;
        return false;
}

static bool is_moved_review(const Situation *s)
{
        return s->entry->is_moved_review;
}

static bool has_silent_young_source(const Situation *s)
{
        const Config *config = s->w->stage.config;
        TallyList days;
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++)
                if (store_tallies(session_store(s->w->stage.session), TALLY_SOURCE, source->name, RHYTHM_DAYS,
                                  s->w->arena, &days) >= 0 &&
                    days.count > 0) {
                        const Rhythm r = rhythm_of_answers(days, zone_day(config->zone, s->w->stage.now));
                        if (r.is_learnt && r.days < 14 && r.quiet_days >= r.limit)
                                return true;
                }
        return false;
}

static bool has_task(const Situation *s)
{
        return events_count(s, EVENT_COMMIT) + events_count(s, EVENT_REFER) + events_count(s, EVENT_APPOINTMENT) > 0;
}

/* Returns true if the case had a task before its latest event, or has one and the message goes to a delegate. This
 * excludes the message that announces a new task. */
static bool has_earlier_task(const Situation *s)
{
        const Situation earlier = { .events = s->events + 1, .count = s->count - 1 };
        return has_task(&earlier) || (s->entry->is_cover && has_task(s));
}

static bool has_task_and_is_for_former_owner(const Situation *s)
{
        return has_task(s) && is_reassigned(s) && s->recipient.data &&
               events_name_owner(s->events + 1, s->count - 1, s->recipient);
}

static bool has_task_due_past_resolution_max_days(const Situation *s)
{
        const WallTime limit = wall_add(s->events[s->count - 1].event.at, span_times(SPAN_DAY, RESOLUTION_LIMIT_DAYS));
        /* The three days allow for the notice period after an appointment, which may span a weekend. */
        for (int i = 0; i < s->count; i++)
                if (wall_before(limit, wall_add(s->events[i].event.due_at, span_times(SPAN_DAY, 3))))
                        return true;
        return false;
}

static bool has_decline_and_close(const Situation *s)
{
        return events_count(s, EVENT_DECLINE) > 0 && events_count(s, EVENT_CLOSE) > 0;
}

static bool last_event_sets_outcome(const Situation *s)
{
        const CaseEvent *e = &s->events[0].event;
        return e->kind == EVENT_CLOSE || e->kind == EVENT_AMEND;
}

static bool is_reopened(const Situation *s)
{
        return events_count(s, EVENT_REOPEN) > 0;
}

static bool is_appointment_after_reopening(const Situation *s)
{
        return s->events[0].event.kind == EVENT_APPOINTMENT && is_reopened(s);
}

static bool has_event_preserving_appointment(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (s->events[i].event.keeps_appointment &&
                    (s->events[i].event.kind == EVENT_CONTACT || s->events[i].event.kind == EVENT_PLAN ||
                     wall_is_set(s->events[i].event.window_ends_at)))
                        return true;
        return false;
}

static bool has_customer_rejection(const Situation *s)
{
        return events_count(s, EVENT_REJECT) > 0;
}

/* Returns true if the customer's "no" joined another case, or came although the customer had never been contacted. */
static bool has_joined_or_uncontacted_rejection(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (s->events[i].event.is_joined_no)
                        return true;
        return has_customer_rejection(s) && events_count(s, EVENT_CONTACT) == 0;
}

static bool has_confirmation_with_comment(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if (e->kind == EVENT_CONFIRM && e->note.data && !e->wants_answer && !e->is_mark)
                        return true;
        }
        return false;
}

static bool customer_wants_answer_or_rejects(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (s->events[i].event.wants_answer)
                        return true;
        return has_customer_rejection(s);
}

/* Returns true if the case changed its policy and the scenario does not know that. A scenario that expects the new
 * policy's alert knows it, unless the case was contacted or closed: earlier releases sent that alert too. */
static bool has_policy_change_unknown_to_scenario(const Situation *s)
{
        const EventRow *row = s->events;
        while (row < s->events + s->count && !row->event.changes_policy)
                row++;
        if (row == s->events + s->count)
                return false;
        if (events_count(s, EVENT_CONTACT) + events_count(s, EVENT_CLOSE) > 0)
                return true;
        for (const Told *t = s->w->told; t < s->w->told + s->w->told_count; t++)
                if (t->is_expected && t->message == MESSAGE_ALERT && t->case_number == row->case_number &&
                    t->entries[0].sequence >= row->sequence)
                        return false;
        return true;
}

static bool was_opened_live_despite_max_age(const Situation *s)
{
        const CaseEvent *first = &s->events[s->count - 1].event;
        const Source *source = config_source(s->w->stage.config, first->source);
        return source && first->mode == MODE_LIVE && wall_since(first->at, first->submitted_at).us > source->max_age.us;
}

static bool is_rate_limited_by_new_message(const Situation *s)
{
        World *w = s->w;
        for (const Told *t = w->told; quiet_is_on(&w->stage.config->quiet) && t < w->told + w->told_count; t++)
                if (told_goes_to(t, s->recipient) && (message_is_optional(t->message) || outdated_extra(w, t)))
                        return true;
        return false;
}

static bool phone_channel_lacks_calling_code(const Situation *s)
{
        const Config *config = s->w->stage.config;
        return !customer_channel_is_email(config) && !config->customers.calling_code.data;
}

static bool is_in_new_summary(const Situation *s)
{
        return s->entry->is_in_new_summary;
}

static bool is_redacted(const Situation *s)
{
        return s->entry->is_redacted;
}

/* Returns the person who replaces an owner's manager who has left, or TEXT_NONE. */
static Text departed_managers_replacement(const Situation *s)
{
        const Roster *roster = &s->w->stage.config->roster;
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                const Party owner =
                        roster_party(roster, e->cover.why == COVER_AWAY ? e->cover.of : e->owner, s->w->stage.now);
                const Text manager =
                        party_is_somebody(owner) ? roster_manager(roster, owner, s->w->stage.now) : TEXT_NONE;
                if (manager.data && !text_equal(manager, party_manager(owner)))
                        return manager;
        }
        return TEXT_NONE;
}

/* Returns true if the replacing manager gets the message as manager, or has inherited the case. A missing message to
 * the owner is never explained this way. */
static bool concerns_replacing_manager(const Situation *s)
{
        const Text manager = departed_managers_replacement(s);
        const EventRow *assigned = events_last_owner(s->events, s->count);
        if (!manager.data || !assigned)
                return false;
        const Text owner = assigned->event.owner;
        if (text_equal(s->recipient, owner) || text_is(s->recipient, recipient_kind_text(RECIPIENT_OWNER)))
                return false;
        return is_for_manager(s) || text_equal(owner, manager);
}

static bool is_redacted_with_customer_message(const Situation *s)
{
        return s->entry->is_redacted && customer_wants_answer_or_rejects(s);
}

static bool has_earlier_loss(const Situation *s)
{
        for (int i = 1; i < s->count; i++)
                if (s->events[i].event.outcome == OUTCOME_LOST)
                        return true;
        return false;
}

static bool has_reopened_loss(const Situation *s)
{
        return has_earlier_loss(s) && events_count(s, EVENT_CLOSE) > 1;
}

static bool has_loss_with_amount(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (s->events[i].event.outcome == OUTCOME_LOST && s->events[i].event.has_amount)
                        return true;
        return false;
}

static bool complaint_is_joined_by_other_id(const Situation *s)
{
        const CaseEvent *first = &s->events[s->count - 1].event;
        for (int i = 0; i < s->count && case_event_is_complaint(first); i++)
                if (s->events[i].event.kind == EVENT_FLAGGED && !case_event_is_complaint(&s->events[i].event) &&
                    !text_equal(s->events[i].event.customer, first->customer))
                        return true;
        return false;
}

static bool latest_event_has_lost_outcome(const Situation *s)
{
        return s->events[0].event.outcome == OUTCOME_LOST;
}

static bool is_closed_as_unreachable(const Situation *s)
{
        return s->events[0].event.outcome == OUTCOME_UNREACHABLE;
}

static bool has_event_from_reply(const Situation *s)
{
        for (int i = 0; i < s->count; i++)
                if (text_is(s->events[i].event.door, DOOR_REPLY))
                        return true;
        return false;
}

/* Returns true if staff answered the customer's reply to the closing question without marking it as yes or no, or if
 * the customer's own "yes" settled it. */
static bool closing_question_reply_is_settled(const Situation *s)
{
        for (const EventRow *row = s->events; row < s->events + s->count; row++)
                if (row->event.leaves_unmarked ||
                    (row->event.kind == EVENT_CONFIRM && row->event.answers && !row->event.is_mark))
                        return true;
        return false;
}

static bool has_delivery(const Situation *s, bool (*matches)(const Txn *tx, const Delivery *row))
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Txn tx = txn_new(s->w->stage.session, arena, s->w->stage.now);
        Delivery *rows;
        const int count = store_deliveries(tx.store, &(DeliveryFilter){ s->entry->case_number }, arena, &rows);
        for (int i = 0; i < count; i++)
                if (matches(&tx, &rows[i]))
                        return true;
        return false;
}

static bool is_held_up_by_outage(const Txn *tx UNUSED, const Delivery *row)
{
        return delivery_is_held_up_by_outage(row);
}

/* A resent message also keeps its channel paused, which can delay the messages of any case. */
static bool scenario_has_long_outage(const Situation *s)
{
        return has_delivery(&(Situation){ s->w, &(ToldEntry){ 0 } }, is_held_up_by_outage);
}

static bool is_undelivered_alert(const Txn *tx UNUSED, const Delivery *row)
{
        return is_owner_alert(row->message, row->why) && row->fell_over && row->state != DELIVERY_ACCEPTED;
}

static bool has_late_alert(const Situation *s)
{
        return has_failed_alert(s) || has_delivery(s, is_undelivered_alert);
}

static bool is_readdressed(const Txn *tx, const Delivery *row)
{
        if (row->instead_of.data &&
            recipient_message_cover_reason(tx, row, row->instead_of, tx->now) == COVER_UNREACHABLE)
                return true;
        return row->detail.data &&
               name_matches(row->detail, "*no longer responsible*|not sent: *it goes to*|* is back: *", tx->arena);
}

static bool has_readdressed_delivery(const Situation *s)
{
        return has_delivery(s, is_readdressed);
}

static bool avoids_team_channel(const Txn *tx, const Delivery *row)
{
        const Channel *usual = outbox_first_channel(tx, &(Delivery){ .recipient = row->recipient });
        return usual && usual->is_team && usual != outbox_first_channel(tx, row);
}

static bool has_message_avoiding_team_channel(const Situation *s)
{
        return has_delivery(s, avoids_team_channel);
}

static bool is_private_copy_of_rejection(const Situation *s)
{
        return s->events[0].event.kind == EVENT_REJECT && has_message_avoiding_team_channel(s);
}

static bool is_outcome_check_on_team_channel(const Txn *tx, const Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        return row->message == MESSAGE_OUTCOME_CHECK && channel && channel->is_team;
}

static bool has_outcome_check_on_team_channel(const Situation *s)
{
        return has_delivery(s, is_outcome_check_on_team_channel);
}

static bool escalates_to_webhook(const Txn *tx, const Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        if (!tx->config->quiet.has_daily_summary || !channel)
                return false;
        return channel->driver->is_system && row->why != RECIPIENT_OWNER && txn_recipient(tx, row);
}

static bool has_escalation_to_webhook(const Situation *s)
{
        return has_delivery(s, escalates_to_webhook);
}

static bool event_extends_resolution_deadline(const CaseEvent *e)
{
        const FollowUp *deadline = follow_up_find(e->follow_ups, FOLLOW_UP_OF_CASE);
        return deadline && wall_is_set(e->resolve_by_policy) && wall_before(e->resolve_by_policy, deadline->due_at);
}

/* Returns true if work was finished early after the resolution deadline had been extended. */
static bool has_kept_extension(const Situation *s)
{
        bool is_kept = false;
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if (is_kept && event_extends_resolution_deadline(e))
                        return true;
                const bool is_early_visit = e->kind == EVENT_CONTACT && e->keeps_appointment &&
                                            follow_up_last(e->follow_ups, FOLLOW_UP_CALL);
                is_kept |= e->kind == EVENT_KEPT || is_early_visit;
        }
        return false;
}

static bool has_appointment_since_contact(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if (e->kind == EVENT_CONTACT && !events_is_undone(s->events, i))
                        return false;
                if (e->kind == EVENT_APPOINTMENT && wall_is_set(e->paused_until))
                        return true;
        }
        return false;
}

/* Returns true if the message takes the place of a line in its recipient's next summary. */
static bool replaces_summary_line(const World *w, const Told *t)
{
        const Person *reader = roster_person_last(&w->stage.config->roster, t->recipient, w->stage.now);
        if (!reader || !reader->gets_daily_summary)
                return false;
        if (t->message == MESSAGE_LOSS_UNDONE)
                return true;
        const bool is_escalation = t->message == MESSAGE_WINDOW_MISSED && t->why != RECIPIENT_OWNER;
        return is_escalation && wall_since(list_morning(LIST_OF_SUMMARY, reader, t->at), t->at).us <= SPAN_HOUR.us;
}

static const Told *next_list_to_recipient(const World *w, const Told *after)
{
        for (const Told *t = after + 1; t < w->told + w->told_count; t++)
                if (t->message == MESSAGE_LIST && text_equal(t->recipient, after->recipient))
                        return t;
        return NULL;
}

static bool has_attempt_by_colleague(const Situation *s)
{
        const EventRow *assigned = events_last_owner(s->events, s->count);
        for (int i = 0; assigned && i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if (event_kind_is_attempt(e->kind) && !events_is_undone(s->events, i) &&
                    !text_equal(e->by, assigned->event.owner))
                        return true;
        }
        return false;
}

/* Returns the list that has the situation's entry, or NULL. */
static const Told *list_of_entry(const Situation *s)
{
        for (const Told *t = s->w->told; t < s->w->told + s->w->told_count; t++)
                for (size_t i = 0; t->message == MESSAGE_LIST && i < t->entry_count; i++)
                        if (s->entry == &t->entries[i])
                                return t;
        return NULL;
}

static bool is_listed_with_appointment(const Situation *s)
{
        return list_of_entry(s) && events_count(s, EVENT_APPOINTMENT) > 0;
}

static bool is_listed_at_its_deadline(const Situation *s)
{
        const Told *list = list_of_entry(s);
        for (int i = 0; list && i < s->count; i++)
                if (s->events[i].event.window_ends_at.us == list->at.us)
                        return true;
        return false;
}

/* Returns true if the entry's summary has lost an obsolete line, or if the reader of a missing summary has. */
static bool summary_has_lost_obsolete_line(const Situation *s)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Told *list = list_of_entry(s);
        const CaseList all = cases_read(s->w, arena);
        for (const Case *c = all.cases; c < all.cases + all.count; c++) {
                Delivery *rows;
                const int count = store_deliveries(session_store(s->w->stage.session), &(DeliveryFilter){ c->number },
                                                   arena, &rows);
                for (int i = 0; i < count; i++) {
                        const Delivery *row = &rows[i];
                        if (row->state != DELIVERY_DROPPED || !text_is(row->detail, SUMMARY_LINE_OBSOLETE))
                                continue;
                        if (list && text_equal(list->recipient, row->recipient) && list->at.us == row->ended_at.us)
                                return true;
                        const Told line = { .recipient = row->recipient, .why = row->why };
                        if (s->recipient.data && told_goes_to(&line, s->recipient))
                                return true;
                }
        }
        return false;
}

/* Returns true if the entry is in a summary that has lost a line to an earlier message, or if that summary is missing. */
static bool is_in_shortened_summary(const Situation *s)
{
        for (const Told *t = s->w->told; t < s->w->told + s->w->told_count; t++) {
                if (!replaces_summary_line(s->w, t))
                        continue;
                const Told *summary = next_list_to_recipient(s->w, t);
                const bool is_awaited = !summary || !summary->is_expected;
                if (s->recipient.data && is_awaited && told_goes_to(t, s->recipient))
                        return true;
                for (size_t i = 0; summary && i < summary->entry_count; i++)
                        if (s->entry == &summary->entries[i])
                                return true;
        }
        return false;
}

/* Returns true for a notice to a former owner that 0.7.0 did not send. It sent one only for the reassignment of an open
 * case, to somebody who was not away, and while nothing else had happened to the case. */
static bool is_new_notice_to_former_owner(const Situation *s)
{
        const CaseEvent *cause = &s->events[0].event;
        const EventRow *former = events_last_owner(s->events + 1, s->count - 1);
        if (!s->entry->is_to_former_owner || !former)
                return false;
        const bool is_for_absence = cause->cover.why == COVER_AWAY && text_is(cause->by, "roster");
        if (s->entry->is_overtaken || cause->kind != EVENT_ASSIGN || is_for_absence)
                return true;
        return absence_at(session_absences(s->w->stage.session), former->event.owner, cause->at);
}

static bool was_worked_on_in_silence(const Situation *s)
{
        const bool has_work = has_task(s) || events_count(s, EVENT_PLAN) > 0 || customer_wants_answer_or_rejects(s);
        return was_silenced(s) && (has_work || events_count(s, EVENT_ATTEMPT) + events_count(s, EVENT_MESSAGE) > 0);
}

/* Returns true if the owner of an open case has begun an absence that ends before its appointment. */
static bool has_appointment_after_absence(const Situation *s)
{
        const AbsenceList absences = session_absences(s->w->stage.session);
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if (e->kind != EVENT_APPOINTMENT || !wall_is_set(e->paused_until))
                        continue;
                const Text owner = events_last_owner(s->events + i, s->count - i)->event.owner;
                const WallTime leaves_at = absence_begins(absences, owner, e->at);
                const bool has_begun = !wall_before(s->w->stage.now, leaves_at);
                if (has_begun && !wall_before(e->due_at, absence_ends(absences, owner, leaves_at)))
                        return true;
        }
        return false;
}

static bool has_attempt_before_appointment(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if (event_kind_is_attempt(e->kind) && wall_is_set(e->paused_until) &&
                    events_count(s, EVENT_APPOINTMENT) > 0)
                        return true;
        }
        return false;
}

static bool is_reopened_on_day_off(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if ((e->kind == EVENT_REOPEN || e->kind == EVENT_REJECT) && e->cover.why == COVER_DAY_OFF)
                        return true;
        }
        return false;
}

static bool is_reopened_with_first_deadline(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                if (e->kind == EVENT_REOPEN && text_is(e->by, "survey") && wall_before(e->submitted_at, e->at))
                        return true;
        }
        return false;
}

static bool was_too_old(const Situation *s)
{
        return s->count > 0 && s->events[s->count - 1].event.mode == MODE_TOO_OLD;
}

static bool covers_day_off(const Txn *tx, const Delivery *row)
{
        const Person *meant =
                row->instead_of.data ? roster_person(&tx->config->roster, row->instead_of, tx->now) : NULL;
        return meant && meant->covered_weekdays & 1 << zone_local(meant->zone, row->due_at).weekday;
}

static bool is_outcome_for_day_off_delegate(const Txn *tx, const Delivery *row)
{
        return row->message == MESSAGE_OUTCOME_QUESTIONED && covers_day_off(tx, row);
}

static bool has_outcome_for_day_off_delegate(const Situation *s)
{
        return has_delivery(s, is_outcome_for_day_off_delegate);
}

static bool is_request_for_substitute(const Txn *tx UNUSED, const Delivery *row)
{
        return delivery_is_help_request(row) && row->instead_of.data;
}

static bool has_request_for_substitute(const Situation *s)
{
        return has_delivery(s, is_request_for_substitute);
}

static bool has_commitment_due_off_duty(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const FollowUpList work = s->events[i].event.follow_ups;
                for (const FollowUp *f = work.items; f < work.items + work.count; f++) {
                        const Person *p = roster_person_last(&s->w->stage.config->roster, f->who, s->w->stage.now);
                        if (f->kind != FOLLOW_UP_COMMITMENT || !wall_is_set(f->due_at) || !p)
                                continue;
                        if (wall_before(f->due_at, hours_next_open(&p->hours, p->zone, wall_sub(f->due_at, SPAN_DAY))))
                                return true;
                }
        }
        return false;
}

static bool has_reply_for_day_off_delegate(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const FollowUp *reply = follow_up_last(s->events[i].event.follow_ups, FOLLOW_UP_REPLY);
                const EventRow *assigned = reply ? events_last_owner(s->events + i, s->count - i) : NULL;
                const Person *owner = assigned ? roster_person_last(&s->w->stage.config->roster, assigned->event.owner,
                                                                    s->w->stage.now)
                                               : NULL;
                if (owner && owner->covered_weekdays != 0 && text_equal(reply->who, owner->delegate))
                        return true;
        }
        return false;
}

static bool is_appointment_question_for_substitute(const Txn *tx UNUSED, const Delivery *row)
{
        return row->message == MESSAGE_DID_YOU_MEET && row->instead_of.data;
}

static bool has_appointment_question_for_substitute(const Situation *s)
{
        return has_delivery(s, is_appointment_question_for_substitute);
}

static bool is_reopened_with_group_member(const Situation *s)
{
        for (int i = 0; i < s->count; i++) {
                const CaseEvent *e = &s->events[i].event;
                const Text mark = TEXT("of those in "); /* See owner_choose_member(). */
                const bool has_chosen = e->choice.data && memmem(e->choice.data, e->choice.len, mark.data, mark.len);
                if ((e->kind == EVENT_REOPEN || e->kind == EVENT_REJECT) && has_chosen)
                        return true;
        }
        return false;
}

/* ---- changes ---------------------------------------------------------------------------------------------------- */

#define ESCALATION "reminder|help-needed|help-told|window-missed|waiting-list"
#define SCHEDULE "state|policy|severity|window|due|paused|level|epoch|overdue"
#define OVERDUE_RULE "the manager is notified of overdue work only after its assignee has had least_notice"
#define NO_OBSOLETE_LINE "the daily summary omits entries that are out of date"
#define LINES "window-missed|waiting-list|unanswered|unresolved|commitment-due|outcome-check|contacted|closed"
#define NOTES "note|help-needed|changed|no-second-call|commitment-settled"
#define NO_REPEAT "the daily summary does not repeat an escalation from the last hour or an undone loss"
#define SUBSTITUTE_ANSWERS "a substitute who is sent a request for help has it in their queue, and can answer it"
#define TASKS "appointment|commitment"

/* One row for each change that may fail a scenario which used to pass. Keep the situation as narrow as you can. */
/* clang-format off */
static const BehaviourChange CHANGES[] = {
        { "0.2.0", ADDED | DROPPED | FIELD | DIVERGES, "alert|joined|changed|" ESCALATION "|" SCHEDULE, has_policy_change_unknown_to_scenario, "a severe response moves its case to the stricter policy" },
        { "0.2.0", ADDED | DROPPED | FIELD | DIVERGES, "alert|owner", assignment_skipped_former_owner, "a case is not routed back to somebody who passed it on" },
        { "0.2.0", ALLOWED | DIVERGES, "the customer would wait too long: an appointment is within 3 days", has_task, "appointments may be 30 days ahead by default" },
        { "0.2.0", MOVED, "commitment-due", has_task, "managers get one list of overdue commitments a day" },
        { "0.2.0", ADDED, "claimed", has_undo, "the previous owner is notified when an undo moves a case" },
        { "0.2.0", DROPPED, "commitment*|did-you-meet", has_task_and_is_for_former_owner, "appointments and commitments move with their case" },
        { "0.2.0", ADDED, "commitment-settled|did-you-meet", is_reassigned, "appointments and commitments move with their case" },
        { "0.3.0", LISTED, "alert", is_reassigned, "several reassigned cases are announced in one notification" },
        { "0.3.0", LISTED, TASKS, has_earlier_task, "a delegate gets appointments and commitments in one notification" },
        { "0.3.0", REPLACED, TASKS, is_reassigned, "a reassignment sends a single notification", "alert|handed-over" },
        { "0.3.0", MOVED, TASKS, has_earlier_task, "appointments and commitments move when their owner is away or leaves" },
        { "0.3.0", ADDED, "help-needed|help-told|window-missed|contacted", is_reassigned, "escalation follows a new owner and their manager" },
        { "0.3.0", REPLACED | ADDED, "commitment-settled", has_decline_and_close, "declining a commitment in a closed case marks its outcome for review", "outcome-questioned" },
        { "0.4.0", MOVED, ESCALATION, is_handed_back, "returning a case to its former owner does not restart least_notice" },
        { "0.4.0", MOVED | FIELD, "resolution-due|unresolved|resolve_by", has_task_due_past_resolution_max_days, "extensions of the resolution deadline end at resolution.at_most" },
        { "0.4.0", MOVED | DROPPED | FIELD, "resolution-due|unresolved|resolve_by", is_reopened, "reopening a contacted case keeps its resolution deadline" },
        { "0.4.0", ADDED | DROPPED | FIELD | DIVERGES, "reopened|" ESCALATION "|" SCHEDULE, has_joined_or_uncontacted_rejection, "a \"not resolved\" reply joins the customer's open case, or resumes an unmet deadline" },
        { "0.4.0", ADDED, "help-needed", is_appointment_after_reopening, "the manager is notified of an appointment after the resolution deadline" },
        { "0.4.0", DROPPED, "reminder|help-told", has_customer_rejection, "a \"not resolved\" reply counts as an alert, so escalation may have advanced further" },
        { "0.4.0", REPLACED, "closed", has_customer_rejection, "closing a case after a \"not resolved\" reply marks its outcome for review", "outcome-questioned" },
        { "0.4.0", REPLACED, "closed", last_event_sets_outcome, "the manager is asked to check a doubtful outcome", "outcome-questioned" },
        { "0.4.0", ADDED, "outcome-questioned", last_event_sets_outcome, "the manager is asked to check a doubtful outcome" },
        { "0.4.0", MOVED, "note|reopened|" ESCALATION, customer_wants_answer_or_rejects, "a customer's message needs a reply, and is delivered like an alert" },
        { "0.4.0", ALLOWED, "the customer has written too often", customer_wants_answer_or_rejects, "customers can send more messages" },
        { "0.4.0", ALLOWED | DIVERGES, "the case is closed", customer_wants_answer_or_rejects, "a contact can be recorded in a closed case while the customer is waiting for a reply" },
        { "0.4.0", ALLOWED | DIVERGES, "the case is not closed", has_customer_rejection, "a customer can reply \"not resolved\" before the case is closed" },
        { "0.4.0", DROPPED, "customer-*", phone_channel_lacks_calling_code, "an SMS to a national number needs customer_messages.calling_code" },
        { "0.4.0", ADDED | DROPPED | FIELD | DIVERGES, "alert|too-old|list|mode", was_opened_live_despite_max_age, "time spent waiting for the daemon does not count towards max_age" },
        { "0.4.0", ADDED | DROPPED | REWORDED, "operator", NULL, "operators are notified once when a problem begins, and once when it ends" },
        { "0.4.0", DROPPED | DIVERGES, "alert|joined|list|" ESCALATION, is_rate_limited_by_new_message, "the rate limits in quiet apply to more kinds of notification" },
        { "0.5.0", REWORDED, "signal", NULL, "signals have clearer wording" },
        { "0.7.0", REWORDED, "operator", NULL, "messages to operators have a short subject and clearer wording" },
        { "0.5.0", MOVED | DROPPED | REWORDED | FIELD, "note|unanswered", has_confirmation_with_comment, "a customer's confirmation needs no reply" },
        { "0.5.0", MOVED, "commitment-due", is_for_manager, OVERDUE_RULE },
        { "0.5.0", MOVED, "unresolved", is_for_manager, OVERDUE_RULE },
        { "0.5.0", MOVED | DROPPED, "unanswered", customer_wants_answer_or_rejects, OVERDUE_RULE },
        { "0.5.0", ADDED | DROPPED | MOVED | FIELD, "did-you-meet|appointment|how-it-ended|resolution-due|unresolved|resolve_by|due", has_event_preserving_appointment, "a contact, a plan or a new complaint does not end an upcoming appointment" },
        { "0.5.0", DROPPED, "customer-received|customer-tried|customer-update|customer-resolved", has_declined_contact, "a request for no contact stops automatic messages" },
        { "0.6.0", MOVED | FIELD | DIVERGES, "alert-failed|help-needed|help-told|window-missed|waiting-list|level|due", has_failed_alert, "an undelivered alert causes a notice instead of an early escalation" },
        { "0.6.0", MOVED | CASELESS, "review", is_moved_review, "a review is reassigned when its reviewer is away or leaves, or when the customer's case is reassigned" },
        { "0.6.0", DROPPED, "review", is_reassigned, "the owner of the customer's case is the reviewer" },
        { "0.6.0", MOVED | DROPPED | FIELD, "how-it-ended|resolution-due|unresolved|unanswered|due", was_silenced, "a silence also pauses the reminders of contacted cases" },
        { "0.6.0", ADDED | DROPPED, "commitment-settled|closed", has_undo_and_amendment, "an undone amendment is reported with the outcome, not as a commitment" },
        { "0.6.0", ADDED | LISTED | REWORDED, LINES "|review|too-old", is_in_new_summary, "the daily summary has one line for each overdue case, and reports a held escalation" },
        { "0.6.0", ADDED | READDRESSED | FIELD | DIVERGES, ESCALATION "|" LINES "|alert|lost|outcome-questioned|owner", concerns_replacing_manager, "a manager who has left is replaced by their own manager" },
        { "0.6.0", ADDED, "outcome-check", has_earlier_loss, "the manager is notified of later actions in a lost case" },
        { "0.6.0", MOVED | DROPPED, LINES "|" NOTES "|list|lost|outcome-questioned|resolution-due|how-it-ended", has_readdressed_delivery, "a notification goes to whoever has the role when it is sent" },
        { "0.6.0", ADDED | DROPPED, NOTES, has_message_avoiding_team_channel, "notes are sent to a private channel if the recipient has one" },
        { "0.6.0", REWORDED, NOTES "|lost|outcome-*|reopened|handed-over|commitment-due", is_redacted, "a message quotes only what its readers may see" },
        { "0.6.0", ADDED | DROPPED, "contacted|closed|list", has_escalation_to_webhook, "a manager's webhook is notified as soon as an escalation ends" },
        { "0.6.0", MOVED | CASELESS, "signal", has_silent_young_source, "detecting a silent source needs four days of history instead of two weeks" },
        { "0.6.0", ADDED | LISTED | REWORDED, "outcome-check", has_outcome_check_on_team_channel, "a manager with only a team channel gets the outcomes to check" },
        { "0.6.0", ALLOWED | DIVERGES, "there is no message from the customer to mark", has_customer_rejection, "\"not resolved\" can be recorded without a message from the customer" },
        { "0.6.0", ALLOWED | DIVERGES, "this outcome needs a contact: nobody has reached the customer yet", latest_event_has_lost_outcome, "a case can be closed as lost without a contact" },
        { "0.6.0", ALLOWED | DIVERGES, "the customer has been reached", is_closed_as_unreachable, "the outcome unreachable counts only the attempts since the last contact" },
        { "0.6.0", ADDED | DROPPED | FIELD | DIVERGES, ESCALATION "|" SCHEDULE "|reached|contacted|list|unanswered|how-it-ended|resolution-due|unresolved", has_event_from_reply, "a customer's reply to a rep's message counts as a contact" },
        { "0.6.0", ADDED | DROPPED | FIELD, "outcome-check|unanswered|list|due", closing_question_reply_is_settled, "once a customer confirms, their earlier reply needs no action; a reply that was answered but not marked yes or no is listed for review" },
        { "0.6.0", ADDED | LISTED, "outcome-check", has_reopened_loss, "the manager is notified when a lost customer reopens the case and is recovered" },
        { "0.6.0", DROPPED | FIELD | DIVERGES, "alert|state|outcome|responses|" ESCALATION "|" SCHEDULE, has_loss_with_amount, "a complaint after a partial loss opens a new case" },
        { "0.6.0", ADDED, "operator", NULL, "an operator who is away, has left or cannot be reached has a substitute" },
        { "0.7.0", REWORDED, "*", is_redacted_with_customer_message, "a customer's message goes to a team channel only if the recipient has no private channel" },
        { "0.7.0", ADDED, "note", is_private_copy_of_rejection, "the text of a \"not resolved\" reply goes to the private channel" },
        { "0.7.0", MOVED | DROPPED | FIELD, "resolution-due|unresolved|list|resolve_by|due", has_kept_extension, "keeping a commitment or appointment does not move the resolution deadline" },
        { "0.7.0", REWORDED, ESCALATION "|alert|alert-failed|joined|changed|claimed|reopened", has_appointment_since_contact, "messages name the appointment or the real deadline, not the end of the pause" },
        { "0.7.0", ADDED, "loss-undone", has_earlier_loss, "the manager is notified as soon as a loss is undone" },
        { "0.7.0", MOVED | REWORDED, LINES "|review|too-old", is_in_shortened_summary, NO_REPEAT },
        { "0.7.0", DROPPED, "list", is_in_shortened_summary, NO_REPEAT },
        { "0.7.0", MOVED | REWORDED, LINES "|help-needed|reopened|review|too-old", summary_has_lost_obsolete_line, NO_OBSOLETE_LINE },
        { "0.7.0", DROPPED, "list", summary_has_lost_obsolete_line, NO_OBSOLETE_LINE },
        { "0.7.0", REWORDED, ESCALATION, is_listed_at_its_deadline, "the daily summary counts a call as overdue as soon as its deadline is reached" },
        { "0.7.0", REWORDED, "alert|reminder|help-needed|window-missed|waiting-list", has_attempt_by_colleague, "an attempt is credited to whoever made it" },
        { "0.7.0", REWORDED, "alert|appointment", is_listed_with_appointment, "a grouped notification mentions each appointment only once" },
        { "0.7.0", ADDED, "claimed", is_new_notice_to_former_owner, "the previous owner of a reassigned case is notified when they are next at work" },
        { "0.7.0", ADDED, "claimed|contacted|closed|changed", was_worked_on_in_silence, "an owner who has worked on a silenced case is notified of changes to it" },
        { "0.7.0", ADDED | DROPPED | FIELD | DIVERGES, "alert|appointment|list|note|joined|did-you-meet|" ESCALATION "|owner|epoch", has_appointment_after_absence, "a case stays with an absent owner if its appointment follows their return" },
        { "0.7.0", MOVED | FIELD, ESCALATION "|paused|due", has_attempt_before_appointment, "an attempt does not end the wait for an appointment" },
        { "0.7.0", ADDED | DROPPED | FIELD | DIVERGES, "reopened|" ESCALATION "|owner", is_reopened_on_day_off, "cover_days_off also applies to reopened cases" },
        { "0.7.0", ADDED | READDRESSED, "outcome-questioned", has_outcome_for_day_off_delegate, "on a manager's day off, their delegate is notified of a \"not resolved\" reply" },
        { "0.7.0", MOVED | FIELD, "commitment|commitment-due|list|due", has_commitment_due_off_duty, "the reminder for a commitment that is due on a day off is sent on the last working day before it" },
        { "0.7.0", MOVED | DROPPED | READDRESSED | FIELD, "note|unanswered|list|due", has_reply_for_day_off_delegate, "cover_days_off also applies to a customer's message" },
        { "0.7.0", MOVED | DROPPED | READDRESSED, "did-you-meet", has_appointment_question_for_substitute, "the substitute is asked for the result of an appointment that they covered" },
        { "0.7.0", ADDED | DROPPED | FIELD | DIVERGES, "reopened|" ESCALATION "|owner", is_reopened_with_group_member, "a leaver's reopened case follows their group's assign setting" },
        { "0.7.0", ADDED, "note", has_request_for_substitute, SUBSTITUTE_ANSWERS },
        { "0.7.0", REWORDED, "lost", customer_wants_answer_or_rejects, "the notice of a loss quotes the customer's message" },
        { "0.7.0", MOVED | DROPPED | LISTED | REWORDED | CASELESS, "*", scenario_has_long_outage, "notifications that failed during an outage are sent again, and escalations wait for the alert" },
        { "0.7.0", MOVED | DROPPED | REWORDED | FIELD, ESCALATION "|alert-failed|list|level|due|held", has_late_alert, "least_notice counts from the first message that reaches the owner" },
        { "0.7.0", MOVED | DROPPED | REWORDED | FIELD | DIVERGES, "alert|" ESCALATION "|" SCHEDULE, is_reopened_with_first_deadline, "a withdrawn case that reopens before its deadline resumes that deadline" },
        { "0.7.0", FIELD, "overdue", was_too_old, "a case that was too old to alert is never overdue" },
};
static const BehaviourChange HELP = { "0.7.0", .applies = has_request_for_substitute, .text = SUBSTITUTE_ANSWERS };
static const BehaviourChange QUEUE = { "0.4.0", .text = "the work queue is ordered differently and lists more kinds of work" };
static const BehaviourChange APPOINTMENT = { "0.5.0", .applies = has_event_preserving_appointment, .text = "an upcoming appointment stays in the work queue" };
static const BehaviourChange LAYOUT = { "0.5.0", .text = "email and chat show the whole comment, all contact details and any contact so far" };
static const BehaviourChange JOINING = { "0.6.0", .applies = complaint_is_joined_by_other_id, .text = "a response joins a complaint that the same person made by phone, so later case numbers differ" };
static const BehaviourChange OVERDUE = { "0.6.0", .text = "a passed deadline is marked as overdue" };
static const BehaviourChange PROGRESS = { "0.7.0", .text = "the daily summary reports attempts and the reasons for missed deadlines, and gives the date of an overdue resolution" };
static const BehaviourChange FIGURES = { "0.7.0", .text = "reports and digests have corrected figures for lost revenue, confirmations, times and the top topic" };
static const BehaviourChange PRESENTATION = { "0.6.0", .text = "comments, scores, summaries in chat and times in team channels are formatted differently" };
static const BehaviourChange WORDING = { CLOSEDLOOP_VERSION, .text = "the built-in wording is different" };
/* clang-format on */

/* ---- finding the change ----------------------------------------------------------------------------------------- */

static bool scenario_predates_change(const World *w, const BehaviourChange *change)
{
        if (!w->outdated || !w->release)
                return w->outdated != NULL;
        return strcmp(w->release, CLOSEDLOOP_VERSION) != 0 && strverscmp(w->release, change->after) <= 0;
}

static bool change_affects_name(World *w, const BehaviourChange *change, unsigned effects, Text name)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        return scenario_predates_change(w, change) && change->effects & effects &&
               name_matches(name, change->subject, arena);
}

static bool change_applies_to_entry(World *w, const BehaviourChange *change, const ToldEntry *entry, Text recipient)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        EventRow *events = NULL;
        if (!change->applies)
                return true;
        int count = store_events(session_store(w->stage.session), entry->case_number, PAGE_ALL, arena, &events);
        for (; count > 0 && events->sequence > entry->sequence; count--)
                events++;
        return (count > 0 || change->effects & CASELESS) &&
               change->applies(&(Situation){ w, entry, recipient, events, count });
}

/* Returns true if the change applies to the case in its current state. A case_number of -1 means any case. */
static bool change_applies_to_case(World *w, const BehaviourChange *change, int64_t case_number, Text recipient)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const CaseList list = cases_read(w, arena);
        for (const Case *c = list.cases; c < list.cases + list.count; c++)
                if ((case_number < 0 || c->number == case_number) &&
                    change_applies_to_entry(
                            w, change, &(ToldEntry){ .case_number = c->number, .sequence = c->sequence }, recipient))
                        return true;
        return !change->applies;
}

static Text message_name(Message message)
{
        return text_from(message_text(message));
}

/* Returns true if this entry of a message is what the change turns the expected message into. */
static bool entry_replaces_wanted(World *w, const BehaviourChange *change, const Wanted *wanted, const Told *t,
                                  const ToldEntry *entry)
{
        const Text name = message_name(entry->message);
        const bool wants_list = text_is(wanted->message, "list");
        const bool is_same = wants_list ? change_affects_name(w, change, RETIMED | LISTED | READDRESSED, name)
                                        : text_equal(name, wanted->message);
        const bool keeps_time = change->effects & LISTED && !wants_list;
        if (change->effects & REPLACED ? wants_list || !name_matches(name, change->successor, w->arena) : !is_same)
                return false;
        if (change->effects & LISTED && (t->message != MESSAGE_LIST || (entry->is_expected && !wants_list)))
                return false;
        const Told single = { .at = t->at,
                              .recipient = t->recipient,
                              .channel = t->channel,
                              .message = entry->message,
                              .why = entry->why,
                              .case_number = entry->case_number };
        const bool is_readdressed = change->effects & READDRESSED;
        if (is_readdressed && told_goes_to(&single, wanted->recipient))
                return false;
        const Wanted loose = { .recipient = is_readdressed ? t->recipient : wanted->recipient,
                               .message = name,
                               .channel = is_readdressed ? TEXT_NONE : wanted->channel,
                               .case_number = wanted->case_number,
                               .count = -1,
                               .time = keeps_time ? wanted->time : NULL,
                               .time_count = wanted->time_count };
        return told_is(w, &single, &loose) &&
               change_applies_to_entry(w, change, entry, is_readdressed ? wanted->recipient : TEXT_NONE);
}

/* Finds a message that the change sent in place of the expected one, and marks it as expected. A successor message
 * stays unmarked, because the scenario may still expect it under its own name. */
static bool replacement_find_and_mark_expected(World *w, const BehaviourChange *change, const Wanted *wanted,
                                               bool is_expected)
{
        for (Told *t = w->told; t < w->told + w->told_count; t++)
                for (ToldEntry *entry = t->entries; entry < t->entries + t->entry_count; entry++)
                        if (t->is_expected == is_expected && entry_replaces_wanted(w, change, wanted, t, entry)) {
                                w->words = t->words;
                                t->is_expected |= !(change->effects & REPLACED) || t->message == MESSAGE_LIST;
                                entry->is_expected = true;
                                return true;
                        }
        return false;
}

static bool is_due_at_next_opening(const World *w, const Step *step)
{
        const Person *reader = roster_person(&w->stage.config->roster, step->recipient, w->stage.now);
        return reader && !wall_before(hours_next_open(&reader->hours, reader->zone, w->stage.now), step->due_at);
}

static bool replacement_is_forecast(World *w, const BehaviourChange *change, const Wanted *wanted)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const CaseList list = cases_read(w, arena);
        for (const Case *c = list.cases; c < list.cases + list.count; c++) {
                CaseOutlook outlook;
                if (query_forecast(w->stage.session, c->number, w->stage.now, FORECAST_STEPS, arena, &outlook) < 0)
                        continue;
                for (const Step *s = outlook.said.items; s < outlook.said.items + outlook.said.count; s++)
                        if ((change->effects & RETIMED || is_due_at_next_opening(w, s)) &&
                            entry_replaces_wanted(w, change, wanted,
                                                  &(Told){ .recipient = s->recipient, .channel = wanted->channel },
                                                  &(ToldEntry){ c->number, c->sequence, s->message, s->why }))
                                return true;
        }
        return false;
}

static bool change_explains_missing(World *w, const BehaviourChange *change, const Wanted *wanted)
{
        const unsigned substituting = RETIMED | LISTED | REPLACED | READDRESSED;
        if (change_affects_name(w, change, substituting, wanted->message) ||
            (scenario_predates_change(w, change) && change->effects & substituting &&
             text_is(wanted->message, "list"))) {
                if (replacement_find_and_mark_expected(w, change, wanted, false) ||
                    replacement_find_and_mark_expected(w, change, wanted, true))
                        return true;
                if (change->effects & (RETIMED | READDRESSED) && replacement_is_forecast(w, change, wanted))
                        return true;
        }
        return change_affects_name(w, change, DROPPED, wanted->message) &&
               change_applies_to_case(w, change, wanted->case_number, wanted->recipient);
}

const BehaviourChange *outdated_missing(World *w, const Wanted *wanted)
{
        const Config *config = w->stage.config;
        if (text_is(wanted->message, "operator") && roster_person(&config->roster, wanted->recipient, w->stage.now) &&
            !text_is_among(wanted->recipient, config->operators, config->operator_count))
                return NULL;
        w->words = TEXT("");
        w->substitution = w->divergence;
        for (size_t i = 0; i < COUNT_OF(CHANGES) && !w->substitution; i++)
                if (change_explains_missing(w, &CHANGES[i], wanted))
                        w->substitution = &CHANGES[i];
        return w->substitution;
}

static const BehaviourChange *change_find_for_message(World *w, const Told *t, unsigned effect)
{
        for (const BehaviourChange *change = CHANGES; change < CHANGES + COUNT_OF(CHANGES); change++)
                for (const ToldEntry *entry = t->entries; entry < t->entries + t->entry_count; entry++)
                        if (change_affects_name(w, change, effect, message_name(entry->message)) &&
                            change_applies_to_entry(w, change, entry, TEXT_NONE))
                                return change;
        return w->divergence;
}

/* If two messages differ only in their case, an expectation may have matched the added one, so the message's twins
 * are tested too. */
const BehaviourChange *outdated_extra(World *w, const Told *t)
{
        const BehaviourChange *change = NULL;
        for (const Told *twin = w->told; twin < w->told + w->told_count && !change; twin++)
                if (llabs(twin->at.us - t->at.us) <= w->stage.config->quiet.together.us &&
                    twin->message == t->message && text_equal(twin->recipient, t->recipient))
                        change = change_find_for_message(w, twin, ADDED);
        return change;
}

const BehaviourChange *outdated_content(World *w)
{
        return w->substitution ?: change_find_for_message(w, &w->told[w->last_expected], REWORDED);
}

const BehaviourChange *outdated_field(World *w, int64_t case_number, Text field)
{
        static const char *const CERTAIN[] = { "owner", "rule", "customer" };
        for (const BehaviourChange *change = CHANGES; change < CHANGES + COUNT_OF(CHANGES); change++)
                if (change_affects_name(w, change, FIELD, field) &&
                    change_applies_to_case(w, change, case_number, TEXT_NONE))
                        return change;
        return text_is_one_of(field, CERTAIN) ? NULL : w->divergence;
}

const BehaviourChange *outdated_numbering(World *w)
{
        if (!w->has_started || !w->stage.session || !scenario_predates_change(w, &JOINING))
                return NULL;
        return change_applies_to_case(w, &JOINING, -1, TEXT_NONE) ? &JOINING : NULL;
}

static bool contains(Text whole, Text part)
{
        return whole.data && memmem(whole.data, whole.len, part.data, part.len);
}

const BehaviourChange *outdated_refusal(World *w, Text wanted)
{
        for (const BehaviourChange *change = CHANGES; change < CHANGES + COUNT_OF(CHANGES); change++)
                if (scenario_predates_change(w, change) && change->effects & ALLOWED &&
                    contains(text_from(change->subject), wanted) &&
                    change_applies_to_case(w, change, w->acted_on, TEXT_NONE))
                        return change;
        return w->divergence;
}

/* "now: call 2, commitment 1; later: call 3" becomes "|call 2|commitment 1|call 3|". */
static Text queue_text_flatten(Text queue, Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_put_char(&b, '|');
        for (Text section, name; queue.len > 0 && text_split(&queue, ';', &section);)
                for (Text item, rest = text_split(&section, ':', &name) ? section : TEXT_NONE;
                     rest.len > 0 && text_split(&rest, ',', &item);)
                        buffer_putf(&b, TEXT_F "|", TEXT_ARG(text_trim(item)));
        return buffer_text(&b);
}

static bool has_all_items_with_prefix(Text whole, Text items, Text prefix, Arena *arena)
{
        for (Text item; items.len > 0 && text_split(&items, '|', &item);)
                if (item.len > 0 && text_starts(item, prefix) &&
                    !contains(whole, arena_join(arena, TEXT("|"), item, TEXT("|"))))
                        return false;
        return true;
}

static Text queue_without_requests(Text items, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text item; items.len > 0 && text_split(&items, '|', &item);)
                if (item.len > 0 && !text_starts(item, TEXT("help ")))
                        buffer_putf(&b, TEXT_F "|", TEXT_ARG(item));
        return b.len > 0 ? buffer_text(&b) : TEXT("");
}

/* The change explains the difference if all expected items are still there, and no call was added. */
const BehaviourChange *outdated_queue(World *w, Text wanted, Text is)
{
        const Text before = queue_text_flatten(wanted, w->arena), now = queue_text_flatten(is, w->arena);
        const bool is_same_work = has_all_items_with_prefix(now, before, TEXT(""), w->arena) &&
                                  has_all_items_with_prefix(before, now, TEXT("call"), w->arena);
        if (scenario_predates_change(w, &APPOINTMENT) && contains(now, TEXT("|appointment ")) &&
            has_all_items_with_prefix(now, before, TEXT("call"), w->arena) &&
            change_applies_to_case(w, &APPOINTMENT, -1, TEXT_NONE))
                return &APPOINTMENT;
        const bool has_same_other_work =
                text_equal(queue_without_requests(before, w->arena), queue_without_requests(now, w->arena));
        if (scenario_predates_change(w, &HELP) && has_same_other_work &&
            change_applies_to_case(w, &HELP, -1, TEXT_NONE))
                return &HELP;
        if (scenario_predates_change(w, &QUEUE) && is_same_work)
                return &QUEUE;
        return has_all_items_with_prefix(now, before, TEXT("reply"), w->arena)
                       ? w->divergence
                       : outdated_field(w, -1, TEXT("unanswered"));
}

/* Removes each occurrence of the phrase, in the language of the last message and without its placeholders. */
static Text without_phrase(World *w, Text said, const char *prefix, const char *english, Text who, Arena *arena)
{
        const Text recipient = w->told_count > 0 ? w->told[w->last_expected].recipient : TEXT_NONE;
        const Person *reader = roster_person_last(&w->stage.config->roster, recipient, w->stage.now);
        const Text words = phrase_with(arena, reader ? language_find(reader->language) : NULL, english,
                                       { "attempt", TEXT("") }, { "time", TEXT("") }, { "who", who });
        const Text mark = arena_join(arena, text_from(prefix), words);
        for (const char *at; said.data && (at = memmem(said.data, said.len, mark.data, mark.len));) {
                const Text before = { said.data, (size_t)(at - said.data) };
                said = arena_join(arena, before, text_from_offset(said, before.len + mark.len));
        }
        return said;
}

static Text without_progress_words(World *w, Text said, Arena *arena)
{
        const Roster *roster = &w->stage.config->roster;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                said = without_phrase(w, said, " \u00b7 ", "taken over from %who%", p->name, arena);
        said = without_phrase(w, said, " \u00b7 ", "was away then", TEXT(""), arena);
        said = without_phrase(w, said, " \u00b7 ", "had a day off", TEXT(""), arena);
        said = without_phrase(w, said, " \u00b7 ", "not tried", TEXT(""), arena);
        said = without_phrase(w, said, "", "not reached: %attempt%", TEXT(""), arena);
        return without_phrase(w, said, "", "%time% today", TEXT(""), arena);
}

/* Returns the phrase in the language of the last message, without its values. */
static Text phrase_words(World *w, const char *english, Arena *arena)
{
        const Text recipient = w->told_count > 0 ? w->told[w->last_expected].recipient : TEXT_NONE;
        const Person *reader = roster_person_last(&w->stage.config->roster, recipient, w->stage.now);
        return phrase_with(arena, reader ? language_find(reader->language) : NULL, english, { "hours", TEXT("") },
                           { "minutes", TEXT("") }, { "topic", TEXT("") });
}

/* Returns whether the quote is from a part of a report or digest that FIGURES has changed. */
static bool quotes_changed_figure(World *w, Text quote, Text said, Arena *arena)
{
        static const char *const PARTS[] = { "revenue lost",       "Revenue lost",
                                             "Top topic: %topic%", "Mentioned in 1 of",
                                             "Marked resolved",    "Asked to confirm",
                                             "Did not reply",      "(n = " };
        static const char *const TIMES[] = { "%hours% h", "%minutes% min" };
        for (size_t i = 0; i < COUNT_OF(PARTS); i++)
                if (contains(quote, phrase_words(w, PARTS[i], arena)))
                        return true;
        for (size_t i = 0; i < COUNT_OF(TIMES) && contains(said, phrase_words(w, "Example case", arena)); i++)
                if (contains(quote, phrase_words(w, TIMES[i], arena)))
                        return true;
        return false;
}

const BehaviourChange *outdated_quote(World *w, Text quote, Text said)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        if (scenario_predates_change(w, &OVERDUE) && !contains(said, quote) &&
            contains(without_phrase(w, said, " ", OVERDUE_MARK, TEXT(""), arena), quote))
                return &OVERDUE;
        if (scenario_predates_change(w, &PROGRESS) && !contains(said, quote) &&
            contains(without_progress_words(w, said, arena), quote))
                return &PROGRESS;
        for (size_t i = 0; i < w->record_count; i++)
                /* A quote from a customer's response is not built-in wording. */
                if (contains(w->records[i].value, quote))
                        return w->divergence;
        if (scenario_predates_change(w, &FIGURES) && quotes_changed_figure(w, quote, said, arena))
                return &FIGURES;
        return scenario_predates_change(w, &WORDING) && said.data && quote_matches_former_wording(quote, said, arena)
                       ? &WORDING
                       : w->divergence;
}

Text outdated_short_words(World *w, const Delivery *d)
{
        if (!scenario_predates_change(w, &LAYOUT) || !d->about->response)
                return TEXT_NONE;
        Delivery delivery = *d;
        About about = *d->about;
        Channel channel = *about.channel;
        ChannelDriver driver = *channel.driver;
        const bool has_both =
                response_text(about.response, FIELD_PHONE).data && response_text(about.response, FIELD_EMAIL).data;
        Response response = *about.response;
        if (has_both)
                response.values[FIELD_EMAIL] = (Value){ VALUE_UNKNOWN };
        Case uncontacted;
        /* The old text mentioned the deadline even after a contact. */
        if (d->message == MESSAGE_HELP_NEEDED && about.c) {
                uncontacted = *about.c;
                uncontacted.contacted_at = WALL_NONE;
                about.c = &uncontacted;
        }
        driver.has_full_layout = false;
        channel.driver = &driver;
        about.channel = &channel;
        about.response = &response;
        about.occasion.earlier.count = 0;
        delivery.about = &about;
        const Wording wording = delivery_wording(&delivery, w->stage.now, w->arena);
        return arena_join(w->arena, wording.title, TEXT("\n"), wording.body);
}

Text outdated_flat_words(World *w, const Delivery *d)
{
        if (!scenario_predates_change(w, &PRESENTATION))
                return TEXT_NONE;
        Delivery delivery = *d;
        About about = *d->about;
        Config config = *about.config; /* The response does not match the rules of a copied Config. */
        config.zone = &ZONE_UTC;
        about.config = &config;
        delivery.about = &about;
        const Wording wording = delivery_wording(&delivery, w->stage.now, w->arena);
        Buffer b = buffer_in(w->arena);
        buffer_put(&b, wording.body);
        for (const TableRow *row = wording.table.rows;
             layout_has_sections(&wording.table) && row < wording.table.rows + wording.table.count; row++)
                buffer_putf(&b, "\n" TEXT_F ": " TEXT_F " \u00b7 " TEXT_F, TEXT_ARG(row->section), TEXT_ARG(row->label),
                            TEXT_ARG(row->value));
        return arena_join(w->arena, wording.title, TEXT("\n"), layout_expand(w->arena, buffer_text(&b), outside_words));
}

const BehaviourChange *outdated_layout(World *w, Text quote, bool is_wanted)
{
        const Told *t = &w->told[w->last_expected];
        if (t->short_words.data && contains(t->short_words, quote) == is_wanted)
                return &LAYOUT;
        if (is_wanted && t->flat_words.data && contains(t->flat_words, quote))
                return &PRESENTATION;
        return is_wanted && t->short_words.data ? outdated_quote(w, quote, t->short_words) : NULL;
}

void mismatch(World *w, const BehaviourChange *change, Text details, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        const Text words = arena_textv(w->arena, format, args);
        va_end(args);
        if (!change)
                fail(w, TEXT_F TEXT_F, TEXT_ARG(words), TEXT_ARG(details));
        if (change->effects & DIVERGES)
                w->divergence = change;
        buffer_putf(w->outdated, "%s:%d: " TEXT_F " (changed since an earlier release: %s)\n", w->file, w->line,
                    TEXT_ARG(words), change->text);
}
