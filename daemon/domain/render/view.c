#include "render/view.h"

#include <math.h>
#include <stdlib.h>
#include <time.h>

#include "render/plot_html.h"
#include "render/template.h"
#include "roster/person_label.h"
#include "rules/message_kind.h"
#include "templates.h"
#include "text/bidi.h"
#include "text/localize.h"
#include "text/outside.h"
#include "text/sink.h"

enum {
        SCOPES_MAX = TEMPLATE_DEPTH_MAX + 1 /* The root, and one for each section, so no data can exceed it. */
};

/* Where a name is looked for: the innermost first. */
typedef struct Scope {
        const JsonValue *value;
        Text key;
        size_t index, left; /* elements up to this one, and behind it */
} Scope;

typedef struct Rendering {
        TemplateOutput out; /* first, for tag_put() */
        bool is_html;
        const Language *language;
        Scope scopes[SCOPES_MAX];
        size_t depth;
        const Roster *people; /* only IDs and names */
        size_t *label_width;  /* of the longest label in a column of people */
} Rendering;

/* ---- values ----------------------------------------------------------------------------------------------------- */

static const JsonValue *path_find(const Rendering *v, Text path)
{
        Text key;
        const JsonValue *found = NULL;
        if (text_is(path, "."))
                return v->scopes[v->depth - 1].value;
        (void)text_split(&path, '.', &key);
        for (size_t i = v->depth; !found && i > 0; i--)
                found = json_get(v->scopes[i - 1].value, key);
        while (found && text_split(&path, '.', &key))
                found = json_get(found, key);
        return found;
}

static bool is_something(const JsonValue *value)
{
        double number = 1;
        JsonType type = json_type(value);
        if (type == JSON_TEXT)
                return json_text(value).len > 0;
        if (type == JSON_ARRAY || type == JSON_OBJECT)
                return json_count(value) > 0;
        return type != JSON_ABSENT && type != JSON_NULL && (type != JSON_BOOL || json_is_true(value)) &&
               (!json_number(value, &number) || number > 0 || number < 0);
}

static const JsonValue *value_find(const Rendering *v, Text paths)
{
        const JsonValue *found = NULL;
        Text path;
        while (!is_something(found) && text_split(&paths, '|', &path))
                found = path_find(v, path);
        return found;
}

const JsonValue *view_value(const JsonValue *root, Text paths)
{
        return value_find(&(Rendering){ .scopes[0].value = root, .depth = 1 }, paths);
}

static Text value_text(Arena *arena, const JsonValue *value)
{
        double number;
        Buffer list = buffer_in(arena);
        int64_t integer;
        if (json_integer(value, &integer))
                return arena_textf(arena, "%lld", (long long)integer);
        if (json_number(value, &number))
                return arena_textf(arena, "%.15g", number);
        if (json_type(value) == JSON_BOOL)
                return json_is_true(value) ? TEXT("yes") : TEXT("no");
        if (json_type(value) != JSON_ARRAY)
                return json_text(value);
        for (JsonWalk walk = json_walk(value); json_next(&walk);)
                buffer_putf(&list, TEXT_F "%s", TEXT_ARG(value_text(arena, walk.value)), walk.left > 0 ? ", " : "");
        return buffer_text(&list);
}

/* "2026-11-20 08:43+01:00". Stored events have their times in microseconds. */
static Text time_text(Arena *arena, const JsonValue *value)
{
        WallTime t;
        bool has_zone;
        struct tm civil;
        char text[32];
        if (json_integer(value, &t.us) ? !wall_is_set(t) : !wall_parse(json_text(value), &t, &has_zone))
                return TEXT("-");
        time_t seconds = t.us / 1000000;
        must(strftime(text, sizeof(text), "%Y-%m-%d %H:%M%z", localtime_r(&seconds, &civil)) > 2);
        size_t minutes = strlen(text) - 2;
        return arena_textf(arena, "%.*s:%s", (int)minutes, text, text + minutes);
}

static int64_t number_of(Text digits)
{
        int64_t number;
        must(text_integer(digits, &number));
        return number;
}

static void padded_put(Buffer *b, Text text, size_t width, bool is_right)
{
        const int padding = (int)(width - MIN_OF(width, text_characters(text)));
        buffer_putf(b, "%*s", is_right ? padding : 0, "");
        buffer_put(b, text);
        buffer_putf(b, "%*s", is_right ? 0 : padding, "");
}

