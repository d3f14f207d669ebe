/* questions.c - what can be asked of the store, as data. */
#include <errno.h>

#include "answers.h"
#include "case/ladder.h"
#include "deliver/cloud_event.h"
#include "diagnosis.h"
#include "outbox/commands.h"
#include "query/conversation.h"
#include "query/query.h"
#include "query/upcoming.h"
#include "stats/shifts.h"
#include "store/cases.h"
#include "store/dead_letters.h"
#include "store/events.h"
#include "store/outbox.h"
#include "store/responses.h"

enum {
        LIMIT_DEFAULT = 50,
        LIMIT_MAX = 10000,
        MESSAGES_MAX = 64,
        ACTS_MAX = 200 /* the newest, beside the answers */
};

static size_t limit_of(int64_t given)
{
        return given > 0 ? (size_t)MIN_OF(given, (int64_t)LIMIT_MAX) : LIMIT_DEFAULT;
}

/* Which part of a list this is; nothing, if it is all of it. */
static void page_write(JsonWriter *w, Page page, size_t count, int64_t all)
{
        int64_t last = (int64_t)(page.skip + count);
        if (last == 0 || (page.skip == 0 && last >= all))
                return;
        json_key(w, "page");
        json_object(w, J_INTEGER("first", page.skip + MIN_OF(count, (size_t)1)), J_INTEGER("last", last),
                    J_INTEGER("all", all), J_BOOL("has_older", last < all));
}

/* ---- cases ------------------------------------------------------------------------------------------------------ */

static Text customer_name(Session *session, const Case *c, Arena *arena)
{
        Response r;
        return case_response_load(session, c, true, arena, &r) < 0 ? TEXT_NONE : response_text(&r, FIELD_NAME);
}

/* ---- one case --------------------------------------------------------------------------------------------------- */

/* With what the ladder knows only when it looks at the case. */
static bool outlook_take(Request *q, int64_t number, Session *session, WallTime now, CaseOutlook *ret)
{
        return store_answered(q, session, query_forecast(session, number, now, MESSAGES_MAX, q->arena, ret));
}

static void events_write(Request *q, const char *key, const EventRow *newest, int count)
{
        json_field_open(&q->json, key, '[');
        for (int i = count - 1; i >= 0; i--)
                event_write(&q->json, newest[i].sequence, &newest[i].event);
        json_close(&q->json, ']');
}

static int deliveries_write(Request *q, Session *session, const DeliveryFilter *filter, WallTime now)
{
        Txn tx = txn_new(session, q->arena, now);
        Delivery *rows;
        int count = store_deliveries(session_store(session), filter, q->arena, &rows);
        json_open(&q->json, '[');
        for (int i = 0; i < count; i++) {
                const int r = upcoming_explain(&tx, &rows[i]);
                count = r < 0 ? r : count;
                /* A CRM's error text may quote anything that the CRM holds. */
                if (rows[i].message == MESSAGE_SYNC && rows[i].fate.code > 0 && q->principal.kind != PRINCIPAL_ADMINISTRATOR)
                        rows[i].detail = arena_textf(q->arena, "HTTP %d", rows[i].fate.code);
                Case c = { 0 };
                if (rows[i].message == MESSAGE_WINDOW_MISSED)
                        (void)!store_case_load(session_store(session), rows[i].case_number, q->arena, &c);
                delivery_write(&q->json, &rows[i], c.window_ends_at);
        }
        json_close(&q->json, ']');
        return count;
}

static void upcoming_write(Request *q, Session *session, const CaseOutlook *outlook, WallTime now);

static bool linked_write(Request *q, Session *session, const Case *c, WallTime now)
{
        Linked *linked;
        int count = query_linked(session, c, now, q->arena, &linked);
        json_field_open(&q->json, "linked", '[');
        for (int i = 0; i < count; i++)
                linked_put_object(&q->json, &linked[i]);
        json_close(&q->json, ']');
        return store_answered(q, session, count);
}

