#include "calendar/ics.h"

#include <libical/ical.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/clock.h"
#include "base/memory_bound.h"
#include "calendar/event_title.h"
#include "calendar/zones.h"
#include "ics_text.h"

/* The library has no bounds of its own, and cannot be interrupted: it is given nothing on which one call takes long. */
enum {
        SECONDS_MAX = 5, /* of the processor, for all calls */
        DATES_MAX = 100000,
        DATES_OF_EVENT_MAX = 20000,
        WARNINGS_MAX = 10,
        TITLE_BYTES_MAX = 256,
        RULES_OF_ZONE_MAX = 16,
        /* What the library allocates outside the arenas. */
        PIECE_BYTES = 512,        /* for a property with its value, or for a parameter */
        ZONE_CHANGE_BYTES = 128,  /* for each change of a zone's clocks, while it sorts them */
        ORDINARY_EVENT_BYTES = 256 << 10,
};

static const char TOO_MANY_DATES[] = "its events have more than 100000 occurrences, or take more than 5 seconds to expand";

/* A date that is taken out of the series with this UID. */
typedef struct IcsException {
        Text uid;
        IcsTime at;
} IcsException;

/* A VEVENT as one version of an event, or of one occurrence of it. The library needs ten times the size of its text,
 * so only one event is held in parsed form at a time. */
typedef struct IcsVersion {
        const IcsComponent *source;
        Text uid, title;
        Text identity; /* UID and RECURRENCE-ID */
        int sequence;
        icaltimetype changed_at;
        bool is_cancelled;
        bool has_exceptions; /* EXDATE or RECURRENCE-ID */
        bool is_dropped; /* superseded or unreadable */
} IcsVersion;

typedef struct IcsReader {
        Arena *arena;   /* for the result */
        Arena *scratch; /* until the calendar is read */
        ZoneCache *zones;
        icalcomponent *calendar; /* holds only the time zones */
        icalcomponent *parsed;   /* the current event; NULL: none */
        icalrecur_iterator *walk; /* through its rule; NULL: none */
        const icaltimezone *last_zone; /* the memory bound was last asked for this one, */
        size_t last_zone_bytes;        /* and for so much */
        WallTime from, until;
        IcsEvents events;
        IcsException *exceptions;
        size_t exception_count, exception_capacity;
        Span worked_before;
        IcsVersion *versions; /* in the order of the file */
        size_t version_count, skipped;
        size_t dates_before; /* the current event */
        const char *fault;   /* of the current event */
        bool is_exhausted;   /* the fault concerns the whole calendar */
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
        r->fault = "its date does not exist";
        return civil_from_us(0);
}

static bool goes_on(IcsReader *r)
{
        r->is_exhausted =
                r->events.count > DATES_MAX || clock_worked().us - r->worked_before.us > SECONDS_MAX * SPAN_SECOND.us;
        if (r->is_exhausted)
                r->fault = TOO_MANY_DATES;
        else if (r->events.count - r->dates_before > DATES_OF_EVENT_MAX)
                r->fault = "it has more than 20000 occurrences";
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
        return icalcomponent_count_components(zone, ICAL_ANY_COMPONENT) > 0;
}

/* The library computes every change of a zone's clocks from the first year of each rule until some years after `year`. */
static size_t zone_changes_estimate(const IcsReader *r, icalcomponent *zone, int year)
{
        const int last_year = MAX_OF(year, civil_from_us(r->until.us).year) + 5;
        size_t changes = 0;
        for (icalcomponent *part = icalcomponent_get_first_component(zone, ICAL_ANY_COMPONENT); part;
             part = icalcomponent_get_next_component(zone, ICAL_ANY_COMPONENT)) {
                icalproperty *start = icalcomponent_get_first_property(part, ICAL_DTSTART_PROPERTY);
                const int first_year = start ? icalproperty_get_dtstart(start).year : 0;
                const size_t years = (size_t)MAX_OF(last_year - first_year, 1);
                EACH_PROPERTY (p, part, ICAL_RRULE_PROPERTY) {
                        const struct icalrecurrencetype rule = icalproperty_get_rrule(p);
                        const bool names_month = !has_at_most(rule.by_month, 0);
                        const bool names_one_day = !has_at_most(rule.by_day, 0) && icalrecurrencetype_day_position(rule.by_day[0]) != 0;
                        changes += years * (names_month ? 1 : 12) * (names_one_day ? 1 : 7);
                }
        }
        return changes;
}

