/* confirmation.c - a sample of first contacts is put to the customer: "did we get in touch?". Like a second score, what they
 * say stands beside the case and is no event of it: whoever works on the case does not see it. */
#include "cases/events.h"
#include "classify/classify.h"
#include "deliver/cloud_event.h"
#include "store/events.h"
#include "store/reporting.h"
#include "txn/colleagues.h"

/* By the hash at the end of its id: no undo and no restored backup draws again. */
static bool is_drawn(const Case *c, int64_t percent)
{
        const uint8_t *end = &c->id.bytes[sizeof(c->id.bytes)];
        return (end[-3] << 16 | end[-2] << 8 | end[-1]) % 100 < percent;
}

/* Not where nobody is told: a control unit's customers are left as they are. */
int confirmation_sample(Txn *tx, const Case *before, const Case *c)
{
        if (!tx->config->reports.confirm.source || wall_is_set(before->first_contact_at) ||
            !wall_is_set(c->first_contact_at) || !c->customer.data || case_mode_tells_nobody(c->mode) ||
            !is_drawn(c, tx->config->reports.confirm.percent))
                return 0;
        int r = store_contact_sample(tx->store, c->number, tx->now);
        return r < 0 ? r
                     : store_event_out_add(tx->store,
                                           &(EventOut){ 0, c->number, c->sequence, TEXT(CLOUD_EVENT_SAMPLED) });
}

int confirmation_record(Txn *tx, Response *r)
{
        const Truth said = response_confirms_contact(tx->config, r);
        if (said == TRUTH_UNKNOWN)
                return 0;

        Case *asked, c;
        const int count = store_cases_sampled(tx->store, response_text(r, FIELD_CUSTOMER), r->submitted, tx->arena, &asked);
        if (count < 0)
                return count;
        const int found = case_choose_for_person(tx, asked, count, r, &c);
        return found <= 0 ? found : store_contact_confirm(tx->store, c.number, said == TRUTH_TRUE);
}
