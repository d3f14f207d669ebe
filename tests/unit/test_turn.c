#include "turn_sample.h"

#include "access/link.h"
#include "outbox/commands.h"
#include "store/cases.h"
#include "store/counts.h"
#include "store/dead_letters.h"
#include "store/instances.h"
#include "store/outbox.h"

/* The stories in tests/scenario say what a turn does; here is what they cannot show: what fails, and what is full. */

static int scene_begin(void **state)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        Store *store = NULL;
        Text message;
        assert_int_equal(store_open(":memory:", arena, &store, &message), 0);
        *state = scene_on(store);
        return 0;
}

/* ---- undoing ---------------------------------------------------------------------------------------------------- */

/* A partition that this instance does not have. */
static void batch_spoil(Batch *batch)
{
        batch->moves = arena_new_of(batch->arena, OffsetMove);
        batch->moves[0] = (OffsetMove){ .from = 7, .to = { .topic = TEXT("survey-responses"), .next_offset = 8 } };
        batch->move_count = 1;
}

static void a_turn_that_failed_can_be_run_again(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        batch_spoil(batch);
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, -ESTALE);
        assert_true(batch->result.error_text.len > 0);
        assert_null(batch->result.deliveries);
        assert_int_equal(batch->result.figures.opened, 0);
        batch->move_count = 0;
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        assert_int_equal(batch->result.delivery_count, 1);
        assert_int_equal(batch->result.deliveries->about->c->number, 1);
        assert_int_equal(batch->result.figures.opened, 1);
}

static void a_turn_that_fails_for_days_takes_no_more_memory(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        Act act = { .kind = EVENT_ATTEMPT, .case_number = 1, .by = TEXT("ana"), .result = TEXT("voicemail") };
        batch_answer(s, batch, TUESDAY);
        batch_add(batch, INPUT_ACT)->act = &act;
        batch_add(batch, INPUT_PLACE)->place.from.topic = TEXT("nowhere");
        size_t of_answer = 0, of_batch = 0;
        for (int i = 0; i < 1000; i++) {
                engine_run(s->engine, batch);
                assert_true(batch->result.error < 0);
                assert_true(!act.is_done && !act.customer.data && act.after.number == 0);
                if (i > 0)
                        continue;
                of_answer = arena_bytes(batch->inputs[0].response.kept.memory);
                of_batch = arena_bytes(batch->arena);
        }
        assert_int_equal(arena_bytes(batch->inputs[0].response.kept.memory), of_answer);
        assert_true(arena_bytes(batch->arena) < of_batch + 256 * 1024); /* the words that say why */
        batch->input_count = 2;
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        assert_int_equal(batch->result.delivery_count, 1);
        assert_true(act.is_done && act.after.attempts == 1);
}

/* The partition that it puts elsewhere is not there: an error after everything else was decided. */
static void what_was_said_in_a_turn_that_failed_is_said_again(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, wall_sub(TUESDAY, span_times(SPAN_DAY, 5)));
        batch_add(batch, INPUT_PLACE)->place.from.topic = TEXT("nowhere");
        engine_run(s->engine, batch);
        assert_true(batch->result.error < 0);
        assert_null(batch->result.deliveries);
        batch->input_count = 1;
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        assert_null(batch->result.deliveries);
        CLEANUP(batch_freep) Batch *later = batch_at(s, wall_add(TUESDAY, SPAN_DAY), 16);
        engine_run(s->engine, later);
        assert_int_equal(count_of(later, MESSAGE_TOO_OLD), 2); /* joe and ben of the desk */
        assert_int_equal(later->result.deliveries->about->c->number, 1);
        assert_int_equal(later->result.deliveries->row, 1);
}

static Batch *too_old_come(Scene *s, WallTime now, int count)
{
        Batch *batch = batch_at(s, now, 16);
        for (int i = 0; i < count; i++)
                batch_answer(s, batch, wall_sub(TUESDAY, span_times(SPAN_DAY, 5)));
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        return batch;
}

static int64_t messages_pending(Scene *s)
{
        StoreCounts counts;
        assert_int_equal(store_counts(session_store(s->session), TUESDAY, &counts), 0);
        return counts.deliveries_pending;
}

/* For each of the two at the desk. What comes while the list is on its way is not taken for told. */
static void the_entries_of_a_long_list_hear_of_its_fate_over_several_turns(void **state)
{
        Scene *s = *state;
        const WallTime then = wall_add(TUESDAY, SPAN_DAY);
        (void)batch_free(too_old_come(s, TUESDAY, 1000));
        CLEANUP(batch_freep) Batch *lists = too_old_come(s, then, 0);
        assert_int_equal(lists->result.delivery_count, 2);
        assert_int_equal(lists->result.deliveries->about->count, 1000);
        (void)batch_free(too_old_come(s, then, 1));
        Batch *batch = answer_all(s, lists, FATE_ACCEPTED, then, 16);
        assert_in_range(messages_pending(s), 1000, 1999);
        while (batch->result.wake_at.us <= then.us) {
                (void)batch_free(batch);
                batch = too_old_come(s, then, 0);
        }
        (void)batch_free(batch);
        assert_int_equal(messages_pending(s), 4); /* tomorrow's lists, with one entry each */
}

static void a_list_that_waits_for_its_lane_is_put_into_words_again_after_a_contact(void **state)
{
        Scene *s = *state;
        (void)batch_free(too_old_come(s, TUESDAY, 3));
        CLEANUP(batch_freep) Batch *lists = too_old_come(s, wall_add(TUESDAY, SPAN_DAY), 0);
        CLEANUP(batch_freep) Batch *told = batch_at(s, lists->now, 16);
        Act act = { .kind = EVENT_CONTACT,
                    .case_number = 2,
                    .by = TEXT("ana"),
                    .channel = TEXT("phone"),
                    .result = TEXT("spoke") };
        batch_add(told, INPUT_ACT)->act = &act;
        engine_run(s->engine, told);
        assert_true(act.is_done && batch_withdraws(told, lists->result.deliveries));
        (void)batch_free(answer_all(s, lists, FATE_WITHDRAWN, lists->now, 16));
        CLEANUP(batch_freep) Batch *again = too_old_come(s, lists->now, 0);
        assert_int_equal(again->result.delivery_count, 2);
        assert_int_equal(again->result.deliveries->about->count, 2);
}

static bool has_id(const Batch *batch, CaseId id)
{
        bool is_there = false;
        assert_int_equal(batch->result.delivery_count, 2);
        for (const Delivery *d = batch->result.deliveries; d; d = d->next)
                is_there |= memcmp(&d->id, &id, sizeof(id)) == 0;
        return is_there;
}

