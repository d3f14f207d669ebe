#include "message/body.h"

#include <errno.h>

#include "text/grapheme.h"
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

/* Receivers count characters or UTF-16 units; the latter are never fewer. */
static size_t utf16_units(void *userdata UNUSED, Text text)
{
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++)
                count += (size_t)(((uint8_t)text.data[i] & 0xc0) != 0x80) + ((uint8_t)text.data[i] >= 0xf0);
        return count;
}

static Text value_escape(const Body *body, size_t name, Text value, Arena *arena)
{
        typedef Text (*Sink)(Arena * arena, Text text);
        static const Sink MARKUPS[] = { [MARKUP_HTML] = sink_html_lines, [MARKUP_MARKDOWN] = sink_mattermost };
        static const Sink KINDS[] = {
                [BODY_JSON] = json_inside, [BODY_FORM] = sink_url, [BODY_XML] = sink_html, [BODY_PLAIN] = arena_text
        };
        if (text_is_empty(value))
                return TEXT_NONE;
        const size_t max_length = body->max_lengths ? (size_t)body->max_lengths[name] : 0;
        const bool is_too_long = max_length > 0 && utf16_units(NULL, value) > max_length;
        if (is_too_long && name == BODY_CUSTOMER_EMAIL) /* a part of it would be another address */
                return TEXT_NONE;
        if (is_too_long)
                value = grapheme_fit(arena, value, max_length, utf16_units, NULL);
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

static bool is_state(size_t name)
{
        return name >= BODY_OPEN && name <= BODY_CLOSED;
}

static bool is_always_there(const Body *body, size_t name)
{
        const bool is_in_every_case = name == BODY_STATE || name == BODY_SEVERITY_CODE || name == BODY_OPENED_AT ||
                                      name == BODY_CHANGED_AT || name == BODY_WORDING + WORDING_NUMBER;
        return name < BODY_LOW || name == BODY_TITLE || (body->is_of_case && is_in_every_case);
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

/* A number or a flag stands outside quotation marks, so it leaves a gap if it is empty. */
static Text missing_value_message(const BodyTrial *t, size_t name)
{
        const char *variable = t->names[name];
        const Text example = sample(t->body, name);
        if (text_is(example, "x") || mustache_use(t->body->template, name) != MUSTACHE_INSERTED)
                return arena_textf(t->arena, "the body is not valid JSON when there is no \"%s\"", variable);
        return arena_textf(t->arena, "\"%s\" can be empty, and the body is then not valid JSON; write {{%s}}{{^%s}}%s{{/%s}}",
                           variable, variable, variable, text_is(example, "true") ? "false" : "null", variable);
}

/* With this name alone, or all but it; of severities there is always one, and of states at most one. */
static bool json_is_good(const BodyTrial *t, size_t name, bool is_alone)
{
        Text values[BODY_NAMES_MAX];
        ArenaMark mark = arena_mark(t->arena);
        size_t severity = is_severity(name) ? name : BODY_LOW, offset;
        const size_t state = is_state(name) ? name : !is_alone || t->body->is_of_case ? BODY_OPEN : NO_NAME;
        for (size_t i = 0; i < BODY_NAMES_MAX; i++) {
                bool is_there = is_severity(i) ? i == severity
                                : is_state(i)  ? i == state
                                               : is_always_there(t->body, i) || (i == name) == is_alone;
                values[i] = is_there ? sample(t->body, i) : TEXT_NONE;
        }
        bool is_good = json_is_whole(t->arena, mustache_render(t->body->template, values, t->arena, SIZE_MAX), &offset);
        arena_rewind(t->arena, mark);
        if (is_good)
                return true;
        t->reterr->offset = mustache_origin(t->body->template, values, offset);
        t->reterr->message =
                text_from(is_alone ? "the body is not valid JSON when its variables are empty"
                                   : "the body is not valid JSON. Put text in quotes, or set content_type for a "
                                     "form or XML");
        if (is_state(name))
                t->reterr->message = arena_textf(t->arena, "the body is not valid JSON when the case is %s", t->names[name]);
        else if (name != NO_NAME && !is_severity(name))
                t->reterr->message = is_alone ? arena_textf(t->arena, "the body is not valid JSON when there is only \"%s\"",
                                                            t->names[name])
                                              : missing_value_message(t, name);
        return false;
}

/* A template that asks for one state has to cope with the others. */
static bool is_used(const Body *body, size_t name)
{
        const size_t first = is_state(name) ? BODY_OPEN : name, last = is_state(name) ? BODY_CLOSED : name;
        for (size_t i = first; i <= last; i++)
                if (mustache_use(body->template, i) != MUSTACHE_UNUSED)
                        return true;
        return false;
}

static bool json_is_good_for_each_name(const BodyTrial *t, bool is_alone)
{
        for (size_t i = 0; i < BODY_NAMES_MAX; i++)
                if (!is_always_there(t->body, i) && is_used(t->body, i) && !json_is_good(t, i, is_alone))
                        return false;
        return true;
}

/* One missing value is tried first, because that error can name the variable at fault. */
static bool json_holds(const BodyTrial *t)
{
        return json_is_good(t, NO_NAME, false) && json_is_good_for_each_name(t, false) &&
               json_is_good_for_each_name(t, true) && json_is_good(t, NO_NAME, true);
}

/* Returns their count. */
static size_t names_make(const FieldTable *fields, Arena *arena, const char *ret[static BODY_NAMES_MAX])
{
        memcpy(ret, NAMES, sizeof(NAMES));
        for (size_t i = 0; i < fields->count; i++)
                ret[BODY_FIELDS + i] = arena_textf(arena, "field_" TEXT_F, TEXT_ARG(fields->fields[i].name)).data;
        return BODY_FIELDS + fields->count;
}

size_t body_name_find(const FieldTable *fields, Text name, Arena *scratch)
{
        const char *names[BODY_NAMES_MAX];
        const size_t count = names_make(fields, scratch, names), at = text_index(name, names, count);
        return at < count ? at : BODY_NAMES_MAX;
}

int body_compile(Arena *arena, Text source, Body *body, TextFault *reterr)
{
        BodyTrial t = { .body = body, .arena = arena, .reterr = reterr };
        Mustache *template;
        while (text_ends(source, TEXT("\n")) || text_ends(source, TEXT("\r"))) /* which every editor puts there */
                source.len--;
        int r = mustache_compile(arena, source, t.names, names_make(body->fields, arena, t.names), &template, reterr);
        if (r < 0)
                return r;
        body->template = template;
        return body->kind != BODY_JSON || json_holds(&t) ? 0 : -EINVAL;
}

/* ---- URLs ------------------------------------------------------------------------------------------------------- */

int body_url_compile(Arena *arena, Text url, const FieldTable *fields, const Mustache **ret, TextFault *reterr)
{
        Mustache *template;
        const char *names[BODY_NAMES_MAX];
        const size_t count = names_make(fields, arena, names);
        for (size_t i = BODY_TITLE; i < BODY_FIELDS; i++)
                names[i] = NAMES[BODY_ID]; /* hidden: the first of equal names counts */
        int r = mustache_compile(arena, url, names, count, &template, reterr);
        if (r >= 0)
                *ret = template;
        return r;
}

Text body_url_render(const Mustache *template, const Text values[static BODY_NAMES_MAX], Arena *arena)
{
        Text escaped[BODY_NAMES_MAX];
        for (size_t i = 0; i < BODY_NAMES_MAX; i++)
                escaped[i] = mustache_use(template, i) == MUSTACHE_UNUSED ? TEXT_NONE : sink_url(arena, values[i]);
        return mustache_render(template, escaped, arena, SIZE_MAX);
}

bool body_url_is_complete(const Mustache *template, const Text values[static BODY_NAMES_MAX])
{
        for (size_t i = BODY_STATE; i < BODY_NAMES_MAX; i++) {
                const Text value = text_trim(values[i]);
                if (i != BODY_TOKEN && (value.len == 0 || text_is(value, ".") || text_is(value, "..")) &&
                    mustache_use(template, i) == MUSTACHE_INSERTED)
                        return false;
        }
        return true;
}
