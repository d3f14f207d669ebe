/* config.h - everything an operator wrote, read once, checked whole, immutable.
 * Owns:    one arena with all of it. Counted by references, which any thread may take and drop: a batch carries the
 *          configuration it was judged with, so a reload never changes what is under way.
 * Errors:  config_load() reports every problem it finds to the Report and gives no Config if there was one.
 * Called:  config_load() from the loop thread or a command, never between BEGIN and COMMIT. */
#pragma once

#include "case/quiet.h"
#include "config/brand.h"
#include "config/certificate.h"
#include "config/channel_driver.h"
#include "config/network.h"
#include "files/report.h"
#include "message/body.h"
#include "message/digest.h"
#include "render/mustache.h"
#include "roster/absence.h"
#include "roster/duty.h"
#include "roster/people.h"
#include "rules/policy.h"
#include "rules/route.h"
#include "rules/rules.h"
#include "text/phrase.h"
#include "values/doubt.h"

typedef enum SecretKind {
        SECRET_NONE,
        SECRET_CREDENTIAL, /* systemd: $CREDENTIALS_DIRECTORY/name */
        SECRET_FILE,
        SECRET_ENV,
} SecretKind;

/* The value is read at load, with one trailing newline removed. Never printed, never logged. */
typedef struct Secret {
        SecretKind kind;
        Text name;
        Text value;
        Text path; /* of a file or credential, with a NUL, for reading it again */
} Secret;

/* A credential that was read from the copy that systemd made at the start, because the service may not read the original. */
typedef struct CredentialCopy {
        Text name;
        Text original; /* its path, with a NUL */
        WallTime copied_at;
} CredentialCopy;

typedef struct OAuthClient OAuthClient;
typedef struct Proxy Proxy;

typedef enum MailTls {
        MAIL_TLS_REQUIRED,
        MAIL_TLS_OPPORTUNISTIC,
        MAIL_TLS_NONE,
} MailTls;

typedef struct ReplyRule ReplyRule; /* see deliver/reply_rule.h */

typedef struct Channel {
        Text name;
        const ChannelDriver *driver;
        Text url; /* the target, from the configuration or from its secret; email: smtp:// or smtps:// */
        Text target; /* what fails together: "https://host:port" of it; no secret */
        Secret url_secret;
        const Mustache *url_template; /* webhook: of a URL with tags; NULL: there are none */
        Secret secret;                /* webhook: whsec_ + base64 */
        Secret token;                 /* ntfy, pagerduty, slack-app, webhook */
        Secret signing_secret;        /* slack-app: signs what Slack asks of us */
        Secret app_token;             /* slack-app: enables Socket Mode */
        bool is_bearer;               /* the token is sent in a header */
        Text method, content_type, headers; /* webhook; headers: lines, each ended by CR LF. Absent: as for chats */
        Body body;
        const Text *events; /* webhook: the types that it is sent; none: all. See deliver/event_selection.h */
        size_t event_count;
        const ReplyRule *replies; /* webhook: the first of them; NULL: the status decides */
        bool needs_email, needs_phone; /* of each reader */
        const MentionRules *mentions; /* replaces the driver's, for a webhook whose body mentions its reader */
        Text to;                      /* telegram: the chat; ntfy: the topic; slack-app: the room, if it is one */
        Text from_name, from_address; /* email */
        Text user; /* email, webhook */
        Secret password;
        MailTls tls;
        Text ca_file;   /* absent: the system's */
        const Proxy *proxy;       /* NULL: none */
        const OAuthClient *oauth; /* NULL: none */
        bool is_smtp;             /* else url is reached by HTTP */
        Text ehlo, envelope_from; /* SMTP; absent: the host name, the reply address */
        bool is_direct;           /* mattermost: each message names its recipient */
        int rate_messages;        /* at most so many per rate_window; 0: unlimited */
        Span rate_window;
        bool is_unpaced;     /* rate_limit.messages = 0: a chat's limit per conversation is ignored too */
        size_t person_count; /* people who list this channel */
        bool has_buttons; /* a chat with one person, who can answer there: see chat/telegram.h and chat/buttons.h */
        bool is_shared; /* a room: never a comment, a name, a reminder or an escalation */
        bool is_team;   /* a room in which several people get their own notifications */
        bool is_sync;   /* a system that gets each change of a case, and nothing else */
        bool allows_private_network;
        bool allows_plain_http;
        int in_flight;
        int late_per_second; /* reminders and escalations after an outage */
        Span timeout;
        bool states_timeout; /* That is not the default, so it never grows: see channels_timeout(). */
        Span patience; /* how long a temporary failure may last before the person's next channel is tried */
        Span give_up;  /* how long it is retried at all */
        bool states_give_up; /* That is not the default, so a failed message is not resent after the outage. */
        const struct Channel *original; /* of the customers' copy, which shares its limits; else NULL */
} Channel;

