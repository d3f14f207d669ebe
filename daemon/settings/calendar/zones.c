#include "calendar/zones.h"

#include <errno.h>
#include <sys/stat.h>
#include <unicode/ucal.h>
#include <unicode/ustring.h>

#include "files/file.h"
#include "text/name_index.h"

enum {
        YEAR_FIRST = 1970,
        YEAR_LAST = 2069,
        FILE_BYTES_MAX = 64 * 1024,     /* the largest of 2025 has 3.6 kB */
        NAMES_BYTES_MAX = 1024 * 1024,  /* 112 kB in 2026 */
        NAME_BYTES_MAX = 48,            /* the longest of 2025 has 32 */
        NAME_PARTS_MAX = 3,             /* "America/Argentina/Buenos_Aires" */
        OFFSET_SECONDS_MAX = 26 * 3600, /* RFC 8536 */
};

static const int64_t DAY_SECONDS = 86400;

/* ---- The bytes of a file. Readers return false where the file is not what it should be. ---- */

static bool take_bytes(Text *rest, uint64_t count, const uint8_t **ret)
{
        if (count > rest->len)
                return false;
        *ret = (const uint8_t *)rest->data;
        *rest = text_from_offset(*rest, (size_t)count);
        return true;
}

static int64_t big_endian(const uint8_t *bytes, size_t count)
{
        uint64_t value = bytes[0] & 0x80 ? UINT64_MAX : 0;
        for (size_t i = 0; i < count; i++)
                value = value << 8 | bytes[i];
        return (int64_t)value;
}

/* One header and where the parts of the block that follows it are. */
typedef struct TzifBlock {
        uint8_t version; /* '\0', '2', ... */
        size_t time_bytes;
        uint32_t time_count, type_count;
        const uint8_t *times, *type_of_time, *types;
        bool has_leap_seconds;
} TzifBlock;

static bool take_block(Text *rest, size_t time_bytes, TzifBlock *ret)
{
        const uint8_t *header, *others;
        if (!take_bytes(rest, 44, &header) || memcmp(header, "TZif", 4) != 0)
                return false;
        uint64_t counts[6]; /* of marks for UT, for standard time, leap seconds, times, types, letters */
        for (size_t i = 0; i < COUNT_OF(counts); i++)
                counts[i] = (uint32_t)big_endian(header + 20 + 4 * i, 4);
        *ret = (TzifBlock){
                .version = header[4],
                .time_bytes = time_bytes,
                .time_count = (uint32_t)counts[3],
                .type_count = (uint32_t)counts[4],
                .has_leap_seconds = counts[2] > 0,
        };
        return take_bytes(rest, counts[3] * time_bytes, &ret->times) &&
               take_bytes(rest, counts[3], &ret->type_of_time) && take_bytes(rest, counts[4] * 6, &ret->types) &&
               take_bytes(rest, counts[5] + counts[2] * (time_bytes + 4) + counts[1] + counts[0], &others);
}

static bool type_offset(const TzifBlock *b, uint32_t type, int32_t *ret_seconds)
{
        if (type >= b->type_count)
                return false;
        int64_t seconds = big_endian(b->types + (size_t)type * 6, 4);
        *ret_seconds = (int32_t)seconds;
        return seconds > -OFFSET_SECONDS_MAX && seconds < OFFSET_SECONDS_MAX;
}

/* ---- The table that is being made. ---- */

typedef struct TableMaker {
        ZoneChange *changes;
        size_t count;
        int64_t last_seconds; /* of the last change in the file, whatever it changed */
} TableMaker;

/* Times must ascend. A change at the same instant replaces the one before (a rule that is summer time all year round
 * ends and starts at once); one that does not change the offset is left out. */
static bool table_put(TableMaker *m, int64_t seconds, int32_t offset_seconds)
{
        if (seconds < m->last_seconds)
                return false;
        m->last_seconds = seconds;
        if (seconds <= 0) {
                m->changes[0].offset_seconds = offset_seconds;
                return true;
        }
        if (seconds >= civil_days(YEAR_LAST + 1, 1, 1) * DAY_SECONDS)
                return true;
        WallTime at = { seconds * 1000000 };
        if (m->count > 1 && m->changes[m->count - 1].at.us == at.us)
                m->count--;
        if (m->changes[m->count - 1].offset_seconds != offset_seconds)
                m->changes[m->count++] = (ZoneChange){ at, offset_seconds };
        return true;
}

