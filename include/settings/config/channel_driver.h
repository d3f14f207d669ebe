/* channel_driver.h - the interface of a channel type. Each type fills one ChannelDriver in daemon/notify/channels/; all other
 * code calls its functions or tests its capabilities, and never names a type.
 * Owns:    nothing; drivers are constants. Their functions do no I/O, except that check() reads files. */
#pragma once

#include "base/buffer.h"
#include "case/delivery.h"

struct Channel;
struct Config;
struct Exchange;
struct Loader;
struct Reply;
struct Setting;

/* Whom a message in a team channel can mention. The service's Receiver says how a mention is written. */
typedef struct MentionRules {
        bool (*is_valid_id)(Text id); /* false for an empty ID */
        /* Explains which chat_name the service needs, and where to find it: "the member ID, such as ...". */
        const char *chat_name_help;
        size_t per_message; /* The most people that one message can notify. */
        bool by_email;      /* If a person's chat_name is unusable, their email address can mention them. */
} MentionRules;

/* How a reader's reply in the channel itself reaches the daemon. */
typedef enum ReplyRoute {
        REPLIES_NONE,
        REPLIES_BY_MAIL,
        REPLIES_BY_POLLING,  /* the daemon fetches button presses and texts; the service identifies the reader */
        REPLIES_BY_CALLBACK, /* the service posts a button press to the daemon, and shows the HTTP response */
        REPLIES_BY_EVENT,    /* the service sends a signed event and shows no response */
} ReplyRoute;

typedef struct ChannelDriver {
        const char *type;    /* the value of channel.type */
        const char *options; /* The options marked ONLY_BY_DRIVER that this type accepts, such as "url|token". */

        /* Reads the type's own options into the channel, and reports errors. */
        void (*check)(struct Loader *l, struct Setting *group, struct Channel *channel);
        /* Optional. Writes the warnings of `closedloopd -t` about a channel that several people use, one per line,
         * each starting with `place`. */
        void (*warn)(const struct Config *config, const struct Setting *group, const char *place, Buffer *b);
        /* Optional. Returns why this delivery can never be sent, or NULL if it can. */
        const char *(*refuse)(const Delivery *d);
        /* render() returns the message's body. request() then adds the URL and headers, or the mail envelope, to x,
         * whose body and time are already set. */
        Text (*render)(const Delivery *d, WallTime now, Arena *arena);
        void (*request)(const Delivery *d, struct Exchange *x);
        /* Optional. lookup() builds the request for the recipient's ID at the service, and read_lookup() extracts
         * that ID from the response. The IDs are cached. */
        void (*lookup)(const Delivery *d, struct Exchange *x);
        Text (*read_lookup)(Text body, Arena *arena);
        /* Optional. Reads the service's response and corrects *fate, which was derived from the HTTP status. Returns
         * the reason for a failure, or TEXT_NONE if it knows none. */
        Text (*read_answer)(const struct Reply *reply, const struct Channel *channel, Arena *arena, Fate *fate);
        /* Optional. Fills x with a request that tests the login without delivering anything, if the service has such
         * a request. Returns the advice to show if the login is refused, or NULL. */
        const char *(*probe)(const struct Channel *channel, struct Exchange *x);

        const struct Receiver *receiver;        /* for the functions of channels/receiver.h */
        const struct KnownCodes *error_codes;   /* The service's own error codes; NULL if it has none. */
        /* HTTP statuses that, at this service, mean a problem with the account and never with one recipient. */
        int blocking_statuses[2];
        /* Advice for `init` on where to get a team channel's URL; NULL for an ordinary incoming webhook. */
        const char *url_help;
        /* oauth_scope is a substring that the OAuth scope must contain; NULL if that depends on the host. */
        const char *oauth_scope, *scope_advice;

        const MentionRules *mentions; /* NULL if the service has no mentions. */

        /* Capabilities. */
        ReplyRoute replies;
        bool is_mail;                    /* needs the reader's address, can bounce, and is the default channel */
        /* The recipient is a program: a list names all its cases, and the program has its own way to record a
         * response. */
        bool is_system;
        bool has_full_layout;            /* shows the customer's whole text and a table: see message/layout.h */
        bool takes_digests;
        /* The service is a pager: it takes no lists of open cases, and keeps paging until it gets a request to
         * resolve the incident. */
        bool has_incidents;
        /* With oauth, the service chooses the destination by recipient, so such a channel is no team channel. */
        bool routes_by_recipient;
        bool edits_messages;
        bool has_threads;
        bool has_mailto_links;           /* mailto: links are known to work in the service's clients. */
        bool has_url_tags;               /* The channel's URL is a template. */
        /* The minimum interval between two messages in one conversation; 0 if the service documents no limit. */
        int pace_ms;
        int group_pace_ms;               /* Replaces pace_ms if `to` is a negative ID, which denotes a group chat. */
        int rate_messages, rate_seconds; /* the default rate_limit if several people use the channel */
} ChannelDriver;

/* The table of all drivers, which ends with NULL. It is defined in daemon/notify/channels/drivers.c. In the layers
 * below that folder, only config/load.c refers to it, and passes it on. */
extern const ChannelDriver *const CHANNEL_DRIVERS[];
