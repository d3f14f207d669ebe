/* options.h - prints the option reference: the rows of the option table in sections by task, each with an example. */
#pragma once

void options_print_markdown(void);
void options_print_roff(void);
