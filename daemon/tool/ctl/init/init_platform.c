#include "init_platform.h"

#include "init_secret.h"

static Text placeholder_replace_all(Arena *arena, Text text, Text placeholder, Text value)
{
        Buffer b = buffer_in(arena);
        for (const char *at; (at = memmem(text.data, text.len, placeholder.data, placeholder.len));) {
                buffer_put(&b, (Text){ text.data, (size_t)(at - text.data) });
                buffer_put(&b, value);
                text = text_from_offset(text, (size_t)(at - text.data) + placeholder.len);
        }
        buffer_put(&b, text);
        return buffer_text(&b);
}

/* ---- Question IDs ---- */

static bool is_given_and_not_none(Text text)
{
        return text.len > 0 && !text_is(text, "none");
}

static const InitQuestion SCORE_ID = { "score", "Question ID of the score", is_given_and_not_none,
                                       "a question ID or a path" };
static const InitQuestion COMMENT_ID = { "comment", "Question ID of the comment, or none" };

/* Returns the path for a question ID, by filling in `pattern`. An ID has eight hexadecimal digits; a pre-filled link
 * shows it in decimal, as entry.NUMBER. Any other text is already a path and is returned unchanged. */
static Text question_path(Arena *arena, Text pattern, Text id)
{
        const size_t prefix = text_starts(id, TEXT("entry.")) ? strlen("entry.") : 0;
        int64_t number;
        if ((prefix > 0 || id.len > 8) && text_integer(text_from_offset(id, prefix), &number))
                id = arena_textf(arena, "%08llx", (long long)number);
        return strspn(id.data, "0123456789abcdef") == id.len
                       ? placeholder_replace_all(arena, pattern, TEXT("QUESTION_ID"), id)
                       : id;
}

bool init_question_ids_ask_and_make_paths(InitPrompt *p, const SourcePreset *preset, InitArgs *args)
{
        Arena *arena = p->q->arena;
        const Text pattern = preset_score_leaf(preset, &(ResponseSample){ arena })->path;
        if (!memmem(pattern.data, pattern.len, "QUESTION_ID", strlen("QUESTION_ID")))
                return true;
        Text score = args->score, comment = args->comment.data ? args->comment : TEXT("none");
        if (!args->sample.data) {
                if (!prompt_ask(p, &SCORE_ID, args->score, &score))
                        return false;
                if (!score.data)
                        return request_fail(p->q, ERROR_USAGE, "--preset %s requires --score QUESTION_ID or --sample",
                                            preset->name);
                if (!prompt_ask(p, &COMMENT_ID, args->comment, &comment))
                        return false;
                args->score = score;
                args->comment = comment;
        }
        Text *const paths[] = { &args->score, &args->comment, &args->customer, &args->name,
                                &args->email, &args->phone,   &args->territory };
        for (size_t i = 0; i < COUNT_OF(paths); i++)
                if (is_given_and_not_none(*paths[i]))
                        *paths[i] = question_path(arena, pattern, *paths[i]);
        return true;
}

/* ---- Polling ---- */

/* A preset's line "# --OPTION PLACEHOLDER PROMPT". */
typedef struct PresetInput {
        const char *option;
        const char *prompt; /* NULL: the preset has no such line */
        Text placeholder;
} PresetInput;

static PresetInput preset_input_find(Arena *arena, const SourcePreset *preset, const char *option)
{
        const Text start = arena_textf(arena, "# --%s ", option);
        PresetInput input = { option };
        for (Text rest = text_from(preset->polling), line; text_split(&rest, '\n', &line);) {
                if (!text_starts(line, start))
                        continue;
                line = text_from_offset(line, start.len);
                (void)text_split(&line, ' ', &input.placeholder);
                input.prompt = arena_text(arena, line).data;
        }
        return input;
}

static bool is_id(Text text)
{
        return text.len > 0 && text_is_word(text, "._-");
}

static bool is_host_or_word_none(Text text)
{
        return text_is(text, "none") || (is_id(text) && memchr(text.data, '.', text.len));
}

static bool preset_input_ask(InitPrompt *p, PresetInput input, Text given, Text *answer)
{
        const bool takes_host = text_ends(input.placeholder, TEXT("_HOST")) || strcmp(input.option, "api-host") == 0;
        const InitQuestion question = { input.option, input.prompt, takes_host ? is_host_or_word_none : is_id,
                                        takes_host ? "a full host name, without https:// or a path"
                                                   : "an ID made of letters, digits, dots, underscores and hyphens" };
        return prompt_ask(p, &question, given, answer);
}

static bool preset_input_fail_missing(InitPrompt *p, PresetInput input)
{
        return request_fail(p->q, ERROR_USAGE, "--poll requires --%s: %s", input.option, input.prompt);
}

