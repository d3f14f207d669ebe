/* drivers.h - the table of channel types, in the order of the manual. A new type is a file in daemon/notify/channels/ and a
 * row here. */
#pragma once

#include "config/channel_driver.h"

#define DRIVER_ROWS(X)        \
        X(WEBHOOK_DRIVER)     \
        X(EMAIL_DRIVER)       \
        X(SLACK_DRIVER)       \
        X(SLACK_APP_DRIVER)   \
        X(TEAMS_DRIVER)       \
        X(MATTERMOST_DRIVER)  \
        X(GOOGLE_CHAT_DRIVER) \
        X(DISCORD_DRIVER)     \
        X(TELEGRAM_DRIVER)    \
        X(NTFY_DRIVER)        \
        X(PAGERDUTY_DRIVER)

#define DRIVER_DECLARE(name) extern const ChannelDriver name;
DRIVER_ROWS(DRIVER_DECLARE)

/* Returns the first driver whose replies arrive by this route. Aborts if there is none. */
const ChannelDriver *driver_of_reply_route_or_abort(ReplyRoute route);
