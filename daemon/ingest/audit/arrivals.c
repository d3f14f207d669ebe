/* arrivals.c - tracks when records arrived by sampling the partitions' end offsets. A record's timestamp is
 * unreliable, because the producer can set it freely. The samples (marks) give the offsets at which a period began,
 * and the number of records per day. */
#include "checks.h"
#include "math/rhythm.h"

#define MARKS_KEPT span_times(SPAN_DAY, 35)

static int offset_mark_record(Store *store, const Config *config, const OffsetMark *mark, int64_t last_offset)
{
        const Source *source = config_source_of(config, mark->topic);
        const int64_t today = zone_day(config->zone, mark->at);
        if (!source || source == config->acts || last_offset == mark->next_offset)
                return 0;
        const int r = store_offset_mark_add(store, mark, wall_sub(mark->at, MARKS_KEPT));
        if (r < 0 || last_offset < 0 || last_offset > mark->next_offset)
                return r;
        return store_source_day_add(store, source->name, today, mark->next_offset - last_offset, today - RHYTHM_DAYS);
}

static int offset_marks_record(Session *session, const OffsetMark *marks, size_t count)
{
        Store *store = session_store(session);
        OffsetMark *last = NULL;
        int last_count = 0;
        for (size_t i = 0; i < count; i++) {
                int64_t last_offset = -1;
                if (i == 0 || !text_equal(marks[i].topic, marks[i - 1].topic)) {
                        last_count = store_offset_marks_up_to_or_first(store, marks[i].topic, WALL_NEVER,
                                                                       session_scratch(session), &last);
                        if (last_count < 0)
                                return last_count;
                }
                for (int j = 0; j < last_count; j++)
                        last_offset = last[j].partition == marks[i].partition ? last[j].next_offset : last_offset;
                const int r = offset_mark_record(store, session_config(session), &marks[i], last_offset);
                if (r < 0)
                        return r;
        }
        return 0;
}

int audit_record_arrivals(Session *session, const OffsetMark *marks, size_t count)
{
        Store *store = session_store(session);
        const int r = store_begin(store);
        return store_end(store, r < 0 ? r : offset_marks_record(session, marks, count));
}

/* If the period begins before the first marks, the lowest offsets of the responses stored during the period are
 * added, so that the audit covers at least those responses. */
int arrival_offsets_load(Audit *a, Store *store)
{
        OffsetMark *stored = NULL;
        const int count = store_offset_marks_up_to_or_first(store, a->source->topic, a->since, a->arena, &a->arrivals);
        bool is_marked = count > 0;
        for (int i = 0; i < count; i++)
                is_marked &= !wall_before(a->since, a->arrivals[i].at);
        a->arrival_count = (size_t)MAX_OF(count, 0);
        if (count < 0 || is_marked)
                return MIN_OF(count, 0);
        const int more =
                store_lowest_response_offsets(store, a->source->topic, a->since, a->source->max_age, a->arena, &stored);
        size_t capacity = a->arrival_count;
        for (int i = 0; i < more; i++) {
                a->arrivals = arena_grow(a->arena, a->arrivals, a->arrival_count, &capacity, sizeof(OffsetMark));
                a->arrivals[a->arrival_count++] = stored[i];
        }
        return MIN_OF(more, 0);
}
