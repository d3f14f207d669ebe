/* init_files.h - turns the answers to init's questions into configuration files, and writes them.
 * Errors:  false or NULL after request_fail(). Nothing is overwritten, and after a failure nothing is left behind. */
#pragma once

#include "commands/request.h"

/* A team's chat channel, or a webhook. */
typedef struct InitChannel {
        const ChannelDriver *driver; /* NULL: alerts go by mail */
        Text url, signing_secret;
        bool is_private;
} InitChannel;

typedef struct InitAnswers {
        Text brokers, kafka_password;
        Text registry, registry_user, registry_password;
        Text kafka_properties; /* string literals with commas between them */
        Text source_name, source_text, rule;
        Text threat_rule; /* absent: no comment is mapped */
        Text rep, manager; /* "Name <address>" */
        InitChannel http;
        Text smtp, smtp_user, smtp_password, from;
        Text time_zone, window, hours;
        Text url, listen, link_key;
        Text webhook_secret; /* absent: no webhook */
        Text poll_secret;    /* absent: the source is not polled */
        Text oauth;          /* the setting that polling needs; may be empty */
        bool has_mail, is_container;
} InitAnswers;

const char *init_secret_text(Arena *arena, const InitAnswers *a, const char *name); /* { credential = "NAME" } */
const char *init_webhook_listen(const InitAnswers *a);
const char *init_channel_name(const InitAnswers *a); /* of the channel that gets the alerts */
Text init_rep_id(Arena *arena, const InitAnswers *a);

typedef struct InitUrl {
        Text authority, host, port;
        bool is_plain_http, is_loopback;
} InitUrl;

/* Takes a valid URL or HOST:PORT that ends with a NUL. */
InitUrl init_url_split(Text url);

/* Fails if the directory already has a configuration. */
bool init_directory_is_free(Request *q, Text directory);

/* Loads the configuration from a temporary directory. The caller releases it. */
Config *init_files_try(Request *q, const InitAnswers *a);

/* *ret_names: the files, separated by line feeds. */
bool init_files_write(Request *q, const InitAnswers *a, Text directory, Text *ret_names);
