#include "options.h"

#include <stdio.h>

#include "commands/parameter.h"
#include "config/option.h"
#include "expand.h"

typedef struct Chapter {
        const char *title;
        const char *keys;    /* of the top level, in this order */
        const char *example; /* tests/docs/examples checks it */
} Chapter;

/* What everybody needs comes first. The last chapter also takes the keys that none lists. */
static const Chapter CHAPTERS[] = {
        { "Kafka", "kafka", "kafka = { brokers = \"kafka.example.com:9092\"; };\n" },
        { "Sources and field mapping", "source|lookups",
          "source = {\n"
          "  topic = \"survey-responses\";\n"
          "  fields = { id = \"response_id\"; customer = \"customer.id\";\n"
          "             nps = \"answers.nps\"; };\n"
          "};\n" },
        { "Rules: which responses need a call", "rule",
          "rules = ( { name = \"detractor\"; when = \"nps <= 6\"; } );\n" },
        { "Routes: who calls", "route",
          "routes = ( { when = \"exists territory\"; owner = \"territory\"; },\n"
          "           { owner = \"joe\"; } );\n" },
        { "Deadlines and escalation", "policy", "policy = { name = \"two-days\"; window = \"48h\"; };\n" },
        { "Notification channels", "channel|templates",
          "channel = { name = \"mail\"; type = \"email\";\n"
          "  smtp = \"smtp://mail.example.com:587\"; from = \"loop@example.com\"; };\n" },
        { "People, hours and absences",
          "operators|time_zone|hours|people|territories|groups|columns|date_order|holidays|closed|units|absences|"
          "absences_every|default_channels|encodings|cover_days_off|duty",
          "operators = [ \"joe\" ];\n"
          "time_zone = \"Europe/Berlin\";\n" },
        { "Web pages, API and webhooks", "web|company|outcomes|api|intake",
          "web = { url = \"https://loop.example.com\";\n"
          "        key = { credential = \"link-key\"; }; };\n" },
        { "Email replies and messages to customers", "inbox|customer_messages",
          "inbox = { imap = \"imaps://mail.example.com/INBOX\";\n"
          "  user = \"loop@example.com\"; password = { credential = \"imap\"; }; };\n" },
        { "Grouping, rate limits and cooldown", "quiet", "quiet = { together = \"10m\"; quarantine = \"30d\"; };\n" },
        { "Database, backups and retention", "store|backup|retention", "retention = { comments = \"13 months\"; };\n" },
        { "Reports, digests and pilots", "reports|digest|signals|topics|models|pilot",
          "reports = { readers = [ \"ines\" ]; };\n" },
        { "Proxy and OAuth", "proxy|oauth", "proxy = \"http://proxy.example.com:3128\";\n" },
        { "Monitoring and other options", "metrics|log|control|drill|clock",
          "metrics = { listen = \"0.0.0.0:9464\"; };\n" },
};

static Text top_key(const Option *o)
{
        return (Text){ o->path, strcspn(o->path, ".") };
}

static bool is_listed(const Option *o)
{
        for (size_t i = 0; i < COUNT_OF(CHAPTERS); i++)
                if (choices_have(CHAPTERS[i].keys, top_key(o)))
                        return true;
        return false;
}

typedef void (*RowPrint)(const Option *o, Text value);

static void row_print(const Option *o, RowPrint print)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Buffer value = buffer_in(arena);
        option_write_value(o, CHANNEL_DRIVERS, &value);
        print(o, buffer_text(&value));
}

static void rows_print(const Chapter *chapter, RowPrint print)
{
        for (Text rest = text_from(chapter->keys), key; text_split(&rest, '|', &key);)
                for (const Option *o = OPTIONS; o < OPTIONS + OPTION_COUNT; o++)
                        if (text_equal(top_key(o), key))
                                row_print(o, print);
        for (const Option *o = OPTIONS; o < OPTIONS + OPTION_COUNT; o++)
                if (chapter == &CHAPTERS[COUNT_OF(CHAPTERS) - 1] && !is_listed(o))
                        row_print(o, print);
}

/* Text is the default type, also of a list's items, and is not named. Nor is a type that the default or the range shows. */
static Text without_type(Text value, const char *type)
{
        must(text_starts(value, text_from(type)));
        return text_from_offset(value, strlen(type));
}

/* Options that only refer to the same other place share a row. */
static bool is_reference(const Option *o)
{
        return text_starts(text_from(o->sentence), TEXT("as in "));
}

static void markdown_row_print(const Option *o, Text value)
{
        if (is_reference(o)) {
                const bool is_first = o == OPTIONS || strcmp(o[-1].sentence, o->sentence) != 0;
                const bool is_last = o + 1 == OPTIONS + OPTION_COUNT || strcmp(o[1].sentence, o->sentence) != 0;
                printf("%s`%s`", is_first ? "- " : ", ", o->path);
                if (is_last)
                        printf(": %s.\n", o->sentence);
                return;
        }

        const char *list = o->kind == OPTION_TEXTS ? "list" : "";
        if (o->kind == OPTION_TEXTS)
                value = without_type(value, "list of strings");
        if (o->kind == OPTION_TEXT)
                value = without_type(value, text_is(value, "string") ? "string" : "string; ");
        if (o->kind == OPTION_FLAG && o->fallback)
                value = without_type(value, "boolean; ");
        if (text_starts(value, TEXT("integer, ")))
                value = without_type(value, "integer, ");
        if (text_starts(value, TEXT("duration, ")))
                value = without_type(value, "duration, ");
        printf("- `%s`: %s.", o->path, o->sentence);
        if (*list || value.len > 0)
                printf(" *(%s%s)*", list, value.data);
        putchar('\n');
}

void options_print_markdown(void)
{
        for (const Chapter *c = CHAPTERS; c < CHAPTERS + COUNT_OF(CHAPTERS); c++) {
                printf("\n## %s\n\n```cfg\n%s```\n\n", c->title, c->example);
                rows_print(c, markdown_row_print);
        }
}

static void roff_row_print(const Option *o, Text value)
{
        puts(".TP");
        roff_print('B', text_from(o->path));
        roff_print('R', text_from(o->sentence));
        puts(".br\nValue:");
        roff_print('R', value);
}

void options_print_roff(void)
{
        for (const Chapter *c = CHAPTERS; c < CHAPTERS + COUNT_OF(CHAPTERS); c++) {
                printf(".SS %s\n.EX\n", c->title);
                for (Text rest = text_trim(text_from(c->example)), line; text_split(&rest, '\n', &line);)
                        roff_print('R', line);
                puts(".EE");
                rows_print(c, roff_row_print);
        }
}
