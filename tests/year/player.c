/* player.c - the service in virtual time, for a program that makes up more than a story can tell: see company.py.
 *
 *     player STORE        reads lines of SECONDS-SINCE-1970 and one of these, with tabs between the words:
 *
 *     start FILE              with this configuration; since the line before it was down
 *     record SOURCE JSON
 *     deliver SOURCE HOW PARTITION LOG OFFSET SECONDS-AGO [JSON]     a record at a given place; without JSON, a tombstone. HOW is
 *                             live, reread, replay (of the first dead letter) or lost (its batch is discarded)
 *     act CUSTOMER MEMBERS    with their newest case, as on the acts topic; it may be refused
 *     customer CUSTOMER confirm|reject [COMMENT]     their answer to "Is it resolved?"
 *     open CUSTOMER BY ACCOUNT    a complaint by phone
 *     complain BY RIGHTS FIELD=VALUE ...     RIGHTS is person, administrator, or token (of the complaint's territory)
 *     reply PERSON CASE mail|button ID     queues the receipt for a reply
 *     link PERSON             queues a sign-in link
 *     forget CUSTOMER
 *     undo CUSTOMER           the administrator takes back the last action in their newest case
 *     ask WORD ...            as closedloopctl would; writes one line {"answer", "text", "html"}
 *     audit SOURCE            as the daemon would; writes the report on one line, where "fresh" has the outcomes of the
 *                             records since the last audit. Operators are notified of its problems and hints
 *     health SOURCE           writes the problems and hints of `status` on one line, and notifies the operators. From the
 *                             first call on, this source's mapping is also checked live
 *     dismiss SOURCE          as `audit --dismiss`
 *     expire SOURCE           Kafka deletes the records so far
 *     explain SOURCE JSON     writes what `map test` says of this record, on one line
 *     commits fail|succeed    with DUMP: whether the commit of each batch fails once
 *
 * A mail server refuses the addresses that begin with "unknown", "full" or "nodomain", each in its own way.
 *
 * With DUMP=1 in the environment, it also writes the dump of tests/compare/dump.h.
 *
 * Under tests/system/harness/postgres.py, it empties that database and uses it instead of STORE. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "../../daemon/service/audit_watch.h"
#include "../compare/dump.h"
#include "../unit/postgres_sample.h"
#include "audit/consistency.h"
#include "audit/report.h"
#include "cases/erasure.h"
#include "cases/manual_case.h"
#include "classify/judge.h"
#include "commands/action_json.h"
#include "commands/sheet.h"
#include "control/command_line.h"
#include "deliver/answer.h"
#include "detect/score_guess.h"
#include "intake/lookback.h"
#include "outbox/commands.h"
#include "outbox/customer_health.h"
#include "rehearsal/stage.h"
#include "render/view.h"
#include "service/problem_watch.h"
#include "store/cases.h"
#include "store/dead_letters.h"

static void on_answer(void *userdata, Delivery *d);

static Stage stage = { .outbox_room = 256, .hooks.answer = on_answer };
static const Backend backend = { .config = &stage.config, .stage = &stage };

/* In the place of Kafka. */
typedef struct Played {
        WallTime at;
        Text value;
} Played;

typedef struct Topic {
        Text name;
        Played *records;
        size_t count, capacity, stored, audited, expired;
} Topic;
static Topic topics[8];
static ProblemWatch watch;
static Fit fits[COUNT_OF(topics)];
static bool checks_live;

/* In place of the C library's, for SQLite: to wait for the disk would take ten times as long as all else. */
int fdatasync(int fd UNUSED)
{
        return 0;
}

static _Noreturn void give_up(Text why)
{
        fprintf(stderr, "player: " TEXT_F "\n", TEXT_ARG(why));
        dump_tables(&stage);
        exit(1);
}

static int reply_print(const char *record, Text json)
{
        dump_record(record, J_RAW("json", json));
        printf(TEXT_F "\n", TEXT_ARG(json));
        return fflush(stdout);
}

