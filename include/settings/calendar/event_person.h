/* event_person.h - decides whose leave a calendar event is. An index avoids scanning the roster for each event.
 * Pure.    The index lives in the arena and points into the roster. */
#pragma once

#include "calendar/ics.h"
#include "roster/people.h"

typedef struct PersonIndex PersonIndex;

PersonIndex *person_index_new(const Roster *roster, Arena *arena);

/* Returns the person whom the title names first and most fully, or else the organizer or the only attendee. Only
 * people who are employed at `at` count. Returns NULL if nobody matches, two people match equally, or the title
 * names somebody who is not in the roster. */
const Person *event_person(const PersonIndex *index, const IcsEvent *e, WallTime at, Arena *scratch);
