/* thanks.c - a promoter has no case, no window and no ladder: only a place on the weekly list of who would own their case. */
#include "cases/inputs.h"
#include "jobs/retention.h"
#include "outbox/outbox.h"

enum {
        FRESH_DAYS =
                14,    /* nobody is thanked for an older answer: so none that Kafka brings again is thanked for twice */
        KEPT_DAYS = 42 /* and nobody twice in this time; the list's link has ended by then */
};

/* Nobody can claim it, so of a group it goes to one. NULL: nobody is there. */
static const Person *thanker_choose(const Work *w, Party owner, int64_t number)
{
        const Person *person = owner.person;
        for (size_t i = 0; !person && i < owner.group->member_count; i++)
                person = roster_person(&w->config->roster,
                                       owner.group->members[((size_t)number + i) % owner.group->member_count], w->now);
        return person;
}

/* 1: it is stored now; 0: this customer is there already. */
static int promoter_store(Work *w, Response *r, int64_t number)
{
        PromoterRow row = { .answer = work_response_row(w, r), .customer = response_text(r, FIELD_CUSTOMER) };
        row.answer.row = number;
        return store_promoter_add(w->store, &row, wall_sub(w->now, span_times(SPAN_DAY, KEPT_DAYS)));
}

int work_promoter(Work *w, Answer *answer)
{
        Subject s = { .memory = answer->memory, .response = answer->response };
        Routed routed;
        int64_t last;
        if (wall_since(w->now, s.response->submitted).us > span_times(SPAN_DAY, FRESH_DAYS).us)
                return 0;
        int r = work_answer_is_forgotten(w, s.response);
        if (r != 0)
                return MIN_OF(r, 0);
        route_resolve(&w->config->routes, &w->config->roster, s.response, w->now, w->arena, &routed);
        r = store_delivery_last(w->store, &last);
        const Person *reader = r < 0 || routed.is_shadow ? NULL : thanker_choose(w, routed.owner, last);
        if (!reader)
                return r;
        const Delivery told = {
                .rung = -1,
                .occurrence = (int32_t)(last + 1),
                .recipient = reader->id,
                .why = RECIPIENT_OWNER,
                .message = MESSAGE_THANKS,
                .due_at = w->now,
        };
        r = promoter_store(w, s.response, told.occurrence);
        return r <= 0 ? r : work_tell(w, &s, NULL, &told);
}
