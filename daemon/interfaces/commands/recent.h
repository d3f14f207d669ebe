/* recent.h - reads the recent responses of all sources from Kafka again, without acting on them.
 * Owns:    nothing; the caller keeps the RecentScan until done is called.
 * Called:  on the loop. */
#pragma once

#include "commands/request.h"

enum { LOOK_BACK_DAYS = 7 };

typedef struct RecentScan RecentScan;
struct RecentScan {
        Request *q;
        WallTime since; /* unset: LOOK_BACK_DAYS ago */
        /* One response as JSON, or the record and why it cannot be decoded. */
        void (*look)(RecentScan *recent, const Record *record, const char *error);
        void (*done)(RecentScan *recent);
        void *userdata;

        /* out */
        size_t read; /* records */
        Text error;  /* why some were not read; absent: all were */

        size_t source;
        Reread reread;
};

void recent_read(RecentScan *recent);
