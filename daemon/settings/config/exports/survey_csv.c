#include "config/survey_csv.h"

#include "config/csv.h"
#include "config/loader.h"
#include "files/csv_scan.h"
#include "files/field_guess.h"
#include "rules/timestamp.h"
#include "values/number.h"
#include "values/spelling.h"

enum {
        HEADER_ROWS_MAX = 3,
        SNIFF_BYTES = 1 << 20, /* The bytes that survey_is_csv() examines; the header row may be longer. */
        PORTION_BYTES = 1 << 20,
        /* Ranks for how well a heading fits a field, worst first. All are above the results of field_name_rank(). */
        RANK_FIELD_NAME = 1000,
        RANK_PATH_PART,
        RANK_PATH,
        RANK_EXACT,
};

typedef struct SurveyColumn {
        Text headings[HEADER_ROWS_MAX];
        const Zone *zone; /* The column's time zone; if NULL, the source's. */
        Text alias;       /* An additional JSON key for the column. */
        bool is_used;
} SurveyColumn;

/* The shape of the JSON document that each row fills. */
typedef struct ShapeNode {
        Segment segment;
        struct ShapeNode *first, *next;
        /* The column that fills a leaf. If NULL, the leaf gets `constant`, or without that the line number. */
        const SurveyColumn *column;
        Text constant;
        bool is_time, is_list;
} ShapeNode;

struct SurveyReader {
        Arena *arena;
        const Config *config;
        const Source *source;
        const TextList *wanted;
        CsvScanner scan;
        SurveyColumn *columns;
        size_t width;
        unsigned header_line;
        ShapeNode root;
        DateOrder date_order;
        const char *fault;
        bool has_row; /* A row has been scanned but not yet written. */
        bool is_footer, follows_gap, has_ambiguous_dates;
        size_t row_count, empty_rows, faulty_rows;
        Text first_fault;
};

bool survey_is_csv(Text text)
{
        Text start = text_trim(text_cut(text, SNIFF_BYTES));
        bool has_separator = false, has_rows = text.len > SNIFF_BYTES, is_quoted = false;
        for (size_t i = 0; i < start.len; i++) {
                has_separator |= strchr(",;\t|", start.data[i]) != NULL;
                has_rows |= start.data[i] == '\n' || start.data[i] == '\r';
                is_quoted ^= start.data[i] == '"';
                /* JSON after a tool's messages. Qualtrics' third header row may be unquoted JSON too. */
                Text rest = text_from_offset(start, i);
                const bool begins_object =
                        text_starts(rest, TEXT("\n{")) && rest.len > 2 && strchr("\" \r\n", rest.data[2]);
                if (!is_quoted && begins_object && !text_starts(rest, TEXT("\n{\"ImportId")))
                        return false;
        }
        return has_separator && has_rows && !strchr("{[<", start.data[0]);
}

/* ---- Finding the columns ---- */

/* Returns the part of the path that names the field: "nps" for answers.nps, answers[ref='nps'].number and
 * nps.values[0]. */
static Text path_field_name(const Path *path)
{
        size_t last = path->count - 1;
        for (size_t i = last; i > 0; i--)
                if (path->segments[i].kind == SEGMENT_SEARCH)
                        return path->segments[i].wanted;
        while (last > 0 && (path->segments[last].kind == SEGMENT_INDEX ||
                            spelling_is_one_of(path->segments[last].key, "value|values")))
                last--;
        return path->segments[last].key;
}

static int heading_rank(const SurveyReader *r, const FieldPlace *place, const Path *path, Text heading)
{
        Text name = path_field_name(path);
        if (text_is_empty(heading))
                return 0;
        if (path->count == 1 && text_equal(heading, name))
                return RANK_EXACT;
        if (csv_heading_equal(heading, path->count == 1 ? name : path->text))
                return RANK_PATH;
        /* A column "id" is not customer.id, nor is "name" account.name. */
        if (csv_heading_equal(heading, name) && !spelling_is_one_of(name, "id|name"))
                return RANK_PATH_PART;
        if (csv_heading_equal(heading, r->config->fields.fields[place->field].name))
                return RANK_FIELD_NAME;
        return field_name_rank(place->field, heading);
}

