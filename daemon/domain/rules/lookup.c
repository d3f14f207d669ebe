#include "rules/lookup.h"

#include "values/account_name.h"

const FieldLookup *lookup_of_territories(const FieldTable *fields)
{
        for (size_t i = 0; i < fields->lookup_count; i++)
                if (fields->lookups[i].is_of_territories)
                        return &fields->lookups[i];
        return NULL;
}

size_t lookup_field_index(const FieldLookup *lookup, FieldId field)
{
        size_t i = 0;
        while (i < lookup->field_count && lookup->fields[i].place.field != field)
                i++;
        must(i < lookup->field_count);
        return i;
}

/* Backwards, because a lookup's key may come from an earlier one. */
uint64_t lookups_checksum(const FieldTable *fields, uint64_t reads)
{
        uint64_t checksum = 0;
        for (size_t i = fields->lookup_count; i-- > 0;) {
                const FieldLookup *lookup = &fields->lookups[i];
                if ((lookup->filled_fields & reads) == 0)
                        continue;
                checksum = (checksum * 31 + lookup->checksum) | 1;
                reads |= lookup->key_fields;
        }
        return checksum;
}

/* ---- the index --------------------------------------------------------------------------------------------------- */

/* Rows are told apart by this hash alone, as accounts are. */
/* Spreadsheets and export scripts turn the ID 0042 into 42 or 42.0. Returns any other text as it is. */
static Text number_normalize(Text text)
{
        Text digits = text_ends(text, TEXT(".0")) ? (Text){ text.data, text.len - 2 } : text;
        for (size_t i = 0; i < digits.len; i++)
                if (!char_is_digit(digits.data[i]))
                        return text;
        while (digits.len > 1 && digits.data[0] == '0')
                digits = text_from_offset(digits, 1);
        return digits;
}

uint64_t lookup_key_add(uint64_t key, Text part, Arena *scratch)
{
        part = number_normalize(part);
        const uint64_t hash = key != 0 && part.len > 0 ? (uint64_t)account_name_hash(part, scratch) : 0;
        return hash != 0 ? key * UINT64_C(0x9e3779b97f4a7c15) + hash : 0;
}

LookupTable lookup_table_new(size_t rows_max, size_t width, Arena *arena)
{
        size_t slot_count = 16;
        while (slot_count < 2 * rows_max)
                slot_count *= 2;
        return (LookupTable){
                .rows = arena_array(arena, LookupRow, rows_max),
                .capacity = rows_max,
                .values = arena_array(arena, Value, (rows_max * width)),
                .width = width,
                .slots = arena_array(arena, uint32_t, slot_count),
                .slot_count = slot_count,
        };
}

/* Returns the slot that holds the key, or the empty one in which it belongs. */
static uint32_t *slot_find(const LookupTable *table, uint64_t key)
{
        size_t at = key & (table->slot_count - 1);
        if (table->slots[at] != 0) /* A large table is not in the cache, so fetch the values together with the key. */
                __builtin_prefetch(&table->values[(table->slots[at] - 1) * table->width]);
        while (table->slots[at] != 0 && table->rows[table->slots[at] - 1].key != key)
                at = (at + 1) & (table->slot_count - 1);
        return &table->slots[at];
}

const LookupRow *lookup_table_find(const LookupTable *table, uint64_t key)
{
        const uint32_t number = table->count > 0 ? *slot_find(table, key) : 0;
        return number > 0 ? &table->rows[number - 1] : NULL;
}

static bool lists_equal(const Value *a, const Value *b)
{
        if (a->list.count != b->list.count)
                return false;
        for (size_t i = 0; i < a->list.count; i++)
                if (!text_equal(a->list.items[i], b->list.items[i]))
                        return false;
        return true;
}

static bool values_equal(const Value *a, const Value *b)
{
        if (a->type != b->type)
                return false;
        switch (a->type) {
        case VALUE_NUMBER:
                return a->number == b->number;
        case VALUE_TEXT:
                return text_equal(a->text, b->text);
        case VALUE_FLAG:
                return a->flag == b->flag;
        case VALUE_LIST:
                return lists_equal(a, b);
        case VALUE_UNKNOWN:
        default:
                return true;
        }
}

const LookupRow *lookup_table_add(LookupTable *table, uint64_t key, uint32_t line, const Value *values)
{
        uint32_t *slot = slot_find(table, key);
        if (*slot != 0) {
                LookupRow *earlier = &table->rows[*slot - 1];
                for (size_t i = 0; i < table->width; i++)
                        if (!values_equal(&lookup_row_values(table, earlier)[i], &values[i]))
                                earlier->conflict_line = line;
                return earlier;
        }

        must(table->count < table->capacity);
        table->rows[table->count] = (LookupRow){ .key = key, .line = line };
        memcpy(&table->values[table->count * table->width], values, table->width * sizeof(Value));
        *slot = (uint32_t)++table->count;
        return NULL;
}
