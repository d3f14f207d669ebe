/* person_name.h - compares customers' names as people type them. Pure. */
#pragma once

#include "base/arena.h"

/* Returns true if the names are equal or one is a short form of the other: "Jörg Müller" agrees with "MUELLER,
 * Joerg", "J. Muller" and "Herr Müller". A match alone identifies nobody; use it together with a customer ID or
 * phone number. */
bool person_names_agree(Text a, Text b, Arena *scratch);
