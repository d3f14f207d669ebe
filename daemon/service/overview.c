/* overview.c - what is known of the store for whoever watches: asked for each second, and as of then. */
#include "parts.h"

static DrillRow drill_find(Turn *turn, Arena *arena)
{
        DrillRow *rows;
        int count = turn_config(turn)->drill.source ? store_drills(turn_store(turn), 2, arena, &rows) : 0;
        for (int i = 0; i < count; i++)
                if (rows[i].fault.data || wall_is_set(rows[i].told_at))
                        return rows[i];
        return (DrillRow){ 0 };
}

static void overview_run(void *userdata, Turn *turn, WallTime now)
{
        Service *s = userdata;
        Overview *o = &s->overview_found;
        *o = (Overview){ .arena = arena_new(4096) };
        if (store_counts(turn_store(turn), now, &o->counts) < 0)
                o->counts = s->overview.counts; /* the last figures stay */
        if (turn_waiting(turn, now, o->arena, o->waits, WAITS_MAX, &o->wait_count) < 0)
                o->wait_count = 0;
        o->anonymous_count = store_anonymous(turn_store(turn), ANONYMOUS_MAX, o->arena, &o->anonymous);
        o->silences = turn_silence_count(turn);
        o->drill = drill_find(turn, o->arena);
}

static void overview_done(void *userdata)
{
        Service *s = userdata;
        (void)arena_free(s->overview.arena);
        s->overview = s->overview_found;
        s->overview_found.arena = NULL;
        s->overview_is_asked = false;
        feed_events_write(s->feed, s->overview.counts.events_out);
        feed_letters_budget(s->feed, s->overview.counts.dead_letter_bytes, 0);
        feed_poison_remind(s->feed, s->overview.counts.poison, s->overview.counts.poison_since);
}

void service_overview_ask(Service *s)
{
        if (!s->overview_is_asked)
                viewer_ask(s->viewer, s->config, (Call){ .run = overview_run, .done = overview_done, .userdata = s });
        s->overview_is_asked = true;
}
