/* link.h - the signed links in messages: who has one may answer for the person it was made for, about that case.
 * Format:  URL/c/TOKEN for a case, URL/me/TOKEN for the person's cases, URL/list/TOKEN for a list that they got.
 *          URL/t/TOKEN is a team link, which opens one case to the readers of a team channel.
 *          The token holds all of this, so nothing is
 *          stored; it is one of A-Z a-z 0-9 - _ and has one spelling only.
 * Errors:  whatever is not exactly what we have made is LINK_BAD, with no word of why, and after the same work. */
#pragma once

#include "config/config.h"
#include "store/id.h"

typedef struct Link {
        int64_t case_number; /* 0: not about one case (a list of the person's cases) */
        int32_t sequence;    /* of the case's last event when it was made;
                              * without a case: the number of a list or a digest, the days of a report, or 0 */
        Text person;         /* id */
        WallTime until;      /* whole minutes; what is beyond them is cut off */
        CaseId id;           /* of the case, list or digest; unset: it names none */
        WallTime issued_at;  /* of a button, rounded up to a millisecond */
        bool is_stable;      /* for a person who is signed in: the token is only the number, if any, and no credential */
        Text key;            /* person_key(), which is signed in place of the id; absent: it is the id */
        Text team;           /* the channel of a team link, whose person is only the message's recipient; absent: personal */
        bool is_summary;     /* of a team link: its message had no comment or contact details */
} Link;

static inline Text link_holder(const Link *link)
{
        return link->key.data ? link->key : link->person;
}

/* The identity of a person's list or digest. person: their key. */
static inline CaseId link_id(WallTime due_at, Text person)
{
        return id_of_case(due_at, TEXT("link"), person);
}

/* The days of a report: so many times the first, and how many they are. */
enum { LINK_DAYS = 512 };

#define LINK_LASTS span_times(SPAN_DAY, 14)

typedef enum LinkState {
        LINK_GOOD,
        LINK_EXPIRED,
        LINK_BAD,
} LinkState;

/* Signed with this key. */
Text link_token(Text key, const Link *link, Arena *arena);

/* "https://loop.example.com/c/TOKEN"; absent without a page, or if it would be longer than LINK_BYTES_MAX. */
enum { LINK_BYTES_MAX = 222 };
Text link_url(const WebAccess *web, const Link *link, Arena *arena);
Text link_page_url(const WebAccess *web, const Link *link, const char *page, Text query, Arena *arena); /* the same */

/* Signed with the key or the one before it. ret: written unless it is bad; its texts are in the arena. */
LinkState link_read(const WebAccess *web, Text token, WallTime now, Arena *arena, Link *ret);

/* The same for a team link; link_read() accepts none. It is bad once its channel is no team channel. */
LinkState link_read_team(const Config *config, Text token, WallTime now, Arena *arena, Link *ret);

/* A token's bytes are its fields, its holder's key, and a signature of this length: 128 bits that nobody guesses. */
enum { LINK_MAC_BYTES = 16 };
/* Returns where the holder's key begins if these bytes start like a token's, and otherwise 0. Verifies nothing. */
size_t link_holder_offset(Text bytes);

/* Whether the text has the address of a staff page, or anything that staff_tokens_remove() would remove. */
bool link_is_in_text(const Config *config, Text text, Arena *scratch);

/* For a link of staff that was read: its person gets today's ID, which is empty if they are not in the roster. */
void link_identify(Link *link, const Roster *roster);

/* Where a person's reply to a message about that case goes: "loop+TOKEN@example.com". It does not expire: a mail may lie for
 * weeks. Without a case, where the receipt of a digest goes. The token has 32 characters at most. */
Text link_address(Text key, Text mailbox, const Link *link, Arena *arena);
/* The same for a button in a chat, without a mailbox: "+TOKEN". */
Text link_button(Text key, const Link *link, Arena *arena);

/* To be short, these two carry only the start of the case's ID. The signature covers all of it. */
enum { LINK_ID_PREFIX_BYTES = 8 };
/* What either of them claims, unverified and without a person. Small and large letters are the same. */
bool link_address_parse(Text address, Arena *arena, Link *ret);
bool link_address_is_signed(Text key, Text address, const Link *link, Arena *arena);

/* The URL for "report/TOKEN?query" with the expiry of `fresh`. Absent: the token is invalid or somebody else's, or the URL is too long. */
Text link_renew(const WebAccess *web, Text address, const Link *fresh, Arena *arena);