static bool is_known_heading(const void *userdata, Text cell)
{
        const SurveyReader *r = userdata;
        for (size_t i = 0; r->source && i < r->source->place_count; i++)
                if (heading_rank(r, &r->source->places[i], r->source->places[i].paths, cell) >= RANK_FIELD_NAME)
                        return true;
        for (FieldId field = 0; field < (FieldId)FIELD_KNOWN_MAX; field++)
                if (field_name_rank(field, cell) > 1)
                        return true;
        return false;
}

static bool is_user_named_heading(const void *userdata, Text cell)
{
        const TextList *wanted = ((const SurveyReader *)userdata)->wanted;
        for (size_t i = 0; wanted && i < wanted->count; i++)
                if (wanted->texts[i].data && csv_heading_equal(wanted->texts[i], cell))
                        /* A number denotes a column's position, not a heading. */
                        return !text_integer(cell, &(int64_t){ 0 });
        return false;
}

/* Returns the column whose heading best fits the path, or NULL if none fits or two fit equally well. An earlier
 * header row wins over a later one. */
static SurveyColumn *column_find(const SurveyReader *r, const FieldPlace *place, const Path *path, int rank_min)
{
        SurveyColumn *found = NULL;
        int best = 0;
        for (SurveyColumn *column = r->columns; column < r->columns + r->width; column++) {
                for (int row = 0; row < HEADER_ROWS_MAX; row++) {
                        int rank = heading_rank(r, place, path, column->headings[row]),
                            weight = rank * HEADER_ROWS_MAX - row;
                        if (rank < rank_min || weight < best || (column->is_used && rank < RANK_FIELD_NAME))
                                continue;
                        found = weight > best ? column : NULL;
                        best = weight;
                }
        }
        return found;
}

/* ---- Header rows ---- */

/* Replaces the line breaks of a wrapped heading with spaces, because a path cannot contain them. */
static Text heading_join_lines(Arena *arena, Text heading)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < heading.len; i++) {
                if (!text_has_control((Text){ heading.data + i, 1 })) {
                        buffer_put_char(&b, heading.data[i]);
                        continue;
                }
                b.len = text_trim(buffer_text(&b)).len;
                buffer_put_char(&b, ' ');
                while (i + 1 < heading.len && heading.data[i + 1] == ' ')
                        i++;
        }
        return buffer_text(&b);
}

static bool is_import_id(Text cell)
{
        return text_starts(cell, TEXT("{\"ImportId\"")) || text_starts(cell, TEXT("{'ImportId'"));
}

/* Reads the current row as Qualtrics' third header row, with cells like
 * {"ImportId":"recordedDate","timeZone":"America/Denver"}. Returns false if it is not such a row. */
static bool import_ids_take(SurveyReader *r)
{
        ZoneCache *zones = zone_cache_new(r->arena, NULL);
        if (!is_import_id(r->scan.cells[0]))
                return false;
        for (size_t i = 0; i < MIN_OF(r->width, r->scan.count); i++) {
                const JsonValue *root = NULL;
                (void)json_read_in(r->arena, r->scan.cells[i], &root);
                Text zone = json_text(json_get(root, TEXT("timeZone")));
                r->columns[i].headings[2] = json_text(json_get(root, TEXT("ImportId")));
                if (zone.data && zone_find(zones, text_is(zone, "Z") ? TEXT("UTC") : zone, &r->columns[i].zone) < 0)
                        r->fault = "unknown time zone in the header";
        }
        return true;
}

static bool is_generic_subheading(Text cell)
{
        return spelling_is_one_of(cell, "response|open-ended response");
}

typedef struct RowSummary {
        size_t used, filled, known;           /* Cells up to the last filled one, filled cells, and known headings. */
        bool has_time, has_number, has_value; /* has_value is has_time or has_number. */
        bool follows_gap, is_survey_monkey;
        bool has_data, has_responses; /* Set on a header row if such rows were seen below it. */
} RowSummary;

