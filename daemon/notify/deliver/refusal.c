#include "deliver/refusal.h"

#include "base/json.h"

enum {
        CODE_BYTES_MAX = 64
};

static const KnownCodes HTTP_CODES[] = {
        { REFUSAL_ACCOUNT,
          "insufficient_scope invalid_token token_expired REQUEST_LIMIT_EXCEEDED WorkflowTriggerIsNotEnabled" },
        { 0 },
};

static const KnownCodes SMTP_CODES[] = {
        { REFUSAL_CHANNEL, "4.3.2" }, /* Exchange: too many connections */
        /* These mean: daily quota exceeded (Gmail); sender unknown, blocked or not permitted; login required or no
         * longer allowed. */
        { REFUSAL_ACCOUNT, "5.4.5 5.1.8 5.2.252 5.7.60 5.7.8 5.7.30 5.7.57 5.7.139" },
        { 0 },
};

static RefusalScope scope_find(const KnownCodes *table, Text code)
{
        for (; table->codes; table++)
                for (Text rest = text_from(table->codes), known; text_split(&rest, ' ', &known);)
                        if (text_equal(known, code))
                                return table->scope;
        return REFUSAL_UNKNOWN;
}

/* Returns whether the text is several words in snake_case or CamelCase, and so safe to log. A single word or a
 * number could be customer data. */
static bool is_loggable_error_code(Text text)
{
        bool is_compound = false;
        for (size_t i = 1; i < text.len; i++)
                is_compound |= text.data[i] == '_' || text.data[i] != char_lower(text.data[i]);
        return is_compound && text.len <= CODE_BYTES_MAX && text_is_word(text, "_.");
}

static Text first_nonempty_member(const JsonValue *object, const char *names)
{
        Text value = TEXT_NONE;
        for (Text rest = text_from(names), name; value.len == 0 && text_split(&rest, ' ', &name);)
                value = json_text(json_get(object, name));
        return value;
}

/* The error may be the document, its "error" member (Microsoft, Google), its first element (Salesforce), or the first of
 * its "errors" (HubSpot's batches). */
static const JsonValue *error_object(Text body, Arena *arena)
{
        const JsonValue *root = NULL;
        (void)json_read_in(arena, body, &root);
        const JsonValue *inner = json_type(root) == JSON_ARRAY ? json_at(root, 0) : json_get(root, TEXT("error"));
        if (json_type(inner) == JSON_ABSENT &&
            !first_nonempty_member(root, "errorCode code message description detail").data)
                inner = json_at(json_get(root, TEXT("errors")), 0);
        return json_type(inner) == JSON_OBJECT ? inner : root;
}

/* Returns whether the status means that the whole account is blocked. A 403 or 404 counts only if the driver lists
 * it, because for most services it may concern one record or recipient. */
static bool status_blocks_account(int status, const ChannelDriver *driver)
{
        bool is_listed =
                status > 0 && (status == driver->blocking_statuses[0] || status == driver->blocking_statuses[1]);
        return is_listed || status == 401 || status == 402 || status == 407;
}

Refusal refusal_of_http(const Reply *reply, const Channel *channel, Arena *arena)
{
        const JsonValue *error = error_object(reply->body, arena);
        const KnownCodes *own_codes = channel->driver->error_codes;
        Text code = first_nonempty_member(error, "error errorCode code");
        const bool is_identifier = is_loggable_error_code(code) || (own_codes && text_is_word(code, "_"));
        Refusal refusal = {
                .scope = scope_find(own_codes ? own_codes : HTTP_CODES, code),
                .code = is_identifier ? code : TEXT_NONE,
                .text = first_nonempty_member(error, "error_description message description detail needed"),
        };
        if (refusal.text.len == 0 && !(own_codes && refusal.code.data))
                refusal.text = text_trim(reply->body);
        if (status_blocks_account(reply->status, channel->driver))
                refusal.scope = REFUSAL_ACCOUNT;
        return refusal;
}

RefusalScope refusal_of_smtp(const Reply *reply, Text enhanced_code, Arena *arena)
{
        /* Exchange: the sending mailbox has used up its daily quota, or is full. */
        if (reply->status == 554 &&
            (text_is(enhanced_code, "5.2.0") || (text_is(enhanced_code, "5.2.2") && !reply->is_of_recipient)))
                return REFUSAL_ACCOUNT;
        /* Amazon SES gives no enhanced code. */
        if (reply->status == 454 && reply->line.data && strstr(arena_lower(arena, reply->line).data, "quota"))
                return REFUSAL_ACCOUNT;
        return scope_find(SMTP_CODES, enhanced_code);
}
