#include "engine/engine.h"

#include <errno.h>
#include <openssl/rand.h>
#include <stdlib.h>

#include "base/clock.h"
#include "cases/events.h"
#include "cases/inputs.h"
#include "cases/owners.h"
#include "cluster/cluster.h"
#include "engine/in_force.h"
#include "jobs/jobs.h"
#include "jobs/retention.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"

enum {
        DUE_CASES_MAX = 256,         /* a turn */
        DUE_CASES_OF_A_CROWD = 1024, /* the next one: about 20 ms, which an alert may have to wait */
        CROWD_TURNS = 16,            /* of so many one sends, too */
        SCRATCH_BYTES = 256 * 1024
};

#define REPLY_KEY "reply_key"
#define INSTALLATION "installation"

Text turn_reply_key(const Turn *turn)
{
        return turn->reply_key;
}

Text turn_installation(const Turn *turn)
{
        return turn->installation;
}

/* So many random bytes, made once and kept as long as the store. */
static int random_word_make(Turn *turn, const char *name, size_t count, Text *ret)
{
        uint8_t bytes[24];
        int r = store_meta_get(turn->store, name, turn->memory, ret);
        if (r < 0 || ret->data)
                return r;
        must(count <= sizeof(bytes) && RAND_bytes(bytes, (int)count) == 1);
        Buffer hex = buffer_in(turn->memory);
        for (size_t i = 0; i < count; i++)
                buffer_putf(&hex, "%02x", bytes[i]);
        r = turn_begin(turn);
        if (r >= 0) /* an instance that starts at the same moment may have made it */
                r = store_meta_get(turn->store, name, turn->memory, ret);
        if (r >= 0 && !ret->data) {
                *ret = buffer_text(&hex);
                r = store_meta_set(turn->store, name, *ret);
        }
        return turn_end(turn, r);
}

int turn_new(Store *store, Arena *arena, Turn **ret, Text *reterr_message)
{
        CLEANUP(turn_freep) Turn *turn = calloc(1, sizeof(*turn));
        must(turn != NULL);
        turn->memory = arena_new(4096);
        turn->scratch = arena_new(SCRATCH_BYTES);
        turn->silence_memory = arena_new(1024);
        turn->channels = channels_new();
        turn->growing = growing_new();
        turn->store = store;
        turn->has_sweeps = true;
        int r = channels_load_kept(turn);
        if (r >= 0)
                r = turn_clock_load(turn);
        if (r >= 0)
                r = silences_load(turn);
        if (r >= 0)
                r = turn_ageing_load(turn);
        if (r >= 0)
                r = channels_load_pending(turn, true);
        if (r >= 0)
                r = random_word_make(turn, REPLY_KEY, 24, &turn->reply_key);
        if (r >= 0)
                r = random_word_make(turn, INSTALLATION, 8, &turn->installation);
        if (r < 0) {
                *reterr_message = arena_textf(arena, "could not read the store: %s%s", store_error(store),
                                              r == -EUCLEAN ? ". " STORE_WAY_OUT : "");
                turn->store = NULL; /* stays the caller's */
                return r;
        }
        *ret = steal(turn);
        return 0;
}

int turn_new_reader(Turn *turn, Turn **ret)
{
        Store *store;
        int r = store_open_reader(turn->store, &store);
        if (r < 0)
                return r;
        Turn *reader = calloc(1, sizeof(*reader));
        must(reader != NULL);
        reader->memory = arena_new(4096);
        reader->silence_memory = arena_new(1024);
        reader->channels = channels_ref(turn->channels);
        reader->store = store;
        reader->reply_key = turn->reply_key;
        reader->installation = turn->installation;
        *ret = reader;
        return 0;
}

