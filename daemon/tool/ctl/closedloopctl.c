/* closedloopctl.c - asks the daemon over its control socket and prints the answer. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sysexits.h>
#include <time.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/hex.h"
#include "commands/map_test.h"
#include "commands/sheet.h"
#include "control/command_line.h"
#include "control/help.h"
#include "files/file.h"
#include "ctl/input_file.h"
#include "control/peer.h"
#include "control/progress.h"
#include "render/table_export.h"
#include "render/view.h"
#include "text/sink.h"

enum {
        FILE_BYTES_MAX = 1 << 20, /* what the daemon is asked about */
        TRIAL_BYTES_MAX = 64 << 20
};

/* -s SOCKET before the command, --json anywhere. What is left is the command with its arguments. */
static ClientOptions options_take(int *argc, char **argv)
{
        ClientOptions o = { 0 };
        int kept = 0;
        for (int i = 1; i < *argc; i++) {
                if (strcmp(argv[i], "--json") == 0)
                        o.wants_json = true;
                else if (kept == 0 && strcmp(argv[i], "-s") == 0 && i + 1 < *argc)
                        o.socket = argv[++i];
                else
                        argv[kept++] = argv[i];
        }
        *argc = kept;
        return o;
}

/* The FILE of `map test SOURCE [FILE]`, a workbook as CSV. Returns an exit code, and prints why it cannot be read. */
static int input_read(Request *q, size_t bytes_max, Arena *arena, Text *ret)
{
        const MapTestArgs *a = q->arguments;
        const Text path = a->file.data ? a->file : TEXT("-");
        ResponseFile file = { 0 };
        Buffer b = buffer_in(arena);
        if (input_responses_open(q, path, (InputChoice){ a->sheet, a->encoding }, INPUT_READ_ONCE, &file) &&
            file.bytes > 0)
                rewind(file.file);
        while (file.file && !feof(file.file) && !ferror(file.file) && b.len <= bytes_max)
                b.len += fread(buffer_room(&b, BUFSIZ), 1, BUFSIZ, file.file);
        if (file.file && (ferror(file.file) || b.len > bytes_max))
                (void)request_fail(q, ERROR_NOT_FOUND, "could not read \"%s\": %s%s", path.data,
                                   file_error_text(arena, b.len > bytes_max ? -EFBIG : -errno, bytes_max),
                                   b.len > bytes_max && bytes_max == FILE_BYTES_MAX
                                           ? "; with -c DIR, the limit is 64 MiB"
                                           : "");
        input_file_close(&file);
        if (q->error)
                fprintf(stderr, "closedloopctl: " TEXT_F "\n", TEXT_ARG(sink_terminal(arena, q->reason)));
        *ret = buffer_text(&b);
        return (int)q->error;
}

/* The text of a reply comes before its attachments, so the start is enough. The mail server expects all of it to be read. */
static int mail_read(Arena *arena, Text *ret)
{
        char *start = arena_alloc(arena, FILE_BYTES_MAX), rest[4096];
        *ret = (Text){ start, fread(start, 1, FILE_BYTES_MAX, stdin) };
        while (fread(rest, 1, sizeof(rest), stdin) > 0)
                continue;
        if (!ferror(stdin))
                return 0;
        fprintf(stderr, "closedloopctl: could not read the email: %s\n", strerror(errno));
        return -EIO;
}

/* The daemon works in another folder. */
static Text path_whole(const char *path, Arena *arena)
{
        char here[4096];
        if (path[0] == '/' || path[0] == '-' || !getcwd(here, sizeof(here)))
                return text_from(path);
        return arena_textf(arena, "%s/%s", here, path);
}

/* What the user has typed, from the command on. */
typedef struct Words {
        Text *list;
        size_t count;
        Request *q; /* the same, parsed */
} Words;

