/* territory_check.c - warnings about rows of territories.csv that probably do not match what was meant. */
#include "config/roster_load.h"
#include "roster/postcode.h"
#include "roster/territory_parts.h"
#include "text/fold.h"

enum {
        SCRATCH_BYTES = 1024,
        /* The limit per kind of warning. A table of codes such as "1000-001" would otherwise get one for each row. */
        WARNINGS_MAX = 5,
        POSTCODE_DIGITS_MIN = 4,
};

static const RosterRow *row_of(const Loader *l, const Territory *t)
{
        return &l->territory_rows[t - l->config->roster.territories];
}

static void item_warn(Loader *l, const TerritoryPart *part, const char *doubt, size_t *count)
{
        if (++*count <= WARNINGS_MAX)
                row_report(row_of(l, part->row), true, "%s %s%s", quoted(l, part->written), doubt,
                           *count == WARNINGS_MAX ? " (further rows are not checked for this)" : "");
}

/* Returns whether the item has two numbers that a space or punctuation separates: "1000-19999", "AB31-38", "40000
 * to 49999". In "N1 2AB" the second number is part of the postcode, and does not count. */
static bool has_two_numbers(Text item)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        const TerritoryCode code = territory_code_read(item, scratch);
        const Text key = code.key;
        const size_t sector = code.district + (code.district < key.len && char_is_letter(key.data[code.district]));
        size_t words = 0; /* Counts the words that contain digits. */
        bool is_counted = false;
        for (size_t i = 0; i < key.len; i++) {
                const bool is_digit = char_is_digit(key.data[i]);
                if (code.district && i == sector && is_digit)
                        continue;
                is_counted &= !territory_code_has_space_at(&code, i) && (is_digit || char_is_letter(key.data[i]));
                words += is_digit && !is_counted;
                is_counted |= is_digit;
        }
        return words > 1;
}

static bool is_range(const TerritoryPart *part)
{
        return part->kind == PART_RANGE || territory_item_is_district_range(part->written);
}

static void malformed_ranges_check(Loader *l)
{
        const Roster *roster = &l->config->roster;
        const TerritoryIndex *index = roster->territory_index;
        size_t warnings = 0;
        for (const TerritoryPart *part = index->parts; part < index->parts + index->count; part++)
                if (warnings < WARNINGS_MAX && !is_range(part) && has_two_numbers(part->written))
                        item_warn(l, part,
                                  "is read as a name, not as a range; write a range as two ascending codes of equal "
                                  "length with a hyphen, as in 01000-19999, or as two districts of one area, as in "
                                  "BD1-BD15",
                                  &warnings);
}

static bool periods_overlap(const Territory *a, const Territory *b)
{
        return wall_before(a->from, b->until) && wall_before(b->from, a->until);
}

static bool part_is_within(const TerritoryPart *inner, const TerritoryPart *outer)
{
        return inner->width < outer->width && text_compare(outer->low, inner->low) <= 0 &&
               text_compare(inner->high, outer->high) <= 0;
}

/* Returns whether two parts with different owners overlap in a way that is probably unintended. b must begin inside
 * a. A part that lies within a wider one is an intended exception, and so is "N1" beside "N1*". */
static bool parts_conflict(const TerritoryPart *a, const TerritoryPart *b)
{
        const bool is_nested = part_is_within(b, a) || part_is_within(a, b);
        const bool has_range = a->kind == PART_RANGE || b->kind == PART_RANGE;
        const bool are_whole_rows = territory_part_is_whole_row(a) && territory_part_is_whole_row(b);
        if (!has_range && (a->kind != b->kind || are_whole_rows))
                return false;
        const bool have_same_format = a->low.len == b->low.len && a->district == b->district;
        return !is_nested && have_same_format && !text_equal(a->row->owner, b->row->owner) &&
               periods_overlap(a->row, b->row);
}

static void overlaps_check(Loader *l)
{
        const TerritoryIndex *index = l->config->roster.territory_index;
        const TerritoryPart *const end = index->parts + index->count;
        size_t warnings = 0;
        for (const TerritoryPart *a = index->parts; a < end; a++)
                for (const TerritoryPart *b = a + 1;
                     b < end && warnings < WARNINGS_MAX && text_compare(b->low, a->high) <= 0; b++) {
                        if (!parts_conflict(a, b))
                                continue;
                        const Text owner = (territory_part_compare_precedence(a, b) < 0 ? a : b)->row->owner;
                        item_warn(l, b,
                                  arena_textf(l->scratch, "overlaps %s on line %u; where both match, %s gets the case",
                                              quoted(l, a->written), row_of(l, a->row)->line, quoted(l, owner))
                                          .data,
                                  &warnings);
                }
}

/* Returns whether the part is a short code that also matches the start of longer values, such as "Region 1" or "B1".
 * A complete postcode does not count, because it is an intended exception to a prefix. */
static bool is_short_code(const TerritoryPart *part, Arena *scratch)
{
        if (part->kind != PART_AREA && part->kind != PART_CODE && part->kind != PART_NUMBER)
                return false;
        const TerritoryCode code = territory_code_read(part->written, scratch);
        const bool is_long_number = part->kind == PART_NUMBER && code.key.len - code.start >= POSTCODE_DIGITS_MIN;
        return !code.is_postcode && !is_long_number;
}

