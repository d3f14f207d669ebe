/* erasure.c - who has asked to be forgotten, and how what is theirs is known, also when it comes again. */
#include "cases/erasure.h"

#include <errno.h>

#include "base/base64.h"
#include "classify/stored_schema.h"
#include "cluster/cluster.h"
#include "format/record_file.h"
#include "rules/guest.h"
#include "store/cases.h"
#include "store/id.h"
#include "store/responses.h"
#include "store/retention.h"
#include "txn/scheduler.h"
#include "values/customer_id.h"

enum {
        LETTERS_AT_ONCE = 64,
        IDS_TRIED_MAX = 1024 /* of the words of a record that cannot be read */
};

/* No source has that name. */
Text erasure_mark(Text key, Text id, Arena *arena)
{
        return id_mark(key, TEXT(""), id, arena);
}

/* Earlier versions stored the mark of the id as it was written. */
size_t erasure_marks(Text keys, Text id, Arena *arena, Text **ret)
{
        const Text normal = customer_key(arena, id);
        size_t count = 0, capacity = 0;
        *ret = NULL;
        for (Text key; text_split(&keys, ' ', &key);)
                for (int as_written = 0; as_written <= !text_equal(normal, id); as_written++) {
                        *ret = arena_grow(arena, *ret, count, &capacity, sizeof(Text));
                        (*ret)[count++] = erasure_mark(key, as_written ? id : normal, arena);
                }
        return count;
}

int erasure_requested_at(Session *session, Text customer, Arena *arena, WallTime *ret)
{
        Text *marks;
        int r = 0;
        *ret = WALL_NONE;
        for (size_t i = erasure_marks(session_hash_keys(session), customer, arena, &marks); i > 0 && r >= 0; i--) {
                WallTime at = WALL_NONE;
                r = store_forgotten_at(session_store(session), marks[i - 1], &at);
                *ret = wall_later(*ret, at);
        }
        return r;
}

/* ---- whose a dead letter is ------------------------------------------------------------------------------------- */

static bool is_of_id(char c)
{
        return char_is_letter(c) || char_is_digit(c) || c == '-' || c == '_';
}

/* Not as a part of a longer one; but what is no text has lengths beside it, which may look like letters. */
static bool bytes_name(Text bytes, bool is_text, Text id)
{
        for (size_t from = 0; from + id.len <= bytes.len;) {
                const char *at = memmem(bytes.data + from, bytes.len - from, id.data, id.len);
                if (!at)
                        return false;
                bool begins = at == bytes.data || !is_of_id(at[-1]);
                bool ends = at + id.len == bytes.data + bytes.len || !is_of_id(at[id.len]);
                if ((begins && ends) || !is_text)
                        return true;
                from = (size_t)(at - bytes.data) + 1;
        }
        return false;
}

/* Broken JSON can still name a customer as "AB\/17". Its last string may lack the closing quote. */
static void unescaped_put(Buffer *b, Text json, Arena *arena)
{
        bool has_escape = false;
        for (size_t i = 0, start = 0; i <= json.len; i++) {
                if (i + 1 < json.len && json.data[i] == '\\') {
                        has_escape = true;
                        i++;
                } else if (i == json.len || json.data[i] == '"') {
                        const Text part = { json.data + start, i - start };
                        const JsonValue *string;
                        if (has_escape && json_read_in(arena, arena_join(arena, TEXT("\""), part, TEXT("\"")), &string) == JSON_FAULT_NONE)
                                buffer_put(b, arena_join(arena, TEXT("\""), json_text(string)));
                        has_escape = false;
                        start = i + 1;
                }
        }
}

static Text letter_declared_integer(const Txn *tx, const DeadLetterRow *row)
{
        return record_key_declared_integer(config_source_of(tx->config, row->place.topic), row->key, tx->arena);
}

/* Key, the values of its headers, and value, with a quote between them. A key that key_type declares an integer is left
 * out, because its bytes may spell another customer's ID. */
static Text letter_bytes(const Txn *tx, const DeadLetterRow *row)
{
        Arena *arena = tx->arena;
        const JsonValue *headers = NULL;
        Buffer b = buffer_in(arena);
        if (!letter_declared_integer(tx, row).data)
                buffer_put(&b, row->key);
        buffer_put_char(&b, '"');
        if (row->headers.data && json_read_in(arena, row->headers, &headers) == JSON_FAULT_NONE)
                for (JsonWalk walk = json_walk(headers); json_next(&walk);) {
                        buffer_put(&b, base64_read(json_text(json_at(walk.value, 1)), arena));
                        buffer_put_char(&b, '"');
                }
        const Text value = dead_letter_json(tx->store, tx->config, row, arena);
        buffer_put(&b, value);
        if (value.len > 0)
                unescaped_put(&b, value, arena);
        return buffer_text(&b);
}

