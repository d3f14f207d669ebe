/* opt_out.c - collects a person's addresses from their cases, and finds their opt-outs. */
#include "outbox/opt_out.h"

#include "outbox/customer_address.h"
#include "store/cases.h"
#include "store/customer_log.h"
#include "txn/case_view.h"
#include "txn/contact_details.h"
#include "values/person_name.h"

enum {
        RESPONSES_MAX = 64, /* The newest of each case. A shared customer ID can put thousands into one. */
};

typedef struct KnownAddress {
        Text hash;
        bool is_theirs; /* False for the address of a colleague who has the same customer ID. */
        /* When staff corrected the address, if they did. It may be a stranger's, whose later opt-out is not the person's. */
        WallTime replaced_at;
} KnownAddress;

typedef struct PersonRecord {
        Txn tx; /* Its arena is freed with the record. */
        const Subject *subject;
        KnownAddress *addresses;
        size_t address_count, address_capacity;
        int64_t *cases; /* The cases in which the person appears. */
        size_t case_count;
} PersonRecord;

/* A missing name is no evidence of another person, and a wrong guess would write to somebody who has opted out. */
static bool response_may_be_theirs(const PersonRecord *person, Response *r)
{
        Response *own = person->subject->response;
        const Text name = response_text(r, FIELD_NAME);
        const Text own_name = response_text(own, FIELD_NAME);
        if (!name.data || !own_name.data || person_names_agree(name, own_name, person->tx.arena))
                return true;
        const Text email = response_text(r, FIELD_EMAIL);
        return email.data && detail_equal(DETAIL_EMAIL, email, response_text(own, FIELD_EMAIL), person->tx.arena);
}

static KnownAddress *address_find(const PersonRecord *person, Text hash)
{
        for (size_t i = 0; i < person->address_count; i++)
                if (text_equal(person->addresses[i].hash, hash))
                        return &person->addresses[i];
        return NULL;
}

static KnownAddress *address_append(PersonRecord *person, Text hash)
{
        person->addresses = arena_grow(person->tx.arena, person->addresses, person->address_count,
                                       &person->address_capacity, sizeof(KnownAddress));
        person->addresses[person->address_count] = (KnownAddress){ .hash = hash };
        return &person->addresses[person->address_count++];
}

/* Returns the address's entry, which is valid until the next is added, or NULL if the address is absent. */
static KnownAddress *address_add(PersonRecord *person, Text address, bool is_theirs)
{
        if (!address.data)
                return NULL;
        const Text hash = address_stored_hash(&person->tx, address);
        KnownAddress *known = address_find(person, hash) ?: address_append(person, hash);
        known->is_theirs |= is_theirs;
        return known;
}

/* Returns whether the response may be the person's. */
static bool response_add(PersonRecord *person, Response *r)
{
        const bool is_theirs = response_may_be_theirs(person, r);
        (void)address_add(person, customer_address(person->tx.config, r, person->tx.arena), is_theirs);
        return is_theirs;
}

static Text address_among(const Txn *tx, const Text details[static DETAIL_MAX])
{
        return customer_address_choose(tx->config, details[DETAIL_EMAIL], details[DETAIL_PHONE], tx->arena);
}

/* Both addresses of a correction are the person's, even if it also changed the name. */
static int corrections_add(PersonRecord *person, int64_t case_number)
{
        const Txn *tx = &person->tx;
        EventRow *newest;
        const int count = store_events(tx->store, case_number, PAGE_ALL, tx->arena, &newest);
        Text previous = TEXT_NONE;
        for (int i = count - 1; i >= 0; i--) {
                const CaseEvent *event = &newest[i].event;
                const Text address = address_among(tx, event->correction.value);
                if (!address.data || events_is_undone(newest, i))
                        continue;
                const Text replaced[] = { address_among(tx, event->correction.original), previous };
                for (size_t j = 0; j < COUNT_OF(replaced); j++) {
                        KnownAddress *known = address_add(person, replaced[j], true);
                        if (known && !wall_is_set(known->replaced_at))
                                known->replaced_at = event->at;
                }
                address_add(person, address, true)->replaced_at = WALL_NONE;
                previous = address;
        }
        return MIN_OF(count, 0);
}

/* An edit overwrites a response's address, which is then known only from the messages and opt-outs of its case. */
static int logged_addresses_add(PersonRecord *person, int64_t case_number)
{
        CustomerLogRow *rows;
        const int count = store_customer_log_of_case(person->tx.store, case_number, person->tx.arena, &rows);
        for (int i = 0; i < count; i++)
                if (!address_find(person, rows[i].address))
                        address_append(person, rows[i].address)->is_theirs = true;
        return MIN_OF(count, 0);
}

