#include "recent.h"

#include <errno.h>

#include "base/clock.h"

static void next_source_read(RecentScan *recent)
{
        Request *q = recent->q;
        const Config *config = *q->backend->config;
        for (; recent->source < config->source_count; recent->source++) {
                recent->reread.source = arena_text(q->arena, config->sources[recent->source].name);
                recent->reread.read = 0;
                const char *reason = feed_reread(q->backend->feed, &recent->reread);
                if (!reason)
                        return;
                recent->error = arena_textf(q->arena, "source %s: %s", recent->reread.source.data, reason);
        }
        recent->done(recent);
}

static void on_record(Reread *reread, const Record *record, const char *error)
{
        RecentScan *recent = reread->userdata;
        recent->look(recent, record, error);
}

static void on_source_done(Reread *reread)
{
        RecentScan *recent = reread->userdata;
        recent->read += reread->read;
        if (reread->error < 0)
                recent->error = reread->words;
        /* After a Kafka timeout, skip the remaining sources, which would each time out too. */
        recent->source = reread->error == -ETIMEDOUT ? SIZE_MAX : recent->source + 1;
        reread->error = 0;
        next_source_read(recent);
}

void recent_read(RecentScan *recent)
{
        if (!wall_is_set(recent->since))
                recent->since = wall_sub(clock_wall(), span_times(SPAN_DAY, LOOK_BACK_DAYS));
        recent->q->is_quick = false;
        recent->reread = (Reread){ .arena = recent->q->arena,
                                   .partition = -1,
                                   .from = -1,
                                   .to = -1,
                                   .since = recent->since,
                                   .look = on_record,
                                   .done = on_source_done,
                                   .userdata = recent };
        next_source_read(recent);
}
