#include "config/response_file.h"

#include <errno.h>

#include "base/encoding.h"
#include "files/field_guess.h"
#include "files/file.h"
#include "format/record_file.h"
#include "values/spelling.h"

enum {
        PIECE_BYTES = 1 << 20,
        /* Unread bytes to keep, in order to distinguish a record that continues in the next piece from a broken one. */
        JSON_LOOKAHEAD_BYTES = 4 << 20,
        RECORD_BYTES_MAX = 64 << 20,
        HELD_BYTES_MAX = 512 << 20,
        PAGE_DEPTH_MAX = 3,
        LARGE_ARRAY_IN_STREAM = 100, /* Replaces RESPONSE_FILE_LARGE_ARRAY if more records follow the object. */
};

static const char PAGE_KEYS[] = "responses|data|items|results|result|records|rows|value|elements|entries|submissions|"
                                "survey_responses|satisfaction_ratings";

typedef enum Layout {
        LAYOUT_UNKNOWN,
        LAYOUT_ENCODED,
        LAYOUT_CSV,
        LAYOUT_JSON,
} Layout;

typedef struct Pass {
        ResponseFile *f;
        ResponseVisitor *visit;
        void *userdata;
        Arena *arena;
        const Source *source;
        const Path *split;
        Layout layout;
        char *bytes;
        size_t len;
        unsigned lines;      /* The number of line ends before `bytes`. */
        Buffer held;         /* Text that has not been consumed yet. */
        size_t wanted_bytes; /* Parse again only when `held` exceeds this size. */
        SurveyReader *csv;
        bool is_marked; /* The file begins with a byte order mark. */
        bool is_in_array, has_plain_records;
        unsigned page_depth; /* The number of open objects around the current array. */
        int64_t records;
} Pass;

ResponseFile response_file_from_bytes(Text bytes, Arena *arena)
{
        FILE *file = fmemopen((char *)(uintptr_t)(bytes.data ? bytes.data : ""), bytes.len, "r");
        must(file != NULL);
        return (ResponseFile){ arena, file, (int64_t)bytes.len };
}

void response_file_warn(ResponseFile *f, Text warning)
{
        TextList *list = &f->warnings;
        if (!warning.data || text_is_among(warning, list->texts, list->count))
                return;
        list->texts = arena_grow(f->arena, list->texts, list->count, &f->warning_capacity, sizeof(Text));
        list->texts[list->count++] = arena_text(f->arena, warning);
}

const char *response_file_encoding_fault(ResponseFile *f, unsigned line, Text bytes, const char *declared)
{
        const FileEncoding encoding = { declared, "--encoding windows-1252" };
        return arena_textf(f->arena, "line %u: %s", line, file_encoding_fault(bytes, encoding, f->arena)).data;
}

void response_file_close(ResponseFile *f)
{
        if (f->file)
                (void)fclose(f->file);
        f->file = NULL;
}

static void record_visit(Pass *p, Text record)
{
        p->records++;
        p->visit(p->userdata, record);
}

/* ---- JSON ---- */

static void blanks_and_separators_skip(Text *rest)
{
        while (rest->len > 0 && strchr(" \t\r\n,:", rest->data[0]))
                *rest = text_from_offset(*rest, 1);
}

static bool value_take(Text *rest, Text *ret)
{
        size_t len = 1;
        if (rest->len == 0 || strchr("{[", rest->data[0]))
                return json_text_next_value(rest, ret);
        const bool is_string = rest->data[0] == '"';
        while (len < rest->len && !strchr(is_string ? "\"\n" : ",]}\n", rest->data[len]))
                len += rest->data[len] == '\\' ? 2 : 1;
        *ret = (Text){ rest->data, MIN_OF(len + is_string, rest->len) };
        *rest = text_from_offset(*rest, ret->len);
        return true;
}

