#include "ics_text.h"

#include "base/buffer.h"
#include "base/encoding.h"
#include "calendar/ics.h"

enum {
        DEPTH_MAX = 8,
        PIECES_MAX = 500000, /* The limit on a calendar's lines, values and parameters together. */
        VALUES_OF_EVENT_MAX = 2000,
        VALUES_OF_LINE_MAX = 500, /* libical silently drops further values. */
        LINE_BYTES_MAX = 10000,
        ZONES_MAX = 500,
};

static const char EVENT_TOO_LARGE[] = "it is too large (limits: 2000 values, and 500 values or 10000 bytes per line)";

typedef struct IcsFilter {
        Arena *arena;
        IcsComponents components;
        int depth, pieces, zones;
        /* These members describe the current event or time zone. */
        Buffer kept;
        size_t body_offset;
        int values, pieces_before;
        bool is_zone, is_oversized;
} IcsFilter;

/* Runs before the UTF-8 is checked, because some programs fold in the middle of a character. */
static Text lines_unfold(Text content, Arena *arena)
{
        Buffer b = buffer_in(arena);
        char line_end = content.len > 0 && memchr(content.data, '\n', content.len) ? '\n' : '\r';
        (void)buffer_room(&b, content.len + 2);
        for (Text line; text_split(&content, line_end, &line);) {
                while (text_ends(line, TEXT("\r")))
                        line.len--;
                if (line.len > 0 && !text_scan(&line, " ") && !text_scan(&line, "\t"))
                        buffer_put_char(&b, '\n');
                for (Text part; text_split(&line, '\0', &part);) /* a stray NUL would end the text for libical */
                        buffer_put(&b, part);
        }
        return buffer_text(&b);
}

bool ics_is_utf8(Text content)
{
        if (text_is_utf8(content))
                return true;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        return text_is_utf8(lines_unfold(content, scratch));
}

static bool property_is_needed(Text name)
{
        static const char *const names[] = { "UID",      "SEQUENCE",     "DTSTAMP",    "LAST-MODIFIED",
                                             "SUMMARY",  "CATEGORIES",   "STATUS",     "ORGANIZER",
                                             "ATTENDEE", "DTSTART",      "DTEND",      "DURATION",
                                             "RRULE",    "RDATE",        "EXDATE",     "RECURRENCE-ID",
                                             "TZID",     "TZOFFSETFROM", "TZOFFSETTO", ICS_BUSY_STATUS };
        for (size_t i = 0; i < COUNT_OF(names); i++)
                if (text_is_in_any_case(name, names[i]))
                        return true;
        return false;
}

static void line_keep(IcsFilter *f, Text line)
{
        int values = 1;
        for (size_t i = 0; i < line.len; i++) {
                values += line.data[i] == ',';
                f->pieces += line.data[i] == ';';
                /* Drop a backslash before a non-ASCII character, which libical would cut in two. */
                if (line.data[i] != '\\' || (uint8_t)line.data[i + 1] < 0x80)
                        buffer_put_char(&f->kept, line.data[i]);
        }
        buffer_put_char(&f->kept, '\n');
        f->pieces += values;
        f->values += values;
        f->is_oversized |= line.len > LINE_BYTES_MAX || values > VALUES_OF_LINE_MAX || f->values > VALUES_OF_EVENT_MAX;
}

/* Handles a BEGIN line. Returns false if the calendar's structure is invalid. */
static bool component_begin(IcsFilter *f, Text line)
{
        if (++f->depth == 1)
                return text_is_in_any_case(line, "BEGIN:VCALENDAR");
        const bool is_zone = text_is_in_any_case(text_cut(line, strlen("BEGIN:VTIMEZONE")), "BEGIN:VTIMEZONE");
        f->zones += is_zone;
        line_keep(f, line);
        if (f->depth == 2) {
                f->body_offset = f->kept.len;
                f->values = 0;
                f->pieces_before = f->pieces;
                f->is_zone = is_zone;
                f->is_oversized = false;
        }
        return f->depth <= DEPTH_MAX && line.len <= LINE_BYTES_MAX;
}

static void component_keep(IcsFilter *f)
{
        IcsComponents *all = &f->components;
        const size_t pieces = f->is_oversized ? 1 : (size_t)(f->pieces - f->pieces_before);
        all->items = arena_grow(f->arena, all->items, all->count, &all->capacity, sizeof(IcsComponent));
        all->items[all->count++] = (IcsComponent){ arena_text(f->arena, buffer_text(&f->kept)), pieces, f->is_zone };
        f->kept.len = 0;
}

static bool component_end(IcsFilter *f, Text line)
{
        if (f->depth == 2 && f->is_oversized) {
                f->kept.len = f->body_offset;
                buffer_putf(&f->kept, ICS_OVERSIZED ":%s\n", EVENT_TOO_LARGE);
        }
        if (--f->depth > 0)
                line_keep(f, line);
        if (f->depth == 1)
                component_keep(f);
        return f->depth >= 0 && line.len <= LINE_BYTES_MAX;
}

const char *ics_text_prepare(Text content, Arena *arena, IcsComponents *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        IcsFilter f = { .arena = arena, .kept = buffer_in(scratch) };
        Text lines = text_decode(scratch, lines_unfold(text_decode_if_marked(scratch, content), scratch), NULL).text;
        bool is_sound = true, has_begun = false;
        for (Text line; is_sound && text_split(&lines, '\n', &line);) {
                line = text_trim(text_without_bom(line));
                if (line.len == 0)
                        continue;
                Text name = { line.data, MIN_OF(strcspn(line.data, ":; \n"), line.len) };
                /* Some exporters write every property, with or without a value. */
                bool is_empty = memchr(line.data, ':', line.len) == line.data + line.len - 1;
                if (text_is_in_any_case(name, "BEGIN") && line.data[name.len] == ':')
                        has_begun = is_sound = component_begin(&f, line);
                else if (text_is_in_any_case(name, "END") && line.data[name.len] == ':')
                        is_sound = component_end(&f, line);
                else if (f.depth >= 2 && !is_empty && property_is_needed(name))
                        line_keep(&f, line);
                if (f.pieces > PIECES_MAX || f.zones > ZONES_MAX)
                        return ICS_TOO_MANY_VALUES;
        }
        if (f.depth > DEPTH_MAX)
                return "its components are nested more than 8 levels deep";
        if (!is_sound || !has_begun || f.depth != 0)
                return ICS_NOT_WHOLE;
        *ret = f.components;
        return NULL;
}