/* What it has learnt from the store for the last question may be wrong by now. */
int turn_look(Turn *reader, const Config *config)
{
        if (reader->config != config)
                reader->absence_version = -1;
        (void)config_unref(reader->config);
        reader->config = config_ref(config);
        reader->old_policies = NULL;
        arena_reset(reader->memory);
        int r = store_begin(reader->store);
        if (r >= 0)
                r = silences_load(reader);
        if (r >= 0)
                r = turn_absences_refresh(reader);
        return r < 0 ? r : disabled_load(reader);
}

void turn_look_end(Turn *reader)
{
        store_rollback(reader->store);
}

Turn *turn_free(Turn *turn)
{
        if (!turn)
                return NULL;
        (void)store_free(turn->store);
        (void)config_unref(turn->config);
        (void)config_unref(turn->accord.own);
        (void)channels_unref(turn->channels);
        (void)instance_free(turn->instance);
        (void)arena_free(turn->disabled_memory);
        (void)growing_free(turn->growing);
        number_set_done(&turn->out);
        number_set_done(&turn->held);
        number_set_done(&turn->calendars);
        (void)arena_free(turn->absence_memory);
        (void)arena_free(turn->scratch);
        (void)arena_free(turn->silence_memory);
        (void)arena_free(turn->memory);
        free(turn);
        return NULL;
}

Store *turn_store_steal(Turn *turn)
{
        return steal(turn->store);
}

Store *turn_store(Turn *turn)
{
        return turn->store;
}

const Config *turn_config(const Turn *turn)
{
        return turn->config;
}

Channels *turn_channels(Turn *turn)
{
        return turn->channels;
}

Growing *turn_growing(Turn *turn)
{
        return turn->growing;
}

static int policies_keep(Turn *turn, const Config *config, WallTime now, Arena *arena, Text *reterr_message)
{
        for (size_t i = 0; i < config->policy_count; i++) {
                const Policy *p = &config->policies[i];
                int r = store_policy_keep(turn->store, p, now);
                if (r == -EEXIST)
                        *reterr_message = policies_changed(config, turn->store, NULL, arena);
                else if (r < 0)
                        *reterr_message = arena_textf(arena, "could not keep policy \"" TEXT_F "\": %s",
                                                      TEXT_ARG(p->name), store_error(turn->store));
                if (r < 0)
                        return r;
        }
        return 0;
}

/* On a full disk what was kept for that is given up, and it is tried again. */
static bool room_make(Turn *turn, int error)
{
        if (error != -ENOSPC)
                return false;
        turn->is_low = true;
        return store_room_release(turn->store);
}

/* What operators were told of channels that are in no file any more: nobody will ever say that it is over. */
static int troubles_forget(Turn *turn, const Config *config)
{
        Text name;
        int r = 0;
        while (r >= 0 && (name = channels_gone(turn->channels, config)).data)
                r = store_channel_forget(turn->store, name);
        return r;
}

static int policies_commit(Turn *turn, const Config *config, WallTime now, Arena *arena, Text *reterr_message)
{
        int r = turn_begin(turn);
        if (r >= 0)
                r = policies_keep(turn, config, now, arena, reterr_message);
        if (r >= 0)
                r = troubles_forget(turn, config);
        return turn_end(turn, r);
}

int turn_adopt(Turn *turn, const Config *config, WallTime now, Arena *arena, Text *reterr_message)
{
        int r = policies_commit(turn, config, now, arena, reterr_message);
        if (room_make(turn, r)) {
                *reterr_message = TEXT_NONE;
                r = policies_commit(turn, config, now, arena, reterr_message);
        }
        if (r < 0) {
                if (!reterr_message->data)
                        *reterr_message = arena_textf(arena, "%s", store_error(turn->store));
                return r;
        }
        (void)config_unref(turn->config);
        turn->config = config_ref(config);
        turn->troubled_count = 0;
        channels_aim(turn->channels, config);
        turn->drill_at = WALL_NONE;
        turn->digests = (DigestRound){ 0 };
        turn->absence_version = -1;
        (void)!turn_absences_refresh(turn); /* else with the next turn */
        turn->signals = (Round){ 0 };
        turn_growing_ask(turn); /* its sources may say other times */
        turn_ageing_ask(turn);
        turn_roster_ask(turn);
        const Config *files = turn->accord.own ? turn->accord.own : config;
        if (!files->rescued.data) /* if it cannot be written, somebody is asked once more than needed */
                (void)!in_force_write(turn->store, config);
        return 0;
}

