/* customer_send.c - checks a due message to the customer against the case, the address and the limits, and then
 * sends it. */
#include <errno.h>
#include <stdlib.h>

#include "calendar/country.h"
#include "case/delivery_key.h"
#include "case/substitute.h"
#include "cluster/cluster.h"
#include "deliver/about.h"
#include "outbox/customer.h"
#include "outbox/customer_health.h"
#include "outbox/customer_zone.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "outbox/unanswered.h"
#include "store/discontinuities.h"
#include "store/outbox.h"
#include "text/phrase.h"
#include "text/sink.h"
#include "txn/situation.h"

enum {
        ACKNOWLEDGEMENTS_A_DAY = 2, /* the limit per address, since anybody who fills in a survey can cause one */
        LINK_DAYS_VALID = 30,
        DAY_BEGINS = 8, /* The customer's day, for SMS. */
        DAY_ENDS = 21,
        RESTART_POLL_SECONDS = 10,
};

/* A due message, with the data that was loaded to check and word it. */
typedef struct Outgoing {
        Txn *tx;
        Subject *s;
        Delivery *row;
        CustomerHistory history;
        Text address, hash;
        const Zone *zone;
        AddressState state;
        AppointmentTold told;
        bool is_logged; /* An earlier attempt has already counted towards this address's limits. */
        bool is_reply;  /* It answers the customer's own message, so per_address does not apply. */
} Outgoing;

const Language *customer_language(const Config *config, Response *response)
{
        const Text tag = response ? text_trim(response_text(response, FIELD_LANGUAGE)) : TEXT_NONE;
        return language_parse(tag, config->customers.language);
}

/* ---- the message's text ------------------------------------------------------------------------------------- */

static const Person *member_at_work_with_email(const Staff *staff, Party party)
{
        for (size_t i = 0; i < (party.group ? party.group->member_count : 1); i++) {
                const Person *p =
                        party.group ? roster_person(staff->roster, party.group->members[i], staff->now) : party.person;
                if (p && sink_mail_address_is_valid(p->email) && staff_is_free(staff, (Party){ .person = p }))
                        return p;
        }
        return NULL;
}

/* Returns who gets the customer's replies if there is no inbox: the first of the owner, their substitute, their
 * manager and the catch-all owner who is at work and has an email address. */
static const Person *reply_recipient_without_inbox(Txn *tx, Party owner)
{
        const Staff staff = txn_staff(tx);
        const Party parties[] = { owner,
                                  substitute_find(&staff, owner, COVERING_CURRENT_WORK, TEXT_NONE, tx->arena).party,
                                  roster_party(staff.roster, party_manager(owner), tx->now), staff.catch_all };
        const Person *found = NULL;
        for (size_t i = 0; i < COUNT_OF(parties) && !found; i++)
                found = member_at_work_with_email(&staff, parties[i]);
        return found;
}

static Text staff_name(const Outgoing *o, const FollowUp *appointment, const CaseEvent *written)
{
        const Txn *tx = o->tx;
        const Case *c = &o->s->c;
        const Person *writer = written ? roster_person_last(&tx->config->roster, written->by, tx->now) : NULL;
        if (written)
                return writer ? writer->name : TEXT_NONE;
        if (appointment)
                return customer_visible_assignee_name(tx, &o->history, appointment->who, appointment->due_at);
        if (o->row->message == MESSAGE_CUSTOMER_TRIED)
                return customer_history_last_actor_name(tx, &o->history, EVENT_ATTEMPT);
        if (o->row->message == MESSAGE_CUSTOMER_RESOLVED)
                return wall_is_set(c->contacted_at) ? customer_history_last_actor_name(tx, &o->history, EVENT_CONTACT)
                                                    : TEXT_NONE;
        return customer_visible_assignee_name(tx, &o->history, c->owner, tx->now);
}

