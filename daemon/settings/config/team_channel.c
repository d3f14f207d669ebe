#include "config/team_channel.h"

#include "config/loader.h"

enum {
        NAMES_MAX = 10, /* The most names in one line of the output of -t. */
        CHAT_NAME_BYTES_MAX = 80,
};

const MentionRules *channel_mention_rules(const Channel *channel)
{
        return channel->mentions ?: channel->driver->mentions;
}

Text mention_id(const MentionRules *rules, const Person *person)
{
        if (!rules)
                return TEXT_NONE;
        const Text ids[] = { person->chat_name, rules->by_email ? person->email : TEXT_NONE };
        for (size_t i = 0; i < COUNT_OF(ids); i++)
                if (ids[i].len <= CHAT_NAME_BYTES_MAX && rules->is_valid_id(ids[i]))
                        return ids[i];
        return TEXT_NONE;
}

bool channel_is_listed_by_person(const Channel *channel, const Person *person)
{
        return person && text_is_among(channel->name, person->channels, person->channel_count);
}

bool person_is_team_only(const Config *config, const Person *person)
{
        bool has_team = false;
        for (size_t i = 0; person && i < person->channel_count; i++) {
                const Channel *channel = config_channel(config, person->channels[i]);
                if (channel && !channel->is_shared && !channel->is_team)
                        return false;
                has_team |= channel && channel->is_team;
        }
        return has_team;
}

/* ---- detection --------------------------------------------------------------------------------------------------- */

static const Setting *first_channel_setting(const Config *config)
{
        return config->tree->sections[SECTION_CHANNEL]->first;
}

static const Channel *channel_of(const Config *config, const Setting *group)
{
        return config_channel(config, setting_text(group, "name"));
}

/* Returns why the channel cannot be a team channel, or NULL if it can. */
static const char *team_conflict_reason(const Config *config, const Channel *channel)
{
        if (channel->is_shared)
                return "shared; use team if people get their own notifications there, or shared for anonymous updates";
        if (channel->is_direct)
                return "direct; use one channel for direct messages and another for the team";
        if (channel->is_sync)
                return "sync, which sends no messages";
        if (channel->driver->is_mail)
                return "email, which goes to each person's own address";
        if (channel->driver->lookup && !channel->to.data)
                return "direct messages; set room, as in room = \"C012AB3CD\"";
        if (config->customers.channel && config->customers.channel->original == channel)
                return "customer_messages.channel; use a separate channel for customers";
        return NULL;
}

/* Counts the people who list a channel with a fixed destination and no `team` option: 0, 1, or 2 for several.
 * Returns 0 for other channels. Past and future rows count, so that the result does not change with the date. */
static int implicit_team_readers_count_up_to_two(const Config *config, const Setting *group)
{
        const Channel *channel = channel_of(config, group);
        const ChannelDriver *driver = channel->driver;
        if (setting_child(group, "team") || team_conflict_reason(config, channel))
                return 0;
        const bool sends_private_chats = driver->routes_by_recipient && channel->oauth;
        if (driver->is_system || driver->has_incidents || sends_private_chats)
                return 0;
        const Person *first = NULL;
        for (size_t i = 0; i < config->roster.person_count; i++) {
                const Person *person = &config->roster.persons[i];
                if (!channel_is_listed_by_person(channel, person))
                        continue;
                if (first && !text_equal(first->id, person->id))
                        return 2;
                first = person;
        }
        return first != NULL;
}

void team_channels_detect(Config *config)
{
        for (const Setting *group = first_channel_setting(config); group; group = group->next) {
                Channel *channel = (Channel *)(uintptr_t)channel_of(config, group);
                channel->is_team |= implicit_team_readers_count_up_to_two(config, group) > 1;
                channel->has_buttons &= !channel->is_team;
        }
}

void load_team_channels(Loader *l)
{
        if (l->report->errors > 0)
                return;
        team_channels_detect(l->config);
        for (const Setting *group = first_channel_setting(l->config); group; group = group->next) {
                const Channel *channel = channel_of(l->config, group);
                const char *obstacle = team_conflict_reason(l->config, channel);
                if (channel->is_team && obstacle)
                        setting_error(l, setting_child(group, "team"), "team cannot be combined with %s", obstacle);
                else if (channel->is_team && setting_child(group, "buttons") && setting_flag(group, "buttons"))
                        setting_warning(l, setting_child(group, "buttons"),
                                        "buttons has no effect in a team channel, because a button acts for one "
                                        "person; remove it");
        }
}

/* ---- the output of closedloopd -t ---- */

typedef struct NoticeNames {
        Text shown[NAMES_MAX];
        Text last;
        size_t count;
} NoticeNames;

/* Adds the name unless it repeats the previous one. That removes duplicates, because the rows of one person are
 * adjacent. */
static void name_add(NoticeNames *list, Text name)
{
        if (text_equal(list->last, name))
                return;
        if (list->count < NAMES_MAX)
                list->shown[list->count] = name;
        list->last = name;
        list->count++;
}

