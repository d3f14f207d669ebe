/* customer_view.c - writes the data of the customer's page: the case's progress, the promised dates and the
 * conversation. Anybody who has the link can read it, so it contains no notes, causes, amounts, scores or contact
 * details. */
#include "customer_view.h"

#include "query/customer_appointment.h"
#include "text/outside.h"

typedef struct Writing {
        const Txn *tx;
        const Subject *s;
        const Conversation *all;
        Reader reader;
        JsonWriter *w;
} Writing;

bool customer_view_accepts_call_time(const Case *c, WallTime now)
{
        return c->state == CASE_OPEN && !follow_up_appointment(c->follow_ups, now);
}

static const char *progress_stage_name(const Case *c)
{
        if (c->state != CASE_CLOSED)
                return c->state == CASE_OPEN ? "open" : "working";
        if (!case_takes_customer_view(c))
                return c->customer_view == CUSTOMER_REJECTS ? "joined" : "ended";
        if (follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT))
                return "working";
        if (c->customer_view == CUSTOMER_CONFIRMS)
                return "confirmed";
        return case_claims_resolution(c) ? "closed" : "ended";
}

static Text day_text(const Writing *x, WallTime t)
{
        return wall_is_set(t) ? wording_date(x->tx->arena, x->reader.language, zone_local(x->reader.zone, t))
                              : TEXT_NONE;
}

static Text full_day_text(const Writing *x, WallTime t)
{
        return wording_full_date(x->tx->arena, x->reader.language, zone_day(x->reader.zone, t));
}

static Text time_text(const Writing *x, WallTime t)
{
        return wording_time(x->tx->arena, &x->reader, WALL_NONE, t, DAY_NEAR_AT);
}

/* Returns the person's name, or absent if `id` is not a current member of staff. */
static Text person_name(const Writing *x, Text id)
{
        const Person *person = roster_person(&x->tx->config->roster, id, x->tx->now);
        return person ? person->name : TEXT_NONE;
}

static Text last_contact_person_name(const Writing *x)
{
        const CustomerHistory *h = &x->all->history;
        for (int i = 0; i < h->event_count; i++)
                if (h->events[i].event.kind == EVENT_CONTACT && !events_is_undone(h->events, i))
                        return person_name(x, h->events[i].event.by);
        return TEXT_NONE;
}

static bool has_phone(const Writing *x)
{
        return x->s->response && outside_phone(x->tx->arena, response_text(x->s->response, FIELD_PHONE)).len > 0;
}

static void progress_write(const Writing *x)
{
        const Case *c = &x->s->c;
        const char *stage = progress_stage_name(c);
        const WallTime received = wall_earlier(c->opened_at, c->submitted_at);
        const WallTime contacted = c->state == CASE_OPEN ? WALL_NONE : c->contacted_at;
        const bool is_over = c->state == CASE_CLOSED && strcmp(stage, "working") != 0;
        const bool is_completed = is_over && wall_is_set(contacted) && case_claims_resolution(c);
        json_members(x->w, J_WORD("stage", stage), J_BOOL("is_over", is_over),
                     J_TEXT("owner", customer_visible_assignee_name(x->tx, &x->all->history, c->owner, x->tx->now)),
                     J_TEXT("caller", last_contact_person_name(x)), J_TEXT("received", full_day_text(x, received)),
                     J_TEXT("received_day", day_text(x, received)), J_TEXT("contacted", day_text(x, contacted)),
                     J_TEXT("completed", day_text(x, is_completed ? c->closed_at : WALL_NONE)));
        json_members(x->w, J_BOOL("is_reopened", c->customer_view == CUSTOMER_REJECTS),
                     J_BOOL("has_phone", has_phone(x)), J_BOOL("takes_answer", case_takes_customer_view(c)),
                     J_BOOL("takes_wish", customer_view_accepts_call_time(c, x->tx->now)),
                     J_TEXT("closed", arena_textf(x->tx->arena, "%lld", (long long)c->closed_at.us)));
}

