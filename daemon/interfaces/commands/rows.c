/* rows.c - cases, events, deliveries and answers as data. */
#include "answers.h"
#include "deliver/cloud_event.h"
#include "store/events.h"
#include "store/id.h"
#include "store/responses.h"

static const char *const follow_up_texts[FOLLOW_UP_KIND_MAX] = {
        [FOLLOW_UP_CALL] = "did-you-meet",
        [FOLLOW_UP_OUTCOME] = "how-it-ended",
        [FOLLOW_UP_COMMITMENT] = "commitment",
        [FOLLOW_UP_RESOLUTION] = "resolution",
        [FOLLOW_UP_HELP] = "help",
        [FOLLOW_UP_REPLY] = "reply",
};

/* What is asked about it beside the ladder. */
static void follow_ups_put(JsonWriter *w, FollowUpList list)
{
        json_field_open(w, "follow_ups", '[');
        for (const FollowUp *f = list.items, *end = f + list.count; f < end; f++)
                json_object(w, J_INTEGER("event", f->number), J_WORD("kind", follow_up_texts[f->kind]),
                            J_TEXT("who", f->who), J_TEXT("what", f->what), J_TIME("due_at", f->due_at),
                            J_TIME("next_at", f->next_at));
        json_close(w, ']');
}

void case_write(JsonWriter *w, const Case *c, Text customer_name, WallTime now)
{
        char id[ID_TEXT_BYTES];
        json_open(w, '{');
        json_members(w, J_INTEGER("number", c->number), J_TEXT("id", id_text(c->id, id)),
                     J_WORD("state", case_state_text(c->state)), J_BOOL("overdue", case_is_overdue(c, now)),
                     J_WORD("mode", case_mode_text(c->mode)), J_WORD("severity", severity_text(c->severity)),
                     J_TEXT("owner", c->owner), J_BOOL("owner_is_group", c->owner_is_group),
                     J_TEXT("source", c->source), J_TEXT("customer", c->customer));
        if (customer_name.data)
                json_field_text(w, "customer_name", customer_name);
        json_members(w, J_TEXT("territory", c->territory), J_TEXT("rule", c->rule));
        json_key(w, "policy");
        json_object(w, J_TEXT("name", c->policy_name), J_INTEGER("version", c->policy_version));
        json_members(w, J_INTEGER("sequence", c->sequence), J_INTEGER("epoch", c->epoch), J_INTEGER("level", c->level),
                     J_INTEGER("responses", c->responses), J_INTEGER("attempts", c->attempts),
                     J_TEXT("last_attempt_result", c->last_attempt_result),
                     J_INTEGER("attempts_apart", c->attempts_apart), J_TIME("apart_until", c->apart_until),
                     J_TIME("submitted_at", c->submitted_at), J_TIME("opened_at", c->opened_at),
                     J_TIME("window_ends_at", c->window_ends_at), J_TIME("told_at", c->told_at),
                     J_TIME("paused_until", c->paused_until), J_TIME("first_contact_at", c->first_contact_at),
                     J_TIME("contacted_at", c->contacted_at), J_TIME("closed_at", c->closed_at),
                     J_TEXT("outcome", c->outcome), J_TEXT("cause", c->cause), J_TIME("due_at", c->due_at),
                     J_TIME("forgotten_at", c->forgotten_at));
        json_members(w, J_TIME("agreed_until", c->agreed_until), J_TIME("resolve_by", c->resolve_by),
                     J_TIME("resolve_by_policy", c->resolve_by_policy), J_BOOL("unresolved", case_is_unresolved(c, now)),
                     J_BOOL("outcome_questioned", case_outcome_is_questioned(c)));
        customer_view_put_member(w, c);
        if (c->unit.data)
                json_field_text(w, "unit", c->unit);
        if (c->is_drill)
                json_field_bool(w, "drill", true);
        if (c->silence != 0)
                json_members(w, J_INTEGER("silence", c->silence), J_TIME("silenced_until", c->silenced_until));
        follow_ups_put(w, c->follow_ups);
        json_close(w, '}');
}

