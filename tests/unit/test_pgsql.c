/* What only a store in PostgreSQL has. Runs under tests/system/harness/postgres.py, with and without --bouncer. */
#include "postgres_proxy.h"
#include "store_turns.h"
#include "turn_sample.h"

#include "base/clock.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/meta.h"
#include "store/offsets.h"
#include "store/reporting.h"

/* `store` goes through the proxy, `other` does not. */
static Store *other;
static int proxy_port;
static Text refusal;

#define assert_says(words, part) assert_non_null(strstr((words), (part)))

/* As the service does. */
#define PATIENTLY(call)                                                                                  \
        ({                                                                                               \
                int r_;                                                                                  \
                for (MonoTime since = clock_mono();                                                      \
                     (r_ = (call)) == -ENOTCONN && mono_since(clock_mono(), since).us < SPAN_MINUTE.us;) \
                        (void)poll(NULL, 0, 10);                                                         \
                r_;                                                                                      \
        })

static int open_with(const char *more, Store **ret)
{
        Text conninfo = arena_textf(arena, "%s %s", postgres_conninfo(), more);
        return store_open_shared(conninfo.data, "s3cret", arena, ret, &refusal);
}

static void outside(const char *sql)
{
        (void)postgres_ask(sql, NULL);
}

static int open_both(void **state UNUSED)
{
        arena = arena_new(1 << 16);
        postgres_empty();
        proxy.is_down = proxy.stays_down = proxy.is_silent = false;
        assert_int_equal(open_with(arena_textf(arena, "port=%d", proxy_port).data, &store), 0);
        assert_int_equal(open_with("", &other), 0);
        return turns_prepare();
}

static int close_both(void **state)
{
        if (*state) {
                (void)scene_end(state);
                store = NULL;
        }
        other = store_free(other);
        return take_memory(state);
}

static int word_write(Store *to, const char *key)
{
        int r = store_begin(to);
        return store_end(to, r < 0 ? r : store_meta_set(to, key, TEXT("the customer's words")));
}

static bool has_word(const char *key)
{
        return postgres_ask("SELECT count(*) FROM meta WHERE key = $1", key) == 1;
}

static bool others_wrote(Store *as)
{
        StoreTurn peeked;
        assert_int_equal(store_peek(as, &peeked), 0);
        assert_int_equal(store_begin(as), 0);
        assert_int_equal(store_turn(as).others_wrote, peeked.others_wrote);
        assert_int_equal(store_commit(as), 0);
        return peeked.others_wrote;
}

/* ---- turns take turns -------------------------------------------------------------------------------------------- */

static void a_turn_knows_whether_others_have_written(void **state UNUSED)
{
        assert_false(others_wrote(store));
        assert_true(others_wrote(other));
        assert_false(others_wrote(store)); /* that one wrote nothing */
        assert_int_equal(word_write(other, "a"), 0);
        assert_false(others_wrote(other));
        assert_true(others_wrote(store));
        pgsql_disconnect(store->db->pgsql);
        assert_true(others_wrote(store));
}

static void numbers_names_and_figures_go_on_where_the_other_has_left_them(void **state UNUSED)
{
        for (int64_t i = 1; i <= 6; i++) {
                Store *as = i % 2 ? store : other;
                Case c = sample_case(i), last;
                EventOut event = { .case_number = i, .sequence = 1, .type = TEXT("case.opened") };
                c.source = arena_textf(arena, "source %d", (int)i / 2);
                assert_int_equal(store_begin(as), 0);
                assert_int_equal(store_case_next(as, &c.number), 0);
                assert_int_equal(c.number, i);
                assert_int_equal(store_case_add(as, &c), 0);
                assert_int_equal(store_case_load(as, MAX_OF(i - 1, 1), arena, &last), 0);
                assert_int_equal(store_event_out_add(as, &event), 0);
                assert_int_equal(event.row, i);
                assert_int_equal(store_end(as, store_events_out_trim(as, i)), 0);
                assert_int_equal(counts_at(NOON).cases[CASE_OPEN], i);
                assert_int_equal(counts_at(noon_plus(999999)).overdue, i);
        }
}

