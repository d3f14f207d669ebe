/* operators.h - finds somebody to notify of problems if no operator can be notified.
 * Owns:    nothing; the functions only read the configuration. Their results are IDs of persons. */
#pragma once

#include "config/config.h"

/* Ends a notification that goes to somebody else. */
#define OPERATORS_FALLBACK_NOTE \
        "You get this message because no operator can be reached. Please pass it on to whoever runs closedloopd."

/* Says whether a notification can reach the person. */
typedef struct Reachability {
        bool (*test)(const void *userdata, const Person *person);
        const void *userdata;
} Reachability;

/* Lists everybody whom `operators` names, including leavers whose rows were removed. */
TextList operators_named(const Config *config, Arena *arena);
/* Lists each named operator's nearest reachable manager. If there is none, it lists the catch-all owner, or else that
 * owner's nearest reachable manager. */
TextList operators_fallback(const Config *config, Reachability reachability, WallTime now, Arena *arena);
/* Lists the operators who have a channel, or else the fallback. It is for when the database, which knows of absences
 * and disabled addresses, cannot be asked. */
TextList operators_without_database(const Config *config, WallTime now, Arena *arena);
