#include "roster/territory_parts.h"

#include <stdlib.h>

#include "roster/postcode.h"
#include "text/name_index.h"

#define ANY_ENDING TEXT("\xff") /* sorts after every byte of UTF-8 */

enum {
        SCRATCH_BYTES = 1024,
        VALUE_BYTES_MAX = 1024, /* Only the start of a longer value is compared, unless a row equals it exactly. */
        DIGITS = 10,
        LETTERS = 26,
};

/* ---- Items ---- */

bool territory_item_next(Text *rest, Text *ret)
{
        while (rest->len > 0) {
                size_t len = 0;
                while (len < rest->len && rest->data[len] != ',' && rest->data[len] != ';')
                        len++;
                *ret = text_trim((Text){ rest->data, len });
                *rest = text_from_offset(*rest, MIN_OF(len + 1, rest->len));
                if (ret->len > 0)
                        return true;
        }
        return false;
}

static int char_class(char c)
{
        return char_is_digit(c) ? '0' : char_is_letter(c) ? 'a' : c;
}

static bool starts_in_format_of(Text key, Text bound)
{
        for (size_t i = 0; i < bound.len; i++)
                if (i >= key.len || char_class(key.data[i]) != char_class(bound.data[i]))
                        return false;
        return true;
}

static bool has_digit(Text text)
{
        bool found = false;
        for (size_t i = 0; i < text.len; i++)
                found |= char_is_digit(text.data[i]);
        return found;
}

/* Returns whether the key has two halves of the same format around a hyphen, whether or not they ascend. */
static bool has_range_shape(Text key)
{
        const Text low = { key.data, key.len / 2 };
        return key.len % 2 == 1 && key.data[low.len] == '-' && has_digit(low) &&
               starts_in_format_of(text_from_offset(key, low.len + 1), low);
}

/* Returns the fraction of all codes that lie between the bounds. It divides only once, so that rounding leaves "60*"
 * and "60000-60999" exactly equal. */
static double range_fraction_of_all_codes(Text low, Text high)
{
        double distance = 0, all = 1;
        for (size_t i = 0; i < low.len; i++) {
                const int radix = char_is_digit(low.data[i]) ? DIGITS : LETTERS;
                distance = distance * radix + (high.data[i] - low.data[i]);
                all *= radix;
        }
        return (distance + 1) / all;
}

static PartKind part_kind_classify(const TerritoryCode *code)
{
        const Text key = code->key, low = { key.data, key.len / 2 };
        if (text_ends(key, TEXT("*")))
                return text_ends(code->normal, TEXT(" *")) ? PART_WORD : PART_PREFIX;
        if (has_range_shape(key) && text_compare(low, text_from_offset(key, low.len + 1)) <= 0)
                return PART_RANGE;
        if (!has_digit(key))
                return territory_code_may_be_uk_area(code) ? PART_AREA : PART_NAME;
        return territory_code_is_number(code) ? PART_NUMBER : PART_CODE;
}

/* Turns "10000 14999" into a range. Shorter bounds need the hyphen, because "400 601" is an Indian postcode. */
static Text hyphen_put_between_bounds(Text item, Arena *arena)
{
        enum {
                BOUND_DIGITS_MIN = 4
        };
        const Text low = { item.data, item.len / 2 };
        if (item.len % 2 == 0 || low.len < BOUND_DIGITS_MIN || item.data[low.len] != ' ')
                return item;
        const Text high = text_from_offset(item, low.len + 1);
        for (size_t i = 0; i < low.len; i++)
                if (!char_is_digit(low.data[i]) || !char_is_digit(high.data[i]))
                        return item;
        return text_compare(low, high) <= 0 ? arena_join(arena, low, TEXT("-"), high) : item;
}