static bool put_block(TableMaker *m, const TzifBlock *b)
{
        int32_t offset_seconds;
        if (!type_offset(b, 0, &offset_seconds)) /* in force before the first change */
                return false;
        m->changes[0].offset_seconds = offset_seconds;
        for (uint32_t i = 0; i < b->time_count; i++) {
                int64_t seconds = big_endian(b->times + (size_t)i * b->time_bytes, b->time_bytes);
                if (!type_offset(b, b->type_of_time[i], &offset_seconds) || !table_put(m, seconds, offset_seconds))
                        return false;
        }
        return true;
}

/* ---- The rule of the last line: "CET-1CEST,M3.5.0,M10.5.0/3" (POSIX, with the hours of RFC 8536). ---- */

typedef struct YearDay { /* when in a year, and at what local time */
        char kind;       /* 'M': month, week, day; 'J': day 1-365 without February 29; 'N': day 0-365 */
        int month, week, day;
        int32_t seconds;
} YearDay;

typedef struct YearRule {
        int32_t standard_seconds, summer_seconds; /* offsets */
        bool has_summer;
        YearDay start, end; /* of summer time */
} YearRule;

/* Up to three digits. */
static bool take_number(Text *rest, int min, int max, int *ret)
{
        int digit, count = 0;
        for (*ret = 0; count < 3 && text_scan(rest, "1", &digit); count++)
                *ret = *ret * 10 + digit;
        return count > 0 && *ret >= min && *ret <= max;
}

/* "CET", "<+0545>" */
static bool take_zone_name(Text *rest)
{
        bool is_quoted = text_scan(rest, "<");
        size_t len = 0;
        while (len < rest->len &&
               (char_is_letter(rest->data[len]) || (is_quoted && strchr("0123456789+-", rest->data[len]))))
                len++;
        *rest = text_from_offset(*rest, len);
        return len >= 3 && (!is_quoted || text_scan(rest, ">"));
}

/* [-+]h[h][:mm[:ss]] */
static bool take_clock(Text *rest, int hours_max, int32_t *ret_seconds)
{
        int hours, minutes = 0, seconds = 0;
        int sign = text_scan(rest, "-") ? -1 : 1;
        if (sign > 0)
                (void)text_scan(rest, "+");
        if (!take_number(rest, 0, hours_max, &hours) ||
            (text_scan(rest, ":") &&
             (!take_number(rest, 0, 59, &minutes) || (text_scan(rest, ":") && !take_number(rest, 0, 59, &seconds)))))
                return false;
        *ret_seconds = sign * (hours * 3600 + minutes * 60 + seconds);
        return true;
}

static bool take_year_day(Text *rest, YearDay *ret)
{
        YearDay d = { .kind = text_scan(rest, ",M") ? 'M' : text_scan(rest, ",J") ? 'J' : 'N', .seconds = 2 * 3600 };
        bool is_read = d.kind == 'M' ? take_number(rest, 1, 12, &d.month) && text_scan(rest, ".") &&
                                               take_number(rest, 1, 5, &d.week) && text_scan(rest, ".") &&
                                               take_number(rest, 0, 6, &d.day)
                       : d.kind == 'J' ? take_number(rest, 1, 365, &d.day)
                                       : text_scan(rest, ",") && take_number(rest, 0, 365, &d.day);
        *ret = d;
        return is_read && (!text_scan(rest, "/") || take_clock(rest, 167, &ret->seconds));
}

static bool take_rule(Text rest, YearRule *ret)
{
        int32_t west_seconds;
        if (!take_zone_name(&rest) || !take_clock(&rest, 24, &west_seconds))
                return false;
        *ret = (YearRule){ .standard_seconds = -west_seconds, .has_summer = rest.len > 0 };
        if (!ret->has_summer)
                return true;
        if (!take_zone_name(&rest))
                return false;
        west_seconds -= 3600;
        if (!text_starts(rest, TEXT(",")) && !take_clock(&rest, 24, &west_seconds))
                return false;
        ret->summer_seconds = -west_seconds;
        return take_year_day(&rest, &ret->start) && take_year_day(&rest, &ret->end) && rest.len == 0;
}

static int64_t year_day_days(const YearDay *d, int year)
{
        int64_t january = civil_days(year, 1, 1);
        if (d->kind == 'N')
                return january + d->day;
        if (d->kind == 'J')
                return january + d->day - 1 + (d->day >= 60 && civil_is_date(year, 2, 29));
        int64_t first = civil_days(year, d->month, 1);
        int weekday_from_sunday = (civil_from_days(first).weekday + 1) % 7;
        int day = 1 + (d->day - weekday_from_sunday + 7) % 7 + (d->week - 1) * 7;
        while (!civil_is_date(year, d->month, day)) /* week 5: the last one */
                day -= 7;
        return first + day - 1;
}

