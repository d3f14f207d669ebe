/* lookup_load.c - reads the option `lookups`, and gives its fields to every source. */
#include "config/lookup_load.h"

#include "config/file_encoding.h"
#include "config/table_copy.h"
#include "files/csv_scan.h"

typedef struct LookupDraft {
        FieldLookup *lookup;
        Text *headings;
        size_t heading_capacity;
} LookupDraft;

/* Returns the heading's index in the lookup's list, to which it is added if it is new. */
static size_t column_add(Loader *l, LookupDraft *draft, Text heading)
{
        FieldLookup *lookup = draft->lookup;
        for (size_t i = 0; i < lookup->heading_count; i++)
                if (csv_heading_equal(draft->headings[i], heading))
                        return i;
        draft->headings =
                arena_grow(l->arena, draft->headings, lookup->heading_count, &draft->heading_capacity, sizeof(Text));
        draft->headings[lookup->heading_count] = heading;
        lookup->headings = draft->headings;
        return lookup->heading_count++;
}

/* ---- keys -------------------------------------------------------------------------------------------------------- */

/* Returns whether a source or an earlier lookup gives the field as text. */
static bool key_field_find(Loader *l, const Setting *where, Text name, FieldId *ret)
{
        const FieldTable *fields = &l->config->fields;
        const bool is_known = field_find(fields, name, ret);
        if (!is_known || !(l->mapped_fields >> *ret & 1)) {
                if (!l->is_incomplete[SECTION_SOURCE] && !(is_known && l->unsure_fields >> *ret & 1))
                        setting_error(l, where, "no source or earlier lookup has the field %s, which selects the row%s",
                                      quoted(l, name), loader_mapped_text(l));
                return false;
        }
        if (fields->fields[*ret].type != FIELD_TYPE_TEXT) {
                setting_error(l, where, "match: field %s is a %s field, but only text fields can select a row",
                              quoted(l, name), field_type_text(fields->fields[*ret].type));
                return false;
        }
        return true;
}

static bool keys_read(Loader *l, const Setting *group, LookupDraft *draft)
{
        const Setting *match = setting_get(group, "match");
        if (setting_count(match) == 0) {
                setting_error(
                        l, group,
                        "match must say which column selects a row, as in match = { account = \"Account Name\"; }");
                return false;
        }

        FieldLookup *lookup = draft->lookup;
        LookupKey *keys = arena_array(l->arena, LookupKey, setting_count(match));
        lookup->keys = keys;
        for (const Setting *s = match->first; s; s = s->next) {
                FieldId field;
                if (s->is_bad || !key_field_find(l, s, s->name, &field))
                        return false;
                keys[lookup->key_count++] = (LookupKey){ field, column_add(l, draft, s->text) };
                lookup->key_fields |= UINT64_C(1) << field;
        }
        return true;
}

static bool territory_key_read(Loader *l, const Setting *group, FieldLookup *lookup)
{
        static const LookupKey TERRITORY = { FIELD_TERRITORY };
        if (setting_child(group, "match")) {
                setting_error(l, group,
                              "match requires file; without both, the response's row in territories.csv is used");
                return false;
        }
        if (lookup_of_territories(&l->config->fields)) {
                setting_error(l, group, "an earlier lookup reads territories.csv already; put all its fields there");
                return false;
        }
        lookup->file = setting_text(l->tree->main, "territories");
        lookup->is_of_territories = true;
        lookup->keys = &TERRITORY;
        lookup->key_count = 1;
        lookup->key_fields = UINT64_C(1) << FIELD_TERRITORY;
        return key_field_find(l, group, TEXT("territory"), &(FieldId){ 0 });
}

/* ---- fields ------------------------------------------------------------------------------------------------------ */

