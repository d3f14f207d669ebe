#include "deliver/cloud_event.h"

#include "store/id.h"

const char *cloud_event_type(const Case *before, const CaseEvent *event, const CaseOutcome *outcome)
{
        static const char *const BECOMES[CASE_STATE_MAX] = {
                [CASE_OPEN] = "case.reopened", [CASE_CONTACTED] = "case.contacted", [CASE_CLOSED] = "case.closed"
        };
        const Case *c = &outcome->next;
        bool starts_anew = (event->kind == EVENT_FLAGGED || event->kind == EVENT_CHANGED) && c->epoch != before->epoch &&
                           (!event->changes_policy || c->mode != before->mode);
        if (before->state == CASE_NEW)
                return "case.opened";
        if (event->kind == EVENT_FORGET)
                return "case.forgotten";
        if (c->state != before->state || starts_anew)
                return BECOMES[c->state];
        if (event->kind == EVENT_CONTACT) /* once more; or told late, and the customer was unhappy again by then */
                return BECOMES[CASE_CONTACTED];
        if (c->level > before->level)
                return "case.escalated";
        for (size_t i = 0; i < event->tells.count; i++)
                if (event->tells.items[i].message == MESSAGE_UNRESOLVED || event->tells.items[i].message == MESSAGE_ALERT_FAILED)
                        return "case.escalated";
        return event->kind == EVENT_DUE && outcome->tell_count > 0 ? "case.reminded" : "case.updated";
}

/* The promise is missed if nobody has reached the customer when the window ends. */
static bool is_late(const Case *c, WallTime now)
{
        WallTime until = now;
        if (c->state != CASE_OPEN)
                until = wall_is_set(c->contacted_at) ? c->contacted_at : c->closed_at;
        if (wall_is_set(c->agreed_at))
                until = c->agreed_at;
        return wall_is_set(until) && c->mode != MODE_UNIT && wall_before(c->window_ends_at, until);
}

void customer_view_put_member(JsonWriter *w, const Case *c)
{
        json_key(w, "customer_confirmed");
        if (c->customer_view == CUSTOMER_SILENT)
                json_put_null(w);
        else
                json_put_bool(w, c->customer_view == CUSTOMER_CONFIRMS);
}

void case_put_members(JsonWriter *w, const Case *c, WallTime now)
{
        char id[ID_TEXT_BYTES];
        int64_t delay_us = MAX_OF(wall_since(c->opened_at, c->submitted_at).us, INT64_C(0));
        json_members(w, J_TEXT("id", id_text(c->id, id)), J_INTEGER("number", c->number),
                     J_WORD("state", case_state_text(c->state)), J_WORD("severity", severity_text(c->severity)),
                     J_TEXT("rule", c->rule));
        json_key(w, "policy");
        json_object(w, J_TEXT("name", c->policy_name), J_INTEGER("version", c->policy_version));
        json_members(w, J_TIME("opened_at", c->opened_at), J_TIME("window_ends_at", c->window_ends_at),
                     J_BOOL("late", is_late(c, now)), J_INTEGER("level", c->level),
                     J_INTEGER("our_delay_seconds", delay_us / SPAN_SECOND.us));
        if (c->unit.data)
                json_field_text(w, "unit", c->unit);
        if (c->is_drill)
                json_field_bool(w, "drill", true);
        if (c->outcome.data)
                json_field_text(w, "outcome", c->outcome);
        if (c->cause.data)
                json_field_text(w, "cause", c->cause);
        if (wall_is_set(c->resolve_by))
                json_field_time(w, "resolve_by", c->resolve_by);
        if (c->customer_view != CUSTOMER_SILENT)
                customer_view_put_member(w, c);
}

void linked_put_object(JsonWriter *w, const Linked *linked)
{
        json_object(w, J_INTEGER("number", linked->number),
                    J_WORD("same", linked->is_same_customer ? "customer" : "account"), J_TEXT("owner", linked->owner),
                    J_TIME("reached_at", linked->reached_at));
}

/* What an event does not have is not there. */
static void put_texts(JsonWriter *w, const JsonMember *members, size_t count)
{
        for (const JsonMember *m = members; m < members + count; m++)
                if (m->text.len > 0)
                        json_members_put(w, m, 1);
}