static const AboutCustomer *about_customer_build(const Outgoing *o)
{
        Txn *tx = o->tx;
        const Subject *s = o->s;
        const Config *config = tx->config;
        const Message message = o->row->message;
        const Link link = { .person = arena_join(tx->arena, TEXT(":"), o->hash),
                            .until = wall_add(o->row->due_at, span_times(SPAN_DAY, LINK_DAYS_VALID)),
                            .id = s->c.id };
        const Text url = arena_join(s->memory, config->customers.url, TEXT("/customer/"),
                                    link_token(config->web.key.value, &link, tx->arena));
        const FollowUp *appointment = message == MESSAGE_CUSTOMER_APPOINTMENT
                                              ? follow_up_find(s->c.follow_ups, delivery_follow_up_number(o->row))
                                              : NULL;
        const CaseEvent *written = message == MESSAGE_CUSTOMER_MESSAGE
                                           ? customer_history_event(&o->history, delivery_staff_message_event(o->row))
                                           : NULL;
        const bool has_former =
                appointment ? appointment->due_at.us != o->told.at.us : message == MESSAGE_CUSTOMER_CANCELLED;
        AboutCustomer *customer = arena_new_of(s->memory, AboutCustomer);
        *customer = (AboutCustomer){
                .reader = { .id = TEXT(CUSTOMER_SIGNER),
                            .zone = o->zone,
                            .language = text_from(language_tag(customer_language(config, s->response))) },
                .url = url,
                .unsubscribe_url = arena_join(s->memory, url, TEXT("?unsubscribe")),
                .replies_to = config->inbox.address.data ? NULL : reply_recipient_without_inbox(tx, s->scene.owner),
                .staff_name = staff_name(o, appointment, written),
                .text = written ? arena_text(s->memory, written->note) : TEXT_NONE,
                .appointment = appointment ? appointment->due_at : WALL_NONE,
                .former_appointment = has_former ? o->told.at : WALL_NONE,
        };
        *(customer_channel_is_email(config) ? &customer->reader.email : &customer->reader.phone) =
                arena_text(s->memory, o->address);
        return customer;
}

/* Stores the message's text in the customer log. The history shows it as it was sent, and a reply that quotes it is
 * compared with it. */
static int customer_log_append(const Outgoing *o)
{
        Txn *tx = o->tx;
        const Wording wording = delivery_wording(outbox_prepare(tx, o->s, &o->s->c, o->row), tx->now, tx->arena);
        const CustomerLogRow entry = {
                .address = o->hash,
                .kind = o->row->message == MESSAGE_CUSTOMER_RECEIVED ? CUSTOMER_LOG_ACKNOWLEDGEMENT
                                                                     : CUSTOMER_LOG_MESSAGE,
                .at = tx->now,
                .case_number = o->row->case_number,
                .delivery = o->row->row,
                .text = arena_join(tx->arena, wording.title, TEXT("\n"), wording.body),
                .zone = o->zone->name,
                .is_reply = o->is_reply,
        };
        const int r = store_customer_log_add(tx->store, &entry);
        return r < 0 ? r : retention_track(tx, o->s->c.number, o->s->c.source, tx->now);
}

/* ---- deciding whether to send it now ------------------------------------------------------------------------ */

static bool is_about_appointment(Message message)
{
        return message == MESSAGE_CUSTOMER_APPOINTMENT || message == MESSAGE_CUSTOMER_CANCELLED;
}

/* Returns whether the message corrects an appointment that the customer was told of. No limit applies to such a
 * message. */
static bool message_corrects_appointment(const Outgoing *o)
{
        return is_about_appointment(o->row->message) && wall_is_set(o->told.at);
}

/* Returns whether the message still says something that is true and new. */
static bool message_is_still_needed(const Outgoing *o)
{
        const FollowUp *appointment = follow_up_appointment(o->s->c.follow_ups, o->tx->now);
        if (customer_message_is_obsolete(o->tx, &o->s->c, o->row))
                return false;
        if (o->row->message == MESSAGE_CUSTOMER_APPOINTMENT)
                return !o->told.is_certain || o->told.at.us != appointment->due_at.us;
        return o->row->message != MESSAGE_CUSTOMER_CANCELLED || wall_is_set(o->told.at);
}

/* Returns until when the message should wait for another delivery, or unset. An acknowledgement waits up to a minute
 * for the owner's alert, so that it can name the owner. A message about an appointment waits for the result of an
 * earlier one, which shows what the customer believes. */
static WallTime related_deliveries_wait_end(const Outgoing *o)
{
        const Delivery *row = o->row;
        for (const Delivery *other = o->history.rows; other < o->history.rows + o->history.row_count; other++) {
                if (other->state != DELIVERY_PENDING || other->row == row->row)
                        continue;
                if (is_about_appointment(row->message) && is_about_appointment(other->message) &&
                    outbox_is_in_flight(o->tx, other->row))
                        return wall_add(o->tx->now, SPAN_SECOND);
                const bool is_personal_alert = is_owner_alert(other->message, other->why) && !o->s->c.owner_is_group;
                const bool is_about_to_leave =
                        other->list == 0 && other->attempts == 0 && !wall_before(o->tx->now, other->due_at);
                if (row->message == MESSAGE_CUSTOMER_RECEIVED && is_personal_alert && is_about_to_leave)
                        return wall_add(row->due_at, SPAN_MINUTE);
        }
        return WALL_NONE;
}

