#include "rules/response.h"

#include "roster/people.h"
#include "rules/connect.h"
#include "rules/lookup.h"
#include "rules/timestamp.h"
#include "text/fold.h"
#include "text/name_index.h"
#include "text/typography.h"
#include "values/customer_id.h"
#include "values/number.h"
#include "values/account_name.h"
#include "values/placeholder.h"
#include "values/spelling.h"

static const int64_t FUTURE_MINUTES_MAX = 5; /* clocks that differ, not answers from tomorrow */

static const char *const value_why_texts[WHY_MAX] = {
        [WHY_ABSENT] = "missing from the record",
        [WHY_NOT_MAPPED] = "not mapped in its source",
        [WHY_NULL] = "empty",
        [WHY_OFF_SCALE] = "outside its scale",
        [WHY_NOT_A_NUMBER] = "not a number",
        [WHY_INFINITE] = "a number that is too large",
        [WHY_NOT_A_FLAG] = "neither yes nor no",
        [WHY_NOT_A_TEXT] = "not a string",
        [WHY_NOT_A_LIST] = "not a list of strings",
        [WHY_NO_LABEL] = "not one of its labels",
        [WHY_TOO_LONG] = "a list of more than 1000 items",
        [WHY_NOBODY] = "a placeholder",
        [WHY_NOT_FOUND] = "not found by any lookup",
        [WHY_AMBIGUOUS] = "an ambiguous number (decimal or thousands separator?)",
        [WHY_CURRENCY] = "an amount in another currency than the field's unit",
        [WHY_ENCODED] = ("a base64 decimal without its scale (set the connector's decimal.handling.mode to string, or "
                         "the converter's decimal.format to NUMERIC)"),
        [WHY_EMBEDDED] = "unreadable",
};
DEFINE_TEXT(ValueWhy, value_why)

static const char *const submitted_note_texts[SUBMITTED_NOTE_MAX] = {
        [SUBMITTED_GIVEN] = "given",
        [SUBMITTED_MISSING] = "missing, the record's time is used",
        [SUBMITTED_UNREADABLE] = "unreadable, the record's time is used",
        [SUBMITTED_IN_FUTURE] = "later than the record, the record's time is used",
        [SUBMITTED_EDITED] = "edited later, the time of the edit is used",
        [SUBMITTED_UNDATED] = "neither it nor the record's time is valid, the time of arrival is used",
};
DEFINE_TEXT(SubmittedNote, submitted_note)

static Value value_unknown(ValueWhy why)
{
        return (Value){ .type = VALUE_UNKNOWN, .why = why };
}

static bool is_empty(const JsonValue *value)
{
        JsonType type = json_type(value);
        return type == JSON_NULL || (type == JSON_TEXT && text_trim(json_text(value)).len == 0) ||
               (type == JSON_OBJECT && json_count(value) == 0); /* an empty element, converted from XML */
}

/* An id that the schema declares a decimal stays in base64: stored responses are recognised by that form. */
static const JsonValue *path_look(Response *r, const FieldPlace *place, size_t index)
{
        const Path *path = &place->paths[index];
        Text key = path->segments[0].key;
        if (!text_equal(key, r->branch_key)) {
                r->branch_key = key;
                r->branch = json_get(r->root, key);
        }
        const bool may_have_schema = text_equal(key, TEXT("payload")) && place->field != FIELD_ID;
        return connect_value(path_find_below(path, r->branch, &r->embedded),
                             may_have_schema ? json_get(r->root, TEXT("schema")) : NULL, path, r->arena);
}

/* Survey tools write a single choice as a list of one. */
static const JsonValue *single_choice(const JsonValue *value)
{
        return json_type(value) == JSON_ARRAY && json_count(value) == 1 ? json_at(value, 0) : value;
}

static bool is_listed_placeholder(const FieldPlace *place, Text text)
{
        const bool is_exact = place->field == FIELD_ID || place->field == FIELD_CUSTOMER;
        for (size_t i = 0; text.data && i < place->placeholder_count; i++)
                if (is_exact ? customer_equal(text, place->placeholders[i]) : names_match(text, place->placeholders[i]))
                        return true;
        return false;
}

static bool is_placeholder(const FieldPlace *place, Text text)
{
        const FieldId field = place->field;
        if (is_listed_placeholder(place, text))
                return true;
        if (field == FIELD_CUSTOMER || field == FIELD_EMAIL || field == FIELD_PHONE)
                return placeholder_is_identity(text);
        const bool has_own_words = memchr(text.data, '}', text.len) && !text_ends(text, TEXT("}")); /* "{{title}} Smith" */
        if (field == FIELD_COMMENT || (field != FIELD_ID && has_own_words))
                return placeholder_is_explicit(text);
        return place->label_count == 0 && placeholder_is_value(text); /* "None" may be a label */
}

static bool holds_placeholder(const FieldPlace *place, const JsonValue *value)
{
        char digits[INTEGER_BYTES];
        value = single_choice(value);
        const bool is_id = json_type(value) == JSON_INTEGER && place->field == FIELD_CUSTOMER;
        const Text text = is_id ? integer_text(value, digits) : json_text(value);
        return text.data && is_placeholder(place, text_trim(text));
}

/* The first that is there and says something; a placeholder only if there is nothing better. NULL: none; *ret_why is then
 * WHY_ABSENT or WHY_NULL. A list of nothing is an answer only where a list is asked for: "none of these". */
static const JsonValue *place_find(Response *r, const FieldPlace *place, FieldType type, ValueWhy *ret_why)
{
        const JsonValue *placeholder = NULL;
        *ret_why = WHY_ABSENT;
        for (size_t i = 0; i < place->path_count; i++) {
                const JsonValue *value = path_look(r, place, i);
                if (!value)
                        continue;
                bool is_empty_list = json_type(value) == JSON_ARRAY && json_count(value) == 0;
                if (is_empty(value) || (is_empty_list && type != FIELD_TYPE_LIST))
                        *ret_why = WHY_NULL;
                else if (place->path_count == 1 || !holds_placeholder(place, value))
                        return value;
                else if (!placeholder)
                        placeholder = value;
        }
        return placeholder;
}

