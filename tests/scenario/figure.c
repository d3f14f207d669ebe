/* figure.c - what a report says at this moment of a story. */
#include "access/link.h"
#include "control/command_line.h"
#include "render/view.h"
#include "stats/figures.h"
#include "venue.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

static FigureQuery query_of(const World *w, const StoryLine *line)
{
        FigureQuery query = { .now = w->stage.now };
        int64_t days;
        if (text_integer(option_of(line, "days"), &days))
                query.from = wall_sub(query.now, span_times(SPAN_DAY, days));
        if (text_integer(option_of(line, "days_ago"), &days))
                query.ago = span_times(SPAN_DAY, days);
        for (Grouping by = BY_REP; by < BY_MAX && !query.name.data; by++) {
                query.name = option_of(line, grouping_text(by));
                query.scope = query.name.data ? by : BY_NOTHING;
        }
        query.reader.reads_all = query.scope == BY_ACCOUNT;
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
        FigureQuery query = query_of(w, line);
        if (query.scope == BY_REP) { /* as the table by person shows it */
                query.by[0] = BY_REP;
                query.scope = BY_NOTHING;
        }
        check(w,
              figures_make(session_store(w->stage.session), session_config(w->stage.session), &query, w->arena, &table),
              "count");
        const Figure *f = query.by[0] ? &(Figure){ 0 } : &table.all.of[id];
        for (size_t i = 0; i < table.by[0].count; i++)
                if (text_equal(table.by[0].items[i].name, query.name))
                        f = &table.by[0].items[i].of[id];
        Text said = quantity_text(FIGURE_KINDS[id].quantity, f->estimate.value, &(Notation){ .is_for_programs = true }, w->arena);
        said = !f->is_enough ? TEXT("hidden") : said.data ? said : TEXT("unknown");
        if (!text_equal(said, line->stars[1]) || n != f->estimate.n)
                fail(w, "%s is " TEXT_F " of %lld", FIGURE_KINDS[id].key, TEXT_ARG(said), (long long)f->estimate.n);
}

void zone_apply(const World *w)
{
        must(setenv("TZ", arena_text(w->arena, w->zone->name).data, 1) == 0);
        tzset();
}

Text command_play(World *w, StoryLine *line, Buffer *said)
{
        const Backend backend = { .config = &w->stage.config, .stage = &w->stage };
        const JsonValue *root;
        Request q;
        zone_apply(w);
        request_init(&q, &backend, w->arena, NULL, NULL);
        q.interface = INTERFACE_CLI;
        Text words[8];
        size_t count = 0;
        for (Text rest = line->stars[0]; count < COUNT_OF(words) && text_split(&rest, ' ', &words[count]);)
                count++;
        if (!command_line_read(&q, words, count))
                fail(w, "expected a command");
        const Text person = option_of(line, "as");
        const Principal principal =
                person.data ? principal_at_work(w->stage.session, person, w->stage.now) : PRINCIPAL_OF_ADMINISTRATOR;
        command_run(&principal, &q);
        const Text reply = command_line_reply(&q, w->stage.config);
        must(json_read_in(w->arena, reply, &root) == JSON_FAULT_NONE);
        view_put(said, q.error == 0 ? q.command->view : "{reason:prose}", root);
        return reply;
}

void do_print_reply(World *w, StoryLine *line)
{
        Buffer said = buffer_in(w->arena);
        printf(TEXT_F "\n", TEXT_ARG(text_trim(command_play(w, line, &said))));
}

void do_expect_verb(World *w, StoryLine *line)
{
        Buffer said = buffer_in(w->arena);
        const Text reply = command_play(w, line, &said);
        if (memchr(line->stars[1].data, '{', line->stars[1].len)) /* the expected text is JSON, without its quotes */
                for (size_t i = 0; i < reply.len; i++)
                        buffer_put(&said, (Text){ reply.data + i, reply.data[i] != '"' });
        if (!memmem(said.data, said.len, line->stars[1].data, line->stars[1].len))
                fail(w, "it says:\n" TEXT_F, TEXT_ARG(buffer_text(&said)));
}