static int64_t year_day_seconds(const YearDay *d, int year, int32_t offset_seconds)
{
        return year_day_days(d, year) * DAY_SECONDS + d->seconds - offset_seconds;
}

/* Changes of the rule after the last one of the file. */
static bool put_rule(TableMaker *m, const YearRule *rule)
{
        int64_t file_ends_seconds = m->last_seconds;
        if (!rule->has_summer) /* in force after the last change; of a file without changes, always */
                return m->count > 1 || table_put(m, MAX_OF(file_ends_seconds, INT64_C(0)), rule->standard_seconds);
        for (int year = YEAR_FIRST; year <= YEAR_LAST; year++) {
                int64_t start = year_day_seconds(&rule->start, year, rule->standard_seconds);
                int64_t end = year_day_seconds(&rule->end, year, rule->summer_seconds);
                for (int i = 0; i < 2; i++) {
                        bool is_start = (start < end) == (i == 0);
                        if ((is_start ? start : end) > file_ends_seconds &&
                            !table_put(m, is_start ? start : end,
                                       is_start ? rule->summer_seconds : rule->standard_seconds))
                                return false;
                }
        }
        return true;
}

/* The core reads a local time off the table by halving it: the local times of the changes have to ascend as well. */
static bool table_is_orderly(const TableMaker *m)
{
        for (size_t i = 2; i < m->count; i++) {
                int64_t local = m->changes[i].at.us + m->changes[i - 1].offset_seconds * INT64_C(1000000);
                int64_t local_before = m->changes[i - 1].at.us + m->changes[i - 2].offset_seconds * INT64_C(1000000);
                if (local <= local_before)
                        return false;
        }
        return true;
}

int zone_read(Arena *arena, Text name, Text bytes, const Zone **ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(8192);
        TzifBlock block;
        YearRule rule;
        Text rest = bytes;
        bool is_good = take_block(&rest, 4, &block), has_rule = is_good && block.version >= '2';
        if (has_rule) { /* all again with longer times, and a line with the rule */
                is_good = take_block(&rest, 8, &block) && rest.len >= 2 && text_starts(rest, TEXT("\n")) &&
                          text_ends(rest, TEXT("\n"));
                rest = is_good ? (Text){ rest.data + 1, rest.len - 2 } : TEXT_NONE;
                has_rule = rest.len > 0;
        }
        if (!is_good || block.has_leap_seconds) /* "right/" files: their seconds are not ours */
                return -EBADMSG;
        TableMaker m = { .last_seconds = INT64_MIN, .count = 1 };
        m.changes = arena_array(scratch, ZoneChange, 1 + block.time_count + 2 * (YEAR_LAST - YEAR_FIRST + 1));
        m.changes[0].at = (WallTime){ INT64_MIN };
        if (!put_block(&m, &block) || (has_rule && (!take_rule(rest, &rule) || !put_rule(&m, &rule))) ||
            !table_is_orderly(&m))
                return -EBADMSG;
        ZoneChange *changes = arena_array(arena, ZoneChange, m.count);
        memcpy(changes, m.changes, m.count * sizeof(ZoneChange));
        Zone *zone = arena_new_of(arena, Zone);
        *zone = (Zone){ arena_text(arena, name), changes, m.count };
        *ret = zone;
        return 0;
}

/* ---- Names and files. ---- */

typedef struct Loaded Loaded;
struct Loaded {
        Loaded *next;
        Text name;
        int error; /* of zone_load() */
        const Zone *zone;
};

struct ZoneCache {
        Arena *arena;
        const char *folder;
        Loaded *loaded;
        NameIndex *spellings, *cities; /* built when the first name is not found as written */
};

ZoneCache *zone_cache_new(Arena *arena, const char *folder)
{
        ZoneCache *cache = arena_new_of(arena, ZoneCache);
        cache->arena = arena;
        cache->folder = folder ? arena_text(arena, text_from(folder)).data : "/usr/share/zoneinfo";
        return cache;
}

/* Every IANA name starts with a capital, and nothing else below the folder does (posix/, right/, localtime, tables). */
static bool name_is_customary(Text name)
{
        Text part, rest = name;
        int parts = 0;
        if (name.len == 0 || name.len > NAME_BYTES_MAX || name.data[0] < 'A' || name.data[0] > 'Z')
                return false;
        for (; text_split(&rest, '/', &part); parts++)
                if (part.len == 0 || !text_is_word(part, "_+-"))
                        return false;
        return parts <= NAME_PARTS_MAX;
}

