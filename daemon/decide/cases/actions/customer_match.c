#include "cases/customer_match.h"

#include <errno.h>

#include "store/cases.h"
#include "text/name_index.h"
#include "text/outside.h"
#include "txn/case_view.h"
#include "txn/contact_details.h"
#include "values/contact_address.h"
#include "values/customer_id.h"
#include "values/person_name.h"
#include "values/placeholder.h"

enum {
        CLOSED_DAYS = 90
};

typedef struct CustomerScan {
        Txn *tx;
        Arena *scratch;
        Text name, email, phone;
        int64_t *candidates; /* case numbers, in descending order */
        size_t count, capacity;
} CustomerScan;

Text customer_phone_key(const Txn *tx, Text typed, Arena *arena)
{
        return phone_key(typed, tx->config->customers.calling_code, arena);
}

static bool scan_matches_phone(const CustomerScan *scan, Text phone)
{
        return scan->phone.len > 0 && phone.data &&
               detail_equal(DETAIL_PHONE, scan->phone, customer_phone_key(scan->tx, phone, scan->scratch),
                            scan->scratch);
}

static bool scan_matches_email(const CustomerScan *scan, Text email)
{
        return scan->email.len > 0 && email.data &&
               detail_equal(DETAIL_EMAIL, scan->email, email_normalise(email, scan->scratch), scan->scratch);
}

/* Returns whether this customer ID is the email address or phone number that is searched for. Many surveys use one
 * as the ID, and map no contact details. */
static bool scan_contact_equals_customer_id(const CustomerScan *scan, Text customer)
{
        return scan_matches_email(scan, customer) || (scan->phone.data && text_equal(scan->phone, customer));
}

/* Adds the row's case to the candidates if it may match. This filter avoids loading the merged view of every case,
 * which takes several queries. */
static int candidate_add_if_plausible(const void *scanned, void *userdata)
{
        const CurrentResponse *row = scanned;
        CustomerScan *scan = userdata;
        arena_reset(scan->scratch);
        const bool is_listed = scan->count > 0 && scan->candidates[scan->count - 1] == row->case_number;
        if (is_listed)
                return 0;
        const bool may_match = row->is_corrected || scan_contact_equals_customer_id(scan, row->customer) ||
                               scan_matches_email(scan, row->email) || scan_matches_phone(scan, row->phone);
        if (!may_match)
                return 0;
        scan->candidates = arena_grow(scan->tx->arena, scan->candidates, scan->count, &scan->capacity, sizeof(int64_t));
        scan->candidates[scan->count++] = row->case_number;
        return 0;
}

static bool view_matches(const CustomerScan *scan, const Case *c, Response *view)
{
        const Text name = response_text(view, FIELD_NAME);
        if (scan_matches_email(scan, response_text(view, FIELD_EMAIL)) || scan_matches_email(scan, c->customer))
                return true;
        if (!name.data)
                return scan_contact_equals_customer_id(scan, c->customer);
        return (scan_contact_equals_customer_id(scan, c->customer) ||
                scan_matches_phone(scan, response_text(view, FIELD_PHONE))) &&
               person_names_agree(scan->name, name, scan->scratch);
}

/* Returns the number of matching customers, up to 2. */
static int matching_candidates_count(CustomerScan scan, Case *ret)
{
        Txn *tx = scan.tx;
        int matches = 0;
        for (size_t i = 0; i < scan.count && matches < 2; i++) {
                Case c;
                Response view;
                arena_reset(scan.scratch);
                int r = store_case_load(tx->store, scan.candidates[i], tx->arena, &c);
                if (r < 0)
                        return r;
                r = case_view_load(tx, &c, scan.scratch, &view);
                if (r < 0)
                        return r;
                if (!view_matches(&scan, &c, &view))
                        continue;
                if (matches == 0)
                        *ret = c;
                matches += matches == 0 || !c.customer.data || !customer_equal(c.customer, ret->customer);
        }
        return matches;
}

static int matching_customers_count(CustomerScan scan, WallTime closed_since, Case *ret)
{
        const int r =
                store_scan_unclosed_or_closed_since(scan.tx->store, closed_since, candidate_add_if_plausible, &scan);
        return r < 0 ? r : matching_candidates_count(scan, ret);
}

static CustomerScan scan_from_complaint(Txn *tx, const StaffComplaint *complaint, Arena *scratch)
{
        const Text *values = complaint->values, phone = values[COMPLAINT_PHONE];
        return (CustomerScan){ tx, scratch, values[COMPLAINT_NAME], values[COMPLAINT_EMAIL],
                               phone.data ? customer_phone_key(tx, phone, tx->arena) : TEXT_NONE };
}

bool customer_detail_matches(Txn *tx, const StaffComplaint *complaint, Response *view)
{
        const CustomerScan scan = scan_from_complaint(tx, complaint, view->arena);
        const Text name = response_text(view, FIELD_NAME);
        return (name.len > 0 && person_names_agree(scan.name, name, scan.scratch)) ||
               scan_matches_phone(&scan, response_text(view, FIELD_PHONE)) ||
               scan_matches_email(&scan, response_text(view, FIELD_EMAIL));
}

