#include "deliver/calendar_entry.h"

#include <libical/ical.h>

#include "store/id.h"
#include "text/grapheme.h"
#include "text/sink.h"

enum {
        APPOINTMENT_MINUTES = 30, /* a case has no end time, and calendars hide an event without a length */
        NAME_CHARACTERS = 100
};

static icaltimetype ical_utc_time(WallTime t)
{
        return icaltime_from_timet_with_zone(t.us / SPAN_SECOND.us, 0, icaltimezone_get_utc_timezone());
}

/* Returns the event's UID. It is the same for all entries of a case, so that a later entry replaces the earlier one,
 * and it does not reveal the case's own UUID. */
static const char *event_uid(const Case *c, char buffer[static ID_TEXT_BYTES])
{
        return id_text(id_of_delivery(c->id, 0, 0, 0, TEXT("customer"), TEXT("calendar")), buffer).data;
}

static const char *event_summary(const Delivery *d, Arena *arena)
{
        const Language *language = delivery_language(d);
        const Text company = grapheme_excerpt(arena, d->about->channel->from_name, NAME_CHARACTERS);
        if (company.len == 0)
                return phrase(language, PHRASE("Your appointment"));
        return phrase_with(arena, language, PHRASE("Appointment with %company%"), { "company", company }).data;
}

static icalcomponent *event_new(const Delivery *d, WallTime start, icalproperty_status status, Arena *arena)
{
        char uid[ID_TEXT_BYTES];
        const Text organizer = arena_join(arena, TEXT("mailto:"), sink_mailto(arena, d->about->channel->from_address));
        const WallTime end = wall_add(start, span_times(SPAN_MINUTE, APPOINTMENT_MINUTES));
        return icalcomponent_vanew(
                ICAL_VEVENT_COMPONENT, icalproperty_new_uid(event_uid(d->about->c, uid)),
                icalproperty_new_sequence(d->sequence), icalproperty_new_dtstamp(ical_utc_time(d->due_at)),
                icalproperty_new_dtstart(ical_utc_time(start)), icalproperty_new_dtend(ical_utc_time(end)),
                icalproperty_new_summary(event_summary(d, arena)), icalproperty_new_organizer(organizer.data),
                icalproperty_new_status(status), NULL);
}

CalendarEntry calendar_entry_make(const Delivery *d, Arena *arena)
{
        const AboutCustomer *customer = d->about->customer;
        if (!customer || (!wall_is_set(customer->appointment) && !wall_is_set(customer->former_appointment)))
                return (CalendarEntry){ 0 };

        const bool cancels = !wall_is_set(customer->appointment);
        const icalproperty_method method = cancels ? ICAL_METHOD_CANCEL : ICAL_METHOD_PUBLISH;
        icalcomponent *event = cancels ? event_new(d, customer->former_appointment, ICAL_STATUS_CANCELLED, arena)
                                       : event_new(d, customer->appointment, ICAL_STATUS_CONFIRMED, arena);
        icalcomponent *calendar = icalcomponent_vanew(ICAL_VCALENDAR_COMPONENT, icalproperty_new_version("2.0"),
                                                      icalproperty_new_prodid("-//closedloop//closedloopd//EN"),
                                                      icalproperty_new_method(method), event, NULL);
        char *written = icalcomponent_as_ical_string_r(calendar);
        must(event && written);
        const CalendarEntry entry = { icalproperty_method_to_string(method), arena_text(arena, text_from(written)) };
        icalmemory_free_buffer(written);
        icalcomponent_free(calendar);
        return entry;
}