static int zone_load_file(const ZoneCache *cache, Text file, Text name, const Zone **ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(8192);
        Text bytes;
        struct stat info;
        int r = file_read(scratch, arena_textf(scratch, "%s/" TEXT_F, cache->folder, TEXT_ARG(file)).data,
                          FILE_BYTES_MAX, &bytes);
        if (r == -ENOENT || r == -ENOTDIR)
                return stat(cache->folder, &info) == 0 && S_ISDIR(info.st_mode) ? -ENOENT : -ENOTDIR;
        if (r < 0)
                return r == -EISDIR ? -ENOENT : r; /* "Europe" is a folder, not a zone */
        return zone_read(cache->arena, name, bytes, ret);
}

/* tzdata brings a text of all names, beside their files: "Z Europe/Berlin 0:53:28 ...", "L Asia/Kolkata Asia/Calcutta",
 * where the second leads to the first. */
static int names_open(const ZoneCache *cache, Arena *scratch, Text *ret)
{
        return file_read(scratch, arena_textf(scratch, "%s/tzdata.zi", cache->folder).data, NAMES_BYTES_MAX, ret);
}

static bool names_next(Text *rest, Text *ret_name, Text *ret_target)
{
        for (Text line, kind; text_split(rest, '\n', &line);) {
                *ret_target = TEXT_NONE;
                if (text_split(&line, ' ', &kind) && text_is(kind, "L") && text_split(&line, ' ', ret_target)) {
                        *ret_name = line;
                        return true;
                }
                if (text_is(kind, "Z") && text_split(&line, ' ', ret_name))
                        return true;
        }
        return false;
}

/* Debian 13 has the files of old names in a package of their own, which an upgrade does not install. */
static int zone_load_link(const ZoneCache *cache, Text name, const Zone **ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(NAMES_BYTES_MAX / 4);
        Text rest, other, target;
        if (names_open(cache, scratch, &rest) < 0)
                return -ENOPKG;
        while (names_next(&rest, &other, &target))
                if (text_equal(other, name) && target.data && name_is_customary(target))
                        return zone_load_file(cache, target, name, ret);
        return -ENOENT;
}

int zone_load(ZoneCache *cache, Text name, const Zone **ret)
{
        if (!name_is_customary(name))
                return -ENOENT;
        Loaded *l = cache->loaded;
        while (l && !text_equal(l->name, name))
                l = l->next;
        if (!l) {
                l = arena_new_of(cache->arena, Loaded);
                *l = (Loaded){ .next = cache->loaded, .name = arena_text(cache->arena, name), .zone = &ZONE_UTC };
                if (!text_is(name, "UTC")) /* which is there on a system without tzdata, too */
                        l->error = zone_load_file(cache, name, name, &l->zone);
                if (l->error == -ENOENT)
                        l->error = zone_load_link(cache, name, &l->zone);
                cache->loaded = l;
        }
        if (l->error == 0)
                *ret = l->zone;
        return l->error;
}

Text zone_link_target(const ZoneCache *cache, Text name)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(NAMES_BYTES_MAX / 4);
        Text rest, other, target;
        if (names_open(cache, scratch, &rest) < 0)
                return TEXT_NONE;
        while (names_next(&rest, &other, &target))
                if (target.data && text_equal(other, name))
                        return arena_text(cache->arena, target);
        return TEXT_NONE;
}

/* ---- "Did you mean" ---- */

static Text after_slash(Text name)
{
        const char *slash = name.len > 0 ? memrchr(name.data, '/', name.len) : NULL;
        return slash ? text_from_offset(name, (size_t)(slash - name.data) + 1) : name;
}

/* Of equally near names, the shorter ("UTC" before "Etc/UTC"). Those with digits are not offered: the sign in "Etc/GMT+3"
 * means the opposite of what people think. */
static Text nearest_to(Text names, Text sought, bool is_city_only, Arena *scratch)
{
        Text best = TEXT_NONE, name, target;
        unsigned least = 1 + (unsigned)sought.len / 6;
        while (names_next(&names, &name, &target)) {
                unsigned distance = text_distance(is_city_only ? after_slash(name) : name, sought);
                if (distance > least || (distance == least && best.data && name.len >= best.len) ||
                    strcspn(arena_text(scratch, name).data, "0123456789+") < name.len)
                        continue;
                least = distance;
                best = name;
        }
        return best;
}

Text zone_nearest(const ZoneCache *cache, Text name)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(NAMES_BYTES_MAX / 4);
        Text names, city = after_slash(name), found = TEXT_NONE;
        if (name.len == 0 || name.len > NAME_BYTES_MAX || names_open(cache, scratch, &names) < 0)
                return TEXT_NONE;
        if (city.len < name.len)
                found = nearest_to(names, name, false, scratch);
        if (!found.data && city.len > 0)
                found = nearest_to(names, city, true, scratch);
        return arena_text(cache->arena, found);
}

