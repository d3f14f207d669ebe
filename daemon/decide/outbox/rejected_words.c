#include "outbox/rejected_words.h"

/* Besides the comment, a company's own field with a label may hold the answer to an open question. */
static bool field_shows_free_text(Response *response, FieldId field)
{
        if (field != FIELD_COMMENT) {
                const FieldPlace *place = response->source ? response->source->place_of[field] : NULL;
                if (field < FIELD_KNOWN_MAX || !place || place->label.len == 0)
                        return false;
        }
        const Value *value = response_value(response, field);
        return value->type == VALUE_TEXT && value->text.len > 0;
}

static bool message_has_quotation(const About *about)
{
        if (about->occasion.note.len > 0 || about->occasion.excerpt.len > 0 || about->occasion.earlier.count > 0)
                return true;
        for (size_t field = 0; about->response && field < about->response->fields->count; field++)
                if (field_shows_free_text(about->response, (FieldId)field))
                        return true;
        return false;
}

bool rejected_words_may_be_cause(const Delivery *sent)
{
        if (!sent->fate.is_of_content || sent->obstacle == OBSTACLE_CONTENT || is_for_customer(sent->message))
                return false;

        const AboutList *list = sent->about->list;
        for (size_t i = 0; list && i < list->shown_count; i++)
                if (message_has_quotation(list->shown[i]->about))
                        return true;
        return message_has_quotation(sent->about);
}

void rejected_words_remove(const Delivery *d, About *about)
{
        const Language *language = delivery_language(d);
        TableRow *notice = arena_new_of(d->memory, TableRow);
        notice->label = text_from(phrase(language, PHRASE("Comment")));
        notice->value = text_from(phrase(language, PHRASE("Left out, because the mail server rejected it")));
        about->occasion.earlier = (FactTable){ notice, 1 };
        if (!about->response)
                return;

        Response *copy = arena_new_of(d->memory, Response);
        *copy = *about->response;
        for (size_t field = 0; field < copy->fields->count; field++)
                if (field_shows_free_text(copy, (FieldId)field))
                        copy->values[field] = (Value){ VALUE_UNKNOWN };
        about->response = copy;
}