static void conversation_entry_write(JsonWriter *w, const ConversationEntry *e)
{
        json_open(w, '{');
        json_members(w, J_WORD("kind", conversation_kind_text(e->kind)), J_TIME("at", e->at), J_TEXT("text", e->text));
        if (e->event)
                json_members(w, J_INTEGER("event", e->sequence), J_WORD("action", event_kind_text(e->event->kind)),
                             J_TEXT("by", e->event->by), J_TIME("wanted_at", e->event->due_at), J_BOOL("awaits_answer", e->awaits_answer));
        if (e->row)
                json_members(w, J_INTEGER("delivery", e->row->row), J_WORD("message", message_text(e->row->message)),
                             J_WORD("state", delivery_state_text(e->row->state)), J_TEXT("problem", e->problem));
        json_close(w, '}');
}

static int conversation_write(Request *q, Session *session, int64_t number, WallTime now)
{
        Txn tx = txn_new(session, q->arena, now);
        Subject s;
        Conversation all;
        int r = subject_load(&tx, number, true, &s);
        if (r < 0)
                return r;
        r = conversation_load(&tx, &s, &all);
        if (r >= 0 && tx.config->customers.channel)
                json_members(&q->json, J_WORD("address_state", address_state_text(all.address_state)));
        json_field_open(&q->json, "conversation", '[');
        for (size_t i = 0; r >= 0 && i < all.count; i++)
                conversation_entry_write(&q->json, &all.entries[i]);
        json_close(&q->json, ']');
        subject_done(&s);
        return r;
}

void command_case(Request *q, const CaseArgs *a, Session *session, WallTime now)
{
        CaseOutlook outlook;
        EventRow *events;
        const Page page = { (size_t)a->skip, limit_of(a->limit) };
        if (!outlook_take(q, a->number, session, now, &outlook))
                return;
        Case c = outlook.c;
        q->sequence = c.sequence;
        c.due_at = outlook.said.count > 0 ? outlook.said.items[0].due_at : WALL_NONE;
        json_open(&q->json, '{');
        json_key(&q->json, "case");
        case_write(&q->json, &c, customer_name(session, &c, q->arena), now);
        if (!linked_write(q, session, &c, now) ||
            !store_answered(q, session,
                            case_shift_write(&q->json, &c,
                                             &(ShiftReader){ session_store(session), session_config(session), now })))
                return;
        int count = store_events(session_store(session), c.number, page, q->arena, &events);
        if (!store_answered(q, session, count))
                return;
        events_write(q, "events", events, count);
        page_write(&q->json, page, (size_t)count, c.sequence);
        if (!store_answered(q, session, conversation_write(q, session, c.number, now)))
                return;
        json_key(&q->json, "deliveries");
        count = deliveries_write(q, session, &(DeliveryFilter){ .case_number = c.number, .limit = page.limit }, now);
        json_close(&q->json, '}');
        (void)!store_answered(q, session, count);
}

/* ---- why -------------------------------------------------------------------------------------------------------- */

static void why_write(JsonWriter *w, const ResponseRow *row)
{
        json_open(w, '{');
        place_write(w, row);
        json_members(w, J_TIME("submitted_at", row->submitted_at),
                     J_WORD("submitted", submitted_note_text((SubmittedNote)row->submitted_note)),
                     J_RAW("fields", row->fields), J_RAW("trail", row->trail));
        json_close(w, '}');
}

/* In bites, so that it is only the answer that grows; and that has an end. Gives how many there are. */
static int why_put(Request *q, Session *session, int64_t case_number, Page page)
{
        enum {
                BITE = 16,
                BYTES_MAX = 2 << 20
        };
        size_t put = 0;
        int count = BITE;
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        while (count == BITE && put < page.limit && q->data.len <= BYTES_MAX) {
                Page bite = { page.skip + put, MIN_OF((size_t)BITE, page.limit - put) };
                ResponseRow *rows;
                arena_reset(scratch);
                count = store_responses_of_case(session_store(session), case_number, bite, scratch, &rows);
                for (int i = 0; i < count; i++, put++)
                        why_write(&q->json, &rows[i]);
        }
        return count < 0 ? count : (int)put;
}

