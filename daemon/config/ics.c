#include "config/ics.h"

#include <libical/ical.h>
#include <stdlib.h>
#include <strings.h>

#include "config/zones.h"

enum {
        STEPS_OF_RULES_MAX = 200000, /* of one calendar */
        DEPTH_MAX = 8,               /* the library would follow any number of BEGINs down the stack */
};

/* A date that is taken out of the series with this UID. */
typedef struct IcsException {
        Text uid;
        IcsTime at;
} IcsException;

typedef struct IcsReader {
        Arena *arena;
        ZoneCache *zones;
        icalcomponent *calendar;
        WallTime from, until;
        IcsEvents events;
        IcsException *exceptions;
        size_t exception_count, exception_capacity;
        int steps;
        const char *fault;
} IcsReader;

/* One VEVENT. */
typedef struct IcsSeries {
        IcsEvent event;
        Text uid; /* absent: no exception is about it */
        icalproperty *start;
        int64_t lasts_us;
} IcsSeries;

#define EACH_PROPERTY(p, c, kind)                                            \
        for (icalproperty *p = icalcomponent_get_first_property(c, kind); p; \
             p = icalcomponent_get_next_property(c, kind))

WallTime ics_instant(IcsTime t, const Zone *zone)
{
        Civil local = civil_from_us(t.us);
        return t.is_local ? zone_instant(zone, &local) : (WallTime){ t.us };
}

static Civil civil_of(IcsReader *r, icaltimetype t)
{
        if (civil_is_date(t.year, t.month, t.day))
                return (Civil){ t.year,         (int8_t)t.month,  (int8_t)t.day,
                                (int8_t)t.hour, (int8_t)t.minute, (int8_t)t.second };
        r->fault = "there is no such date";
        return civil_from_us(0);
}

/* In the zone that the property names: the system's of that name, else the calendar's own, as Outlook writes them. */
static IcsTime time_of(IcsReader *r, icalproperty *p, icaltimetype t)
{
        icalparameter *tzid = icalproperty_get_first_parameter(p, ICAL_TZID_PARAMETER);
        const char *name = tzid ? icalparameter_get_tzid(tzid) : NULL;
        Civil local = civil_of(r, t);
        const Zone *zone;
        if (t.is_date || icaltime_is_utc(t) || !name)
                return (IcsTime){ civil_to_us(&local), t.is_date || !icaltime_is_utc(t) };
        if (zone_load(r->zones, text_from(name), &zone) >= 0)
                return (IcsTime){ zone_instant(zone, &local).us, false };
        icaltimezone *own = icalcomponent_get_timezone(r->calendar, name);
        if (!own)
                r->fault = "its time zone is not known";
        return (IcsTime){ civil_to_us(&local) - icaltimezone_get_utc_offset(own, &t, NULL) * SPAN_SECOND.us, false };
}

static IcsTime value_of(IcsReader *r, icalproperty *p)
{
        return time_of(r, p, icalvalue_get_datetimedate(icalproperty_get_value(p)));
}

static int exception_order(const void *left, const void *right)
{
        const IcsException *a = left, *b = right;
        return a->at.us != b->at.us ? (a->at.us < b->at.us ? -1 : 1) : text_compare(a->uid, b->uid);
}

static Text uid_of(IcsReader *r, icalcomponent *event)
{
        const char *uid = icalcomponent_get_uid(event);
        return uid ? text_from(uid) : arena_textf(r->arena, "%p", (void *)event);
}

static void exception_add(IcsReader *r, Text uid, IcsTime at)
{
        r->exceptions =
                arena_grow(r->arena, r->exceptions, r->exception_count, &r->exception_capacity, sizeof(IcsException));
        r->exceptions[r->exception_count++] = (IcsException){ uid, at };
}

/* Also as it is written: some name the day of a series of whole days as its midnight in a zone. */
static void exceptions_read(IcsReader *r, icalcomponent *event)
{
        EACH_PROPERTY (p, event, ICAL_ANY_PROPERTY) {
                if (icalproperty_isa(p) != ICAL_EXDATE_PROPERTY && icalproperty_isa(p) != ICAL_RECURRENCEID_PROPERTY)
                        continue;
                Civil written = civil_of(r, icalvalue_get_datetimedate(icalproperty_get_value(p)));
                exception_add(r, TEXT_NONE, value_of(r, p));
                if (written.hour == 0 && written.minute == 0 &&
                    !icaltime_is_utc(icalvalue_get_datetimedate(icalproperty_get_value(p))))
                        exception_add(r, TEXT_NONE, (IcsTime){ civil_to_us(&written), true });
        }
        /* Only now: to look for it would have moved the walk above. */
        for (size_t i = r->exception_count; i > 0 && !r->exceptions[i - 1].uid.data; i--)
                r->exceptions[i - 1].uid = uid_of(r, event);
}

