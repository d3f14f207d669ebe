#include "render/template.h"

void template_fail(TemplateParser *p, size_t offset, Text message)
{
        if (!p->fault.message.data)
                p->fault = (TextFault){ offset, message };
}

static bool is_among(char c, const char *set)
{
        return c != '\0' && strchr(set, c);
}

void template_add(TemplateParser *p, TemplateNode node)
{
        const bool is_section = is_among(node.sigil, p->syntax->section_sigils);
        if (node.sigil == '/' && p->depth == 0) {
                template_fail(p, node.offset, TEXT("this closing tag has no matching opening tag"));
        } else if (node.sigil == '/') {
                const size_t section = p->open[--p->depth];
                p->nodes[section].descendants = p->count - section - 1;
        } else if (is_section && p->depth == TEMPLATE_DEPTH_MAX) {
                template_fail(
                        p, node.offset,
                        arena_textf(p->arena, "sections are nested more than %d levels deep", TEMPLATE_DEPTH_MAX));
        } else {
                if (is_section)
                        p->open[p->depth++] = p->count;
                p->nodes = arena_grow(p->arena, p->nodes, p->count, &p->capacity, sizeof(node));
                p->nodes[p->count++] = node;
        }
}

/* Widens [*begin, *end) to its whole line if the rest of the line is blank. */
static void range_widen_to_line_if_alone(Text source, size_t *begin, size_t *end)
{
        size_t first = *begin, last = *end;
        while (first > 0 && is_among(source.data[first - 1], " \t"))
                first--;
        while (last < source.len && is_among(source.data[last], " \t"))
                last++;
        if (last + 1 < source.len && source.data[last] == '\r' && source.data[last + 1] == '\n')
                last++;
        if ((first > 0 && source.data[first - 1] != '\n') || (last < source.len && source.data[last] != '\n'))
                return;
        *begin = first;
        *end = MIN_OF(last + 1, source.len);
}

static size_t delimiter_find(Text source, size_t from, const char *delimiter)
{
        const char *found = memmem(source.data + from, source.len - from, delimiter, strlen(delimiter));
        return found ? (size_t)(found - source.data) : source.len;
}

/* Reads the tag at *begin, and sets [*begin, *end) to the source that it replaces. */
static TemplateNode tag_read(TemplateParser *p, Text source, size_t *begin, size_t *end)
{
        const TemplateSyntax *syntax = p->syntax;
        const size_t first = *begin + strlen(syntax->open), close = delimiter_find(source, first, syntax->close);
        TemplateNode tag = { .is_tag = true, .text = { source.data + first, close - first }, .offset = *begin };
        const char *refusal = tag.text.len > 0 && syntax->refusal ? syntax->refusal(tag.text.data[0]) : NULL;
        if (refusal)
                template_fail(p, *begin, text_from(refusal));
        if (close == source.len)
                template_fail(p, *begin,
                              arena_textf(p->arena, "this tag is missing its closing \"%s\"", syntax->close));
        *end = close + strlen(syntax->close);
        if (tag.text.len > 0 && is_among(tag.text.data[0], syntax->sigils))
                tag.sigil = tag.text.data[0];
        tag.text = text_from_offset(tag.text, tag.sigil != '\0');
        if (tag.sigil && syntax->removes_lines)
                range_widen_to_line_if_alone(source, begin, end);
        return tag;
}

void template_include(TemplateParser *p, Text source)
{
        for (size_t at = 0, end; at < source.len && !p->fault.message.data; at = end) {
                size_t begin = end = delimiter_find(source, at, p->syntax->open);
                const TemplateNode tag = begin < source.len ? tag_read(p, source, &begin, &end) : (TemplateNode){ 0 };
                if (begin > at)
                        template_add(p, (TemplateNode){ .text = { source.data + at, begin - at }, .offset = at });
                if (tag.is_tag)
                        p->syntax->tag_add(p, tag);
        }
}

const TemplateNode *template_parse(TemplateParser *p, Text source)
{
        template_add(p, (TemplateNode){ 0 });
        template_include(p, source);
        const TemplateNode *open = p->depth > 0 ? &p->nodes[p->open[p->depth - 1]] : NULL;
        if (open)
                template_fail(p, open->offset,
                              arena_textf(p->arena, "the section \"" TEXT_F "\" is not closed", TEXT_ARG(open->text)));
        p->nodes[0].descendants = p->count - 1;
        return p->fault.message.data ? NULL : p->nodes;
}

void template_put(TemplateOutput *out, const TemplateNode *section)
{
        const TemplateNode *end = section + 1 + section->descendants;
        for (const TemplateNode *n = section + 1; n < end && out->b->len < out->bytes_max; n += 1 + n->descendants) {
                out->last = n;
                out->last_begin = out->b->len;
                if (n->is_tag)
                        out->tag_put(out, n);
                else
                        buffer_put(out->b, n->text);
        }
}
