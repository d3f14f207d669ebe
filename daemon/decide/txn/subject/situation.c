#include "txn/situation.h"

#include "case/delivery_key.h"
#include "message/layout.h"
#include "text/outside.h"
#include "txn/attempt_authors.h"
#include "txn/contact_details.h"
#include "txn/latest_note.h"
#include "values/contact_address.h"

enum {
        EXCERPT_CHARACTERS = 80,
        NAME_CHARACTERS = 40,
        EARLIER_READ_MAX = 50,
        EARLIER_SHOWN_MAX = 5
};

static void text_append(Arena *arena, Text *text, Text sentence)
{
        *text = arena_join(arena, *text, text->data ? TEXT(" ") : TEXT(""), sentence);
}

void next_steps_add_sentence(Subject *s, Text sentence)
{
        text_append(s->memory, &s->next_steps, sentence);
        text_append(s->memory, &s->unquoted_next_steps, sentence);
}

static Text sentence_make(const Txn *tx, const Subject *s, const Reader *reader, const char *words, WallTime when)
{
        return phrase_with(tx->arena, reader->language, words, { "what", s->occasion.excerpt },
                           { "when", wording_time(tx->arena, reader, tx->now, when, DAY_NAMED_AT) });
}

static void sentence_add(const Txn *tx, Subject *s, const Reader *reader, const char *words, WallTime when)
{
        next_steps_add_sentence(s, sentence_make(tx, s, reader, words, when));
}

static void message_quote(Subject *s, const EventRow *row, size_t characters)
{
        s->occasion.quoted_event = row->sequence;
        s->occasion.message = arena_text(s->memory, text_trim(row->event.note));
        s->occasion.excerpt = outside_words(s->memory, s->occasion.message, characters);
}

/* Puts the earlier messages of a grouped note before its own, oldest first. */
static int grouped_messages_quote(Txn *tx, Subject *s, const Delivery *row)
{
        const int32_t length = delivery_grouped_event_count(row);
        if (length <= 1)
                return 0;
        EventRow *events;
        const int count = store_events_after(tx->store, row->case_number, s->occasion.quoted_event - length,
                                             (size_t)length - 1, tx->arena, &events);
        if (count < 0)
                return count;
        Buffer earlier = buffer_in(tx->arena);
        for (int i = 0; i < count; i++) {
                const Text words = text_trim(events[i].event.note);
                if (case_event_is_customers(&events[i].event) && words.len > 0)
                        buffer_putf(&earlier, TEXT_F "\n\n", TEXT_ARG(words));
        }
        s->occasion.message = arena_join(s->memory, buffer_text(&earlier), s->occasion.message);
        return 0;
}

static int causing_event_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row)
{
        EventRow *found = NULL;
        const int32_t sequence = delivery_causing_event(row, c);
        const bool is_of_event =
                sequence > 0 && (message_has(row->message, KIND_SHOWS_NOTE) || row->message == MESSAGE_CLOSED);
        const int count =
                is_of_event ? store_events_after(tx->store, c->number, sequence - 1, 1, tx->arena, &found) : 0;
        if (count <= 0)
                return count;
        const CaseEvent *e = &found->event;
        const Person *author = roster_person_last(&tx->config->roster, e->by, tx->now);
        if (case_event_is_customers(e) || (e->is_mark && e->kind == EVENT_REJECT)) {
                s->occasion = (Occasion){ e->kind, .is_from_customer = true };
                message_quote(s, found, NOTE_QUOTE_CHARACTERS);
        } else if (author && (e->kind == EVENT_NOTE || e->kind == EVENT_CLOSE || e->is_mark)) {
                s->occasion.author = author->name;
        }
        /* The notice of an undo repeats the undone note. */
        const int r = e->kind == EVENT_UNDO
                              ? store_events_after(tx->store, c->number, e->undoes - 1, 1, tx->arena, &found)
                              : 0;
        if (r > 0 && found->event.kind >= EVENT_PLAN && found->event.keeps == 0)
                e = &found->event;
        s->occasion.note = arena_text(s->memory, text_trim(e->note));
        return MIN_OF(r, 0);
}

