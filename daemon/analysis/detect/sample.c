#include "detect/sample.h"

#include <stdlib.h>

#include "files/csv_scan.h"
#include "format/decode.h"
#include "rules/connect.h"
#include "rules/response.h"
#include "rules/timestamp.h"
#include "text/name_index.h"
#include "text/sink.h"
#include "values/customer_id.h"
#include "values/datetime.h"
#include "values/number.h"
#include "values/placeholder.h"
#include "values/spelling.h"

enum {
        ABOUT_BYTES_MAX = 2000,
        LISTED_MAX = 40,
};

/* In an object that pairs a question with its answer, SELECTOR_KEYS identify the question and ANSWER_KEYS hold the
 * answer. */
static const char SELECTOR_KEYS[] = "field.ref|field.id|ref|key|question_id|questionId|question.id|question|"
                                    "question.text|id|name|label|title|question_text|questionText|questionLabel";
static const char ANSWER_KEYS[] = "answer|answers|textanswers|value|values|answervalue|answer_value|answertext|"
                                  "answer_text|response|number|text|simple_text|score|rating|boolean|choice|body";

/* ---- Paths ---- */

static Text path_quoted(Arena *arena, Text text)
{
        Buffer b = buffer_in(arena);
        for (Text part; text_split(&text, '\'', &part);)
                buffer_putf(&b, "'" TEXT_F "'", TEXT_ARG(part));
        return buffer_text(&b);
}

static const JsonValue *value_at(Arena *arena, const JsonValue *root, Text path)
{
        Path parsed;
        TextFault fault;
        if (path_parse(arena, path, &parsed, &fault) < 0)
                return NULL;
        EmbeddedJson embedded = { arena, SAMPLE_LIMITS };
        return connect_value(path_find(&parsed, root, &embedded), json_get(root, TEXT("schema")), &parsed, arena);
}

bool sample_is_na(const JsonValue *value)
{
        return text_is_in_any_case(text_trim(json_text(value)), "na");
}

Text sample_value_text(Arena *arena, const JsonValue *value)
{
        char digits[INTEGER_BYTES];
        double number;
        if (json_type(value) == JSON_ARRAY && json_count(value) == 1)
                value = json_at(value, 0);
        if (json_type(value) == JSON_BOOL)
                return text_from(json_is_true(value) ? "true" : "false");
        if (json_type(value) == JSON_INTEGER)
                return arena_text(arena, integer_text(value, digits));
        const Text text = json_number(value, &number) ? number_written(number, arena) : text_trim(json_text(value));
        const bool is_missing =
                text.len == 0 || sample_is_na(value) || text_means_null(text) || placeholder_is_value(text);
        return is_missing ? TEXT("") : text;
}

Text path_append_key(Arena *arena, Text path, Text key)
{
        return arena_join(arena, path, path.len > 0 ? TEXT(".") : TEXT(""),
                          text_is_word(key, "_-") ? key : path_quoted(arena, key));
}

/* Returns the nested member at dot-separated keys such as "field.ref", or NULL. */
static const JsonValue *member_at(const JsonValue *object, Text keys)
{
        for (Text key; text_split(&keys, '.', &key);)
                object = json_get(object, key);
        return object;
}

static bool has_any_member(const JsonValue *object, const char *keys)
{
        for (JsonWalk w = json_walk(object); json_next(&w);)
                if (spelling_is_one_of(w.key, keys))
                        return true;
        return false;
}

/* ---- Questions ---- */

static void nested_strings_put(Buffer *b, const JsonValue *value)
{
        if (json_text(value).len > 0)
                buffer_putf(b, TEXT_F " ", TEXT_ARG(json_text(value)));
        for (JsonWalk w = json_walk(value); json_type(value) == JSON_OBJECT && json_next(&w);)
                nested_strings_put(b, w.value);
}

/* In Jotform's answer objects, the member "text" holds the question. */
static bool is_jotform_answer(const JsonValue *object)
{
        return json_get(object, TEXT("text")) && (json_get(object, TEXT("answer")) || json_get(object, TEXT("order")));
}

