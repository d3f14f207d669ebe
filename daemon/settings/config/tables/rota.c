#include "config/rota.h"

#include <stdlib.h>

#include "calendar/date.h"
#include "calendar/event_person.h"
#include "config/csv.h"
#include "config/file_encoding.h"
#include "config/leave_calendar.h"
#include "config/table_copy.h"
#include "text/name_index.h"

enum {
        DAYS_AHEAD = 3 * 366, /* Repeating events and open-ended rows end there, until the next reload. */
        SUNDAY = 6,
        TITLE_BYTES_UNFOLDED = 40, /* The rest of an event's title may be on the next line. */
};

typedef struct NumberedEntry {
        RotaEntry entry;
        size_t number;
} NumberedEntry;

typedef struct RotaReader {
        Loader *l;
        Text file, content;
        const Hours *hours;
        const Unit *unit;
        Interval period; /* Entries outside it are left out. */
        NumberedEntry *entries;
        size_t count, capacity;
        NameIndex *reported_titles; /* An event may repeat every week. */
} RotaReader;

/* A row of the table, or an occurrence of an event. */
typedef struct WrittenShift {
        Text name;
        const Person *person; /* their last row; NULL: the name is unknown */
        Interval time;
        unsigned line; /* of a row */
        Text title;    /* of an event, whose line the calendar's reader does not keep */
} WrittenShift;

/* Returns 0 if there is none. */
static unsigned first_line_with(Text content, Text wanted)
{
        const char *at = wanted.len > 0 ? memmem(content.data, content.len, wanted.data, wanted.len) : NULL;
        return at ? report_line(content, (size_t)(at - content.data)) : 0;
}

static void fault_report(const RotaReader *reader, const WrittenShift *shift, Text subject, Text fault)
{
        Loader *l = reader->l;
        unsigned line = shift->line;
        if (shift->title.data) {
                const Text title = arena_join(l->scratch, TEXT("SUMMARY:"), shift->title);
                if (name_index_has(reader->reported_titles, title))
                        return;
                name_index_add(reader->reported_titles, title, title);
                line = first_line_with(reader->content, text_cut(shift->title, TITLE_BYTES_UNFOLDED));
        }
        loader_fault(l, reader->file, line, arena_join(l->scratch, reader->file, TEXT(": "), subject),
                     TEXT_F " (nobody has this shift)", TEXT_ARG(fault));
}

/* ---- whole days -------------------------------------------------------------------------------------------------- */

static void entry_add(RotaReader *reader, Text person, Interval time)
{
        if (!wall_before(time.from, time.until))
                return;
        reader->entries = arena_grow(reader->l->scratch, reader->entries, reader->count, &reader->capacity,
                                     sizeof(NumberedEntry));
        reader->entries[reader->count] = (NumberedEntry){ { person, time }, reader->count };
        reader->count++;
}

static void day_add(RotaReader *reader, Text person, const Zone *zone, int64_t day, int weekday)
{
        for (int i = 0; i < reader->hours->span_count[weekday]; i++) {
                const DaySpan span = reader->hours->spans[weekday][i];
                entry_add(reader, person,
                          (Interval){ zone_day_minute(zone, day, span.from_minute),
                                      zone_day_minute(zone, day, span.until_minute) });
        }
}

static bool is_closed_at(const Hours *hours, const Zone *zone, WallTime t)
{
        const Hours open_unless_closed = { .is_always = true,
                                           .closures = hours->closures,
                                           .closure_count = hours->closure_count };
        return !hours_is_open(&open_unless_closed, zone, t);
}

