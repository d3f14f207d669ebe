/* People, groups and territories, from three CSV files. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "calendar/date.h"
#include "calendar/ics.h"
#include "config/csv.h"
#include "config/file_encoding.h"
#include "config/loader.h"
#include "files/csv_scan.h"
#include "files/file.h"
#include "config/known_people.h"
#include "config/lookup_load.h"
#include "config/roster_load.h"
#include "roster/author.h"
#include "roster/employment_status.h"
#include "text/name_index.h"
#include "values/contact_address.h"
#include "values/spelling.h"

enum {
        ROSTER_BYTES_MAX = 64 << 20
};

/* ---- the columns ------------------------------------------------------------------------------------------------ */

static const char FROM_ALIASES[] = "valid from|start date|hire date",
                  UNTIL_ALIASES[] = "valid until|valid to|end date|termination date";

static const CsvColumn PERSON_CSV[PERSON_COLUMNS] = {
        [PERSON_ID] = { "id", true, "identifier used in territories, routes and commands; no spaces",
                        "employee id|employee number|user id|user name|emp id" },
        [PERSON_NAME] = { "name", false, "display name", "full name|display name|employee name" },
        [PERSON_EMAIL] = { "email", false, "email address, used by email channels", "work email|email address|mail" },
        [PERSON_CHANNELS] = { "channels", false,
                              "channel names in order of preference; default: default_channels",
                              "channel" },
        [PERSON_PHONE] = { "phone", false, "phone number", "phone number|work phone" },
        [PERSON_TIME_ZONE] = { "time_zone", false,
                               "IANA or Windows time zone; default: the unit's, then the global one" },
        [PERSON_HOURS] = { "hours", false,
                           "working hours, such as Mo-Fr 08:00-18:00; default: the unit's, then the global hours",
                           "working hours" },
        [PERSON_LANGUAGE] = { "language", false, "language tag, such as en or pt-BR" },
        [PERSON_MANAGER] = { "manager", false, "person or group that receives escalations",
                             "manager id|manager email|reports to|supervisor" },
        [PERSON_DIRECTOR] = { "director", false, "person or group above the manager; without one, steps for the director go to the manager's manager" },
        [PERSON_DELEGATE] = { "delegate", false, "person or group that covers absences" },
        [PERSON_UNIT] = { "unit", false,
                          "unit for reports; if it is defined in units, it also sets the time zone, hours and holidays" },
        [PERSON_FROM] = { "from", false, "first day; default: no limit", FROM_ALIASES },
        [PERSON_UNTIL] = { "until", false, "last day, inclusive; default: no limit", UNTIL_ALIASES },
        [PERSON_COUNTRY] = { "country", false,
                             "holiday calendar that replaces the unit's; de or Germany selects holidays/de.ics" },
        [PERSON_HOLIDAYS] = { "holidays", false, "additional .ics files of days off" },
        [PERSON_CHAT_NAME] = { "chat_name", false, "username or ID in the chat service, for mentions and for Mattermost's direct messages" },
        [PERSON_FORMER_ID] = { "former_id", false,
                               "the person's previous ID; needed only if the ID and the email address change at once",
                               "previous id" },
        [PERSON_STATUS] = { "status", false, "a value such as Terminated, Inactive or No means that the person has left, unless until is set",
                            "employment status|employee status|worker status|account status|active status|active|"
                            "is active|enabled|account enabled|mitarbeiterstatus|beschäftigungsstatus|aktiv|estado|"
                            "situación|activo|statut|actif|situação|ativo|الحالة",
                            .takes_all_headings = true },
};

enum {
        GROUP_ID,
        GROUP_MEMBER,
        GROUP_HOURS,
        GROUP_TIME_ZONE,
        GROUP_MANAGER,
        GROUP_DIRECTOR,
        GROUP_UNIT,
        GROUP_ASSIGN,
        GROUP_COLUMNS
};

static const CsvColumn GROUP_CSV[GROUP_COLUMNS] = {
        [GROUP_ID] = { "group", true, "identifier used in routes and policies; no spaces", "group name|team" },
        [GROUP_MEMBER] = { "member", true, "one person per row, or several separated by commas or semicolons",
                           "members" },
        [GROUP_HOURS] = { "hours", false,
                          "same as in people.csv; this and the following columns are needed in only one row per group" },
        [GROUP_TIME_ZONE] = { "time_zone", false, "same as in people.csv" },
        [GROUP_MANAGER] = { "manager", false, "same as in people.csv" },
        [GROUP_DIRECTOR] = { "director", false, "same as in people.csv" },
        [GROUP_UNIT] = { "unit", false, "same as in people.csv" },
        [GROUP_ASSIGN] = { "assign", false,
                           "how cases are assigned: round-robin or least-loaded; default: to the first member who claims one" },
};

static const CsvColumn TERRITORY_CSV[TERRITORY_COLUMNS] = {
        [TERRITORY_PATTERN] = { "territory", true,
                                "a name, a prefix (DE-*), a range (01000-19999) or a list of these; the narrowest match wins",
                                "territory code|territory name", .takes_bounds = true },
        [TERRITORY_OWNER] = { "owner", true, "person or group that owns its cases",
                              "owner email|owner name|territory owner|owner id" },
        [TERRITORY_FROM] = { "from", false, "the owner's first day; default: no limit", FROM_ALIASES },
        [TERRITORY_UNTIL] = { "until", false, "the owner's last day, inclusive; default: no limit", UNTIL_ALIASES },
};

static const struct {
        const char *name;
        const CsvColumn *columns;
        size_t column_count;
        size_t from; /* the column of the first day, before that of the last; 0: none */
} LISTS[LIST_MAX] = {
        [LIST_PEOPLE] = { "people", PERSON_CSV, PERSON_COLUMNS, PERSON_FROM },
        [LIST_TERRITORIES] = { "territories", TERRITORY_CSV, TERRITORY_COLUMNS, TERRITORY_FROM },
        [LIST_GROUPS] = { "groups", GROUP_CSV, GROUP_COLUMNS },
};

