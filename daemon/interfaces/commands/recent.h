/* recent.h - reads the recent responses of all sources from Kafka again, without acting on them.
 * Owns:    nothing; the caller keeps the RecentScan until done is called.
 * Called:  on the loop. */
#pragma once

#include "commands/request.h"

enum { LOOK_BACK_DAYS = 7 };

typedef struct RecentScan RecentScan;
struct RecentScan {
        Request *q;
        WallTime since; /* The time to read from; if unset, LOOK_BACK_DAYS ago. */
        /* Called for each record. If `error` is NULL, the record holds one response as JSON; otherwise `error` says
         * why it cannot be decoded. */
        void (*look)(RecentScan *recent, const Record *record, const char *error);
        void (*done)(RecentScan *recent);
        void *userdata;

        /* The scan sets the following results. */
        size_t read; /* The number of records read. */
        Text error;  /* The reason why some records could not be read; absent if all were read. */

        size_t source;
        Reread reread;
};

/* Starts the scan. recent->done is called at the end, possibly before this function returns. */
void recent_read(RecentScan *recent);
