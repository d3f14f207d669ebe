/* acts.c - what a person did: checked here, done by a turn. */
#include "answers.h"
#include "base/clock.h"
#include "cases/mark.h"
#include "rules/timestamp.h"
#include "values/datetime.h"
#include "values/number.h"

/* What a contact has not settled: they have answered again since, or its result does not count as one. */
static void still_open_write(JsonWriter *w, const Act *act)
{
        if (act->kind != EVENT_CONTACT || act->after.state != CASE_OPEN || act->is_repeated)
                return;
        if (wall_is_set(act->at) && act->at.us < act->after.submitted_at.us)
                json_field_time(w, "answered_again_at", act->after.submitted_at);
        else
                json_field_text(w, "counts_as_attempt", act->result);
}

static void done_write(JsonWriter *w, const Act *act)
{
        bool is_open = act->after.state == CASE_OPEN;
        const bool is_plan = act->kind == EVENT_PLAN || act->kind == EVENT_APPOINTMENT;
        if (wall_is_set(act->at) || wall_is_set(act->due)) /* as it was understood */
                json_field_time(w, is_plan || wall_is_set(act->at) ? "at" : "due", wall_later(act->at, act->due));
        still_open_write(w, act);
        if (act->pauses_used >= 0) {
                json_members(w, J_BOOL("pauses", false), J_INTEGER("pauses_used", act->pauses_used));
        }
        if (act->kind == EVENT_CORRECT)
                json_field_bool(w, "reopened", act->has_reopened);
        json_members(w, J_TIME("next_at", is_open ? act->next_at : WALL_NONE),
                     J_BOOL("can_undo", !act->is_repeated && !is_open && act->kind != EVENT_UNDO && !event_kind_is_final(act->kind)));
        if (act->stands == 0)
                return;
        json_key(w, "stands_by"); /* another act, which settles the case as well */
        json_object(w, J_INTEGER("event", act->stands), J_TEXT("caller", act->stands_by));
}

static void warning_write(Request *q, const Act *act)
{
        const Text warnings = act->is_done ? act_warnings(act, NULL, q->arena) : TEXT_NONE;
        if (warnings.len > 0)
                json_field_text(&q->json, "warning", warnings);
}

static void act_answer(void *userdata, Act *act)
{
        Request *q = userdata;
        JsonWriter *w = &q->json;
        bool is_known = act->after.number > 0, can_go_on = act->kind == EVENT_UNDO || act->kind == EVENT_REOPEN;
        if (!act->is_done)
                q->error = act->is_put_off ? ERROR_TEMPORARY : is_known ? ERROR_REFUSED : ERROR_NOT_FOUND;
        q->sequence = act->after.sequence;
        json_open(w, '{');
        json_members(w, J_BOOL("done", act->is_done), J_BOOL("repeated", act->is_repeated),
                     J_WORD("reason", act->reason), J_BOOL("put_off", act->is_put_off), J_TEXT("by", act->by));
        if (act->is_in_doubt)
                json_field_bool(w, "in_doubt", true);
        if (act->is_done)
                done_write(w, act);
        else
                json_field_bool(w, "can_reopen",
                                act->after.state == CASE_CLOSED && !can_go_on && !case_is_forgotten(&act->after));
        warning_write(q, act);
        json_field_text(w, "customer", act->customer);
        json_key(w, "case");
        if (is_known)
                case_write(w, &act->after, TEXT_NONE, clock_wall());
        else
                json_put_null(w);
        json_close(w, '}');
        request_end(q);
}

static bool past_read(Request *q, Text at, const TimeContext *context, FutureTime *ret)
{
        DateTime t;
        *ret = (FutureTime){ .has_offset = datetime_parse(at, DATE_ORDER_UNKNOWN, &t) && t.has_offset };
        return timestamp_said(at, context->zone, context->now, false, &ret->at) ||
               request_fail(q, ERROR_USAGE,
                            "--at takes a time such as 15:10, \"Fri 15:10\", \"2026-11-20 15:10\" or, with its zone, "
                            "2026-11-20T15:10:00+01:00, not \"" TEXT_F "\"",
                            TEXT_ARG(at));
}

static bool amount_read(Request *q, Text written, double *ret)
{
        Number n;
        if (!number_parse(written, &n))
                return text_number(written, ret) ||
                       request_fail(q, ERROR_USAGE, "--amount takes a number, not \"" TEXT_F "\"", TEXT_ARG(written));
        if (n.decimal != n.grouped && !n.has_currency)
                return request_fail(q, ERROR_USAGE,
                                    "--amount \"" TEXT_F "\" is ambiguous; write %.15g without a separator, or %.4f",
                                    TEXT_ARG(written), n.grouped, n.decimal);
        *ret = n.grouped;
        return true;
}