static int case_add(PersonRecord *person, const Case *c)
{
        Txn *tx = &person->tx;
        const bool is_subject = c->number == person->subject->c.number;
        Response view;
        int r = is_subject ? 0 : case_view_load(tx, c, tx->arena, &view);
        if (r < 0)
                return r;
        const bool is_their_case = response_add(person, is_subject ? person->subject->response : &view);

        ResponseRow *rows;
        const int count =
                store_responses_of_case(tx->store, c->number, (Page){ .limit = RESPONSES_MAX }, tx->arena, &rows);
        if (count < 0)
                return count;
        bool has_their_response = false;
        for (int i = 0; i < count; i++) {
                Response response;
                response_restore(tx, &rows[i], tx->arena, &response);
                has_their_response |= response_add(person, &response);
        }
        if (!is_their_case && !has_their_response)
                return 0;

        person->cases[person->case_count++] = c->number;
        r = is_their_case ? corrections_add(person, c->number) : 0;
        return r < 0 ? r : logged_addresses_add(person, c->number);
}

static int person_load(const Txn *tx, const Subject *s, Arena *arena, PersonRecord *ret)
{
        PersonRecord person = { .tx = *tx, .subject = s };
        person.tx.arena = arena;
        Case *cases = NULL;
        const int count = s->c.customer.data ? store_cases_of_customer(tx->store, s->c.customer, arena, &cases) : 0;
        if (count < 0)
                return count;
        person.cases = arena_array(arena, int64_t, (size_t)count + 1);

        /* Oldest first, so that a later correction overrides an earlier one. */
        for (int i = count - 1; i >= 0; i--) {
                const int r = cases[i].number == s->c.number ? 0 : case_add(&person, &cases[i]);
                if (r < 0)
                        return r;
        }
        const int r = case_add(&person, &s->c);
        if (r >= 0)
                *ret = person;
        return r;
}

static int last_opt_out_find(const PersonRecord *person, WallTime *ret)
{
        WallTime last = WALL_NONE;
        for (size_t i = 0; i < person->address_count; i++) {
                const KnownAddress *known = &person->addresses[i];
                if (!known->is_theirs)
                        continue;
                CustomerLogRow *rows;
                const int count = store_customer_log_of_address(person->tx.store, known->hash, person->tx.arena, &rows);
                if (count < 0)
                        return count;
                for (const CustomerLogRow *row = rows; row < rows + count; row++) {
                        const bool is_opt_out =
                                row->kind == CUSTOMER_LOG_UNSUBSCRIBED || row->kind == CUSTOMER_LOG_STOPPED;
                        const bool is_after_correction =
                                wall_is_set(known->replaced_at) && wall_before(known->replaced_at, row->at);
                        if (is_opt_out && !is_after_correction)
                                last = wall_later(last, row->at);
                }
        }
        *ret = last;
        return 0;
}

/* Returns 1 if staff have unblocked the case at or after that time, and have not stopped it again. */
static int case_is_unblocked_since(const Txn *tx, int64_t case_number, WallTime since)
{
        EventRow *newest;
        const int count = store_events(tx->store, case_number, PAGE_ALL, tx->arena, &newest);
        for (int i = 0; i < count; i++) {
                const CaseEvent *event = &newest[i].event;
                if (event->kind == EVENT_UNBLOCK || event->kind == EVENT_UNSUBSCRIBE)
                        return event->kind == EVENT_UNBLOCK && !wall_before(event->at, since);
        }
        return MIN_OF(count, 0);
}

int opt_out_applies_to_person(const Txn *tx, const Subject *s)
{
        if (!s->response)
                return 0;
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 14);
        PersonRecord person;
        int r = person_load(tx, s, arena, &person);
        if (r < 0)
                return r;
        WallTime opted_out_at;
        r = last_opt_out_find(&person, &opted_out_at);
        if (r < 0 || !wall_is_set(opted_out_at))
                return r;
        for (size_t i = 0; i < person.case_count; i++) {
                r = case_is_unblocked_since(&person.tx, person.cases[i], opted_out_at);
                if (r != 0)
                        return MIN_OF(r, 0);
        }
        return 1;
}

static int subject_stop_if_opted_out(Txn *tx, const Subject *s)
{
        const Text hash = customer_current_address_hash(tx, s);
        if (!hash.data || customer_address_is_staffs(tx, customer_address(tx->config, s->response, tx->arena)))
                return 0;
        AddressState state;
        int r = customer_address_state_by_hash(tx, hash, &state);
        if (r < 0 || address_is_opted_out(state))
                return r;
        r = opt_out_applies_to_person(tx, s);
        return r <= 0 ? r : customer_address_stop_or_unblock(tx, s, EVENT_UNSUBSCRIBE);
}

int opt_out_carry_over(Txn *tx, int64_t case_number)
{
        Subject s;
        int r = subject_load(tx, case_number, true, &s);
        if (r < 0)
                return r;
        r = subject_stop_if_opted_out(tx, &s);
        subject_done(&s);
        return r;
}

int opt_out_lift_stops(Txn *tx, int64_t case_number)
{
        Subject s;
        int r = subject_load(tx, case_number, true, &s);
        if (r < 0)
                return r;
        PersonRecord person = { 0 };
        if (s.response)
                r = person_load(tx, &s, s.memory, &person);
        for (size_t i = 0; i < person.address_count && r >= 0; i++)
                if (person.addresses[i].is_theirs && !wall_is_set(person.addresses[i].replaced_at))
                        r = store_customer_log_remove(tx->store, person.addresses[i].hash, CUSTOMER_LOG_STOPPED);
        subject_done(&s);
        return r;
}