static bool letter_parse(const Txn *tx, const DeadLetterRow *row, const JsonValue **ret_root)
{
        if (row->value.len == 0 || text_is(row->reason, DEAD_LETTER_POISON))
                return false;
        const Text json = dead_letter_json(tx->store, tx->config, row, tx->arena);
        return json_read_in(tx->arena, json, ret_root) == JSON_FAULT_NONE;
}

/* An unreadable body, or one with many responses, may name other customers than the key does. */
static bool letter_is_one_readable_object(const Txn *tx, const DeadLetterRow *row)
{
        const Source *source = config_source_of(tx->config, row->place.topic);
        const JsonValue *root;
        if (source && source->format && source->format->split)
                return false;
        return letter_parse(tx, row, &root) && json_type(root) == JSON_OBJECT;
}

/* Lists the digits of the key and of the headers that are binary integers, which a search of the bytes would miss. */
static size_t letter_integers(const Txn *tx, const DeadLetterRow *row, Text **ret)
{
        Arena *arena = tx->arena;
        const RecordContext context = record_context_of_letter(row->key, row->headers, arena);
        size_t count = 0;
        *ret = arena_array(arena, Text, context.header_count + 1);
        const Text declared = letter_declared_integer(tx, row);
        const Text key = declared.data ? declared : record_part_integer(context.key, arena);
        if (key.data)
                (*ret)[count++] = key;
        for (size_t i = 0; i < context.header_count; i++) {
                const Text digits = record_part_integer(context.headers[i].value, arena);
                if (digits.data)
                        (*ret)[count++] = digits;
        }
        return count;
}

/* Returns the customer that the source's mapping finds in the body or, even if that is unreadable, in the key and the
 * headers. */
static Text letter_customer(const Txn *tx, const Source *source, const DeadLetterRow *row)
{
        const Text json = dead_letter_salvage(tx->store, tx->config, source, row, tx->arena);
        const JsonValue *root;
        if (json_read_in(tx->arena, json, &root) != JSON_FAULT_NONE)
                return TEXT_NONE;
        return response_customer(source, &tx->config->fields, root, tx->arena);
}

/* As far as it can be read: the case that an act is about, or of an answer only the customer; else zeros. What has killed
 * the process is not read again. */
static int letter_read(const Txn *tx, const DeadLetterRow *row, Case *ret)
{
        const Source *source = config_source_of(tx->config, row->place.topic);
        const JsonValue *root;
        int64_t number;
        *ret = (Case){ 0 };
        if (!source || text_is(row->reason, DEAD_LETTER_POISON))
                return 0;
        if (source != tx->config->acts) {
                ret->customer = letter_customer(tx, source, row);
                return 0;
        }
        if (!letter_parse(tx, row, &root))
                return 0;
        const JsonValue *named = json_get(root, TEXT("case"));
        CaseId id;
        int r = json_integer(named, &number) || text_integer(json_text(named), &number) ? 0
                : id_parse(json_text(named), &id) ? store_case_number(tx->store, id, &number)
                                                  : -ENOENT;
        if (r >= 0)
                r = store_case_load(tx->store, number, tx->arena, ret);
        return r == -ENOENT ? 0 : r;
}

