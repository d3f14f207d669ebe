/* signals.c - the signals that hold, and a unit's control charts. */
#include <math.h>

#include "answers.h"
#include "commands/sheet.h"
#include "config/taxonomy.h"
#include "report/plot.h"
#include "stats/shifts.h"
#include "store/tallies.h"

enum {
        WEEKS = 26, /* of waits */
        SHIFTS_SHOWN = 3
};

typedef struct Charting {
        Request *q;
        Session *session;
        const Config *config;
        SheetReader reader;
        Text unit;
        WallTime now;
        int64_t today;
        int64_t with_limits, unusual; /* charts written so far */
} Charting;

static bool is_configured(Request *q, Session *session)
{
        return session_config(session)->signals.reader_count > 0 ||
               request_fail(q, ERROR_CONFIG,
                            "signals are off; enable them in closedloopd.conf: signals = { tell = [ \"PERSON\" ]; };");
}

void command_signals(Request *q, const SignalsArgs *a UNUSED, Session *session, WallTime now UNUSED)
{
        SignalRow *rows;
        if (!is_configured(q, session))
                return;
        int count = store_signals(session_store(session), q->arena, &rows);
        json_open(&q->json, '[');
        for (int i = 0; i < count; i++)
                json_object(&q->json, J_WORD("kind", tally_kind_text(rows[i].kind)), J_TEXT("name", rows[i].name),
                            J_TEXT("found", tally_day_text(q->arena, rows[i].day)), J_TEXT("words", rows[i].words));
        json_close(&q->json, ']');
        (void)!store_answered(q, session, count);
}

static Text percent(const Request *q, double share)
{
        return arena_textf(q->arena, "%.1f", 100 * share);
}

static void point_write(Request *q, const Chart *chart, size_t i)
{
        const ChartPoint *p = &chart->points[i];
        json_object(&q->json, J_TEXT("from", tally_day_text(q->arena, p->first_day)),
                    J_TEXT("to", tally_day_text(q->arena, p->last_day)), J_INTEGER("answers", p->answers),
                    J_INTEGER("unhappy", p->unhappy), J_RAW("percent", percent(q, chart_share(p))),
                    J_RAW("limit", chart->has_line ? percent(q, chart_limit(chart->line, p->answers)) : TEXT("null")),
                    J_BOOL("above", chart_is_above(chart, i)));
}

static void points_write(Request *q, const Chart *chart, size_t shown)
{
        if (chart->has_line)
                json_members(&q->json, J_RAW("usual", percent(q, chart->line.centre)),
                             J_RAW("sigma_z", arena_textf(q->arena, "%.2f", chart->line.sigma_z)));
        else
                json_field_integer(&q->json, "points_missing", CHART_POINTS_LEAST + 1 - (int64_t)chart->count);
        json_field_open(&q->json, "points", '[');
        for (size_t i = 0; i < MIN_OF(chart->count, shown); i++)
                point_write(q, chart, i);
        json_close(&q->json, ']');
}

/* ---- plots ------------------------------------------------------------------------------------------------------ */

/* kind NULL: it has no limits yet. */
static void chart_write(Charting *k, Text cause, Text from, const char *kind, int days, const Plot *plot)
{
        JsonWriter *w = &k->q->json;
        const Notation *notation = &k->reader.notation;
        int64_t beyond = 0;
        bool has_cases = false;
        for (size_t i = 0; i < plot->count; i++) {
                beyond += plot->points[i].is_marked;
                has_cases |= plot->points[i].value > 0;
        }
        k->with_limits += kind != NULL;
        k->unusual += beyond > 0;
        const Text rate = phrase_with(k->q->arena, notation->language, PHRASE("fewer than one false alarm every %n% days"),
                                      { "n", arena_textf(k->q->arena, "%d", days) });
        json_open(w, '{');
        json_members(w, J_TEXT("cause", cause), J_WORD("kind", kind), J_BOOL("has_line", kind != NULL),
                     J_TEXT("usually", quantity_text(plot->quantity, kind ? plot->centre : NAN, notation, k->q->arena)),
                     J_INTEGER("beyond", beyond), J_TEXT("false_alarms", rate), J_TEXT("from", from),
                     J_BOOL("has_cases", has_cases));
        json_key(w, "plot");
        plot_write(w, plot, notation);
        json_close(w, '}');
}

static int series_write(Charting *k, Text cause, Chart *chart)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        PlotPoint points[COUNT_OF(chart->points)];
        ChartSeries series = { k->unit, cause };
        int r = series_load(session_store(k->session), &series, arena);
        if (r < 0)
                return r;
        series_chart(&series, k->config, k->today, chart);
        for (size_t i = 0; i < chart->count; i++) {
                const ChartPoint *p = &chart->points[i];
                points[chart->count - 1 - i] = (PlotPoint){
                        tally_day_text(arena, p->last_day),
                        chart_share(p),
                        .high = chart->has_line ? chart_limit(chart->line, p->answers) : 0,
                        .n = p->answers,
                        .is_marked = chart_is_above(chart, i),
                };
        }
        const Text title = phrase_with(arena, k->reader.notation.language,
                                       cause.data ? PHRASE("%cause% (share of responses)") : PHRASE("negative responses"),
                                       { "cause", cause.data ? cause_label(k->config, cause, k->reader.notation.language) : cause });
        if (!cause.data || chart->count > 0)
                chart_write(k, cause, chart->count > 0 ? tally_day_text(arena, chart->points[chart->count - 1].first_day) : TEXT_NONE,
                            chart->has_line ? chart_kind(chart->line) : NULL, CHART_FALSE_ALARM_DAYS,
                            &(Plot){ PLOT_LINE, title, QUANTITY_SHARE, points, chart->count, chart->line.centre });
        return 0;
}

