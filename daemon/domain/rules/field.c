#include "rules/field.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>

#include "text/sink.h"

enum {
        KEYS_SHOWN_MAX = 100,
        KEYS_SHOWN_BYTES = 4000 /* after these no further one begins */
};

static const char *const field_type_texts[FIELD_TYPE_MAX] = {
        [FIELD_TYPE_TEXT] = "text",
        [FIELD_TYPE_NUMBER] = "number",
        [FIELD_TYPE_FLAG] = "flag",
        [FIELD_TYPE_LIST] = "list",
};
DEFINE_TEXT(FieldType, field_type)
DEFINE_PARSE(FieldType, field_type)

static const KnownField KNOWN_FIELDS[FIELD_KNOWN_MAX] = {
        [FIELD_ID] = { "id", FIELD_TYPE_TEXT, "response ID; without it, duplicates are not detected",
                       "responseid answerid surveyresponseid submissionid" },
        [FIELD_SUBMITTED] = { "submitted", FIELD_TYPE_TEXT,
                              "when the customer responded; defaults to when the response arrived in Kafka",
                              "submittedat submissiondate submissiontime timestamp completedat answeredat "
                              "responsedate" },
        [FIELD_CUSTOMER] = { "customer", FIELD_TYPE_TEXT,
                             "customer ID, which joins a customer's responses in one case",
                             "customerid customerno customernumber customerkey client clientid contactid" },
        [FIELD_NAME] = { "name", FIELD_TYPE_TEXT, "the customer's name",
                         "customername clientname contactname fullname" },
        [FIELD_PHONE] = { "phone", FIELD_TYPE_TEXT, "the customer's phone number",
                          "phonenumber customerphone telephone" },
        [FIELD_EMAIL] = { "email", FIELD_TYPE_TEXT, "the customer's email address; if it is empty, a customer ID that is an address is used",
                          "emailaddress customeremail" },
        [FIELD_ACCOUNT] = { "account", FIELD_TYPE_TEXT, "the customer's company", "accountname" },
        [FIELD_TERRITORY] = { "territory", FIELD_TYPE_TEXT, "the customer's territory, which owner = \"territory\" looks up in territories.csv",
                              "territoryid territorycode territoryname salesterritory" },
        [FIELD_DEPARTMENT] = { "department", FIELD_TYPE_TEXT, "the department that the response concerns",
                               "departmentname" },
        [FIELD_TOUCHPOINT] = { "touchpoint", FIELD_TYPE_TEXT, "what the customer was asked about", "" },
        [FIELD_COMMENT] = { "comment", FIELD_TYPE_TEXT, "what the customer wrote",
                            "comments verbatim customercomment" },
        [FIELD_LANGUAGE] = { "language", FIELD_TYPE_TEXT, "the customer's language", "languagecode customerlanguage" },
        [FIELD_NPS] = { "nps", FIELD_TYPE_NUMBER, "likelihood to recommend, from 0 to 10", "npsscore npsrating npsvalue" },
        [FIELD_CSAT] = { "csat", FIELD_TYPE_NUMBER, "customer satisfaction score; requires a scale",
                         "csatscore csatrating csatvalue" },
        [FIELD_CES] = { "ces", FIELD_TYPE_NUMBER, "customer effort score; requires a scale", "cesscore cesrating cesvalue" },
        [FIELD_CONTACT_ME] = { "contact_me", FIELD_TYPE_FLAG, "whether the customer wants a call",
                               "contactme maycontact callme" },
};

const KnownField *field_known(FieldId field)
{
        must(field < FIELD_KNOWN_MAX);
        return &KNOWN_FIELDS[field];
}

FieldTable field_table_known(void)
{
        FieldTable table = { .count = FIELD_KNOWN_MAX };
        for (size_t i = 0; i < FIELD_KNOWN_MAX; i++) {
                table.fields[i].name = text_from(KNOWN_FIELDS[i].name);
                table.fields[i].type = KNOWN_FIELDS[i].type;
        }
        return table;
}

/* Small letters only: customerId and Customer_ID are "customerid". */
static bool is_folded(Text name, Text folded)
{
        size_t at = 0;
        for (size_t i = 0; i < name.len; i++)
                if (name.data[i] != '_' && (at == folded.len || (name.data[i] | 32) != folded.data[at++]))
                        return false;
        return at == folded.len;
}

