#include "commands/message_reply.h"

#include <errno.h>

#include "access/link.h"
#include "access/link_address.h"
#include "base/clock.h"
#include "case/deadline.h"
#include "case/delivery_key.h"
#include "commands/command.h"
#include "query/links.h"
#include "query/query.h"
#include "reply/reply_pattern.h"
#include "reply/reply_time.h"
#include "store/events.h"
#include "store/outbox.h"

#define ASK_FOR_CONTACT PHRASE("saved as a note; did you reach them?")
#define ASK_FOR_OUTCOME PHRASE("saved as a note; what was the outcome?")
#define ASK_FOR_COMMITMENT PHRASE("saved as a note; the commitment is still open")

static void request_start(MessageReply *r, void (*answered)(Request *q))
{
        request_init(&r->q, r->backend, r->arena, answered, r);
        r->q.interface = INTERFACE_REPLY;
        r->q.door = r->door;
        r->q.caller = r->person->id;
}

/* ---- which case -------------------------------------------------------------------------------------------------- */

const char *message_reply_outdated(const MessageReply *r)
{
        const Language *language = language_find(r->person->language);
        const char *reason = r->has_address_changed
                                     ? PHRASE("That message was sent before your email address changed. Please use a newer one.")
                                     : PHRASE("That message was sent before the database was restored. Please use a newer one.");
        return arena_textf(r->arena, "%s\n%s", phrase(language, PHRASE("Nothing was recorded")), phrase(language, reason)).data;
}

/* A button that is older than its case and has a wrong signature was signed by a database that has been lost. */
static int signature_refuse(Store *store, const Link *link)
{
        WallTime opened_at;
        const int r = store_event_time(store, link->case_number, 1, &opened_at);
        return r < 0 ? r : wall_is_set(link->issued_at) && wall_before(link->issued_at, opened_at) ? -ESTALE : -ENOENT;
}

static int link_find(MessageReply *r, Session *session, Link *ret)
{
        Store *store = session_store(session);
        Link *links;
        int64_t event;
        const int count = link_reply_candidates(store, r->address, r->arena, &links);
        for (int i = 0; i < count; i++) {
                *ret = links[i];
                ret->person = r->person->id;
                const bool is_button = wall_is_set(ret->issued_at);
                ret->key = is_button ? person_key(r->person) : reply_address_signer(session, r->person, r->arena);
                if (!link_address_is_signed(session_reply_key(session), r->address, ret, r->arena))
                        continue;
                r->has_address_changed = is_button && address_has_changed_since(session, r->person, ret->issued_at);
                if (r->has_address_changed)
                        return -ESTALE;
                return text_integer(r->event, &event) ? link_check_event(store, ret, event) : 0;
        }
        return count < 0 ? count : count == 0 ? -ENOENT : signature_refuse(store, links);
}

/* A reply from before the response, or from the future, was dated by a wrong clock. */
static void times_take(MessageReply *r, const Case *c, WallTime now)
{
        if (wall_before(r->sent_at, c->measure.asked_at) || wall_before(now, r->sent_at))
                r->sent_at = WALL_NONE;
        r->case_id = c->id;
        r->asked_at = c->submitted_at;
        r->late_contact_at = deadline_was_met_late(c) ? c->contacted_at : WALL_NONE;
}

static int former_owner_check(MessageReply *r, Store *store, int64_t case_number)
{
        const int had_work = access_had_work(store, case_number, r->person->id, r->arena);
        r->is_former_owner = had_work > 0;
        return MIN_OF(had_work, 0);
}

/* An escalation for a missing call is over once the customer has been reached. */
static bool is_escalation(const Case *c, const Delivery *row)
{
        const Message m = row->message;
        if (row->why == RECIPIENT_OWNER || row->why == RECIPIENT_INFORM || row->state == DELIVERY_DROPPED)
                return false;
        if (m == MESSAGE_UNRESOLVED || m == MESSAGE_UNANSWERED)
                return true;
        return c->state == CASE_OPEN && (m == MESSAGE_WINDOW_MISSED || m == MESSAGE_HELP_NEEDED ||
                                         m == MESSAGE_WAITING_LIST || m == MESSAGE_ALERT_FAILED);
}

