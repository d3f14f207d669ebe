#include "rules/guest.h"

#include "values/customer_id.h"
#include "values/placeholder.h"

/* Returns whether a rep could find the customer by what the response says. */
static bool has_identifying_detail(Response *r)
{
        static const FieldId DETAILS[] = { FIELD_NAME, FIELD_ACCOUNT, FIELD_EMAIL, FIELD_PHONE };
        for (size_t i = 0; i < COUNT_OF(DETAILS); i++) {
                const Text detail = response_own_text(r, DETAILS[i]);
                if (detail.data && !placeholder_is_identity(detail))
                        return true;
        }
        return false;
}

void guest_identify(Response *r)
{
        if (r->source->anonymous == ANONYMOUS_COUNT || response_text(r, FIELD_CUSTOMER).data)
                return;
        if (!response_text(r, FIELD_COMMENT).data && !has_identifying_detail(r))
                return;

        /* A mapped customer field has fallen back to the address already, unless it lists that as a placeholder. */
        const Text email = response_own_text(r, FIELD_EMAIL);
        const bool is_by_address = !r->source->place_of[FIELD_CUSTOMER] && customer_is_address(email);
        Value *customer = &r->values[FIELD_CUSTOMER];
        customer->type = VALUE_TEXT;
        customer->text =
                is_by_address ? email : arena_join(r->arena, TEXT(GUEST_ID_PREFIX), r->source->name, TEXT("/"), r->id);
        r->lacks_customer_id = true;
        r->is_guest = true;
}

bool response_names_customer(Response *r)
{
        return response_text(r, FIELD_CUSTOMER).data && !r->is_guest;
}

bool response_is_anonymous(Response *r)
{
        if (r->source->anonymous == ANONYMOUS_CASE || response_names_customer(r))
                return false;
        return r->source->anonymous == ANONYMOUS_COUNT || !has_identifying_detail(r);
}
