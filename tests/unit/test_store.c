#include "store/people.h"
#include "store_sample.h"

#include <errno.h>

#include "case/delivery_key.h"
#include "store/cases.h"
#include "store/counts.h"
#include "store/dead_letters.h"
#include "store/events.h"
#include "store/offsets.h"
#include "store/outbox.h"
#include "store/policies.h"
#include "store/promoters.h"
#include "store/responses.h"

/* ---- offsets ---------------------------------------------------------------------------------------------------- */

static void of_records_that_the_process_died_of_a_thousand_are_known_and_all_that_are_still_to_come(void **state UNUSED)
{
        enum {
                KNOWN_MAX = 1000
        };
        Place *rows;
        begin();
        assert_int_equal(store_offset_add(store, &START), 0);
        for (int64_t i = 0; i < KNOWN_MAX - 2; i++)
                assert_int_equal(store_attempt_add(store, START.topic, START.partition, START.next_offset - 1 - i), 0);
        for (int twice = 0; twice < 2; twice++)
                assert_int_equal(store_attempt_add(store, START.topic, START.partition, START.next_offset), 0);
        assert_int_equal(store_attempt_add(store, START.topic, START.partition, START.next_offset + 7), 0);
        assert_int_equal(store_attempts(store, arena, &rows), KNOWN_MAX);
        assert_int_equal(query("SELECT max(deaths) FROM kafka_attempt"), 2);
        assert_int_equal(store_attempt_add(store, START.topic, START.partition, START.next_offset + 8), 0);
        assert_int_equal(store_attempts(store, arena, &rows), 3);
        for (int i = 0; i < 3; i++)
                assert_true(rows[i].offset >= START.next_offset);
        store_rollback(store);
}

static void an_offset_moves_only_from_where_it_is(void **state UNUSED)
{
        OffsetRow to = START;
        to.next_offset = 42;
        begin();
        assert_int_equal(store_offset_add(store, &START), 0);
        assert_int_equal(store_offset_move(store, &to, 40), 0);
        assert_int_equal(store_offset_move(store, &to, 40), -ESTALE);
        assert_non_null(strstr(store_error(store), "survey-responses"));
        to.generation = 3;
        assert_int_equal(store_offset_move(store, &to, 42), -ESTALE);
        store_rollback(store);
}

static void an_offset_is_added_once(void **state UNUSED)
{
        begin();
        assert_int_equal(store_offset_add(store, &START), 0);
        assert_int_equal(store_offset_add(store, &START), -EEXIST);
        commit();
}

static void an_offset_comes_back_with_its_anchor(void **state UNUSED)
{
        OffsetRow to = START;
        to.next_offset = 43;
        to.anchor_offset = 42;
        to.anchor_time = NOON;
        to.anchor_hash = UINT64_C(0xfedcba9876543210);
        OffsetRow *rows;
        begin();
        assert_int_equal(store_offset_add(store, &START), 0);
        assert_int_equal(store_offset_move(store, &to, 40), 0);
        commit();
        assert_int_equal(store_offsets(store, arena, &rows), 1);
        assert_same_text(rows[0].topic, START.topic);
        assert_int_equal(rows[0].partition, 1);
        assert_int_equal(rows[0].next_offset, 43);
        assert_int_equal(rows[0].generation, 2);
        assert_int_equal(rows[0].anchor_offset, 42);
        assert_same_time(rows[0].anchor_time, NOON);
        assert_true(rows[0].anchor_hash == UINT64_C(0xfedcba9876543210));
}

/* ---- responses -------------------------------------------------------------------------------------------------- */

static void a_response_is_stored_once_by_id_and_once_by_place(void **state UNUSED)
{
        ResponseRow first = sample_response(1), same_id = sample_response(2), same_place = sample_response(3);
        same_id.id = first.id;
        same_place.place = first.place;
        begin();
        assert_true(response_is_new(&first));
        assert_false(response_is_new(&same_id));
        assert_false(response_is_new(&same_place));
        same_id.source = TEXT("touchpoint"); /* ids are unique within their source only */
        assert_true(response_is_new(&same_id));
        commit();
        assert_int_equal(query("SELECT count(*) FROM response"), 2);
}

static void a_response_comes_back_as_it_was(void **state UNUSED)
{
        ResponseRow row = sample_response(7), back;
        row.submitted_note = SUBMITTED_IN_FUTURE;
        row.traceparent = TEXT("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");
        begin();
        assert_true(response_is_new(&row));
        assert_int_equal(store_response_of_case(store, 7, arena, &back), 0);
        assert_int_equal(back.row, 7);
        assert_int_equal(back.case_number, 7);
        assert_same_text(back.source, row.source);
        assert_same_text(back.id, row.id);
        assert_same_text(back.place.topic, row.place.topic);
        assert_int_equal(back.place.partition, 0);
        assert_int_equal(back.place.offset, 7);
        assert_same_time(back.place.record_time, NOON);
        assert_same_time(back.submitted_at, NOON);
        assert_same_time(back.recorded_at, NOON);
        assert_int_equal(back.submitted_note, SUBMITTED_IN_FUTURE);
        assert_same_text(back.fields, row.fields);
        assert_same_text(back.trail, row.trail);
        assert_same_text(back.traceparent, row.traceparent);
        assert_int_equal(store_response_of_case(store, 8, arena, &back), -ENOENT);
        commit();
}