/* Returns the question that the notification asks. A receipt ends with its question. */
static ReplyQuestion question_of(const MessageReply *r, const Delivery *row)
{
        const Language *language = language_find(r->person->language);
        const bool is_receipt = row->message == MESSAGE_ANSWER;
        if (row->message == MESSAGE_DID_YOU_MEET)
                return ASKED_PLANNED_CALL;
        if (is_receipt && text_is(row->note, phrase(language, ASK_FOR_CONTACT)))
                return ASKED_CONTACT;
        if (row->message == MESSAGE_COMMITMENT || row->message == MESSAGE_COMMITMENT_DUE)
                return ASKED_COMMITMENT;
        if (is_receipt && text_starts(row->note, text_from(phrase(language, ASK_FOR_COMMITMENT))))
                return ASKED_COMMITMENT;
        if (is_receipt && text_is(row->note, phrase(language, ASK_FOR_OUTCOME)))
                return ASKED_OUTCOME;
        return message_has(row->message, KIND_ASKS_FOR_RESULT) ? ASKED_OUTCOME : ASKED_NOTHING;
}

static void commitment_question_add(MessageReply *r, const Case *c, const Delivery *row)
{
        const bool is_receipt = row->message == MESSAGE_ANSWER;
        const FollowUp *open = is_receipt ? follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT) : delivery_follow_up(c, row);
        if (!open)
                return;
        const bool is_one_of_several = r->asks_commitment && r->commitment != open->number;
        r->commitment = is_receipt || is_one_of_several ? 0 : open->number;
        r->asks_commitment = true;
}

/* Notifications that one event has caused share their reply address. If they ask different things, a short answer
 * could be meant for either, so none is the question. Only a commitment's "Done" cannot be mistaken. */
static void question_find(MessageReply *r, const Case *c, const Delivery *rows, int count, int64_t sequence)
{
        bool has_question = false;
        for (const Delivery *row = rows; row < rows + count; row++) {
                const bool is_answered = row->sequence == sequence && text_equal(row->recipient, r->person->id);
                const ReplyQuestion question = question_of(r, row);
                if (!is_answered || delivery_has_ended_unsent(row))
                        continue;
                if (question == ASKED_COMMITMENT) {
                        commitment_question_add(r, c, row);
                } else if (question != ASKED_NOTHING || row->message == MESSAGE_HELP_NEEDED) {
                        r->question = has_question && question != r->question ? ASKED_NOTHING : question;
                        has_question = true;
                }
        }
}

/* What were they asked, and may they take the case over? */
static int notifications_check(MessageReply *r, Store *store, const Case *c, int64_t sequence)
{
        Delivery *rows;
        const bool can_be_claimed = c->owner_is_group && c->state == CASE_OPEN;
        const int count = store_deliveries(store, &(DeliveryFilter){ .case_number = c->number }, r->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count && !can_be_claimed; i++)
                r->may_take_over |= text_equal(rows[i].recipient, r->person->id) && is_escalation(c, &rows[i]);
        question_find(r, c, rows, count, sequence);
        return 0;
}