/* Returns why no lookup may fill the field, or NULL. `keys` has the keys of this lookup and of the earlier ones. */
static const char *fill_objection(const FieldTable *fields, Text name, uint64_t keys)
{
        FieldId field;
        if (!field_find(fields, name, &field))
                return NULL;
        if (field <= FIELD_CUSTOMER)
                return "it identifies the response or its customer";
        const bool is_score = fields->fields[field].has_scale || (field >= FIELD_NPS && field <= FIELD_CES);
        if (is_score || field == FIELD_COMMENT)
                return "it is the customer's own answer";
        if (keys >> field & 1)
                return "it selects the row of this lookup or of an earlier one";
        return NULL;
}

static bool field_read(Loader *l, const Setting *s, uint64_t keys, LookupDraft *draft, LookupField *field)
{
        const char *objection = fill_objection(&l->config->fields, s->name, keys);
        if (objection) {
                setting_error(l, s, "a lookup cannot fill the field %s, because %s", quoted(l, s->name), objection);
                return false;
        }
        if (!loader_field_read(l, s, &field->place))
                return false;

        size_t count = 1;
        const Text *headings = s->type == SETTING_TEXT ? &s->text : setting_texts(l->arena, s, "at", &count);
        if (count == 0 && setting_get(s, "at"))
                setting_error(l, s, "field %s: at is empty", quoted(l, s->name));
        size_t *columns = arena_array(l->arena, size_t, count + 1);
        for (size_t i = 0; i < count; i++)
                columns[i] = column_add(l, draft, headings[i]);
        field->columns = columns;
        field->column_count = count;
        return true;
}

static void fields_read(Loader *l, const Setting *group, uint64_t keys, LookupDraft *draft)
{
        const Setting *list = setting_get(group, "fields");
        FieldLookup *lookup = draft->lookup;
        LookupField *fields = arena_array(l->arena, LookupField, setting_count(list) + 1);
        lookup->fields = fields;
        if (list && !list->first)
                setting_error(l, list,
                              "fields is empty; name at least one, as in account_manager = \"Account Manager\"");
        for (const Setting *s = list ? list->first : NULL; s; s = s->next)
                if (field_read(l, s, keys, draft, &fields[lookup->field_count]))
                        lookup->filled_fields |= UINT64_C(1) << fields[lookup->field_count++].place.field;
}

/* ---- rows -------------------------------------------------------------------------------------------------------- */

static void rows_load(Loader *l, const Setting *group, FieldLookup *lookup)
{
        lookup->copy_name = table_copy_name(lookup->file, lookup->headings, lookup->heading_count, l->arena);
        Text content = loader_table_read(l, setting_child(group, "file"), lookup->copy_name);
        const bool is_text = content.data && loader_decode_lookup(l, group, &content);
        const Text copy = is_text ? lookup_rows_read(l, lookup, content) : TEXT_NONE;
        if (copy.data)
                loader_table_keep(l, lookup->file, lookup->copy_name, arena_text(l->arena, copy));
        (void)loader_charge_to(l, l->main_file);
}

void lookup_rows_recall(Loader *l, FieldLookup *lookup)
{
        const Text copy = table_copy_find(l->purpose.copies, lookup->copy_name);
        if (copy.data && text_hash(copy) != lookup->checksum)
                (void)lookup_rows_read(l, lookup, copy);
}

/* ---- the sources ------------------------------------------------------------------------------------------------- */

/* The places are the loader's until the load ends. */
static FieldPlace *place_to_change(const FieldPlace *place)
{
        return (FieldPlace *)(uintptr_t)place; /* NOLINT(performance-no-int-to-ptr) */
}

/* A field has one place in each source. If that is not this lookup's, it takes the options that it lacks. */
static void place_merge(Loader *l, const Setting *group, FieldPlace *place, const FieldPlace *of_lookup)
{
        if (place->unit.data && of_lookup->unit.data && !text_equal(place->unit, of_lookup->unit))
                setting_error(l, group, "field %s has the unit %s here and %s elsewhere; amounts are never converted",
                              quoted(l, l->config->fields.fields[place->field].name), quoted(l, of_lookup->unit),
                              quoted(l, place->unit));
        if (!place->unit.data)
                place->unit = of_lookup->unit;
        if (!place->fallback)
                place->fallback = of_lookup->fallback;
        if (place->label.len == 0) {
                place->label = of_lookup->label;
                place->in_alerts = of_lookup->in_alerts;
                place->link = of_lookup->link;
        }
}

