/* case_codec.c - the stored form of events and steps. What is written reads back the same (promise S5). */
#include "base/hex.h"
#include "store/events.h"
#include "store/internal.h"
#include "store/retention.h"

/* [rung, occurrence, why, message, recipient, due, again]: positions, not names: there are five in each case. */
static void steps_write(StepList steps, JsonWriter *w)
{
        json_open(w, '[');
        for (size_t i = 0; i < steps.count; i++) {
                const Step *s = &steps.items[i];
                json_open(w, '[');
                json_put_integer(w, s->rung);
                json_put_integer(w, s->occurrence);
                json_put_integer(w, s->why);
                json_put_integer(w, s->message);
                json_put_text(w, s->recipient);
                json_put_integer(w, s->due_at.us);
                if (wall_is_set(s->again_at))
                        json_put_integer(w, s->again_at.us);
                json_close(w, ']');
        }
        json_close(w, ']');
}

static bool integer_at(const JsonValue *array, size_t index, int64_t max, int64_t *ret)
{
        return json_integer(json_at(array, index), ret) && *ret >= 0 && *ret <= max;
}

static bool step_read(const JsonValue *array, Step *ret)
{
        int64_t rung, occurrence, why, message, due, again = 0;
        Text recipient = json_text(json_at(array, 4));
        bool is_news = integer_at(array, 3, MESSAGE_MAX - 1, &message) && message == MESSAGE_JOINED;
        if (!integer_at(array, 0, RUNG_NONE, &rung) ||
            !integer_at(array, 1, is_news ? INT32_MAX : UINT16_MAX, &occurrence) ||
            !integer_at(array, 2, RECIPIENT_KIND_MAX - 1, &why) || !integer_at(array, 3, MESSAGE_MAX - 1, &message) ||
            !recipient.data || !json_integer(json_at(array, 5), &due))
                return false;
        if (rung == RUNG_NONE && !is_news && message != MESSAGE_REMINDER)
                return false;
        if (json_count(array) > 6 && !json_integer(json_at(array, 6), &again))
                return false;
        *ret = (Step){
                .rung = (uint8_t)rung,
                .occurrence = (int32_t)occurrence,
                .why = (RecipientKind)why,
                .message = (Message)message,
                .recipient = recipient,
                .due_at = { due },
                .again_at = { again },
        };
        return true;
}

static bool steps_read(Arena *arena, const JsonValue *array, StepList *ret)
{
        size_t count = json_count(array);
        if (json_type(array) != JSON_ARRAY || count > STEPS_MAX)
                return false;
        Step *steps = arena_array(arena, Step, count);
        size_t i = 0;
        for (JsonWalk walk = json_walk(array); json_next(&walk); i++)
                if (!step_read(walk.value, &steps[i]))
                        return false;
        *ret = (StepList){ steps, count };
        return true;
}

/* [number, kind, who, what, due, next, asked], then true for an appointment, or else notified_at if it is set */
static void follow_ups_write(FollowUpList list, JsonWriter *w)
{
        json_open(w, '[');
        for (const FollowUp *f = list.items, *end = f + list.count; f < end; f++) {
                json_open(w, '[');
                json_put_integer(w, f->number);
                json_put_integer(w, f->kind);
                json_put_text(w, f->who);
                json_put_text(w, f->what);
                json_put_integer(w, f->due_at.us);
                json_put_integer(w, f->next_at.us);
                json_put_integer(w, f->asked);
                if (f->is_appointment)
                        json_put_bool(w, true);
                else if (wall_is_set(f->notified_at))
                        json_put_integer(w, f->notified_at.us);
                json_close(w, ']');
        }
        json_close(w, ']');
}