const char *list_name(ListId list)
{
        return LISTS[list].name;
}

CsvLayout roster_layout(ListId list)
{
        return (CsvLayout){ list_name(list), LISTS[list].columns, LISTS[list].column_count,
                            LISTS[list].from > 0 ? 3u << LISTS[list].from : 0, .keeps_misfits = true };
}

void roster_write_columns(Buffer *b)
{
        buffer_put_literal(b, "| file | column | meaning |\n|---|---|---|\n");
        for (ListId i = 0; i < LIST_MAX; i++)
                for (const CsvColumn *c = LISTS[i].columns; c < LISTS[i].columns + LISTS[i].column_count; c++)
                        buffer_putf(b, "| %s.csv | `%s`%s | %s |\n", LISTS[i].name, c->name,
                                    c->is_required ? ", required" : "", c->sentence);
}

/* ---- shared by the three files ---------------------------------------------------------------------------------- */

#define row_warning(row, ...) row_report((row), true, __VA_ARGS__)

/* "People.csv" or "people.csv.txt" in place of people.csv. */
static void roster_look_aside(Loader *l, const char *key, Text name)
{
        FolderList list;
        if (folder_list(l->scratch, loader_path(l, TEXT(".")).data, &list) < 0)
                return;
        for (size_t i = 0; i < list.count; i++)
                if (strncasecmp(list.names[i].data, key, strlen(key)) == 0 && !name_is_put_aside(list.names[i]))
                        report_warning(l->report, list.names[i], 0, "this file is ignored; the expected file name is " TEXT_F,
                                       TEXT_ARG(name));
}

/* Nothing is said where the file was not asked for and is not there. */
static void roster_file(Loader *l, const char *key, Text *ret_name, Text *ret_content)
{
        Setting *setting = setting_child(l->tree->main, key);
        if (!setting || setting->is_bad) {
                l->people_are_incomplete = true;
                return;
        }
        *ret_name = setting->text;
        int r = loader_read(l, l->arena, setting->text, ROSTER_BYTES_MAX, ret_content);
        if (r == -ENOENT && setting->is_default) {
                setting->is_bad = true; /* so that -T does not name a file that is not there */
                roster_look_aside(l, key, setting->text);
        } else if (r < 0) {
                setting_error(l, setting, "%s: %s could not be read: %s", key, quoted(l, setting->text),
                              file_error_text(l->scratch, r, ROSTER_BYTES_MAX));
                l->people_are_incomplete = true;
        } else if (!loader_decode(l, l->arena, key, setting->text, ret_content)) {
                *ret_content = TEXT_NONE;
                l->people_are_incomplete = true;
        }
}

static const char *cell_fault(const RosterRow *row, size_t column)
{
        return csv_cell_fault(LISTS[row->list].columns[column].name, row->cells[column], row->l->scratch);
}

/* Absent if it is empty or bad. */
static Text cell_line(const RosterRow *row, size_t column)
{
        const char *fault = cell_fault(row, column);
        if (fault)
                row_fault(row, "%s (the cell is ignored)", fault);
        return fault || text_is_empty(row->cells[column]) ? TEXT_NONE : arena_text(row->l->arena, row->cells[column]);
}

/* With `new` in place of each of the characters. */
static Text replaced(Arena *arena, Text text, const char *characters, char new)
{
        char *copy = text.len > 0 ? memcpy(arena_alloc(arena, text.len), text.data, text.len) : NULL;
        for (size_t i = 0; i < text.len; i++)
                copy[i] = strchr(characters, copy[i]) ? new : copy[i];
        return (Text){ copy, text.len };
}

/* Not each needs a calendar of its own; but one that is nearly called so was meant. */
static const Unit *cell_unit(const RosterRow *row, size_t column)
{
        const Config *config = row->l->config;
        const Unit *unit = config_unit(config, row->cells[column]);
        for (size_t i = 0; i < config->unit_count && !unit->name.data && row->cells[column].len > 0; i++)
                if (text_distance(config->units[i].name, row->cells[column]) <= (row->cells[column].len > 3))
                        row_report(row, true, "unit %s is not defined in units; did you mean %s?",
                                   quoted(row->l, row->cells[column]), quoted(row->l, config->units[i].name));
        return unit;
}

static const Zone *cell_zone(const RosterRow *row, size_t column, const Unit *unit)
{
        const char *fault = NULL;
        Text name = cell_line(row, column);
        const Zone *zone = name.data ? loader_zone(row->l, name, &fault) : NULL;
        if (fault)
                row_fault(row, "%s (using " TEXT_F ")", fault, TEXT_ARG(unit->zone->name));
        return zone ? zone : unit->zone;
}

static Hours cell_hours(const RosterRow *row, size_t column, const Unit *unit, const Zone *zone, Text holidays)
{
        Text text = cell_line(row, column);
        Hours hours = unit->hours;
        size_t offset = 0;
        const char *fault = NULL;
        if (text.data && !hours_parse(text, &hours, &offset, &fault))
                row_fault(row, "ignoring hours: %s%s", fault, report_caret(row->l->scratch, text, offset));
        if ((fault = loader_close(row->l, &hours, zone, holidays, unit->closed)))
                row_fault(row, "%s", fault);
        return hours;
}