/* Named in a step, it may read the whole response. */
static inline bool channel_is_system(const Channel *channel)
{
        return channel->driver->is_system && !channel->is_shared;
}

static inline bool channel_takes_event(const Channel *channel, const char *type)
{
        return channel->event_count == 0 || text_is_among(text_from(type), channel->events, channel->event_count);
}

/* Which address of a customer it takes; else the phone number. */
static inline bool channel_addresses_by_email(const Channel *channel)
{
        return channel->driver->is_mail || (channel->needs_email && !channel->needs_phone);
}

typedef struct KafkaConfig {
        Text brokers;
        Text group;
        const Text *properties; /* "name=value" */
        size_t property_count;
        uint64_t tls_files_hash; /* at load */
        Secret password;    /* becomes sasl.password */
        Text dead_letters;  /* topic; absent: rows only */
        Text events;        /* topic for what happens to cases; absent: none */
        Span unready_after; /* how long it may be unwell before the service is not ready */
        Span stuck_after;   /* how long a partition may stand still though records wait in it; 0: for ever */
        Span lease;         /* store.lease, within which the group has to replace a member; 0: there is no group */
        Text member;        /* its name there, with a NUL; absent: it is another member after each start */
        Span blocked_after; /* how long an open transaction may hold records back */
        bool commits_offsets;
        const struct OAuthClient *oauth; /* NULL: no OAUTHBEARER */
        const Text *oauth_extensions;    /* "name=value" */
        size_t oauth_extension_count;
        const struct RegistryConfig *registry; /* NULL: none */
} KafkaConfig;

/* Of the certificate and key files that the properties name, as they are now; unreadable ones are left out. */
uint64_t kafka_tls_files_hash(const KafkaConfig *kafka);

/* The store that several instances share. Each text ends with a NUL. */
typedef struct PostgresAccess {
        Text conninfo; /* holds no password; absent, like instance: the store is SQLite */
        Secret password;
        Text instance; /* this one's name */
        Span lease;    /* an instance that was not seen for so long is gone */
} PostgresAccess;

/* The page where people answer, by links that are signed: see deliver/link.h. */
typedef struct WebAccess {
        Text listen; /* "127.0.0.1:8080"; absent, like url: there is no page */
        Text url;    /* as people reach it, without a slash at its end */
        Text served; /* the listener that this process has: "https://127.0.0.1:8080"; absent: none */
        bool awaits_restart; /* the files name another listener, so url is still the previous one, or absent */
        Secret key;
        Secret old_key; /* still believed, not signed with */
        Text user_header; /* in which a login in front of the page says whose mail address it has checked; absent: none */
        bool requires_login; /* a link only names a page */
        bool checks_host; /* see web/hosts.h */
        Certificate certificate; /* absent: http */
        Network proxy;    /* whose X-Forwarded-For is believed; of no family: this machine's */
} WebAccess;

/* What another system may do over the API: see api/api.h. */
typedef enum ApiScope {
        API_READ,
        API_ACT,   /* for people of people.csv */
        API_ADMIN, /* also as the administrator */
} ApiScope;

typedef struct ApiToken {
        Text name;
        Secret token;
        ApiScope scope;
        Text person, territory; /* only cases of theirs, only there; absent: all */
        MonoTime *asked_until;  /* the loop's, and no part of what was written: how much was asked with it */
} ApiToken;