static bool is_excepted(const IcsReader *r, Text uid, int64_t us)
{
        const IcsException sought = { uid, { us } };
        return uid.data && r->exception_count > 0 &&
               bsearch(&sought, r->exceptions, r->exception_count, sizeof(sought), exception_order);
}

static void occurrence_add(IcsReader *r, const IcsSeries *s, IcsTime from, int64_t lasts_us)
{
        IcsEvent e = s->event;
        e.from = e.until = from;
        e.until.us += lasts_us;
        if (lasts_us <= 0 || e.until.us < r->from.us - SPAN_DAY.us || from.us > r->until.us ||
            is_excepted(r, s->uid, from.us))
                return;
        r->events.items = arena_grow(r->arena, r->events.items, r->events.count, &r->events.capacity, sizeof(e));
        r->events.items[r->events.count++] = e;
}

/* By the clock on the wall, of which the library is told no zone; so an end in UTC is ours to see. */
static void rule_follow(IcsReader *r, const IcsSeries *s, struct icalrecurrencetype rule)
{
        icaltimetype first = icalproperty_get_dtstart(s->start);
        int64_t end_us = r->until.us;
        if (!icaltime_is_null_time(rule.until))
                end_us = MIN_OF(end_us,
                                time_of(r, s->start, rule.until).us + (rule.until.is_date ? SPAN_DAY.us - 1 : 0));
        rule.until = icaltime_from_timet_with_zone(end_us / SPAN_SECOND.us + 86400, first.is_date, NULL);
        int left = rule.count > 0 ? rule.count : INT32_MAX;
        rule.count = 0;
        icalrecur_iterator *walk = rule.freq >= ICAL_DAILY_RECURRENCE ? icalrecur_iterator_new(rule, first) : NULL;
        if (!walk) {
                r->fault = "its rule gives no day, or is one of hours";
                return;
        }
        for (icaltimetype t; left-- > 0 && !r->fault && !icaltime_is_null_time(t = icalrecur_iterator_next(walk));) {
                IcsTime from = time_of(r, s->start, t);
                if (++r->steps > STEPS_OF_RULES_MAX)
                        r->fault = "the rules of this calendar give too many dates";
                if (from.us <= end_us && icaltime_compare(t, first) != 0)
                        occurrence_add(r, s, from, s->lasts_us);
        }
        icalrecur_iterator_free(walk);
}

static void date_follow(IcsReader *r, const IcsSeries *s, icalproperty *p)
{
        struct icaldatetimeperiodtype date = icalproperty_get_rdate(p);
        if (!icaltime_is_null_time(date.time)) {
                occurrence_add(r, s, time_of(r, p, date.time), s->lasts_us);
                return;
        }
        IcsTime from = time_of(r, p, date.period.start);
        occurrence_add(r, s, from,
                       icaltime_is_null_time(date.period.end)
                               ? icaldurationtype_as_int(date.period.duration) * SPAN_SECOND.us
                               : time_of(r, p, date.period.end).us - from.us);
}

static Text address_of(IcsReader *r, icalcomponent *event, icalproperty_kind kind)
{
        if (icalcomponent_count_properties(event, kind) != 1)
                return TEXT_NONE;
        const char *uri =
                icalvalue_get_caladdress(icalproperty_get_value(icalcomponent_get_first_property(event, kind)));
        return uri && strncasecmp(uri, "mailto:", 7) == 0 ? arena_text(r->arena, text_from(uri + 7)) : TEXT_NONE;
}

/* The library drops what it cannot read, and notes that. Of a description nobody misses anything. */
static bool has_lost_a_time(icalcomponent *event)
{
        static const char *const names[] = {
                "DTSTART", "DTEND", "DURATION", "RRULE", "RDATE", "EXDATE", "RECURRENCE-ID"
        };
        EACH_PROPERTY (p, event, ICAL_XLICERROR_PROPERTY)
                for (size_t i = 0; i < COUNT_OF(names); i++)
                        if (strstr(icalproperty_get_xlicerror(p), names[i]))
                                return true;
        return false;
}