FieldId field_meant(Text name)
{
        for (size_t i = 0; i < FIELD_KNOWN_MAX; i++) {
                Text others = text_from(KNOWN_FIELDS[i].others), other;
                if (is_folded(name, text_from(KNOWN_FIELDS[i].name)))
                        return (FieldId)i;
                while (text_split(&others, ' ', &other))
                        if (is_folded(name, other))
                                return (FieldId)i;
        }
        return FIELD_KNOWN_MAX;
}

Erasure field_erased_with(FieldId field, FieldType type, bool is_statistic)
{
        bool is_for_figures = field == FIELD_SUBMITTED || field == FIELD_TERRITORY || field == FIELD_DEPARTMENT ||
                              field == FIELD_TOUCHPOINT || field == FIELD_LANGUAGE;
        const bool is_kept_number = type == FIELD_TYPE_NUMBER && (is_statistic || field < FIELD_KNOWN_MAX);
        if (field == FIELD_COMMENT)
                return ERASURE_COMMENTS;
        return is_for_figures || is_kept_number || type == FIELD_TYPE_FLAG ? ERASURE_NONE : ERASURE_PERSON;
}

bool field_find(const FieldTable *table, Text name, FieldId *ret)
{
        must(table->count <= FIELDS_MAX);
        for (size_t i = 0; i < table->count; i++) {
                if (!text_equal(table->fields[i].name, name))
                        continue;
                *ret = (FieldId)i;
                return true;
        }
        return false;
}

/* Returns the offset of the quote that ends the text which begins at `start`, or text.len. */
static size_t closing_quote_find(Text text, size_t start, char quote)
{
        for (size_t i = start; i < text.len; i++) {
                if (text.data[i] != quote)
                        continue;
                if (i + 1 == text.len || text.data[i + 1] != quote)
                        return i;
                i++;
        }
        return text.len;
}

bool quoted_read(Arena *arena, Text text, size_t *at, Text *ret)
{
        char quote = text.data[*at];
        const size_t start = *at + 1, end = closing_quote_find(text, start, quote);
        if (end == text.len)
                return false;
        char *copy = arena_alloc(arena, end - start + 1);
        size_t len = 0;
        for (size_t i = start; i < end; i += text.data[i] == quote ? 2 : 1)
                copy[len++] = text.data[i];
        *ret = (Text){ copy, len };
        *at = end + 1;
        return true;
}

/* A path being read. The first thing that is wrong is kept; no segment is read after it. */
typedef struct PathReader {
        Arena *arena;
        Text text;
        const char *at; /* a NUL ends it */
        Segment segments[PATH_SEGMENTS_MAX];
        size_t count;
        TextFault fault; /* without a message: none yet */
} PathReader;

static void path_fault(PathReader *p, const char *at, const char *message)
{
        if (!p->fault.message.data)
                p->fault = (TextFault){ (size_t)(at - p->text.data), text_from(message) };
}

static void path_sign(PathReader *p, char sign, const char *missing)
{
        p->at += strspn(p->at, " ");
        if (*p->at == sign)
                p->at++;
        else
                path_fault(p, p->at, missing);
}

static bool is_bare(char c)
{
        return (unsigned char)c > ' ' && c != 0x7f && !strchr(".[]='\"", c);
}

/* A key or a wanted text: quoted, or as it stands. */
static Text path_word(PathReader *p, const char *missing)
{
        const char *start = p->at;
        size_t end = (size_t)(start - p->text.data);
        Text word = TEXT_NONE;
        if (*start != '"' && *start != '\'') {
                while (is_bare(*p->at))
                        p->at++;
                word = (Text){ start, (size_t)(p->at - start) };
        } else if (quoted_read(p->arena, p->text, &end, &word)) {
                p->at = p->text.data + end;
        } else {
                path_fault(p, start, "missing closing quote");
        }
        if (word.len == 0)
                path_fault(p, start, missing);
        return word;
}

static void path_inner(PathReader *p, Segment *segment)
{
        Text *keys = NULL;
        size_t capacity = 0;
        while (*p->at == '.') {
                p->at++;
                keys = arena_grow(p->arena, keys, segment->inner_count, &capacity, sizeof(Text));
                keys[segment->inner_count++] = path_word(p, "expected a key after the dot");
        }
        segment->inner = keys;
}