int turn_enable_channel(Turn *turn, Text channel, Text recipient)
{
        int r = turn_begin(turn);
        if (r >= 0)
                r = store_addresses_try(turn->store, channel, recipient);
        news_stale(turn, STALE_ADDRESSES);
        r = turn_end(turn, r);
        return r < 0 ? r : disabled_load(turn);
}

static int retry_save(Turn *turn, int64_t delivery, WallTime now)
{
        Delivery row;
        int r = store_delivery_load(turn->store, delivery, turn->scratch, &row);
        if (r < 0)
                return r;
        if (row.state != DELIVERY_FAILED)
                return -EINVAL;
        row.state = DELIVERY_PENDING;
        row.next_at = now;
        row.first_tried_at = row.ended_at = WALL_NONE;
        row.list = 0;
        row.fell_over = false;
        r = store_delivery_save(turn->store, &row);
        Work w = work_alone(turn, turn->scratch, now);
        if (r >= 0 && row.message == MESSAGE_LIST)
                r = work_sweep_ask(&w, &row, DELIVERY_FAILED);
        if (r >= 0)
                channels_expect(turn->channels, row.channel, now);
        return r;
}

int turn_retry(Turn *turn, int64_t delivery, WallTime now)
{
        arena_reset(turn->scratch);
        int r = turn_begin(turn);
        if (r >= 0)
                r = retry_save(turn, delivery, now);
        return turn_end(turn, r);
}

/* By an attempt that seemed to fail. What came of its inputs is found in the store, as if another instance had written it. */
static bool is_stored(const Work *w)
{
        return w->batch->doubt != 0 && store_was_committed(w->store, w->batch->doubt);
}

/* How far Kafka was written and read. */
static int work_moves(Work *w)
{
        if (is_stored(w)) {
                memcpy(&w->batch->figures, &w->batch->figures_in_doubt, offsetof(TurnFigures, drill_key));
                return 0;
        }
        work_foresee_inputs(w);
        int64_t published = w->batch->published;
        int r = published > 0 ? store_events_out_trim(w->store, published) : 0;
        for (size_t i = 0; i < w->batch->move_count && r >= 0; i++)
                r = store_offset_move(w->store, &w->batch->moves[i].to, w->batch->moves[i].from);
        return r < 0 ? r : work_tallies(w, (TallyList){ w->batch->tallies.slots, w->batch->tallies.capacity });
}

static int work_place(Work *w, const PartitionMove *move)
{
        int r = store_offset_place(w->store, &move->from, move->to, move->from.log);
        if (r >= 0 && move->notice.data)
                r = work_tell_operators(w, move->notice);
        if (r < 0 || move->to <= move->from.next_offset)
                return r;
        return store_gap_add(w->store, &(GapRow){ .topic = move->from.topic,
                                                  .partition = move->from.partition,
                                                  .from = move->from.next_offset,
                                                  .to = move->to,
                                                  .why = move->why,
                                                  .found_at = w->now });
}

static int work_replayable(Work *w, Answer *answer)
{
        int r = work_grow(w, answer);
        if (r >= 0 && answer->may_be_second)
                r = work_second_score(w, answer);
        if (r >= 0)
                r = work_confirm(w, answer);
        if (r >= 0 && answer->is_promoter && !answer->is_drill)
                r = work_promoter(w, answer);
        if (r >= 0 && !answer->is_repeated && !answer->is_change)
                r = work_tallies(w, answer->tallies);
        if (r >= 0 && (answer->may_be_second || answer->has_left))
                r = work_follow_answer(w, answer);
        return r < 0 || answer->dead_letter == 0
                       ? r
                       : store_dead_letter_save(w->store, answer->dead_letter, DEAD_LETTER_REPLAYED);
}