static int letter_look(const Txn *tx, DeadLetterRow row, ErasureIds ids, Arena *arena, FoundLetters *found)
{
        Case about;
        char uuid[ID_TEXT_BYTES];
        int r = letter_read(tx, &row, &about);
        const Text whose = about.customer.data || about.number == 0 ? about.customer : id_text(about.id, uuid);
        Text value = dead_letter_json(tx->store, tx->config, &row, tx->arena);
        const bool is_searched = !whose.data || !letter_is_one_readable_object(tx, &row);
        const Text bytes = is_searched ? letter_bytes(tx, &row) : TEXT_NONE, lower = arena_lower(tx->arena, bytes);
        Text *integers = NULL;
        const size_t integer_count = is_searched ? letter_integers(tx, &row, &integers) : 0;
        bool is_text = value.len == 0 || !(memchr(value.data, '\0', value.len) || record_file_is_binary(value));
        bool is_theirs = false, is_named = false;
        for (const Text *id = ids.items; id < ids.items + ids.count; id++) {
                is_theirs |= customer_equal(whose, *id);
                is_named |= bytes_name(customer_is_address(*id) ? lower : bytes, is_text, customer_key(tx->arena, *id));
                is_named |= text_is_among(*id, integers, integer_count);
        }
        found->up_to = row.row;
        if (r < 0 || !(is_theirs || is_named))
                return r;
        if (!is_theirs)
                dead_letter_erase(&row, tx->arena);
        Text *texts[] = { &row.place.topic, &row.reason, &row.key, &row.value, &row.headers };
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                *texts[i] = arena_text(arena, *texts[i]);
        found->items = arena_grow(arena, found->items, found->count, &found->capacity, sizeof(FoundLetter));
        found->items[found->count++] = (FoundLetter){ row, is_theirs };
        return 0;
}

int erasure_find_letters(Session *session, ErasureIds ids, Arena *arena, FoundLetters *letters)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const Txn tx = txn_new(session, scratch, WALL_NONE);
        int count, r;
        do {
                DeadLetterRow *rows;
                arena_reset(scratch);
                r = count = store_dead_letters_whole(session_store(session), letters->up_to, LETTERS_AT_ONCE, scratch,
                                                     &rows);
                for (int i = 0; i < count && r >= 0; i++)
                        r = letter_look(&tx, rows[i], ids, arena, letters);
        } while (count > 0 && r >= 0);
        return r;
}

/* ---- whose a stored webhook is ---------------------------------------------------------------------------------- */

static DeadLetterRow webhook_as_letter(const StoredWebhook *row)
{
        return (DeadLetterRow){ .place = { .topic = row->topic }, .reason = TEXT(""), .value = row->value };
}

static bool webhook_has_several_responses(const Txn *tx, const StoredWebhook *row)
{
        const Source *source = config_source_of(tx->config, row->topic);
        return source && source->format && source->format->split;
}

/* A customer who has no case yet can only be named by what is in the webhook, which may be their address. */
static bool webhook_has_address(const Txn *tx, const StoredWebhook *row, ErasureIds ids)
{
        const Source *source = config_source_of(tx->config, row->topic);
        const Place place = { .topic = row->topic, .record_time = row->received_at };
        const JsonValue *root;
        Response response;
        if (!source || json_read_in(tx->arena, row->value, &root) != JSON_FAULT_NONE)
                return false;
        if (response_read(source, &tx->config->fields, root, &place, tx->arena, &response))
                return false;
        const Text address = response_text(&response, FIELD_EMAIL);
        for (size_t i = 0; address.data && i < ids.count; i++)
                if (customer_equal(address, ids.items[i]))
                        return true;
        return false;
}

static int webhook_match(const Txn *tx, const StoredWebhook *row, ErasureIds ids, Arena *arena, FoundWebhooks *found)
{
        if (webhook_has_several_responses(tx, row))
                return 0;
        FoundLetters match = { 0 };
        const int r = letter_look(tx, webhook_as_letter(row), ids, tx->arena, &match);
        if (r < 0)
                return r;
        const bool is_theirs = (match.count > 0 && match.items[0].is_theirs) || webhook_has_address(tx, row, ids);
        if (match.count == 0 && !is_theirs)
                return 0;

        const StoredWebhook copy = { .row = row->row,
                                     .topic = arena_text(arena, row->topic),
                                     .received_at = row->received_at,
                                     .value = is_theirs ? arena_text(arena, row->value) : TEXT_NONE };
        found->items = arena_grow(arena, found->items, found->count, &found->capacity, sizeof(FoundWebhook));
        found->items[found->count++] = (FoundWebhook){ copy, is_theirs };
        return 0;
}

int erasure_find_webhooks(Session *session, ErasureIds ids, Arena *arena, FoundWebhooks *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const Txn tx = txn_new(session, scratch, WALL_NONE);
        FoundWebhooks found = { 0 };
        int count, r;
        int64_t after = 0;
        do {
                StoredWebhook *rows;
                arena_reset(scratch);
                r = count = store_webhooks_after(tx.store, after, LETTERS_AT_ONCE, scratch, &rows);
                for (int i = 0; i < count && r >= 0; after = rows[i++].row)
                        r = webhook_match(&tx, &rows[i], ids, arena, &found);
        } while (count > 0 && r >= 0);
        if (r >= 0)
                *ret = found;
        return r;
}