static Text localized(const Rendering *v, const JsonValue *value, Text form)
{
        Arena *arena = v->out.b->arena;
        double number;
        if (text_is(form, "date"))
                return localize_date(json_text(value), true, v->language, arena);
        if (text_is(form, "capital") && json_text(value).len > 0)
                return arena_capital(arena, json_text(value));
        if (text_is(form, "number") && json_number(value, &number))
                return localize_whole(number, &(Notation){ v->language }, arena);
        if (text_is(form, "percent") && json_number(value, &number))
                return localize_percent(number, &(Notation){ v->language }, arena);
        if ((!text_is(form, "money") && !text_is(form, "estimate")) || !json_number(value, &number))
                return value_text(arena, value);
        const Notation notation = { v->language, json_text(path_find(v, TEXT("currency"))) };
        const bool is_rounded = text_is(form, "estimate") || fabs(number) >= 1e6;
        return localize_money(number, is_rounded ? MONEY_ROUNDED : MONEY_CENTS, &notation, arena);
}

/* The width of a column of people: that which the view gives, or what the longest label needs. */
static size_t person_width(const Rendering *v, Text form)
{
        const size_t least = (size_t)number_of(text_from_offset(form, strlen("person=")));
        return MAX_OF(least, *v->label_width);
}

static void person_put(const Rendering *v, Text id, Text form)
{
        const Text label = person_label(v->people, id, v->out.b->arena);
        const bool is_column = !text_is(form, "person");
        if (is_column && label.len > id.len)
                *v->label_width = MAX_OF(*v->label_width, text_characters(label));
        padded_put(v->out.b, label, is_column ? person_width(v, form) : 0, false);
}

static Text message_description(Text name)
{
        Message message;
        return message_parse(name, &message) ? text_from(message_kind(message)->description) : name;
}

/* <bdo> also keeps groups of Arabic-Indic digits in order, which <bdi> does not. */
static void written_html_put(Buffer *b, Text text)
{
        const bool reorders_numbers = bidi_has_right_to_left(text);
        for (Text before, number; reorders_numbers && bidi_split_at_number(&text, &before, &number);) {
                buffer_put(b, sink_html(b->arena, before));
                buffer_putf(b, "<bdo dir=\"ltr\">" TEXT_F "</bdo>", TEXT_ARG(sink_html(b->arena, number)));
        }
        buffer_put(b, sink_html(b->arena, text));
}

/* Behind "+" stands a noun, behind "name=" and ">" a number, else the form is one. */
static void value_put(const Rendering *v, const JsonValue *value, Text form)
{
        Buffer *b = v->out.b;
        Text text = localized(v, value, form);
        int64_t number = (int64_t)json_count(value);
        (void)json_integer(value, &number);
        if (text_is(form, "phrase"))
                text = text_from(phrase(v->language, arena_text(b->arena, text).data));
        if (text_is(form, "url"))
                text = sink_url(b->arena, text);
        if (text_is(form, "plot"))
                plot_put_html(b, value, v->language);
        else if (v->is_html && text_is(form, "written"))
                written_html_put(b, text);
        else if (v->is_html)
                buffer_put(b, sink_html(b->arena, text));
        else if (form.len == 0)
                buffer_put(b, text);
        else if (text_is(form, "time"))
                buffer_put(b, time_text(b->arena, value));
        else if (text_is(form, "log"))
                buffer_put(b, sink_log(b->arena, text));
        else if (text_starts(form, TEXT("person")))
                person_put(v, text, form);
        else if (text_is(form, "prose"))
                buffer_put(b, person_labels_insert(v->people, text, b->arena));
        else if (text_is(form, "description"))
                buffer_put(b, message_description(text));
        else if (text_is(form, "count"))
                buffer_put_integer(b, number);
        else if (text_is(form, "clock"))
                buffer_putf(b, "%d:%02d:%02d", (int)(number / 3600), (int)(number / 60 % 60), (int)(number % 60));
        else if (text_starts(form, TEXT("name=")))
                buffer_put(b, outside_name(b->arena, text, (size_t)number_of(text_from_offset(form, 5))));
        else if (form.data[0] == '+')
                buffer_put_count(b, number, arena_text(b->arena, text_from_offset(form, 1)).data);
        else if (form.data[0] == '>')
                padded_put(b, text, (size_t)number_of(text_from_offset(form, 1)), true);
        else
                padded_put(b, text, (size_t)number_of(form), false);
}

