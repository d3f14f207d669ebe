#include "base/json.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <yyjson.h>

#include "base/encoding.h"

enum {
        DEPTH_MAX = 1024
};

static const JsonValue *ours(const yyjson_val *value)
{
        return (const JsonValue *)(const void *)value;
}

/* The library's readers take a pointer to non-const, but only read. */
static yyjson_val *lent(const JsonValue *value)
{
        return (yyjson_val *)(uintptr_t)value;
}

static const char *const json_fault_texts[JSON_FAULT_MAX] = {
        [JSON_FAULT_NONE] = "readable",
        [JSON_FAULT_EMPTY] = "empty",
        [JSON_FAULT_TOO_LONG] = "too long",
        [JSON_FAULT_TOO_DEEP] = "nested too deep",
        [JSON_FAULT_NOT_JSON] = "not JSON",
        [JSON_FAULT_DUPLICATE_KEY] = "an object has a duplicate key",
};
DEFINE_TEXT(JsonFault, json_fault)

/* Survey objects are small. The keys of larger ones are sorted. */
enum {
        FEW_KEYS_MAX = 64
};

static int key_compare(const void *a, const void *b)
{
        const Text *x = a, *y = b;
        return text_compare(*x, *y);
}

static bool many_keys_repeat(yyjson_val *object, size_t count, Arena *arena)
{
        Text *keys = arena_array(arena, Text, count);
        yyjson_obj_iter it = yyjson_obj_iter_with(object);
        for (size_t i = 0; i < count; i++) {
                yyjson_val *key = yyjson_obj_iter_next(&it);
                keys[i] = (Text){ yyjson_get_str(key), yyjson_get_len(key) };
        }
        qsort(keys, count, sizeof(Text), key_compare);
        for (size_t i = 1; i < count; i++)
                if (text_equal(keys[i - 1], keys[i]))
                        return true;
        return false;
}

enum {
        MARKS = 64
};

/* By the length and three of the bytes. An empty key has its quote before it, and its closing NUL. */
static size_t key_mark(yyjson_val *key)
{
        const size_t len = unsafe_yyjson_get_len(key);
        const unsigned char *bytes = (const unsigned char *)key->uni.str;
        return (len * 9 + bytes[0] * 5U + bytes[len / 2] * 3U + *(bytes + len - 1)) % MARKS;
}

/* Is this key of the object one of those before it? */
static bool key_stands_before(yyjson_val *object, yyjson_val *sought)
{
        yyjson_obj_iter it = yyjson_obj_iter_with(object);
        for (yyjson_val *key; (key = yyjson_obj_iter_next(&it)) != sought;)
                if (unsafe_yyjson_equals_strn(key, sought->uni.str, unsafe_yyjson_get_len(sought)))
                        return true;
        return false;
}

static JsonFault container_check(yyjson_val *container, unsigned depth_left, Arena *arena)
{
        if (depth_left == 0)
                return JSON_FAULT_TOO_DEEP;
        const bool is_object = unsafe_yyjson_is_obj(container);
        size_t count = unsafe_yyjson_get_len(container);
        const bool has_few_keys = is_object && count <= FEW_KEYS_MAX;
        if (is_object && !has_few_keys && many_keys_repeat(container, count, arena))
                return JSON_FAULT_DUPLICATE_KEY;
        uint64_t seen = 0; /* a key whose mark is new is new */
        for (yyjson_val *at = unsafe_yyjson_get_first(container); count > 0; count--) {
                if (has_few_keys) {
                        const uint64_t mark = UINT64_C(1) << key_mark(at);
                        if (seen & mark && key_stands_before(container, at))
                                return JSON_FAULT_DUPLICATE_KEY;
                        seen |= mark;
                }
                at += is_object;
                if (!unsafe_yyjson_is_ctn(at)) {
                        at++;
                        continue;
                }
                JsonFault fault = container_check(at, depth_left - 1, arena);
                if (fault != JSON_FAULT_NONE)
                        return fault;
                at = unsafe_yyjson_get_next(at);
        }
        return JSON_FAULT_NONE;
}

