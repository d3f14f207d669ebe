/* complaint_join.h - how a complaint that staff have entered relates to the customer's other cases: which one it joins,
 * and what its author may change or learn there. The stage "open" asks these questions.
 * Errors:  those of the store. */
#pragma once

#include "cases/manual_case.h"

/* Finds the live case of any source that a complaint about this customer may join, even a closed one. Returns -ENOENT if
 * there is none. */
int complaint_find_case(Txn *tx, Text customer, Case *ret) MUST_CHECK;

/* Finds the unclosed case of a complaint that this survey response may join. Returns -ENOENT if there is none. */
int response_find_complaint_case(Txn *tx, Response *response, Case *ret) MUST_CHECK;

/* Copies the customer ID of a joining response into the case's complaints, so that an export or an erasure finds
 * them. Does nothing unless the case began with a complaint under another ID. */
int complaint_case_adopt_customer_id(Txn *tx, const Case *c, Text customer) MUST_CHECK;

/* Returns whether the complaint's author may act on the case. Anybody may add a complaint to a case, but only such
 * an author may change anything else in it. */
bool complaint_author_may_act_on(const StaffComplaint *complaint, const Case *c);

/* Returns whether the author may act on a new case of this owner, but not on the customer's last case. They would then learn
 * whatever the new case took over from the last one. */
bool complaint_would_disclose_last_case(const StaffComplaint *complaint, const Case *last, Party new_owner);

/* Returns whether a person has entered the complaint and has shown that they know the customer whom `view` describes. A
 * customer ID alone does not show that, because it can be guessed. */
bool complaint_author_gave_customer_details(Txn *tx, const StaffComplaint *complaint, Response *view);

/* Gives the complaint's response the language of the customer's last case, and its account unless the complaint names one. */
void complaint_inherit_account_and_language(const Response *last_view, Response *response);