/* The mailbox to which people reply: see mail/mailbox.h. */
typedef struct InboxAccess {
        Text imap; /* "imaps://host:port"; absent: there is none */
        Text folder; /* as the server calls it */
        Text user;
        Secret password;
        MailTls tls;
        Text ca_file; /* absent: the system's */
        Text address; /* where replies go; name+anything@... gets there too */
        Span every;
        bool deletes; /* mails that were taken in */
        Text graph;               /* Microsoft Graph mailbox URL; absent: none */
        const OAuthClient *oauth; /* NULL: password login */
        bool allows_private_network, allows_plain_http;
} InboxAccess;

/* A made-up unhappy answer that is sent the whole way: see jobs/drill.c. */
typedef struct DrillPlan {
        const Source *source; /* NULL: there are no drills */
        Text answer;          /* the bytes of its record */
        const Text *times;    /* "Mon 09:00", in the configuration's zone */
        size_t time_count;
        Span within;
} DrillPlan;

/* See outbox/customer.h. */
typedef struct CustomerPlan {
        /* A copy of the configured channel under another name, so that it has its own queue, connection and failures. It
         * is not among Config.channels. NULL: nothing is sent. */
        const Channel *channel;
        bool sends[MESSAGE_MAX];
        Delay ask_after;
        int64_t per_address, per_hour;
        Text url; /* of the pages, as customers reach them; absent: messages wait for a restart */
        Text privacy_url;
        Text calling_code; /* "+44"; absent: national numbers get no SMS */
        const Language *language; /* where the response names none that is translated */
} CustomerPlan;

/* A calendar of absences that is subscribed to. */
typedef struct AbsenceFeed {
        Text url;  /* a secret: whoever has it can read the calendar */
        Text name; /* its host, and a few digits that follow from the rest */
} AbsenceFeed;

typedef struct BackupPlan {
        Text directory;
        int64_t keep;
        Span every; /* 0: only on request */
} BackupPlan;

typedef struct Budget {
        int64_t cases;     /* a person and week; 0: any number */
        const Text *above; /* "delegate", "manager", "list" */
        size_t above_count;
} Budget;
/* See jobs/reports/signals.c. */
typedef struct SignalPlan {
        const Text *readers; /* ids of persons; none: nothing is counted or watched */
        size_t reader_count;
        const Expr *key_accounts; /* NULL: there are none */
} SignalPlan;

/* See stats/pilot.h. Customers are followed for reports.second_score. */
typedef struct PilotPlan {
        bool is_on;
        bool has_all_contacts; /* they are recorded also where nobody is told */
        const Rule *left;      /* matches the records which say that a customer has; NULL: there are none */
        int64_t hourly_rate;   /* 0: not known */
        int64_t minutes;       /* of a call that does not say */
        int64_t margin;        /* percent */
} PilotPlan;

/* See stats/figures.h. */
typedef struct ReportPlan {
        const Text *readers; /* ids of persons who see all, as operators do */
        size_t reader_count;
        const Text *feedback_readers; /* ids of persons who read all comments, masked */
        size_t feedback_reader_count;
        const Text *case_readers; /* ids of persons who read every case */
        size_t case_reader_count;
        const Text *unnamed; /* ids of persons who want no praise by name: see txn/credit.h */
        size_t unnamed_count;
        const Text *rooms; /* shared channels that hear of every win */
        size_t room_count;
        int64_t at_least;  /* cases; of fewer nothing is said */
        FieldId value;     /* what an account is worth; FIELD_ID: none says it */
        bool is_value_per_case; /* else an account's value counts once: stats/ledger.h */
        Text currency;     /* its unit; may be absent */
        Span second_score; /* for so long after an answer the customer's next one is looked for; 0: it is not */
        bool hides_kept;   /* Pages, exports and digests leave out "Revenue kept". */
        bool is_watched;   /* status and metrics have the figures of the last days */
        struct {
                const Source *source; /* of the answers to "did we get in touch?"; NULL: nobody is asked */
                FieldId reached;
                int64_t percent; /* of the first contacts */
        } confirm;
        const struct Taxonomy *taxonomy; /* topics and labels: config/taxonomy.h */
} ReportPlan;

/* The files with people, as a CRM exports them. */
typedef enum ListId {
        LIST_PEOPLE,
        LIST_TERRITORIES,
        LIST_GROUPS,
        LIST_MAX,
} ListId;

