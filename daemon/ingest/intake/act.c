/* act.c - records of kafka.acts: what people did, told by other systems. They take the road of all acts, but in the
 * transaction of their offsets; and what is refused is set aside with its record. */
#include <stdio.h>

#include "feeding.h"
#include "store/dead_letters.h"

static Act *act_of(const Feed *f, DeadLetterRow *record, Arena *arena)
{
        Act *act = arena_new_of(arena, Act);
        record->reason = text_from(f->ops->act(f->userdata, record, arena, act));
        act->record = record;
        return act;
}

void act_read(Feed *f, const Record *record)
{
        Arena *arena = committer_arena(f->committer);
        DeadLetterRow *kept = arena_new_of(arena, DeadLetterRow);
        *kept = record_letter(record, arena);
        committer_add(f->committer, INPUT_ACT)->act = act_of(f, kept, arena);
        f->acts_gathered++;
}

void feed_note_act(const Act *act)
{
        const Place *at = &act->record->place;
        if (!act->is_done && act->record->row == 0)
                notice_log(NOTICE_ACT_REFUSED, about_record(at->topic, at->partition, at->offset),
                           "\"" TEXT_F "\" partition %d, offset %lld", TEXT_ARG(at->topic), at->partition,
                           (long long)at->offset);
}

/* ---- from its dead letter --------------------------------------------------------------------------------------- */

typedef struct Again {
        Arena *arena; /* holds this, and the act */
        Replay *replay;
        DeadLetterRow record;
} Again;

static void again_done(void *userdata, Act *act)
{
        const Again *again = userdata;
        Replay *replay = again->replay;
        replay->replayed += act->is_done;
        replay->refused += !act->is_done;
        if (!act->is_done)
                (void)snprintf(replay->refusal, sizeof(replay->refusal), TEXT_F,
                               TEXT_ARG(text_cut(text_from(act->reason), sizeof(replay->refusal) - 1)));
        (void)arena_free(again->arena);
}

void act_again(Replay *replay, const DeadLetterRow *row)
{
        const Feed *f = replay->feed;
        Arena *arena = arena_new(4096);
        Again *again = arena_new_of(arena, Again);
        *again = (Again){ arena, replay, *row };
        again->record.place.topic = f->config->acts->topic;
        mark_set(f->mark, &again->record.place);
        Act *act = act_of(f, &again->record, arena);
        mark_clear(f->mark);
        act->done = again_done;
        act->userdata = again;
        committer_add(f->committer, INPUT_ACT)->act = act;
}