static int act_follow(Work *w, Act *act)
{
        int r = work_act(w, act);
        return r < 0 ? r : work_quarantine(w, act);
}

/* A record that tells what is not possible is set aside like one that cannot be read. */
static int work_told(Work *w, Act *act)
{
        enum {
                REASON_BYTES_MAX = 300 /* it may quote the record */
        };
        DeadLetterRow letter = *act->record;
        int r = 0;
        if (letter.reason.data)
                act->reason = letter.reason.data;
        else
                r = act_follow(w, act);
        if (r < 0)
                return r;
        if (letter.row > 0)
                return act->is_done ? store_dead_letter_save(w->store, letter.row, DEAD_LETTER_REPLAYED) : 0;
        letter.reason = text_cut(text_from(act->reason), REASON_BYTES_MAX);
        return act->is_done ? 0 : work_dead(w, &letter);
}

/* What is in its topic now makes room. */
static int work_letter(Work *w, int64_t row, DeadLetterState state)
{
        int r = store_dead_letter_save(w->store, row, state);
        w->has_letters = true;
        return r < 0 ? r : 0;
}

static int input_follow(Work *w, Input *input)
{
        switch (input->kind) {
        case INPUT_RESULT:
                return work_result(w, input->sent);
        case INPUT_ANSWER:
                return work_replayable(w, &input->answer);
        case INPUT_DEAD:
                return work_dead(w, &input->dead);
        case INPUT_DRILL:
                return work_drill_read(w, &input->dead);
        case INPUT_LETTER:
                return work_letter(w, input->letter.row, input->letter.state);
        case INPUT_PLACE:
                return work_place(w, &input->place);
        case INPUT_NOTICE:
                return work_tell_operators(w, input->notice);
        case INPUT_ACT:
                return input->act->record ? work_told(w, input->act) : act_follow(w, input->act);
        case INPUT_CALL:
                return 0; /* after the transaction */
        default:
                must(false);
        }
}

static void input_pass(Work *w, Input *input)
{
        if (input->kind == INPUT_RESULT) {
                work_note(w, returned, input->sent->row);
                channels_expect(w->turn->channels, input->sent->channel, w->now);
        } else if (input->kind == INPUT_ACT) { /* of the log; if it was not possible, it is among the dead letters */
                input->act->is_done = input->act->is_repeated = true;
        }
}

static int work_input(Work *w, Input *input)
{
        /* People were answered when the doubt arose: an act of theirs that is here has come since. */
        if (is_stored(w) && (input->kind != INPUT_ACT || input_is_of_log(input))) {
                input_pass(w, input);
                return 0;
        }
        ArenaMark start = arena_mark(w->arena);
        if (input->kind == INPUT_ANSWER && input->answer.judged_by)
                w->config = input->answer.judged_by;
        int r = input_follow(w, input);
        w->config = w->batch->config;
        arena_rewind(w->arena, start);
        return r;
}

/* Results first: what they say of the alerts is what the ladder goes by. */
static int work_inputs(Work *w)
{
        int r = 0;
        for (int pass = 0; pass < 2; pass++)
                for (size_t i = 0; i < w->batch->input_count && r >= 0; i++)
                        if ((w->batch->inputs[i].kind == INPUT_RESULT) == (pass == 0))
                                r = work_input(w, &w->batch->inputs[i]);
        if (r >= 0 && w->has_letters)
                r = work_letters_trim(w);
        return r;
}

static int work_woken(Work *w)
{
        int r = 0;
        while (w->woken_done < w->woken_count && r >= 0)
                r = work_due(w, w->woken[w->woken_done++]);
        return r;
}

/* Once, and again when it is over. */
static int work_tell_room(Work *w)
{
        if (w->turn->is_low == w->turn->told_low)
                return 0;
        return work_tell_operators(
                w,
                w->turn->is_low
                        ? TEXT("the disk of the store is full: no answer is read until there is room. What people do "
                               "is still recorded and messages still go out, for a while")
                        : TEXT("the disk of the store has room again: answers are read from where it stopped"));
}