static void a_list_is_tried_again_with_its_id_unless_it_has_grown(void **state)
{
        Scene *s = *state;
        (void)batch_free(too_old_come(s, TUESDAY, 2));
        CLEANUP(batch_freep) Batch *first = too_old_come(s, wall_add(TUESDAY, SPAN_DAY), 0);
        (void)batch_free(answer_all(s, first, FATE_TEMPORARY, first->now, 16));
        CLEANUP(batch_freep) Batch *same = too_old_come(s, wall_add(first->now, SPAN_MINUTE), 0);
        assert_true(has_id(same, first->result.deliveries->id));
        (void)batch_free(answer_all(s, same, FATE_TEMPORARY, same->now, 16));
        CLEANUP(batch_freep) Batch *grown = too_old_come(s, wall_add(same->now, span_times(SPAN_MINUTE, 5)), 1);
        assert_false(has_id(grown, first->result.deliveries->id));
        assert_int_equal(grown->result.deliveries->about->count, 3);
}

static void the_trace_of_a_record_goes_with_its_messages_also_when_the_turn_failed_first(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        char trace[] = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        batch_answer(s, batch, TUESDAY);
        keep_traceparent(&batch->inputs[0].response.kept, text_from(trace));
        memset(trace, 'x', sizeof(trace) - 1); /* the record is gone by then */
        batch_spoil(batch);
        engine_run(s->engine, batch);
        batch->move_count = 0;
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.delivery_count, 1);
        assert_true(text_is(batch->result.deliveries->about->response->traceparent,
                            "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"));
}

/* LeakSanitizer checks that the case's memory is freed. */
static void a_team_link_is_checked_against_its_case_without_a_leak(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        const Delivery *alert = batch->result.deliveries;
        const Link link = { .case_number = alert->case_number, .person = alert->recipient, .team = alert->channel };
        Principal p = { .kind = PRINCIPAL_TEAM, .now = TUESDAY, .linked_case = link.case_number };
        assert_int_equal(access_team_narrow(s->session, &link, s->arena, &p), 0);
        assert_int_equal(p.linked_case, link.case_number);
}

/* LeakSanitizer checks that the case's memory is freed. */
static void a_signed_in_owner_opens_a_case_without_a_leak(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        const Delivery *alert = batch->result.deliveries;
        const Principal p = {
                .kind = PRINCIPAL_PERSON, .config = session_config(s->session), .now = TUESDAY, .person = alert->recipient
        };
        assert_int_equal(access_check_without_link(s->session, &p, alert->case_number, s->arena), 0);
}

/* ---- room ------------------------------------------------------------------------------------------------------- */

static void a_full_outbox_does_not_spin(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 0);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        assert_int_equal(batch->result.delivery_count, 0);
        assert_true(batch->result.wake_at.us > TUESDAY.us);
        CLEANUP(batch_freep) Batch *later = batch_at(s, wall_add(TUESDAY, SPAN_SECOND), 16);
        engine_run(s->engine, later);
        assert_int_equal(count_of(later, MESSAGE_ALERT), 1);
        assert_true(later->result.deliveries->was_kept);
}

static void what_finds_no_room_comes_later_each_once(void **state)
{
        Scene *s = *state;
        enum {
                ANSWERS = 40,
                ROOM = 16
        };
        bool seen[ANSWERS + 1] = { false };
        Batch *batch = batch_at(s, TUESDAY, ROOM);
        for (int i = 0; i < ANSWERS; i++)
                batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        int alerts = 0;
        for (int turns = 0; batch->result.deliveries && turns < 10; turns++) {
                assert_true(batch->result.delivery_count <= ROOM);
                for (Delivery *d = batch->result.deliveries; d; d = d->next, alerts++) {
                        assert_false(seen[d->about->c->number]);
                        seen[d->about->c->number] = true;
                }
                Batch *next = answer_all(s, batch, FATE_ACCEPTED, TUESDAY, ROOM);
                (void)batch_free(batch);
                batch = next;
        }
        (void)batch_free(batch);
        assert_int_equal(alerts, ANSWERS);
}

/* ---- what is not sent any more ---------------------------------------------------------------------------------- */

static DeliveryState state_of(Scene *s, int64_t row)
{
        Delivery delivery;
        assert_int_equal(store_delivery_load(session_store(s->session), row, s->arena, &delivery), 0);
        return delivery.state;
}

/* Each is asked as the loop asks before it sends; the turn that takes back what is not sent. */
static size_t withdraw_all(Scene *s, const Batch *said, const Batch *waiting)
{
        CLEANUP(batch_freep) Batch *back = batch_at(s, TUESDAY, 16);
        for (Delivery *d = waiting->result.deliveries; d; d = d->next)
                if (batch_withdraws(said, d))
                        result_add(s, back, d, (Fate){ .kind = FATE_WITHDRAWN });
        engine_run(s->engine, back);
        assert_int_equal(back->result.error, 0);
        return back->input_count;
}

static void what_waits_for_its_channel_is_withdrawn_when_the_customer_is_reached(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.delivery_count, 2);
        assert_int_equal(batch->result.withdrawal_count, 0);
        CLEANUP(batch_freep) Batch *reached = batch_at(s, TUESDAY, 16);
        Act act = { .kind = EVENT_CONTACT, .case_number = 1, .by = TEXT("joe"), .result = TEXT("spoke") };
        batch_add(reached, INPUT_ACT)->act = &act;
        engine_run(s->engine, reached);
        assert_true(act.is_done);
        assert_false(batch_withdraws(reached, reached->result.deliveries)); /* that he was reached is news */
        assert_int_equal(withdraw_all(s, reached, batch), 1);
        assert_int_equal(state_of(s, 1), DELIVERY_DROPPED);
        assert_int_equal(state_of(s, 2), DELIVERY_PENDING); /* the other case's */
}

static void what_waits_for_the_other_channel_is_withdrawn_when_one_was_faster(void **state)
{
        Scene *s = *state;
        WallTime later = wall_add(TUESDAY, span_times(SPAN_MINUTE, 11));
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        CLEANUP(batch_freep) Batch *failed UNUSED = answer_all(s, batch, FATE_TEMPORARY, TUESDAY, 16);
        CLEANUP(batch_freep) Batch *again = batch_at(s, later, 16);
        engine_run(s->engine, again);
        CLEANUP(batch_freep) Batch *both = answer_all(s, again, FATE_TEMPORARY, later, 16); /* patience is lost */
        CLEANUP(batch_freep) Batch *third = batch_at(s, wall_add(later, SPAN_HOUR), 16);
        engine_run(s->engine, third);
        Delivery *mail = both->result.deliveries;
        while (mail && !(mail->about->c && text_is(mail->channel, "mail")))
                mail = mail->next;
        assert_non_null(mail);
        CLEANUP(batch_freep) Batch *told = batch_at(s, wall_add(later, SPAN_HOUR), 16);
        result_add(s, told, mail, (Fate){ .kind = FATE_ACCEPTED, .detail = "" });
        engine_run(s->engine, told);
        assert_false(batch_withdraws(told, mail));
        assert_int_equal(withdraw_all(s, told, both) + withdraw_all(s, told, third), 1);
        assert_int_equal(state_of(s, 1), DELIVERY_DROPPED);
}

