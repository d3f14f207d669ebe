/* inputs.c - stores a batch's offsets and passes each input to the module that handles it. */
#include "cases/actions.h"
#include "cases/corrections.h"
#include "cases/events.h"
#include "cases/manual_case.h"
#include "cases/prefetch.h"
#include "cases/review.h"
#include "cases/survey.h"
#include "classify/recent_ids.h"
#include "dead_letters.h"
#include "jobs/downtime.h"
#include "jobs/jobs.h"
#include "outbox/outbox.h"
#include "outbox/problem_log.h"
#include "stages.h"
#include "store/dead_letters.h"
#include "store/events.h"
#include "store/offsets.h"
#include "store/scores.h"

/* Returns whether an earlier attempt has stored the inputs although its COMMIT seemed to fail. Their results are then found in
 * the store, as if another instance had written them. */
bool inputs_are_stored(const Txn *tx)
{
        return tx->batch->result.doubt != 0 && store_was_committed(tx->store, tx->batch->result.doubt);
}

/* Stores the batch's Kafka offsets, with the scores and tallies of its records, and deletes the queued events that
 * have been published. */
int offsets_store(Txn *tx)
{
        if (inputs_are_stored(tx)) {
                memcpy(&tx->batch->result.figures, &tx->batch->result.figures_in_doubt,
                       offsetof(BatchCounts, drill_key));
                return 0;
        }
        prefetch_inputs_if_cases_linked(tx);
        int64_t published = tx->batch->published;
        int r = published > 0 ? store_events_out_trim(tx->store, published) : 0;
        if (r < 0)
                return r;
        for (size_t i = 0; i < tx->batch->move_count; i++) {
                r = store_offset_move(tx->store, &tx->batch->moves[i].to, tx->batch->moves[i].from);
                if (r < 0)
                        return r;
        }
        r = store_scores_add(tx->store, &tx->batch->scores);
        if (r < 0)
                return r;
        r = store_counted_ids_add(tx->store, tx->batch->scores.ids, sizeof(RecentEntry), RECENT_ENTRIES_STORED);
        if (r < 0)
                return r;
        r = downtime_count_responses(tx);
        if (r < 0)
                return r;
        r = score_versions_store(tx);
        if (r < 0)
                return r;
        return tallies_store(tx, (TallyList){ tx->batch->tallies.slots, tx->batch->tallies.capacity });
}

static int gap_report(Txn *tx, const PartitionMove *move)
{
        const Source *source = config_source_of(tx->config, move->from.topic);
        const ProblemRow row = source && source != tx->config->acts
                                       ? problem_row(NOTICE_GAP, "source", source->name, move->notice)
                                       : problem_row(NOTICE_GAP, "topic", move->from.topic, move->notice);
        return problem_begin_or_notify_again(tx, &row);
}

static int partition_offset_move(Txn *tx, const PartitionMove *move)
{
        int r = store_offset_place(tx->store, &move->from, move->to, move->from.log);
        if (r < 0)
                return r;
        if (move->notice.data)
                r = gap_report(tx, move);
        if (r < 0 || move->to <= move->from.next_offset)
                return r;
        return store_gap_add(tx->store, &(GapRow){ .topic = move->from.topic,
                                                   .partition = move->from.partition,
                                                   .from = move->from.next_offset,
                                                   .to = move->to,
                                                   .why = move->why,
                                                   .found_at = tx->now });
}

static int action_chain_apply(Txn *tx, Act *act)
{
        int r = act->next ? case_check_actions(tx, act) : 0;
        if (r < 0 || (act->next && act->reason))
                return r;
        for (; act; act = act->is_done ? act->next : NULL) {
                r = case_on_action(tx, act);
                if (r < 0)
                        return r;
                r = cooldown_on_action(tx, act);
                if (r < 0)
                        return r;
        }
        return r;
}