/* Returns why a path of the field cannot continue into a string, or JSON_FAULT_NONE. */
static JsonFault place_embedded_fault(Response *r, const FieldPlace *place)
{
        if (!r->embedded.documents)
                return JSON_FAULT_NONE;
        r->embedded.fault = JSON_FAULT_NONE;
        for (size_t i = 0; i < place->path_count; i++)
                (void)path_look(r, place, i);
        return r->embedded.fault;
}

/* 1e999, which text_number() refuses like any text: the same with its exponent apart. */
static bool is_infinite(Text text, Arena *arena)
{
        Text exponent = arena_lower(arena, text), mantissa;
        double number;
        int64_t power;
        return text_split(&exponent, 'e', &mantissa) && text_number(mantissa, &number) &&
               text_integer(exponent, &power);
}

static Value value_number(double number)
{
        return (Value){ .type = VALUE_NUMBER, .number = number };
}

static bool is_no_answer(Text text)
{
        char buffer[PLAIN_BYTES];
        Text plain = spelling_plain(text, buffer);
        return placeholder_is_explicit(text) ||
               (text.len < PLAIN_BYTES && !text_has_control(text) &&
                spelling_is_one_of(
                        plain,
                        "|na|not applicable|no answer|no opinion|skipped|don't know|prefer not to say|"
                        "keine angabe|weiß nicht|no aplica|no sabe|ne sais pas|sans avis|nao se aplica|nao sei"));
}

/* "1,200" is 1.2 on a scale that ends before 1200. Without a decimal mark, it is 1200 with a currency or a unit, and a number in
 * JSON's own notation, "1.200", is taken at its word unless it is money. */
static Value number_choose(const FieldPlace *place, Text text, Number n)
{
        const bool names_currencies = n.currencies != 0 && place->currencies != 0;
        if (names_currencies && (n.currencies & place->currencies) == 0)
                return value_unknown(WHY_CURRENCY);
        if (n.decimal == n.grouped || (place->has_scale && n.grouped > place->scale_max))
                return value_number(n.decimal);
        if (place->decimal_mark)
                return value_number(memchr(text.data, place->decimal_mark, text.len) ? n.decimal : n.grouped);
        if (n.has_currency)
                return value_number(n.grouped);
        if (text_number(text, &n.decimal))
                return place->is_money ? value_unknown(WHY_AMBIGUOUS)
                                       : (Value){ .type = VALUE_NUMBER, .why = WHY_AMBIGUOUS, .number = n.decimal };
        return place->unit.data ? value_number(n.grouped) : value_unknown(WHY_AMBIGUOUS);
}

static Value formatted_number(const FieldPlace *place, Text text)
{
        bool is_score = place->has_scale || (place->field >= FIELD_NPS && place->field <= FIELD_CES);
        double score = 0, scale_max = place->has_scale ? place->scale_max : place->field == FIELD_NPS ? 10 : 0;
        Number n;
        for (size_t i = 0; i < place->label_count; i++)
                if (text.len < PLAIN_BYTES && names_match(place->labels[i].label, text))
                        return value_number(place->labels[i].number);
        is_score = is_score && score_parse(text, scale_max, &score);
        /* As a score, "(3)" is not an accountant's -3. */
        if (number_parse(text, &n) && !(is_score && n.decimal < 0))
                return number_choose(place, text, n);
        if (is_score)
                return value_number(score);
        return value_unknown(is_no_answer(text) ? WHY_NULL : place->label_count > 0 ? WHY_NO_LABEL : WHY_NOT_A_NUMBER);
}

/* Digits that 64 bits do not hold may still be a double. */
static Value text_as_number(const FieldPlace *place, Text text, bool is_huge, Arena *arena)
{
        double number;
        for (size_t i = 0; place && i < place->label_count; i++)
                if (text_fold_equal(arena, place->labels[i].label, text))
                        return value_number(place->labels[i].number);
        Number n;
        if (place && text.len > 4 && text.data[text.len - 4] == '.' && number_parse(text, &n))
                return number_choose(place, text, n);
        if (text_number(text, &number))
                return value_number(number);
        if (is_huge || is_infinite(text, arena))
                return value_unknown(WHY_INFINITE);
        if (connect_looks_like_decimal(text, arena))
                return value_unknown(WHY_ENCODED);
        return place ? formatted_number(place, text) : value_unknown(WHY_NOT_A_NUMBER);
}

static void number_read(const FieldPlace *place, const JsonValue *value, Arena *arena, Value *ret)
{
        *ret = value_unknown(json_type(value) == JSON_NULL ? WHY_NULL : WHY_NOT_A_NUMBER);
        if (json_number(value, &ret->number))
                ret->type = VALUE_NUMBER;
        else if (json_text(value).data)
                *ret = text_as_number(place, text_trim(json_text(value)), json_type(value) == JSON_HUGE, arena);
        if (ret->type == VALUE_NUMBER && place && place->has_scale &&
            !(ret->number >= place->scale_min && ret->number <= place->scale_max))
                *ret = value_unknown(WHY_OFF_SCALE);
        if (ret->type == VALUE_NUMBER && place && place->is_reversed)
                ret->number = place->scale_min + place->scale_max - ret->number;
}

Text number_written(double number, Arena *arena)
{
        Buffer buffer = buffer_in(arena);
        JsonWriter w = json_writer(&buffer);
        json_put_number(&w, number);
        return buffer_text(&buffer);
}

/* A text as it is, trimmed; a number or a flag as it is written. Absent for anything else. */
static Text written_text(const JsonValue *value, Arena *arena)
{
        char digits[INTEGER_BYTES];
        double number;
        JsonType type = json_type(value);
        if (type == JSON_TEXT || type == JSON_HUGE)
                return text_trim(json_text(value));
        if (type == JSON_INTEGER)
                return arena_text(arena, integer_text(value, digits));
        if (type == JSON_BOOL)
                return json_is_true(value) ? TEXT("true") : TEXT("false");
        return json_number(value, &number) ? number_written(number, arena) : TEXT_NONE;
}