/* ---- a crowd after an outage ------------------------------------------------------------------------------------ */

static void what_is_late_leaves_so_many_a_second_the_oldest_first_and_each_once(void **state)
{
        Scene *s = *state;
        enum {
                ANSWERS = 300
        };
        WallTime later =
                wall_add(TUESDAY, span_times(SPAN_HOUR, 6)); /* 14:00 at ana's; their reminders were due at 12 */
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 1000);
        for (int i = 0; i < ANSWERS; i++)
                batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        CLEANUP(batch_freep) Batch *told UNUSED = answer_all(s, batch, FATE_ACCEPTED, TUESDAY, 1000);
        int64_t last = 0, reminders = 0;
        for (int second = 0; second <= ANSWERS / 20; second++) {
                int64_t now = 0;
                for (bool has_more = true; has_more;) {
                        CLEANUP(batch_freep)
                        Batch *next = batch_at(s, wall_add(later, span_times(SPAN_SECOND, second)), 1000);
                        engine_run(s->engine, next);
                        assert_int_equal(next->result.error, 0);
                        has_more = next->result.has_more;
                        for (const Delivery *d = next->result.deliveries; d; d = d->next) {
                                if (d->message != MESSAGE_REMINDER)
                                        continue;
                                assert_true(d->about->c->number > last);
                                assert_true(d->late.us >= SPAN_HOUR.us);
                                last = d->about->c->number;
                                now++;
                        }
                        (void)batch_free(answer_all(s, next, FATE_ACCEPTED, next->now, 0));
                }
                assert_int_equal(now, second < ANSWERS / 20 ? 20 : 0);
                reminders += now;
        }
        assert_int_equal(reminders, ANSWERS);
}

/* ---- owners who leave ------------------------------------------------------------------------------------------- */

/* Alerts to the desk, until no turn asks for another and all are accepted. */
static size_t orphans_told(Scene *s, WallTime now)
{
        size_t alerts = 0;
        Batch *batch = batch_at(s, now, 4000);
        engine_run(s->engine, batch);
        while (batch->result.has_more || batch->result.deliveries) {
                for (const Delivery *d = batch->result.deliveries; d; d = d->next)
                        alerts += d->message == MESSAGE_LIST ? (size_t)d->about->count
                                                             : d->message == MESSAGE_ALERT && text_is(d->about->c->owner, "desk");
                Batch *next = answer_all(s, batch, FATE_ACCEPTED, now, 4000);
                (void)batch_free(batch);
                batch = next;
        }
        (void)batch_free(batch);
        return alerts;
}

/* All of them at the same moment, as in a file of answers that have a date and no time. */
static void every_case_of_an_owner_who_has_left_is_handed_over_however_many_there_are(void **state)
{
        Scene *s = *state;
        enum {
                ANSWERS = 1100
        };
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 2000);
        for (int i = 0; i < ANSWERS; i++)
                batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        CLEANUP(batch_freep) Batch *told = answer_all(s, batch, FATE_ACCEPTED, TUESDAY, 2000);
        CLEANUP(batch_freep) Batch *rest = answer_all(s, told, FATE_ACCEPTED, TUESDAY, 2000);
        assert_null(rest->result.deliveries);
        assert_int_equal(orphans_told(s, TUESDAY), 0);
        CLEANUP(report_freep) Report *report = report_new();
        Config *without = NULL;
        Text message;
        assert_int_equal(config_load(CONFIG, TUESDAY, report, &without), 0);
        must(without->roster.persons[0].until.us == WALL_NEVER.us && text_is(without->roster.persons[0].id, "ana"));
        ((Person *)(uintptr_t)without->roster.persons)[0].until = TUESDAY;
        assert_int_equal(engine_reload(s->engine, without, TUESDAY, s->arena, &message), 0);
        (void)config_unref(s->config);
        s->config = without;
        size_t alerts = 0;
        for (int second = 0; second < 5; second++) /* a list waits while the one before it is recorded */
                alerts += orphans_told(s, wall_add(TUESDAY, span_times(SPAN_SECOND, second)));
        assert_int_equal(alerts, 2 * ANSWERS); /* joe and ben of the desk */
}

/* Case 1 waits for an alert that has arrived, and another is due in the store. The turn knows of neither. */
static void waking_miss(Scene *s)
{
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 10);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        CLEANUP(batch_freep) Batch *told UNUSED = answer_all(s, batch, FATE_ACCEPTED, TUESDAY, 10);
        Store *store = session_store(s->session);
        Case c;
        Delivery alert;
        assert_int_equal(store_begin(store), 0);
        assert_int_equal(store_case_load(store, 1, s->arena, &c), 0);
        assert_int_equal(store_delivery_load(store, 1, s->arena, &alert), 0);
        Case stuck = c;
        stuck.is_held = true;
        stuck.due_at = WALL_NONE;
        stuck.sequence++;
        alert.state = DELIVERY_PENDING;
        alert.next_at = TUESDAY;
        alert.occurrence++;
        alert.row = 0;
        assert_int_equal(store_case_save(store, &c, &stuck), 0);
        assert_int_equal(store_delivery_add(store, &alert), 1);
        assert_int_equal(store_commit(store), 0);
}

static void a_ladder_that_waits_for_an_alert_that_has_arrived_goes_on_after_a_reload(void **state)
{
        Scene *s = *state;
        waking_miss(s);
        assert_int_equal(engine_reload(s->engine, s->config, TUESDAY, s->arena, &(Text){ 0 }), 0);
        CLEANUP(batch_freep) Batch *later = batch_at(s, wall_add(TUESDAY, span_times(SPAN_HOUR, 5)), 10);
        engine_run(s->engine, later);
        assert_int_equal(count_of(later, MESSAGE_REMINDER), 1);
}

static void what_waits_and_was_forgotten_is_found_by_the_next_poll(void **state)
{
        Scene *s = *state;
        waking_miss(s);
        for (int seconds = 1; seconds <= 2; seconds++) {
                Case c;
                CLEANUP(batch_freep)
                Batch *batch = batch_at(s, wall_add(TUESDAY, span_times(SPAN_SECOND, seconds)), 10);
                batch->wants_poll = seconds == 2;
                engine_run(s->engine, batch);
                assert_int_equal(store_case_load(session_store(s->session), 1, s->arena, &c), 0);
                assert_int_equal(c.is_held, !batch->wants_poll);
                assert_int_equal(count_of(batch, MESSAGE_ALERT), batch->wants_poll);
        }
}