static void stall(bool is_in_pipeline)
{
        begin();
        assert_int_equal(store_meta_set(store, "stalled", TEXT("x")), 0);
        assert_int_equal(is_in_pipeline ? PQflush(store->db->pgsql->connection) : pgsql_wait(store->db), 0);
        pgsql_stall.us = 300 * 1000;
        pgsql_disconnect(other->db->pgsql);
        assert_int_equal(PATIENTLY(word_write(other, "waiter")), 0);
        pgsql_stall = SPAN_MINUTE;
        assert_int_equal(store_end(store, 0), -ENOTCONN);
        assert_false(has_word("stalled"));
        assert_int_equal(PATIENTLY(word_write(store, "awake")), 0);
}

static void who_stalls_in_their_turn_is_cut_off_and_writes_nothing(void **state UNUSED)
{
        stall(false);
        stall(true);
}

/* ---- errors ------------------------------------------------------------------------------------------------------ */

static void refusing(const char *code)
{
        outside(arena_textf(
                        arena,
                        "CREATE OR REPLACE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN %s; END $$; "
                        "CREATE OR REPLACE TRIGGER refuse BEFORE INSERT ON meta FOR EACH ROW EXECUTE FUNCTION refuse()",
                        code)
                        .data);
}

static void a_full_database_is_waited_for_and_no_error_quotes_a_value(void **state UNUSED)
{
        refusing("RAISE disk_full USING DETAIL = NEW.value");
        assert_int_equal(word_write(store, "a"), -ENOTCONN);
        assert_string_equal(store_error(store), "PostgreSQL error: disk_full (53100)");
        assert_int_equal(store_doubt(store), 0);
        refusing("PERFORM NEW.value::int");
        assert_int_equal(word_write(store, "a"), -EINVAL);
        assert_string_equal(store_error(store), "PostgreSQL error: a value was rejected (22P02 at META_SET)");
        outside("DROP TRIGGER refuse ON meta");
        assert_int_equal(word_write(store, "a"), 0);
        assert_int_equal(open_with("password=two halves", &other), -ENOTSUP);
        assert_null(strstr(refusal.data, "halves"));
}

static void an_error_that_nobody_looked_at_still_ends_the_transaction(void **state UNUSED)
{
        begin();
        assert_int_equal(store_meta_set(store, "a", TEXT("x")), 0);
        store_ask_ahead(store, false);
        (void)!store_offset_move(store, &START, 77);
        assert_int_equal(store_end(store, 0), -ESTALE);
        assert_false(has_word("a"));
}

static void a_silent_network_is_given_up_on(void **state UNUSED)
{
        proxy.is_silent = true;
        store->db->pgsql->patience.us = 1;
        assert_int_equal(word_write(store, "a"), -ENOTCONN);
        assert_says(store_error(store), "has not responded");
        proxy.is_silent = false;
        assert_int_equal(PATIENTLY(word_write(store, "a")), 0);
}

static void a_database_that_has_lost_a_commit_ends_the_process(void **state UNUSED)
{
        outside("UPDATE turn_writer SET ticket = ticket - 1");
        assert_int_equal(word_write(store, "a"), -EIO);
        assert_int_equal(store_failure(store), -EIO);
}

/* ---- readers ----------------------------------------------------------------------------------------------------- */

static int fact_count(const Fact *fact UNUSED, void *count)
{
        return ++*(int *)count;
}

