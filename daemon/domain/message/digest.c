#include "message/digest.h"

enum {
        FIRST_AFTER_DAYS = 42,
        NEW_FOR_DAYS = 70, /* who becomes a reader later than this is not welcomed any more */
        MORNING_HOUR = 8
};

static const char *const digest_kind_texts[DIGEST_KIND_MAX] = { "week", "month", "first" };
DEFINE_TEXT(DigestKind, digest_kind)
DEFINE_PARSE(DigestKind, digest_kind)

static const char *const digest_role_texts[ROLE_MAX] = { "director",   "manager", "finance",
                                                         "operations", "service", "programme" };
DEFINE_PARSE(DigestRole, digest_role)

static const char *const rating_texts[RATING_MAX] = { "none", "useful", "not-useful", "opened" };
DEFINE_TEXT(Rating, rating)
DEFINE_PARSE(Rating, rating)

const DigestReader *digest_reader(const DigestPlan *plan, Text id)
{
        for (size_t i = 0; i < plan->reader_count; i++)
                if (text_equal(plan->readers[i].id, id))
                        return &plan->readers[i];
        return NULL;
}

int64_t digest_last_end(DigestKind kind, int64_t today)
{
        const Civil date = civil_from_days(today);
        return today - (kind == DIGEST_WEEK ? date.weekday : kind == DIGEST_MONTH ? date.day - 1 : 0);
}

/* A month is as long as the one before that of its end: from the 1st to the 1st, from the 15th to the 15th. */
int64_t digest_first_day(DigestKind kind, int64_t end)
{
        if (kind == DIGEST_MONTH)
                return end - civil_from_days(digest_last_end(kind, end) - 1).day;
        return end - (kind == DIGEST_WEEK ? 7 : 365);
}

WallTime digest_morning(const Person *reader, int64_t day)
{
        Civil from = civil_from_days(day);
        from.hour = reader->hours.is_always ? MORNING_HOUR : 0;
        return hours_next_open(&reader->hours, reader->zone, zone_instant(reader->zone, &from));
}

int64_t digest_owed(const Roster *roster, const Person *reader, DigestKind kind, int64_t today)
{
        /* a later row, for other hours or another unit, makes nobody new */
        const Person *first = &roster->persons[roster_first_row(roster, reader->id)];
        const int64_t began = wall_is_set(first->from) ? zone_day(first->zone, first->from) : 0;
        if (kind != DIGEST_FIRST)
                return digest_last_end(kind, today) > began ? digest_last_end(kind, today) : 0;
        return today >= began + FIRST_AFTER_DAYS && today < began + NEW_FOR_DAYS ? began + FIRST_AFTER_DAYS : 0;
}
