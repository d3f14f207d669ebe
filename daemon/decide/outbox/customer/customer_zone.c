#include "outbox/customer_zone.h"

#include "calendar/zones.h"

static const CustomerLogRow *first_message_find(const CustomerHistory *h, bool with_zone)
{
        const CustomerLogRow *first = NULL;
        for (const CustomerLogRow *row = h->log; row < h->log + h->log_count; row++) {
                if (row->delivery == 0 || (with_zone && !row->zone.data))
                        continue;
                if (!first || row->row < first->row)
                        first = row;
        }
        return first;
}

/* Returns the zone of whoever had the case when the first message was sent, or has it now if none was. */
static const Zone *first_owner_zone(const Txn *tx, const Subject *s, const CustomerHistory *h)
{
        const CustomerLogRow *first = first_message_find(h, false);
        int later = 0;
        while (first && later < h->event_count && wall_before(first->at, h->events[later].event.at))
                later++;
        const EventRow *taken = events_last_owner(h->events + later, h->event_count - later);
        const Party owner =
                roster_party_or_leaver(&tx->config->roster, taken ? taken->event.owner : s->c.owner, tx->now);
        return party_is_somebody(owner) ? party_zone(owner) : tx->config->zone;
}

static Text zone_field_text(const Subject *s)
{
        FieldId field;
        if (!s->response || !field_find(s->response->fields, TEXT("time_zone"), &field))
                return TEXT_NONE;
        return text_trim(response_text(s->response, field));
}

const Zone *customer_zone(const Txn *tx, const Subject *s, const CustomerHistory *h, Arena *arena)
{
        const CustomerLogRow *stored = first_message_find(h, true);
        const Text name = stored ? stored->zone : zone_field_text(s);
        const Zone *owners = first_owner_zone(tx, s, h), *named;
        if (name.len == 0 || text_equal(name, owners->name))
                return owners;
        return zone_find(zone_cache_new(arena, NULL), name, &named) < 0 ? owners : named;
}