/* Takes an object's next key, and leaves *rest at its value. Returns false at the end of the object. */
static bool key_take(Text *rest, Text *ret)
{
        blanks_and_separators_skip(rest);
        if (!text_starts(*rest, TEXT("\"")) || !value_take(rest, ret) || ret->len < 2)
                return false;
        *ret = (Text){ ret->data + 1, ret->len - 2 };
        blanks_and_separators_skip(rest);
        return true;
}

static bool is_field_key(const Pass *p, FieldId field, Text key)
{
        const FieldPlace *place = p->source->place_of[field];
        for (size_t i = 0; place && i < place->path_count; i++)
                if (text_equal(place->paths[i].segments->key, key))
                        return true;
        return field_name_rank(field, key) > 0 && !spelling_is_one_of(key, PAGE_KEYS);
}

static bool is_score_key(const Pass *p, Text key)
{
        return is_field_key(p, FIELD_NPS, key) || is_field_key(p, FIELD_CSAT, key) || is_field_key(p, FIELD_CES, key) ||
               spelling_is_one_of(key, "score|rating");
}

/* Returns whether the key marks its object as a response. Such an object can still be a page, if it holds a large
 * array of responses. */
static bool key_marks_response(const Pass *p, Text key)
{
        return is_score_key(p, key) || is_field_key(p, FIELD_CUSTOMER, key) || is_field_key(p, FIELD_EMAIL, key) ||
               spelling_is_one_of(key, "comment");
}

/* Returns whether an array may list responses, and not the answers within one response. Answers name their
 * questions, and one response does not repeat a question many times. `items` is the text up to the array's end. */
static bool array_may_list_responses(Text items)
{
        blanks_and_separators_skip(&items);
        if (!text_scan(&items, "{"))
                return text_starts(items, TEXT("]"));
        for (Text key, value; key_take(&items, &key) && value_take(&items, &value);) {
                if (!spelling_is_one_of(key, "question|question_id|questionid|field|key"))
                        continue;
                const Text member = text_trim((Text){ key.data, (size_t)(items.data - key.data) });
                size_t count = 1;
                for (const char *at;
                     count < RESPONSE_FILE_LARGE_ARRAY && (at = memmem(items.data, items.len, member.data, member.len));
                     count++)
                        items = text_from_offset(items, (size_t)(at - items.data) + member.len);
                return count == RESPONSE_FILE_LARGE_ARRAY;
        }
        return true;
}

/* Returns whether the object, or an object nested in it such as "answers", has a key for a score. */
static bool has_score_key(const Pass *p, Text object, unsigned depth)
{
        blanks_and_separators_skip(&object);
        if (depth > PAGE_DEPTH_MAX || !text_scan(&object, "{"))
                return false;
        for (Text key, value; key_take(&object, &key) && value_take(&object, &value);)
                if (is_score_key(p, key) || has_score_key(p, value, depth + 1))
                        return true;
        return false;
}

/* Counts the array's objects that share the first object's first key, up to LARGE_ARRAY_IN_STREAM. */
static size_t similar_objects_count(Text items)
{
        Text first = TEXT_NONE, item, key, value;
        size_t count = 0;
        for (blanks_and_separators_skip(&items);
             count < LARGE_ARRAY_IN_STREAM && text_starts(items, TEXT("{")) && value_take(&items, &item);
             blanks_and_separators_skip(&items)) {
                for (item = text_from_offset(item, 1); key_take(&item, &key) && value_take(&item, &value);) {
                        first = first.data ? first : key;
                        count += text_equal(key, first);
                }
        }
        return count;
}

/* The evidence from an object's members on whether it is a page of responses. */
typedef struct PageScan {
        Text items;     /* The text from the first item of the array that may hold the responses. */
        unsigned depth; /* The number of objects around that array; 0 if no array was found. */
        bool has_page_key, is_response;
} PageScan;

static bool holds_page_of_responses(const Pass *p, const PageScan *scan, Text object, bool is_alone)
{
        if (p->f->pages > 0) /* the last page may be short */
                return scan->has_page_key || has_score_key(p, scan->items, 1);
        const size_t count_min = is_alone ? RESPONSE_FILE_LARGE_ARRAY : LARGE_ARRAY_IN_STREAM;
        if (similar_objects_count(scan->items) < count_min)
                return false;
        return has_score_key(p, scan->items, 1) || (scan->has_page_key && !has_score_key(p, object, 1));
}