/* Only which details: erasure cannot reach a topic, so contact details are not published. */
static void put_corrected(JsonWriter *w, const Correction *c)
{
        static const char *const NAMES[DETAIL_MAX] = { "name", "phone", "email" };
        json_field_open(w, "corrected", '[');
        for (ContactDetail d = 0; d < DETAIL_MAX; d++)
                if (c->value[d].data)
                        json_put_text(w, text_from(NAMES[d]));
        json_close(w, ']');
}

static void put_event(JsonWriter *w, const CaseEvent *e, int32_t sequence)
{
        const JsonMember texts[] = {
                J_TEXT("by", e->by),         J_TEXT("door", e->door),     J_TEXT("channel", e->channel),
                J_TEXT("result", e->result), J_TEXT("keeper", e->keeper), J_TEXT("reference", e->reference),
        };
        json_field_open(w, "event", '{');
        json_members(w, J_INTEGER("sequence", sequence), J_WORD("kind", event_kind_text(e->kind)),
                     J_TIME("recorded_at", e->at));
        put_texts(w, texts, COUNT_OF(texts));
        if (wall_is_set(e->due_at))
                json_field_time(w, "due_at", e->due_at);
        if (e->keeps > 0)
                json_field_integer(w, "keeps", e->keeps);
        if (e->kind == EVENT_CORRECT || (e->is_corrected && case_event_is_complaint(e)))
                put_corrected(w, &e->correction);
        if (e->undoes > 0)
                json_field_integer(w, "undoes", e->undoes);
        if (e->has_amount) {
                json_key(w, "amount");
                json_put_number(w, e->amount);
        }
        if (e->kind == EVENT_CLOSE)
                json_field_bool(w, "may_quote", e->may_quote);
        json_close(w, '}');
}

static void put_response(JsonWriter *w, const CaseEvent *e)
{
        json_key(w, "response");
        json_object(w, J_TEXT("id", e->response_id), J_TEXT("source", e->source),
                    J_TIME("submitted_at", e->submitted_at));
}

void case_put_progress(JsonWriter *w, const Case *c)
{
        json_members(w, J_WORD("mode", case_mode_text(c->mode)), J_TEXT("source", c->source),
                     J_TEXT("customer", c->customer), J_TEXT("territory", c->territory),
                     J_INTEGER("responses", c->responses), J_INTEGER("attempts", c->attempts),
                     J_TIME("submitted_at", c->submitted_at), J_TIME("first_contact_at", c->first_contact_at),
                     J_TIME("contacted_at", c->contacted_at), J_TIME("closed_at", c->closed_at));
}

static void put_case(JsonWriter *w, const Case *c, WallTime now)
{
        json_field_open(w, "case", '{');
        case_put_members(w, c, now);
        json_key(w, "owner");
        json_object(w, J_TEXT("id", c->owner), J_BOOL("is_group", c->owner_is_group));
        case_put_progress(w, c);
        json_close(w, '}');
}

/* A restored backup gives the numbers of what was lost to other events: the time tells them apart. */
static Text id_of_event(Text type, const CaseEvent *e, const Case *c, Arena *arena)
{
        char id[ID_TEXT_BYTES];
        return arena_textf(arena, TEXT_F "/%d/%lld%s", TEXT_ARG(id_text(c->id, id)), c->sequence, (long long)e->at.us,
                           text_is(type, CLOUD_EVENT_SAMPLED) ? "/sampled" : "");
}

Text cloud_event(Text source, Text type, const CaseEvent *event, const Case *c, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_members(&w, J_WORD("specversion", "1.0"), J_TEXT("id", id_of_event(type, event, c, arena)),
                     J_TEXT("source", source), J_TEXT("type", type),
                     J_TEXT("subject", arena_textf(arena, "%lld", (long long)c->number)),
                     J_TIME("time", case_event_done_at(event)), J_WORD("datacontenttype", "application/json"));
        json_field_open(&w, "data", '{');
        put_event(&w, event, c->sequence);
        put_case(&w, c, event->at);
        if ((c->mode != MODE_UNIT && event->kind == EVENT_FLAGGED) || event->kind == EVENT_CHANGED)
                put_response(&w, event);
        json_close(&w, '}');
        json_close(&w, '}');
        return buffer_text(&b);
}
