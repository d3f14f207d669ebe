/* rules.h - named conditions and what follows; every rule of every file is tried.
 * Pure; rules live in the Config's arena. */
#pragma once

#include "rules/expr.h"
#include "rules/policy.h"

typedef enum Severity {
        SEVERITY_LOW,
        SEVERITY_NORMAL,
        SEVERITY_HIGH,
        SEVERITY_CRITICAL,
        SEVERITY_MAX,
} Severity;

const char *severity_text(Severity severity);
bool severity_parse(Text text, Severity *ret);

typedef enum RuleThen {
        THEN_CALL,
        THEN_THANK,
        THEN_NOTE,
        THEN_REVIEW, /* tried only if the others leave the response unjudgeable, which it stays */
        THEN_MAX,
} RuleThen;

bool rule_then_parse(Text text, RuleThen *ret); /* "call", "thank", "note", "review" */

typedef struct Rule {
        Text name;
        Text when_text;
        const Expr *when;
        RuleThen then;
        Severity severity;    /* of THEN_CALL and THEN_REVIEW */
        const Policy *policy; /* likewise */
        bool overrides;
} Rule;

typedef struct RuleSet {
        const Rule *rules; /* in order of the files' names, then of the lines */
        size_t count;
        uint64_t scaled_fields; /* bit n: field n has a scale somewhere */
        bool has_review; /* written or default */
        /* If no review rule is written, this one lists every unclassified response that has a comment. It is not among
         * `rules`. NULL if a review rule is written, or no source maps a comment. */
        const Rule *default_review;
} RuleSet;

typedef enum VerdictKind {
        VERDICT_SATISFIED, /* no rule for a call matched */
        VERDICT_CALL,
        VERDICT_THANK,
        VERDICT_NOTE,
        VERDICT_UNJUDGEABLE, /* see rules_judge() */
        VERDICT_MAX,
} VerdictKind;

const char *verdict_kind_text(VerdictKind kind); /* "satisfied", "call", "thank", "note", "cannot be judged" */

enum {
        RULES_MAX = 256
};

typedef struct Verdict {
        VerdictKind kind;
        const Rule *rule;          /* the one that decided, or that asks for a review; NULL: none */
        uint8_t truths[RULES_MAX]; /* Truth of each rule, in order; behind the last rule nothing is set */
        uint64_t unreadable_fields; /* bit n: field n is unreadable, and a call or its severity depends on it */
} Verdict;

static inline Severity verdict_severity(const Verdict *verdict)
{
        return verdict->rule ? verdict->rule->severity : SEVERITY_NORMAL;
}

/* `overrides` first, then the most severe call, ties by order; then thank, then note.
 * Unjudgeable: no rule matched, there are rules that read scaled fields, and none of them judged. A rule judges by a
 * score that it knows: it is "no", or unknown for want of something else while the score denies it ("nps <= 6 or csat
 * <= 2" with an nps of 9 and no csat). "nps >= 9 and exists comment" is no where there is no comment, which makes
 * nobody satisfied who gave no score.
 * Also unjudgeable, however good its scores are: an unreadable value might have opened a case. */
void rules_judge(const RuleSet *rules, Response *r, Arena *scratch, Verdict *ret);

/* Why there is no call although the score is known and does not rule one out: a call rule cannot read a value, or lacks
 * one. Absent: there is no such rule. Not once the response is kept. */
Text rules_explain_near_miss(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *arena);

/* expr_words() of the most severe rule that asks for a call because of the customer's words. */
TextList rules_words(const RuleSet *rules, const Response *r, Arena *arena);
void rules_write_words(TextList words, JsonWriter *w); /* the member "words", if there are any */

/* The trail for `why`: one JSON array, an object a rule: rule, result, clause, decided, and its words if it has any. */
void rules_write_trail(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *scratch, JsonWriter *w);
/* Returns the same as a text in `memory`. */
Text rules_trail_json(const RuleSet *rules, const Verdict *verdict, Response *r, Arena *scratch, Arena *memory);
