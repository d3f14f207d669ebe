#include "report/topics.h"
#include "config/topic_cache.h"
#include "text/mask.h"

#include <stdlib.h>

typedef struct TopicScan {
        const ReportRequest *request;
        TopicFilter includes;
        const void *userdata;
        WallTime from, previous_until;
        Arena *scratch;
        TopicRanking ranking;
} TopicScan;

static int comment_tally_topics(const Fact *f, void *userdata)
{
        TopicScan *scan = userdata;
        const bool is_previous = wall_before(f->asked_at, scan->from);
        const JsonValue *fields;
        arena_reset(scan->scratch);
        if ((is_previous && !wall_before(f->asked_at, scan->previous_until)) || !scan->includes(f, scan->userdata) ||
            json_read_in(scan->scratch, f->fields, &fields) != JSON_FAULT_NONE)
                return 0;
        Response r = { 0 };
        response_read_fields(fields, &scan->request->config->fields, scan->scratch, &r);
        const Text comment = response_text(&r, FIELD_COMMENT);
        if (!comment.data || text_is(comment, WORDS_ERASED))
                return 0;
        const bool *matches = topics_match(scan->request->config, f->fields, fields, scan->scratch);
        bool is_matched = false;
        for (size_t i = 0; i < scan->ranking.count; i++) {
                TopicCount *t = &scan->ranking.items[i];
                if (!matches[i])
                        continue;
                is_matched = true;
                t->count += !is_previous;
                t->previous += is_previous;
        }
        scan->ranking.comments += !is_previous;
        scan->ranking.unmatched += !is_previous && !is_matched;
        return 0;
}

static int topic_count_compare(const void *a, const void *b)
{
        const TopicCount *x = a, *y = b;
        if (x->count != y->count)
                return x->count > y->count ? -1 : 1;
        return text_compare(x->topic->name, y->topic->name);
}

int topics_rank(const ReportRequest *request, TopicFilter includes, const void *userdata, TopicRanking *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(16384);
        const Taxonomy *taxonomy = request->config->reports.taxonomy;
        const ReportPeriod *period = &request->period;
        const Zone *zone = request->zone;
        TopicScan scan = {
                .request = request,
                .includes = includes,
                .userdata = userdata,
                .from = report_day_begins(zone, period->from),
                .previous_until = report_day_begins(zone, period->previous_until),
                .scratch = scratch,
                .ranking = { arena_array(request->arena, TopicCount, taxonomy->topic_count + 1),
                             taxonomy->topic_count },
        };
        for (size_t i = 0; i < taxonomy->topic_count; i++)
                scan.ranking.items[i].topic = &taxonomy->topics[i];
        const int r = store_response_facts(request->store, report_day_begins(zone, period->previous_from),
                                           zone_day_begins(zone, period->until), comment_tally_topics, &scan);
        if (r < 0)
                return r;
        qsort(scan.ranking.items, scan.ranking.count, sizeof(TopicCount), topic_count_compare);
        *ret = scan.ranking;
        return 0;
}

static bool response_is_in_readers_teams(const Fact *f, const void *userdata)
{
        const ReportRequest *request = userdata;
        return !request->under.count ||
               roster_is_under_any(&request->config->roster, f->rep, &request->under, request->now);
}

int topics_write(const ReportRequest *request)
{
        JsonWriter *w = request->json;
        TopicRanking ranking;
        const int r = topics_rank(request, response_is_in_readers_teams, request, &ranking);
        if (r < 0)
                return r;
        json_open(w, '{');
        report_head_write(request);
        json_members(w, J_INTEGER("comments", ranking.comments), J_INTEGER("unmatched", ranking.unmatched));
        json_field_open(w, "topics", '[');
        for (const TopicCount *t = ranking.items; t < ranking.items + ranking.count; t++)
                json_object(w, J_TEXT("name", t->topic->name),
                            J_TEXT("label", topic_label(t->topic, request->notation.language)),
                            J_TEXT("when", t->topic->when_text), J_INTEGER("count", t->count),
                            J_INTEGER("previous", t->previous));
        json_close(w, ']');
        json_close(w, '}');
        return 0;
}
