#include "txn/contact_details.h"

#include "text/fold.h"
#include "text/name_index.h"
#include "text/search.h"
#include "values/customer_id.h"
#include "values/person_name.h"

static const FieldId DETAILS[DETAIL_MAX] = { FIELD_NAME, FIELD_PHONE, FIELD_EMAIL };

FieldId detail_field(ContactDetail detail)
{
        return DETAILS[detail];
}

static bool phone_contains(Text phone, Text part, Arena *scratch)
{
        const TextSearch search = search_parse(part, scratch);
        return search_matches_phone(&search, phone, scratch);
}

bool detail_equal(ContactDetail detail, Text a, Text b, Arena *scratch)
{
        if (a.len == 0 || b.len == 0)
                return a.len == b.len;
        return text_fold_equal(scratch, a, b) ||
               (detail == DETAIL_PHONE && phone_contains(a, b, scratch) && phone_contains(b, a, scratch));
}

static void response_set_detail(Response *r, ContactDetail detail, Text text)
{
        r->values[DETAILS[detail]] = (Value){ .type = VALUE_TEXT, .text = arena_text(r->arena, text) };
}

Text stored_field_text(const JsonValue *fields, FieldId field)
{
        return json_text(json_get(fields, text_from(field_known(field)->name)));
}

/* ---- corrections ------------------------------------------------------------------------------------------------- */

const Correction *correction_latest(const EventRow *newest, int count, ContactDetail detail)
{
        for (int i = 0; i < count; i++)
                if (newest[i].event.correction.value[detail].data && !events_is_undone(newest, i))
                        return &newest[i].event.correction;
        return NULL;
}

/* Returns whether the value is the old or the new value of any correction, so that the latest correction supersedes
 * it. */
static bool value_is_superseded(const EventRow *newest, int count, ContactDetail detail, Text value, Arena *scratch)
{
        for (int i = 0; i < count; i++) {
                const Correction *c = &newest[i].event.correction;
                if (c->value[detail].data && !events_is_undone(newest, i) &&
                    (detail_equal(detail, value, c->original[detail], scratch) ||
                     detail_equal(detail, value, c->value[detail], scratch)))
                        return true;
        }
        return false;
}

/* Returns whether the correction is newer than both the last survey response and r. A response that is only now
 * joining the case has no event yet, and counts as newer than the correction. */
static bool correction_is_newer_than_response(Corrections known, const Correction *correction, const Response *r)
{
        const EventRow *row = known.newest, *end = row + known.count;
        while (&row->event.correction != correction &&
               (row->event.kind != EVENT_FLAGGED || case_event_is_complaint(&row->event)))
                row++;
        if (&row->event.correction != correction)
                return false;
        while (row < end && !(row->event.kind == EVENT_FLAGGED && text_equal(row->event.response_id, r->id)))
                row++;
        return row < end || source_is_manual(r->source->name);
}

int contact_corrections_load(Store *store, const Case *c, Arena *arena, Corrections *ret)
{
        *ret = (Corrections){ 0 };
        ret->count = c->is_corrected ? store_events(store, c->number, PAGE_ALL, arena, &ret->newest) : 0;
        return MIN_OF(ret->count, 0);
}

void contact_corrections_apply(Corrections known, bool is_shared, Response *r, Arena *scratch)
{
        for (ContactDetail d = 0; d < DETAIL_MAX; d++) {
                const Correction *last = correction_latest(known.newest, known.count, d);
                const Text own = response_text(r, DETAILS[d]);
                if (last && (own.len > 0 ? value_is_superseded(known.newest, known.count, d, own, scratch)
                                         : !is_shared || correction_is_newer_than_response(known, last, r)))
                        response_set_detail(r, d, last->value[d]);
        }
}

/* Returns the response's detail after correction. Only a correction of exactly this value applies, because another
 * may concern a colleague of the customer. */
static Text detail_after_correction(Corrections known, Response *r, ContactDetail detail, Arena *scratch)
{
        const Text own = response_text(r, DETAILS[detail]);
        for (int i = 0; i < known.count && own.len > 0; i++) {
                const Correction *c = &known.newest[i].event.correction;
                if (c->value[detail].data && !events_is_undone(known.newest, i) &&
                    detail_equal(detail, own, c->original[detail], scratch))
                        return c->value[detail];
        }
        return own;
}

/* Returns whether both responses have the same customer ID, and that ID is not just the email address of either. */
static bool responses_share_independent_id(Response *a, Response *b)
{
        const Text id = response_text(a, FIELD_CUSTOMER);
        if (!id.data || !customer_equal(id, response_text(b, FIELD_CUSTOMER)))
                return false;
        return !customer_equal(id, response_text(a, FIELD_EMAIL)) && !customer_equal(id, response_text(b, FIELD_EMAIL));
}

