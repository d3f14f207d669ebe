/* init_accounts.h - turns the file of --accounts into a lookup, and checks its rows.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_source.h"

/* Reads the file, if it is given, and chooses the column that selects a row and the columns that fill fields. The
 * roster has the user's people and territories. */
bool init_accounts_ask(InitRun *x, const Roster *roster);

/* Prints the unused columns, and appends a line to x->preview.warnings for each problem in the file. */
bool init_accounts_check(InitRun *x);
