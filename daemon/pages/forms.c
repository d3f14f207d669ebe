/* forms.c - turns the forms of the pages into requests, and runs them. */
#include "base/clock.h"
#include "commands/digest.h"
#include "store/promoters.h"
#include "text/fold.h"
#include "values/number.h"
#include "visit.h"

void visit_error(Visit *v, const char *field, const char *text)
{
        JsonWriter w = json_writer(&v->errors);
        w.needs_comma = v->errors.len > 0;
        json_object(&w, J_WORD("field", field), J_WORD("text", text),
                    J_WORD("label", v->kind->is_of_case ? page_field_label(text_from(field)) : NULL));
}

static void on_act(Request *q);

static void *action_add(Visit *v, CommandId command)
{
        Request *q = &v->actions[v->action_count++];
        visit_request_init(v, q, on_act);
        return arguments_begin(q, command_get(command));
}

static void number_take(Visit *v, const int64_t *member, Text value)
{
        (void)arguments_parse(&v->actions[v->action_count - 1], member, text_trim(value));
}

Text form_field(Visit *v, const char *field, const char *missing)
{
        const Text value = text_trim(web_field(v->request, field));
        if (value.len == 0 && missing)
                visit_error(v, field, missing);
        if (value.len > REQUEST_TEXT_BYTES_MAX)
                visit_error(v, field, PHRASE("This is too long: 2000 characters at most"));
        return value.len > 0 ? value : TEXT_NONE;
}

/* A commitment is due at the end of the working day, or at midnight if that is less than an hour away. */
static const char *day_end(const Visit *v, Text due)
{
        WallTime now = clock_wall();
        const Person *person = roster_person(&v->config->roster, v->link.person, now);
        Civil today = zone_local(person ? person->zone : &ZONE_UTC, now);
        Text date = arena_textf(v->request->arena, "%04d-%02d-%02d", today.year, today.month, today.day);
        return text_equal(due, date) && today.hour >= 16 ? "23:59" : "17:00";
}

static Text due_read(Visit *v, const char *field)
{
        const Text due = form_field(v, field, PHRASE("Enter a due date"));
        return arena_textf(v->request->arena, TEXT_F " %s", TEXT_ARG(due), day_end(v, due));
}

/* Runs first: if it is refused, nothing is recorded and the form comes back with everything that was typed. */
static void promise_take(Visit *v)
{
        if (text_trim(web_field(v->request, "promise")).len == 0 && text_trim(web_field(v->request, "due")).len == 0)
                return;
        ActionArgs *a = action_add(v, COMMAND_COMMIT);
        a->what = form_field(v, "promise", PHRASE("Say what needs to be done"));
        a->due = due_read(v, "due");
}

/* In a large company the colleague is typed, by name or address. Anything unknown or ambiguous is left to the command. */
static Text colleague_id(const Visit *v, Text typed)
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

static void closing_fill(Visit *v, ActionArgs *a)
{
        double amount;
        a->cause = form_field(v, "cause", NULL);
        a->amount = form_field(v, "amount", NULL);
        if (a->amount.data && amount_parse(a->amount, &amount))
                a->amount = number_written(amount, v->request->arena);
        else if (a->amount.data)
                visit_error(v, "amount", PHRASE("Write the amount as a number"));
        a->reference = form_field(v, "reference", NULL);
        a->credit = form_field(v, "credit", NULL);
        a->may_quote = web_field(v->request, "may-quote").data != NULL;
}

/* Absent if it is what the form showed, so that an old form does not revert a colleague's correction. */
static Text edit_read(Visit *v, const char *field, const char *shown)
{
        const Text typed = web_field(v->request, field);
        if (!typed.data || text_equal(text_trim(typed), text_trim(web_field(v->request, shown))))
                return TEXT_NONE;
        return form_field(v, field, web_field(v->request, shown).len > 0 ? PHRASE("This cannot be empty") : NULL);
}

static void correction_fill(Visit *v, ActionArgs *a)
{
        a->phone = edit_read(v, "phone", "shown-phone");
        a->email = edit_read(v, "email", "shown-email");
        a->name = edit_read(v, "name", "shown-name");
        if (!a->phone.data && !a->email.data && !a->name.data)
                v->action_count = 0; /* nothing to save */
}

/* The choices on the case page. In those about a commitment, its event number follows the result and the field names. */
typedef struct FormChoice {
        const char *results; /* "a|b" */
        CommandId command;
        const char *note, *missing; /* the field with its text, and the error if that is empty */
        const char *due;            /* the field with its day or time */
        const char *email_result;   /* what is recorded, with email as the channel */
} FormChoice;