/* Leaves `known` at 0, because recognising headings is slow. */
static RowSummary row_summarize(const CsvScanner *s)
{
        RowSummary row = { s->used, .follows_gap = s->follows_gap,
                           .is_survey_monkey = csv_heading_equal(s->cells[0], TEXT("respondent id")) };
        for (size_t i = 0; i < s->used; i++) {
                DateTime t;
                if (s->cells[i].len == 0)
                        continue;
                row.filled++;
                /* A heading such as "NPS 1" must not count as a number. */
                if (!char_is_letter(s->cells[i].data[0]) && number_parse(s->cells[i], &(Number){ 0 }))
                        row.has_number = true;
                else if (!row.has_time)
                        row.has_time = datetime_parse_skipping_unknown_zone(s->cells[i], DATE_ORDER_DAY_FIRST, &t) ||
                                       datetime_parse_skipping_unknown_zone(s->cells[i], DATE_ORDER_MONTH_FIRST, &t);
        }
        row.has_value = row.has_time || row.has_number;
        return row;
}

static bool precedes_import_ids(const CsvScanner *s)
{
        return text_starts(s->rest, TEXT("\"{\"\"ImportId")) || is_import_id(s->rest);
}

/* Returns whether the current row is a second header row below `first`. SurveyMonkey leaves the first cell of that
 * row empty, and also some cells of the first row. */
static bool is_second_header(const RowSummary *first, const CsvScanner *s)
{
        const RowSummary row = row_summarize(s);
        const bool first_has_gaps = first->filled > 2 && first->filled < MAX_OF(first->used, row.used);
        const bool fills_gaps = !row.has_value && first_has_gaps;
        if (text_is_empty(s->cells[0]) && (first->is_survey_monkey || fills_gaps))
                return true;
        for (size_t i = 0; i < s->used && first->filled > 1; i++)
                if (text_is_empty(s->cells[0])
                            ? is_generic_subheading(s->cells[i])
                            : first->used >= row.used &&
                                      spelling_is_one_of(s->cells[i],
                                                         "response id|responseid|start date|recorded date"))
                        return true;
        return first->used >= row.used && precedes_import_ids(s);
}

/* Returns whether a subheading names a customer's detail, such as "Name" or "Customer number". It then identifies
 * its column without the question above it. */
static bool is_customer_detail_heading(Text part)
{
        for (FieldId field = FIELD_CUSTOMER; field < (FieldId)FIELD_COMMENT; field++)
                if (field_name_rank(field, part) > 1)
                        return true;
        return false;
}

/* Reads the second header row. In it, Qualtrics has the text of each question. SurveyMonkey has the parts of a
 * question, and the question itself only above the first part. */
static void subheadings_take(SurveyReader *r)
{
        Text question = TEXT("");
        for (size_t i = 0; i < MIN_OF(r->width, r->scan.count); i++) {
                Text *headings = r->columns[i].headings, part = heading_join_lines(r->arena, r->scan.cells[i]);
                question = headings[0].len > 0 ? headings[0] : question;
                if (text_is_empty(part) || is_generic_subheading(part))
                        continue;
                headings[1] = part;
                if (text_is_empty(r->scan.cells[0]) && is_customer_detail_heading(part))
                        r->columns[i].alias = part;
                headings[headings[0].len > 0 ? 2 : 0] = arena_join(r->arena, question, TEXT(" - "), part);
        }
}

/* Skips title rows, which have a single cell that is not a known heading. */
static void titles_skip(SurveyReader *r)
{
        CsvScanner at = r->scan;
        for (int row = 0; row <= CSV_TITLE_ROWS_MAX; row++) {
                CsvScanner ahead = at;
                if (!csv_scan_row(&ahead))
                        return;
                if (ahead.used > 1 || is_known_heading(r, ahead.cells[0])) {
                        r->scan = at;
                        return;
                }
                at = csv_scan_begin(r->arena, ahead.rest, is_known_heading, r);
                at.line += ahead.line - 1;
        }
}

/* A row with both a time and a number is always data. A row with only one of them is data if it fits under the
 * header. */
static bool row_is_data(const RowSummary *row, const RowSummary *header)
{
        const bool is_in_table = header->used >= row->used && (header->known > 0 || !header->has_value);
        return (row->has_time && row->has_number) || (row->has_value && is_in_table);
}

/* Returns whether the row should replace the header found so far, which is then only a title or the header of a
 * summary table. */