static void on_answer(void *userdata UNUSED, Delivery *d)
{
        static const char *const REFUSALS[][2] = { { "unknown", "550 5.1.1 no such user" },
                                                   { "full", "452 4.2.2 mailbox full" },
                                                   { "nodomain", "450 4.1.2 domain not found" } };
        for (size_t i = 0; i < COUNT_OF(REFUSALS); i++) {
                if (!d->about->reader || !text_starts(d->about->reader->email, text_from(REFUSALS[i][0])))
                        continue;
                const Reply reply = { .status = (int)strtol(REFUSALS[i][1], NULL, 10), .was_greeted = true,
                                      .is_of_recipient = true, .line = text_from(REFUSALS[i][1]) };
                answer_judge(&reply, d->about->channel, stage.now, d->memory, &d->fate);
        }
}

static Topic *topic_of(Text name)
{
        Topic *t = topics;
        while (t->name.data && !text_equal(t->name, name))
                must(++t < topics + COUNT_OF(topics));
        t->name = t->name.data ? t->name : arena_text(stage.arena, name);
        return t;
}

static Place topic_append(Text name, Text value)
{
        Topic *t = topic_of(name);
        t->records = arena_grow(stage.arena, t->records, t->count, &t->capacity, sizeof(Played));
        t->records[t->count] = (Played){ stage.now, arena_text(stage.arena, value) };
        return (Place){ .topic = name, .offset = (int64_t)t->count++, .record_time = stage.now };
}

static int start(const char *store, Text file, Arena *arena)
{
        CLEANUP(report_freep) Report *report = report_new();
        Buffer b = buffer_in(arena);
        stage.config = config_unref(stage.config);
        for (size_t i = 0; i < COUNT_OF(fits); i++)
                fits[i] = (Fit){ .memory = fits[i].memory };
        if (config_load(file.data, stage.now, report, &stage.config) >= 0) {
                const int r = stage_start(&stage, store);
                return r < 0 ? r : audit_record_config(stage.session, stage.now);
        }
        report_write(report, &b);
        give_up(buffer_text(&b));
}

static int record(Text name, Text value)
{
        const Source *source = config_source(stage.config, name);
        must(source != NULL);
        const Place place = topic_append(source->topic, value);
        observer_sample_mapping(stage.classifier->observer, checks_live ? fits : NULL, checks_live);
        (void)stage_record(&stage, source, &place, value);
        return stage_advance(&stage, stage.now, true);
}

static int64_t number_of(Text word)
{
        int64_t number;
        if (!text_integer(word, &number))
                give_up(TEXT("a number is expected"));
        return number;
}

/* Adds to a kept response what daemon/ingest/intake would. */
static void arrival_describe(Text how, WallTime record_time, KeptResponse *kept)
{
        kept->arrived_at = text_is(how, "live") ? record_time : WALL_NONE;
        kept->is_reread = text_is(how, "reread");
        kept->dead_letter = text_is(how, "replay");
        keep_traceparent(kept, TEXT("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"));
}

static int deliver(const Text *words)
{
        Observer *observer = stage.classifier->observer;
        const Source *source = config_source(stage.config, words[0]);
        const Text how = words[1];
        must(source != NULL);
        const Place place = { .topic = source->topic,
                              .partition = (int32_t)number_of(words[2]),
                              .log = (int32_t)number_of(words[3]),
                              .offset = number_of(words[4]),
                              .record_time = wall_sub(stage.now, span_times(SPAN_SECOND, number_of(words[5]))) };
        const int r = stage_turn(&stage);
        if (r < 0)
                return r;
        must(!observer_is_full(observer));

        observer_sample_mapping(observer, checks_live ? fits : NULL, checks_live);
        observer_skip_scores(observer, text_is(how, "reread"));
        (void)stage_record(&stage, source, &place, words[6]);
        observer_skip_scores(observer, false);

        Batch *batch = stage_batch(&stage);
        if (batch->input_count > 0 && batch->inputs[0].kind == INPUT_RESPONSE)
                arrival_describe(how, place.record_time, &batch->inputs[0].response.kept);
        if (text_is(how, "lost")) {
                stage.batch = batch_free(stage.batch);
                must(stage_reload_counts(&stage) >= 0);
        }
        return stage_turn(&stage);
}

