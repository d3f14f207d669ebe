/* Units, holidays and closing days. */
#include <errno.h>
#include <string.h>

#include "calendar/date.h"
#include "calendar/ics.h"
#include "config/file_encoding.h"
#include "config/loader.h"
#include "files/file.h"

enum {
        DAYS_BACK = 2 * 366, /* of holidays that are known */
        DAYS_AHEAD = 10 * 366,
        DAYS_CLOSED_MAX = 92, /* in one piece: more is a slip in the year */
        WEEKDAY_HOLIDAYS_MAX = 21, /* in a year; the most in any calendar of conf/holidays */
};

/* One file, with a zone of NULL; or all that hundreds of people have in common. */
typedef struct DaysOff {
        struct DaysOff *next;
        Text key;
        const Zone *zone;
        IcsEvents events;
        HolidayFile *listed; /* in the configuration; NULL unless a file was read */
        Closure *closures;
        size_t count, capacity;
        uint64_t mark;
} DaysOff;

/* True: it is new, and empty. */
static bool days_off_find(Loader *l, Text key, const Zone *zone, DaysOff **ret)
{
        for (*ret = l->days_off; *ret; *ret = (*ret)->next)
                if ((*ret)->zone == zone && text_equal((*ret)->key, key))
                        return false;
        *ret = arena_new_of(l->scratch, DaysOff);
        **ret = (DaysOff){ .next = l->days_off, .key = key, .zone = zone };
        l->days_off = *ret;
        return true;
}

static uint64_t mark_with(uint64_t mark, uint64_t more)
{
        const uint64_t both[] = { mark, more };
        return text_hash((Text){ (const char *)both, sizeof(both) });
}

static const char *calendar_remedy(const Loader *l, Text name)
{
        if (!text_scan(&name, "holidays/") || !text_ends(name, TEXT(".ics")))
                return "";
        return arena_textf(l->scratch,
                           ". Save an iCalendar file of the holidays under that name, or generate one with "
                           "holidays/make %.*s (see the comment at the top of that script)",
                           (int)(name.len - strlen(".ics")), name.data)
                .data;
}

/* An event of several days, such as a summer closure, counts once. */
static int weekday_holidays_count(const IcsEvents *events, int32_t year)
{
        uint32_t days[12] = { 0 };
        int count = 0;
        for (size_t i = 0; i < events->count; i++) {
                const Civil start = civil_from_us(events->items[i].from.us);
                if (start.year == year && start.weekday < 5)
                        days[start.month - 1] |= UINT32_C(1) << start.day;
        }
        for (size_t month = 0; month < COUNT_OF(days); month++)
                count += __builtin_popcount(days[month]);
        return count;
}

static void observances_warn(const Loader *l, Text name, const IcsEvents *events)
{
        const int32_t year = civil_from_us(l->now.us).year;
        const int count = MAX_OF(weekday_holidays_count(events, year), weekday_holidays_count(events, year + 1));
        if (count > WEEKDAY_HOLIDAYS_MAX)
                report_warning(l->report, name, 0,
                               "%d weekday holidays in one year is unusually many. Every event counts as a day off, "
                               "so remove observances and other regions' holidays, or use a calendar from holidays/", count);
}

static const char *holidays_read(Loader *l, DaysOff *file)
{
        Text content, name = arena_text(l->scratch, file->key);
        int r = loader_read(l, l->scratch, name, ICS_BYTES_MAX, &content);
        if (r < 0)
                return arena_textf(l->scratch, "holidays: %s could not be read: %s%s", quoted(l, name),
                                   file_error_text(l->scratch, r, ICS_BYTES_MAX), r == -ENOENT ? calendar_remedy(l, name) : "")
                        .data;
        if (!loader_decode_calendar(l, "holidays", name, &content))
                return NULL;
        const char *fault =
                ics_read(content, wall_sub(wall_sub(l->now, l->config->reaches_back), span_times(SPAN_DAY, DAYS_BACK)),
                         wall_add(l->now, span_times(SPAN_DAY, DAYS_AHEAD)), l->scratch, &file->events);
        for (size_t i = 0; i < file->events.warning_count; i++)
                report_warning(l->report, name, 0, "%s", file->events.warnings[i].data);
        file->listed = arena_new_of(l->arena, HolidayFile);
        *file->listed = (HolidayFile){ l->config->holiday_files, arena_text(l->arena, name), WALL_NONE };
        l->config->holiday_files = file->listed;
        for (size_t i = 0; i < file->events.count; i++) {
                const IcsEvent *e = &file->events.items[i];
                file->listed->ends_at = wall_later(file->listed->ends_at, (WallTime){ e->until.us });
                if (e->until.us - e->from.us > DAYS_CLOSED_MAX * SPAN_DAY.us)
                        fault = arena_textf(l->scratch, "%s lasts for more than 92 days", quoted(l, e->summary)).data;
        }
        if (fault)
                report_error(l->report, name, 0, "%s", fault);
        else if (!wall_before(l->now, file->listed->ends_at))
                report_warning(l->report, name, 0, "the calendar has no future holidays; add the coming year");
        else
                observances_warn(l, name, &file->events);
        file->mark = text_hash(content);
        return NULL;
}

