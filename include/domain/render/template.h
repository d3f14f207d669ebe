/* template.h - the parser and renderer behind mustache.h and view.h, which supply the delimiters and the meaning of tags.
 * Owns:    nothing; nodes live in the parser's arena and point into the source. */
#pragma once

#include "base/buffer.h"

#define TEMPLATE_DEPTH_MAX 16

/* A template is an array of nodes in source order. The first is the root, and a section precedes its descendants. */
typedef struct TemplateNode {
        bool is_tag;
        char sigil;    /* '\0': none */
        Text text;     /* a literal, or a tag without delimiters and sigil */
        size_t offset; /* in the source */
        size_t name;   /* for the front end's use */
        size_t descendants;
} TemplateNode;

typedef struct TemplateParser TemplateParser;

typedef struct TemplateSyntax {
        const char *open, *close;
        const char *sigils, *section_sigils;                  /* '/' ends a section */
        bool removes_lines;                                   /* of tags with a sigil that stand alone on their line */
        const char *(*refusal)(char first);                   /* why no tag may begin so; optional */
        void (*tag_add)(TemplateParser *p, TemplateNode tag); /* checks the tag and calls template_add() */
} TemplateSyntax;

struct TemplateParser {
        const TemplateSyntax *syntax;
        Arena *arena;
        TemplateNode *nodes;
        size_t count, capacity, open[TEMPLATE_DEPTH_MAX], depth;
        TextFault fault; /* the first error; no message: none */
};

const TemplateNode *template_parse(TemplateParser *p, Text source); /* the root; NULL: see p->fault */
void template_include(TemplateParser *p, Text source);
void template_add(TemplateParser *p, TemplateNode node);
void template_fail(TemplateParser *p, size_t offset, Text message);

typedef struct TemplateOutput {
        Buffer *b;
        size_t bytes_max; /* rendering stops after the node that reaches it */
        void (*tag_put)(struct TemplateOutput *out, const TemplateNode *tag);
        const TemplateNode *last; /* the latest node, and where its output begins */
        size_t last_begin;
} TemplateOutput;

void template_put(TemplateOutput *out, const TemplateNode *section); /* renders its content once */