/* Returns whether an appointment that the message makes, moves or cancels is due before `t`. */
static bool concerns_appointment_before(const Outgoing *o, WallTime t)
{
        const FollowUp *coming = follow_up_appointment(o->s->c.follow_ups, o->tx->now);
        if (!is_about_appointment(o->row->message))
                return false;
        return (coming && wall_before(coming->due_at, t)) || (wall_is_set(o->told.at) && wall_before(o->told.at, t));
}

/* Returns the customer's next morning if an SMS might wake them, and otherwise unset. At night, an SMS leaves only if
 * it is punctual and they can expect it: they have just responded, the owner is at work in their time zone, or an
 * appointment is at stake. */
static WallTime sms_night_delay_end(const Outgoing *o)
{
        const Txn *tx = o->tx;
        const Civil now = zone_local(o->zone, tx->now);
        if (customer_channel_is_email(tx->config) || (now.hour >= DAY_BEGINS && now.hour < DAY_ENDS))
                return WALL_NONE;
        const int64_t day = zone_day(o->zone, tx->now) + (now.hour >= DAY_ENDS);
        const WallTime morning = zone_day_minute(o->zone, day, DAY_BEGINS * 60);

        const bool is_acknowledgement = o->row->message == MESSAGE_CUSTOMER_RECEIVED;
        const WallTime since = is_acknowledgement ? o->s->c.submitted_at : o->row->due_at;
        if (wall_since(tx->now, since).us > SPAN_HOUR.us)
                return morning;
        if (is_acknowledgement || concerns_appointment_before(o, morning))
                return WALL_NONE;
        const bool has_owners_time =
                zone_offset(o->zone, tx->now) == zone_offset(party_zone(o->s->scene.owner), tx->now);
        return has_owners_time ? WALL_NONE : morning;
}

/* Returns when the message may be sent, and may set the row's detail to the reason; a time not after now means at
 * once. A silence is rechecked hourly, because it may end early. "Is it resolved?" waits instead of being dropped if
 * messages from staff have used up the address's limit. */
static WallTime send_time_decide(const Outgoing *o)
{
        const Txn *tx = o->tx;
        const Silence *silence = customer_silence(tx, &o->s->c);
        const WallTime hour = wall_add(tx->now, SPAN_HOUR);
        if (silence) {
                o->row->detail = TEXT("waiting: the customer is silenced");
                return wall_earlier(silence->until, hour);
        }
        const bool is_held =
                o->row->message == MESSAGE_CUSTOMER_RESOLVED && o->state == ADDRESS_AT_LIMIT && !o->is_logged;
        for (int i = 0; is_held && i < o->history.event_count; i++)
                if (o->history.events[i].event.kind == EVENT_MESSAGE) {
                        o->row->detail = TEXT("waiting: the message limit for this address has been reached");
                        return hour;
                }
        return wall_later(related_deliveries_wait_end(o), sms_night_delay_end(o));
}

/* Sets *ret to the reason if the address's state or limits forbid the message, and sets the row's obstacle. The
 * caller initialises *ret to NULL. */
static int address_check_and_set_obstacle(const Outgoing *o, const char **ret)
{
        static const Obstacle OBSTACLES[ADDRESS_STATE_MAX] = {
                [ADDRESS_BOUNCED] = OBSTACLE_BOUNCED,      [ADDRESS_STOPPED] = OBSTACLE_STOPPED,
                [ADDRESS_UNSUBSCRIBED] = OBSTACLE_STOPPED, [ADDRESS_OF_STAFF] = OBSTACLE_NO_ADDRESS,
                [ADDRESS_INVALID] = OBSTACLE_NO_ADDRESS,
        };
        const Txn *tx = o->tx;
        o->row->obstacle = OBSTACLES[o->state];
        const bool is_exempt = o->is_logged || o->is_reply || message_corrects_appointment(o);
        if (o->state <= ADDRESS_AT_LIMIT && is_exempt)
                return 0;
        if (o->state != ADDRESS_INVALID)
                *ret = address_state_problem(o->state);
        else if (customer_channel_is_email(tx->config))
                *ret = PHRASE("there is no valid email address");
        else
                *ret = PHRASE("there is no valid phone number");
        if (*ret || o->row->message != MESSAGE_CUSTOMER_RECEIVED)
                return 0;

        CustomerLogRow *entries;
        int acknowledgements = 0;
        const int count = store_customer_log_of_address(tx->store, o->hash, tx->arena, &entries);
        for (int i = 0; i < count; i++)
                acknowledgements += entries[i].kind == CUSTOMER_LOG_ACKNOWLEDGEMENT &&
                                    llabs(wall_since(tx->now, entries[i].at).us) < SPAN_DAY.us;
        *ret = acknowledgements >= ACKNOWLEDGEMENTS_A_DAY ? address_state_problem(ADDRESS_AT_LIMIT) : NULL;
        return MIN_OF(count, 0);
}