static bool placeholder_ask_and_fill(InitPrompt *p, PresetInput input, Text given, Text *text)
{
        if (!input.prompt)
                return !given.data || request_fail(p->q, ERROR_USAGE, "this preset does not use --%s", input.option);
        Text value = input.placeholder.data[0] >= 'a' ? arena_text(p->q->arena, input.placeholder) : TEXT_NONE;
        if (!preset_input_ask(p, input, given, &value))
                return false;
        if (!is_given_and_not_none(value))
                return preset_input_fail_missing(p, input);
        *text = placeholder_replace_all(p->q->arena, *text, input.placeholder, value);
        return true;
}

static bool secret_ask(InitPrompt *p, PresetInput input, Text *ret)
{
        Arena *arena = p->q->arena;
        Text path = p->args->token_file;
        if (!path.data && p->is_interactive && text_is(input.placeholder, "FILE") &&
            !prompt_line(p, arena_textf(arena, "%s (file name)", input.prompt).data, TEXT_NONE, &path))
                return false;
        if (!init_secret_read(p->q, path, ret))
                return false;
        if (!path.data && p->is_interactive && !prompt_secret(p, input.prompt, ret))
                return false;
        return text_trim(*ret).len > 0 || preset_input_fail_missing(p, input);
}

#define FIELD_SETTINGS "# In the fields: "

/* Replaces source->preset with a copy in which one field has further settings, such as a link to the platform. That
 * field is the one that already contains the first of `settings`. */
static void preset_field_add_settings(Arena *arena, Text settings, SourcePlan *source)
{
        SourcePreset *preset = arena_new_of(arena, SourcePreset);
        Text rest = settings, first;
        must(text_split(&rest, ';', &first));
        first.len++;
        *preset = *source->preset;
        preset->text = placeholder_replace_all(arena, text_from(preset->text), first, settings).data;
        source->preset = preset;
}

/* Splits the text of a polling preset into a->oauth and source->polling. The text has the "# --" input lines, then
 * an optional OAuth client, and then the group "source". */
static void polling_preset_split(Arena *arena, Text text, SourcePlan *source, InitAnswers *a)
{
        Buffer oauth = buffer_in(arena), settings = buffer_in(arena), *part = &oauth;
        for (Text line; text_split(&text, '\n', &line) && !text_is(line, "};");)
                if (text_is(line, "source = {"))
                        part = &settings;
                else if (text_starts(line, TEXT(FIELD_SETTINGS)))
                        preset_field_add_settings(arena, text_from_offset(line, strlen(FIELD_SETTINGS)), source);
                else if (!text_starts(line, TEXT("# --")))
                        buffer_putf(part, TEXT_F "\n", TEXT_ARG(line));
        a->oauth = buffer_text(&oauth);
        source->polling = buffer_text(&settings);
}

bool init_polling_ask(InitPrompt *p, SourcePlan *source, InitAnswers *a)
{
        Arena *arena = p->q->arena;
        const InitArgs *args = p->args;
        const SourcePreset *preset = source->preset;
        Text target = args->poll.data ? args->poll : TEXT("none");
        if (!text_is(target, "none") && !preset->polling)
                return request_fail(p->q, ERROR_USAGE, "--poll requires a --preset that supports polling: %s",
                                    preset_names(arena, PRESETS_POLLING).data);
        if (preset->polling && p->is_interactive && !args->poll.data && !args->webhook.data) {
                PresetInput input = preset_input_find(arena, preset, "poll");
                input.prompt = arena_textf(arena, "To poll the platform: %s", input.prompt).data;
                if (!preset_input_ask(p, input, TEXT_NONE, &target))
                        return false;
        }
        if (text_is(target, "none"))
                return !(args->api_host.data || args->client_id.data || args->token_file.data) ||
                       request_fail(p->q, ERROR_USAGE, "--api-host, --client-id and --token-file require --poll");
        Text text = placeholder_replace_all(arena, text_from(preset->polling),
                                            arena_textf(arena, "{ credential = \"%s\" }", preset->name),
                                            text_from(init_secret_reference(arena, a, a->source_name.data)));
        if (!placeholder_ask_and_fill(p, preset_input_find(arena, preset, "poll"), target, &text) ||
            !placeholder_ask_and_fill(p, preset_input_find(arena, preset, "api-host"), args->api_host, &text) ||
            !placeholder_ask_and_fill(p, preset_input_find(arena, preset, "client-id"), args->client_id, &text) ||
            !secret_ask(p, preset_input_find(arena, preset, "token-file"), &a->poll_secret))
                return false;
        polling_preset_split(arena, text, source, a);
        return true;
}
