/* thanks.c - a promoter has no case, no window and no ladder: only a place on the weekly list of who would own their case. */
#include "case/delivery_key.h"
#include "cases/erasure.h"
#include "cases/thanks.h"
#include "outbox/outbox.h"
#include "store/outbox.h"
#include "store/promoters.h"

enum {
        FRESH_DAYS =
                14,    /* nobody is thanked for an older answer: so none that Kafka brings again is thanked for twice */
        KEPT_DAYS = 42 /* and nobody twice in this time; the list's link has ended by then */
};

/* Nobody can claim it, so of a group it goes to one. NULL: nobody is there. */
static const Person *thanker_choose(const Txn *tx, Party owner, int64_t number)
{
        const Person *person = owner.person;
        for (size_t i = 0; !person && i < owner.group->member_count; i++)
                person = roster_person(&tx->config->roster,
                                       owner.group->members[((size_t)number + i) % owner.group->member_count], tx->now);
        return person;
}

/* 1: it is stored now; 0: this customer is there already. */
static int promoter_store(Txn *tx, Response *r, int64_t number)
{
        PromoterRow row = { .answer = response_to_row(tx, r), .customer = response_text(r, FIELD_CUSTOMER) };
        row.answer.row = number;
        return store_promoter_add(tx->store, &row, wall_sub(tx->now, span_times(SPAN_DAY, KEPT_DAYS)));
}

int promoter_record(Txn *tx, const KeptResponse *kept)
{
        Subject s = { .memory = kept->memory, .response = kept->response };
        Routed routed;
        int64_t last;
        if (wall_since(tx->now, s.response->submitted).us > span_times(SPAN_DAY, FRESH_DAYS).us)
                return 0;
        int r = response_is_erased(tx, s.response);
        if (r != 0)
                return MIN_OF(r, 0);
        route_resolve(&tx->config->routes, &tx->config->roster, s.response, SEVERITY_NORMAL, tx->now, tx->arena, &routed);
        r = store_delivery_last(tx->store, &last);
        const Person *reader = r < 0 || routed.is_shadow ? NULL : thanker_choose(tx, routed.owner, last);
        if (!reader)
                return r;
        const Delivery told = {
                .key = delivery_key_plain(last + 1),
                .recipient = reader->id,
                .why = RECIPIENT_OWNER,
                .message = MESSAGE_THANKS,
                .due_at = tx->now,
        };
        r = promoter_store(tx, s.response, delivery_promoter_number(&told));
        return r <= 0 ? r : outbox_enqueue(tx, &s, NULL, &told);
}
