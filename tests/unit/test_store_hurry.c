#include "store_sample.h"

#include <errno.h>

#include "../../daemon/store/table.h"

/* A store in a hurry knows its cases, responses and deliveries by heart. Whatever is done to them, it answers as an ordinary one does. */

enum {
        STEPS = 8000,
        CUSTOMERS = 1000
};

static uint64_t chance = 1;

static int64_t below(int64_t end)
{
        chance = chance * 6364136223846793005 + 1442695040888963407;
        return (int64_t)(chance >> 33) % end;
}

static Text some_source(void)
{
        return below(4) == 0 ? TEXT("repairs") : TEXT("relationship");
}

static Text some_customer(void)
{
        return arena_textf(arena, "c-%lld", (long long)below(CUSTOMERS));
}

static Real some_real(void)
{
        return below(3) == 0 ? (Real){ 0 } : (Real){ (double)below(100), true };
}

static Text some_word(void)
{
        return below(3) == 0 ? TEXT_NONE : below(9) == 0 ? TEXT("") : some_customer();
}

/* Some have the id of another, some its place. */
static void one_answer(Store *both[static 2], int64_t number)
{
        ResponseRow row[2] = { sample_response(below(9) == 0 ? 1 + below(number) : number) }, found;
        row->row = 0;
        row->case_number = 1 + below(number) / 2;
        row->is_withdrawn = below(9) == 0;
        row->settles_at = below(9) == 0 ? noon_plus(below(99)) : WALL_NONE;
        row->place.offset = below(9) == 0 ? 1 + below(number) : number;
        row[1] = row[0];
        const int added = store_response_add(both[0], &row[0]);
        assert_int_equal(store_response_add(both[1], &row[1]), added);
        const Text id = sample_response(1 + below(number)).id;
        const int64_t what = below(9);
        Text told[2] = { 0 };
        for (int i = 0; i < 2; i++) {
                if ((what == 0 ? store_response_waiting(both[i], arena, &found)
                               : store_response_find(both[i], row->source, id, arena, &found)) < 0)
                        continue;
                told[i] = arena_textf(arena, TEXT_F TEXT_F " %lld", TEXT_ARG(found.id), TEXT_ARG(found.fields),
                                      (long long)found.case_number);
                assert_int_equal(what < 2 ? store_response_remove(both[i], found.row) : 0, 0);
        }
        assert_same_text(told[1], told[0]);
        for (int i = 0; i < 2 && number == STEPS - 1000; i++)
                assert_int_equal(store_responses_shift(both[i], SPAN_HOUR), 0);
}

static void one_add(Store *both[static 2], int64_t number)
{
        Case c = sample_case(number);
        c.source = some_source();
        c.customer = below(20) == 0 ? TEXT_NONE : some_customer();
        c.due_at = noon_plus(below(5000));
        c.is_drill = below(50) == 0;
        c.measure = (Measure){ (CaseMode)below(MODE_MAX), false,
                               noon_plus(below(9)),       noon_plus(below(9)),
                               .department = some_word(), .value = some_real(),
                               .score = some_real(),      .our_delay = { below(9) } };
        for (int i = 0; i < 2; i++)
                assert_int_equal(store_case_add(both[i], &c), 0);
}

static void one_change(Store *both[static 2], int64_t number)
{
        Case before[2];
        for (int i = 0; i < 2; i++)
                assert_int_equal(store_case_load(both[i], number, arena, &before[i]), 0);
        assert_int_equal(before[1].sequence, before[0].sequence);
        assert_same_time(before[1].due_at, before[0].due_at);
        assert_same_text(before[1].customer, before[0].customer);
        Case c = before[0];
        c.sequence++;
        c.state = (CaseState)(CASE_OPEN + below(3));
        c.due_at = c.state == CASE_OPEN ? noon_plus(below(5000)) : WALL_NONE;
        c.mode = (CaseMode)below(MODE_MAX);
        c.first_contact_at = below(2) == 0 ? WALL_NONE : noon_plus(below(9));
        c.contacted_at = below(2) == 0 ? WALL_NONE : noon_plus(below(9));
        c.closed_at = noon_plus(below(9));
        c.outcome = below(2) == 0 ? TEXT_NONE : text_from(outcome_text((Outcome)below(OUTCOME_MAX)));
        c.cause = some_word();
        c.measure.rep = some_word();
        c.measure.unit = some_word();
        c.measure.amount = some_real();
        c.measure.worked = some_real();
        if (below(500) == 0) {
                c.forgotten_at = NOON;
                c.customer = TEXT_NONE;
        }
        for (int i = 0; i < 2; i++) {
                assert_int_equal(store_case_save(both[i], &before[i], &c), 0);
                assert_int_equal(store_case_save(both[i], &before[i], &c), -ESTALE);
        }
}

