/* pilots.c - the commands `pilot` and `baseline`. */
#include "answers.h"
#include "commands/sheet.h"
#include "report/pilot_report.h"

/* False: the request has failed. */
static bool pilot_take(Request *q, OptionalInteger first, OptionalInteger last, Session *session, WallTime now,
                       PilotSheet *s)
{
        const Config *config = session_config(session);
        const int64_t tomorrow = zone_day(config->zone, now) + 1;
        WallTime from = WALL_NONE, until = zone_day_begins(config->zone, tomorrow);
        SheetReader reader;
        *s = (PilotSheet){ q->arena, &q->json, config };
        if (!sheet_reader(q, config, now, &reader) || !sheet_period(q, first, last, config->zone, &from, &until))
                return false;
        if (reader.under.count)
                return request_fail(q, ERROR_NOT_FOUND, "this report shows all units, so it is limited to "
                                                        "reports.readers");
        if (!config->pilot.is_on)
                return request_fail(q, ERROR_CONFIG,
                                    "no pilot is configured; add pilot = { }; to closedloopd.conf");
        s->notation = reader.notation;
        Reach reach;
        if (!sheet_reach(q, session, &(FigureQuery){ from, until, now }, &reach))
                return false;
        s->has_links = reach.has_cases;
        return store_answered(q, session,
                              pilot_make(session_store(session), config,
                                         wall_is_set(from) ? zone_day(config->zone, from) : 0,
                                         MIN_OF(zone_day(config->zone, until), tomorrow), now, q->arena, &s->pilot));
}

void command_pilot(Request *q, const PilotArgs *a, Session *session, WallTime now)
{
        PilotSheet s;
        if (pilot_take(q, a->from, a->until, session, now, &s))
                pilot_report_write(&s);
}

void command_baseline(Request *q, const BaselineArgs *a, Session *session, WallTime now)
{
        PilotSheet s;
        if (pilot_take(q, a->from, a->until, session, now, &s) &&
            store_answered(q, session, pilot_baseline(session_store(session), s.config, now, s.arena, &s.pilot)))
                pilot_baseline_write(&s);
}
