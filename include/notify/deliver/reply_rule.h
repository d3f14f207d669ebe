/* reply_rule.h - a webhook channel's option `replies`: what a status and one JSON value of the response mean. */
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
        Path at; /* without segments: the status alone decides */
        Text is; /* absent: any value */
        ReplyMeaning means;
        Text detail; /* for people; it has nothing of the response */
};

const ReplyRule *reply_rules_read(Loader *l, const Setting *channel);
/* The first rule that matches, or NULL. */
const ReplyRule *reply_rule_find(const ReplyRule *rules, const Reply *reply, Arena *scratch);