typedef struct JsonMemory {
        Arena *arena;
        size_t bytes_left;
        bool is_exhausted;
} JsonMemory;

static void *arena_realloc(void *userdata, void *old, size_t old_size, size_t size)
{
        JsonMemory *memory = userdata;
        memory->is_exhausted |= size > memory->bytes_left;
        if (memory->is_exhausted)
                return NULL;
        memory->bytes_left -= size;
        return arena_stretch(memory->arena, old, old_size, MAX_OF(old_size, size));
}

static void *arena_malloc(void *userdata, size_t size)
{
        return arena_realloc(userdata, NULL, 0, size);
}

static void arena_forget(void *userdata UNUSED, void *pointer UNUSED)
{
}

/* Java and JavaScript cut strings by UTF-16 units, which can split an emoji. 1: the text starts with the escape of a high
 * surrogate; 2: of a low one; 0: neither. */
static int surrogate_half(Text text)
{
        if (text.len < 6 || !text_starts(text, TEXT("\\u")) || char_lower(text.data[2]) != 'd' ||
            strspn(text.data + 2, "0123456789abcdefABCDEF") < 4)
                return 0;
        return char_lower(text.data[3]) >= 'c' ? 2 : text.data[3] >= '8';
}

/* A copy with U+FFFD for every unpaired surrogate. */
static char *surrogates_replace(Arena *arena, Text text)
{
        char *copy = memcpy(arena_alloc(arena, text.len + 1), text.data, text.len);
        for (size_t i = 0; i < text.len; i++) {
                Text rest = { copy + i, text.len - i };
                int half = surrogate_half(rest);
                if (half == 1 && surrogate_half(text_from_offset(rest, 6)) == 2)
                        i += 11;
                else if (half > 0)
                        memcpy(copy + i, "\\ufffd", 6);
                else if (copy[i] == '\\')
                        i++;
        }
        return copy;
}

/* A broken character becomes U+FFFD, because it must not cost the whole response. */
static bool may_have_broken_character(Text text)
{
        return text.len > 0 && (memmem(text.data, text.len, "\\u", 2) || !text_is_utf8(text));
}

static JsonFault document_read(Arena *arena, Text text, size_t memory_bytes, yyjson_doc **ret, yyjson_read_err *reterr)
{
        JsonMemory memory = { arena, memory_bytes };
        yyjson_alc in_arena = { arena_malloc, arena_realloc, arena_forget, &memory };
        /* The bytes are only written with the in-situ flag. */
        *ret = yyjson_read_opts((char *)(uintptr_t)text.data, text.len, YYJSON_READ_BIGNUM_AS_RAW, &in_arena, reterr);
        if (!*ret && !memory.is_exhausted && may_have_broken_character(text)) {
                const Text valid = text_convert(arena, text, "UTF-8").text;
                *ret = yyjson_read_opts(surrogates_replace(arena, valid), valid.len, YYJSON_READ_BIGNUM_AS_RAW, &in_arena,
                                        reterr);
        }
        if (*ret)
                return JSON_FAULT_NONE;
        if (memory.is_exhausted)
                return JSON_FAULT_TOO_LONG;
        return text_trim(text).len == 0 ? JSON_FAULT_EMPTY : JSON_FAULT_NOT_JSON;
}

JsonFault json_read(Arena *arena, Text text, JsonLimits limits, const JsonValue **ret_root)
{
        must(limits.depth_max >= 1 && limits.depth_max <= DEPTH_MAX);
        yyjson_doc *doc;
        JsonFault fault = text.len > limits.bytes_max ? JSON_FAULT_TOO_LONG : document_read(arena, text, SIZE_MAX, &doc, NULL);
        if (fault == JSON_FAULT_NONE && unsafe_yyjson_is_ctn(doc->root))
                fault = container_check(doc->root, limits.depth_max, arena);
        if (fault == JSON_FAULT_NONE)
                *ret_root = ours(yyjson_doc_get_root(doc));
        return fault;
}