int complaint_match_case_by_contact(Txn *tx, const StaffComplaint *complaint, Case *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        const CustomerScan scan = scan_from_complaint(tx, complaint, scratch);
        if (!scan.email.data && !scan.phone.data)
                return 0;
        int matches = matching_customers_count(scan, WALL_NONE, ret);
        if (matches == 0)
                matches = matching_customers_count(scan, wall_sub(tx->now, span_times(SPAN_DAY, CLOSED_DAYS)), ret);
        return matches < 0 ? matches : matches == 1;
}

/* ---- a response after the complaint ------------------------------------------------------------------------------ */

/* The stored ID may be older than the rules that now remove a fraction or a trunk prefix from the number. */
static bool customer_id_is_phone(const Txn *tx, Text customer, Text phone)
{
        const Text keys[] = { customer_phone_key(tx, phone, tx->arena), phone_digits(phone, tx->arena),
                              phone_key_with_fraction(phone, tx->config->customers.calling_code, tx->arena) };
        return customer.len > 0 && text_is_among(customer, keys, COUNT_OF(keys));
}

/* Returns whether the case's customer ID was derived by customer_derive(). Any other ID was entered by staff, and
 * such a case matches only by its ID. */
static bool has_derived_customer_id(const Txn *tx, const CurrentResponse *row)
{
        return customer_is_address(row->customer) || text_starts(row->customer, TEXT(UNIQUE_ID_PREFIX)) ||
               (row->phone.data && customer_id_is_phone(tx, row->customer, row->phone));
}

/* Returns whether the address is an office's shared mailbox, or a placeholder that people type when a form demands
 * an address. */
static bool address_is_generic_or_placeholder(Text address, Arena *arena)
{
        static const char *const MAILBOXES[] = { "accounts", "admin",  "billing", "contact",   "contacto", "contato",
                                                 "email",    "hello",  "info",    "kontakt",   "mail",     "na",
                                                 "no",       "office", "orders",  "reception", "sales",    "service",
                                                 "support",  "team",   "test",    "x" };
        Text rest = address, mailbox;
        return placeholder_is_identity(address) ||
               (text_split(&rest, '@', &mailbox) && text_is_one_of(arena_lower(arena, mailbox), MAILBOXES));
}

/* Returns whether the response's author may be the complaint's customer, whom `view` describes. A matching address
 * never outweighs a different name here: staff see which case their complaint has joined, but nobody checks where a
 * response went. */
static bool response_may_be_from_complainant(const CustomerScan *scan, Response *view)
{
        const Text name = response_text(view, FIELD_NAME);
        const bool is_personal = scan->email.data && !address_is_generic_or_placeholder(scan->email, scan->scratch);
        if (!scan->name.data)
                return is_personal;
        return is_personal || scan_matches_phone(scan, response_text(view, FIELD_PHONE))
                       ? person_names_agree(scan->name, name, scan->scratch)
                       : names_match(scan->name, name);
}

int response_find_complaint_by_contact(Txn *tx, Response *response, Case *ret)
{
        if (!tx->complaints.is_loaded)
                tx->complaints.count =
                        store_unclosed_complaints_without_survey(tx->store, tx->batch->arena, &tx->complaints.rows);
        tx->complaints.is_loaded = tx->complaints.count >= 0;
        if (tx->complaints.count <= 0)
                return tx->complaints.count ?: -ENOENT;
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        const StaffComplaint details = { .values = { [COMPLAINT_NAME] = response_text(response, FIELD_NAME),
                                                     [COMPLAINT_PHONE] = response_text(response, FIELD_PHONE),
                                                     [COMPLAINT_EMAIL] = email_normalise(
                                                             response_text(response, FIELD_EMAIL), tx->arena) } };
        const CustomerScan scan = scan_from_complaint(tx, &details, scratch);
        CustomerScan manual = scan;
        for (int i = 0; i < tx->complaints.count && (scan.email.data || scan.phone.data); i++)
                if (has_derived_customer_id(tx, &tx->complaints.rows[i]))
                        (void)candidate_add_if_plausible(&tx->complaints.rows[i], &manual);
        Response view;
        int matches = matching_candidates_count(manual, ret);
        if (matches != 1)
                return matches < 0 ? matches : -ENOENT;
        const int r = case_view_load(tx, ret, scratch, &view);
        if (r < 0)
                return r;
        if (!response_may_be_from_complainant(&scan, &view))
                return -ENOENT;

        /* Scan all unclosed cases only now that a complaint has matched: no other customer may match too. */
        matches = matching_customers_count(scan, WALL_NONE, &(Case){ 0 });
        if (matches < 0)
                return matches;
        return matches == 1 ? 0 : -ENOENT;
}
