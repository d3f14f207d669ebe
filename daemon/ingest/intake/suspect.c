/* suspect.c - a record that the process dies of is not judged for ever, and none that is innocent is ever set aside.
 * A death says little of the record that was being judged (mark.h): to judge takes memory, so that is when the kernel
 * ends a process that has too much. It is under suspicion from then on, noted in the store, and a process of its own
 * tries it (trial.c) before this one judges it again. Its partition stands meanwhile, the others go on. */
#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "feeding.h"
#include "store/offsets.h"

/* ---- after a death ---------------------------------------------------------------------------------------------- */

static int death_note(Store *store, const MarkedRecord *left)
{
        Text topic = text_from(left->topic);
        int r = store_begin(store);
        if (r >= 0)
                r = store_attempt_add(store, topic, left->partition, left->offset);
        r = store_end(store, r);
        if (r < 0)
                return r;
        notice_log(NOTICE_DIED_OF_RECORD, about_record(topic, left->partition, left->offset),
                   "\"" TEXT_F "\" partition %d, offset %lld", TEXT_ARG(topic), left->partition,
                   (long long)left->offset);
        return 0;
}

int death_load(Feed *f, Store *store)
{
        MarkedRecord left;
        f->mark = mark_open(f->config->control_socket, clock_wall(), &left);
        return left.offset >= 0 ? death_note(store, &left) : 0;
}

/* ---- suspects --------------------------------------------------------------------------------------------------- */

Suspect *suspect_find(const Feed *f, const Place *place)
{
        if (!number_set_has(&f->suspect_offsets, place->offset + 1)) /* asked for each record */
                return NULL;
        for (size_t i = 0; i < f->suspect_count; i++)
                if (f->suspects[i].at.offset == place->offset && f->suspects[i].at.partition == place->partition &&
                    text_is(place->topic, f->suspects[i].at.topic))
                        return &f->suspects[i];
        return NULL;
}

void suspect_add(Feed *f, const Place *place)
{
        if (suspect_find(f, place))
                return;
        f->suspects = reallocarray(f->suspects, f->suspect_count + 1, sizeof(*f->suspects));
        must(f->suspects != NULL);
        Suspect *suspect = &f->suspects[f->suspect_count++];
        *suspect = (Suspect){ .at = { .partition = place->partition, .offset = place->offset } };
        (void)snprintf(suspect->at.topic, sizeof(suspect->at.topic), TEXT_F, TEXT_ARG(place->topic));
        number_set_add(&f->suspect_offsets, place->offset + 1); /* from 1 on */
}

static void suspect_tried(void *userdata, const Place *place, bool kills)
{
        Feed *f = userdata;
        Suspect *suspect = suspect_find(f, place);
        Bookmark *b = bookmark_find(f, place->topic, place->partition);
        if (suspect)
                suspect->state = kills ? SUSPECT_KILLS : SUSPECT_INNOCENT;
        if (b && b->is_held)
                bookmark_resume(f, b);
}

void suspect_try(Feed *f, Bookmark *b, const Record *record)
{
        const RecordContext context = record_context(record, f->decoding);
        const Text missing = record_missing_schema(record->source, record->value, context, f->decoding);
        if (missing.data) { /* without it the trial would prove nothing */
                schema_await(f, b, missing);
                return;
        }
        b->is_held = f->wants_hold = true;
        trial_start(f, record->source, &record->place, record->value, context, suspect_tried, f);
}

void poison_note(const Place *at)
{
        notice_log(NOTICE_POISON, about_record(at->topic, at->partition, at->offset),
                   "\"" TEXT_F "\" partition %d, offset %lld", TEXT_ARG(at->topic), at->partition,
                   (long long)at->offset);
}

/* ---- deaths ----------------------------------------------------------------------------------------------------- */

static const Span REMINDER = { INT64_C(60) * 60 * 1000000 };

/* A service that dies again and again, each time started anew, looks well at any moment: so it says so until it has
 * lived for some time. */
void deaths_tick(Feed *f)
{
        char time[ISO8601_BYTES];
        WallTime now = clock_wall();
        Deaths *deaths = mark_live(f->mark, now);
        if (!deaths_are_many(deaths) ||
            (wall_is_set(deaths->told_at) && wall_since(now, deaths->told_at).us < REMINDER.us))
                return;
        deaths->told_at = now;
        Text since = wall_format(deaths->first_at, time);
        notice_log(NOTICE_DIES_OFTEN, ABOUT_NOTHING, "%lld crashes since " TEXT_F, (long long)deaths->count,
                   TEXT_ARG(since));
}