/* In the time zone of whoever acts. */
static bool take_time(Request *q, const char *option, Text at, bool is_ahead, WallTime *ret)
{
        const WallTime now = wall_is_set(q->told_at) ? q->told_at : clock_wall();
        const Person *by = roster_person(&(*q->backend->config)->roster, q->act.by, now);
        const TimeContext context = { by ? by->zone : &ZONE_UTC, now };
        FutureTime t;
        if (!at.data)
                return true;
        if (is_ahead ? request_time_read(q, option, at, &context, &t) : past_read(q, at, &context, &t)) {
                if (!t.is_day && (by || t.has_offset || t.is_span)) {
                        q->act.is_due_relative = t.is_span;
                        *ret = t.at;
                        return true;
                }
                (void)request_fail(q, ERROR_USAGE, "--%s \"" TEXT_F "\" %s", option, TEXT_ARG(at),
                                   t.is_day ? "needs a time of day, such as \"Fri 15:10\""
                                            : "needs a time zone: use --by with a person in people.csv, or write "
                                              "the time "
                                              "as 2026-11-20T15:10:00+01:00");
        }
        q->act.invalid = "due";
        q->act.problem = PHRASE("enter a valid date and time");
        return false;
}

static bool act_fill(Request *q, const ActionArgs *a, Act *act)
{
        const EventKind kind = q->command->event;
        const bool is_plan = kind == EVENT_PLAN || kind == EVENT_APPOINTMENT;
        *act = (Act){
                .kind = kind,
                .case_number = a->number,
                .case_id = q->case_id,
                .by = a->by.len > 0 ? a->by : TEXT(AUTHOR_ADMINISTRATOR),
                .door = q->door,
                .caller = q->caller,
                .key = a->key,
                .expected = q->sequence,
                .unread_from = a->unread_from,
                .checks = a->checks,
                .has_meaning = a->has_meaning,
                .is_by_former_owner = a->is_by_former_owner,
                .told_at = q->told_at,
                .note = a->text.data ? a->text : a->what.data ? a->what : a->note,
                .to = a->to,
                .event = a->event,
                .details = { [DETAIL_NAME] = a->name, [DETAIL_PHONE] = a->phone, [DETAIL_EMAIL] = a->email },
                .minutes = (int32_t)a->minutes,
                .cause = a->cause,
                .reference = a->reference,
                .credit = a->credit,
                .has_amount = a->amount.data != NULL,
                .may_quote = a->may_quote,
                .omits_channel = !a->channel.data,
                .omits_result = !a->result.data,
                .omits_outcome = !a->outcome.data,
                .next = q->next_act,
        };
        if (kind == EVENT_ATTEMPT || kind == EVENT_CONTACT) {
                act->channel = a->channel.data ? a->channel : TEXT("phone");
                act->result = a->result.data ? a->result : kind == EVENT_CONTACT ? TEXT("spoke") : TEXT("no-answer");
        }
        must(!a->as.data || mark_parse(a->as, act));
        must(!a->outcome.data || outcome_parse(a->outcome, &act->outcome));
        return take_time(q, "at", a->at, is_plan, is_plan ? &act->due : &act->at) &&
               take_time(q, "due", a->due, true, &act->due) &&
               (!a->amount.data || amount_read(q, a->amount, &act->amount));
}

bool command_action(Request *q, const ActionArgs *a)
{
        const bool is_assign = q->command->id == COMMAND_ASSIGN;
        if (!arguments_are_storable(q))
                return false;
        if (a->number == 0)
                return is_assign ? reassign_owner(q, a) : request_misused(q, TEXT(""));
        if (a->from_owner.data || a->territory.data || a->plan)
                return request_misused(q, TEXT("--from-owner, --territory and --plan cannot be combined with a case number"));
        if (is_assign && !a->to.data)
                return request_misused(q, TEXT("--to is required: name the new owner"));
        if (q->command->id == COMMAND_CORRECT && !a->name.data && !a->phone.data && !a->email.data)
                return request_misused(q, TEXT("--phone, --email or --name is required"));
        if (q->command->id == COMMAND_AMEND && !a->outcome.data && !a->cause.data && !a->amount.data && !a->note.data)
                return request_misused(q, TEXT("--outcome, --cause, --amount or --note is required"));
        /* Intake commits an action from Kafka with its offset. */
        if (!act_fill(q, a, &q->act) || q->is_deferred || q->interface == INTERFACE_KAFKA)
                return false;
        q->is_quick = true;
        q->act.done = act_answer;
        q->act.userdata = q;
        committer_act(q->backend->committer, &q->act);
        return true;
}
