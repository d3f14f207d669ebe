#include "init_add_fields.h"

#include "files/csv_scan.h"
#include "init_mapping.h"
#include "init_territory.h"
#include "setup/field_match.h"

/* `field` is a number of `before`. Each load numbers the custom fields anew, so the field is found by name. */
static const SampleLeaf *planned_leaf(const InitRun *x, const Config *before, FieldId field)
{
        must(field_find(&x->config->fields, before->fields.fields[field].name, &field));
        return source_mapped_leaf(x->loaded, field, &x->input.sample);
}

static void field_map(InitRun *x, const Config *before, FieldId field, const SampleLeaf *leaf)
{
        if (field < FIELD_KNOWN_MAX) {
                x->source.chosen[field] = leaf;
                return;
        }
        const CustomField custom = { before->fields.fields[field].name, leaf, before->fields.fields[field].type };
        source_plan_add_custom(&x->source, custom, x->q->arena);
}

/* Returns the fields that decide a case's owner or select a lookup's row, one bit for each. */
static uint64_t routing_fields(const Config *config)
{
        uint64_t fields = routes_owner_fields(&config->routes);
        for (const Route *route = config->routes.routes; route < config->routes.routes + config->routes.count; route++)
                fields |= route->when ? expr_reads(route->when) : 0;
        for (size_t i = 0; i < config->fields.lookup_count; i++)
                fields |= config->fields.lookups[i].key_fields;
        return fields;
}

/* ---- The keys of lookups ---- */

static bool key_prompt(InitRun *x, const FieldLookup *lookup, Text name, FieldMatch *match)
{
        const ResponseSample *s = &x->input.sample;
        fprintf(stderr, "The field %s matches a row of " TEXT_F " in %zu of %zu sampled responses. The fields are:%s\n",
                sample_example_text(s->arena, match->leaf->path), TEXT_ARG(lookup->file), match->matched, s->count,
                leaves_menu_text(s->arena, sample_menu_leaves(s)));
        const Text prompt =
                arena_textf(s->arena, "Which field is the " TEXT_F "? Enter its number or path", TEXT_ARG(name));
        return init_field_ask(&x->prompt, s, prompt.data, false, &match->leaf);
}

/* A field that was found by its name stays, unless another one matches far more often. */
static bool lookup_key_ask(InitRun *x, const Config *before, const FieldLookup *lookup)
{
        const ResponseSample *s = &x->input.sample;
        const FieldId field = lookup->keys->field;
        const Text name = before->fields.fields[field].name;
        const SampleLeaf *mapped = planned_leaf(x, before, field);
        const bool is_fixed = field < FIELD_KNOWN_MAX ? x->source.chosen[field] != NULL : mapped != NULL;
        FieldMatch match = key_field_find(s, &x->source, &lookup->table);
        if (is_fixed || !match.leaf || (mapped && match.matched <= 2 * key_match_count(s, mapped, &lookup->table)))
                return true;

        if (x->prompt.is_interactive && !key_prompt(x, lookup, name, &match))
                return false;
        if (match.leaf)
                field_map(x, before, field, match.leaf);
        return init_config_refresh(x);
}

/* ---- Other fields ---- */

/* Returns the leaf at another source's path for the field, or else the leaf with the field's name, or NULL. */
static const SampleLeaf *namesake_find(const ResponseSample *s, const Config *before, FieldId field)
{
        for (const Source *source = before->sources; source < before->sources + before->source_count; source++) {
                const SampleLeaf *leaf = source_mapped_leaf(source, field, s);
                if (leaf && leaf->filled > 0)
                        return leaf;
        }
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++)
                if (leaf->filled > 0 && !leaf->is_label &&
                    csv_heading_equal(leaf->name, before->fields.fields[field].name))
                        return leaf;
        return NULL;
}

/* Scores and amounts are left out, because their scales and units may differ. */
static void namesakes_map(InitRun *x, const Config *before)
{
        uint64_t wanted = routing_fields(before);
        for (size_t i = 0; i < before->rules.count; i++)
                wanted |= expr_reads(before->rules.rules[i].when);
        wanted &= ~before->rules.scaled_fields;
        for (; wanted != 0; wanted &= wanted - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(wanted);
                if (field < FIELD_KNOWN_MAX || field == before->reports.value || planned_leaf(x, before, field))
                        continue;
                const SampleLeaf *leaf = namesake_find(&x->input.sample, before, field);
                if (leaf)
                        field_map(x, before, field, leaf);
        }
}

bool init_add_fields_ask(InitRun *x, const Config *before)
{
        const FieldTable *fields = &before->fields;
        for (const FieldLookup *lookup = fields->lookups; lookup < fields->lookups + fields->lookup_count; lookup++)
                if (!lookup->is_of_territories && lookup->key_count == 1 && !lookup_key_ask(x, before, lookup))
                        return false;
        namesakes_map(x, before);
        return before->roster.territory_count == 0 || init_territory_ask(x, &before->roster, false);
}

void init_add_fields_explain(const InitRun *x)
{
        const Config *config = x->config;
        Buffer missing = buffer_in(x->q->arena);
        for (uint64_t rest = routing_fields(config) & ~config->rules.scaled_fields; rest != 0; rest &= rest - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(rest);
                if (!x->loaded->place_of[field])
                        buffer_putf(&missing, "%s" TEXT_F, missing.len > 0 ? ", " : "",
                                    TEXT_ARG(config->fields.fields[field].name));
        }
        if (missing.len > 0)
                fprintf(x->prompt.out,
                        "Your routes or lookups read fields that this source lacks: %s.\n"
                        "If the responses have them, add them to the fields in sources.d/%s.conf.\n",
                        buffer_text(&missing).data, x->answers.source_name.data);
}
