/* vacancies.h - finds the routes and territories whose owner has left, or has a last day in people.csv.
 * Owns:    nothing; the functions only read the configuration. */
#pragma once

#include "config/config.h"

typedef struct Vacancy {
        const Route *route;         /* Either this is set ... */
        const Territory *territory; /* ... or this. */
        Party owner;                /* Of a leaver, use only the ID, the key and the name. */
        WallTime from;              /* when the owner leaves; unset: they have left */
} Vacancy;

typedef struct Vacancies {
        Vacancy *items;
        size_t count, capacity;
} Vacancies;

/* Lists the routes, then the territories. A territory's row that ends with its owner's last day is no vacancy. The last
 * route is listed only beforehand, because its vacancy is the problem catch_all_left. */
Vacancies vacancies_find(const Config *config, WallTime now, Arena *arena);

/* Returns `route 2 ("value >= 250000")` or `territory UKI`. */
Text vacancy_subject(const Config *config, const Vacancy *vacancy, Arena *arena);
/* Returns `owner "ben" has left` or `owner "ben" leaves after 2026-11-17`. */
Text vacancy_cause(const Vacancy *vacancy, Arena *arena);