static void case_find(Request *q, Session *session, WallTime now)
{
        MessageReply *reply = q->userdata;
        const Principal holder = principal_at_work(session, q->caller, now);
        for (reply->teams.count = 0; reply->teams.count < holder.teams.count; reply->teams.count++)
                reply->teams.ids[reply->teams.count] = arena_text(q->arena, holder.teams.ids[reply->teams.count]);
        CaseSight s;
        Link link = { 0 };
        int r = link_find(reply, session, &link);
        if (r >= 0)
                r = query_case(session, link.case_number, q->caller, now, q->arena, &s);
        if (r >= 0)
                r = access_link_opens(session, &(CaseLink){ &holder, &s.outlook.c, s.role }, q->arena,
                                      &reply->is_theirs);
        if (r >= 0)
                times_take(reply, &s.outlook.c, now);
        if (r >= 0)
                r = notifications_check(reply, session_store(session), &s.outlook.c, link.sequence);
        if (r >= 0 && !reply->is_theirs)
                r = former_owner_check(reply, session_store(session), link.case_number);
        reply->case_number = r < 0 ? 0 : link.case_number;
        reply->sequence = link.sequence;
        reply->customer = r < 0 ? TEXT_NONE : s.values[WORDING_CUSTOMER];
        reply->state = r < 0 ? CASE_CLOSED : s.outlook.c.state;
        reply->awaits_answer = r >= 0 && follow_up_last(s.outlook.c.follow_ups, FOLLOW_UP_REPLY);
        reply->is_lost = r >= 0 && case_is_lost(&s.outlook.c);
        reply->has_commitment = r >= 0 && follow_up_last(s.outlook.c.follow_ups, FOLLOW_UP_COMMITMENT);
        reply->may_assign = r >= 0 && s.role != RECIPIENT_INFORM && s.role != RECIPIENT_PERSON;
        reply->is_put_off = r < 0 && r != -ENOENT && r != -ESTALE;
        reply->is_refused = r == -ESTALE;
        reply->said = r == -ESTALE ? message_reply_outdated(reply) : NULL;
}

static void on_case(Request *q)
{
        MessageReply *r = q->userdata;
        r->done(r);
}

void message_reply_find(MessageReply *r)
{
        request_start(r, on_case);
        request_query(&r->q, case_find);
}

/* ---- the act ----------------------------------------------------------------------------------------------------- */

static const struct {
        CommandId command;
        const char *value, *done; /* value: the result, outcome or mark */
} ACTS[REPLY_KIND_MAX] = {
        [REPLY_NOTE] = { COMMAND_NOTE, NULL, PHRASE("saved as a note") },
        [REPLY_SPOKE] = { COMMAND_CONTACT, "spoke", PHRASE("call logged, reminders stopped") },
        [REPLY_VOICEMAIL] = { COMMAND_ATTEMPT, "voicemail", PHRASE("voicemail logged; we'll remind you later") },
        [REPLY_NO_ANSWER] = { COMMAND_ATTEMPT, "no-answer", PHRASE("attempt logged; we'll remind you later") },
        [REPLY_NOT_MINE] = { COMMAND_NOT_MINE, NULL, PHRASE("the case is now assigned to someone else") },
        [REPLY_CLAIM] = { COMMAND_CLAIM, NULL, PHRASE("assigned to you") },
        [REPLY_UNDO] = { COMMAND_UNDO, NULL, PHRASE("undone") },
        [REPLY_RECOVERED] = { COMMAND_CLOSE, "recovered", PHRASE("closed as recovered") },
        [REPLY_PARTLY] = { COMMAND_CLOSE, "partly", PHRASE("closed as partly recovered") },
        [REPLY_LOST] = { COMMAND_CLOSE, "lost", PHRASE("closed as lost") },
        [REPLY_KEPT] = { COMMAND_KEPT, NULL, PHRASE("marked as done") },
        [REPLY_MARK_YES] = { COMMAND_MARK, "yes", PHRASE("marked as resolved") },
        [REPLY_MARK_NO] = { COMMAND_MARK, "no", PHRASE("marked as not resolved") },
        [REPLY_DISMISS] = { COMMAND_DISMISS, NULL, PHRASE("marked as not needing a reply") },
        [REPLY_LEAVING] = { COMMAND_AMEND, "lost", PHRASE("the outcome is now “lost”") },
};

/* advice may be NULL. */
static void say(MessageReply *r, const char *words, const char *advice)
{
        const Language *language = language_find(r->person->language);
        r->said = phrase(language, words);
        if (advice)
                r->said = arena_textf(r->arena, "%s\n%s", r->said, phrase(language, advice)).data;
        r->done(r);
}

