#include "setup/revenue.h"

#include <math.h>
#include <stdlib.h>

bool revenue_add_and_check_full(Revenue *r, RevenueEntry entry, Text currency)
{
        if (!r->entries)
                r->entries = malloc(REVENUE_ENTRIES_MAX * sizeof(RevenueEntry));
        must(r->entries != NULL && r->entry_count < REVENUE_ENTRIES_MAX);
        entry.row = (uint32_t)r->entry_count;
        entry.currency = 0;
        while (entry.currency < r->sum_count && !currency_equal(r->sums[entry.currency].currency, currency))
                entry.currency++;
        if (entry.currency == REVENUE_CURRENCIES_MAX) {
                r->unreadable += !isnan(entry.value);
                entry.value = NAN;
        } else if (entry.currency == r->sum_count) {
                r->sums[r->sum_count++].currency = arena_join(r->arena, currency);
        }
        r->entries[r->entry_count++] = entry;
        return r->entry_count == REVENUE_ENTRIES_MAX;
}

static int entry_order(const void *left, const void *right)
{
        const RevenueEntry *a = left, *b = right;
        if (a->account != b->account)
                return a->account < b->account ? -1 : 1;
        if (a->at.us != b->at.us)
                return !wall_is_set(a->at) || (wall_is_set(b->at) && wall_before(a->at, b->at)) ? -1 : 1;
        return (a->row > b->row) - (a->row < b->row);
}

void revenue_sum_and_free_entries(Revenue *r, RevenueShare *share, void *userdata)
{
        if (!r->entries)
                return;
        qsort(r->entries, r->entry_count, sizeof(RevenueEntry), entry_order);
        const RevenueEntry *last = r->entries + r->entry_count;
        for (const RevenueEntry *first = r->entries, *end = first; first < last; first = end) {
                const RevenueEntry *latest = NULL;
                for (; end < last && end->account == first->account; end++)
                        latest = isnan(end->value) ? latest : end;
                if (!latest)
                        continue;
                r->sums[latest->currency].value += latest->value;
                r->sums[latest->currency].accounts++;
                for (const RevenueEntry *entry = first; entry < end; entry++)
                        share(userdata, entry->unit, latest->value / (double)(end - first));
        }
        free(r->entries);
        r->entries = NULL;
        r->entry_count = 0;
}

bool revenue_total(const Revenue *r, CurrencySum *ret)
{
        CurrencySum total = { 0 };
        for (const CurrencySum *sum = r->sums; sum < r->sums + r->sum_count; sum++) {
                if (sum->accounts > 0 && sum->currency.len > 0) {
                        if (total.currency.len > 0)
                                return false;
                        total.currency = sum->currency;
                }
                total.value += sum->value;
                total.accounts += sum->accounts;
        }
        *ret = total;
        return true;
}
