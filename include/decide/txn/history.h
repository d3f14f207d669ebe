/* history.h - answers questions about the messages that a case has caused, so that no other module has to search and
 * decode its deliveries. Only the newest deliveries are searched: see history/search.h.
 * Errors:  unless its comment says otherwise, a function returns 1 for yes, 0 for no, or a negative errno. */
#pragma once

#include "case/delivery.h"
#include "case/work.h"
#include "txn/txn.h"

/* ---- reports.c: what managers and the catch-all were told ---- */

/* Has an escalation told the reader, or their substitute, of the missed deadline? One that is on its way counts. */
int history_miss_is_reported(Txn *tx, const Case *c, Text reader) MUST_CHECK;
/* Has the event `sequence` sent "Customer lost" to anybody, or will it? */
int history_loss_is_reported(Txn *tx, const Case *c, int32_t sequence) MUST_CHECK;
/* Has the event `sequence` sent "Not lost after all" to the reader, or will it? */
int history_loss_withdrawal_is_reported(Txn *tx, const Case *c, int32_t sequence, Text reader) MUST_CHECK;
/* Has the reader been told that the response arrived too late for an alert? */
int history_too_old_is_reported(Txn *tx, const Case *c, Text reader) MUST_CHECK;
/* Did the present owner's alert need a fallback channel, or take an hour or longer? */
int history_alert_was_late(Txn *tx, const Case *c) MUST_CHECK;
/* Lists the sent and pending messages to staff that say "Customer lost" because of the event `sequence`, or of a later
 * one. Returns their count. They are in the transaction's arena. */
int history_loss_reports_list(Txn *tx, const Case *c, int32_t sequence, Delivery **ret) MUST_CHECK;

/* ---- work.c: who has heard of which work ---- */

/* Has the reader been asked to do this item since that time, or will they be? A request that still waits for the
 * assignee counts if it will be passed on to whoever acts. So does any escalation of the item to the reader. */
int history_work_is_known_to(const Txn *tx, const Case *c, const Work *work, Text reader, WallTime since) MUST_CHECK;
/* Did somebody else give the reader this item, and will only a substitute have had a message about it by that time? */
int history_work_was_missed_by(const Txn *tx, const Case *c, const Work *work, Text reader, WallTime by) MUST_CHECK;
/* Lists the requests for this item that wait for the working hours of the assignee's substitute, and returns their count. */
int history_waiting_copies_list(const Txn *tx, const Case *c, const Work *work, Text assignee, Delivery **ret) MUST_CHECK;
/* Did the message that first asked for this item arrive only after it was due, or never, and no other in its place? */
int history_request_was_late(const Txn *tx, const Case *c, const Work *work) MUST_CHECK;
/* Has the reader received this request for help? */
int history_help_was_asked_of(const Txn *tx, const Case *c, const FollowUp *request, Text reader) MUST_CHECK;
/* Lists that request's messages to anybody, and returns their count. */
int history_help_requests_list(const Txn *tx, const Case *c, const FollowUp *request, Delivery **ret) MUST_CHECK;
/* Has the reader been sent any work in the case, their own or a colleague's? */
int history_work_was_sent_to(const Txn *tx, const Case *c, Text reader) MUST_CHECK;
/* Has the reader been sent work as a substitute or as the owner's delegate? */
int history_colleagues_work_was_sent_to(const Txn *tx, const Case *c, Text reader) MUST_CHECK;

/* ---- readers.c: which messages have reached a reader ---- */

/* Has the reader, who is on the staff, a message that was due after `since`? */
int history_has_message_since(const Txn *tx, const Case *c, Text reader, WallTime since) MUST_CHECK;
/* Has the reader an alert that was not dropped, from any opening of the case? */
int history_has_alert(const Txn *tx, const Case *c, Text reader) MUST_CHECK;
/* Had the customer's server accepted the message that staff wrote in the event `sequence`, before that time? */
int history_customer_had_message(const Txn *tx, const Case *c, int32_t sequence, WallTime before) MUST_CHECK;
/* List the reader's messages that were not dropped, or all of those that one event has caused. Both return the count. */
int history_messages_list(const Txn *tx, const Case *c, Text reader, Delivery **ret) MUST_CHECK;
int history_event_messages_list(const Txn *tx, const Case *c, int32_t sequence, Text reader, Delivery **ret) MUST_CHECK;

/* A message has one delivery for each channel that it has tried. */
typedef struct MessageStates {
        bool has[DELIVERY_STATE_MAX];
} MessageStates;

/* Finds what has become of the reader's copy of this message. Returns 0 or a negative errno. */
int history_message_states(const Txn *tx, const Delivery *message, Text reader, MessageStates *ret) MUST_CHECK;
