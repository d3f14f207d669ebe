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
        X(ID, "id", "the message's id, the same in retries")                                            \
        X(KEY, "key", "the case's id, the same in all messages about it")                               \
        X(TYPE, "type", "`case.opened` and so on, as above")                                            \
        X(LOW, "low", "")                                                                               \
        X(NORMAL, "normal", "")                                                                         \
        X(HIGH, "high", "")                                                                             \
        X(CRITICAL, "critical", "set if that is the severity")                                          \
        X(ENDS_AT, "ends_at", "the response deadline, for programs: `2026-11-21T07:43:58.123Z`")        \
        X(LINK, "link", "the recipient's case page; for a system, `case_url` or else the sign-in page") \
        X(UNSUBSCRIBE_URL, "unsubscribe_url", "in messages to the customer: where they can stop them")  \
        X(READER_ID, "reader_id", "the recipient's id in people.csv")                                   \
        X(READER_PHONE, "reader_phone", "the recipient's phone number (E.164): `+555155500101`")       \
        X(READER_PHONE_DIGITS, "reader_phone_digits", "the same without `+`")                           \
        X(READER_EMAIL, "reader_email", "the recipient's email address")                                \
        X(READER_CHAT_NAME, "reader_chat_name", "the recipient's `chat_name`, without a leading `@`")   \
        X(STATE, "state", "`open`, `contacted` or `closed`")                                            \
        X(OPEN, "open", "")                                                                             \
        X(CONTACTED, "contacted", "")                                                                   \
        X(CLOSED, "closed", "set if that is the case's state")                                          \
        X(ERASED, "erased", "set if the customer's data was erased")                                    \
        X(SEVERITY_CODE, "severity_code", "`low`, `normal`, `high` or `critical`")                      \
        X(OUTCOME_CODE, "outcome_code", "`recovered`, `lost` and so on")                                \
        X(CONFIRMATION, "confirmation", "the customer's answer to \"Is it resolved?\": `yes` or `no`")  \
        X(CONFIRMED, "confirmed", "")                                                                   \
        X(REJECTED, "rejected", "set if that answer is yes or no, respectively")                          \
        X(OPENED_AT, "opened_at", "")                                                                   \
        X(CHANGED_AT, "changed_at", "")                                                                 \
        X(CONTACTED_AT, "contacted_at", "")                                                             \
        X(RESOLVE_BY_AT, "resolve_by_at", "")                                                           \
        X(CLOSED_AT, "closed_at", "times, written like `ends_at`")                                      \
        X(OWNER_ID, "owner_id", "")                                                                     \
        X(OWNER_NAME, "owner_name", "")                                                                 \
        X(OWNER_EMAIL, "owner_email", "the owner as in people.csv; a group has no address")             \
        X(CASE_URL, "case_url", "a link that holds no credential; needs [single sign-on](../start/web.md#single-sign-on-sso)") \
        X(TOKEN, "token", "the channel's `token`")                                                      \
        X(TITLE, "title", "the first line of the message")                                              \
        X(TEXT, "text", "the rest of the message")                                                      \
        X(CAUSE_CODE, "cause_code", "the root cause's name")                                            \
        X(CUSTOMER_ID, "customer_id", "the customer's id")                                              \
        X(CUSTOMER_EMAIL, "customer_email", "the customer's email address, if valid and within `max_length`") \
        X(SMS, "sms", "the title and the link; for a customer, the [short form](../configuration/customer-messages.md#sms)") \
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
        const int32_t *max_lengths; /* by name, in UTF-16 units; 0, or NULL: unlimited */
        bool is_of_case;            /* every request is about one case */
        bool merges_by_case; /* it gives a pager the case's id alone as its deduplication key */
} Body;

/* Its template, for the other members. 0, or -EINVAL and *reterr. */
int body_compile(Arena *arena, Text source, Body *body, TextFault *reterr) MUST_CHECK;
/* values: one for each name; those that the template does not use are not looked at. */
Text body_render(const Body *body, const Text values[static BODY_NAMES_MAX], Arena *arena);

/* The index of a name; BODY_NAMES_MAX: there is none. */
size_t body_name_find(const FieldTable *fields, Text name, Arena *scratch);

/* A URL with tags in it: the names before the title, and fields. */
int body_url_compile(Arena *arena, Text url, const FieldTable *fields, const Mustache **ret, TextFault *reterr) MUST_CHECK;
Text body_url_render(const Mustache *template, const Text values[static BODY_NAMES_MAX], Arena *arena);
/* False: a field or a value of the case is empty, "." or "..", so the URL would name another resource. */
bool body_url_is_complete(const Mustache *template, const Text values[static BODY_NAMES_MAX]);
