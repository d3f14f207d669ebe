/* event_person.h - decides whose leave a calendar event is, in time that does not grow with the roster.
 * Pure.    The index lives in the arena and points into the roster. */
#pragma once

#include "calendar/ics.h"
#include "roster/people.h"

typedef struct PersonIndex PersonIndex;

PersonIndex *person_index_new(const Roster *roster, Arena *arena);

/* The person, employed at that time, whom the title names first and most fully; otherwise the organizer or the only
 * attendee. NULL: nobody, two people alike, or somebody who is not in the roster. */
const Person *event_person(const PersonIndex *index, const IcsEvent *e, WallTime at, Arena *scratch);
