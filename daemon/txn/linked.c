/* linked.c - who else is in touch with a customer, or with their account. Nothing of it is stored with a case: it is
 * looked up when it is said, and is true then. */
#include "txn/subject.h"

enum {
        CUSTOMERS_MAX = 32, /* cases that are looked at */
        ACCOUNTS_MAX = 8,
        RECENT_DAYS = 14 /* a contact is worth a word for so long, or for the quarantine */
};

static bool is_nearer(const Linked *a, const Linked *b)
{
        return a->is_same_customer != b->is_same_customer ? a->is_same_customer : a->reached_at.us > b->reached_at.us;
}

static void linked_add(const Work *w, const Case *other, bool is_same_customer, Linked *list, int count)
{
        Party owner = roster_party(&w->config->roster, other->owner, w->now);
        const Linked new = {
                .number = other->number,
                .is_same_customer = is_same_customer,
                .owner = other->owner,
                .owner_name = party_is_somebody(owner) ? party_name(owner) : other->owner,
                .reached_at = other->state == CASE_OPEN ? WALL_NONE : case_reached_at(other),
        };
        for (; count > 0 && is_nearer(&new, &list[count - 1]); count--)
                list[count] = list[count - 1];
        list[count] = new;
}

static int linked_find(Work *w, const Case *c, Linked **ret)
{
        if (!w->config->links_cases)
                return 0;
        Case *own = NULL, *others = NULL;
        WallTime since = wall_sub(w->now, (Span){ MAX_OF(w->config->quarantine.us, RECENT_DAYS * SPAN_DAY.us) });
        int owns = c->customer.data
                           ? store_customer_in_touch(w->store, c->customer,
                                                     (InTouch){ since, CUSTOMERS_MAX, c->number }, w->arena, &own)
                           : 0;
        int more = owns >= 0 && c->account != 0
                           ? store_account_in_touch(w->store, c->account, (InTouch){ since, ACCOUNTS_MAX, c->number },
                                                    w->arena, &others)
                           : 0;
        if (owns < 0 || more < 0)
                return owns < 0 ? owns : more;
        int count = 0;
        *ret = arena_array(w->arena, Linked, (size_t)owns + (size_t)more);
        for (int i = 0; i < owns; i++)
                if (own[i].number != c->number)
                        linked_add(w, &own[i], true, *ret, count++);
        for (int i = 0; i < more; i++)
                if (others[i].customer.data && !text_equal(others[i].customer, c->customer))
                        linked_add(w, &others[i], false, *ret, count++);
        return count;
}

int turn_linked(Turn *turn, const Case *c, WallTime now, Arena *arena, Linked **ret)
{
        Work w = work_alone(turn, arena, now);
        return linked_find(&w, c, ret);
}

int subject_link(Work *w, Subject *s, const Case *c)
{
        Linked *found = NULL;
        ArenaMark start = arena_mark(w->arena);
        int count = linked_find(w, c, &found);
        if (count > 0) {
                Linked *nearest = arena_new_of(s->memory, Linked);
                *nearest = found[0];
                nearest->owner = arena_text(s->memory, nearest->owner);
                nearest->owner_name = arena_text(s->memory, nearest->owner_name);
                s->linked = nearest;
        }
        arena_rewind(w->arena, start);
        return MIN_OF(count, 0);
}

/* A case that has opened again since may have done so by being more severe than what was spoken of. */
static bool was_as_severe(const Case *c, Severity severity)
{
        return wall_is_set(c->contacted_at) ? c->severity >= severity : c->severity > severity;
}

int work_reached_in(Work *w, Text customer, Severity severity, int64_t *ret)
{
        Case *cases;
        *ret = 0;
        if (w->config->quarantine.us == 0 || !customer.data)
                return 0;
        WallTime since = wall_sub(w->now, w->config->quarantine);
        int count = store_customer_in_touch(w->store, customer, (InTouch){ since, CUSTOMERS_MAX }, w->arena, &cases);
        for (int i = 0; i < count && *ret == 0; i++)
                if (wall_before(since, case_reached_at(&cases[i])) && was_as_severe(&cases[i], severity))
                        *ret = cases[i].number;
        return MIN_OF(count, 0);
}
