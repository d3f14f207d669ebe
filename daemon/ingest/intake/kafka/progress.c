/* What the client does not tell: a partition that it has stopped to fetch, while all seems well. It happens, and nobody
 * would notice: the end of a log is heard of only when it is fetched. So of a partition from which nothing comes the
 * end is asked for, of whoever leads it. */
#include <stdio.h>

#include "base/clock.h"
#include "reading.h"

static const Span step_max = { 20 * INT64_C(1000000) }; /* time that being assigned again has to help */

void partition_moved(Intake *intake, Partition *p)
{
        p->moved_at = intake_now(intake);
        p->moved_to = p->next_offset;
        if (p->stalls == 0)
                return;
        p->stalls = 0;
        if (p->trouble == KAFKA_STUCK)
                p->trouble = KAFKA_OK;
}

void progress_read(Intake *intake, Partition *p, int64_t fetch_offset)
{
        bool has_moved = p->next_offset != p->moved_to || fetch_offset > MAX_OF(p->fetch_offset, p->next_offset);
        p->fetch_offset = fetch_offset;
        /* While there is no room, standing still is as it should be. */
        if (has_moved || intake->is_blocked)
                partition_moved(intake, p);
}

static Span patience_with(const Intake *intake, const Partition *p)
{
        Span after = intake->config->kafka.stuck_after;
        return p->stalls == 1 && step_max.us < after.us ? step_max : after;
}

static bool partition_is_idle(const Intake *intake, const Partition *p, MonoTime now)
{
        Span after = patience_with(intake, p);
        return p->state == PARTITION_READING && p->number < p->topic->known_count &&
               (p->trouble == KAFKA_OK || p->trouble == KAFKA_STUCK) && mono_since(now, p->moved_at).us >= after.us &&
               mono_since(now, p->asked_at).us >= after.us;
}

/* First only the partition, then the client: that takes all others along. */
static void partition_unstick(Intake *intake, Partition *p, int64_t end)
{
        p->trouble = KAFKA_STUCK;
        p->trusted_at = (MonoTime){ INT64_MAX }; /* only progress is a proof */
        snprintf(p->why, sizeof p->why, "no records are arriving at offset %" PRId64 ", though the log ends at %" PRId64,
                 p->next_offset, end);
        if (p->stalls++ == 0)
                (void)!partition_read(intake, p, p->next_offset); /* refused: it is new, and reported */
        else
                intake->wants_renewal = true;
}

static void end_note(Intake *intake, const rd_kafka_topic_partition_t *end)
{
        Partition *p = partition_find(intake, text_from(end->topic), end->partition);
        if (!p || p->state != PARTITION_READING || intake->is_blocked || end->err ||
            mono_since(intake_now(intake), p->moved_at).us < patience_with(intake, p).us)
                return;
        if (end->offset > MAX_OF(p->next_offset, p->fetch_offset) && p->next_offset == p->moved_to)
                partition_unstick(intake, p, end->offset);
        else if (end->offset <= p->next_offset && p->held_back == 0)
                p->drained_at = clock_wall();
}

static void ends_find(void *userdata)
{
        Intake *intake = userdata;
        (void)!offsets_ask(intake, intake->ends, KAFKA_REQUEST_TIMEOUT);
}

static void ends_found(void *userdata)
{
        Intake *intake = userdata;
        for (int i = 0; i < intake->ends->cnt; i++)
                end_note(intake, &intake->ends->elems[i]);
        rd_kafka_topic_partition_list_destroy(intake->ends);
        intake->ends = NULL;
        health_update(intake);
}

void progress_watch(Intake *intake)
{
        MonoTime now = intake_now(intake);
        /* Of brokers that are away, or a client that is just made anew, nothing can be said. */
        if (intake->ends || !intake->has_met || intake->is_down || intake->is_blocked ||
            intake->config->kafka.stuck_after.us == 0)
                return;
        rd_kafka_topic_partition_list_t *ends = rd_kafka_topic_partition_list_new(8);
        for (Partition *p = NULL; (p = partition_next(intake, p));) {
                if (!partition_is_idle(intake, p, now))
                        continue;
                p->asked_at = now;
                question_add(ends, p->topic->name, p->number, RD_KAFKA_OFFSET_END);
        }
        if (ends->cnt == 0) {
                rd_kafka_topic_partition_list_destroy(ends);
                return;
        }
        intake->ends = ends;
        job_thread_add(intake->worker, (Job){ ends_find, ends_found, intake });
}