static void names_write(const char *lead, const NoticeNames *list, const char *end, Buffer *b)
{
        for (size_t i = 0; i < MIN_OF(list->count, (size_t)NAMES_MAX); i++)
                buffer_putf(b, "%s" TEXT_F, i > 0 ? ", " : lead, TEXT_ARG(list->shown[i]));
        if (list->count > NAMES_MAX)
                buffer_putf(b, " and %zu more", list->count - NAMES_MAX);
        if (list->count > 0)
                buffer_put(b, text_from(end));
}

static void channel_line_begin(const Setting *group, const char *level, Buffer *b)
{
        buffer_putf(b, TEXT_F ":%u: %s: in channel \"" TEXT_F "\": ", TEXT_ARG(group->file), group->line, level,
                    TEXT_ARG(setting_text(group, "name")));
}

static void invalid_ids_warn(const Config *config, const Setting *group, WallTime now, Buffer *b)
{
        const Channel *channel = channel_of(config, group);
        const MentionRules *rules = channel_mention_rules(channel);
        NoticeNames people = { 0 };
        for (size_t i = 0; i < config->roster.person_count; i++) {
                const Person *person = &config->roster.persons[i];
                if (wall_before(now, person->until) && channel_is_listed_by_person(channel, person) &&
                    !mention_id(rules, person).data)
                        name_add(&people, person->id);
        }
        if (people.count == 0)
                return;
        channel_line_begin(group, "warning", b);
        names_write("cannot mention ", &people, "", b);
        buffer_putf(b, ", who may miss their messages; set chat_name in people.csv to %s\n", rules->chat_name_help);
}

static size_t mentioned_members_count(const Config *config, const Channel *channel, const Group *team, WallTime now)
{
        size_t count = 0;
        for (size_t i = 0; i < team->member_count; i++) {
                const Person *person = roster_person(&config->roster, team->members[i], now);
                if (channel_is_listed_by_person(channel, person) &&
                    mention_id(channel_mention_rules(channel), person).data)
                        count++;
        }
        return count;
}

/* A group whose members claim their cases gets one message for all of them. */
static void large_groups_warn(const Config *config, const Setting *group, WallTime now, Buffer *b)
{
        const Channel *channel = channel_of(config, group);
        const size_t limit = channel_mention_rules(channel)->per_message;
        for (size_t i = 0; i < config->roster.group_count; i++) {
                const Group *team = &config->roster.groups[i];
                const size_t count = mentioned_members_count(config, channel, team, now);
                if (team->sharing != SHARING_CLAIM || count <= limit)
                        continue;
                channel_line_begin(group, "warning", b);
                buffer_putf(b,
                            "a message can mention only %zu of the %zu members of group \"" TEXT_F "\", so the others "
                            "may miss its cases; split the group, or set assign in groups.csv to round-robin\n",
                            limit, count, TEXT_ARG(team->id));
        }
}

/* Chat services notify only of mentions by default, so an escalation without one may go unseen. */
static void mention_warnings_write(const Config *config, const Setting *group, WallTime now, Buffer *b)
{
        const Channel *channel = channel_of(config, group);
        if (channel_mention_rules(channel)) {
                invalid_ids_warn(config, group, now, b);
                large_groups_warn(config, group, now, b);
        } else if (channel->driver->is_system) {
                channel_line_begin(group, "warning", b);
                buffer_put_literal(b, "cannot mention anybody, so people may miss their messages; use "
                                      "{{reader_chat_name}} in the channel's body template\n");
        } else {
                channel_line_begin(group, "notice", b);
                buffer_putf(b,
                            "cannot mention anybody, because %s has no mentions; all subscribers are notified "
                            "of every message\n",
                            channel->driver->type);
        }
}

void team_warnings_write(const Config *config, WallTime now, Buffer *b)
{
        const bool has_credentials = config->web.url.data || config->inbox.address.data;
        NoticeNames single = { 0 }, people = { 0 };
        for (const Setting *group = first_channel_setting(config); group; group = group->next) {
                const Channel *channel = channel_of(config, group);
                if (channel->is_team)
                        mention_warnings_write(config, group, now, b);
                if (has_credentials && implicit_team_readers_count_up_to_two(config, group) == 1)
                        name_add(&single, channel->name);
        }
        for (size_t i = 0; i < config->roster.person_count; i++) {
                const Person *person = &config->roster.persons[i];
                if (wall_before(now, person->until) && person_is_team_only(config, person))
                        name_add(&people, person->id);
        }
        names_write("notice: these channels are listed by only one person and get that person's links (set team = "
                    "true if others read them, or team = false if not): ",
                    &single, "\n", b);
        names_write("notice: these people have only a team channel, so they get no sign-in links, digests, review "
                    "lists, signals or improvements: ",
                    &people, "\n", b);
}
