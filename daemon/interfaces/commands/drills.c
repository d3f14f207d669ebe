/* drills.c - a drill is begun, and how far each has come. */
#include <errno.h>

#include "answers.h"
#include "jobs/commands.h"
#include "store/drills.h"

static void drill_write(JsonWriter *w, const DrillRow *d)
{
        const char *state = d->fault.data ? "failed" : wall_is_set(d->told_at) ? "passed" : "under-way";
        json_object(w, J_INTEGER("drill", d->row), J_WORD("state", state), J_TIME("began_at", d->began_at),
                    J_TIME("read_at", d->read_at), J_INTEGER("case", d->case_number), J_TIME("told_at", d->told_at),
                    J_TIME("until", d->until), J_TEXT("fault", d->fault));
}

void command_drill(Request *q, const DrillArgs *a UNUSED, Session *session, WallTime now)
{
        DrillRow d;
        int r = drill_request(session, now, q->arena, &d);
        if (r == -ENOENT)
                request_fail(q, ERROR_CONFIG,
                             "no drill is configured; add this to closedloopd.conf: drill = { source = \"NAME\"; "
                             "answer = \"FILE\"; };");
        else if (r < 0)
                request_fail(q, ERROR_TEMPORARY, "could not store the drill: %s", store_error(session_store(session)));
        else
                drill_write(&q->json, &d);
}

void command_drills(Request *q, const DrillsArgs *a UNUSED, Session *session, WallTime now UNUSED)
{
        enum {
                NEWEST = 20
        };
        DrillRow *rows;
        int count = store_drills(session_store(session), NEWEST, q->arena, &rows);
        json_open(&q->json, '[');
        for (int i = 0; i < count; i++)
                drill_write(&q->json, &rows[i]);
        json_close(&q->json, ']');
        (void)!store_answered(q, session, count);
}
