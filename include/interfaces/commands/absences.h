/* absences.h - reads the arguments of `away`, for the command and for the preview on the absence page.
 * Sources: people.c. */
#pragma once

#include "commands/command.h"

/* Converts the arguments of `away` to an Absence. args->person must be in the roster. Returns NULL on success;
 * otherwise fails the request and returns the name of the invalid argument. */
const char *absence_parse(Request *q, const AwayArgs *args, const Roster *roster, WallTime now, Absence *ret);