/* previous: for a cell that cannot be read. */
static int64_t cell_day(const RosterRow *row, size_t column, DateOrder order, int64_t otherwise, int64_t previous)
{
        Text text = cell_line(row, column);
        DateTime t;
        if (!text.data)
                return row->cells[column].len > 0 ? previous : otherwise;
        if (text_starts(text, TEXT("0000-00-00"))) /* MySQL's "no date" */
                return otherwise;
        const char *fault = date_read(text, order, row->l->scratch, &t);
        if (fault)
                row_fault(row, "ignoring %s: %s %s%s", LISTS[row->list].columns[column].name, quoted(row->l, text), fault,
                          previous == otherwise ? "" : " (the previous date stays in effect)");
        if (fault || t.civil.year <= 1900) /* 1900-01-01 and 0001-01-01 also mean "no date" */
                return fault ? previous : otherwise;
        if (otherwise == DAY_MAX)
                date_fix_open_end(&t);
        return MIN_OF(MAX_OF(datetime_day(&t), (int64_t)DAY_MIN), (int64_t)DAY_MAX);
}

/* As person_order(), group_order() and territory_order() say; then as in the file. */
static int row_order(const void *left, const void *right)
{
        const RosterRow *a = left, *b = right;
        int order = text_compare(a->id, b->id);
        if (order == 0)
                order = (a->first_day > b->first_day) - (a->first_day < b->first_day);
        return order != 0 ? order : (a->line > b->line) - (a->line < b->line);
}

static const char *id_fault(const RosterRow *row)
{
        Loader *l = row->l;
        const char *name = LISTS[row->list].columns[0].name, *fault = cell_fault(row, 0);
        if (fault || text_is_empty(row->id))
                return fault ?: arena_textf(l->scratch, "%s is empty", name).data;
        if (row->list == LIST_TERRITORIES)
                return territory_pattern_fault(row->id);
        return name_is_id(row->id) ? NULL
                                   : arena_textf(l->scratch,
                                                 "%s %s is not a valid ID; use at most %d bytes, without spaces, colons or commas",
                                                 name, quoted(l, row->id), NAME_BYTES_MAX)
                                             .data;
}

/* Bad dates neither end a known person's employment nor renew it: their previous dates stay. */
static void row_days_read(RosterRow *row, DateOrder order)
{
        const size_t from = LISTS[row->list].from;
        const KnownPerson *known = row->list == LIST_PEOPLE ? known_person_of_row(row, (TextList){ 0 }) : NULL;
        row->first_day = cell_day(row, from, order, DAY_MIN, known ? known->first_day : DAY_MIN);
        row->last_day = cell_day(row, from + 1, order, DAY_MAX, known ? known->last_day : DAY_MAX);
        if (row->first_day <= row->last_day)
                return;
        /* An export keeps the last day of somebody who was hired again. */
        const Text status = row->list == LIST_PEOPLE ? row->cells[PERSON_STATUS] : TEXT_NONE;
        if (status.len > 0 && !employment_status_is_inactive(status)) {
                row->last_day = DAY_MAX;
                return;
        }
        if (!known) {
                row->fault = "\"until\" is earlier than \"from\"";
                return;
        }
        row_fault(row, "\"until\" is earlier than \"from\" (the previous dates stay in effect)");
        row->first_day = known->first_day;
        row->last_day = known->last_day;
}

/* An unquoted separator goes unnoticed in a row that ends with empty cells, but it could move a hire date into until. A
 * surplus cell alone is no evidence, because people leave separators at the end of a line. */
static const char *shift_fault(const RosterRow *row, TextList raw, DateOrder order)
{
        if (row->list != LIST_PEOPLE || raw.count == 0 || !known_person_of_row(row, raw))
                return NULL;
        const Text email = row->cells[PERSON_EMAIL];
        bool is_shifted = email.len > 0 && !memchr(email.data, '@', email.len);
        for (size_t i = PERSON_FROM; i <= PERSON_UNTIL; i++)
                is_shifted |= row->cells[i].len > 0 && date_read(row->cells[i], order, row->l->scratch, &(DateTime){ 0 });
        return is_shifted ? "the cells are in the wrong columns; put quotes around cells that contain the separator" : NULL;
}

/* A last day takes precedence over the status, because HR systems change the status when notice is given. */
static bool row_is_inactive(const RosterRow *row)
{
        if (row->last_day != DAY_MAX || known_people_ignore_status(row->l))
                return false;
        return employment_status_is_inactive(row->cells[PERSON_STATUS]);
}

/* Skipping the row instead could remove the only operator, or the owner of the last route. */
static void reserved_id_replace(RosterRow *row)
{
        if (row->list == LIST_TERRITORIES || !id_is_reserved(row->id))
                return;
        const Text id = id_avoid_reserved(row->id);
        row_warning(row, "this ID is reserved for actions of the system (%s is used instead)", quoted(row->l, id));
        row->id = id;
}

/* The usable rows, sorted. In place of an unusable row of a known person stands their previous one. */
static size_t rows_take(Loader *l, ListId list, Text file, const CsvTable *table, RosterRow *rows)
{
        RosterRow **faulty = arena_array(l->scratch, RosterRow *, table->count + 1);
        size_t count = 0;
        for (size_t i = 0; i < table->count; i++) {
                const CsvRow *read = &table->rows[i];
                RosterRow *row = &rows[count];
                *row = (RosterRow){ l, list, file, read->line, arena_text(l->arena, read->cells[0]), read->cells };
                reserved_id_replace(row);
                row->fault = read->fault ?: shift_fault(row, read->raw, table->date_order) ?: id_fault(row);
                if (!row->fault && LISTS[list].from > 0)
                        row_days_read(row, table->date_order);
                if (row->fault) {
                        faulty[i] = memcpy(arena_new_of(l->scratch, RosterRow), row, sizeof(*row));
                        continue;
                }
                if (list == LIST_PEOPLE) {
                        row->is_inactive = row_is_inactive(row);
                        known_person_see(row);
                }
                count++;
        }
        for (size_t i = 0; i < table->count; i++) {
                if (!faulty[i])
                        continue;
                const bool is_kept = list == LIST_PEOPLE && known_row_restore(faulty[i], table->rows[i].raw);
                row_fault(faulty[i], "%s (%s)", faulty[i]->fault,
                          is_kept ? "their previous row stays in effect" : "the row is skipped");
                if (is_kept)
                        rows[count++] = *faulty[i];
        }
        if (list == LIST_PEOPLE)
                known_rows_join(rows, count);
        qsort(rows, count, sizeof(RosterRow), row_order);
        return count;
}

