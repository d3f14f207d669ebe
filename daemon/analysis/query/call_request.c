#include "query/call_request.h"

#include "cases/actions.h"

bool case_awaits_call(const Case *c)
{
        return c->state == CASE_OPEN || follow_up_last(c->follow_ups, FOLLOW_UP_CALL);
}

static bool is_customers_message(const CaseEvent *e)
{
        if (!case_event_is_customers(e) || text_is(e->channel, CHANNEL_AUTOMATIC))
                return false;
        return e->kind == EVENT_PREFER || e->kind == EVENT_NOTE;
}

/* A contact that the customer's own written reply caused settles nothing. */
static bool settles_request(const EventRow *newest, int index)
{
        const CaseEvent *e = &newest[index].event;
        if (e->kind != EVENT_CONTACT && e->kind != EVENT_CLOSE)
                return false;
        return !text_is(e->door, DOOR_REPLY) && !events_is_undone(newest, index);
}

CallRequest call_request_find(const Case *c, const EventRow *newest, int count)
{
        CallRequest request = { 0 };
        if (!case_awaits_call(c))
                return request;

        bool is_booked_later = false;
        for (int i = 0; i < count && !settles_request(newest, i); i++) {
                const EventRow *row = &newest[i];
                if (row->event.kind == EVENT_APPOINTMENT && !events_is_undone(newest, i))
                        is_booked_later = true;
                if (!is_customers_message(&row->event))
                        continue;
                request.first = row;
                if (!request.latest)
                        request.latest = row;
                if (!request.timed && wall_is_set(row->event.due_at)) {
                        request.timed = row;
                        request.is_time_answered = is_booked_later;
                }
        }
        return request;
}

bool call_request_includes(const CallRequest *request, const EventRow *row)
{
        return request->first && row->sequence >= request->first->sequence && is_customers_message(&row->event);
}