static bool follow_up_read(const JsonValue *array, FollowUp *ret)
{
        int64_t number, kind, asked;
        if (!integer_at(array, 0, INT32_MAX, &number) || !integer_at(array, 1, FOLLOW_UP_KIND_MAX - 1, &kind) ||
            !json_integer(json_at(array, 4), &ret->due_at.us) || !json_integer(json_at(array, 5), &ret->next_at.us) ||
            !integer_at(array, 6, INT32_MAX, &asked))
                return false;
        ret->number = (int32_t)number;
        ret->kind = (FollowUpKind)kind;
        ret->who = json_text(json_at(array, 2));
        ret->what = json_text(json_at(array, 3));
        ret->asked = (int32_t)asked;
        ret->is_appointment = json_is_true(json_at(array, 7));
        if (!json_integer(json_at(array, 7), &ret->notified_at.us))
                ret->notified_at = WALL_NONE;
        return ret->who.data != NULL;
}

static bool follow_ups_read(Arena *arena, const JsonValue *array, FollowUpList *ret)
{
        size_t count = json_count(array), i = 0;
        if (json_type(array) != JSON_ARRAY || count > 2 * FOLLOW_UPS_MAX)
                return false;
        *ret = (FollowUpList){ arena_array(arena, FollowUp, count), count };
        for (JsonWalk walk = json_walk(array); json_next(&walk); i++)
                if (!follow_up_read(walk.value, &ret->items[i]))
                        return false;
        return true;
}

/* [from, until, from, until ...] */
static void shift_write(IntervalList shift, JsonWriter *w)
{
        json_open(w, '[');
        for (size_t i = 0; i < shift.count; i++) {
                json_put_integer(w, shift.items[i].from.us);
                json_put_integer(w, shift.items[i].until.us);
        }
        json_close(w, ']');
}

static bool shift_read(Arena *arena, const JsonValue *array, IntervalList *ret)
{
        const size_t count = json_count(array) / 2;
        if (json_type(array) != JSON_ARRAY || json_count(array) % 2 != 0 || count > SHIFT_INTERVALS_MAX)
                return false;
        Interval *items = arena_array(arena, Interval, count);
        for (size_t i = 0; i < count; i++) {
                Interval *item = &items[i];
                if (!integer_at(array, 2 * i, WALL_NEVER.us - 1, &item->from.us) ||
                    !integer_at(array, 2 * i + 1, WALL_NEVER.us - 1, &item->until.us))
                        return false;
                if (!wall_before(item->from, item->until) || (i > 0 && wall_before(item->from, item[-1].until)))
                        return false;
        }
        *ret = (IntervalList){ items, count };
        return true;
}

/* [asked, due, met, waived, since, epoch, lacks_time, rep, unit, former, former_unit, worked, is_self_set]; v_deadline reads it, too. */
static void deadlines_write(DeadlineList list, JsonWriter *w)
{
        json_open(w, '[');
        for (size_t i = 0; i < list.count; i++) {
                const Deadline *d = &list.items[i];
                const int64_t numbers[] = { d->asked_at.us, d->due_at.us, d->met_at.us, d->waived_at.us,
                                            d->since.us,    d->epoch,     d->lacks_time };
                const Text texts[] = { d->rep, d->unit, d->former, d->former_unit };
                json_open(w, '[');
                for (size_t j = 0; j < COUNT_OF(numbers); j++)
                        json_put_integer(w, numbers[j]);
                for (size_t j = 0; j < COUNT_OF(texts); j++)
                        json_put_text(w, texts[j]);
                if (d->worked.is_known)
                        json_put_number(w, d->worked.number);
                else if (d->is_self_set)
                        json_put_null(w);
                if (d->is_self_set)
                        json_put_bool(w, true);
                json_close(w, ']');
        }
        json_close(w, ']');
}