static const FormChoice CHOICES[] = {
        { "spoke", COMMAND_CONTACT, "spoke-note" },
        { "voicemail|no-answer|bounced", COMMAND_ATTEMPT },
        { "email-sent", COMMAND_ATTEMPT, .email_result = "no-answer" },
        { "email-bounced", COMMAND_ATTEMPT, .email_result = "bounced" },
        { "email-replied", COMMAND_CONTACT, "reply-note", .email_result = "customer-replied" },
        { "appointment", COMMAND_APPOINTMENT, .due = "appointment-at" },
        { "later", COMMAND_PLAN, .due = "when" },
        { "note", COMMAND_NOTE, "note", PHRASE("Write your note") },
        { "commit", COMMAND_COMMIT, "commit-what", PHRASE("Say what needs to be done"), "commit-due" },
        { "refer", COMMAND_REFER, "refer-what", PHRASE("Say what needs to be done"), "refer-due" },
        { "kept-", COMMAND_KEPT },
        { "reschedule-", COMMAND_RESCHEDULE, "reschedule-note-", PHRASE("Say why, in a few words"), "reschedule-due-" },
        { "decline-", COMMAND_DECLINE, "decline-note-", PHRASE("Say why, in a few words") },
        { "correct", COMMAND_CORRECT },
        { "help", COMMAND_ESCALATE, "help-note", PHRASE("Say why, in a few words") },
        { "mine", COMMAND_CLAIM },
        { "not-mine", COMMAND_NOT_MINE, "assign-note" },
        { OUTCOME_NAMES, COMMAND_CLOSE, "close-note" },
        { "undo", COMMAND_UNDO },
        { "reopen", COMMAND_REOPEN, "reopen-note", PHRASE("Say why, in a few words") },
};

/* The "7" of "kept-7"; empty for other results. */
static Text choice_event(const Visit *v)
{
        Text rest = web_field(v->request, "result"), word;
        return text_split(&rest, '-', &word) && rest.len > 0 && char_is_digit(rest.data[0]) ? rest : TEXT("");
}

static const char *choice_field(const Visit *v, const char *name)
{
        const Text event = choice_event(v);
        return arena_textf(v->request->arena, "%s" TEXT_F, name, TEXT_ARG(event)).data;
}

static const FormChoice *choice_find(const Visit *v)
{
        Text result = web_field(v->request, "result");
        result.len -= choice_event(v).len;
        for (const FormChoice *choice = CHOICES; choice < CHOICES + COUNT_OF(CHOICES); choice++)
                if (choices_have(choice->results, result))
                        return choice;
        return NULL;
}

static void choice_fill(Visit *v, const FormChoice *choice, Text result)
{
        const bool has_new_owner = choice->command == COMMAND_NOT_MINE && web_field(v->request, "to").len > 0;
        const CommandId id = has_new_owner ? COMMAND_ASSIGN : choice->command;
        if (text_is(result, "spoke") || id == COMMAND_CLOSE)
                promise_take(v);
        ActionArgs *a = action_add(v, id);
        a->to = id == COMMAND_REFER ? colleague_id(v, form_field(v, "refer-to", PHRASE("Choose a colleague")))
                : has_new_owner     ? form_field(v, "to", NULL)
                                    : TEXT_NONE;
        if (choice->note)
                a->note = form_field(v, choice_field(v, choice->note), choice->missing);
        if (id == COMMAND_PLAN || id == COMMAND_APPOINTMENT)
                a->at = form_field(v, choice->due, PHRASE("Enter a date and time"));
        else if (choice->due)
                a->due = due_read(v, choice_field(v, choice->due));
        if (id == COMMAND_CONTACT || id == COMMAND_ATTEMPT || id == COMMAND_CLOSE)
                *(id == COMMAND_CLOSE ? &a->outcome : &a->result) = result;
        if (choice->email_result) {
                a->channel = TEXT("email");
                a->result = text_from(choice->email_result);
        } else if (id == COMMAND_CONTACT)
                number_take(v, &a->minutes, web_field(v->request, "minutes"));
        else if (id == COMMAND_UNDO)
                number_take(v, &a->event, web_field(v->request, "event"));
        else if (choice_event(v).len > 0)
                number_take(v, &a->event, choice_event(v));
        else if (id == COMMAND_CLOSE)
                closing_fill(v, a);
        else if (id == COMMAND_CORRECT)
                correction_fill(v, a);
}

static void choice_take(Visit *v)
{
        const FormChoice *choice = choice_find(v);
        if (choice)
                choice_fill(v, choice, web_field(v->request, "result"));
        else
                visit_error(v, "result", PHRASE("Choose what happened"));
}

/* The form's field for the argument that an action was refused for. */
static const char *refused_field(const Visit *v, const char *argument)
{
        const FormChoice *choice = choice_find(v);
        if (strcmp(argument, "due") == 0 && choice->due)
                return choice_field(v, choice->due);
        return strcmp(argument, "to") == 0 && choice->command == COMMAND_REFER ? "refer-to" : argument;
}

/* The same form sent twice is one action. Keys are global, so this one names the case; and it depends on what was entered,
 * so that a form from the browser's history can be sent again with other values. */
