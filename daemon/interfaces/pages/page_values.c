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

/* Once an appointment has met the deadline, a time is named only when the call has become overdue after all. */
static WallTime shown_call_due_time(const Case *c, CallProgress progress, WallTime now)
{
        if (progress.stage == CALL_STAGE_MAX || progress.stage == CALL_APPOINTMENT_AHEAD)
                return WALL_NONE;
        if (!progress.is_deadline_met)
                return c->window_ends_at;
        return case_is_overdue(c, now) ? call_due_at(c) : WALL_NONE;
}

bool page_case_lacks_deadline(const PageView *p, const Case *c)
{
        return c->state == CASE_OPEN && c->mode == MODE_TOO_OLD && c->epoch <= 1 &&
               store_case_is_history(session_store(p->session), c->number) > 0;
}

void page_call_due_write(const PageView *p, const Case *c)
{
        const CallProgress progress = call_progress(c, p->now);
        const bool is_ahead = progress.stage == CALL_APPOINTMENT_AHEAD;
        const bool lacks_deadline = page_case_lacks_deadline(p, c);
        const WallTime due_at = lacks_deadline ? WALL_NONE : shown_call_due_time(c, progress, p->now);
        json_field_bool(&p->q->json, "is_only_waiting", lacks_deadline && !wall_is_set(c->agreed_at) && !is_ahead);
        json_members(&p->q->json, J_TEXT("ends", page_deadline(p, due_at)),
                     J_BOOL("has_ended", wall_is_set(due_at) && wall_before(due_at, p->now)),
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
