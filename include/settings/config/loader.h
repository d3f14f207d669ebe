/* loader.h - a configuration while it is being read: shared by the files of config/ that each read one part of it.
 * Owns:    nothing; arena and report are the caller's.
 * Errors:  every problem goes to the report; the part that has one is left out and the rest is read on. */
#pragma once

#include "calendar/zones.h"
#include "config/config.h"
#include "config/option.h"
#include "config/syntax.h"
#include "files/file.h"

/* A file that the settings refer to, such as a template or a calendar. */
typedef struct ConfigFile {
        const struct ConfigFile *next;
        Text name;
        uint64_t hash;
} ConfigFile;

/* What the operator wrote, merged and with the defaults. */
typedef struct ConfigTree {
        Setting *main;
        Setting *sections[SECTION_MAX]; /* lists of groups, in order of the files' names */
        const ConfigFile *files;        /* without the *.conf files and the roster's tables */
} ConfigTree;

const ConfigFile *config_file_find(const ConfigFile *first, Text name); /* NULL: none */

typedef struct Loader Loader;
typedef struct SeenFile SeenFile;

/* One row of people.csv, groups.csv or territories.csv. */
typedef struct RosterRow {
        Loader *l;
        ListId list;
        Text file;
        unsigned line;
        Text id;
        const Text *cells;
        int64_t first_day, last_day; /* both included, since 1970; an open end is DAY_MIN, DAY_MAX */
        WallTime *from, *until;      /* the same in the zone of whom it is about, where it is kept */
        const char *fault;           /* why it cannot be used; NULL: it can */
        Text written_id;             /* if a later row has given the person another ID */
        bool is_inactive;            /* The person has left according to their status, so the row is never in force. */
} RosterRow;

/* All zeros: to run the service. */
typedef struct Purpose {
        bool is_trial;    /* secrets are not read ... */
        bool reads_kafka; /* ... but for its password */
        bool is_provisional; /* see config_load_provisional() */
        bool is_offline;     /* see config_load_offline(); it is a trial too */
        WallTime since;   /* it is used for the past, too */
        const Config *own; /* of this machine; NULL: the files are read, else ... */
        Edition edition;   /* ... those of this */
        const Config *running; /* that it replaces in this process; NULL: none */
        Text known_people;     /* of the previous load; absent: the copy beside the database is read */
        const TableCopy *copies; /* read in place of their tables */
        const AddedFile *added;  /* read as if they existed */
        bool needs_room;       /* it is refused if it leaves too little memory to run the service */
        bool is_start;         /* an absence file that is too large is skipped */
        Text unaffordable;     /* the absence files that did not fit in earlier attempts, one per line */
} Purpose;

/* The memory that was requested while a file was loaded. */
typedef struct FileCost {
        Text file;
        size_t bytes;
} FileCost;

struct Loader {
        Arena *arena;   /* of the configuration */
        Arena *scratch; /* until it is loaded: the report's */
        Report *report;
        WallTime now;
        Config *config;
        ConfigTree *tree;
        const ChannelDriver *const *drivers;
        Purpose purpose;
        const Text *lists; /* read in place of the files; NULL: the files are */
        ZoneCache *zones;
        struct DaysOff *days_off; /* that were worked out: see calendar_load.c */
        const Zone *zone; /* of those who name none */
        Text main_file;   /* without its folder */
        /* A file could not be read: what is missing may be in it. */
        bool people_are_incomplete, has_unusable_model;
        bool is_incomplete[SECTION_MAX];
        uint64_t mapped_fields, unsure_fields; /* bit n: a source gives field n; it does with an error */
        FieldRange ranges[FIELDS_MAX];         /* of each field over all sources */
        FieldPlace **personal_numbers;         /* the number fields that are erased with the customer by default */
        size_t personal_number_count, personal_number_capacity;
        /* Beside the arrays of the configuration: where each comes from. */
        const RosterRow *person_rows;
        const RosterRow *territory_rows;
        ListTable *tables;
        struct FieldLookup *lookups; /* those of config->fields */
        struct KnownPeople *known;
        size_t present_people_count, former_people_count; /* in the record of the previous load */
        SeenFile *seen, *seen_for_tree; /* the last one first */
        uint64_t mark;
        Text charged_file;
        FileCost costs[64]; /* of the files that cost the most */
};

