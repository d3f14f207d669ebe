/* People, groups and territories, from three CSV files. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "config/csv.h"
#include "config/date.h"
#include "config/file.h"
#include "config/loader.h"

enum {
        ROSTER_BYTES_MAX = 64 << 20
};

/* ---- the columns ------------------------------------------------------------------------------------------------ */

enum {
        PERSON_ID,
        PERSON_NAME,
        PERSON_EMAIL,
        PERSON_CHANNELS,
        PERSON_PHONE,
        PERSON_TIME_ZONE,
        PERSON_HOURS,
        PERSON_LANGUAGE,
        PERSON_MANAGER,
        PERSON_DIRECTOR,
        PERSON_DELEGATE,
        PERSON_UNIT,
        PERSON_FROM,
        PERSON_UNTIL,
        PERSON_COUNTRY,
        PERSON_HOLIDAYS,
        PERSON_CHAT_NAME,
        PERSON_COLUMNS,
};

static const CsvColumn PERSON_CSV[PERSON_COLUMNS] = {
        [PERSON_ID] = { "id", true, "what territories, routes and messages call the person; no spaces" },
        [PERSON_NAME] = { "name", false, "as others read it" },
        [PERSON_EMAIL] = { "email", false, "the address for channels of type email" },
        [PERSON_CHANNELS] = { "channels", false, "how to reach them, in order of preference: names of channels" },
        [PERSON_PHONE] = { "phone", false, "for colleagues" },
        [PERSON_TIME_ZONE] = { "time_zone", false,
                               "such as Europe/Berlin; without it that of the unit, or of closedloopd.conf" },
        [PERSON_HOURS] = { "hours", false,
                           "working hours: Mo-Fr 08:00-12:00 13:00-18:00, Sa 09:00-12:00; without them the unit's, or "
                           "always" },
        [PERSON_LANGUAGE] = { "language", false, "such as en or pt-BR" },
        [PERSON_MANAGER] = { "manager", false, "the id of the person or group that is asked to help" },
        [PERSON_DIRECTOR] = { "director", false, "the id of the person or group above" },
        [PERSON_DELEGATE] = { "delegate", false, "the id of who stands in" },
        [PERSON_UNIT] = { "unit", false,
                          "a part of the company: for figures, and for zone, hours and holidays, if it is one of "
                          "units" },
        [PERSON_FROM] = { "from", false, "the first day; without it always" },
        [PERSON_UNTIL] = { "until", false, "the last day, included; without it for ever" },
        [PERSON_COUNTRY] = { "country", false,
                             "whose holidays they have, in place of the unit's: de stands for holidays/de.ics" },
        [PERSON_HOLIDAYS] = { "holidays", false, "further calendars of days off, their own: names of .ics files" },
        [PERSON_CHAT_NAME] = { "chat_name", false, "Mattermost user name, if it differs from id" },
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
        [GROUP_ID] = { "group", true, "what routes and policies call the group; no spaces" },
        [GROUP_MEMBER] = { "member", true, "the ids of its persons: a row for each, or several with commas" },
        [GROUP_HOURS] = { "hours", false, "as in people.csv; this and what follows stand in the group's first row" },
        [GROUP_TIME_ZONE] = { "time_zone", false, "as in people.csv" },
        [GROUP_MANAGER] = { "manager", false, "as in people.csv" },
        [GROUP_DIRECTOR] = { "director", false, "as in people.csv" },
        [GROUP_UNIT] = { "unit", false, "as in people.csv" },
        [GROUP_ASSIGN] = { "assign", false,
                           "who gets a new case: round-robin, least-loaded, or, without it, the first to claim it" },
};

enum {
        TERRITORY_PATTERN,
        TERRITORY_OWNER,
        TERRITORY_FROM,
        TERRITORY_UNTIL,
        TERRITORY_COLUMNS
};

static const CsvColumn TERRITORY_CSV[TERRITORY_COLUMNS] = {
        [TERRITORY_PATTERN] = { "territory", true,
                                "as answers name it; a * at the end stands for anything: DE-*. The exact one counts "
                                "first" },
        [TERRITORY_OWNER] = { "owner", true, "the id of the person or group whose customers they are" },
        [TERRITORY_FROM] = { "from", false, "the owner's first day; without it always" },
        [TERRITORY_UNTIL] = { "until", false, "the owner's last day, included; without it for ever" },
};

