/* buttons.h - what people press under a message in Slack or Mattermost, whose servers then call us. An interface: a button
 * carries who it was made for and about which case, signed like the address of a reply by mail.
 * Source:  Slack's request signing v0 (over the bytes as they came; no older than five minutes) and block_actions;
 *          Mattermost's interactive messages.
 * Owns:    nothing. userdata of the routes is the Backend.
 * Called:  from the loop thread only. */
#pragma once

#include "web/web.h"

void slack_pressed(void *userdata, WebRequest *r);
void mattermost_pressed(void *userdata, WebRequest *r);