static void more_cases_than_one_turn_takes_are_taken_by_the_next(void **state)
{
        Scene *s = *state;
        enum {
                ANSWERS = 300
        };
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 1000);
        for (int i = 0; i < ANSWERS; i++)
                batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        CLEANUP(batch_freep) Batch *told = answer_all(s, batch, FATE_ACCEPTED, TUESDAY, 1000);
        assert_true(told->result.wake_at.us > TUESDAY.us);
        WallTime reminder = wall_add(TUESDAY, span_times(SPAN_HOUR, 5)); /* four working hours and lunch */
        CLEANUP(batch_freep) Batch *first = batch_at(s, reminder, 1000);
        engine_run(s->engine, first);
        assert_true(first->result.has_more);
        CLEANUP(batch_freep) Batch *second = batch_at(s, reminder, 1000);
        engine_run(s->engine, second);
        assert_false(second->result.has_more);
        assert_int_equal(count_of(first, MESSAGE_REMINDER) + count_of(second, MESSAGE_REMINDER), ANSWERS);
}

/* ---- channels that are broken or slow --------------------------------------------------------------------------- */

static size_t deliveries_on(const Batch *batch, const char *channel)
{
        size_t count = 0;
        for (const Delivery *d = batch->result.deliveries; d; d = d->next)
                count += text_is(d->channel, channel);
        return count;
}

static Batch *turn_at(Scene *s, WallTime now)
{
        Batch *batch = batch_at(s, now, 1000);
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        return batch;
}

/* Each delivery comes back so; the turn that takes them. */
static Batch *refuse_all(Scene *s, const Batch *from, FateKind fate, WallTime now)
{
        Batch *batch = batch_at(s, now, 1000);
        for (Delivery *d = from->result.deliveries; d; d = d->next)
                result_add(s, batch, d, (Fate){ .kind = fate, .is_of_target = true, .detail = "out of order" });
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        return batch;
}

static void a_broken_channel_is_tried_by_one_send_at_a_time_and_the_rest_waits_in_the_store(void **state)
{
        Scene *s = *state;
        enum {
                ANSWERS = 40
        };
        CLEANUP(batch_freep) Batch *first = batch_at(s, TUESDAY, 1000);
        for (int i = 0; i < ANSWERS; i++)
                batch_answer(s, first, TUESDAY);
        engine_run(s->engine, first);
        assert_int_equal(deliveries_on(first, "slack-ana"), ANSWERS);
        CLEANUP(batch_freep) Batch *broken = refuse_all(s, first, FATE_TEMPORARY, TUESDAY);
        assert_int_equal(broken->result.delivery_count, 0);
        WallTime probe_at = broken->result.wake_at;
        CLEANUP(batch_freep) Batch *probe = turn_at(s, probe_at);
        for (int turns = 0; probe->result.delivery_count == 0 && turns < 100; turns++) {
                probe_at = probe->result.wake_at;
                (void)batch_free(probe);
                probe = turn_at(s, probe_at);
        }
        assert_in_range(wall_since(probe_at, TUESDAY).us, SPAN_SECOND.us, 10 * SPAN_SECOND.us);
        assert_int_equal(probe->result.delivery_count, 1);
        CLEANUP(batch_freep) Batch *meanwhile = batch_at(s, wall_add(probe_at, SPAN_SECOND), 1000);
        batch_answer(s, meanwhile, TUESDAY);
        engine_run(s->engine, meanwhile);
        assert_int_equal(meanwhile->result.delivery_count, 0); /* the probe is still out */
        CLEANUP(batch_freep) Batch *works = refuse_all(s, probe, FATE_ACCEPTED, wall_add(probe_at, SPAN_SECOND));
        assert_int_equal(deliveries_on(works, "slack-ana"), 2); /* gently */
        CLEANUP(batch_freep) Batch *more = refuse_all(s, works, FATE_ACCEPTED, wall_add(probe_at, SPAN_SECOND));
        assert_int_equal(deliveries_on(more, "slack-ana"), 4);
}

/* At the end of patience the next channel is asked, and the receiver still has its peace. */
static void a_receiver_that_asks_for_an_hour_is_not_tried_before_and_its_reader_does_not_wait_so_long(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *first = batch_at(s, TUESDAY, 1000);
        batch_answer(s, first, TUESDAY);
        engine_run(s->engine, first);
        CLEANUP(batch_freep) Batch *busy = batch_at(s, TUESDAY, 1000);
        result_add(
                s, busy, first->result.deliveries,
                (Fate){ .kind = FATE_TEMPORARY, .is_of_target = true, .retry_after = SPAN_HOUR, .detail = "HTTP 429" });
        batch_answer(s, busy, TUESDAY); /* of the same owner */
        engine_run(s->engine, busy);
        assert_int_equal(busy->result.delivery_count, 0);
        CLEANUP(batch_freep) Batch *early = turn_at(s, wall_add(TUESDAY, span_times(SPAN_MINUTE, 9)));
        assert_int_equal(early->result.delivery_count, 0);
        CLEANUP(batch_freep) Batch *patient = turn_at(s, wall_add(TUESDAY, span_times(SPAN_MINUTE, 10)));
        CLEANUP(batch_freep) Batch *next = turn_at(s, wall_add(TUESDAY, span_times(SPAN_MINUTE, 10)));
        assert_int_equal(deliveries_on(patient, "slack-ana") + deliveries_on(next, "slack-ana"), 0);
        assert_int_equal(deliveries_on(patient, "mail") + deliveries_on(next, "mail"), 2);
        CLEANUP(batch_freep) Batch *due = turn_at(s, wall_add(TUESDAY, SPAN_HOUR));
        assert_true(deliveries_on(due, "slack-ana") > 0);
}

static void what_comes_back_from_a_slow_channel_waits_in_the_store_and_others_have_their_room(void **state)
{
        Scene *s = *state;
        enum {
                ANSWERS = 100
        };
        CLEANUP(batch_freep) Batch *first = batch_at(s, TUESDAY, 1000);
        for (int i = 0; i < ANSWERS; i++)
                batch_answer(s, first, TUESDAY);
        engine_run(s->engine, first);
        const Channel *channel = first->result.deliveries->about->channel;
        CLEANUP(batch_freep) Batch *back = refuse_all(s, first, FATE_UNTRIED, TUESDAY);
        assert_int_equal(back->result.delivery_count, 0);
        assert_true(back->result.wake_at.us <= TUESDAY.us);
        CLEANUP(batch_freep) Batch *again = turn_at(s, TUESDAY);
        assert_int_equal(again->result.delivery_count, channel->in_flight * 2);
        assert_int_equal(again->result.deliveries->attempts, 0);
        assert_true(again->result.wake_at.us > TUESDAY.us); /* no place: it waits for a result, and does not spin */
        CLEANUP(batch_freep) Batch *rest = refuse_all(s, again, FATE_ACCEPTED, TUESDAY);
        assert_int_equal(rest->result.delivery_count, channel->in_flight * 4);
}

