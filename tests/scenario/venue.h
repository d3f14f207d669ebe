/* venue.h - what our own tests add to the language of stories, and what they watch in each. */
#pragma once

#include "rehearsal/world.h"

/* forget.c: statements */
void do_forget(World *w, StoryLine *line);
void do_expect_stored(World *w, StoryLine *line);
void do_expect_erased(World *w, StoryLine *line);

/* instances.c */
void do_instances(World *w, StoryLine *line);
void do_one_machine(World *w, StoryLine *line);
void do_instance(World *w, StoryLine *line);
void do_expect_sender(World *w, StoryLine *line);
void do_expect_duty(World *w, StoryLine *line);

/* print.c */
void message_print(World *w, const Delivery *d);
void do_print_sample(World *w, StoryLine *line);

/* trace.c */
void trace_begin(const char *file);
void trace_step(World *w);
void trace_message(World *w, const Delivery *d);

/* dumping.c */
void dumping_configure(Venue *venue);
Text dumping_begin(const char *file, Text story, Arena *arena); /* returns the scenario with a last line that dumps the tables */
void dumping_attach(World *w);                                  /* before the stage starts */
void do_dump_tables(World *w, StoryLine *line);
void do_dump_pages(World *w, StoryLine *line);
void do_dump_reply(World *w, StoryLine *line);
void do_dump_plan(World *w, StoryLine *line);
void do_rollbacks(World *w, StoryLine *line);

/* figure.c */
void zone_apply(const World *w); /* commands then show times in the scenario's zone, not the machine's */
/* Runs the line's command, for the person in its option "as" or else for the administrator. Returns the reply as JSON. */
Text command_play(World *w, StoryLine *line, Buffer *said);
void do_expect_figure(World *w, StoryLine *line);
void do_expect_verb(World *w, StoryLine *line);
void do_print_reply(World *w, StoryLine *line);

/* promise.c: what must hold after each turn, and of each message */
void promises_check(World *w);
void promise_lists(World *w); /* once the turns have come to rest */
void promise_work(World *w);  /* likewise; in work.c */
void promise_message(World *w, const Delivery *p);
/* Nobody does anything until then: what `when` says now is what happens, no more and no less. */
void forecast_take(World *w, WallTime until);
void forecast_check(World *w);
void forecast_forget(void); /* of a story that has failed meanwhile */
void do_expect_l5(World *w, StoryLine *line);
void do_expect_stranded(World *w, StoryLine *line);
