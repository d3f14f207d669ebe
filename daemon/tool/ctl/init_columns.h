/* init_columns.h - finds out which column is which in the files of --people and --territories, for the option `columns`.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* Takes --column, and asks for the main columns whose headings are not recognised. */
bool init_columns_ask(InitPrompt *p, InitAnswers *a);

/* Asks which column of the staff list has the chat names, unless that is known or no column is left.
 * help: what the chat service needs. */
bool init_chat_column_ask(InitPrompt *p, InitAnswers *a, const char *help);

/* Names the headings that `columns` leaves out, because the loader no longer warns of them. */
void init_columns_explain(InitPrompt *p, const InitAnswers *a);
