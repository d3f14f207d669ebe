#include "store_sample.h"

#include <errno.h>

#include "../../daemon/store/table.h"

/* A store in a hurry knows its cases, responses and deliveries by heart. Whatever is done to them, it answers as an ordinary one does. */

enum {
        STEPS = 12000,
        CUSTOMERS = 3000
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
static void one_answer(Store *both[static 2], int64_t number, bool reads_rows)
{
        ResponseRow row[2] = { sample_response(below(9) == 0 && reads_rows ? 1 + below(number) : number) }, found;
        row->row = 0;
        row->place.offset = below(9) == 0 && reads_rows ? 1 + below(number) : number;
        row[1] = row[0];
        const int added = store_response_add(both[0], &row[0]);
        assert_int_equal(store_response_add(both[1], &row[1]), added);
        if (!reads_rows || added == 0)
                return;
        const Text id = sample_response(1 + below(number)).id;
        const int r = store_response_find(both[0], row->source, id, arena, &found);
        const int64_t of_case = found.case_number;
        assert_int_equal(store_response_find(both[1], row->source, id, arena, &found), r);
        assert_true(r < 0 || (found.case_number == of_case && text_equal(found.fields, row->fields)));
        for (int i = 0; i < 2 && number % 100 == 0 && number > 1000; i++)
                assert_int_equal(store_response_remove(both[i], row[i].row), 0);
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
        c.first_contact_at = noon_plus(below(9));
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

/* Some have a key that is taken. */
static void one_tell(Store *both[static 2], int64_t number)
{
        Delivery d[2] = { sample_delivery(0, number) };
        d->epoch = 1 + (int32_t)below(2);
        d->occurrence = below(9) == 0 ? OCCURRENCE_OWN : 0;
        d->channel = below(2) == 0 ? TEXT("mail") : TEXT("chat");
        d->message = (Message)(below(2) * below(MESSAGE_MAX));
        d->why = (RecipientKind)below(2);
        d->note = some_customer();
        d[1] = d[0];
        const int added = store_delivery_add(both[0], &d[0]);
        assert_int_equal(store_delivery_add(both[1], &d[1]), added);
        assert_true(added == 0 || (added == 1 && d[0].row == d[1].row));
}

static void one_try(Store *both[static 2], int64_t number, bool reads_rows)
{
        Delivery *d;
        const DeliveryFilter filter = { .case_number = number };
        const int count = store_deliveries(both[0], &filter, arena, &d);
        d = count > 0 ? &d[below(count)] : NULL;
        if (!d || (d->state != DELIVERY_PENDING && !reads_rows))
                return;
        const bool drops = reads_rows && below(20) == 0;
        delivery_end(d, below(3) > 0 ? DELIVERY_ACCEPTED : DELIVERY_FAILED, noon_plus(below(100)));
        d->note = d->detail = some_customer(); /* the note stays as it was */
        for (int i = 0; i < 2; i++)
                assert_int_equal(drops ? store_delivery_drop(both[i], d->row, NOON) : store_delivery_save(both[i], d),
                                 0);
}

static Text deliveries_told(Store *from, const DeliveryFilter *filter)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        Delivery *rows;
        AlertState alert;
        WallTime told_at;
        int64_t *pending, sum = 0;
        for (int i = 0, count = store_deliveries(from, filter, arena, &rows); i < count; i++)
                row_write(from->tables[STATEMENT_DELIVERY_ADD], &rows[i], true, &w);
        for (int i = 0, count = store_deliveries_pending(from, filter->case_number, arena, &pending); i < count; i++)
                sum += pending[i];
        assert_int_equal(store_alert_state(from, filter->case_number, 1, &alert, &told_at), 0);
        buffer_putf(&b, "%lld %d %lld", (long long)sum, alert, (long long)told_at.us);
        return buffer_text(&b);
}

static void both_ask(Store *both[static 2], bool reads_rows)
{
        const Text source = some_source(), customer = some_customer();
        const WallTime now = noon_plus(below(20));
        int64_t found[2][6] = { 0 };
        for (int i = 0; i < 2; i++) {
                Case c;
                CasePlace *due;
                WallTime next;
                found[i][0] =
                        reads_rows && store_case_of_customer(both[i], source, customer, arena, &c) >= 0 ? c.number : 0;
                found[i][1] = store_cases_due(both[i], (CasePlace){ 0 }, now, 10, arena, &due);
                for (int j = 0; j < found[i][1]; j++)
                        found[i][2] = found[i][2] * 7 + due[j].number;
                assert_int_equal(store_next_due(both[i], WALL_NONE, &next), 0);
                found[i][3] = next.us;
                assert_int_equal(reads_rows ? store_count_due(both[i], now, &found[i][4]) : 0, 0);
        }
        assert_memory_equal(found[1], found[0], sizeof(found[0]));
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
                const DeliveryFilter filter = { .case_number = below(2) == 0 ? recent : 1 + below(cases),
                                                .only_failed = below(4) == 0,
                                                .limit = (size_t)below(4) };
                one_answer(both, step + 1, reads_rows);
                one_tell(both, recent);
                one_try(both, filter.case_number, reads_rows);
                assert_same_text(deliveries_told(both[1], &filter), deliveries_told(both[0], &filter));
                both_ask(both, reads_rows);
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
