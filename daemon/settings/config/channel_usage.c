/* channel_usage.c - defaults and warnings that depend on which people use a channel. */
#include "config/channel_usage.h"
#include "config/loader.h"

/* The configuration is still being built, so the channel may be changed. */
static Channel *channel_find(const Loader *l, Text name)
{
        return (Channel *)(uintptr_t)config_channel(l->config, name);
}

void load_channel_usage(Loader *l)
{
        if (l->report->errors > 0)
                return;
        const Roster *roster = &l->config->roster;
        for (size_t i = 0; i < roster->person_count; i++)
                for (size_t j = 0; j < roster->persons[i].channel_count; j++) {
                        Channel *channel = channel_find(l, roster->persons[i].channels[j]);
                        if (channel)
                                channel->person_count++;
                }
        for (Setting *group = NULL; (group = loader_next(l, SECTION_CHANNEL, group));) {
                Channel *channel = channel_find(l, setting_text(group, "name"));
                const Channel *customers = l->config->customers.channel;
                const bool reaches_people = channel->person_count > 0 || (customers && customers->original == channel);
                if (channel->is_sync && reaches_people)
                        setting_error(l, setting_child(group, "sync"),
                                      "a sync channel sends no messages, so it cannot be used in people.csv or "
                                      "customer_messages");
                if (channel->event_count > 0 && reaches_people)
                        setting_error(l, setting_child(group, "events"),
                                      "a channel with events cannot be used in people.csv or customer_messages, "
                                      "because people would miss messages; define a second channel for the system");
                if (channel->person_count > 1 && !setting_child(group, "rate_limit")) {
                        channel->rate_messages = channel->driver->rate_messages;
                        channel->rate_window = span_times(SPAN_SECOND, channel->driver->rate_seconds);
                }
        }
}

/* Returns whether the channel's readers have a way to record a call. A webhook that does not send an SMS leads to
 * another system, which is assumed to have its own way. */
static bool recipients_can_record_call(const Config *config, const Channel *channel)
{
        const bool can_reply_by_mail = config->inbox.address.data && !channel->is_team;
        if (config->web.listen.data || can_reply_by_mail || channel->has_buttons)
                return true;
        return channel->driver->is_system && !channel->needs_phone;
}

static bool has_live_route(const Config *config)
{
        for (size_t i = 0; i < config->routes.count; i++)
                if (!config->routes.routes[i].is_shadow)
                        return true;
        return false;
}

void channel_warnings_write(const Config *config, Buffer *b)
{
        if (!has_live_route(config))
                return;
        for (const Setting *group = config->tree->sections[SECTION_CHANNEL]->first; group; group = group->next) {
                const Channel *channel = config_channel(config, setting_text(group, "name"));
                if (!channel || channel->person_count == 0 || channel->is_shared)
                        continue;
                Text place = arena_textf(b->arena, TEXT_F ":%u: warning: in channel \"" TEXT_F "\"",
                                         TEXT_ARG(group->file), group->line, TEXT_ARG(channel->name));
                if (!recipients_can_record_call(config, channel) && channel->is_team)
                        buffer_putf(b,
                                    "%s: people cannot record their calls from a team channel without the case page; "
                                    "add the web section\n",
                                    place.data);
                else if (!recipients_can_record_call(config, channel))
                        buffer_putf(b,
                                    "%s: people cannot record their calls without shell access to this server; add "
                                    "%sinbox (email replies) or web (the case page)\n",
                                    place.data,
                                    driver_takes(channel->driver, TEXT("app_token")) ? "app_token (buttons), " : "");
                if (channel->driver->warn && channel->person_count > 1 && !channel->is_team)
                        channel->driver->warn(config, group, place.data, b);
        }
}
