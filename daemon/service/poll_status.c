/* poll_status.c - reports the polled sources from their stored state, so every instance says the same. */
#include "config/source_poll.h"
#include "parts.h"

static PollRow poll_row_find(const Service *s, const Source *source)
{
        for (int i = 0; source->poll && i < s->overview.poll_count; i++)
                if (text_equal(s->overview.polls[i].topic, source->topic))
                        return s->overview.polls[i];
        return (PollRow){ 0 };
}

void poll_problems_add(const Service *s, const Source *source, Problems *list)
{
        const PollRow row = poll_row_find(s, source);
        problems_add_of_source(list, NOTICE_POLL_FAILED, "the survey platform or the source's poll options",
                               source->name, arena_text(list->arena, row.error), row.failing_since);
}

void poll_status(const Service *s, JsonWriter *w)
{
        json_field_open(w, "polls", '[');
        for (const Source *source = s->config->sources; source < s->config->sources + s->config->source_count;
             source++) {
                const PollRow row = poll_row_find(s, source);
                if (source->poll)
                        json_object(w, J_TEXT("source", source->name), J_TIME("polled_at", row.polled_at),
                                    J_INTEGER("produced", row.produced), J_TEXT("error", row.error),
                                    J_TIME("retry_at",
                                           wall_before(s->overview.at, row.retry_at) ? row.retry_at : WALL_NONE));
        }
        json_close(w, ']');
}