JsonFault json_read_in(Arena *arena, Text text, const JsonValue **ret_root)
{
        return json_read_bounded(arena, text, SIZE_MAX, ret_root);
}

JsonFault json_read_bounded(Arena *arena, Text text, size_t memory_bytes, const JsonValue **ret_root)
{
        yyjson_doc *doc;
        JsonFault fault = document_read(arena, text, memory_bytes, &doc, NULL);
        if (fault == JSON_FAULT_NONE)
                *ret_root = ours(yyjson_doc_get_root(doc));
        return fault;
}

Text json_format(Arena *arena, const JsonValue *value)
{
        const yyjson_alc in_arena = { arena_malloc, arena_realloc, arena_forget, &(JsonMemory){ arena, SIZE_MAX } };
        Text text;
        text.data = yyjson_val_write_opts(lent(value), YYJSON_WRITE_NOFLAG, &in_arena, &text.len, NULL);
        must(text.data != NULL);
        return text;
}

bool json_is_whole(Arena *arena, Text text, size_t *ret_offset)
{
        yyjson_doc *doc;
        yyjson_read_err error = { 0 };
        bool is_whole = document_read(arena, text, SIZE_MAX, &doc, &error) == JSON_FAULT_NONE;
        if (!is_whole)
                *ret_offset = MIN_OF(error.pos, text.len);
        return is_whole;
}

JsonType json_type(const JsonValue *value)
{
        static const JsonType types[YYJSON_TYPE_MASK + 1] = {
                [YYJSON_TYPE_NULL] = JSON_NULL,  [YYJSON_TYPE_BOOL] = JSON_BOOL, [YYJSON_TYPE_NUM] = JSON_REAL,
                [YYJSON_TYPE_RAW] = JSON_HUGE,   [YYJSON_TYPE_STR] = JSON_TEXT,  [YYJSON_TYPE_ARR] = JSON_ARRAY,
                [YYJSON_TYPE_OBJ] = JSON_OBJECT,
        };
        if (!value)
                return JSON_ABSENT;
        JsonType type = types[yyjson_get_type(lent(value))];
        return type == JSON_REAL && !yyjson_is_real(lent(value)) ? JSON_INTEGER : type;
}

bool json_is_true(const JsonValue *value)
{
        return yyjson_is_true(lent(value));
}

Text json_text(const JsonValue *value)
{
        yyjson_val *v = lent(value);
        if (yyjson_is_str(v))
                return (Text){ yyjson_get_str(v), yyjson_get_len(v) };
        if (yyjson_is_raw(v))
                return (Text){ yyjson_get_raw(v), yyjson_get_len(v) };
        return TEXT_NONE;
}

bool json_integer(const JsonValue *value, int64_t *ret)
{
        yyjson_val *v = lent(value);
        if (!yyjson_is_int(v) || (yyjson_is_uint(v) && yyjson_get_uint(v) > INT64_MAX))
                return false;
        *ret = yyjson_get_sint(v);
        return true;
}

bool json_unsigned(const JsonValue *value, uint64_t *ret)
{
        yyjson_val *v = lent(value);
        if (!yyjson_is_uint(v))
                return false;
        *ret = yyjson_get_uint(v);
        return true;
}

bool json_number(const JsonValue *value, double *ret)
{
        yyjson_val *v = lent(value);
        if (!yyjson_is_num(v))
                return false;
        *ret = yyjson_get_num(v);
        return true;
}

const JsonValue *json_get(const JsonValue *object, Text key)
{
        return ours(yyjson_obj_getn(lent(object), key.data, key.len));
}

const JsonValue *json_at(const JsonValue *array, size_t index)
{
        return ours(yyjson_arr_get(lent(array), index));
}

