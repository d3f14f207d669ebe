/* forms.c - turns the forms of the pages into requests, and runs them. */
#include "base/clock.h"
#include "commands/digest.h"
#include "former_owner_form.h"
#include "store/promoters.h"
#include "text/fold.h"
#include "text/sink.h"
#include "values/number.h"
#include "visit.h"

static void error_add(Visit *v, const char *field, const char *text, const char *label)
{
        JsonWriter w = json_writer(&v->errors);
        w.needs_comma = v->errors.len > 0;
        json_object(&w, J_WORD("field", field), J_WORD("text", text), J_WORD("label", label));
}

void visit_field_error_add(Visit *v, const char *field, const char *text)
{
        error_add(v, field, text, NULL);
}

/* Adds an error whose text does not say which field it is about, so that the summary must name the field. */
static void labelled_error_add(Visit *v, const char *field, const char *text)
{
        error_add(v, field, text, v->kind->is_of_case ? page_field_label(text_from(field)) : NULL);
}

static void on_action_done(Request *q);

static void *action_add(Visit *v, CommandId command)
{
        Request *q = &v->actions[v->action_count++];
        visit_request_init(v, q, on_action_done);
        return arguments_begin(q, command_get(command));
}

static void number_argument_set(Visit *v, const int64_t *member, Text value)
{
        (void)arguments_parse(&v->actions[v->action_count - 1], member, text_trim(value));
}

Text form_field_read_and_validate(Visit *v, const char *field, const char *missing)
{
        const Text value = text_trim(web_field(v->request, field));
        if (value.len == 0 && missing)
                visit_field_error_add(v, field, missing);
        if (value.len > REQUEST_TEXT_BYTES_MAX)
                labelled_error_add(v, field, PHRASE("Enter 2,000 characters or fewer"));
        return value.len > 0 ? value : TEXT_NONE;
}

Text form_lines(const Visit *v, const char *field)
{
        Buffer b = buffer_in(v->request->arena);
        Text rest = text_trim(web_field(v->request, field));
        for (Text part; text_split(&rest, '\r', &part);)
                buffer_put(&b, part);
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

/* Returns the time of day at which a commitment is due: "17:00", or "23:59" if it is due today and it is already
 * 16:00 or later. */
static const char *commitment_due_time_of_day(const Visit *v, Text due)
{
        WallTime now = clock_wall();
        const Person *person = roster_person(&v->config->roster, v->link.person, now);
        Civil today = zone_local(person ? person->zone : &ZONE_UTC, now);
        Text date = arena_textf(v->request->arena, "%04d-%02d-%02d", today.year, today.month, today.day);
        return text_equal(due, date) && today.hour >= 16 ? "23:59" : "17:00";
}

static Text due_time_read(Visit *v, const char *field)
{
        const Text due = form_field_read_and_validate(v, field, PHRASE("Enter a due date"));
        return arena_textf(v->request->arena, TEXT_F " %s", TEXT_ARG(due), commitment_due_time_of_day(v, due));
}

static bool commitment_is_entered(const Visit *v)
{
        return text_trim(web_field(v->request, "promise")).len > 0 || text_trim(web_field(v->request, "due")).len > 0;
}

static void commitment_action_add(Visit *v)
{
        ActionArgs *a = action_add(v, COMMAND_COMMIT);
        a->what = form_field_read_and_validate(v, "promise", PHRASE("Describe what needs to be done"));
        a->due = due_time_read(v, "due");
}

/* Returns the ID of the colleague whose name or email address was typed, as users do in a large company. Unknown or
 * ambiguous text is returned unchanged, for the command to check. */
static Text colleague_id_from_name_or_email(const Visit *v, Text typed)
{
        const Roster *roster = &v->config->roster;
        const WallTime now = clock_wall();
        Text found = typed;
        size_t matches = 0;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count && typed.len > 0; p++)
                if ((text_fold_equal(v->request->arena, p->name, typed) ||
                     text_fold_equal(v->request->arena, p->email, typed)) &&
                    roster_person(roster, p->id, now) == p) {
                        found = p->id;
                        matches++;
                }
        return matches == 1 && !roster_has(roster, typed, now) ? found : typed;
}