static Text some_channel(void)
{
        return below(2) == 0 ? TEXT("mail") : TEXT("chat");
}

/* Of the last few. */
static int64_t some_list(int64_t step)
{
        return 1 + step / 40 + below(3);
}

/* Some have a key that is taken, some are lists. */
static void one_tell(Store *both[static 2], int64_t number, int64_t step)
{
        const bool is_list = below(9) == 0;
        Delivery d[2] = { sample_delivery(0, is_list ? 0 : number) };
        d->epoch = 1 + (int32_t)below(2);
        d->rung = -(int32_t)below(2);
        d->occurrence = is_list ? (int32_t)some_list(step) : below(9) == 0 ? OCCURRENCE_OWN : 0;
        d->recipient = below(4) == 0 ? TEXT("ben") : TEXT("ana");
        d->channel = some_channel();
        d->message = (Message)(below(2) * below(MESSAGE_MAX));
        d->why = (RecipientKind)below(2);
        d->due_at = d->next_at = noon_plus(below(5000));
        d->note = some_customer();
        d[1] = d[0];
        const int added = store_delivery_add(both[0], &d[0]);
        assert_int_equal(store_delivery_add(both[1], &d[1]), added);
        assert_true(added == 0 || (added == 1 && d[0].row == d[1].row));
}

static void one_try(Store *both[static 2], int64_t step, bool reads_rows)
{
        Delivery d;
        int64_t last;
        assert_int_equal(store_delivery_last(both[0], &last), 0);
        assert_int_equal(
                store_delivery_load(both[0], last - below(below(2) == 0 ? last : MIN_OF(last, INT64_C(3))), arena, &d),
                0);
        if (d.state != DELIVERY_PENDING && !reads_rows)
                return;
        const int64_t what = below(8);
        if (what < 4) {
                d.state = DELIVERY_PENDING;
                d.list = what < 3 ? some_list(step) : 0;
                d.next_at = d.list > 0 ? WALL_NONE : noon_plus(below(5000));
                d.rank = below(5);
        } else {
                delivery_end(&d, below(3) > 0 ? DELIVERY_ACCEPTED : DELIVERY_FAILED, noon_plus(below(100)));
        }
        d.note = d.detail = some_customer(); /* the note stays as it was */
        for (int i = 0; i < 2; i++)
                assert_int_equal(what == 7   ? store_delivery_drop(both[i], d.row, NOON)
                                 : what == 6 ? store_delivery_drop_others(both[i], &d, NOON)
                                             : store_delivery_save(both[i], &d),
                                 0);
}

static void one_promote(Store *both[static 2], int64_t step)
{
        PromoterRow row = { sample_response(step + 1), some_customer() }, found;
        row.answer.submitted_at = noon_plus(step);
        for (int i = 0; i < 2 && step % 1000 == 0; i++)
                assert_int_equal(statement_run(both[i], STATEMENT_AGE_PROMOTERS, NULL,
                                               VALUES(V_TEXT(row.answer.source), V_TIME(noon_plus(step - 200)),
                                                      V_INTEGER(1000))),
                                 0);
        const int added = store_promoter_add(both[0], &row, noon_plus(step - 500));
        assert_int_equal(store_promoter_add(both[1], &row, noon_plus(step - 500)), added);
        for (int i = 0; i < 2; i++) {
                assert_int_equal(store_promoter_load(both[i], step + 1, arena, &found), added ? 0 : -ENOENT);
                assert_true(!added || (text_equal(found.customer, row.customer) &&
                                       text_equal(found.answer.fields, row.answer.fields)));
        }
}