static int webhooks_erase(const Txn *tx, ErasureIds ids)
{
        FoundWebhooks found = { 0 };
        int r = erasure_find_webhooks(tx->session, ids, tx->arena, &found);
        for (size_t i = 0; i < found.count && r >= 0; i++)
                r = store_webhook_remove(tx->store, &found.items[i].row);
        return r;
}

/* ---- the wish --------------------------------------------------------------------------------------------------- */

int erasure_begin(Txn *tx, WallTime at)
{
        ForgettingRow row = session_erasures(tx->session);
        row.asked_at = wall_later(row.asked_at, at);
        cluster_invalidate(tx->writer->cluster, STALE_CUSTOMER);
        return store_forgetting_save(tx->store, &row);
}

static int id_erase(const Txn *tx, Text id, WallTime now)
{
        const Text mark = erasure_mark(session_reply_key(tx->session), customer_key(tx->arena, id), tx->arena);
        CaseId case_id;
        int64_t number;
        int r = store_forgotten_add(tx->store, mark, now);
        if (r >= 0)
                r = id_parse(id, &case_id) ? store_case_number(tx->store, case_id, &number) : -ENOENT;
        return r == -ENOENT ? store_customer_forget(tx->store, id) : r < 0 ? r : store_case_forget(tx->store, number);
}

int erasure_request(Session *session, ErasureIds ids, WallTime now, Arena *arena, FoundLetters *letters)
{
        must(ids.count > 0 && ids.items[0].len > 0);
        Txn tx = txn_new(session, arena, now);
        now = txn_trusted_now(&tx); /* or what they say until a wrong clock's time would never be heard */
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = erasure_begin(&tx, now);
        if (r >= 0)
                r = erasure_find_letters(session, ids, arena, letters);
        for (size_t i = 0; i < letters->count && r >= 0; i++)
                r = store_dead_letter_erase(session_store(session), letters->items[i].row.row);
        if (r >= 0)
                r = webhooks_erase(&tx, ids);
        for (size_t i = 0; i < ids.count && r >= 0; i++)
                r = id_erase(&tx, ids.items[i], now);
        r = cluster_end(&tx, r);
        if (r < 0)
                return r;
        (void)!session_reload(session, STALE_CUSTOMER); /* else the next transaction does */
        scheduler_invalidate(tx.writer->scheduler, STALE_CUSTOMER);
        return 0;
}

/* ---- what comes again ------------------------------------------------------------------------------------------- */

/* 1: they have asked for it since. */
static int is_forgotten(const Txn *tx, Text customer, WallTime since)
{
        WallTime at;
        if (customer.len == 0 || since.us > session_erasures(tx->session).asked_at.us)
                return 0;
        int r = erasure_requested_at(tx->session, customer, tx->arena, &at);
        return r < 0 ? r : wall_is_set(at) && since.us <= at.us;
}

int response_is_erased(const Txn *tx, Response *r)
{
        ResponseRow *rows;
        if (!txn_has_erasures(tx))
                return 0;
        char uuid[ID_TEXT_BYTES];
        Text id = response_text(r, FIELD_CUSTOMER);
        if (!id.data)
                id = id_text(id_of_case(r->submitted, r->source->name, r->id), uuid);
        /* A guest ID belongs to this one response, so a later record is only a copy of it. */
        const bool has_guest_id = r->lacks_customer_id && text_starts(id, TEXT(GUEST_ID_PREFIX));
        const WallTime since = has_guest_id ? WALL_NONE : wall_earlier(r->submitted, r->place.record_time);
        int found = is_forgotten(tx, id, since);
        if (found == 0 && !response_text(r, FIELD_CUSTOMER).data && response_text(r, FIELD_EMAIL).data)
                found = is_forgotten(tx, response_text(r, FIELD_EMAIL), since);
        if (found != 0)
                return found;
        return store_responses_of_id(tx->store,
                                     id_mark(session_reply_key(tx->session), r->source->name, r->id, tx->arena),
                                     tx->arena, &rows);
}

