/* digest.h - who gets a digest, of which days, and when. What it says is worked out when it is sent or looked at, and is
 * stored nowhere: see commands/digest.h.
 * Units:   days since 1970, in the reader's zone; a run of days ends before its `end`.
 * Pure. */
#pragma once

#include "roster/people.h"

/* Stored. */
typedef enum DigestKind {
        DIGEST_WEEK,
        DIGEST_MONTH,
        DIGEST_FIRST, /* a new leader's first pack: of a year */
        DIGEST_KIND_MAX,
} DigestKind;
const char *digest_kind_text(DigestKind kind);
bool digest_kind_parse(Text text, DigestKind *ret);

typedef enum DigestRole {
        ROLE_DIRECTOR,
        ROLE_MANAGER,
        ROLE_FINANCE,
        ROLE_OPERATIONS,
        ROLE_SERVICE,
        ROLE_PROGRAMME,
        ROLE_MAX,
} DigestRole;
bool digest_role_parse(Text text, DigestRole *ret);

/* Stored. */
typedef enum Rating {
        RATING_NONE,
        RATING_USEFUL,
        RATING_NOT_USEFUL,
        RATING_OPENED, /* they have said nothing, but their mail program has */
        RATING_MAX,
} Rating;
const char *rating_text(Rating rating);
bool rating_parse(Text text, Rating *ret);

typedef struct DigestReader {
        Text id;
        DigestRole role;
        bool gets[DIGEST_KIND_MAX];
        Text unit, department; /* absent: any */
} DigestReader;

typedef struct DigestPlan {
        const DigestReader *readers; /* each person once */
        size_t reader_count;
        bool asks_receipts; /* each mail asks to be told when it is opened: RFC 8098 */
} DigestPlan;
const DigestReader *digest_reader(const DigestPlan *plan, Text id); /* NULL: they get none */

typedef struct Digest {
        int64_t row; /* 0: it is only looked at */
        Text reader;
        DigestKind kind;
        int64_t end;
        bool is_asked_for; /* by an administrator, beside those of the calendar */
        WallTime due_at;
        Rating rating;
} Digest;

/* The end of the last whole week or month; of a first pack, today. */
int64_t digest_last_end(DigestKind kind, int64_t today);
int64_t digest_first_day(DigestKind kind, int64_t end);

/* When they begin to work, on that day or after it; 08:00 for who has no hours. */
WallTime digest_morning(const Person *reader, int64_t day);
/* The end of the one that they should have, or get next morning; 0: none. Older ones are not made up for. */
int64_t digest_owed(const Roster *roster, const Person *reader, DigestKind kind, int64_t today);