/* It opens no case: of each customer who waits the ladder has told already. */
static int waits_write(Charting *k)
{
        const int64_t monday = k->today - civil_from_days(k->today).weekday;
        const FigureQuery query = { .from = zone_day_begins(k->config->zone, monday - INT64_C(7) * WEEKS),
                                    .until = zone_day_begins(k->config->zone, monday),
                                    .now = k->now,
                                    .scope = BY_UNIT,
                                    .name = k->unit,
                                    .by = { BY_WEEK } };
        FigureTable table;
        PlotPoint points[WEEKS];
        double values[WEEKS];
        size_t known = 0;
        int r = figures_make(session_store(k->session), k->config, &query, k->q->arena, &table);
        if (r < 0 || table.by[0].count == 0)
                return r;
        const size_t count = MIN_OF(table.by[0].count, (size_t)WEEKS);
        for (size_t i = 0; i < count; i++) {
                const Figure *f = &table.by[0].items[i].of[FIGURE_WAIT];
                points[i] = (PlotPoint){ table.by[0].items[i].name, f->is_enough ? f->estimate.value : NAN,
                                         .n = f->estimate.n };
                if (!isnan(points[i].value))
                        values[known++] = points[i].value;
        }
        const bool has_line = known >= CHART_POINTS_LEAST;
        const ChartBand band = has_line ? chart_band(values, known) : (ChartBand){ 0 };
        for (PlotPoint *p = points; has_line && p < points + count; p++) {
                p->low = fmax(band.low, 0);
                p->high = band.high;
                p->is_marked = p->value > band.high || p->value < band.low;
        }
        const Text title = text_from(phrase(k->reader.notation.language, PHRASE("time to first contact by week")));
        chart_write(k, TEXT_NONE, points[0].label, has_line ? "XmR" : NULL, 7 * CHART_FALSE_ALARM_POINTS,
                    &(Plot){ PLOT_LINE, title, QUANTITY_SECONDS, points, count, band.centre });
        return 0;
}

static int shifts_write(const Charting *k)
{
        const ShiftReader reader = { session_store(k->session), k->config, k->now, k->reader.notation.language };
        Shift *shifts;
        int count = store_shifts(session_store(k->session), k->unit, INT64_MAX, SHIFTS_SHOWN, k->q->arena, &shifts),
            r = count;
        json_field_open(&k->q->json, "shifts", '[');
        for (int i = 0; i < count && r >= 0; i++)
                if (shifts[i].last_day >= k->today - INT64_C(7) * WEEKS)
                        r = shift_write(&k->q->json, &shifts[i], &reader);
        json_close(&k->q->json, ']');
        return r;
}

/* ---- the command ------------------------------------------------------------------------------------------------ */

/* The reader's; the first is meant if none is named. False: the one named is none of them. */
static bool units_write(Charting *k)
{
        size_t count;
        const Text *units = units_under(k->config, &k->reader.under, k->now, k->q->arena, &count);
        k->unit = k->unit.data || count == 0 ? k->unit : units[0];
        json_field_open(&k->q->json, "units", '[');
        for (size_t i = 0; i < count; i++)
                json_put_text(&k->q->json, units[i]);
        json_close(&k->q->json, ']');
        return text_is_among(k->unit, units, count) || request_fail(k->q, ERROR_NOT_FOUND, "nobody %s belongs to this unit",
                                                                    k->reader.under.count ? "in their teams" : "in people.csv");
}

void command_chart(Request *q, const ChartArgs *a, Session *session, WallTime now)
{
        const Config *config = session_config(session);
        Charting k = { q, session, config, .unit = a->name.data ? a->name : a->unit, .now = now };
        k.today = zone_day(config->zone, now);
        Chart chart = { 0 }, of_cause;
        json_open(&q->json, '{');
        if (!sheet_reader(q, config, now, &k.reader) || !units_write(&k) || !is_configured(q, session))
                return;
        json_members(&q->json, J_TEXT("unit", k.unit), J_WORD("language", language_tag(k.reader.notation.language)));
        json_field_open(&q->json, "charts", '[');
        int r = series_write(&k, TEXT_NONE, &chart);
        if (r >= 0)
                r = waits_write(&k);
        for (size_t i = 0; i < config->cause_count && r >= 0; i++)
                r = series_write(&k, config->causes[i], &of_cause);
        json_close(&q->json, ']');
        if (!store_answered(q, session, r < 0 ? r : shifts_write(&k)))
                return;
        const FigureQuery cases = { zone_day_begins(config->zone, k.today - INT64_C(7) * WEEKS), .now = now,
                                    .scope = BY_UNIT, .name = k.unit };
        Reach reach;
        if (!sheet_reach(q, session, &cases, &reach))
                return;
        json_members(&q->json, J_INTEGER("with_limits", k.with_limits), J_INTEGER("unusual", k.unusual),
                     J_BOOL("has_links", reach.has_cases && reach_has_any(session_store(session), config, &cases) > 0));
        points_write(q, &chart, a->limit > 0 ? (size_t)a->limit : SIZE_MAX);
        json_close(&q->json, '}');
}
