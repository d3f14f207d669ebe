/* beside.h - two pieces of work on two processors. */
#pragma once

/* run(here) in this thread and run(there) in one of its own, which has its priority; returns when both have. Where no
 * thread can be had, one after the other. there: NULL if there is only one piece. */
void run_beside(void (*run)(void *piece), void *here, void *there);