static void offsets_store(Topic *t)
{
        Store *store = session_store(stage.session);
        const OffsetRow row = { .topic = t->name, .next_offset = (int64_t)t->count, .anchor_offset = -1 };
        must(store_begin(store) >= 0);
        (void)!store_offset_add(store, &(OffsetRow){ .topic = t->name, .anchor_offset = -1 });
        must(store_end(store, store_offset_move(store, &row, (int64_t)t->stored)) >= 0);
        must(audit_record_arrivals(stage.session, &(OffsetMark){ t->name, 0, stage.now, row.next_offset }, 1) >= 0);
        t->stored = t->count;
}

static void records_audit(Audit *a, Topic *t, AuditReport *report, int64_t fresh[static AUDIT_OUTCOME_MAX])
{
        CLEANUP(classifier_freep) Classifier *classifier = classifier_new(NULL);
        CLEANUP(arena_freep) Arena *memory = arena_new(1 << 16);
        AuditBatch batch = { .arena = memory };
        classifier->keep.omits_trail = true;
        const size_t first = FIRST_INDEX(t->count, j, !wall_before(t->records[j].at, a->since));
        for (size_t i = MAX_OF(first, t->expired); i < t->count; i++) {
                const Place place = { .topic = t->name, .offset = (int64_t)i, .record_time = t->records[i].at };
                audit_add(a, &batch, classifier, &place, t->records[i].value, stage.now);
                if (batch.count < LOOK_BACK_PORTION && i + 1 < t->count)
                        continue;
                batch.end_offset = (int64_t)t->count;
                must(audit_check(a, &batch, stage.session) >= 0);
                audit_count(a, &batch);
                audit_report_batch(report, a, &batch);
                must(!batch.needs_writer || audit_store(a, &batch, stage.session, stage.now) >= 0);
                for (size_t k = 0; k < batch.count; k++)
                        fresh[batch.items[k].outcome] += (size_t)batch.items[k].place.offset >= t->audited;
                audit_batch_clear(&batch);
        }
        t->audited = t->count;
}

/* Those of service/problems.c that need neither Kafka nor the event loop. */
static Problems problems_find(const Source *source, Arena *arena)
{
        Store *store = session_store(stage.session);
        const Fit *fit = &fits[source - stage.config->sources];
        CustomerFault faults[CUSTOMER_FAULT_MAX];
        SourceFindings found;
        ProblemRow *rows = NULL;
        const int count = store_problems(store, arena, &rows);
        must(count >= 0 && store_audit_load(store, source->name, arena, &found.row) >= 0 &&
             store_findings_open(store, source->name, arena, &found.open) >= 0 &&
             unnotified_find(store, source->name, stage.now, &found.unnotified) >= 0 &&
             customer_faults_load(store, stage.now, arena, faults) >= 0);
        Problems list = problems_new(rows, (size_t)count, arena);
        source_findings_problems(&found, stage.config, stage.now, &list);
        for (const Misfit *m = fit->misfits; m < fit->misfits + fit->misfit_count; m++)
                if (!misfit_is_of_routing(m))
                        problems_add_of_source(&list, misfit_notice(m), "", source->name, text_from(m->words), WALL_NONE);
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++)
                if (type->end == END_RECOVERED && !type->is_shared && fit_is_proven(fit, type->notice))
                        problems_add_recovery(&list, type->notice, source->name);
        for (size_t i = 0; i < CUSTOMER_FAULT_MAX; i++)
                if (wall_is_set(faults[i].since))
                        problems_add(&list, i == CUSTOMER_FAULT_SENDER ? NOTICE_SENDER_REFUSED : NOTICE_CUSTOMERS_UNREACHED, "",
                                     faults[i].detail, faults[i].since);
        const GivenUp given_up = query_given_up(stage.session, stage.now, (GivenUp){ 0 });
        if (given_up.count > 0)
                problems_add(&list, NOTICE_DELIVERIES_GIVEN_UP, "", TEXT_NONE, given_up.since);
        problems_add_stored(&list);
        return list;
}

