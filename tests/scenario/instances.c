/* instances.c - stories of several instances on one store, of which some die or stall. */
#include "venue.h"

static size_t number_read(World *w, Text word, size_t max)
{
        int64_t number;
        if (!text_integer(word, &number) || number < 1 || number > (int64_t)max)
                fail(w, "expected a number from 1 to %zu", max);
        return (size_t)number;
}

void do_instances(World *w, StoryLine *line)
{
        w->has_instances = true;
        w->instance = 0;
        w->stage.instance_count = number_read(w, line->stars[0], STAGE_INSTANCES_MAX);
        w->stage.lease = span_times(SPAN_SECOND, 10);
        world_restart(w);
        world_settle(w);
}

void do_one_machine(World *w, StoryLine *line UNUSED)
{
        if (w->stage.instance_count == 0)
                return;
        w->stage.instance_count = 0;
        world_restart(w);
        world_settle(w);
}

static void instance_stop(World *w, size_t instance)
{
        w->stage.instances[instance].presence = (Presence){ .is_stopping = true, .is_leaving = true };
        stage_switch(&w->stage, instance);
        world_turn(w);
        stage_instance_kill(&w->stage, instance);
}

void do_instance(World *w, StoryLine *line)
{
        const size_t instance = number_read(w, line->stars[0], w->stage.instance_count) - 1;
        const Text does = words_join(w, line->rest, line->rest_count);
        StageInstance *one = &w->stage.instances[instance];
        if (text_is(does, "gets what follows"))
                w->instance = instance;
        else if (text_is(does, "is killed"))
                stage_instance_kill(&w->stage, instance);
        else if (text_is(does, "stops") && one->engine)
                instance_stop(w, instance);
        else if (text_is(does, "starts") && !one->engine)
                check(w, stage_instance_start(&w->stage, instance), "start");
        else if (text_is(does, "stalls") || text_is(does, "wakes up"))
                one->is_stalled = text_is(does, "stalls");
        else if (text_is(does, "reaches no receiver"))
                w->cut_off |= 1U << instance;
        else if (text_is(does, "would read the mailbox"))
                one->presence.duties = 1U << DUTY_MAILBOX;
        else
                fail(w, "this instance cannot do that");
        w->stalled |= one->is_stalled ? 1U << instance : 0;
        one->listens = true;
        world_settle(w);
}

void do_expect_sender(World *w, StoryLine *line)
{
        size_t sender = 0;
        for (size_t i = 0; i < w->told_count; i++)
                if (w->told[i].words.data == w->words.data)
                        sender = w->told[i].instance + 1;
        if (sender != number_read(w, line->stars[0], w->stage.instance_count))
                fail(w, "it came from instance %zu", sender);
}

/* As each of them believes, also one that is stalled. */
void do_expect_duty(World *w, StoryLine *line)
{
        const MonoTime now = { w->stage.now.us - w->jumped.us - w->booted_at.us };
        Buffer who = buffer_in(w->arena);
        for (size_t i = 0; i < w->stage.instance_count; i++)
                if (w->stage.instances[i].tenure.duties != 0 && mono_before(now, w->stage.instances[i].tenure.until))
                        buffer_putf(&who, "%s%zu", who.len > 0 ? " and " : "", i + 1);
        const Text found = who.len > 0 ? buffer_text(&who) : TEXT("nobody");
        if (!text_equal(found, line->stars[0]))
                fail(w, "it is read by " TEXT_F, TEXT_ARG(found));
}