static void a_reader_walks_through_more_than_one_fetch_cannot_write_and_can_be_interrupted(void **state UNUSED)
{
        CLEANUP(store_freep) Store *reader = NULL;
        int count = 0;
        assert_int_equal(store_begin(other), 0);
        store_ask_ahead(other, false);
        for (int i = 1; i <= 2100; i++) {
                Case c = sample_case(i);
                c.measure.asked_at = NOON;
                assert_int_equal(store_case_add(other, &c), 0);
        }
        assert_int_equal(store_commit(other), 0);
        assert_int_equal(store_open_reader(other, &reader), 0);
        assert_int_equal(PATIENTLY(store_begin(reader)), 0);
        assert_int_equal(store_facts(reader, WALL_NONE, WALL_NEVER, fact_count, &count), 0);
        assert_int_equal(count, 2100);
        store_interrupt(reader);
        assert_int_equal(store_end(reader, sql_run(reader, "SELECT pg_sleep(600)")), -ECANCELED);
        assert_int_equal(PATIENTLY(store_begin(reader)), 0);
        assert_true(store_end(reader, sql_run(reader, "DELETE FROM cases")) < 0);
        assert_says(store_error(reader), "read-only");
        assert_int_equal(store_failure(other), 0);
}

/* ---- a commit without an answer ---------------------------------------------------------------------------------- */

static Scene *scene_begin(void **state)
{
        outside("UPDATE policy SET name = 'sample'"); /* the company has another one of its name */
        numbered_forget(store);
        return *state = scene_on(store);
}

static int batch_run(Scene *s, Batch *batch)
{
        engine_run(s->engine, batch);
        return batch->result.error;
}

/* An answer, a count and the result of an alert: each is there once in the end, and the new alert leaves once. */
static void commit_cut(void **state, Cut cut, bool stays_down)
{
        Scene *s = scene_begin(state);
        CLEANUP(batch_freep) Batch *first = batch_at(s, TUESDAY, 16);
        CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
        batch_answer(s, first, TUESDAY);
        assert_int_equal(batch_run(s, first), 0);
        result_add(s, batch, first->result.deliveries, (Fate){ .kind = FATE_ACCEPTED });
        batch_answer(s, batch, TUESDAY);
        batch_add(batch, INPUT_NOTICE)->notice = TEXT("once");
        batch->tallies = (TallySet){ .slots = &(Tally){ TALLY_OWNER, TEXT("zoe"), 1, .answers = 1 }, .capacity = 1 };
        batch->moves = &(OffsetMove){ .to = { START.topic, .next_offset = 2, .generation = 1 } };
        batch->move_count = 1;
        Act late = { .kind = EVENT_NOTE, .case_number = 1, .by = TEXT("ana"), .note = TEXT("came later") };
        proxy.stays_down = stays_down;
        proxy.cut = cut;
        assert_int_equal(batch_run(s, batch), cut == CUT_ANSWER && !stays_down ? 0 : -ENOTCONN);
        assert_int_equal(proxy.cut, CUT_NOTHING);
        assert_int_equal(batch->result.doubt != 0, stays_down);
        if (stays_down) {
                assert_says(batch->result.error_text.data, "not known yet");
                assert_int_equal(batch_run(s, batch), -ENOTCONN);
                proxy.is_down = false;
                assert_int_equal(PATIENTLY(word_write(store, "in between")), 0);
                batch_add(batch, INPUT_ACT)->act = &late;
        }
        if (batch->result.error < 0)
                assert_int_equal(batch_run(s, batch), 0);
        assert_int_equal(count_of(batch, MESSAGE_ALERT), 1);
        assert_int_equal(batch->result.figures.opened, 1);
        assert_int_equal(turns_done(), 2);
        assert_int_equal(query("SELECT count(*) FROM case_event WHERE detail LIKE '%came later%'"), stays_down);
        assert_int_equal(query("SELECT sum(answers) FROM tally WHERE name = 'zoe'"), 1);
        assert_int_equal(query("SELECT count(*) FROM delivery WHERE note = 'once'"), s->config->operator_count);
        assert_int_equal(query("SELECT sum(attempts) FROM delivery"), 1);
        assert_int_equal(counts_at(TUESDAY).cases[CASE_OPEN], 2);
}

static void a_commit_whose_answer_is_lost_succeeds(void **state)
{
        commit_cut(state, CUT_ANSWER, false);
}

static void a_commit_that_is_lost_is_made_again(void **state)
{
        commit_cut(state, CUT_COMMIT, false);
}

