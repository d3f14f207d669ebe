#include "deliver/event_selection.h"

#include "config/loader.h"
#include "deliver/about.h"

/* What delivery_type_in() returns for a channel. Only a case's owner is "reminded". */
static const char *const EVENT_TYPES[] = { "case.opened",    "case.escalated", "case.updated",
                                           "case.contacted", "case.closed",    "case.reopened" };

static void unknown_event_report(const Loader *l, const Setting *setting, Text name)
{
        /* The common prefix would make every name seem near. */
        Text word = name;
        (void)text_scan(&word, "case.");
        Suggestion nearest = suggestion_for(word);
        Buffer all = buffer_in(l->scratch);
        for (size_t i = 0; i < COUNT_OF(EVENT_TYPES); i++) {
                suggestion_offer(&nearest, text_from(EVENT_TYPES[i] + strlen("case.")));
                buffer_putf(&all, "%s%s", i > 0 ? ", " : "", EVENT_TYPES[i]);
        }

        if (nearest.nearest.data)
                setting_error(l, setting, "events: %s is not an event for a system; did you mean \"case." TEXT_F "\"?",
                              quoted(l, name), TEXT_ARG(nearest.nearest));
        else
                setting_error(l, setting, "events: %s is not an event for a system; expected one of %s",
                              quoted(l, name), buffer_text(&all).data);
}

void channel_events_read(Loader *l, const Setting *group, Channel *channel)
{
        const Setting *setting = setting_get(group, "events");
        if (!setting)
                return;

        channel->events = setting_texts(l->arena, group, "events", &channel->event_count);
        for (size_t i = 0; i < channel->event_count; i++)
                if (!text_is_one_of(channel->events[i], EVENT_TYPES))
                        unknown_event_report(l, setting, channel->events[i]);
        if (channel->event_count == 0)
                setting_error(l, setting, "events is empty; name at least one event, or remove it to send all");
        if (channel->is_sync)
                setting_error(l, setting,
                              "events cannot be used with sync, which has to send every change and erasure");
}

/* Returns the channel that is the delivery's recipient, if it selects events; otherwise NULL. */
static const Channel *selecting_channel(const Config *config, const Delivery *d)
{
        Text name = d->recipient;
        const Channel *channel = text_scan(&name, "channel:") ? config_channel(config, name) : NULL;
        return channel && channel->event_count > 0 ? channel : NULL;
}

bool delivery_is_unselected(const Config *config, const Delivery *d, const Case *c)
{
        const Channel *channel = c ? selecting_channel(config, d) : NULL;
        return channel && !channel_takes_event(channel, delivery_type_in(d, c));
}

bool delivery_opens_ticket(const Config *config, const Delivery *d, const Case *c)
{
        const Channel *channel = c && d->message == MESSAGE_ALERT ? selecting_channel(config, d) : NULL;
        if (!channel || !channel_is_system(channel) || !channel_takes_event(channel, "case.opened"))
                return false;
        return c->state == CASE_OPEN && strcmp(delivery_type_in(d, c), "case.opened") == 0;
}
