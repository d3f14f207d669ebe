/* init_report.h - prints what init has found out about a source, and what it has written.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_source.h"

/* Sets x->preview and prints it. Fails if no sampled response can be classified. */
bool init_preview_print(InitRun *x);
void init_warnings_print(const InitRun *x, Text lines);
void init_source_notes_print(const InitRun *x); /* Says which fields are missing, and what follows from that. */
/* Lists the defaults that were used without a prompt, and asks whether to write the files. */
bool init_write_confirm(InitRun *x);

/* Lists the created files, which `files` separates by line feeds, and writes the JSON result. */
void init_result_print(InitRun *x, Text files);
void init_intake_steps_print(const InitRun *x); /* Says how to complete the setup of a webhook or of polling. */
