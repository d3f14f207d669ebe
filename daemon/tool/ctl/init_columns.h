/* init_columns.h - maps the headings in the files of --people and --territories to the standard columns. The result
 * becomes the configuration option `columns`.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* Applies the --column flags, and prompts for the main columns whose headings are not recognised. Fills a->columns. */
bool init_columns_ask(InitPrompt *p, InitAnswers *a);

/* Prompts for the staff list's column with the chat IDs, unless that column is known or no unused column is left.
 * `help` describes the kind of ID that the chat service needs. */
bool init_chat_column_ask(InitPrompt *p, InitAnswers *a, const char *help);

/* Prints the headings that stay unused in each file, and are therefore not copied. */
void init_unused_columns_print(InitPrompt *p, const InitAnswers *a);

/* Returns the user's table without its unused columns, which may hold salaries or dates of birth. `file` names it in
 * warnings. An unreadable table is returned unchanged, so that the loader refuses it and says why. Returns TEXT_NONE if
 * the table was not given. */
Text init_table_copy(Arena *arena, const InitAnswers *a, ListId list, Text file, Report *report);