/* ---- hosts --------------------------------------------------------------------------------------------------------
 */

/* Of what goes to the host of all chats; mail is accepted. */
static Batch *host_answers(Scene *s, const Batch *from, FateKind fate, WallTime now)
{
        Batch *batch = batch_at(s, now, 1000);
        for (Delivery *d = from->result.deliveries; d; d = d->next) {
                bool is_mail = text_is(d->channel, "mail"), is_no = fate == FATE_TEMPORARY && !is_mail;
                result_add(s, batch, d,
                           (Fate){ .kind = is_mail ? FATE_ACCEPTED : fate,
                                   .code = is_no ? 0 : 200,
                                   .is_of_target = is_no,
                                   .is_of_host = is_no,
                                   .detail = "no connection" });
        }
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        return batch;
}

/* The turn in which something is sent again. */
static Batch *turn_with_deliveries(Scene *s, WallTime *at)
{
        for (int turns = 0; turns < 200; turns++) {
                Batch *batch = turn_at(s, *at);
                if (batch->result.delivery_count > 0)
                        return batch;
                assert_true(wall_before(*at, WALL_NEVER));
                *at = wall_later(batch->result.wake_at, *at);
                (void)batch_free(batch);
        }
        fail_msg("nothing is sent any more");
        return NULL;
}

static Batch *host_breaks(Scene *s)
{
        CLEANUP(batch_freep) Batch *first = batch_at(s, TUESDAY, 1000);
        for (int i = 0; i < 6; i++) {
                batch_answer_of(s, first, TUESDAY, "BR-S");
                batch_answer_of(s, first, TUESDAY, "DE-N");
                batch_answer_of(s, first, TUESDAY, "UKI");
        }
        engine_run(s->engine, first);
        assert_int_equal(deliveries_on(first, "slack-ana"), 6);
        assert_int_equal(deliveries_on(first, "slack-eva"), 6);
        assert_int_equal(deliveries_on(first, "mail"), 6);
        Batch *after = host_answers(s, first, FATE_TEMPORARY, TUESDAY);
        assert_int_equal(after->result.delivery_count, 0);
        return after;
}

static void a_host_that_does_not_answer_is_tried_by_one_send_for_all_its_channels_and_other_hosts_go_on(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *broken = host_breaks(s);
        WallTime at = broken->result.wake_at;
        for (int tries = 0; tries < 5; tries++) {
                CLEANUP(batch_freep) Batch *probe = turn_with_deliveries(s, &at);
                assert_int_equal(probe->result.delivery_count, 1); /* though two channels lead there, with six each */
                CLEANUP(batch_freep) Batch *meanwhile = batch_at(s, at, 1000);
                batch_answer_of(s, meanwhile, TUESDAY, "BR-S");
                batch_answer_of(s, meanwhile, TUESDAY, "DE-N");
                batch_answer_of(s, meanwhile, TUESDAY, "UKI");
                engine_run(s->engine, meanwhile);
                assert_int_equal(meanwhile->result.delivery_count, 1);
                assert_int_equal(deliveries_on(meanwhile, "mail"), 1);
                WallTime before = at;
                CLEANUP(batch_freep) Batch *no = host_answers(s, probe, FATE_TEMPORARY, at);
                assert_int_equal(no->result.delivery_count, 0);
                at = wall_later(no->result.wake_at, wall_add(at, SPAN_SECOND));
                assert_in_range(wall_since(at, before).us, SPAN_SECOND.us, SPAN_MINUTE.us);
                CLEANUP(batch_freep) Batch *mail = host_answers(s, meanwhile, FATE_ACCEPTED, at);
                assert_true(mail->result.delivery_count <= 1);
                if (mail->result.delivery_count == 1)
                        (void)batch_free(host_answers(s, mail, FATE_TEMPORARY, at));
        }
}

static void a_host_that_works_again_gets_what_waited_gently_over_all_its_channels_together(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *broken = host_breaks(s);
        WallTime at = broken->result.wake_at;
        CLEANUP(batch_freep) Batch *probe = turn_with_deliveries(s, &at);
        CLEANUP(batch_freep) Batch *works = host_answers(s, probe, FATE_ACCEPTED, at);
        assert_int_equal(works->result.delivery_count, 2);
        CLEANUP(batch_freep) Batch *more = host_answers(s, works, FATE_ACCEPTED, at);
        assert_int_equal(more->result.delivery_count, 4);
        CLEANUP(batch_freep) Batch *rest = host_answers(s, more, FATE_ACCEPTED, at);
        assert_int_equal(1 + works->result.delivery_count + more->result.delivery_count + rest->result.delivery_count,
                         12);
}

/* The table of channels has learnt of the try; its result waits for the next batch, behind one that has failed. */
static void a_try_whose_result_is_not_stored_yet_is_not_handed_out_again(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *first = batch_at(s, TUESDAY, 16);
        for (int i = 0; i < 8; i++)
                batch_answer(s, first, TUESDAY);
        engine_run(s->engine, first);
        CLEANUP(batch_freep) Batch *broken = batch_at(s, TUESDAY, 16);
        for (Delivery *d = first->result.deliveries; d; d = d->next)
                result_add(s, broken, d, (Fate){ .kind = FATE_TEMPORARY, .code = 503, .is_of_target = true });
        engine_run(s->engine, broken);
        WallTime at = broken->result.wake_at;
        CLEANUP(batch_freep) Batch *probe = turn_with_deliveries(s, &at);
        assert_int_equal(probe->result.delivery_count, 1);
        CLEANUP(batch_freep) Batch *gather = batch_at(s, at, 16);
        result_add(s, gather, probe->result.deliveries, (Fate){ .kind = FATE_PERMANENT, .code = 400 });
        CLEANUP(batch_freep) Batch *meanwhile = turn_at(s, at);
        for (const Delivery *d = meanwhile->result.deliveries; d; d = d->next)
                assert_int_not_equal(d->row, probe->result.deliveries->row);
}

static void a_place_that_was_taken_in_a_turn_that_failed_is_free_again(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *spoiled = batch_at(s, TUESDAY, 1000);
        batch_answer(s, spoiled, TUESDAY);
        batch_add(spoiled, INPUT_PLACE)->place.from.topic = TEXT("nowhere"); /* after it was handed out */
        engine_run(s->engine, spoiled);
        assert_true(spoiled->result.error < 0);
        CLEANUP(batch_freep) Batch *broken = host_breaks(s);
        WallTime at = broken->result.wake_at;
        CLEANUP(batch_freep) Batch *probe = turn_with_deliveries(s, &at);
        assert_int_equal(probe->result.delivery_count, 1);
}

