#include "addressee.h"

#include <errno.h>

#include "access/link_address.h"
#include "outbox/customer.h"
#include "query/links.h"

enum {
        /* At most this many addresses are checked against the whole roster. An address does not name its person, so
         * each check costs one HMAC per person. */
        SEARCHED_MAX = 4,
};

static size_t tagged_addresses_collect(const MailMessage *mail, Text ret[static REPLY_ADDRESSES_MAX])
{
        const Text ids[] = { mail->failed_id, mail->failed_reply_to, mail->in_reply_to };
        size_t count = 0;
        for (size_t i = 0; i < mail->to_count + COUNT_OF(ids) && count < REPLY_ADDRESSES_MAX; i++) {
                Text address = i < mail->to_count ? mail->to[i] : ids[i - mail->to_count];
                if (address.len > 0 && memchr(address.data, '+', address.len))
                        ret[count++] = address;
        }
        return count;
}

/* A reply address, and the cases that its tag may refer to. */
typedef struct ReplyTag {
        Text address;
        Link *links;
        int count;
} ReplyTag;

static Addressee signature_match_person(const Session *session, const Person *person, const ReplyTag *tags,
                                        size_t count)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        for (const ReplyTag *tag = tags; person && tag < tags + count; tag++)
                for (Link *link = tag->links; link < tag->links + tag->count; link++) {
                        link->key = reply_address_signer(session, person, scratch);
                        if (link_address_is_signed(session_reply_key(session), tag->address, link, scratch))
                                return (Addressee){ person, link->case_number, link->sequence, tag->address };
                        link->key = person_key(person);
                        if (address_change_of(session, person) &&
                            link_address_is_signed(session_reply_key(session), tag->address, link, scratch))
                                return (Addressee){ person, link->case_number, link->sequence, tag->address,
                                                    .has_ended = true };
                }
        return (Addressee){ 0 };
}

int addressee_find(Session *session, const MailMessage *mail, const Roster *roster, const Person *likely, WallTime now,
                   Addressee *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text addresses[REPLY_ADDRESSES_MAX] = { 0 };
        ReplyTag tags[REPLY_ADDRESSES_MAX] = { 0 };
        const size_t address_count = tagged_addresses_collect(mail, addresses);
        size_t count = 0;
        bool has_tag = false;
        for (size_t i = 0; i < address_count; i++) {
                ReplyTag tag = { addresses[i] };
                tag.count = link_reply_candidates(session_store(session), tag.address, arena, &tag.links);
                if (tag.count < 0 && tag.count != -ESTALE)
                        return tag.count;
                has_tag |= tag.count != 0;
                if (tag.count > 0)
                        tags[count++] = tag;
        }
        static const Person CUSTOMER = { .id = { CUSTOMER_SIGNER, sizeof(CUSTOMER_SIGNER) - 1 } };
        *ret = signature_match_person(session, likely, tags, count);
        if (!ret->person) {
                *ret = signature_match_person(session, &CUSTOMER, tags, count);
                ret->is_customer = ret->person != NULL;
        }
        for (size_t i = 0; !ret->person && count > 0 && i < roster->person_count; i++)
                *ret = signature_match_person(session, roster_person(roster, roster->persons[i].id, now), tags,
                                              MIN_OF(count, (size_t)SEARCHED_MAX));
        if (!ret->person && !likely && !mail->is_report && mail->from.data) {
                const Txn tx = txn_new(session, arena, now);
                const int r = customer_last_messaged_case_or_zero(&tx, mail->from, &ret->case_number);
                if (r < 0)
                        return r;
                ret->is_customer = ret->case_number > 0;
                ret->person = ret->is_customer ? &CUSTOMER : NULL;
        }
        for (size_t i = 0; !ret->person && mail->is_report && i < address_count; i++) {
                Delivery list;
                const int r = link_find_list_by_bounce_address(session, addresses[i], arena, &list);
                if (r < 0 && r != -ENOENT)
                        return r;
                if (r >= 0)
                        *ret = (Addressee){ roster_person(roster, list.recipient, now), .list = list.row };
        }
        ret->is_outdated = has_tag && !ret->person;
        ret->has_sender_changed_address = address_change_of(session, likely) != NULL;
        return 0;
}