const char *list_name(ListId list); /* the key that names its file */
#define KNOWN_PEOPLE_FILE "known-people.json" /* Config.known_people, in the folder of engine/in_force.h */

/* The cells of such a file, by the first column and then by date. A Roster has one for each ListId. */
typedef struct ListTable {
        const Text *columns; /* their names */
        size_t column_count;
        const Text **rows;
        size_t count;
} ListTable;

typedef struct HolidayFile {
        const struct HolidayFile *next;
        Text name;
        WallTime ends_at; /* of its last day off; unset if it has none */
        bool is_last;     /* for some people, no other file reaches further */
} HolidayFile;

/* A row of an imported table, or a setting that names a person, for which a fallback is in effect. */
typedef struct RowFault {
        Text subject; /* without a line number, so that it is the same in the next export */
        Text detail;
} RowFault;

typedef struct RowFaults {
        RowFault first[10];
        size_t count, more; /* more: beyond the array */
} RowFaults;

/* What is kept of a table that others maintain, such as a lookup's or a rota: see config/table_copy.h. */
typedef struct TableCopy {
        const struct TableCopy *next;
        Text name, content;
} TableCopy;

/* Somebody whom a lookup's table names in a field that routes take the owner from. */
typedef struct TableOwner {
        const struct TableOwner *next;
        Text file;
        Text name;     /* their ID; as written if they are unknown */
        unsigned line; /* of the first row */
        size_t rows;
} TableOwner;

/* A configuration as instances hand it to each other: see daemon/settings/config/edition.c. */
typedef struct Edition {
        Text mark;  /* the same wherever the files say the same; absent: the store is not shared */
        Text files; /* absent in a Config that was loaded from an edition */
} Edition;

typedef struct Config {
        Arena *arena;
        Text path; /* of the main file */
        Text folder;
        WallTime loaded_at;
        Span reaches_back; /* holidays and absences are known for so much more of the past than the service needs */
        const Zone *zone; /* of people, groups and sources that name none */
        const Proxy *proxy; /* default for outbound connections; NULL: none */
        const OAuthClient *oauth_clients;
        size_t oauth_client_count;
        Secret *secrets; /* all that were read, for doctor */
        size_t secret_count, secret_capacity;
        CredentialCopy *copies;
        size_t copy_count, copy_capacity;
        Text *unchecked; /* the secrets and key files that an offline load has not read, each with its place */
        size_t unchecked_count, unchecked_capacity;
        KafkaConfig kafka;
        Text sqlite_path; /* with PostgreSQL there is no such file, only what lies beside it, in store.folder */
        PostgresAccess postgresql;
        Span query_timeout;
        BackupPlan backup;
        Edition edition;
        uint64_t files_hash; /* of the files that were read, without secrets */
        const Text *operators; /* ids of persons */
        size_t operator_count;
        bool names_operators; /* also if none of them is in people.csv */
        Text metrics_listen; /* "127.0.0.1:9464"; absent: none */
        WebAccess web;
        Brand brand;
        Text intake_listen; /* absent: survey webhooks use web.listen */
        Network intake_proxy;
        InboxAccess inbox;
        const ApiToken *api_tokens;
        size_t api_token_count;
        Text control_socket;
        Text control_group; /* absent: root and the daemon's own user only */
        const Text *causes;
        size_t cause_count;
        DoubtLimits clock;
        int log_level; /* a syslog priority */
        bool logs_json;
        Retention retention; /* of sources that are no longer there */
        bool has_retention;  /* here or in any source */
        Quiet quiet;
        bool pauses_for_dead_letters;  /* when there is no room for more of them; else the oldest lose their bytes */
        int64_t dead_letter_bytes_max; /* what the dead letters may take in the store */
        int64_t ballast_bytes;         /* kept free on the store's disk */

        FieldTable fields;
        const Source *sources;
        size_t source_count;
        Source manual_source; /* of the complaints that staff enter */
        const TableOwner *table_owners;
        Span quarantine; /* 0: none */
        bool has_pager;   /* among the channels */
        bool links_cases; /* of one customer, of one account */
        bool links_colleagues; /* at least those of different people with one customer ID */
        const Source *acts; /* kafka.acts: a topic that is read like a source's, and tells what people did; NULL: none */
        RuleSet rules;
        const Policy *policies;
        size_t policy_count;
        RouteTable routes;
        bool is_provisional;   /* see config_load_provisional() */
        Text absent_catch_all; /* whom the last route names, if a substitute is its owner */
        DigestPlan digest;
        DrillPlan drill;
        CustomerPlan customers;
        SignalPlan signals;
        PilotPlan pilot;
        ReportPlan reports;
        Roster roster;
        const Unit *units; /* behind the last of them stands the company as a whole, without a name */
        size_t unit_count;
        const DutyPlan *duty_plans;
        size_t duty_plan_count;
        Hours days_off; /* only its closures: the whole company's holidays and closing days */
        const HolidayFile *holiday_files;
        AbsenceList absences; /* of files, in no order; the store has more */
        Text skipped_absences; /* which absence files were too large at the start, and why; absent: none */
        const AbsenceFeed *absence_feeds;
        size_t absence_feed_count;
        Span absences_every;
        Budget budget;
        Text lists[LIST_MAX]; /* what it was read from; absent: there is none */
        const TableCopy *table_copies;
        Text known_people;    /* what the next load needs to recognise these people: see known_people.h */
        RowFaults faults;
        Text rescued; /* why people or policies are not what the files say; absent: they are */
        const Channel *channels; /* by channel_order(): there may be one for each person */
        size_t channel_count;
        const Text *default_channels; /* names */
        size_t default_channel_count;
        const Channel *const *sync_channels;
        size_t sync_channel_count;
        bool has_changing_chats; /* some of them can change what they were sent */
        /* By language_index(); [1]: the shy form, for shared channels. NULL: the default */
        const Mustache *templates[LANGUAGE_MAX][MESSAGE_MAX][2];
        const struct ConfigTree *tree;             /* what was written, with the defaults: for -T and reload */
        int references;                            /* atomic */
} Config;