/* `map test SOURCE [FILE]` names a file on this side of the socket, `mail` reads one. */
static int request_make(const Words *words, Arena *arena, Text *ret)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        const CommandId id = words->q->command->id;
        if (id == COMMAND_MAP_TEST || id == COMMAND_MAIL) {
                Text input;
                int r = id == COMMAND_MAIL ? mail_read(arena, &input)
                                           : input_read(words->q, FILE_BYTES_MAX, arena, &input);
                if (r != 0)
                        return r < 0 ? EX_NOINPUT : r;
                json_field_text(&w, "input", hex_text(input, arena));
        }
        if (words->q->command->progress)
                json_members(&w, J_BOOL("progress", true));
        json_field_bool(&w, "is_for_people", !words->q->wants_data);
        json_field_open(&w, "args", '[');
        for (size_t i = 0; i < words->count; i++) {
                if (!text_is_utf8(words->list[i])) {
                        fprintf(stderr, "closedloopctl: argument %zu is not UTF-8\n", i + 1);
                        return EX_USAGE;
                }
                bool is_path = id == COMMAND_BACKUP && i > 0;
                json_put_text(&w, is_path ? path_whole(words->list[i].data, arena) : words->list[i]);
        }
        json_close(&w, ']');
        json_close(&w, '}');
        buffer_put_char(&b, '\n');
        *ret = buffer_text(&b);
        return 0;
}

/* Printed as it came: the last member, after a text in which every quote is escaped. */
static Text data_text(Text answer, const JsonValue *root)
{
        const char *at = memmem(answer.data, answer.len, ",\"data\":", 8);
        if (!at || json_type(json_get(root, TEXT("data"))) == JSON_NULL)
                return TEXT_NONE;
        Text data = text_trim(text_from_offset(answer, (size_t)(at - answer.data) + 8));
        return (Text){ data.data, data.len - 1 };
}

/* words: those of a command; none: the overview. */
static int help_print(FILE *to, int code, const Text *words, size_t count, Arena *arena)
{
        Buffer b = buffer_in(arena);
        const Text topic = count > 0 ? words[0] : TEXT_NONE;
        if (!(count > 1 && help_put(&b, arena_join(arena, topic, TEXT(" "), words[1]))) &&
            !help_put(&b, text_is(topic, "check") ? TEXT("doctor") : topic)) {
                fprintf(stderr, "closedloopctl: %s\n", help_unknown(topic, arena).data);
                return EX_USAGE;
        }
        fprintf(to, TEXT_F, TEXT_ARG(buffer_text(&b)));
        return code;
}

static bool wants_help(int argc, char **argv)
{
        for (int i = 0; i < argc; i++)
                if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0)
                        return true;
        return strcmp(argv[0], "help") == 0;
}

/* What to do about a socket that does not answer. */
static const char *advice(int error)
{
        if (error == ENOENT || error == ECONNREFUSED)
                return ". Check that it is running with systemctl status closedloopd";
        if (error == ETIMEDOUT)
                return ". It is hung or suspended, and may still carry out the command; see systemctl status "
                       "closedloopd";
        return error == EACCES ? ". The socket is restricted to root and the members of control.group, normally " PEER_GROUP
                                 ". Use sudo, or join that group and log in again"
                               : "";
}

/* Times are shown as TZ or the machine's clock says. That of a server which shows UTC says nothing of its readers: then
 * it is the configuration's zone. */
static void zone_choose(Text configured, Arena *arena)
{
        char link[4096] = "UTC";
        (void)!readlink("/etc/localtime", link, sizeof(link) - 1);
        if (configured.data && strstr(link, "UTC"))
                (void)setenv("TZ", arena_text(arena, configured).data, 0);
        tzset();
}

/* False: neither --html nor --csv was asked for. */
static bool sheet_print(const Request *q, Text data, const JsonValue *root, Arena *arena)
{
        const bool *is_html = arguments_find(q, PARAMETER_HTML), *is_csv = arguments_find(q, PARAMETER_CSV);
        Buffer b = buffer_in(arena);
        if (is_html && *is_html)
                sheet_put_html(&b, q->command->html, data, json_get(root, TEXT("brand")));
        else if (is_csv && *is_csv)
                table_export_raw(&b, json_get(json_get(root, TEXT("data")), text_from(q->command->csv)));
        else
                return false;
        printf(TEXT_F, TEXT_ARG(buffer_text(&b)));
        return true;
}

static void warning_print(const JsonValue *root, Arena *arena)
{
        const Text warning = json_text(view_value(root, TEXT("warning|data.warning|about.warning")));
        if (warning.len > 0)
                fprintf(stderr, "closedloopctl: " TEXT_F "\n", TEXT_ARG(sink_terminal(arena, warning)));
}