static void text_read(const JsonValue *value, Arena *arena, Value *ret)
{
        value = single_choice(value);
        Text text = written_text(value, arena);
        if (text.len > 0)
                *ret = (Value){ .type = VALUE_TEXT, .text = text };
        else
                *ret = value_unknown(json_count(value) > 0 ? WHY_NOT_A_TEXT : WHY_NULL);
}

static Value flag_read(const JsonValue *value, Arena *arena)
{
        Value v = { .type = VALUE_FLAG, .flag = json_is_true(value) };
        if (json_type(value) == JSON_BOOL)
                return v;
        const Text written = written_text(value, arena);
        const bool is_missing = written.data ? is_no_answer(written) : json_type(value) == JSON_NULL;
        return flag_parse(written, &v.flag) ? v : value_unknown(is_missing ? WHY_NULL : WHY_NOT_A_FLAG);
}

/* A list, or its only item. */
static Value list_read(const JsonValue *value, Arena *arena)
{
        bool is_array = json_type(value) == JSON_ARRAY;
        size_t given = is_array ? json_count(value) : 1, count = 0;
        if (given > LIST_ITEMS_MAX)
                return value_unknown(WHY_TOO_LONG);
        Text *items = arena_array(arena, Text, given);
        for (size_t i = 0; i < given; i++) {
                const JsonValue *item = is_array ? json_at(value, i) : value;
                if (is_empty(item))
                        continue;
                items[count] = written_text(item, arena);
                if (!items[count++].data)
                        return value_unknown(WHY_NOT_A_LIST);
        }
        return (Value){ .type = VALUE_LIST, .list = { items, (uint32_t)count, is_array } };
}

/* place: scale and labels; NULL: neither. The value is written in place: copying it up the calls stalls the processor. */
static void value_read(FieldType type, const FieldPlace *place, const JsonValue *value, Arena *arena, Value *ret)
{
        must(type < FIELD_TYPE_MAX);
        if (type == FIELD_TYPE_NUMBER)
                number_read(place, single_choice(value), arena, ret);
        else if (type == FIELD_TYPE_TEXT)
                text_read(value, arena, ret);
        else
                *ret = type == FIELD_TYPE_FLAG ? flag_read(single_choice(value), arena) : list_read(value, arena);
}

/* Strangers share a placeholder. The email address takes its place; someone else whom a rep can find gets an ID of their
 * own, such as "guest/r-12", by which they can also be erased. */
static Value placeholder_replace(Response *r, const FieldPlace *customer, Text placeholder, Text name)
{
        const Text email = response_own_text(r, FIELD_EMAIL);
        if (customer_is_address(email) && !is_placeholder(customer, email))
                return (Value){ .type = VALUE_TEXT, .text = email };
        if (r->id.len > 0 && ((name.data && !placeholder_is_identity(name)) || response_own_text(r, FIELD_PHONE).data))
                return (Value){ .type = VALUE_TEXT, .text = arena_join(r->arena, placeholder, TEXT("/"), r->id) };
        return value_unknown(WHY_NOBODY);
}

/* A name alone is not enough here: whoever leaves no ID and no contact details expects no call. */
static void empty_customer_replace(Response *r, const FieldPlace *customer, Value *value)
{
        const Value substitute = placeholder_replace(r, customer, TEXT("guest"), TEXT_NONE);
        if (substitute.type != VALUE_TEXT)
                return;
        *value = (Value){ .type = VALUE_TEXT, .why = value->why, .text = substitute.text };
        r->lacks_customer_id = true;
}

/* The customer ID has fallen back to the email address or phone number, where somebody typed "no" or "ask my boss". */
static bool is_false_contact(Response *r, const FieldPlace *customer, const JsonValue *value, Text text)
{
        enum {
                PHONE_DIGITS_MIN = 5
        };
        if (customer->path_count == 1 || customer->join.data || value == path_look(r, customer, 0))
                return false;
        const FieldPlace *email = r->source->place_of[FIELD_EMAIL], *phone = r->source->place_of[FIELD_PHONE];
        ValueWhy why;
        size_t digits = 0;
        for (size_t i = 0; i < text.len; i++)
                digits += char_is_digit(text.data[i]);
        return !customer_is_address(text) && digits < PHONE_DIGITS_MIN &&
               ((email && value == place_find(r, email, FIELD_TYPE_TEXT, &why)) ||
                (phone && value == place_find(r, phone, FIELD_TYPE_TEXT, &why)));
}

bool response_is_known_as(Response *r, Text customer)
{
        return customer_equal(customer, response_text(r, FIELD_CUSTOMER)) ||
               customer_equal(customer, response_text(r, FIELD_EMAIL)) ||
               text_equal(customer, response_text(r, FIELD_PHONE)) ||
               text_ends(customer, arena_join(r->arena, TEXT("/"), r->id));
}

/* What only looks like a placeholder: the field's own default, the name of a territory, and a surname. */
static bool is_real(const Response *r, const FieldPlace *place, Text text)
{
        const Roster *roster = place->field == FIELD_TERRITORY ? r->fields->roster : NULL;
        return text_equal(text, json_text(place->fallback)) || (place->field == FIELD_NAME && text_is(text, "Null")) ||
               (roster && roster_canonical_territory(roster, text).data != text.data);
}

/* First and last name: those of them that are there. Some platforms send a comment in two places; it is taken once. If all
 * parts are placeholders, the first stands for them. */
static Value joined_read(Response *r, const FieldPlace *place)
{
        Value all = value_unknown(WHY_NOT_A_TEXT), placeholder = all;
        Text *parts = arena_array(r->arena, Text, place->path_count);
        for (size_t i = 0; i < place->path_count; i++) {
                Value part;
                text_read(path_look(r, place, i), r->arena, &part);
                if (part.type != VALUE_TEXT || (place->field == FIELD_COMMENT && text_is_among(part.text, parts, i)))
                        continue;
                if (place->field != FIELD_ID && (placeholder_is_explicit(part.text) || is_listed_placeholder(place, part.text)) &&
                    !is_real(r, place, part.text)) {
                        placeholder = placeholder.type == VALUE_TEXT ? placeholder : part;
                        continue;
                }
                parts[i] = part.text;
                if (all.type == VALUE_TEXT)
                        part.text = arena_join(r->arena, all.text, place->join, part.text);
                all = part;
        }
        return all.type == VALUE_TEXT ? all : placeholder;
}