/* A chat reply finds its case by the buttons of the message that it answers, so the question needs one. */
static void ask_when(MessageReply *r, const char *words)
{
        static const ReplyKind undo[] = { REPLY_UNDO, REPLY_NOTE };
        r->asks_when = true;
        r->choices = undo;
        if (!r->words.data)
                say(r, words, PHRASE("When was the call? If it was earlier, enter the time on the case page."));
        else if (r->kind == REPLY_NOTE)
                say(r, words, PHRASE("When was the call? Reply with a day and time, such as “yesterday 11:00”. It must be after the complaint arrived and before the contact was recorded."));
        else
                say(r, words, PHRASE("When was the call? It will count as late unless you reply with an earlier time, such as “yesterday 11:00”. If you did not reach them, reply “undo” within 10 minutes."));
}

bool message_reply_choose(MessageReply *r, Text pressed)
{
        Text word = pressed, event = TEXT_NONE;
        const char *dash = memrchr(pressed.data, '-', pressed.len);
        if (dash && char_is_digit(dash[1])) {
                word.len = (size_t)(dash - pressed.data);
                event = text_from_offset(pressed, word.len + 1);
        }
        if (!reply_kind_parse(word, &r->kind) || r->kind == REPLY_NOTE)
                return false;
        r->event = r->kind == REPLY_KEPT || r->kind == REPLY_UNDO ? event : TEXT_NONE;
        return true;
}

/* The customer has left after all. */
static bool reports_later_loss(const MessageReply *r)
{
        return r->state == CASE_CLOSED && !r->is_lost && r->outcome && strcmp(r->outcome, "lost") == 0;
}

/* One reply can cause several actions; step keeps their idempotency keys apart. */
static void act_start(MessageReply *r, ReplyKind kind, const char *value, Text note, const char *step,
                      void (*then)(Request *q))
{
        Principal person = principal_of_person(r->config, r->person->id, clock_wall());
        person.linked_case = r->case_number;
        principal_add_covered_teams(&person, &r->teams);
        request_start(r, then);
        r->q.told_at = r->sent_at;
        r->q.case_id = r->case_id;
        const Person *assignee = kind == REPLY_NOT_MINE ? r->assignee : kind == REPLY_CLAIM && r->may_take_over ? r->person : NULL;
        const bool amends = ACTS[kind].command == COMMAND_CLOSE && reports_later_loss(r);
        ActionArgs *a = arguments_begin(&r->q, command_get(assignee ? COMMAND_ASSIGN : amends ? COMMAND_AMEND : ACTS[kind].command));
        a->to = assignee ? assignee->id : TEXT_NONE;
        a->number = r->case_number;
        if (kind == REPLY_SPOKE && wall_is_set(r->called_at))
                a->at = wall_format(r->called_at, arena_array(r->arena, char, ISO8601_BYTES));
        a->key = arena_textf(r->arena, TEXT_F " #%lld%s", TEXT_ARG(r->key), (long long)r->case_number, step);
        a->note = note.len > 0 ? text_cut(note, REQUEST_TEXT_BYTES_MAX) : TEXT_NONE;
        if (ACTS[kind].command == COMMAND_CLOSE || ACTS[kind].command == COMMAND_AMEND)
                a->outcome = text_from(value);
        else if (ACTS[kind].command == COMMAND_MARK)
                a->as = text_from(value);
        else
                a->result = text_from(value);
        a->is_by_former_owner = kind == REPLY_SPOKE && r->is_report;
        a->unread_from = kind >= REPLY_MARK_YES ? r->sequence + 1 : 0;
        (void)arguments_parse(&r->q, &a->event, kind == REPLY_NOTE ? TEXT_NONE : r->event);
        command_run(&person, &r->q);
}

static bool is_temporary(const Request *q)
{
        return q->error == ERROR_TEMPORARY || q->error == ERROR_IO;
}