/* If *text begins with a page, advances it to the first item of the page's array. Returns the number of objects
 * around the array, or 0 if this is not a page. */
static unsigned page_enter(const Pass *p, Text *text, unsigned depth)
{
        Text rest = *text, key, value;
        PageScan scan = { 0 };
        if (depth > PAGE_DEPTH_MAX || !text_scan(&rest, "{"))
                return 0;
        while (key_take(&rest, &key)) {
                const bool is_page_key = spelling_is_one_of(key, PAGE_KEYS);
                const bool may_hold = !scan.has_page_key && !is_score_key(p, key);
                Text items = rest;
                unsigned found = 0;
                if (!value_take(&rest, &value)) /* The text ends inside the value. */
                        value = TEXT_NONE;
                const size_t after =
                        text_ends(value, TEXT("]")) ? rest.len : 0; /* A long array may end only in a later piece. */
                if (may_hold && text_scan(&items, "["))
                        found = depth *
                                (array_may_list_responses((Text){ items.data, items.len - after }) &&
                                 (is_page_key || similar_objects_count(items) > similar_objects_count(scan.items)));
                else if (may_hold && (is_page_key || !scan.depth))
                        found = page_enter(p, &items, depth + 1);
                if (found)
                        scan = (PageScan){ items, found, is_page_key, scan.is_response };
                scan.is_response |=
                        key_marks_response(p, key) || (!scan.has_page_key && field_name_rank(FIELD_ID, key) > 0);
        }
        const bool is_alone = depth > 1 || rest.len == 0 || strspn(rest.data, " \t\r\n}") >= rest.len;
        if (!scan.depth ||
            ((scan.is_response || !scan.has_page_key) && !holds_page_of_responses(p, &scan, *text, is_alone)))
                return 0;
        *text = scan.items;
        return scan.depth;
}

/* The first object decides whether the file consists of pages. */
static bool array_or_page_enter(Pass *p, Text *text)
{
        if (!p->split && !p->has_plain_records && text_starts(*text, TEXT("{"))) {
                p->page_depth = page_enter(p, text, 1);
                p->f->pages += p->page_depth > 0;
                p->has_plain_records = p->f->pages == 0;
        }
        p->is_in_array = p->page_depth > 0 || (!(p->split && p->split->count == 0) && text_scan(text, "["));
        p->f->arrays += p->is_in_array;
        return p->is_in_array;
}

static bool array_or_page_leave(Pass *p, Text *text)
{
        if (!text_scan(text, "]"))
                return false;
        for (Text key, value; p->page_depth > 0; p->page_depth--) {
                while (key_take(text, &key))
                        (void)value_take(text, &value);
                (void)text_scan(text, "}");
        }
        p->is_in_array = false;
        return true;
}

static void json_records_take(Pass *p, Text *text, bool is_last)
{
        for (blanks_and_separators_skip(text); text->len > (is_last ? 0 : JSON_LOOKAHEAD_BYTES);
             blanks_and_separators_skip(text)) {
                if (array_or_page_leave(p, text) || (!p->is_in_array && array_or_page_enter(p, text)))
                        continue;
                Text rest = *text, record;
                if (!(p->is_in_array ? value_take : json_text_next_value)(&rest, &record) ||
                    (rest.len == 0 && !is_last))
                        return;
                record_visit(p, record);
                *text = rest;
        }
        if (is_last && p->is_in_array)
                response_file_warn(p->f, TEXT("the JSON array is not closed; the file seems to be truncated"));
}

/* ---- CSV and encoded records ---- */

static void csv_row_visit(void *pass, Text json)
{
        record_visit(pass, json);
}

