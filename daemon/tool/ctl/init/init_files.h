/* init_files.h - turns the answers to init's questions into configuration files, and writes them.
 * Errors:  false or NULL after request_fail(). Nothing is overwritten, and after a failure nothing is left behind. */
#pragma once

#include "commands/request.h"
#include "config/certificate.h"
#include "config/setting.h"
#include "setup/lookup_plan.h"
#include "init_table.h"
#include "ctl/file_writer.h"

#define INIT_COMMENT_WITHOUT "exists comment and not exists " /* The name of the score follows. */
#define INIT_CERTIFICATE_FILE "tls-certificate.pem"

/* A team's chat channel, or a webhook. */
typedef struct InitChannel {
        const ChannelDriver *driver; /* NULL: alerts go by mail */
        Text url, signing_secret;
        bool is_private;
} InitChannel;

typedef struct InitAnswers {
        Text directory; /* The target directory; absent if the configuration is only loaded on trial. */
        Text brokers, kafka_password;
        Text registry, registry_user, registry_password;
        Text kafka_properties; /* Quoted configuration strings, separated by commas. */
        Text source_name, source_text, rule;
        Text rules_text; /* The file with the rules of an added source; absent if it needs none. */
        Text threat_rule; /* The condition for a threat to leave; absent if no comment is mapped. */
        Text wish_rule;   /* The condition for a request for a call; absent if contact_me is not mapped. */
        Text rep, manager; /* "Name <address>" */
        bool has_rep;      /* They are the user's answers, and no longer the defaults. */
        Text people, territories; /* the contents of the user's files; absent: not given */
        Text encoding;            /* The value of --encoding. */
        InitTable tables[LIST_MAX]; /* The columns of those two files. */
        Setting *table_options;     /* The group of the options `columns` and `date_order`; may be NULL. */
        Text possible_leaving_date; /* The heading of a column that nobody could be asked about; may be absent. */
        bool has_ambiguous_dates; /* The staff list needs date_order, and nobody could be asked. */
        Text accounts, accounts_copy; /* The file of --accounts, and its used columns; absent: not given. */
        InitTable account_table;
        LookupPlan account_lookup, territory_lookup;
        bool is_region_decided; /* A flag has chosen or declined the territories' region. */
        Text mixed_currency_column; /* The heading of the accounts' values, if they are in several currencies. */
        /* The chat IDs for mentions. Both are absent if the channel has no mentions, or if `people` is given. */
        Text rep_chat_name, manager_chat_name;
        Text rep_id, manager_id; /* Their IDs in the `people` file. If absent, the IDs are derived from the email addresses. */
        bool lacks_managers; /* Nobody in `people` has a manager, so the policy names manager_id explicitly. */
        InitChannel http;
        Text smtp, smtp_user, smtp_password, from;
        Text time_zone, window, hours;
        Text country, holidays; /* The time zone's country code, and the name of its calendar. Either may be absent. */
        Text url, listen, link_key;
        Certificate certificate; /* Self-signed; absent unless the service itself serves an https:// URL. */
        Text webhook_secret; /* absent: no webhook */
        Text webhook_credential; /* The name under which that is stored. */
        Text intake_listen; /* Where an existing installation receives webhooks; may be absent. */
        Text poll_secret;    /* absent: the source is not polled */
        Text oauth;          /* The text of the `oauth` setting for polling; may be empty. */
        bool has_mail, is_container;
} InitAnswers;

/* Returns the configuration syntax that refers to a secret: { credential = "NAME" }, or a file path in a container. */
const char *init_secret_reference(Arena *arena, const InitAnswers *a, const char *name);
/* Returns the listen address for survey webhooks: the address of the web pages, or port 8081 if there are no pages or
 * their certificate is self-signed. */
const char *init_webhook_listen_address(const InitAnswers *a);
const char *init_channel_name(const InitAnswers *a); /* Returns the name of the channel that gets the alerts. */
Text init_rep_id(Arena *arena, const InitAnswers *a);

typedef struct InitUrl {
        Text authority, host, port;
        bool is_plain_http, is_loopback;
} InitUrl;

/* Splits a URL or HOST:PORT into its parts. The text must be valid and NUL-terminated. */
InitUrl init_url_split(Text url);

/* Fails the request if the directory has a closedloopd.conf, or a people.csv unless may_have_people is set. */
bool init_directory_check_no_config(Request *q, Text directory, bool may_have_people);

InitAnswers init_answers_without_tables(const InitAnswers *a); /* Also without the lookups that read them. */

/* Writes the files to a temporary directory, loads them and removes them. The caller releases the result. */
Config *init_config_try_load(Request *q, const InitAnswers *a);
/* Works like init_config_try_load(), and also leaves the loader's warnings in `report`. */
Config *init_config_try_load_with_report(Request *q, const InitAnswers *a, Report *report);

/* Fails the request with the reasons why the staff list a->people, which was read from `path`, has no active person.
 * Always returns false. */
bool init_fail_no_active_people(Request *q, const InitAnswers *a, Text path);
/* Fails the request with the problems of a configuration that could not be loaded, unless it has failed already. */
void init_fail_with_config_errors(Request *q, Report *report);
/* Appends one line for each problem that the report has about the people or the territories. */
void init_table_problems_put(Buffer *b, const Report *report);

bool init_source_credentials_create(FileWriter *w, const InitAnswers *a); /* Those for polling and for the webhook. */
/* Writes the files to a->directory and checks that they load. *ret_names gets their paths, separated by line feeds. */
bool init_files_write(Request *q, const InitAnswers *a, Text *ret_names);
