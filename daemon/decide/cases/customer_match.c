#include "cases/customer_match.h"

#include "store/cases.h"
#include "text/outside.h"
#include "txn/case_view.h"
#include "txn/contact_details.h"
#include "values/contact_address.h"
#include "values/customer_id.h"
#include "values/person_name.h"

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
        const Text number = phone_normalise(typed, tx->config->customers.calling_code, arena);
        return number.data ? number : phone_dialled(arena, typed);
}

static bool has_phone(const CustomerScan *scan, Text phone)
{
        return scan->phone.len > 0 && phone.data &&
               detail_equal(DETAIL_PHONE, scan->phone, customer_phone_key(scan->tx, phone, scan->scratch),
                            scan->scratch);
}

static bool has_email(const CustomerScan *scan, Text email)
{
        return scan->email.len > 0 && email.data &&
               detail_equal(DETAIL_EMAIL, scan->email, email_normalise(email, scan->scratch), scan->scratch);
}

/* Many surveys use the address or number as the ID, and map nothing else. */
static bool is_own_id(const CustomerScan *scan, Text customer)
{
        return has_email(scan, customer) || (scan->phone.data && text_equal(scan->phone, customer));
}

/* Merging every case would take several queries each. */
static int candidate_add(const void *scanned, void *userdata)
{
        const CurrentResponse *row = scanned;
        CustomerScan *scan = userdata;
        arena_reset(scan->scratch);
        if ((scan->count > 0 && scan->candidates[scan->count - 1] == row->case_number) ||
            !(row->is_corrected || is_own_id(scan, row->customer) || has_email(scan, row->email) ||
              has_phone(scan, row->phone)))
                return 0;
        scan->candidates = arena_grow(scan->tx->arena, scan->candidates, scan->count, &scan->capacity, sizeof(int64_t));
        scan->candidates[scan->count++] = row->case_number;
        return 0;
}

static bool view_matches(const CustomerScan *scan, const Case *c, Response *view)
{
        const Text name = response_text(view, FIELD_NAME);
        if (has_email(scan, response_text(view, FIELD_EMAIL)) || has_email(scan, c->customer))
                return true;
        if (!name.data)
                return is_own_id(scan, c->customer);
        return (is_own_id(scan, c->customer) || has_phone(scan, response_text(view, FIELD_PHONE))) &&
               person_names_agree(scan->name, name, scan->scratch);
}

/* Returns the number of matching customers, up to 2. */
static int matches_count(CustomerScan scan, WallTime closed_since, Case *ret)
{
        Txn *tx = scan.tx;
        int matches = 0, r = store_scan_current(tx->store, closed_since, candidate_add, &scan);
        for (size_t i = 0; i < scan.count && r >= 0 && matches < 2; i++) {
                Case c;
                Response view;
                arena_reset(scan.scratch);
                r = store_case_load(tx->store, scan.candidates[i], tx->arena, &c);
                if (r < 0 || (r = case_view_load(tx, &c, scan.scratch, &view)) < 0 || !view_matches(&scan, &c, &view))
                        continue;
                if (matches == 0)
                        *ret = c;
                matches += matches == 0 || !c.customer.data || !customer_equal(c.customer, ret->customer);
        }
        return r < 0 ? r : matches;
}

static CustomerScan scan_for(Txn *tx, const StaffComplaint *complaint, Arena *scratch)
{
        const Text *values = complaint->values, phone = values[COMPLAINT_PHONE];
        return (CustomerScan){ tx, scratch, values[COMPLAINT_NAME], values[COMPLAINT_EMAIL],
                               phone.data ? customer_phone_key(tx, phone, tx->arena) : TEXT_NONE };
}

bool customer_detail_matches(Txn *tx, const StaffComplaint *complaint, Response *view)
{
        const CustomerScan scan = scan_for(tx, complaint, view->arena);
        const Text name = response_text(view, FIELD_NAME);
        return (name.len > 0 && person_names_agree(scan.name, name, scan.scratch)) ||
               has_phone(&scan, response_text(view, FIELD_PHONE)) || has_email(&scan, response_text(view, FIELD_EMAIL));
}

int customer_match(Txn *tx, const StaffComplaint *complaint, Case *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        const CustomerScan scan = scan_for(tx, complaint, scratch);
        if (!scan.email.data && !scan.phone.data)
                return 0;
        int matches = matches_count(scan, WALL_NONE, ret);
        if (matches == 0)
                matches = matches_count(scan, wall_sub(tx->now, span_times(SPAN_DAY, CLOSED_DAYS)), ret);
        return matches < 0 ? matches : matches == 1;
}