static bool deadline_read(const JsonValue *array, Deadline *d)
{
        int64_t epoch, lacks_time;
        int64_t *const numbers[] = { &d->asked_at.us, &d->due_at.us, &d->met_at.us, &d->waived_at.us,
                                     &d->since.us,    &epoch,        &lacks_time };
        Text *const texts[] = { &d->rep, &d->unit, &d->former, &d->former_unit };
        size_t at = 0;
        for (size_t i = 0; i < COUNT_OF(numbers); i++)
                if (!json_integer(json_at(array, at++), numbers[i]))
                        return false;
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                *texts[i] = json_text(json_at(array, at++));
        d->worked.is_known = json_number(json_at(array, at), &d->worked.number);
        d->is_self_set = json_is_true(json_at(array, at + 1));
        d->epoch = (int32_t)epoch;
        d->lacks_time = lacks_time != 0;
        return d->rep.data != NULL;
}

static bool deadlines_read(Arena *arena, const JsonValue *array, DeadlineList *ret)
{
        size_t i = 0;
        *ret = (DeadlineList){ arena_array(arena, Deadline, json_count(array)), json_count(array) };
        for (JsonWalk walk = json_walk(array); json_next(&walk); i++)
                if (!deadline_read(walk.value, &ret->items[i]))
                        return false;
        return json_type(array) == JSON_ARRAY;
}

/* ---- members ---------------------------------------------------------------------------------------------------- */

static void id_write(const CaseId *id, const char *key, JsonWriter *w)
{
        char hex[2 * sizeof(id->bytes) + 1];
        json_field_text(w, key, hex_write(id->bytes, sizeof(id->bytes), hex));
}

static bool id_read(Text hex, CaseId *ret)
{
        return hex_read(hex, ret->bytes, sizeof(ret->bytes));
}

static bool is_wide(const Column *c)
{
        return c->kind == COLUMN_TIME || c->kind == COLUMN_INTEGER;
}

/* An absent member stands for an absent value: events stay short. */
static void member_write(const Column *c, const char *key, const void *row, JsonWriter *w)
{
        const void *at = (const char *)row + c->offset;
        int64_t number = 0;
        if (c->kind == COLUMN_TEXT) {
                if (((const Text *)at)->data)
                        json_field_text(w, key, *(const Text *)at);
                return;
        }
        if (c->kind == COLUMN_REAL) {
                if (((const Real *)at)->is_known)
                        json_field_number(w, key, ((const Real *)at)->number);
                return;
        }
        if (is_wide(c))
                number = *(const int64_t *)at;
        else if (c->kind == COLUMN_INT32)
                number = *(const int32_t *)at;
        else if (c->kind == COLUMN_BOOL)
                number = *(const bool *)at;
        else
                id_write(at, key, w);
        if (number != 0)
                json_field_integer(w, key, number);
}

static bool member_read(const Column *c, const char *key, const JsonValue *object, void *row)
{
        const JsonValue *value = json_get(object, text_from(key));
        void *at = (char *)row + c->offset;
        int64_t number = 0, end = c->kind == COLUMN_BOOL ? 2 : c->end > 0 ? c->end : INT32_MAX;
        if (c->kind == COLUMN_TEXT)
                *(Text *)at = json_text(value);
        else if (c->kind == COLUMN_REAL)
                ((Real *)at)->is_known = json_number(value, &((Real *)at)->number);
        else if (c->kind == COLUMN_ID)
                return id_read(json_text(value), at);
        else if ((value && !json_integer(value, &number)) || (!is_wide(c) && (number < 0 || number >= end)))
                return false;
        else if (is_wide(c))
                *(int64_t *)at = number;
        else if (c->kind == COLUMN_BOOL)
                *(bool *)at = number == 1;
        else
                *(int32_t *)at = (int32_t)number;
        return true;
}

/* ---- events ----------------------------------------------------------------------------------------------------- */

typedef struct EventMember {
        Column column;
        unsigned kinds; /* of events that have it; 0: all */
} EventMember;

