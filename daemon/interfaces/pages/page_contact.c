/* page_contact.c - how the case page offers to contact the customer, and the corrections in its history. */
#include "message/body.h"
#include "page_parts.h"
#include "text/grapheme.h"
#include "text/sink.h"
#include "txn/contact_details.h"

static const char *detail_name(ContactDetail detail)
{
        return field_known(detail_field(detail))->name;
}

void page_contact_write(const PageView *p, const CaseSight *s, Response *response, const EventRow *newest, int count)
{
        Arena *arena = p->q->arena;
        const Text phone = s->values[WORDING_PHONE], email = s->values[WORDING_EMAIL];
        const bool is_phone_dead = phone.len > 0 && detail_is_dead(newest, count, DETAIL_PHONE,
                                                                   response_text(response, FIELD_PHONE), arena);
        const bool is_email_dead = email.len > 0 && detail_is_dead(newest, count, DETAIL_EMAIL,
                                                                   response_text(response, FIELD_EMAIL), arena);
        json_members(&p->q->json, J_TEXT("tel", phone_dialled(arena, phone)),
                     J_TEXT("mailto", sink_mailto(arena, email)), J_BOOL("is_phone_dead", is_phone_dead),
                     J_BOOL("is_email_dead", is_email_dead),
                     J_BOOL("offers_email", email.len > 0 && !is_email_dead && (phone.len == 0 || is_phone_dead)),
                     J_BOOL("is_dead_end", contact_is_dead_end(newest, count, response, arena)));
}

void page_correctable_write(const PageView *p, Response *response)
{
        JsonWriter *w = &p->q->json;
        json_field_open(w, "correctable", '{');
        for (ContactDetail d = 0; d < DETAIL_MAX; d++) {
                /* A browser drops line breaks from a field, which would look like an edit. */
                const Text value = response_text(response, detail_field(d));
                json_key(w, detail_name(d));
                json_object(w, J_TEXT("initial", grapheme_clean(p->q->arena, value, value.len)));
        }
        json_close(w, '}');
}

void page_correction_write(const PageView *p, const Correction *correction)
{
        JsonWriter *w = &p->q->json;
        json_field_open(w, "corrections", '[');
        for (ContactDetail d = 0; d < DETAIL_MAX; d++)
                if (correction->value[d].data)
                        json_object(w, J_WORD("label", page_field_label(text_from(detail_name(d)))),
                                    J_TEXT("value", correction->value[d]), J_TEXT("original", correction->original[d]));
        json_close(w, ']');
}
