/* option.h - the one table of what can be configured: path, kind, range, default, reloadable, one sentence.
 * The check of every file, the defaults, -T and the manual come from it.
 * Paths:   "kafka.brokers", "rule.when", "policy.ladder.after"; "*" stands for names that the operator chooses. A
 *          section (rule, policy, source, channel, route) is written alone, `policy = { }`, or as a list,
 *          `policies = ( { }, { } )`.
 * Errors:  reported; a setting that is wrong is marked bad and read as if it were not there. */
#pragma once

#include "config/channel_driver.h"
#include "config/setting.h"

typedef enum OptionKind {
        OPTION_GROUP,
        OPTION_GROUPS, /* a list of groups, or one alone; `words` names one of them in messages */
        OPTION_TEXT,
        OPTION_TEXTS,      /* a list of texts, or one alone */
        OPTION_EXPRESSION, /* a text in the rule language */
        OPTION_CHOICE,     /* one of `words`, separated by '|'; without words, a channel type */
        OPTION_FLAG,
        OPTION_INTEGER, /* min..max */
        OPTION_NUMBER,
        OPTION_NUMBERS, /* two: from, to */
        OPTION_SPAN,    /* "24 hours"; min..max in seconds */
        OPTION_DELAY,   /* ... or in working hours or days; min..max in seconds, a working day as 24 hours */
        OPTION_DELAY_OR_WINDOW,
        OPTION_PERIOD, /* "13 months" */
        OPTION_BYTES,  /* "256 KiB", or a whole number */
        OPTION_SECRET, /* { credential = "..." }, { file = "..." } or { env = "..." } */
        OPTION_TEXT_OR_SECRET,
        OPTION_TEXT_OR_GROUP, /* a field: its path, or a group with more */
        OPTION_VALUE,         /* of a field; its loader checks the type */
        OPTION_KIND_MAX,
} OptionKind;

typedef struct Option {
        const char *path;
        OptionKind kind;
        const char *words;
        double min, max;      /* both 0: no range */
        const char *fallback; /* the default as it would be written; NULL: none. Of a group: "{}" */
        bool is_required;
        bool needs_restart; /* a reload does not change it */
        bool is_of_all;     /* in spite of that, instances that share a store have to agree on it */
        const char *only;   /* "then=call": for groups where that key has one of these words */
        const char *sentence;
        bool is_secret;   /* although it is a text, reload does not show it */
        const char *also; /* "deadline|sla": words that people write instead; the error names this option */
} Option;

#define ONLY_BY_DRIVER "type=" /* for the channel types whose driver lists the option */

extern const Option OPTIONS[];
extern const size_t OPTION_COUNT;

/* The sections that can have several groups in several files. */
typedef enum Section {
        SECTION_CHANNEL,
        SECTION_POLICY,
        SECTION_SOURCE,
        SECTION_RULE,
        SECTION_ROUTE,
        SECTION_MAX,
} Section;

typedef struct SectionNames {
        const char *one, *many; /* "policy", "policies" */
        const char *folder;     /* "policies.d"; NULL: in the main file only */
} SectionNames;

extern const SectionNames SECTIONS[SECTION_MAX];

const Option *option_find(const char *path); /* NULL: no such */

/* For the manual: an option's type, range and default; a Markdown table of the columns of the CSV files. */
void option_write_value(const Option *o, const ChannelDriver *const *drivers, Buffer *b);
void roster_write_columns(Buffer *b);
