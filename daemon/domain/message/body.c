#include "message/body.h"

#include <errno.h>

#include "text/outside.h"
#include "text/sink.h"

#define BODY_NAME(constant, name, meaning) name,
static const char *const NAMES[] = { BODY_ROWS(BODY_NAME) WORDING_ROWS(BODY_NAME) };
_Static_assert(COUNT_OF(NAMES) == BODY_FIELDS, "fields stand behind these");

static const char *const markup_texts[MARKUP_MAX] = {
        [MARKUP_NONE] = "none",
        [MARKUP_HTML] = "html",
        [MARKUP_MARKDOWN] = "markdown",
};
DEFINE_PARSE(Markup, markup)

bool body_kind_of(Text content_type, BodyKind *ret)
{
        static const struct {
                const char *end;
                BodyKind kind;
        } ENDS[] = { { "/json", BODY_JSON }, { "/x-www-form-urlencoded", BODY_FORM },
                     { "+json", BODY_JSON }, { "text/plain", BODY_PLAIN },
                     { "/xml", BODY_XML },   { "+xml", BODY_XML } };
        Text type = TEXT_NONE;
        (void)text_split(&content_type, ';', &type);
        type = text_trim(type);
        for (size_t i = 0; i < COUNT_OF(ENDS); i++) {
                size_t len = strlen(ENDS[i].end);
                if (type.len < len || !text_is_in_any_case(text_from_offset(type, type.len - len), ENDS[i].end))
                        continue;
                *ret = ENDS[i].kind;
                return true;
        }
        return false;
}

/* ---- what is inserted ------------------------------------------------------------------------------------------- */

static Text html_lines(Arena *arena, Text text)
{
        Buffer b = buffer_in(arena);
        for (Text rest = text, line; text_split(&rest, '\n', &line);) {
                buffer_put(&b, sink_html(arena, line));
                if (rest.data)
                        buffer_put_literal(&b, "<br>");
        }
        return buffer_text(&b);
}

static Text value_escape(const Body *body, size_t name, Text value, Arena *arena)
{
        typedef Text (*Sink)(Arena * arena, Text text);
        static const Sink MARKUPS[] = { [MARKUP_HTML] = html_lines, [MARKUP_MARKDOWN] = sink_mattermost };
        static const Sink KINDS[] = {
                [BODY_JSON] = json_inside, [BODY_FORM] = sink_url, [BODY_XML] = sink_html, [BODY_PLAIN] = arena_text
        };
        if (text_is_empty(value))
                return TEXT_NONE;
        if (name >= BODY_TITLE && MARKUPS[body->markup])
                value = MARKUPS[body->markup](arena, value);
        return KINDS[body->kind](arena, value);
}

/* Lines become pairs, and what an operator wrote is encoded but for the signs of a form: in values there are none. */
static Text form_join(Text lines, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text line; text_split(&lines, '\n', &line);) {
                line = text_trim(line);
                if (b.len > 0 && line.len > 0)
                        buffer_put_char(&b, '&');
                while (line.len > 0) {
                        Text sign = text_next(&line).bytes;
                        buffer_put(&b, text_is_word(sign, "%&=") ? sign : sink_url(arena, sign));
                }
        }
        return buffer_text(&b);
}

static Text template_render(const Body *body, const Text *values, Arena *arena)
{
        Text escaped[BODY_NAMES_MAX];
        for (size_t i = 0; i < BODY_NAMES_MAX; i++)
                escaped[i] = mustache_use(body->template, i) == MUSTACHE_UNUSED
                                     ? TEXT_NONE
                                     : value_escape(body, i, values[i], arena);
        return mustache_render(body->template, escaped, arena, SIZE_MAX);
}

Text body_render(const Body *body, const Text values[static BODY_NAMES_MAX], Arena *arena)
{
        Text text = template_render(body, values, arena);
        return body->kind == BODY_FORM ? form_join(text, arena) : text;
}

/* ---- at load ---------------------------------------------------------------------------------------------------- */

#define NO_NAME SIZE_MAX

typedef struct BodyTrial {
        const Body *body;
        const char *names[BODY_NAMES_MAX];
        Arena *arena;
        TextFault *reterr;
} BodyTrial;

static bool is_severity(size_t name)
{
        return name >= BODY_LOW && name <= BODY_CRITICAL;
}

static bool is_always_there(size_t name)
{
        return name < BODY_LOW || name == BODY_TITLE;
}

