/* init_leavers.h - makes sure that the leaving dates in the staff list can be read, and says so if it has none.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"

/* Sets the option date_order if the staff list's dates need it: from --date-order, from the file's other columns, or
 * from the terminal. Call it once the columns are mapped. */
bool init_date_order_ask(InitPrompt *p, InitAnswers *a);

/* Appends a line to `warnings` if dates are ambiguous, or if an unused column may hold leaving dates. Prints a note if
 * nothing in the staff list says who has left. */
void init_leavers_explain(const InitPrompt *p, const InitAnswers *a, Buffer *warnings);