size_t json_count(const JsonValue *value)
{
        return yyjson_is_obj(lent(value)) ? yyjson_obj_size(lent(value)) : yyjson_arr_size(lent(value));
}

JsonWalk json_walk(const JsonValue *value)
{
        JsonWalk walk = { .left = json_count(value), .is_object = json_type(value) == JSON_OBJECT };
        if (walk.left > 0)
                walk.next = ours(unsafe_yyjson_get_first(lent(value)));
        return walk;
}

bool json_next(JsonWalk *walk)
{
        if (walk->left == 0)
                return false;
        walk->left--;
        if (walk->is_object) {
                walk->key = json_text(walk->next);
                walk->value = ours(unsafe_yyjson_get_next(lent(walk->next)));
        } else {
                walk->value = walk->next;
        }
        walk->next = ours(unsafe_yyjson_get_next(lent(walk->value)));
        return true;
}

static void comma(JsonWriter *w)
{
        if (w->needs_comma)
                buffer_put_char(w->buffer, ',');
        w->needs_comma = true;
}

void json_open(JsonWriter *w, char bracket)
{
        comma(w);
        buffer_put_char(w->buffer, bracket);
        w->needs_comma = false;
}

void json_close(JsonWriter *w, char bracket)
{
        buffer_put_char(w->buffer, bracket);
        w->needs_comma = true;
}

static void put_escaped(Buffer *b, unsigned code)
{
        static const char meant[] = "\"\\\n\r\t", written[] = "\"\\nrt";
        const char *found = code > 0 && code < 0x80 ? strchr(meant, (int)code) : NULL;
        if (found)
                buffer_put(b, (Text){ (char[]){ '\\', written[found - meant] }, 2 });
        else
                buffer_putf(b, "\\u%04x", code);
}

/* Are the next eight bytes such as most are: ASCII that stays as it is? Each byte that does not has its highest bit in
 * `odd`; what it borrows or carries can only mark others besides. */
static bool are_plain(const char *bytes, bool is_json)
{
        static const uint64_t each = UINT64_MAX / 0xff;
        uint64_t eight;
        memcpy(&eight, bytes, sizeof(eight));
        uint64_t odd = eight | (eight + each);
        if (!is_json)
                odd |= (eight - each * ' ') | ((eight ^ each * '"') - each) | ((eight ^ each * '\\') - each);
        return (odd & each * 0x80) == 0;
}

/* Bytes that belong to no character become U+FFFD. is_json: quotes, backslashes and white space are meant as they are. */
static void put_clean(Buffer *b, Text text, bool is_json)
{
        const char *start = text.data;
        while (text.len > 0) {
                bool has_eight = text.len >= sizeof(uint64_t) && are_plain(text.data, is_json);
                char byte = text.data[0];
                if (has_eight || (byte >= 0x20 && byte < 0x7f && (is_json || (byte != '"' && byte != '\\')))) {
                        text = text_from_offset(text, has_eight ? sizeof(uint64_t) : 1);
                        continue;
                }
                Character c = text_next(&text);
                if (!c.is_broken && (c.code < 0x7f ? is_json : !character_steers(c.code)))
                        continue;
                buffer_put(b, (Text){ start, (size_t)(c.bytes.data - start) });
                start = text.data;
                if (c.is_broken)
                        buffer_put_character(b, c.code);
                else
                        put_escaped(b, c.code);
        }
        buffer_put(b, (Text){ start, (size_t)(text.data - start) });
}

/* Copies it if it stays as it is. The last eight bytes may overlap those before; fewer are filled up with blanks. */
static bool plain_copy(char *to, Text text)
{
        uint64_t few = UINT64_C(0x2020202020202020);
        if (text.len < sizeof(few)) {
                for (size_t i = 0; i < text.len; i++)
                        few = few << 8 | (uint8_t)(to[i] = text.data[i]);
                return are_plain((const char *)&few, false);
        }
        const size_t last = text.len - sizeof(few);
        bool is_plain = are_plain(memcpy(to + last, text.data + last, sizeof(few)), false);
        for (size_t i = 0; i < last; i += sizeof(few))
                is_plain &= are_plain(memcpy(to + i, text.data + i, sizeof(few)), false);
        return is_plain;
}

