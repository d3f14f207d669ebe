/* reply_rule.h - implements a webhook channel's option `replies`, whose rules map a response's HTTP status and one
 * of its JSON values to a meaning. */
#pragma once

#include "config/loader.h"
#include "deliver/reply.h"

typedef enum ReplyMeaning {
        MEANS_ACCEPTED,
        MEANS_RETRY,
        MEANS_FAILED,
        MEANS_UNSUBSCRIBED,
        MEANS_INVALID,
        MEANS_BLOCKED,
        MEANS_MAX,
} ReplyMeaning;

struct ReplyRule {
        const ReplyRule *next;
        int status;
        Path at; /* the JSON path to test; if it has no segments, the status alone decides */
        Text is; /* the expected value; if absent, any value but null matches */
        ReplyMeaning means;
        Text detail; /* a readable description of the rule; it quotes nothing from the response */
};

const ReplyRule *reply_rules_read(Loader *l, const Setting *channel);
/* Returns the first rule that matches the reply, or NULL. */
const ReplyRule *reply_rule_find(const ReplyRule *rules, const Reply *reply, Arena *scratch);
