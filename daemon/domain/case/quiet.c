#include "case/delivery_key.h"
#include "case/quiet.h"

enum {
        MORNING_HOUR = 8,
        VALUE_BITS = 31, /* of a rank */
        MINUTE_BITS = 30
};

static const char *const list_kind_texts[LIST_KIND_MAX] = {
        [LIST_OF_ALERTS] = "alerts",   [LIST_OF_UPDATES] = "updates", [LIST_OF_WAITING] = "waiting",
        [LIST_OF_TOO_OLD] = "too-old", [LIST_OF_THANKS] = "thanks", [LIST_OF_COMMITMENTS] = "commitments",
        [LIST_OF_REVIEWS] = "reviews", [LIST_OF_SUMMARY] = "summary",
};
DEFINE_TEXT(ListKind, list_kind)

bool delivery_is_any_time(const Delivery *d, const Policy *policy)
{
        if (d->message == MESSAGE_REOPENED || delivery_is_customer_note(d)) /* see ladder_alert_owner() */
                return policy && d->why == RECIPIENT_OWNER && policy_alerts_any_time(policy);
        const int32_t step = delivery_step(d);
        return policy && step >= 0 && (size_t)step < policy->rung_count && policy->ladder[step].any_time;
}

static ListKind kind_named(Text name)
{
        for (ListKind kind = 0; kind < LIST_KIND_MAX; kind++)
                if (text_is(name, list_kind_texts[kind]))
                        return kind;
        return LIST_OF_UPDATES;
}

/* What a person has asked for, or set a time for, does not wait. */
static ListKind message_list_kind(const Delivery *d, const Policy *policy)
{
        if (d->message == MESSAGE_LIST)
                return kind_named(d->note);
        if (delivery_is_help_request(d) ||
            (d->message == MESSAGE_COMMITMENT_DUE && delivery_is_to_keeper(d)))
                return LIST_KIND_MAX;
        if (d->message == MESSAGE_WAITING_LIST && delivery_is_any_time(d, policy))
                return LIST_OF_UPDATES;
        return message_kind(d->message)->list;
}

/* An edit of an earlier message makes no sound. */
ListKind list_kind(const Delivery *d, const Policy *policy)
{
        return d->changes.data ? LIST_KIND_MAX : message_list_kind(d, policy);
}

/* Of this day, or of the next one on which they work. */
static WallTime morning_from(const Person *reader, int64_t day)
{
        Civil local = civil_from_days(day);
        WallTime open = hours_next_open(&reader->hours, reader->zone, zone_instant(reader->zone, &local));
        local = zone_local(reader->zone, open);
        if (local.hour > 0 || local.minute > 0)
                return open;
        local.hour = MORNING_HOUR;
        return hours_next_open(&reader->hours, reader->zone, zone_instant(reader->zone, &local));
}

WallTime list_morning(ListKind kind, const Person *reader, WallTime t)
{
        bool is_weekly = kind == LIST_OF_THANKS;
        Civil today = zone_local(reader->zone, t);
        int64_t day = civil_days(today.year, today.month, today.day) - (is_weekly ? today.weekday : 0);
        WallTime morning = morning_from(reader, day);
        return morning.us >= t.us ? morning : morning_from(reader, day + (is_weekly ? 7 : 1));
}

WallTime list_sending_time(const Delivery *d, const Person *reader, ListKind kind, WallTime now)
{
        const bool waits = reader && list_is_of_morning(kind);
        return wall_later(waits ? list_morning(kind, reader, d->due_at) : d->due_at, now);
}

/* The bits of positive numbers are in the order of the numbers (IEEE 754); the upper ones tell six digits apart. */
static int64_t value_bits(Response *r)
{
        FieldId field;
        int64_t bits = 0;
        const Value *value = r && field_find(r->fields, TEXT("value"), &field) ? response_value(r, field) : NULL;
        if (value && value->type == VALUE_NUMBER && value->number > 0)
                memcpy(&bits, &value->number, sizeof(bits));
        return bits >> (63 - VALUE_BITS);
}

/* One number, so that an index has the head of a list of any length. */
int64_t list_rank(const Case *c, Response *r)
{
        _Static_assert(SEVERITY_MAX <= 1 << (63 - VALUE_BITS - MINUTE_BITS), "room for each severity");
        int64_t weight = (c ? (int64_t)c->severity << VALUE_BITS : 0) + value_bits(r);
        int64_t minutes = c ? MAX_OF(c->window_ends_at.us, INT64_C(0)) / SPAN_MINUTE.us : 0;
        return minutes - (weight << MINUTE_BITS);
}