static void responses_of_a_case_come_newest_first(void **state UNUSED)
{
        ResponseRow newest, *rows;
        begin();
        for (int64_t i = 1; i <= 3; i++) {
                ResponseRow row = sample_response(i);
                row.case_number = i == 2 ? 9 : 5;
                assert_true(response_is_new(&row));
        }
        assert_int_equal(store_response_of_case(store, 5, arena, &newest), 0);
        assert_int_equal(newest.row, 3);
        assert_int_equal(store_response_of_case(store, 6, arena, &newest), -ENOENT);
        assert_int_equal(store_responses_of_case(store, 5, PAGE_ALL, arena, &rows), 2);
        assert_int_equal(rows[0].row, 3);
        assert_int_equal(rows[1].row, 1);
        assert_int_equal(store_responses_of_case(store, 5, (Page){ 1, 1 }, arena, &rows), 1);
        assert_int_equal(rows[0].row, 1);
        commit();
}

/* ---- cases ------------------------------------------------------------------------------------------------------ */

static FollowUp FOLLOW_UPS[] = {
        { 3, FOLLOW_UP_COMMITMENT, { "ana", 3 }, { "a \"part\"", 8 }, { 5 }, { INT64_C(1795535000000000) }, 2 },
        { 4, FOLLOW_UP_OUTCOME, { "ana", 3 }, { 0 }, { 5 }, { 0 }, 0 },
};

static Step STEPS[] = {
        { 1, 0, RECIPIENT_OWNER, MESSAGE_REMINDER, { "ana", 3 }, { INT64_C(1795535000000000) }, { 0 } },
        { 2,
          7,
          RECIPIENT_CHANNEL,
          MESSAGE_HELP_NEEDED,
          { "channel:room \"7\"", 16 },
          { INT64_C(1795539000000000) },
          { INT64_C(1795549000000000) } },
};

/* Everything another value than that of sample_case(). */
static Case full_case(int64_t number)
{
        Case c = sample_case(number);
        c.state = CASE_CLOSED;
        c.mode = MODE_TOO_OLD;
        c.severity = SEVERITY_CRITICAL;
        c.epoch = 2;
        c.sequence = 2;
        c.owner = TEXT("support");
        c.owner_is_group = true;
        c.submitted_at = noon_plus(1);
        c.window_ends_at = noon_plus(3);
        c.told_at = noon_plus(4);
        c.news_at = noon_plus(14);
        c.paused_until = noon_plus(5);
        c.attempts = 6;
        c.last_attempt_at = noon_plus(7);
        c.attempts_apart = 3;
        c.apart_until = noon_plus(8);
        c.last_attempt_result = TEXT("voicemail");
        c.last_attempt_channel = TEXT("phone");
        c.level = 8;
        c.responses = 9;
        c.first_contact_at = noon_plus(10);
        c.contacted_at = noon_plus(11);
        c.closed_at = noon_plus(12);
        c.outcome = TEXT("recovered");
        c.cause = TEXT("lat\xc3\xa9 'part'");
        c.steps = (StepList){ STEPS, COUNT_OF(STEPS) };
        c.follow_ups = (FollowUpList){ FOLLOW_UPS, COUNT_OF(FOLLOW_UPS) };
        c.ladder_at = noon_plus(14);
        c.is_held = true;
        c.due_at = noon_plus(13);
        return c;
}

static void a_case_comes_back_with_every_field(void **state UNUSED)
{
        Case c = full_case(12), back;
        begin();
        add(&c);
        back = load(12);
        assert_same_case(&back, &c);
        c = sample_case(13);
        c.source = c.customer = c.territory = TEXT_NONE; /* absent stays absent, and is not empty */
        c.rule = TEXT("");
        add(&c);
        back = load(13);
        assert_same_case(&back, &c);
        assert_int_equal(store_case_load(store, 14, arena, &back), -ENOENT);
        commit();
}

static void saving_a_case_writes_everything_that_may_change(void **state UNUSED)
{
        Case c = sample_case(12), changed = full_case(12), next = sample_case(12), back;
        begin();
        add(&c);
        assert_int_equal(store_case_save(store, &c, &changed), 0);
        back = load(12);
        assert_same_case(&back, &changed);
        next.sequence = 3;
        next.state = changed.state; /* what an index has stays as it is */
        next.mode = changed.mode;
        next.window_ends_at = changed.window_ends_at;
        assert_int_equal(store_case_save(store, &changed, &next), 0);
        back = load(12);
        assert_same_case(&back, &next);
        commit();
}