static Text sample(const Body *body, size_t name)
{
        FieldType type = FIELD_TYPE_TEXT;
        if (name >= BODY_FIELDS && name - BODY_FIELDS < body->fields->count)
                type = body->fields->fields[name - BODY_FIELDS].type;
        if (type == FIELD_TYPE_NUMBER || name == BODY_WORDING + WORDING_NUMBER || name == BODY_WORDING + WORDING_COUNT)
                return TEXT("7");
        return type == FIELD_TYPE_FLAG ? TEXT("true") : TEXT("x");
}

/* With this name alone, or all but it; of severities there is always one. */
static bool json_is_good(const BodyTrial *t, size_t name, bool is_alone)
{
        Text values[BODY_NAMES_MAX];
        ArenaMark mark = arena_mark(t->arena);
        size_t severity = is_severity(name) ? name : BODY_LOW, offset;
        for (size_t i = 0; i < BODY_NAMES_MAX; i++) {
                bool is_there = is_severity(i) ? i == severity : is_always_there(i) || (i == name) == is_alone;
                values[i] = is_there ? sample(t->body, i) : TEXT_NONE;
        }
        bool is_good = json_is_whole(t->arena, mustache_render(t->body->template, values, t->arena, SIZE_MAX), &offset);
        arena_rewind(t->arena, mark);
        if (is_good)
                return true;
        t->reterr->offset = mustache_origin(t->body->template, values, offset);
        t->reterr->message =
                text_from(is_alone ? "this is not JSON where no value is known"
                                   : "this is not JSON. A text needs quotes; a form or XML needs its content_type");
        if (name != NO_NAME && !is_severity(name))
                t->reterr->message = arena_textf(t->arena, "this is not JSON where there is %s \"%s\"",
                                                 is_alone ? "only" : "no", t->names[name]);
        return false;
}

static bool json_holds(const BodyTrial *t)
{
        bool holds = json_is_good(t, NO_NAME, false);
        for (size_t i = 0; i < BODY_NAMES_MAX && holds; i++)
                holds = is_always_there(i) || mustache_use(t->body->template, i) == MUSTACHE_UNUSED ||
                        (json_is_good(t, i, false) && json_is_good(t, i, true));
        return holds && json_is_good(t, NO_NAME, true);
}

int body_compile(Arena *arena, Text source, Body *body, TextFault *reterr)
{
        BodyTrial t = { .body = body, .arena = arena, .reterr = reterr };
        Mustache *template;
        while (text_ends(source, TEXT("\n")) || text_ends(source, TEXT("\r"))) /* which every editor puts there */
                source.len--;
        memcpy(t.names, NAMES, sizeof(NAMES));
        for (size_t i = 0; i < body->fields->count; i++)
                t.names[BODY_FIELDS + i] =
                        arena_textf(arena, "field_" TEXT_F, TEXT_ARG(body->fields->fields[i].name)).data;
        int r = mustache_compile(arena, source, t.names, BODY_FIELDS + body->fields->count, &template, reterr);
        if (r < 0)
                return r;
        body->template = template;
        return body->kind != BODY_JSON || json_holds(&t) ? 0 : -EINVAL;
}

/* ---- URLs ------------------------------------------------------------------------------------------------------- */

int body_url_compile(Arena *arena, Text url, const Mustache **ret, TextFault *reterr)
{
        Mustache *template;
        int r = mustache_compile(arena, url, NAMES, BODY_TITLE, &template, reterr);
        if (r >= 0)
                *ret = template;
        return r;
}

Text body_url_render(const Mustache *template, const Text values[static BODY_TITLE], Arena *arena)
{
        Text escaped[BODY_TITLE];
        for (size_t i = 0; i < BODY_TITLE; i++)
                escaped[i] = sink_url(arena, values[i]);
        return mustache_render(template, escaped, arena, SIZE_MAX);
}

/* "+49 (0)30 5550" has a zero for those who call from the country itself. */
Text phone_dialled(Arena *arena, Text phone)
{
        Text rest = outside_phone(arena, phone);
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < rest.len && !char_is_letter(rest.data[i]); i++) {
                bool is_own_zero = b.len > 0 && b.data[0] == '+' && text_starts(text_from_offset(rest, i), TEXT("(0)"));
                if (is_own_zero)
                        i += 2;
                else if (char_is_digit(rest.data[i]) || (rest.data[i] == '+' && b.len == 0))
                        buffer_put_char(&b, rest.data[i]);
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}
