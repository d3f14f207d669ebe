/* unused.c - warnings about tables and channels that are valid, but have no effect. */
#include "config/loader.h"

/* As "NAME", "group:NAME" or "channel:NAME". Any option counts, so that a new one needs nothing here. */
static bool setting_mentions(const Setting *s, Text name)
{
        if (s->type == SETTING_TEXT)
                return !text_is(s->name, "name") && !(s->option && s->option->kind == OPTION_CHOICE) &&
                       text_ends(s->text, name) &&
                       (s->text.len == name.len || s->text.data[s->text.len - name.len - 1] == ':');
        for (const Setting *child = s->first; child; child = child->next)
                if (setting_mentions(child, name))
                        return true;
        return false;
}

static bool is_mentioned(const ConfigTree *tree, Text name)
{
        return setting_mentions(tree->main, name) || setting_mentions(tree->sections[SECTION_POLICY], name) ||
               setting_mentions(tree->sections[SECTION_ROUTE], name);
}

static bool uses_groups(const Config *config)
{
        const Roster *roster = &config->roster;
        bool is_used = routes_have_owner(&config->routes, ROUTE_OWNER_FIELD);
        for (size_t i = 0; i < roster->group_count && !is_used; i++)
                is_used = is_mentioned(config->tree, roster->groups[i].id);
        for (size_t i = 0; i < roster->territory_count && !is_used; i++)
                is_used = roster_group(roster, roster->territories[i].owner);
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count && !is_used; p++)
                is_used = roster_group(roster, p->manager) || roster_group(roster, p->director) ||
                          roster_group(roster, p->delegate);
        return is_used;
}

static void territories_warn(const Config *config, Buffer *b)
{
        bool is_mapped = false;
        for (size_t i = 0; i < config->source_count; i++)
                is_mapped |= config->sources[i].place_of[FIELD_TERRITORY] != NULL;
        buffer_putf(b,
                    "%s: warning: no route uses this table, so its owners get no cases. Add before the last route:\n"
                    "    { when = \"exists territory\"; owner = \"territory\"; },\n%s",
                    setting_text(config->tree->main, "territories").data,
                    is_mapped ? "" : "  and to the fields of the source:\n    territory = \"PATH\";\n");
}

void config_write_unused(const Config *config, Buffer *b)
{
        if (config->roster.territory_count > 0 && !routes_have_owner(&config->routes, ROUTE_OWNER_TERRITORY))
                territories_warn(config, b);
        if (config->roster.group_count > 0 && !uses_groups(config))
                buffer_putf(
                        b,
                        "%s: warning: no route, territory or policy names any of these groups; they get only cases and "
                        "tasks that are given to them by hand\n",
                        setting_text(config->tree->main, "groups").data);
        for (const Setting *s = config->tree->sections[SECTION_CHANNEL]->first; s; s = s->next) {
                const Channel *channel = config_channel(config, setting_text(s, "name"));
                if (channel && channel->person_count == 0 && !is_mentioned(config->tree, channel->name))
                        buffer_putf(
                                b,
                                TEXT_F
                                ":%u: warning: nothing uses channel \"%s\"; add %s\"channel:%s\" to tell in a policy\n",
                                TEXT_ARG(s->file), s->line, channel->name.data,
                                channel->is_shared ? "" : "it to the channels of a person in people.csv, or ",
                                channel->name.data);
        }
}