static void a_case_that_somebody_else_changed_is_not_overwritten(void **state UNUSED)
{
        Case c = sample_case(1), next = c, back;
        begin();
        add(&c);
        next.sequence = 2;
        next.state = CASE_CLOSED;
        c.sequence = 0;
        assert_int_equal(store_case_save(store, &c, &next), -ESTALE);
        c.sequence = 2;
        assert_int_equal(store_case_save(store, &c, &next), -ESTALE);
        c.number = next.number = 2;
        c.sequence = 1;
        assert_int_equal(store_case_save(store, &c, &next), -ESTALE);
        back = load(1);
        assert_int_equal(back.sequence, 1);
        assert_int_equal(counts_at(NOON).cases[CASE_OPEN], 1);
        store_rollback(store);
}

static void neither_a_case_number_nor_a_case_id_is_used_twice(void **state UNUSED)
{
        Case c = sample_case(1), same_id = sample_case(2);
        same_id.id = c.id;
        begin();
        add(&c);
        assert_int_equal(store_case_add(store, &same_id), -EEXIST);
        assert_int_equal(store_case_add(store, &c), -EEXIST);
        store_rollback(store);
}

static void a_case_needs_a_policy_that_is_kept(void **state UNUSED)
{
        Case c = sample_case(1);
        c.policy_version = 4;
        begin();
        assert_int_equal(store_case_add(store, &c), -ENOENT);
        store_rollback(store);
}

static void the_newest_case_of_a_customer_is_found_in_its_source_only(void **state UNUSED)
{
        Case found;
        begin();
        for (int64_t i = 1; i <= 4; i++) {
                Case c = sample_case(i);
                c.customer = i == 4 ? TEXT_NONE : TEXT("c-9");
                c.source = i == 3 ? TEXT("touchpoint") : TEXT("relationship");
                c.state = i == 2 ? CASE_CLOSED : CASE_OPEN; /* closed ones count: they open again */
                add(&c);
        }
        assert_int_equal(store_case_of_customer(store, TEXT("relationship"), TEXT("c-9"), arena, &found), 0);
        assert_int_equal(found.number, 2);
        assert_int_equal(store_case_of_customer(store, TEXT("touchpoint"), TEXT("c-9"), arena, &found), 0);
        assert_int_equal(found.number, 3);
        assert_int_equal(store_case_of_customer(store, TEXT("relationship"), TEXT("c-8"), arena, &found), -ENOENT);
        assert_int_equal(store_case_of_customer(store, TEXT("never seen"), TEXT("c-9"), arena, &found), -ENOENT);
        commit();
}

static void a_case_that_is_not_closed_is_found_behind_newer_ones(void **state UNUSED)
{
        static const CaseState states[] = { CASE_CONTACTED, CASE_OPEN, CASE_OPEN, CASE_CONTACTED, CASE_CLOSED };
        static const int64_t found_with[] = { 1, 2, 3, 3, 3 };
        Case found;
        begin();
        for (size_t i = 0; i < COUNT_OF(states); i++) {
                Case c = sample_case((int64_t)i + 1);
                c.customer = TEXT("c-9");
                c.state = states[i];
                add(&c);
                assert_int_equal(store_case_not_closed_of_customer(store, c.source, TEXT("c-9"), arena, &found), 0);
                assert_int_equal(found.number, found_with[i]);
        }
        Case closed = sample_case(9);
        closed.customer = TEXT("c-8");
        closed.state = CASE_CLOSED;
        add(&closed);
        assert_int_equal(store_case_not_closed_of_customer(store, closed.source, TEXT("c-8"), arena, &found), -ENOENT);
        commit();
}

static void due_cases_come_longest_overdue_first(void **state UNUSED)
{
        static const int64_t due[] = { 30, 10, 20, 40 };
        CasePlace *cases;
        int64_t all;
        WallTime next;
        assert_int_equal(store_next_due(store, WALL_NONE, &next), 0);
        assert_same_time(next, WALL_NEVER);
        begin();
        for (int64_t i = 0; i < 5; i++) {
                Case c = sample_case(i + 1);
                c.due_at = i < 4 ? noon_plus(due[i]) : WALL_NONE;
                add(&c);
        }
        assert_int_equal(store_cases_due(store, (CasePlace){ 0 }, noon_plus(30), 8, arena, &cases), 3);
        assert_int_equal(cases[0].number, 2);
        assert_int_equal(cases[1].number, 3);
        assert_int_equal(cases[2].number, 1);
        assert_int_equal(store_count_due(store, noon_plus(30), &all), 0);
        assert_int_equal(all, 3);
        assert_int_equal(store_cases_due(store, (CasePlace){ 0 }, noon_plus(30), 2, arena, &cases), 2);
        assert_int_equal(store_cases_due(store, cases[1], noon_plus(30), 8, arena, &cases), 1);
        assert_int_equal(cases[0].number, 1);
        commit();
        assert_int_equal(store_next_due(store, noon_plus(30), &next), 0);
        assert_same_time(next, noon_plus(40));
        assert_int_equal(store_next_due(store, WALL_NONE, &next), 0);
        assert_same_time(next, noon_plus(10));
}