static const char *csv_records_take(Pass *p, Text *text, bool is_last)
{
        const char *fault = survey_csv_rows(p->csv, text, is_last, csv_row_visit, p);
        if (fault)
                return arena_text(p->f->arena, text_from(fault)).data;
        if (is_last)
                response_file_warn(p->f, survey_csv_warning(p->csv));
        return NULL;
}

static const char *encoded_records_take(Pass *p, Text bytes)
{
        RecordFile records = record_file_open(p->source, bytes);
        if (records.layout == RECORD_FILE_SINGLE && !p->source->format && !text_starts(bytes, TEXT("\0\0")))
                return "it is neither CSV nor JSON in UTF-8. For UTF-16 text, save the file as UTF-8, or add "
                       "--encoding UTF-16LE. For Avro or Protobuf, the source needs a schema registry or a schema_file";
        for (Text record; record_file_next(&records, &record);)
                record_visit(p, record);
        return NULL;
}

/* ---- Recognising the file ---- */

static const char *unsupported_format_error(Text start)
{
        static const char *const FORMATS[][2] = {
                { "\xd0\xcf\x11\xe0",
                  "it is an .xls file or is password-protected; save it as .xlsx or CSV without a password" },
                { "PK\x03\x04|\x1f\x8b|\x28\xb5\x2f\xfd|\xfd\x37zXZ|BZh9",
                  "it is an archive, or a spreadsheet other than .xlsx; unpack it, or save it as .xlsx or CSV" },
                { "Obj\x01", "Avro container files are not supported; read the topic, or convert the file to JSON" },
                { "<?xml|<!DOCTYPE|<!doctype|<html|<HTML|<table|%PDF-",
                  "it is an HTML, XML or PDF document; export the responses as .xlsx or CSV" },
        };
        for (size_t i = 0; i < COUNT_OF(FORMATS); i++)
                for (Text rest = text_from(FORMATS[i][0]), magic; text_split(&rest, '|', &magic);)
                        if (text_starts(text_trim(text_without_bom(start)), magic))
                                return FORMATS[i][1];
        return NULL;
}

/* Decides between CSV, JSON and encoded records. CSV is the fallback, because a table may have a single column, or
 * begin with a heading such as "[Q1]". */
static Layout layout_detect(const Pass *p, Text text)
{
        Text start = text_trim(text);
        if (text_starts(start, TEXT("\"{\\\""))) /* Each record is a string that holds a JSON document. */
                return LAYOUT_JSON;
        if (survey_is_csv(text))
                return LAYOUT_CSV;
        if (text_scan(&start, "["))
                blanks_and_separators_skip(&start);
        if (start.len == 0 || strchr("{[]", start.data[0]) || text_starts(start, TEXT("null")))
                return LAYOUT_JSON;
        /* An encoded record can look like text, without control characters. */
        if (p->source->format && p->source->format->schema)
                return LAYOUT_ENCODED;
        const char *object = memmem(text.data, text.len - 1, "\n{", 2); /* JSON may follow a tool's log messages. */
        return object && strchr("\" \r\n", object[2]) ? LAYOUT_JSON : LAYOUT_CSV;
}

/* ---- Pieces ---- */

/* Returns how many buffered bytes to take: up to the last line end, or else up to the last JSON delimiter or space, so
 * that no character is cut in two. */
static size_t whole_byte_count(const Pass *p)
{
        for (const char *wanted = "\n\r}\", "; *wanted; wanted++) {
                const char *last = memrchr(p->bytes, *wanted, p->len);
                if (last)
                        return (size_t)(last - p->bytes) + 1;
        }
        return p->len;
}

static const char *piece_check_utf8(Pass *p, Text piece)
{
        if (!text_is_utf8(piece)) {
                const unsigned line = p->lines + text_convert(p->arena, piece, "UTF-8").invalid_line;
                return response_file_encoding_fault(p->f, line, p->is_marked ? TEXT("\ufeff") : TEXT(""), NULL);
        }
        p->lines += report_line(piece, piece.len) - 1;
        return NULL;
}

/* Reads the CSV header. Returns false, and consumes nothing, if the order of day and month is ambiguous and later
 * rows may settle it. */
