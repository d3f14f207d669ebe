/* roster_load.h - what the cross-checks need to know about the rows of people.csv. */
#pragma once

#include "config/loader.h"

/* False if the `channels` cell was left empty on purpose. */
bool roster_row_wants_channel(const RosterRow *row);