/* "#12" and short numbers mean only a case. A longer number is a phone number or an ID, unless such a case exists. */
static bool names_case(Request *q, Text who, Session *session, int64_t *ret)
{
        const bool has_hash = text_scan(&who, "#");
        return text_is_word(who, "") && text_integer(who, ret) &&
               (has_hash || who.len < 5 || store_case_load(session_store(session), *ret, q->arena, &(Case){ 0 }) != -ENOENT);
}

void command_why(Request *q, const WhyArgs *a, Session *session, WallTime now)
{
        const Page page = { (size_t)a->skip, limit_of(a->limit) };
        Case c;
        EventRow *acts;
        CallDiagnosis diagnosis;
        int64_t number = 0;
        if (!a->who.data || !names_case(q, a->who, session, &number)) {
                traces_find(q, a, session, now);
                return;
        }
        const int r = store_case_load(session_store(session), number, q->arena, &c);
        if (r == -ENOENT) {
                (void)request_fail(q, ERROR_NOT_FOUND, "there is no case %lld; for a customer ID, use --customer " TEXT_F,
                                   (long long)number, TEXT_ARG(text_from_offset(a->who, a->who.data[0] == '#')));
                return;
        }
        if (!store_answered(q, session, r) ||
            !store_answered(q, session, diagnose_case(session, number, now, q->arena, &diagnosis)))
                return;
        json_open(&q->json, '{');
        diagnoses_write(&q->json, &diagnosis, 1);
        json_key(&q->json, "case");
        case_write(&q->json, &c, TEXT_NONE, now);
        if (!linked_write(q, session, &c, now))
                return;
        json_field_open(&q->json, "responses", '[');
        int count = why_put(q, session, c.number, page);
        json_close(&q->json, ']');
        if (!store_answered(q, session, count))
                return;
        page_write(&q->json, page, (size_t)count, c.responses);
        CaseEvent first;
        if (store_case_then(session_store(session), c.number, 1, q->arena, &first, &(Case){ 0 }) >= 0)
                json_field_text(&q->json, "choice", first.choice);
        /* what people did: it may have handed the case over, or ended it */
        count = store_acts(session_store(session), c.number, (Page){ .limit = ACTS_MAX }, q->arena, &acts);
        events_write(q, "acts", acts, count);
        CaseOutlook outlook;
        if (outlook_take(q, number, session, now, &outlook))
                upcoming_write(q, session, &outlook, now);
        json_close(&q->json, '}');
        (void)!store_answered(q, session, count);
}

/* ---- when ------------------------------------------------------------------------------------------------------- */

static Text step_reason(Request *q, const Policy *policy, const Step *s)
{
        static const char *const FOLLOW_UPS[MESSAGE_MAX] = {
                [MESSAGE_DID_YOU_MEET] = "half an hour after the planned time",
                [MESSAGE_HOW_IT_ENDED] = "the customer was reached, and the case is not closed",
                [MESSAGE_COMMITMENT] = "a commitment to the customer is due a day later",
                [MESSAGE_COMMITMENT_DUE] = "a commitment to the customer; repeated each working day until it is kept",
                [MESSAGE_RESOLUTION_DUE] = "the resolution deadline is near",
                [MESSAGE_UNRESOLVED] = "the resolution deadline has passed; repeated until the case is closed",
        };
        if (is_of_follow_up(s->message))
                return text_from(FOLLOW_UPS[s->message]);
        if (s->rung == RUNG_NONE && s->message == MESSAGE_WINDOW_MISSED)
                return TEXT("the deadline has passed; escalation follows later");
        if (step_is_retry_reminder(s))
                return TEXT("the next attempt is due");
        if (!policy || s->rung >= policy->rung_count)
                return TEXT_NONE;
        const Rung *rung = &policy->ladder[s->rung];
        Text reason = arena_textf(q->arena, "after " TEXT_F "%s%s", TEXT_ARG(delay_text(q->arena, rung->after)),
                                  rung->any_time ? ", any time" : "", s->occurrence > 0 ? ", repeated" : "");
        bool has_notice = policy->least_notice.span.us > 0 || policy->least_notice.days > 0;
        if (!has_notice || !step_is_about_the_owner(s))
                return reason;
        return arena_textf(q->arena, TEXT_F "; not before the owner has had " TEXT_F, TEXT_ARG(reason),
                           TEXT_ARG(delay_text(q->arena, policy->least_notice)));
}