static void a_batch_in_doubt_that_was_committed_does_not_happen_again(void **state)
{
        commit_cut(state, CUT_ANSWER, true);
}

static void a_batch_in_doubt_that_was_not_committed_happens_later(void **state)
{
        commit_cut(state, CUT_COMMIT, true);
}

/* ---- round trips ------------------------------------------------------------------------------------------------- */

static int64_t trips_since(int64_t *before)
{
        int64_t trips = store->db->pgsql->round_trips - *before;
        *before += trips;
        return trips;
}

typedef struct Trips {
        int64_t answers, repeated, results, rungs, strangers;
} Trips;

/* Answers that confirm contacts, of a source and a topic whose names the store never gets. */
static int64_t trips_of_strangers(Scene *s, size_t count)
{
        const Source *source = s->config->reports.confirm.source = config_source(s->config, TEXT("shop"));
        Batch *batch = batch_at(s, TUESDAY, 0);
        for (size_t i = 0; i < count; i++) {
                const Place place = { .topic = TEXT("shop-responses"), .offset = (int64_t)i, .record_time = TUESDAY };
                const Text json = arena_textf(s->arena, "{\"id\":\"s-%zu\",\"customer\":\"s-%zu\",\"nps\":10}", i, i);
                KeptResponse *answer = &batch_add(batch, INPUT_RESPONSE)->response.kept;
                const char *why;
                const SurveyRecord survey_record = { s->config, source, &place, json, TUESDAY };
                assert_int_equal(classifier_process(s->classifier, &survey_record, answer, &why),
                                 RECORD_SATISFIED);
        }
        int64_t so_far = store->db->pgsql->round_trips;
        assert_int_equal(batch_run(s, batch), 0);
        (void)batch_free(batch);
        return trips_since(&so_far);
}

static Trips trips_of(size_t count, bool links_cases)
{
        Trips trips;
        other = store_free(other);
        store = store_free(store);
        postgres_empty();
        assert_int_equal(open_with("", &store), 0);
        void *s = scene_on(store);
        ((Scene *)s)->config->links_cases = links_cases;
        ((Scene *)s)->config->links_colleagues = true;
        Batch *batches[] = { batch_at(s, TUESDAY, 999), batch_at(s, TUESDAY, 999), batch_at(s, TUESDAY, 999), NULL,
                             batch_at(s, wall_add(TUESDAY, (Span){ 25 * SPAN_HOUR.us }), 999) };
        batch_answer(s, batches[0], TUESDAY); /* the first one has names to make */
        assert_int_equal(batch_run(s, batches[0]), 0);
        (void)batch_free(answer_all(s, batches[0], FATE_ACCEPTED, TUESDAY, 999));
        for (size_t i = 0; i < 2 * count; i++) {
                ((Scene *)s)->offset = 1 + (int64_t)(i % count);
                batch_answer(s, batches[1 + i / count], TUESDAY);
        }
        int64_t so_far = store->db->pgsql->round_trips;
        assert_int_equal(batch_run(s, batches[1]), 0);
        trips.answers = trips_since(&so_far);
        assert_int_equal(batches[1]->result.delivery_count, count);
        assert_int_equal(batch_run(s, batches[2]), 0);
        trips.repeated = trips_since(&so_far);
        assert_int_equal(batches[2]->result.figures.repeated, count);
        batches[3] = answer_all(s, batches[1], FATE_ACCEPTED, TUESDAY, 999);
        trips.results = trips_since(&so_far);
        assert_int_equal(batch_run(s, batches[4]), 0);
        trips.rungs = trips_since(&so_far);
        trips.strangers = trips_of_strangers(s, count);
        assert_int_equal(query("SELECT count(DISTINCT case_number) FROM delivery WHERE rung > 0"), count + 1);
        for (size_t i = 0; i < COUNT_OF(batches); i++)
                (void)batch_free(batches[i]);
        (void)scene_end(&s);
        store = NULL;
        print_message("round trips for %zu: answers %d, repeated %d, results %d, rungs %d\n", count, (int)trips.answers,
                      (int)trips.repeated, (int)trips.results, (int)trips.rungs);
        return trips;
}

