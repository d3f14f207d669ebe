/* A response counts once, whatever happens between its repeats. The real classifier, writer and store take part. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <endian.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <stdlib.h>

#include "rehearsal/stage.h"
#include "stats/scores.h"

enum {
        SEEDS = 40,
        RECORDS = 200,
        READERS = 3,
};

static const WallTime NOW = { INT64_C(1794913200000000) }; /* 2026-11-17 11:00 UTC */

static Config *config;

/* The configuration has signals, so that responses are tallied too. */
static int begin(void **state UNUSED)
{
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        char folder[] = "/tmp/closedloop-recent-ids-XXXXXX";
        assert_non_null(mkdtemp(folder));
        const Text copy = arena_textf(arena, "cd tests/scenario/config && cp -rT example %s && cp -rT signals %s",
                                      folder, folder);
        assert_int_equal(system(copy.data), 0);
        const int r = config_load(arena_textf(arena, "%s/closedloopd.conf", folder).data, NOW, report, &config);
        assert_int_equal(system(arena_textf(arena, "rm -r %s", folder).data), 0);
        return r;
}

static int end(void **state UNUSED)
{
        config = config_unref(config);
        return 0;
}

/* The stage's store is in memory. */
static void stage_begin(Stage *s, Arena *arena)
{
        *s = (Stage){ .arena = arena, .config = config_ref(config), .now = NOW };
        assert_true(stage_start(s, NULL) >= 0);
}

static void commit(Stage *s)
{
        assert_int_equal(stage_turn(s), 0);
}

/* Discards what is not committed, as after a crash, a rebalance or an offset conflict. */
static void discard(Stage *s)
{
        s->batch = batch_free(s->batch);
        assert_int_equal(stage_reload_counts(s), 0);
}

static void response_send(Stage *s, int id, int nps, int64_t offset)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        const Source *source = config_source(s->config, TEXT("shop"));
        const Text json = arena_textf(arena, "{\"id\": \"r-%d\", \"customer\": \"c-%d\", \"nps\": %d}", id, id, nps);
        const Place place = { .topic = source->topic, .offset = offset, .record_time = NOW };
        assert_int_equal(stage_record(s, source, &place, json), nps <= 6 ? RECORD_FLAGGED : RECORD_SATISFIED);
}

static ScoreCounts stored_scores(const Stage *s)
{
        ScoreTable table;
        const ScoreQuery query = { .until = INT32_MAX, .now = NOW };
        assert_int_equal(scores_sum(session_store(s->session), s->config, &query, s->arena, &table), 0);
        return table.total.current;
}

/* ---- a random stream and its clean twin -------------------------------------------------------------------------- */

typedef struct Totals {
        ScoreCounts scores;
        int64_t tallied; /* responses in the source's tallies */
} Totals;

static void tallies_sum(void *userdata, Batch *batch)
{
        Totals *totals = userdata;
        for (size_t i = 0; i < batch->tallies.capacity; i++)
                if (batch->tallies.slots[i].name.data && batch->tallies.slots[i].kind == TALLY_SOURCE)
                        totals->tallied += batch->tallies.slots[i].answers;
        /* A satisfied response takes its tallies to the writer if it may be an edit. */
        for (size_t i = 0; i < batch->input_count; i++) {
                const KeptResponse *kept = &batch->inputs[i].response.kept;
                totals->tallied += batch->inputs[i].kind == INPUT_RESPONSE && !kept->rule && kept->tallies.count > 0;
        }
}

/* Reads the stream in random batches. If there are faults, a batch may be lost, and is then read again by any reader. */
static Totals stream_play(const int *ids, int count, bool has_faults, unsigned *seed)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Totals totals = { 0 };
        Stage s;
        stage_begin(&s, arena);
        s.hooks.prepare = tallies_sum;
        s.userdata = &totals;
        Classifier *readers[READERS] = { s.classifier };
        for (int i = 1; i < READERS; i++)
                readers[i] = classifier_new(observer_new());

        for (int committed = 0; committed < count;) {
                const int size = 1 + rand_r(seed) % 12, until = MIN_OF(committed + size, count);
                for (int offset = committed; offset < until; offset++)
                        response_send(&s, ids[offset], ids[offset] * 7 % 11, offset);
                const int fault = has_faults ? rand_r(seed) % 6 : -1;
                if (fault != 0) {
                        commit(&s);
                        committed = until;
                }
                if (fault == 0 ||
                    fault == 1) { /* The previous reader keeps its memory until it has the partition again. */
                        s.classifier = readers[rand_r(seed) % READERS];
                        discard(&s);
                } else if (fault == 2) {
                        assert_true(stage_start(&s, NULL) >= 0);
                }
        }

        totals.scores = stored_scores(&s);
        for (int i = 1; i < READERS; i++)
                (void)classifier_free(readers[i]);
        s.classifier = readers[0];
        stage_end(&s);
        return totals;
}