/* Sets *ret to the reason if the message may already have been sent before a restore, which the restored database
 * cannot know. Messages and appointments that staff entered after the restore are still sent, unless they were read
 * from Kafka again. */
static int resend_after_restore_check(const Outgoing *o, const char **ret)
{
        Discontinuity restore;
        const CaseEvent *cause = customer_history_event(&o->history, o->row->sequence);
        const int r = store_last_restore(o->tx->store, WALL_NEVER, &restore);
        if (r < 0 || !wall_before(o->s->c.submitted_at, restore.at))
                return r;
        const bool is_new = cause && wall_before(restore.at, cause->at) && !text_is(cause->door, "kafka");
        if (!is_new || !(o->row->message == MESSAGE_CUSTOMER_MESSAGE || is_about_appointment(o->row->message)))
                *ret = PHRASE("we didn't resend it after a database restore, in case it had already been sent");
        return 0;
}

/* Returns whether this is an automatic message, and the customer has asked for no contact. That request holds until
 * they write or complain again. */
static bool message_is_barred_by_no_contact(const Outgoing *o)
{
        if (o->row->message == MESSAGE_CUSTOMER_MESSAGE || is_about_appointment(o->row->message))
                return false;
        for (int i = 0; i < o->history.event_count; i++) {
                const CaseEvent *e = &o->history.events[i].event;
                if (e->kind == EVENT_FLAGGED || e->wants_answer)
                        return false;
                if (event_declines_contact(e))
                        return true;
        }
        return false;
}

static int message_drop(Txn *tx, Delivery *row, const char *why)
{
        return outbox_drop(tx, row, arena_join(tx->arena, TEXT(CUSTOMER_UNSENT), text_from(why)));
}

int customer_mail_refusal_report(Session *session, int64_t case_number, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = outbox_notify_operators_daily(
                        &tx, "customer_refusal_day",
                        arena_join(
                                tx.arena,
                                TEXT("an incoming email was not added to a case\nThe email may be from a "
                                     "customer. It was not added to "),
                                case_number > 0
                                        ? arena_textf(tx.arena,
                                                      "case %lld, which is erased or has too many unanswered messages",
                                                      (long long)case_number)
                                        : TEXT("any case, because its reply address is invalid, predates a restore "
                                               "or belongs to somebody who has left"),
                                TEXT(". Look for it in the inbox. If it came through closedloopctl mail, it was "
                                     "returned to the sender. Any other such emails today are only logged.")));
        return cluster_end(&tx, r);
}

/* Postpones the message and returns 1 if the hourly limit is reached. Otherwise returns 0 or a negative errno. */
static int hourly_limit_apply(Txn *tx, Delivery *row)
{
        const int64_t limit = tx->config->customers.per_hour;
        int64_t sent = 0;
        int r = store_customer_messages_count(tx->store, wall_sub(tx->now, SPAN_HOUR), &sent);
        if (r < 0 || sent < limit)
                return MIN_OF(r, 0);

        r = outbox_notify_operators_daily(
                tx, "customer_limit_day",
                arena_textf(tx->arena,
                            "hourly limit of messages to customers reached\nMessages to customers have reached "
                            "customer_messages.per_hour (%lld). Further messages are queued, and are dropped after "
                            "a day. Check whether the responses are genuine.",
                            (long long)limit));
        row->detail = TEXT("waiting: the hourly limit of messages to customers has been reached");
        if (r < 0)
                return r;
        r = outbox_postpone(tx, row, wall_add(tx->now, span_times(SPAN_MINUTE, 15)));
        return r < 0 ? r : 1;
}

static bool message_is_reply(const CustomerHistory *h, const Delivery *row)
{
        if (row->message == MESSAGE_CUSTOMER_MESSAGE)
                return event_answers_customer(h->events, h->event_count, delivery_staff_message_event(row));
        return row->message == MESSAGE_CUSTOMER_APPOINTMENT &&
               event_answers_customer(h->events, h->event_count, delivery_follow_up_number(row));
}