/* The answer is as command_line_reply() has it. */
static int answer_print(Text answer, const Request *q, bool wants_json, Arena *arena)
{
        const JsonValue *root;
        int64_t code;
        if (json_read_in(arena, answer, &root) != JSON_FAULT_NONE ||
            !json_integer(json_get(root, TEXT("exit")), &code)) {
                fprintf(stderr, "closedloopctl: could not parse the daemon's reply\n");
                return EX_PROTOCOL;
        }
        Text data = data_text(answer, root), reason = json_text(json_get(root, TEXT("reason"))),
             usage = json_text(json_get(root, TEXT("usage")));
        warning_print(root, arena);
        const bool is_local = !q->command || q->command->interfaces == INTERFACE_LOCAL; /* it may have printed itself */
        if ((data.data || (code == 0 && !is_local)) && (wants_json || !q->command->view)) {
                printf(TEXT_F "\n", TEXT_ARG(data.data ? data : TEXT("{}")));
                return (int)code;
        }
        if (data.data && sheet_print(q, data, root, arena))
                return (int)code;
        Buffer b = buffer_in(arena);
        if (reason.len > 0)
                view_put(&b, is_local ? "closedloopctl: {reason}\n" : "{reason:prose}\n", root);
        if (usage.data)
                buffer_putf(&b, "usage: closedloopctl " TEXT_F "\n", TEXT_ARG(usage));
        zone_choose(json_text(json_get(root, TEXT("zone"))), arena);
        if (!reason.data && q->command->view)
                view_put(&b, q->command->view, root);
        const bool is_report = !reason.data && q->command->reports_failures;
        fprintf(code == 0 || is_report ? stdout : stderr, TEXT_F, TEXT_ARG(sink_terminal(arena, buffer_text(&b))));
        return (int)code;
}

/* `map test -c DIR SOURCE [FILE]` and `test -c DIR`: by a configuration that is not in force, and without the daemon. */
static int test_here(const char *where, Request *q, bool wants_json, Arena *arena)
{
        Text path = config_main_path(where, arena);
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = NULL;
        Buffer b = buffer_in(arena);
        if (config_load_trial(path.data, clock_wall(), report, &config) < 0) {
                report_write(report, &b);
                fprintf(stderr, TEXT_F, TEXT_ARG(buffer_text(&b)));
                return EX_CONFIG;
        }
        if (q->command->id == COMMAND_TEST) {
                const StoryResults stories = stories_play(path.data, arena);
                stories_answer(q, &stories);
        } else {
                if (input_read(q, TRIAL_BYTES_MAX, arena, &q->input) != 0)
                        return (int)q->error;
                map_test(q, config, clock_wall());
        }
        return answer_print(command_line_reply(q, config), q, wants_json, arena);
}

/* One request over the socket. Returns an exit code. */
static int daemon_exchange(const ClientOptions *o, const Words *words, Arena *arena, Text *ret_answer)
{
        const Command *c = words->q->command;
        Text request;
        int r = request_make(words, arena, &request);
        if (r != 0)
                return r;
        const char *path = o->socket ? o->socket : PEER_SOCKET;
        int fd = peer_connect(path);
        if (fd < 0) {
                fprintf(stderr, "closedloopctl: could not reach the daemon at \"%s\": %s%s\n", path, strerror(-fd),
                        advice(-fd));
                if (arguments_find(words->q, PARAMETER_CONFIG))
                        fprintf(stderr, "closedloopctl %s -c /etc/closedloop%s works without the daemon\n", c->name,
                                c->id == COMMAND_TEST ? "" : " ...");
                return fd == -EACCES ? EX_NOPERM : EX_UNAVAILABLE;
        }
        if (c->id == COMMAND_BACKUP && words->count > 1)
                progress_begin_file("Backing up", arena_join(arena, words->list[1], TEXT(".part")).data);
        else if (c->progress)
                progress_begin(c->progress, "records");
        r = peer_ask(path, fd, request, arena, ret_answer);
        progress_end();
        (void)close(fd);
        if (r >= 0)
                return 0;
        fprintf(stderr, "closedloopctl: the daemon did not reply: %s%s\n", strerror(-r), advice(-r));
        return EX_UNAVAILABLE;
}

/* Returns the words with `option`, such as "--skip=500", in place of any option of the same name. */
static Words words_with_option(const Words *given, Text option, Arena *arena)
{
        const Text name = { option.data, strcspn(option.data, "=") };
        Words words = { arena_array(arena, Text, given->count + 1), 0, given->q };
        for (size_t i = 0; i < given->count; i++) {
                if (text_equal(given->list[i], name))
                        i++; /* The next word is its value. */
                else if (!text_starts(given->list[i], (Text){ option.data, name.len + 1 }))
                        words.list[words.count++] = given->list[i];
        }
        words.list[words.count++] = option;
        return words;
}

