#include "cases/reused_id.h"

#include <ctype.h>

#include "cases/edit.h"
#include "text/name_index.h"
#include "values/customer_id.h"
#include "values/person_name.h"

enum {
        SUFFIX_BYTES = 9
};

static Text id_with_suffix(Text id, uint32_t hash, Arena *arena)
{
        return arena_textf(arena, TEXT_F "~%08x", TEXT_ARG(id), hash);
}

/* Such an ID is made from the response's ID, so it tells nobody apart. */
static bool has_guest_id(Response *r)
{
        return text_ends(response_text(r, FIELD_CUSTOMER), arena_join(r->arena, TEXT("/"), r->id));
}

bool reused_id_customers_differ(Response *stored, Response *incoming)
{
        const Text name = response_text(stored, FIELD_NAME), other_name = response_text(incoming, FIELD_NAME);
        if (has_guest_id(stored) || has_guest_id(incoming))
                return name.data && other_name.data && !person_names_agree(name, other_name, incoming->arena);

        /* A later page or correction may add a phone number and leave out the customer. */
        const bool may_be_partial = source_grows_for(incoming->source).us > 0;
        if (may_be_partial && !response_has(incoming, FIELD_CUSTOMER))
                return false;

        const Text was = response_text(stored, FIELD_CUSTOMER), is = response_text(incoming, FIELD_CUSTOMER);
        if (!was.data || !is.data)
                return false;
        return !response_is_known_as(incoming, was) && !response_is_known_as(stored, is);
}

Text reused_id_of_other_customer(Response *stored, Response *incoming, Arena *arena)
{
        if (!reused_id_customers_differ(stored, incoming))
                return TEXT_NONE;
        const uint64_t compared = edit_said_fields(incoming->source) | UINT64_C(1) << FIELD_NAME;
        if (stored->submitted.us == incoming->submitted.us && edit_contradicted_fields(stored, incoming, compared) == 0)
                return TEXT_NONE;
        const Text customer = response_text(incoming, FIELD_CUSTOMER);
        const uint64_t hash = customer.data && !has_guest_id(incoming)
                                      ? customer_key_hash(customer)
                                      : text_hash(name_key(arena, response_text(incoming, FIELD_NAME)));
        return id_with_suffix(incoming->id, (uint32_t)hash, arena);
}

void reused_id_assign(Response *r, Text id)
{
        if (r->lacks_customer_id && has_guest_id(r)) {
                Value *customer = &r->values[FIELD_CUSTOMER];
                customer->text = arena_join(r->arena, customer->text, text_from_offset(id, r->id.len));
        }
        r->id = id;
}

int reused_id_row_find(Txn *tx, Response *r, ResponseRow *ret)
{
        const int error = store_response_find(tx->store, r->source->name, r->id, tx->arena, ret);
        if (error < 0)
                return error;
        Response stored;
        response_restore(tx, ret, tx->arena, &stored);
        if (!wall_is_set(r->submitted))
                response_date(r);
        const Text id = reused_id_of_other_customer(&stored, r, tx->arena);
        return id.data ? store_response_find(tx->store, r->source->name, id, tx->arena, ret) : 0;
}

Text reused_id_of_late_edit(Response *incoming, Arena *arena)
{
        return id_with_suffix(incoming->id, edit_version_hash(incoming), arena);
}

static bool id_has_suffix(Text id)
{
        if (id.len <= SUFFIX_BYTES || id.data[id.len - SUFFIX_BYTES] != '~')
                return false;
        for (size_t i = id.len - SUFFIX_BYTES + 1; i < id.len; i++)
                if (!isxdigit((unsigned char)id.data[i]))
                        return false;
        return true;
}

Text reused_id_given(Text id)
{
        while (id_has_suffix(id))
                id.len -= SUFFIX_BYTES;
        return id;
}