/* ---- administrators --------------------------------------------------------------------------------------------- */

static void only_a_delivery_that_has_failed_is_tried_again_by_hand(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        assert_int_equal(outbox_retry(s->session, 99, TUESDAY), -ENOENT);
        assert_int_equal(outbox_retry(s->session, 1, TUESDAY), -EINVAL);
        CLEANUP(batch_freep) Batch *failed = answer_all(s, batch, FATE_PERMANENT, TUESDAY, 16);
        assert_int_equal(count_of(failed, MESSAGE_ALERT), 1); /* on the next channel */
        assert_int_equal(outbox_retry(s->session, 1, TUESDAY), 0);
        CLEANUP(batch_freep) Batch *again = batch_at(s, TUESDAY, 16);
        engine_run(s->engine, again);
        assert_int_equal(again->result.delivery_count, 1);
        assert_int_equal(again->result.deliveries->row, 1);
}

static void a_target_that_is_gone_comes_back_when_it_is_enabled(void **state)
{
        Scene *s = *state;
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        engine_run(s->engine, batch);
        CLEANUP(batch_freep) Batch *gone = answer_all(s, batch, FATE_GONE, TUESDAY, 16);
        assert_int_equal(gone->result.error, 0);
        CLEANUP(batch_freep) Batch *second = batch_at(s, TUESDAY, 16);
        batch_answer(s, second, TUESDAY);
        engine_run(s->engine, second);
        assert_true(text_is(second->result.deliveries->channel, "mail"));
        assert_int_equal(outbox_enable_channel(s->session, TEXT("slack-ana"), TEXT_NONE), 0);
        CLEANUP(batch_freep) Batch *third = batch_at(s, TUESDAY, 16);
        batch_answer(s, third, TUESDAY);
        engine_run(s->engine, third);
        assert_true(text_is(third->result.deliveries->channel, "slack-ana"));
}

/* Each time with other words, as some receivers do. */
static void operators_hear_of_a_channel_once_whatever_it_says(void **state)
{
        Scene *s = *state;
        size_t operator_messages = 0;
        for (int i = 0; i < 5; i++) {
                CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
                batch_answer(s, batch, TUESDAY);
                engine_run(s->engine, batch);
                CLEANUP(batch_freep) Batch *after = batch_at(s, TUESDAY, 16);
                Fate no = { .kind = FATE_PERMANENT };
                (void)snprintf(no.detail, sizeof(no.detail), "error %d", i);
                for (Delivery *d = batch->result.deliveries; d; d = d->next)
                        if (d->message == MESSAGE_ALERT)
                                result_add(s, after, d, no);
                engine_run(s->engine, after);
                operator_messages += count_of(batch, MESSAGE_OPERATOR) + count_of(after, MESSAGE_OPERATOR);
        }
        assert_int_equal(operator_messages, 1);
}

/* ---- policies --------------------------------------------------------------------------------------------------- */

static void the_archive_knows_a_version_that_is_in_no_file_any_more(void **state)
{
        Scene *s = *state;
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *without = NULL;
        Text message = TEXT_NONE;
        assert_int_equal(config_load(CONFIG, TUESDAY, report, &without), 0);
        Policy *changed = (Policy *)(uintptr_t)config_policy(without, TEXT("one-day"));
        changed->text = TEXT("policy = { name = \"one-day\"; version = 3; };");
        assert_int_equal(engine_reload(s->engine, without, TUESDAY, s->arena, &message), -EEXIST);
        assert_non_null(memmem(message.data, message.len, "one-day", 7));
        changed->version = 4;
        assert_int_equal(engine_reload(s->engine, without, TUESDAY, s->arena, &message), 0);
        const Policy *old = session_policy(s->session, TEXT("one-day"), 3);
        assert_non_null(old);
        assert_int_equal(old->version, 3);
        assert_int_equal(old->rung_count, 5);
        assert_ptr_equal(session_policy(s->session, TEXT("one-day"), 3), old); /* read once */
        assert_null(session_policy(s->session, TEXT("one-day"), 9));
}

/* Otherwise nobody's replies would be read until then: mails are taken one after the other. */
static void a_mail_that_comes_back_waits_for_none_that_has_not_left(void **state)
{
        Scene *s = *state;
        const Text ben = TEXT("ben"), words = TEXT("recorded");
        CLEANUP(batch_freep) Batch *first = batch_at(s, TUESDAY, 16);
        batch_answer(s, first, TUESDAY);
        engine_run(s->engine, first);
        assert_int_equal(outbox_reply(s->session, 1, ben, REPLIES_BY_MAIL, TEXT("1@example.com"), words, TUESDAY), 0);
        CLEANUP(batch_freep) Batch *second = batch_at(s, TUESDAY, 16);
        engine_run(s->engine, second);
        assert_int_equal(count_of(second, MESSAGE_ANSWER), 1);
        int64_t row = second->result.deliveries->row;
        assert_int_equal(outbox_bounce(s->session, &(Bounce){ 1, ben, BLAME_ADDRESS, TEXT("5.1.1") }, TUESDAY), -EAGAIN);
        CLEANUP(batch_freep) Batch *third UNUSED = answer_all(s, second, FATE_ACCEPTED, TUESDAY, 0);
        assert_int_equal(outbox_reply(s->session, 1, ben, REPLIES_BY_MAIL, TEXT("2@example.com"), words, TUESDAY), 0);
        assert_int_equal(outbox_bounce(s->session, &(Bounce){ 1, ben, BLAME_ADDRESS, TEXT("5.1.1") }, TUESDAY), 0);
        assert_int_equal(state_of(s, row), DELIVERY_FAILED);
}

/* ---- acts that are read from records ---------------------------------------------------------------------------- */

static DeadLetterRow act_record(int64_t offset, WallTime at)
{
        return (DeadLetterRow){ .place = { .topic = TEXT("acts"), .offset = offset, .record_time = at },
                                .value = TEXT("{}"),
                                .headers = TEXT("[]") };
}

static DeadLetterRow letter_only(Scene *s)
{
        DeadLetterRow *rows;
        assert_int_equal(store_dead_letters_all(session_store(s->session), 9, s->arena, &rows), 1);
        return rows[0];
}

/* Not possible now, or not readable at all. */
static void an_act_that_is_refused_is_set_aside_with_its_record(void **state)
{
        Scene *s = *state;
        DeadLetterRow done = act_record(0, TUESDAY), refused = act_record(1, TUESDAY);
        Act attempt = { .kind = EVENT_ATTEMPT,
                        .case_number = 1,
                        .by = TEXT("ana"),
                        .result = TEXT("voicemail"),
                        .told_at = TUESDAY,
                        .record = &done };
        Act reopen = {
                .kind = EVENT_REOPEN, .case_number = 1, .by = TEXT("ana"), .note = TEXT("x"), .record = &refused
        };
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, batch, TUESDAY);
        batch_add(batch, INPUT_ACT)->act = &attempt;
        batch_add(batch, INPUT_ACT)->act = &reopen;
        batch_spoil(batch);
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, -ESTALE); /* nothing of it has happened */
        batch->move_count = 0;
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        assert_true(attempt.is_done && !reopen.is_done);
        DeadLetterRow letter = letter_only(s);
        assert_int_equal(letter.place.offset, 1);
        assert_string_equal(letter.reason.data, "the case is already open");
}