static void assert_listed(CaseFilter filter, const char *expected)
{
        Case *cases;
        Text listed = TEXT("");
        int count = store_cases(store, &filter, arena, &cases);
        assert_true(count >= 0);
        for (int i = 0; i < count; i++)
                listed = arena_textf(arena, TEXT_F " %lld", TEXT_ARG(listed), (long long)cases[i].number);
        assert_same_text(listed, text_from(expected));
}

/* 1 open and overdue, 2 contacted, 3 closed, 4 open, 5 shadow and past its window. */
static void add_five_cases(void)
{
        static const CaseState states[] = { CASE_OPEN, CASE_CONTACTED, CASE_CLOSED, CASE_OPEN, CASE_OPEN };
        begin();
        for (int64_t i = 1; i <= 5; i++) {
                Case c = sample_case(i);
                c.state = states[i - 1];
                c.owner = i % 2 ? TEXT("ana") : TEXT("ben");
                c.territory = i < 3 ? TEXT("BR-S") : TEXT("BR-N");
                c.mode = i == 5 ? MODE_SHADOW : MODE_LIVE;
                c.customer = i < 4 ? TEXT("c-9") : TEXT_NONE;
                c.window_ends_at = i == 4 ? noon_plus(100) : noon_plus(-100);
                add(&c);
        }
        commit();
}

static void lists_of_cases_are_filtered_and_newest_first(void **state UNUSED)
{
        add_five_cases();
        assert_listed((CaseFilter){ 0 }, " 5 4 3 2 1");
        assert_listed((CaseFilter){ .limit = 2 }, " 5 4");
        assert_listed((CaseFilter){ .state = STATE_FILTER_OPEN }, " 5 4 2 1");
        assert_listed((CaseFilter){ .state = STATE_FILTER_OPEN, .limit = 3 }, " 5 4 2");
        assert_listed((CaseFilter){ .state = STATE_FILTER_OVERDUE, .now = NOON }, " 1");
        assert_listed((CaseFilter){ .state = STATE_FILTER_OVERDUE, .now = noon_plus(101), .limit = 2 }, " 4 1");
        assert_listed((CaseFilter){ .owner = TEXT("ben") }, " 4 2");
        assert_listed((CaseFilter){ .owner = TEXT("ben"), .limit = 1 }, " 4");
        assert_listed((CaseFilter){ .owner = TEXT("ana"), .state = STATE_FILTER_OPEN }, " 5 1");
        assert_listed((CaseFilter){ .territory = { TEXT("BR-S") }, .state = STATE_FILTER_OVERDUE, .now = NOON }, " 1");
        assert_listed((CaseFilter){ .customer = TEXT("c-9") }, " 3 2 1");
        assert_listed((CaseFilter){ .customer = TEXT("c-9"), .state = STATE_FILTER_OPEN }, " 2 1");
        assert_listed((CaseFilter){ .customer = TEXT("c-9"), .state = STATE_FILTER_OVERDUE, .now = NOON }, " 1");
        assert_listed((CaseFilter){ .customer = TEXT("c-9"), .owner = TEXT("ana") }, " 3 1");
        assert_listed((CaseFilter){ .owner = TEXT("nobody") }, "");
        assert_listed((CaseFilter){ .before = 4 }, " 3 2 1");
        assert_listed((CaseFilter){ .state = STATE_FILTER_OPEN, .before = 4, .limit = 1 }, " 2");
        assert_listed((CaseFilter){ .state = STATE_FILTER_OVERDUE, .now = noon_plus(100000), .before = 4 }, " 1");
        assert_listed((CaseFilter){ .customer = TEXT("c-9"), .before = 3 }, " 2 1");
}

/* Whatever the mode: what came too late to alert waits for somebody, a shadow does not. */
static void the_list_of_what_is_overdue_is_as_long_as_its_figure(void **state UNUSED)
{
        add_five_cases();
        begin();
        for (int64_t i = 6; i <= 12; i++) {
                Case c = sample_case(i);
                c.mode = i == 12 ? MODE_UNIT : (CaseMode)(i % MODE_UNIT);
                c.customer = TEXT("c-7");
                c.window_ends_at = noon_plus(-1);
                add(&c);
        }
        commit();
        assert_listed((CaseFilter){ .state = STATE_FILTER_OVERDUE, .now = NOON }, " 9 6 1");
        assert_listed((CaseFilter){ .state = STATE_FILTER_OVERDUE, .now = NOON, .customer = TEXT("c-7") }, " 9 6");
        assert_int_equal(counts_at(NOON).overdue, 3);
        assert_int_equal(counts_at(noon_plus(-50)).overdue, 1);
        assert_int_equal(counts_at(NOON).overdue, 3);
}