/* ---- sections --------------------------------------------------------------------------------------------------- */

static bool test_holds(const Rendering *v, Text test)
{
        size_t at = 0;
        while (at < test.len && !strchr("!=>", test.data[at]))
                at++;
        Text name = { test.data, at }, text, word;
        const JsonValue *value = value_find(v, name);
        if (at == test.len)
                return is_something(value);
        bool is_not = test.data[at] == '!', is_index = text_is(name, "#");
        Text words = text_from_offset(test, at + 1 + is_not);
        int64_t number = is_index ? (int64_t)v->scopes[v->depth - 1].index : (int64_t)json_count(value);
        (void)json_integer(value, &number);
        if (test.data[at] == '>')
                return number > number_of(words);
        text = is_index ? arena_textf(v->out.b->arena, "%lld", (long long)number) : value_text(v->out.b->arena, value);
        if (text_is(name, "@"))
                text = v->scopes[v->depth - 1].key;
        if (text_starts(words, TEXT("$")))
                return text_equal(text, value_text(v->out.b->arena, value_find(v, text_from_offset(words, 1)))) !=
                       is_not;
        while (text_split(&words, ',', &word))
                if (text_equal(word, text))
                        return !is_not;
        return is_not;
}

static void element_put(Rendering *v, Scope scope, const TemplateNode *section)
{
        must(v->depth < SCOPES_MAX);
        v->scopes[v->depth++] = scope;
        template_put(&v->out, section);
        v->depth--;
}

static void elements_put(Rendering *v, const TemplateNode *section)
{
        const JsonValue *value = value_find(v, section->text);
        size_t index = 1;
        if (json_type(value) == JSON_OBJECT && section->sigil == '*')
                element_put(v, (Scope){ .value = value }, section);
        else
                for (JsonWalk walk = json_walk(value); json_next(&walk); index++)
                        element_put(v, (Scope){ walk.value, walk.key, index, walk.left }, section);
}

/* What stands in it is made first, then broken into lines ("~4") or padded ("<20"). */
static void laid_out_put(TemplateOutput *out, const TemplateNode *section)
{
        Buffer *outer = out->b, words = buffer_in(outer->arena);
        const char *newline = outer->len > 0 ? memrchr(outer->data, '\n', outer->len) : NULL;
        const size_t line = newline ? (size_t)(newline + 1 - outer->data) : 0;
        const size_t column = outer->len > line ? text_characters((Text){ outer->data + line, outer->len - line }) : 0;
        const size_t width = text_starts(section->text, TEXT("person")) ? person_width((Rendering *)out, section->text)
                             : section->text.len > 0                    ? (size_t)number_of(section->text)
                                                                        : column;
        out->b = &words;
        template_put(out, section);
        out->b = outer;
        if (section->sigil == '~')
                buffer_put_wrapped(outer, buffer_text(&words), column, width);
        else
                padded_put(outer, buffer_text(&words), width, false);
}

/* In "one|many", the first value of the plural form is the count. */
static void phrase_put(const Rendering *v, Text english)
{
        Arena *arena = v->out.b->arena;
        Text one, many = english, words, path;
        int64_t count = 0;
        must(text_split(&many, '|', &one));
        Text rest = many;
        if (text_split(&rest, '%', &words) && text_split(&rest, '%', &path))
                (void)json_integer(value_find(v, path), &count);
        const char *key = arena_text(arena, one).data;
        rest = text_from(many.data ? phrase_of(v->language, key, arena_text(arena, many).data, count) : phrase(v->language, key));
        while (text_split(&rest, '%', &words)) {
                buffer_put(v->out.b, words);
                if (!text_split(&rest, '%', &path))
                        break;
                const JsonValue *value = value_find(v, path);
                const bool is_quantity = !text_is(path, "number") && json_integer(value, &count); /* not "#1,024" */
                if (path.len == 0)
                        buffer_put_char(v->out.b, '%');
                else
                        value_put(v, value, v->is_html && is_quantity ? TEXT("number") : TEXT_NONE);
        }
}