/* Returns true if the key holds a question's text or type, as "questionLabel" and "survey_type" do. */
static bool key_describes_question(Arena *arena, const JsonValue *object, Text key)
{
        const Text words = words_from(arena, key);
        if (text_is(key, "text") || text_is(key, "title") || text_is(key, "name")) {
                const char *answer_keys = text_is(key, "text") ? "answer" : "answer|value";
                return has_any_member(object, answer_keys) || is_jotform_answer(object);
        }
        if (text_is(key, "question") || text_is(key, "field")) /* AskNicely's "question" holds the response. */
                return !has_any_member(json_get(object, key), "score|answer");
        return words_are_all(words,
                             "question|survey|score|rating|metric|metrics|sub|type|subtype|label|heading|text|title") &&
               (words_have(words_last(words), "type|subtype|metric|heading") || text_is(key, "label") ||
                words_have(words_first(words), "question"));
}

/* Appends the question's title from the form definition, the only place where Typeform has it. */
static void typeform_question_put(Buffer *b, const JsonValue *root, const JsonValue *answer)
{
        const Text id = json_text(member_at(answer, TEXT("field.id")));
        for (JsonWalk w = json_walk(member_at(root, TEXT("form_response.definition.fields"))); json_next(&w);)
                if (id.data && text_equal(json_text(json_get(w.value, TEXT("id"))), id))
                        nested_strings_put(b, json_get(w.value, TEXT("title")));
}

/* Returns the words of the question and question type that an object gives for its answers; empty if it gives none. */
static Text object_question_words(Arena *arena, const JsonValue *root, const JsonValue *object)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Buffer b = buffer_in(scratch);
        typeform_question_put(&b, root, object);
        for (JsonWalk w = json_walk(object); json_next(&w);)
                if (key_describes_question(scratch, object, w.key))
                        nested_strings_put(&b, w.value);
                else if (spelling_is_one_of(json_text(w.value), "promoter|passive|detractor"))
                        buffer_put_literal(&b, "nps ");
        return b.len > 0 ? words_from(arena, text_cut(buffer_text(&b), ABOUT_BYTES_MAX)) : TEXT("");
}

static bool key_is_question_metadata(Arena *arena, const SampleLeaf *at, const JsonValue *object, Text key)
{
        if (at->is_question && spelling_is_one_of(key, "id|title|name|key|ref|order|position|min|max|options"))
                return true;
        return (at->is_question || text_starts(key, TEXT("question"))) && key_describes_question(arena, object, key);
}

/* ---- Leaves ---- */

typedef struct LeafWalk {
        ResponseSample *sample;
        size_t response;
} LeafWalk;

static void leaf_add(ResponseSample *s, SampleLeaf leaf)
{
        for (SampleLeaf *known = s->leaves; known < s->leaves + s->leaf_count; known++) {
                if (!text_equal(known->path, leaf.path))
                        continue;
                if (leaf.about.len > 0 && known->about.len < ABOUT_BYTES_MAX &&
                    !strstr(known->about.data, leaf.about.data))
                        known->about = arena_join(s->arena, known->about, TEXT("\n"), leaf.about);
                return;
        }
        s->leaves = arena_grow(s->arena, s->leaves, s->leaf_count, &s->leaf_capacity, sizeof(SampleLeaf));
        s->leaves[s->leaf_count++] = leaf;
}

static SampleLeaf child_leaf_make(Arena *arena, SampleLeaf at, Text path, Text name)
{
        const Referent referent = leaf_referent(&at);
        return (SampleLeaf){ path,    name,     at.name,  words_from(arena, name),
                             at.path, referent, TEXT(""), .is_label = at.is_label };
}

static Text question_text(Arena *arena, const JsonValue *headings)
{
        return arena_join(arena, json_text(json_at(headings, 0)), TEXT(" "), json_text(json_at(headings, 1)));
}

static SampleLeaf leaf_for_object_member(const ResponseSample *s, SampleLeaf at, const JsonValue *object, Text key)
{
        Arena *arena = s->arena;
        const Text path = path_append_key(arena, at.path, key);
        const bool is_answer = spelling_is_one_of(key, ANSWER_KEYS),
                   is_label = key_is_question_metadata(arena, &at, object, key);
        /* Such a key only wraps the value, so the leaf keeps the name of its parent. */
        const bool is_wrapper = (is_answer && at.is_question) ||
                                spelling_is_one_of(key, "value|values|string|int|long|float|double|$oid|$date");
        if (at.name.data && !is_label && is_wrapper) {
                at.path = path;
                if (spelling_is_one_of(key, "score|rating"))
                        at.about = arena_join(arena, at.about, words_from(arena, key));
                return at;
        }
        SampleLeaf leaf = child_leaf_make(arena, at, path, key);
        leaf.is_label |= is_label;
        if (json_get(object, arena_join(arena, key, TEXT("_NPS_GROUP")))) /* Qualtrics marks NPS this way. */
                leaf.about = TEXT(" nps ");
        else if (!at.name.data && json_get(s->questions, key))
                leaf.about = words_from(arena, question_text(arena, json_get(s->questions, key)));
        else if (is_answer)
                leaf.about = at.about;
        return leaf;
}