/* Returns the earliest due time of a commitment on a later day than `after`, or unset if there is none. Tasks
 * referred to colleagues are internal, and are ignored. */
static WallTime commitment_due_on_later_day(const Writing *x, WallTime after)
{
        const FollowUpList list = x->s->c.follow_ups;
        WallTime next = WALL_NONE;
        for (size_t i = 0; i < list.count; i++) {
                const FollowUp *f = &list.items[i];
                const CaseEvent *made = customer_history_event(&x->all->history, f->number);
                const bool is_promised_to_customer =
                        f->kind == FOLLOW_UP_COMMITMENT && made && made->kind == EVENT_COMMIT;
                if (!is_promised_to_customer)
                        continue;
                if (!wall_is_set(after) || zone_day(x->reader.zone, f->due_at) > zone_day(x->reader.zone, after))
                        next = wall_is_set(next) ? wall_earlier(next, f->due_at) : f->due_at;
        }
        return next;
}

static void dates_write(const Writing *x)
{
        const CustomerAppointment appointment =
                customer_appointment_find(&x->s->c, &x->all->history, x->tx->now, x->tx->arena);
        json_members(x->w, J_TEXT("zone_label", wording_zone(x->tx->arena, x->reader.zone)),
                     J_WORD("appointment_state", appointment_state_text(appointment.state)),
                     J_TEXT("appointment", time_text(x, appointment.at)),
                     J_TEXT("moved_from", time_text(x, appointment.moved_from)));
        json_field_open(x->w, "promised", '[');
        for (WallTime t = commitment_due_on_later_day(x, WALL_NONE); wall_is_set(t);
             t = commitment_due_on_later_day(x, t))
                json_put_text(x->w, full_day_text(x, t));
        json_close(x->w, ']');
}

/* Returns whether the entry was sent to the customer's current address, or was received while that address was the
 * last one written to. Other entries are hidden, because a mistyped address belongs to a stranger. */
static bool entry_belongs_to_current_address(const Writing *x, const ConversationEntry *e)
{
        const CustomerHistory *h = &x->all->history;
        const CustomerLogRow *sent = e->row ? customer_history_last_log_row(h, e->row) : NULL;
        for (int i = 0; !e->row && i < h->log_count; i++)
                if (h->log[i].delivery != 0 && !wall_before(e->at, h->log[i].at) &&
                    (!sent || h->log[i].row > sent->row))
                        sent = &h->log[i];
        return !sent || customer_address_has_hash(x->tx, x->s, sent->address);
}

/* Returns whether the customer's page shows the entry. A staff message that failed is hidden, because the case page
 * tells its author that it was "not delivered". */
static bool entry_is_shown(const Writing *x, const ConversationEntry *e)
{
        const bool is_written = e->kind == CONVERSATION_WRITTEN && !delivery_has_ended_unsent(e->row);
        const bool is_own = e->kind == CONVERSATION_RECEIVED && !text_is(e->event->channel, CHANNEL_OTHER_SENDER) &&
                            !text_is(e->event->channel, CHANNEL_AUTOMATIC);
        return (is_written || is_own) && entry_belongs_to_current_address(x, e);
}

static void conversation_write(const Writing *x)
{
        json_field_open(x->w, "conversation", '[');
        for (size_t i = 0; i < x->all->count; i++) {
                const ConversationEntry *e = &x->all->entries[i];
                if (entry_is_shown(x, e))
                        json_object(x->w, J_WORD("kind", event_kind_text(e->event->kind)),
                                    J_TEXT("at", time_text(x, e->at)), J_TEXT("text", e->text),
                                    J_TEXT("who", e->row ? person_name(x, e->event->by) : TEXT_NONE),
                                    J_TEXT("wanted", time_text(x, e->event->due_at)));
        }
        json_close(x->w, ']');
}

void customer_view_write(const Txn *tx, const Subject *s, const Conversation *all, const Reader *reader, JsonWriter *w)
{
        const Writing x = { tx, s, all, *reader, w };
        json_open(w, '{');
        progress_write(&x);
        dates_write(&x);
        conversation_write(&x);
        json_close(w, '}');
}