/* The guess that "[name]" was not filled in is made only for fields that say who the customer is. In other fields, "[Billing]" and
 * "$$$" are values. */
static bool is_missing_text(const FieldPlace *place, Text text)
{
        switch (place->field) {
        case FIELD_NAME:
        case FIELD_ACCOUNT:
        case FIELD_EMAIL:
        case FIELD_PHONE:
        case FIELD_COMMENT:
                return is_placeholder(place, text);
        default:
                return is_listed_placeholder(place, text) || placeholder_is_explicit(text) || placeholder_is_template(text);
        }
}

/* Makes a text missing if it is a placeholder, and a list if all its items are. IDs have rules of their own. */
static void placeholder_hide(const Response *r, const FieldPlace *place, Value *value)
{
        const bool is_text = value->type == VALUE_TEXT;
        const Text *items = is_text ? &value->text : value->list.items;
        const size_t count = is_text ? 1 : value->type == VALUE_LIST ? value->list.count : 0;
        if (count == 0 || place->field == FIELD_ID || place->field == FIELD_CUSTOMER)
                return;
        for (size_t i = 0; i < count; i++)
                if (!is_missing_text(place, items[i]) || is_real(r, place, items[i]))
                        return;
        Value *raw = arena_new_of(r->arena, Value);
        *raw = *value;
        *value = (Value){ .type = VALUE_UNKNOWN, .why = WHY_NOBODY, .raw = raw };
}

/* A customer ID that is an email address stands in for a missing one. The ID is read without its fallbacks, because
 * those read the address. */
static void missing_email_replace(Response *r, Value *email)
{
        const FieldPlace *customer = r->source->place_of[FIELD_CUSTOMER];
        ValueWhy why;
        const JsonValue *value = customer && !customer->join.data ? place_find(r, customer, FIELD_TYPE_TEXT, &why) : NULL;
        if (!value)
                return;
        Value id;
        text_read(value, r->arena, &id);
        if (id.type == VALUE_TEXT && customer_is_address(id.text) && !is_placeholder(customer, id.text))
                *email = id;
}

static void field_read(Response *r, FieldId field, Value *ret)
{
        ValueWhy why = WHY_NOT_MAPPED;
        const FieldPlace *place = r->source ? r->source->place_of[field] : NULL;
        const FieldType type = place ? r->fields->fields[field].type : FIELD_TYPE_TEXT;
        const JsonValue *value = place ? place_find(r, place, type, &why) : NULL;
        const JsonFault fault = place && !value ? place_embedded_fault(r, place) : JSON_FAULT_NONE;
        if (fault != JSON_FAULT_NONE) {
                *ret = (Value){ .type = VALUE_UNKNOWN, .why = WHY_EMBEDDED, .fault = fault };
                r->has_doubt = true;
        } else if (value && place->join.data)
                *ret = joined_read(r, place);
        else if (value && place->placeholder_count > 0 && (type == FIELD_TYPE_NUMBER || type == FIELD_TYPE_FLAG) &&
                 is_listed_placeholder(place, written_text(single_choice(value), r->arena)))
                *ret = value_unknown(WHY_NOBODY);
        else if (value || (why == WHY_ABSENT && place->fallback))
                value_read(type, place, value ? value : place->fallback, r->arena, ret);
        else
                *ret = value_unknown(why);
        if (field == FIELD_EMAIL && ret->type == VALUE_UNKNOWN && place)
                missing_email_replace(r, ret);
        if (field == FIELD_CUSTOMER && ret->type == VALUE_UNKNOWN && place) {
                empty_customer_replace(r, place, ret);
                return;
        }
        if (!value)
                return;
        r->has_doubt |= value_is_unreadable(ret);
        if (value_is_ambiguous(ret))
                r->ambiguous_fields |= UINT64_C(1) << field;
        placeholder_hide(r, place, ret);
        if (ret->type != VALUE_TEXT)
                return;
        if (field == FIELD_TERRITORY && r->fields->roster)
                ret->text = roster_canonical_territory(r->fields->roster, ret->text);
        if (field == FIELD_CUSTOMER && (is_placeholder(place, ret->text) || is_false_contact(r, place, value, ret->text)))
                *ret = placeholder_replace(r, place, ret->text, response_own_text(r, FIELD_NAME));
}

/* ---- lookups ---- */

/* Spreadsheets keep several values in one cell. A comma may be part of a name, so it separates only for comparisons. */
static Value cell_list_read(Text cell, Arena *arena)
{
        Text *items = NULL;
        size_t count = 0, capacity = 0;
        for (Text item; text_split(&cell, ';', &item);) {
                items = arena_grow(arena, items, count, &capacity, sizeof(Text));
                items[count] = text_trim(item);
                count += items[count].len > 0;
        }
        if (count > LIST_ITEMS_MAX)
                return value_unknown(WHY_TOO_LONG);
        return (Value){ .type = VALUE_LIST, .list = { items, (uint32_t)count } };
}

Value field_value_of_cell(const FieldPlace *place, FieldType type, Text cell, Arena *arena)
{
        if (cell.len == 0 || is_missing_text(place, cell))
                return value_unknown(WHY_NULL);
        if (type == FIELD_TYPE_TEXT)
                return (Value){ .type = VALUE_TEXT, .text = cell };
        if (type == FIELD_TYPE_LIST)
                return cell_list_read(cell, arena);
        if (type == FIELD_TYPE_NUMBER)
                return text_as_number(place, cell, false, arena);
        Value value = { .type = VALUE_FLAG };
        return flag_parse(cell, &value.flag) ? value : value_unknown(is_no_answer(cell) ? WHY_NULL : WHY_NOT_A_FLAG);
}