/* A holiday of the unit or of the person also has the hours of Sunday, or of the last weekday that has any. */
static void days_add(RotaReader *reader, const WrittenShift *shift, Text person, const Zone *zone)
{
        Hours of_unit = { .is_always = true };
        (void)loader_close(reader->l, &of_unit, zone, reader->unit->holidays,
                           reader->unit->closed); /* reported with the unit */
        int like_holiday = SUNDAY;
        while (like_holiday > 0 && reader->hours->span_count[like_holiday] == 0)
                like_holiday--;

        const int64_t first = MAX_OF(zone_day(zone, shift->time.from), zone_day(zone, reader->period.from));
        const int64_t end = MIN_OF(zone_day(zone, shift->time.until), zone_day(zone, reader->period.until));
        for (int64_t day = first; day < end; day++) {
                const WallTime noon = zone_day_minute(zone, day, 12 * 60);
                const int weekday = zone_local(zone, noon).weekday;
                const bool is_holiday = is_closed_at(&of_unit, zone, noon) ||
                                        (shift->person && is_closed_at(&shift->person->hours, zone, noon));
                day_add(reader, person, zone, day, weekday);
                if (is_holiday && weekday != like_holiday)
                        day_add(reader, person, zone, day, like_holiday);
        }
}

/* ---- a shift of either format ------------------------------------------------------------------------------------ */

static bool is_midnight(const Zone *zone, WallTime t)
{
        return zone_day_begins(zone, zone_day(zone, t)).us == t.us;
}

static void person_check(const RotaReader *reader, const WrittenShift *shift)
{
        Loader *l = reader->l;
        const Roster *roster = &l->config->roster;
        const Text id = roster_resolve_with_leavers(roster, shift->name);
        const Person *then = roster_person(roster, id, wall_later(l->now, shift->time.from));
        const char *fault = NULL;
        if (!id.data)
                fault = loader_unknown_party_text(l, shift->name);
        else if (roster_group(roster, id))
                fault = arena_textf(l->scratch, "%s is a group; name one of its members", quoted(l, id)).data;
        else if (!then)
                fault = arena_textf(l->scratch, "%s is not employed on that day", quoted(l, id)).data;
        else if (then->channel_count == 0)
                fault = arena_textf(l->scratch, "%s has no channel", quoted(l, id)).data;
        if (fault)
                fault_report(reader, shift, shift->name, text_from(fault));
}

static void shift_take(RotaReader *reader, const WrittenShift *shift)
{
        Loader *l = reader->l;
        if (!wall_before(reader->period.from, shift->time.until) ||
            !wall_before(shift->time.from, reader->period.until))
                return;
        const bool is_ahead = wall_before(l->now, shift->time.until);
        if (is_ahead && !l->people_are_incomplete)
                person_check(reader, shift);

        /* An unknown name stays, because a start with a truncated people.csv goes on with the previous one. */
        const Text person = shift->person ? shift->person->id : arena_text(l->arena, shift->name);
        const Zone *zone = shift->person ? shift->person->zone : reader->unit->zone;
        const bool is_whole_days = is_midnight(zone, shift->time.from) && is_midnight(zone, shift->time.until);
        if (reader->hours->is_always || !is_whole_days) {
                entry_add(reader, person,
                          (Interval){ shift->time.from, wall_earlier(shift->time.until, reader->period.until) });
                return;
        }

        const size_t count_before = reader->count;
        days_add(reader, shift, person, zone);
        const bool is_read_whole = !wall_before(reader->period.until, shift->time.until);
        if (reader->count == count_before && is_ahead && is_read_whole)
                fault_report(
                        reader, shift, TEXT("days without hours"),
                        TEXT("duty.hours has no hours on these days, and none is a holiday; add the weekday there, or "
                             "write the shift with its times"));
}

/* ---- CSV --------------------------------------------------------------------------------------------------------- */

enum {
        ROTA_PERSON,
        ROTA_FROM,
        ROTA_UNTIL,
        ROTA_COLUMNS
};

static const CsvColumn ROTA_CSV[ROTA_COLUMNS] = {
        [ROTA_PERSON] = { "person", true,
                          .aliases =
                                  "on duty|on call|duty|who|email|work email|employee id|employee|employee name|name|"
                                  "engineer|rep" },
        [ROTA_FROM] = { "from", true, .aliases = "start|start date|first day|date|day" },
        [ROTA_UNTIL] = { "until", .aliases = "to|end|end date|last day" },
};