static void step_write(Request *q, const Policy *policy, const Step *s)
{
        Text reason = step_reason(q, policy, s);
        json_object(&q->json, J_TIME("at", s->due_at), J_WORD("message", message_text(s->message)),
                    J_TEXT("recipient", s->recipient), J_WORD("why", recipient_kind_text(s->why)),
                    J_INTEGER("rung", s->rung), J_INTEGER("occurrence", s->occurrence), J_TEXT("reason", reason),
                    J_BOOL("in_summary", s->is_in_summary));
}

/* A message that repeats is shown once. */
static void steps_write(Request *q, const Policy *policy, const UpcomingStep *all, int count, bool are_queued)
{
        json_field_open(&q->json, are_queued ? "queued" : "steps", '[');
        for (int i = 0; i < count; i++) {
                const Step *s = &all[i].step;
                bool is_wanted = all[i].is_queued == are_queued;
                for (int j = 0; j < i; j++)
                        is_wanted &= all[j].is_queued != are_queued || all[j].step.rung != s->rung ||
                                     all[j].step.message != s->message || !text_equal(all[j].step.recipient, s->recipient);
                if (is_wanted)
                        step_write(q, policy, s);
        }
        json_close(&q->json, ']');
}

static void upcoming_write(Request *q, Session *session, const CaseOutlook *outlook, WallTime now)
{
        Txn tx = txn_new(session, q->arena, now);
        UpcomingStep *all = NULL;
        const Policy *policy = session_policy(session, outlook->c.policy_name, outlook->c.policy_version);
        const int count = upcoming_steps(&tx, outlook, &all);
        steps_write(q, policy, all, count, true);
        steps_write(q, policy, all, count, false);
        (void)!store_answered(q, session, count);
}

void command_when(Request *q, const WhenArgs *a, Session *session, WallTime now)
{
        CaseOutlook outlook;
        if (!outlook_take(q, a->number, session, now, &outlook))
                return;
        const Case c = outlook.c;
        json_open(&q->json, '{');
        json_members(&q->json, J_INTEGER("case", c.number), J_WORD("state", case_state_text(c.state)),
                     J_WORD("mode", case_mode_text(c.mode)), J_TIME("window_ends_at", c.window_ends_at),
                     J_TIME("resolve_by", c.resolve_by), J_TIME("resolve_by_policy", c.resolve_by_policy),
                     J_BOOL("held", c.is_held),
                     J_TIME("hands_over_at",
                            c.state == CASE_OPEN &&
                                            wall_before(outlook.hands_over_at, wall_add(now, span_times(SPAN_DAY, 31)))
                                    ? outlook.hands_over_at
                                    : WALL_NONE),
                     J_BOOL("awaits_alert", outlook.alert == ALERT_PENDING),
                     J_BOOL("is_paused", c.state == CASE_OPEN && wall_before(now, c.paused_until)),
                     J_TIME("paused_until", c.state == CASE_OPEN ? c.paused_until : WALL_NONE));
        if (outlook.silence) {
                json_key(&q->json, "silence");
                json_object(&q->json, J_INTEGER("number", outlook.silence->number),
                            J_TIME("until", outlook.silence->until), J_TEXT("author", outlook.silence->author),
                            J_TEXT("reason", outlook.silence->reason));
        }
        upcoming_write(q, session, &outlook, now);
        json_close(&q->json, '}');
}

/* ---- deliveries, dead letters ----------------------------------------------------------------------------------- */

