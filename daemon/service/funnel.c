#include "funnel.h"

#include "base/clock.h"
#include "store/audit.h"

#define SAVE_EVERY span_times(SPAN_SECOND, 3)

#define STAGE_NAME(id, name) name,
static const char *const STAGES[] = { FUNNEL_STAGES(STAGE_NAME) };

void funnel_count_judged(Funnel *funnel, RecordClass judged, int64_t count)
{
        funnel->unsaved.of[FUNNEL_SATISFIED] += judged == RECORD_SATISFIED ? count : 0;
        funnel->unsaved.of[FUNNEL_UNCLASSIFIED] += judged == RECORD_UNCLASSIFIED ? count : 0;
        funnel->unsaved.of[FUNNEL_UNREADABLE] += judged == RECORD_UNREADABLE ? count : 0;
        funnel->unsaved.of[FUNNEL_IGNORED] += judged == RECORD_IGNORED ? count : 0;
}

static void flagged_response_count(FunnelCounts *counts, const ResponseInput *input)
{
        const CaseResultKind kind = input->result.kind;
        const bool was_counted =
                input->kept.is_reread && (kind == CASE_RESULT_REPEATED || kind == CASE_RESULT_ANONYMOUS);
        if (!input->kept.rule || was_counted)
                return;
        counts->of[FUNNEL_FLAGGED]++;
        if (kind == CASE_RESULT_REPEATED)
                counts->of[FUNNEL_DUPLICATE]++;
        else if (kind == CASE_RESULT_CHANGED)
                counts->of[FUNNEL_UPDATED]++;
        else if (kind == CASE_RESULT_ANONYMOUS)
                counts->of[FUNNEL_ANONYMOUS]++;
        else if (input->result.is_too_old)
                counts->of[FUNNEL_TOO_OLD]++;
        else if (kind != CASE_RESULT_WAITING)
                counts->of[kind == CASE_RESULT_OPENED ? FUNNEL_OPENED : FUNNEL_JOINED]++;
}

static bool is_accepted_case_message_to_staff(const Delivery *d)
{
        const bool is_about_cases = d->case_number > 0 || d->message == MESSAGE_LIST;
        if (d->fate.kind != FATE_ACCEPTED || !is_about_cases || d->changes.data)
                return false;
        return !is_for_customer(d->message) && !text_starts(d->recipient, TEXT("channel:"));
}

void funnel_count_batch(Funnel *funnel, const Batch *batch)
{
        for (size_t i = 0; i < batch->input_count; i++) {
                const Input *input = &batch->inputs[i];
                if (input->kind == INPUT_RESPONSE)
                        flagged_response_count(&funnel->unsaved, &input->response);
                else if (input->kind == INPUT_RESULT)
                        funnel->unsaved.of[FUNNEL_DELIVERED] += is_accepted_case_message_to_staff(input->sent);
        }
        for (const Settled *s = batch->result.figures.settled; s; s = s->next)
                funnel->unsaved.of[FUNNEL_OPENED]++;
}

static void counts_save_on_writer(void *userdata, Session *session, WallTime now)
{
        Funnel *funnel = userdata;
        Store *store = session_store(session);
        int r = store_begin(store);
        for (FunnelStage i = 0; i < FUNNEL_STAGE_MAX && r >= 0; i++)
                if (funnel->saving.of[i] > 0)
                        r = store_funnel_add(store, &(FunnelRow){ text_from(STAGES[i]), funnel->saving.of[i] }, now);
        if (store_end(store, r) >= 0)
                funnel->saving = (FunnelCounts){ 0 };
}

static void on_counts_saved(void *userdata)
{
        ((Funnel *)userdata)->is_saving = false;
}

bool funnel_save(Funnel *funnel, Committer *committer, bool is_urgent)
{
        if (funnel->is_saving || (!is_urgent && mono_before(clock_mono(), funnel->save_at)))
                return false;
        for (FunnelStage i = 0; i < FUNNEL_STAGE_MAX; i++) {
                funnel->saving.of[i] += funnel->unsaved.of[i];
                funnel->is_saving |= funnel->saving.of[i] > 0;
        }
        funnel->unsaved = (FunnelCounts){ 0 };
        if (!funnel->is_saving)
                return false;
        funnel->save_at = mono_add(clock_mono(), SAVE_EVERY);
        committer_call(committer, (Call){ .run = counts_save_on_writer, .done = on_counts_saved, .userdata = funnel });
        return true;
}

int funnel_load(Store *store, WallTime now, Arena *arena, FunnelCounts *ret)
{
        FunnelRow *rows = NULL;
        const int count = store_funnel_recent_stage_counts(store, now, arena, &rows);
        for (int i = 0; i < count; i++)
                for (FunnelStage stage = 0; stage < FUNNEL_STAGE_MAX; stage++)
                        if (text_is(rows[i].stage, STAGES[stage]))
                                ret->of[stage] = rows[i].count;
        return MIN_OF(count, 0);
}

void funnel_status(const FunnelCounts *counts, JsonWriter *w)
{
        int64_t responses = 0;
        json_field_open(w, "funnel", '{');
        for (FunnelStage i = 0; i < FUNNEL_STAGE_MAX; i++) {
                json_field_integer(w, STAGES[i], counts->of[i]);
                responses += i <= FUNNEL_FLAGGED ? counts->of[i] : 0;
        }
        json_field_integer(w, "responses", responses);
        json_field_integer(w, "readable", responses - counts->of[FUNNEL_UNREADABLE]);
        json_close(w, '}');
}
