/* press.h - applies a button press from Slack or Mattermost to its case, however the press arrived.
 * Owns:    a configuration reference until done() is called. The Press lives in the caller's arena.
 * Called:  from the loop thread only. */
#pragma once

#include "commands/message_reply.h"

typedef struct Press Press;
struct Press {
        const Backend *backend;
        Arena *arena;
        ReplyRoute route;
        WallTime pressed_at; /* The time of the press; unset means now. */
        void (*done)(Press *p); /* Called at the end, possibly before the call that passed the press returns. */
        void *userdata;

        MessageReply reply; /* The result. reply.said is NULL if the button was not one of closedloopd's. */
        Config *config;
        Request q;
};

/* Records the action of the pressed button, and then calls p->done. `value` has the form "spoke+TOKEN@ana". A press
 * that is repeated with the same `id` is recorded once. */
void press_take(Press *p, Text value, Text id);
/* Does the same for the first action of a Slack block_actions payload. */
void press_take_slack(Press *p, const JsonValue *block_actions);
/* Releases the configuration reference of a press whose done() will never be called, at shutdown. */
void press_abandon(Press *p);
