/* beside.h - long work: in two pieces on two processors, and beside what is urgent. */
#pragma once

/* run(here) in this thread and run(there) in one of its own, which has its priority; returns when both have. Where no
 * thread can be had, one after the other. there: NULL if there is only one piece. */
void run_beside(void (*run)(void *piece), void *here, void *there);

/* Whoever waits for this processor has it now, not only when the caller's time slice is used up. For long work to call about
 * every 100 microseconds: the installed unit lets no thread lower its priority. */
void give_way(void);
