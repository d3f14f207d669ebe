#include "input_tokens.h"

#include "cases/manual_case.h"
#include "deliver/token_removal.h"

static void texts_clean(const Batch *batch, Text *texts, size_t count)
{
        for (size_t i = 0; i < count; i++)
                texts[i] = staff_tokens_remove(batch->config, texts[i], batch->arena);
}

static void action_clean(const Batch *batch, Act *act)
{
        /* resolve_message() refuses a message to the customer that has a token, so that its author can reword it. */
        if (act->kind != EVENT_MESSAGE)
                texts_clean(batch, &act->note, 1);
        texts_clean(batch, &act->cause, 1);
        texts_clean(batch, &act->reference, 1);
        texts_clean(batch, &act->credit, 1);
        texts_clean(batch, act->details, DETAIL_MAX);
        if (!act->complaint)
                return;

        StaffComplaint *complaint = arena_new_of(batch->arena, StaffComplaint); /* The original is constant. */
        *complaint = *act->complaint;
        texts_clean(batch, complaint->values, COMPLAINT_FIELD_MAX);
        act->complaint = complaint;
}

/* Returns whether the value had a token. */
static bool value_clean(const Config *config, Value *value, Arena *arena)
{
        if (value->type == VALUE_TEXT) {
                const Text before = value->text;
                value->text = staff_tokens_remove(config, before, arena);
                return value->text.data != before.data;
        }

        Text *items = NULL;
        for (size_t i = 0; value->type == VALUE_LIST && i < value->list.count; i++) {
                const Text clean = staff_tokens_remove(config, value->list.items[i], arena);
                if (clean.data == value->list.items[i].data)
                        continue;
                if (!items) {
                        items = arena_array(arena, Text, value->list.count);
                        memcpy(items, value->list.items, value->list.count * sizeof(Text));
                        value->list.items = items;
                }
                items[i] = clean;
        }
        return items != NULL;
}

static void response_clean(const Config *config, KeptResponse *kept)
{
        Response *response = kept->response;
        bool has_changed = false;
        for (size_t field = 0; field < response->fields->count; field++)
                has_changed |= value_clean(config, &response->values[field], kept->memory);
        if (!has_changed)
                return;
        kept->rules_trail = staff_tokens_remove(config, kept->rules_trail, kept->memory); /* It may quote them. */
        kept->end = arena_mark(kept->memory); /* A retried transaction keeps the changed texts. */
}

void inputs_tokens_remove(Batch *batch)
{
        for (size_t i = 0; i < batch->input_count; i++) {
                Input *input = &batch->inputs[i];
                if (input->kind == INPUT_RESPONSE)
                        response_clean(batch->config, &input->response.kept);
                for (Act *act = input->kind == INPUT_ACT ? input->act : NULL; act; act = act->next)
                        action_clean(batch, act);
        }
}