/* Names the colleague who assigned the task that the message is about. Somebody's own commitment has no author. */
static int task_author_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row)
{
        EventRow *found = NULL;
        const bool asks_for_task = is_of_commitment(row->message) && delivery_asks_for_work(row);
        const FollowUp *task = asks_for_task ? delivery_follow_up(c, row) : NULL;
        const int count = task ? store_events_after(tx->store, c->number, task->number - 1, 1, tx->arena, &found) : 0;
        if (count <= 0 || found->event.kind != EVENT_REFER || text_equal(found->event.by, row->recipient))
                return MIN_OF(count, 0);
        const Person *author = roster_person_last(&tx->config->roster, found->event.by, tx->now);
        if (author)
                s->occasion.author = author->name;
        return 0;
}

/* Explains a reminder that follows a colleague's correction of the phone number or email address. */
static int correction_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row, const Reader *reader)
{
        if (row->message != MESSAGE_REMINDER || delivery_causing_event(row, c) < 2)
                return 0;
        EventRow *previous;
        const int count = store_events_after(tx->store, c->number, row->sequence - 2, 1, tx->arena, &previous);
        if (count <= 0 || !previous->event.resets_attempts)
                return MIN_OF(count, 0);

        sentence_add(tx, s, reader, PHRASE("The customer's contact details were corrected %when%. Please try again."),
                     previous->event.at);
        return 0;
}

static bool should_describe_customer(const Case *c, const Delivery *row)
{
        const Message m = row->message;
        if (row->why == RECIPIENT_INFORM || row->changes.data)
                return false;
        if (m == MESSAGE_UNANSWERED || delivery_is_customer_note(row))
                return true;
        if (m == MESSAGE_HANDED_OVER && follow_up_last(c->follow_ups, FOLLOW_UP_REPLY))
                return true;
        /* The kinds up to MESSAGE_JOINED are the escalation steps, and the update about a further complaint. */
        const bool is_about_pending_call = m <= MESSAGE_JOINED || m == MESSAGE_REOPENED;
        return c->state == CASE_OPEN && is_about_pending_call;
}

static const char *customer_request_phrase(const CaseEvent *e, bool has_words)
{
        if (wall_is_set(e->due_at))
                return has_words ? PHRASE("The customer asked for a call %when%: %what%")
                                 : PHRASE("The customer asked for a call %when%.");
        return has_words ? PHRASE("The customer wrote: %what%")
                         : PHRASE("The customer says the problem is not resolved.");
}

/* Returns the phrase for a recipient who may not see the customer's words, or NULL if there is nothing to say
 * without them. */
static const char *customer_request_phrase_unquoted(const CaseEvent *e, bool awaits_answer)
{
        if (wall_is_set(e->due_at) || e->kind == EVENT_REJECT)
                return customer_request_phrase(e, false);
        return awaits_answer ? PHRASE("The customer is waiting for a reply.") : NULL;
}

/* Adds the customer's last message to the next steps, if it came after the case was opened or still awaits a reply.
 * Also mentions any later wish not to be contacted. */
static void customer_request_describe(Txn *tx, Subject *s, const Case *c, const Reader *reader, const EventRow *newest,
                                      int count)
{
        const bool awaits_answer = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        for (int i = 0; i < count && (awaits_answer || !wall_before(newest[i].event.at, c->submitted_at)); i++) {
                const CaseEvent *e = &newest[i].event;
                if (event_declines_contact(e) && !s->next_steps.data)
                        sentence_add(tx, s, reader, NO_CONTACT_NOTE, WALL_NONE);
                if (!e->wants_answer)
                        continue;
                message_quote(s, &newest[i], EXCERPT_CHARACTERS);
                const char *quoted = customer_request_phrase(e, s->occasion.excerpt.data);
                const char *unquoted = customer_request_phrase_unquoted(e, awaits_answer);
                text_append(s->memory, &s->next_steps, sentence_make(tx, s, reader, quoted, e->due_at));
                if (unquoted)
                        text_append(s->memory, &s->unquoted_next_steps,
                                    sentence_make(tx, s, reader, unquoted, e->due_at));
                break;
        }
}

/* Says that the case was reopened because the customer denied that it is resolved. Without this, a reminder or an
 * escalation would read as if nobody had ever called. */