TerritoryPart territory_part_read(const Territory *row, Text item, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        const TerritoryCode code = territory_code_read(hyphen_put_between_bounds(item, scratch), scratch);
        TerritoryPart part = { row, item, part_kind_classify(&code), (unsigned)code.district };
        const size_t len = code.key.len - text_ends(code.key, TEXT("*"));
        part.high = arena_join(arena, (Text){ code.key.data, len }, ANY_ENDING);
        part.low = (Text){ part.high.data, part.kind == PART_RANGE ? len / 2 : len };
        if (part.kind == PART_RANGE)
                part.high = text_from_offset(part.high, part.low.len + 1);
        part.width = part.kind == PART_NAME ? 0 : range_fraction_of_all_codes(part.low, part.high);
        return part;
}

/* Returns the number of a British district such as "B49", or -1 if the text is anything else. *ret_area gets what
 * precedes it. */
static int district_number(Text written, Arena *arena, Text *ret_area)
{
        const TerritoryCode code = territory_code_read(written, arena);
        if (code.district == 0 || code.district != code.key.len)
                return -1;
        const Text digits = text_from_offset(code.key, code.start);
        *ret_area = (Text){ code.normal.data, code.normal.len - digits.len };
        const int first = digits.data[0] - '0';
        if (digits.len == 1)
                return first;
        return first == 0 ? -1 : first * DIGITS + (digits.data[1] - '0');
}

/* "B1-B49" as "b1-b9" and "b10-b49", whose bounds have equal lengths. */
typedef struct DistrictRange {
        Text halves[2];
        int district_count;
} DistrictRange;

/* Returns false for any other item. */
static bool district_range_read(Text item, Arena *arena, DistrictRange *ret)
{
        if (!char_is_letter(item.data[0]))
                return false;
        Text high = name_normalize_and_fold_case(arena, item), low, low_area = TEXT_NONE, high_area = TEXT_NONE;
        if (!text_split(&high, '-', &low) || !high.data)
                return false;
        const int first = district_number(low, arena, &low_area), last = district_number(high, arena, &high_area);
        if (first < 0 || first >= DIGITS || last < DIGITS)
                return false;
        if (!text_equal(low_area, high_area))
                return false;
        ret->halves[0] = arena_join(arena, text_trim(low), TEXT("-"), low_area, TEXT("9"));
        ret->halves[1] = arena_join(arena, low_area, TEXT("10-"), text_trim(high));
        ret->district_count = last - first + 1;
        return true;
}

bool territory_item_is_district_range(Text item)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        return district_range_read(item, scratch, &(DistrictRange){ 0 });
}

int territory_part_compare_precedence(const TerritoryPart *a, const TerritoryPart *b)
{
        const int by_width = (a->width > b->width) - (a->width < b->width), by_kind = (int)a->kind - (int)b->kind;
        return by_width ?: by_kind ?: territory_part_is_whole_row(b) - territory_part_is_whole_row(a);
}

/* ---- The index ---- */

static int part_order(const void *left, const void *right)
{
        const TerritoryPart *a = left, *b = right;
        return text_compare(a->low, b->low) ?: (a->row > b->row) - (a->row < b->row);
}

static void parts_link_to_further_reaching(TerritoryPart *parts, size_t count)
{
        for (size_t i = 1; i < count; i++) {
                const TerritoryPart *before = &parts[i - 1];
                while (before && text_compare(before->high, parts[i].high) <= 0)
                        before = before->reaches_further;
                parts[i].reaches_further = before;
        }
}

/* Returns whether the item is a whole row that matches only its own text: a name, or a code that differs from
 * another row only in case. Such codes are a CRM's case-sensitive IDs. */
static bool is_only_literal(const TerritoryIndex *index, const TerritoryPart *part)
{
        const bool is_code = part->kind == PART_AREA || part->kind == PART_CODE || part->kind == PART_NUMBER;
        return territory_part_is_whole_row(part) &&
               (part->kind == PART_NAME || (is_code && !name_index_find(index->patterns, part->written).data));
}

