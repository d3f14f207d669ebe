/* definitions.h - what one case adds to the figures. */
#pragma once

#include "stats/figures.h"
#include "store/reporting.h"

bool fact_is_excused(const Fact *f);
bool fact_is_delayed(const Fact *f);
bool fact_is_unresolved(const Fact *f, WallTime now);
ContactAge fact_contact_age(const Fact *f, WallTime now);

/* Which figures a fact counts for. A case with a list of deadlines counts as a case, and each deadline by itself. */
typedef enum FactPart {
        PART_CASE = 1,
        PART_DEADLINE = 2,
        PART_BOTH = PART_CASE | PART_DEADLINE,
        PART_ATTEMPT = 4, /* one attempt to resolve, but for its miss */
        PART_MISS = 8,
} FactPart;
FactPart subset_part(Subset subset);
Fact fact_of_deadline(const Fact *f, size_t index); /* with the time, rep and unit that this deadline counts for */
Fact fact_of_attempt(const Fact *f, size_t index, FactPart part); /* with the rep and unit that this part counts for */
bool fact_has_no(const Fact *f, WallTime now);                    /* of its attempt */
/* NAN: it is not one of that figure's n. Sums of money depend on the account's other cases, and are left out. */
void fact_values(const Fact *f, FactPart parts, WallTime now, double ret[static FIGURE_MAX]);
RevenueCase fact_revenue(const Fact *f, RevenueRole role, WallTime now);
double revenue_figure(const RevenueCase *c, FigureId id); /* likewise for a sum of money, once the case has its worth */
bool fact_is_in(const Fact *f, FactPart parts, Subset subset, WallTime now);