Truth responses_are_from_same_person(Corrections known, Response *a, Response *b, Arena *scratch)
{
        if (known.count > 0 && responses_are_from_same_person((Corrections){ 0 }, a, b, scratch) == TRUTH_TRUE)
                return TRUTH_TRUE;
        const Text name = detail_after_correction(known, a, DETAIL_NAME, scratch),
                   other_name = detail_after_correction(known, b, DETAIL_NAME, scratch);
        const Text email = detail_after_correction(known, a, DETAIL_EMAIL, scratch),
                   other_email = detail_after_correction(known, b, DETAIL_EMAIL, scratch);
        const bool has_names = name.data && other_name.data, has_emails = email.data && other_email.data;
        if (has_emails && !detail_equal(DETAIL_EMAIL, email, other_email, scratch))
                return has_names && names_match(name, other_name) ? TRUTH_TRUE : TRUTH_FALSE;
        if (has_emails && responses_share_independent_id(a, b))
                return TRUTH_TRUE;
        if (has_names)
                return person_names_agree(name, other_name, scratch) ? TRUTH_TRUE : TRUTH_FALSE;
        return has_emails ? TRUTH_TRUE : TRUTH_UNKNOWN;
}

/* Every complaint has a name, which may be a short form or that of another caller. So the name is compared last, and
 * a known name changes only if the phone number or email address does too. */
void contact_corrections_from_complaint(Response *entered, Response *r, CaseEvent *event)
{
        static const ContactDetail ORDER[] = { DETAIL_PHONE, DETAIL_EMAIL, DETAIL_NAME };
        for (size_t i = 0; i < COUNT_OF(ORDER); i++) {
                const ContactDetail d = ORDER[i];
                const Text value = response_text(entered, DETAILS[d]), known = response_text(r, DETAILS[d]);
                if (!value.data || detail_equal(d, value, known, r->arena))
                        continue;
                if (d == DETAIL_NAME && known.data && !event->resets_attempts)
                        continue;
                event->correction.value[d] = value;
                event->correction.original[d] = known;
                event->resets_attempts |= d != DETAIL_NAME;
                response_set_detail(r, d, value);
        }
}

int contact_corrections_inherit(Store *store, int64_t earlier_case, Response *r, Correction *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        EventRow *events = NULL;
        const int count = store_events(store, earlier_case, PAGE_ALL, scratch, &events);
        *ret = (Correction){ 0 };
        for (ContactDetail d = 0; d < DETAIL_MAX; d++) {
                const Correction *last = correction_latest(events, count, d);
                const Text own = response_text(r, DETAILS[d]);
                if (!last || own.len == 0 || text_equal(own, last->value[d]) ||
                    !value_is_superseded(events, count, d, own, scratch))
                        continue;
                response_set_detail(r, d, last->value[d]);
                ret->value[d] = response_text(r, DETAILS[d]);
                ret->original[d] = own;
        }
        return MIN_OF(count, 0);
}

/* ---- bounces ----------------------------------------------------------------------------------------------------- */

/* Attempts stored by release 0.2.0 or earlier do not say which value bounced. Such a bounce counts until the next
 * correction or response. */
bool detail_has_bounced(const EventRow *newest, int count, ContactDetail detail, Text value, Arena *scratch)
{
        bool may_have_changed = false;
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                const Text bounced = e->correction.original[detail];
                if (events_is_undone(newest, i))
                        continue;
                may_have_changed |= e->kind == EVENT_FLAGGED || e->correction.value[detail].data;
                if (!text_is(e->channel, detail == DETAIL_PHONE ? "phone" : "email"))
                        continue;
                if (!text_is(e->result, "bounced") && !may_have_changed)
                        return false;
                if (text_is(e->result, "bounced") &&
                    (bounced.data ? detail_equal(detail, bounced, value, scratch) : !may_have_changed))
                        return true;
        }
        return false;
}

bool phone_or_fallback_email_has_bounced(const EventRow *newest, int count, Response *r, Arena *scratch)
{
        const Text phone = r ? response_text(r, FIELD_PHONE) : TEXT_NONE;
        const Text email = r ? response_text(r, FIELD_EMAIL) : TEXT_NONE;
        return detail_has_bounced(newest, count, DETAIL_PHONE, phone, scratch) ||
               (phone.len == 0 && email.len > 0 && detail_has_bounced(newest, count, DETAIL_EMAIL, email, scratch));
}