static bool path_occurs_in_other_responses(const LeafWalk *walk, Text path)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        for (size_t i = 0; i < walk->sample->count; i++)
                if (i != walk->response && value_at(scratch, walk->sample->responses[i], path))
                        return true;
        return false;
}

/* Returns the leaf for an array item. Skipped questions shift the indexes, so the path selects the item by a key if
 * it has one. The key must identify the question and not this one answer, so a key that also occurs in other
 * responses is preferred. */
static SampleLeaf leaf_for_array_item(const LeafWalk *walk, SampleLeaf at, const JsonValue *item, size_t index)
{
        Arena *arena = walk->sample->arena;
        const bool has_answer = has_any_member(item, ANSWER_KEYS) || has_any_member(item, "questions|field|question");
        SampleLeaf leaf = at;
        leaf.path = TEXT_NONE;
        for (Text rest = text_from(SELECTOR_KEYS), key; has_answer && text_split(&rest, '|', &key);) {
                const Text name = sample_value_text(arena, member_at(item, key));
                if (name.len == 0 || name.len > PATH_BYTES_MAX / 4 || text_has_control(name))
                        continue;
                const Text path = arena_textf(arena, "%s[" TEXT_F "=%s]", at.path.data, TEXT_ARG(key),
                                              path_quoted(arena, name).data);
                const bool recurs = path_occurs_in_other_responses(walk, path);
                if (!leaf.path.data || recurs)
                        leaf = child_leaf_make(arena, at, path, name);
                leaf.is_question = true;
                if (recurs)
                        break;
        }
        if (!leaf.path.data)
                leaf.path = arena_textf(arena, "%s[%zu]", at.path.data, index);
        return leaf;
}

/* Returns true for a member that duplicates other data. Qualtrics, Typeform and Formbricks repeat the question IDs,
 * SurveyMonkey and Jotform the answer, and Debezium the row as it was before a change. Kafka Connect puts a schema
 * beside the payload. */
static bool member_is_redundant(const JsonValue *object, Text key)
{
        if (text_is(key, "simple_text"))
                return json_get(object, TEXT("text")) != NULL;
        if (text_is(key, "before"))
                return json_get(object, TEXT("after")) != NULL;
        if (text_is(key, "schema"))
                return json_get(object, TEXT("payload")) != NULL;
        return spelling_is_one_of(key, "labels|displayedvalues|definition|ttc|prettyformat");
}

/* Returns the object, or array of objects, that a string holds, and otherwise the value itself. The output of kcat -J
 * has each record in such a string, but a path into that would match nothing in the topic. */
static const JsonValue *embedded_document_open(const LeafWalk *walk, const JsonValue *value)
{
        const JsonValue *root = walk->sample->responses[walk->response];
        const bool is_of_kcat = json_get(root, TEXT("partition")) && json_get(root, TEXT("offset"));
        if (is_of_kcat && value == json_get(root, TEXT("payload")))
                return value;

        const JsonValue *document = embedded_json_open(&(EmbeddedJson){ walk->sample->arena, SAMPLE_LIMITS }, value);
        return json_type(document) == JSON_OBJECT || json_type(json_at(document, 0)) == JSON_OBJECT ? document : value;
}

