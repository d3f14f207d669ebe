/* map_test.c - messages, and what a configuration makes of them. */
#include <sys/stat.h>
#include <sysexits.h>

#include "desk/map_test.h"

/* Where the first value of the text ends; 0: it does not, or a line ends in the middle of a string. */
static size_t value_end(Text text)
{
        static const bool MATTERS[256] = {
                ['\n'] = 1, ['\\'] = 1, ['"'] = 1, ['{'] = 1, ['}'] = 1, ['['] = 1, [']'] = 1
        };
        size_t depth = 0;
        bool is_string = false;
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                if (!MATTERS[(uint8_t)c])
                        continue;
                if (is_string && c == '\n')
                        return 0;
                if (is_string && c == '\\')
                        i++;
                else if (c == '"')
                        is_string = !is_string;
                else if (!is_string && (c == '{' || c == '['))
                        depth++;
                else if (!is_string && (c == '}' || c == ']') && --depth == 0)
                        return i + 1;
        }
        return 0;
}

/* A message that is broken goes on to where a line begins with the next. */
bool messages_next(Text *rest, Text *ret)
{
        while (rest->len > 0 && strchr(" \t\r\n,]", rest->data[0]))
                *rest = text_from_offset(*rest, 1);
        if (rest->len == 0)
                return false;
        bool is_value = rest->data[0] == '{' || rest->data[0] == '[';
        size_t bytes = is_value ? value_end(*rest) : 0;
        if (bytes == 0) {
                const char *next = memmem(rest->data, rest->len, is_value ? "\n{" : "\n", is_value ? 2 : 1);
                bytes = next ? (size_t)(next - rest->data) : rest->len;
        }
        *ret = text_trim((Text){ rest->data, bytes });
        *rest = text_from_offset(*rest, bytes);
        return true;
}

Text messages_begin(Text input)
{
        input = text_without_bom(input);
        Text inner = text_trim(input);
        return text_starts(inner, TEXT("[")) ? text_from_offset(input, (size_t)(inner.data - input.data) + 1) : input;
}

typedef struct VerdictCount {
        const char *verdict;
        int64_t count;
} VerdictCount;

static void verdict_count(VerdictCount counts[VERDICT_MAX], const char *verdict)
{
        size_t i = 0;
        while (counts[i].count > 0 && counts[i].verdict != verdict)
                must(++i < VERDICT_MAX); /* as many as there are kinds of them */
        counts[i].verdict = verdict;
        counts[i].count++;
}

static void counts_write(const VerdictCount counts[VERDICT_MAX], int64_t unreadable, JsonWriter *w)
{
        json_open(w, '{');
        json_field_integer(w, "unreadable", unreadable);
        json_field_open(w, "verdicts", '[');
        for (size_t i = 0; i < VERDICT_MAX && counts[i].count > 0; i++) {
                json_object(w, J_WORD("verdict", counts[i].verdict), J_INTEGER("count", counts[i].count));
        }
        json_close(w, ']');
        json_close(w, '}');
}

const Source *ask_source(Ask *q, const Config *config, Text name)
{
        const Source *source = config_source(config, name);
        Buffer list = buffer_in(q->arena);
        for (size_t i = 0; i < config->source_count; i++)
                buffer_putf(&list, "%s\"" TEXT_F "\"", i > 0 ? ", " : "", TEXT_ARG(config->sources[i].name));
        if (!source)
                ask_fail(q, EX_NOINPUT, "there is no source \"" TEXT_F "\"; there is " TEXT_F, TEXT_ARG(name),
                         TEXT_ARG(buffer_text(&list)));
        return source;
}

void map_test(Ask *q, const Config *config, WallTime now)
{
        Text rest = messages_begin(q->input.data ? q->input : TEXT("")), message = q->input, second;
        VerdictCount counts[VERDICT_MAX] = { 0 };
        int64_t count = 0, unreadable = 0;
        const Source *source = ask_source(q, config, q->operands[0]);
        if (!source)
                return;
        CLEANUP(judge_freep) Judge *judge = judge_new();
        Place place = { .topic = source->topic, .record_time = now };
        bool is_list = messages_next(&rest, &message);
        Text after = rest;
        is_list = is_list && messages_next(&after, &second);
        if (is_list)
                json_open(&q->json, '[');
        do {
                const char *verdict = judge_explain(judge, config, source, &place, message, now, &q->json);
                if (verdict)
                        verdict_count(counts, verdict);
                else
                        unreadable++;
                count++;
        } while (is_list && messages_next(&rest, &message));
        if (is_list)
                json_close(&q->json, ']');
        JsonWriter about = json_writer(&q->about);
        counts_write(counts, unreadable, &about);
        q->exit = unreadable == count ? EX_DATAERR : 0;
}

Text config_main_path(const char *where, Arena *arena)
{
        struct stat info;
        bool is_folder = stat(where, &info) == 0 && S_ISDIR(info.st_mode);
        return arena_textf(arena, "%s%s", where, is_folder ? "/closedloopd.conf" : "");
}