/* What the ladder said then. */
static void said_write(JsonWriter *w, const CaseEvent *e)
{
        json_members(w, J_BOOL("alert_given_up", e->alert == ALERT_GIVEN_UP && !e->reschedules),
                     J_BOOL("awaits_alert", e->alert == ALERT_PENDING && !e->reschedules));
        json_field_open(w, "said", '[');
        for (size_t i = 0; i < e->steps.count; i++) {
                const Step *s = &e->steps.items[i];
                if (s->due_at.us > e->at.us || e->silence != 0 || e->reschedules)
                        continue;
                json_object(w, J_WORD("message", message_text(s->message)), J_TEXT("recipient", s->recipient));
        }
        for (size_t i = 0; i < e->tells.count; i++)
                if (e->tells.items[i].message == MESSAGE_ALERT_FAILED)
                        json_object(w, J_WORD("message", message_text(MESSAGE_ALERT_FAILED)), J_TEXT("recipient", e->tells.items[i].recipient));
        json_close(w, ']');
}

void event_write(JsonWriter *w, int32_t sequence, const CaseEvent *e)
{
        json_open(w, '{');
        json_members(w, J_INTEGER("sequence", sequence), J_WORD("kind", event_kind_text(e->kind)), J_TIME("at", e->at),
                     J_TEXT("by", e->by));
        if (wall_since(e->at, case_event_done_at(e)).us >= SPAN_MINUTE.us)
                json_field_time(w, "happened_at", case_event_done_at(e));
        if (e->kind == EVENT_DUE)
                said_write(w, e);
        if (e->kind == EVENT_UNDO)
                json_field_text(w, "back_to", text_from(case_state_text(e->back->state)));
        json_key(w, "detail");
        case_event_write(e, w);
        json_close(w, '}');
}

void delivery_write(JsonWriter *w, const Delivery *row, WallTime deadline)
{
        json_object(w, J_INTEGER("delivery", row->row), J_INTEGER("case", row->case_number),
                    J_WORD("message", message_text(row->message)), J_TEXT("recipient", row->recipient),
                    J_WORD("why", recipient_kind_text(row->why)), J_TEXT("channel", row->channel),
                    J_WORD("state", delivery_state_text(row->state)), J_INTEGER("epoch", row->epoch),
                    J_INTEGER("rung", row->rung), J_INTEGER("occurrence", row->occurrence),
                    J_INTEGER("attempts", row->attempts), J_TIME("due_at", row->due_at),
                    J_TIME("next_at", row->state == DELIVERY_PENDING ? row->next_at : WALL_NONE),
                    J_TIME("ended_at", row->ended_at), J_INTEGER("code", row->fate.code), J_TEXT("detail", row->detail),
                    J_INTEGER("late_seconds", row->late.us / 1000000), J_WORD("held", hold_text(row->hold)),
                    J_INTEGER("list", row->list),
                    J_BOOL("early", row->message == MESSAGE_WINDOW_MISSED && wall_before(row->due_at, deadline)),
                    J_INTEGER("delay_seconds", row->state == DELIVERY_ACCEPTED
                                                       ? wall_since(row->ended_at, row->due_at).us / SPAN_SECOND.us
                                                       : 0));
}

void place_write(JsonWriter *w, const ResponseRow *row)
{
        json_members(w, J_TEXT("response", row->id), J_TEXT("source", row->source), J_TEXT("topic", row->place.topic),
                     J_INTEGER("partition", row->place.partition), J_INTEGER("offset", row->place.offset),
                     J_TIME("settles_at", row->settles_at), J_INTEGER("changes", row->changes),
                     J_BOOL("withdrawn", row->is_withdrawn));
        if (source_is_manual(row->source))
                json_field_bool(w, "manual", true);
}