static bool row_is_better_header(const RowSummary *row, const RowSummary *header)
{
        const bool is_wider = row->used > header->used && !row->has_value && !header->has_responses;
        const bool continues_table =
                header->has_data && row->used == header->used && row->used > 2 && !row->follows_gap;
        if (continues_table && row->known < 3) /* The row is probably a response without a score. */
                return false;
        /* More known headings win, unless the row begins a narrower summary below the responses. */
        if (row->known > header->known)
                return !header->has_responses || row->used >= header->used;
        return is_wider && (row->follows_gap || header->used <= 2 || header->known == 0);
}

/* Moves the scanner to the best header row, judging also by the data below each row. csv_scan_begin() has found the
 * separator, but chooses a header by known words alone. */
static void header_find(SurveyReader *r, Text text)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        text.len = (size_t)(r->scan.rest.data + r->scan.rest.len - text.data);
        CsvScanner s = { .arena = scratch, .rest = text, .separator = r->scan.separator, .line = 1 };
        RowSummary header = { 0 };
        unsigned rows_below = 0;
        for (int i = 0; i <= CSV_TITLE_ROWS_MAX; i++) {
                const CsvScanner before = s;
                if (!csv_scan_row(&s))
                        return;
                RowSummary row = row_summarize(&s);
                rows_below++;
                const bool adjoins_header = rows_below == 1 && (!row.follows_gap || text_is_empty(s.cells[0]));
                const bool may_be_second_header =
                        adjoins_header && (header.known > 0 || row.filled < row.used || precedes_import_ids(&s));
                if (may_be_second_header && is_second_header(&header, &s)) {
                        header.used = MAX_OF(header.used, row.used);
                        continue;
                }
                if (is_import_id(s.cells[0]) || (header.used > 0 && row_is_data(&row, &header))) {
                        header.has_data = true;
                        header.has_responses |= row.has_time && row.has_number && header.used > 2;
                        continue;
                }
                for (size_t j = 0; j < s.used; j++)
                        row.known += s.cells[j].len > 0 && is_known_heading(r, s.cells[j]);
                if (header.used == 0 ? row.used > 1 || row.known > 0 : row_is_better_header(&row, &header)) {
                        header = row;
                        rows_below = 0;
                        r->scan.rest = before.rest;
                        r->scan.line = before.line;
                }
        }
}

/* Moves the scanner to the row with the headings that the user has named. Returns false if there is no such row. */
static bool user_named_header_find(SurveyReader *r, Text text)
{
        r->scan = csv_scan_begin(r->arena, text, is_user_named_heading, r);
        CsvScanner ahead = r->scan;
        (void)csv_scan_row(&ahead);
        for (size_t i = 0; i < ahead.used; i++)
                if (is_user_named_heading(r, ahead.cells[i]))
                        return true;
        return false;
}

/* Reads all header rows, and scans the first response. Returns false if there is no response. */
static bool header_read(SurveyReader *r)
{
        if (!csv_scan_row(&r->scan))
                return false;
        const RowSummary header = row_summarize(&r->scan);
        r->header_line = r->scan.row_line;
        r->width = r->scan.count;
        r->columns = arena_array(r->arena, SurveyColumn, r->width);
        for (size_t i = 0; i < r->width; i++)
                r->columns[i].headings[0] = heading_join_lines(r->arena, r->scan.cells[i]);
        r->scan.keeps_empty_rows = r->wanted != NULL;
        if (r->wanted && r->width == 1) /* With a single column, a comma is part of the comment. */
                r->scan.separator = '\n';
        bool has_row = csv_scan_row(&r->scan);
        if (has_row && r->scan.used > 0 && is_second_header(&header, &r->scan)) {
                subheadings_take(r);
                has_row = csv_scan_row(&r->scan);
        }
        return has_row && (!import_ids_take(r) || csv_scan_row(&r->scan));
}

/* ---- The shape of the document ---- */

