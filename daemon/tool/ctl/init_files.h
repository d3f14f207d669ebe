/* init_files.h - turns the answers to init's questions into configuration files, and writes them.
 * Errors:  false or NULL after request_fail(). Nothing is overwritten, and after a failure nothing is left behind. */
#pragma once

#include "commands/request.h"
#include "config/setting.h"

/* A team's chat channel, or a webhook. */
typedef struct InitChannel {
        const ChannelDriver *driver; /* NULL: alerts go by mail */
        Text url, signing_secret;
        bool is_private;
} InitChannel;

typedef struct InitAnswers {
        Text directory; /* where the configuration will be; absent: nowhere */
        Text brokers, kafka_password;
        Text registry, registry_user, registry_password;
        Text kafka_properties; /* string literals with commas between them */
        Text source_name, source_text, rule;
        Text threat_rule; /* absent: no comment is mapped */
        Text wish_rule;   /* absent: contact_me is not mapped */
        Text rep, manager; /* "Name <address>" */
        Text people, territories; /* the contents of the user's files; absent: not given */
        Setting *columns; /* that option, as the only child of its parent; NULL: their headings need none */
        Text rep_chat_name, manager_chat_name; /* both absent: the channel has no mentions, or `people` is given */
        Text rep_id, manager_id; /* in `people`; absent: made from their addresses */
        bool lacks_managers; /* nobody in `people` has one, so the policy names the manager */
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
bool init_directory_is_free(Request *q, Text directory, bool may_have_people);

/* Loads the configuration from a temporary directory. The caller releases it. */
Config *init_files_try(Request *q, const InitAnswers *a);
Config *init_files_check(Request *q, const InitAnswers *a, Report *report); /* the same, keeping the warnings */

/* Fails with the reasons why a->people, read from this path, yields nobody. */
bool init_files_refuse_people(Request *q, const InitAnswers *a, Text path);
void init_table_problems_put(Buffer *b, const Report *report); /* one line for each problem in a CSV file */

/* *ret_names: the files, separated by line feeds. */
bool init_files_write(Request *q, const InitAnswers *a, Text *ret_names);