#define IN(kind) (1U << EVENT_##kind)
_Static_assert(EVENT_KIND_MAX <= 32, "a bit for each kind");
#define MARKS (IN(CONFIRM) | IN(REJECT) | IN(UNSUBSCRIBE))
#define ACTED (IN(ATTEMPT) | IN(CONTACT) | IN(MESSAGE))
#define AHEAD (IN(PLAN) | IN(APPOINTMENT) | IN(COMMIT) | IN(REFER) | IN(RESCHEDULE) | IN(CANCEL) | IN(PREFER))
#define CORRECTED (IN(CORRECT) | IN(FLAGGED))
/* A text that is not said to be OURS is erased with the customer. */
static const EventMember MEMBERS[] = {
        { { AS("engine", CaseEvent, engine), .end = CASE_ENGINE + 1 }, 0 },
        { { AS("at", CaseEvent, at) }, 0 },
        { { AS("happened", CaseEvent, happened_at) }, 0 },
        { { AS("by", CaseEvent, by), OURS }, 0 },
        { { AS("door", CaseEvent, door), OURS }, 0 },
        { { AS("caller", CaseEvent, caller), OURS }, 0 },
        { { AS("key", CaseEvent, key) }, 0 },
        { { AS("note", CaseEvent, note) }, 0 },
        { { AS("owner", CaseEvent, owner), OURS }, 0 },
        { { AS("group", CaseEvent, owner_is_group) }, 0 },
        { { AS("cover", CaseEvent, cover.why), .end = COVER_WHY_MAX }, 0 },
        { { AS("cover_of", CaseEvent, cover.of), OURS }, 0 },
        { { AS("choice", CaseEvent, choice), OURS }, 0 },
        { { AS("mode", CaseEvent, mode), .end = MODE_MAX }, 0 },
        { { AS("submitted", CaseEvent, submitted_at) }, 0 },
        { { AS("window_ends", CaseEvent, window_ends_at) }, 0 },
        { { AS("id", CaseEvent, case_id) }, IN(FLAGGED) },
        { { AS("drill", CaseEvent, is_drill) }, IN(FLAGGED) },
        { { AS("informs_customer", CaseEvent, informs_customer) }, IN(FLAGGED) },
        { { AS("unit", CaseEvent, unit), OURS }, IN(FLAGGED) },
        { { AS("response", CaseEvent, response_id) }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("source", CaseEvent, source), OURS }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("customer", CaseEvent, customer) }, IN(FLAGGED) },
        { { AS("account", CaseEvent, account), PERSONAL }, IN(FLAGGED) },
        { { AS("new_account", CaseEvent, new_account), PERSONAL }, 0 },
        { { AS("reached_in", CaseEvent, reached_in) }, IN(FLAGGED) | IN(CHANGED) | IN(CLOSE) },
        { { AS("territory", CaseEvent, territory), OURS }, IN(FLAGGED) },
        { { AS("rule", CaseEvent, rule), OURS }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("severity", CaseEvent, severity), .end = SEVERITY_MAX }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("policy", CaseEvent, policy_name), OURS }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("version", CaseEvent, policy_version) }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("changes_policy", CaseEvent, changes_policy) }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("channel", CaseEvent, channel), OURS }, ACTED | IN(NOTE) },
        { { AS("result", CaseEvent, result), OURS }, ACTED },
        { { AS("paused_until", CaseEvent, paused_until) }, ACTED | IN(APPOINTMENT) | IN(CANCEL) | IN(DUE) },
        { { AS("backdates", CaseEvent, backdates) }, IN(CONTACT) },
        { { AS("minutes", CaseEvent, minutes) }, ACTED },
        { { AS("apart_until", CaseEvent, apart_until) }, ACTED },
        { { AS("retry", CaseEvent, retry_at) }, IN(ATTEMPT) | IN(MESSAGE) },
        { { AS("cause", CaseEvent, cause) }, IN(CLOSE) | IN(AMEND) | IN(FORGET) },
        { { AS("reference", CaseEvent, reference) }, IN(CLOSE) },
        { { AS("credit", CaseEvent, credit), OURS }, IN(CLOSE) },
        { { AS("attempts_needed", CaseEvent, attempts_needed) }, IN(CLOSE) | IN(AMEND) },
        { { AS("due", CaseEvent, due_at) }, AHEAD },
        { { AS("keeper", CaseEvent, keeper), OURS }, IN(COMMIT) | IN(REFER) },
        { { AS("keeps", CaseEvent, keeps) }, IN(KEPT) | IN(RESCHEDULE) | IN(DECLINE) | IN(UNDELIVERED) },
        { { AS("wants_answer", CaseEvent, wants_answer) }, IN(NOTE) | IN(PREFER) | IN(CONFIRM) | IN(REJECT) },
        { { AS("answers", CaseEvent, answers) }, IN(CONTACT) | IN(ATTEMPT) | IN(APPOINTMENT) | IN(MESSAGE) | IN(DISMISS) | MARKS },
        { { AS("unmarked", CaseEvent, leaves_unmarked) }, IN(CONTACT) | IN(MESSAGE) },
        { { AS("checks", CaseEvent, checks) }, IN(NOTE) | IN(AMEND) },
        { { AS("marked", CaseEvent, is_mark) }, MARKS | IN(UNDO) },
        { { AS("keeps_appointment", CaseEvent, keeps_appointment) }, 0 },
        { { AS("name", CaseEvent, correction.value[DETAIL_NAME]) }, CORRECTED },
        { { AS("phone", CaseEvent, correction.value[DETAIL_PHONE]) }, CORRECTED },
        { { AS("email", CaseEvent, correction.value[DETAIL_EMAIL]) }, CORRECTED },
        { { AS("original_name", CaseEvent, correction.original[DETAIL_NAME]) }, CORRECTED },
        { { AS("original_phone", CaseEvent, correction.original[DETAIL_PHONE]) }, CORRECTED | IN(ATTEMPT) },
        { { AS("original_email", CaseEvent, correction.original[DETAIL_EMAIL]) }, CORRECTED | IN(ATTEMPT) },
        { { AS("is_corrected", CaseEvent, is_corrected) }, IN(FLAGGED) },
        { { AS("resets_attempts", CaseEvent, resets_attempts) }, CORRECTED },
        { { AS("undoes", CaseEvent, undoes) }, IN(UNDO) },
        { { AS("reschedules", CaseEvent, reschedules) }, IN(DUE) },
        { { AS("holds", CaseEvent, holds) }, 0 },
        { { AS("silence", CaseEvent, silence) }, 0 },
        { { AS("silenced_until", CaseEvent, silenced_until) }, 0 },
        { { AS("alert", CaseEvent, alert), .end = ALERT_STATE_MAX }, 0 },
        { { AS("told", CaseEvent, told_at) }, 0 },
        { { AS("rep_unit", CaseEvent, measure.unit), OURS }, 0 },
        { { AS("department", CaseEvent, measure.department), OURS }, IN(FLAGGED) },
        { { AS("value", CaseEvent, measure.value) }, IN(FLAGGED) | IN(CHANGED) },
        { { AS("score", CaseEvent, measure.score) }, IN(FLAGGED) },
        { { AS("our_delay", CaseEvent, measure.our_delay) }, 0 },
        { { AS("is_told", CaseEvent, measure.is_told) }, 0 },
        { { AS("worked", CaseEvent, measure.worked) }, IN(CONTACT) },
        { { AS("lacks_time", CaseEvent, measure.lacks_time) }, 0 },
        { { AS("notice_from", CaseEvent, notice_from) }, IN(ASSIGN) | IN(UNDO) },
        { { AS("brief_return", CaseEvent, is_brief_return) }, IN(ASSIGN) },
        { { AS("had_no_time", CaseEvent, had_no_time) }, 0 },
        { { AS("own_work", CaseEvent, worked) }, IN(CONTACT) | IN(APPOINTMENT) },
        { { AS("resolve_by_policy", CaseEvent, resolve_by_policy) }, 0 },
        { { AS("missed_by", CaseEvent, missed_by), OURS }, 0 },
        { { AS("missed_unit", CaseEvent, missed_unit), OURS }, 0 },
        { { AS("spares_rep", CaseEvent, spares_rep) }, 0 },
        { { AS("corrected_address", CaseEvent, has_corrected_address) }, ~IN(FLAGGED) },
        { { AS("overrides_no", CaseEvent, overrides_no) }, IN(CLOSE) | IN(AMEND) },
        { { AS("joined_no", CaseEvent, is_joined_no) }, IN(REJECT) },
        { { AS("undone_at", CaseEvent, undone_at) }, IN(UNDO) },
};