/* 0, or -EINVAL or -ENOMEM after reporting; -errno for what kept a file from being read is reported as a problem too.
 * Warnings alone do not fail. now: for effective dates ("owners known at load"). */
int config_load(const char *path, WallTime now, Report *report, Config **ret) MUST_CHECK;
/* Also refuses a configuration that leaves too little memory to run the service. At a start, an absence file that is
 * too large is skipped instead: see Config.skipped_absences. */
int config_load_to_run(const char *path, WallTime now, bool is_start, Report *report, Config **ret) MUST_CHECK;
/* For a reload: links keep leading to the listener that the process has. known_people: of the configuration in force. */
int config_reload(const Config *running, Text known_people, WallTime now, Report *report, Config **ret) MUST_CHECK;
/* For a start, with these lists of people in place of the files; absent ones are none. Copies replace their tables too. */
int config_load_with(const char *path, WallTime now, const Text lists[LIST_MAX], const TableCopy *copies, Report *report,
                     Config **ret) MUST_CHECK;
/* For a trial of sources, rules and routes, also by somebody who may not read the secrets: no message goes out by it. */
int config_load_trial(const char *path, WallTime now, Report *report, Config **ret) MUST_CHECK;
/* A file that does not exist yet. */
typedef struct AddedFile {
        const struct AddedFile *next;
        Text name, content; /* The name is relative to the main file's folder. */
} AddedFile;

/* The same trial, with this record in place of the stored Config.known_people. */
int config_load_trial_with_people(const char *path, WallTime now, Text known_people, Report *report,
                                  Config **ret) MUST_CHECK;
/* The same trial, as if these files had been added. */
int config_load_trial_with(const char *path, WallTime now, const AddedFile *added, Report *report,
                           Config **ret) MUST_CHECK;
/* Only to check the files: reads no secret, no key file and nothing beside the database. See Config.unchecked. */
int config_load_offline(const char *path, WallTime now, Report *report, Config **ret) MUST_CHECK;
/* The same for a rehearsal: with the holidays and absences since then, and Kafka's password if that is read. */
int config_load_past(const char *path, WallTime now, WallTime since, bool reads_kafka, Report *report, Config **ret) MUST_CHECK;
/* From another instance's files, with this machine's secrets, and with what own says of all that needs a restart. */
int config_load_edition(const Config *own, Edition edition, Text known_people, bool is_start, WallTime now,
                        Report *report, Config **ret) MUST_CHECK;