static Problems problems_notify(const Source *source, Arena *arena)
{
        const ProblemState state = { problems_find(source, arena), .can_store = true };
        for (int tick = 0; tick < 3; tick++) {
                const ProblemNews *news = problem_watch_update(&watch, &state, stage.now, arena);
                must(!news || problem_news_store(news, stage.session, stage.now) >= 0);
        }
        return state.own;
}

static int audit(Text name, Arena *arena)
{
#define OUTCOME_NAME(id, text) text,
        static const char *const OUTCOMES[] = { AUDIT_OUTCOMES(OUTCOME_NAME) };
        Audit a = { arena, stage.config, config_source(stage.config, name), score_guesses };
        Topic *topic = topic_of(a.source->topic);
        int64_t fresh[AUDIT_OUTCOME_MAX] = { 0 };
        AuditReport report = audit_report_new(arena);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        must(stage_turn(&stage) >= 0);
        offsets_store(topic);
        must(audit_open(&a, stage.session, stage.now) >= 0);
        records_audit(&a, topic, &report, fresh);
        must(audit_finish(&a, TEXT_NONE, stage.session, stage.now) >= 0);
        (void)problems_notify(a.source, arena);
        audit_report_source(&report, &a, TEXT_NONE);
        json_open(&w, '{');
        audit_report_write(&report, &w);
        json_field_open(&w, "fresh", '{');
        for (AuditOutcome i = 0; i < AUDIT_OUTCOME_MAX; i++)
                json_field_integer(&w, OUTCOMES[i], fresh[i]);
        json_close(&w, '}');
        json_close(&w, '}');
        return reply_print("audit", buffer_text(&b));
}

static int health(Text name, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        must(stage_turn(&stage) >= 0);
        const Problems list = problems_notify(config_source(stage.config, name), arena);
        checks_live = true;
        json_open(&w, '{');
        problems_write_status(&list, &w);
        json_close(&w, '}');
        return reply_print("health", buffer_text(&b));
}

static int explain(Text name, Text value, Arena *arena)
{
        CLEANUP(classifier_freep) Classifier *classifier = classifier_new(NULL);
        const Source *source = config_source(stage.config, name);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        must(source != NULL);
        const Place place = { .topic = source->topic, .record_time = stage.now };
        (void)judge_explain(classifier, stage.config, source, &place, value, stage.now, &w);
        return reply_print("explanation", buffer_text(&b));
}

static int expire(Text name)
{
        Topic *t = topic_of(config_source(stage.config, name)->topic);
        t->expired = t->count;
        return 0;
}

static int64_t case_of(Text customer, Arena *arena)
{
        Case c;
        int r = -1;
        for (size_t i = 0; i < stage.config->source_count && r < 0; i++)
                r = store_case_of_customer(session_store(stage.session), stage.config->sources[i].name, customer, arena, &c);
        if (r < 0)
                r = store_case_of_customer(session_store(stage.session), TEXT(MANUAL_SOURCE), customer, arena, &c);
        if (r < 0)
                give_up(TEXT("this customer has no case"));
        return c.number;
}

static int customer_answer(Text customer, Text answer, Text comment, Arena *arena)
{
        Act act = { text_is(answer, "confirm") ? EVENT_CONFIRM : EVENT_REJECT, case_of(customer, arena), .note = comment };
        act_by_customer(&act);
        batch_add(stage_batch(&stage), INPUT_ACT)->act = &act;
        return stage_turn(&stage);
}

