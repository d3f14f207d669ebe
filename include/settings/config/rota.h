/* rota.h - reads a duty rota from a CSV or iCalendar file.
 * Errors:  reported. A file that cannot be read, or has no shift at all, is an error. A single bad entry is a fault, and
 *          is skipped: a rota that still names a leaver must not block the HR import. */
#pragma once

#include "config/loader.h"

/* Sets the plan's rota and entries. `hours` apply to whole days, and `unit` has the holidays. */
void rota_load(Loader *l, const Setting *file, const Hours *hours, const Unit *unit, DutyPlan *plan);