static ShapeNode *shape_child_ensure(SurveyReader *r, ShapeNode *parent, Segment segment)
{
        ShapeNode **link = &parent->first;
        for (; *link; link = &(*link)->next) {
                const Segment *s = &(*link)->segment;
                if (s->kind == segment.kind && s->index == segment.index && text_equal(s->key, segment.key) &&
                    text_equal(s->wanted, segment.wanted))
                        return *link;
                if (segment.kind == SEGMENT_INDEX && (s->kind != SEGMENT_INDEX || s->index > segment.index))
                        break;
        }
        ShapeNode *node = arena_new_of(r->arena, ShapeNode);
        *node = (ShapeNode){ .segment = segment, .next = *link };
        *link = node;
        if (segment.kind == SEGMENT_SEARCH) {
                ShapeNode *member = shape_child_ensure(r, node, (Segment){ .key = segment.key });
                for (size_t i = 0; i < segment.inner_count; i++)
                        member = shape_child_ensure(r, member, (Segment){ .key = segment.inner[i] });
                member->constant = segment.wanted;
        }
        return node;
}

static void date_order_infer(SurveyReader *r, size_t column)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        CsvScanner ahead = { .arena = scratch, .rest = r->scan.rest, .separator = r->scan.separator };
        r->date_order = csv_configured_date_order(r->config->tree->main);
        if (r->date_order != DATE_ORDER_UNKNOWN)
                return;
        bool is_ambiguous = false;
        for (const CsvScanner *s = &r->scan; s; s = csv_scan_row(&ahead) ? &ahead : NULL) {
                const Text cell = column < s->count ? s->cells[column] : TEXT("");
                DateTime t;
                r->date_order |= datetime_order(cell);
                is_ambiguous = is_ambiguous || (!datetime_parse_skipping_unknown_zone(cell, DATE_ORDER_UNKNOWN, &t) &&
                                                datetime_parse_skipping_unknown_zone(cell, DATE_ORDER_DAY_FIRST, &t));
        }
        r->has_ambiguous_dates = is_ambiguous && r->date_order == DATE_ORDER_UNKNOWN;
}

static void json_shape_add_column_at_path(SurveyReader *r, const FieldPlace *place, const Path *path,
                                          SurveyColumn *column)
{
        ShapeNode *node = &r->root;
        for (size_t i = 0; i < path->count; i++)
                node = shape_child_ensure(r, node, path->segments[i]);
        if (!column)
                return;
        node->column = column;
        node->is_time = place->field == FIELD_SUBMITTED;
        node->is_list = r->config->fields.fields[place->field].type == FIELD_TYPE_LIST;
        column->is_used = true;
        if (node->is_time)
                date_order_infer(r, (size_t)(column - r->columns));
}

/* Assigns columns to the source's fields. Columns that a field's path names are assigned first; the remaining fields
 * then guess among the remaining columns. */
static void columns_assign_to_fields(SurveyReader *r)
{
        const FieldPlace *end = r->source->places + r->source->place_count;
        bool is_placed[FIELDS_MAX] = { 0 };
        for (const FieldPlace *place = r->source->places; place < end; place++) {
                for (const Path *path = place->paths; path < place->paths + place->path_count; path++) {
                        SurveyColumn *column = column_find(r, place, path, RANK_PATH_PART);
                        if (column)
                                json_shape_add_column_at_path(r, place, path, column);
                        is_placed[place->field] |= column != NULL;
                }
        }
        for (const FieldPlace *place = r->source->places; place < end; place++) {
                if (is_placed[place->field])
                        continue;
                SurveyColumn *column = column_find(r, place, place->paths, 1);
                if (column || place->field == FIELD_ID)
                        json_shape_add_column_at_path(r, place, place->paths, column);
        }
}

/* Places an unused column under this top-level key. Returns false if another column already has the key. */
static bool column_place_under_key(SurveyReader *r, SurveyColumn *column, Text key)
{
        if (column->is_used || text_is_empty(key))
                return true;
        ShapeNode *node = shape_child_ensure(r, &r->root, (Segment){ .key = key });
        if (!node->column)
                node->column = column;
        return node->column == column;
}

/* Places the unused columns under their headings, so that `map test` can list them. A repeated heading gets the
 * number of its column appended. */
static void unused_columns_place_by_heading(SurveyReader *r)
{
        for (size_t i = 0; i < r->width; i++) {
                const Text heading = r->columns[i].headings[0];
                if (!column_place_under_key(r, &r->columns[i], heading))
                        (void)column_place_under_key(r, &r->columns[i],
                                                     arena_textf(r->arena, "%s (%zu)", heading.data, i + 1));
        }
        for (size_t i = 0; i < r->width; i++)
                (void)column_place_under_key(r, &r->columns[i], r->columns[i].alias);
}