static void insertion_put(const Rendering *v, Text tag)
{
        Text path;
        const Scope *scope = &v->scopes[v->depth - 1];
        must(text_split(&tag, ':', &path));
        if (text_is(path, ","))
                buffer_put(v->out.b, scope->left > 0 ? TEXT(", ") : TEXT(""));
        else if (text_is(path, "#"))
                buffer_put_integer(v->out.b, (int64_t)scope->index);
        else if (text_is(path, "@"))
                padded_put(v->out.b, scope->key, tag.len > 0 ? (size_t)number_of(tag) : 0, false);
        else
                value_put(v, value_find(v, path), tag);
}

static void tag_put(TemplateOutput *out, const TemplateNode *tag)
{
        Rendering *v = (Rendering *)out;
        if (!tag->sigil)
                insertion_put(v, tag->text);
        else if (tag->sigil == '=')
                phrase_put(v, tag->text);
        else if (tag->sigil == '*' || tag->sigil == '%')
                elements_put(v, tag);
        else if (tag->sigil == '~' || tag->sigil == '<')
                laid_out_put(out, tag);
        else if (test_holds(v, tag->text) == (tag->sigil == '?'))
                template_put(out, tag);
}

static void tag_add(TemplateParser *p, TemplateNode tag)
{
        static const char *const NAMES[] = { PAGE_PART_NAMES }, *const PARTS[] = { PAGE_PARTS };
        if (tag.sigil == '&') {
                const size_t part = text_index(tag.text, NAMES, COUNT_OF(NAMES));
                must(part < COUNT_OF(PARTS));
                template_include(p, text_from(PARTS[part]));
                return;
        }
        const char *comparison = tag.sigil == '?' ? memchr(tag.text.data, '>', tag.text.len) : NULL;
        if (comparison) /* Fail here, where the unit test sees it, and not only for some data. */
                (void)number_of(text_from_offset(tag.text, (size_t)(comparison - tag.text.data) + 1));
        if (tag.sigil == ';') { /* ends the first branch, and repeats its test for the second */
                must(p->depth > 0 && p->nodes[p->open[p->depth - 1]].sigil == '?');
                tag.text = p->nodes[p->open[p->depth - 1]].text;
                template_add(p, (TemplateNode){ .sigil = '/' });
        }
        template_add(p, tag);
}

static void view_render(Buffer *b, Rendering v, const char *view, const JsonValue *root)
{
        static const TemplateSyntax SYNTAX = { "{", "}", "?;*%~</=&", "?;*%~<", .tag_add = tag_add };
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const TemplateNode *template = template_parse(&(TemplateParser){ &SYNTAX, scratch }, text_from(view));
        must(template != NULL);
        v.out = (TemplateOutput){ b, SIZE_MAX, tag_put };
        element_put(&v, (Scope){ .value = root }, template);
}

/* The place in the list stands for the time, so the last name of an ID counts. */
static Roster people_read(const JsonValue *names, Arena *arena)
{
        Person *persons = arena_array(arena, Person, json_count(names) + 1);
        size_t count = 0;
        for (JsonWalk walk = json_walk(names); json_next(&walk); count++)
                persons[count] = (Person){ .id = json_text(json_get(walk.value, TEXT("id"))),
                                           .name = json_text(json_get(walk.value, TEXT("name"))),
                                           .from = { (int64_t)count } };
        qsort(persons, count, sizeof(*persons), person_order);
        return (Roster){ .persons = persons, .person_count = count };
}

void view_put(Buffer *b, const char *view, const JsonValue *root)
{
        const Text tag = json_text(json_get(json_get(root, TEXT("data")), TEXT("language")));
        const Roster people = people_read(json_get(root, TEXT("names")), b->arena);
        const size_t start = b->len;
        size_t label_width = 0;
        const Rendering v = { .language = language_find(tag), .people = &people, .label_width = &label_width };
        view_render(b, v, view, root);
        if (label_width == 0)
                return;
        b->len = start; /* again, now that the width is known */
        view_render(b, v, view, root);
}

void view_put_html(Buffer *b, const char *view, const JsonValue *root, const Language *language)
{
        view_render(b, (Rendering){ .is_html = true, .language = language }, view, root);
}
