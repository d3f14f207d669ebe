/* template.h - the parser and renderer behind mustache.h and view.h, which supply the delimiters and the meaning of tags.
 * Owns:    nothing; nodes live in the parser's arena and point into the source. */
#pragma once

#include "base/buffer.h"

#define TEMPLATE_DEPTH_MAX 32

/* A template is an array of nodes in source order. The first is the root, and a section precedes its descendants. */
typedef struct TemplateNode {
        bool is_tag;
        char sigil;    /* The character that gives a tag's type, such as '/'; '\0' if none. */
        Text text;     /* a literal, or a tag without delimiters and sigil */
        size_t offset; /* The node's byte offset in the source. */
        size_t name;   /* Free for use by mustache.c or view.c. */
        size_t descendants;
} TemplateNode;

typedef struct TemplateParser TemplateParser;

typedef struct TemplateSyntax {
        const char *open, *close;
        const char *sigils, *section_sigils;                  /* '/' ends a section */
        bool removes_lines;                                   /* If set, a line that holds only a tag with a sigil is removed. */
        /* Optional; returns an error if no tag may begin with this character. */
        const char *(*refusal)(char first);
        void (*tag_add)(TemplateParser *p, TemplateNode tag); /* checks the tag and calls template_add() */
} TemplateSyntax;

struct TemplateParser {
        const TemplateSyntax *syntax;
        Arena *arena;
        TemplateNode *nodes;
        size_t count, capacity, open[TEMPLATE_DEPTH_MAX], depth;
        TextFault fault; /* The first error; its message is absent if there was none. */
};

const TemplateNode *template_parse(TemplateParser *p, Text source); /* Returns the root node, or NULL with the error in p->fault. */
/* Parses the source and appends its nodes at the parser's current position. */
void template_include(TemplateParser *p, Text source);
void template_add(TemplateParser *p, TemplateNode node);
/* Records an error in p->fault, unless there already is one. */
void template_fail(TemplateParser *p, size_t offset, Text message);

typedef struct TemplateOutput {
        Buffer *b;
        size_t bytes_max; /* Rendering stops after the node with which the output reaches this size. */
        void (*tag_put)(struct TemplateOutput *out, const TemplateNode *tag);
        const TemplateNode *last; /* The node rendered last; last_begin is the offset of its output. */
        size_t last_begin;
} TemplateOutput;

void template_put(TemplateOutput *out, const TemplateNode *section); /* Renders the section's content once. */
