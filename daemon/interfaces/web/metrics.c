#include "web/metrics.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/json.h"

enum {
        SERIES_MAX = 10000, /* of one metric; what comes after is counted as "other" */
        BUCKETS_MAX = 13,
};

#define PREFIX "closedloop_"

typedef enum MetricType {
        METRIC_COUNTER,
        METRIC_GAUGE,
        METRIC_HISTOGRAM,
} MetricType;

typedef struct MetricRow {
        const char *name; /* after PREFIX */
        MetricType type;
        const char *label, *label2;
        const double *buckets; /* upper bounds, ascending, 0 ends them; "+Inf" goes without saying */
        const char *help;
} MetricRow;

static const double CONTACT[BUCKETS_MAX + 1] = {
        3600, 7200, 14400, 28800, 43200, 64800, 86400, 129600, 172800, 259200
};
static const double LATENESS[BUCKETS_MAX + 1] = { 0.1, 0.5, 1, 2, 5, 10, 30, 60, 300, 900, 3600, 14400, 86400 };
static const double DELIVERY[BUCKETS_MAX + 1] = { 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1,
                                                  0.25,  0.5,    1,     2.5,  10,    30 };
static const double COMMIT[BUCKETS_MAX + 1] = { 0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01,
                                                0.025,  0.05,    0.1,    0.25,  0.5,    1 };

#define METRIC_ROW(id, name, type, label, label2, buckets, help) { name, METRIC_##type, label, label2, buckets, help },
static const MetricRow TABLE[METRIC_MAX] = { METRIC_ROWS(METRIC_ROW) };

/* ---- series ----------------------------------------------------------------------------------------------------- */

/* One line of numbers. Series are kept for good: a forgotten one is only hidden, so that gauges which are set anew at
 * every scrape do not make the arena grow. */
typedef struct Series {
        MetricId id;
        Text label, label2;
        bool is_shown;                     /* a gauge: it was set */
        double value;                      /* of a histogram: the sum of what was observed */
        uint64_t buckets[BUCKETS_MAX + 1]; /* not cumulative; as the bounds, and one more */
} Series;

struct Metrics {
        Arena *arena;
        Series **series; /* by metric and labels, so that two pages differ only where a number does */
        size_t count, capacity;
        size_t counts[METRIC_MAX];
};

static int series_compare(const Series *series, MetricId id, Text label, Text label2)
{
        if (series->id != id)
                return series->id < id ? -1 : 1;
        int by_first = text_compare(series->label, label);
        return by_first ? by_first : text_compare(series->label2, label2);
}

static Series *series_add(Metrics *m, size_t at, MetricId id, Text label, Text label2)
{
        Series *series = arena_new_of(m->arena, Series);
        *series = (Series){ .id = id, .label = arena_text(m->arena, label), .label2 = arena_text(m->arena, label2) };
        m->series = arena_grow(m->arena, m->series, m->count, &m->capacity, sizeof(*m->series));
        memmove(&m->series[at + 1], &m->series[at], (m->count - at) * sizeof(*m->series));
        m->series[at] = series;
        m->count++;
        m->counts[id]++;
        return series;
}

static Series *series_take(Metrics *m, MetricId id, Text label, Text label2)
{
        static const Text OTHER = { "other", 5 };
        must((label.data != NULL) == (TABLE[id].label != NULL) && (label2.data != NULL) == (TABLE[id].label2 != NULL));
        size_t at = FIRST_INDEX(m->count, i, series_compare(m->series[i], id, label, label2) >= 0);
        if (at < m->count && series_compare(m->series[at], id, label, label2) == 0)
                return m->series[at];
        bool is_rest = text_equal(label, OTHER) && (!label2.data || text_equal(label2, OTHER));
        if (is_rest || (m->counts[id] < SERIES_MAX && text_is_utf8(label) && text_is_utf8(label2)))
                return series_add(m, at, id, label, label2);
        return series_take(m, id, OTHER, label2.data ? OTHER : TEXT_NONE);
}

/* ---- counting --------------------------------------------------------------------------------------------------- */

void metrics_add(Metrics *m, MetricId id, Text label, Text label2, double by)
{
        must(TABLE[id].type == METRIC_COUNTER);
        series_take(m, id, label, label2)->value += by > 0 && isfinite(by) ? by : 0; /* a counter never falls */
}

void metrics_set(Metrics *m, MetricId id, Text label, Text label2, double value)
{
        must(TABLE[id].type == METRIC_GAUGE);
        Series *series = series_take(m, id, label, label2);
        bool is_own = text_equal(series->label, label) && text_equal(series->label2, label2);
        series->value = is_own ? value : series->value + value; /* the rest's: their sum, since it was forgotten */
        series->is_shown = true;
}

