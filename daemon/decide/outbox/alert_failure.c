#include "outbox/alert_failure.h"

#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/resend.h"
#include "store/outbox.h"

enum {
        DELIVERIES_MAX = 512 /* how many of a case's newest deliveries are searched */
};

static int deliveries_load(const Txn *tx, int64_t case_number, Delivery **ret)
{
        return store_deliveries(tx->store, &(DeliveryFilter){ case_number, .limit = DELIVERIES_MAX }, tx->arena, ret);
}

int alert_failure_notify(Txn *tx, const Subject *s, CaseEvent *event)
{
        if (event->alert != ALERT_GIVEN_UP || s->c.level > 0 || event->holds ||
            silence_find(s->scene.silences, s->scene.roster, &s->c, tx->now))
                return 0;
        Delivery *rows;
        const int count = deliveries_load(tx, s->c.number, &rows);
        for (int i = 0; i < count; i++)
                if (rows[i].message == MESSAGE_ALERT_FAILED && rows[i].epoch == s->c.epoch &&
                    rows[i].state != DELIVERY_DROPPED)
                        return 0;
        steps_append(&event->tells, ladder_tell_alert_failed(&s->scene, event->steps, tx->arena), tx->arena);
        return MIN_OF(count, 0);
}

/* Returns whether the notice, or the list that carries it, has already failed once and has no further channel to
 * try. */
static bool notice_is_failing_on_last_channel(const Txn *tx, const Delivery *notice)
{
        Delivery carrier = *notice;
        if (notice->list > 0 && store_delivery_load(tx->store, notice->list, tx->arena, &carrier) < 0)
                return false;
        return wall_is_set(carrier.first_tried_at) && !outbox_next_channel(tx, &carrier);
}

bool alert_failure_notice_is_redundant(const Txn *tx, const Delivery *notice)
{
        Delivery *rows;
        const int count = deliveries_load(tx, notice->case_number, &rows);
        for (int i = 0; i < count; i++) {
                const Delivery *alert = &rows[i];
                if (!is_owner_alert(alert->message, alert->why) || alert->epoch != notice->epoch)
                        continue;
                const bool will_be_tried = alert->state == DELIVERY_PENDING || delivery_awaits_resend(alert);
                const bool shares_host = will_be_tried && outbox_is_same_host(tx, alert, notice);
                if (alert->state == DELIVERY_ACCEPTED || (shares_host && notice_is_failing_on_last_channel(tx, notice)))
                        return true;
        }
        return false;
}
