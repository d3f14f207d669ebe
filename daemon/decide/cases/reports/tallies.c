/* tallies.c - stores the daily counts that the signals job reads. */
#include "store/tallies.h"
#include "cases/events.h"
#include "stats/shifts.h"

int tallies_store(Txn *tx, TallyList list)
{
        int r = 0;
        for (size_t i = 0; i < list.count; i++) {
                if (!list.items[i].name.data)
                        continue;
                r = store_tally_add(tx->store, &list.items[i]);
                if (r < 0)
                        return r;
        }
        return r;
}

static int cause_tally_adjust(Txn *tx, const Case *c, int64_t by)
{
        const Measure *m = &c->measure;
        const bool is_live_survey_case = m->mode == MODE_LIVE && !c->is_drill && !source_is_manual(c->source);
        if (!is_live_survey_case || !m->unit.data || !config_cause(tx->config, c->cause).data)
                return 0;
        const int64_t day = zone_day(tx->config->zone, m->asked_at);
        const Tally both[] = { { TALLY_CAUSE, series_name(m->unit, c->cause, tx->arena), day, .unhappy = by },
                               { TALLY_CAUSE, series_name(m->unit, TEXT(""), tx->arena), day, .unhappy = by } };
        return tallies_store(tx, (TallyList){ both, COUNT_OF(both) });
}

int tally_cause(Txn *tx, const Case *before, const Case *next)
{
        if (tx->config->signals.reader_count == 0 || text_equal(before->cause, next->cause))
                return 0;
        int r = cause_tally_adjust(tx, before, -1);
        return r < 0 ? r : cause_tally_adjust(tx, next, 1);
}
