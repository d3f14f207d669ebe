/* Every row of the option table is changed in turn, with values that follow from the row alone. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config/diff.h"
#include "config/option.h"
#include "folder_copy.h"

static const WallTime NOW = { INT64_C(1795161600000000) };
static Arena *arena;
static char folder[sizeof("/tmp/diff-XXXXXX")];

static int setup(void **state UNUSED)
{
        arena = arena_new(4096);
        (void)snprintf(folder, sizeof(folder), "/tmp/diff-XXXXXX");
        return mkdtemp(folder) ? 0 : -1;
}

static int teardown(void **state UNUSED)
{
        folder_remove(folder);
        arena = arena_free(arena);
        return 0;
}

static const char *path_of(const char *name)
{
        return arena_textf(arena, "%s/%s", folder, name).data;
}

static void put(const char *name, const char *content)
{
        file_write(path_of(name), content, strlen(content), 0600);
}

static Config *load_partial(const char *settings)
{
        put("closedloopd.conf", settings);
        return config_load_partial(path_of("closedloopd.conf"), NOW);
}

static const char *diff_text(const ConfigDiff *diff)
{
        Buffer b = buffer_in(arena);
        config_diff_put(diff, &b);
        return buffer_text(&b).data;
}

static const char *choice(const Option *o, int which)
{
        Text rest = text_from(o->words), word = text_from(CHANNEL_DRIVERS[which]->type);
        for (int i = 0; i <= which; i++)
                (void)text_split(&rest, '|', &word);
        return arena_text(arena, word).data;
}

/* which: 0 or 1. Each value is written as the plan shows it. */
static const char *value_of(const Option *o, int which)
{
        switch (o->kind) {
        case OPTION_GROUP:
        case OPTION_GROUPS:
                return which ? "{ }" : NULL;
        case OPTION_CHOICE:
                return arena_textf(arena, "\"%s\"", choice(o, which)).data;
        case OPTION_FLAG:
                return which ? "true" : "false";
        case OPTION_INTEGER:
        case OPTION_NUMBER:
        case OPTION_BYTES:
                return arena_textf(arena, "%.0f", o->min + which).data;
        case OPTION_NUMBERS:
                return which ? "( 1, 5 )" : "( 0, 10 )";
        case OPTION_SPAN:
        case OPTION_DELAY:
        case OPTION_DELAY_OR_WINDOW:
                return arena_textf(arena, "\"%.0f seconds\"", o->min + which).data;
        case OPTION_PERIOD:
                return which ? "\"2 days\"" : "\"1 day\"";
        case OPTION_SECRET:
        case OPTION_TEXT_OR_SECRET:
                return which ? "{ env = \"SECOND\"; }" : "{ env = \"FIRST\"; }";
        case OPTION_TEXT:
        case OPTION_TEXTS:
        case OPTION_EXPRESSION:
        case OPTION_TEXT_OR_GROUP:
        case OPTION_VALUE:
        case OPTION_KIND_MAX:
                break;
        }
        return which ? "\"second\"" : "\"first\"";
}

/* The setting that allows this one in its group, such as then = "call". */
static const char *condition_of(const Option *o)
{
        Text words = text_from(o->only), key, word;
        if (!text_split(&words, '=', &key))
                return "";
        (void)text_split(&words, '|', &word);
        for (const ChannelDriver *const *driver = CHANNEL_DRIVERS; *driver && word.len == 0; driver++)
                for (Text rest = text_from((*driver)->options), name; text_split(&rest, '|', &name);)
                        if (text_is(name, strrchr(o->path, '.') + 1))
                                word = text_from((*driver)->type);
        return arena_textf(arena, TEXT_F " = \"" TEXT_F "\"; ", TEXT_ARG(key), TEXT_ARG(word)).data;
}

static const char *settings_of(const Option *o, const char *value)
{
        const char *dot = strrchr(o->path, '.'), *name = dot ? dot + 1 : o->path;
        const char *own =
                !value ? ""
                       : arena_textf(arena, "%s%s = %s;", condition_of(o), *name == '*' ? "any" : name, value).data;
        return dot ? settings_of(option_find(arena_textf(arena, "%.*s", (int)(dot - o->path), o->path).data),
                                 arena_textf(arena, "{ %s }", own).data)
                   : own;
}

static bool shows(const ConfigDiff *diff, const Option *o, const char *old, const char *new)
{
        const char *text = diff_text(diff);
        /* An element of a list is known by its name, so another name removes one and adds one. */
        if (text_ends(text_from(o->path), TEXT(".name")) && strstr(text, "[first]") && strstr(text, "[second]"))
                return true;
        for (const ConfigEdit *e = diff->edits; e < diff->edits + diff->count; e++)
                if (old ? strcmp(e->option, o->path) == 0 && text_is(e->old, o->is_secret ? "***" : old) &&
                                    text_is(e->new, o->is_secret ? "***" : new)
                        : text_starts(text_from(e->option), text_from(o->path)))
                        return true;
        return false;
}

static void every_option_is_found_with_its_old_and_new_value(void **state UNUSED)
{
        for (const Option *o = OPTIONS; o < OPTIONS + OPTION_COUNT; o++) {
                const char *old = value_of(o, 0), *new = value_of(o, 1);
                if (o->kind == OPTION_GROUP && o->fallback)
                        continue; /* it is always there; its members have their own rows */
                CLEANUP(config_unrefp) Config *a = load_partial(settings_of(o, old));
                CLEANUP(config_unrefp) Config *b = load_partial(settings_of(o, new));
                const ConfigDiff forth = config_diff(a, b, arena), back = config_diff(b, a, arena);
                if (!shows(&forth, o, old, new) || !shows(&back, o, old ? new : NULL, old))
                        fail_msg("%s is missing from the plan:\n%s", o->path, diff_text(&forth));
                assert_int_equal(config_diff(b, b, arena).count, 0);
        }
}