const LookupMatch *response_lookup_match(Response *r, const FieldLookup *lookup)
{
        const LookupMatch *known = response_recall(r, lookup);
        if (known)
                return known;

        LookupMatch *match = arena_new_of(r->arena, LookupMatch);
        if (lookup->is_of_territories) {
                match->territory = roster_territory(r->fields->roster, response_text(r, FIELD_TERRITORY), r->place.record_time);
                match->values = match->territory ? match->territory->values : NULL;
        } else {
                uint64_t key = LOOKUP_KEY_START;
                for (size_t i = 0; i < lookup->key_count; i++)
                        key = lookup_key_add(key, response_text(r, lookup->keys[i].field), r->arena);
                match->row = lookup_table_find(&lookup->table, key);
                if (match->row && match->row->conflict_line == 0)
                        match->values = lookup_row_values(&lookup->table, match->row);
        }
        response_remember(r, lookup, match);
        return match;
}

/* An unreadable value is in the record, and has to be reported. A default is not. */
static bool record_lacks(Response *r, FieldId field, const Value *value)
{
        if (value->type == VALUE_UNKNOWN)
                return !value_is_unreadable(value);
        ValueWhy why;
        const FieldPlace *place = r->source->place_of[field];
        return place->fallback && !place_find(r, place, r->fields->fields[field].type, &why);
}

/* Replaces what field_read() has found, if the record lacks the field and a lookup has it. */
static void field_look_up(Response *r, FieldId field, Value *value)
{
        if (!record_lacks(r, field, value))
                return;
        r->looked_up |= UINT64_C(1) << field;
        for (const FieldLookup *lookup = r->fields->lookups; lookup < r->fields->lookups + r->fields->lookup_count; lookup++) {
                const Value *values = lookup->filled_fields >> field & 1 ? response_lookup_match(r, lookup)->values : NULL;
                const Value *found = values ? &values[lookup_field_index(lookup, field)] : NULL;
                if (!found || found->type == VALUE_UNKNOWN)
                        continue;
                *value = *found;
                if (field == FIELD_TERRITORY)
                        value->text = roster_canonical_territory(r->fields->roster, value->text);
                return;
        }
        const FieldPlace *place = r->source ? r->source->place_of[field] : NULL;
        if (value->type == VALUE_UNKNOWN && place && place->path_count == 0)
                *value = value_unknown(WHY_NOT_FOUND);
}

bool response_is_looked_up(Response *r, FieldId field)
{
        return response_value(r, field)->type != VALUE_UNKNOWN && (r->looked_up >> field & 1);
}

Text response_own_text(Response *r, FieldId field)
{
        if (r->read >> field & 1)
                return r->looked_up >> field & 1 ? TEXT_NONE : response_text(r, field);
        Value own; /* A lookup's key may be the customer, who is being read. */
        field_read(r, field, &own);
        return own.type == VALUE_TEXT ? own.text : TEXT_NONE;
}

/* ---- values ---- */

const Value *response_value(Response *r, FieldId field)
{
        must(field < FIELDS_MAX);
        Value *value = &r->values[field];
        if (!(r->read & UINT64_C(1) << field)) {
                field_read(r, field, value);
                if (r->fields->lookup_fields >> field & 1)
                        field_look_up(r, field, value);
                r->read |= UINT64_C(1) << field;
        }
        return value;
}

bool response_has(Response *r, FieldId field)
{
        if (response_value(r, field)->type == VALUE_UNKNOWN || (r->looked_up >> field & 1))
                return false;
        return !(field == FIELD_CUSTOMER && r->lacks_customer_id);
}

Text response_text(Response *r, FieldId field)
{
        const Value *value = response_value(r, field);
        return value->type == VALUE_TEXT ? value->text : TEXT_NONE;
}

int64_t response_account(Response *r, Arena *scratch)
{
        Text name = response_text(r, FIELD_ACCOUNT);
        return name.data ? account_key(name, scratch) : 0;
}

Text response_explain_unknown(Response *r, FieldId field, Arena *arena)
{
        const Value *value = response_value(r, field);
        const FieldPlace *place = r->source->place_of[field];
        Buffer b = buffer_in(arena);
        buffer_put(&b, text_from(value_why_text(value->why)));
        for (size_t i = 0; place && i < place->path_count; i++)
                buffer_putf(&b, "%s" TEXT_F, i == 0 ? " at " : " or ", TEXT_ARG(place->paths[i].text));
        if (value->type == VALUE_UNKNOWN && value->why == WHY_EMBEDDED)
                buffer_putf(&b, " (%s)", embedded_json_fault_text(value->fault));
        return buffer_text(&b);
}

uint64_t response_fields_in_broken_json(Response *r)
{
        uint64_t fields = 0;
        for (const FieldPlace *place = r->source->places; place < r->source->places + r->source->place_count; place++) {
                const Value *value = response_value(r, place->field);
                if (value->type == VALUE_UNKNOWN && value->why == WHY_EMBEDDED)
                        fields |= UINT64_C(1) << place->field;
        }
        return fields;
}

Text response_near(Response *r, FieldId field, Arena *arena)
{
        const FieldPlace *place = r->source->place_of[field];
        bool is_absent = place && place->path_count > 0 && !response_has(r, field) && response_value(r, field)->why == WHY_ABSENT;
        return is_absent ? path_near(&place->paths[0], r->root, &r->embedded, arena) : TEXT_NONE;
}

