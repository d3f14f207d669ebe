#include "chat/press.h"

#include "base/clock.h"
#include "channels/drivers.h"
#include "outbox/commands.h"

void press_abandon(Press *p)
{
        p->config = config_unref(p->config);
}

static void press_end(Press *p)
{
        p->config = config_unref(p->config);
        p->done(p);
}

static void on_confirmation_queued(Request *q)
{
        press_end(q->userdata);
}

static void confirmation_enqueue(Request *q, Session *session, WallTime now)
{
        const Press *p = q->userdata;
        const MessageReply *r = &p->reply;
        if (outbox_reply(session, message_reply_receipt_case(r), r->person->id, p->route, r->key, text_from(r->said),
                         now) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

/* Returns whether the user needs a separate confirmation message. Slack shows no response to a press, so one is sent
 * for the results that do not update the original message. */
static bool press_needs_confirmation_message(const Press *p)
{
        const MessageReply *r = &p->reply;
        if (p->route != REPLIES_BY_EVENT)
                return false;
        const bool is_attempt = r->kind == REPLY_VOICEMAIL || r->kind == REPLY_NO_ANSWER;
        const bool marks_customer_message = r->kind >= REPLY_MARK_YES && r->kind <= REPLY_LEAVING;
        const bool has_own_text = r->is_refused || r->asks_when || r->is_report;
        return has_own_text || is_attempt || marks_customer_message;
}

static void on_reply_step_done(MessageReply *r)
{
        Press *p = r->userdata;
        if (!r->said && r->case_number > 0) {
                message_reply_act(r);
        } else if (r->said && press_needs_confirmation_message(p)) {
                request_init(&p->q, p->backend, p->arena, on_confirmation_queued, p);
                request_update(&p->q, confirmation_enqueue);
        } else {
                press_end(p);
        }
}

void press_take(Press *p, Text value, Text id)
{
        Text kind = TEXT(""), token = TEXT(""), person = value,
             chat = text_from(driver_of_reply_route_or_abort(p->route)->type);
        bool is_button = text_split(&person, '+', &kind) && text_split(&person, '@', &token) && person.data;
        p->config = config_ref(*p->backend->config);
        p->reply = (MessageReply){
                .backend = p->backend,
                .arena = p->arena,
                .door = chat,
                .config = p->config,
                .person = is_button ? roster_person(&p->config->roster, roster_id_of_key(&p->config->roster, person),
                                                    clock_wall())
                                    : NULL,
                .address = value,
                .sent_at = p->pressed_at,
                .key = arena_join(p->arena, chat, TEXT(" "), id, TEXT(" "), kind, TEXT(" "), token),
                .done = on_reply_step_done,
                .userdata = p,
        };
        if (p->reply.person && message_reply_choose(&p->reply, kind))
                message_reply_find(&p->reply);
        else
                press_end(p);
}

void press_take_slack(Press *p, const JsonValue *block_actions)
{
        const JsonValue *action = json_at(json_get(block_actions, TEXT("actions")), 0);
        const JsonValue *time = json_get(action, TEXT("action_ts"));
        double seconds;
        if (text_number(json_text(time), &seconds) && seconds > 0 && seconds < UINT32_MAX)
                p->pressed_at = (WallTime){ (int64_t)(seconds * 1e6) };
        press_take(p, json_text(json_get(action, TEXT("action_id"))), json_text(time));
}
