#include "txn/colleagues.h"

#include <errno.h>

#include "store/case_scan.h"
#include "store/cases.h"
#include "txn/case_view.h"
#include "txn/contact_details.h"
#include "values/person_name.h"

enum {
        CASES_MAX = 256,   /* Only so many of an ID's unclosed cases are searched, and as many closed ones. */
        RESPONSES_MAX = 16 /* Only so many of a case's newest responses are compared. */
};

/* How well a case fits the author of a response, in ascending order. */
typedef enum PersonMatch {
        PERSON_OTHER,    /* The names and the contact details differ. */
        PERSON_DOUBTFUL, /* Only one of them is known to differ. */
        PERSON_UNKNOWN,  /* There is nothing to compare. */
        PERSON_SAME,
} PersonMatch;

static bool has_name_and_contact(Response *r)
{
        const bool has_contact = response_text(r, FIELD_EMAIL).data || response_text(r, FIELD_PHONE).data;
        return has_contact && response_text(r, FIELD_NAME).data;
}

/* Compares the email addresses, or the phone numbers unless both responses have an address. */
static bool contact_details_differ(Response *stored, Response *r, Arena *scratch)
{
        const bool has_emails = response_text(stored, FIELD_EMAIL).data && response_text(r, FIELD_EMAIL).data;
        const ContactDetail detail = has_emails ? DETAIL_EMAIL : DETAIL_PHONE;
        const Text one = response_text(stored, detail_field(detail)), other = response_text(r, detail_field(detail));
        return one.data && other.data && !detail_equal(detail, one, other, scratch);
}

/* Adds the evidence of one more response. One by the same person decides; otherwise the clearest difference does. */
static PersonMatch match_refine(PersonMatch so_far, Corrections known, Response *stored, Response *r, Arena *scratch)
{
        const Truth is_same = responses_are_from_same_person(known, stored, r, scratch);
        if (so_far == PERSON_SAME || is_same == TRUTH_TRUE)
                return PERSON_SAME;
        if (is_same == TRUTH_UNKNOWN)
                return so_far;
        if (!has_name_and_contact(stored) || !has_name_and_contact(r))
                return MIN_OF(so_far, PERSON_DOUBTFUL);

        /* "M. Ruiz" may be Marta Ruiz at another address. */
        if (person_names_agree(response_text(stored, FIELD_NAME), response_text(r, FIELD_NAME), scratch))
                return PERSON_SAME;
        return contact_details_differ(stored, r, scratch) ? PERSON_OTHER : MIN_OF(so_far, PERSON_DOUBTFUL);
}

/* Returns a PersonMatch, or a negative errno. */
static int case_person_match(Txn *tx, const Case *c, Response *r)
{
        if (!r || (!response_text(r, FIELD_NAME).data && !response_text(r, FIELD_EMAIL).data))
                return PERSON_UNKNOWN;

        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        Response stored;
        int error = case_view_load(tx, c, scratch, &stored);
        if (error < 0)
                return error;
        PersonMatch match = match_refine(PERSON_UNKNOWN, (Corrections){ 0 }, &stored, r, scratch);
        const bool view_shows_all = c->responses <= 1 && !c->is_corrected;
        if (match == PERSON_SAME || view_shows_all)
                return (int)match;

        /* The view hides the details that staff or a later response have replaced. */
        Corrections known;
        error = contact_corrections_load(tx->store, c, scratch, &known);
        if (error < 0)
                return error;
        ResponseRow *rows;
        const int count =
                store_responses_of_case(tx->store, c->number, (Page){ .limit = RESPONSES_MAX }, scratch, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                response_restore(tx, &rows[i], scratch, &stored);
                match = match_refine(match, known, &stored, r, scratch);
        }
        return (int)match;
}

int case_is_of_colleague(Txn *tx, const Case *c, Response *r)
{
        if (!r || !has_name_and_contact(r))
                return 0;
        const int match = case_person_match(tx, c, r);
        return match < 0 ? match : match == PERSON_OTHER;
}

int case_choose_for_person(Txn *tx, const Case *cases, int count, Response *r, Case *ret)
{
        int best = PERSON_OTHER;
        for (int i = 0; i < count && best < PERSON_UNKNOWN; i++) {
                const int match = case_person_match(tx, &cases[i], r);
                if (match < 0)
                        return match;
                if (match > best) {
                        best = match;
                        *ret = cases[i];
                }
        }
        return best != PERSON_OTHER;
}

static bool case_is_in_scope(const Case *c, CaseScope scope)
{
        return scope.source.data ? text_equal(c->source, scope.source) : !case_mode_tells_nobody(c->mode);
}

typedef struct Candidates {
        Case *cases;
        size_t count, capacity;
} Candidates;

static void candidate_add(Candidates *list, const Case *c, Arena *arena)
{
        list->cases = arena_grow(arena, list->cases, list->count, &list->capacity, sizeof(Case));
        list->cases[list->count++] = *c;
}

/* Adds the other cases of c's customer ID that are in this state, newest first. */
static int other_cases_add(Txn *tx, const Case *c, CaseScope scope, StateFilter state, Candidates *list)
{
        const CaseFilter filter = { .state = state, .customer = c->customer, .limit = CASES_MAX };
        Case *cases;
        const int count = store_cases(tx->store, &filter, tx->arena, &cases);
        for (int i = 0; i < count; i++)
                if (cases[i].number != c->number && case_is_in_scope(&cases[i], scope))
                        candidate_add(list, &cases[i], tx->arena);
        return MIN_OF(count, 0);
}

int case_narrow_to_person(Txn *tx, CaseScope scope, Response *r, Case *c)
{
        const int match = case_person_match(tx, c, r);
        if (match < 0)
                return match;
        if (match >= PERSON_UNKNOWN)
                return 1;

        /* A doubt alone separates nobody, so *c then stays unless an unclosed case fits better. */
        Candidates list = { 0 };
        if (match == PERSON_DOUBTFUL)
                candidate_add(&list, c, tx->arena);
        int error = other_cases_add(tx, c, scope, STATE_FILTER_OPEN, &list);
        if (error < 0)
                return error;
        if (match == PERSON_OTHER && !scope.is_unclosed_only) {
                error = other_cases_add(tx, c, scope, STATE_FILTER_CLOSED, &list);
                if (error < 0)
                        return error;
        }
        return case_choose_for_person(tx, list.cases, (int)list.count, r, c);
}

int case_find_unclosed_of_person(Txn *tx, Text source, Text customer, Response *r, Case *ret)
{
        const int error = store_case_not_closed_of_customer(tx->store, source, customer, tx->arena, ret);
        if (error < 0)
                return error == -ENOENT ? 0 : error;
        return case_narrow_to_person(tx, (CaseScope){ source, .is_unclosed_only = true }, r, ret);
}
