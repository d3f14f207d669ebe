#include "config/ics.h"

#include <libical/ical.h>
#include <stdlib.h>
#include <strings.h>

#include "base/buffer.h"
#include "base/clock.h"
#include "config/zones.h"

/* The library has no bounds of its own, and cannot be interrupted: it is given nothing on which one call takes long. */
enum {
        SECONDS_MAX = 5, /* of the processor, for all calls */
        DATES_MAX = 20000,
        DEPTH_MAX = 8,
        PIECES_MAX = 500000, /* lines, values and parameters */
        VALUES_OF_EVENT_MAX = 2000,
        VALUES_OF_LINE_MAX = 500, /* it drops the others without a word */
        LINE_BYTES_MAX = 10000,
        TITLE_BYTES_MAX = 256,
        ZONES_MAX = 500,
        RULES_OF_ZONE_MAX = 16,
};
static const char NOT_WHOLE[] = "it is not one whole calendar, from BEGIN:VCALENDAR to END:VCALENDAR";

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
        Span worked_before;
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

static bool goes_on(IcsReader *r)
{
        if (r->events.count > DATES_MAX || clock_worked().us - r->worked_before.us > SECONDS_MAX * SPAN_SECOND.us)
                r->fault = "this calendar gives too many dates";
        return !r->fault;
}

static bool has_at_most(const short *by, int count)
{
        while (count >= 0 && *by++ != ICAL_RECURRENCE_ARRAY_MAX)
                count--;
        return count >= 0;
}

static bool is_of_days(const struct icalrecurrencetype *rule)
{
        return rule->freq >= ICAL_DAILY_RECURRENCE && has_at_most(rule->by_hour, 1) &&
               has_at_most(rule->by_minute, 1) && has_at_most(rule->by_second, 1) &&
               (!rule->rscale || strcasecmp(rule->rscale, "GREGORIAN") == 0);
}

/* Its clocks change as those of some country might. */
static bool is_plain_zone(icalcomponent *zone)
{
        int count = 0;
        for (icalcomponent *part = icalcomponent_get_first_component(zone, ICAL_ANY_COMPONENT); part;
             part = icalcomponent_get_next_component(zone, ICAL_ANY_COMPONENT))
                EACH_PROPERTY (p, part, ICAL_RRULE_PROPERTY) {
                        const struct icalrecurrencetype rule = icalproperty_get_rrule(p);
                        if (++count > RULES_OF_ZONE_MAX || rule.freq != ICAL_YEARLY_RECURRENCE || !is_of_days(&rule) ||
                            !has_at_most(rule.by_day, 1) || !has_at_most(rule.by_month, 1) ||
                            !has_at_most(rule.by_week_no, 0) || !has_at_most(rule.by_month_day, 7) ||
                            !has_at_most(rule.by_year_day, 7))
                                return false;
                }
        return true;
}