static const struct {
        const char *name, *noun;
        const CsvColumn *columns;
        size_t column_count;
        size_t from; /* the column of the first day, before that of the last; 0: none */
} LISTS[LIST_MAX] = {
        [LIST_PEOPLE] = { "people", "person", PERSON_CSV, PERSON_COLUMNS, PERSON_FROM },
        [LIST_TERRITORIES] = { "territories", "territory", TERRITORY_CSV, TERRITORY_COLUMNS, TERRITORY_FROM },
        [LIST_GROUPS] = { "groups", "group", GROUP_CSV, GROUP_COLUMNS },
};

const char *list_name(ListId list)
{
        return LISTS[list].name;
}

void roster_write_columns(Buffer *b)
{
        buffer_put_literal(b, "| file | column | what stands in it |\n|---|---|---|\n");
        for (ListId i = 0; i < LIST_MAX; i++)
                for (const CsvColumn *c = LISTS[i].columns; c < LISTS[i].columns + LISTS[i].column_count; c++)
                        buffer_putf(b, "| %s.csv | `%s`%s | %s |\n", LISTS[i].name, c->name,
                                    c->is_required ? ", required" : "", c->sentence);
}

/* ---- shared by the three files ---------------------------------------------------------------------------------- */

void row_report(const RosterRow *row, bool is_warning, const char *format, ...)
{
        Arena *arena = row->l->scratch;
        va_list args;
        va_start(args, format);
        Text message = arena_textv(arena, format, args);
        va_end(args);
        const char *context =
                text_is_empty(row->id)
                        ? ""
                        : arena_textf(arena, "in %s %s: ", LISTS[row->list].noun, quoted(row->l, row->id)).data;
        report_put(row->l->report, is_warning, row->file, row->line, "%s" TEXT_F, context, TEXT_ARG(message));
}

/* "People.csv" or "people.csv.txt" in place of people.csv. */
static void roster_look_aside(Loader *l, const char *key, Text name)
{
        FolderList list;
        if (folder_list(l->scratch, loader_path(l, TEXT(".")).data, &list) < 0)
                return;
        for (size_t i = 0; i < list.count; i++)
                if (strncasecmp(list.names[i].data, key, strlen(key)) == 0 && !name_is_put_aside(list.names[i]))
                        report_warning(l->report, list.names[i], 0, "it is not read: the file is called " TEXT_F,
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
        }
}

/* "4,93055E+11": a long number as a spreadsheet shows it, whose last digits are gone. */
static bool is_rounded(const char *cell)
{
        static const char digits[] = "0123456789";
        const char *rest = cell + strspn(cell, digits);
        if (rest > cell && (*rest == '.' || *rest == ','))
                rest += 1 + strspn(rest + 1, digits);
        return rest > cell && rest[0] == 'E' && rest[1] == '+' && rest[2] && !rest[2 + strspn(rest + 2, digits)];
}

/* "#REF!", "#NAME?", "#N/A", in any language of the spreadsheet. */
static bool is_failed_formula(Text cell)
{
        return cell.data[0] == '#' &&
               (strchr("!?", cell.data[cell.len - 1]) || text_is(cell, "#N/A") || text_is(cell, "#NV"));
}

static Text cell_line(const RosterRow *row, size_t column)
{
        Text cell = row->cells[column];
        const char *name = LISTS[row->list].columns[column].name;
        if (text_is_empty(cell))
                return TEXT_NONE;
        cell = arena_text(row->l->arena, cell);
        if (text_has_control(cell))
                row_error(row, "%s holds control characters, such as a line feed", name);
        else if (is_rounded(cell.data))
                row_report(
                        row, !LISTS[row->list].columns[column].is_required,
                        "%s %s was rounded by a spreadsheet; give the column the format \"text\" there, and enter it "
                        "again",
                        name, quoted(row->l, cell));
        else if (is_failed_formula(cell))
                row_error(row, "%s %s is a formula that failed in the spreadsheet; mend it there", name,
                          quoted(row->l, cell));
        else
                return cell;
        return TEXT_NONE;
}

