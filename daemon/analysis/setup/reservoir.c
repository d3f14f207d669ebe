#include "setup/reservoir.h"

#include "setup/score_detect.h"

void reservoir_add(void *reservoir, Text record)
{
        Reservoir *r = reservoir;
        const uint64_t luck = text_hash((Text){ (const char *)&r->seen, sizeof(r->seen) }) >> 16;
        if (!record.data)
                return;
        const uint64_t slot = r->count < SAMPLE_RESPONSES_MAX ? r->count++ : luck % (r->seen + 1);
        if (slot < SAMPLE_RESPONSES_MAX)
                r->records[slot] = arena_text(r->arena, record);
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
        score_number_first(ret);
        return ret->count == 0 ? unreadable : NULL;
}