static void a_large_batch_takes_no_more_round_trips_than_a_small_one(void **state UNUSED)
{
        for (int links = 0; links < 2; links++) {
                const Trips few = trips_of(3, links), many = trips_of(250, links);
                assert_memory_equal(&few, &many, sizeof(few));
                assert_int_equal(many.answers, 2 + links); /* one that reads, one that writes and commits */
                assert_int_equal(many.results, 2 + links);
        }
}

/* Rows are gathered by statement, but what is done to one of them stays in its order, and is there for who reads it. */
static void what_is_gathered_is_written_as_if_it_were_not(void **state UNUSED)
{
        Case cases[700] = { 0 }, found;
        begin();
        store_ask_ahead(store, false);
        for (int i = 0; i < 2100; i++) {
                Case *c = &cases[i % 3 == 0 ? i / 3 : i / 3 * 7 % (i / 3 + 1) / (i % 3)], before = *c;
                if (i % 3 == 0) {
                        *c = sample_case(i / 3 + 1);
                        assert_int_equal(store_case_add(store, c), 0);
                        continue;
                }
                c->sequence++;
                c->owner = i % 5 == 0 ? arena_textf(arena, "owner %d", i) : c->owner;
                c->cause = i % 4 == 0 ? TEXT_NONE : i % 4 == 1 ? TEXT("") : TEXT("{\"a\", \\ NULL}");
                assert_int_equal(store_case_save(store, &before, c), 0);
                if (i % 500 == 1) {
                        assert_int_equal(store_case_load(store, c->number, arena, &found), 0);
                        assert_int_equal(found.sequence, c->sequence);
                }
        }
        commit();
        begin();
        for (int pass = 0; pass < 2; pass++) {
                store_ask_ahead(store, pass == 0);
                for (int64_t number = 702; number > 0; number--) {
                        int r = store_case_load(store, number, arena, &found);
                        assert_int_equal(r, pass == 0 ? -EAGAIN : number > 700 ? -ENOENT : 0);
                        if (r < 0)
                                continue;
                        assert_int_equal(found.sequence, cases[number - 1].sequence);
                        assert_same_text(found.owner, cases[number - 1].owner);
                        assert_same_text(found.cause, cases[number - 1].cause);
                }
        }
        cases[1].sequence++; /* one of a set that misses its row ends all */
        assert_int_equal(store_case_save(store, &cases[0], &cases[0]), 0);
        assert_int_equal(store_case_save(store, &cases[1], &cases[1]), 0);
        assert_int_equal(store_end(store, store_meta_set(store, "a", TEXT("x"))), -ESTALE);
        assert_int_equal(store_doubt(store), 0);
        assert_false(has_word("a"));
}

static void what_was_asked_ahead_is_not_believed_once_it_was_written(void **state)
{
        Scene *s = scene_begin(state);
        for (int64_t turn = 0; turn < 2; turn++) {
                CLEANUP(batch_freep) Batch *batch = batch_at(s, TUESDAY, 16);
                for (int i = 0; i < 5; i++) {
                        s->offset = 10 * turn;
                        batch_answer(s, batch, TUESDAY);
                        Response *r = batch->inputs[i].response.kept.response;
                        r->place.offset += i == 1 ? 0 : i; /* 1: the same place; 2: the same id; then two that join */
                        r->id = arena_textf(arena, "%d-%d", (int)turn, i == 2 ? 0 : i);
                }
                assert_int_equal(batch_run(s, batch), 0);
                assert_int_equal(batch->result.figures.opened, 1);
                assert_int_equal(batch->result.figures.repeated, 2);
                assert_int_equal(batch->result.figures.joined, 2);
        }
}

/* ---- opening ----------------------------------------------------------------------------------------------------- */