/* Each half is as wide as the whole range. The item itself stays in the index too, to match its own text. */
static void district_ranges_add(TerritoryIndex *index, const Territory *row, Text item, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        DistrictRange range;
        if (!district_range_read(item, scratch, &range))
                return;
        for (size_t i = 0; i < COUNT_OF(range.halves); i++) {
                TerritoryPart *part = &index->parts[index->count++];
                *part = territory_part_read(row, range.halves[i], arena);
                part->written = item;
                part->width = range.district_count * range_fraction_of_all_codes(part->low, part->low);
        }
}

void roster_index_territories(Roster *roster, Arena *arena)
{
        const Territory *const end = roster->territories + roster->territory_count;
        TerritoryIndex *index = arena_new_of(arena, TerritoryIndex);
        size_t items = 0;
        index->patterns = name_index_new(arena);
        for (const Territory *row = roster->territories; row < end; row++) {
                name_index_add(index->patterns, row->pattern, row->pattern);
                for (Text rest = row->pattern, item; territory_item_next(&rest, &item);)
                        items += territory_item_is_district_range(item) ? 3 : 1;
        }
        index->parts = arena_array(arena, TerritoryPart, items + 1);
        for (const Territory *row = roster->territories; row < end; row++)
                for (Text rest = row->pattern, item; territory_item_next(&rest, &item);) {
                        const TerritoryPart part = territory_part_read(row, item, arena);
                        index->has_ranges |= part.kind == PART_RANGE;
                        if (!is_only_literal(index, &part))
                                index->parts[index->count++] = part;
                        district_ranges_add(index, row, item, arena);
                }
        qsort(index->parts, index->count, sizeof(TerritoryPart), part_order);
        parts_link_to_further_reaching(index->parts, index->count);
        roster->territory_index = index;
}

/* ---- Matching ---- */

/* The quality of a match, from worst to best. A better grade wins even against a narrower part. */
typedef enum MatchGrade {
        MATCH_NONE,
        MATCH_START,
        MATCH_DISTRICT, /* The part names the whole British district: for N12, "N10-N22" does but "N1*" does not. */
        MATCH_LITERAL,
} MatchGrade;

typedef struct TerritorySearch {
        const TerritoryIndex *index;
        Text written;
        WallTime at;
        const TerritoryPart *best;
        MatchGrade grade;
} TerritorySearch;

/* Returns whether the part matches the code. The caller has checked that the code's key lies between the part's
 * bounds. */
static bool part_matches(const TerritoryIndex *index, const TerritoryPart *part, const TerritoryCode *code)
{
        const size_t len = part->low.len;
        if (part->kind == PART_AREA)
                return code->is_postcode && code->district > len && char_is_digit(code->key.data[len]);
        if (part->district && code->district && part->district != code->district)
                return part->kind == PART_PREFIX && len < code->district;
        if (part->kind == PART_RANGE || (part->kind == PART_NUMBER && index->has_ranges))
                return starts_in_format_of(code->key, part->low);
        if (part->kind == PART_PREFIX || (part->kind == PART_WORD && territory_code_has_space_at(code, len)))
                return true;
        const bool is_code = part->kind == PART_WORD ? part->district > 0 : part->kind != PART_NAME;
        return is_code && territory_code_breaks_at(code, len);
}

static MatchGrade part_match_grade(const TerritoryIndex *index, const TerritoryPart *part, const TerritoryCode *code)
{
        const Text whole = { part->low.data, part->kind == PART_RANGE ? 2 * part->low.len + 1 : part->low.len };
        if (part->kind != PART_PREFIX && part->kind != PART_WORD && text_equal(code->key, whole))
                return MATCH_LITERAL;
        if (!part_matches(index, part, code))
                return MATCH_NONE;
        return code->district && part->low.len >= code->district ? MATCH_DISTRICT : MATCH_START;
}

/* Returns whether the part beats the best match so far. Of two prefixes that differ only in case, the one with the
 * same case as the value wins. */
static bool beats_best_match(const TerritorySearch *s, const TerritoryPart *part, MatchGrade grade)
{
        if (grade == MATCH_NONE || grade != s->grade)
                return grade > s->grade;
        const int order = territory_part_compare_precedence(part, s->best);
        if (order != 0)
                return order < 0;
        const bool is_prefix = part->kind != PART_NAME && text_ends(part->written, TEXT("*"));
        return is_prefix && text_starts(s->written, (Text){ part->written.data, part->written.len - 1 });
}

