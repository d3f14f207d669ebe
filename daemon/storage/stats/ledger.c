#include "stats/ledger.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "values/customer_id.h"

/* The top two bits of a key say what it stands for. */
typedef enum KeyKind {
        KEY_ACCOUNT,
        KEY_CUSTOMER,
        KEY_CASE,
        KEY_VALUE, /* all named accounts of one value: see entry_value() */
} KeyKind;

typedef struct LedgerEntry {
        uint64_t key;
        double value;       /* NAN: no case has one */
        WallTime valued_at; /* of the case that gave the value */
        WallTime latest_at; /* of the case that gave the class; for KEY_VALUE, the latest opening */
        WallTime erased_at;
        uint32_t cases[VALUE_CLASS_MAX];
        uint8_t latest_class;
        bool has_unclosed;
} LedgerEntry;

static ValueClass value_class(Outcome outcome)
{
        if (outcome == OUTCOME_RECOVERED || outcome == OUTCOME_LOST)
                return outcome == OUTCOME_LOST ? VALUE_LOST : VALUE_KEPT;
        const bool is_at_risk = outcome == OUTCOME_MAX || outcome == OUTCOME_PARTLY || outcome == OUTCOME_DECLINED ||
                                outcome == OUTCOME_UNREACHABLE || outcome == OUTCOME_FORGOTTEN;
        return is_at_risk ? VALUE_AT_RISK : VALUE_CLASS_MAX;
}

ValueClass fact_value_class(const Fact *f)
{
        return f->outcome != OUTCOME_LOST && fact_is_disputed(f) ? VALUE_AT_RISK : value_class(f->outcome);
}

static uint64_t key_of(KeyKind kind, uint64_t bits)
{
        return (uint64_t)kind << 62 | (bits & (UINT64_MAX >> 2));
}

static uint64_t value_key(double value)
{
        return key_of(KEY_VALUE, text_hash((Text){ (const char *)&value, sizeof(value) }));
}

static uint64_t holder_key(const Fact *f)
{
        if (f->account != 0)
                return key_of(KEY_ACCOUNT, (uint64_t)f->account);
        return f->customer.len > 0 ? key_of(KEY_CUSTOMER, customer_hash(f->customer))
                                   : key_of(KEY_CASE, (uint64_t)f->number);
}

/* The key's slot, or the free one where it belongs. */
static uint32_t *slot_find(const Ledger *ledger, uint64_t key)
{
        const size_t mask = 2 * ledger->capacity - 1;
        size_t at = (key * UINT64_C(0x9e3779b97f4a7c15)) >> 32 & mask;
        while (ledger->slots[at] != 0 && ledger->entries[ledger->slots[at] - 1].key != key)
                at = (at + 1) & mask;
        return &ledger->slots[at];
}

static LedgerEntry *entry_find(const Ledger *ledger, uint64_t key)
{
        const uint32_t index = ledger->count > 0 ? *slot_find(ledger, key) : 0;
        return index > 0 ? &ledger->entries[index - 1] : NULL;
}

static bool ledger_grow(Ledger *ledger)
{
        const size_t capacity = MAX_OF(2 * ledger->capacity, (size_t)256);
        if (capacity * sizeof(LedgerEntry) > (size_t)memory_share(4, 1 << 20, 1 << 30))
                return false;
        LedgerEntry *entries = realloc(ledger->entries, capacity * sizeof(*entries));
        if (!entries)
                return false;
        ledger->entries = entries;
        uint32_t *slots = calloc(2 * capacity, sizeof(*slots));
        if (!slots)
                return false;
        free(ledger->slots);
        ledger->slots = slots;
        ledger->capacity = capacity;
        for (size_t i = 0; i < ledger->count; i++)
                *slot_find(ledger, entries[i].key) = (uint32_t)i + 1;
        return true;
}

/* NULL: there is no memory for another one. */
static LedgerEntry *entry_ensure(Ledger *ledger, uint64_t key)
{
        if (ledger->count == ledger->capacity && !ledger_grow(ledger))
                return NULL;
        uint32_t *slot = slot_find(ledger, key);
        if (*slot == 0) {
                ledger->entries[ledger->count++] = (LedgerEntry){ .key = key, .value = NAN };
                *slot = (uint32_t)ledger->count;
        }
        return &ledger->entries[*slot - 1];
}

void ledger_done(Ledger *ledger)
{
        free(ledger->entries);
        free(ledger->slots);
        *ledger = (Ledger){ 0 };
}

int ledger_add(Ledger *ledger, const Fact *f)
{
        const ValueClass class = fact_value_class(f);
        LedgerEntry *e = entry_ensure(ledger, holder_key(f));
        if (!e)
                return -E2BIG;
        e->erased_at = f->forgotten_at;
        if (f->value.number > 0 && f->asked_at.us >= e->valued_at.us) {
                e->value = f->value.number;
                e->valued_at = f->asked_at;
        }
        if (class < VALUE_CLASS_MAX) {
                e->cases[class]++;
                e->has_unclosed |= f->outcome == OUTCOME_MAX;
                e->latest_class = f->asked_at.us >= e->latest_at.us ? (uint8_t) class : e->latest_class;
                e->latest_at = wall_later(e->latest_at, f->asked_at);
        }
        if (f->account == 0 || !f->value.is_known)
                return 0;
        e = entry_ensure(ledger, value_key(f->value.number));
        if (!e)
                return -E2BIG;
        e->latest_at = wall_later(e->latest_at, f->opened_at);
        return 0;
}

/* An account of the same value that got a case after an erasure may be the erased case's own. */
static double entry_value(const Ledger *ledger, const LedgerEntry *e)
{
        const LedgerEntry *same = wall_is_set(e->erased_at) ? entry_find(ledger, value_key(e->value)) : NULL;
        return same && same->latest_at.us > e->erased_at.us ? 0 : e->value;
}

Real ledger_worth(const Ledger *ledger, const Fact *f)
{
        const LedgerEntry *e = f->amount.is_known ? NULL : entry_find(ledger, holder_key(f));
        if (!e)
                return f->worth;
        if (isnan(e->value))
                return (Real){ 0, f->worth.is_known };
        const ValueClass class = e->has_unclosed ? VALUE_AT_RISK : e->latest_class;
        const bool has_share = fact_value_class(f) == class && e->cases[class] > 0;
        return (Real){ has_share ? entry_value(ledger, e) / e->cases[class] : 0, true };
}

void ledger_totals(const Ledger *ledger, double *ret_value, double *ret_kept)
{
        *ret_value = *ret_kept = 0;
        for (size_t i = 0; i < ledger->count; i++) {
                const LedgerEntry *e = &ledger->entries[i];
                const uint32_t cases = e->cases[VALUE_KEPT] + e->cases[VALUE_AT_RISK] + e->cases[VALUE_LOST];
                if (cases == 0 || isnan(e->value))
                        continue;
                *ret_value += entry_value(ledger, e);
                *ret_kept += entry_value(ledger, e) * e->cases[VALUE_KEPT] / cases;
        }
}