/* ---- events ----------------------------------------------------------------------------------------------------- */

static void events_come_back_newest_first_as_they_were(void **state UNUSED)
{
        CaseEvent event = sample_event();
        EventRow *rows;
        begin();
        assert_int_equal(store_event_add(store, &(EventRow){ 4, 2, event }), 0);
        event.key = TEXT_NONE;
        assert_int_equal(store_event_add(store, &(EventRow){ 4, 1, event }), 0);
        assert_int_equal(store_event_add(store, &(EventRow){ 5, 1, event }), 0);
        assert_int_equal(store_events(store, 4, (Page){ 1, 1 }, arena, &rows), 1);
        assert_int_equal(rows[0].sequence, 1);
        assert_int_equal(store_events(store, 4, PAGE_ALL, arena, &rows), 2);
        commit();
        assert_int_equal(rows[0].case_number, 4);
        assert_int_equal(rows[0].sequence, 2);
        assert_int_equal(rows[1].sequence, 1);
        assert_int_equal(rows[0].event.kind, EVENT_CONTACT);
        assert_same_time(rows[0].event.at, NOON);
        assert_same_time(rows[0].event.happened_at, noon_plus(-60));
        assert_same_text(rows[0].event.by, TEXT("ana"));
        assert_same_text(rows[1].event.key, TEXT_NONE);
        assert_same_text(rows[0].event.key, TEXT("key-1"));
        assert_same_text(rows[0].event.note, event.note);
}

static void a_key_is_known_in_every_case(void **state UNUSED)
{
        CaseEvent event = sample_event();
        EventRow found;
        begin();
        assert_int_equal(store_event_add(store, &(EventRow){ 4, 1, event }), 0);
        assert_int_equal(store_event_of_key(store, event.key, 4, arena, &found), 0);
        assert_int_equal(found.case_number, 4);
        assert_int_equal(found.event.kind, event.kind);
        assert_int_equal(store_event_of_key(store, event.key, 5, arena, &found), 0);
        assert_int_equal(found.case_number, 4);
        assert_int_equal(store_event_of_key(store, TEXT("key-2"), 4, arena, &found), -ENOENT);
        assert_int_equal(store_event_add(store, &(EventRow){ 5, 1, event }), 0); /* as older versions did */
        assert_int_equal(store_event_of_key(store, event.key, 5, arena, &found), 0);
        assert_int_equal(found.case_number, 5);
        commit();
}

static void an_event_has_its_sequence_alone(void **state UNUSED)
{
        CaseEvent event = sample_event();
        begin();
        assert_int_equal(store_event_add(store, &(EventRow){ 4, 1, event }), 0);
        event.key = TEXT_NONE;
        assert_int_equal(store_end(store, store_event_add(store, &(EventRow){ 4, 1, event })), -EEXIST);
}

/* ---- figures and transactions ----------------------------------------------------------------------------------- */

static void figures_follow_every_change(void **state UNUSED)
{
        add_five_cases();
        StoreCounts counts = counts_at(NOON);
        assert_int_equal(counts.cases[CASE_OPEN], 3);
        assert_int_equal(counts.cases[CASE_CONTACTED], 1);
        assert_int_equal(counts.cases[CASE_CLOSED], 1);
        assert_int_equal(counts.overdue, 1); /* not the shadow */
        assert_int_equal(counts_at(noon_plus(101)).overdue, 2);
        assert_int_equal(counts_at(noon_plus(-101)).overdue, 0); /* the clock was set back */
        assert_int_equal(counts_at(noon_plus(101)).overdue, 2);

        begin();
        Case before = load(1), c = before;
        c.sequence++;
        c.state = CASE_CONTACTED;
        assert_int_equal(store_case_save(store, &before, &c), 0);
        c = before = load(4);
        c.sequence++;
        c.window_ends_at = noon_plus(200);
        assert_int_equal(store_case_save(store, &before, &c), 0);
        commit();
        assert_int_equal(counts_at(noon_plus(101)).overdue, 0);
        assert_int_equal(counts_at(noon_plus(201)).overdue, 1);
        assert_int_equal(counts_at(noon_plus(201)).cases[CASE_CONTACTED], 2);
}

static void a_rollback_takes_back_rows_figures_and_names(void **state UNUSED)
{
        Policy policy = ONE_DAY;
        policy.version = 9;
        Case c = sample_case(1), back;
        c.policy_version = 9;
        c.source = TEXT("rolled back");
        Delivery row = sample_delivery(1, 1);
        begin();
        assert_int_equal(store_policy_keep(store, &policy, NOON), 0);
        add(&c);
        deliver(&row);
        assert_int_equal(counts_at(NOON).cases[CASE_OPEN], 1);
        store_rollback(store);
        assert_int_equal(counts_at(NOON).cases[CASE_OPEN], 0);
        assert_int_equal(counts_at(NOON).deliveries_pending, 0);
        begin();
        assert_int_equal(store_case_load(store, 1, arena, &back), -ENOENT);
        assert_int_equal(store_case_add(store, &c), -ENOENT); /* the policy is gone as well */
        c.policy_version = ONE_DAY.version;
        add(&c);
        back = load(1);
        assert_same_case(&back, &c);
        commit();
}