static void repeats_restarts_and_rebalances_give_the_scores_of_the_clean_stream(void **state UNUSED)
{
        for (unsigned first = 1; first <= SEEDS; first++) {
                unsigned seed = first;
                int untidy[RECORDS], clean[RECORDS], distinct = 0;
                for (int i = 0; i < RECORDS; i++) {
                        const bool is_repeat = distinct > 0 && rand_r(&seed) % 2 == 0;
                        clean[i] = i;
                        untidy[i] = is_repeat ? rand_r(&seed) % distinct : distinct++;
                }
                const Totals twin = stream_play(clean, distinct, false, &seed),
                             got = stream_play(untidy, RECORDS, true, &seed);
                assert_int_equal(twin.scores.responses, distinct);
                assert_true(twin.tallied > 0);
                if (got.scores.responses != distinct || got.tallied != twin.tallied)
                        fail_msg("seed %u: %lld of %d responses are counted, and %lld of %lld tallied", first,
                                 (long long)got.scores.responses, distinct, (long long)got.tallied,
                                 (long long)twin.tallied);
                assert_memory_equal(got.scores.of[SCORE_NPS].buckets, twin.scores.of[SCORE_NPS].buckets,
                                    sizeof(twin.scores.of[SCORE_NPS].buckets));
        }
}

/* ---- edits ------------------------------------------------------------------------------------------------------- */

/* Sends the members of a record with the ID r-1, `hours` after NOW, and commits it. */
static void version_send(Stage *s, int hours, const char *members)
{
        const Source *source = config_source(s->config, TEXT("shop"));
        const Text json = arena_textf(s->arena, "{\"id\": \"r-1\", %s}", members);
        s->now = wall_add(NOW, span_times(SPAN_HOUR, hours));
        const Place place = { .topic = source->topic, .offset = hours, .record_time = s->now };
        (void)stage_record(s, source, &place, json);
        commit(s);
}

static void scores_expect(const Stage *s, int responses, int sum)
{
        const ScoreCounts counts = stored_scores(s);
        int64_t found = 0;
        for (int i = 0; i < SCORE_BUCKETS; i++) {
                assert_true(counts.of[SCORE_NPS].buckets[i] >= 0);
                found += i * counts.of[SCORE_NPS].buckets[i];
        }
        assert_int_equal(counts.responses, responses);
        assert_int_equal(found, sum);
        assert_float_equal(counts.of[SCORE_NPS].sum * 10, sum, 1e-9);
}

static void an_edited_score_moves_unless_it_is_outdated_or_its_cell_has_changed(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Stage s;
        stage_begin(&s, arena);
        version_send(&s, 0, "\"customer\": \"c\", \"territory\": \"UKI\", \"nps\": 9");
        discard(&s);
        version_send(&s, 50, "\"customer\": \"c\", \"territory\": \"UKI\", \"nps\": 7");
        scores_expect(&s, 1, 7);
        version_send(&s, 51, "\"territory\": \"UKI\", \"nps\": 8, \"submitted\": \"2026-11-17T12:00:00Z\"");
        scores_expect(&s, 1, 7);
        version_send(&s, 52, "\"customer\": \"c\", \"territory\": \"PT\", \"nps\": 10");
        scores_expect(&s, 1, 7);
        stage_end(&s);
}

static void another_customer_with_the_same_id_counts_as_well(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Stage s;
        stage_begin(&s, arena);
        version_send(&s, 0, "\"customer\": \"a\", \"nps\": 9");
        version_send(&s, 1, "\"customer\": \"b\", \"nps\": 9");
        scores_expect(&s, 2, 18);
        version_send(&s, 2, "\"customer\": \"b\", \"nps\": 7");
        version_send(&s, 3, "\"customer\": \"a\", \"nps\": 9");
        scores_expect(&s, 2, 16);
        stage_end(&s);
}

static void a_source_that_counts_anonymous_responses_stores_no_time_of_day(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Stage s;
        StoredIds stored;
        RecentEntry entry;
        stage_begin(&s, arena);
        const Source *source = config_source(s.config, TEXT("relationship"));
        const Place place = { .topic = source->topic, .record_time = NOW };
        assert_int_equal(stage_record(&s, source, &place, TEXT("{\"id\": 1, \"nps\": 9}")), RECORD_SATISFIED);
        commit(&s);
        assert_int_equal(recent_ids_read(s.session, 0, arena, &stored), 0);
        memcpy(&entry, stored.batches[0].entries.data, sizeof(entry));
        assert_int_equal(le64toh((uint64_t)entry.submitted.us), NOW.us - 11 * SPAN_HOUR.us);
        assert_int_equal(entry.record_at.us, entry.submitted.us);
        stage_end(&s);
}