/* Only marks are left to compare with: what stands between two quotes is tried, and each word. */
static int bytes_are_forgotten(const Txn *tx, Text bytes)
{
        int r = 0, tried = 0;
        for (size_t i = 0, quoted = 0, word = 0; i <= bytes.len && r == 0 && tried < IDS_TRIED_MAX; i++) {
                if (i < bytes.len && is_of_id(bytes.data[i]))
                        continue;
                r = is_forgotten(tx, (Text){ bytes.data + word, i - word }, WALL_NONE);
                tried += i > word;
                if (r == 0 && (i == bytes.len || bytes.data[i] == '"')) {
                        r = quoted < word ? is_forgotten(tx, (Text){ bytes.data + quoted, i - quoted }, WALL_NONE) : 0;
                        tried += quoted < word;
                        quoted = i + 1;
                }
                word = i + 1;
        }
        return r;
}

static int letter_names_erased_customer(const Txn *tx, const DeadLetterRow *row)
{
        Text *integers;
        const size_t count = letter_integers(tx, row, &integers);
        int r = 0;
        for (size_t i = 0; i < count && i < IDS_TRIED_MAX && r == 0; i++)
                r = is_forgotten(tx, integers[i], WALL_NONE);
        return r != 0 ? r : bytes_are_forgotten(tx, letter_bytes(tx, row));
}

/* Without decoding, which may need a query that cannot be pipelined. */
void dead_letter_prefetch(const Txn *tx, const DeadLetterRow *row)
{
        if (row->value.len > 0 && wall_is_set(session_erasures(tx->session).asked_at))
                (void)bytes_are_forgotten(tx, row->value);
}

/* The Kafka timestamp is ignored: an old record that is produced again gets a new one. */
int dead_letter_is_erased(const Txn *tx, const DeadLetterRow *row)
{
        const Source *source = config_source_of(tx->config, row->place.topic);
        const bool has_requests = wall_is_set(session_erasures(tx->session).asked_at);
        Case about;
        if (source && source->is_confidential)
                return 1;
        if (!txn_has_erasures(tx) || (!has_requests && source != tx->config->acts))
                return 0;
        int r = letter_read(tx, row, &about);
        if (r < 0 || about.number > 0)
                return r < 0 ? r : case_is_forgotten(&about);
        if (!has_requests)
                return 0;
        r = is_forgotten(tx, about.customer, WALL_NONE);
        if (r != 0 || (about.customer.data && letter_is_one_readable_object(tx, row)))
                return r;
        return letter_names_erased_customer(tx, row);
}

/* The case that an action names may still wait to be erased, so its customer is looked up too. */
static int letter_sweep(const Txn *tx, const DeadLetterRow *row)
{
        Case about;
        int r = dead_letter_is_erased(tx, row);
        if (r == 0 && (r = letter_read(tx, row, &about)) >= 0)
                r = is_forgotten(tx, about.customer, row->recorded_at);
        return r > 0 ? store_dead_letter_erase(tx->store, row->row) : r;
}

static int webhook_sweep(const Txn *tx, const StoredWebhook *row)
{
        if (webhook_has_several_responses(tx, row))
                return 0;
        const DeadLetterRow letter = webhook_as_letter(row);
        Case about;
        int r = letter_read(tx, &letter, &about);
        if (r >= 0)
                r = is_forgotten(tx, about.customer, row->received_at);
        return r > 0 ? store_webhook_remove(tx->store, row) : r;
}

/* A restored backup may have webhooks of customers who were erased after it was made. */
static int webhooks_sweep(const Txn *tx)
{
        int count, r;
        int64_t after = 0;
        do {
                StoredWebhook *rows;
                const ArenaMark start = arena_mark(tx->arena);
                r = count = store_webhooks_after(tx->store, after, LETTERS_AT_ONCE, tx->arena, &rows);
                for (int i = 0; i < count && r >= 0; after = rows[i++].row)
                        r = webhook_sweep(tx, &rows[i]);
                arena_rewind(tx->arena, start);
        } while (count > 0 && r >= 0);
        return r;
}

int erasure_sweep_letters(const Txn *tx, WallTime until)
{
        int count, r;
        int64_t after = 0;
        do {
                DeadLetterRow *rows;
                const ArenaMark start = arena_mark(tx->arena);
                r = count = store_dead_letters_whole(tx->store, after, LETTERS_AT_ONCE, tx->arena, &rows);
                for (int i = 0; i < count && r >= 0; after = rows[i++].row)
                        r = wall_before(until, rows[i].recorded_at) ? 0 : letter_sweep(tx, &rows[i]);
                arena_rewind(tx->arena, start);
        } while (count > 0 && r >= 0);
        return r < 0 ? r : webhooks_sweep(tx);
}
