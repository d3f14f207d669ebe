/* currency.h - recognises currencies by their codes, signs and names. All functions are pure. */
#pragma once

#include "base/text.h"

/* The currencies that a text may mean, one bit for each: "$" is several, "USD" is one, and 0 is none. Two texts
 * contradict each other if both name a currency, and their sets have no bit in common. */
typedef uint64_t CurrencySet;

CurrencySet currencies_named(Text word);

/* The same for a field's unit, which may include a multiple, as in "kEUR". */
CurrencySet currencies_of_unit(Text unit);