static void one_pass(Store *both[static 2])
{
        const GateRow gate = { .recipient = some_source(),
                               .channel = some_channel(),
                               .kind = (ListKind)below(2),
                               .passed_at = noon_plus(below(99)),
                               .list = below(99) };
        for (int i = 0; i < 2; i++)
                assert_int_equal(store_gate_save(both[i], &gate), 0);
}

/* ---- what they say ---------------------------------------------------------------------------------------------- */

typedef struct Telling {
        Store *store;
        Buffer b;
        Delivery *rows;
        int64_t *numbers;
        Case *cases;
} Telling;

static void number_tell(Telling *t, int64_t number)
{
        buffer_put_integer(&t->b, number);
        buffer_put_char(&t->b, ' ');
}

static void rows_tell(Telling *t, int count)
{
        number_tell(t, count);
        for (int i = 0; i < count; i++) {
                JsonWriter w = json_writer(&t->b);
                row_write(t->store->tables[STATEMENT_DELIVERY_ADD], &t->rows[i], true, &w);
        }
}

static void numbers_tell(Telling *t, int count)
{
        for (int i = 0; i < count; i++)
                number_tell(t, t->numbers[i]);
}

static void cases_tell(Telling *t, int count)
{
        for (int i = 0; i < count; i++)
                number_tell(t, t->cases[i].number * 100 + t->cases[i].sequence);
}

/* Two statements say no order. */
static void outbox_tell(Telling *t, int64_t number, int64_t step)
{
        Store *s = t->store;
        const DeliveryFilter filter = { .case_number = number,
                                        .only_failed = below(4) == 0,
                                        .limit = (size_t)below(4) };
        const Page page = { (size_t)below(3), (size_t)below(5) };
        const Text channel = some_channel();
        const WallTime now = noon_plus(below(60));
        const int64_t list = some_list(step);
        GateRow gate = { .recipient = some_source(), .channel = channel, .kind = (ListKind)below(3) };
        ListCounts counts;
        AlertState alert;
        WallTime told_at, next;
        int64_t sum = 0;
        rows_tell(t, store_deliveries(s, &filter, arena, &t->rows));
        rows_tell(t, store_list(s, list, arena, &t->rows));
        rows_tell(t, store_entries(s, list, below(2) == 0, page, arena, &t->rows));
        rows_tell(t, store_sweep_entries(s, &(SweepRow){ list, (DeliveryState)(2 * below(2)), below(step + 1) }, 3,
                                         arena, &t->rows));
        numbers_tell(t, store_list_cases(s, list, arena, &t->numbers));
        numbers_tell(t, store_deliveries_due(s, channel, now, (Page){ page.skip, page.limit + 1 }, arena, &t->numbers));
        for (int i = 0, count = store_deliveries_pending(s, number, arena, &t->numbers); i < count; i++)
                sum += t->numbers[i];
        for (int i = 0, count = store_entries_of_case(s, number, 0, arena, &t->rows); i < count; i++)
                sum += t->rows[i].row << 32;
        assert_int_equal(store_alert_state(s, number, 1, &alert, &told_at), 0);
        assert_int_equal(store_delivery_next(s, channel, noon_plus(4950 + below(60)), &next), 0);
        assert_int_equal(store_list_counts(s, list, &counts), 0);
        assert_int_equal(store_gate_load(s, arena, &gate), 0);
        t->numbers = (int64_t[]){ sum,
                                  alert,
                                  told_at.us,
                                  next.us,
                                  counts.entries,
                                  counts.pending,
                                  counts.since.us,
                                  gate.passed_at.us,
                                  gate.list };
        numbers_tell(t, 9);
}

