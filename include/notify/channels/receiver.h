/* receiver.h - the chats and pagers that are told by one POST of JSON. A Receiver describes what is sent (a Mustache
 * template), how text is escaped and how long it may be, and how the answer says yes, no or later.
 * Nothing a customer wrote is ever markup: no mentions, no links but what is plainly a URL, no formatting.
 * Units:   limits of a part count in their unit, of the text as it is sent but before JSON.
 * Pure; results are in the arena. */
#pragma once

#include "config/loader.h"
#include "deliver/about.h"
#include "deliver/transport.h"
#include "text/sink.h"

typedef enum TextUnit {
        UNIT_CHARACTER, /* code points */
        UNIT_UTF16,
        UNIT_BYTE,
} TextUnit;

typedef struct Receiver {
        const char *name;                        /* of the service */
        const char *body;                        /* the template; see HOLES in receiver.c */
        const char *line;                        /* what {{text}} is made of, with commas between; NULL: of lines */
        bool is_by_line;                         /* each line is one, else as many as stand together */
        struct {
                const char *around;          /* in place of `line` for what the customer wrote; NULL: nothing else */
                const char *line_break;      /* between two of its lines, so that the next is inside it too; NULL: a line feed */
                const char *paragraph_break; /* NULL: line_break twice */
                Text (*escape)(Arena *arena, Text text); /* NULL: as the text */
        } quote;
        struct {
                const char *row;    /* one fact, of {{label}}, {{line}} and {{link}} */
                const char *around; /* what stands in the text for some of them, which are {{facts}}; NULL: see is_apart */
                size_t rows_max;    /* in one of those; 0: all */
                bool is_apart;      /* they are the body's {{facts}}, and not a part of its text */
                Text (*escape)(Arena *arena, Text text); /* NULL: as the text */
                Text (*inert)(Arena *arena, Text text);  /* for {{name}} and {{inert}}; NULL: sink_inert() */
        } table;
        struct {
                const char *heading, *entry; /* in the text, in place of a table that has sections; the latter like table.row */
                bool has_free_links;         /* their addresses do not count towards limits.text */
        } summary;
        const char *mention;                     /* in the text, of the ID {{to}} and the person's name, {{name}} or {{label}} */
        const char *mention_by_number;           /* the same if the ID is a number; NULL: like `mention` */
        const char *mentioned;                   /* the same as an item of a list, where the service wants one too */
        const char *reply;                       /* a mail that is written already; NULL: it shows no link to one */
        const char *button;                      /* to answer with; NULL: it has none */
        const char *query;                       /* added to the URL, a template too; NULL: nothing */
        const char *change;                      /* the method that changes a message, in place of the URL's last word; NULL:
                                                  * what was sent stays as it is */
        const char *receipt;                     /* the members of the answer that name the message, with "|" between */
        Text (*escape)(Arena *arena, Text text); /* NULL: text is shown as it is */
        bool is_to_email;                        /* {{to}} is the reader's e-mail address */
        struct {
                TextUnit unit;
                size_t title, text, small;
                size_t bytes; /* of the whole; the text is cut first */
        } limits;
        int status;       /* the only one that means yes; 0: each 2xx */
        const char *yes;  /* the body of a yes: all of it, or "{": any JSON object; NULL: anything */
        const char *no;   /* not a yes if this stands in it, white space aside */
        const char *gone,
                *refusals;     /* what it says of a refusal, with "|" between; only these words are repeated. After
                                      * those of `gone` the target is no more, whatever the status says */
        const char *levels[4]; /* by severity */
} Receiver;

/* The members of a ChannelDriver that sends as this Receiver describes. */
#define SENT_AS(description) \
        .receiver = &(description), .render = receiver_body, .request = receiver_request, .read_answer = receiver_read_answer

Text receiver_body(const Delivery *d, WallTime now, Arena *arena);
void receiver_request(const Delivery *d, Exchange *x);
Text receiver_read_answer(const Reply *reply, const Channel *channel, Arena *arena, Fate *fate);

/* In words that are UTF-8 but not escaped; absent or empty parts are left out. */
Text receiver_render(const Receiver *r, const Delivery *d, const Wording *wording, Text small_print, Arena *arena);
bool chat_name_is_number(Text chat_name);

/* The channel's URL with another last word. A secret. NULL: as it is. */
Text receiver_method(const Channel *channel, const char *method, Arena *arena);