static void close_arguments_fill(Visit *v, ActionArgs *a, Text outcome)
{
        double amount;
        a->outcome = outcome;
        a->cause = form_field_read_and_validate(v, "cause", NULL);
        a->amount = form_field_read_and_validate(v, "amount", NULL);
        if (a->amount.data && amount_parse(a->amount, &amount))
                a->amount = amount_argument(amount, v->request->arena);
        else if (a->amount.data)
                visit_field_error_add(v, "amount", PHRASE("Enter the amount as a number"));
        if (v->actions[v->action_count - 1].command->id == COMMAND_AMEND)
                return;
        a->reference = form_field_read_and_validate(v, "reference", NULL);
        a->credit = form_field_read_and_validate(v, "credit", NULL);
        a->may_quote = web_field(v->request, "may-quote").data != NULL;
}

/* Returns the field's value only if the user has changed it from the value in the field `shown`, so that an old form
 * does not revert a colleague's correction. */
static Text changed_field_read(Visit *v, const char *field, const char *shown)
{
        const Text typed = web_field(v->request, field);
        if (!typed.data || text_equal(text_trim(typed), text_trim(web_field(v->request, shown))))
                return TEXT_NONE;
        if (text_trim(typed).len == 0)
                labelled_error_add(v, field, PHRASE("This field cannot be blank"));
        return form_field_read_and_validate(v, field, NULL);
}

static void correct_arguments_fill(Visit *v, ActionArgs *a)
{
        a->phone = changed_field_read(v, "phone", "shown-phone");
        a->email = changed_field_read(v, "email", "shown-email");
        a->name = changed_field_read(v, "name", "shown-name");
        if (!a->phone.data && !a->email.data && !a->name.data)
                v->action_count = 0; /* nothing to save */
}

/* An empty "cause" field removes the case's cause; a form without that field leaves the cause unchanged. */
static void amend_arguments_fill(Visit *v, ActionArgs *a)
{
        if (text_is(web_field(v->request, "result"), "leaving")) {
                a->outcome = TEXT("lost");
                return;
        }
        close_arguments_fill(v, a, form_field_read_and_validate(v, "outcome", NULL));
        if (!a->cause.data && web_field(v->request, "cause").data)
                a->cause = TEXT("");
        if (!a->outcome.data && !a->cause.data && !a->amount.data && !a->note.data)
                v->action_count = 0; /* nothing to save */
}

/* One action that the case page can post, selected by the field "result". For actions on a commitment, its event
 * number is appended to the result, the form name and the field names, as in "kept-7". */
typedef struct FormChoice {
        const char *results; /* The values of "result" that select this action, as "a|b". */
        const char *form;
        CommandId command;
        const char *note, *missing;   /* The name of the text field, and the error if a required field is empty. */
        const char *time;             /* The name of the date or time field. */
        const char *channel, *result; /* The channel and result to record; NULL means phone, and the posted result. */
} FormChoice;