/* Returns why the row's days cannot be read, or NULL. Without `until`, the shift ends with its first day. Spreadsheets
 * export a day with the time 00:00, so `until` includes such a day, unless `from` has a real time of day. */
static const char *row_time_read(Loader *l, const CsvRow *row, DateOrder order, const Zone *zone, Interval *ret)
{
        DateTime bounds[ROTA_COLUMNS];
        const bool has_end = row->cells[ROTA_UNTIL].len > 0;
        for (size_t column = ROTA_FROM; column <= (has_end ? ROTA_UNTIL : ROTA_FROM); column++) {
                const char *fault = date_read(row->cells[column], order, l->scratch, &bounds[column]);
                if (fault)
                        return arena_textf(l->scratch, "%s %s %s", ROTA_CSV[column].name, quoted(l, row->cells[column]),
                                           fault)
                                .data;
        }
        ret->from = date_bound(bounds[ROTA_FROM], false, zone);
        if (!has_end)
                ret->until = zone_day_begins(zone, zone_day(zone, ret->from) + 1);
        else if (bounds[ROTA_UNTIL].has_time && !is_midnight(zone, ret->from))
                ret->until = datetime_instant(&bounds[ROTA_UNTIL], zone);
        else
                ret->until = date_bound(bounds[ROTA_UNTIL], true, zone);
        return wall_before(ret->from, ret->until) ? NULL : "\"until\" is earlier than \"from\"";
}

/* Returns whether the row has a person and readable days. */
static bool row_read(RotaReader *reader, const CsvRow *row, DateOrder order)
{
        Loader *l = reader->l;
        const Roster *roster = &l->config->roster;
        WrittenShift shift = { .name = row->cells[ROTA_PERSON], .line = row->line };
        shift.person = roster_person_last(roster, roster_resolve_in_table(roster, shift.name), WALL_NEVER);
        if (shift.person)
                shift.name = shift.person->id;

        const Zone *zone = shift.person ? shift.person->zone : reader->unit->zone;
        const char *fault = row->fault ?: row_time_read(l, row, order, zone, &shift.time);
        if (fault) {
                fault_report(reader, &shift, TEXT("days"), text_from(fault));
                return false;
        }
        if (shift.name.len == 0) {
                if (wall_before(l->now, shift.time.until))
                        report_warning(l->report, reader->file, row->line, "person is empty (nobody has this shift)");
                return false;
        }
        shift_take(reader, &shift);
        return true;
}

static void table_read(RotaReader *reader)
{
        static const CsvLayout LAYOUT = { "duty", ROTA_CSV, ROTA_COLUMNS, 1U << ROTA_FROM | 1U << ROTA_UNTIL,
                                          .keeps_misfits = true };
        Loader *l = reader->l;
        CsvTable table;
        if (csv_read(l->scratch, reader->file, reader->content, &LAYOUT, l->tree->main, l->report, &table) < 0)
                return;
        bool has_shift = false;
        for (size_t i = 0; i < table.count; i++)
                has_shift |= row_read(reader, &table.rows[i], table.date_order);
        if (!has_shift)
                report_error(l->report, reader->file, table.count > 0 ? table.rows[0].line : 1,
                             "the rota has no shift; each row needs a person and a day");
}

/* ---- iCalendar --------------------------------------------------------------------------------------------------- */

static const Person *event_person_named(const PersonIndex *index, IcsEvent event)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        event.organizer = TEXT_NONE; /* That is whoever plans the rota. */
        return event_person(index, &event, (WallTime){ event.from.us }, scratch);
}

