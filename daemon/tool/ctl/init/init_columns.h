/* init_columns.h - maps the headings in the files of --people and --territories to the standard columns. The result
 * becomes the configuration option `columns`.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_source.h"

/* Reads both files, applies the --column flags, and guesses or asks for the columns that the daemon would not find by
 * their headings. Call it once the sample is mapped. */
bool init_columns_ask(InitRun *x);

/* Prompts for the staff list's column with the chat IDs, unless that column is known or no unused column is left.
 * `help` describes the kind of ID that the chat service needs. */
bool init_chat_column_ask(InitPrompt *p, InitAnswers *a, const char *help);

/* Returns whether the daemon would find this column of config/roster_load.h in the user's file. */
bool init_list_has_column(const InitAnswers *a, ListId list, size_t column);
/* Reads the user's people and territories with the columns that are mapped so far. */
Roster init_roster_read(const Config *config, const InitAnswers *a, WallTime now, Arena *arena);

/* Prints the mapped headings of each file, and those that stay unused and are therefore not copied. */
void init_columns_print(const InitPrompt *p, const InitAnswers *a);

/* Returns the user's table without its unused columns, which may hold salaries or dates of birth. `file` names it in
 * warnings. An unreadable table is returned unchanged, so that the loader refuses it and says why. Returns TEXT_NONE if
 * the table was not given. */
Text init_table_copy(Arena *arena, const InitAnswers *a, ListId list, Text file, Report *report);