const char *response_remedy(Response *r, FieldId field)
{
        ValueWhy unused;
        const Value *value = response_value(r, field);
        const FieldType type = r->fields->fields[field].type;
        const JsonType given = json_type(single_choice(place_find(r, r->source->place_of[field], type, &unused)));
        if (value->why == WHY_CURRENCY)
                return "have the producer convert the amount, or correct the field's unit";
        const Text written = response_raw_text(r, field);
        const bool has_point = written.len > 0 && memchr(written.data, '.', written.len);
        if (value->why == WHY_AMBIGUOUS && has_point)
                return "set decimal_mark = \",\" if 1.200 means 1200, or \".\" if it means 1.2";
        if (value->why == WHY_AMBIGUOUS)
                return "set a unit or decimal_mark = \".\" if 1,200 means 1200, or decimal_mark = \",\" if it means 1.2";
        if (value->why == WHY_EMBEDDED)
                return value->fault == JSON_FAULT_TOO_DEEP ? "raise the source's limits.depth" : "correct the producer";
        if (given == JSON_ARRAY && type != FIELD_TYPE_LIST)
                return type == FIELD_TYPE_TEXT && field >= FIELD_KNOWN_MAX
                               ? "set type = \"list\", because it has several values"
                               : "set at = [ \"PATH[0]\", \"PATH\" ] to take the first of its several values";
        if (given == JSON_OBJECT)
                return "extend the path to a member of this object";
        if (value->why == WHY_NOT_A_NUMBER || value->why == WHY_NO_LABEL)
                return "add the value to the field's labels or placeholders";
        return value->why == WHY_NOT_A_FLAG ? "add the value to the field's placeholders, or test it in a text field"
                                            : "correct the path or the producer";
}

Text response_raw_text(Response *r, FieldId field)
{
        ValueWhy why;
        const FieldPlace *place = r->source->place_of[field];
        return place ? written_text(single_choice(place_find(r, place, FIELD_TYPE_TEXT, &why)), r->arena) : TEXT_NONE;
}

struct Folded {
        const Folded *next;
        const void *key, *value;
};

const void *response_recall(const Response *r, const void *key)
{
        const Folded *found = r->folded;
        while (found && found->key != key)
                found = found->next;
        return found ? found->value : NULL;
}

void response_remember(Response *r, const void *key, const void *value)
{
        Folded *entry = arena_new_of(r->arena, Folded);
        *entry = (Folded){ r->folded, key, value };
        r->folded = entry;
}

/* Survey tools also send a multiple choice as one string. The whole string stays, because a choice may contain a comma. */
static const Text *choices_split(Text whole, Arena *arena, size_t *ret_count)
{
        Text *items = NULL;
        size_t count = 0, capacity = 0;
        for (Text rest = whole, part; text_split(&rest, ';', &part);)
                for (Text item; text_split(&part, ',', &item);) {
                        items = arena_grow(arena, items, count, &capacity, sizeof(Text));
                        items[count++] = text_trim(item);
                }
        items = arena_grow(arena, items, count, &capacity, sizeof(Text));
        items[count] = whole;
        *ret_count = count + 1;
        return items;
}

const Text *value_items(const Value *value, Arena *arena, size_t *ret_count)
{
        if (value->type == VALUE_LIST && value->list.count == 1 && !value->list.is_array)
                return choices_split(value->list.items[0], arena, ret_count);
        *ret_count = value->type == VALUE_LIST ? value->list.count : value->type == VALUE_TEXT;
        return value->type == VALUE_LIST ? value->list.items : &value->text;
}

const Text *response_folded(Response *r, FieldId field, size_t *ret_count)
{
        const Value *value = value_raw(response_value(r, field));
        const Text *written = value_items(value, r->arena, ret_count), *known = response_recall(r, value);
        if (*ret_count == 0 || known)
                return known;
        Text *items = arena_array(r->arena, Text, *ret_count);
        for (size_t i = 0; i < *ret_count; i++)
                items[i] = text_fold(r->arena, typography_normalize(r->arena, written[i]));
        response_remember(r, value, items);
        return items;
}

/* Every part is required. Separators inside a part are escaped, so that different parts never give the same id. */
static Text composite_id_read(Response *r, const FieldPlace *named)
{
        Buffer b = buffer_in(r->arena);
        for (size_t i = 0; i < named->path_count; i++) {
                Text part = written_text(path_look(r, named, i), r->arena);
                if (part.len == 0)
                        return TEXT_NONE;
                buffer_put(&b, i > 0 ? named->join : TEXT_NONE);
                for (; part.len > 0; part = text_from_offset(part, 1)) {
                        if (part.data[0] == '\\' || (named->join.len > 0 && part.data[0] == named->join.data[0]))
                                buffer_put_char(&b, '\\');
                        buffer_put_char(&b, part.data[0]);
                }
        }
        return buffer_text(&b);
}

/* A flag is no id: every answer would have the same one, and all but the first would be taken for repeats. */
static Text id_read(Response *r, const FieldPlace *named)
{
        ValueWhy why;
        if (named->join.data)
                return composite_id_read(r, named);
        const JsonValue *value = place_find(r, named, FIELD_TYPE_TEXT, &why);
        return json_type(value) == JSON_BOOL ? TEXT_NONE : written_text(value, r->arena);
}

Text place_text(const Place *place, Arena *arena)
{
        Text id = arena_textf(arena, TEXT_F "/%d/%lld", TEXT_ARG(place->topic), place->partition,
                              (long long)place->offset);
        if (place->log > 0)
                id = arena_textf(arena, TEXT_F "/%d", TEXT_ARG(id), place->log);
        return place->item > 0 ? arena_textf(arena, TEXT_F "#%d", TEXT_ARG(id), place->item) : id;
}

void response_date(Response *r)
{
        ValueWhy why;
        const FieldPlace *named = r->source->place_of[FIELD_SUBMITTED];
        const JsonValue *value = named ? single_choice(place_find(r, named, FIELD_TYPE_TEXT, &why)) : NULL;
        WallTime given, latest = wall_add(r->place.record_time, span_times(SPAN_MINUTE, FUTURE_MINUTES_MAX));
        r->submitted_note = !value                                      ? SUBMITTED_MISSING
                            : !timestamp_read(r->source, value, &given) ? SUBMITTED_UNREADABLE
                            : wall_before(latest, given)                ? SUBMITTED_IN_FUTURE
                                                                        : SUBMITTED_GIVEN;
        r->submitted = r->submitted_note == SUBMITTED_GIVEN ? given : r->place.record_time;
        if (r->submitted_note != SUBMITTED_GIVEN && r->place.is_undated)
                r->submitted_note = SUBMITTED_UNDATED;
}