void command_deliveries(Request *q, const DeliveriesArgs *a, Session *session, WallTime now)
{
        const DeliveryFilter filter = {
                .only_failed = a->failed, .with_sync = true, .case_number = a->number, .list = a->list, .limit = limit_of(a->limit)
        };
        (void)!store_answered(q, session, deliveries_write(q, session, &filter, now));
}

void command_case_deliveries(Request *q, const CaseDeliveriesArgs *a, Session *session, WallTime now)
{
        command_deliveries(q, &(DeliveriesArgs){ a->failed, a->number, a->list, a->limit }, session, now);
}

static void failed_retry(Request *q, const RetryArgs *a, Session *session, WallTime now)
{
        const Text channel = a->channel;
        RetryCounts counts;
        if (a->delivery > 0 || !a->failed)
                request_misused(q, TEXT("specify either a delivery number or --failed"));
        else if (channel.data && !config_channel(session_config(session), channel))
                request_fail(q, ERROR_REFUSED, "there is no channel \"" TEXT_F "\"", TEXT_ARG(channel));
        else if (store_answered(q, session, outbox_retry_failed(session, channel, now, &counts)))
                json_object(&q->json, J_INTEGER("queued", counts.queued), J_INTEGER("skipped", counts.skipped));
}

void command_retry(Request *q, const RetryArgs *a, Session *session, WallTime now)
{
        const int64_t delivery = a->delivery;
        if (delivery == 0 || a->failed || a->channel.data) {
                failed_retry(q, a, session, now);
                return;
        }
        int r = outbox_retry(session, delivery, now);
        if (r == -ENOENT)
                request_fail(q, ERROR_NOT_FOUND, "there is no delivery %lld", (long long)delivery);
        else if (r == -EINVAL)
                request_fail(q, ERROR_REFUSED, "delivery %lld has not failed; only failed deliveries can be retried",
                             (long long)delivery);
        else if (store_answered(q, session, r))
                json_object(&q->json, J_INTEGER("delivery", delivery));
}

void command_clock_trust(Request *q, const ClockTrustArgs *a UNUSED, Session *session, WallTime now UNUSED)
{
        json_object(&q->json, J_BOOL("was_in_doubt", engine_trust_clock(engine_of(session))));
}

/* Nobody is reminded of it any more. */
static void letter_leave(Request *q, Session *session, WallTime now UNUSED)
{
        const int64_t number = ((const DeadLettersArgs *)q->arguments)->leave;
        Store *store = session_store(session);
        int r = store_begin(store), changed = 0;
        if (r >= 0)
                r = changed = store_dead_letter_save(store, number, DEAD_LETTER_LEFT);
        if (!store_answered(q, session, store_end(store, r)))
                return;
        if (changed == 0)
                request_fail(q, ERROR_NOT_FOUND, "there is no dead letter %lld", (long long)number);
        else
                json_object(&q->json, J_INTEGER("left", number));
}

static void letters_look(Request *q, Session *session, WallTime now UNUSED)
{
        const size_t limit = limit_of(((const DeadLettersArgs *)q->arguments)->limit);
        DeadLetterRow *rows;
        int count = store_dead_letters_all(session_store(session), limit, q->arena, &rows);
        json_open(&q->json, '[');
        for (int i = 0; i < count; i++)
                json_object(&q->json, J_INTEGER("dead_letter", rows[i].row), J_TEXT("topic", rows[i].place.topic),
                            J_INTEGER("partition", rows[i].place.partition), J_INTEGER("offset", rows[i].place.offset),
                            J_TEXT("reason", rows[i].reason), J_INTEGER("bytes", rows[i].value_bytes),
                            J_WORD("state", dead_letter_state_text(rows[i].state)),
                            J_TIME("recorded_at", rows[i].recorded_at));
        json_close(&q->json, ']');
        (void)!store_answered(q, session, count);
}

bool command_dead_letters(Request *q, const DeadLettersArgs *a)
{
        if (a->leave > 0)
                request_update(q, letter_leave);
        else
                request_query(q, letters_look);
        return true;
}