static Text replaced(Arena *arena, Text text, const char *old, const char *new)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < text.len;) {
                bool is_here = text_starts(text_from_offset(text, i), text_from(old));
                buffer_put(&b, is_here ? text_from(new) : (Text){ text.data + i, 1 });
                i += is_here ? strlen(old) : 1;
        }
        return text.data ? buffer_text(&b) : TEXT_NONE;
}

/* Not each needs a calendar of its own; but one that is nearly called so was meant. */
static const Unit *cell_unit(const RosterRow *row, size_t column)
{
        const Config *config = row->l->config;
        const Unit *unit = config_unit(config, row->cells[column]);
        for (size_t i = 0; i < config->unit_count && !unit->name.data && row->cells[column].len > 0; i++)
                if (text_distance(config->units[i].name, row->cells[column]) <= (row->cells[column].len > 3))
                        row_report(row, true, "unit %s is none of units; did you mean %s?",
                                   quoted(row->l, row->cells[column]), quoted(row->l, config->units[i].name));
        return unit;
}

static const Zone *cell_zone(const RosterRow *row, size_t column, const Unit *unit)
{
        const char *fault = NULL;
        Text name = cell_line(row, column);
        const Zone *zone = name.data ? loader_zone(row->l, name, &fault) : NULL;
        if (fault)
                row_error(row, "%s", fault);
        return zone ? zone : unit->zone;
}

static Hours cell_hours(const RosterRow *row, size_t column, const Unit *unit, const Zone *zone, Text holidays)
{
        Text text = replaced(row->l->arena, cell_line(row, column), "–", "-"); /* as spreadsheets improve it */
        Hours hours = unit->hours;
        size_t offset = 0;
        const char *fault = NULL;
        if (text.data && !hours_parse(text, &hours, &offset, &fault)) {
                hours = (Hours){ .is_always = true };
                row_error(row, "hours: %s%s", fault, report_caret(row->l->scratch, text, offset));
        }
        if ((fault = loader_close(row->l, &hours, zone, holidays, unit->closed)))
                row_error(row, "%s", fault);
        return hours;
}

enum {
        DAY_MIN = 0,
        DAY_MAX = 84006 /* 2200-01-01; exports that know no open end write 9999-12-31 */
};