bool response_time_lag(Response *r, Span *ret)
{
        ValueWhy why;
        const FieldPlace *named = r->source->place_of[FIELD_SUBMITTED];
        const JsonValue *value = named ? single_choice(place_find(r, named, FIELD_TYPE_TEXT, &why)) : NULL;
        WallTime given;
        bool has_zone = false;
        if (!value || r->place.is_undated || (wall_parse(text_trim(json_text(value)), &given, &has_zone) && has_zone))
                return false;
        if (!timestamp_read(r->source, value, &given))
                return false;
        *ret = wall_since(r->place.record_time, given);
        return true;
}

Place response_date_place(Response *r)
{
        response_date(r);
        r->place.record_time = r->submitted;
        r->place.is_undated = r->submitted_note != SUBMITTED_GIVEN;
        return r->place;
}

WallTime response_edit_time(WallTime earlier, WallTime submitted, WallTime record_time, Span updates)
{
        const bool is_history = wall_before(wall_add(submitted, updates), record_time);
        return wall_before(earlier, submitted) || is_history ? submitted : record_time;
}

/* Member by member: clearing 64 values would cost more than reading the few that the rules ask for. */
const Source SOURCE_MANUAL = { .name = { MANUAL_SOURCE, sizeof(MANUAL_SOURCE) - 1 }, .zone = &ZONE_UTC };

static void response_begin(Response *r, const FieldTable *fields, const JsonValue *root, Arena *arena)
{
        r->fields = fields;
        r->arena = arena;
        r->root = root;
        r->branch_key = TEXT_NONE;
        r->branch = NULL;
        r->embedded = (EmbeddedJson){ arena };
        r->folded = NULL;
        r->entered_by = TEXT_NONE;
        r->lacks_customer_id = false;
        r->is_guest = false;
        r->read = 0;
        r->has_doubt = false;
        r->ambiguous_fields = 0;
        r->looked_up = 0;
}

static uint64_t content_hash(const JsonValue *value, uint64_t seed)
{
        struct {
                uint64_t seed, type, text;
                int64_t integer;
                double number;
        } parts = { seed, 2 * (uint64_t)json_type(value) + json_is_true(value), text_hash(json_text(value)) };
        (void)json_integer(value, &parts.integer);
        (void)json_number(value, &parts.number);
        uint64_t hash = text_hash((Text){ (const char *)&parts, sizeof(parts) });
        for (JsonWalk w = json_walk(value); json_next(&w);)
                hash = content_hash(w.value, hash + text_hash(w.key));
        return hash;
}

/* A resent webhook or polled item has a new offset, so its content identifies it. Without a time in it, a customer's later complaint may
 * look the same; then content repeats only within a fixed week. */
static Text content_id(const Response *r)
{
        const int64_t week = r->source->place_of[FIELD_SUBMITTED] ? 0 : r->place.record_time.us / (7 * SPAN_DAY.us);
        return arena_textf(r->arena, "body-%016llx", (unsigned long long)content_hash(r->root, (uint64_t)week));
}

_Static_assert(RESPONSE_ID_BYTES_MAX == 512, "response_read() says how many");
const char *response_read(const Source *source, const FieldTable *fields, const JsonValue *root, const Place *place,
                          Arena *arena, Response *ret)
{
        must(wall_is_set(place->record_time));
        if (json_type(root) != JSON_OBJECT)
                return "not a JSON object";
        response_begin(ret, fields, root, arena);
        ret->source = source;
        ret->embedded.limits = source->limits;
        ret->place = *place;
        ret->traceparent = TEXT_NONE;
        const FieldPlace *named = source->place_of[FIELD_ID];
        ret->id = named ? id_read(ret, named) : source->webhook || source->poll ? content_id(ret) : place_text(place, arena);
        if (ret->id.len == 0) {
                const JsonFault fault = named ? place_embedded_fault(ret, named) : JSON_FAULT_NONE;
                return fault == JSON_FAULT_NONE ? "no id" : embedded_json_fault_text(fault);
        }
        if (named && is_placeholder(named, ret->id)) /* else all but the first would be duplicates */
                ret->id = place_text(place, arena);
        if (named && ret->id.len > RESPONSE_ID_BYTES_MAX)
                return "id longer than 512 bytes";
        ret->submitted = WALL_NONE;
        return NULL;
}

Text response_customer(const Source *source, const FieldTable *fields, const JsonValue *root, Arena *arena)
{
        Response r = { .source = source };
        response_begin(&r, fields, root, arena);
        r.embedded.limits = source->limits;
        return json_type(root) == JSON_OBJECT ? response_text(&r, FIELD_CUSTOMER) : TEXT_NONE;
}

static void value_keep(Value *value, Arena *arena)
{
        if (value_raw(value) != value) {
                Value *raw = arena_new_of(arena, Value);
                *raw = *value->raw;
                value->raw = raw;
                value = raw;
        }
        if (value->type == VALUE_TEXT)
                value->text = arena_text(arena, value->text);
        if (value->type != VALUE_LIST)
                return;
        Text *items = arena_array(arena, Text, value->list.count);
        for (size_t i = 0; i < value->list.count; i++)
                items[i] = arena_text(arena, value->list.items[i]);
        value->list.items = items;
}

void response_keep(Response *r, Arena *arena)
{
        if (r->root)
                response_date(r);
        for (size_t field = 0; field < r->fields->count; field++) {
                (void)response_value(r, (FieldId)field);
                value_keep(&r->values[field], arena);
        }
        r->id = arena_text(arena, r->id);
        r->place.topic = arena_text(arena, r->place.topic);
        r->traceparent = arena_text(arena, r->traceparent);
        r->arena = arena;
        r->root = r->branch = NULL;
        r->embedded = (EmbeddedJson){ arena };
        r->branch_key = TEXT_NONE;
        r->folded = NULL;
}

