/* signals.c - the signals that hold, and a unit's control chart. */
#include <sysexits.h>

#include "answers.h"
#include "core/chart.h"
#include "core/rhythm.h"

static bool is_configured(Ask *q, Turn *turn)
{
        return turn_config(turn)->signals.reader_count > 0 ||
               ask_fail(q, EX_CONFIG,
                        "nothing is counted until closedloopd.conf says: signals = { tell = [ \"PERSON\" ]; };");
}

void desk_signals(Ask *q, Turn *turn, WallTime now UNUSED)
{
        SignalRow *rows;
        if (!is_configured(q, turn))
                return;
        int count = store_signals(turn_store(turn), q->arena, &rows);
        json_open(&q->json, '[');
        for (int i = 0; i < count; i++)
                json_object(&q->json, J_WORD("kind", tally_kind_text(rows[i].kind)), J_TEXT("name", rows[i].name),
                            J_TEXT("found", tally_day_text(q->arena, rows[i].day)), J_TEXT("words", rows[i].words));
        json_close(&q->json, ']');
        (void)!store_answered(q, turn, count);
}

static Text percent(const Ask *q, double share)
{
        return arena_textf(q->arena, "%.1f", 100 * share);
}

static void point_write(Ask *q, const Chart *chart, size_t i)
{
        const ChartPoint *p = &chart->points[i];
        json_object(&q->json, J_TEXT("from", tally_day_text(q->arena, p->first_day)),
                    J_TEXT("to", tally_day_text(q->arena, p->last_day)), J_INTEGER("answers", p->answers),
                    J_INTEGER("unhappy", p->unhappy), J_RAW("percent", percent(q, chart_share(p))),
                    J_RAW("limit", chart->has_line ? percent(q, chart_limit(chart->line, p->answers)) : TEXT("null")),
                    J_BOOL("above", chart_is_above(chart, i)));
}

void desk_chart(Ask *q, Turn *turn, WallTime now)
{
        const Config *config = turn_config(turn);
        Text unit = q->operands[0], limit = ask_option(q, "limit");
        int64_t shown = INT64_MAX;
        TallyList history;
        Chart chart;
        if (!roster_has_unit(&config->roster, unit))
                ask_fail(q, EX_NOINPUT, "nobody in people.csv has this unit");
        if (q->exit != 0 || !is_configured(q, turn) || (limit.data && !ask_number(q, limit, &shown)) ||
            !store_answered(q, turn,
                            store_tallies(turn_store(turn), TALLY_UNIT, unit, RHYTHM_DAYS, q->arena, &history)))
                return;
        chart_make(tallies_until(history, zone_day(config->zone, now) - 1), &chart);
        json_open(&q->json, '{');
        if (chart.has_line)
                json_members(&q->json, J_RAW("usual", percent(q, chart.line.centre)),
                             J_RAW("sigma_z", arena_textf(q->arena, "%.2f", chart.line.sigma_z)));
        else
                json_field_integer(&q->json, "points_missing", CHART_POINTS_LEAST + 1 - (int64_t)chart.count);
        json_field_open(&q->json, "points", '[');
        for (size_t i = 0; i < MIN_OF(chart.count, (size_t)shown); i++)
                point_write(q, &chart, i);
        json_close(&q->json, ']');
        json_close(&q->json, '}');
}