static int64_t cell_day(const RosterRow *row, size_t column, int64_t otherwise)
{
        Text text = cell_line(row, column);
        int64_t day = otherwise;
        const char *fault = text.data ? date_parse(text, row->l->scratch, &day) : NULL;
        if (fault)
                row_error(row, "%s %s %s", LISTS[row->list].columns[column].name, quoted(row->l, text), fault);
        return fault ? otherwise : MIN_OF(MAX_OF(day, (int64_t)DAY_MIN), (int64_t)DAY_MAX);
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

/* What each row has: an id, and days in some lists. */
static void row_begin(RosterRow *row)
{
        size_t from = LISTS[row->list].from;
        const char *name = LISTS[row->list].columns[0].name;
        Text id = cell_line(row, 0);
        if (text_is_empty(row->id))
                row_error(row, "%s is empty", name);
        else if (id.data && row->list != LIST_TERRITORIES && !name_is_id(id))
                row_error(row, "%s %s is no id; it has no white space, ':' or ',' and at most %d bytes", name,
                          quoted(row->l, id), NAME_BYTES_MAX);
        row->id = id.data ? id : arena_text(row->l->arena, row->id);
        if (from == 0)
                return;
        row->first_day = cell_day(row, from, DAY_MIN);
        row->last_day = cell_day(row, from + 1, DAY_MAX);
        if (row->last_day < row->first_day)
                row_error(row, "until is before from");
}

/* Of one id, no two rows are in force at the same time. */
static void rows_check_days(const RosterRow *rows, size_t count)
{
        for (size_t i = 1, longest = 0; i < count; i++) { /* longest: of that id, the one that ends last */
                const RosterRow *a = &rows[longest], *b = &rows[i];
                bool is_same = b->id.len > 0 && text_equal(a->id, b->id);
                if (is_same && b->first_day <= a->last_day)
                        row_error(a->line > b->line ? a : b,
                                  "this row and that of line %u are in force on the same day",
                                  MIN_OF(a->line, b->line));
                if (!is_same || a->last_day < b->last_day)
                        longest = i;
        }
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
        if (content.data &&
            csv_read(l->arena, name, content, LISTS[list].columns, LISTS[list].column_count, l->report, &table) < 0) {
                l->people_are_incomplete = true;
                table.count = 0;
        }
        RosterRow *rows = arena_array(l->scratch, RosterRow, table.count + 1);
        for (size_t i = 0; i < table.count; i++) {
                const Text *cells = table.rows[i].cells;
                rows[i] = (RosterRow){
                        .l = l, .list = list, .file = name, .line = table.rows[i].line, .id = cells[0], .cells = cells
                };
                row_begin(&rows[i]);
        }
        qsort(rows, table.count, sizeof(RosterRow), row_order);
        if (LISTS[list].from > 0)
                rows_check_days(rows, table.count);
        *ret_count = table.count;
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

static void party_check(const RosterRow *row, size_t column, Text named)
{
        Loader *l = row->l;
        if (named.data && !roster_knows_person(l, named) && !roster_group(&l->config->roster, named) &&
            !l->people_are_incomplete)
                row_error(row, "%s %s is nobody in people.csv or groups.csv%s", LISTS[row->list].columns[column].name,
                          quoted(l, named), nearest_party(l, named));
}

/* ---- people.csv ------------------------------------------------------------------------------------------------- */

static void person_channel(const RosterRow *row, Person *person, Text *names, Text name)
{
        Loader *l = row->l;
        const Channel *channel = config_channel(l->config, name);
        for (size_t i = 0; i < person->channel_count; i++) {
                if (!text_equal(names[i], name))
                        continue;
                row_error(row, "channel %s stands here twice", quoted(l, name));
                return;
        }
        if (!channel && !l->is_incomplete[SECTION_CHANNEL])
                row_error(row, "unknown channel %s%s", quoted(l, name), loader_nearest(l, SECTION_CHANNEL, name));
        if (channel && channel->needs_email && text_is_empty(person->email))
                row_error(row, "channel %s needs an address in column \"email\"", quoted(l, name));
        if (channel && channel->needs_phone && !phone_dialled(l->scratch, person->phone).data)
                row_error(row, "channel %s needs a number in column \"phone\"", quoted(l, name));
        names[person->channel_count++] = name;
}

static void person_channels(const RosterRow *row, Person *person)
{
        Arena *arena = row->l->arena;
        Text name, rest = replaced(arena, replaced(arena, cell_line(row, PERSON_CHANNELS), ",", " "), ";", " ");
        Text *names = arena_array(arena, Text, rest.len / 2 + 2);
        person->channels = names;
        while (text_split(&rest, ' ', &name))
                if (!text_is_empty(name))
                        person_channel(row, person, names, arena_text(arena, name));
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
                row_error(row, "email %s is no address; one stands here, such as ana@example.com",
                          quoted(row->l, written));
        return written;
}

static Text person_holidays(const RosterRow *row, const Unit *unit)
{
        Arena *arena = row->l->scratch;
        Text country = arena_lower(arena, cell_line(row, PERSON_COUNTRY));
        Text own = replaced(arena, replaced(arena, cell_line(row, PERSON_HOLIDAYS), ",", " "), " ", "\n");
        return arena_join(
                arena, country.len > 0 ? arena_join(arena, TEXT("holidays/"), country, TEXT(".ics")) : unit->holidays,
                TEXT("\n"), own);
}

static Person person_read(const RosterRow *row)
{
        const Unit *unit = cell_unit(row, PERSON_UNIT);
        const Zone *zone = cell_zone(row, PERSON_TIME_ZONE, unit);
        Person p = {
                .id = row->id,
                .name = cell_line(row, PERSON_NAME),
                .email = cell_email(row),
                .phone = cell_line(row, PERSON_PHONE),
                .zone = zone,
                .hours = cell_hours(row, PERSON_HOURS, unit, zone, person_holidays(row, unit)),
                .language = cell_line(row, PERSON_LANGUAGE),
                .manager = cell_line(row, PERSON_MANAGER),
                .director = cell_line(row, PERSON_DIRECTOR),
                .delegate = cell_line(row, PERSON_DELEGATE),
                .unit = cell_line(row, PERSON_UNIT),
                .chat_name = cell_line(row, PERSON_CHAT_NAME),
        };
        (void)text_scan(&p.chat_name, "@");
        if (p.language.len > 35 || !text_is_word(p.language, "-_"))
                row_error(row, "language %s is none; write it as \"en\" or \"pt-BR\"", quoted(row->l, p.language));
        else if (!language_is_known(p.language))
                row_report(row, true, "there are no texts in the language %s: they read English",
                           quoted(row->l, p.language));
        person_channels(row, &p);
        return p;
}

static void persons_load(Loader *l)
{
        size_t count;
        RosterRow *rows = rows_read(l, LIST_PEOPLE, &count);
        Person *persons = arena_array(l->arena, Person, count + 1);
        for (size_t i = 0; i < count; i++) {
                persons[i] = person_read(&rows[i]);
                row_place(rows, i, persons[i].zone, &persons[i].from, &persons[i].until);
        }
        l->person_rows = rows;
        l->config->roster.persons = persons;
        l->config->roster.person_count = count;
}

/* Once the groups are known too. */
static void persons_check(Loader *l)
{
        for (size_t i = 0; i < l->config->roster.person_count; i++) {
                const Person *p = &l->config->roster.persons[i];
                party_check(&l->person_rows[i], PERSON_MANAGER, p->manager);
                party_check(&l->person_rows[i], PERSON_DIRECTOR, p->director);
                party_check(&l->person_rows[i], PERSON_DELEGATE, p->delegate);
        }
}

/* ---- groups.csv ------------------------------------------------------------------------------------------------- */

/* A row for each, or several in one cell. */
static void group_members(const RosterRow *row, Group *group, Text *members)
{
        Loader *l = row->l;
        Text rest = replaced(l->arena, cell_line(row, GROUP_MEMBER), ";", ","), member;
        if (text_is_empty(row->cells[GROUP_MEMBER]))
                row_error(row, "member is empty");
        while (text_split(&rest, ',', &member)) {
                member = arena_text(l->arena, text_trim(member));
                if (text_is_empty(member))
                        continue;
                for (size_t i = 0; i < group->member_count; i++)
                        if (text_equal(members[i], member))
                                row_error(row, "member %s stands in it twice", quoted(l, member));
                if (!roster_knows_person(l, member) && !l->people_are_incomplete)
                        row_error(row, "member %s is nobody in people.csv%s", quoted(l, member),
                                  nearest_party(l, member));
                members[group->member_count++] = member;
        }
}

/* What a later row says again has to be the same. */
static void group_again(const RosterRow *row, const RosterRow *first)
{
        for (size_t i = GROUP_HOURS; i < GROUP_COLUMNS; i++)
                if (!text_is_empty(row->cells[i]) && !text_equal(row->cells[i], first->cells[i]))
                        row_error(row, "%s %s is not what line %u says; only a group's first row needs it",
                                  GROUP_CSV[i].name, quoted(row->l, row->cells[i]), first->line);
}

static Sharing cell_sharing(const RosterRow *row)
{
        static const char *const words[SHARING_MAX] = { "claim", "round-robin", "least-loaded" };
        Text word = replaced(row->l->scratch, arena_lower(row->l->scratch, row->cells[GROUP_ASSIGN]), " ", "-");
        if (text_is_one_of(word, words))
                return (Sharing)text_index(word, words, SHARING_MAX);
        if (word.len > 0)
                row_error(row, "assign %s is none of claim, round-robin, least-loaded", quoted(row->l, word));
        return SHARING_CLAIM;
}

/* Of the rows that begin with its id. */
static Group group_read(const RosterRow *rows, size_t count)
{
        size_t bytes = 0;
        for (size_t i = 0; i < count; i++)
                bytes += rows[i].cells[GROUP_MEMBER].len + 1;
        Text *members = arena_array(rows->l->arena, Text, bytes / 2 + 1);
        const Unit *unit = cell_unit(rows, GROUP_UNIT);
        const Zone *zone = cell_zone(rows, GROUP_TIME_ZONE, unit);
        Group group = {
                .id = rows->id,
                .members = members,
                .zone = zone,
                .hours = cell_hours(rows, GROUP_HOURS, unit, zone, unit->holidays),
                .manager = cell_line(rows, GROUP_MANAGER),
                .director = cell_line(rows, GROUP_DIRECTOR),
                .sharing = cell_sharing(rows),
        };
        for (size_t i = 0; i < count; i++) {
                group_again(&rows[i], rows);
                group_members(&rows[i], &group, members);
        }
        return group;
}

static void groups_load(Loader *l)
{
        size_t count, first = 0;
        RosterRow *rows = rows_read(l, LIST_GROUPS, &count);
        Group *groups = arena_array(l->arena, Group, count + 1);
        l->config->roster.groups = groups;
        for (size_t next = 1; first < count; first = next++) {
                while (next < count && text_equal(rows[next].id, rows[first].id))
                        next++;
                groups[l->config->roster.group_count++] = group_read(&rows[first], next - first);
        }
        for (size_t i = 0, next = 0; i < count; i++) {
                if (i > 0 && text_equal(rows[i].id, rows[i - 1].id))
                        continue;
                party_check(&rows[i], GROUP_MANAGER, groups[next].manager);
                party_check(&rows[i], GROUP_DIRECTOR, groups[next++].director);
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

static Territory territory_read(const RosterRow *row)
{
        Territory t = { .pattern = row->id, .owner = cell_line(row, TERRITORY_OWNER) };
        const char *star = t.pattern.data ? strchr(t.pattern.data, '*') : NULL;
        if (star && star != t.pattern.data + t.pattern.len - 1)
                row_error(row, "a '*' stands only at the end of a territory");
        if (text_is_empty(row->cells[TERRITORY_OWNER]))
                row_error(row, "owner is empty");
        party_check(row, TERRITORY_OWNER, t.owner);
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
        const RosterRow *a = left, *b = right;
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
        RosterRow *rows = arena_array(l->scratch, RosterRow, count + 1);
        memcpy(rows, l->territory_rows, count * sizeof(RosterRow));
        qsort(rows, count, sizeof(RosterRow), cased_order);
        for (size_t i = 1; i < count; i++) {
                const RosterRow *a = &rows[i - 1], *b = &rows[i];
                if (strcasecmp(a->id.data, b->id.data) == 0 && !text_equal(a->id, b->id) &&
                    (has_one_case(a->id) || has_one_case(b->id)))
                        report_warning(
                                l->report, b->file, b->line,
                                "territory %s differs from %s in line %u only in case, which counts; write both alike",
                                quoted(l, b->id), quoted(l, a->id), a->line);
        }
}

void loader_check_territories(Loader *l, const Setting *when, const Expr *expr)
{
        const Roster *roster = &l->config->roster;
        TextList list = expr_texts(expr, FIELD_TERRITORY, l->scratch);
        for (size_t i = 0; i < list.count; i++) {
                Text other = TEXT_NONE;
                bool is_there = false;
                for (size_t j = 0; j < roster->territory_count && !is_there; j++) {
                        Text pattern = roster->territories[j].pattern;
                        is_there = text_equal(pattern, list.texts[i]);
                        if (text_is_in_any_case(list.texts[i], pattern.data))
                                other = pattern;
                }
                if (other.data && !is_there)
                        setting_warning(l, when, "territory %s is written %s in territories.csv, and case counts",
                                        quoted(l, list.texts[i]), quoted(l, other));
        }
}

void load_roster(Loader *l)
{
        persons_load(l);
        groups_load(l);
        roster_index_people(&l->config->roster, l->arena);
        persons_check(l);
        territories_load(l);
        roster_index_territories(&l->config->roster, l->arena);
        territories_check_case(l);
}
