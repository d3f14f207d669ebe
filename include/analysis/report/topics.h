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
        TopicCount *items; /* All configured topics, the most frequent first. */
        size_t count;
        int64_t comments, unmatched; /* The number of comments in the period, and how many of them match no topic. */
} TopicRanking;

/* Returns true if a response should be counted. Its argument is a row of store_response_facts(). */
typedef bool (*TopicFilter)(const Fact *response, const void *userdata);

int topics_rank(const ReportRequest *request, TopicFilter includes, const void *userdata, TopicRanking *ret) MUST_CHECK;
int topics_write(const ReportRequest *request) MUST_CHECK; /* Writes the JSON result of the `topics` command. */