static void an_act_that_was_refused_is_tried_again_from_its_dead_letter(void **state)
{
        Scene *s = *state;
        DeadLetterRow record = act_record(1, TUESDAY);
        Act claim = { .kind = EVENT_NOTE, .case_number = 1, .by = TEXT("ana"), .note = TEXT("x"), .record = &record };
        CLEANUP(batch_freep) Batch *early = batch_at(s, TUESDAY, 16);
        batch_add(early, INPUT_ACT)->act = &claim;
        engine_run(s->engine, early);
        record = letter_only(s);
        assert_string_equal(record.reason.data, "there is no such case");
        record.reason = TEXT_NONE;
        CLEANUP(batch_freep) Batch *late = batch_at(s, TUESDAY, 16);
        batch_answer(s, late, TUESDAY);
        batch_add(late, INPUT_ACT)->act = &claim;
        engine_run(s->engine, late);
        assert_true(claim.is_done);
        assert_int_equal(letter_only(s).state, DEAD_LETTER_REPLAYED);
}

/* Who waits for an answer does not wait for the store; what was read is tried again with its offset. */
static void what_is_read_from_a_record_stays_with_its_offset(void **state)
{
        Scene *s = *state;
        DeadLetterRow read = act_record(1, TUESDAY), again = read;
        Act acts[] = { { .record = &read }, { .record = &again }, { 0 } };
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        again.row = 7;
        for (size_t i = 0; i < COUNT_OF(acts); i++) {
                Input *input = batch_add(batch, INPUT_ACT);
                input->act = &acts[i];
                assert_true(input_is_of_log(input) == (i == 0));
        }
}

/* ---- beside another instance ------------------------------------------------------------------------------------ */

/* Both have one name. */
static int pair_begin(void **state)
{
        static Scene pair[2];
        Text message;
        (void)scene_begin(state);
        pair[0] = pair[1] = *(Scene *)*state;
        pair[1].offset = 1000;
        assert_int_equal(engine_new(session_store(pair->session), pair->arena, &pair[1].engine, &message), 0);
        pair[1].session = engine_session(pair[1].engine);
        assert_int_equal(engine_reload(pair[1].engine, pair->config, TUESDAY, pair->arena, &message), 0);
        for (int i = 0; i < 2; i++)
                engine_join(pair[i].engine, TEXT("twin"), i, span_times(SPAN_SECOND, 10));
        *state = pair;
        return 0;
}

static int pair_end(void **state)
{
        Scene *pair = *state;
        (void)session_steal_store(pair[1].session);
        (void)engine_free(pair[1].engine);
        return scene_end(state);
}

static Batch *batch_in_second(Scene *s, int second, int answers)
{
        Batch *batch = batch_at(s, wall_add(TUESDAY, span_times(SPAN_SECOND, second)), 16);
        batch->boot.us = batch->now.us;
        while (answers-- > 0)
                batch_answer(s, batch, TUESDAY);
        return batch;
}

static Batch *taken(Scene *s, Batch *batch)
{
        engine_run(s->engine, batch);
        assert_int_equal(batch->result.error, 0);
        return batch;
}

static void seconds_pass(Scene *s, int from, int until)
{
        for (int second = from; second < until; second++) {
                CLEANUP(batch_freep) Batch *batch = taken(s, batch_in_second(s, second, 0));
                assert_null(batch->result.deliveries);
        }
}

static void idle_instances_write_their_renewals_and_nothing_else_and_old_news_goes(void **state)
{
        Scene *pair = *state;
        NewsRow *news;
        InstanceRow *rows;
        for (int i = 0; i < 60 * 20; i++)
                seconds_pass(&pair[i % 2], i / 20, i / 20 + 1);
        int count = store_news(session_store(pair->session), 0, 1000, pair->arena, &news);
        assert_in_range(count, 2, 6);
        assert_in_range(news[count - 1].sequence, 60, 62);
        assert_int_equal(store_instances(session_store(pair->session), pair->arena, &rows), 2);
}

static void an_alert_does_not_overtake_one_that_another_instance_has_left_in_the_store(void **state)
{
        Scene *a = *state, *b = a + 1;
        CLEANUP(batch_freep) Batch *first UNUSED = taken(a, batch_in_second(a, 0, 1));
        CLEANUP(batch_freep) Batch *second = taken(b, batch_in_second(b, 0, 1));
        CLEANUP(batch_freep) Batch *third = taken(a, batch_in_second(a, 0, 1));
        assert_null(second->result.deliveries);
        assert_true(wall_before(second->now, second->result.wake_at));
        assert_int_equal(third->result.delivery_count, 2);
        assert_int_equal(third->result.deliveries->case_number, 2);
}

static void a_takeover_that_was_not_committed_has_taken_nothing(void **state)
{
        Scene *a = *state, *b = a + 1;
        CLEANUP(batch_freep) Batch *first UNUSED = taken(a, batch_in_second(a, 0, 1));
        seconds_pass(b, 0, 10);
        CLEANUP(batch_freep) Batch *spoilt = batch_in_second(b, 10, 0);
        batch_spoil(spoilt);
        engine_run(b->engine, spoilt);
        assert_int_equal(spoilt->result.error, -ESTALE);
        seconds_pass(b, 30, 32);
        CLEANUP(batch_freep) Batch *back = taken(a, batch_in_second(a, 32, 0));
        assert_false(back->result.recalls);
}

static void what_a_former_holder_knows_to_be_accepted_is_recalled_from_the_new_one(void **state)
{
        Scene *a = *state, *b = a + 1;
        CLEANUP(batch_freep) Batch *first = taken(a, batch_in_second(a, 0, 1));
        seconds_pass(b, 0, 10);
        CLEANUP(batch_freep) Batch *again = taken(b, batch_in_second(b, 10, 0));
        assert_true(mono_before(first->result.tenure.until, again->boot));
        assert_memory_equal(&again->result.deliveries->id, &first->result.deliveries->id, sizeof(CaseId));
        CLEANUP(batch_freep) Batch *late = batch_in_second(a, 11, 0);
        result_add(a, late, first->result.deliveries, (Fate){ .kind = FATE_ACCEPTED });
        assert_true(taken(a, late)->result.recalls && late->result.figures.has_rejoined);
        CLEANUP(batch_freep) Batch *heard = taken(b, batch_in_second(b, 11, 0));
        assert_true(heard->result.recalls);
        CLEANUP(batch_freep) Batch *returned = batch_in_second(b, 11, 0);
        result_add(b, returned, again->result.deliveries, (Fate){ .kind = FATE_UNTRIED });
        assert_null(taken(b, returned)->result.deliveries);
        seconds_pass(b, 11, 13);
}