static bool csv_begin(Pass *p, Text *text, bool is_last)
{
        Text rest = *text;
        SurveyReader *csv = survey_csv_open(&p->f->options, &rest, p->arena);
        if (survey_csv_has_ambiguous_dates(csv) && !is_last && text->len < RECORD_BYTES_MAX / 2)
                return false;
        p->csv = csv;
        p->f->questions = survey_csv_questions(csv, p->f->arena);
        *text = rest;
        return true;
}

/* Passes the complete records to the visitor, and removes them from *text. */
static const char *records_take(Pass *p, Text *text, bool is_last)
{
        p->f->is_table = p->layout == LAYOUT_CSV;
        if (p->layout == LAYOUT_ENCODED)
                return is_last ? encoded_records_take(p, *text) : NULL;
        if (p->layout == LAYOUT_JSON)
                json_records_take(p, text, is_last);
        else if ((is_last || strchr("\r\n", text->data[text->len - 1])) && (p->csv || csv_begin(p, text, is_last)))
                return csv_records_take(p, text, is_last);
        return NULL;
}

static const char *buffered_bytes_parse(Pass *p, bool is_last)
{
        const size_t taken = is_last || p->layout == LAYOUT_ENCODED ? p->len : whole_byte_count(p);
        Text piece = { p->bytes, taken };
        if (p->layout == LAYOUT_UNKNOWN) {
                piece = text_without_bom(piece);
                p->is_marked = piece.len < taken;
        }
        buffer_put(&p->held, piece);
        if (p->layout == LAYOUT_UNKNOWN)
                p->layout = layout_detect(p, buffer_text(&p->held));
        const char *invalid = p->layout == LAYOUT_ENCODED ? NULL : piece_check_utf8(p, piece);
        if (invalid)
                return invalid;
        memmove(p->bytes, p->bytes + taken, p->len - taken);
        p->len -= taken;
        if (p->held.len > HELD_BYTES_MAX)
                return "the file is too large for encoded records (limit: 512 MiB)";
        if (p->held.len <= p->wanted_bytes && !is_last)
                return NULL;
        Text text = buffer_text(&p->held);
        const char *fault = records_take(p, &text, is_last);
        /* If nothing was consumed, wait for a quarter more text, so that the total time stays linear. */
        p->wanted_bytes = text.len == p->held.len ? text.len + text.len / 4 : 0;
        memmove(p->held.data, text.data, text.len);
        p->held.len = text.len;
        if (!fault && p->layout != LAYOUT_ENCODED && text.len > RECORD_BYTES_MAX)
                return "a record is longer than 64 MiB; a CSV file may be missing a closing quote";
        return fault;
}

const char *response_file_read(ResponseFile *f, ResponseVisitor *visit, void *userdata)
{
        static const Source NO_SOURCE;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Pass p = { f, visit, userdata, arena, f->options.source ? f->options.source : &NO_SOURCE };
        p.split = f->split || !p.source->format ? f->split : p.source->format->split;
        p.bytes = arena_stretch(arena, NULL, 0, PIECE_BYTES);
        p.held = buffer_in(arena);
        f->arrays = f->pages = 0;
        if (f->bytes > 0)
                rewind(f->file);
        for (bool is_first = true, is_last = false; !is_last; is_first = false) {
                p.len += fread(p.bytes + p.len, 1, PIECE_BYTES - p.len, f->file);
                is_last = p.len < PIECE_BYTES;
                const Text start = { p.bytes, p.len };
                const char *fault = ferror(f->file) ? strerror(errno)
                                    : is_first      ? unsupported_format_error(start)
                                                    : NULL;
                if (is_first && record_file_is_binary(start))
                        p.layout = LAYOUT_ENCODED;
                fault = fault ? fault : buffered_bytes_parse(&p, is_last);
                if (fault)
                        return fault;
                if (f->progress && f->bytes > 0)
                        f->progress(ftell(f->file), f->bytes);
        }
        return p.records == 0 && !f->is_table ? "it is empty" : NULL;
}
