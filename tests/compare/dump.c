/* dump.c - the records of messages, batches and tables. */
#include "dump.h"

#include <openssl/rand.h>
#include <stdio.h>

#include "cases/case_log.h"
#include "db/sqlite.h"
#include "deliver/about.h"
#include "message/layout.h"
#include "store/id.h"
#include "store/internal.h"

static struct {
        bool is_on;
        bool has_rollbacks;
        WallTime rolled_back_at;
        uint64_t random_state;
        Stage *stage;
        StageHooks hooks; /* the harness's own */
} dump;

/* Replaces OpenSSL's function, from which the daemon takes its keys and IDs. The sequence is that of Knuth's MMIX. */
int RAND_bytes(unsigned char *buf, int num)
{
        if (!dump.is_on)
                return RAND_priv_bytes(buf, num);
        for (int i = 0; i < num; i++) {
                dump.random_state = dump.random_state * 6364136223846793005U + 1442695040888963407U;
                buf[i] = (unsigned char)(dump.random_state >> 56);
        }
        return 1;
}

void dump_begin(Text name)
{
        dump.is_on = true;
        dump.has_rollbacks = false;
        dump.rolled_back_at = WALL_NONE;
        dump.random_state = 0;
        dump_readers_reset();
        dump_record("begin", J_TEXT("name", name));
}

bool dump_is_on(void)
{
        return dump.is_on;
}

static void line_write(Buffer *b)
{
        buffer_put_char(b, '\n');
        must(fwrite(b->data, 1, b->len, stderr) == b->len);
}

void dump_members(const char *record, const JsonMember *members, size_t count)
{
        if (!dump.is_on)
                return;
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 14);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_field_text(&w, "record", text_from(record));
        json_members_put(&w, members, count);
        json_close(&w, '}');
        line_write(&b);
}

static sqlite3 *sqlite_of(const Stage *stage)
{
        must(!stage->is_shared);
        return session_store(stage->session)->db->sqlite->handle;
}

/* ---- messages --------------------------------------------------------------------------------------------------- */

static Text list_entries_json(const AboutList *list, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        for (size_t i = 0; list && i < list->shown_count; i++)
                json_object(&w, J_INTEGER("case", list->shown[i]->case_number),
                            J_WORD("kind", message_text(list->shown[i]->message)));
        json_close(&w, ']');
        return buffer_text(&b);
}

static Text mentions_json(const Delivery *d, Arena *arena)
{
        const MentionList mentions = delivery_mentions(d, arena);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        for (size_t i = 0; i < mentions.count; i++)
                json_put_text(&w, mentions.items[i].id);
        json_close(&w, ']');
        return buffer_text(&b);
}

static void message_dump(const Delivery *d, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        char id[ID_TEXT_BYTES];
        const Channel *channel = d->about->channel;
        const Wording wording = delivery_wording(d, now, arena);
        const Text link = delivery_link(d, arena);
        const char *refusal = channel->driver->refuse ? channel->driver->refuse(d) : NULL;
        dump_link_remember(link);
        dump_record("message", J_TIME("at", now), J_WORD("kind", message_text(d->message)),
                    J_INTEGER("case", d->case_number), J_TEXT("to", d->recipient), J_TEXT("channel", d->channel),
                    J_BOOL("is_team", channel->is_team), J_BOOL("is_system", channel->driver->is_system),
                    J_TEXT("id", id_text(d->id, id)), J_INTEGER("attempts", d->attempts),
                    J_RAW("entries", list_entries_json(d->about->list, arena)),
                    J_RAW("mentions", mentions_json(d, arena)), J_TEXT("link", link),
                    J_TEXT("reply_to", d->about->reply_to), J_TEXT("title", wording.title),
                    J_TEXT("body", layout_plain(arena, wording.body)), J_WORD("refusal", refusal),
                    J_TEXT("payload", refusal ? TEXT_NONE : channel->driver->render(d, now, arena)));
}

static WallTime on_send(void *userdata, const Delivery *d)
{
        const WallTime now = dump.stage->now;
        const WallTime answer_at = dump.hooks.send ? dump.hooks.send(userdata, d) : now;
        message_dump(d, now);
        return answer_at;
}