static Text action_key(const Visit *v, const Request *q, const ActionArgs *a)
{
        const Text numbers = arena_textf(q->arena, "%s %lld %lld %d", q->command->name, (long long)a->event,
                                         (long long)a->minutes, a->may_quote);
        const Text texts[] = { numbers,  a->result, a->outcome,   a->to,     a->at,      a->due,  a->what,  a->note,
                               a->cause, a->amount, a->reference, a->credit, a->channel, a->name, a->phone, a->email };
        uint32_t content = 0;
        for (size_t i = 0; i < COUNT_OF(texts); i++)
                content = 31 * content + (uint32_t)text_hash(texts[i]);
        return arena_textf(q->arena, "page %lld " TEXT_F " " TEXT_F " %08x", (long long)a->number,
                           TEXT_ARG(v->link.person), TEXT_ARG(web_field(v->request, "sequence")), content);
}

/* The query holds the place in the work queue. */
static void redirect_back(Visit *v)
{
        const WebRequest *r = v->request;
        const bool keeps_query = r->query.len > 0 && text_is_word(r->query, "=.-");
        visit_redirect(v, keeps_query ? arena_join(r->arena, r->path, TEXT("?"), r->query) : r->path);
}

static void act_next(Visit *v)
{
        if (v->done == v->action_count) {
                redirect_back(v);
                return;
        }
        Request *q = &v->actions[v->done++];
        if (q->command->is_action) {
                ActionArgs *a = q->arguments;
                a->number = v->link.case_number;
                a->key = action_key(v, q, a);
        }
        visit_command_run(v, q);
}

static void on_act(Request *q)
{
        Visit *v = q->userdata;
        if (q->error && q->act.invalid)
                visit_error(v, refused_field(v, q->act.invalid), q->act.problem);
        else if (q->error)
                v->refused = q->act.problem ? text_from(q->act.problem) : request_refusal(q);
        (q->error ? visit_show : act_next)(v);
}

/* The case may have changed hands since the form was opened: then the page says who has it. */
static void on_looked(Request *q)
{
        Visit *v = q->userdata;
        const JsonValue *page = NULL;
        const bool is_theirs = q->error == 0 &&
                               json_read_in(q->arena, buffer_text(&q->data), &page) == JSON_FAULT_NONE &&
                               json_is_true(json_get(page, TEXT("is_theirs")));
        const Text result = web_field(v->request, "result");
        const bool hands_over = text_is(result, "not-mine");
        if (json_is_true(json_get(page, TEXT("is_read_only"))))
                v->refused = text_from(PHRASE("You can read this case, but not change it."));
        else if (json_is_true(json_get(page, TEXT("is_former_owner"))) && (hands_over || text_is(result, "mine")))
                v->refused = text_from(PHRASE("somebody else has it now"));
        else if (is_theirs && hands_over && !json_is_true(json_get(page, TEXT("can_reroute"))))
                (void)form_field(v, "to", PHRASE("Choose a colleague"));
        Outcome outcome;
        if (json_is_true(json_get(page, TEXT("needs_cause"))) && outcome_parse(result, &outcome) &&
            outcome <= OUTCOME_LOST)
                (void)form_field(v, "cause", PHRASE("Say what the cause was"));
        if (is_theirs && v->errors.len == 0 && !v->refused.data)
                act_next(v);
        else if (q->error)
                visit_render(q);
        else
                visit_show(v);
}

void case_form_post(Visit *v)
{
        choice_take(v);
        if (v->errors.len > 0)
                visit_show(v);
        else if (text_is(web_field(v->request, "result"), "undo")) /* their own act, also a hand-over */
                act_next(v);
        else
                visit_run(v, request_query, case_form_context, on_looked);
}

static int thanks_save(const PageView *p)
{
        const Visit *v = p->q->userdata;
        Store *store = session_store(p->session);
        int64_t number;
        if (!text_integer(web_field(v->request, "thanked"), &number))
                return 0;
        const int r = store_begin(store);
        return store_end(store, r < 0 ? r : store_promoter_thank(store, number, p->reader->id, p->now));
}

static int rating_save(const PageView *p)
{
        const Visit *v = p->q->userdata;
        return digest_rate(p, web_field(v->request, "rating"));
}

static void on_saved(Request *q)
{
        Visit *v = q->userdata;
        int64_t number, skip;
        if (q->error)
                visit_render(q);
        else if (text_integer(web_field(v->request, "thanked"), &number)) /* to the same place in the list */
                visit_redirect(v, arena_textf(q->arena, "?%lld#thanks-%lld",
                                              text_integer(v->request->query, &skip) ? (long long)skip : 0,
                                              (long long)number));
        else
                redirect_back(v);
}

void thanks_form_post(Visit *v)
{
        visit_run(v, request_update, thanks_save, on_saved);
}

void rating_form_post(Visit *v)
{
        visit_run(v, request_update, rating_save, on_saved);
}