/* In the zone that the property names: the system's of that name, else the calendar's own, as Outlook writes them. */
static IcsTime time_of(IcsReader *r, icalproperty *p, icaltimetype t)
{
        icalparameter *tzid = icalproperty_get_first_parameter(p, ICAL_TZID_PARAMETER);
        const char *name = tzid ? icalparameter_get_tzid(tzid) : NULL;
        Civil local = civil_of(r, t);
        const Zone *zone;
        if (!goes_on(r) || t.is_date || icaltime_is_utc(t) || !name)
                return (IcsTime){ civil_to_us(&local), t.is_date || !icaltime_is_utc(t) };
        if (zone_load(r->zones, text_from(name), &zone) >= 0)
                return (IcsTime){ zone_instant(zone, &local).us, false };
        icaltimezone *own = icalcomponent_get_timezone(r->calendar, name);
        if (!own || !is_plain_zone(icaltimezone_get_component(own))) {
                r->fault = "its time zone is not known";
                return (IcsTime){ 0 };
        }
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
        icalrecur_iterator *walk = is_of_days(&rule) ? icalrecur_iterator_new(rule, first) : NULL;
        if (!walk) {
                r->fault = "its rule gives no day, or is one of hours";
                return;
        }
        for (icaltimetype t; left-- > 0 && !r->fault && !icaltime_is_null_time(t = icalrecur_iterator_next(walk));) {
                IcsTime from = time_of(r, s->start, t);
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
        s.event.summary = arena_text(r->arena, text_cut(text_from(icalcomponent_get_summary(event)), TITLE_BYTES_MAX));
        s.event.organizer = address_of(r, event, ICAL_ORGANIZER_PROPERTY);
        s.event.attendee = address_of(r, event, ICAL_ATTENDEE_PROPERTY);
        s.uid = icalcomponent_get_first_property(event, ICAL_RECURRENCEID_PROPERTY) ? TEXT_NONE : uid_of(r, event);
        s.lasts_us = length_of(r, event, s.start);
        occurrence_add(r, &s, value_of(r, s.start), s.lasts_us);
        EACH_PROPERTY (p, event, ICAL_RRULE_PROPERTY)
                if (goes_on(r))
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

/* Some programs fold in the middle of a character. */
static Text lines_unfold(Text content, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text line; text_split(&content, '\n', &line);) {
                line.len -= text_ends(line, TEXT("\r"));
                if (!text_scan(&line, " ") && !text_scan(&line, "\t"))
                        buffer_put_char(&b, '\n');
                buffer_put(&b, line);
        }
        return buffer_text(&b);
}

static bool is_needed(Text line)
{
        static const char *const names[] = { "UID",     "SUMMARY",       "STATUS",   "ORGANIZER",    "ATTENDEE",
                                             "DTSTART", "DTEND",         "DURATION", "RRULE",        "RDATE",
                                             "EXDATE",  "RECURRENCE-ID", "TZID",     "TZOFFSETFROM", "TZOFFSETTO" };
        for (size_t i = 0; i < COUNT_OF(names); i++)
                if (strncasecmp(line.data, names[i], strlen(names[i])) == 0)
                        return true;
        return false;
}

/* Leaves only what is read here. NULL, or what is wrong. */
static const char *lines_sift(Text lines, Buffer *kept)
{
        int depth = 0, pieces = 0, of_event = 0, zones = 0;
        for (Text line; depth >= 0 && depth <= DEPTH_MAX && text_split(&lines, '\n', &line);) {
                int values = 1,
                    step = (strncasecmp(line.data, "BEGIN:", 6) == 0) - (strncasecmp(line.data, "END:", 4) == 0);
                if (step == 0 && (depth < 2 || !is_needed(line)))
                        continue;
                for (size_t i = 0; i < line.len; i++) {
                        values += line.data[i] == ',';
                        pieces += line.data[i] == ';';
                        if (line.data[i] != '\\' || (uint8_t)line.data[i + 1] < 0x80) /* it would cut the character */
                                buffer_put_char(kept, line.data[i]);
                }
                pieces += values;
                of_event = depth < 2 ? 0 : of_event + values;
                zones += strncasecmp(line.data, "BEGIN:VTIMEZONE", 15) == 0;
                if (line.len > LINE_BYTES_MAX || values > VALUES_OF_LINE_MAX || of_event > VALUES_OF_EVENT_MAX ||
                    pieces > PIECES_MAX || zones > ZONES_MAX)
                        return "it is too large, or one of its events is";
                depth += step;
                buffer_put_char(kept, '\n');
        }
        return depth != 0 || kept->len == 0 ? NOT_WHOLE : NULL;
}

const char *ics_read(Text content, WallTime from, WallTime until, Arena *arena, IcsEvents *ret)
{
        IcsReader r = { .arena = arena, .zones = zone_cache_new(arena, NULL), .from = from, .until = until };
        Buffer kept = buffer_in(arena);
        content = text_without_bom(content);
        content = lines_unfold(content, arena);
        r.fault = text_is_utf8(content) ? lines_sift(content, &kept) : "it is not UTF-8";
        if (r.fault)
                return r.fault;
        r.worked_before = clock_worked(); /* so far it took as long as the text is, whatever its dates are */
        r.calendar = icalparser_parse_string(buffer_text(&kept).data);
        if (!r.calendar || icalcomponent_isa(r.calendar) != ICAL_VCALENDAR_COMPONENT)
                r.fault = NOT_WHOLE;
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
