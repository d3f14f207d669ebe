#include "config/config.h"

#include <errno.h>
#include <stdlib.h>

#include "config/loader.h"

Config *config_ref(const Config *config)
{
        /* The count is the one thing in a configuration that changes: whoever has a reference may take another. */
        Config *counted = (Config *)(uintptr_t)config;
        must(__atomic_fetch_add(&counted->references, 1, __ATOMIC_RELAXED) > 0);
        return counted;
}

Config *config_unref(Config *config)
{
        if (config && __atomic_sub_fetch(&config->references, 1, __ATOMIC_ACQ_REL) == 0)
                arena_free(config->arena);
        return NULL;
}

int channel_order(const void *a, const void *b)
{
        const Channel *left = a, *right = b;
        return text_compare(left->name, right->name);
}

const Channel *config_channel(const Config *config, Text name)
{
        const Channel wanted = { .name = name };
        if (config->customers.channel && text_equal(name, config->customers.channel->name))
                return config->customers.channel;
        return bsearch(&wanted, config->channels, config->channel_count, sizeof(Channel), channel_order);
}

const Policy *config_policy(const Config *config, Text name)
{
        for (size_t i = 0; i < config->policy_count; i++)
                if (text_equal(config->policies[i].name, name))
                        return &config->policies[i];
        return NULL;
}

int64_t config_days_off(const Config *config, int64_t from_day, int64_t until_day)
{
        int64_t count = 0;
        for (size_t i = 0; i < config->days_off.closure_count; i++) {
                const Closure *c = &config->days_off.closures[i];
                const int64_t from = MAX_OF(zone_day(config->zone, c->from), from_day);
                count += MAX_OF(MIN_OF(zone_day(config->zone, c->until), until_day) - from, INT64_C(0));
        }
        return count;
}

const Unit *config_unit(const Config *config, Text name)
{
        const Unit *unit = config->units;
        while (unit < config->units + config->unit_count && !text_equal(unit->name, name))
                unit++;
        return unit;
}

const Source *config_source(const Config *config, Text name)
{
        for (size_t i = 0; i < config->source_count; i++)
                if (text_equal(config->sources[i].name, name))
                        return &config->sources[i];
        return NULL;
}

const Source *config_response_source(const Config *config, Text name)
{
        return source_is_manual(name) ? &config->manual_source : config_source(config, name);
}

bool config_maps_field(const Config *config, FieldId field)
{
        for (size_t i = 0; i < config->source_count; i++)
                if (config->sources[i].place_of[field])
                        return true;
        return false;
}

const Source *config_source_of(const Config *config, Text topic)
{
        for (size_t i = 0; i < config->source_count; i++)
                if (text_equal(config->sources[i].topic, topic))
                        return &config->sources[i];
        return config->acts && text_equal(config->acts->topic, topic) ? config->acts : NULL;
}

Text config_policy_place(const Config *config, Text name, Arena *arena)
{
        const Setting *group = config->tree->sections[SECTION_POLICY]->first;
        while (group && !text_equal(setting_text(group, "name"), name))
                group = group->next;
        const Setting *version = setting_child(group, "version"),
                      *at = version && !version->is_default ? version : group;
        return at ? arena_textf(arena, TEXT_F ":%u", TEXT_ARG(at->file), at->line) : TEXT_NONE;
}

void config_write(const Config *config, Buffer *b)
{
        const ConfigTree *tree = config->tree;
        buffer_put_literal(b, "# closedloopd " CLOSEDLOOP_VERSION ": the effective configuration, including defaults\n");
        for (const Setting *s = tree->main->first; s; s = s->next)
                setting_write(s, true, 0, b);
        for (Section i = 0; i < SECTION_MAX; i++)
                setting_write(tree->sections[i], true, 0, b);
}

/* ---- what a reload cannot change -------------------------------------------------------------------------------- */

/* What stands there for this option, as it would be written. */
static Text written(const Setting *group, const Option *option, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (const Setting *s = group->first; s; s = s->next)
                if (s->option == option)
                        setting_write(s, true, 0, &b);
                else if (s->type == SETTING_GROUP)
                        buffer_put(&b, written(s, option, arena));
        return buffer_text(&b);
}

static bool needs_restart(const Config *config, const Option *o)
{
        const bool is_link = strcmp(o->path, "web.url") == 0 || strcmp(o->path, "customer_messages.url") == 0;
        return o->kind != OPTION_GROUP && (o->needs_restart || (is_link && config->web.awaits_restart));
}

Text config_restart_keys(const Config *running, const Config *next, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (const Option *o = OPTIONS; o < OPTIONS + OPTION_COUNT; o++)
                if (needs_restart(next, o) &&
                    !text_equal(written(running->tree->main, o, arena), written(next->tree->main, o, arena)))
                        buffer_putf(&b, "%s%s", b.len > 0 ? ", " : "", o->path);
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

Text config_cause(const Config *config, Text cause)
{
        const size_t count = cause.data ? config->cause_count : 0;
        return text_is_among(cause, config->causes, count) || (count > 0 && text_is_word(cause, "-_")) ? cause
                                                                                                       : TEXT_NONE;
}

/* That of the last rule with this severity, which is the most general since earlier ones take precedence. Failing that,
 * the next lower severity counts, and then the next higher one. */
const Policy *config_policy_of_severity(const Config *config, Severity severity)
{
        const Policy *policy = &config->policies[0];
        int nearest = INT32_MAX;
        for (const Rule *rule = config->rules.rules; rule < config->rules.rules + config->rules.count; rule++) {
                const int distance = rule->severity <= severity ? (int)(severity - rule->severity)
                                                                : SEVERITY_MAX + (int)rule->severity;
                if (rule->then == THEN_CALL && distance <= nearest) {
                        nearest = distance;
                        policy = rule->policy;
                }
        }
        return policy;
}