/* ---- Rows ---- */

/* Converts a cell's time to ISO 8601, or returns the cell unchanged if it cannot be parsed. A date without a time
 * counts as noon, because a row has no record time to fall back on. */
static Text time_text(SurveyReader *r, const SurveyColumn *column, Text cell, char buffer[static ISO8601_BYTES])
{
        const Source *source = r->source;
        const Zone *zone = column->zone ? column->zone : source->zone ? source->zone : &ZONE_UTC;
        WallTime at;
        DateTime t;
        if (source->timestamp_format == TIMESTAMP_PATTERN &&
            timestamp_pattern_read(source->timestamp_pattern, zone, cell, &at))
                return wall_format(at, buffer);
        if (datetime_parse_skipping_unknown_zone(cell, r->date_order, &t)) {
                if (!t.has_time)
                        t.civil.hour = 12;
                return wall_format(datetime_instant(&t, zone), buffer);
        }
        if (datetime_parse_skipping_unknown_zone(cell, DATE_ORDER_DAY_FIRST, &t) ||
            datetime_parse_skipping_unknown_zone(cell, DATE_ORDER_MONTH_FIRST, &t))
                r->fault = arena_join(r->arena, TEXT("the order of day and month in \""), cell,
                                      TEXT("\" is ambiguous; set date_order to \"day-first\" or \"month-first\""))
                                   .data;
        return cell;
}

static void leaf_write(SurveyReader *r, const ShapeNode *node, JsonWriter *w)
{
        char time[ISO8601_BYTES];
        size_t at = (size_t)(node->column - r->columns);
        Text cell = at < r->scan.count && !text_means_null(r->scan.cells[at]) ? r->scan.cells[at] : TEXT(""), item;
        if (!node->is_list) {
                json_put_text(w, node->is_time ? time_text(r, node->column, cell, time) : cell);
                return;
        }
        char separator = memchr(cell.data, ';', cell.len) ? ';' : ',';
        json_open(w, '[');
        while (text_split(&cell, separator, &item))
                json_put_text(w, item);
        json_close(w, ']');
}

static void shape_write(SurveyReader *r, const ShapeNode *node, JsonWriter *w)
{
        if (!node->first) {
                if (node->column)
                        leaf_write(r, node, w);
                else if (node->constant.data)
                        json_put_text(w, node->constant);
                else
                        json_put_integer(w, r->scan.row_line);
                return;
        }
        const bool is_object = node->first->segment.kind == SEGMENT_KEY;
        size_t index = 0;
        json_open(w, is_object ? '{' : '[');
        for (const ShapeNode *child = node->first; child; child = child->next, index++) {
                if (is_object != (child->segment.kind == SEGMENT_KEY))
                        continue;
                for (; index < child->segment.index; index++)
                        json_put_null(w);
                if (is_object)
                        json_key_text(w, child->segment.key);
                shape_write(r, child, w);
        }
        json_close(w, is_object ? '}' : ']');
}

static void row_fault_record(SurveyReader *r, const char *fault)
{
        if (!r->wanted)
                r->fault = fault;
        else if (r->faulty_rows++ == 0)
                r->first_fault = arena_textf(r->arena, "line %u: %s", r->scan.row_line, fault);
}

static void row_write(SurveyReader *r, Buffer *b)
{
        const CsvScanner *s = &r->scan;
        JsonWriter w = json_writer(b);
        if (s->used > r->width)
                row_fault_record(
                        r, arena_textf(s->arena,
                                       "the row has more cells than the header on line %u; put quotes around cells "
                                       "that contain the separator",
                                       r->header_line)
                                   .data);
        else if (s->count < r->width && !s->has_line_end)
                row_fault_record(r, "the last row is incomplete; the file seems to be truncated");
        for (; r->empty_rows > 0; r->empty_rows--)
                buffer_put_literal(b, "{}\n");
        shape_write(r, &r->root, &w);
        if (s->used > r->width && r->root.first) {
                b->len--;
                buffer_put_literal(b, ",\"" SURVEY_SHIFTED_KEY "\":true}");
        }
        buffer_put_char(b, '\n');
        r->row_count++;
}