static void put_quoted(Buffer *b, Text text)
{
        char *to = buffer_room(b, text.len + 2);
        to[0] = to[text.len + 1] = '"';
        if (plain_copy(to + 1, text)) {
                b->len += text.len + 2;
                return;
        }
        b->len++;
        put_clean(b, text, false);
        buffer_put_char(b, '"');
}

void json_key_ours(JsonWriter *w, Text key)
{
        Buffer *b = w->buffer;
        char *to = buffer_room(b, key.len + sizeof(",\"\":"));
        *to = ',';
        to += w->needs_comma;
        *to++ = '"';
        to = mempcpy(to, key.data, key.len);
        *to++ = '"';
        *to++ = ':';
        b->len = (size_t)(to - b->data);
        w->needs_comma = false;
}

void json_key_text(JsonWriter *w, Text key)
{
        comma(w);
        put_quoted(w->buffer, key);
        buffer_put_char(w->buffer, ':');
        w->needs_comma = false;
}

void json_put_text(JsonWriter *w, Text text)
{
        comma(w);
        if (text.data)
                put_quoted(w->buffer, text);
        else
                buffer_put_literal(w->buffer, "null");
}

Text json_inside(Arena *arena, Text text)
{
        if (text_is_empty(text))
                return TEXT_NONE;
        Buffer b = buffer_in(arena);
        put_quoted(&b, text);
        Text quoted = buffer_text(&b);
        return (Text){ quoted.data + 1, quoted.len - 2 };
}

void json_put_integer(JsonWriter *w, int64_t value)
{
        comma(w);
        buffer_put_integer(w->buffer, value);
}

void json_put_number(JsonWriter *w, double value)
{
        comma(w);
        if (!isfinite(value)) {
                buffer_put_literal(w->buffer, "null");
        } else if (value == floor(value) && fabs(value) < 9007199254740992.0) {
                buffer_put_integer(w->buffer, (int64_t)value);
        } else {
                char digits[40];
                for (int precision = 15; precision <= 17; precision++) {
                        (void)snprintf(digits, sizeof(digits), "%.*g", precision, value);
                        if (strtod(digits, NULL) == value)
                                break;
                }
                buffer_put(w->buffer, text_from(digits));
        }
}

void json_put_bool(JsonWriter *w, bool value)
{
        comma(w);
        buffer_put(w->buffer, value ? TEXT("true") : TEXT("false"));
}

void json_put_null(JsonWriter *w)
{
        comma(w);
        buffer_put_literal(w->buffer, "null");
}

void json_put_raw(JsonWriter *w, Text json)
{
        comma(w);
        put_clean(w->buffer, json, true);
}

static void put_time(JsonWriter *w, WallTime t)
{
        char buffer[ISO8601_BYTES];
        json_put_text(w, wall_is_set(t) ? wall_format(t, buffer) : TEXT_NONE);
}

void json_members_put(JsonWriter *w, const JsonMember *members, size_t count)
{
        for (const JsonMember *m = members; m < members + count; m++) {
                json_key_ours(w, m->key);
                if (m->type == JSON_TEXT)
                        json_put_text(w, m->text);
                else if (m->type == JSON_INTEGER)
                        json_put_integer(w, m->integer);
                else if (m->type == JSON_BOOL)
                        json_put_bool(w, m->integer != 0);
                else if (m->type == JSON_REAL)
                        put_time(w, (WallTime){ m->integer });
                else if (m->text.len > 0)
                        json_put_raw(w, m->text);
                else
                        json_put_null(w);
        }
}
