/* init_table.h - reads a table that the user gives to init, and asks which of its columns is which.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_prompt.h"
#include "setup/column_guess.h"

/* Reads a whole file into *ret, as CSV in UTF-8. *ret_encoding is `encoding` if the file was converted from it, and else
 * absent. Without a path, both are unchanged. */
bool init_table_file_read(Request *q, Text path, Text encoding, Text *ret, Text *ret_encoding);

typedef struct InitTable {
        const char *name;     /* As in its flag: "people". */
        TableProfile profile; /* It has no columns if the file is not given, or is no table. */
        bool is_listed;       /* Its columns have been printed. */
} InitTable;

typedef struct ColumnQuestion {
        const char *key; /* As in --column TABLE.KEY=HEADING. */
        const char *content;
        bool is_required;
        bool takes_several; /* The answer may name several columns. */
        bool (*accepts)(const TableProfile *t, const TableColumn *column); /* NULL accepts any column. */
        const char *expected; /* What `accepts` requires. */
} ColumnQuestion;

enum {
        CHOSEN_COLUMNS_MAX = 4
};

typedef struct ColumnChoice {
        TableColumn *columns[CHOSEN_COLUMNS_MAX];
        size_t count; /* 0: the table has no such column */
} ColumnChoice;

/* Chooses the question's columns as the guess's certainty says: at once, by a prompt, or by default. Marks them as
 * taken. Without a terminal, fails if the column is required and there is no default. */
bool init_column_choose(InitPrompt *p, InitTable *table, const ColumnQuestion *question, ColumnGuess guess,
                        ColumnChoice *ret);

/* Returns the column that a --column flag names by `heading`, or NULL after request_fail(). */
TableColumn *init_flag_column_find(Request *q, const InitTable *table, Text flag, Text heading);

void init_table_list(InitTable *table); /* Prints the columns with their numbers, unless it has done so before. */
Text init_table_menu_text(const InitTable *table);
/* Returns the quoted headings of the columns that are not taken, separated by commas. */
Text init_table_unused_text(const InitTable *table);
/* Prints those headings, if there are any, and how to use one. `key` stands for what follows the table's name in
 * --column. */
void init_table_unused_print(const InitPrompt *p, const InitTable *table, const char *key);