static bool has_member(const EventMember *m, EventKind kind)
{
        return m->kinds == 0 || (m->kinds & (1U << kind)) != 0;
}

static void close_write(const CaseEvent *e, JsonWriter *w)
{
        json_field_text(w, "outcome", text_from(outcome_text(e->outcome)));
        if (e->has_amount) {
                json_key(w, "amount");
                json_put_number(w, e->amount);
        }
        if (e->may_quote)
                json_field_bool(w, "may_quote", true);
}

static bool close_read(const JsonValue *o, CaseEvent *e)
{
        e->has_amount = json_number(json_get(o, TEXT("amount")), &e->amount);
        e->may_quote = json_is_true(json_get(o, TEXT("may_quote")));
        return outcome_parse(json_text(json_get(o, TEXT("outcome"))), &e->outcome);
}

/* What an undo brings back. Owner and steps stand in the event, as always. */
static void back_write(const Case *c, JsonWriter *w)
{
        const Table *cases = &store_tables[0];
        json_key(w, "back");
        json_open(w, '{');
        for (size_t i = 0; i < cases->count; i++)
                if (cases->columns[i].back)
                        member_write(&cases->columns[i], cases->columns[i].back, c, w);
        if (c->measure.deadlines.count > 0) {
                json_key(w, "deadlines");
                deadlines_write(c->measure.deadlines, w);
        }
        json_close(w, '}');
}

