#include "cases/case_log.h"

#include "deliver/cloud_event.h"

typedef struct CaseLogLine {
        struct CaseLogLine *next;
        NoticeId notice;
        int64_t case_number;
        Text detail;
} CaseLogLine;

/* Returns the log message for the event, chosen by its published type, or NOTICE_MAX if the event is not logged. */
static NoticeId event_notice(const Case *before, const CaseEvent *event, const CaseOutcome *outcome)
{
        static const struct {
                const char *type;
                NoticeId notice;
        } LOGGED[] = {
                { "case.opened", NOTICE_CASE_OPENED },       { "case.escalated", NOTICE_CASE_ESCALATED },
                { "case.contacted", NOTICE_CASE_CONTACTED }, { "case.closed", NOTICE_CASE_CLOSED },
                { "case.reopened", NOTICE_CASE_REOPENED },
        };
        const char *type = cloud_event_type(before, event, outcome);
        for (size_t i = 0; i < COUNT_OF(LOGGED); i++)
                if (strcmp(type, LOGGED[i].type) == 0)
                        return event->kind == EVENT_UNDO ? NOTICE_CASE_UNDONE : LOGGED[i].notice;
        return NOTICE_MAX;
}

static void labelled_value_append(Buffer *b, Text label, Text value)
{
        if (value.len == 0)
                return;
        buffer_put(b, label);
        buffer_put(b, value);
}

static Text log_line_text(NoticeId notice, const CaseEvent *event, const CaseOutcome *outcome, Arena *arena)
{
        const Case *c = &outcome->next;
        Buffer b = buffer_in(arena);
        buffer_put_char(&b, '#');
        buffer_put_integer(&b, c->number);
        if (c->is_drill || c->mode != MODE_LIVE)
                buffer_putf(&b, " (%s)", c->is_drill ? "drill" : case_mode_text(c->mode));
        labelled_value_append(&b, TEXT(", owner "), c->owner);
        if (notice == NOTICE_CASE_OPENED)
                labelled_value_append(&b, TEXT(", rule "), c->rule);
        else if (notice == NOTICE_CASE_CLOSED)
                labelled_value_append(&b, TEXT(", outcome "), c->outcome);
        else if (notice == NOTICE_CASE_UNDONE)
                labelled_value_append(&b, TEXT(", now "), text_from(case_state_text(c->state)));
        for (size_t i = 0; notice == NOTICE_CASE_ESCALATED && i < outcome->tell_count; i++) {
                if (outcome->tells[i].why == RECIPIENT_OWNER)
                        continue;
                labelled_value_append(&b, TEXT(", to "), outcome->tells[i].recipient);
                if (outcome->tells[i].message == MESSAGE_ALERT_FAILED)
                        buffer_put(&b, TEXT(" (the owner's alert was not delivered)"));
        }
        if (event->door.data)
                labelled_value_append(&b, TEXT(", by "), event->by);
        return buffer_text(&b);
}

void case_log_collect(Batch *batch, const Case *before, const CaseEvent *event, const CaseOutcome *outcome)
{
        const NoticeId notice = batch->is_played ? NOTICE_MAX : event_notice(before, event, outcome);
        if (notice == NOTICE_MAX)
                return;
        BatchCounts *done = &batch->result.figures;
        CaseLogLine *line = arena_new_of(batch->arena, CaseLogLine);
        *line = (CaseLogLine){ NULL, notice, outcome->next.number,
                               log_line_text(notice, event, outcome, batch->arena) };
        *(done->last_line ? &done->last_line->next : &done->first_line) = line;
        done->last_line = line;
}

void case_log_write(CaseLog *log, const Batch *committed)
{
        for (const CaseLogLine *line = committed->result.figures.first_line; line; line = line->next)
                if (++log->counts[line->notice] <= CASE_LOG_LINES_MAX)
                        notice_log_unlimited(line->notice, (NoticeAbout){ .case_number = line->case_number },
                                             line->detail);
}

void case_log_flush(CaseLog *log, MonoTime now, bool is_end)
{
        if (!is_end && mono_before(now, log->minute_ends_at))
                return;
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        for (NoticeId id = 0; id < NOTICE_MAX; id++)
                if (log->counts[id] > CASE_LOG_LINES_MAX)
                        notice_log_unlimited(NOTICE_CASES_NOT_LOGGED, ABOUT_NOTHING,
                                             arena_textf(arena, "suppressed %lld of %lld \"%s\" lines",
                                                         (long long)log->counts[id] - CASE_LOG_LINES_MAX,
                                                         (long long)log->counts[id], notice_row(id)->subject));
        *log = (CaseLog){ .minute_ends_at = mono_add(now, SPAN_MINUTE) };
}