static void path_brackets(PathReader *p, Segment *segment)
{
        static const char missing[] = "expected a number, or key='text', in the brackets";
        p->at += strspn(p->at, " ");
        size_t digits = strspn(p->at, "0123456789");
        int64_t index = 0;
        if (digits > 0) {
                if (!text_integer((Text){ p->at, digits }, &index) || index > PATH_INDEX_MAX)
                        path_fault(p, p->at, "the index is too large (limit: 65535)");
                *segment = (Segment){ .kind = SEGMENT_INDEX, .index = (size_t)index };
                p->at += digits;
        } else {
                if (*p->at == '*' || *p->at == '?')
                        path_fault(p, p->at, missing);
                segment->kind = SEGMENT_SEARCH;
                segment->key = path_word(p, missing);
                path_inner(p, segment);
                path_sign(p, '=', "expected \"=\" and the text to look for");
                p->at += strspn(p->at, " ");
                segment->wanted = path_word(p, "expected the text to look for");
        }
        path_sign(p, ']', "expected \"]\"");
}

static void path_segment(PathReader *p)
{
        if (p->count == PATH_SEGMENTS_MAX) {
                path_fault(p, p->at, "the path has too many parts (limit: 32)");
                return;
        }
        Segment *segment = &p->segments[p->count++];
        char sign = p->count > 1 ? *p->at++ : '\0';
        if (p->count == 1)
                segment->key = path_word(p, "expected a key");
        else if (sign == '.')
                segment->key = path_word(p, "expected a key after the dot");
        else if (sign == '[')
                path_brackets(p, segment);
        else
                path_fault(p, p->at - 1, "expected \".\" or \"[\"; put quotes around a key that contains special characters");
}

int path_parse(Arena *arena, Text text, Path *ret, TextFault *reterr)
{
        /* As JSONPath, JSON pointers and templates begin. A key that really does stands in quotes. */
        static const char *const others[] = { "$.", "$[", "/", "{", "${" };
        for (size_t i = 0; i < COUNT_OF(others); i++)
                if (text_starts(text, text_from(others[i]))) {
                        *reterr = (TextFault){ .message = TEXT("remove this prefix; a path begins with its first "
                                                               "key, as in customer.id") };
                        return -EINVAL;
                }
        _Static_assert(PATH_BYTES_MAX == 1024 && PATH_SEGMENTS_MAX == 32 && PATH_INDEX_MAX == 65535,
                       "the texts say so");
        PathReader p = { .arena = arena, .text = arena_text(arena, text) };
        p.at = p.text.data;
        if (text.len > PATH_BYTES_MAX)
                path_fault(&p, p.at + PATH_BYTES_MAX, "the path is too long (limit: 1024 bytes)");
        if (!text_is_utf8(text))
                path_fault(&p, p.at, "the path is not valid UTF-8");
        do
                path_segment(&p);
        while (!p.fault.message.data && p.at < p.text.data + p.text.len);
        if (p.fault.message.data) {
                *reterr = p.fault;
                return -EINVAL;
        }
        Segment *segments = arena_array(arena, Segment, p.count);
        memcpy(segments, p.segments, p.count * sizeof(Segment));
        *ret = (Path){ p.text, segments, p.count };
        return 0;
}

Text integer_text(const JsonValue *value, char buffer[static INTEGER_BYTES])
{
        int64_t integer = 0;
        uint64_t natural = 0;
        int len;
        if (json_integer(value, &integer))
                len = snprintf(buffer, INTEGER_BYTES, "%" PRId64, integer);
        else if (json_unsigned(value, &natural))
                len = snprintf(buffer, INTEGER_BYTES, "%" PRIu64, natural);
        else
                return TEXT_NONE;
        return (Text){ buffer, (size_t)len };
}

/* Whole numbers compare digit by digit, other numbers by what they are: how 1.50 was written is gone. */
static bool value_is_written(const JsonValue *value, Text wanted)
{
        char digits[INTEGER_BYTES];
        double number, wanted_number;
        JsonType type = json_type(value);
        if (type == JSON_TEXT || type == JSON_HUGE)
                return text_equal(json_text(value), wanted);
        if (type == JSON_BOOL)
                return text_is(wanted, json_is_true(value) ? "true" : "false");
        if (type == JSON_INTEGER)
                return text_equal(integer_text(value, digits), wanted);
        return json_number(value, &number) && text_number(wanted, &wanted_number) && number == wanted_number;
}

