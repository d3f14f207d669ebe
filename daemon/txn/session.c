/* kept.c - what a turn keeps in memory of the store, and how that is read again. */
#include "cluster/cluster.h"
#include "engine/in_force.h"

/* Of a feed that is no longer subscribed to, nothing counts. */
bool absence_counts(const Config *config, const Absence *a)
{
        bool is_known = !a->origin.data;
        for (size_t i = 0; i < config->absence_feed_count; i++)
                is_known |= text_equal(a->origin, config->absence_feeds[i].name);
        return is_known;
}

int absences_read(Store *store, const Config *config, Arena *arena, AbsenceList *ret)
{
        Absence *rows;
        AbsenceList all = { 0 };
        int count = store_absences(store, arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++)
                if (absence_counts(config, &rows[i]))
                        absences_add(&all, &rows[i], arena);
        for (size_t i = 0; i < config->absences.count; i++)
                absences_add(&all, &config->absences.items[i], arena);
        absences_sort(&all, &config->roster);
        *ret = all;
        return 0;
}

int turn_absences_refresh(Turn *turn)
{
        int64_t version;
        int r = store_absences_version(turn->store, &version);
        if (r < 0 || version == turn->absence_version)
                return r;
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        r = absences_read(turn->store, turn->config, arena, &turn->absences);
        if (r < 0)
                return r;
        (void)arena_free(turn->absence_memory);
        turn->absence_memory = steal(arena);
        turn->absence_version = version;
        return 0;
}

int silences_load(Turn *turn)
{
        arena_reset(turn->silence_memory);
        int count = store_silences(turn->store, false, turn->silence_memory, &turn->silences.items);
        turn->silences.count = (size_t)MAX_OF(count, 0);
        turn->knows_silences = count >= 0;
        return MIN_OF(count, 0);
}

int disabled_load(Turn *turn)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        LostAddress *rows = NULL;
        int count = store_addresses_lost(turn->store, arena, &rows);
        (void)arena_free(turn->disabled_memory);
        turn->disabled_memory = steal(arena);
        turn->disabled = rows;
        turn->disabled_count = turn->disabled_capacity = (size_t)MAX_OF(count, 0);
        return MIN_OF(count, 0);
}

/* What the store keeps of channels. Their table is everybody's: it is for the turn that writes to set it right. */
int channels_load_kept(Turn *turn)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        ChannelRow *troubled;
        channels_forget_told(turn->channels);
        int count = store_channels(turn->store, arena, &troubled);
        for (int i = 0; i < count; i++)
                channels_remember(turn->channels, &troubled[i]);
        return count < 0 ? count : disabled_load(turn);
}

/* What was put off when the process ended waits for somebody to say that its channel works: so at a start all of it is
 * tried again. */
int channels_load_pending(Turn *turn, bool is_start)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Text *names;
        int count = store_delivery_channels(turn->store, arena, &names);
        for (int i = 0; i < count; i++) {
                channels_expect(turn->channels, names[i], WALL_NONE);
                if (is_start)
                        channels_wake(turn->channels, names[i], HEALTH_CHANNEL_WORKS, WALL_NONE);
        }
        return MIN_OF(count, 0);
}

bool troubled_set(Turn *turn, Text trouble, bool is_told)
{
        size_t i = 0;
        while (i < turn->troubled_count && !text_equal(turn->troubled[i], trouble))
                i++;
        if (is_told == (i < turn->troubled_count))
                return false;
        if (is_told)
                turn->troubled = arena_grow(turn->memory, turn->troubled, turn->troubled_count++,
                                            &turn->troubled_capacity, sizeof(Text));
        turn->troubled[i] = is_told ? arena_text(turn->memory, trouble) : turn->troubled[--turn->troubled_count];
        return true;
}

void turn_roster_ask(Turn *turn)
{
        turn->roster_at = WALL_NONE;
        turn->roster_after = (CasePlace){ 0 };
}

void turn_growing_ask(Turn *turn)
{
        growing_set_whole(turn->growing, false);
        turn->growing_before = INT64_MAX;
        turn->settles_at = turn->growing_since = WALL_NONE;
}

void turn_due_ask(Turn *turn)
{
        turn->due_at = turn->settles_at = turn->drill_at = WALL_NONE;
        turn->due_after = (CasePlace){ 0 };
        turn->drill_written = 0;
        turn->has_sweeps = true;
}

int kept_read(Turn *turn, unsigned stale)
{
        Forgetting *f = &turn->forgetting;
        if (stale & STALE_WORK) {
                turn_due_ask(turn);
                channels_tell_again(turn->channels);
        }
        if (stale & STALE_ABSENCES)
                turn_roster_ask(turn);
        if (stale & STALE_CONFIG)
                turn->accord.is_known = false;
        if (stale & STALE_CLOCK)
                turn->clock_saved_at = WALL_NONE;
        if (stale & STALE_GROWING)
                turn_growing_ask(turn);
        int r = stale & STALE_WORK ? channels_load_pending(turn, stale & STALE_HEALTH) : 0;
        if (r >= 0 && (stale & STALE_TOLD))
                r = channels_load_kept(turn);
        if (r >= 0 && (stale & STALE_ADDRESSES))
                r = disabled_load(turn);
        if (r >= 0 && (stale & STALE_ABSENCES))
                r = turn_absences_refresh(turn);
        if (r >= 0 && (stale & (STALE_SILENCES | STALE_CUSTOMER)))
                r = silences_load(turn);
        if (r >= 0 && (stale & (STALE_FORGETTING | STALE_CUSTOMER)))
                r = store_forgetting(turn->store, &f->row);
        f->is_asked |= (stale & STALE_CUSTOMER) && wall_is_set(f->row.asked_at);
        return r;
}
