/* absence.h - who is away when, and who stands in for them.
 *
 * Who stands in is the delegate that the absence names, else that of people.csv; if they are away, too, their delegate,
 * and so on. Where that ends, or comes round in a circle, it is the manager, the director, then the catch-all, each with
 * their delegates. Of absences that overlap, the last to begin that names a delegate counts.
 * Pure. */
#pragma once

#include "base/arena.h"
#include "roster/people.h"

typedef struct Absence {
        Text person;
        WallTime from, until; /* half-open */
        Text delegate;        /* absent: that of people.csv */
        Text origin;          /* the file or feed that says so; absent: somebody has told it */
        WallTime back_at;     /* their first working moment afterwards; by absences_sort() */
} Absence;

typedef struct AbsenceList {
        Absence *items;
        size_t count, capacity;
} AbsenceList;

void absences_add(AbsenceList *list, const Absence *a, Arena *arena); /* with its texts */
/* Before anything is asked of them. Nobody is back for the weekend between two weeks of leave. */
void absences_sort(AbsenceList *list, const Roster *roster);

/* A feed replaces all of its absences; one that is entered replaces the person's entered ones that it overlaps. */
bool absence_is_replaced(const Absence *a, const Absence *by);

const Absence *absence_at(AbsenceList list, Text person, WallTime t); /* NULL: they are there */
/* Like absence_at(), but an absence counts until the person is at work again. */
const Absence *absence_until_return(AbsenceList list, Text person, WallTime t);
WallTime absence_ends(AbsenceList list, Text person, WallTime t);     /* with all that follow without a gap; t: none */
WallTime absence_back_at(AbsenceList list, Text person, WallTime t);  /* likewise, and at work again */
WallTime absence_begins(AbsenceList list, Text person, WallTime t);   /* from t on; WALL_NEVER */
WallTime absences_next_change(AbsenceList list, WallTime t);          /* after t, of anybody; WALL_NEVER */

/* Whom there is to choose from. */
typedef struct Staff {
        const Roster *roster;
        AbsenceList absences;
        Party catch_all;
        WallTime now;
} Staff;

bool staff_is_away(const Staff *staff, Party p); /* of a group: all members */
/* Can they take something new? Not after work on the eve of their leave. */
bool staff_is_free(const Staff *staff, Party p);
bool staff_is_back(const Staff *staff, Party p); /* free, and their work has begun again */

typedef struct StandIn {
        Party party; /* nobody: all are away */
        Text trail;  /* "ana is away, ben is away, the delegates go round in a circle: joe stands in as manager" */
        bool is_delegate; /* found along the delegates of who is away */
} StandIn;
/* For somebody who is not free. but: the id of who it must not be; may be absent. Other modules ask substitute_find(). */
StandIn staff_stand_in(const Staff *staff, Party away, Text but, Arena *arena);
/* These persons, and the delegates of those who are away; each once. The IDs are copies. */
TextList staff_with_delegates(const Staff *staff, const Text *ids, size_t count, Arena *arena);

/* With cover_days_off: who covers for p today. NULL unless p has the day off while their unit works, and their delegate
 * is a person who works today. Nobody further along the chain of substitutes covers a day off. p may be NULL. */
const Person *staff_day_off_delegate(const Staff *staff, const Person *p);

typedef struct DayOffCover {
        const Person *delegate; /* NULL: nobody, and `at` is WALL_NEVER */
        WallTime at;
} DayOffCover;
/* The first time from now on, and before `until`, at which such a delegate is at work. */
DayOffCover staff_next_day_off_cover(const Staff *staff, const Person *p, WallTime until);
