/* access.h - which cases a person may find in lists, and which sections of the site they may open.
 *
 *     owner, member of the owning group, their manager and director    the case and the whole response
 *     managers further up, operators                                   the case and the customer's name
 *     reports.feedback_readers                                         all comments, masked
 *
 * People never see drills, or shadow and control cases: nobody is meant to act on those.
 * Owns:    nothing. Pure. */
#pragma once

#include "config/config.h"

typedef enum AccessLevel {
        ACCESS_NONE,
        ACCESS_SUMMARY,
        ACCESS_FULL,
} AccessLevel;

typedef struct Access {
        const Config *config;
        WallTime now;
        Text person; /* absent: the administrator, who sees everything */
        bool is_operator, is_catch_all, is_manager, is_feedback_reader;
} Access;

Access access_of(const Config *config, Text person, WallTime now);
bool access_owns(const Access *access, Text owner);       /* the person, or one of their groups */
bool access_supervises(const Access *access, Text owner); /* the owner is below them, or they are an operator */
AccessLevel access_level(const Access *access, Text owner);
bool access_has_team(const Access *access);
bool access_has_feedback(const Access *access);
