/* overview.c - what is known of the store for whoever watches: asked for each second, and as of then. */
#include "outbox/recipient.h"
#include "parts.h"

#include "base/clock.h"
#include "config/source_poll.h"
#include "message/wording.h"
#include "store/counts.h"
#include "store/drills.h"
#include "store/responses.h"
#include "txn/subject.h"

static DrillRow drill_find(Session *session, Arena *arena)
{
        DrillRow *rows;
        int count = session_config(session)->drill.source ? store_drills(session_store(session), 2, arena, &rows) : 0;
        for (int i = 0; i < count; i++)
                if (rows[i].fault.data || wall_is_set(rows[i].told_at))
                        return rows[i];
        return (DrillRow){ 0 };
}

/* Anew when a case has changed its state, and each minute; but it gets no more than a hundredth of the time. */
static Recent recent_find(Session *session, const Recent *last, const StoreCounts *counts, WallTime now, Arena *arena)
{
        const Config *config = session_config(session);
        const MonoTime began = clock_mono();
        bool is_same = last->overdue == counts->overdue &&
                       memcmp(last->cases, counts->cases, sizeof(last->cases)) == 0 &&
                       last->at.us / SPAN_MINUTE.us == now.us / SPAN_MINUTE.us;
        if (is_same || mono_before(began, last->rests_until))
                return *last;
        const int64_t end = zone_day(config->zone, now) + 1;
        const FigureQuery query = { zone_day_begins(config->zone, end - RECENT_DAYS),
                                    zone_day_begins(config->zone, end), now };
        FigureTable table = { 0 };
        int r = figures_make(session_store(session), config, &query, arena, &table);
        Recent recent = { table.all, r < 0 ? WALL_NONE : now, .overdue = counts->overdue };
        memcpy(recent.cases, counts->cases, sizeof(recent.cases));
        recent.rests_until = mono_add(began, span_times(mono_since(clock_mono(), began), 100));
        return recent;
}

static UnattendedDuty unattended_describe(const Config *config, const DutyPlan *plan, DutyGap gap, WallTime now,
                                          Arena *arena)
{
        const Reader reader = { config->zone, language_find(TEXT("en")) };
        const Text subject = gap.absent ? party_name((Party){ gap.absent }) : plan->rota;
        const Text time = wording_time(arena, &reader, now, gap.at, DAY_NAMED_AT);
        return (UnattendedDuty){
                arena_text(arena, subject),
                arena_textf(arena, "nobody is on duty " TEXT_F ", because " TEXT_F " %s", TEXT_ARG(time),
                            TEXT_ARG(subject), gap.absent ? "is away" : "skips its usual shift"),
        };
}

static void unattended_find(Session *session, WallTime now, Overview *o)
{
        const Config *config = session_config(session);
        const Staff staff = { &config->roster, session_absences(session), .now = now };
        o->unattended = arena_array(o->arena, UnattendedDuty, config->duty_plan_count + 1);
        for (const DutyPlan *plan = config->duty_plans; plan < config->duty_plans + config->duty_plan_count; plan++) {
                const DutyGap gap = duty_gap_find(plan, &staff);
                if (!wall_is_set(gap.at))
                        continue;
                const UnattendedDuty found = unattended_describe(config, plan, gap, now, o->arena);
                size_t i = 0;
                while (i < o->unattended_count && !text_equal(o->unattended[i].subject, found.subject))
                        i++;
                if (i == o->unattended_count)
                        o->unattended[o->unattended_count++] = found;
        }
}

static void overview_run(void *userdata, Session *session, WallTime now)
{
        Service *s = userdata;
        Overview *o = &s->overview_found;
        *o = (Overview){ .arena = arena_new(4096), .at = now };
        if (store_counts(session_store(session), now, &o->counts) < 0)
                o->counts = s->overview.counts; /* the last figures stay */
        if (query_waiting(session, now, o->arena, o->waits, WAITS_MAX, &o->wait_count) < 0)
                o->wait_count = 0;
        if (o->counts.deliveries_failed > 0)
                o->given_up = query_given_up(session, now, s->overview.given_up);
        if (session_config(session)->customers.channel)
                (void)!customer_faults_load(session_store(session), now, o->arena, o->customer_faults);
        o->anonymous_count = store_anonymous(session_store(session), ANONYMOUS_MAX, o->arena, &o->anonymous);
        Txn tx = txn_new(session, o->arena, now);
        o->operators = recipient_operators(&tx);
        o->silences = session_silences(session).count;
        o->company = company_find(session_store(session), now, o->arena);
        o->consistency = consistency_check(session, now, s->overview.consistency);
        if (store_last_restore(session_store(session), WALL_NEVER, &o->restore) < 0)
                o->restore = s->overview.restore;
        if (funnel_load(session_store(session), now, o->arena, &o->funnel) < 0)
                o->funnel = s->overview.funnel;
        if (config_has_polls(session_config(session)))
                o->poll_count = store_polls(session_store(session), o->arena, &o->polls);
        o->drill = drill_find(session, o->arena);
        unattended_find(session, now, o);
        if (session_config(session)->reports.is_watched)
                o->recent = recent_find(session, &s->overview.recent, &o->counts, now, o->arena);
}

static void overview_done(void *userdata)
{
        Service *s = userdata;
        (void)arena_free(s->overview.arena);
        s->overview = s->overview_found;
        if (s->clock.doubt.is_open) /* steps are held on purpose */
                s->overview.consistency.found.steps_overdue = 0;
        s->overview_found.arena = NULL;
        s->overview_is_asked = false;
        feed_events_write(s->feed, s->overview.counts.events_out);
        feed_letters_budget(s->feed, s->overview.counts.dead_letter_bytes, 0);
}

void service_overview_ask(Service *s)
{
        if (!s->overview_is_asked)
                viewer_ask(s->viewer, s->config, (Call){ .run = overview_run, .done = overview_done, .userdata = s });
        s->overview_is_asked = true;
        audit_watch_poll(&s->audit);
}