static void the_store_hands_out_the_numbers_of_rows(void **state UNUSED)
{
        ResponseRow response = sample_response(0);
        DeadLetterRow letter = sample_letter(0);
        Delivery row = sample_delivery(14, 12), next = sample_delivery(0, 12), apart = sample_delivery(0, 0), back;
        int64_t number;
        begin();
        assert_int_equal(store_case_next(store, &number), 0);
        assert_int_equal(number, 1);
        Case c = sample_case(12);
        add(&c);
        assert_int_equal(store_case_next(store, &number), 0);
        assert_int_equal(number, 13);
        assert_true(response_is_new(&response) && letter_is_new(&letter));
        assert_true(response.row == 1 && letter.row == 1);
        deliver(&row);
        next.occurrence = 1;
        apart.occurrence = OCCURRENCE_OWN;
        deliver(&next);
        deliver(&apart);
        assert_int_equal(next.row, 15);
        assert_int_equal(store_delivery_load(store, apart.row, arena, &back), 0);
        assert_true(back.row == 16 && back.occurrence == 16);
        assert_int_equal(store_delivery_last(store, &number), 0);
        assert_int_equal(number, 16);
        /* the number of another row is no message that was told before */
        row.channel = TEXT("email-ana");
        assert_int_equal(store_delivery_add(store, &row), -EEXIST);
        store_rollback(store);
}

static void what_cannot_have_been_written_is_refused_when_it_is_read(void **state UNUSED)
{
        static const char *const damages[] = {
                "UPDATE cases SET state = 7",
                "UPDATE cases SET policy = 99",
                "UPDATE cases SET id = " EITHER("x'00'", "'0'"),
                "UPDATE cases SET sequence = 1099511627776",
                "UPDATE cases SET steps = '['",
                "UPDATE cases SET steps = '[[1]]'",
        };
        for (size_t i = 0; i < COUNT_OF(damages); i++) {
                Case c = sample_case(1), back;
                begin();
                add(&c);
                assert_int_equal(sql_run(store, damages[i]), 0);
                assert_int_equal(store_case_load(store, 1, arena, &back), -EUCLEAN);
                assert_string_equal(store_error(store), "case 1 cannot be read back");
                store_rollback(store);
        }
}

/* Bytes of every kind, which do not compress. */
static Text noise(size_t len)
{
        char *bytes = arena_alloc(arena, len);
        for (size_t i = 0; i < len; i++)
                bytes[i] = (char)(text_hash((Text){ bytes, i }) >> 24);
        return (Text){ bytes, len };
}

static void any_bytes_are_a_text_and_tell_one_customer_from_another(void **state UNUSED)
{
        const Text texts[] = { TEXT("a"),           TEXT("a\0"), TEXT("a\xff"), TEXT("a\xc3"), TEXT("a\xed\xa0\x80"),
                               TEXT("a\U0010fe00"), TEXT(""),    noise(9000),   noise(9001) };
        begin();
        for (size_t i = 0; i < COUNT_OF(texts); i++) {
                Case c = sample_case((int64_t)i + 1);
                EventRow act = { c.number, 1, sample_event() };
                PromoterRow promoter = { .customer = texts[i], .answer = sample_response(c.number) };
                c.customer = act.event.key = texts[i];
                add(&c);
                assert_int_equal(store_event_add(store, &act), 0);
                assert_int_equal(store_promoter_add(store, &promoter, WALL_NONE), 1);
        }
        commit();
        for (size_t i = 0; i < COUNT_OF(texts); i++) {
                Case c;
                EventRow act;
                assert_int_equal(store_case_of_customer(store, TEXT("relationship"), texts[i], arena, &c), 0);
                assert_int_equal(c.number, i + 1);
                assert_same_text(c.customer, texts[i]);
                assert_int_equal(store_event_of_key(store, texts[i], 0, arena, &act), 0);
                assert_int_equal(act.case_number, i + 1);
        }
}

/* ---- events for others ------------------------------------------------------------------------------------------ */

static void publish(int64_t case_number, int32_t sequence)
{
        EventOut out = { .case_number = case_number, .sequence = sequence, .type = TEXT("case.updated") };
        assert_int_equal(store_event_out_add(store, &out), 0);
}

