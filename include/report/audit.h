/* audit.h - which sums must be hidden, so that none of too few cases can be worked out from those that are shown.
 * A cell is a set of cases, such as a rep's, whose sums a table may show. Cells overlap in any way: that a unit is its reps,
 * or happens to be a department but for one rep, is found from the cases. The result does not depend on their order.
 *
 * Of each measure it holds: a cell of fewer than at_least cases is hidden, and no hidden cell is a linear combination of shown
 * ones. Neither are all hidden cells of a table together, if they have too few cases; and nearly never some of them: to find
 * every such set is NP-hard. The exception is what follows, of small TIER_EXTRA cells, from the other tiers alone.
 * Owns:    nothing; all is in the arena.
 * Errors:  none. Where it would take more than its bytes, or 4 steps for each of them, it gives up and shows nothing.
 * Source:  Chin, Ozsoyoglu: Auditing and inference control in statistical databases. IEEE Transactions on Software
 *          Engineering 8 (1982) 574. */
#pragma once

#include "base/arena.h"

typedef struct Audit Audit;

enum {
        AUDIT_MEASURES = 7, /* things that are summed up, each over cases of its own */
        AUDIT_TABLES = 12
};

/* Of the cells that would give one away, one of the last tier is hidden, and of those the smallest. */
typedef enum AuditTier {
        TIER_WHOLE,
        TIER_GROUP,
        TIER_CROSSED,
        TIER_EXTRA, /* with these cells or without them, the same is hidden in the other tiers */
} AuditTier;

Audit *audit_new(Arena *arena, size_t bytes_max);
bool audit_has_given_up(const Audit *a);

/* The number of the cell with this key, which is a good hash. A new one has no cases yet. The extra cells of a
 * table have no case in common, nor have its other ones. */
uint32_t audit_cell(Audit *a, uint64_t key, AuditTier tier, int table);
void audit_case_add(Audit *a, int measure, const uint32_t *cells, size_t count); /* that it is in, each once */

/* Once, after the last case. with_next: the cases of the next measure are this one's too, with the same values, and were
 * added only there; both are decided. */
void audit_decide(Audit *a, int measure, bool with_next, int64_t at_least);
bool audit_shows(const Audit *a, int measure, uint64_t key);
