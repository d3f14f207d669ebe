/* person_label.h - adds people's names to their IDs in text that is shown to users. Pure.
 * Stored text and JSON hold only IDs; the names are added when they are shown. */
#pragma once

#include "roster/people.h"

/* Returns a label such as "Ana Lima (010403)". Returns only the ID if the name is unknown or adds nothing, as with
 * the IDs "ana" or "ana.lima". */
Text person_label(const Roster *roster, Text id, Arena *arena);

/* Returns why the person or group cannot be notified, worded to follow the ID ("has left"), or NULL if they are in
 * the roster at that time. */
const char *person_gone_reason(const Roster *roster, Text id, WallTime at);

/* Returns the sentence, which must be one that the daemon wrote, with each person's ID replaced by a label. Commands
 * in it are not changed. An ID that could also be a count or a word, such as 1042, is labelled only in the phrases
 * that person_label.c lists. */
Text person_labels_insert(const Roster *roster, Text sentence, Arena *arena);
