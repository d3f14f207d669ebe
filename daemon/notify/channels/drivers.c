#include "channels/drivers.h"

#define DRIVER_ADDRESS(name) &(name),
const ChannelDriver *const CHANNEL_DRIVERS[] = { DRIVER_ROWS(DRIVER_ADDRESS) NULL };

const ChannelDriver *driver_of_reply_route_or_abort(ReplyRoute route)
{
        for (const ChannelDriver *const *driver = CHANNEL_DRIVERS; *driver; driver++)
                if ((*driver)->replies == route)
                        return *driver;
        must(false);
}
