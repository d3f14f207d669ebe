/* last_run.h - the stored form of the time at which an instance last ran. The clock guard saves it once a minute.
 * The value is a list of numbers: the last time that was believed, the uptime at that moment, and the boot's ID. While
 * the clock is in doubt, there follow the uptime at which that ends, what the clock showed, and whether the operators
 * were spared. Earlier releases wrote only the first and, in doubt, when it ends. */
#pragma once

#include "store/connection.h"
#include "values/doubt.h"

/* Meta keys: for one machine's clock, and for PostgreSQL's. */
#define LAST_RUN_KEY "clock"
#define LAST_RUN_SHARED_KEY "clock of the database"

ClockPast last_run_parse(Text text);
Text last_run_format(const ClockPast *past, Arena *arena);
/* Loads the later of the two, because migrate-store carries both over. *ret is all zeros if nothing ever ran. */
int last_run_load(Store *store, Arena *arena, ClockPast *ret) MUST_CHECK;
