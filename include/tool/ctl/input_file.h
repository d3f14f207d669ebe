/* input_file.h - opens the file of responses that a command names, and converts a workbook.
 * Errors:  false after request_fail(). */
#pragma once

#include "commands/request.h"
#include "config/response_file.h"

typedef enum InputPasses {
        INPUT_READ_ONCE,
        INPUT_READ_AGAIN, /* a pipe is copied to an unnamed temporary file */
} InputPasses;

/* Opens the file; the path "-" is standard input. An .xlsx workbook's sheet is converted to a temporary CSV file. */
bool input_file_open(Request *q, Text path, Text sheet, InputPasses passes, ResponseFile *ret);

/* The values of --sheet and --score; either may be absent. */
typedef struct SheetChoice {
        Text sheet, score;
} SheetChoice;

/* Works like input_file_open(), but prefers a workbook sheet that has a score column. */
bool input_responses_open(Request *q, Text path, SheetChoice choice, InputPasses passes, ResponseFile *ret);

/* Fails the request if `fault`, an error message such as response_file_read() returns, is not NULL. */
bool input_file_check(Request *q, Text path, const char *fault);

/* Prints the file's warnings on standard error, and closes the file. */
void input_file_close(ResponseFile *f);
