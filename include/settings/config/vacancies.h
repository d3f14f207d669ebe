/* vacancies.h - finds the routes, territories and rows of lookups whose owner has left, or has a last day in people.csv.
 * Owns:    nothing; the functions only read the configuration. */
#pragma once

#include "config/config.h"

typedef struct Vacancy {
        const Route *route;         /* One of these three is set. */
        const Territory *territory;
        const TableOwner *rows;
        Party owner;                /* Of a leaver, use only the ID, the key and the name. */
        WallTime from;              /* when the owner leaves; unset: they have left */
} Vacancy;

typedef struct Vacancies {
        Vacancy *items;
        size_t count, capacity;
} Vacancies;

/* Lists the routes, the territories, then the lookups. A territory's row that ends with its owner's last day is no
 * vacancy. The last route is listed only beforehand, because its vacancy is the problem catch_all_left. */
Vacancies vacancies_find(const Config *config, WallTime now, Arena *arena);

/* Returns `route 2 ("value >= 250000")`, `territory UKI` or `accounts.csv (12 rows of "ben")`. */
Text vacancy_subject(const Config *config, const Vacancy *vacancy, Arena *arena);
/* Returns `owner "ben" has left` or `owner "ben" leaves after 2026-11-17`. */
Text vacancy_cause(const Vacancy *vacancy, Arena *arena);
