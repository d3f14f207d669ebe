/* delivery_key.h - what the members `rung` and `occurrence` of a Delivery mean.
 *
 * A delivery is stored only once for each combination of case, epoch, rung, occurrence, recipient and channel (guarantee S4).
 * So these two numbers say what caused the message. They are stored, and are part of the message's ID, so they cannot change.
 * Build them with the functions here, and ask the questions here instead of comparing the numbers.
 *
 *     The message is                    rung                                occurrence
 *     a step of the escalation policy   the step's index, from 0            0, then 1, 2 ... if the step repeats
 *     caused by an event of its case    minus the event's sequence          depends on the Message: see the last section
 *     caused by neither                 RUNG_PLAIN                          its number, if it has one
 *     a sign-in link                    RUNG_OF_LINKS                       the period in which it was requested
 *     a digest                          RUNG_OF_DIGESTS                     the digest's number
 *     a case's state, for a CRM         RUNG_OF_SYNC                        a counter of changes
 *     a notice to a leaver              minus MESSAGE_HANDED_ON             their last day
 *     a computed line of a summary      RUNG_OF_SUMMARIES minus the day     the follow-up's number, or 0
 *     for the customer                  RUNG_OF_CUSTOMERS minus the kind    the appointment's number, or the event's sequence
 *     about an absent person's work     RUNG_OF_COVER minus the first day   the follow-up's number
 *     a receipt for a person's reply    RUNG_OF_REPLIES                     a hash of the reply's ID
 */
#pragma once

#include "case/delivery.h"

enum {
        RUNG_PLAIN = -1,
        RUNG_OF_LINKS = -2,
        RUNG_OF_DIGESTS = -3,
        RUNG_OF_SYNC = -4, /* It is used with epoch 0, which no other message about a case has. */
        RUNG_OF_SUMMARIES = -(1 << 27),
        RUNG_OF_CUSTOMERS = -(1 << 28),
        RUNG_OF_COVER = -(1 << 29),
        RUNG_OF_REPLIES = -(1 << 30),

        OCCURRENCE_OWN = -1, /* The store replaces it with a new number, so the message is never taken for a repeat. */
        EPOCH_OF_LISTS = 1,  /* Other messages about no case have epoch 0, until a review is forwarded. */
};

/* ---- constructors; a day is counted from 1970, as by zone_day() ---- */

DeliveryKey delivery_key_of_step(int32_t step, int32_t occurrence);
DeliveryKey delivery_key_of_event(int32_t sequence, int32_t occurrence);

/* The key of a message that is sent once for its number: that of a review or a promoter, or else 0. */
DeliveryKey delivery_key_plain(int64_t number);

/* The key of a message that is never a repeat, such as a notice to the operators. A list gets its number this way. */
DeliveryKey delivery_key_unique(void);

/* All requests for a link within one period of this length have the same key. */
DeliveryKey delivery_key_of_link(WallTime now, Span period);

DeliveryKey delivery_key_of_digest(int64_t digest);
DeliveryKey delivery_key_of_sync(void);
DeliveryKey delivery_key_of_leaver(int64_t last_day);

/* follow_up is NULL if the line is about the case itself. */
DeliveryKey delivery_key_of_summary_line(int64_t day, const FollowUp *follow_up);

/* The first messages to a customer are sent once for each opening of the case, a confirmation once for each appointment, and
 * the others once for each event. is_repeat makes the key differ from that of an earlier event's message. */
DeliveryKey delivery_key_for_customer(Message message, int32_t sequence, const FollowUp *appointment, bool is_repeat);

DeliveryKey delivery_key_of_cover(int64_t first_day_away, const FollowUp *follow_up);
DeliveryKey delivery_key_of_receipt(CaseId reply);

/* For an update that replaces an earlier one: see delivery_response_count(). */
static inline void delivery_add_responses(Delivery *d, int32_t count)
{
        d->occurrence += count;
}

/* ---- What caused the message? ---- */

/* Returns whether its key is still zeroed. Only a message about a case can belong to the first step. */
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

static inline bool delivery_is_of_event(const Delivery *d, int32_t sequence)
{
        return d->rung == -sequence;
}

/* Returns the sequence of the case's event that caused the message, or 0 if none did. */
static inline int32_t delivery_causing_event(const Delivery *d, const Case *c)
{
        return d->rung < 0 && -d->rung <= c->sequence ? -d->rung : 0;
}

/* Returns whether it is a line of a daily summary that follows from the case's state, not from a step or an event. */
static inline bool delivery_is_computed_line(const Delivery *d)
{
        return d->rung <= RUNG_OF_SUMMARIES && d->rung > RUNG_OF_CUSTOMERS;
}

static inline bool delivery_is_receipt(const Delivery *d)
{
        return d->rung == RUNG_OF_REPLIES;
}

/* Returns whether it tells a delegate of work that falls due during an absence. */
static inline bool delivery_is_of_cover(const Delivery *d)
{
        return d->rung <= RUNG_OF_COVER && !delivery_is_receipt(d);
}

/* Returns whether a colleague asks for help, as opposed to a step that sends MESSAGE_HELP_NEEDED. */
static inline bool delivery_is_help_request(const Delivery *d)
{
        return d->message == MESSAGE_HELP_NEEDED && !delivery_is_of_step(d);
}

/* Returns whether it brings something that the customer wrote, as opposed to a colleague's note. */
static inline bool delivery_is_customer_note(const Delivery *d)
{
        return d->message == MESSAGE_NOTE && d->occurrence > 0;
}

/* Returns whether both are the same notification, perhaps on different channels. */
static inline bool delivery_is_sibling(const Delivery *a, const Delivery *b)
{
        return a->case_number == b->case_number && a->epoch == b->epoch && a->rung == b->rung &&
               a->occurrence == b->occurrence && text_equal(a->recipient, b->recipient);
}

/* ---- What is the message about? Each question applies only to the kinds that its comment names. ---- */

/* MESSAGE_LIST: its entries carry this number in Delivery.list. */
static inline int32_t delivery_list_number(const Delivery *d)
{
        return d->occurrence;
}

/* MESSAGE_REVIEW */
static inline int32_t delivery_review_number(const Delivery *d)
{
        return d->occurrence;
}

/* MESSAGE_THANKS */
static inline int32_t delivery_promoter_number(const Delivery *d)
{
        return d->occurrence;
}

/* MESSAGE_DIGEST */
static inline int32_t delivery_digest_number(const Delivery *d)
{
        return d->occurrence;
}

/* MESSAGE_JOINED and the kinds of is_postscript(): how many further responses the message reports. */
static inline int32_t delivery_response_count(const Delivery *d)
{
        return d->occurrence;
}

/* MESSAGE_CUSTOMER_MESSAGE: the sequence of the event in which staff wrote it. */
static inline int32_t delivery_written_event(const Delivery *d)
{
        return d->occurrence;
}

/* The kinds of is_of_follow_up(), MESSAGE_CUSTOMER_APPOINTMENT and MESSAGE_OUTCOME_QUESTIONED. It is 0 if there is none. */
static inline int32_t delivery_follow_up_number(const Delivery *d)
{
        return d->occurrence;
}

/* Any kind. Returns NULL if the message is about no follow-up, or about one that has ended. */
static inline const FollowUp *delivery_follow_up(const Case *c, const Delivery *d)
{
        return is_of_follow_up(d->message) ? follow_up_find(c->follow_ups, delivery_follow_up_number(d)) : NULL;
}
