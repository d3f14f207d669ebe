/* page_choices.c - lists the case page's forms, and selects the few that it shows first and the times that "I'll call
 * later" suggests. Whether the user may use a form at all is decided in part-choice.html. */
#include "visit.h"

enum {
        MAIN_CHOICES_MAX = 4,
        MORNING_HOUR = 9
};

typedef struct CaseForm {
        const char *name;
        bool is_choice; /* It is in part-choice.html. The other forms have a fixed place on the page. */
} CaseForm;

/* All forms of the case page. The choices are in the order in which they are listed under "More". */
static const CaseForm FORMS[] = {
        { "call-time", true }, { "claim", true },    { "reached", true },  { "tried", true }, { "later", true },
        { "write", true },     { "move", true },     { "amend", true },    { "plan", true },  { "help", true },
        { "assign", true },    { "note", true },     { "mark", true },     { "close", true }, { "reopen", true },
        { "answer", false },   { "address", false }, { "consent", false },
};

typedef struct Choices {
        const char *forms[COUNT_OF(FORMS)];
        size_t count;
} Choices;

static bool choices_contain(const Choices *choices, Text form)
{
        for (size_t i = 0; i < choices->count; i++)
                if (text_is(form, choices->forms[i]))
                        return true;
        return false;
}

static void choice_add(Choices *choices, const char *form)
{
        if (!choices_contain(choices, text_from(form)))
                choices->forms[choices->count++] = form;
}

/* Returns the choices that are not among `others`, in the table's order. */
static Choices choices_except(const Choices *others)
{
        Choices rest = { 0 };
        for (const CaseForm *form = FORMS; form < FORMS + COUNT_OF(FORMS); form++)
                if (form->is_choice && !choices_contain(others, text_from(form->name)))
                        choice_add(&rest, form->name);
        return rest;
}

static bool customer_awaits_reply(const CasePage *page)
{
        return work_find(page->work, WORK_REPLY) != NULL;
}

bool page_takes_calls(const CasePage *page)
{
        if (page->c->mode == MODE_UNIT)
                return false;
        return page->c->state != CASE_CLOSED || (customer_awaits_reply(page) && !case_page_is_cut(page));
}

static bool has_appointment(const CasePage *page)
{
        return follow_up_appointment(page->c->follow_ups, page->p->now) != NULL;
}

static void open_case_choices_add(const CasePage *page, Choices *choices)
{
        if (page->c->owner_is_group)
                choice_add(choices, "claim");
        choice_add(choices, "reached");
        choice_add(choices, "tried");
        if (page->has_messages && customer_awaits_reply(page))
                choice_add(choices, "write");
        choice_add(choices, has_appointment(page) ? "move" : "later");
        choice_add(choices, "assign");
}

static void contacted_case_choices_add(const CasePage *page, Choices *choices)
{
        choice_add(choices, "close");
        choice_add(choices, "reached");
        if (page->has_messages && customer_awaits_reply(page))
                choice_add(choices, "write");
        if (has_appointment(page))
                choice_add(choices, "move");
        choice_add(choices, "plan");
        choice_add(choices, page->s->role == RECIPIENT_OWNER ? "note" : "assign");
}

static void closed_case_choices_add(const CasePage *page, Choices *choices)
{
        if (customer_awaits_reply(page)) {
                if (page->has_messages)
                        choice_add(choices, "write");
                choice_add(choices, "reached");
        }
        choice_add(choices, "note");
        choice_add(choices, "amend");
        choice_add(choices, "reopen");
        choice_add(choices, "mark");
}

/* A unit's review needs no "More", and nor does a closed case for a team link without access to the details. */
static bool has_few_forms(const CasePage *page)
{
        const bool is_limited = page->p->link.team.data && !page->has_words;
        return page->c->mode == MODE_UNIT || (is_limited && page->c->state == CASE_CLOSED);
}

/* Returns the forms to show first, with the most likely one at the top. */
static Choices main_choices_select(const CasePage *page)
{
        Choices choices = { 0 };
        for (const CaseForm *form = FORMS; form < FORMS + COUNT_OF(FORMS); form++)
                if (form->is_choice && text_is(page->focus, form->name))
                        choice_add(&choices, form->name);

        if (has_few_forms(page)) {
                const Choices rest = choices_except(&choices);
                for (size_t i = 0; i < rest.count; i++)
                        choice_add(&choices, rest.forms[i]);
                return choices;
        }

        if (page->c->state == CASE_OPEN)
                open_case_choices_add(page, &choices);
        else if (page->c->state == CASE_CONTACTED)
                contacted_case_choices_add(page, &choices);
        else
                closed_case_choices_add(page, &choices);
        choices.count = MIN_OF(choices.count, (size_t)MAIN_CHOICES_MAX);
        return choices;
}

static void choices_write(JsonWriter *w, const char *key, const Choices *choices)
{
        json_field_open(w, key, '[');
        for (size_t i = 0; i < choices->count; i++)
                json_put_text(w, text_from(choices->forms[i]));
        json_close(w, ']');
}

/* Returns when the user next starts work after today. Somebody who is on duty at midnight, such as a person without
 * working hours, would not call a customer then, so their day starts in the morning. */
static WallTime next_working_day_start(const PageView *p)
{
        const Person *user = p->reader;
        const WallTime tomorrow = zone_day_begins(user->zone, zone_day(user->zone, p->now) + 1);
        WallTime start = hours_next_open(&user->hours, user->zone, tomorrow);
        start = absence_back_at(session_absences(p->session), user->id, start);

        Civil local = zone_local(user->zone, start);
        if (local.hour > 0 || local.minute > 0)
                return start;
        local.hour = MORNING_HOUR;
        return hours_next_open(&user->hours, user->zone, zone_instant(user->zone, &local));
}

void page_form_states_write(const CasePage *page)
{
        JsonWriter *w = &page->p->q->json;
        json_field_open(w, "forms", '{');
        for (const CaseForm *form = FORMS; form < FORMS + COUNT_OF(FORMS); form++) {
                json_field_open(w, form->name, '{');
                page_form_state_write(page, text_from(form->name));
                json_close(w, '}');
        }
        json_close(w, '}');
}

void page_choices_write(const CasePage *page)
{
        const PageView *p = page->p;
        const Visit *v = p->q->userdata;
        JsonWriter *w = &p->q->json;
        const Choices first = main_choices_select(page);
        const Choices more = choices_except(&first);

        json_field_open(w, "choices", '{');
        choices_write(w, "main", &first);
        choices_write(w, "more", &more);
        json_field_bool(w, "is_more_open", choices_contain(&more, v->form));
        const WallTime next_day = next_working_day_start(p);
        json_members(w, J_TEXT("next_day", page_time(p, next_day)),
                     J_TEXT("next_day_value", page_time_input_value(p, next_day)));
        json_close(w, '}');
}