static void parts_search(TerritorySearch *s, const TerritoryCode *code)
{
        const TerritoryPart *const parts = s->index->parts;
        const size_t after = FIRST_INDEX(s->index->count, i, text_compare(parts[i].low, code->key) > 0);
        for (const TerritoryPart *part = after > 0 ? &parts[after - 1] : NULL; part;) {
                if (text_compare(part->high, code->key) < 0) {
                        part = part->reaches_further;
                        continue;
                }
                const bool is_in_force = !wall_before(s->at, part->row->from) && wall_before(s->at, part->row->until);
                const MatchGrade grade = is_in_force ? part_match_grade(s->index, part, code) : MATCH_NONE;
                if (beats_best_match(s, part, grade)) {
                        s->best = part;
                        s->grade = grade;
                }
                part = part > parts ? part - 1 : NULL;
        }
}

/* Searches with each spelling of the postcode. The country is dropped only if no row matches with it: "FR 75008"
 * belongs to "FR *", not to "70-79". */
static void spellings_search(TerritorySearch *s, Text spelling, Arena *scratch)
{
        if (!spelling.data)
                return;
        const TerritoryCode code = territory_code_read(spelling, scratch);
        const Text corsican = postcode_corsican_alternative(&code, scratch);
        parts_search(s, &code);
        if (corsican.data) {
                const TerritoryCode other = territory_code_read(corsican, scratch);
                parts_search(s, &other);
        }
        spellings_search(s, postcode_without_doubled_country(&code, scratch), scratch);
        if (!s->best || s->best->low.len == 0)
                spellings_search(s, postcode_without_country(&code), scratch);
}

static const Territory *row_in_force(const Roster *roster, Text pattern, WallTime at)
{
        const Territory sought = { .pattern = pattern, .from = at }, *rows = roster->territories;
        const size_t after = FIRST_INDEX(roster->territory_count, i, territory_order(&rows[i], &sought) > 0);
        const Territory *row = after > 0 ? &rows[after - 1] : NULL;
        return row && text_equal(row->pattern, pattern) && wall_before(at, row->until) ? row : NULL;
}

Text roster_canonical_territory(const Roster *roster, Text written)
{
        const bool is_indexed = roster->territory_index && written.len <= VALUE_BYTES_MAX;
        const Text listed = is_indexed ? name_index_find(roster->territory_index->patterns, written) : TEXT_NONE;
        return listed.data ? listed : written;
}

const Territory *roster_territory_item(const Roster *roster, Text territory, WallTime at, Text *ret_item)
{
        if (text_is_empty(territory) || roster->territory_count == 0)
                return NULL;
        const Territory *literal = row_in_force(roster, territory, at);
        const Text listed = literal ? territory : roster_canonical_territory(roster, territory);
        if (listed.data != territory.data)
                literal = row_in_force(roster, listed, at);
        if (literal)
                *ret_item = literal->pattern;
        if (literal || !roster->territory_index || roster->territory_index->count == 0)
                return literal;
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        TerritorySearch s = { roster->territory_index, territory, at };
        spellings_search(&s, text_cut(territory, VALUE_BYTES_MAX), scratch);
        if (!s.best)
                return NULL;
        *ret_item = s.best->written;
        return s.best->row;
}

const Territory *roster_territory(const Roster *roster, Text territory, WallTime at)
{
        return roster_territory_item(roster, territory, at, &(Text){ 0 });
}

Text roster_retained_territory(const Roster *roster, Text territory, WallTime then, WallTime now)
{
        if (roster->territory_count == 0)
                return territory;
        const Territory *row = roster_territory(roster, territory, then);
        if (!row && then.us != now.us)
                row = roster_territory(roster, territory, now);
        return row ? row->pattern : TEXT_NONE;
}