static void leaves_collect(const LeafWalk *walk, SampleLeaf at, const JsonValue *value)
{
        ResponseSample *s = walk->sample;
        size_t index = 0;
        value = embedded_document_open(walk, connect_value(value, NULL, NULL, s->arena));
        if (json_type(value) != JSON_OBJECT && json_type(json_at(value, 0)) != JSON_OBJECT) {
                leaf_add(s, at);
                return;
        }
        if (json_type(value) == JSON_OBJECT) {
                const Text about = object_question_words(s->arena, s->responses[walk->response], value);
                if (about.len > 0)
                        at.about = at.is_question ? arena_join(s->arena, at.about, about) : about;
                at.is_question |= at.name.data && (is_jotform_answer(value) ||
                                                   has_any_member(value, "answer|textanswers|question_id|questionid"));
                /* A question under a key such as "survey_data" still belongs to the response. */
                if (at.is_question && at.owner >= REFERENT_SURVEY)
                        at.owner = REFERENT_RESPONSE;
        }
        for (JsonWalk w = json_walk(value); s->leaf_count < SAMPLE_LEAVES_MAX && json_next(&w); index++)
                if (!w.is_object || !member_is_redundant(value, w.key))
                        leaves_collect(walk,
                                       w.is_object ? leaf_for_object_member(s, at, value, w.key)
                                                   : leaf_for_array_item(walk, at, w.value, index),
                                       w.value);
}

const char *sample_add(ResponseSample *s, Text json)
{
        const JsonValue *root;
        if (s->count == SAMPLE_RESPONSES_MAX)
                return NULL;
        JsonFault fault = json_read(s->arena, json_unframed(json), SAMPLE_LIMITS, &root);
        if (fault == JSON_FAULT_TOO_LONG)
                return "larger than 1 MiB; use a smaller record as the sample";
        if (fault != JSON_FAULT_NONE)
                return json_fault_text(fault);
        if (json_type(root) != JSON_OBJECT)
                return "not a JSON object";
        s->is_debezium |= connect_is_debezium(root);
        if (connect_is_deletion(root))
                return NULL;
        s->responses[s->count++] = root;
        return NULL;
}

/* ---- Values ---- */

/* Returns true for three or more words, unless they are all capitalised like a name or a street. */
static bool is_sentence(Text text)
{
        size_t words = 0, small = 0;
        if (text.data[0] == '<' || text.data[0] == '{')
                return false;
        for (Text word; text_split(&text, ' ', &word);) {
                if (word.len == 0)
                        continue;
                if (words > 0 && character_is_of_word(word.data))
                        small += !char_is_digit(word.data[0]) && !character_is_capital(word.data);
                words++;
        }
        return words >= 3 && small > 0;
}

static bool day_read(const JsonValue *value, Text text, int64_t *ret)
{
        WallTime at;
        DateTime t;
        if (timestamp_read(&(Source){ 0 }, value, &at))
                *ret = zone_day(&ZONE_UTC, at);
        else if (datetime_parse_skipping_unknown_zone(text, DATE_ORDER_DAY_FIRST, &t) ||
                 datetime_parse_skipping_unknown_zone(text, DATE_ORDER_MONTH_FIRST, &t))
                *ret = datetime_day(&t);
        else
                return false;
        return true;
}

static void leaf_analyse(const ResponseSample *s, SampleLeaf *leaf)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        leaf->values = arena_array(s->arena, Text, s->count + 1);
        leaf->filled = leaf->distinct = leaf->na_count = 0;
        leaf->numbers = leaf->times = leaf->addresses = leaf->sentences = 0;
        for (size_t i = 0; i < s->count; i++) {
                const JsonValue *value = value_at(scratch, s->responses[i], leaf->path);
                const Text text = leaf->values[i] = arena_text(s->arena, sample_value_text(scratch, value));
                double number;
                int64_t day;
                leaf->na_count += sample_is_na(value);
                if (text_is_empty(text))
                        continue;
                if (leaf->filled++ == 0)
                        leaf->example = text;
                leaf->distinct += !text_is_among(text, leaf->values, i);
                if (score_parse(text, 10, &number) || score_parse(text, 5, &number)) {
                        leaf->lowest = leaf->numbers > 0 ? MIN_OF(leaf->lowest, number) : number;
                        leaf->highest = leaf->numbers++ > 0 ? MAX_OF(leaf->highest, number) : number;
                }
                leaf->addresses += customer_is_address(text) && !memchr(text.data, ' ', text.len);
                if (day_read(value, text, &day))
                        leaf->mean_day += ((double)day - leaf->mean_day) / (double)++leaf->times;
                else
                        leaf->sentences += is_sentence(text);
        }
}

/* Gives the leaf the next menu number. Skips a number that is also a column heading, because typing it would choose
 * that column. */
static void leaf_assign_number(ResponseSample *s, SampleLeaf *leaf, size_t *last)
{
        while (leaf->number == 0 && !leaf->is_label)
                leaf->number = json_get(s->responses[0], arena_textf(s->arena, "%zu", ++*last)) ? 0 : *last;
}

