#include "setup/volume.h"

#include <math.h>

enum {
        PAUSE_DAYS = 35
};

typedef struct Stretch {
        double days, flagged;
} Stretch;

/* The last days of the file. A yearly survey would look like little work if the months between its rounds counted, so a
 * long pause counts as a week. */
static Stretch stretch_last(const GroupList *days, double days_max)
{
        Stretch s = { 0 };
        for (size_t i = days->count; i > 0; i--) {
                const int64_t gap = i < days->count ? days->items[i].key - days->items[i - 1].key : 1;
                s.days += (double)(gap > PAUSE_DAYS ? 7 : gap);
                if (s.days > days_max)
                        return (Stretch){ days_max, s.flagged };
                s.flagged += (double)days->items[i - 1].flagged;
        }
        return s;
}

/* By half as much again, and by three standard deviations of the count that an even rate would give. */
static bool clearly_differs(Stretch part, Stretch whole)
{
        const double share = part.days / whole.days, expected = whole.flagged * share;
        return (part.flagged > 1.5 * expected || 1.5 * part.flagged < expected) &&
               fabs(part.flagged - expected) > 3 * sqrt(expected * (1 - share));
}

Volume volume_of(const GroupList *days)
{
        static const int RECENT_WEEKS[] = { 8, 4 };
        const Stretch all = stretch_last(days, INFINITY);
        if (all.days < 7)
                return (Volume){ NAN, NAN };
        Volume v = { all.days / 7, 7 / all.days };
        Stretch current = all;
        for (size_t i = 0; i < COUNT_OF(RECENT_WEEKS); i++) {
                const Stretch recent = stretch_last(days, 7 * RECENT_WEEKS[i]);
                if (!clearly_differs(recent, current))
                        continue;
                current = recent;
                v.recent_weeks = RECENT_WEEKS[i];
                v.weekly_share = recent.flagged / all.flagged / RECENT_WEEKS[i];
        }
        return v;
}