static int outgoing_load(Outgoing *o)
{
        int r = customer_history_load(o->tx, o->row->case_number, &o->history);
        if (r < 0)
                return r;
        r = customer_address_state(o->tx, o->s, &o->state);
        if (r < 0)
                return r;
        const CustomerLogRow *entry = customer_history_last_log_row(&o->history, o->row);
        o->address = customer_address(o->tx->config, o->s->response, o->tx->arena);
        o->hash = customer_current_address_hash(o->tx, o->s);
        o->zone = customer_zone(o->tx, o->s, &o->history, o->s->memory);
        o->is_logged = entry && text_equal(entry->address, o->hash);
        o->is_reply = message_is_reply(&o->history, o->row);
        o->told = customer_last_announced_appointment(o->tx, &o->history, o->row, o->hash);
        return 0;
}

static int outgoing_dispatch(Outgoing *o)
{
        Txn *tx = o->tx;
        const char *why_not = NULL;
        const bool is_obsolete = customer_message_is_obsolete(tx, &o->s->c, o->row);
        const WallTime until = is_obsolete || o->state > ADDRESS_AT_LIMIT ? WALL_NONE : send_time_decide(o);
        if (wall_before(tx->now, until))
                return outbox_postpone(tx, o->row, until);
        if (!message_is_still_needed(o))
                return message_drop(tx, o->row, CUSTOMER_OBSOLETE);
        if (message_is_barred_by_no_contact(o))
                return message_drop(tx, o->row, PHRASE("the customer asked not to be contacted"));
        int r = resend_after_restore_check(o, &why_not);
        if (r < 0)
                return r;
        if (!why_not) {
                r = address_check_and_set_obstacle(o, &why_not);
                if (r < 0)
                        return r;
        }
        if (o->state == ADDRESS_INVALID) {
                r = customer_health_record_invalid_address(tx, o->s);
                if (r < 0)
                        return r;
        }
        if (why_not)
                return message_drop(tx, o->row, why_not);
        r = o->is_logged || message_corrects_appointment(o) ? 0 : hourly_limit_apply(tx, o->row);
        if (r != 0)
                return MIN_OF(r, 0);

        o->s->customer = about_customer_build(o);
        r = o->is_logged ? 0 : customer_log_append(o);
        if (r < 0)
                return r;
        outbox_send(tx, o->s, &o->s->c, o->row);
        return r;
}

int customer_acknowledgement_release(Txn *tx, int64_t case_number)
{
        Delivery *rows;
        const int count =
                store_deliveries(tx->store, &(DeliveryFilter){ .case_number = case_number }, tx->arena, &rows);
        for (Delivery *row = rows; count > 0 && row < rows + count; row++)
                if (row->message == MESSAGE_CUSTOMER_RECEIVED && row->state == DELIVERY_PENDING && row->attempts == 0 &&
                    wall_before(tx->now, row->next_at))
                        return outbox_postpone(tx, row, tx->now);
        return MIN_OF(count, 0);
}

int customer_message_dispatch(Txn *tx, Delivery *row)
{
        const CustomerPlan *plan = &tx->config->customers;
        const bool is_lasting = row->message == MESSAGE_CUSTOMER_RESOLVED || is_about_appointment(row->message);
        const Span patience = span_times(SPAN_DAY, is_lasting ? CUSTOMER_LIMIT_DAYS : 1);
        if (!plan->channel || !text_equal(row->channel, plan->channel->name) || !plan->sends[row->message])
                return message_drop(tx, row, "customer_messages no longer has this message or channel");
        if (outbox_awaits_restore_check(tx->writer->outbox) || txn_clock_in_doubt(tx))
                return outbox_postpone(tx, row, wall_add(tx->now, txn_clock_in_doubt(tx) ? SPAN_MINUTE : SPAN_SECOND));
        if (wall_since(tx->now, row->due_at).us > patience.us)
                return message_drop(tx, row, PHRASE("it could not be sent in time"));
        if (!plan->url.data) {
                row->detail = TEXT("waiting: a restart is needed to serve the customer's page");
                return outbox_postpone(tx, row, wall_add(tx->now, span_times(SPAN_SECOND, RESTART_POLL_SECONDS)));
        }

        CLEANUP(arena_freep) Arena *memory = arena_new(4096);
        Subject s = { .memory = memory };
        Outgoing outgoing = { tx, &s, row };
        int r = subject_of_message(tx, row, memory, &s);
        if (r < 0)
                return r == -ENOENT ? message_drop(tx, row, "the case no longer exists") : r;
        r = outgoing_load(&outgoing);
        return r < 0 ? r : outgoing_dispatch(&outgoing);
}