const JsonValue *segment_member(const Segment *segment, const JsonValue *item)
{
        const JsonValue *member = json_get(item, segment->key);
        for (size_t i = 0; i < segment->inner_count; i++)
                member = json_get(member, segment->inner[i]);
        return member;
}

static const JsonValue *segment_search(const Segment *segment, const JsonValue *array)
{
        if (json_type(array) != JSON_ARRAY)
                return NULL;
        for (JsonWalk w = json_walk(array); json_next(&w);)
                if (value_is_written(segment_member(segment, w.value), segment->wanted))
                        return w.value;
        return NULL;
}

static const JsonValue *segment_find(const Segment *segment, const JsonValue *value)
{
        return segment->kind == SEGMENT_KEY     ? json_get(value, segment->key)
               : segment->kind == SEGMENT_INDEX ? json_at(value, segment->index)
                                                : segment_search(segment, value);
}

static const JsonValue *segment_follow(const Segment *segment, const JsonValue *value, EmbeddedJson *embedded)
{
        const JsonValue *found = segment_find(segment, value);
        if (found || json_type(value) != JSON_TEXT)
                return found;
        return segment_find(segment, embedded_json_open(embedded, value));
}

const JsonValue *path_find_below(const Path *path, const JsonValue *branch, EmbeddedJson *embedded)
{
        const JsonValue *value = branch;
        for (size_t i = 1; i < path->count && value; i++)
                value = segment_follow(&path->segments[i], value, embedded);
        return value;
}

const JsonValue *path_find(const Path *path, const JsonValue *root, EmbeddedJson *embedded)
{
        return path_find_below(path, json_get(root, path->segments[0].key), embedded);
}

/* As it is written in a path. */
static void segment_put(Buffer *b, const Segment *segment)
{
        Text key = sink_log(b->arena, segment->key);
        bool is_plain = true;
        for (size_t i = 0; i < key.len; i++)
                is_plain &= is_bare(key.data[i]);
        for (size_t i = 0; i < segment->inner_count; i++)
                key = arena_join(b->arena, key, TEXT("."), segment->inner[i]);
        if (segment->kind == SEGMENT_INDEX)
                buffer_putf(b, "[%zu]", segment->index);
        else if (segment->kind == SEGMENT_SEARCH)
                buffer_putf(b, "[" TEXT_F "='" TEXT_F "']", TEXT_ARG(key), TEXT_ARG(segment->wanted));
        else
                buffer_putf(b, is_plain ? "%s" TEXT_F : "%s'" TEXT_F "'", b->len > 0 ? "." : "", TEXT_ARG(key));
}

Text path_near(const Path *path, const JsonValue *root, EmbeddedJson *embedded, Arena *arena)
{
        Buffer parent = buffer_in(arena), near = buffer_in(arena);
        const JsonValue *value = root;
        size_t shown = 0;
        const Segment *search = NULL; /* that found no item: the items' keys are listed */
        for (const Segment *s = path->segments; s < path->segments + path->count; s++) {
                const JsonValue *next = embedded_json_open(embedded, segment_find(s, value));
                if (!next && s->kind == SEGMENT_SEARCH && json_text(segment_member(s, json_at(value, 0))).data)
                        search = s;
                if (json_count(next) == 0)
                        break;
                segment_put(&parent, s);
                value = next;
        }
        if (json_type(value) == JSON_ARRAY && !search) { /* of its first item: the others are like it */
                segment_put(&parent, &(Segment){ .kind = SEGMENT_INDEX });
                value = json_at(value, 0);
        }
        for (JsonWalk w = json_walk(value); (search || json_type(value) == JSON_OBJECT) && json_next(&w);) {
                Segment last = search ? *search : (Segment){ .kind = SEGMENT_KEY, .key = w.key };
                Text name = search ? json_text(segment_member(search, w.value)) : w.key;
                if (!name.data || memchr(name.data, '@', name.len))
                        continue; /* somebody's address, and this may stand in a log */
                if (shown == KEYS_SHOWN_MAX || near.len > KEYS_SHOWN_BYTES) {
                        buffer_put_literal(&near, ", ...");
                        break;
                }
                Buffer key = buffer_in(arena);
                buffer_put(&key, buffer_text(&parent));
                last.wanted = sink_log(arena, name);
                segment_put(&key, &last);
                buffer_putf(&near, "%s" TEXT_F, shown++ > 0 ? ", " : "", TEXT_ARG(buffer_text(&key)));
        }
        return buffer_text(&near);
}