/* A crowd is decided first, and most of it sent afterwards: sending takes longer, and nobody shall be late for it. In
 * doubt of the clock each is looked at once: alerts go, the rest is found again when the doubt is over. */
static int work_due_cases(Work *w)
{
        Turn *turn = w->turn;
        CasePlace *due;
        if (turn->due_at.us > w->now.us)
                return 0;
        size_t most = turn->crowd_turns > 0 ? DUE_CASES_OF_A_CROWD : DUE_CASES_MAX;
        int count = store_cases_due(w->store, turn->due_after, w->now, most, w->arena, &due);
        bool is_crowd = count == (int)most;
        if (is_crowd && turn->crowd_turns % CROWD_TURNS != 0)
                w->batch->deliveries_wanted = w->batch->delivery_count;
        int r = MIN_OF(count, 0);
        work_foresee_due(w, due, count);
        const MonoTime end = work_slice(w);
        int done = 0;
        while (done < count && r >= 0 && (done == 0 || !slice_is_over(end)))
                r = work_due(w, due[done++].number);
        is_crowd |= done < count;
        turn->crowd_turns = is_crowd ? turn->crowd_turns + 1 : 0;
        if (r < 0)
                return r;
        w->batch->has_more |= is_crowd;
        if (!work_holds(w))
                return store_next_due(w->store, WALL_NONE, &turn->due_at);
        if (count > 0)
                turn->due_after = due[done - 1];
        return is_crowd ? 0 : store_next_due(w->store, w->now, &turn->due_at);
}

/* No longer out once this is committed, and perhaps due: this turn has passed over it, whatever has made it so. */
static void returned_expect(Work *w)
{
        for (size_t i = 0; i < w->batch->input_count; i++) {
                const Delivery *sent = w->batch->inputs[i].kind == INPUT_RESULT ? w->batch->inputs[i].sent : NULL;
                if (sent && (sent->fate.kind != FATE_ACCEPTED || instance_is_late(w->turn->instance, sent->row)))
                        channels_expect(w->turn->channels, sent->channel, w->now);
        }
}

