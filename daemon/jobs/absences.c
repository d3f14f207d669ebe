/* absences.c - who is away: what the files say, what feeds have said, and what people tell. */
#include "cluster/cluster.h"
#include "engine/in_force.h"
#include "txn/subject.h"

Staff turn_staff(Turn *turn, WallTime now)
{
        Work w = work_alone(turn, NULL, now);
        return work_staff(&w);
}

static bool is_same(const Absence *a, const Absence *b)
{
        return text_equal(a->person, b->person) && a->from.us == b->from.us && a->until.us == b->until.us &&
               text_equal(a->delegate, b->delegate);
}

static bool is_replaced(const Absence *a, const Absence *which)
{
        if (a->origin.data || which->origin.data)
                return text_equal(a->origin, which->origin);
        return text_equal(a->person, which->person) && wall_before(a->from, which->until) &&
               wall_before(which->from, a->until);
}

/* 1: something has changed. Who was ill when is nothing to keep for long. */
static int absences_exchange(Turn *turn, const Absence *which, AbsenceList with, WallTime now)
{
        Absence *rows;
        AbsenceList all = { 0 };
        size_t replaced = 0, same = 0;
        int count = store_absences(turn->store, turn->scratch, &rows);
        for (int i = 0; i < count; i++)
                if (is_replaced(&rows[i], which))
                        same += replaced++ < with.count && is_same(&rows[i], &with.items[replaced - 1]);
                else if (absence_counts(turn->config, &rows[i]) && wall_since(now, rows[i].until).us < 14 * SPAN_DAY.us)
                        absences_add(&all, &rows[i], turn->scratch);
        if (count < 0 || (same == replaced && same == with.count))
                return MIN_OF(count, 0);
        for (size_t i = 0; i < with.count; i++)
                absences_add(&all, &with.items[i], turn->scratch);
        int r = store_absences_save(turn->store, all);
        return r < 0 ? r : 1;
}

int turn_absences_replace(Turn *turn, const Absence *which, AbsenceList with, WallTime now)
{
        arena_reset(turn->scratch);
        int r = turn_begin(turn);
        if (r >= 0)
                r = absences_exchange(turn, which, with, now);
        if (r > 0) {
                turn_roster_ask(turn);
                news_stale(turn, STALE_ABSENCES);
        }
        r = turn_end(turn, r);
        return r < 0 ? r : turn_absences_refresh(turn);
}
