/* input_file.h - opens the file of responses that a command names, and converts a workbook or another encoding.
 * Errors:  false after request_fail(). */
#pragma once

#include "commands/request.h"
#include "config/response_file.h"

typedef enum InputPasses {
        INPUT_READ_ONCE,
        INPUT_READ_AGAIN, /* a pipe is copied to an unnamed temporary file */
} InputPasses;

/* The values of --sheet, --encoding and --score; each may be absent. */
typedef struct InputChoice {
        Text sheet, encoding, score;
} InputChoice;

/* Opens the file; the path "-" is standard input. An .xlsx workbook's sheet, or text in another encoding, is converted
 * to a temporary file in UTF-8. */
bool input_file_open(Request *q, Text path, InputChoice choice, InputPasses passes, ResponseFile *ret);

/* Works like input_file_open(), but prefers a workbook sheet that has a score column. */
bool input_responses_open(Request *q, Text path, InputChoice choice, InputPasses passes, ResponseFile *ret);

/* Fails the request if `fault`, an error message such as response_file_read() returns, is not NULL. */
bool input_file_check(Request *q, Text path, const char *fault);

/* Prints the file's warnings on standard error, and closes the file. */
void input_file_close(ResponseFile *f);
