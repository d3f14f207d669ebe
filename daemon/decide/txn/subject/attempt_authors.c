#include "txn/attempt_authors.h"

#include "store/events.h"

static bool is_owner_or_member(const Txn *tx, const Case *c, Text person)
{
        return text_equal(person, c->owner) || group_has(roster_group(&tx->config->roster, c->owner), person);
}

static bool owner_has_booked_appointment(const Txn *tx, const Case *c, const EventRow *newest, int count)
{
        int remaining = c->appointments;
        for (int i = 0; i < count && remaining > 0; i++) {
                if (newest[i].event.kind != EVENT_APPOINTMENT || events_is_undone(newest, i))
                        continue;
                if (is_owner_or_member(tx, c, newest[i].event.by))
                        return true;
                remaining--;
        }
        return false;
}

int attempt_authors_find(Txn *tx, const Case *c, AttemptAuthors *ret)
{
        EventRow *newest = NULL;
        const int count = c->attempts > 0 ? store_acts(tx->store, c->number, PAGE_ALL, tx->arena, &newest) : 0;
        if (count < 0)
                return count;

        const Person *latest = NULL;
        int found = 0;
        int by_owner = 0;
        int by_unknown = 0; /* An administrator may have recorded the owner's attempt. */
        for (int i = 0; i < count && found < c->attempts; i++) {
                const CaseEvent *e = &newest[i].event;
                if (!event_kind_is_attempt(e->kind) || events_is_undone(newest, i))
                        continue;
                const Person *author = roster_person_last(&tx->config->roster, e->by, tx->now);
                if (found == 0)
                        latest = author;
                found++;
                if (is_owner_or_member(tx, c, e->by))
                        by_owner++;
                else if (!author)
                        by_unknown++;
        }

        AttemptAuthors authors = { .has_others = by_owner < found };
        if (authors.has_others && latest)
                authors.latest = latest->name;
        if (authors.has_others && by_owner + by_unknown == 0)
                authors.is_owner_missing = c->state == CASE_OPEN && !owner_has_booked_appointment(tx, c, newest, count);
        *ret = authors;
        return 0;
}