static int work_all(Work *w)
{
        work_foresee_begin(w);
        int r = work_begin(w);
        if (r >= 0 && !w->turn->knows_silences)
                r = silences_load(w->turn);
        if (r >= 0)
                r = work_accord(w);
        if (r >= 0)
                r = work_clock(w);
        if (r >= 0)
                r = work_moves(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_ageing(w); /* first: nothing joins a case that is to be forgotten */
        if (r >= 0)
                r = work_inputs(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_sweep(w);
        if (r >= 0)
                r = work_woken(w);
        if (r >= 0)
                r = work_tell_room(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_roster(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_settle(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_silences(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_drill(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_digests(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_signals(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_due_cases(w);
        if (r >= 0 && !w->batch->is_urgent)
                r = work_fetch(w);
        if (r >= 0)
                r = work_woken(w); /* by what could not be sent anywhere */
        returned_expect(w);
        return r < 0 ? r : work_commit(w);
}

static void work_committed(Work *w)
{
        Turn *turn = w->turn;
        turn->told_low = turn->is_low;
        turn_clock_committed(turn);
        for (size_t i = 0; i < w->returned_count; i++)
                number_set_remove(&turn->out, w->returned[i]);
        for (size_t i = 0; i < w->sent_count; i++)
                number_set_add(&turn->out, w->sent[i]);
        for (size_t i = 0; i < w->holds_count; i++) /* one turn may decide twice about a case: the last counts */
                (w->holds[i] > 0 ? number_set_add : number_set_remove)(&turn->held, llabs(w->holds[i]));
}

/* A batch may be tried again for days, while a disk is full. */
static void batch_rewind(Batch *batch, Channels *channels, ArenaMark start)
{
        while (batch->deliveries) {
                Delivery *p = batch->deliveries;
                batch->deliveries = p->next;
                channels_take_back(channels, p->channel);
                (void)delivery_free(p);
        }
        for (size_t i = 0; i < batch->input_count; i++) {
                Input *input = &batch->inputs[i];
                if (input->kind == INPUT_ANSWER) {
                        input->answer.response->folded = NULL;
                        arena_rewind(input->answer.memory, input->answer.end);
                } else if (input->kind == INPUT_ACT) {
                        act_clear(input->act);
                }
        }
        batch->letters = NULL;
        batch->withdrawals = NULL;
        batch->withdrawal_count = batch->withdrawal_capacity = 0;
        arena_rewind(batch->arena, start);
}

/* Nothing of it has happened: what was prepared goes, what is known in memory is found again from the store. */
static void work_undo(Work *w, int error, ArenaMark start)
{
        Batch *batch = w->batch;
        batch_rewind(batch, w->turn->channels, start);
        batch->error = error;
        batch->error_text = arena_textf(batch->arena, "%s", store_error(w->store));
        if (store_doubt(w->store) != 0 && !is_stored(w)) {
                batch->doubt = store_doubt(w->store);
                batch->figures_in_doubt = batch->figures;
        }
        store_rollback(w->store);
        batch->delivery_count = batch->letter_count = 0;
        batch->delivery_bytes = 0;
        channels_look_again(w->turn->channels);
        batch->figures = (TurnFigures){ 0 };
        batch->has_more = false;
        turn_due_ask(w->turn);
        news_undo(w->turn);
        w->turn->clock_saved_at = WALL_NONE;
        w->turn->knows_silences = false;
        w->turn->digests = (DigestRound){ 0 };
        w->turn->signals = (Round){ 0 };
        w->turn->troubled_count = 0;
        turn_roster_ask(w->turn);
        (void)channels_load_kept(w->turn);
        (void)!turn_ageing_load(w->turn);
}

/* What does not begin or end by a clock in doubt. */
static WallTime watches_wake_at(const Turn *turn)
{
        WallTime at = wall_earlier(turn->drill_at, wall_earlier(turn->signals.at, turn->digests.at));
        return wall_earlier(silences_wake_at(turn), turn->doubt.is_open ? WALL_NEVER : at);
}

static bool batch_writes(const Batch *batch, const Turn *turn)
{
        for (size_t i = 0; i < batch->input_count; i++)
                if (batch->inputs[i].kind != INPUT_CALL)
                        return true;
        if (batch->is_urgent)
                return false;
        if (turn->accord.own && !turn->accord.is_known)
                return true;
        if (wall_earlier(watches_wake_at(turn), instance_wake_at(turn->instance, batch)).us <= batch->now.us)
                return true;
        return batch_has_moved(batch) || turn_clock_writes(turn, batch) || turn->is_low != turn->told_low ||
               turn->has_sweeps || turn->due_at.us <= batch->now.us || turn->settles_at.us <= batch->now.us ||
               turn->roster_at.us <= batch->now.us || turn_ageing_at(turn, batch->now).us <= batch->now.us ||
               channels_wake_at(turn->channels, batch_room(batch)).us <= batch->now.us;
}

static int transact_once(Turn *turn, Batch *batch)
{
        arena_reset(turn->scratch);
        Work w = {
                .turn = turn,
                .batch = batch,
                .store = turn->store,
                .config = batch->config,
                .arena = turn->scratch,
                .notes = batch->arena,
                .now = batch->now,
                .deliveries_end = &batch->deliveries,
        };
        ArenaMark start = arena_mark(batch->arena);
        size_t deliveries_wanted = batch->deliveries_wanted;
        MonoTime started = clock_mono();
        channels_begin(turn->channels);
        int r = work_all(&w);
        batch->commit_took = mono_since(clock_mono(), started);
        batch->deliveries_wanted = deliveries_wanted; /* by a crowd's turn it is 0 */
        if (r < 0)
                work_undo(&w, r, start);
        else
                work_committed(&w);
        return r;
}

static void turn_transact(Turn *turn, Batch *batch)
{
        if (room_make(turn, transact_once(turn, batch))) {
                batch->error = 0;
                batch->error_text = TEXT_NONE;
                (void)transact_once(turn, batch);
        }
        if (batch->error == -EKEYEXPIRED)
                turn_follow(turn, batch);
}

static void room_look(Turn *turn, const Batch *batch)
{
        if (batch->wants_probe && batch->error == 0)
                turn->is_low = store_room_keep(turn->store, batch->config->ballast_bytes) == -ENOSPC;
}

/* When to wake is known from memory. Should that ever be wrong, somebody is told an hour late, not never. Only the service
 * probes, so in a story such a fault still shows. */
static int waiting_review(Turn *turn, const Batch *batch)
{
        if (!batch->wants_probe)
                return 0;
        if (turn->reviewed_at.us == 0) /* a start reads it all */
                turn->reviewed_at = batch->boot;
        if (mono_since(batch->boot, turn->reviewed_at).us < SPAN_HOUR.us)
                return 0;
        turn->reviewed_at = batch->boot;
        turn_roster_ask(turn);
        return kept_read(turn, STALE_WORK);
}

/* Not after a failure that ends the process, nor when the whole batch is run again at once. */
static void calls_run(Turn *turn, Batch *batch)
{
        batch->calls_ran = batch->error != -ESTALE && store_failure(turn->store) == 0;
        for (size_t i = 0; i < batch->input_count && batch->calls_ran; i++)
                if (batch->inputs[i].kind == INPUT_CALL && batch->inputs[i].call.run)
                        batch->inputs[i].call.run(batch->inputs[i].call.userdata, turn, batch->now);
}

void turn_run(Turn *turn, Batch *batch)
{
        must(turn->config != NULL);
        turn_clock(turn, batch);
        /* First: a batch whose transaction is committed has not failed. */
        batch->error = batch->wants_probe ? store_probe(turn->store, batch->now) : 0;
        batch->error_text = TEXT_NONE;
        room_look(turn, batch);
        if (batch->error == 0 && turn->instance && (batch_is_empty(batch) || !batch_writes(batch, turn)))
                batch->error = turn_listen(turn, batch->now);
        if (batch->error == 0)
                batch->error = waiting_review(turn, batch);
        if (batch->error == 0 && batch_writes(batch, turn))
                turn_transact(turn, batch);
        if (batch->error != 0 && !batch->error_text.data)
                batch->error_text = arena_textf(batch->arena, "%s", store_error(turn->store));
        WallTime wipe_at = turn_wipe(turn, batch->now);
        calls_run(turn, batch);
        if (turn->doubt.is_open && batch->wants_probe && batch->error == 0)
                batch->error = store_count_due(turn->store, batch->now, &batch->cases_held);
        batch->wake_at = wall_earlier(channels_wake_at(turn->channels, batch_room(batch)),
                                      wall_earlier(turn->roster_at, turn->due_at));
        batch->wake_at = wall_earlier(batch->wake_at, turn_clock_wake_at(turn, batch));
        batch->wake_at = wall_earlier(batch->wake_at, turn->settles_at);
        batch->wake_at = wall_earlier(batch->wake_at, watches_wake_at(turn));
        batch->wake_at = wall_earlier(batch->wake_at, wall_earlier(wipe_at, turn_ageing_at(turn, batch->now)));
        batch->wake_at = wall_earlier(batch->wake_at, instance_wake_at(turn->instance, batch));
        news_pass_on(turn, batch);
        if (turn->has_sweeps)
                batch->wake_at = batch->now;
        batch->is_low = turn->is_low;
        batch->store_failure = store_failure(turn->store);
        if (batch->store_failure != 0 && batch->error == 0)
                batch->error_text = arena_textf(batch->arena, "%s", store_error(turn->store));
}