/* The reply became a note: asks the question that would move the case on. */
static void ask_back(MessageReply *r)
{
        static const ReplyKind results[] = { REPLY_SPOKE, REPLY_VOICEMAIL, REPLY_NO_ANSWER, REPLY_NOTE };
        static const ReplyKind outcomes[] = { REPLY_RECOVERED, REPLY_PARTLY, REPLY_LOST, REPLY_NOTE };
        const char *question = ACTS[REPLY_NOTE].done;
        if (r->q.act.passed_to.len > 0) {
                const Text asker = party_name(roster_party(&r->config->roster, r->q.act.passed_to, clock_wall()));
                question = phrase_with(r->arena, language_find(r->person->language),
                                       PHRASE("your note was passed on to %name%"), { "name", asker }).data;
        } else if (r->awaits_answer) { /* the reply may have been meant for the customer */
                question = PHRASE("saved as an internal note, not sent to the customer; reply to them from the case page");
        } else if (r->asks_commitment && !r->has_said_no && !r->refusal) {
                say(r, ASK_FOR_COMMITMENT, PHRASE("When it has been completed, reply “done”."));
                return;
        } else if (r->has_said_no) {
                question = ACTS[REPLY_NOTE].done;
        } else if (r->state == CASE_OPEN) {
                r->choices = results;
                question = ASK_FOR_CONTACT;
        } else if (r->state == CASE_CONTACTED) {
                r->choices = outcomes;
                question = ASK_FOR_OUTCOME;
        }
        if (r->refusal)
                say(r, r->refusal, PHRASE("Your reply has been saved as a note."));
        else if (r->asks_when && !r->awaits_answer)
                ask_when(r, ACTS[REPLY_NOTE].done);
        else
                say(r, question, NULL);
}

static void on_kept(Request *q)
{
        MessageReply *r = q->userdata;
        r->is_put_off = is_temporary(q);
        if (q->error != 0)
                say(r, r->refusal, PHRASE("The case has not changed."));
        else
                ask_back(r);
}

static void refuse(MessageReply *r, const char *reason)
{
        say(r, reason, r->words.data ? PHRASE("The case has not changed.") : NULL);
}

static const char REASSIGNED[] = PHRASE("The case is now assigned to someone else.");

/* Answers somebody who has no part in the case. The receipt gives only its number, because the customer's name may have
 * been corrected since they had it. */
static void outsider_answer(MessageReply *r, const char *reason)
{
        const Language *language = language_find(r->person->language);
        const char *title = phrase(language, r->is_refused ? PHRASE("Nothing was recorded") : PHRASE("Your reply was saved"));
        const Text sentence = arena_capital(r->arena, text_from(phrase(language, reason)));
        r->said = arena_textf(r->arena, "%s (#%lld)\n" TEXT_F, title, (long long)r->case_number, TEXT_ARG(sentence)).data;
        r->done(r);
}

/* The person's text is kept as a note even though the action that it asked for was refused. */
static void act_failed(MessageReply *r)
{
        r->is_put_off = is_temporary(&r->q);
        r->is_refused = true;
        r->refusal = request_refusal(&r->q).data;
        if (!r->is_put_off && r->is_theirs && r->words.len > 0 && (r->kind != REPLY_NOTE || r->outcome))
                act_start(r, REPLY_NOTE, NULL, r->words, " note", on_kept);
        else if (!r->is_theirs)
                outsider_answer(r, r->refusal);
        else
                refuse(r, r->refusal);
}

static void say_done(MessageReply *r, const char *words)
{
        const Language *language = language_find(r->person->language);
        if (r->q.act.kind == EVENT_AMEND && r->awaits_answer)
                r->q.act.customer_warning = PHRASE("the customer is still waiting for a reply");
        const Text warning = act_warnings(&r->q.act, language, r->arena);
        const char *done = phrase(language, warning.data && r->q.act.kind == EVENT_CLOSE && r->q.act.outcome != OUTCOME_LOST ? PHRASE("closed") : words);
        if (warning.data)
                done = arena_textf(r->arena, "%s: " TEXT_F, done, TEXT_ARG(warning)).data;
        if (r->kind == REPLY_SPOKE && (r->state == CASE_OPEN || r->asks_when) && !wall_is_set(r->called_at) &&
            deadline_was_met_late(&r->q.act.after) && (r->words.data || r->config->web.url.data))
                ask_when(r, done);
        else
                say(r, done, NULL);
}

