#include "render/plot_html.h"

#include <math.h>

#include "text/localize.h"
#include "text/sink.h"

const char *const PLOT_KINDS[] = { [PLOT_BARS] = "bars", [PLOT_LINE] = "line", [PLOT_COLUMNS] = "columns" };

typedef struct Drawing {
        Buffer *b;
        const JsonValue *plot, *points;
        PlotKind kind;
        const Language *language;
} Drawing;

static double member_number(const JsonValue *object, const char *key)
{
        double number;
        return json_number(json_get(object, text_from(key)), &number) ? number : NAN;
}

/* Returns the position of the member's value on the value axis, from 0 to 100, or NAN if the value is missing. */
static double axis_percent(const Drawing *d, const JsonValue *object, const char *key)
{
        const double bottom = member_number(d->plot, "bottom");
        const double percent = 100 * (member_number(object, key) - bottom) / (member_number(d->plot, "top") - bottom);
        return percent < 0 ? 0 : percent > 100 ? 100 : percent;
}

static void member_text_put(const Drawing *d, const char *open, const JsonValue *object, const char *key,
                            const char *close)
{
        const Text words = sink_html(d->b->arena, json_text(json_get(object, text_from(key))));
        buffer_putf(d->b, "%s" TEXT_F "%s", open, TEXT_ARG(words), close);
}

static void label_put(const Drawing *d, const JsonValue *point, bool with_year)
{
        const Text label = json_text(json_get(point, TEXT("label")));
        Arena *arena = d->b->arena;
        buffer_put(d->b, sink_html(arena,
                                   d->kind == PLOT_BARS ? label : localize_date(label, with_year, d->language, arena)));
}

static bool is_marked(const JsonValue *point)
{
        return json_is_true(json_get(point, TEXT("is_marked")));
}

static const char *point_css_class(const JsonValue *point)
{
        return is_marked(point) ? "marked" : "plain";
}

static void svg_rect_put(const Drawing *d, const char *class, double x, double y, double width, double height)
{
        if (!isnan(x + y + width + height))
                buffer_putf(d->b, "<rect class=\"%s\" x=\"%.2f%%\" y=\"%.1f%%\" width=\"%.2f%%\" height=\"%.1f%%\"/>",
                            class, x, y, width, height);
}

static void svg_line_put(const Drawing *d, const char *class, double x1, double y1, double x2, double y2)
{
        if (!isnan(x1 + y1 + x2 + y2))
                buffer_putf(d->b, "<line class=\"%s\" x1=\"%.1f%%\" y1=\"%.1f%%\" x2=\"%.1f%%\" y2=\"%.1f%%\"/>", class,
                            x1, y1, x2, y2);
}

static void bar_put(const Drawing *d, const JsonValue *point)
{
        buffer_put_literal(d->b, "<td class=\"bar\"><svg aria-hidden=\"true\">");
        svg_rect_put(d, point_css_class(point), 0, 0, axis_percent(d, point, "value"), 100);
        svg_line_put(d, "range", axis_percent(d, point, "low"), 50, axis_percent(d, point, "high"), 50);
        buffer_put_literal(d->b, "</svg></td>");
}

static void axes_put(const Drawing *d)
{
        enum {
                LABELS_MAX = 4
        };
        const size_t count = json_count(d->points), every = (count + LABELS_MAX - 1) / LABELS_MAX;
        for (JsonWalk walk = json_walk(json_get(d->plot, TEXT("ticks"))); json_next(&walk);) {
                const double y = 100 - axis_percent(d, walk.value, "value");
                svg_line_put(d, "grid", 0, y, 100, y);
                buffer_putf(d->b, "<text x=\"-6\" y=\"%.1f%%\" dy=\"0.35em\" text-anchor=\"end\">", y);
                member_text_put(d, "", walk.value, "text", "</text>");
        }
        for (size_t i = 0; i < count; i += every) {
                const double x = 100 * ((double)i + 0.5) / (double)count;
                buffer_putf(d->b, "<text x=\"%.1f%%\" y=\"100%%\" dy=\"1.4em\" text-anchor=\"middle\">", x);
                label_put(d, json_at(d->points, i), false);
                buffer_put_literal(d->b, "</text>");
        }
}

