#include "ctl/help.h"

#include "init.h"
#include "migrate.h"
#include "rehearse.h"

enum {
        SUMMARY_COLUMN = 18
};

static const Verb DOCTOR = {
        "doctor [-c FILE]",
        "check the installation, connections and logins. Works while the daemon is down; \"check\" is an alias"
};

/* Commands that closedloopctl runs without the daemon. */
static const Verb *const LOCAL[] = { &INIT, &REHEARSE, &MIGRATE, &DOCTOR, NULL };

/* Commands by their first word. The last group takes all that are not listed. */
static const struct {
        const char *title, *commands;
} GROUPS[] = {
        { "Configuration", "init map notify test rehearse reload" },
        { "Finding cases", "cases case why when explain" },
        { "Working on a case", "contact attempt plan appointment commit refer kept escalate note close undo reopen" },
        { "Managing a team", "claim assign not-mine away silence silences" },
        { "Reports", "report scores topics feedback story digest signals chart baseline pilot" },
        { "Personal data", "export forget" },
        { "Operations", "" },
};

const char *help_group_title(size_t group)
{
        return group < COUNT_OF(GROUPS) ? GROUPS[group].title : NULL;
}

size_t help_group_of(const Verb *verb)
{
        for (size_t group = 0; group < COUNT_OF(GROUPS); group++)
                for (Text rest = text_from(GROUPS[group].commands), word; text_split(&rest, ' ', &word);)
                        if (verb_begins_with(verb->usage, word))
                                return group;
        return COUNT_OF(GROUPS) - 1;
}

const Verb *help_command(size_t i)
{
        return i < VERB_ID_MAX ? &VERBS[i] : LOCAL[i - VERB_ID_MAX];
}

/* The name is the leading lower-case words of the usage. */
static int name_length(const char *usage)
{
        size_t len = strcspn(usage, " \n");
        while (usage[len] == ' ' && usage[len + 1] >= 'a' && usage[len + 1] <= 'z')
                len += 1 + strcspn(usage + len + 1, " \n");
        return (int)len;
}

static void summary_put(Buffer *b, const Verb *verb)
{
        const char *end = strstr(verb->help, ". ");
        Text summary = end ? (Text){ verb->help, (size_t)(end - verb->help) } : text_from(verb->help);
        buffer_putf(b, "  %-*.*s", SUMMARY_COLUMN - 2, name_length(verb->usage), verb->usage);
        buffer_put_wrapped(b, summary, SUMMARY_COLUMN, SUMMARY_COLUMN);
        buffer_put_char(b, '\n');
}

void help_put_overview(Buffer *b)
{
        const Verb *verb;
        buffer_put_literal(b, "usage: closedloopctl [-s SOCKET] [--json] COMMAND ...\n");
        for (size_t group = 0; group < COUNT_OF(GROUPS); group++) {
                buffer_putf(b, "\n%s:\n", GROUPS[group].title);
                for (size_t i = 0; (verb = help_command(i)); i++)
                        if (help_group_of(verb) == group)
                                summary_put(b, verb);
        }
        buffer_put_literal(b, "\nRun \"closedloopctl COMMAND --help\" for a command's options.\n");
}

void help_put_command(Buffer *b, Text first_word)
{
        const Verb *verb;
        for (size_t i = 0; (verb = help_command(i)); i++) {
                if (!verb_begins_with(verb->usage, first_word))
                        continue;
                buffer_putf(b, "usage: closedloopctl %s\n        ", verb->usage);
                buffer_put_wrapped(b, text_from(verb->help), 8, 8);
                buffer_put_char(b, '\n');
        }
}
