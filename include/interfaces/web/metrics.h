/* metrics.h - what Prometheus reads: counters, gauges and histograms with one or two labels, no person or customer.
 * Owns:    its series.
 * Source:  Prometheus text exposition format 0.0.4.
 * Called:  from the loop thread only. */
#pragma once

#include "base/buffer.h"
#include "web/metric_tbl.h"

#define METRIC_ID(id, name, type, label, label2, buckets, help) METRIC_##id,
typedef enum MetricId { METRIC_ROWS(METRIC_ID) METRIC_MAX } MetricId;

typedef struct Metrics Metrics;

Metrics *metrics_new(void);
Metrics *metrics_free(Metrics *metrics);
DEFINE_CLEANUP(Metrics, metrics_free)

/* Labels that a metric does not have are TEXT_NONE. At most 10,000 series a metric; more are counted as "other". */
void metrics_add(Metrics *metrics, MetricId id, Text label, Text label2, double by);
void metrics_set(Metrics *metrics, MetricId id, Text label, Text label2, double value);
void metrics_forget(Metrics *metrics, MetricId id); /* all series of a gauge, before they are set anew */
void metrics_observe(Metrics *metrics, MetricId id, Text label, double value);

void metrics_write(const Metrics *metrics, Buffer *b);

/* All metrics for people, as a table in Markdown. */
void metrics_write_table(Buffer *b);