/* Applies an action that was read from Kafka. An action that is refused becomes a dead letter. */
static int kafka_action_apply(Txn *tx, Act *act)
{
        enum {
                REASON_BYTES_MAX = 300 /* The reason is truncated, because it may quote the record. */
        };
        DeadLetterRow letter = *act->record;
        int r = 0;
        if (letter.reason.data)
                act->reason = letter.reason.data;
        else
                r = action_chain_apply(tx, act);
        if (r < 0)
                return r;
        if (letter.row > 0)
                return act->is_done ? store_dead_letter_save(tx->store, letter.row, DEAD_LETTER_REPLAYED) : 0;
        letter.reason = text_cut(text_from(act->reason), REASON_BYTES_MAX);
        return act->is_done ? 0 : dead_letter_record(tx, &letter);
}

/* Saves a dead letter's state. Once it is in the dead-letter topic, its stored bytes may be trimmed. */
static int dead_letter_state_save(Txn *tx, int64_t row, DeadLetterState state)
{
        int r = store_dead_letter_save(tx->store, row, state);
        tx->effects.has_dead_letters = true;
        return r < 0 ? r : 0;
}

static int action_dispatch(Txn *tx, Act *act)
{
        if (act->complaint)
                return case_on_complaint(tx, act);
        if (act->record) /* It was read from Kafka. */
                return kafka_action_apply(tx, act);
        if (act->kind == EVENT_FLAGGED) /* Staff have picked a response from the review list. */
                return case_on_review(tx, act);
        return action_chain_apply(tx, act);
}

static int input_dispatch(Txn *tx, Input *input)
{
        switch (input->kind) {
        case INPUT_RESULT:
                return outbox_record_result(tx, input->sent);
        case INPUT_RESPONSE:
                return survey_process(tx, &input->response.kept, &input->response.result);
        case INPUT_DEAD:
                return dead_letter_record(tx, &input->dead);
        case INPUT_DRILL:
                return drill_on_record(tx, &input->dead);
        case INPUT_LETTER:
                return dead_letter_state_save(tx, input->letter.row, input->letter.state);
        case INPUT_PLACE:
                return partition_offset_move(tx, &input->place);
        case INPUT_NOTICE:
                return outbox_notify_operators(tx, input->notice);
        case INPUT_ACT:
                return action_dispatch(tx, input->act);
        case INPUT_CALL:
                return 0; /* engine_run() runs the calls after the transaction. */
        default:
                must(false);
        }
}

static void input_finish_as_already_stored(Txn *tx, Input *input)
{
        if (input->kind == INPUT_RESULT) {
                channels_expect(tx->channels, input->sent->channel, tx->now);
        } else if (input->kind == INPUT_ACT) {
                /* The action is from Kafka. If it was refused, it is already a dead letter. */
                input->act->is_done = input->act->is_repeated = true;
        }
}

static int input_apply(Txn *tx, Input *input)
{
        /* People's actions were answered and removed when the COMMIT failed, so any such action in the batch is new. */
        if (inputs_are_stored(tx) && (input->kind != INPUT_ACT || input_is_of_log(input))) {
                input_finish_as_already_stored(tx, input);
                return 0;
        }
        ArenaMark start = arena_mark(tx->arena);
        if (input->kind == INPUT_RESPONSE && input->response.classified_with)
                tx->config = input->response.classified_with;
        int r = input_dispatch(tx, input);
        tx->config = tx->batch->config;
        arena_rewind(tx->arena, start);
        return r;
}

/* Delivery results come first, because an escalation depends on whether its alert has arrived. */
int inputs_apply(Txn *tx)
{
        int r = 0;
        for (int pass = 0; pass < 2; pass++) {
                const bool takes_results = pass == 0;
                for (size_t i = 0; i < tx->batch->input_count; i++) {
                        if ((tx->batch->inputs[i].kind == INPUT_RESULT) != takes_results)
                                continue;
                        r = input_apply(tx, &tx->batch->inputs[i]);
                        if (r < 0)
                                return r;
                }
        }
        return tx->effects.has_dead_letters ? dead_letters_trim(tx) : r;
}