static void say_dated(MessageReply *r)
{
        const Reader reader = { r->person->zone, language_find(r->person->language), .dates_past = true };
        const Text when = wording_time(r->arena, &reader, clock_wall(), r->called_at, DAY_NAMED);
        say_done(r, phrase_with(r->arena, reader.language, PHRASE("call logged (%when%)"), { "when", when }).data);
}

static void on_closed(Request *q)
{
        MessageReply *r = q->userdata;
        if (q->error != 0)
                act_failed(r);
        else if (reports_later_loss(r))
                say_done(r, ACTS[REPLY_LEAVING].done);
        else if (q->act.outcome == OUTCOME_LOST)
                say_done(r, ACTS[REPLY_LOST].done);
        else
                say_done(r, ACTS[q->act.outcome == OUTCOME_RECOVERED ? REPLY_RECOVERED : REPLY_PARTLY].done);
}

static void close_start(MessageReply *r, Text note)
{
        act_start(r, REPLY_RECOVERED, r->outcome, note, " close", on_closed);
}

static void on_act(Request *q)
{
        MessageReply *r = q->userdata;
        if (q->error != 0)
                act_failed(r);
        else if (r->outcome)
                close_start(r, TEXT_NONE);
        else if (r->kind == REPLY_NOTE)
                ask_back(r);
        else if (wall_is_set(r->called_at))
                say_dated(r);
        else if (r->assignee)
                say_done(r, phrase_with(r->arena, language_find(r->person->language), PHRASE("assigned to %name%"),
                                        { "name", party_name((Party){ r->assignee }) }).data);
        else
                say_done(r, ACTS[r->kind].done);
}

static void on_noted(Request *q)
{
        MessageReply *r = q->userdata;
        if (q->error != 0)
                act_failed(r);
        else
                act_start(r, r->kind, ACTS[r->kind].value, TEXT_NONE, "", on_act);
}

static ReplyIntent answer_read(MessageReply *r)
{
        QuestionAnswer answer = reply_answer_read(ASKED_COMMITMENT, r->words, r->customer, r->arena);
        if (r->asks_commitment && answer.intent.kind == REPLY_KEPT) {
                r->event = r->commitment > 0 ? arena_textf(r->arena, "%d", (int)r->commitment) : TEXT_NONE;
                return answer.intent;
        }
        answer = reply_answer_read(r->question, r->words, r->customer, r->arena);
        r->has_said_no = answer.is_no;
        return answer.intent;
}

static const char *assignment_refusal(const MessageReply *r, Text name)
{
        const Text ambiguity = roster_ambiguity_text(&r->config->roster, name, r->arena);
        if (!ambiguity.data)
                return PHRASE("not assigned; please give the colleague's full name or email address");
        return phrase_with(r->arena, language_find(r->person->language),
                           PHRASE("not assigned, because %reason%; please give the colleague's ID or email address"),
                           { "reason", ambiguity }).data;
}

static ReplyIntent words_read(MessageReply *r)
{
        const Language *language = language_find(r->person->language);
        for (ReplyKind kind = REPLY_MARK_YES; kind <= REPLY_LEAVING && r->state == CASE_CLOSED; kind++)
                if (reply_begins_with(r->words, kind, r->arena))
                        return (ReplyIntent){ kind, text_is(text_trim(r->words), phrase(language, reply_ready(kind))) ? TEXT_NONE : r->words };
        ReplyIntent intent = reply_intent(r->words, r->customer, r->arena);
        if (intent.kind == REPLY_NOTE && text_is(text_from(intent.outcome), "recovered") && r->state == CASE_CLOSED && r->awaits_answer)
                return (ReplyIntent){ REPLY_MARK_YES, intent.note }; /* "Close as recovered" */
        if (intent.kind != REPLY_NOTE || intent.outcome)
                return intent;
        const Text name = r->may_assign ? reply_assignee(r->words, r->arena) : TEXT_NONE;
        r->event = reply_kept_event(r->words, r->arena);
        r->assignee = name.len > 0 ? reply_colleague(&r->config->roster, name, r->customer, clock_wall(), r->arena) : NULL;
        if (name.len > 0 && !r->assignee)
                r->refusal = assignment_refusal(r, name);
        const bool is_kept = r->event.data || (r->has_commitment && reply_begins_with(r->words, REPLY_KEPT, r->arena));
        intent.kind = r->assignee ? REPLY_NOT_MINE : is_kept ? REPLY_KEPT : REPLY_NOTE;
        return intent.kind == REPLY_NOTE && !r->refusal ? answer_read(r) : intent;
}