static void source_add_fields(Loader *l, const Setting *group, const FieldLookup *lookup, Source *source)
{
        const size_t count = source->lookup_place_count;
        const FieldPlace **places = arena_array(l->arena, const FieldPlace *, count + lookup->field_count + 1);
        for (size_t i = 0; i < count; i++)
                places[i] = source->lookup_places[i];
        source->lookup_places = places;

        for (size_t i = 0; i < lookup->field_count; i++) {
                const FieldPlace *place = &lookup->fields[i].place;
                if (source->place_of[place->field]) {
                        place_merge(l, group, place_to_change(source->place_of[place->field]), place);
                        continue;
                }
                source->place_of[place->field] = place;
                places[source->lookup_place_count++] = place;
        }
}

void load_lookups(Loader *l, Source *sources)
{
        FieldTable *table = &l->config->fields;
        const Setting *list = setting_get(l->tree->main, "lookups");
        FieldLookup *lookups = arena_array(l->arena, FieldLookup, setting_count(list) + 1);
        uint64_t keys = 0;
        table->lookups = l->lookups = lookups;
        for (const Setting *group = NULL; (group = setting_item(list, group));) {
                if (group->is_bad)
                        continue;
                const Setting *file = setting_child(group, "file");
                FieldLookup lookup = { .file = setting_text(group, "file") };
                LookupDraft draft = { &lookup };
                const bool has_keys = file ? keys_read(l, group, &draft) : territory_key_read(l, group, &lookup);
                keys |= lookup.key_fields;
                fields_read(l, group, keys, &draft);
                if (!has_keys || (file && file->is_bad))
                        continue;

                if (file)
                        rows_load(l, group, &lookup);
                else if (setting_get(group, "encoding"))
                        setting_error(l, group, "encoding needs file; for territories.csv, use encodings.territories");
                lookups[table->lookup_count++] = lookup;
                table->lookup_fields |= lookup.filled_fields;
                for (size_t i = 0; i < l->config->source_count; i++)
                        source_add_fields(l, group, &lookup, &sources[i]);
                source_add_fields(l, group, &lookup, &l->config->manual_source);
        }
}

/* ---- once the rest is loaded ------------------------------------------------------------------------------------- */

/* Comments are erased before the people, or with them. */
static Erasure erasure_stricter(Erasure a, Erasure b)
{
        if (a == ERASURE_NONE || b == ERASURE_NONE)
                return a == ERASURE_NONE ? b : a;
        return MIN_OF(a, b);
}

/* Erasure does not ask where a stored value came from. */
static void source_take_stricter_erasure(const Source *source, const FieldLookup *lookup)
{
        for (size_t i = 0; i < lookup->field_count; i++) {
                const FieldPlace *of_lookup = &lookup->fields[i].place;
                FieldPlace *place = place_to_change(source->place_of[of_lookup->field]);
                place->erased_with = erasure_stricter(place->erased_with, of_lookup->erased_with);
        }
}

static void territory_lookup_complete(Loader *l, FieldLookup *lookup)
{
        const Text content = l->config->lists[LIST_TERRITORIES];
        lookup->checksum = text_hash(content);
        if (!content.data && !l->people_are_incomplete && !l->lists)
                setting_error(l, setting_get(l->tree->main, "lookups"),
                              "a lookup without file reads territories.csv, which does not exist; add file and match");
}

void load_lookups_complete(Loader *l)
{
        const Config *config = l->config;
        for (FieldLookup *lookup = l->lookups; lookup < l->lookups + config->fields.lookup_count; lookup++) {
                for (size_t i = 0; i < config->source_count; i++)
                        source_take_stricter_erasure(&config->sources[i], lookup);
                source_take_stricter_erasure(&config->manual_source, lookup);
                if (lookup->is_of_territories)
                        territory_lookup_complete(l, lookup);
        }
}
