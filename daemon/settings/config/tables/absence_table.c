#include "config/absence_table.h"

#include "calendar/date.h"
#include "calendar/event_title.h"
#include "config/csv.h"
#include "text/name_index.h"
#include "values/spelling.h"

enum {
        AWAY_PERSON,
        AWAY_FROM,
        AWAY_UNTIL,
        AWAY_DELEGATE,
        AWAY_NOTE,
        AWAY_STATUS,
        AWAY_KIND,
        AWAY_COLUMNS
};

static const CsvColumn AWAY_CSV[AWAY_COLUMNS] = {
        { "person", true, .aliases = "email|work email|employee|employee name|name|employee id" },
        { "from", true, .aliases = "start|start date|first day" },
        { "until", true, .aliases = "to|end|end date|last day" },
        { "delegate", .aliases = "substitute|deputy" },
        { "note" },
        { "status", .aliases = "approval status|request status|leave status|estado|statut|situação|الحالة" },
        { "kind", .aliases = "leave type|absence type|time off type|type of leave|type of absence|leave category|"
                             "absence category|time type|request type|leave name|time off policy|leave policy|"
                             "abwesenheitsart|abwesenheitstyp|tipo de ausencia|tipo de ausência|type d'absence|"
                             "type de congé|نوع الإجازة|type|art|typ|tipo|category|absence reason|leave reason|reason|"
                             "grund|motivo|motif" },
};

typedef struct AbsenceRow {
        Loader *l;
        Text file;
        unsigned line;
        const Text *cells;
        DateOrder date_order;
        LeaveStatus status;
        NameIndex *unknown_statuses; /* The unknown statuses that have already been reported for this file. */
} AbsenceRow;

static void skipped_row_report(const AbsenceRow *row, const char *why)
{
        loader_fault(row->l, row->file, row->line,
                     arena_textf(row->l->scratch, "absence of " TEXT_F, TEXT_ARG(row->cells[AWAY_PERSON])),
                     "%s (the row is skipped)", why);
}

/* Parses the cell `from` or `until`. A date without a time means the whole day, so `until` includes it. Returns an
 * unset time after reporting an error. */
static WallTime cell_time(const AbsenceRow *row, int column, const Zone *zone)
{
        Loader *l = row->l;
        DateTime t;
        if (column == AWAY_UNTIL && (text_is_empty(row->cells[column]) || text_means_null(row->cells[column]))) {
                skipped_row_report(
                        row, "until is empty; for an open-ended absence, write a distant date such as 2099-12-31");
                return WALL_NONE;
        }
        const char *fault = date_read(row->cells[column], row->date_order, l->scratch, &t);
        if (fault) {
                skipped_row_report(row, arena_textf(l->scratch, "%s %s %s", AWAY_CSV[column].name,
                                                    quoted(l, row->cells[column]), fault)
                                                .data);
                return WALL_NONE;
        }
        return date_bound(t, column == AWAY_UNTIL, zone);
}

/* Resolves the cell to the ID of a person or group, or returns an absent text. An unknown name is only a warning: a
 * roster export that drops a person must not be refused because of their planned leave. */
static Text cell_resolve_person_or_group(const AbsenceRow *row, int column)
{
        Loader *l = row->l;
        Text written = row->cells[column], id = roster_resolve_in_table(&l->config->roster, written);
        Suggestion nearest = suggestion_for(written);
        if (id.data && (column == AWAY_DELEGATE || roster_knows_person(l, id)))
                return id;
        parties_offer(l, &nearest, false);
        const Text ambiguity = roster_ambiguity_text(&l->config->roster, written, l->scratch);
        if (ambiguity.data)
                report_warning(l->report, row->file, row->line, "%s %s: %s; use the ID", AWAY_CSV[column].name,
                               quoted(l, written), ambiguity.data);
        else if (!l->people_are_incomplete)
                report_warning(l->report, row->file, row->line, "%s %s is not in people.csv and is ignored%s",
                               AWAY_CSV[column].name, quoted(l, written), suggestion_text(&nearest, l->scratch));
        return TEXT_NONE;
}

/* Warns of an unknown status. The row still counts as an absence: a needless alert to a substitute does less harm
 * than an alert to somebody on leave. */
static void unknown_status_warn(const AbsenceRow *row)
{
        const Text status = row->cells[AWAY_STATUS];
        if (text_is_empty(status) || row->status != LEAVE_UNKNOWN || name_index_has(row->unknown_statuses, status))
                return;
        name_index_add(row->unknown_statuses, status, status);
        report_warning(
                row->l->report, row->file, row->line,
                "unknown status %s, so these rows count as absences; use \"approved\" or \"rejected\", or omit the "
                "rows from the export",
                quoted(row->l, status));
}

static void row_read(const AbsenceRow *row, WallTime since)
{
        Loader *l = row->l;
        const Roster *roster = &l->config->roster;
        const Person *p = roster_person_last(roster, roster_canonical_id(roster, row->cells[AWAY_PERSON]), l->now);
        Absence a = { .origin = row->file };
        a.from = cell_time(row, AWAY_FROM, p ? p->zone : l->zone);
        a.until = cell_time(row, AWAY_UNTIL, p ? p->zone : l->zone);
        if (!wall_is_set(a.from) || !wall_is_set(a.until))
                return;
        if (!wall_before(a.from, a.until)) {
                skipped_row_report(row, "\"until\" is earlier than \"from\"");
                return;
        }
        a.person = wall_before(a.until, since) ? TEXT_NONE : cell_resolve_person_or_group(row, AWAY_PERSON);
        if (!a.person.data)
                return;
        if (row->cells[AWAY_DELEGATE].len > 0)
                a.delegate = cell_resolve_person_or_group(row, AWAY_DELEGATE);
        unknown_status_warn(row);
        absences_add(&l->config->absences, &a, l->arena);
}

/* Sets the row's status, and returns whether the person is away. */
static bool row_classify(AbsenceRow *row)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        const TitleWords status = title_words(row->cells[AWAY_STATUS], scratch);
        const TitleWords kind = title_words(row->cells[AWAY_KIND], scratch);
        row->status = title_says_cancelled(&kind) ? LEAVE_CANCELLED : leave_status_read(&status);
        return row->status != LEAVE_CANCELLED && !title_says_at_work(&kind);
}

void absence_table_read(Loader *l, Text file, Text content, WallTime since)
{
        static const CsvLayout layout = { "absences", AWAY_CSV, AWAY_COLUMNS, 1u << AWAY_FROM | 1u << AWAY_UNTIL,
                                          .keeps_misfits = true };
        NameIndex *statuses = name_index_new(l->scratch);
        CsvTable table;
        if (csv_read(l->scratch, file, content, &layout, l->tree->main, l->report, &table) < 0)
                return;
        for (size_t i = 0; i < table.count; i++) {
                AbsenceRow row = {
                        l, file, table.rows[i].line, table.rows[i].cells, table.date_order, .unknown_statuses = statuses
                };
                if (table.rows[i].fault)
                        skipped_row_report(&row, table.rows[i].fault);
                else if (row_classify(&row))
                        row_read(&row, since);
        }
}