static void rejection_describe(Txn *tx, Subject *s, const Case *c, const Reader *reader, const EventRow *newest,
                               int count)
{
        int i = 0;
        while (i < count && ((newest[i].event.kind != EVENT_REJECT && newest[i].event.kind != EVENT_CONTACT) ||
                             events_is_undone(newest, i)))
                i++;
        if (i >= count || newest[i].event.kind != EVENT_REJECT ||
            newest[i].event.wants_answer) /* customer_request_describe() covers a rejection with a message. */
                return;
        sentence_add(tx, s, reader, PHRASE("Reopened %when% because the customer says the problem is not resolved."),
                     newest[i].event.at);
        if (wall_is_set(c->first_contact_at))
                sentence_add(tx, s, reader, PHRASE("They were first contacted %when%."), c->first_contact_at);
}

/* Returns " (name, phone or email)" for the author of r, or absent if the same person wrote the latest response.
 * Colleagues may share a customer ID, and each of them expects a call. */
static Text other_author_suffix(Corrections known, Response *r, Response *latest, Arena *arena)
{
        const Text name = response_text(r, FIELD_NAME);
        if (!name.data || !response_text(latest, FIELD_NAME).data || r->entered_by.data ||
            responses_are_from_same_person(known, r, latest, arena) == TRUTH_TRUE)
                return TEXT_NONE;
        const Text phone = outside_phone(arena, response_text(r, FIELD_PHONE));
        const Text reach = phone.data ? phone : email_normalise(response_text(r, FIELD_EMAIL), arena);
        return arena_join(arena, TEXT(" ("), outside_name(arena, name, NAME_CHARACTERS),
                          reach.data ? TEXT(", ") : TEXT_NONE, reach, TEXT(")"));
}

static TableRow earlier_response_table_row(Txn *tx, Corrections known, const ResponseRow *row, Response *latest,
                                           const Reader *reader, Arena *arena)
{
        Response response;
        response_restore(tx, row, tx->arena, &response);
        const Text when = wording_time(tx->arena, reader, tx->now, row->submitted_at, DAY_NAMED);
        const Text score = wording_score(tx->arena, reader->language, &tx->config->rules, &response);
        const Text comment = layout_quote(tx->arena, response_text(&response, FIELD_COMMENT), QUOTE_CHARACTERS);
        return (TableRow){ phrase_with(arena, reader->language, PHRASE("Earlier feedback (%when%)"), { "when", when }),
                           text_trim(arena_join(arena, score, TEXT(" "), comment,
                                                other_author_suffix(known, &response, latest, tx->arena))) };
}

int situation_earlier(Txn *tx, const Case *c, const Reader *reader, Arena *arena, FactTable *ret)
{
        ResponseRow *rows = NULL;
        *ret = (FactTable){ 0 };
        const int count = c->responses > 1
                                  ? store_responses_of_case(tx->store, c->number, (Page){ .limit = EARLIER_READ_MAX },
                                                            tx->arena, &rows)
                                  : 0;
        Corrections known;
        const int r = count <= 0 ? count : contact_corrections_load(tx->store, c, tx->arena, &known);
        if (r < 0 || count == 0)
                return r;
        int newest = 0, more = 0;
        while (newest < count && rows[newest].is_withdrawn)
                newest++;
        Response latest;
        response_restore(tx, &rows[MIN_OF(newest, count - 1)], tx->arena, &latest);
        ret->rows = arena_array(arena, TableRow, EARLIER_SHOWN_MAX + 1);
        for (int i = count - 1; i > newest; i--) {
                /* A case from the review list begins when its response is recorded. */
                if (rows[i].is_withdrawn ||
                    wall_before(wall_later(rows[i].submitted_at, rows[i].recorded_at), c->submitted_at))
                        continue;
                if (i == EARLIER_READ_MAX - 1)
                        more += c->responses - count;
                if (ret->count == EARLIER_SHOWN_MAX) {
                        more++;
                        continue;
                }
                ret->rows[ret->count] = earlier_response_table_row(tx, known, &rows[i], &latest, reader, arena);
                ret->count += ret->rows[ret->count].value.len > 0;
        }
        if (more > 0)
                ret->rows[ret->count++] = layout_more_row((size_t)more, reader->language, arena);
        return 0;
}

/* Returns whether the customer may have written, without a query, which would be too costly for each reminder in a
 * flood. A message that the owner has read implies four events: the opening, the message, the owner's action, and
 * the cause of this notification. */
