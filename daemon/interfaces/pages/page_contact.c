/* page_contact.c - writes the case page's ways to contact the customer, and the corrections of contact details in
 * its history. */
#include "page_parts.h"
#include "text/grapheme.h"
#include "text/sink.h"
#include "txn/contact_details.h"
#include "values/contact_address.h"

static const char *detail_name(ContactDetail detail)
{
        return field_known(detail_field(detail))->name;
}

void page_contact_write(const CasePage *page, Response *response)
{
        const PageView *p = page->p;
        Arena *arena = p->q->arena;
        const Text phone = page->s->values[WORDING_PHONE], email = page->s->values[WORDING_EMAIL];
        const AddressState state = page->conversation.address_state;
        const bool by_email = customer_channel_is_email(p->config);
        const bool is_phone_dead = phone.len > 0 && detail_has_bounced(page->newest, page->count, DETAIL_PHONE,
                                                                       response_text(response, FIELD_PHONE), arena);
        const bool is_email_reported = detail_has_bounced(page->newest, page->count, DETAIL_EMAIL,
                                                          response_text(response, FIELD_EMAIL), arena);
        const bool is_email_refused =
                page->has_messages && by_email && (state == ADDRESS_BOUNCED || state == ADDRESS_INVALID);
        const bool is_email_dead = email.len > 0 && (is_email_reported || is_email_refused);
        const Text dialled = phone_dialled(arena, phone);
        const bool offers_email = email.len > 0 && !is_email_dead && (dialled.len == 0 || is_phone_dead);
        json_members(
                &p->q->json, J_TEXT("tel", dialled), J_TEXT("mailto", sink_mailto(arena, email)),
                J_TEXT("mail_subject", page_mailto_subject_encoded(page)), J_BOOL("is_phone_dead", is_phone_dead),
                J_BOOL("is_email_dead", is_email_dead), J_BOOL("can_report_email", email.len > 0 && !is_email_reported),
                J_BOOL("offers_email", offers_email),
                J_BOOL("is_dead_end", phone_or_fallback_email_has_bounced(page->newest, page->count, response, arena)));
        if (page->has_messages && page->has_words && !case_page_is_cut(page))
                page_address_and_draft_write(page, response, by_email ? is_email_reported : is_phone_dead);
}

void page_correctable_write(const PageView *p, Response *response)
{
        JsonWriter *w = &p->q->json;
        json_field_open(w, "correctable", '{');
        for (ContactDetail d = 0; d < DETAIL_MAX; d++) {
                /* Remove line breaks here. The browser would drop them from the field, and the posted value would
                 * look edited. */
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
