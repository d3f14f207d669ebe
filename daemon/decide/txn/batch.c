#include "txn/batch.h"

#include "case/delivery_key.h"
#include "deliver/event_selection.h"

#include <stdlib.h>

Batch *batch_new(const Config *config)
{
        Arena *arena = arena_new(16 * 1024);
        Batch *batch = arena_new_of(arena, Batch);
        batch->arena = arena;
        batch->config = config_ref(config);
        batch->result.wake_at = WALL_NEVER;
        return batch;
}

Batch *batch_free(Batch *batch)
{
        if (!batch)
                return NULL;
        for (size_t i = 0; i < batch->input_count; i++)
                if (batch->inputs[i].kind == INPUT_RESPONSE) {
                        (void)arena_free(batch->inputs[i].response.kept.memory);
                        (void)config_unref(batch->inputs[i].response.classified_with);
                }
        for (Delivery *d = batch->result.deliveries; d;) {
                Delivery *next = d->next;
                (void)delivery_free(d);
                d = next;
        }
        (void)config_unref(batch->config);
        (void)arena_free(batch->arena);
        return NULL;
}

Input *batch_add(Batch *batch, InputKind kind)
{
        batch->inputs =
                arena_grow(batch->arena, batch->inputs, batch->input_count, &batch->input_capacity, sizeof(Input));
        Input *input = &batch->inputs[batch->input_count++];
        *input = (Input){ .kind = kind };
        if (kind == INPUT_RESPONSE)
                batch->answer_count++;
        return input;
}

void batch_reconfigure(Batch *batch, const Config *config)
{
        Config *before = batch->config;
        for (size_t i = 0; i < batch->input_count; i++)
                if (batch->inputs[i].kind == INPUT_RESPONSE && !batch->inputs[i].response.classified_with)
                        batch->inputs[i].response.classified_with = config_ref(before);
        batch->config = config_ref(config);
        (void)config_unref(before);
}

bool batch_has_moved(const Batch *batch)
{
        return batch->move_count > 0 || batch->tallies.count > 0 || batch->scores.count > 0 ||
               batch->scores.version_count > 0 || batch->scores.ids.len > 0 || batch->published > 0;
}

bool batch_is_empty(const Batch *batch)
{
        return batch->input_count == 0 && !batch_has_moved(batch);
}

size_t batch_room(const Batch *batch)
{
        bool is_full = batch->result.delivery_count >= batch->deliveries_wanted ||
                       batch->result.delivery_bytes >= batch->bytes_wanted;
        return is_full ? 0 : batch->deliveries_wanted - batch->result.delivery_count;
}

void batch_withdraw(Batch *batch, Withdrawal withdrawal)
{
        batch->result.withdrawals = arena_grow(batch->arena, batch->result.withdrawals, batch->result.withdrawal_count,
                                               &batch->result.withdrawal_capacity, sizeof(Withdrawal));
        withdrawal.accepted.recipient = arena_text(batch->arena, withdrawal.accepted.recipient);
        batch->result.withdrawals[batch->result.withdrawal_count++] = withdrawal;
}

static bool is_same_message(const MessageKey *a, const Delivery *b)
{
        return a->epoch == b->epoch && a->rung == b->rung && a->occurrence == b->occurrence && a->row != b->row &&
               text_equal(a->recipient, b->recipient);
}

static bool outlasts_change(const Delivery *d)
{
        return delivery_outlasts_contact(d) || delivery_opens_ticket(d->about->config, d, d->about->c);
}

static bool is_withdrawn(const Batch *batch, const Delivery *d)
{
        for (size_t i = 0; i < batch->result.withdrawal_count && (d->about->c || d->about->list); i++) {
                const Withdrawal *x = &batch->result.withdrawals[i];
                if (x->case_number == (d->about->c ? d->about->c->number : 0) && d->row <= x->up_to &&
                    (x->accepted.row > 0 ? is_same_message(&x->accepted, d)
                                         : x->is_all || !outlasts_change(d)))
                        return true;
        }
        return false;
}

bool batch_withdraws(const Batch *batch, const Delivery *d)
{
        for (size_t i = 0; d->about->list && i < d->about->list->shown_count; i++)
                if (is_withdrawn(batch, d->about->list->shown[i]))
                        return true;
        return is_withdrawn(batch, d);
}

bool input_is_of_log(const Input *input)
{
        return (input->kind == INPUT_RESPONSE && input->response.kept.dead_letter == 0 && !input->response.kept.is_reread) ||
               (input->kind == INPUT_ACT && input->act->record && input->act->record->row == 0) ||
               input->kind == INPUT_DEAD || input->kind == INPUT_DRILL || input->kind == INPUT_PLACE;
}

void batch_cut(Batch *batch, size_t count)
{
        batch->input_count = count;
        batch->answer_count = 0;
        for (size_t i = 0; i < count; i++)
                batch->answer_count += batch->inputs[i].kind == INPUT_RESPONSE;
}

int act_refuse(const Batch *batch, Act *act, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        act->reason = arena_textv(batch->arena, format, args).data;
        va_end(args);
        return 0;
}

const char *duty_text(Duty duty)
{
        static const char *const texts[DUTY_MAX] = {
                [DUTY_MAILBOX] = "mailbox",           [DUTY_TELEGRAM] = "telegram", [DUTY_EVENTS] = "events",
                [DUTY_DEAD_LETTERS] = "dead-letters", [DUTY_ABSENCES] = "absences", [DUTY_AUDIT] = "audit",
                [DUTY_POLLS] = "polls",               [DUTY_WEBHOOKS] = "webhooks",
        };
        must(duty < DUTY_MAX);
        return texts[duty];
}

Text act_warnings(const Act *act, const Language *language, Arena *arena)
{
        const char *first = act->warning ?: act->customer_warning;
        if (!act->warning || !act->customer_warning)
                return first ? text_from(phrase(language, first)) : TEXT_NONE;
        return arena_textf(arena, "%s; %s", phrase(language, first), phrase(language, act->customer_warning));
}