static void a_turn_that_has_waited_long_for_the_store_takes_nobody_for_dead(void **state)
{
        Scene *a = *state, *b = a + 1;
        seconds_pass(a, 0, 1);
        seconds_pass(b, 0, 30);
        CLEANUP(batch_freep) Batch *sending UNUSED = taken(b, batch_in_second(b, 30, 1));
        CLEANUP(batch_freep) Batch *slow = taken(a, batch_in_second(a, 2, 0));
        assert_null(slow->result.figures.taken_over.data);
}

static void a_pause_that_a_receiver_asks_for_holds_for_all_and_its_other_channel_withdraws_everywhere(void **state)
{
        Scene *a = *state, *b = a + 1;
        CLEANUP(batch_freep) Batch *first = taken(a, batch_in_second(a, 0, 1));
        seconds_pass(b, 0, 1);
        CLEANUP(batch_freep) Batch *refused = batch_in_second(a, 0, 0);
        result_add(a, refused, first->result.deliveries,
                   (Fate){ FATE_TEMPORARY, 429, SPAN_MINUTE, .is_of_target = true });
        (void)taken(a, refused);
        CLEANUP(batch_freep) Batch *second = taken(b, batch_in_second(b, 1, 1));
        assert_null(second->result.deliveries);
        CLEANUP(batch_freep) Batch *again = taken(a, batch_in_second(a, 601, 0));
        CLEANUP(batch_freep) Batch *impatient = batch_in_second(a, 601, 0);
        impatient->deliveries_wanted = 0;
        result_add(a, impatient, again->result.deliveries, (Fate){ FATE_TEMPORARY, 500 });
        (void)taken(a, impatient);
        CLEANUP(batch_freep) Batch *mail = taken(b, batch_in_second(b, 601, 0));
        assert_true(text_is(mail->result.deliveries->channel, "mail"));
        CLEANUP(batch_freep) Batch *accepted = batch_in_second(b, 601, 0);
        result_add(b, accepted, mail->result.deliveries, (Fate){ .kind = FATE_ACCEPTED });
        (void)taken(b, accepted);
        CLEANUP(batch_freep) Batch *heard = taken(a, batch_in_second(a, 601, 0));
        assert_true(batch_withdraws(heard, again->result.deliveries));
        assert_false(batch_withdraws(heard, again->result.deliveries->next));
}

#define OF_TWO(name) cmocka_unit_test_setup_teardown(name, pair_begin, pair_end)
#define CLAIM(name) cmocka_unit_test_setup_teardown(name, scene_begin, scene_end)

int main(void)
{
        const struct CMUnitTest tests[] = {
                CLAIM(a_turn_that_failed_can_be_run_again),
                CLAIM(a_turn_that_fails_for_days_takes_no_more_memory),
                CLAIM(what_was_said_in_a_turn_that_failed_is_said_again),
                CLAIM(a_list_that_waits_for_its_lane_is_put_into_words_again_after_a_contact),
                CLAIM(a_list_is_tried_again_with_its_id_unless_it_has_grown),
                CLAIM(the_entries_of_a_long_list_hear_of_its_fate_over_several_turns),
                CLAIM(the_trace_of_a_record_goes_with_its_messages_also_when_the_turn_failed_first),
                CLAIM(what_waits_for_its_channel_is_withdrawn_when_the_customer_is_reached),
                CLAIM(what_waits_for_the_other_channel_is_withdrawn_when_one_was_faster),
                CLAIM(what_is_late_leaves_so_many_a_second_the_oldest_first_and_each_once),
                CLAIM(every_case_of_an_owner_who_has_left_is_handed_over_however_many_there_are),
                CLAIM(a_ladder_that_waits_for_an_alert_that_has_arrived_goes_on_after_a_reload),
                CLAIM(what_waits_and_was_forgotten_is_found_by_the_next_poll),
                CLAIM(a_full_outbox_does_not_spin),
                CLAIM(what_finds_no_room_comes_later_each_once),
                CLAIM(more_cases_than_one_turn_takes_are_taken_by_the_next),
                CLAIM(a_broken_channel_is_tried_by_one_send_at_a_time_and_the_rest_waits_in_the_store),
                CLAIM(a_receiver_that_asks_for_an_hour_is_not_tried_before_and_its_reader_does_not_wait_so_long),
                CLAIM(what_comes_back_from_a_slow_channel_waits_in_the_store_and_others_have_their_room),
                CLAIM(a_host_that_does_not_answer_is_tried_by_one_send_for_all_its_channels_and_other_hosts_go_on),
                CLAIM(a_host_that_works_again_gets_what_waited_gently_over_all_its_channels_together),
                CLAIM(a_try_whose_result_is_not_stored_yet_is_not_handed_out_again),
                CLAIM(a_place_that_was_taken_in_a_turn_that_failed_is_free_again),
                CLAIM(a_team_link_is_checked_against_its_case_without_a_leak),
                CLAIM(a_signed_in_owner_opens_a_case_without_a_leak),
                CLAIM(only_a_delivery_that_has_failed_is_tried_again_by_hand),
                CLAIM(a_target_that_is_gone_comes_back_when_it_is_enabled),
                CLAIM(operators_hear_of_a_channel_once_whatever_it_says),
                CLAIM(a_mail_that_comes_back_waits_for_none_that_has_not_left),
                CLAIM(an_act_that_is_refused_is_set_aside_with_its_record),
                CLAIM(an_act_that_was_refused_is_tried_again_from_its_dead_letter),
                CLAIM(what_is_read_from_a_record_stays_with_its_offset),
                CLAIM(the_archive_knows_a_version_that_is_in_no_file_any_more),
                OF_TWO(idle_instances_write_their_renewals_and_nothing_else_and_old_news_goes),
                OF_TWO(an_alert_does_not_overtake_one_that_another_instance_has_left_in_the_store),
                OF_TWO(a_takeover_that_was_not_committed_has_taken_nothing),
                OF_TWO(what_a_former_holder_knows_to_be_accepted_is_recalled_from_the_new_one),
                OF_TWO(a_turn_that_has_waited_long_for_the_store_takes_nobody_for_dead),
                OF_TWO(a_pause_that_a_receiver_asks_for_holds_for_all_and_its_other_channel_withdraws_everywhere),
        };
        return cmocka_run_group_tests_name("turn", tests, NULL, NULL);
}
