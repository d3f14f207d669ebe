#include "setup/volume.h"

#include <math.h>

enum {
        PAUSE_DAYS = 35,
        FEW_ONE_IN = 20, /* One response in this many, or fewer, is too little to be a round of the survey. */
        STRAGGLING_DAYS_MIN = 14,
        STRAGGLING_SLOWDOWN = 10,
};

typedef struct Stretch {
        double days, flagged;
} Stretch;

/* Returns the days from this day to the next one with responses. A long pause counts as a week, because a yearly
 * survey would look like little work if the months between its rounds counted. */
static double capped_gap_days(const GroupCount *day)
{
        const int64_t gap = day[1].key - day->key;
        return (double)(gap > PAUSE_DAYS ? 7 : gap);
}

/* Returns the length and the dissatisfied responses of the file's final stretch of at most days_max days. */
static Stretch final_stretch(const GroupList *days, double days_max)
{
        Stretch s = { 0 };
        for (size_t i = days->count; i > 0; i--) {
                s.days += i < days->count ? capped_gap_days(&days->items[i - 1]) : 1;
                if (s.days > days_max)
                        return (Stretch){ days_max, s.flagged };
                s.flagged += (double)days->items[i - 1].flagged;
        }
        return s;
}

/* Returns true if the part's count differs from what an even rate would give, both by a factor of 1.5 and by three
 * standard deviations. */
static bool rate_clearly_differs(Stretch part, Stretch whole)
{
        const double share = part.days / whole.days, expected = whole.flagged * share;
        return (part.flagged > 1.5 * expected || 1.5 * part.flagged < expected) &&
               fabs(part.flagged - expected) > 3 * sqrt(expected * (1 - share));
}

/* Records long pauses and stragglers in *v. Returns the days without the stragglers, which are a long, thin tail of
 * late responses. */
static GroupList pauses_and_stragglers_detect(const GroupList *days, double all_days, Volume *v)
{
        GroupList running = *days;
        int64_t total = 0, before = 0;
        double elapsed = 1, paused = 0;
        for (size_t i = 0; i < days->count; i++)
                total += days->items[i].scored;
        for (size_t i = 0; i + 1 < days->count && v->stragglers == 0; i++) {
                const GroupCount *day = &days->items[i];
                before += day->scored;
                const int64_t after = total - before;
                const double remaining = all_days - elapsed;
                if (MIN_OF(before, after) * FEW_ONE_IN > total)
                        paused += (double)(day[1].key - day->key) - capped_gap_days(day);
                if (after * FEW_ONE_IN <= total && elapsed >= 7 && remaining >= STRAGGLING_DAYS_MIN &&
                    (double)after / remaining * STRAGGLING_SLOWDOWN < (double)before / elapsed) {
                        v->stragglers = after;
                        v->last_day = day->key;
                        running.count = i + 1;
                }
                elapsed += capped_gap_days(day);
        }
        v->paused_weeks = 2 * paused > all_days ? paused / 7 : 0;
        return running;
}

Volume weekly_volume_estimate(const GroupList *days)
{
        static const int RECENT_WEEKS[] = { 52, 8, 4 };
        const Stretch all = final_stretch(days, INFINITY);
        if (all.days < 7)
                return (Volume){ NAN, NAN };
        Volume v = { all.days / 7, 7 / all.days };
        const GroupList running = pauses_and_stragglers_detect(days, all.days, &v);
        Stretch current = final_stretch(&running, INFINITY);
        if (v.stragglers > 0 && all.flagged > 0)
                v.weekly_share = current.flagged / all.flagged * 7 / current.days;
        for (size_t i = 0; i < COUNT_OF(RECENT_WEEKS); i++) {
                const Stretch recent = final_stretch(&running, 7 * RECENT_WEEKS[i]);
                if (recent.days * 1.5 > current.days || !rate_clearly_differs(recent, current))
                        continue;
                current = recent;
                v.recent_weeks = RECENT_WEEKS[i];
                v.weekly_share = recent.flagged / all.flagged / RECENT_WEEKS[i];
        }
        return v;
}
