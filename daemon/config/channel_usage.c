/* channel_usage.c - defaults and warnings that depend on which people use a channel. */
#include "config/loader.h"
#include "config/outbound.h"

/* Microsoft's limit for posting as the Flow bot. */
enum {
        FLOW_BOT_MESSAGES = 25,
        FLOW_BOT_WINDOW_SECONDS = 300,
};

/* The configuration is still being built, so the channel may be changed. */
static Channel *channel_find(const Loader *l, Text name)
{
        return (Channel *)(uintptr_t)config_channel(l->config, name);
}

static void people_count(const Loader *l)
{
        const Roster *roster = &l->config->roster;
        for (size_t i = 0; i < roster->person_count; i++) {
                const Person *person = &roster->persons[i];
                for (size_t j = 0; j < person->channel_count; j++) {
                        Channel *channel = channel_find(l, person->channels[j]);
                        if (channel)
                                channel->person_count++;
                }
        }
}

void load_channel_usage(Loader *l)
{
        if (l->report->errors > 0)
                return;
        people_count(l);
        for (Setting *group = NULL; (group = loader_next(l, SECTION_CHANNEL, group));) {
                Channel *channel = channel_find(l, setting_text(group, "name"));
                if (channel->type == CHANNEL_TEAMS && channel->person_count > 1 &&
                    !setting_child(group, "rate_limit")) {
                        channel->rate_messages = FLOW_BOT_MESSAGES;
                        channel->rate_window = span_times(SPAN_SECOND, FLOW_BOT_WINDOW_SECONDS);
                }
        }
}