void metrics_forget(Metrics *m, MetricId id)
{
        must(TABLE[id].type == METRIC_GAUGE);
        for (size_t i = 0; i < m->count; i++) {
                if (m->series[i]->id != id)
                        continue;
                m->series[i]->is_shown = false;
                m->series[i]->value = 0;
        }
}

void metrics_observe(Metrics *m, MetricId id, Text label, double value)
{
        must(TABLE[id].type == METRIC_HISTOGRAM);
        Series *series = series_take(m, id, label, TEXT_NONE);
        const double *bounds = TABLE[id].buckets;
        size_t at = 0;
        double seconds = value > 0 && isfinite(value) ? value : 0; /* clocks step; a sum of seconds never falls */
        while (bounds[at] > 0 && seconds > bounds[at])
                at++;
        series->buckets[at]++; /* the one after the last bound: above all of them */
        series->value += seconds;
}

/* ---- building --------------------------------------------------------------------------------------------------- */

Metrics *metrics_new(void)
{
        Metrics *m = calloc(1, sizeof(*m));
        must(m != NULL);
        m->arena = arena_new(16 * 1024);
        /* What has no labels is there from the start: a rate of something that never happened is 0, not unknown. */
        for (MetricId id = 0; id < METRIC_MAX; id++)
                if (!TABLE[id].label && TABLE[id].type != METRIC_GAUGE)
                        (void)series_take(m, id, TEXT_NONE, TEXT_NONE);
        return m;
}

Metrics *metrics_free(Metrics *m)
{
        if (m) {
                (void)arena_free(m->arena);
                free(m);
        }
        return NULL;
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

static void label_put(Buffer *b, char before, const char *name, Text value)
{
        buffer_put_char(b, before);
        buffer_put(b, text_from(name));
        buffer_put_literal(b, "=\"");
        for (size_t i = 0; i < value.len; i++) {
                char c = value.data[i];
                if (c == '\\' || c == '"' || c == '\n')
                        buffer_put_char(b, '\\');
                buffer_put_char(b, c == '\n' ? 'n' : c);
        }
        buffer_put_char(b, '"');
}

/* name_suffix{labels,le="..."} value */
static void sample_put(Buffer *b, const Series *series, const char *suffix, const char *le, double value)
{
        const MetricRow *row = &TABLE[series->id];
        buffer_put_literal(b, PREFIX);
        buffer_put(b, text_from(row->name));
        buffer_put(b, text_from(suffix));
        if (row->label)
                label_put(b, '{', row->label, series->label);
        if (row->label2)
                label_put(b, ',', row->label2, series->label2);
        if (le)
                label_put(b, row->label ? ',' : '{', "le", text_from(le));
        buffer_put(b, row->label || le ? TEXT("} ") : TEXT(" "));
        JsonWriter number = json_writer(b);
        if (isfinite(value))
                json_put_number(&number, value);
        else
                buffer_put(b, isnan(value) ? TEXT("NaN") : value > 0 ? TEXT("+Inf") : TEXT("-Inf"));
        buffer_put_char(b, '\n');
}

static void histogram_put(Buffer *b, const Series *series)
{
        const double *bounds = TABLE[series->id].buckets;
        double count = 0;
        for (size_t i = 0; i == 0 || bounds[i - 1] > 0; i++) {
                char le[32] = "+Inf";
                if (bounds[i] > 0)
                        (void)snprintf(le, sizeof(le), "%.15g", bounds[i]);
                count += (double)series->buckets[i];
                sample_put(b, series, "_bucket", le, count);
        }
        sample_put(b, series, "_sum", NULL, series->value);
        sample_put(b, series, "_count", NULL, count);
}

void metrics_write(const Metrics *m, Buffer *b)
{
        static const char *const types[] = { "counter", "gauge", "histogram" };
        MetricId last = METRIC_MAX;
        for (size_t i = 0; i < m->count; i++) {
                const Series *series = m->series[i];
                const MetricRow *row = &TABLE[series->id];
                if (row->type == METRIC_GAUGE && !series->is_shown)
                        continue;
                if (series->id != last)
                        buffer_putf(b, "# HELP " PREFIX "%s %s\n# TYPE " PREFIX "%s %s\n", row->name, row->help,
                                    row->name, types[row->type]);
                last = series->id;
                if (row->type == METRIC_HISTOGRAM)
                        histogram_put(b, series);
                else
                        sample_put(b, series, "", NULL, series->value);
        }
}

void metrics_write_table(Buffer *b)
{
        buffer_put_literal(b, "| metric | labels | meaning |\n|---|---|---|\n");
        for (const MetricRow *row = TABLE; row < TABLE + METRIC_MAX; row++)
                buffer_putf(b, "| `" PREFIX "%s` | %s%s%s | %s |\n", row->name, row->label ? row->label : "",
                            row->label2 ? ", " : "", row->label2 ? row->label2 : "", row->help);
}
