#include "commands/request.h"

#include <errno.h>
#include <stdarg.h>

#include "base/clock.h"
#include "commands/parameter.h"
#include "rehearsal/stage.h"

void request_init(Request *q, const Backend *backend, Arena *arena, void (*answered)(Request *q), void *userdata)
{
        *q = (Request){ backend, arena, answered, userdata, .data = buffer_in(arena), .about = buffer_in(arena) };
        q->json = json_writer(&q->data);
        q->names = buffer_in(arena);
}

void request_names_add(Request *q, const Roster *roster)
{
        if (roster->leavers)
                request_names_add(q, roster->leavers);
        for (size_t i = 0; i < roster->person_count; i++) {
                buffer_put(&q->names, q->names.len > 0 ? TEXT(",") : TEXT(""));
                JsonWriter w = json_writer(&q->names);
                json_object(&w, J_TEXT("id", roster->persons[i].id), J_TEXT("name", roster->persons[i].name));
        }
}

void request_end(Request *q)
{
        if (q->answered)
                q->answered(q);
}

static void request_callback_run(void *userdata, Session *session, WallTime now)
{
        Request *q = userdata;
        q->run(q, session, now);
}

static void request_continue_or_end(void *userdata)
{
        Request *q = userdata;
        q->is_quick = !q->then;
        (q->then ? q->then : request_end)(q);
}

static bool client_has_left(void *userdata)
{
        const Request *q = userdata;
        return q->has_left && q->has_left(q->client);
}

static void on_query_failed(void *userdata, int error)
{
        Request *q = userdata;
        const char *reason = "cancelled: the client closed the connection";
        if (error == -EBUSY)
                reason = "busy: too many reports and searches are waiting; try again in a minute";
        else if (error == -ETIMEDOUT)
                reason = "the query exceeded store.query_timeout; choose a shorter period or try again later";
        q->about.len = 0;
        (void)request_fail(q, ERROR_TEMPORARY, "%s", reason);
        request_end(q);
}

static void query_submit(void *userdata)
{
        static const ViewerClient CLIENT = { client_has_left, on_query_failed };
        Request *q = userdata;
        const Call call = { request_callback_run, request_continue_or_end, q };
        if (q->is_long)
                viewer_ask_for(q->backend->viewer, *q->backend->config, call, &CLIENT);
        else
                viewer_ask_short(q->backend->viewer, *q->backend->config, call);
}

void request_update(Request *q, RequestRun run)
{
        q->run = run;
        q->is_quick = true;
        if (!q->backend->stage) {
                committer_call(q->backend->committer, (Call){ request_callback_run, request_continue_or_end, q });
                return;
        }
        run(q, q->backend->stage->session, q->backend->stage->now);
        request_continue_or_end(q);
}

/* Pending delivery results are committed before the query runs, so that somebody who has just received a
 * notification sees it recorded as accepted. */
void request_query(Request *q, RequestRun run)
{
        q->run = run;
        q->is_quick = !q->is_long;
        if (q->backend->stage)
                request_update(q, run);
        else if (committer_has_results(q->backend->committer))
                committer_call(q->backend->committer, (Call){ .done = query_submit, .userdata = q });
        else
                query_submit(q);
}

void request_query_more(Request *q, RequestRun run)
{
        q->run = run;
        viewer_ask(q->backend->viewer, *q->backend->config, (Call){ request_callback_run, request_continue_or_end, q });
}

bool request_fail(Request *q, RequestError error, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        q->error = error;
        q->data.len = 0;
        q->reason = arena_textv(q->arena, format, args);
        va_end(args);
        return false;
}

bool request_misused(Request *q, Text reason)
{
        q->is_misused = true;
        return request_fail(q, ERROR_USAGE, TEXT_F, TEXT_ARG(reason));
}

/* If the person's start date is in the future, fails the request with that date and returns true. */
bool request_fail_joiner(Request *q, RequestError error, const Roster *roster, Text id, WallTime now)
{
        const Text start = roster_start_text(roster, id, now, q->arena);
        return start.data && !request_fail(q, error, TEXT_F, TEXT_ARG(start));
}

bool request_fail_stranger(Request *q, RequestError error, const char *option, const Roster *roster, Text id)
{
        const Suggestion nearest = roster_suggestion(roster, id, clock_wall());
        return request_fail(q, error, "%snobody in people.csv has the ID %s%s", option, report_quote(q->arena, id),
                            suggestion_text(&nearest, q->arena));
}

bool request_time_read(Request *q, const char *option, Text value, const TimeContext *context, FutureTime *ret)
{
        const char *fault = future_time_read(value, context, q->arena, ret);
        if (fault)
                return request_fail(q, ERROR_USAGE, "--%s \"" TEXT_F "\" %s", option, TEXT_ARG(value), fault);
        return true;
}

/* Returns true if the store's result `r` is not an error. Otherwise fails the request and returns false. */
bool store_answered(Request *q, Session *session, int r)
{
        const int64_t *number = q->command ? arguments_find(q, PARAMETER_CASE) : NULL;
        if (r == -ENOENT)
                return number ? request_fail(q, ERROR_NOT_FOUND, "there is no case %lld", (long long)*number)
                              : request_fail(q, ERROR_NOT_FOUND, "not found");
        return r >= 0 ||
               request_fail(q, ERROR_IO, "could not read the database: %s", store_error(session_store(session)));
}

Text request_refusal(const Request *q)
{
        return q->act.reason ? arena_text(q->arena, text_from(q->act.reason)) : q->reason;
}

Text request_plain_reason(const Request *q)
{
        Buffer b = buffer_in(q->arena);
        for (Text rest = q->reason, word; text_split(&rest, ' ', &word);) {
                const bool is_option = word.len > 2 && text_starts(word, TEXT("--")) && char_is_letter(word.data[2]);
                buffer_put(&b, text_from_offset(word, is_option ? 2 : 0));
                buffer_put(&b, rest.data ? TEXT(" ") : TEXT(""));
        }
        return buffer_text(&b);
}

Notation request_notation(const Request *q, const Language *language, Text currency)
{
        return (Notation){ language, currency, q->wants_data || q->is_download || q->interface == INTERFACE_API };
}