/* The same luck asks both. */
static Text all_told(Store *s, int64_t number, int64_t step, bool reads_rows)
{
        Telling t = { s, buffer_in(arena), .cases = arena_new_of(arena, Case) };
        const Text source = some_source(), customer = some_customer();
        const WallTime now = noon_plus(below(20));
        const CaseFilter filter = { .customer = customer,
                                    .before = below(2) * number,
                                    .limit = (size_t)below(4),
                                    .only_open = reads_rows && below(2) == 0 };
        ResponseRow response;
        CasePlace *due;
        WallTime next;
        int64_t count = 0;
        cases_tell(&t, store_case_of_customer(s, source, customer, arena, t.cases) >= 0);
        cases_tell(&t, store_customer_in_touch(s, customer, (InTouch){ noon_plus(below(9)), 2 }, arena, &t.cases));
        cases_tell(&t, store_cases(s, &filter, arena, &t.cases));
        for (int i = 0, found = store_cases_due(s, (CasePlace){ 0 }, now, 10, arena, &due); i < found; i++)
                number_tell(&t, due[i].number);
        assert_int_equal(store_next_due(s, WALL_NONE, &next), 0);
        assert_int_equal(reads_rows ? store_count_due(s, now, &count) : 0, 0);
        number_tell(&t, next.us + count);
        if (row_find(s, STATEMENT_RESPONSE_STANDING, VALUES(V_INTEGER(number)), arena, &response) >= 0)
                buffer_put(&t.b, response.id);
        if (reads_rows)
                number_tell(&t, store_responses_of_case(s, number, PAGE_ALL, arena, &(ResponseRow *){ NULL }));
        outbox_tell(&t, number, step);
        if (reads_rows)
                rows_tell(&t, store_deliveries(s, &(DeliveryFilter){ .only_failed = below(2) == 0, .limit = 9 }, arena,
                                               &t.rows));
        return buffer_text(&t.b);
}

static int fact_tell(const Fact *f, void *userdata)
{
        const Text texts[] = { f->owner, f->rep, f->unit, f->department, f->territory, f->rule, f->source, f->cause };
        const Real reals[] = { f->worth, f->worked, f->score, f->second_score };
        const int64_t numbers[] = { f->number,        f->mode,         f->asked_at.us,  f->promised_at.us,
                                    f->reached_at.us, f->closed_at.us, f->second_at.us, f->waits_until.us,
                                    f->outcome,       f->our_delay.us, f->confirmation };
        _Static_assert(sizeof(texts) + sizeof(reals) + sizeof(numbers) == sizeof(Fact), "all of it");
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                buffer_putf(userdata, "%d" TEXT_F " ", !texts[i].data, TEXT_ARG(texts[i]));
        for (size_t i = 0; i < COUNT_OF(reals); i++)
                buffer_putf(userdata, "%g ", reals[i].is_known ? reals[i].number : -1);
        for (size_t i = 0; i < COUNT_OF(numbers); i++)
                buffer_put_integer(userdata, numbers[i]);
        return 0;
}

static Text facts_told(Store *from)
{
        Buffer b = buffer_in(arena);
        assert_true(store_facts(from, WALL_NONE, noon_plus(7), fact_tell, &b) >= 0 && b.len > 0);
        return buffer_text(&b);
}

static void it_answers_as_an_ordinary_store_does(void **state)
{
        Store *both[2] = { steal(store) };
        Arena *first = arena;
        assert_int_equal(make_memory(state), 0);
        assert_int_equal(store_hurry(both[1] = store), 0);
        assert_int_equal(store_begin(both[0]), 0);
        begin();
        for (int64_t step = 0, cases = 0; step < STEPS; step++) {
                arena_reset(arena);
                if (cases == 0 || below(2) == 0)
                        one_add(both, ++cases);
                else
                        one_change(both, below(2) == 0 ? 1 + below(cases) : cases - below(MIN_OF(cases, INT64_C(20))));
                const bool reads_rows = step < 1000 || step > STEPS - 3000; /* in between no row is needed */
                const int64_t recent = cases - below(MIN_OF(cases, INT64_C(8)));
                const int64_t asked = below(2) == 0 ? recent : 1 + below(cases);
                one_answer(both, step + 1);
                one_tell(both, recent, step);
                one_try(both, step, reads_rows);
                one_pass(both);
                one_promote(both, step);
                const uint64_t luck = chance;
                const Text wanted = all_told(both[0], asked, step, reads_rows);
                chance = luck;
                assert_same_text(all_told(both[1], asked, step, reads_rows), wanted);
        }
        assert_same_text(facts_told(both[1]), facts_told(both[0]));
        (void)store_free(both[0]);
        (void)arena_free(first);
}

int main(void)
{
        const struct CMUnitTest tests[] = { IN_MEMORY(it_answers_as_an_ordinary_store_does) };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