static void time_chart_put(const Drawing *d)
{
        const size_t count = json_count(d->points);
        const double width = 100 / (double)count, centre = 100 - axis_percent(d, d->plot, "centre");
        double x = 0, before = NAN;
        buffer_put_literal(d->b, "<div class=\"course\" dir=\"ltr\" aria-hidden=\"true\"><svg>");
        axes_put(d);
        for (JsonWalk walk = json_walk(d->points); json_next(&walk);) {
                const double y = 100 - axis_percent(d, walk.value, "value"), high = axis_percent(d, walk.value, "high");
                svg_rect_put(d, "band", x, 100 - high, width, high - axis_percent(d, walk.value, "low"));
                if (d->kind == PLOT_COLUMNS) {
                        svg_rect_put(d, point_css_class(walk.value), x + width / 10, y, width * 0.8, 100 - y);
                } else if (!isnan(y)) {
                        svg_line_put(d, "plain", x - width / 2, before, x + width / 2, y);
                        buffer_putf(d->b, "<circle class=\"%s\" cx=\"%.1f%%\" cy=\"%.1f%%\" r=\"%d\"/>",
                                    point_css_class(walk.value), x + width / 2, y,
                                    is_marked(walk.value) ? 5
                                    : count > 30          ? 2
                                                          : 3);
                }
                before = y;
                x += width;
        }
        if (centre < 100)
                svg_line_put(d, "centre", 0, centre, 100, centre);
        buffer_put_literal(d->b, "</svg></div>");
}

static void row_put(const Drawing *d, const JsonValue *point)
{
        buffer_putf(d->b, "<tr class=\"%s\">", point_css_class(point));
        buffer_put_literal(d->b, "<th scope=\"row\">");
        label_put(d, point, true);
        buffer_put_literal(d->b, "</th>");
        if (d->kind == PLOT_BARS)
                bar_put(d, point);
        const bool is_gap = json_is_true(json_get(d->plot, TEXT("has_gaps"))) && member_number(point, "n") < 1;
        if (isnan(member_number(point, "value")))
                buffer_putf(d->b, "<td class=\"n soft\">%s</td>",
                            phrase(d->language, is_gap ? PHRASE("no data") : PHRASE("not enough data")));
        else
                member_text_put(d, "<td class=\"n\">", point, "text", "</td>");
        member_text_put(d, "<td class=\"n soft wide\">", point, "range", "</td><td class=\"n soft\">");
        if (json_text(json_get(point, TEXT("counts"))).data)
                member_text_put(d, "<bdi>", point, "counts", "</bdi>");
        else if (member_number(point, "n") > 0)
                buffer_putf(d->b, "n = %.0f", member_number(point, "n"));
        buffer_put_literal(d->b, "</td></tr>\n");
}

void plot_put_html(Buffer *b, const JsonValue *plot, const Language *language)
{
        const Drawing d = { b, plot, json_get(plot, TEXT("points")),
                            (PlotKind)text_index(json_text(json_get(plot, TEXT("kind"))), PLOT_KINDS,
                                                 COUNT_OF(PLOT_KINDS)),
                            language };
        const bool is_folded = d.kind != PLOT_BARS;
        if (json_count(d.points) == 0)
                return;
        member_text_put(&d, "<figure class=\"plot\"><figcaption>", plot, "title", "</figcaption>");
        if (is_folded) {
                time_chart_put(&d);
                buffer_putf(b, "<details><summary>%s</summary>", phrase(language, PHRASE("Show as a table")));
        }
        buffer_put_literal(b, "<table>");
        for (JsonWalk walk = json_walk(d.points); json_next(&walk);)
                row_put(&d, walk.value);
        buffer_putf(b, "</table>%s</figure>", is_folded ? "</details>" : "");
}
