#include "own_records.h"

#include "intake/producer.h"

enum {
        SEARCHED_RECORDS = 10000 /* the most records that are searched in each partition */
};

#define CLOCK_SKEW SPAN_HOUR /* the tolerated difference between the clocks of two instances */

static bool header_time_is_since(Text header, WallTime since)
{
        WallTime at;
        bool has_zone;
        return header.len > 0 && wall_parse(header, &at, &has_zone) && !wall_before(at, since);
}

/* Lowers the partition's start offset to this record if it was polled or posted since the source's start. An older
 * polled or posted record resets the offset: it was written for an earlier database, which has also read the records
 * before it. */
static void start_offset_adjust(const OwnRecordSearch *s, const Record *record)
{
        const Text polled = record_header(record, POLL_HEADER), posted = record_header(record, WEBHOOK_HEADER);
        int64_t *offset = &s->offsets[record->place.partition];
        if (header_time_is_since(polled, s->is_explicit ? s->start : wall_sub(s->start, CLOCK_SKEW)) ||
            header_time_is_since(posted, s->is_explicit ? s->start : WALL_NONE))
                *offset = MIN_OF(*offset, record->place.offset);
        else if (polled.data || posted.data)
                *offset = s->ranges[record->place.partition].to;
}

static void on_records(void *userdata)
{
        const OwnRecordSearch *s = userdata;
        Text words;
        for (Record record; lookback_next(s->reader, &record);)
                start_offset_adjust(s, &record);
        if (!lookback_fetch(s->reader))
                s->done(s->userdata, lookback_error(s->reader, &words));
}

void own_records_search(OwnRecordSearch *search, sd_event *event, const Config *config, Text topic, int32_t partitions,
                        Arena *arena)
{
        LookRange *ranges = arena_array(arena, LookRange, (size_t)partitions);
        bool skips_records = false;
        for (int32_t i = 0; i < partitions; i++) {
                ranges[i] =
                        (LookRange){ i, MAX_OF(search->offsets[i] - SEARCHED_RECORDS, INT64_C(0)), search->offsets[i] };
                skips_records |= search->offsets[i] > 0;
        }
        search->ranges = ranges;
        const int r = skips_records ? lookback_new(event, config, topic, ranges, (size_t)partitions, WALL_NONE,
                                                   on_records, search, &search->reader)
                                    : 0;
        if (r < 0 || !skips_records)
                search->done(search->userdata, r);
}