void response_look_up(Response *r)
{
        must(!r->root);
        uint64_t lacking = 0;
        for (uint64_t rest = r->fields->lookup_fields; rest != 0; rest &= rest - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(rest);
                if (!response_has(r, field))
                        lacking |= UINT64_C(1) << field;
        }

        r->read &= ~lacking;
        r->folded = NULL;
        for (; lacking != 0; lacking &= lacking - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(lacking);
                (void)response_value(r, field);
                value_keep(&r->values[field], r->arena);
        }
}

Text value_written(const Value *value, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        value_put(value, &w);
        return buffer_text(&b);
}

uint64_t response_merge(Response *r, Response *later, uint64_t skipped)
{
        uint64_t changed = 0;
        for (size_t field = 0; field < r->fields->count; field++) {
                const Value *was = response_value(r, (FieldId)field), *is = response_value(later, (FieldId)field);
                if (field == FIELD_SUBMITTED || (skipped >> field & 1) || !response_has(later, (FieldId)field))
                        continue;
                r->looked_up &= ~(UINT64_C(1) << field);
                if (text_equal(value_written(was, r->arena), value_written(is, r->arena)))
                        continue;
                r->values[field] = *is;
                value_keep(&r->values[field], r->arena);
                changed |= UINT64_C(1) << field;
        }
        r->folded = NULL;
        for (size_t i = 0; i < r->fields->lookup_count; i++)
                if (changed & r->fields->lookups[i].key_fields) {
                        response_look_up(r);
                        break;
                }
        return changed;
}

void value_put(const Value *value, JsonWriter *w)
{
        if (value->type == VALUE_UNKNOWN) {
                json_put_null(w);
        } else if (value->type == VALUE_NUMBER) {
                json_put_number(w, value->number);
        } else if (value->type == VALUE_TEXT) {
                json_put_text(w, value->text);
        } else if (value->type == VALUE_FLAG) {
                json_put_bool(w, value->flag);
        } else {
                json_open(w, '[');
                for (size_t i = 0; i < value->list.count; i++)
                        json_put_text(w, value->list.items[i]);
                json_close(w, ']');
        }
}

void value_copy(const JsonValue *put, JsonWriter *w)
{
        double number;
        if (json_number(put, &number)) {
                json_put_number(w, number);
        } else if (json_type(put) == JSON_BOOL) {
                json_put_bool(w, json_is_true(put));
        } else if (json_type(put) != JSON_ARRAY) {
                json_put_text(w, json_text(put));
        } else {
                json_open(w, '[');
                for (JsonWalk walk = json_walk(put); json_next(&walk);)
                        json_put_text(w, json_text(walk.value));
                json_close(w, ']');
        }
}

static void fields_put(Response *r, JsonWriter *w)
{
        for (size_t field = 0; field < r->fields->count; field++) {
                const Value *value = value_raw(response_value(r, (FieldId)field));
                if (value->type == VALUE_UNKNOWN)
                        continue;
                json_key_text(w, r->fields->fields[field].name);
                value_put(value, w);
        }
        if (r->entered_by.data)
                json_field_text(w, ENTERED_BY_KEY, r->entered_by);
}

void response_write_fields(Response *r, JsonWriter *w)
{
        json_open(w, '{');
        fields_put(r, w);
        json_close(w, '}');
}

/* An array whose only item has a separator. Once stored, it looks like a string with several choices. */
static bool is_unsplit(const Value *value)
{
        if (value->type != VALUE_LIST || !value->list.is_array || value->list.count != 1)
                return false;
        const Text item = value->list.items[0];
        return memchr(item.data, ',', item.len) || memchr(item.data, ';', item.len);
}

static void field_names_put(const FieldTable *table, const char *key, uint64_t fields, JsonWriter *w)
{
        if (fields == 0)
                return;
        json_field_open(w, key, '[');
        for (; fields != 0; fields &= fields - 1)
                json_put_text(w, table->fields[__builtin_ctzll(fields)].name);
        json_close(w, ']');
}

static uint64_t field_names_read(const FieldTable *table, const JsonValue *names)
{
        uint64_t fields = 0;
        FieldId field;
        for (JsonWalk walk = json_walk(names); json_next(&walk);)
                if (field_find(table, json_text(walk.value), &field))
                        fields |= UINT64_C(1) << field;
        return fields;
}

void response_store_fields(Response *r, JsonWriter *w)
{
        uint64_t unsplit = 0, looked_up = 0;
        json_open(w, '{');
        fields_put(r, w);
        for (size_t field = 0; field < r->fields->count; field++) {
                const Value *value = response_value(r, (FieldId)field);
                unsplit |= (uint64_t)is_unsplit(value_raw(value)) << field;
                looked_up |= (uint64_t)(value->type != VALUE_UNKNOWN) << field & r->looked_up;
        }
        field_names_put(r->fields, UNSPLIT_KEY, unsplit, w);
        field_names_put(r->fields, LOOKED_UP_KEY, looked_up, w);
        json_close(w, '}');
}

void response_read_fields(const JsonValue *object, const FieldTable *fields, Arena *arena, Response *r)
{
        response_begin(r, fields, NULL, arena);
        r->entered_by = json_text(json_get(object, TEXT(ENTERED_BY_KEY)));
        if (fields->lookup_count > 0)
                r->looked_up = field_names_read(fields, json_get(object, TEXT(LOOKED_UP_KEY)));
        for (size_t field = 0; field < fields->count; field++) {
                const JsonValue *value = json_get(object, fields->fields[field].name);
                r->values[field] = value_unknown(WHY_ABSENT);
                if (value)
                        value_read(fields->fields[field].type, NULL, value, arena, &r->values[field]);
                if (r->values[field].type == VALUE_LIST)
                        r->values[field].list.is_array = field_names_read(fields, json_get(object, TEXT(UNSPLIT_KEY))) >> field & 1;
                r->read |= UINT64_C(1) << field;
        }
}

void response_hide_placeholders(Response *r)
{
        for (const FieldPlace *place = r->source->places; place < r->source->places + r->source->place_count; place++)
                placeholder_hide(r, place, &r->values[place->field]);
}