#define quoted(l, text) report_quote((l)->scratch, (text))

/* "people.csv" in the folder of the main file; absolute paths stay. */
Text loader_path(const Loader *l, Text name);
Text loader_setting_path(const Loader *l, const Setting *group, const char *name); /* absent if it is not set */
/* Is it an HTTP URL that may be used? False after reporting. */
bool loader_check_url(Loader *l, const Setting *where, const char *key, Text url, bool allows_plain_http);
/* Warns if the group lacks private_network, although its URL names a private address. */
void loader_check_private(Loader *l, const Setting *group, const Proxy *proxy, Text url);

/* edition.c: file_read() and folder_list() of all that belongs to the configuration and is no secret. */
int loader_read(Loader *l, Arena *arena, Text name, size_t bytes_max, Text *ret) MUST_CHECK; /* not decoded */
int loader_list(Loader *l, Text name, FolderList *ret) MUST_CHECK;
void loader_note(Loader *l, Text name, Text content); /* as if it had been read */
void loader_remember_file(Loader *l, Text name, Text content); /* so that a reload can say that it has changed */
int edition_file(Text files, Text name, Arena *arena, Text *ret) MUST_CHECK; /* -ENOENT */
void edition_begin(Loader *l);                        /* when the tree is there, and not checked yet */
void edition_end(Loader *l);

/* load_memory.c: the whole load runs inside one memory bound, and must follow the rules of memory_bound.h. */
/* Charges the memory that is requested from now on to this file, and returns the previous one. loader_read() and
 * loader_next() call it. */
Text loader_charge_to(Loader *l, Text file);
bool loader_leaves_room(Loader *l);                  /* to run the service */
void loader_report_shortage(Loader *l);              /* against the file that cost the most */
Text loader_costliest_absence_file(const Loader *l); /* absent: none has a notable cost */
bool loader_is_unaffordable(const Loader *l, Text file);   /* see Purpose */
const char *memory_shortage_text(Text file, Arena *arena); /* what is too large, and what to do */

/* The zone of a name; absent: the configuration's own. NULL and *reterr_message if there is none. */
const Zone *loader_zone(Loader *l, Text name, const char **reterr_message);

/* Checks what stands in a group against the rows below path ("" for the main file), marks what is bad, and adds the
 * defaults. Sections in the main file are left alone: they are collected from all files first. */
void option_check(Loader *l, Setting *group, const char *path);

/* 'in rule "nps-low": ', 'in policy "one-day", step 2: ', or "" for the main file's own. */
const char *setting_context(const Loader *l, const Setting *setting);

/* "attempt.at_most": from the nearest group that the context names. */
Text setting_key(const Loader *l, const Setting *setting);

/* Where the setting stands, and its context before the message. */
void setting_report(const Loader *l, bool is_warning, const Setting *setting, const char *format, ...) PRINTF_LIKE(4, 5);
#define setting_error(l, ...) setting_report((l), false, __VA_ARGS__)
#define setting_warning(l, ...) setting_report((l), true, __VA_ARGS__)

/* Reads the secret of that name in the group; SECRET_NONE if it is not given. False after reporting, or if the load
 * leaves it unread; an offline load then sets *ret to a stand-in. */
bool secret_read(Loader *l, const Setting *group, const char *name, Secret *ret);
/* The same for a key of several lines, which may also be given by its path. False if absent, or after reporting. */
bool secret_key_read(Loader *l, const Setting *group, const char *name, Text *ret);

/* Records that an offline load has not read a secret or key file. `form` is "credential", "file" or "env". */
void loader_note_unchecked(Loader *l, const Setting *where, Text form, Text name);

/* Gives hours their closures and their mark; holidays and closed as in a Unit. NULL, or what is wrong, the first time. */
const char *loader_close(Loader *l, Hours *hours, const Zone *zone, Text holidays, Text closed);

/* "tls" of a mail server. */
MailTls mail_tls_read(const Setting *group);

