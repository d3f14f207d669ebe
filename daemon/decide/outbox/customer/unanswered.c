#include "outbox/unanswered.h"

bool event_is_reported_undelivered(const EventRow *newest, int index)
{
        for (int i = 0; i < index; i++)
                if (newest[i].event.kind == EVENT_UNDELIVERED && newest[i].event.keeps == newest[index].sequence)
                        return true;
        return false;
}

bool event_cancels_appointments(const CaseEvent *event)
{
        return event->kind == EVENT_CANCEL || (event->kind == EVENT_CLOSE && !case_event_is_nobodys(event));
}

bool event_counts_as_reply(const EventRow *newest, int index)
{
        const CaseEvent *answer = &newest[index].event;
        for (int i = 0; i < index && answer->kind == EVENT_APPOINTMENT; i++)
                if ((event_cancels_appointments(&newest[i].event) || newest[i].event.kind == EVENT_APPOINTMENT) &&
                    wall_before(newest[i].event.at, answer->due_at) && !events_is_undone(newest, i))
                        return false;
        return answer->answers && !events_is_undone(newest, index) && !event_is_reported_undelivered(newest, index);
}

int unanswered_messages_count(const EventRow *newest, int count, int32_t undelivered, const EventRow **ret_first)
{
        int found = 0;
        for (int i = 0; i < count; i++) {
                if (newest[i].sequence != undelivered && event_counts_as_reply(newest, i))
                        break;
                if (newest[i].event.wants_answer) {
                        *ret_first = &newest[i];
                        found++;
                }
        }
        return found;
}

bool confirmation_comment_lacks_staff_reply(const EventRow *newest, int count)
{
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                if (e->kind == EVENT_CONFIRM && !e->is_mark && (e->note.len > 0 || e->answers))
                        return true;
                if (e->kind != EVENT_ATTEMPT && event_counts_as_reply(newest, i))
                        break;
        }
        return false;
}

bool event_answers_customer(const EventRow *newest, int count, int32_t sequence)
{
        const EventRow *first;
        const int earlier_count = MIN_OF(sequence - 1, count);
        if (earlier_count <= 0)
                return false;
        const EventRow *earlier = newest + (count - earlier_count);
        return unanswered_messages_count(earlier, earlier_count, 0, &first) > 0 ||
               confirmation_comment_lacks_staff_reply(earlier, earlier_count);
}
