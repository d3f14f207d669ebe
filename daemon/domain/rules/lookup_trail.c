/* lookup_trail.c - explains which row each lookup has found for a response. */
#include "roster/people.h"
#include "rules/lookup.h"
#include "text/grapheme.h"

enum {
        KEY_BYTES_MAX = 80
};

/* Returns `account "Hotel Sol" and country "PT"`. */
static Text key_text(Response *r, const FieldLookup *lookup, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < lookup->key_count; i++) {
                const FieldId field = lookup->keys[i].field;
                const Text value = grapheme_clean(arena, response_text(r, field), KEY_BYTES_MAX);
                buffer_putf(&b, "%s" TEXT_F " \"" TEXT_F "\"", i > 0 ? " and " : "",
                            TEXT_ARG(r->fields->fields[field].name), TEXT_ARG(value));
        }
        return buffer_text(&b);
}

/* Returns whether the response's value of the field comes from this lookup. */
static bool lookup_supplies(Response *r, const FieldLookup *lookup, FieldId field)
{
        if (!response_is_looked_up(r, field))
                return false;
        for (const FieldLookup *each = r->fields->lookups; each <= lookup; each++) {
                const Value *values = each->filled_fields >> field & 1 ? response_lookup_match(r, each)->values : NULL;
                if (values && values[lookup_field_index(each, field)].type != VALUE_UNKNOWN)
                        return each == lookup;
        }
        return false;
}

static Text supplied_fields_text(Response *r, const FieldLookup *lookup, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < lookup->field_count; i++) {
                const FieldId field = lookup->fields[i].place.field;
                if (lookup_supplies(r, lookup, field))
                        buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? ", " : "", TEXT_ARG(r->fields->fields[field].name));
        }
        return b.len > 0 ? buffer_text(&b) : TEXT("nothing that the response lacks");
}

static Text result_text(Response *r, const FieldLookup *lookup, const LookupMatch *match, Arena *arena)
{
        for (size_t i = 0; i < lookup->key_count; i++) {
                const FieldId field = lookup->keys[i].field;
                if (!response_text(r, field).data)
                        return arena_textf(arena, "no row, because " TEXT_F " is %s",
                                           TEXT_ARG(r->fields->fields[field].name),
                                           value_why_text(response_value(r, field)->why));
        }

        const Text key = key_text(r, lookup, arena);
        if (match->row && match->row->conflict_line > 0)
                return arena_textf(arena, "no row, because lines %u and %u both match " TEXT_F ", and differ",
                                   match->row->line, match->row->conflict_line, TEXT_ARG(key));
        if (!match->values)
                return arena_join(arena, TEXT("no row matches "), key);

        const Text row = match->row ? arena_textf(arena, "line %u", match->row->line)
                                    : arena_join(arena, TEXT("row \""), match->territory->pattern, TEXT("\""));
        return arena_join(arena, row, TEXT(" matches "), key, TEXT(", and gives "),
                          supplied_fields_text(r, lookup, arena));
}

void lookups_write_trail(Response *r, Arena *scratch, JsonWriter *w)
{
        if (r->fields->lookup_count == 0)
                return;
        json_field_open(w, "lookups", '[');
        for (size_t i = 0; i < r->fields->lookup_count; i++) {
                const FieldLookup *lookup = &r->fields->lookups[i];
                const LookupMatch *match = response_lookup_match(r, lookup);
                json_object(w, J_TEXT("file", lookup->file), J_BOOL("matched", match->values != NULL),
                            J_TEXT("result", result_text(r, lookup, match, scratch)));
        }
        json_close(w, ']');
}