static const FormChoice CHOICES[] = {
        { "spoke", "reached", COMMAND_CONTACT, "spoke-note", NULL, "at" },
        { "spoke-earlier", "call-time", COMMAND_CONTACT, NULL, PHRASE("Enter a date and time"), "called-at", NULL,
          "spoke" },
        { "voicemail|no-answer|bounced", "tried", COMMAND_ATTEMPT, "attempt-note", NULL, "at" },
        { "email-sent", "tried", COMMAND_ATTEMPT, "attempt-note", NULL, "at", "email", "no-answer" },
        { "email-bounced", "tried", COMMAND_ATTEMPT, "attempt-note", NULL, "at", "email", "bounced" },
        { "visit-missed", "tried", COMMAND_ATTEMPT, "attempt-note", NULL, "at", "visit", "no-answer" },
        { "appointment", "plan", COMMAND_APPOINTMENT, .time = "appointment-at" },
        { "move", "move", COMMAND_APPOINTMENT, .time = "moved-at" },
        { "cancel", "move", COMMAND_CANCEL },
        { "message", "write", COMMAND_MESSAGE, "text", PHRASE("Enter a message") },
        { "dismiss", "", COMMAND_DISMISS },
        { "mark-yes|mark-no|mark-stop", "", COMMAND_MARK },
        { "unsubscribe", "consent", COMMAND_UNSUBSCRIBE },
        { "unblock", "consent", COMMAND_UNBLOCK },
        { "correct-address", "address", COMMAND_CORRECT },
        { "later|in-an-hour|next-working-day", "later", COMMAND_PLAN, .time = "when" },
        { "note", "note", COMMAND_NOTE, "note", PHRASE("Enter a note") },
        { "answer", "answer", COMMAND_NOTE, "answer-note", PHRASE("Enter a reply") },
        { "commit", "plan", COMMAND_COMMIT, "commit-what", PHRASE("Describe what needs to be done"), "commit-due" },
        { "refer", "plan", COMMAND_REFER, "refer-what", PHRASE("Describe what needs to be done"), "refer-due" },
        { "kept-", "commitment-", COMMAND_KEPT },
        { "reschedule-", "commitment-", COMMAND_RESCHEDULE, "reschedule-note-", PHRASE("Enter a short reason"),
          "reschedule-due-" },
        { "decline-", "commitment-", COMMAND_DECLINE, "decline-note-", PHRASE("Enter a short reason") },
        { "correct", "note", COMMAND_CORRECT },
        { "help", "help", COMMAND_ESCALATE, "help-note", PHRASE("Enter a short reason") },
        { "mine", "claim", COMMAND_CLAIM },
        { "not-mine", "assign", COMMAND_NOT_MINE, "assign-note" },
        { OUTCOME_NAMES, "close", COMMAND_CLOSE, "close-note" },
        { "amend", "amend", COMMAND_AMEND, "amend-note" },
        { "leaving", "", COMMAND_AMEND },
        { "undo", "", COMMAND_UNDO },
        { "reopen", "reopen", COMMAND_REOPEN, "reopen-note", PHRASE("Enter a short reason") },
};

/* Returns the commitment's event number in the posted result, such as "7" for "kept-7", or an empty text. */
static Text posted_commitment_number(const Visit *v)
{
        Text rest = web_field(v->request, "result"), word;
        return text_split(&rest, '-', &word) && rest.len > 0 && char_is_digit(rest.data[0]) ? rest : TEXT("");
}

static const char *field_name_with_commitment_number(const Visit *v, const char *name)
{
        const Text event = posted_commitment_number(v);
        return arena_textf(v->request->arena, "%s" TEXT_F, name, TEXT_ARG(event)).data;
}

static const FormChoice *choice_find(const Visit *v)
{
        Text result = web_field(v->request, "result");
        result.len -= posted_commitment_number(v).len;
        for (const FormChoice *choice = CHOICES; choice < CHOICES + COUNT_OF(CHOICES); choice++)
                if (choices_have(choice->results, result))
                        return choice;
        return NULL;
}

/* Returns the name of the posted field that holds the new owner, or NULL if none was chosen and the routes decide. */
static const char *new_owner_field(const Visit *v)
{
        if (text_trim(web_field(v->request, "to-name")).len > 0)
                return "to-name";
        return web_field(v->request, "to").len > 0 ? "to" : NULL;
}