void sample_renumber_leaves(ResponseSample *s, LeafList first)
{
        size_t last = 0;
        for (size_t i = 0; i < s->leaf_count; i++)
                s->leaves[i].number = 0;
        for (size_t i = 0; i < first.count; i++)
                leaf_assign_number(s, &s->leaves[first.items[i] - s->leaves], &last);
        for (size_t i = 0; i < s->leaf_count; i++)
                leaf_assign_number(s, &s->leaves[i], &last);
}

void sample_analyse(ResponseSample *s)
{
        for (size_t i = 0; i < s->count; i++)
                leaves_collect(&(LeafWalk){ s, i }, (SampleLeaf){ TEXT(""), .about = TEXT("") }, s->responses[i]);
        for (size_t i = 0; i < s->leaf_count; i++)
                leaf_analyse(s, &s->leaves[i]);
        sample_renumber_leaves(s, (LeafList){ 0 });
}

void sample_filter_by_question(ResponseSample *s, const SampleLeaf *column, Text question, const SampleLeaf *answers)
{
        size_t kept = 0;
        for (size_t i = 0; i < s->count; i++)
                if (names_match(column->values[i], question))
                        s->responses[kept++] = s->responses[i];
        s->count = kept;
        for (SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                leaf_analyse(s, leaf);
                leaf->is_label |= leaf == column;
                if (leaf == answers) {
                        leaf->question = question;
                        leaf->about = words_from(s->arena, question);
                }
        }
}

bool sample_has_path(const ResponseSample *s, Text path)
{
        for (size_t i = 0; i < s->count; i++)
                if (value_at(s->arena, s->responses[i], path))
                        return true;
        return false;
}

const SampleLeaf *sample_leaf_or_empty(const ResponseSample *s, Text path)
{
        const Text quoted = path_quoted(s->arena, path);
        for (size_t i = 0; i < s->leaf_count; i++)
                if (text_equal(s->leaves[i].path, path) || text_equal(s->leaves[i].path, quoted))
                        return &s->leaves[i];
        const char *dot = memrchr(path.data, '.', path.len);
        SampleLeaf *leaf = arena_new_of(s->arena, SampleLeaf);
        *leaf = child_leaf_make(s->arena, (SampleLeaf){ TEXT("") }, arena_text(s->arena, path),
                                dot ? text_from_offset(path, (size_t)(dot + 1 - path.data)) : path);
        leaf_analyse(s, leaf);
        return leaf;
}

Text sample_question(const ResponseSample *s, const SampleLeaf *leaf)
{
        return leaf->question.data ? leaf->question : json_text(json_at(json_get(s->questions, leaf->name), 0));
}

/* Returns the leaf that has the given menu number, name or question, or NULL if none or several do. */
static const SampleLeaf *leaf_find_by_user_input(const ResponseSample *s, Text given)
{
        const SampleLeaf *found = NULL;
        int64_t number;
        const bool is_number = text_integer(given, &number) && number > 0;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                const Text question = sample_question(s, leaf);
                if (is_number ? leaf->number != (size_t)number
                              : !csv_heading_equal(leaf->name, given) &&
                                        !(question.data && csv_heading_equal(question, given)))
                        continue;
                if (found)
                        return NULL;
                found = leaf;
        }
        return found;
}

const char *sample_find_chosen_leaf(const ResponseSample *s, Text given, const SampleLeaf **ret)
{
        static const SampleLeaf NONE;
        const SampleLeaf *leaf = text_is(given, "none") ? &NONE : sample_leaf_or_empty(s, given);
        if (leaf != &NONE && s->count > 0 && !sample_has_path(s, leaf->path) &&
            !(leaf = leaf_find_by_user_input(s, given)))
                return arena_textf(s->arena, "the sample has no \"" TEXT_F "\". Its paths are:%s", TEXT_ARG(given),
                                   leaves_menu_text(s->arena, sample_menu_leaves(s)))
                        .data;
        *ret = leaf;
        return NULL;
}

const SampleLeaf *sample_find_non_staff_leaf(const ResponseSample *s, const char *names)
{
        for (Text rest = text_from(names), name; text_split(&rest, '|', &name);)
                for (size_t i = 0; i < s->leaf_count; i++)
                        if (s->leaves[i].filled > 0 && csv_heading_equal(s->leaves[i].name, name) &&
                            s->leaves[i].owner != REFERENT_STAFF)
                                return &s->leaves[i];
        return NULL;
}