static void events_to_be_published_are_numbered_once_and_those_of_a_case_stand_together(void **state UNUSED)
{
        EventOut *rows;
        begin();
        publish(4, 1);
        commit();
        begin();
        publish(9, 9);
        store_rollback(store); /* its number is not given again: who reads may know it */
        begin();
        publish(5, 1);
        publish(4, 2);
        assert_int_equal(store_events_out(store, 0, 10, arena, &rows), 3);
        const int64_t expected[][3] = { { 1, 4, 1 }, { 4, 4, 2 }, { 3, 5, 1 } };
        for (size_t i = 0; i < COUNT_OF(expected); i++) {
                assert_int_equal(rows[i].row, expected[i][0]);
                assert_int_equal(rows[i].case_number, expected[i][1]);
                assert_int_equal(rows[i].sequence, expected[i][2]);
        }
        assert_int_equal(store_events_out(store, 1, 1, arena, &rows), 1);
        assert_int_equal(rows[0].row, 3);
        store->db->sequence = 0; /* as after a start */
        assert_int_equal(store_events_out_trim(store, 4), 0);
        commit();
        begin();
        publish(5, 2);
        commit();
        assert_int_equal(store_events_out(store, 4, 10, arena, &rows), 1);
        assert_int_equal(rows[0].row, 5);
        assert_int_equal(counts_at(NOON).events_out, 1);
}

/* ---- plans ------------------------------------------------------------------------------------------------------ */

/* Three ways are right: to look up rows, to take the first entry of an index in its own order, and to go through what the
 * statement has made itself: a row for each channel. */
static bool step_walks(const char *sql, const char *step)
{
        bool takes_first = strstr(sql, " LIMIT 1") && !strstr(sql, " LIMIT 10") && strstr(step, " USING ");
        return strncmp(step, "SCAN ", 5) == 0 && strcmp(step, "SCAN CONSTANT ROW") != 0 &&
               strcmp(step, "SCAN pending") != 0 && !takes_first;
}

static void assert_no_walk(const Statement *id)
{
        assert_int_equal(sqlite_compile(store->db, id), 0);
        const char *sql = sqlite3_sql(store->db->sqlite->statements[id->index]);
        bool scans = false, sorts = false;
        sqlite3_stmt *s;
        Text explain = arena_textf(arena, "EXPLAIN QUERY PLAN %s", sql);
        assert_int_equal(sqlite3_prepare_v2(store->db->sqlite->handle, explain.data, -1, &s, NULL), SQLITE_OK);
        while (sqlite3_step(s) == SQLITE_ROW) {
                const char *step = (const char *)sqlite3_column_text(s, 3);
                if (step_walks(sql, step))
                        fail_msg("%s: %s", sql, step);
                scans |= strncmp(step, "SCAN ", 5) == 0;
                sorts |= strncmp(step, "USE TEMP B-TREE", 15) == 0;
        }
        (void)sqlite3_finalize(s);
        if (scans && sorts)
                fail_msg("%s: sorts all it finds", sql);
}

static void an_owner_finds_the_most_urgent_of_their_cases_also_after_a_hand_over(void **state UNUSED)
{
        Case *cases;
        add_five_cases();
        begin();
        for (int number = 1; number <= 3; number++) {
                Case before = load(number), open = before;
                open.state = CASE_OPEN;
                open.mode = MODE_LIVE;
                open.window_ends_at = noon_plus(number == 2 ? 1 : 5);
                assert_int_equal(store_case_save(store, &before, &open), 0);
                Case given = open;
                given.owner = TEXT("zoe");
                assert_int_equal(store_case_save(store, &open, &given), 0);
        }
        commit();
        assert_int_equal(store_cases_of_owner(store, TEXT("zoe"), 1, arena, &cases), 1);
        assert_int_equal(cases[0].number, 2);
}

static int steps_count(void *steps)
{
        ++*(int *)steps;
        return 0;
}

static void finding_owners_and_their_loads_does_not_read_the_cases_of_others(void **state UNUSED)
{
        Text next;
        int64_t load_of_zoe;
        int steps = 0;
        begin();
        for (int64_t i = 1; i <= 1000; i++) {
                Case c = sample_case(i);
                c.owner = i == 999 ? TEXT("ben") : i == 1000 ? TEXT("zoe") : TEXT("ana");
                c.state = i == 999 ? CASE_CONTACTED : CASE_OPEN;
                add(&c);
        }
        commit();
        sqlite3_progress_handler(store->db->sqlite->handle, 1, steps_count, &steps);
        assert_int_equal(store_owner_after(store, TEXT(""), arena, &next), 0);
        assert_same_text(next, TEXT("ana"));
        assert_int_equal(store_owner_after(store, next, arena, &next), 0);
        assert_same_text(next, TEXT("ben"));
        assert_int_equal(store_owner_after(store, TEXT("zoe"), arena, &next), -ENOENT);
        assert_int_equal(store_owner_load(store, TEXT("zoe"), 10, &load_of_zoe), 0);
        sqlite3_progress_handler(store->db->sqlite->handle, 0, NULL, NULL);
        assert_int_equal(load_of_zoe, 1);
        assert_in_range(steps, 1, 500);
}

static void no_statement_of_a_turn_walks_through_a_table(void **state UNUSED)
{
        for (size_t i = 0; i < statement_count; i++)
                if (statements[i]->plan == PLAN_KEYED)
                        assert_no_walk(statements[i]);
}

