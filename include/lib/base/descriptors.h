/* descriptors.h - for the moment in which the process has no file descriptor left: whoever waits for connections would be
 * woken for ever by one that it cannot accept. So some are kept back, for those who ask what is wrong.
 * Owns:    the descriptors of a Reserve.
 * Errors:  none: an empty reserve is filled again when there is room. */
#pragma once

#include <stdbool.h>
#include <stddef.h>

enum {
        RESERVE_MAX = 4 /* a connection, and what it takes to find out whose it is */
};

typedef struct Reserve {
        int descriptors[RESERVE_MAX];
        size_t count;
} Reserve;

bool descriptors_left(void);
bool reserve_fill(Reserve *reserve); /* false: there is no room for all of it */
void reserve_open(Reserve *reserve); /* gives them up, for somebody else to have */
