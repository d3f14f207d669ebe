/* layout.h - builds the parts of a notification that each channel displays differently: quotations of the customer
 * and the table of facts. In a Wording's body, the table is plain text and quotations are marked by layout_quote().
 * Pure; results are in the arena. */
#pragma once

#include "message/wording.h"

enum { QUOTE_CHARACTERS = 4000 };

/* Marks a customer's text, cut to `characters`, as a quotation for channels with the full layout. The result is a
 * single line between two control characters that no other text contains. So it passes through templates and tables,
 * and no part of it can be mistaken for our own text. */
Text layout_quote(Arena *arena, Text text, size_t characters);
/* Replaces each marked quotation in the text with the result of `form`. Pass outside_lines() for a quotation in a
 * block of its own, otherwise outside_words(). */
Text layout_expand(Arena *arena, Text text, Text (*form)(Arena *arena, Text text, size_t characters));
/* Converts marked text to plain text, with each quotation on lines of its own that begin with ">". */
Text layout_plain(Arena *arena, Text text);

/* Completes the result of wording_values(). With the full layout, it sets the variables `words` and `facts` and
 * returns the table of facts. Otherwise it sets `details` and returns an empty table. */
FactTable layout_values(const Facts *facts, Arena *arena, Text *values);
/* Like layout_values(), for a custom webhook body: it sets all three variables, as plain text. */
void layout_plain_values(const Facts *facts, Arena *arena, Text *values);
/* Returns a table of these rows, together with its rendering as plain text. */
FactTable layout_table(TableRow *rows, size_t count, const Language *language, Arena *arena);

static inline bool layout_has_sections(const FactTable *table)
{
        return table->count > 0 && table->rows->section.data;
}

static inline bool layout_begins_section(const TableRow *rows, size_t i)
{
        return rows[i].section.data && (i == 0 || !text_equal(rows[i].section, rows[i - 1].section));
}

TableRow layout_more_row(size_t count, const Language *language, Arena *arena); /* Returns a row like "And 3 more." */
/* Replaces the excerpt of the customer's message with the whole message, on a line of its own. */
void layout_quote_message(const Facts *facts, Arena *arena, Wording *wording);

/* Returns whether the last contact attempt bounced on this channel, "phone" or "email", and the contact details have
 * not been corrected. c may be NULL. */
bool contact_has_bounced(const Case *c, const char *channel);

typedef enum BlockKind {
        BLOCK_LINE,
        BLOCK_QUOTE,
        BLOCK_TABLE,
} BlockKind;

typedef struct TextBlock {
        BlockKind kind;
        Text text;
} TextBlock;

/* Takes the next block from the rest of the body, and returns false at its end. If wording is NULL, it recognises
 * only lines and marked quotations. */
bool layout_next(const Wording *wording, Text *rest, TextBlock *ret);

/* Returns the message shortened for a chat: quotations are cut to `characters`, and the table shrinks in proportion.
 * Every cut is marked. The other lines, which explain how to reply, are kept. */
Wording layout_shorten(const Wording *wording, size_t characters, const Language *language, Arena *arena);
