#include "setup/lookup_preview.h"

#include "detect/sample.h"
#include "files/report.h"

LookupPreview *lookup_previews_new(const FieldTable *fields, Arena *arena)
{
        LookupPreview *previews = arena_array(arena, LookupPreview, fields->lookup_count + 1);
        for (size_t i = 0; i < fields->lookup_count; i++)
                previews[i].examples = arena_array(arena, Value, fields->lookups[i].field_count + 1);
        return previews;
}

static void lookup_tally(LookupPreview *p, const FieldLookup *lookup, Response *r)
{
        const Value *values = response_lookup_match(r, lookup)->values;
        p->responses++;
        if (!values) {
                if (!p->unmatched_key.data)
                        p->unmatched_key = response_text(r, lookup->keys->field);
                return;
        }
        p->matched++;
        for (size_t i = 0; i < lookup->field_count; i++)
                if (p->examples[i].type == VALUE_UNKNOWN)
                        p->examples[i] = values[i];
}

void lookup_previews_tally(LookupPreview *previews, Response *r)
{
        for (size_t i = 0; i < r->fields->lookup_count; i++)
                lookup_tally(&previews[i], &r->fields->lookups[i], r);
}

/* Returns `account = "Account Name"`. */
static Text keys_text(const FieldLookup *lookup, const FieldTable *fields, Arena *arena)
{
        if (lookup->is_of_territories)
                return TEXT("territory");
        Buffer b = buffer_in(arena);
        for (const LookupKey *key = lookup->keys; key < lookup->keys + lookup->key_count; key++)
                buffer_putf(&b, "%s" TEXT_F " = %s", b.len > 0 ? " and " : "",
                            TEXT_ARG(fields->fields[key->field].name),
                            report_quote(arena, lookup->headings[key->column]));
        return buffer_text(&b);
}

static const char *example_text(const Value *value, const FieldPlace *place, Arena *arena)
{
        if (value->type == VALUE_UNKNOWN)
                return "(no value for these responses)";
        const Text text = value->type == VALUE_TEXT ? value->text : value_written(value, arena);
        return sample_example_text(arena, place->unit.len > 0 ? arena_join(arena, text, TEXT(" "), place->unit) : text);
}

static void lookup_put(Buffer *b, const LookupPreview *p, const FieldLookup *lookup, const FieldTable *fields)
{
        Arena *arena = b->arena;
        buffer_putf(b, "\nLookup in " TEXT_F " (%s): %zu of %zu sampled response%s matched. It supplies:\n",
                    TEXT_ARG(lookup->file), keys_text(lookup, fields, arena).data, p->matched, p->responses,
                    p->responses == 1 ? "" : "s");
        for (size_t i = 0; i < lookup->field_count; i++) {
                const LookupField *field = &lookup->fields[i];
                buffer_putf(b, "  %-15.*s  %-23s  %s\n", TEXT_ARG(fields->fields[field->place.field].name),
                            report_quote(arena, lookup->headings[field->columns[0]]),
                            example_text(&p->examples[i], &field->place, arena));
        }
        if (p->unmatched_key.data)
                buffer_putf(b, "For example, no row applies to \"%s\".\n",
                            sample_example_text(arena, p->unmatched_key));
}

void lookup_previews_put(const LookupPreview *previews, const FieldTable *fields, Buffer *text, Buffer *warnings)
{
        for (size_t i = 0; i < fields->lookup_count && previews[i].responses > 0; i++) {
                const FieldLookup *lookup = &fields->lookups[i];
                lookup_put(text, &previews[i], lookup, fields);
                if (previews[i].matched == 0 && !lookup->is_of_territories)
                        buffer_putf(warnings,
                                    "no sampled response matches a row of " TEXT_F ". Check that the field and the "
                                    "column correspond: %s\n",
                                    TEXT_ARG(lookup->file), keys_text(lookup, fields, text->arena).data);
        }
}