typedef struct SpellingCount {
        Text text;
        size_t count;
} SpellingCount;

static int spelling_order(const void *left, const void *right)
{
        const SpellingCount *a = left, *b = right;
        return a->count != b->count ? (a->count < b->count) - (a->count > b->count) : text_compare(a->text, b->text);
}

/* Of the ways in which a column spells one name, the most frequent. */
static NameIndex *usual_spellings(const CsvTable *table, size_t column, Arena *arena)
{
        NameIndex *usual = name_index_new(arena);
        Text *cells = arena_array(arena, Text, table->count + 1);
        SpellingCount *counts = arena_array(arena, SpellingCount, table->count + 1);
        size_t distinct = 0;
        for (size_t i = 0; i < table->count; i++)
                cells[i] = table->rows[i].cells[column];
        qsort(cells, table->count, sizeof(Text), text_order);
        for (size_t i = 0; i < table->count; i++) {
                if (i == 0 || !text_equal(cells[i], cells[i - 1]))
                        counts[distinct++].text = cells[i];
                counts[distinct - 1].count++;
        }
        qsort(counts, distinct, sizeof(SpellingCount), spelling_order);
        for (size_t i = 0; i < distinct; i++)
                if (!name_index_has(usual, counts[i].text))
                        name_index_add(usual, counts[i].text, counts[i].text);
        return usual;
}

/* "north" and "North" are one unit, unless `units` defines both. */
static void units_unify(const Loader *l, CsvTable *table, size_t column)
{
        NameIndex *defined = name_index_new(l->scratch), *usual = usual_spellings(table, column, l->scratch);
        for (size_t i = 0; i < l->config->unit_count; i++)
                name_index_add(defined, l->config->units[i].name, l->config->units[i].name);
        for (size_t i = 0; i < table->count; i++) {
                Text *cell = &table->rows[i].cells[column];
                Text name = name_index_find(name_index_has(defined, *cell) ? defined : usual, *cell);
                if (name.data)
                        *cell = arena_text(l->arena, name);
        }
}

/* A row "Desk" without settings belongs to the group "desk" that has them. */
static void groups_unify(const Loader *l, CsvTable *table)
{
        NameIndex *defined = name_index_new(l->scratch);
        for (size_t i = 0; i < table->count; i++)
                for (size_t column = GROUP_HOURS; column < GROUP_COLUMNS; column++)
                        if (table->rows[i].cells[column].len > 0)
                                name_index_add(defined, table->rows[i].cells[GROUP_ID], table->rows[i].cells[GROUP_ID]);
        for (size_t i = 0; i < table->count; i++) {
                Text id = name_index_find(defined, table->rows[i].cells[GROUP_ID]);
                if (id.data)
                        table->rows[i].cells[GROUP_ID] = arena_text(l->arena, id);
        }
}

static void table_keep(Loader *l, ListId list, const CsvLayout *layout, const RosterRow *rows, size_t count)
{
        Text *columns = arena_array(l->arena, Text, layout->column_count);
        for (size_t i = 0; i < layout->column_count; i++)
                columns[i] = text_from(layout->columns[i].name);
        l->tables[list] = (ListTable){ columns, layout->column_count, arena_array(l->arena, const Text *, count + 1), count };
        for (size_t i = 0; i < count; i++)
                l->tables[list].rows[i] = rows[i].cells;
}

/* In the order of the roster; none where there is no such list, or one that cannot be read. */
static RosterRow *rows_read(Loader *l, ListId list, size_t *ret_count)
{
        Text name = text_from(list_name(list)), content = TEXT_NONE;
        CsvTable table = { 0 };
        if (l->lists)
                content = arena_text(l->arena, l->lists[list]);
        else
                roster_file(l, list_name(list), &name, &content);
        if (l->lists && content.data && l->tree)
                loader_note(l, setting_text(l->tree->main, list_name(list)), content);
        l->config->lists[list] = content;
        const CsvLayout layout = list == LIST_TERRITORIES ? lookup_extend_territory_layout(l, roster_layout(list))
                                                          : roster_layout(list);
        if (content.data && csv_read(l->arena, name, content, &layout, l->config->tree->main, l->report, &table) < 0)
                l->people_are_incomplete = true;
        if (list == LIST_GROUPS)
                groups_unify(l, &table);
        if (list != LIST_TERRITORIES)
                units_unify(l, &table, list == LIST_GROUPS ? GROUP_UNIT : PERSON_UNIT);
        RosterRow *rows = arena_array(l->scratch, RosterRow, table.count + 1);
        *ret_count = rows_take(l, list, name, &table, rows);
        if (list == LIST_PEOPLE && l->lists && !content.data && l->purpose.known_people.data) /* the file was not kept */
                rows = known_rows_recall(l, name, ret_count);
        if (LISTS[list].from > 0)
                *ret_count = rows_separate(rows, *ret_count);
        table_keep(l, list, &layout, rows, *ret_count);
        return rows;
}

/* When a row is in force, in the zone of whom it is about. From one day to the next, and from one time zone to another, it
 * follows the row before it at midnight where it is itself. */
static void row_place(RosterRow *rows, size_t i, const Zone *zone, WallTime *ret_from, WallTime *ret_until)
{
        RosterRow *row = &rows[i];
        const RosterRow *before = i > 0 ? row - 1 : row;
        row->from = ret_from;
        row->until = ret_until;
        *ret_from = row->first_day == DAY_MIN ? WALL_NONE : zone_day_begins(zone, row->first_day);
        *ret_until = row->last_day == DAY_MAX ? WALL_NEVER : zone_day_begins(zone, row->last_day + 1);
        if (!text_equal(before->id, row->id) || row->first_day != before->last_day + 1)
                return;
        if (wall_before(*ret_from, *before->from))
                *ret_from = *before->from;
        *before->until = *ret_from;
}