static void *together_open(void *ret)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(256);
        CLEANUP(store_freep) Store *opened = NULL;
        Text why, conninfo = arena_textf(memory, "%s dbname=together", postgres_conninfo());
        *(int *)ret = store_open_shared(conninfo.data, NULL, memory, &opened, &why);
        return NULL;
}

static void instances_that_start_together_make_one_schema(void **state UNUSED)
{
        pthread_t threads[4];
        int results[COUNT_OF(threads)];
        outside("CREATE DATABASE together");
        for (size_t i = 0; i < COUNT_OF(threads); i++)
                must(pthread_create(&threads[i], NULL, together_open, &results[i]) == 0);
        for (size_t i = 0; i < COUNT_OF(threads); i++)
                must(pthread_join(threads[i], NULL) == 0);
        assert_memory_equal(results, (int[COUNT_OF(threads)]){ 0 }, sizeof(results));
}

static void a_newer_schema_is_refused_by_who_starts_and_stops_nobody_who_runs(void **state UNUSED)
{
        outside("UPDATE turn SET schema_version = schema_version + 1");
        assert_int_equal(open_with("", &other), -EPROTO);
        assert_says(refusal.data, "Reinstall the newer closedloopd");
        assert_int_equal(word_write(store, "a"), 0);
}

static void of_several_hosts_one_has_to_answer_take_writes_and_keep_them(void **state UNUSED)
{
        other = store_free(other);
        assert_int_equal(open_with("port=1", &other), -ENOTCONN);
        assert_null(strstr(refusal.data, "s3cret"));
        outside("CREATE DATABASE frozen");
        outside("ALTER DATABASE frozen SET default_transaction_read_only = on");
        assert_int_equal(open_with("dbname=frozen", &other), -ENOTCONN);
        assert_says(refusal.data, "read-only");
        outside("CREATE DATABASE hasty");
        outside("ALTER DATABASE hasty SET synchronous_commit = off");
        assert_int_equal(open_with("dbname=hasty", &other), -ENOTSUP);
        assert_says(refusal.data, "synchronous_commit is off");
        assert_int_equal(
                open_with(arena_textf(arena, "host=127.0.0.1,127.0.0.1 port=1,%d", ntohs(proxy.server.sin_port)).data,
                          &other),
                0);
}

#define SHARED(name) cmocka_unit_test_setup_teardown(name, open_both, close_both)

int main(int argc UNUSED, char **argv)
{
        const struct CMUnitTest tests[] = {
                SHARED(a_turn_knows_whether_others_have_written),
                SHARED(numbers_names_and_figures_go_on_where_the_other_has_left_them),
                SHARED(who_stalls_in_their_turn_is_cut_off_and_writes_nothing),
                SHARED(a_full_database_is_waited_for_and_no_error_quotes_a_value),
                SHARED(an_error_that_nobody_looked_at_still_ends_the_transaction),
                SHARED(a_silent_network_is_given_up_on),
                SHARED(a_database_that_has_lost_a_commit_ends_the_process),
                SHARED(a_reader_walks_through_more_than_one_fetch_cannot_write_and_can_be_interrupted),
                SHARED(a_commit_whose_answer_is_lost_succeeds),
                SHARED(a_commit_that_is_lost_is_made_again),
                SHARED(a_batch_in_doubt_that_was_committed_does_not_happen_again),
                SHARED(a_batch_in_doubt_that_was_not_committed_happens_later),
                SHARED(a_large_batch_takes_no_more_round_trips_than_a_small_one),
                SHARED(what_is_gathered_is_written_as_if_it_were_not),
                SHARED(what_was_asked_ahead_is_not_believed_once_it_was_written),
                SHARED(instances_that_start_together_make_one_schema),
                SHARED(a_newer_schema_is_refused_by_who_starts_and_stops_nobody_who_runs),
                SHARED(of_several_hosts_one_has_to_answer_take_writes_and_keep_them),
        };
        if (!postgres_conninfo())
                return execl("tests/system/harness/postgres.py", "postgres.py", argv[0], NULL);
        proxy_port = proxy_start();
        return cmocka_run_group_tests(tests, NULL, NULL);
}