static bool back_read(Arena *arena, const JsonValue *o, CaseEvent *e)
{
        const Table *cases = &store_tables[0];
        const JsonValue *back = json_get(o, TEXT("back"));
        Case *c = arena_new_of(arena, Case);
        *c = (Case){ 0 };
        e->back = c;
        for (size_t i = 0; i < cases->count; i++)
                if (cases->columns[i].back && !member_read(&cases->columns[i], cases->columns[i].back, back, c))
                        return false;
        const JsonValue *deadlines = json_get(back, TEXT("deadlines"));
        return json_type(back) == JSON_OBJECT && c->state != CASE_NEW &&
               (!deadlines || deadlines_read(arena, deadlines, &c->measure.deadlines));
}

void case_event_write(const CaseEvent *e, JsonWriter *w)
{
        json_open(w, '{');
        for (size_t i = 0; i < COUNT_OF(MEMBERS); i++)
                if (has_member(&MEMBERS[i], e->kind))
                        member_write(&MEMBERS[i].column, MEMBERS[i].column.name, e, w);
        if (e->kind == EVENT_CLOSE || e->kind == EVENT_AMEND)
                close_write(e, w);
        if (e->kind == EVENT_UNDO)
                back_write(e->back, w);
        if (e->has_steps) {
                json_key(w, "steps");
                steps_write(e->steps, w);
        }
        if (e->tells.count > 0) {
                json_key(w, "tells");
                steps_write(e->tells, w);
        }
        if (e->follow_ups.count > 0) {
                json_key(w, "follow_ups");
                follow_ups_write(e->follow_ups, w);
        }
        if (e->shift.count > 0) {
                json_key(w, "shift");
                shift_write(e->shift, w);
        }
        json_close(w, '}');
}