/* ---- who is there ----------------------------------------------------------------------------------------------- */

bool roster_knows_person(const Loader *l, Text id)
{
        size_t first = roster_first_row(&l->config->roster, id);
        return first < l->config->roster.person_count && text_equal(l->config->roster.persons[first].id, id);
}

void parties_offer(const Loader *l, Suggestion *nearest, bool only_groups)
{
        if (!report_wants_suggestions(l->report))
                return;
        for (size_t i = 0; i < l->config->roster.person_count && !only_groups; i++) {
                const Person *p = &l->config->roster.persons[i];
                suggestion_offer(nearest, p->id);
                if (text_equal(p->name, nearest->wanted) || text_equal(p->email, nearest->wanted))
                        *nearest = (Suggestion){ nearest->wanted, p->id, 0 }; /* as a CRM names them */
        }
        for (size_t i = 0; i < l->config->roster.group_count; i++)
                suggestion_offer(nearest, l->config->roster.groups[i].id);
}

static const char *nearest_party(const Loader *l, Text name)
{
        Suggestion nearest = suggestion_for(name);
        parties_offer(l, &nearest, false);
        return suggestion_text(&nearest, l->scratch);
}

const char *loader_unknown_party_text(const Loader *l, Text written)
{
        const Text ambiguity = roster_ambiguity_text(&l->config->roster, written, l->scratch);
        if (ambiguity.data)
                return arena_textf(l->scratch, "%s: %s; use the ID", quoted(l, written), ambiguity.data).data;
        return arena_textf(l->scratch, "%s is not in people.csv or groups.csv%s", quoted(l, written), nearest_party(l, written)).data;
}

/* "Voss, Lea" of an LDAP distinguished name such as CN=Voss\, Lea,OU=Sales,DC=example. Other text is returned as it is. */
static Text common_name(Text written, Arena *arena)
{
        Text rest = written;
        if (!text_scan(&rest, "CN=") && !text_scan(&rest, "cn="))
                return written;
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < rest.len && rest.data[i] != ','; i++) {
                i += rest.data[i] == '\\' && i + 1 < rest.len;
                buffer_put_char(&b, rest.data[i]);
        }
        return b.len > 0 ? buffer_text(&b) : written;
}

/* The id of the person or group that is meant. An unknown name is kept as written: it is nobody, so escalation skips it. */
static Text party_resolve(const RosterRow *row, size_t column, Text written)
{
        Loader *l = row->l;
        const char *name = LISTS[row->list].columns[column].name;
        Text id = roster_resolve_in_table(&l->config->roster, written);
        if (!id.data) {
                written = common_name(written, l->arena);
                id = roster_resolve(&l->config->roster, written);
        }
        if (id.data || l->people_are_incomplete)
                return id.data ? id : written;
        if (row->list == LIST_TERRITORIES && roster_resolve_with_leavers(&l->config->roster, written).data) /* see config/vacancies.h */
                return written;
        row_fault(row, "%s %s%s", name, loader_unknown_party_text(l, written), row->list == LIST_TERRITORIES ? TO_CATCH_ALL : "");
        return written;
}

static Text cell_party(const RosterRow *row, size_t column)
{
        Text written = cell_line(row, column);
        if (written.data)
                return party_resolve(row, column, written);
        return row->cells[column].len > 0 ? TEXT("(unreadable cell)") : TEXT_NONE;
}

/* ---- people.csv ------------------------------------------------------------------------------------------------- */

static const Channel *channel_named(const Config *config, Text name)
{
        const Channel *found = config_channel(config, name);
        if (found)
                return found;
        for (size_t i = 0; i < config->channel_count; i++) {
                if (!names_match(config->channels[i].name, name))
                        continue;
                if (found)
                        return NULL;
                found = &config->channels[i];
        }
        return found;
}

/* Without default_channels: the only personal e-mail channel, or else the only personal channel; NULL if there is a choice. */
static const Channel *default_channel(const Config *config)
{
        const Channel *mail = NULL, *any = NULL;
        size_t mails = 0, all = 0;
        for (size_t i = 0; i < config->channel_count; i++) {
                if (config->channels[i].is_shared)
                        continue;
                any = &config->channels[i];
                all++;
                mail = any->driver->is_mail ? any : mail;
                mails += any->driver->is_mail;
        }
        return mails == 1 ? mail : all == 1 ? any : NULL;
}

static void person_channel(const RosterRow *row, Person *person, Text *names, Text written)
{
        Loader *l = row->l;
        const Channel *channel = channel_named(l->config, written);
        Text name = channel ? channel->name : written;
        if (text_is_among(name, names, person->channel_count))
                row_warning(row, "channel %s appears twice", quoted(l, name));
        else if (!channel && !l->is_incomplete[SECTION_CHANNEL])
                row_warning(row, "unknown channel %s%s", quoted(l, name), loader_nearest(l, SECTION_CHANNEL, name));
        else if (channel && channel->needs_email && text_is_empty(person->email))
                row_warning(row, "channel %s requires an address in the \"email\" column", quoted(l, name));
        else if (channel && channel->needs_phone && !phone_dialled(l->scratch, person->phone).data)
                row_warning(row, "channel %s requires a number in the \"phone\" column", quoted(l, name));
        else
                names[person->channel_count++] = name;
}

/* The one at this place in the order of preference; NULL: there are no more. Without default_channels, an empty cell
 * means no channel at all. */
static const Channel *row_default_channel(const RosterRow *row, size_t place)
{
        const Config *config = row->l->config;
        const Text cell = row->cells[PERSON_CHANNELS];
        if (place < config->default_channel_count)
                return config_channel(config, config->default_channels[place]);
        const Channel *only = place > 0 || (cell.data && cell.len == 0) ? NULL : default_channel(config);
        return only && only->needs_phone ? NULL : only;
}

