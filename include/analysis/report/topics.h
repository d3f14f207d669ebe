/* topics.h - ranks the configured topics by the stored comments that match them. Topics are evaluated when a report is read,
 * so a changed topic applies to the past, and an erased comment leaves no trace.
 * Errors:  those of the store. */
#pragma once

#include "config/taxonomy.h"
#include "report/request.h"
#include "store/reporting.h"

typedef struct TopicCount {
        const Category *topic;
        int64_t count, previous;
} TopicCount;

typedef struct TopicRanking {
        TopicCount *items; /* every topic, the most frequent first */
        size_t count;
        int64_t comments, unmatched; /* in the period; of these, in no topic */
} TopicRanking;

typedef bool (*TopicFilter)(const Fact *response, const void *userdata); /* see store_fact_responses() */

int topics_rank(const ReportRequest *request, TopicFilter includes, const void *userdata, TopicRanking *ret) MUST_CHECK;
int topics_write(const ReportRequest *request) MUST_CHECK; /* the answer of `topics` */