/* `cases --csv` arrives in pieces, each of which names the option that fetches the next. */
static int cases_export(const ClientOptions *o, const Words *given, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 20);
        Words rest;
        for (const Words *words = given; !ferror(stdout); words = &rest) {
                Text answer;
                const JsonValue *root = NULL;
                arena_reset(scratch);
                const int r = daemon_exchange(o, words, scratch, &answer);
                if (r != 0)
                        return r;
                const JsonValue *piece = json_read_in(scratch, answer, &root) ? NULL : json_get(root, TEXT("data"));
                if (json_type(piece) != JSON_OBJECT)
                        return answer_print(answer, words->q, false, scratch);
                const Text header = words == given ? json_text(json_get(piece, TEXT("header"))) : TEXT_NONE;
                const Text rows = json_text(json_get(piece, TEXT("rows")));
                if (words == given)
                        warning_print(root, scratch);
                printf(TEXT_F TEXT_F, TEXT_ARG(header), TEXT_ARG(rows));
                const Text next = json_text(json_get(piece, TEXT("next")));
                if (!next.data)
                        break;
                rest = words_with_option(given, arena_text(arena, next), arena);
        }
        return 0;
}

static int daemon_ask(const ClientOptions *o, const Words *words, Arena *arena)
{
        Text answer;
        if (words->q->command->id == COMMAND_CASES && ((const CasesArgs *)words->q->arguments)->csv)
                return cases_export(o, words, arena);
        const int r = daemon_exchange(o, words, arena, &answer);
        if (words->q->command->id == COMMAND_MAIL && r == EX_NOPERM)
                fputs("Postfix ignores supplementary groups, so that must be the delivery user's primary group.\n", stderr);
        /* A mail server, which sets RECIPIENT, bounces the reply after any other code. Other callers keep the usual one. */
        if (words->q->command->id == COMMAND_MAIL && r == EX_UNAVAILABLE && getenv("RECIPIENT"))
                return EX_TEMPFAIL;
        return r != 0 ? r : answer_print(answer, words->q, o->wants_json, arena);
}

#define RUN_READ(...)
#define RUN_WRITE(...)
#define RUN_TASK(...)
#define RUN_CLIENT(which, handler)             \
        if (q->command->id == COMMAND_##which) \
                handler(q, q->arguments, o);
#define RUN(id, name, group, interfaces, operation, where, handler, ...) RUN_##where(id, handler)

static void local_run(Request *q, const ClientOptions *o)
{
        COMMAND_ROWS(RUN)
}

static int command_do(const ClientOptions *o, int argc, char **argv, Arena *arena)
{
        Request q;
        const Words words = { arena_array(arena, Text, (size_t)argc), (size_t)argc, &q };
        for (int i = 0; i < argc; i++)
                words.list[i] = text_from(i == 0 && strcmp(argv[0], "check") == 0 ? "doctor" : argv[i]);
        const bool is_known = command_word_is_known(words.list[0]);
        if (wants_help(is_known ? argc : 1, argv)) {
                const size_t skipped = is_known ? 0 : argc > 1 && wants_help(1, argv + 1) ? words.count : 1;
                return help_print(stdout, 0, words.list + skipped, words.count - skipped, arena);
        }
        request_init(&q, NULL, arena, NULL, NULL);
        q.interface = (Interface)COMMAND_LINE_INTERFACES;
        if (command_line_read(&q, words.list, words.count) && arguments_check(&q)) {
                const Text *where = arguments_find(&q, PARAMETER_CONFIG);
                const bool *is_csv = arguments_find(&q, PARAMETER_CSV);
                q.wants_data = o->wants_json || (is_csv && *is_csv);
                if (q.command->interfaces & INTERFACE_CLI)
                        return where && where->data ? test_here(where->data, &q, o->wants_json, arena)
                                                    : daemon_ask(o, &words, arena);
                local_run(&q, o);
        }
        return answer_print(command_line_reply(&q, NULL), &q, o->wants_json, arena);
}

int main(int argc, char **argv)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(64 * 1024);
        ClientOptions o = options_take(&argc, argv);
        if (argc == 0)
                return help_print(stderr, EX_USAGE, NULL, 0, arena);
        if (strcmp(argv[0], "--version") == 0) {
                printf("closedloopctl %s\n", CLOSEDLOOP_VERSION);
                return 0;
        }
        int r = command_do(&o, argc, argv, arena);
        return fflush(stdout) == 0 && !ferror(stdout) ? r : EX_IOERR;
}