const ChannelDriver *loader_driver(const Loader *l, Text type); /* NULL: there is no such type */
bool driver_takes(const ChannelDriver *driver, Text option);
/* Options that several drivers take. The URL stays absent if it is wrong. */
void channel_url_read(Loader *l, Setting *group, Channel *channel);
void channel_login_read(Loader *l, Setting *group, Channel *channel); /* user, password, oauth */
void channel_token_read(Loader *l, Setting *group, Channel *channel); /* as a bearer token */
void channel_headers_read(Loader *l, const Setting *group, Channel *channel); /* after the login and the token */

/* Reads a field's options, except its paths, and adds it to the configuration's fields. *place must stay where it is until
 * the load ends. False after reporting. */
bool loader_field_read(Loader *l, const Setting *s, FieldPlace *place);

/* In this order. */
void load_main(Loader *l);
void load_brand(Loader *l);
void load_inbox(Loader *l);
void load_sources(Loader *l);
void load_models(Loader *l);
void load_channels(Loader *l);
void load_units(Loader *l);
void load_roster(Loader *l);
void load_absences(Loader *l); /* and the budget */
void load_api(Loader *l);
void load_policies(Loader *l);
void load_duty(Loader *l);
void load_quiet(Loader *l);
void load_rules(Loader *l);
void load_routes(Loader *l);
void load_reports(Loader *l);
void load_kept_numbers(Loader *l);
void loader_note_default_erasure(Loader *l, FieldPlace *place); /* for load_kept_numbers(), which may change the place */
void load_drill(Loader *l);
void load_customer_messages(Loader *l);
const char *page_fault(Loader *l, Text url); /* why links cannot begin with it; NULL: they can */
void load_templates(Loader *l);
void check_people(Loader *l); /* what holds between the parts */

/* One policy from its group, which was checked. False after reporting. */
bool policy_read(Loader *l, Setting *group, Policy *ret);

/* '; did you mean "x"?' over the names of a section, or "". */
const char *loader_nearest(const Loader *l, Section section, Text name);
void parties_offer(const Loader *l, Suggestion *nearest, bool only_groups);

/* Where the row stands, and its id before the message. */
void row_report(const RosterRow *row, bool is_warning, const char *format, ...) PRINTF_LIKE(3, 4);
#define row_error(row, ...) row_report((row), false, __VA_ARGS__)

/* fallback.c: a warning that says which fallback applies. `status` and the operators get it as a hint. */
void loader_fault(Loader *l, Text file, unsigned line, Text subject, const char *format, ...) PRINTF_LIKE(5, 6);
void row_fault(const RosterRow *row, const char *format, ...) PRINTF_LIKE(2, 3);
void setting_fault(Loader *l, const Setting *setting, Text name, const char *format, ...) PRINTF_LIKE(4, 5);

/* Returns `"bem" is not in people.csv or groups.csv; did you mean "ben"?`, or who shares that name. */
const char *loader_unknown_party_text(const Loader *l, Text written);

bool roster_knows_person(const Loader *l, Text id); /* in force at any time */

/* "; the mapped fields are id, customer, nps" */
const char *loader_mapped_text(const Loader *l);
/* "; nps is 0..10, csat is 1..5" for the fields in `reads` that have a scale, or "". */
const char *loader_scales_text(const Loader *l, const FieldRange ranges[static FIELDS_MAX], uint64_t reads);

/* Reports fields that no source gives; where is the setting, what is "when" or "owner". */
bool loader_fields_are_mapped(Loader *l, const Setting *where, uint64_t reads);

/* Through the groups of a section that can be read, NULL gives the first. One that cannot leaves the section incomplete. */
Setting *loader_next(Loader *l, Section section, const Setting *before);

/* An expression in the rule language, whose fields some source gives; NULL after reporting. `only` is the source to
 * which it applies, or NULL for all. */
Expr *loader_expression(Loader *l, const Setting *setting, const Source *only);
/* "when" of a rule or a route, which can match. NULL: there is none, or after reporting. */
Expr *loader_condition(Loader *l, const Setting *group, unsigned flags);

/* Is there such a person, group or field? A bare name that is a group's becomes one. False after reporting; a missing
 * person or group is only a warning, because an export may have dropped them. */
bool loader_recipient(Loader *l, const Setting *where, Recipient *recipient);
