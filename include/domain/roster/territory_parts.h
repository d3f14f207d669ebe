/* territory_parts.h - matches territory values for roster_territory(). A row of the territory table has one item or
 * a list of them: "60*, 61*, Berlin".
 * Owns:    nothing; the index lives in the arena, and points to the caller's rows.
 * Called:  from any thread once it is built. */
#pragma once

#include "roster/people.h"

/* The kind of an item. If two matching items are equally wide, the kind that is listed first wins. */
typedef enum PartKind {
        PART_NAME,   /* A name without digits, which matches only itself. */
        PART_AREA,   /* A name that also matches the British postcodes of that area: "B" matches B1 1AA, but not BT1 1AA. */
        PART_WORD,   /* "DE *" matches "DE West", but not "Denmark" */
        PART_CODE,   /* A code with digits, which matches the start of a value up to a separator. */
        PART_NUMBER, /* A numeric code. If the table has ranges, it acts as a range with equal bounds. */
        PART_PREFIX,
        /* A range such as "60-69". Its bounds must ascend, contain a digit, and have their digits and letters in the
         * same places. So "DE-NW" is a name. */
        PART_RANGE,
} PartKind;

/* One item of a row. */
typedef struct TerritoryPart TerritoryPart;
struct TerritoryPart {
        const Territory *row;
        Text written;
        PartKind kind;
        unsigned district; /* as in TerritoryCode */
        Text low, high;    /* the first and the last name_key() that it can match */
        double width;      /* The fraction of all possible codes that the item matches; 0 for a name. */
        const TerritoryPart *reaches_further; /* The nearest earlier part in the index with a greater `high`. */
};

typedef struct TerritoryIndex {
        struct NameIndex *patterns; /* The index of the rows' complete patterns. */
        TerritoryPart *parts;       /* Sorted by `low`; omits the rows that only `patterns` can match. */
        size_t count;
        bool has_ranges;
} TerritoryIndex;

/* Takes the next item from the front of a row's pattern. Returns false if there is none left. */
bool territory_item_next(Text *rest, Text *ret);
/* Returns whether the item is a range of British districts from one digit to two, such as "B1-B49". The index has two
 * ranges for it. Other bounds of unequal length make no range: "1000-19999" may have lost a leading zero. */
bool territory_item_is_district_range(Text item);
TerritoryPart territory_part_read(const Territory *row, Text item, Arena *arena);

static inline bool territory_part_is_whole_row(const TerritoryPart *part)
{
        return part->written.len == part->row->pattern.len;
}

/* Compares two parts that both match a value. Returns a negative number if a wins, a positive one if b wins, and 0
 * for a tie. */
int territory_part_compare_precedence(const TerritoryPart *a, const TerritoryPart *b);
