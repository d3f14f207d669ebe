/* page_fields.c - defines the case page's input fields. part-field.html renders the fields, and error
 * messages refer to them by label. */
#include "visit.h"

enum {
        NOTE_CHARACTERS = 2000,
        TASK_CHARACTERS = 300
};

typedef struct InputField {
        const char *name, *label;
        /* The type of the <input>, or "textarea". It is NULL if the template has a <select> for the field. */
        const char *type;
        int characters;
} InputField;

/* A name that ends in "-" is followed by the event number of a commitment. */
static const InputField FIELDS[] = {
        { "channel", PHRASE("Contact method") },
        { "at", PHRASE("When it happened (if it was earlier)"), "datetime-local" },
        { "called-at", PHRASE("Date and time"), "datetime-local" },
        { "spoke-note", PHRASE("What did they say?"), "textarea", NOTE_CHARACTERS },
        { "attempt-note", PHRASE("Note"), "textarea", NOTE_CHARACTERS },
        { "promise", PHRASE("What needs to be done?"), "text", TASK_CHARACTERS },
        { "due", PHRASE("Due date"), "date" },
        { "when", PHRASE("Another time"), "datetime-local" },
        { "appointment-at", PHRASE("Date and time"), "datetime-local" },
        { "moved-at", PHRASE("New date and time"), "datetime-local" },
        { "text", PHRASE("Your message"), "textarea", NOTE_CHARACTERS },
        { "next-at", PHRASE("Date and time"), "datetime-local" },
        { "help-note", PHRASE("Reason"), "textarea", NOTE_CHARACTERS },
        { "answer-note", PHRASE("Your reply"), "textarea", NOTE_CHARACTERS },
        { "to-name", PHRASE("Or enter someone from another team"), "text", 200 },
        { "to", PHRASE("New owner") },
        { "assign-note", PHRASE("Note for the new owner"), "textarea", NOTE_CHARACTERS },
        { "note", PHRASE("Note"), "textarea", NOTE_CHARACTERS },
        { "commit-what", PHRASE("What needs to be done?"), "text", TASK_CHARACTERS },
        { "commit-due", PHRASE("Due date"), "date" },
        { "refer-to", PHRASE("Assign to"), "text", 200 },
        { "refer-what", PHRASE("What needs to be done?"), "text", TASK_CHARACTERS },
        { "refer-due", PHRASE("Due date"), "date" },
        { "reopen-note", PHRASE("Reason"), "textarea", NOTE_CHARACTERS },
        { "outcome", PHRASE("What was the outcome?") },
        { "amend-note", PHRASE("Note"), "textarea", NOTE_CHARACTERS },
        { "cause", PHRASE("What was the cause?"), "text", 100 },
        { "close-note", PHRASE("Anything to add?"), "textarea", NOTE_CHARACTERS },
        { "amount", PHRASE("Annual revenue"), "text", 20 },
        { "reference", PHRASE("Order, ticket or contract number"), "text", 100 },
        { "credit", PHRASE("Who helped?"), "text", 100 },
        { "name", PHRASE("Name"), "text" },
        { "phone", PHRASE("Phone"), "tel" },
        { "email", PHRASE("Email"), "email" },
        { "reschedule-due-", PHRASE("New due date"), "date" },
        { "reschedule-note-", PHRASE("Reason"), "textarea", NOTE_CHARACTERS },
        { "decline-note-", PHRASE("Reason"), "textarea", NOTE_CHARACTERS },
};

static bool field_is_numbered(const InputField *field)
{
        return field->name[strlen(field->name) - 1] == '-';
}

static const InputField *input_find(const InputField *fields, size_t count, Text name)
{
        for (const InputField *field = fields; field < fields + count; field++)
                if (field_is_numbered(field) ? text_starts(name, text_from(field->name)) : text_is(name, field->name))
                        return field;
        return NULL;
}

const char *page_field_label(Text name)
{
        const InputField *field = input_find(FIELDS, COUNT_OF(FIELDS), name);
        return field ? field->label : NULL;
}

const char *page_free_text_label(Text name)
{
        static const InputField OF_OTHER_PAGES[] = {
                { "comment", PHRASE("What is the complaint?"), "textarea" },
                { "customer", PHRASE("Customer ID"), "text" },
                { "account", PHRASE("Account"), "text" },
                { "title", PHRASE("Title"), "text" },
                { "notes", PHRASE("Note"), "textarea" },
        };
        const InputField *field = input_find(FIELDS, COUNT_OF(FIELDS), name)
                                          ?: input_find(OF_OTHER_PAGES, COUNT_OF(OF_OTHER_PAGES), name);
        return field && field->type && !text_starts(text_from(field->type), TEXT("date")) ? field->label : NULL;
}

void page_input_fields_write(const PageView *p, int32_t commitment)
{
        const Visit *v = p->q->userdata;
        JsonWriter *w = &p->q->json;
        json_field_open(w, "fields", '{');
        for (const InputField *field = FIELDS; field < FIELDS + COUNT_OF(FIELDS); field++) {
                if (field_is_numbered(field) != (commitment > 0))
                        continue;
                const char *id = commitment > 0 ? arena_textf(p->q->arena, "%s%d", field->name, (int)commitment).data
                                                : field->name;
                const Text typed = web_field(v->request, id);
                json_key(w, field->name);
                json_object(w, J_WORD("id", id), J_WORD("label", field->label), J_WORD("type", field->type),
                            J_INTEGER("characters", field->characters), J_TEXT("typed", typed),
                            J_BOOL("is_typed", typed.data != NULL));
        }
        json_close(w, '}');
}

/* Several forms share field names. Every form except the posted one therefore gets a prefix for its element IDs, and
 * does not show the posted values and errors. */
void page_form_state_write(const CasePage *page, Text name)
{
        const Visit *v = page->p->q->userdata;
        JsonWriter *w = &page->p->q->json;
        json_members(w, J_TEXT("form", name),
                     J_BOOL("is_open", text_equal(name, v->form.data ? v->form : page->focus)));
        if (!text_equal(name, v->form))
                json_members(w, J_TEXT("prefix", arena_join(page->p->q->arena, name, TEXT("-"))),
                             J_BOOL("given", false), J_BOOL("errors", false));
}

/* Adds the values that the template needs for the label of the "amount" field. */
static void amount_label_data_write(const CasePage *page)
{
        const PageView *p = page->p;
        const double value = page->c->measure.value.number;
        json_members(&p->q->json, J_BOOL("is_value_per_case", p->config->reports.is_value_per_case),
                     J_BOOL("lacks_value", p->config->reports.value != FIELD_ID && !(value > 0)),
                     J_TEXT("whole_value",
                            page->has_words && value > 0 ? page_money_if_known(p, page->c->measure.value) : TEXT_NONE));
}

void page_forms_write(const CasePage *page)
{
        page_input_fields_write(page->p, 0);
        amount_label_data_write(page);
        page_form_states_write(page);
        page_choices_write(page);
}