bool roster_row_lacks_email(const RosterRow *row)
{
        const Channel *first = row_default_channel(row, 0);
        return first && first->needs_email && text_is_empty(row->cells[PERSON_EMAIL]);
}

static void person_channels(const RosterRow *row, Person *person)
{
        Loader *l = row->l;
        Text name, rest = replaced(l->scratch, cell_line(row, PERSON_CHANNELS), ",;", ' ');
        Text *names = arena_array(l->arena, Text, rest.len / 2 + 1 + l->config->default_channel_count);
        person->channels = names;
        while (text_split(&rest, ' ', &name))
                if (!text_is_empty(name))
                        person_channel(row, person, names, arena_text(l->arena, name));
        if (person->channel_count > 0)
                return;
        const Channel *channel;
        for (size_t i = 0; (channel = row_default_channel(row, i)); i++)
                if ((!channel->needs_phone || phone_dialled(l->scratch, person->phone).data) &&
                    (!channel->needs_email || person->email.len > 0) &&
                    !text_is_among(channel->name, names, person->channel_count))
                        names[person->channel_count++] = channel->name;
}

/* Also "Ana Lima <ana@example.com>", as mail programs copy it. */
static Text cell_email(const RosterRow *row)
{
        Text written = cell_line(row, PERSON_EMAIL), name, address;
        if (text_starts(written, TEXT("mailto:")))
                written = text_from_offset(written, 7);
        if (written.data && mailbox_parse(written, &name, &address))
                return arena_text(row->l->arena, address);
        if (written.data)
                row_fault(row, "email %s is invalid; give a single address, such as ana@example.com",
                            quoted(row->l, written));
        return TEXT_NONE;
}

static Text cell_language(const RosterRow *row)
{
        static const char *const names[][2] = {
                { "en", "english" },         { "de", "german|deutsch" },       { "es", "spanish|espanol" },
                { "fr", "french|francais" }, { "pt", "portuguese|portugues" }, { "ar", "arabic|العربية" },
        };
        Text language = cell_line(row, PERSON_LANGUAGE);
        for (size_t i = 0; i < COUNT_OF(names); i++)
                if (spelling_is_one_of(spelling_word(language), names[i][1]))
                        return text_from(names[i][0]);
        if (language.len > 35 || !text_is_word(language, "-_")) {
                row_warning(row, "language %s is invalid; write it as \"en\" or \"pt-BR\"", quoted(row->l, language));
                return TEXT_NONE;
        }
        if (!language_is_known(language))
                row_warning(row, "language %s has no translation (English is used)", quoted(row->l, language));
        return language;
}

/* The calendar's name: the cell as it is if there is such a file, else the code of the country that it names. */
static Text cell_country(const RosterRow *row, Countries *countries, NameIndex *calendars)
{
        Loader *l = row->l;
        const Text written = arena_lower(l->scratch, cell_line(row, PERSON_COUNTRY));
        const Text code = country_code(countries, written);
        if (!code.data || text_equal(code, written))
                return written;
        if (!name_index_has(calendars, written)) {
                const Text file = arena_join(l->scratch, TEXT("holidays/"), written, TEXT(".ics"));
                const int r = loader_read(l, l->scratch, file, ICS_BYTES_MAX, &(Text){ 0 });
                name_index_add(calendars, written, r == -ENOENT ? code : written);
        }
        return name_index_find(calendars, written);
}

static Text person_holidays(const RosterRow *row, const Unit *unit, Text country)
{
        Arena *arena = row->l->scratch;
        Text own = replaced(arena, cell_line(row, PERSON_HOLIDAYS), ", ", '\n');
        return arena_join(
                arena, country.len > 0 ? arena_join(arena, TEXT("holidays/"), country, TEXT(".ics")) : unit->holidays,
                TEXT("\n"), own);
}

static Person person_read(const RosterRow *row, Text country)
{
        const Unit *unit = cell_unit(row, PERSON_UNIT);
        const Zone *zone = cell_zone(row, PERSON_TIME_ZONE, unit);
        Person p = {
                .id = row->id,
                .name = cell_line(row, PERSON_NAME),
                .email = cell_email(row),
                .phone = cell_line(row, PERSON_PHONE),
                .zone = zone,
                .hours = cell_hours(row, PERSON_HOURS, unit, zone, person_holidays(row, unit, country)),
                .language = cell_language(row),
                .unit = cell_line(row, PERSON_UNIT),
                .chat_name = cell_line(row, PERSON_CHAT_NAME),
        };
        (void)text_scan(&p.chat_name, "@");
        person_channels(row, &p);
        return p;
}

static void person_check(const RosterRow *row, const Person *p, ZoneCheck *check)
{
        const Text *cells = row->cells;
        if (wall_before(row->l->now, p->until))
                roster_check_zone(check, row,
                                  &(ZoneUse){ &p->hours, p->zone, config_unit(row->l->config, p->unit),
                                              cells[PERSON_HOURS].len > 0, cells[PERSON_TIME_ZONE].len > 0,
                                              cells[PERSON_COUNTRY], p->phone });
}

static Person *persons_load(Loader *l, ZoneCheck *check)
{
        size_t count;
        RosterRow *rows = rows_read(l, LIST_PEOPLE, &count);
        Person *persons = arena_array(l->arena, Person, count + 1);
        NameIndex *calendars = name_index_new(l->scratch);
        for (size_t i = 0; i < count; i++) {
                persons[i] = person_read(&rows[i], cell_country(&rows[i], &check->countries, calendars));
                row_place(rows, i, persons[i].zone, &persons[i].from, &persons[i].until);
        }
        for (size_t i = 0; i < count; i++) {
                if (rows[i].is_inactive) /* The day on which they left is unknown, as for a deleted row. */
                        persons[i].until = persons[i].from;
                person_check(&rows[i], &persons[i], check);
        }
        l->person_rows = rows;
        l->config->roster.persons = persons;
        l->config->roster.person_count = count;
        known_people_match(l, persons);
        return persons;
}

