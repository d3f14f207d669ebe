/* dumping.c - scenario --dump: the hooks and statements that write a scenario's dump. See tests/compare/dump.h. */
#include "../compare/dump.h"
#include "commands/digest.h"
#include "venue.h"

static struct {
        Text rest; /* the lines of the scenario that are not in the dump yet */
        int line;  /* the number of the last one that is */
        StageHooks hooks;
} dumping;

/* No hook is called for a line as such, so the lines up to the present one are written before any other record. */
static void lines_dump(const World *w)
{
        for (Text text; dumping.line < w->line && text_split(&dumping.rest, '\n', &text);) {
                dumping.line++;
                if (text_trim(text).len > 0 && !text_starts(text, TEXT("#")))
                        dump_record("input", J_INTEGER("line", dumping.line), J_TEXT("text", text));
        }
}

Text dumping_begin(const char *file, Text story, Arena *arena)
{
        dump_begin(text_from(file));
        dumping.rest = arena_join(arena, story, TEXT("\ndump the tables\n"));
        dumping.line = 0;
        return dumping.rest;
}

static void on_prepare(void *userdata, Batch *batch)
{
        lines_dump(userdata);
        dumping.hooks.prepare(userdata, batch);
}

void dumping_attach(World *w)
{
        dumping.hooks = w->stage.hooks;
        w->stage.hooks.prepare = on_prepare;
        dump_attach(&w->stage);
}

static void message_complete(World *w, const Delivery *d)
{
        if (d->about->digest)
                digest_fill(d, w->stage.session, w->stage.now);
}

static void access_dump(World *w)
{
        lines_dump(w);
        dump_access(&w->stage);
}

static void failure_dump(World *w)
{
        lines_dump(w);
        dump_record("failure", J_TEXT("text", buffer_text(w->said)));
        dump_tables(&w->stage);
}

void dumping_configure(Venue *venue)
{
        venue->turned = venue->waited = NULL;
        venue->waits = NULL;
        venue->sends = message_complete;
        venue->rests = access_dump;
        venue->failed = failure_dump;
}

void do_dump_tables(World *w, StoryLine *line UNUSED)
{
        lines_dump(w);
        dump_tables(&w->stage);
}

void do_dump_pages(World *w, StoryLine *line UNUSED)
{
        lines_dump(w);
        dump_pages(&w->stage);
}

void do_dump_reply(World *w, StoryLine *line)
{
        Buffer text = buffer_in(w->arena);
        lines_dump(w);
        const Text reply = text_trim(command_play(w, line, &text));
        dump_record("reply", J_RAW("json", reply), J_TEXT("text", buffer_text(&text)));
}

void do_dump_plan(World *w, StoryLine *line)
{
        Change change;
        Buffer text = buffer_in(w->arena);
        CLEANUP(config_unrefp) Config *config = w->venue->config(w, line->stars[0]);
        lines_dump(w);
        must(change_plan(w->stage.session, config, w->stage.now, w->arena, &change) >= 0);
        change_put(&change, &text);
        dump_record("plan", J_TEXT("text", buffer_text(&text)));
}

void do_rollbacks(World *w UNUSED, StoryLine *line)
{
        dump_set_rollbacks(text_is(line->words[1], "fail"));
}
