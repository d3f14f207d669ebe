/* company.c - the instances that share the store: what this one says of itself in its row, and all of them for status. */
#include <stdlib.h>

#include "base/clock.h"
#include "parts.h"
#include "store/instances.h"

enum {
        SKEW_SECONDS_MAX = 5,
        PARTITIONS_BYTES_MAX = 200, /* of their names; the row is written every few seconds */
};

static int64_t skew_seconds(void)
{
        const int64_t us = clock_skew().us;
        return (us + (us < 0 ? -SPAN_SECOND.us : SPAN_SECOND.us) / 2) / SPAN_SECOND.us;
}

/* Absent: it is too little to speak of. */
static Text skew_words(Arena *arena)
{
        const int64_t seconds = skew_seconds();
        if (llabs(seconds) <= SKEW_SECONDS_MAX)
                return TEXT_NONE;
        return arena_join(arena, span_text(arena, span_times(SPAN_SECOND, llabs(seconds))),
                          seconds > 0 ? TEXT(" ahead") : TEXT(" behind"));
}

bool service_files_differ(const Service *s)
{
        return !text_equal(s->own->edition.mark, s->config->edition.mark);
}

Text service_skipped_absences(const Service *s)
{
        return s->config->skipped_absences.data ? s->config->skipped_absences : s->own->skipped_absences;
}

/* "answers 0 1 2, acts 0" */
static void partitions_write(const Service *s, JsonWriter *w, Arena *arena)
{
        Buffer names = buffer_in(arena);
        Text topic = TEXT_NONE;
        int64_t count = 0, lag = 0;
        for (PartitionView view = { 0 }; intake_partition_next(feed_intake(s->feed), &view); count++) {
                if (view.next_offset >= 0)
                        lag += MAX_OF(view.end_offset - view.next_offset, INT64_C(0));
                if (names.len > PARTITIONS_BYTES_MAX)
                        continue;
                if (!text_equal(topic, view.topic))
                        buffer_putf(&names, "%s" TEXT_F, topic.data ? ", " : "", TEXT_ARG(view.topic));
                topic = view.topic;
                buffer_putf(&names, " %d", view.partition);
        }
        if (names.len > PARTITIONS_BYTES_MAX)
                buffer_put_literal(&names, " ...");
        json_members(w, J_INTEGER("partitions", count), J_TEXT("reads", buffer_text(&names)), J_INTEGER("lag", lag),
                     J_BOOL("is_in_group", intake_share(feed_intake(s->feed)).is_dealt));
}

void company_tick(Service *s)
{
        if (!service_is_shared(s))
                return;
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Text skew = skew_words(arena);
        if (skew.data && !s->told_skew)
                notice_log(NOTICE_CLOCK_APART, ABOUT_NOTHING, "this machine's clock is " TEXT_F, TEXT_ARG(skew));
        if (service_files_differ(s) && !s->told_difference)
                notice_log(NOTICE_CONFIG_DIFFERS, ABOUT_NOTHING, "local version " TEXT_F ", active version " TEXT_F,
                           TEXT_ARG(s->own->edition.mark), TEXT_ARG(s->config->edition.mark));
        s->told_skew = skew.data != NULL;
        s->told_difference = service_files_differ(s);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        partitions_write(s, &w, arena);
        json_field_text(&w, "clock", skew);
        const Problems problems = service_problems(s, arena);
        problems_write_shared(&problems, &w);
        json_close(&w, '}');
        committer_describe(s->committer, s->own->edition.mark, buffer_text(&b));
}

/* ---- all of them ------------------------------------------------------------------------------------------------ */

Company company_find(Store *store, WallTime now, Arena *arena)
{
        Company c = { 0 };
        const int count = store_is_shared(store) ? store_instances(store, arena, &c.instances) : 0;
        if (count <= 0)
                return c;
        for (int i = 0; i < count; i++)
                if (wall_before(now, c.instances[i].expires_at))
                        c.instances[c.count++] = c.instances[i];
        c.lease_count = store_leases(store, arena, &c.leases);
        return c;
}

bool company_is_self(const Service *s, const InstanceRow *row)
{
        return text_equal(row->name, s->started_with->postgresql.instance);
}

bool company_differs(const Service *s, const InstanceRow *row)
{
        return company_is_self(s, row) ? service_files_differ(s)
                                       : row->config.data && !text_equal(row->config, s->config->edition.mark);
}

void company_status(const Service *s, JsonWriter *w)
{
        const Company *c = &s->overview.company;
        if (!service_is_shared(s))
                return;
        json_field_text(w, "configuration", s->config->edition.mark);
        json_field_open(w, "instances", '[');
        for (size_t i = 0; i < c->count; i++) {
                const InstanceRow *row = &c->instances[i];
                json_open(w, '{');
                json_members(w, J_TEXT("name", row->name), J_BOOL("is_this", company_is_self(s, row)),
                             J_TEXT("version", row->version), J_TIME("started_at", row->started_at),
                             J_TIME("seen_at", row->seen_at), J_TEXT("files", row->config),
                             J_BOOL("differs", company_differs(s, row)), J_RAW("state", row->state));
                json_field_open(w, "leases", '[');
                for (int j = 0; j < c->lease_count; j++)
                        if (c->leases[j].instance == row->id)
                                json_object(w, J_TEXT("name", c->leases[j].name));
                json_close(w, ']');
                json_close(w, '}');
        }
        json_close(w, ']');
}