static void call_arguments_fill(Visit *v, const FormChoice *choice, ActionArgs *a)
{
        a->at = form_field_read_and_validate(v, choice->time, choice->missing);
        a->channel = text_from(choice->channel);
        a->result = choice->result ? text_from(choice->result) : web_field(v->request, "result");
        if (!text_is(a->result, "spoke"))
                return;
        a->channel = form_field_read_and_validate(v, "channel", NULL);
        if (text_is(a->channel, "email") || text_is(a->channel, "visit"))
                a->result = text_is(a->channel, "email") ? TEXT("customer-replied") : TEXT("visited");
        number_argument_set(v, &a->minutes, web_field(v->request, "minutes"));
}

/* Returns the time of a planned call or an appointment. The hour counts from the tap, because the page may have been
 * open for a while. The next working day is the time that its button showed. */
static Text call_time_read(Visit *v, const FormChoice *choice)
{
        const Text result = web_field(v->request, "result");
        if (text_is(result, "in-an-hour"))
                return TEXT("1 hour");
        const char *field = text_is(result, "next-working-day") ? "next-day" : choice->time;
        return form_field_read_and_validate(v, field, PHRASE("Enter a date and time"));
}

static void chosen_action_add(Visit *v, const FormChoice *choice)
{
        const CommandId id =
                choice->command == COMMAND_NOT_MINE && new_owner_field(v) ? COMMAND_ASSIGN : choice->command;
        ActionArgs *a = action_add(v, id);
        if (id == COMMAND_REFER || id == COMMAND_ASSIGN)
                a->to = colleague_id_from_name_or_email(
                        v, form_field_read_and_validate(v, id == COMMAND_REFER ? "refer-to" : new_owner_field(v),
                                                        PHRASE("Choose a colleague")));
        if (choice->note)
                a->note = form_field_read_and_validate(v, field_name_with_commitment_number(v, choice->note),
                                                       choice->missing);
        if (id == COMMAND_CONTACT || id == COMMAND_ATTEMPT)
                call_arguments_fill(v, choice, a);
        else if (id == COMMAND_PLAN || id == COMMAND_APPOINTMENT)
                a->at = call_time_read(v, choice);
        else if (choice->time)
                a->due = due_time_read(v, field_name_with_commitment_number(v, choice->time));
        if (id == COMMAND_UNDO)
                number_argument_set(v, &a->event, web_field(v->request, "event"));
        else if (posted_commitment_number(v).len > 0)
                number_argument_set(v, &a->event, posted_commitment_number(v));
        else if (id == COMMAND_CLOSE)
                close_arguments_fill(v, a, web_field(v->request, "result"));
        else if (id == COMMAND_CORRECT)
                correct_arguments_fill(v, a);
        else if (id == COMMAND_AMEND)
                amend_arguments_fill(v, a);
        else if (id == COMMAND_MESSAGE)
                a->text = form_lines(v, choice->note);
        else if (id == COMMAND_MARK)
                a->as = text_from_offset(web_field(v->request, "result"), strlen("mark-"));
}

/* Adds the action that the user chose to follow a contact: a commitment, an appointment or closing. Hidden fields
 * are posted too, so a typed commitment counts only if nothing else was chosen. */
static void post_contact_action_add(Visit *v)
{
        const Text next = web_field(v->request, "next");
        if (text_is(next, "commit") || (!next.data && commitment_is_entered(v)))
                commitment_action_add(v);
        else if (text_is(next, "appointment"))
                ((ActionArgs *)action_add(v, COMMAND_APPOINTMENT))->at =
                        form_field_read_and_validate(v, "next-at", PHRASE("Enter a date and time"));
        else if (choices_have(OUTCOME_NAMES, next))
                close_arguments_fill(v, action_add(v, COMMAND_CLOSE), next);
}

/* Adds the action that records what the customer's reply to "Is it resolved?" meant. */
static void meaning_action_add(Visit *v, Text meaning)
{
        if (text_is(meaning, "leaving"))
                ((ActionArgs *)action_add(v, COMMAND_AMEND))->outcome = TEXT("lost");
        else if (!text_is(meaning, "neither"))
                ((ActionArgs *)action_add(v, COMMAND_MARK))->as = meaning;
}

