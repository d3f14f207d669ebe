/* digest.h - one digest while it is made: digest_choice.c finds its figures and cases, digest_words.c says them. */
#pragma once

#include "access/access.h"
#include "base/number_set.h"
#include "report/scores.h"
#include "report/topics.h"
#include "stats/improvement.h"
#include "store/reporting.h"
#include "txn/batch.h"

enum {
        DIGEST_PERIODS = 4, /* its own, and those before it */
        VOICES_MAX = 32,    /* of a kind: the best cases by what is known before they are read */
        RULE_DAYS = 91      /* so far back rules are judged, and cases looked for that were won back in its days */
};
enum { DIGEST_BY_CAUSE, DIGEST_BY_REP };

/* A customer of whom it may speak. */
typedef struct Voice {
        int64_t number; /* of the case */
        bool is_in_time; /* it was won back, and reached as promised */
        double worth;
        WallTime asked_at, reached_at, closed_at; /* the first response and the first contact, as in the case's summary */
        Real second_score;
        double waited_seconds; /* what the case adds to FIGURE_WAIT */
        bool is_met_by_appointment;
        Text first_caller, caller; /* ids of who reached them first: at all, and since the case was last opened */
        Text cause;
        bool may_quote, is_forgotten;
        AccessLevel access; /* the reader's, to the case */
        Text words, ending; /* theirs, and the note of the close; without consent masked, and absent */
} Voice;

typedef struct Voices {
        Voice items[VOICES_MAX + 1];
        size_t count;
} Voices;

typedef struct NameList {
        Text *items;
        size_t count, capacity;
} NameList;

void name_add(Arena *arena, NameList *names, Text name); /* unless it is absent, or there already */

typedef struct RuleCount {
        int64_t closed, no_complaint;
} RuleCount;

typedef struct DigestImprovement {
        const Improvement *row;
        bool is_overdue, has_worked;
        ImprovementEffect effect; /* if it has worked */
} DigestImprovement;

typedef struct Digesting {
        Session *session;
        Arena *arena;
        WallTime now;
        Digest digest;
        WallTime links_until; /* unset: it has no links */
        bool has_stable_links;
        bool has_board, sees_all; /* the reader may open the reports; of the whole company */
        Reach reach;
        Principal principal; /* of the reader */

        /* by digest_choose() */
        const Config *config;
        const Person *reader;
        DigestRole role;
        FigureQuery query;
        int64_t days[DIGEST_PERIODS + 1]; /* its end, its first day, the first day of the period before, ... */
        FigureTable tables[DIGEST_PERIODS];
        ScoreLine scores, company_scores; /* the latter only beside a narrower scope */
        TopicRanking topics;
        Voices won, unhappy; /* who may be quoted first, then by weight */
        NameList callers;    /* ids, of all that were won back; only for a manager */
        NumberSet consents, wins; /* cases; only while it is chosen */
        Text added;          /* pilot_return_words(), where it shows what was kept */
        RuleCount *rules;    /* as the configuration has them */
        struct {
                int64_t number; /* of the case; 0: nothing is overdue */
                WallTime due_at;
                bool is_call;
        } promise;
        DigestImprovement *improvements; /* those that concern the reader */
        size_t improvement_count;
        Notation notation;

        JsonWriter *json; /* by digest_write() */
} Digesting;

Grouping digest_scope(const Config *config, Text id, Text *ret_name); /* the unit or department that is theirs, if any */
int digest_choose(Digesting *g) MUST_CHECK; /* -ENOENT: there is no such person */
bool digest_covers(const Fact *f, const void *digesting); /* is this one of the cases that it is about? */
int digest_write(Digesting *g, JsonWriter *w) MUST_CHECK; /* members of an open object */
