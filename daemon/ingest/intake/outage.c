/* outage.c - when Kafka is unwell: it is said once when that begins, once for each further cause, and once when it is
 * over; a load balancer is told after a while. */
#include "base/clock.h"
#include "base/notice.h"
#include "feeding.h"

static void outage_end(KafkaOutage *outage)
{
        if (!outage->was_well && outage->told == 0)
                notice_log_plain(NOTICE_KAFKA_AGAIN, ABOUT_NOTHING);
        else if (outage->told != 0)
                notice_log(NOTICE_KAFKA_AGAIN, ABOUT_NOTHING, "after %lld seconds",
                           (long long)(mono_since(clock_mono(), outage->since).us / 1000000));
        *outage = (KafkaOutage){ .was_well = true };
}

/* The words change all the time, with one broker's failure or another's: what is new is the cause. */
void on_health(void *userdata, KafkaHealth health, Text words)
{
        Feed *f = userdata;
        KafkaOutage *outage = &f->outage;
        if (health == KAFKA_OK) {
                outage_end(outage);
                return;
        }
        if (!outage->is_out)
                outage->since = clock_mono();
        outage->is_out = true;
        NoticeId notice = KAFKA_HEALTHS[health].notice;
        if (notice == NOTICE_MAX || outage->told & 1u << health)
                return;
        outage->told |= 1u << health;
        notice_log(notice, ABOUT_NOTHING, TEXT_F, TEXT_ARG(words));
}

bool feed_is_ready(const Feed *f)
{
        const KafkaOutage *outage = &f->outage;
        return outage->was_well &&
               (!outage->is_out || mono_since(clock_mono(), outage->since).us < f->config->kafka.unready_after.us);
}

WallTime outage_began_at(const KafkaOutage *outage)
{
        return outage->is_out ? (WallTime){ clock_wall().us - mono_since(clock_mono(), outage->since).us } : WALL_NONE;
}