/* Adds a call or a message, and the meaning of the customer's reply. A loss is recorded first, while the reply still
 * waits and gives the right to amend. So is a no, so that the call or message counts in the reopened case. The
 * exception is a backdated call, which cannot follow the mark. */
static void action_and_meaning_add(Visit *v, const FormChoice *choice, Text meaning)
{
        const bool is_backdated = text_trim(web_field(v->request, "at")).len > 0;
        const bool meaning_is_first = text_is(meaning, "leaving") || (text_is(meaning, "no") && !is_backdated);
        if (meaning_is_first)
                meaning_action_add(v, meaning);
        chosen_action_add(v, choice);
        ((ActionArgs *)v->actions[v->action_count - 1].arguments)->has_meaning = true;
        if (!meaning_is_first)
                meaning_action_add(v, meaning);
}

/* Returns whether the form records a call or message and also says what the customer's reply to "Is it resolved?"
 * meant. */
static bool form_interprets_customer_reply(const Visit *v)
{
        return choices_have("spoke|message", web_field(v->request, "result")) &&
               choices_have("yes|no|leaving|neither", web_field(v->request, "meaning"));
}

static void form_actions_build(Visit *v)
{
        const FormChoice *choice = choice_find(v);
        const Text result = web_field(v->request, "result");
        v->form = choice ? text_from(field_name_with_commitment_number(v, choice->form))
                         : web_field(v->request, "form-name");
        if (!choice) {
                visit_field_error_add(v, "result", PHRASE("Choose what happened"));
                return;
        }
        if (form_interprets_customer_reply(v)) {
                action_and_meaning_add(v, choice, web_field(v->request, "meaning"));
                return;
        }
        /* The page shows the commitment's fields only for the outcome "partly", so ignore them for other outcomes. */
        if (choice->command == COMMAND_CLOSE && commitment_is_entered(v) &&
            (text_is(result, "partly") || !web_field(v->request, "form-name").data))
                commitment_action_add(v);
        if (choice->command == COMMAND_UNDO && web_field(v->request, "earlier").data)
                number_argument_set(v, &((ActionArgs *)action_add(v, COMMAND_UNDO))->event,
                                    web_field(v->request, "earlier"));
        chosen_action_add(v, choice);
        if (text_is(result, "spoke"))
                post_contact_action_add(v);
}

/* Returns the name of the form field that corresponds to the argument for which an action was refused. */
static const char *refused_field(const Visit *v, const Request *q)
{
        const FormChoice *choice = choice_find(v);
        const CommandId id = q->command->id;
        const char *argument = q->act.invalid;
        if (strcmp(argument, "to") == 0)
                return id == COMMAND_REFER ? "refer-to" : new_owner_field(v) ?: argument;
        if (strcmp(argument, "due") != 0 && (strcmp(argument, "at") != 0 || id != COMMAND_CONTACT))
                return argument;
        if (id == choice->command)
                return field_name_with_commitment_number(v, choice->time);
        return id == COMMAND_APPOINTMENT ? "next-at" : argument;
}

/* Returns the action's idempotency key, so that submitting a form twice records one action. The key includes the
 * case number, because keys are global. It also includes a hash of the input, so that a form from the browser's
 * history can be submitted again with other values. */
static Text action_idempotency_key(const Visit *v, const Request *q, const ActionArgs *a)
{
        const Text numbers = arena_textf(q->arena, "%s %lld %lld %d", q->command->name, (long long)a->event,
                                         (long long)a->minutes, a->may_quote);
        const Text texts[] = { a->as,     numbers,    a->result, a->outcome, a->to,     a->at,
                               a->due,    a->what,    a->note,   a->cause,   a->amount, a->reference,
                               a->credit, a->channel, a->name,   a->phone,   a->email };
        uint32_t content = 0;
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                content = 31 * content + (uint32_t)text_hash(texts[i]);
        const Text actor = v->link.team.data ? visit_parameter(v, "as") : v->link.person;
        return arena_textf(q->arena, "page %lld " TEXT_F " " TEXT_F " %08x", (long long)a->number, TEXT_ARG(actor),
                           TEXT_ARG(web_field(v->request, "sequence")), content);
}

