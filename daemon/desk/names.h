/* names.h - lets commands name people and units the way the CSV files may: in any case, by name or by e-mail address. */
#pragma once

#include "desk/ask.h"

/* Replaces such option values with the id, where the match is unique. */
void ask_resolve_names(Ask *q, const Roster *roster);
