/* telegram.h - people answer an alert where they read it: they press a button, or reply in their own words. What they did is
 * fetched with the bot's token, so nobody has to open a port for it. An interface.
 *
 *     asking --> (somebody has answered) --> the backend --> they hear what came of it --> asking, for what comes after that
 *       ^ `- (nothing for 50 seconds) -'                    `--- not now: later, for the same once more
 *
 * Telegram gives each answer until the one after it is asked for. So none is lost, and one that comes twice is one act.
 * Owns:    its connections, and a bot for each URL among the channels with buttons.
 * Errors:  in the journal, once; it tries again by itself, after pauses that double up to 5 minutes.
 * Source:  Telegram Bot API: getUpdates, answerCallbackQuery, sendMessage.
 * Called:  from the loop thread only. */
#pragma once

#include <systemd/sd-event.h>

#include "commands/request.h"

typedef struct TelegramDoor TelegramDoor;

int telegram_door_new(sd_event *event, const Backend *backend, TelegramDoor **ret) MUST_CHECK;
void telegram_door_configure(TelegramDoor *door); /* after a reload */
void telegram_door_tick(TelegramDoor *door);      /* each second: of several instances, one asks */
const char *telegram_door_state(const TelegramDoor *door); /* why no answers are fetched, in words; NULL: they are */
/* The backend's threads have been stopped before. NULL: there is none. */
TelegramDoor *telegram_door_free(TelegramDoor *door);