static void assert_diff(const char *old, const char *new, const char *expected)
{
        CLEANUP(config_unrefp) Config *before = load_partial(old);
        CLEANUP(config_unrefp) Config *next = load_partial(new);
        const ConfigDiff diff = config_diff(before, next, arena);
        assert_string_equal(diff_text(&diff), expected);
}

static void another_way_to_write_the_same_is_no_change(void **state UNUSED)
{
        assert_diff("operators = \"joe\"; rule = { name = \"a\"; };",
                    "rules = ( { then = \"call\"; name = \"a\"; } ); # comment\noperators = [ \"joe\" ]; backup = { "
                    "keep = 7; };",
                    "");
}

static void lists_are_compared_by_name_or_else_by_position(void **state UNUSED)
{
        assert_diff("routes = ( { when = \"a\"; }, { owner = \"joe\"; } );",
                    "routes = ( { when = \"b\"; }, { when = \"a\"; }, { owner = \"joe\"; } );",
                    "+ route[1].when = \"b\"\n");
        assert_diff("rules = ( { name = \"a\"; }, { name = \"b\"; }, { name = \"c\"; } );",
                    "rules = ( { name = \"c\"; severity = \"high\"; }, { name = \"a\"; } );",
                    "~ rule[c].severity = \"normal\" -> \"high\"\n- rule[b] = { }\n~ rule = a, c -> c, a (order)\n");
        assert_diff("", "topics = ( );", "+ topics = ( )\n");
        assert_diff("proxy = \"a\";", "proxy = { url = \"b\"; };", "- proxy = \"a\"\n+ proxy.url = \"b\"\n");
        assert_diff("", "store = { lease = \"20s\"; };",
                    "~ store.lease = \"10 seconds\" -> \"20s\" (needs a restart)\n");
}

static Config *load_valid(void)
{
        CLEANUP(report_freep) Report *report = report_new();
        Config *config = NULL;
        (void)setenv("CREDENTIALS_DIRECTORY", path_of("credentials"), 1);
        Buffer b = buffer_in(arena);
        const int r = config_load(path_of("closedloopd.conf"), NOW, report, &config);
        report_write(report, &b);
        if (r < 0)
                fail_msg("%s", buffer_text(&b).data);
        return config;
}

static void files_put(const char *secret, const char *people, const char *territories)
{
        put("credentials/token", secret);
        put("channels.d/push.conf", arena_textf(arena,
                                                "channel = { type = \"ntfy\"; url = \"https://x.example\"; to = "
                                                "\"%s\"; token = { credential = \"token\"; }; };",
                                                secret)
                                            .data);
        put("channels.d/hook.conf", arena_textf(arena,
                                                "channel = { url = \"https://x.example/%s\"; headers = { Key = \"%s\"; "
                                                "}; secret = { credential = \"crm\"; }; };",
                                                secret, secret)
                                            .data);
        put("templates/alert.mustache", secret);
        put("people.csv", people);
        put("territories.csv", territories);
}

static void rows_files_and_secrets_are_named_but_secrets_are_not_shown(void **state UNUSED)
{
        folder_lay("tests/conf-bad/base", folder);
        (void)mkdir(path_of("templates"), 0700);
        put("groups.csv", "group,member,manager\ndesk,ana,joe\n");
        files_put("hunter1",
                  "id,email,manager,hours\nana,a@x.example,joe,\njoe,j@x.example,ana,\nold,o@x.example,joe,\n",
                  "territory,owner,from,until\nNorth,ana,,\nSouth,ana,,\n");
        CLEANUP(config_unrefp) Config *before = load_valid();
        files_put(
                "hunter2",
                "manager,id,email,hours\nana,joe,j@x.example,\njoe,ben,b@x.example,\nben,ana,a@x.example,Mo-Fr 9-17\n",
                "territory,owner,from,until\nNorth,ben,,\nSouth,ana,,2030-12-31\nSouth,ben,2031-01-01,\n");
        CLEANUP(config_unrefp) Config *next = load_valid();
        const ConfigDiff diff = config_diff(before, next, arena);
        assert_string_equal(diff_text(&diff),
                            "~ channel[hook].url = \"https://x.example/***\" (the hidden value changed)\n"
                            "~ channel[hook].headers.Key = \"***\" (the hidden value changed)\n"
                            "~ channel[push].to = *** (the hidden value changed)\n"
                            "~ channel[push].token = { credential = \"token\"; } (the hidden value changed)\n"
                            "+ people[ana].hours = \"Mo-Fr 9-17\"\n"
                            "~ people[ana].manager = \"joe\" -> \"ben\"\n"
                            "+ people[ben] = { email = \"b@x.example\"; manager = \"joe\"; }\n"
                            "- people[old] = { email = \"o@x.example\"; manager = \"joe\"; }\n"
                            "~ territories[North].owner = \"ana\" -> \"ben\"\n"
                            "+ territories[South].until = \"2030-12-31\"\n"
                            "+ territories[South] = { owner = \"ben\"; from = \"2031-01-01\"; }\n"
                            "~ file[templates/alert.mustache] = checksum 04b9a383 -> checksum 04b9aed6\n");
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test_setup_teardown(every_option_is_found_with_its_old_and_new_value, setup, teardown),
                cmocka_unit_test_setup_teardown(another_way_to_write_the_same_is_no_change, setup, teardown),
                cmocka_unit_test_setup_teardown(lists_are_compared_by_name_or_else_by_position, setup, teardown),
                cmocka_unit_test_setup_teardown(rows_files_and_secrets_are_named_but_secrets_are_not_shown, setup,
                                                teardown),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