static int complaint_open(Text customer, Text by, Text account, Arena *arena)
{
        StaffComplaint complaint = { .author = PRINCIPAL_OF_ADMINISTRATOR };
        complaint.values[COMPLAINT_CUSTOMER] = complaint.values[COMPLAINT_NAME] = customer;
        complaint.values[COMPLAINT_ACCOUNT] = account;
        complaint.values[COMPLAINT_COMMENT] = complaint.values[COMPLAINT_KEY] = arena_textf(arena, "%lld", (long long)stage.now.us);
        must(complaint_check(&complaint, &stage.config->roster, stage.now, arena) == COMPLAINT_FIELD_MAX);
        Act act = { EVENT_FLAGGED, .complaint = &complaint, .by = by };
        batch_add(stage_batch(&stage), INPUT_ACT)->act = &act;
        return stage_turn(&stage);
}

static int complain(const Text *words, size_t count, Arena *arena)
{
        const Text by = words[0];
        StaffComplaint complaint = { .author = PRINCIPAL_OF_ADMINISTRATOR };
        if (text_is(words[1], "person"))
                complaint.author = principal_of_person(stage.config, by, stage.now);
        for (size_t i = 2; i < count; i++) {
                Text value = words[i], name;
                (void)text_split(&value, '=', &name);
                for (ComplaintField f = 0; f < COMPLAINT_FIELD_MAX; f++)
                        if (text_is(name, complaint_field_text(f)))
                                complaint.values[f] = value;
        }
        const ApiToken token = { .scope = API_ACT, .territory = complaint.values[COMPLAINT_TERRITORY] };
        if (text_is(words[1], "token"))
                complaint.author = principal_of_token(stage.config, &token, stage.now);
        must(complaint_check(&complaint, &stage.config->roster, stage.now, arena) == COMPLAINT_FIELD_MAX);
        Act act = { EVENT_FLAGGED, .complaint = &complaint, .by = by };
        batch_add(stage_batch(&stage), INPUT_ACT)->act = &act;
        return stage_turn(&stage);
}

static int receipt_queue(const Text *words)
{
        const ReplyRoute route = text_is(words[2], "mail") ? REPLIES_BY_MAIL : REPLIES_BY_EVENT;
        stage.wake_at = stage.now;
        return outbox_reply(stage.session, number_of(words[1]), words[0], route, words[3], TEXT("Noted\nThank you."),
                            stage.now);
}

static int link_queue(Text person)
{
        stage.wake_at = stage.now;
        return outbox_send_link(stage.session, person, TEXT_NONE, stage.now);
}

static int forget(Text customer, Arena *arena)
{
        const int r = stage_turn(&stage);
        stage.wake_at = stage.now;
        return r < 0 ? r : erasure_request(stage.session, (ErasureIds){ &customer, 1 }, stage.now, arena, &(FoundLetters){ 0 });
}

static int undo(Text customer, Arena *arena)
{
        Act act = { EVENT_UNDO, case_of(customer, arena), .by = TEXT("administrator") };
        batch_add(stage_batch(&stage), INPUT_ACT)->act = &act;
        return stage_turn(&stage);
}

static int act(Text customer, Text members, Arena *arena)
{
        const DeadLetterRow told = {
                .place = topic_append(TEXT("acts"), TEXT_NONE),
                .value = arena_textf(arena, "{\"case\": %lld, " TEXT_F "}", (long long)case_of(customer, arena), TEXT_ARG(members)),
        };
        Batch *batch = stage_batch(&stage);
        Act *done = batch_add(batch, INPUT_ACT)->act = arena_new_of(batch->arena, Act);
        const char *reason = action_record_read(&backend, &told, batch->arena, done);
        if (reason)
                give_up(text_from(reason));
        return stage_turn(&stage);
}