static bool customer_may_have_written(const Case *c)
{
        return c->informs_customer || c->follow_ups.count > 0 || c->unread_note > 0 || c->sequence >= 4;
}

/* Adds the customer's last message or rejection, and notes whether staff still have to say what the reply to "Is it
 * resolved?" meant. */
static int customer_messages_describe(Txn *tx, Subject *s, const Case *c, const Reader *reader)
{
        const bool is_quoted = s->occasion.is_from_customer; /* The note already quotes the customer. */
        const bool shows_wish = !is_quoted && customer_may_have_written(c);
        const bool shows_rejection = !is_quoted && c->state == CASE_OPEN && c->customer_view == CUSTOMER_REJECTS;
        const bool may_await_mark = c->state == CASE_CLOSED && follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        EventRow *newest = NULL;
        const int count = shows_wish || shows_rejection || may_await_mark
                                  ? store_events(tx->store, c->number, PAGE_ALL, tx->arena, &newest)
                                  : 0;
        if (count < 0)
                return count;
        s->occasion.awaits_mark = may_await_mark && events_await_mark(c, newest, count);
        if (shows_wish)
                customer_request_describe(tx, s, c, reader, newest, count);
        if (shows_rejection)
                rejection_describe(tx, s, c, reader, newest, count);
        return 0;
}

/* Quotes the message that has probably caused the loss: the customer's last one since the case was closed, or, if the
 * loss closes it, one that was still unanswered. */
static int loss_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row, const Reader *reader)
{
        EventRow *newest;
        const int count = store_events(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        bool is_amendment = false;
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                if (newest[i].sequence == row->sequence)
                        is_amendment = e->kind == EVENT_AMEND;
                if (newest[i].sequence >= row->sequence || events_is_undone(newest, i))
                        continue;
                if (is_amendment ? e->kind == EVENT_CLOSE : e->answers)
                        break;
                if (e->wants_answer && text_trim(e->note).len > 0) {
                        message_quote(s, &newest[i], EXCERPT_CHARACTERS);
                        const Text quotation =
                                sentence_make(tx, s, reader, PHRASE("The customer wrote: %what%"), WALL_NONE);
                        text_append(s->memory, &s->next_steps, quotation);
                        break;
                }
        }
        return MIN_OF(count, 0);
}

int occasion_and_next_steps_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row, bool with_planned_call)
{
        s->occasion = (Occasion){ 0 };
        s->next_steps = s->unquoted_next_steps = TEXT_NONE;
        const Person *person = c && c->sequence > 1 && !tx->batch->is_played ? txn_recipient(tx, row) : NULL;
        int r = person ? causing_event_describe(tx, s, c, row) : 0;
        if (r >= 0 && s->occasion.is_from_customer)
                r = grouped_messages_quote(tx, s, row);
        if (r >= 0 && person)
                r = task_author_describe(tx, s, c, row);
        if (r >= 0 && c && !tx->batch->is_played) /* A system's message has the history, too. */
                r = attempt_authors_find(tx, c, &s->occasion.attempts);
        if (r >= 0 && c && !tx->batch->is_played)
                r = latest_note_describe(tx, s, c, row);
        if (r < 0 || !person)
                return r;

        const Reader reader = { person->zone, language_find(person->language) };
        r = situation_earlier(tx, c, &reader, s->memory, &s->occasion.earlier);
        if (r >= 0)
                r = correction_describe(tx, s, c, row, &reader);
        if (r >= 0 && row->message == MESSAGE_LOST)
                return loss_describe(tx, s, c, row, &reader);
        if (r < 0 || !should_describe_customer(c, row))
                return r;
        r = customer_messages_describe(tx, s, c, &reader);
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY),
                       *call = follow_up_last(c->follow_ups, FOLLOW_UP_CALL);
        if (reply && (row->message == MESSAGE_HANDED_OVER || row->message == MESSAGE_NOTE))
                next_steps_add_sentence(
                        s, phrase_with(tx->arena, reader.language, PHRASE("Please reply by %when%."),
                                       { "when", wording_deadline(tx->arena, &reader, tx->now, reply->due_at) }));
        if (with_planned_call && call && wall_before(tx->now, call->due_at))
                sentence_add(tx, s, &reader,
                             call->is_appointment ? PHRASE("Appointment %when%.") : PHRASE("The next call is %when%."),
                             call->due_at);
        return r;
}