/* "2026-12-28..2026-12-31" */
static const char *days_parse(Text text, Arena *arena, int64_t *ret_first, int64_t *ret_last)
{
        const char *dots = memmem(text.data, text.len, "..", 2);
        size_t len = dots ? (size_t)(dots - text.data) : text.len;
        const char *fault = date_parse(text_trim((Text){ text.data, len }), arena, ret_first);
        if (!fault)
                fault = date_parse(text_trim(text_from_offset(text, dots ? len + 2 : 0)), arena, ret_last);
        if (!fault && *ret_last < *ret_first)
                return "ends before it begins";
        return !fault && *ret_last - *ret_first >= DAYS_CLOSED_MAX ? "lasts for more than 92 days" : fault;
}

static void closure_add(Loader *l, DaysOff *all, WallTime from, WallTime until, Text name)
{
        all->closures = arena_grow(l->arena, all->closures, all->count, &all->capacity, sizeof(Closure));
        all->closures[all->count++] = (Closure){ from, until, arena_text(l->arena, name) };
}

static const char *days_off_make(Loader *l, DaysOff *all, Text holidays, Text closed)
{
        const Zone *zone = all->zone;
        const char *fault = NULL;
        int64_t first, last;
        HolidayFile *latest = NULL;
        all->mark = text_hash(closed);
        for (size_t i = 0; i < zone->count; i++)
                all->mark = mark_with(all->mark,
                                      (uint64_t)zone->changes[i].at.us + (uint64_t)zone->changes[i].offset_seconds);
        for (Text days; text_split(&closed, '\n', &days);)
                if (days.len > 0 && !days_parse(days, l->scratch, &first, &last))
                        closure_add(l, all, zone_day_begins(zone, first), zone_day_begins(zone, last + 1), TEXT_NONE);
        for (Text name; text_split(&holidays, '\n', &name);) {
                DaysOff *file;
                const Text charged = loader_charge_to(l, name.len > 0 ? name : l->charged_file);
                const char *unread =
                        days_off_find(l, name, NULL, &file) && name.len > 0 ? holidays_read(l, file) : NULL;
                fault = fault ? fault : unread;
                all->mark = mark_with(all->mark, file->mark);
                if (file->listed && (!latest || wall_before(latest->ends_at, file->listed->ends_at)))
                        latest = file->listed;
                for (size_t i = 0; i < file->events.count; i++) {
                        const IcsEvent *e = &file->events.items[i];
                        closure_add(l, all, ics_instant(e->from, zone), ics_instant(e->until, zone), e->summary);
                }
                (void)loader_charge_to(l, charged);
        }
        if (latest)
                latest->is_last = true;
        all->count = closures_sort(all->closures, all->count);
        return fault;
}

const char *loader_close(Loader *l, Hours *hours, const Zone *zone, Text holidays, Text closed)
{
        DaysOff *all;
        bool is_new = days_off_find(l, arena_join(l->scratch, holidays, TEXT("\t"), closed), zone, &all);
        const char *fault = is_new ? days_off_make(l, all, holidays, closed) : NULL;
        hours->closures = all->closures;
        hours->closure_count = all->count;
        hours->mark = (int64_t)(all->mark >> 1 | 1);
        if (all->count == 0 || wall_since(hours_next_open(hours, zone, l->now), l->now).us <= 366 * SPAN_DAY.us)
                return fault;
        hours->closure_count = 0;
        return fault ? fault : "the holidays leave no working hours for a whole year";
}