/* ---- Other spellings ---- */

/* "W. Europe Standard Time" is "Europe/Berlin". */
static Text windows_to_iana(Arena *arena, Text name)
{
        UChar windows[NAME_BYTES_MAX], iana[NAME_BYTES_MAX];
        char utf8[NAME_BYTES_MAX];
        int32_t len = 0;
        UErrorCode status = U_ZERO_ERROR; /* after a failure the following calls do nothing */
        (void)u_strFromUTF8(windows, NAME_BYTES_MAX, &len, name.data, (int32_t)name.len, &status);
        len = ucal_getTimeZoneIDForWindowsID(windows, len, NULL, iana, NAME_BYTES_MAX, &status);
        (void)u_strToUTF8(utf8, NAME_BYTES_MAX, &len, iana, len, &status);
        return U_SUCCESS(status) && len > 0 ? arena_text(arena, (Text){ utf8, (size_t)len }) : TEXT_NONE;
}

static Text iana_to_windows(Arena *arena, Text name)
{
        UChar iana[NAME_BYTES_MAX], windows[NAME_BYTES_MAX];
        char utf8[NAME_BYTES_MAX];
        int32_t len = 0;
        UErrorCode status = U_ZERO_ERROR;
        (void)u_strFromUTF8(iana, NAME_BYTES_MAX, &len, name.data, (int32_t)name.len, &status);
        len = ucal_getWindowsTimeZoneID(iana, len, windows, NAME_BYTES_MAX, &status);
        (void)u_strToUTF8(utf8, NAME_BYTES_MAX, &len, windows, len, &status);
        return U_SUCCESS(status) && len > 0 ? arena_text(arena, (Text){ utf8, (size_t)len }) : TEXT_NONE;
}

static Text with_spaces(Arena *arena, Text name)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < name.len; i++)
                buffer_put_char(&b, name.data[i] == '_' ? ' ' : name.data[i]);
        return buffer_text(&b);
}

static void spellings_index(ZoneCache *cache, Arena *scratch)
{
        Text rest, name, target;
        cache->spellings = name_index_new(cache->arena);
        cache->cities = name_index_new(cache->arena);
        if (names_open(cache, scratch, &rest) < 0)
                return;
        while (names_next(&rest, &name, &target)) {
                Text kept = arena_text(cache->arena, name), windows = iana_to_windows(scratch, name);
                name_index_add(cache->spellings, with_spaces(scratch, name), kept);
                if (after_slash(name).len < name.len)
                        name_index_add(cache->cities, with_spaces(scratch, after_slash(name)),
                                       target.data ? arena_text(cache->arena, target) : kept);
                if (windows.data && !text_is(windows, "UTC") && !name_index_has(cache->spellings, windows))
                        name_index_add(cache->spellings, windows, windows_to_iana(cache->arena, windows));
        }
}

/* "(UTC+01:00) Amsterdam, Berlin" in Windows, "(GMT+01:00) Central European Time (Europe/Berlin)" in Salesforce,
 * "(UTC-05:00) Eastern Time (US & Canada)". */
static Text display_name_find(const ZoneCache *cache, Text name, Arena *scratch)
{
        Text rest = name, part, found = TEXT_NONE;
        const char *last = memrchr(name.data, '(', name.len);
        if (!last)
                return TEXT_NONE;
        if (text_ends(name, TEXT(")")))
                found = name_index_find(cache->spellings,
                                        (Text){ last + 1, (size_t)(name.data + name.len - last) - 2 });
        bool has_offset = name.data[0] == '(' && text_split(&rest, ')', &part);
        rest = text_trim(rest);
        if (!found.data && text_ends(rest, TEXT("Time (US & Canada)")) && text_split(&rest, ' ', &part))
                return name_index_find(cache->spellings, arena_join(scratch, part, TEXT(" Standard Time")));
        while (has_offset && !found.data && text_split(&rest, ',', &part))
                found = name_index_find(cache->cities, part);
        return found;
}

int zone_find(ZoneCache *cache, Text name, const Zone **ret)
{
        int r = zone_load(cache, name, ret);
        if (r != -ENOENT || name.len == 0)
                return r;
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        if (!cache->spellings)
                spellings_index(cache, scratch);
        Text spaced = with_spaces(scratch, name), found = name_index_find(cache->spellings, spaced);
        return zone_load(cache, found.data ? found : display_name_find(cache, spaced, scratch), ret);
}