/* Redirects to the page that posted the form. The query string is kept, because it holds the user's position in the
 * work queue. */
static void redirect_back(Visit *v)
{
        const WebRequest *r = v->request;
        const Text seen = visit_parameter(v, "seen");
        Text query = r->query, stale;
        if (text_starts(query, TEXT("unsaved="))) /* It describes the previous form. */
                (void)text_split(&query, '&', &stale);
        if (query.len == 0 || !text_is_word(query, "=.-"))
                query = TEXT_NONE;
        if (v->link.is_stable && v->kind->is_of_case) /* "saved" makes page_saved_write() show the confirmation. */
                query = text_is_word(seen, ".-") && seen.len > 0 ? arena_join(r->arena, TEXT("saved&seen="), seen)
                                                                 : TEXT("saved");
        if (v->link.team.data)
                query = arena_join(r->arena, TEXT("as="), sink_url(r->arena, visit_parameter(v, "as")));
        if (v->unsaved_action)
                query = arena_textf(r->arena, "unsaved=%s%s" TEXT_F, v->unsaved_action, query.data ? "&" : "",
                                    TEXT_ARG(query));
        visit_redirect(v, query.data ? arena_join(r->arena, r->path, TEXT("?"), query) : r->path);
}

/* Runs the form's next action, or redirects when all are done. Actions run in reverse order: the second is only
 * checked, and the first then commits both in one transaction, so that both or neither are recorded. Undo actions
 * also run in reverse, but each in its own transaction. A `mark` may change another case and cannot be checked in
 * advance, so it and its call or message are recorded separately, in order. */
static void next_action_run(Visit *v)
{
        if (v->done == v->action_count) {
                redirect_back(v);
                return;
        }
        const size_t index = v->done++;
        Request *q = &v->actions[form_interprets_customer_reply(v) ? index : v->action_count - 1 - index];
        ActionArgs *a = q->arguments;
        int64_t read;
        if (text_integer(web_field(v->request, "read"), &read) && read >= 0 && read < INT32_MAX)
                a->unread_from = read + 1;
        a->number = v->link.case_number;
        a->key = action_idempotency_key(v, q, a);
        if (q->command->id != COMMAND_UNDO && !form_interprets_customer_reply(v)) {
                q->is_deferred = q > v->actions;
                q->next_act = v->done > 1 ? &q[1].act : NULL;
        }
        visit_command_run(v, q);
}

static void on_action_done(Request *q)
{
        Visit *v = q->userdata;
        const Request *refused = NULL;
        if (q->next_act && q->next_act->reason)
                refused = q + 1;
        else if (q->error)
                refused = q;
        if (refused && refused->act.invalid)
                labelled_error_add(v, refused_field(v, refused), refused->act.problem);
        else if (refused)
                v->refused = refused->act.problem ? text_from(refused->act.problem) : request_refusal(refused);
        (refused ? visit_show : next_action_run)(v);
}

static bool text_equal_ignoring_spaces(Text a, Text b)
{
        for (;; a = text_from_offset(a, 1), b = text_from_offset(b, 1)) {
                a = text_trim(a);
                b = text_trim(b);
                if (a.len == 0 || b.len == 0 || a.data[0] != b.data[0])
                        return a.len == 0 && b.len == 0;
        }
}

