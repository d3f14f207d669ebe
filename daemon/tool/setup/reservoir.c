#include "setup/reservoir.h"

#include "detect/score_detect.h"

enum {
        RESERVOIR_BYTES_MAX = 16 << 20 /* Parsed records need ten times as much memory. */
};

/* Returns the bytes that a record counts towards the limit. A record beyond SAMPLE_RECORD_BYTES_MAX is never parsed,
 * so the excess does not count. */
static size_t record_counted_bytes(Text record)
{
        return MIN_OF(record.len, (size_t)SAMPLE_RECORD_BYTES_MAX);
}

void reservoir_add(void *reservoir, Text record)
{
        Reservoir *r = reservoir;
        const uint64_t luck = text_hash((Text){ (const char *)&r->seen, sizeof(r->seen) }) >> 16;
        if (!record.data)
                return;
        const uint64_t slot = r->is_full ? luck % (r->seen + 1) : r->count++;
        if (slot < r->count) {
                r->bytes += record_counted_bytes(record) - record_counted_bytes(r->records[slot]);
                r->records[slot] = arena_text(r->arena, record);
        }
        r->is_full |= r->count == SAMPLE_RESPONSES_MAX || r->bytes > RESERVOIR_BYTES_MAX;
        while (r->bytes > RESERVOIR_BYTES_MAX) {
                Text *dropped = &r->records[(luck >> 24) % r->count];
                r->bytes -= record_counted_bytes(*dropped);
                *dropped = r->records[--r->count];
        }
        r->seen++;
}

const char *sample_read_file(ResponseFile *file, ResponseSample *ret)
{
        Reservoir r = { file->arena };
        const char *fault = response_file_read(file, reservoir_add, &r), *unreadable = NULL;
        if (fault)
                return fault;
        *ret = (ResponseSample){ file->arena, .questions = file->questions };
        for (size_t i = 0; i < r.count; i++)
                if ((fault = sample_add(ret, r.records[i])))
                        unreadable = fault;
        sample_analyse(ret);
        score_menu_renumber_if_uncertain(ret);
        if (ret->leaf_count >= SAMPLE_LEAVES_MAX)
                response_file_warn(file, arena_textf(file->arena,
                                                     "only the first %d columns are searched for the score and the "
                                                     "other fields; select a later one with an option such as --score",
                                                     SAMPLE_LEAVES_MAX));
        return ret->count == 0 ? unreadable : NULL;
}