static bool lists_read(Arena *arena, const JsonValue *o, CaseEvent *e)
{
        const JsonValue *steps = json_get(o, TEXT("steps")), *tells = json_get(o, TEXT("tells"));
        const JsonValue *follow_ups = json_get(o, TEXT("follow_ups")), *shift = json_get(o, TEXT("shift"));
        e->has_steps = steps != NULL;
        if (shift && !shift_read(arena, shift, &e->shift))
                return false;
        return (!steps || steps_read(arena, steps, &e->steps)) && (!tells || steps_read(arena, tells, &e->tells)) &&
               (!follow_ups || follow_ups_read(arena, follow_ups, &e->follow_ups));
}

static void member_erase(const Column *c, void *row)
{
        if (c->kind == COLUMN_TEXT && c->privacy != PRIVACY_OURS)
                *(Text *)((char *)row + c->offset) = TEXT_NONE;
        if (c->kind == COLUMN_INTEGER && c->privacy == PRIVACY_PERSONAL)
                *(int64_t *)((char *)row + c->offset) = 0;
}

void case_event_erase(CaseEvent *e, Arena *arena)
{
        const Table *cases = &store_tables[0];
        for (size_t i = 0; i < COUNT_OF(MEMBERS); i++)
                member_erase(&MEMBERS[i].column, e);
        if (!e->back)
                return;
        Case *back = arena_new_of(arena, Case);
        *back = *e->back;
        e->back = back;
        for (size_t i = 0; i < cases->count; i++)
                member_erase(&cases->columns[i], back);
}

bool events_name_owner(const EventRow *events, int count, Text id)
{
        for (int i = 0; i < count; i++)
                if (text_equal(events[i].event.owner, id))
                        return true;
        return false;
}

bool events_is_undone(const EventRow *newest, int index)
{
        for (int later = 0; later < index; later++)
                if (newest[later].event.kind == EVENT_UNDO && newest[later].event.undoes == newest[index].sequence)
                        return true;
        return false;
}

bool events_await_mark(const Case *c, const EventRow *newest, int count)
{
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        if (!reply || !case_claims_resolution(c) || c->customer_view != CUSTOMER_SILENT)
                return false;
        for (int i = 0; i < count && newest[i].sequence > reply->number; i++)
                if (newest[i].event.kind == EVENT_CLOSE)
                        return false;
        return true;
}

const EventRow *events_last_owner(const EventRow *newest, int count)
{
        for (int i = 0; i < count; i++)
                if (newest[i].event.owner.data)
                        return &newest[i];
        return NULL;
}

bool case_event_read(Arena *arena, const JsonValue *o, EventKind kind, CaseEvent *ret)
{
        CaseEvent e = { .kind = kind };
        for (size_t i = 0; i < COUNT_OF(MEMBERS); i++)
                if (has_member(&MEMBERS[i], kind) && !member_read(&MEMBERS[i].column, MEMBERS[i].column.name, o, &e))
                        return false;
        if (!wall_is_set(e.at) || ((kind == EVENT_CLOSE || kind == EVENT_AMEND) && !close_read(o, &e)) ||
            (kind == EVENT_UNDO && !back_read(arena, o, &e)) || !lists_read(arena, o, &e))
                return false;
        *ret = e;
        return true;
}

/* ---- as columns: JSON text, or NULL for an empty list ---- */

static int steps_column_bind(Db *db, const void *row UNUSED, const void *member, BoundValue *ret)
{
        const StepList *value = member;
        Buffer b = buffer_in(db->scratch);
        JsonWriter w = json_writer(&b);
        steps_write(*value, &w);
        *ret = (BoundValue)V_TEXT(value->count == 0 ? TEXT_NONE : buffer_text(&b));
        return 0;
}

static int steps_column_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row UNUSED, void *member)
{
        const Text text = db->driver->text(cursor, column);
        const JsonValue *json;
        return !text.data || (json_read_in(arena, text, &json) == JSON_FAULT_NONE && steps_read(arena, json, member));
}

const Codec steps_codec = { steps_column_bind, steps_column_read };