/* As much as can be read, without secrets and whatever is wrong with it. */
Config *config_load_partial(const char *path, WallTime now);
/* Of a configuration that may be wrong elsewhere: where its store is; absent: it does not say. */
Text config_store_path(const char *path, WallTime now, Arena *arena);
bool config_logs_json(const char *path, WallTime now); /* likewise */

Config *config_ref(const Config *config);
Config *config_unref(Config *config);
DEFINE_CLEANUP(Config, config_unref)

int channel_order(const void *a, const void *b); /* by name */
const Channel *config_channel(const Config *config, Text name);
const Policy *config_policy(const Config *config, Text name);
const Policy *config_policy_of_severity(const Config *config, Severity severity); /* for a case that no call rule opens */
int64_t config_days_off(const Config *config, int64_t from_day, int64_t until_day); /* how many; without the last */
const Unit *config_unit(const Config *config, Text name); /* the company, if there is none of that name */
/* If it is one of the company's list, or a word that may have been on it; else absent. Without a list people type what they
 * like, also about the customer. */
Text config_cause(const Config *config, Text cause);
const Source *config_source(const Config *config, Text name);
bool config_maps_field(const Config *config, FieldId field);     /* in any source */
const Source *config_response_source(const Config *config, Text name); /* also the manual one, which has no retention of its own */
const Source *config_source_of(const Config *config, Text topic); /* there is one at most; also config->acts */

/* A policy from the text of its file, as it was stored with a case: the archive of versions in use.
 * 0, or -EINVAL if it is not one policy. */
int config_policy_read(Arena *arena, Text text, Policy *ret) MUST_CHECK;

/* The people of earlier lists, as far as those can be read: they may name what is not there any more.
 * lists: one for each ListId. In arena. */
Roster config_roster_read(const Config *config, const Text *lists, Text known_people, WallTime now, Arena *arena);
/* The configuration's lookups with the rows of earlier copies, where there is one that can be read. In arena. */
const struct FieldLookup *config_lookups_read(const Config *config, const TableCopy *copies, Arena *arena);
/* Accepts an unknown catch-all, who may be named by a former ID that only the database knows. Good only for opening that. */
int config_load_provisional(const char *path, WallTime now, Config **ret) MUST_CHECK;
void config_operators_resolve(Config *config); /* again, after its roster was replaced */

/* A policy is as it was once kept. Only while the configuration is nobody else's yet. -EINVAL: that cannot be read. */
int config_policy_restore(Config *config, Text name, Text kept) MUST_CHECK;

/* Where a policy's version stands, or would have to: "policies.d/one-day.conf:3". */
Text config_policy_place(const Config *config, Text name, Arena *arena);

/* Whether the original has been replaced, changed or removed since systemd copied it. Only a restart applies that. */
bool credential_copy_is_stale(const CredentialCopy *copy);

/* The effective configuration in libconfig's syntax, secrets masked, for -T. */
void config_write(const Config *config, Buffer *b);

/* For -t and reload: a line for each table and channel that nothing uses, and one if nobody has working hours.
 * running: NULL, or what it replaces; a nightly reload does not repeat the latter. */
void config_write_unused(const Config *config, const Config *running, Buffer *b);
bool config_uses_territories(const Config *config); /* to choose an owner, or somebody to notify */

/* The keys that differ and that only a restart can change, "kafka.brokers, store.sqlite"; TEXT_NONE if there are none.
 */
Text config_restart_keys(const Config *running, const Config *next, Arena *arena);

/* Sets Person.gets_daily_summary. To be called again when the roster is replaced. */
void config_summary_recipients_mark(Config *config);

/* A case is erased by the retention of its own source, which would override that of the response. */
static inline bool config_has_default_retention(const Config *config, const Source *source)
{
        return memcmp(&source->retention, &config->retention, sizeof(Retention)) == 0;
}

/* Sets Person.covered_weekdays. To be called again when the roster is replaced. */
void config_days_off_mark(Config *config);
