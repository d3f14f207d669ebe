#include "addressee.h"

#include "deliver/link.h"

enum {
        CANDIDATES_MAX = 32,
        SEARCHED_MAX = 4, /* each costs one HMAC per person, because the address does not name anybody */
};

static size_t candidates_collect(const MailMessage *mail, Text ret[static CANDIDATES_MAX])
{
        const Text ids[] = { mail->failed_id, mail->failed_reply_to, mail->in_reply_to };
        size_t count = 0;
        for (size_t i = 0; i < mail->to_count + COUNT_OF(ids) && count < CANDIDATES_MAX; i++) {
                Text address = i < mail->to_count ? mail->to[i] : ids[i - mail->to_count];
                if (address.len > 0 && memchr(address.data, '+', address.len))
                        ret[count++] = address;
        }
        return count;
}

static Addressee person_try(const Person *person, const Text *addresses, size_t count, Text key, Arena *scratch)
{
        Link link;
        arena_reset(scratch);
        for (size_t i = 0; person && i < count; i++)
                if (link_address_read(key, addresses[i], person->id, scratch, &link) && link.case_number > 0)
                        return (Addressee){ person, link.case_number, addresses[i] };
        return (Addressee){ 0 };
}

Addressee addressee_find(const MailMessage *mail, const Roster *roster, const Person *likely, Text key, WallTime now)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Text addresses[CANDIDATES_MAX] = { 0 };
        size_t count = candidates_collect(mail, addresses);
        Addressee found = person_try(likely, addresses, count, key, scratch);
        for (size_t i = 0; !found.person && count > 0 && i < roster->person_count; i++)
                found = person_try(roster_person(roster, roster->persons[i].id, now), addresses,
                                   MIN_OF(count, (size_t)SEARCHED_MAX), key, scratch);
        return found;
}
