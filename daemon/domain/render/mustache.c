#include "render/mustache.h"

#include <errno.h>

#include "render/template.h"

enum {
        SOURCE_BYTES_MAX = 64 * 1024
};

struct Mustache {
        const TemplateNode *nodes;
        size_t count;
        Text source;
};

typedef struct Compiler {
        TemplateParser parser; /* first, for tag_add() */
        Text source;
        const char *const *names;
        size_t name_count;
} Compiler;

typedef struct Expansion {
        TemplateOutput out; /* first, for tag_put() */
        const Text *values;
} Expansion;

static Text unknown_name(const Compiler *c, Text name)
{
        Suggestion s = suggestion_for(name);
        for (size_t i = 0; i < c->name_count; i++)
                suggestion_offer(&s, text_from(c->names[i]));
        Text hint = arena_join(c->parser.arena, TEXT(". Did you mean \""), s.nearest, TEXT("\"?"));
        return arena_textf(c->parser.arena, "unknown variable \"" TEXT_F "\" in the template%s", TEXT_ARG(name),
                           s.nearest.data ? hint.data : "");
}

static void tag_add(TemplateParser *p, TemplateNode tag)
{
        const Compiler *c = (Compiler *)p;
        if (tag.sigil == '!')
                return;
        tag.text = text_trim(tag.text);
        tag.name = text_index(tag.text, c->names, c->name_count);
        const size_t offset = (size_t)(tag.text.data - c->source.data);
        const size_t open = p->depth > 0 ? p->nodes[p->open[p->depth - 1]].name : tag.name;
        if (tag.text.len == 0)
                template_fail(p, tag.offset, TEXT("a tag needs a name"));
        else if (!text_is_word(tag.text, "_") || tag.text.len > 64)
                template_fail(p, offset, TEXT("a name may contain only letters, digits and _"));
        else if (tag.name == c->name_count)
                template_fail(p, offset, unknown_name(c, tag.text));
        else if (tag.sigil == '/' && open != tag.name)
                template_fail(p, offset,
                              arena_textf(p->arena, "expected the end of section \"%s\"", c->names[open]));
        else
                template_add(p, tag);
}

/* What other dialects have and this one has not, each with the reason. */
static const char *sigil_refuse(char sigil)
{
        if (sigil == '{' || sigil == '&')
                return "templates do not escape values; use {{name}}";
        if (sigil == '>' || sigil == '<' || sigil == '$')
                return "a template cannot include another one";
        return sigil == '=' ? "tag delimiters cannot be changed" : NULL;
}

int mustache_compile(Arena *arena, Text source, const char *const *names, size_t name_count, Mustache **ret,
                     TextFault *reterr)
{
        static const TemplateSyntax SYNTAX = { "{{", "}}", "#^/!", "#^", .removes_lines = true, sigil_refuse, tag_add };
        Compiler c = { { &SYNTAX, arena }, arena_text(arena, source.data ? source : TEXT("")), names, name_count };
        if (c.source.len > SOURCE_BYTES_MAX)
                template_fail(&c.parser, SOURCE_BYTES_MAX, TEXT("a template must not exceed 64 KiB"));
        if (!text_is_utf8(c.source))
                template_fail(&c.parser, 0, TEXT("the template is not UTF-8"));
        if (!template_parse(&c.parser, c.source)) {
                *reterr = c.parser.fault;
                return -EINVAL;
        }
        *ret = arena_new_of(arena, Mustache);
        **ret = (Mustache){ c.parser.nodes, c.parser.count, c.source };
        return 0;
}

static void tag_put(TemplateOutput *out, const TemplateNode *tag)
{
        const Text value = ((Expansion *)out)->values[tag->name];
        if (!tag->sigil)
                buffer_put(out->b, value);
        else if (text_is_empty(value) == (tag->sigil == '^'))
                template_put(out, tag);
}

Text mustache_render(const Mustache *template, const Text *values, Arena *arena, size_t bytes_max)
{
        Buffer b = buffer_in(arena);
        template_put(&(Expansion){ { &b, bytes_max, tag_put }, values }.out, template->nodes);
        return text_cut(buffer_text(&b), bytes_max);
}

size_t mustache_origin(const Mustache *template, const Text *values, size_t offset)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Buffer b = buffer_in(scratch);
        Expansion r = { { &b, offset + 1, tag_put }, values };
        template_put(&r.out, template->nodes);
        if (b.len <= offset)
                return template->source.len;
        return r.out.last->offset + (r.out.last->is_tag ? 0 : offset - r.out.last_begin);
}

MustacheUse mustache_use(const Mustache *template, size_t name)
{
        MustacheUse use = MUSTACHE_UNUSED;
        for (size_t i = 0; i < template->count; i++)
                if (template->nodes[i].is_tag && template->nodes[i].name == name)
                        use = MAX_OF(use, template->nodes[i].sigil ? MUSTACHE_ASKED : MUSTACHE_INSERTED);
        return use;
}

Text mustache_source(const Mustache *template)
{
        return template->source;
}

/* Whether the nearest output before (step -1) or after (step 1) the node is a quotation mark on the same line. */
static bool has_quote_beside(const Mustache *template, size_t at, int step)
{
        static const char *const MARKS[] = { "\"",      "'",       "\u201c",       "\u201d",      "\u201e",
                                             "\u2018",  "\u2019",  "\u201a",       "\u00ab",      "\u00bb",
                                             "\u00ab ", " \u00bb", "\u00ab\u00a0", "\u00a0\u00bb" };
        do
                at += (size_t)step;
        while (at < template->count && template->nodes[at].sigil);
        if (at >= template->count || template->nodes[at].is_tag)
                return false;
        for (size_t i = 0; i < COUNT_OF(MARKS); i++)
                if ((step < 0 ? text_ends : text_starts)(template->nodes[at].text, text_from(MARKS[i])))
                        return true;
        return false;
}

bool mustache_quotes(const Mustache *template, size_t name)
{
        for (size_t i = 0; i < template->count; i++)
                if (template->nodes[i].is_tag && !template->nodes[i].sigil && template->nodes[i].name == name &&
                    !(has_quote_beside(template, i, -1) && has_quote_beside(template, i, 1)))
                        return false;
        return mustache_use(template, name) != MUSTACHE_UNUSED;
}