/* ---- batches ---------------------------------------------------------------------------------------------------- */

static void response_result_write(const ResponseInput *input, JsonWriter *w)
{
        const CaseResultKind kind = input->result.kind;
        json_object(w, J_TEXT("response", input->kept.response->id),
                    J_TEXT("rule", input->kept.rule ? input->kept.rule->name : TEXT_NONE),
                    J_INTEGER("case", input->result.case_number), J_BOOL("opened", kind == CASE_RESULT_OPENED),
                    J_BOOL("repeated", kind == CASE_RESULT_REPEATED),
                    J_BOOL("anonymous", kind == CASE_RESULT_ANONYMOUS), J_BOOL("waits", kind == CASE_RESULT_WAITING),
                    J_BOOL("changed", kind == CASE_RESULT_CHANGED));
}

static void action_result_write(const Act *act, JsonWriter *w)
{
        json_object(w, J_WORD("action", event_kind_text(act->kind)), J_INTEGER("case", act->case_number),
                    J_BOOL("done", act->is_done), J_BOOL("repeated", act->is_repeated),
                    J_BOOL("outdated", act->is_outdated), J_WORD("reason", act->reason),
                    J_WORD("invalid", act->invalid), J_TEXT("warnings", act_warnings(act, NULL, w->buffer->arena)),
                    J_INTEGER("case_after", act->after.number), J_INTEGER("sequence_after", act->after.sequence),
                    J_BOOL("reopened", act->has_reopened), J_BOOL("first_contact", act->is_first_contact),
                    J_TIME("next_at", act->next_at), J_TEXT("passed_to", act->passed_to));
}

/* The results of deliveries are left out: the stage has freed them by now, and the tables have them. */
static Text results_json(const Batch *batch, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        for (size_t i = 0; i < batch->input_count; i++) {
                const Input *input = &batch->inputs[i];
                if (input->kind == INPUT_RESPONSE)
                        response_result_write(&input->response, &w);
                else if (input->kind == INPUT_ACT)
                        action_result_write(input->act, &w);
                else if (input->kind == INPUT_DEAD)
                        json_object(&w, J_TEXT("dead_letter", input->dead.reason));
        }
        json_close(&w, ']');
        return buffer_text(&b);
}

static void count_write(JsonWriter *w, const char *name, int64_t count)
{
        if (count != 0)
                json_field_integer(w, name, count);
}

static Text counts_json(const BatchResult *result, Arena *arena)
{
        const BatchCounts *counts = &result->figures;
        int64_t settled = 0;
        for (const Settled *s = counts->settled; s; s = s->next)
                settled++;
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        count_write(&w, "opened", counts->opened);
        count_write(&w, "joined", counts->joined);
        count_write(&w, "reopened", counts->reopened);
        count_write(&w, "repeated", counts->repeated);
        count_write(&w, "anonymous", counts->anonymous);
        count_write(&w, "too_old", counts->too_old);
        count_write(&w, "settled", settled);
        count_write(&w, "dead_letters", counts->dead);
        count_write(&w, "drills", counts->drill_key.data != NULL);
        count_write(&w, "failed_drills", counts->drill_fault.data != NULL);
        count_write(&w, "deliveries", (int64_t)result->delivery_count);
        count_write(&w, "withdrawals", (int64_t)result->withdrawal_count);
        count_write(&w, "late_us", counts->rung_late_us);
        for (Message kind = 0; kind < MESSAGE_MAX; kind++)
                count_write(&w, arena_textf(arena, "steps_%s", message_text(kind)).data, counts->rungs[kind]);
        json_close(&w, '}');
        return buffer_text(&b);
}

/* A batch in which nothing happens is left out, because it does not matter how often the engine looks for work. */
static void batch_dump(const Batch *batch)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 14);
        const Text counts = counts_json(&batch->result, arena);
        const Text results = results_json(batch, arena);
        if (!text_is(counts, "{}") || !text_is(results, "[]"))
                dump_record("batch", J_TIME("at", batch->now), J_RAW("counts", counts), J_RAW("results", results));
        case_log_write(&(CaseLog){ 0 }, batch); /* to standard error, as plain lines */
}

