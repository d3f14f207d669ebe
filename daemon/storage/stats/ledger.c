#include "stats/ledger.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "base/beside.h"
#include "base/json.h"
#include "base/memory.h"
#include "store/revenue_groups.h"

void ledger_done(Ledger *ledger)
{
        free(ledger->cases);
        *ledger = (Ledger){ 0 };
}

int ledger_add(Ledger *ledger, RevenueCase c)
{
        if (ledger->count == ledger->capacity) {
                const size_t limit = (size_t)memory_share(4, 1 << 20, 1 << 30) / sizeof(c);
                const size_t capacity = MIN_OF(MAX_OF(2 * ledger->capacity, (size_t)64), limit);
                RevenueCase *cases = capacity > ledger->count ? realloc(ledger->cases, capacity * sizeof(c)) : NULL;
                if (!cases)
                        return -E2BIG;
                ledger->cases = cases;
                ledger->capacity = capacity;
        }
        ledger->cases[ledger->count++] = c;
        return 0;
}

static int unlinked_erased_loss_add(const void *fact, void *userdata)
{
        const Fact *f = fact;
        Ledger *ledger = userdata;
        const bool applies = wall_before(ledger->from, loss_expires_at(f->lost_at)) &&
                             (!wall_is_set(ledger->until) || wall_before(f->asked_at, ledger->until));
        return applies ? ledger_add(ledger, revenue_case_of(f, REVENUE_PRIOR_LOSS)) : 0;
}

int ledger_add_unlinked_erased_losses(Ledger *ledger, Store *store)
{
        return ledger->config->reports.is_value_per_case
                       ? 0
                       : store_unlinked_erased_losses(store, unlinked_erased_loss_add, ledger);
}

/* Sorting a million cases takes a while, so this regularly yields the CPU to the threads that send alerts. */
static int case_order(const void *a, const void *b, void *userdata)
{
        const RevenueCase *x = a, *y = b;
        size_t *steps = userdata;
        if (++*steps % 16384 == 0)
                give_way();
        if (x->group != y->group)
                return x->group < y->group ? -1 : 1;
        if (x->asked_at.us != y->asked_at.us)
                return x->asked_at.us < y->asked_at.us ? -1 : 1;
        return (x->number > y->number) - (x->number < y->number);
}

void ledger_sort(Ledger *ledger)
{
        if (ledger->count > 1)
                qsort_r(ledger->cases, ledger->count, sizeof(RevenueCase), case_order, &(size_t){ 0 });
}

size_t ledger_group_size(const Ledger *ledger, size_t first)
{
        size_t end = first;
        while (end < ledger->count && ledger->cases[end].group == ledger->cases[first].group)
                end++;
        return end - first;
}

/* Returns a JSON array of the groups in which a case has no value, or an absent Text if there are none. */
static Text groups_missing_value_json(const Ledger *ledger, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        int64_t seen = 0;
        json_open(&w, '[');
        for (size_t i = 0; i < ledger->count; i++) {
                const RevenueCase *c = &ledger->cases[i];
                if (c->group != seen && c->class < VALUE_CLASS_MAX && !(c->value > 0)) {
                        seen = c->group;
                        json_put_integer(&w, seen);
                }
        }
        json_close(&w, ']');
        return b.len > 2 ? buffer_text(&b) : TEXT_NONE;
}

static int earlier_value_add(const void *f, void *userdata)
{
        return ledger_add(userdata, revenue_case_of(f, REVENUE_VALUE_ONLY));
}

static bool value_is_per_revenue_group(const Config *config)
{
        return config->reports.value != FIELD_ID && !config->reports.is_value_per_case;
}

int ledger_settle(Ledger *ledger, Store *store)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        int r = ledger_add_unlinked_erased_losses(ledger, store);
        ledger_sort(ledger);
        const size_t sorted = ledger->count;
        const Text unvalued = value_is_per_revenue_group(ledger->config) && ledger->from.us > 0
                                      ? groups_missing_value_json(ledger, scratch)
                                      : TEXT_NONE;
        if (r >= 0 && unvalued.data)
                r = store_scan_group_cases_with_value(store, unvalued, ledger->from, earlier_value_add, ledger);
        if (r < 0)
                return r;
        if (ledger->count > sorted)
                ledger_sort(ledger);
        for (size_t first = 0, size = 0; first < ledger->count; first += size) {
                size = ledger_group_size(ledger, first);
                (void)group_revenue(ledger->cases + first, size, ledger->config->reports.is_value_per_case);
        }
        return 0;
}

int case_value_resolve(Store *store, const Config *config, Case *copy)
{
        if (!value_is_per_revenue_group(config) || case_is_forgotten(copy))
                return 0;
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        CLEANUP(ledger_done) Ledger ledger = { config };
        Fact *rows = NULL;
        const int count = store_group_latest_cases(store, copy->number, scratch, &rows);
        if (count <= 0)
                return count;
        for (int i = 0; i < count; i++) {
                const int r = ledger_add(&ledger, revenue_case_of(&rows[i], REVENUE_IN_PERIOD));
                if (r < 0)
                        return r;
        }
        ledger_sort(&ledger);
        (void)group_revenue(ledger.cases, ledger.count, false);
        for (size_t i = 0; i < ledger.count; i++)
                if (ledger.cases[i].number == copy->number && ledger.cases[i].value > 0)
                        copy->measure.value = (Real){ ledger.cases[i].value, true };
        return 0;
}