/* ---- units ------------------------------------------------------------------------------------------------------ */

static Text lines_add(Loader *l, Text lines, const Setting *list)
{
        if (!setting_item(list, NULL))
                return lines;
        Buffer b = buffer_in(l->arena);
        buffer_put(&b, lines);
        for (const Setting *item = NULL; (item = setting_item(list, item));)
                if (!item->is_bad)
                        buffer_putf(&b, "\n" TEXT_F, TEXT_ARG(item->text));
        return buffer_text(&b);
}

/* Over those that it has from the company. */
static void days_read(Loader *l, const Setting *group, Unit *unit)
{
        const Setting *holidays = setting_get(group, "holidays"), *closed = setting_get(group, "closed");
        const char *fault;
        int64_t first, last;
        for (const Setting *item = NULL; (item = setting_item(closed, item));)
                if (!item->is_bad && (fault = days_parse(item->text, l->scratch, &first, &last)))
                        setting_error(l, item, "closed %s %s", quoted(l, item->text), fault);
        unit->closed = lines_add(l, unit->closed, closed);
        if (!holidays)
                return;
        unit->holidays = lines_add(l, TEXT_NONE, holidays);
        Hours tried = unit->hours;
        if ((fault = loader_close(l, &tried, unit->zone, unit->holidays, unit->closed)))
                setting_error(l, holidays, "%s", fault);
}

static void hours_read(Loader *l, const Setting *group, Unit *unit)
{
        const Setting *hours = setting_get(group, "hours");
        const char *fault = NULL;
        size_t offset;
        if (hours && !hours_parse(hours->text, &unit->hours, &offset, &fault))
                setting_error(l, hours, "hours: %s%s", fault, report_caret(l->scratch, hours->text, offset));
}

static Unit unit_read(Loader *l, const Setting *group, Unit unit)
{
        const char *fault = NULL;
        unit.name = setting_text(group, "name");
        unit.leader = setting_text(group, "leader");
        const Zone *zone = loader_zone(l, setting_text(group, "time_zone"), &fault);
        if (fault)
                setting_error(l, setting_get(group, "time_zone"), "time_zone: %s", fault);
        unit.zone = zone ? zone : unit.zone;
        unit.has_own_zone = setting_text(group, "time_zone").len > 0;
        hours_read(l, group, &unit);
        days_read(l, group, &unit);
        return unit;
}

void load_units(Loader *l)
{
        const Setting *list = setting_get(l->tree->main, "units");
        Unit company = { .zone = l->zone, .hours.is_always = true };
        Unit *units = arena_array(l->arena, Unit, (list ? setting_count(list) : 0) + 2);
        hours_read(l, l->tree->main, &company);
        days_read(l, l->tree->main, &company);
        l->config->units = units;
        for (const Setting *group = NULL; (group = setting_item(list, group));) {
                if (group->is_bad || !setting_text(group, "name").len)
                        continue;
                if (config_unit(l->config, setting_text(group, "name"))->name.data)
                        setting_error(l, group, "a unit with this name is already defined");
                units[l->config->unit_count++] = unit_read(l, group, company);
        }
        units[l->config->unit_count] = company;
        l->config->days_off = company.hours;
        (void)loader_close(l, &l->config->days_off, company.zone, company.holidays, company.closed); /* reported above */
}

/* A unit without hours works from Monday to Friday. */
void config_days_off_mark(Config *config)
{
        const bool covers = setting_flag(config->tree->main, "cover_days_off");
        for (size_t i = 0; i < config->roster.person_count && covers; i++) {
                Person *p = (Person *)(uintptr_t)&config->roster.persons[i];
                const Hours *unit = &config_unit(config, p->unit)->hours;
                for (int day = 0; day < 7 && !p->hours.is_always; day++)
                        if (p->hours.span_count[day] == 0 && (unit->is_always ? day < 5 : unit->span_count[day] > 0))
                                p->covered_weekdays |= (uint8_t)(1 << day);
        }
}