static void conversation_action_check(Visit *v, const JsonValue *page)
{
        const Text result = web_field(v->request, "result");
        if (!choices_have("message|dismiss|mark-yes|mark-no|mark-stop|leaving|unsubscribe|unblock", result) &&
            !form_interprets_customer_reply(v))
                return;
        if (!json_is_true(json_get(page, TEXT("can_converse"))))
                v->refused = text_from(PHRASE("you do not have access to this case's conversation"));
        else if (text_is(result, "message") &&
                 text_equal_ignoring_spaces(form_lines(v, "text"), json_text(json_get(page, TEXT("draft")))))
                visit_field_error_add(v, "text", PHRASE("Write your message between the greeting and your name"));
}

/* Adds the errors of a closing form that depend on the case: a missing cause that the policy requires, and a missing
 * commitment for the outcome "partly". */
static void closing_form_check(Visit *v, const JsonValue *page)
{
        const Text result = web_field(v->request, "result");
        Outcome outcome;
        const bool is_uncontacted =
                text_is(json_text(json_get(page, TEXT("state"))), "open") && !text_is(result, "spoke");
        const bool needs_cause = json_is_true(json_get(page, TEXT("needs_cause"))) && !is_uncontacted;
        const Text chosen_outcome = text_is(result, "spoke") ? web_field(v->request, "next") : result;
        if (needs_cause && outcome_parse(chosen_outcome, &outcome)) {
                if (outcome == OUTCOME_RECOVERED || outcome == OUTCOME_PARTLY || outcome == OUTCOME_LOST)
                        (void)form_field_read_and_validate(v, "cause", PHRASE("Choose a cause"));
        }
        if (!text_is(result, "partly") || !web_field(v->request, "form-name").data)
                return;
        const bool has_commitment = commitment_is_entered(v) || json_count(json_get(page, TEXT("commitments"))) != 0;
        if (!has_commitment && !v->link.team.data)
                commitment_action_add(v);
}

/* Returns whether the page offers to undo every event that the form names. A team link may undo nothing else,
 * because the person's other actions were not recorded through that channel. */
static bool page_offers_requested_undo(const Visit *v, const JsonValue *page)
{
        int64_t last = 0, earlier = 0;
        (void)json_integer(json_get(page, TEXT("undo")), &last);
        (void)json_integer(json_get(page, TEXT("undo_earlier")), &earlier);
        for (size_t i = 0; i < v->action_count; i++) {
                const int64_t event = ((const ActionArgs *)v->actions[i].arguments)->event;
                if (event == 0 || (event != last && event != earlier))
                        return false;
        }
        return true;
}

static void team_link_undo_check_and_run(Request *q)
{
        Visit *v = q->userdata;
        const JsonValue *page = NULL;
        if (!q->error && json_read_in(q->arena, buffer_text(&q->data), &page) == JSON_FAULT_NONE &&
            page_offers_requested_undo(v, page)) {
                next_action_run(v);
                return;
        }
        v->refused = text_from(PHRASE("this can no longer be undone here"));
        visit_render(q);
}

static bool form_amends_without_right(const Visit *v, const JsonValue *page)
{
        const bool amends = choices_have("amend|leaving", web_field(v->request, "result")) ||
                            text_is(web_field(v->request, "meaning"), "leaving");
        const bool is_closed = text_is(json_text(json_get(page, TEXT("state"))), "closed");
        return amends && is_closed && !json_is_true(json_get(page, TEXT("can_amend")));
}

/* Checks the posted form against the case's current page data, and runs its actions if they are allowed. If the case
 * has been reassigned since the form was opened, the form becomes a report to the new owner, or is refused. */