static void every_statement_is_reset_before_a_function_returns(void **state UNUSED)
{
        Case found, *cases;
        add_five_cases();
        assert_int_equal(store_cases(store, &(CaseFilter){ 0 }, arena, &cases), 5);
        begin();
        (void)load(1);
        assert_int_equal(store_case_load(store, 99, arena, &found), -ENOENT);
        commit();
        (void)counts_at(NOON);
        for (size_t i = 0; i < statement_count; i++)
                assert_false(sqlite3_stmt_busy(store->db->sqlite->statements[i]));
}

static int sampled_count(const void *row, void *count)
{
        assert_true(response_is_sampled(((const ResponseFields *)row)->number, 7));
        return ++*(int *)count;
}

static void the_database_and_the_program_draw_the_same_sample(void **state UNUSED)
{
        int expected = 0, found = 0;
        begin();
        for (int64_t i = 1; i <= 210; i++) {
                ResponseRow row = sample_response(i * i * i * i * i);
                assert_true(store_response_add(store, &row) >= 0);
                expected += response_is_sampled(row.row, 7);
        }
        commit();
        assert_int_equal(store_scan_sample(store, 7, WALL_NONE, sampled_count, &found), 0);
        assert_in_range(expected, 20, 40);
        assert_int_equal(found, expected);
}

static void a_short_and_a_long_list_of_numbers_select_the_same_cases(void **state UNUSED)
{
        begin();
        for (int64_t number = 1; number <= 3; number++) {
                const Case c = sample_case(number);
                assert_int_equal(store_case_add(store, &c), 0);
        }
        commit();
        for (int padding = 0; padding <= 100000; padding += 100000) {
                const CaseFilter filter = { .numbers = arena_textf(arena, "[3,1,3,9%*s]", padding, ""),
                                            .visible.owners = arena_textf(arena, "[\"ana\"%300s]", "") };
                int64_t *numbers;
                assert_int_equal(store_case_numbers(store, &filter, arena, &numbers), 2);
                assert_true(numbers[0] == 3 && numbers[1] == 1);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                IN_MEMORY(an_offset_moves_only_from_where_it_is),
                IN_MEMORY(of_records_that_the_process_died_of_a_thousand_are_known_and_all_that_are_still_to_come),
                IN_MEMORY(an_owner_finds_the_most_urgent_of_their_cases_also_after_a_hand_over),
                IN_MEMORY(an_offset_is_added_once),
                IN_MEMORY(an_offset_comes_back_with_its_anchor),
                IN_MEMORY(a_response_is_stored_once_by_id_and_once_by_place),
                IN_MEMORY(a_response_comes_back_as_it_was),
                IN_MEMORY(responses_of_a_case_come_newest_first),
                IN_MEMORY(a_case_comes_back_with_every_field),
                IN_MEMORY(saving_a_case_writes_everything_that_may_change),
                IN_MEMORY(a_case_that_somebody_else_changed_is_not_overwritten),
                IN_MEMORY(neither_a_case_number_nor_a_case_id_is_used_twice),
                IN_MEMORY(a_case_needs_a_policy_that_is_kept),
                IN_MEMORY(the_newest_case_of_a_customer_is_found_in_its_source_only),
                IN_MEMORY(a_case_that_is_not_closed_is_found_behind_newer_ones),
                IN_MEMORY(due_cases_come_longest_overdue_first),
                IN_MEMORY(lists_of_cases_are_filtered_and_newest_first),
                IN_MEMORY(a_short_and_a_long_list_of_numbers_select_the_same_cases),
                IN_MEMORY(the_database_and_the_program_draw_the_same_sample),
                IN_MEMORY(the_list_of_what_is_overdue_is_as_long_as_its_figure),
                IN_MEMORY(events_come_back_newest_first_as_they_were),
                IN_MEMORY(any_bytes_are_a_text_and_tell_one_customer_from_another),
                IN_MEMORY(a_key_is_known_in_every_case),
                IN_MEMORY(an_event_has_its_sequence_alone),
                IN_MEMORY(figures_follow_every_change),
                IN_MEMORY(a_rollback_takes_back_rows_figures_and_names),
                IN_MEMORY(the_store_hands_out_the_numbers_of_rows),
                IN_MEMORY(what_cannot_have_been_written_is_refused_when_it_is_read),
                IN_MEMORY(events_to_be_published_are_numbered_once_and_those_of_a_case_stand_together),
        };
        const struct CMUnitTest of_sqlite[] = {
                IN_MEMORY(finding_owners_and_their_loads_does_not_read_the_cases_of_others),
                IN_MEMORY(no_statement_of_a_turn_walks_through_a_table),
                IN_MEMORY(every_statement_is_reset_before_a_function_returns),
        };
        int failed = cmocka_run_group_tests(tests, NULL, NULL);
        return postgres_conninfo() ? failed : failed + cmocka_run_group_tests(of_sqlite, NULL, NULL);
}
