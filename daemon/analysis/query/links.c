#include "query/links.h"

#include <errno.h>

#include "store/cases.h"
#include "store/digests.h"
#include "store/discontinuities.h"
#include "store/events.h"
#include "store/outbox.h"

/* Checks that a list or digest is the one for which the link was issued. `found` is the return value of loading it. */
static int link_check_issued_for_target(const Link *link, int found, WallTime due_at)
{
        if (found < 0 && found != -ENOENT)
                return found;
        return memcmp(link->id.bytes, link_id(due_at, link_holder(link)).bytes, sizeof(link->id.bytes)) == 0 ? 0
                                                                                                             : -ESTALE;
}

int link_resolve_case(Store *store, Link *link, Arena *arena UNUSED)
{
        const int r = store_case_number(store, link->id, &link->case_number);
        return r == -ENOENT ? -ESTALE : r;
}

int link_resolve_list(Store *store, Link *link, Arena *arena)
{
        Delivery list = { 0 };
        const int r = store_delivery_load(store, link->sequence, arena, &list);
        return link_check_issued_for_target(link, r, list.due_at);
}

int link_resolve_digest(Store *store, Link *link, Arena *arena)
{
        Digest digest = { 0 };
        const int r = store_digest_load(store, link->sequence, arena, &digest);
        return link_check_issued_for_target(link, r, digest.due_at);
}

int link_check_event(Store *store, const Link *link, int64_t event)
{
        WallTime at;
        Discontinuity restore;
        int r = store_event_time(store, link->case_number, event, &at);
        if (r < 0)
                return r;
        if (!wall_is_set(at))
                return -ESTALE;
        r = store_last_restore(store, at, &restore);
        if (r < 0)
                return r;
        return wall_before(link->issued_at, restore.at) ? -ESTALE : 0;
}

int link_reply_candidates(Store *store, Text address, Arena *arena, Link **ret)
{
        Link link;
        if (!link_address_parse(address, arena, &link) || (link.case_number == 0 && !id_is_set(link.id)))
                return 0;
        CaseIdentity *cases;
        const int count = store_cases_with_id_prefix(store, link.id, LINK_ID_PREFIX_BYTES, arena, &cases);
        if (count <= 0)
                return count < 0 ? count : -ESTALE;
        *ret = arena_array(arena, Link, (size_t)count);
        for (int i = 0; i < count; i++) {
                link.case_number = cases[i].number;
                link.id = cases[i].id;
                (*ret)[i] = link;
        }
        return count;
}

int link_receipt_find(Session *session, Text address, Text reader, Arena *arena, int64_t *ret)
{
        Link link;
        Digest digest;
        if (!link_address_parse(address, arena, &link) || link.case_number > 0 || id_is_set(link.id))
                return -ENOENT;
        const int r = store_digest_load(session_store(session), link.sequence, arena, &digest);
        if (r < 0)
                return r;
        link.key = roster_key(&session_config(session)->roster, reader);
        link.id = link_id(digest.due_at, link.key);
        if (!link_address_is_signed(session_reply_key(session), address, &link, arena))
                return -ENOENT;
        *ret = link.sequence;
        return 0;
}

int link_find_list_by_bounce_address(Session *session, Text address, Arena *arena, Delivery *ret)
{
        Link link;
        Delivery list;
        if (!link_address_parse(address, arena, &link) || link.case_number > 0 || id_is_set(link.id))
                return -ENOENT;
        const int r = store_delivery_load(session_store(session), link.sequence, arena, &list);
        if (r < 0)
                return r;
        link.key = roster_key(&session_config(session)->roster, list.recipient);
        link.id = link_id(list.due_at, link.key);
        if ((list.message != MESSAGE_LIST && list.message != MESSAGE_REVIEW) ||
            !link_address_is_signed(session_reply_key(session), address, &link, arena))
                return -ENOENT;
        *ret = list;
        return 0;
}
