/* table_value.h - finds the column with the accounts' values in a table, and how its amounts are written. It applies
 * the rules of value_column.h to a sample of the rows.
 * Owns:    nothing; everything is in the profile's arena. */
#pragma once

#include "setup/column_guess.h"

typedef struct TableValue {
        Text unit;         /* The currency, with any multiple ("kEUR"); empty if unknown. */
        char decimal_mark; /* 0: the amounts do not need one */
        /* Another column gives the rows different currencies, so the daemon cannot tell them apart. */
        bool mixes_currencies;
} TableValue;

ColumnGuess table_value_guess(const TableProfile *t); /* Considers only the columns that are not taken. */
bool table_column_holds_numbers(const TableProfile *t, const TableColumn *column); /* Also true if it is empty. */
/* `currency` is the one that the user gave, and may be absent. */
TableValue table_value_read(const TableProfile *t, const TableColumn *column, Text currency);
