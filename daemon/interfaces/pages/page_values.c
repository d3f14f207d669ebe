/* page_values.c - formats times and link tokens for the user of any page. */
#include "access/link.h"
#include "message/call_wording.h"
#include "page_parts.h"

Text page_time(const PageView *p, WallTime t)
{
        return wording_time(p->q->arena, &p->eyes, p->now, t, DAY_NEAR_AT);
}

Text page_deadline(const PageView *p, WallTime t)
{
        return wording_time(p->q->arena, &p->eyes, p->now, t, DAY_NEAR_LAST);
}

Text page_time_input_value(const PageView *p, WallTime t)
{
        const Civil local = zone_local(p->reader->zone, t);
        return arena_textf(p->q->arena, "%04d-%02d-%02dT%02d:%02d", local.year, local.month, local.day, local.hour,
                           local.minute);
}

void page_call_due_write(const PageView *p, const Case *c)
{
        const CallProgress progress = call_progress(c, p->now);
        const bool is_ahead = progress.stage == CALL_APPOINTMENT_AHEAD;
        const bool awaits_call = progress.stage != CALL_STAGE_MAX;
        const bool names_deadline = awaits_call && !is_ahead && !progress.is_deadline_met;
        json_members(&p->q->json, J_TEXT("ends", page_deadline(p, names_deadline ? c->window_ends_at : WALL_NONE)),
                     J_BOOL("has_ended", names_deadline && wall_before(c->window_ends_at, p->now)),
                     J_TEXT("appointment_at", page_time(p, is_ahead ? progress.appointment_at : WALL_NONE)),
                     J_TEXT("appointment_result", call_wording_appointment(c, &p->eyes, p->now, p->q->arena)));
}

Text page_token(const PageView *p, const Case *c, int32_t sequence)
{
        const Link link = { c->number,
                            sequence,
                            p->reader->id,
                            p->link.until,
                            c->id,
                            .is_stable = p->link.is_stable,
                            .key = person_key(p->reader) };
        return link_token(p->config->web.key.value, &link, p->q->arena);
}

Text page_listed_token(const PageView *p, const Case *c)
{
        return page_token(p, c, c->sequence);
}