/* Once the groups are known too. */
static void persons_link(Loader *l, Person *persons)
{
        for (size_t i = 0; i < l->config->roster.person_count; i++) {
                persons[i].manager = cell_party(&l->person_rows[i], PERSON_MANAGER);
                persons[i].director = cell_party(&l->person_rows[i], PERSON_DIRECTOR);
                persons[i].delegate = cell_party(&l->person_rows[i], PERSON_DELEGATE);
        }
}

/* ---- groups.csv ------------------------------------------------------------------------------------------------- */

/* "Lima, Ana" is one person, unless "Lima" is somebody's id. */
static bool is_one_name(const Loader *l, Text text)
{
        Text rest = text, first;
        return text_split(&rest, ',', &first) && !roster_knows_person(l, text_trim(first)) &&
               (roster_resolve(&l->config->roster, text).data || roster_is_ambiguous(&l->config->roster, text));
}

static void unknown_member_report(const RosterRow *row, Text written)
{
        const Loader *l = row->l;
        const Text ambiguity = roster_ambiguity_text(&l->config->roster, written, l->scratch);
        if (ambiguity.data)
                row_fault(row, "member %s: %s; use the ID (the member is skipped)", quoted(l, written), ambiguity.data);
        else
                row_fault(row, "member %s is not in people.csv%s (the member is skipped)", quoted(l, written),
                          nearest_party(l, written));
}

/* A row for each, or several in one cell. last_group: for each person, the group that they were last added to. */
static void group_members(const RosterRow *row, Group *group, Text *members, const Group **last_group)
{
        Loader *l = row->l;
        const Roster *roster = &l->config->roster;
        Text cell = cell_line(row, GROUP_MEMBER), part, written;
        if (text_is_empty(row->cells[GROUP_MEMBER]))
                row_fault(row, "member is empty (no member is added)");
        while (text_split(&cell, ';', &part)) {
                char separator = is_one_name(l, part) ? ';' : ',';
                while (text_split(&part, separator, &written)) {
                        Text id = arena_text(l->arena, roster_canonical_id(roster, text_trim(written)));
                        const Group **last = &last_group[roster_first_row(roster, id)];
                        if (!roster_knows_person(l, id)) {
                                if (id.len > 0 && !l->people_are_incomplete)
                                        unknown_member_report(row, id);
                        } else if (*last == group) {
                                row_warning(row, "member %s appears twice", quoted(l, id));
                        } else {
                                *last = group;
                                members[group->member_count++] = id;
                        }
                }
        }
}

/* The first row that has the column filled in: an export may sort the rows by member. */
static const RosterRow *group_setting(const RosterRow *rows, size_t count, size_t column)
{
        const RosterRow *first = rows;
        for (const RosterRow *row = rows; row < rows + count; row++) {
                if (text_is_empty(row->cells[column]))
                        continue;
                if (text_is_empty(first->cells[column]))
                        first = row;
                if (!names_match(row->cells[column], first->cells[column]))
                        row_warning(row, "ignoring %s %s, which contradicts line %u", GROUP_CSV[column].name,
                                    quoted(row->l, row->cells[column]), first->line);
        }
        return first;
}

static Sharing cell_sharing(const RosterRow *row)
{
        static const char *const words[SHARING_MAX] = { "claim", "round-robin", "least-loaded" };
        Text word = row->cells[GROUP_ASSIGN];
        for (Sharing i = 0; i < SHARING_MAX; i++)
                if (csv_heading_equal(word, text_from(words[i])))
                        return i;
        if (word.len > 0)
                row_warning(row, "assign %s is invalid; expected \"claim\", \"round-robin\" or \"least-loaded\"", quoted(row->l, word));
        return SHARING_CLAIM;
}

/* Of the rows that begin with its id. */
static void group_read(const RosterRow *rows, size_t count, const Group **last_group, ZoneCheck *check, Group *group)
{
        size_t bytes = 0;
        for (size_t i = 0; i < count; i++)
                bytes += rows[i].cells[GROUP_MEMBER].len + 1;
        Text *members = arena_array(rows->l->arena, Text, bytes / 2 + 1);
        const Unit *unit = cell_unit(group_setting(rows, count, GROUP_UNIT), GROUP_UNIT);
        group->members = members;
        const RosterRow *zone_row = group_setting(rows, count, GROUP_TIME_ZONE);
        group->zone = cell_zone(zone_row, GROUP_TIME_ZONE, unit);
        const RosterRow *hours_row = group_setting(rows, count, GROUP_HOURS);
        group->hours = cell_hours(hours_row, GROUP_HOURS, unit, group->zone, unit->holidays);
        group->has_own_hours = hours_row->cells[GROUP_HOURS].len > 0;
        const bool has_own_zone = zone_row->cells[GROUP_TIME_ZONE].len > 0;
        roster_check_zone(check, rows, &(ZoneUse){ &group->hours, group->zone, unit, .has_own_zone = has_own_zone });
        group->manager = cell_party(group_setting(rows, count, GROUP_MANAGER), GROUP_MANAGER);
        group->director = cell_party(group_setting(rows, count, GROUP_DIRECTOR), GROUP_DIRECTOR);
        group->sharing = cell_sharing(group_setting(rows, count, GROUP_ASSIGN));
        for (size_t i = 0; i < count; i++)
                group_members(&rows[i], group, members, last_group);
}

/* groups_unify() has joined the spellings of which only one has settings. Others may be named apart in routes and cases. */
static void group_check_case(const RosterRow *row, NameIndex *seen)
{
        const Text other = name_index_find(seen, row->id);
        if (other.data)
                row_warning(row, "the name differs from group %s only in letter case, so this is a separate group; use the same spelling for both",
                            quoted(row->l, other));
        else
                name_index_add(seen, row->id, row->id);
}

