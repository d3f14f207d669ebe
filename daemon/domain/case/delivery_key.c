#include "case/delivery_key.h"

DeliveryKey delivery_key_of_step(int32_t step, int32_t occurrence)
{
        return (DeliveryKey){ step, occurrence };
}

DeliveryKey delivery_key_of_event(int32_t sequence, int32_t occurrence)
{
        return (DeliveryKey){ -sequence, occurrence };
}

DeliveryKey delivery_key_plain(int64_t number)
{
        return (DeliveryKey){ RUNG_PLAIN, (int32_t)number };
}

DeliveryKey delivery_key_unique(void)
{
        return (DeliveryKey){ RUNG_PLAIN, OCCURRENCE_OWN };
}

DeliveryKey delivery_key_of_sign_in_link(WallTime now, Span period, Text expired)
{
        const uint64_t period_number = (uint64_t)(now.us / period.us);
        return (DeliveryKey){ RUNG_OF_LINKS, (int32_t)((text_hash(expired) + period_number) & INT32_MAX) };
}

DeliveryKey delivery_key_of_team_link(Text scope)
{
        return (DeliveryKey){ RUNG_OF_TEAM_LINKS, (int32_t)(text_hash(scope) & INT32_MAX) };
}

DeliveryKey delivery_key_of_digest(int64_t digest)
{
        return (DeliveryKey){ RUNG_OF_DIGESTS, (int32_t)digest };
}

DeliveryKey delivery_key_of_sync(void)
{
        return (DeliveryKey){ RUNG_OF_SYNC, 0 };
}

DeliveryKey delivery_key_of_work_list(WallTime changed_at)
{
        return (DeliveryKey){ RUNG_OF_WORK_LISTS, (int32_t)(changed_at.us / SPAN_MINUTE.us) };
}

DeliveryKey delivery_key_of_leaver(int64_t last_day)
{
        return (DeliveryKey){ -MESSAGE_HANDED_ON, (int32_t)last_day };
}

DeliveryKey delivery_key_of_summary_line(int64_t day, int32_t follow_up_number)
{
        return (DeliveryKey){ RUNG_OF_SUMMARIES - (int32_t)day, follow_up_number };
}

DeliveryKey delivery_key_for_customer(Message message, int32_t sequence, const FollowUp *appointment, bool is_repeat)
{
        enum {
                RUNGS_PER_EVENT = 64
        };
        _Static_assert((int)MESSAGE_MAX <= (int)RUNGS_PER_EVENT, "each kind of message needs a rung");

        DeliveryKey key = { RUNG_OF_CUSTOMERS - (int32_t)message, 0 };
        if (is_repeat)
                key.rung -= RUNGS_PER_EVENT * sequence;

        if (message == MESSAGE_CUSTOMER_APPOINTMENT)
                key.occurrence = appointment->number;
        else if (message > MESSAGE_CUSTOMER_TRIED)
                key.occurrence = sequence;
        return key;
}

DeliveryKey delivery_key_of_delegate_notice(int64_t first_day_away, const FollowUp *follow_up)
{
        return (DeliveryKey){ RUNG_OF_COVER - (int32_t)first_day_away, follow_up->number };
}

DeliveryKey delivery_key_of_receipt(CaseId reply)
{
        return (DeliveryKey){ RUNG_OF_REPLIES, reply.bytes[12] << 16 | reply.bytes[13] << 8 | reply.bytes[14] };
}