static int follow_ups_column_bind(Db *db, const void *row UNUSED, const void *member, BoundValue *ret)
{
        const FollowUpList *value = member;
        Buffer b = buffer_in(db->scratch);
        JsonWriter w = json_writer(&b);
        follow_ups_write(*value, &w);
        *ret = (BoundValue)V_TEXT(value->count == 0 ? TEXT_NONE : buffer_text(&b));
        return 0;
}

static int follow_ups_column_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row UNUSED, void *member)
{
        const Text text = db->driver->text(cursor, column);
        const JsonValue *json;
        return !text.data ||
               (json_read_in(arena, text, &json) == JSON_FAULT_NONE && follow_ups_read(arena, json, member));
}

const Codec follow_ups_codec = { follow_ups_column_bind, follow_ups_column_read };

/* Whether a work queue has to look at the follow-ups. It is derived from them, for an index, and not read back. */
static int has_tasks_column_bind(Db *db UNUSED, const void *row, const void *member UNUSED, BoundValue *ret)
{
        const Case *c = row;
        bool has_tasks = case_outcome_is_questioned(c);
        for (size_t i = 0; i < c->follow_ups.count; i++)
                has_tasks |= c->follow_ups.items[i].kind != FOLLOW_UP_OUTCOME &&
                             c->follow_ups.items[i].kind != FOLLOW_UP_RESOLUTION;
        *ret = (BoundValue)V_INTEGER(has_tasks);
        return 0;
}

static int has_tasks_column_read(Db *db UNUSED, Cursor *cursor UNUSED, int column UNUSED, Arena *arena UNUSED,
                                 void *row UNUSED, void *member UNUSED)
{
        return 1;
}

const Codec has_tasks_codec = { has_tasks_column_bind, has_tasks_column_read };

static int deadlines_column_bind(Db *db, const void *row UNUSED, const void *member, BoundValue *ret)
{
        const DeadlineList *value = member;
        Buffer b = buffer_in(db->scratch);
        JsonWriter w = json_writer(&b);
        if (value->count > 0)
                deadlines_write(*value, &w);
        *ret = (BoundValue)V_TEXT(value->count == 0 ? TEXT_NONE : buffer_text(&b));
        return 0;
}

static int deadlines_column_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row UNUSED, void *member)
{
        const Text text = db->driver->text(cursor, column);
        const JsonValue *json;
        return !text.data ||
               (json_read_in(arena, text, &json) == JSON_FAULT_NONE && deadlines_read(arena, json, member));
}

const Codec deadlines_codec = { deadlines_column_bind, deadlines_column_read };

static int shift_column_bind(Db *db, const void *row UNUSED, const void *member, BoundValue *ret)
{
        const IntervalList *value = member;
        Buffer b = buffer_in(db->scratch);
        JsonWriter w = json_writer(&b);
        if (value->count > 0)
                shift_write(*value, &w);
        *ret = (BoundValue)V_TEXT(value->count == 0 ? TEXT_NONE : buffer_text(&b));
        return 0;
}

static int shift_column_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row UNUSED, void *member)
{
        const Text text = db->driver->text(cursor, column);
        const JsonValue *json;
        return !text.data || (json_read_in(arena, text, &json) == JSON_FAULT_NONE && shift_read(arena, json, member));
}

const Codec shift_codec = { shift_column_bind, shift_column_read };

static int event_column_bind(Db *db, const void *row UNUSED, const void *member, BoundValue *ret)
{
        const CaseEvent *value = member;
        Buffer b = buffer_in(db->scratch);
        JsonWriter w = json_writer(&b);
        case_event_write(value, &w);
        *ret = (BoundValue)V_TEXT(buffer_text(&b));
        return 0;
}

static int event_column_read(Db *db, Cursor *cursor, int column, Arena *arena, void *row UNUSED, void *member)
{
        const Text text = db->driver->text(cursor, column);
        const JsonValue *json;
        return json_read_in(arena, text, &json) == JSON_FAULT_NONE &&
               case_event_read(arena, json, ((CaseEvent *)member)->kind, member);
}

const Codec event_codec = { event_column_bind, event_column_read };
