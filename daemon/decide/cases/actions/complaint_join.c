#include "cases/complaint_join.h"

#include <errno.h>

#include "cases/customer_match.h"
#include "store/case_scan.h"
#include "values/customer_id.h"

enum {
        CASES_MAX = 16 /* Only so many of a customer's newest cases are considered. */
};

/* ---- finding the case -------------------------------------------------------------------------------------------- */

static bool is_closed_for_other_case(const Case *c)
{
        return text_is(c->outcome, outcome_text(OUTCOME_DUPLICATE)) ||
               text_is(c->outcome, outcome_text(OUTCOME_REACHED_BEFORE));
}

/* Finds the newest live case. One that was closed in favour of another case is chosen only if there is nothing else. */
static int live_case_find(Txn *tx, Text customer, StateFilter state, Case *ret)
{
        const CaseFilter filter = { .state = state, .customer = customer, .limit = CASES_MAX };
        Case *newest_first = NULL;
        const int count = store_cases(tx->store, &filter, tx->arena, &newest_first);
        if (count < 0)
                return count;

        const Case *duplicate = NULL;
        for (int i = 0; i < count; i++) {
                const Case *c = &newest_first[i];
                if (case_mode_tells_nobody(c->mode))
                        continue;
                if (!is_closed_for_other_case(c)) {
                        *ret = *c;
                        return 0;
                }
                if (!duplicate)
                        duplicate = c;
        }
        if (!duplicate)
                return -ENOENT;
        *ret = *duplicate;
        return 0;
}

int complaint_find_case(Txn *tx, Text customer, Case *ret)
{
        const int r = live_case_find(tx, customer, STATE_FILTER_OPEN, ret);
        return r == -ENOENT ? live_case_find(tx, customer, STATE_FILTER_ANY, ret) : r;
}

int response_find_complaint_case(Txn *tx, Response *response, Case *ret)
{
        /* A complaint's case has the default retention, which must not replace the source's own. */
        if (!config_has_default_retention(tx->config, response->source))
                return -ENOENT;

        const Text customer = response_text(response, FIELD_CUSTOMER);
        const int r = store_case_of_customer(tx->store, TEXT(MANUAL_SOURCE), customer, tx->arena, ret);
        if (r < 0 && r != -ENOENT)
                return r;
        if (r >= 0 && ret->state != CASE_CLOSED)
                return 0;
        return response_find_complaint_by_contact(tx, response, ret);
}

int complaint_case_adopt_customer_id(Txn *tx, const Case *c, Text customer)
{
        if (!source_is_manual(c->source) || customer_equal(c->customer, customer))
                return 0;

        ResponseRow *rows;
        const int count = store_responses_of_case(tx->store, c->number, PAGE_ALL, tx->arena, &rows);
        if (count < 0)
                return count;

        for (int i = 0; i < count; i++) {
                if (!source_is_manual(rows[i].source))
                        continue;
                Response complaint;
                response_restore(tx, &rows[i], tx->arena, &complaint);
                complaint.values[FIELD_CUSTOMER] = (Value){ .type = VALUE_TEXT, .text = customer };
                rows[i].fields = response_to_row(tx, &complaint).fields;
                /* Despite its name, this only rewrites the row. */
                const int r = store_response_erase(tx->store, &rows[i]);
                if (r < 0)
                        return r;
        }
        return 0;
}

/* ---- the author's rights ----------------------------------------------------------------------------------------- */

bool complaint_author_may_act_on(const StaffComplaint *complaint, const Case *c)
{
        return access_decide(&complaint->author, OPERATION_ACT, c) != ACCESS_NONE;
}

bool complaint_would_disclose_last_case(const StaffComplaint *complaint, const Case *last, Party new_owner)
{
        const Case next = { .owner = party_id(new_owner), .territory = complaint->values[COMPLAINT_TERRITORY] };
        return !complaint_author_may_act_on(complaint, last) && complaint_author_may_act_on(complaint, &next);
}

bool complaint_author_gave_customer_details(Txn *tx, const StaffComplaint *complaint, Response *view)
{
        if (complaint->author.kind != PRINCIPAL_PERSON)
                return false;
        /* If no ID was given, the customer was found by their contact details. */
        if (!complaint->values[COMPLAINT_CUSTOMER].data)
                return true;
        return customer_detail_matches(tx, complaint, view);
}

void complaint_inherit_account_and_language(const Response *last_view, Response *response)
{
        if (!response_text(response, FIELD_ACCOUNT).data)
                response->values[FIELD_ACCOUNT] = last_view->values[FIELD_ACCOUNT];
        response->values[FIELD_LANGUAGE] = last_view->values[FIELD_LANGUAGE];
}