static void event_read(RotaReader *reader, const PersonIndex *index, const IcsEvent *event)
{
        Loader *l = reader->l;
        const Person *person = event_person_named(index, *event);
        const Zone *zone = person ? person->zone : reader->unit->zone;
        const WrittenShift shift = {
                .name = person ? person->id : event->summary,
                .person = person,
                .time = { ics_instant(event->from, zone), ics_instant(event->until, zone) },
                .title = event->summary.data ? event->summary : TEXT(""),
        };
        if (person)
                shift_take(reader, &shift);
        else if (wall_before(l->now, shift.time.until) && !l->people_are_incomplete)
                fault_report(reader, &shift, shift.title,
                             arena_textf(l->scratch,
                                         "the event %s names nobody who is in people.csv then; put one person's full "
                                         "name or email address in its title",
                                         quoted(l, shift.title)));
}

static void calendar_read(RotaReader *reader)
{
        Loader *l = reader->l;
        IcsEvents events = { 0 };
        const char *fault = ics_read(reader->content, reader->period.from, reader->period.until, l->scratch, &events);
        if (fault) {
                report_error(l->report, reader->file, 0, "%s", fault);
                return;
        }
        for (size_t i = 0; i < events.warning_count; i++)
                loader_fault(l, reader->file, 0, reader->file, "%s", events.warnings[i].data);
        if (events.count == 0 && first_line_with(arena_lower(l->scratch, reader->content), TEXT("begin:vevent")) == 0)
                report_error(l->report, reader->file, 1,
                             "the rota has no shift; add an event with a person's name in its title");

        const PersonIndex *index = person_index_new(&l->config->roster, l->scratch);
        for (size_t i = 0; i < events.count; i++)
                event_read(reader, index, &events.items[i]);
}

/* ---- the whole --------------------------------------------------------------------------------------------------- */

static int entry_order(const void *left, const void *right)
{
        const NumberedEntry *a = left, *b = right;
        if (a->entry.time.from.us != b->entry.time.from.us)
                return a->entry.time.from.us < b->entry.time.from.us ? -1 : 1;
        return (a->number > b->number) - (a->number < b->number);
}

static void entries_keep(RotaReader *reader, DutyPlan *plan)
{
        RotaEntry *entries = arena_array(reader->l->arena, RotaEntry, reader->count + 1);
        if (reader->count > 1)
                qsort(reader->entries, reader->count, sizeof(NumberedEntry), entry_order);
        for (size_t i = 0; i < reader->count; i++) {
                entries[i] = reader->entries[i].entry;
                plan->ends_at = wall_later(plan->ends_at, entries[i].time.until);
        }
        plan->entries = entries;
        plan->entry_count = reader->count;
}

void rota_load(Loader *l, const Setting *file, const Hours *hours, const Unit *unit, DutyPlan *plan)
{
        plan->rota = file->text;
        const Text copy_name = table_copy_name(file->text, NULL, 0, l->arena);
        const bool is_calendar = text_ends(arena_lower(l->scratch, file->text), TEXT(".ics"));
        Text content = loader_table_read(l, file, copy_name);
        if (!content.data)
                return;
        const bool is_text = is_calendar ? loader_decode_calendar(l, "duty", file->text, &content)
                                         : loader_decode(l, l->scratch, "duty", file->text, &content);
        if (!is_text)
                return;
        loader_table_keep(l, file->text, copy_name, arena_text(l->arena, content));

        const WallTime first =
                wall_sub(leave_horizon(l->config, l->now), span_times(SPAN_DAY, 7 * (int64_t)ROTA_WEEKS_COMPARED));
        RotaReader reader = {
                .l = l,
                .file = file->text,
                .content = content,
                .hours = hours,
                .unit = unit,
                .period = { first, wall_add(l->now, span_times(SPAN_DAY, DAYS_AHEAD)) },
                .reported_titles = name_index_new(l->scratch),
        };
        if (is_calendar)
                calendar_read(&reader);
        else
                table_read(&reader);
        entries_keep(&reader, plan);
}
