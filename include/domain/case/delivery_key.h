/* delivery_key.h - builds and interprets the members `rung` and `occurrence` of a Delivery.
 *
 * A delivery is stored only once for each combination of case, epoch, rung, occurrence, recipient and channel
 * (guarantee S4). So these two numbers say what caused the message. They are stored, and are part of the message's
 * ID, so their encoding cannot change. Build and test them with the functions here instead of comparing the numbers.
 *
 *     The message is                    rung                               occurrence
 *     a step of the escalation policy   the step's index, from 0           0, then 1, 2 ... if the step repeats
 *     caused by an event of its case    minus the event's sequence         by kind of Message: see the last section
 *     caused by neither                 RUNG_PLAIN                         its number, if it has one
 *     a sign-in link                    RUNG_OF_LINKS                      a hash of the link that it replaces, plus the period
 *     a renewed team link               RUNG_OF_TEAM_LINKS                 a hash of what it opens; the epoch is the day
 *     a digest                          RUNG_OF_DIGESTS                    the digest's number
 *     a case's state, for a CRM         RUNG_OF_SYNC                       a counter of changes
 *     a list of a person's open work    RUNG_OF_WORK_LISTS                 the minute of their change of address
 *     a notice to a leaver              minus MESSAGE_HANDED_ON            their last day
 *     a computed line of a summary      RUNG_OF_SUMMARIES minus the day    the follow-up's number, or 0
 *     for the customer                  RUNG_OF_CUSTOMERS minus the kind   the appointment's or the event's number
 *     about an absent person's work     RUNG_OF_COVER minus the first day  the follow-up's number
 *     a receipt for a person's reply    RUNG_OF_REPLIES                    a hash of the reply's ID */
#pragma once

#include "case/delivery.h"

enum {
        RUNG_PLAIN = -1,
        RUNG_OF_LINKS = -2,
        RUNG_OF_DIGESTS = -3,
        RUNG_OF_SYNC = -4, /* CRM updates use epoch 0, which no other message about a case has. */
        RUNG_OF_WORK_LISTS = -5,
        RUNG_OF_TEAM_LINKS = -6,
        RUNG_OF_SUMMARIES = -(1 << 27),
        RUNG_OF_CUSTOMERS = -(1 << 28),
        RUNG_OF_COVER = -(1 << 29),
        RUNG_OF_REPLIES = -(1 << 30),

        OCCURRENCE_OWN = -1, /* The store substitutes a new number, so the message is never taken for a duplicate. */
        OCCURRENCE_FORMER_OWNER = 1, /* Of MESSAGE_CLAIMED: see delivery_is_to_former_owner(). */
        OCCURRENCE_CUSTOMER_NOTE = 1, /* Of MESSAGE_NOTE: see delivery_is_customer_note(). */
        OCCURRENCE_GROUPED_NOTE = 2,  /* Of MESSAGE_NOTE: see delivery_grouped_event_count(). */
        /* The epoch of grouped notifications. Other messages without a case have epoch 0, until a review is
         * forwarded. */
        EPOCH_OF_LISTS = 1,
};

/* ---- constructors; a day is counted from 1970, as by zone_day() ---- */

DeliveryKey delivery_key_of_step(int32_t step, int32_t occurrence);
DeliveryKey delivery_key_of_event(int32_t sequence, int32_t occurrence);

/* Returns the key of a message that is sent once per number. Pass the number of the review or promoter, or else 0. */
DeliveryKey delivery_key_plain(int64_t number);

/* Returns the key of a message that is never a duplicate, such as a notice to the operators. The store assigns a new
 * occurrence, which is also how a grouped notification gets its number. */
DeliveryKey delivery_key_unique(void);

/* Returns the key of a sign-in link. Requests to replace the same `expired` link, or none, get the same key within one
 * period of this length. */
DeliveryKey delivery_key_of_sign_in_link(WallTime now, Span period, Text expired);

/* Returns the key of a renewed team link. Links with the same `scope` get the same key. */
DeliveryKey delivery_key_of_team_link(Text scope);

DeliveryKey delivery_key_of_digest(int64_t digest);
DeliveryKey delivery_key_of_sync(void);
DeliveryKey delivery_key_of_work_list(WallTime changed_at);
DeliveryKey delivery_key_of_leaver(int64_t last_day);

/* follow_up_number is 0 if the line is about the case itself. */
DeliveryKey delivery_key_of_summary_line(int64_t day, int32_t follow_up_number);