/* Many write a single day with itself as its end. */
static int64_t length_of(IcsReader *r, icalcomponent *event, icalproperty *start)
{
        icalproperty *end = icalcomponent_get_first_property(event, ICAL_DTEND_PROPERTY);
        icalproperty *lasts = icalcomponent_get_first_property(event, ICAL_DURATION_PROPERTY);
        int64_t us = end     ? value_of(r, end).us - value_of(r, start).us
                     : lasts ? icaldurationtype_as_int(icalproperty_get_duration(lasts)) * SPAN_SECOND.us
                             : 0;
        if (us < 0)
                r->fault = "it ends before it begins";
        return us == 0 && icalproperty_get_dtstart(start).is_date ? SPAN_DAY.us : us;
}

static void event_read(IcsReader *r, icalcomponent *event)
{
        IcsSeries s = { .start = icalcomponent_get_first_property(event, ICAL_DTSTART_PROPERTY) };
        if (icalcomponent_get_status(event) == ICAL_STATUS_CANCELLED)
                return;
        if (!s.start || has_lost_a_time(event)) {
                r->fault = "a date or rule of it cannot be read; a day is written DTSTART;VALUE=DATE:20261225";
                return;
        }
        s.event.summary = arena_text(r->arena, text_from(icalcomponent_get_summary(event)));
        s.event.organizer = address_of(r, event, ICAL_ORGANIZER_PROPERTY);
        s.event.attendee = address_of(r, event, ICAL_ATTENDEE_PROPERTY);
        s.uid = icalcomponent_get_first_property(event, ICAL_RECURRENCEID_PROPERTY) ? TEXT_NONE : uid_of(r, event);
        s.lasts_us = length_of(r, event, s.start);
        occurrence_add(r, &s, value_of(r, s.start), s.lasts_us);
        EACH_PROPERTY (p, event, ICAL_RRULE_PROPERTY)
                if (!r->fault)
                        rule_follow(r, &s, icalproperty_get_rrule(p));
        EACH_PROPERTY (p, event, ICAL_RDATE_PROPERTY)
                date_follow(r, &s, p);
}

/* By its place, not its words: those may say why somebody is away. */
static void events_walk(IcsReader *r, void (*read)(IcsReader *r, icalcomponent *event))
{
        icalcompiter walk = icalcomponent_begin_component(r->calendar, ICAL_VEVENT_COMPONENT);
        for (int number = 1; !r->fault && icalcompiter_deref(&walk); number++, (void)icalcompiter_next(&walk)) {
                read(r, icalcompiter_deref(&walk));
                if (r->fault)
                        r->fault = arena_textf(r->arena, "event %d: %s", number, r->fault).data;
        }
}

static bool is_whole(Text content)
{
        int depth = 0;
        for (Text line; depth >= 0 && depth <= DEPTH_MAX && text_split(&content, '\n', &line);)
                depth += (strncasecmp(line.data, "BEGIN", 5) == 0) - (strncasecmp(line.data, "END:", 4) == 0);
        return depth == 0;
}

const char *ics_read(Text content, WallTime from, WallTime until, Arena *arena, IcsEvents *ret)
{
        IcsReader r = { .arena = arena, .zones = zone_cache_new(arena, NULL), .from = from, .until = until };
        content = arena_join(arena, text_starts(content, TEXT("\xEF\xBB\xBF")) ? text_from_offset(content, 3) : content,
                             TEXT("\n"));
        if (!text_is_utf8(content))
                return "it is not UTF-8";
        r.calendar = is_whole(content) ? icalparser_parse_string(content.data) : NULL;
        if (!r.calendar || icalcomponent_isa(r.calendar) != ICAL_VCALENDAR_COMPONENT)
                r.fault = "it is not one whole calendar, from BEGIN:VCALENDAR to END:VCALENDAR";
        if (!r.calendar)
                return r.fault;
        events_walk(&r, exceptions_read);
        if (r.exception_count > 1)
                qsort(r.exceptions, r.exception_count, sizeof(IcsException), exception_order);
        events_walk(&r, event_read);
        icalcomponent_free(r.calendar);
        if (!r.fault)
                *ret = r.events;
        return r.fault;
}