/* A Windows name, or an IANA name behind a vendor's prefix: "/example.org/2024/Europe/Berlin". */
static bool zone_guess(IcsReader *r, Text name, const Zone **ret)
{
        for (Text prefix; name.len > 0; (void)text_split(&name, '/', &prefix))
                if (zone_find(r->zones, name, ret) >= 0)
                        return true;
        return false;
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
                if (zone_guess(r, text_cut(text_from(name), TITLE_BYTES_MAX), &zone))
                        return (IcsTime){ zone_instant(zone, &local).us, false };
                r->fault = "its time zone is unknown";
                return (IcsTime){ 0 };
        }
        const size_t zone_bytes = ZONE_CHANGE_BYTES * zone_changes_estimate(r, icaltimezone_get_component(own), t.year);
        if (own != r->last_zone || zone_bytes > r->last_zone_bytes) {
                memory_bound_request(zone_bytes);
                r->last_zone = own;
                r->last_zone_bytes = zone_bytes;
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

static void exception_add(IcsReader *r, Text uid, IcsTime at)
{
        r->exceptions =
                arena_grow(r->scratch, r->exceptions, r->exception_count, &r->exception_capacity, sizeof(IcsException));
        r->exceptions[r->exception_count++] = (IcsException){ uid, at };
}

static void parsed_free(IcsReader *r)
{
        if (r->parsed)
                icalcomponent_free(r->parsed);
        r->parsed = NULL;
}

/* Returns the number of recurrence rules. The library has a large structure for each. */
static size_t rules_count(Text text)
{
        size_t count = 0;
        for (Text line; text_split(&text, '\n', &line);)
                count += text_is_in_any_case(text_cut(line, strlen("RRULE")), "RRULE");
        return count;
}

/* Replaces r->parsed. Parsing takes as long as the text is, whatever its dates are, so it is not limited in time. */
static icalcomponent *component_parse(IcsReader *r, const IcsComponent *source)
{
        const Span began = clock_worked();
        const size_t bytes = PIECE_BYTES * source->pieces + 2 * source->text.len +
                             sizeof(struct icalrecurrencetype) * rules_count(source->text);
        parsed_free(r);
        /* Zones are kept, and add up. An ordinary event takes the memory that the one before has freed. */
        if (source->is_zone || bytes > ORDINARY_EVENT_BYTES)
                memory_bound_request(bytes);
        r->parsed = icalparser_parse_string(source->text.data);
        r->worked_before.us += clock_worked().us - began.us;
        return r->parsed;
}

/* Also as it is written: some name the day of a series of whole days as its midnight in a zone. */
static void exceptions_read(IcsReader *r, const IcsVersion *version)
{
        if (!version->has_exceptions)
                return;
        icalcomponent *event = component_parse(r, version->source);
        EACH_PROPERTY (p, event, ICAL_ANY_PROPERTY) {
                if (icalproperty_isa(p) != ICAL_EXDATE_PROPERTY && icalproperty_isa(p) != ICAL_RECURRENCEID_PROPERTY)
                        continue;
                Civil written = civil_of(r, icalvalue_get_datetimedate(icalproperty_get_value(p)));
                exception_add(r, version->uid, value_of(r, p));
                if (written.hour == 0 && written.minute == 0 &&
                    !icaltime_is_utc(icalvalue_get_datetimedate(icalproperty_get_value(p))))
                        exception_add(r, version->uid, (IcsTime){ civil_to_us(&written), true });
        }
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
        r->walk = is_of_days(&rule) ? icalrecur_iterator_new(rule, first) : NULL;
        if (!r->walk) {
                r->fault = "its recurrence rule matches no day, or repeats more often than daily";
                return;
        }
        for (icaltimetype t; left-- > 0 && !r->fault && !icaltime_is_null_time(t = icalrecur_iterator_next(r->walk));) {
                IcsTime from = time_of(r, s->start, t);
                if (from.us <= end_us && icaltime_compare(t, first) != 0)
                        occurrence_add(r, s, from, s->lasts_us);
        }
        icalrecur_iterator_free(steal(r->walk));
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
        if (us < 0 && !r->fault)
                r->fault = "it ends before it begins";
        return us == 0 && icalproperty_get_dtstart(start).is_date ? SPAN_DAY.us : us;
}

static const char *extension_of(icalcomponent *event, const char *name)
{
        EACH_PROPERTY (p, event, ICAL_X_PROPERTY)
                if (text_is_in_any_case(text_from(icalproperty_get_x_name(p)), name))
                        return icalproperty_get_x(p);
        return NULL;
}

static Text label_of(IcsReader *r, const char *text)
{
        return arena_text(r->arena, text_cut(text_from(text), TITLE_BYTES_MAX));
}

static IcsEvent event_describe(IcsReader *r, icalcomponent *event)
{
        icalproperty *category = icalcomponent_get_first_property(event, ICAL_CATEGORIES_PROPERTY);
        icalproperty *attendee = icalcomponent_get_first_property(event, ICAL_ATTENDEE_PROPERTY);
        icalparameter *name = attendee ? icalproperty_get_first_parameter(attendee, ICAL_CN_PARAMETER) : NULL;
        IcsEvent e = { .summary = label_of(r, icalcomponent_get_summary(event)) };
        e.category = category ? label_of(r, icalproperty_get_categories(category)) : TEXT_NONE;
        e.organizer = address_of(r, event, ICAL_ORGANIZER_PROPERTY);
        e.attendee = address_of(r, event, ICAL_ATTENDEE_PROPERTY);
        e.attendee_name = name && e.attendee.data ? label_of(r, icalparameter_get_cn(name)) : TEXT_NONE;
        e.is_working_elsewhere =
                text_is_in_any_case(text_from(extension_of(event, ICS_BUSY_STATUS)), "WORKINGELSEWHERE");
        return e;
}

static void event_read(IcsReader *r, const IcsVersion *version)
{
        icalcomponent *event = component_parse(r, version->source);
        IcsSeries s = { .start = icalcomponent_get_first_property(event, ICAL_DTSTART_PROPERTY) };
        r->fault = extension_of(event, ICS_OVERSIZED);
        if (r->fault || version->is_cancelled)
                return;
        if (!s.start || has_lost_a_time(event)) {
                r->fault = "it has an invalid date or recurrence rule; write a date as DTSTART;VALUE=DATE:20261225";
                return;
        }
        s.event = event_describe(r, event);
        s.uid = icalcomponent_get_first_property(event, ICAL_RECURRENCEID_PROPERTY) ? TEXT_NONE : version->uid;
        s.lasts_us = length_of(r, event, s.start);
        occurrence_add(r, &s, value_of(r, s.start), s.lasts_us);
        EACH_PROPERTY (p, event, ICAL_RRULE_PROPERTY)
                if (goes_on(r))
                        rule_follow(r, &s, icalproperty_get_rrule(p));
        EACH_PROPERTY (p, event, ICAL_RDATE_PROPERTY)
                date_follow(r, &s, p);
}

/* Outlook marks a cancelled event by its title only. */
static IcsVersion version_of(IcsReader *r, const IcsComponent *source, icalcomponent *event, Arena *scratch)
{
        icalproperty *occurrence = icalcomponent_get_first_property(event, ICAL_RECURRENCEID_PROPERTY);
        icalproperty *modified = icalcomponent_get_first_property(event, ICAL_LASTMODIFIED_PROPERTY);
        const TitleWords title =
                title_words(text_cut(text_from(icalcomponent_get_summary(event)), TITLE_BYTES_MAX), scratch);
        const char *uid = icalcomponent_get_uid(event);
        IcsVersion v = { .source = source, .sequence = icalcomponent_get_sequence(event) };
        v.uid = uid ? arena_text(r->scratch, text_from(uid)) : arena_textf(r->scratch, "%p", (const void *)source);
        v.title = arena_text(r->scratch, text_from(icalcomponent_get_summary(event)));
        v.identity = arena_textf(r->scratch, "%lld " TEXT_F, occurrence ? (long long)value_of(r, occurrence).us : 0,
                                 TEXT_ARG(v.uid));
        v.has_exceptions = occurrence || icalcomponent_get_first_property(event, ICAL_EXDATE_PROPERTY);
        v.changed_at = modified ? icalproperty_get_lastmodified(modified) : icalcomponent_get_dtstamp(event);
        v.changed_at.zone = NULL;
        v.is_cancelled = icalcomponent_get_status(event) == ICAL_STATUS_CANCELLED || title_says_cancelled(&title);
        return v;
}

/* By identity, the latest first. */
static int version_order(const void *left, const void *right)
{
        const IcsVersion *a = *(IcsVersion *const *)left, *b = *(IcsVersion *const *)right;
        int order = text_compare(a->identity, b->identity);
        if (order == 0)
                order = (a->sequence < b->sequence) - (a->sequence > b->sequence);
        return order != 0 ? order : icaltime_compare(b->changed_at, a->changed_at);
}

/* Some feeds give unrelated events one UID, so without a higher SEQUENCE a later time stamp alone is not enough. */
static bool supersedes(const IcsVersion *latest, const IcsVersion *v)
{
        return latest->sequence > v->sequence ||
               (icaltime_compare(latest->changed_at, v->changed_at) > 0 &&
                (latest->is_cancelled || text_is(latest->title, v->title.data)));
}

static void zones_read(IcsReader *r, const IcsComponents *all)
{
        for (size_t i = 0; i < all->count; i++)
                if (all->items[i].is_zone && component_parse(r, &all->items[i]))
                        icalcomponent_add_component(r->calendar, steal(r->parsed));
}

static void versions_read(IcsReader *r, const IcsComponents *all)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        IcsVersion **sorted = arena_array(r->scratch, IcsVersion *, all->count + 1);
        size_t count = 0;
        r->versions = arena_array(r->scratch, IcsVersion, all->count + 1);
        for (size_t i = 0; i < all->count; i++) {
                const IcsComponent *source = &all->items[i];
                icalcomponent *event = source->is_zone ? NULL : component_parse(r, source);
                if (!event || icalcomponent_isa(event) != ICAL_VEVENT_COMPONENT)
                        continue;
                arena_reset(scratch);
                r->versions[count] = version_of(r, source, event, scratch);
                sorted[count] = &r->versions[count];
                count++;
                if (!r->is_exhausted)
                        r->fault = NULL; /* exceptions_read() meets it again */
        }
        r->version_count = count;
        qsort(sorted, count, sizeof(*sorted), version_order);
        for (size_t i = 1, latest = 0; i < count; i++)
                if (text_equal(sorted[i]->identity, sorted[latest]->identity))
                        sorted[i]->is_dropped = supersedes(sorted[latest], sorted[i]);
                else
                        latest = i;
}