/* All ids first: a group's manager may be another group. */
static void groups_load(Loader *l, ZoneCheck *check)
{
        Roster *roster = &l->config->roster;
        size_t count;
        RosterRow *rows = rows_read(l, LIST_GROUPS, &count);
        Group *groups = arena_array(l->arena, Group, count + 1);
        const Group **last_group = arena_array(l->scratch, const Group *, roster->person_count + 1);
        NameIndex *seen = name_index_new(l->scratch);
        roster->groups = groups;
        for (size_t i = 0; i < count; i++)
                if (i == 0 || !text_equal(rows[i].id, rows[i - 1].id))
                        groups[roster->group_count++].id = rows[i].id;
        roster_index_people(roster, l->now, l->arena);
        for (size_t first = 0, next = 1; first < count; first = next++) {
                while (next < count && text_equal(rows[next].id, rows[first].id))
                        next++;
                group_check_case(&rows[first], seen);
                group_read(&rows[first], next - first, last_group, check, groups);
                if (!l->people_are_incomplete && groups->member_count > 0 && !roster_has(roster, groups->id, l->now))
                        row_fault(&rows[first], "no member is active today, so the group's cases go to the next person in line");
                groups++;
        }
}

/* ---- territories.csv -------------------------------------------------------------------------------------------- */

/* Dates are in the owner's zone: of their row in force today, or of any. */
static const Zone *owner_zone(const Loader *l, Text owner)
{
        const Roster *roster = &l->config->roster;
        Party party = roster_party(roster, owner, l->now);
        if (party_is_somebody(party))
                return party_zone(party);
        if (roster_knows_person(l, owner))
                return roster->persons[roster_first_row(roster, owner)].zone;
        return l->zone;
}

/* Without an owner the row still counts, so that a wildcard's owner does not get its customers. */
static Territory territory_read(const RosterRow *row)
{
        Territory t = { .pattern = row->id, .owner = row->fault ? TEXT("(several)") : cell_party(row, TERRITORY_OWNER) };
        if (!t.owner.data) {
                row_fault(row, "owner is empty" TO_CATCH_ALL);
                t.owner = TEXT("(nobody)");
        }
        t.values = lookup_territory_values(row);
        return t;
}

static void territories_load(Loader *l)
{
        size_t count;
        RosterRow *rows = rows_read(l, LIST_TERRITORIES, &count);
        Territory *territories = arena_array(l->arena, Territory, count + 1);
        for (size_t i = 0; i < count; i++) {
                Territory *t = &territories[i];
                *t = territory_read(&rows[i]);
                row_place(rows, i, owner_zone(l, t->owner), &t->from, &t->until);
        }
        l->territory_rows = rows;
        l->config->roster.territories = territories;
        l->config->roster.territory_count = count;
}

static int cased_order(const void *left, const void *right)
{
        const RosterRow *a = *(const RosterRow *const *)left, *b = *(const RosterRow *const *)right;
        int order = strcasecmp(a->id.data, b->id.data);
        return order != 0 ? order : text_compare(a->id, b->id);
}

/* Ids of a CRM mix small and capital letters, and may differ in nothing else. */
static bool has_one_case(Text name)
{
        bool has_small = false, has_capital = false;
        for (size_t i = 0; i < name.len; i++) {
                has_small |= char_is_letter(name.data[i]) && char_lower(name.data[i]) == name.data[i];
                has_capital |= char_lower(name.data[i]) != name.data[i];
        }
        return !has_small || !has_capital;
}

/* "br-s" beside "BR-S" is one territory to people, and two to the program. */
static void territories_check_case(Loader *l)
{
        size_t count = l->config->roster.territory_count;
        const RosterRow **rows = arena_array(l->scratch, const RosterRow *, count + 1);
        for (size_t i = 0; i < count; i++)
                rows[i] = &l->territory_rows[i];
        qsort(rows, count, sizeof(const RosterRow *), cased_order);
        for (size_t i = 1; i < count; i++) {
                const RosterRow *a = rows[i - 1], *b = rows[i];
                if (strcasecmp(a->id.data, b->id.data) == 0 && !text_equal(a->id, b->id) &&
                    (has_one_case(a->id) || has_one_case(b->id)))
                        report_warning(
                                l->report, b->file, b->line,
                                "territory %s differs from %s on line %u only in letter case, so they are separate "
                                "territories; use the same spelling for both",
                                quoted(l, b->id), quoted(l, a->id), a->line);
        }
}

static void mapped_tables_check(const Loader *l)
{
        static const char *const tables[] = { "people", "territories", "groups", "absences", "duty" };
        const Setting *columns = setting_get(l->config->tree->main, "columns");
        for (const Setting *s = columns ? columns->first : NULL; s; s = s->next)
                if (!text_is_one_of(s->name, tables))
                        setting_error(
                                l, s,
                                "columns: unknown table %s; the tables are people, territories, groups, absences "
                                "and duty",
                                quoted(l, s->name));
}

static void staff_load(Loader *l)
{
        ZoneCheck check = { .countries.arena = l->scratch };
        const Text people_file = setting_text(l->config->tree->main, "people");
        (void)loader_charge_to(l, people_file);
        known_people_load(l, PERSON_CSV);
        Person *persons = persons_load(l, &check);
        groups_load(l, &check);
        (void)loader_charge_to(l, people_file);
        persons_link(l, persons);
        known_people_save(l);
        roster_check_managers(l);
}

static void territories_load_checked(Loader *l)
{
        territories_load(l);
        territories_check_case(l);
        roster_index_territories(&l->config->roster, l->arena);
        roster_check_territories(l);
}

void load_roster(Loader *l)
{
        Roster *roster = &l->config->roster;
        mapped_tables_check(l);
        roster->tables = l->tables = arena_array(l->arena, ListTable, LIST_MAX);
        staff_load(l);
        territories_load_checked(l);
        l->config->fields.roster = roster;
}