static void an_entry_of_an_older_release_still_prevents_a_second_count(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Stage s;
        StoredIds stored;
        stage_begin(&s, arena);
        version_send(&s, 0, "\"customer\": \"c\", \"nps\": 9");
        assert_int_equal(recent_ids_read(s.session, 0, arena, &stored), 0);
        stored.batches[0].entries.len = 8;
        stored.batches[0].entry_bytes = 8;
        observer_discard_counts(s.classifier->observer);
        observer_load_ids(s.classifier->observer, &stored);
        version_send(&s, 1, "\"customer\": \"c\", \"nps\": 7");
        scores_expect(&s, 1, 9);
        stage_end(&s);
}

/* ---- what is stored ---------------------------------------------------------------------------------------------- */

static void old_entries_are_pruned_and_the_documented_window_survives(void **state UNUSED)
{
        enum {
                BATCH = 4096,
                ALL = RECENT_ENTRIES_STORED + 3 * BATCH
        };
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Stage s;
        stage_begin(&s, arena);
        for (int id = 0; id < ALL; id++) {
                response_send(&s, id, 8, id);
                if ((id + 1) % BATCH == 0)
                        commit(&s);
        }
        StoredIds stored;
        assert_int_equal(recent_ids_read(s.session, 0, arena, &stored), 0);
        assert_int_equal(stored.batch_count, RECENT_ENTRIES_STORED / BATCH);

        discard(&s);
        for (int id = ALL - RECENT_IDS; id < ALL; id++)
                response_send(&s, id, 8, ALL + id);
        commit(&s);
        assert_int_equal(stored_scores(&s).responses, ALL);
        stage_end(&s);
}

static void two_databases_store_different_hashes_for_one_id(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        StoredIds stored[2];
        for (size_t i = 0; i < COUNT_OF(stored); i++) {
                Stage s;
                stage_begin(&s, arena);
                response_send(&s, 1, 8, 0);
                commit(&s);
                assert_int_equal(recent_ids_read(s.session, 0, arena, &stored[i]), 0);
                assert_int_equal(stored[i].batches[0].entries.len, sizeof(RecentEntry));
                stage_end(&s);
        }
        assert_false(text_equal(stored[0].batches[0].entries, stored[1].batches[0].entries));
}

/* The hashes are stored, so the function must never change. */
static void siphash_agrees_with_openssl(void **state UNUSED)
{
        static const char key[] = "0123456789abcdef", message[] = "the quick brown fox \xff\x80 jumps over the dog";
        unsigned size = 8, compression_rounds = 1, final_rounds = 3;
        const OSSL_PARAM parameters[] = { OSSL_PARAM_uint(OSSL_MAC_PARAM_SIZE, &size),
                                          OSSL_PARAM_uint(OSSL_MAC_PARAM_C_ROUNDS, &compression_rounds),
                                          OSSL_PARAM_uint(OSSL_MAC_PARAM_D_ROUNDS, &final_rounds), OSSL_PARAM_END };
        const SipKey own = { { UINT64_C(0x3736353433323130), UINT64_C(0x6665646362613938) } };
        for (size_t len = 0; len < sizeof(message); len++) {
                uint64_t expected;
                assert_non_null(EVP_Q_mac(NULL, "SIPHASH", NULL, NULL, parameters, key, 16, (const uint8_t *)message,
                                          len, (uint8_t *)&expected, sizeof(expected), NULL));
                assert_int_equal(siphash(own, (Text){ message, len }), le64toh(expected));
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(repeats_restarts_and_rebalances_give_the_scores_of_the_clean_stream),
                cmocka_unit_test(an_edited_score_moves_unless_it_is_outdated_or_its_cell_has_changed),
                cmocka_unit_test(another_customer_with_the_same_id_counts_as_well),
                cmocka_unit_test(a_source_that_counts_anonymous_responses_stores_no_time_of_day),
                cmocka_unit_test(an_entry_of_an_older_release_still_prevents_a_second_count),
                cmocka_unit_test(old_entries_are_pruned_and_the_documented_window_survives),
                cmocka_unit_test(two_databases_store_different_hashes_for_one_id),
                cmocka_unit_test(siphash_agrees_with_openssl),
        };
        return cmocka_run_group_tests(tests, begin, end);
}