static bool is_prefix_of(const TerritoryPart *part, const TerritoryPart *code, Arena *scratch)
{
        const bool has_star = part->kind == PART_PREFIX || part->kind == PART_WORD;
        if (!has_star || part->low.len == 0 || !periods_overlap(part->row, code->row))
                return false;
        const Text start = text_trim(text_cut(part->written, part->written.len - 1));
        return text_starts(text_fold(scratch, code->written), text_fold(scratch, start));
}

/* Returns the longest prefix part that also matches values that begin with the code. Returns NULL if there is none,
 * or if a row "CODE *" assigns those values explicitly. */
static const TerritoryPart *prefix_find(const TerritoryIndex *index, const TerritoryPart *code, Arena *scratch)
{
        const TerritoryPart *const parts = index->parts, *longest = NULL;
        const size_t after = FIRST_INDEX(index->count, i, text_compare(parts[i].low, code->low) > 0);
        for (const TerritoryPart *part = &parts[after - 1]; part;) {
                if (text_compare(part->high, code->low) < 0) {
                        part = part->reaches_further;
                        continue;
                }
                if (is_prefix_of(part, code, scratch)) {
                        if (part->kind == PART_WORD && part->low.len == code->low.len)
                                return NULL;
                        longest = longest ?: part;
                }
                part = part > parts ? part - 1 : NULL;
        }
        return longest;
}

/* Returns an example of a longer value that is routed to the code's row, or an absent text if there is none. */
static Text longer_matching_value_example(const Roster *roster, const TerritoryPart *code, WallTime at, Arena *scratch)
{
        static const char *const ENDINGS[] = { " North", "-North", " 1AA", "1 1AA" };
        for (size_t i = 0; i < COUNT_OF(ENDINGS); i++) {
                const Text value = arena_join(scratch, code->written, text_from(ENDINGS[i]));
                if (roster_territory(roster, value, at) == code->row)
                        return value;
        }
        return TEXT_NONE;
}

/* Warns if a code takes values from a prefix row. For example, "Region 1 North" goes to the row "Region 1" and not
 * to "Region 1*", which a reader of the table would not expect. */
static void shadowed_prefixes_check(Loader *l)
{
        const Roster *roster = &l->config->roster;
        const TerritoryIndex *index = roster->territory_index;
        const TerritoryPart *const end = index->parts + index->count;
        size_t warnings = 0;
        for (const TerritoryPart *code = index->parts; code < end && warnings < WARNINGS_MAX; code++) {
                CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
                const TerritoryPart *prefix = is_short_code(code, scratch) ? prefix_find(index, code, scratch) : NULL;
                if (!prefix || text_equal(prefix->row->owner, code->row->owner))
                        continue;
                const WallTime at = wall_later(code->row->from, prefix->row->from);
                const Text value = longer_matching_value_example(roster, code, at, scratch);
                if (!value.data)
                        continue;
                const Text doubt = arena_textf(
                        scratch,
                        "also matches values such as %s that would otherwise match %s on line %u, so %s gets them "
                        "instead of %s. If that is intended, add a row %s for the same owner. Otherwise, give those "
                        "values their own row",
                        quoted(l, value), quoted(l, prefix->written), row_of(l, prefix->row)->line,
                        quoted(l, code->row->owner), quoted(l, prefix->row->owner),
                        quoted(l, arena_join(scratch, code->written, TEXT(" *"))));
                item_warn(l, code, doubt.data, &warnings);
        }
}

static bool is_range_prefix_or_list(const TerritoryIndex *index, Text pattern)
{
        for (const TerritoryPart *part = index->parts; part < index->parts + index->count; part++)
                if (text_equal(part->row->pattern, pattern))
                        return is_range(part) || !territory_part_is_whole_row(part) || text_ends(pattern, TEXT("*"));
        return false;
}

/* Warns of API tokens that are restricted to a range, prefix or list. Such a restriction does not match the row's
 * cases, because a case stores the response's own territory. */
static void token_territory_patterns_check(Loader *l)
{
        const Roster *roster = &l->config->roster;
        const Setting *tokens = setting_get(setting_get(l->config->tree->main, "api"), "tokens");
        for (const Setting *token = NULL; (token = setting_item(tokens, token));) {
                const Setting *scope = setting_get(token, "territory");
                if (scope &&
                    is_range_prefix_or_list(roster->territory_index, roster_canonical_territory(roster, scope->text)))
                        setting_warning(l, scope,
                                        "territory %s is a range, prefix or list, but a token sees only cases whose "
                                        "territory is exactly this text; restrict the token with person instead",
                                        quoted(l, scope->text));
        }
}

void roster_check_territories(Loader *l)
{
        token_territory_patterns_check(l);
        overlaps_check(l);
        shadowed_prefixes_check(l);
        malformed_ranges_check(l);
}

const char *territory_pattern_fault(Text pattern)
{
        for (Text item; territory_item_next(&pattern, &item);)
                if (memchr(item.data, '*', item.len - 1))
                        return "\"*\" is allowed only at the end of a territory";
        return NULL;
}