/* Returns the key of a message to the customer. Kinds up to MESSAGE_CUSTOMER_TRIED are sent once per opening of the
 * case, a confirmation once per appointment, and the others once per event. is_repeat makes the key differ from the
 * key of an earlier event's message. */
DeliveryKey delivery_key_for_customer(Message message, int32_t sequence, const FollowUp *appointment, bool is_repeat);

/* Returns the key of the message that notifies a delegate of a follow-up that falls due during an absence. */
DeliveryKey delivery_key_of_delegate_notice(int64_t first_day_away, const FollowUp *follow_up);
DeliveryKey delivery_key_of_receipt(CaseId reply);

/* Adds to the number of responses that an update reports, when it replaces an earlier update. See
 * delivery_further_response_count(). */
static inline void delivery_add_responses(Delivery *d, int32_t count)
{
        d->occurrence += count;
}

/* ---- What caused the message? ---- */

/* Returns whether the delivery's key is still unset. Rung 0 is a valid key, the first step, only in a message about
 * a case. */
static inline bool delivery_lacks_key(const Delivery *d)
{
        return d->rung == 0 && d->case_number == 0;
}

static inline bool delivery_is_of_step(const Delivery *d)
{
        return d->rung >= 0;
}

static inline bool delivery_is_of_later_step(const Delivery *d)
{
        return d->rung > 0;
}

static inline bool delivery_is_step_repeat(const Delivery *d)
{
        return delivery_is_of_step(d) && d->occurrence > 0;
}

/* Returns the index of the step that chose the recipient, or a negative number if none did. The notice that an alert has
 * failed is no step itself, but goes to the recipients of one. */
static inline int32_t delivery_step(const Delivery *d)
{
        return d->message == MESSAGE_ALERT_FAILED ? d->occurrence : d->rung;
}

/* Returns whether the delivery is a line of a daily summary that is computed from the case's state, and not caused
 * by a step or an event. */
static inline bool delivery_is_computed_line(const Delivery *d)
{
        return d->rung <= RUNG_OF_SUMMARIES && d->rung > RUNG_OF_CUSTOMERS;
}

/* Returns whether the delivery lists a person's open work, after their email address has changed. */
static inline bool delivery_is_work_list(const Delivery *d)
{
        return d->case_number == 0 && d->rung == RUNG_OF_WORK_LISTS;
}

/* Returns whether the delivery renews a team link. Its note is the ended token, and its sequence the case's number. */
static inline bool delivery_is_team_link(const Delivery *d)
{
        return d->message == MESSAGE_LINK && d->rung == RUNG_OF_TEAM_LINKS;
}

/* Returns whether a reader connection writes the message's content after it was handed out: see AboutDigest. */
static inline bool delivery_is_filled_by_reader(const Delivery *d)
{
        return d->message == MESSAGE_DIGEST || delivery_is_work_list(d);
}

static inline bool delivery_is_receipt(const Delivery *d)
{
        return d->rung == RUNG_OF_REPLIES;
}

/* Returns whether the delivery notifies a delegate of work that falls due during an absence. */
static inline bool delivery_is_of_cover(const Delivery *d)
{
        return d->rung <= RUNG_OF_COVER && !delivery_is_receipt(d);
}

/* Returns whether a colleague asks for help, as opposed to a step that sends MESSAGE_HELP_NEEDED. */
static inline bool delivery_is_help_request(const Delivery *d)
{
        return d->message == MESSAGE_HELP_NEEDED && !delivery_is_of_step(d);
}

/* A substitute's notice of a request for help has a key of its own, but repeats the event that asked. */
static inline bool delivery_is_of_event(const Delivery *d, int32_t sequence)
{
        return delivery_is_help_request(d) ? d->sequence == sequence : d->rung == -sequence;
}

/* Returns the sequence of the case's event that caused the message, or 0 if none did. */
static inline int32_t delivery_causing_event(const Delivery *d, const Case *c)
{
        if (delivery_is_help_request(d))
                return d->sequence;
        return d->rung < 0 && -d->rung <= c->sequence ? -d->rung : 0;
}

/* Returns whether that request is still unanswered. It outlasts a contact and a transfer. */
static inline bool delivery_is_open_help_request(const Case *c, const Delivery *d)
{
        const FollowUp *request = delivery_is_help_request(d) ? follow_up_find(c->follow_ups, d->sequence) : NULL;
        return request && request->kind == FOLLOW_UP_HELP;
}