static int leaf_compare_by_number(const void *left, const void *right)
{
        const SampleLeaf *a = *(const SampleLeaf *const *)left, *b = *(const SampleLeaf *const *)right;
        return (a->number > b->number) - (a->number < b->number);
}

LeafList sample_menu_leaves(const ResponseSample *s)
{
        LeafList list = { 0 };
        for (size_t i = 0; i < s->leaf_count; i++)
                if (!s->leaves[i].is_label)
                        leaves_add(s->arena, &list, &s->leaves[i]);
        if (list.count > 0)
                qsort((void *)list.items, list.count, sizeof(const SampleLeaf *), leaf_compare_by_number);
        return list;
}

const char *sample_example_text(Arena *arena, Text value)
{
        enum {
                EXAMPLE_BYTES = 40
        };
        return arena_join(arena, sink_log(arena, text_cut(value, EXAMPLE_BYTES)),
                          value.len > EXAMPLE_BYTES ? TEXT("...") : TEXT(""))
                .data;
}

Text leaf_title(const SampleLeaf *leaf)
{
        return leaf->holder.len == 0 && leaf->path.data[0] == '\'' ? leaf->name : leaf->path;
}

Path leaf_path(Arena *arena, const SampleLeaf *leaf)
{
        Path path = { 0 };
        return leaf && leaf->path.data && path_parse(arena, leaf->path, &path, &(TextFault){ 0 }) == 0 ? path
                                                                                                       : (Path){ 0 };
}

bool leaf_is_in_envelope(const SampleLeaf *leaf)
{
        return text_starts(leaf->path, TEXT(ENVELOPE_KEY "."));
}

bool count_is_majority_of_values(const SampleLeaf *leaf, size_t count)
{
        return count * 2 > leaf->filled;
}

bool leaf_holds_email_addresses(const SampleLeaf *leaf)
{
        return count_is_majority_of_values(leaf, leaf->addresses);
}

bool leaf_is_constant(const SampleLeaf *leaf)
{
        return leaf->distinct == 1 && leaf->filled >= 3;
}

Referent leaf_referent(const SampleLeaf *leaf)
{
        const Referent own = words_are_question(leaf->words) ? REFERENT_UNKNOWN : words_referent(leaf->words);
        return own != REFERENT_UNKNOWN ? own : leaf->owner;
}

void leaves_add(Arena *arena, LeafList *list, const SampleLeaf *leaf)
{
        list->items = arena_grow(arena, list->items, list->count, &list->capacity, sizeof(const SampleLeaf *));
        list->items[list->count++] = leaf;
}

bool leaves_have(LeafList list, const SampleLeaf *leaf)
{
        while (list.count > 0 && list.items[list.count - 1] != leaf)
                list.count--;
        return list.count > 0;
}

static const char *leaf_range_or_example(Arena *arena, const SampleLeaf *leaf)
{
        if (!count_is_majority_of_values(leaf, leaf->numbers) || leaf->lowest == leaf->highest)
                return sample_example_text(arena, leaf->example);
        return arena_join(arena, number_written(leaf->lowest, arena), TEXT(" to "),
                          number_written(leaf->highest, arena))
                .data;
}

const char *leaf_path_with_example(Arena *arena, const SampleLeaf *leaf)
{
        const Text text =
                arena_textf(arena, "%s (in the sample: %s)", leaf->path.data, leaf_range_or_example(arena, leaf));
        return arena_text(arena, sink_terminal(arena, text)).data;
}

const char *leaves_menu_text(Arena *arena, LeafList list)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < list.count; i++) {
                const SampleLeaf *leaf = list.items[i];
                if (i < LISTED_MAX)
                        buffer_putf(&b, "\n  %2zu  %-30s  %s", leaf->number, leaf->path.data,
                                    leaf_range_or_example(arena, leaf));
                else
                        buffer_putf(&b, "%s%zu %s (%s)", (i - LISTED_MAX) % 3 == 0 ? "\n  " : ", ", leaf->number,
                                    leaf->path.data, leaf_range_or_example(arena, leaf));
        }
        return arena_text(arena, sink_terminal(arena, buffer_text(&b))).data;
}
