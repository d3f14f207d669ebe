/* silences.c - silences are begun, extended, ended and listed. */
#include "answers.h"
#include "jobs/commands.h"
#include "store/silences.h"

static int silence_write(Request *q, Session *session, const Silence *s)
{
        int64_t held = 0;
        int r = store_count_silenced(session_store(session), s->number, &held);
        json_object(&q->json, J_INTEGER("silence", s->number), J_WORD("state", silence_state_text(s->state)),
                    J_TEXT("scope", silence_scope(s, q->arena)), J_TEXT("rule", s->rule), J_TEXT("source", s->source),
                    J_TEXT("territory", s->territory), J_TEXT("customer", s->customer), J_TEXT("unit", s->unit),
                    J_TEXT("author", s->author), J_TEXT("reason", s->reason), J_TIME("began_at", s->began_at),
                    J_TIME("remind_at", s->remind_at), J_TIME("until", s->until), J_TEXT("changed_by", s->changed_by),
                    J_INTEGER("cases_held", held));
        return r;
}

/* In the author's time zone; a day alone is its next beginning. */
static bool take_end(Request *q, const Config *config, Text author, Text until, WallTime now, WallTime *ret)
{
        const Person *by = roster_person(&config->roster, author, now);
        const TimeContext context = { by ? by->zone : config->zone, now };
        FutureTime t = { 0 };
        if (until.data && !request_time_read(q, "until", until, &context, &t))
                return false;
        *ret = t.is_weekday && !wall_before(now, t.at) ? zone_day_begins(context.zone, t.day + 7) : t.at;
        return true;
}

static void silence_store(Request *q, Silence s, Text until, Session *session, WallTime now)
{
        const char *refusal;
        if (!arguments_are_storable(q) || !take_end(q, session_config(session), s.author, until, now, &s.until))
                return;
        if (silence_request(session, &s, now, q->arena, &refusal) < 0)
                request_fail(q, ERROR_TEMPORARY, "could not store the silence%s: %s",
                             store_doubt(session_store(session)) ? "" : ", so nothing was changed",
                             store_error(session_store(session)));
        else if (refusal)
                request_misused(q, text_from(refusal));
        else
                (void)!store_answered(q, session, silence_write(q, session, &s));
}

void command_silence(Request *q, const SilenceArgs *a, Session *session, WallTime now)
{
        const Silence s = { .state = SILENCE_RUNS,
                            .rule = a->rule,
                            .source = a->source,
                            .territory = a->territory,
                            .customer = a->customer,
                            .unit = a->unit,
                            .author = a->by,
                            .reason = a->reason };
        silence_store(q, s, a->until, session, now);
}

void command_silence_extend(Request *q, const SilenceExtendArgs *a, Session *session, WallTime now)
{
        const Silence s = { .number = a->number, .state = SILENCE_RUNS, .author = a->by };
        silence_store(q, s, a->until, session, now);
}

void command_silence_end(Request *q, const SilenceEndArgs *a, Session *session, WallTime now)
{
        const Silence s = { .number = a->number, .state = SILENCE_ENDING, .author = a->by };
        silence_store(q, s, TEXT_NONE, session, now);
}

void command_silences(Request *q, const SilencesArgs *a, Session *session, WallTime now UNUSED)
{
        Silence *rows;
        int count = store_silences(session_store(session), a->all, q->arena, &rows), r = count;
        json_open(&q->json, '[');
        for (int i = 0; i < count && r >= 0; i++)
                r = silence_write(q, session, &rows[i]);
        json_close(&q->json, ']');
        (void)!store_answered(q, session, r);
}