/* Returns whether the delivery passes on a message from the customer, as opposed to a colleague's note. */
static inline bool delivery_is_customer_note(const Delivery *d)
{
        return d->message == MESSAGE_NOTE && d->occurrence > 0;
}

/* A grouped note passes on all the customer's messages in a range of events that ends with its own. Returns the length
 * of that range, or 0 for any other delivery. */
static inline int32_t delivery_grouped_event_count(const Delivery *d)
{
        return delivery_is_customer_note(d) ? d->occurrence - OCCURRENCE_CUSTOMER_NOTE : 0;
}

/* Extends a grouped note's range to the messages of the earlier one that it replaces. */
static inline void delivery_add_grouped_events(Delivery *d, const Delivery *replaced)
{
        d->occurrence = MAX_OF(d->occurrence, replaced->occurrence + d->sequence - replaced->sequence);
}

/* Returns whether the delivery tells a person that they have lost a case, as opposed to the news that a group's open case
 * has found an owner. */
static inline bool delivery_is_to_former_owner(const Delivery *d)
{
        return d->message == MESSAGE_CLAIMED && d->occurrence == OCCURRENCE_FORMER_OWNER && !d->changes.data;
}

/* Returns whether the queued message is still sent after a contact, a closing or a reassignment. */
static inline bool delivery_outlasts_contact(const Delivery *d)
{
        return outlasts_contact(d->message) || delivery_is_to_former_owner(d);
}

/* Returns whether both are the same notification, perhaps on different channels. */
static inline bool delivery_is_same_notification(const Delivery *a, const Delivery *b)
{
        const bool has_same_key = a->rung == b->rung && a->occurrence == b->occurrence;
        const bool has_same_opening = a->case_number == b->case_number && a->epoch == b->epoch;
        return has_same_opening && has_same_key && text_equal(a->recipient, b->recipient);
}

/* ---- Accessors for `occurrence`. Each applies only to the kinds of message that its comment names. ---- */

/* Returns the number of a MESSAGE_LIST. The list's entries carry this number in Delivery.list. */
static inline int32_t delivery_list_number(const Delivery *d)
{
        return d->occurrence;
}

/* Applies to MESSAGE_REVIEW. */
static inline int32_t delivery_review_number(const Delivery *d)
{
        return d->occurrence;
}

/* Applies to MESSAGE_THANKS. */
static inline int32_t delivery_promoter_number(const Delivery *d)
{
        return d->occurrence;
}

/* Applies to MESSAGE_DIGEST. */
static inline int32_t delivery_digest_number(const Delivery *d)
{
        return d->occurrence;
}

/* Returns how many further responses the message reports. Applies to MESSAGE_JOINED and the kinds of
 * is_postscript(). */
static inline int32_t delivery_further_response_count(const Delivery *d)
{
        return d->occurrence;
}

/* Returns the sequence of the event in which staff wrote a MESSAGE_CUSTOMER_MESSAGE. */
static inline int32_t delivery_staff_message_event(const Delivery *d)
{
        return d->occurrence;
}

/* Returns the number of the follow-up that the message is about, or 0. Applies to the kinds of is_of_follow_up(),
 * MESSAGE_CUSTOMER_APPOINTMENT and MESSAGE_OUTCOME_QUESTIONED. */
static inline int32_t delivery_follow_up_number(const Delivery *d)
{
        return d->occurrence;
}

/* Returns the follow-up that a message of any kind is about, or NULL if there is none or it has ended. */
static inline const FollowUp *delivery_follow_up(const Case *c, const Delivery *d)
{
        return is_of_follow_up(d->message) ? follow_up_find(c->follow_ups, delivery_follow_up_number(d)) : NULL;
}

/* Like delivery_follow_up(), but also for the two messages whose key does not name their work: a request for help, and
 * a customer's message. */
static inline const FollowUp *delivery_work(const Case *c, const Delivery *d)
{
        if (delivery_is_help_request(d))
                return follow_up_find(c->follow_ups, d->sequence);
        if (!delivery_is_customer_note(d))
                return delivery_follow_up(c, d);
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        return reply && reply->number <= d->sequence ? reply : NULL;
}

/* Returns whether a message about a piece of work asks its reader to do it, as opposed to an escalation or news. */
static inline bool delivery_asks_for_work(const Delivery *d)
{
        return delivery_is_help_request(d) || (delivery_is_to_assignee(d) && d->message != MESSAGE_COMMITMENT_SETTLED);
}