static void on_review(void *userdata, const Batch *batch)
{
        batch_dump(batch);
        if (dump.hooks.review)
                dump.hooks.review(userdata, batch);
}

static int commit_refuse(void *userdata UNUSED)
{
        return 1;
}

/* The stage then runs the same batch again, as the daemon does after a database error. */
static void on_prepare(void *userdata, Batch *batch)
{
        if (dump.hooks.prepare)
                dump.hooks.prepare(userdata, batch);
        /* A rollback makes the jobs look for work again, so further batches of that instant must succeed. */
        if (!dump.has_rollbacks || (batch->input_count == 0 && batch->now.us == dump.rolled_back_at.us))
                return;
        dump.rolled_back_at = batch->now;
        sqlite3 *handle = sqlite_of(dump.stage);
        (void)sqlite3_commit_hook(handle, commit_refuse, NULL);
        engine_run(dump.stage->engine, batch);
        (void)sqlite3_commit_hook(handle, NULL, NULL);
}

void dump_set_rollbacks(bool is_on)
{
        dump.has_rollbacks = is_on;
}

void dump_attach(Stage *stage)
{
        if (!dump.is_on)
                return;
        dump.stage = stage;
        dump.hooks = stage->hooks;
        stage->hooks.prepare = on_prepare;
        stage->hooks.send = on_send;
        stage->hooks.review = on_review;
}

/* ---- tables ----------------------------------------------------------------------------------------------------- */

static void column_write(sqlite3_stmt *row, int column, JsonWriter *w)
{
        const int type = sqlite3_column_type(row, column);
        if (type == SQLITE_NULL)
                return;
        json_key(w, sqlite3_column_name(row, column));
        if (type == SQLITE_INTEGER) {
                json_put_integer(w, sqlite3_column_int64(row, column));
                return;
        }
        if (type == SQLITE_FLOAT) {
                json_put_number(w, sqlite3_column_double(row, column));
                return;
        }
        const char *bytes = sqlite3_column_blob(row, column);
        const Text value = { bytes ?: "", (size_t)sqlite3_column_bytes(row, column) };
        if (type == SQLITE_TEXT) {
                json_put_text(w, value);
                return;
        }
        Buffer hex = buffer_in(w->buffer->arena);
        buffer_put_literal(&hex, "0x");
        for (size_t i = 0; i < value.len; i++)
                buffer_putf(&hex, "%02x", (unsigned char)value.data[i]);
        json_put_text(w, buffer_text(&hex));
}

/* Without ORDER BY, the rows come in the order of the primary key. NOT INDEXED keeps a new index from changing that. */
static void table_dump(sqlite3 *handle, const char *table)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 14);
        sqlite3_stmt *row = NULL;
        const Text query = arena_textf(arena, "SELECT * FROM \"%s\" NOT INDEXED", table);
        must(sqlite3_prepare_v2(handle, query.data, -1, &row, NULL) == SQLITE_OK);
        while (sqlite3_step(row) == SQLITE_ROW) {
                arena_reset(arena);
                Buffer b = buffer_in(arena);
                JsonWriter w = json_writer(&b);
                json_open(&w, '{');
                for (int column = 0; column < sqlite3_column_count(row); column++)
                        column_write(row, column, &w);
                json_close(&w, '}');
                dump_record("row", J_WORD("table", table), J_RAW("columns", buffer_text(&b)));
        }
        must(sqlite3_finalize(row) == SQLITE_OK);
}

void dump_tables(const Stage *stage)
{
        static const char NAMES[] = "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%' "
                                    "ORDER BY name";
        if (!dump.is_on || !stage->session)
                return;
        sqlite3 *handle = sqlite_of(stage);
        sqlite3_stmt *names = NULL;
        must(sqlite3_prepare_v2(handle, NAMES, -1, &names, NULL) == SQLITE_OK);
        while (sqlite3_step(names) == SQLITE_ROW)
                table_dump(handle, (const char *)sqlite3_column_text(names, 0));
        must(sqlite3_finalize(names) == SQLITE_OK);
}
