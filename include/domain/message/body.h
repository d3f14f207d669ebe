/* body.h - what a webhook sends that has a body of its own: a template like those of messages, with some names more.
 * Whatever is inserted is escaped for the markup that its reader knows, then for the content type, so that no value ends
 * the place where it stands.
 * Pure; results are in the arena.
 * Errors:  a template that is wrong is a TextFault. JSON is tried at load, with and without each value that may be absent.
 * Source:  RFC 8259; XML 1.0; the WHATWG's URL standard for forms. */
#pragma once

#include "message/wording_names.h"
#include "render/mustache.h"

/* X(constant, name, what it is), or "": the same as the next. What stands before the title is ours or the operator's, no
 * customer's: the URL may name it as well, and there is no markup in it. */
#define BODY_ROWS(X)                                                                                    \
        X(ID, "id", "the message's id, the same at each try")                                           \
        X(KEY, "key", "the case's id, the same in all messages about it")                               \
        X(TYPE, "type", "`case.opened` and so on, as above")                                            \
        X(LOW, "low", "")                                                                               \
        X(NORMAL, "normal", "")                                                                         \
        X(HIGH, "high", "")                                                                             \
        X(CRITICAL, "critical", "set if that is the severity")                                          \
        X(ENDS_AT, "ends_at", "the response deadline, for programs: `2026-11-21T07:43:58.123Z`")        \
        X(LINK, "link", "the reader's page of the case")                                                \
        X(UNSUBSCRIBE_URL, "unsubscribe_url", "in messages to the customer: where they can stop them")  \
        X(READER_ID, "reader_id", "the reader's id in people.csv")                                      \
        X(READER_PHONE, "reader_phone", "the reader's phone number, as gateways take it: `+555155500101`")  \
        X(READER_PHONE_DIGITS, "reader_phone_digits", "the same without `+`")                           \
        X(READER_EMAIL, "reader_email", "the reader's mail address")                                    \
        X(TOKEN, "token", "the channel's `token`")                                                      \
        X(TITLE, "title", "the first line of the message")                                              \
        X(TEXT, "text", "the rest of it")                                                               \
        X(SMS, "sms", "the title and the link; for a customer, the [short form](customer-messages.md#sms)") \
        X(SMS_UNICODE, "sms_unicode", "set if `sms` has characters outside the GSM alphabet")

#define BODY_CONSTANT(constant, name, meaning) BODY_##constant,
enum {
        BODY_ROWS(BODY_CONSTANT) BODY_WORDING,     /* from here on those of wording_names.h */
        BODY_FIELDS = BODY_WORDING + WORDING_MAX, /* from here on "field_NAME", by FieldId */
        BODY_NAMES_MAX = BODY_FIELDS + FIELDS_MAX,
};

typedef enum BodyKind {
        BODY_JSON,
        BODY_FORM, /* a line each: Name=value */
        BODY_XML,
        BODY_PLAIN,
} BodyKind;

/* False: nothing that we know how to escape for. */
bool body_kind_of(Text content_type, BodyKind *ret);

/* What the reader's program makes of a text. */
typedef enum Markup {
        MARKUP_NONE,
        MARKUP_HTML,
        MARKUP_MARKDOWN,
        MARKUP_MAX,
} Markup;
bool markup_parse(Text text, Markup *ret);

typedef struct Body {
        Text file;
        const Mustache *template; /* NULL: there is none */
        const FieldTable *fields;
        BodyKind kind;
        Markup markup;
        bool merges_by_case; /* it gives a pager the case's id alone as its deduplication key */
} Body;

/* Its template, for the other members. 0, or -EINVAL and *reterr. */
int body_compile(Arena *arena, Text source, Body *body, TextFault *reterr) MUST_CHECK;
/* values: one for each name; those that the template does not use are not looked at. */
Text body_render(const Body *body, const Text values[static BODY_NAMES_MAX], Arena *arena);

/* A URL with tags in it. */
int body_url_compile(Arena *arena, Text url, const Mustache **ret, TextFault *reterr) MUST_CHECK;
Text body_url_render(const Mustache *template, const Text values[static BODY_TITLE], Arena *arena);

/* "+55 51 5550 0101" as "+555155500101"; absent if it is none. */
Text phone_dialled(Arena *arena, Text phone);