static int ask(const Text *words, size_t count, Arena *arena)
{
        Request q;
        const JsonValue *root;
        Buffer text = buffer_in(arena), html = buffer_in(arena), all = buffer_in(arena);
        int r = stage_turn(&stage);
        request_init(&q, &backend, arena, NULL, NULL);
        q.interface = INTERFACE_CLI;
        if (command_line_read(&q, words, count))
                command_run(&PRINCIPAL_OF_ADMINISTRATOR, &q);
        const Text answer = text_trim(command_line_reply(&q, stage.config));
        if (json_read_in(arena, answer, &root) != JSON_FAULT_NONE)
                give_up(answer);
        if (q.error == 0)
                view_put(&text, q.command->view, root);
        if (q.error == 0 && q.command->html)
                sheet_put_html(&html, q.command->html, buffer_text(&q.data), json_get(root, TEXT("brand")));
        dump_record("reply", J_RAW("json", answer), J_TEXT("text", buffer_text(&text)));
        JsonWriter w = json_writer(&all);
        json_object(&w, J_RAW("answer", answer), J_TEXT("text", buffer_text(&text)),
                    J_TEXT("html", buffer_text(&html)));
        printf(TEXT_F "\n", TEXT_ARG(buffer_text(&all)));
        (void)fflush(stdout);
        return r;
}

static int line_play(const char *store, Text line, Arena *arena)
{
        Text words[64] = { 0 }, word;
        size_t count = 0;
        int64_t seconds;
        dump_record("input", J_TEXT("text", line));
        while (count < COUNT_OF(words) && text_split(&line, '\t', &word))
                words[count++] = arena_text(arena, word);
        if (count < 3 || !text_integer(words[0], &seconds))
                give_up(TEXT("a line is a time, what happens, and with what"));
        const WallTime at = { seconds * SPAN_SECOND.us };
        if (text_is(words[1], "start")) {
                int r = stage.session ? stage_turn(&stage) : 0;
                stage.now = at;
                return r < 0 ? r : start(store, words[2], arena);
        }
        int r = stage_advance(&stage, at, true);
        if (r >= 0 && text_is(words[1], "commits")) {
                dump_set_rollbacks(text_is(words[2], "fail"));
                return 0;
        }
        if (r >= 0 && text_is(words[1], "deliver"))
                return deliver(words + 2);
        if (r >= 0 && text_is(words[1], "complain"))
                return complain(words + 2, count - 2, arena);
        if (r >= 0 && text_is(words[1], "reply"))
                return receipt_queue(words + 2);
        if (r >= 0 && text_is(words[1], "link"))
                return link_queue(words[2]);
        return r < 0                         ? r
               : text_is(words[1], "record") ? record(words[2], words[3])
               : text_is(words[1], "audit")  ? audit(words[2], arena)
               : text_is(words[1], "health") ? health(words[2], arena)
               : text_is(words[1], "dismiss") ? audit_dismiss(stage.session, words[2], stage.now)
               : text_is(words[1], "explain") ? explain(words[2], words[3], arena)
               : text_is(words[1], "expire") ? expire(words[2])
               : text_is(words[1], "customer") ? customer_answer(words[2], words[3], words[4], arena)
               : text_is(words[1], "open")   ? complaint_open(words[2], words[3], words[4], arena)
               : text_is(words[1], "forget") ? forget(words[2], arena)
               : text_is(words[1], "undo")   ? undo(words[2], arena)
               : text_is(words[1], "act")    ? act(words[2], words[3], arena)
                                             : ask(words + 2, count - 2, arena);
}

int main(int argc, char **argv)
{
        CLEANUP(arena_freep) Arena *lasting = arena_new(1 << 16);
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        char line[4096];
        must(argc == 2);
        stage.arena = lasting;
        stage.is_shared = postgres_conninfo() != NULL;
        if (stage.is_shared)
                postgres_empty();
        const char *store = stage.is_shared ? postgres_conninfo() : argv[1];
        if (getenv("DUMP"))
                dump_begin(text_from(store));
        dump_attach(&stage);
        for (; fgets(line, sizeof(line), stdin); arena_reset(arena))
                if (line_play(store, text_trim(text_from(line)), arena) < 0)
                        give_up(stage.fault);
        dump_tables(&stage);
        problem_watch_end(&watch);
        stage_end(&stage);
        return 0;
}