/* A warning names an event by its position, because its title may say why somebody is away. */
static void events_walk(IcsReader *r, void (*read)(IcsReader *r, const IcsVersion *version))
{
        for (size_t i = 0; i < r->version_count && !r->is_exhausted; i++) {
                size_t exceptions_before = r->exception_count;
                r->dates_before = r->events.count;
                if (!r->versions[i].is_dropped)
                        read(r, &r->versions[i]);
                if (!r->fault || r->is_exhausted)
                        continue;
                if (r->skipped++ < WARNINGS_MAX)
                        r->events.warnings[r->events.warning_count++] =
                                arena_textf(r->arena, "skipped event %zu: %s", i + 1, r->fault);
                r->versions[i].is_dropped = true;
                r->events.count = r->dates_before;
                r->exception_count = exceptions_before;
                r->fault = NULL;
        }
}

static void library_objects_free(void *reader)
{
        IcsReader *r = reader;
        if (r->walk)
                icalrecur_iterator_free(r->walk);
        parsed_free(r);
        icalcomponent_free(r->calendar);
}

bool ics_fault_is_size(const char *fault)
{
        return fault && (strcmp(fault, TOO_MANY_DATES) == 0 || strcmp(fault, ICS_TOO_MANY_VALUES) == 0);
}

const char *ics_read(Text content, WallTime from, WallTime until, Arena *arena, IcsEvents *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(64 * 1024);
        IcsReader r = { .arena = arena, .scratch = scratch, .zones = zone_cache_new(scratch, NULL), .from = from, .until = until };
        IcsComponents components;
        r.fault = ics_text_prepare(content, scratch, &components);
        if (r.fault)
                return r.fault;
        r.calendar = icalcomponent_new(ICAL_VCALENDAR_COMPONENT);
        must(r.calendar != NULL);
        MemoryHold hold = { library_objects_free, &r };
        memory_bound_hold(&hold);
        r.worked_before = clock_worked();
        r.events.warnings = arena_array(arena, Text, WARNINGS_MAX + 1);
        zones_read(&r, &components);
        versions_read(&r, &components);
        events_walk(&r, exceptions_read);
        if (r.exception_count > 1)
                qsort(r.exceptions, r.exception_count, sizeof(IcsException), exception_order);
        events_walk(&r, event_read);
        memory_bound_release(&hold);
        library_objects_free(&r);
        if (r.skipped > WARNINGS_MAX)
                r.events.warnings[r.events.warning_count++] =
                        arena_textf(arena, "further events skipped: %zu", r.skipped - WARNINGS_MAX);
        if (!r.fault)
                *ret = r.events;
        return r.fault;
}
