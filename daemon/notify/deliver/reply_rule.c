#include "deliver/reply_rule.h"

static const char *const NAMES[MEANS_MAX] = { "accepted", "retry", "failed", "unsubscribed", "invalid", "blocked" };
static const char *const WORDS[MEANS_MAX] = {
        [MEANS_ACCEPTED] = "accepted",
        [MEANS_RETRY] = "temporarily rejected",
        [MEANS_FAILED] = "refused",
        [MEANS_UNSUBSCRIBED] = "the recipient has unsubscribed",
        [MEANS_INVALID] = "the address does not accept messages",
        [MEANS_BLOCKED] = "check the account's credentials, credit and quota",
};

static ReplyRule *rule_read(Loader *l, const Setting *group)
{
        const Setting *at = setting_get(group, "at"), *is = setting_get(group, "is");
        ReplyRule *rule = arena_new_of(l->arena, ReplyRule);
        *rule = (ReplyRule){
                .status = (int)setting_integer(group, "status"),
                .is = setting_text(group, "is"),
                .means = (ReplyMeaning)(text_index(setting_text(group, "means"), NAMES, MEANS_MAX) % MEANS_MAX),
        };
        Buffer b = buffer_in(l->arena);
        buffer_putf(&b, "HTTP %d", rule->status);
        if (at) { /* Prefix a dummy key, because a path must start with one but a response may be an array. */
                TextFault fault;
                const Text root = text_starts(at->text, TEXT("[")) ? TEXT("body") : TEXT("body.");
                if (path_parse(l->arena, arena_join(l->arena, root, at->text), &rule->at, &fault) < 0)
                        setting_error(l, at, "invalid path %s in \"at\": " TEXT_F, quoted(l, at->text),
                                      TEXT_ARG(fault.message));
                buffer_putf(&b, " with " TEXT_F "%s" TEXT_F, TEXT_ARG(at->text), is ? " " : "", TEXT_ARG(rule->is));
        } else if (is && !setting_child(group, "at")) {
                setting_error(l, is, "\"is\" requires \"at\", the path of the value in the reply");
        }
        buffer_putf(&b, ": %s", WORDS[rule->means]);
        rule->detail = buffer_text(&b);
        return rule;
}

const ReplyRule *reply_rules_read(Loader *l, const Setting *channel)
{
        const Setting *list = setting_get(channel, "replies");
        const ReplyRule *first = NULL, **end = &first;
        for (const Setting *group = list ? list->first : NULL; group; group = group->next) {
                if (group->is_bad)
                        continue;
                ReplyRule *rule = rule_read(l, group);
                *end = rule;
                end = &rule->next;
        }
        return first;
}

/* Vendors write the same code as a number or as a string. */
static bool value_matches(const JsonValue *value, Text wanted)
{
        double number, wanted_number;
        if (json_type(value) == JSON_ABSENT || json_type(value) == JSON_NULL)
                return false;
        if (!wanted.data)
                return true;
        if (json_type(value) == JSON_BOOL)
                return text_is(wanted, json_is_true(value) ? "true" : "false");
        if (json_number(value, &number))
                return text_number(wanted, &wanted_number) && !(number < wanted_number || number > wanted_number);
        return json_text(value).data && text_equal(json_text(value), wanted);
}

const ReplyRule *reply_rule_find(const ReplyRule *rules, const Reply *reply, Arena *scratch)
{
        const JsonValue *root = NULL;
        if (rules)
                (void)json_read_in(scratch, text_without_bom(reply->body), &root);
        for (const ReplyRule *rule = rules; rule; rule = rule->next)
                if (rule->status == reply->status &&
                    (rule->at.count == 0 || value_matches(path_find_below(&rule->at, root, NULL), rule->is)))
                        return rule;
        return NULL;
}
