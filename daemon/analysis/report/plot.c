#include "report/plot.h"

#include <math.h>

/* A round number above all that is drawn. */
static double top_of(const Plot *plot)
{
        double most = plot->quantity == QUANTITY_POINTS ? 10 : plot->centre;
        for (size_t i = 0; i < plot->count; i++)
                if (!isnan(plot->points[i].value))
                        most = fmax(most, fmax(plot->points[i].value, plot->points[i].high));
        if (!(most > 0) || (plot->quantity == QUANTITY_SHARE && most > 0.5))
                return 1;
        const double unit = plot->quantity == QUANTITY_SECONDS ? 3600 : 1,
                     step = unit * pow(10, floor(log10(most / unit)));
        return ceil(most / step) * step;
}

/* The axis always includes 0. */
static double bottom_of(const Plot *plot)
{
        double least = 0;
        for (size_t i = 0; i < plot->count && plot->quantity == QUANTITY_POINTS; i++)
                if (!isnan(plot->points[i].value))
                        least = fmin(least, fmin(plot->points[i].value, plot->points[i].low));
        return 10 * floor(least / 10);
}

/* At most six round values, with 0 among them. */
static void ticks_write(JsonWriter *w, const Plot *plot, double bottom, double top, const Notation *notation,
                        Arena *arena)
{
        const double unit = plot->quantity == QUANTITY_SECONDS ? top > 3600 ? 3600 : 60 : 1,
                     least = (top - bottom) / unit / 5;
        const double finest = plot->quantity == QUANTITY_SHARE ? 0.01 : plot->quantity == QUANTITY_SCORE ? 0.1 : 1;
        const double power = pow(10, floor(log10(least))), factor = least / power - 1e-9;
        const double step = unit * fmax(finest, power * (factor <= 1 ? 1 : factor <= 2 ? 2 : factor <= 5 ? 5 : 10));
        json_field_open(w, "ticks", '[');
        for (int i = (int)ceil(bottom / step); i * step <= top + step / 1000; i++) {
                json_open(w, '{');
                json_field_number(w, "value", i * step);
                json_field_text(w, "text",
                                quantity_text(plot->quantity, i * step, &(Notation){ notation->language, .is_for_programs = notation->is_for_programs }, arena));
                json_close(w, '}');
        }
        json_close(w, ']');
}

void plot_write(JsonWriter *w, const Plot *plot, const Notation *notation)
{
        CLEANUP(arena_freep) Arena *words = arena_new(4096);
        const double top = top_of(plot), bottom = bottom_of(plot);
        json_open(w, '{');
        json_members(w, J_WORD("kind", PLOT_KINDS[plot->kind]), J_TEXT("title", plot->title),
                     J_TEXT("top_text", quantity_text(plot->quantity, top, notation, words)));
        json_field_number(w, "top", top);
        json_field_number(w, "bottom", bottom);
        json_members(w, J_TEXT("bottom_text", quantity_text(plot->quantity, bottom, notation, words)),
                     J_BOOL("has_gaps", plot->has_gaps));
        if (plot->kind != PLOT_BARS)
                ticks_write(w, plot, bottom, top, notation, words);
        json_field_number(w, "centre", plot->centre);
        json_field_open(w, "points", '[');
        for (size_t i = 0; i < plot->count; i++) {
                PlotPoint p = plot->points[i];
                if (isnan(p.value) || !(p.low < p.high))
                        p.low = p.high = NAN;
                json_open(w, '{');
                json_members(w, J_TEXT("label", p.label), J_INTEGER("n", p.n), J_BOOL("is_marked", p.is_marked),
                             J_TEXT("text", quantity_text(plot->quantity, p.value, notation, words)),
                             J_TEXT("range", quantity_range(plot->quantity, p.low, p.high, notation, words)));
                json_field_number(w, "value", p.value);
                json_field_number(w, "low", p.low);
                json_field_number(w, "high", p.high);
                json_field_text(w, "counts", quantity_counts(plot->quantity, p.value, p.n, notation, words));
                json_close(w, '}');
        }
        json_close(w, ']');
        json_close(w, '}');
}