static void form_check_and_run(Request *q)
{
        Visit *v = q->userdata;
        const JsonValue *page = NULL;
        const bool is_theirs = q->error == 0 &&
                               json_read_in(q->arena, buffer_text(&q->data), &page) == JSON_FAULT_NONE &&
                               json_is_true(json_get(page, TEXT("is_theirs")));
        const Text result = web_field(v->request, "result");
        const bool hands_over = text_is(result, "not-mine");
        /* access_team_narrow() may have restricted a team link to the summary. */
        v->link.is_summary |= json_is_true(json_get(page, TEXT("is_limited")));
        if (json_is_true(json_get(page, TEXT("is_read_only"))))
                v->refused = text_from(PHRASE("You can view this case, but you can't change it."));
        else if (json_is_true(json_get(page, TEXT("is_former_owner"))) && (hands_over || text_is(result, "mine")))
                v->refused = text_from(PHRASE("the case is now assigned to someone else"));
        else if (is_theirs && form_amends_without_right(v, page))
                v->refused = text_from(PHRASE("only the owner and their managers can correct the outcome"));
        else if (is_theirs && hands_over && !new_owner_field(v) && !json_is_true(json_get(page, TEXT("can_reroute"))))
                visit_field_error_add(v, "to", PHRASE("Choose a colleague"));
        else if (is_theirs)
                conversation_action_check(v, page);
        const bool is_report = json_get(page, TEXT("call_report")) && former_owner_form_convert(v);
        if (is_theirs)
                closing_form_check(v, page);
        else if (json_is_true(json_get(page, TEXT("is_forgotten"))))
                v->refused = text_from(PHRASE("the customer's data was erased"));
        else if (!is_report && !v->refused.data)
                v->refused = text_from(PHRASE("the case is now assigned to someone else"));
        if (v->errors.len == 0 && !v->refused.data)
                next_action_run(v);
        else if (q->error)
                visit_render(q);
        else
                visit_show(v);
}

void case_form_post(Visit *v)
{
        const bool is_undo = text_is(web_field(v->request, "result"), "undo");
        form_actions_build(v);
        if (v->link.team.data && !visit_principal(v).person.data)
                visit_field_error_add(v, "as", PHRASE("Choose your name"));
        if (v->errors.len > 0)
                visit_show(v);
        else if (v->link.team.data)
                visit_run_on_database_thread(v, request_query, team_case_page,
                                             is_undo ? team_link_undo_check_and_run : form_check_and_run);
        else if (is_undo) /* Undo needs no ownership check: users may undo their own action, even a hand-over. */
                next_action_run(v);
        else
                visit_run_on_database_thread(v, request_query, case_form_context, form_check_and_run);
}

static int promoter_thanked_save(const PageView *p)
{
        const Visit *v = p->q->userdata;
        Store *store = session_store(p->session);
        int64_t number;
        if (!text_integer(web_field(v->request, "thanked"), &number))
                return 0;
        const int r = store_begin(store);
        return store_end(store, r < 0 ? r : store_promoter_mark_thanked(store, number, p->reader->id, p->now));
}

static int digest_rating_save(const PageView *p)
{
        const Visit *v = p->q->userdata;
        return digest_rate(p, web_field(v->request, "rating"));
}

void grouped_page_redirect_to_entry(Visit *v, const char *field, const char *anchor)
{
        int64_t number, skip;
        if (text_integer(web_field(v->request, field), &number))
                visit_redirect(v, arena_textf(v->request->arena, "?%lld#%s-%lld",
                                              text_integer(v->request->query, &skip) ? (long long)skip : 0, anchor,
                                              (long long)number));
        else
                redirect_back(v);
}

static void on_saved(Request *q)
{
        if (q->error)
                visit_render(q);
        else
                grouped_page_redirect_to_entry(q->userdata, "thanked", "thanks");
}

/* Handles a form on a grouped notification's page: opens a review's case, or records that a promoter was thanked. */
void list_form_post(Visit *v)
{
        if (web_field(v->request, "review").data)
                review_form_post(v);
        else
                visit_run_on_database_thread(v, request_update, promoter_thanked_save, on_saved);
}

void rating_form_post(Visit *v)
{
        visit_run_on_database_thread(v, request_update, digest_rating_save, on_saved);
}
