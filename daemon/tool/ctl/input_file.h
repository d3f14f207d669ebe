/* input_file.h - opens the file of responses that a command names, and converts a workbook.
 * Errors:  false after request_fail(). */
#pragma once

#include "commands/request.h"
#include "config/response_file.h"

typedef enum InputPasses {
        INPUT_READ_ONCE,
        INPUT_READ_AGAIN, /* a pipe is copied to an unnamed temporary file */
} InputPasses;

/* path: "-" is standard input. */
bool input_file_open(Request *q, Text path, Text sheet, InputPasses passes, ResponseFile *ret);

/* The values of --sheet and --score; either may be absent. */
typedef struct SheetChoice {
        Text sheet, score;
} SheetChoice;

/* The same for responses that have a score: of a workbook's sheets, those with one come first. */
bool input_responses_open(Request *q, Text path, SheetChoice choice, InputPasses passes, ResponseFile *ret);

/* Fails the request unless the fault, a result of response_file_read(), is NULL. */
bool input_file_check(Request *q, Text path, const char *fault);

/* Prints its warnings on standard error. */
void input_file_close(ResponseFile *f);
