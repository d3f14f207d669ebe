/* figure.c - what a report says at this moment of a story. */
#include "report/figures.h"
#include "venue.h"

static FigureQuery query_of(const World *w, const StoryLine *line)
{
        FigureQuery query = { .now = w->stage.now, .sees_others = true };
        int64_t days;
        if (text_integer(option_of(line, "days"), &days))
                query.from = wall_sub(query.now, span_times(SPAN_DAY, days));
        for (Grouping by = BY_REP; by < BY_MAX && !query.name.data; by++) {
                query.name = option_of(line, grouping_text(by));
                query.scope = query.name.data ? by : BY_NOTHING;
        }
        return query;
}

void do_expect_figure(World *w, StoryLine *line)
{
        FigureTable table;
        FigureId id = 0;
        int64_t n;
        while (id < FIGURE_MAX && !text_is(line->stars[0], FIGURE_KINDS[id].key))
                id++;
        if (id == FIGURE_MAX || !text_integer(line->stars[2], &n))
                fail(w, "expected the name of a figure, and its number of cases");
        const FigureQuery query = query_of(w, line);
        check(w, figures_make(turn_store(w->stage.turn), turn_config(w->stage.turn), &query, w->arena, &table),
              "count");
        const Figure *f = &table.all.of[id];
        Text said = quantity_text(FIGURE_KINDS[id].quantity, f->estimate.value, &(Notation){ 0 }, w->arena);
        said = !f->is_enough ? TEXT("hidden") : said.data ? said : TEXT("unknown");
        if (!text_equal(said, line->stars[1]) || n != f->estimate.n)
                fail(w, "%s is " TEXT_F " of %lld", FIGURE_KINDS[id].key, TEXT_ARG(said), (long long)f->estimate.n);
}