/* Empty rows are written only when a response follows. In a single column, a blank line is an empty comment. */
static void row_write_or_skip(SurveyReader *r, Buffer *b)
{
        const CsvScanner *s = &r->scan;
        const bool is_comment =
                s->used <= 1 && is_user_named_heading(r, r->columns->headings[0]) && (s->used == 1 || r->width == 1);
        const bool is_detached = r->is_footer || r->follows_gap || s->follows_gap;
        if (s->used > 0)
                r->is_footer = s->used == 1 && r->width > 1 && is_detached;
        r->follows_gap = s->used == 0;
        if (is_comment || (csv_row_has_content(s) && !r->is_footer && !csv_row_is_total(s)))
                row_write(r, b);
        else if (r->wanted)
                r->empty_rows += s->used > 0 || s->count > 1;
}

SurveyReader *survey_csv_open(const SurveyOptions *options, Text *text, Arena *arena)
{
        SurveyReader *r = arena_new_of(arena, SurveyReader);
        *r = (SurveyReader){ arena, options->config, options->source, options->wanted };
        if (!r->wanted || !user_named_header_find(r, *text)) {
                r->scan = csv_scan_begin(arena, *text, is_known_heading, r);
                titles_skip(r);
                header_find(r, *text);
        }
        r->has_row = header_read(r);
        if (r->has_row && r->source)
                columns_assign_to_fields(r);
        if (r->has_row)
                unused_columns_place_by_heading(r);
        *text = r->scan.rest;
        return r;
}

/* Scans the next row. Returns false at the end of the text, or without consuming a row whose open quote may be
 * closed in the next part. */
static bool row_scan(SurveyReader *r, bool is_last)
{
        const CsvScanner before = r->scan;
        if (csv_scan_row(&r->scan))
                return true;
        if (r->scan.is_in_quote && !is_last)
                r->scan = before;
        return false;
}

static void rows_flush(Buffer *json, void (*visit)(void *, Text), void *userdata)
{
        for (Text rows = buffer_text(json), row; text_split(&rows, '\n', &row) && row.len > 0;)
                visit(userdata, row);
        json->len = 0;
}

/* Every row repeats the headings, so the JSON of a wide table is many times its text, and is passed on in portions. */
const char *survey_csv_rows(SurveyReader *r, Text *text, bool is_last, void (*visit)(void *, Text), void *userdata)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(64 * 1024);
        Buffer json = buffer_in(scratch);
        CsvScanner *s = &r->scan;
        s->arena = scratch;
        s->rest = (Text){ text->data, text->len - (is_last && text_ends(*text, TEXT("\x1a"))) };
        for (; !r->fault && (r->has_row || row_scan(r, is_last)); r->has_row = false) {
                if (json.len > PORTION_BYTES)
                        rows_flush(&json, visit, userdata);
                row_write_or_skip(r, &json);
        }
        if (!r->fault && !s->fault && r->row_count == 0 && is_last)
                row_fault_record(r, "no responses after the header");
        *text = s->rest;
        s->cells = NULL; /* they may be in the scratch arena */
        s->capacity = 0;
        const char *why = r->fault ? r->fault : s->fault;
        if (!why)
                rows_flush(&json, visit, userdata);
        return why ? arena_textf(r->arena, "line %u: %s", s->row_line, why).data : NULL;
}

bool survey_csv_has_ambiguous_dates(const SurveyReader *r)
{
        return r->has_ambiguous_dates;
}

Text survey_csv_warning(const SurveyReader *r)
{
        return r->faulty_rows > 1 ? arena_textf(r->arena, "%s (%zu invalid rows)", r->first_fault.data, r->faulty_rows)
                                  : r->first_fault;
}

const JsonValue *survey_csv_questions(const SurveyReader *r, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        const JsonValue *root;
        json_open(&w, '{');
        for (const SurveyColumn *column = r->columns; column < r->columns + r->width; column++) {
                if (column->headings[1].len == 0)
                        continue;
                json_key_text(&w, column->headings[0]);
                json_open(&w, '[');
                json_put_text(&w, column->headings[1]);
                json_put_text(&w, column->headings[2]);
                json_close(&w, ']');
        }
        json_close(&w, '}');
        must(json_read_in(arena, buffer_text(&b), &root) == JSON_FAULT_NONE);
        return root;
}