/* A time alone never reports a contact; it only corrects a late one. */
static void call_time_read(MessageReply *r)
{
        const bool may_correct = r->kind == REPLY_NOTE && !r->outcome && wall_is_set(r->late_contact_at);
        if (r->kind != REPLY_SPOKE && !may_correct)
                return;
        const WallTime sent_at = wall_is_set(r->sent_at) ? r->sent_at : clock_wall();
        const ReplyTime stated = reply_time(r->words, r->customer, r->person->zone, sent_at, r->arena);
        if (wall_before(stated.at, r->asked_at) || !wall_before(stated.at, may_correct ? r->late_contact_at : sent_at)) {
                r->asks_when = stated.is_mentioned;
                return;
        }
        r->kind = REPLY_SPOKE;
        r->called_at = stated.at;
}

static void on_reported(Request *q)
{
        MessageReply *r = q->userdata;
        r->is_put_off = is_temporary(q);
        r->is_refused = q->error != 0;
        outsider_answer(r, REASSIGNED);
}

/* A former owner may have called without knowing of the hand-over. Closing is for the new owner, and an attempt must not
 * pause the new owner's reminders, so anything but a contact becomes a note. */
static void report_start(MessageReply *r, Text note)
{
        r->is_report = true;
        if (r->kind == REPLY_SPOKE) {
                act_start(r, REPLY_SPOKE, ACTS[REPLY_SPOKE].value, note, "", on_reported);
                return;
        }
        const Text words = r->words.data ? r->words : text_from(phrase(language_find(r->person->language), reply_ready(r->kind)));
        act_start(r, REPLY_NOTE, NULL, words, "", on_reported);
}

/* Words that we cannot read may be about a call, too. */
static bool may_report_call(const MessageReply *r)
{
        if (r->kind == REPLY_NOTE)
                return !r->outcome && text_trim(r->words).len > 0;
        return r->kind == REPLY_SPOKE || r->kind == REPLY_VOICEMAIL || r->kind == REPLY_NO_ANSWER;
}

int64_t message_reply_receipt_case(const MessageReply *r)
{
        return r->is_report || (r->is_refused && !r->is_theirs) ? 0 : r->case_number;
}

void message_reply_act(MessageReply *r)
{
        ReplyIntent intent = r->kind == REPLY_NOTE ? words_read(r) : (ReplyIntent){ .kind = r->kind };
        r->kind = intent.kind;
        r->outcome = intent.outcome;
        call_time_read(r);
        if (r->is_former_owner && may_report_call(r)) {
                report_start(r, intent.note);
                return;
        }
        r->is_refused = !r->is_theirs && r->kind != REPLY_UNDO; /* of "not mine" */
        if (r->is_refused)
                outsider_answer(r, REASSIGNED);
        else if (r->kind == REPLY_NOTE && r->outcome)
                close_start(r, intent.note);
        else if (ACTS[r->kind].command == COMMAND_MARK && intent.note.data) /* a mark has the customer's words as its note */
                act_start(r, REPLY_NOTE, NULL, intent.note, " note", on_noted);
        else
                act_start(r, r->kind, ACTS[r->kind].value, intent.note, "", on_act);
}
