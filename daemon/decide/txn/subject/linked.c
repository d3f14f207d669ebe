/* linked.c - who else is in touch with a customer, or with their account. Nothing of it is stored with a case: it is
 * looked up when it is said, and is true then. */
#include "store/cases.h"
#include "txn/case_view.h"
#include "txn/colleagues.h"
#include "txn/subject.h"
#include "values/customer_id.h"

enum {
        CUSTOMERS_MAX = 32, /* cases that are looked at */
        ACCOUNTS_MAX = 8,
        RECENT_DAYS = 14 /* a contact is worth a word for so long, or for the quarantine */
};

static bool is_nearer(const Linked *a, const Linked *b)
{
        return a->is_same_customer != b->is_same_customer ? a->is_same_customer : a->reached_at.us > b->reached_at.us;
}

static void linked_add(const Txn *tx, const Case *other, bool is_same_customer, Linked *list, int count)
{
        Party owner = roster_party(&tx->config->roster, other->owner, tx->now);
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

/* Adds the other cases of c's customer ID to the empty list, and returns how many it has added. */
static int same_id_cases_add(Txn *tx, const Case *c, const Case *cases, int case_count, Linked *list)
{
        Response *view = NULL;
        int count = 0;
        for (int i = 0; i < case_count; i++) {
                if (cases[i].number == c->number)
                        continue;
                if (!view) {
                        view = arena_new_of(tx->arena, Response);
                        const int r = case_view_load(tx, c, tx->arena, view);
                        if (r < 0)
                                return r;
                }
                const int is_colleague = case_is_of_colleague(tx, &cases[i], view);
                if (is_colleague < 0)
                        return is_colleague;
                if (is_colleague || tx->config->links_cases)
                        linked_add(tx, &cases[i], !is_colleague, list, count++);
        }
        return count;
}

int linked_find(Txn *tx, const Case *c, Linked **ret)
{
        if (!tx->config->links_cases && !tx->config->links_colleagues)
                return 0;
        const bool links_account = tx->config->links_cases && c->account != 0;
        Case *own = NULL, *others = NULL;
        WallTime since = wall_sub(tx->now, (Span){ MAX_OF(tx->config->quarantine.us, RECENT_DAYS * SPAN_DAY.us) });
        int owns = c->customer.data
                           ? store_customer_in_touch(tx->store, c->customer,
                                                     (InTouch){ since, CUSTOMERS_MAX, c->number }, tx->arena, &own)
                           : 0;
        int more = owns >= 0 && links_account
                           ? store_account_in_touch(tx->store, c->account, (InTouch){ since, ACCOUNTS_MAX, c->number },
                                                    tx->arena, &others)
                           : 0;
        if (owns < 0 || more < 0)
                return owns < 0 ? owns : more;
        *ret = arena_array(tx->arena, Linked, (size_t)owns + (size_t)more);
        int count = same_id_cases_add(tx, c, own, owns, *ret);
        if (count < 0)
                return count;
        for (int i = 0; i < more; i++)
                if (others[i].customer.data && !customer_equal(others[i].customer, c->customer))
                        linked_add(tx, &others[i], false, *ret, count++);
        return count;
}

int subject_link(Txn *tx, Subject *s, const Case *c)
{
        if (s->is_only_case && !tx->config->links_cases)
                return 0;
        Linked *found = NULL;
        ArenaMark start = arena_mark(tx->arena);
        int count = linked_find(tx, c, &found);
        if (count > 0) {
                Linked *nearest = arena_new_of(s->memory, Linked);
                *nearest = found[0];
                nearest->owner = arena_text(s->memory, nearest->owner);
                nearest->owner_name = arena_text(s->memory, nearest->owner_name);
                s->linked = nearest;
        }
        arena_rewind(tx->arena, start);
        return MIN_OF(count, 0);
}

int subject_link_review(Txn *tx, Subject *s)
{
        const Source *source = s->response->source;
        const Text customer = response_text(s->response, FIELD_CUSTOMER);
        Case c;
        if (!source || !customer.data)
                return 0;
        int r = case_find_unclosed_of_person(tx, source->name, customer, s->response, &c);
        if (r == 0 && config_has_default_retention(tx->config, source))
                r = case_find_unclosed_of_person(tx, TEXT(MANUAL_SOURCE), customer, s->response, &c);
        if (r <= 0 || c.mode != MODE_LIVE)
                return MIN_OF(r, 0);
        c.owner = arena_text(s->memory, c.owner);
        Linked *linked = arena_new_of(s->memory, Linked);
        linked_add(tx, &c, true, linked, 0);
        s->linked = linked;
        return 0;
}

/* A case that has opened again since may have done so by being more severe than what was spoken of. */
static bool was_as_severe(const Case *c, Severity severity)
{
        return wall_is_set(c->contacted_at) ? c->severity >= severity : c->severity > severity;
}

int cooldown_find_contact(Txn *tx, Text customer, Response *r, Severity severity, int64_t *ret)
{
        Case *cases;
        *ret = 0;
        if (tx->config->quarantine.us == 0 || !customer.data)
                return 0;
        WallTime since = wall_sub(tx->now, tx->config->quarantine);
        int count = store_customer_in_touch(tx->store, customer, (InTouch){ since, CUSTOMERS_MAX }, tx->arena, &cases);
        for (int i = 0; i < count && *ret == 0; i++) {
                if (!wall_before(since, case_reached_at(&cases[i])) || !was_as_severe(&cases[i], severity))
                        continue;
                const int is_colleague = case_is_of_colleague(tx, &cases[i], r);
                if (is_colleague < 0)
                        return is_colleague;
                if (!is_colleague)
                        *ret = cases[i].number;
        }
        return MIN_OF(count, 0);
}
