/* contact_wish.c - a later response asks for no contact while a case of that customer is not closed.
 * The response may be about another visit, so the case gets a note and its owner decides. */
#include <errno.h>

#include "cases/actions.h"
#include "cases/contact_wish.h"
#include "cases/events.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/id.h"
#include "txn/colleagues.h"
#include "txn/situation.h"

static int no_contact_note_add(Txn *tx, Subject *s, const Response *later)
{
        const char *const words = NO_CONTACT_NOTE;
        char key[ID_TEXT_BYTES];
        CaseOutcome outcome;
        EventRow known;
        CaseEvent event = {
                .kind = EVENT_NOTE,
                .engine = CASE_ENGINE,
                .at = tx->now,
                .by = TEXT(AUTHOR_SURVEY),
                .key = id_text(id_of_case(WALL_NONE, later->source->name, later->id), key),
                .note = text_from(words),
        };
        if (!s->response || !wall_before(s->response->submitted, later->submitted))
                return 0;
        int r = store_event_of_key(tx->store, event.key, s->c.number, tx->arena, &known);
        if (r < 0 && r != -ENOENT)
                return r;
        if (r >= 0 && known.case_number == s->c.number) /* The note exists, so the response is a repeat. */
                return 0;
        r = resolve_note(tx, s, &(Act){ .by = event.by, .note = event.note }, &event);
        subject_say(s, words, TEXT_NONE, TEXT_NONE);
        return r < 0 ? r : case_apply(tx, s, &event, &outcome);
}

int no_contact_request_record(Txn *tx, Response *response)
{
        Case *cases;
        const Text customer = response_text(response, FIELD_CUSTOMER);
        const int count = store_cases_of_customer(tx->store, customer, tx->arena, &cases);
        if (count < 0)
                return count;
        int r = 0;
        for (int i = 0; i < count; i++) {
                Subject s;
                /* In another survey, the same ID may be another customer's. */
                if (cases[i].state == CASE_CLOSED || cases[i].mode != MODE_LIVE ||
                    !(text_equal(cases[i].source, response->source->name) || source_is_manual(cases[i].source)))
                        continue;
                const int is_colleague = case_is_of_colleague(tx, &cases[i], response);
                if (is_colleague < 0)
                        return is_colleague;
                if (is_colleague)
                        continue;
                r = subject_load(tx, cases[i].number, true, &s);
                if (r < 0)
                        return r;
                r = no_contact_note_add(tx, &s, response);
                subject_done(&s);
                if (r < 0)
                        return r;
        }
        return r;
}
