#include "stats/ledger.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "base/json.h"
#include "base/memory.h"
#include "values/customer_id.h"

/* The top two bits of a key say what it stands for. */
typedef enum KeyKind {
        KEY_ACCOUNT,
        KEY_CUSTOMER,
        KEY_CASE,
        KEY_VALUE, /* all named accounts of one value: see is_counted_twice() */
} KeyKind;

/* Cases take their part of the account's value in this order. Each rank gets only what those before it have left. */
typedef enum Rank {
        RANK_PRIOR,        /* losses in the twelve months before the period */
        RANK_LOST,         /* the period's lost cases */
        RANK_LOST_EARLIER, /* earlier cases that were lost in the period */
        RANK_LOST_AGAIN,   /* lost cases that began after a loss; something is left only if that loss was partial */
        RANK_OTHER,        /* kept or at risk */
        RANK_MAX,          /* the case adds no revenue */
} Rank;

typedef struct LedgerEntry {
        uint64_t key;
        union {
                struct {
                        Standing standing;
                        WallTime erased_at;
                        WallTime prior_until;        /* when the losses before the period expire */
                        WallTime lost_at;            /* the first loss since then */
                        double erased_loss;          /* the part of the value that erased cases count */
                        double amounts[RANK_MAX];    /* entered at closing */
                        uint32_t wholes[RANK_OTHER]; /* lost cases without an amount */
                        uint32_t cases[VALUE_LOST], without_amount[VALUE_LOST]; /* of RANK_OTHER, by class */
                        bool is_counted;                                        /* a case has a rank in the period */
                        bool has_erased_loss;                                   /* in the period or after it */
                        /* KEY_CASE */
                        bool is_detached, is_reopened; /* it counts apart from its account; it is a reopened loss */
                        Real amount;                   /* of that loss */
                };
                struct { /* KEY_VALUE */
                        WallTime first_opened_at, opened_at, loss_erased_at;
                        int64_t account;
                        bool has_several_accounts;
                };
        };
} LedgerEntry;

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
                ledger->entries[ledger->count++] = (LedgerEntry){ .key = key };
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

/* ---- adding cases ----------------------------------------------------------------------------------------------- */

static uint64_t case_key(const Fact *f)
{
        return key_of(KEY_CASE, (uint64_t)f->number);
}

/* Erasure has fixed the case's part of the value: see store/accounts.h. */
static bool is_detached(const Fact *f)
{
        return !mark_shares_value(f->mark) && f->has_erasure_value;
}

static LedgerEntry *entry_for(Ledger *ledger, const Fact *f)
{
        LedgerEntry *e = entry_ensure(ledger, is_detached(f) ? case_key(f) : holder_key(f));
        if (e) {
                e->is_detached = is_detached(f);
                e->erased_at = f->forgotten_at;
                ledger->has_erasures |= e->is_detached || wall_is_set(e->erased_at);
        }
        return e;
}

static Real amount_of(const Ledger *ledger, const Fact *f)
{
        const LedgerEntry *own = f->outcome != OUTCOME_LOST && fact_is_lost(f) ? entry_find(ledger, case_key(f)) : NULL;
        return own && own->is_reopened ? own->amount : f->amount;
}

static Rank rank_of(const Ledger *ledger, const LedgerEntry *e, const Fact *f)
{
        const ValueClass class = fact_value_class(f);
        const bool has_prior = f->asked_at.us < e->prior_until.us;
        const bool is_new = has_prior || (wall_is_set(e->lost_at) && wall_before(e->lost_at, f->asked_at));
        if (class != VALUE_LOST)
                return is_new || class == VALUE_CLASS_MAX ? RANK_MAX : RANK_OTHER;
        if (has_prior && e->wholes[RANK_PRIOR] > 0)
                return RANK_MAX;
        if (wall_before(f->asked_at, ledger->from))
                return RANK_LOST_EARLIER;
        return is_new ? RANK_LOST_AGAIN : RANK_LOST;
}

static void claim_add(LedgerEntry *e, Rank rank, ValueClass class, Real amount)
{
        e->is_counted |= rank != RANK_PRIOR;
        e->amounts[rank] += amount.is_known ? fmax(amount.number, 0) : 0;
        if (rank == RANK_OTHER) {
                e->cases[class]++;
                e->without_amount[class] += !amount.is_known;
        } else {
                e->wholes[rank] += !amount.is_known;
        }
}

static int prior_add(Ledger *ledger, const Fact *f, WallTime lost_at, Real amount)
{
        if (!wall_before(ledger->from, loss_expires_at(lost_at)))
                return 0;
        LedgerEntry *e = entry_ensure(ledger, holder_key(f));
        if (!e)
                return -E2BIG;
        e->prior_until = wall_later(e->prior_until, loss_expires_at(lost_at));
        standing_add_value(&e->standing, f, false);
        claim_add(e, RANK_PRIOR, VALUE_LOST, amount);
        return 0;
}

/* Keeps what is_counted_twice() compares. */
static int value_note(Ledger *ledger, const Fact *f)
{
        const bool is_erased_loss = wall_is_set(f->forgotten_at) && fact_is_lost(f);
        if (!(f->value.number > 0) || (f->account == 0 && !is_erased_loss))
                return 0;
        LedgerEntry *e = entry_ensure(ledger, value_key(f->value.number));
        if (!e)
                return -E2BIG;
        if (is_erased_loss) {
                e->loss_erased_at = f->forgotten_at;
                return 0;
        }
        e->first_opened_at = e->account != 0 ? wall_earlier(e->first_opened_at, f->opened_at) : f->opened_at;
        e->opened_at = wall_later(e->opened_at, f->opened_at);
        e->has_several_accounts |= e->account != 0 && e->account != f->account;
        e->account = f->account;
        return 0;
}

int ledger_add(Ledger *ledger, const Fact *f)
{
        LedgerEntry *e = entry_for(ledger, f);
        if (!e)
                return -E2BIG;
        const Rank rank = rank_of(ledger, e, f);
        if (rank == RANK_MAX || rank == RANK_LOST_AGAIN) /* a later value must not change what was lost */
                standing_add_value(&e->standing, f, false);
        else
                standing_add(&e->standing, f);
        if (rank < RANK_MAX)
                claim_add(e, rank, fact_value_class(f), amount_of(ledger, f));
        return value_note(ledger, f);
}

static bool is_after_period(const Ledger *ledger, WallTime t)
{
        return wall_is_set(ledger->until) && !wall_before(t, ledger->until);
}

static void loss_date(LedgerEntry *e, WallTime at)
{
        e->lost_at = wall_is_set(e->lost_at) ? wall_earlier(e->lost_at, at) : at;
}

static int loss_add(Ledger *ledger, const Fact *f)
{
        const bool is_earlier = wall_before(f->asked_at, ledger->from);
        if (wall_before(f->lost_at, ledger->from))
                return prior_add(ledger, f, f->lost_at, f->lost_amount);
        if (is_earlier && is_after_period(ledger, f->lost_at))
                return 0;
        LedgerEntry *e = entry_for(ledger, f);
        if (!e)
                return -E2BIG;
        loss_date(e, f->lost_at);
        if (f->outcome != OUTCOME_LOST) {
                e = entry_ensure(ledger, case_key(f));
                if (!e)
                        return -E2BIG;
                e->is_reopened = true;
                e->amount = f->lost_amount;
        }
        return is_earlier ? ledger_add(ledger, f) : 0;
}

/* Each of the account's remaining cases reports the same erased loss. */
static int erased_loss_add(Ledger *ledger, const Fact *f)
{
        const ErasedLoss *loss = &f->erased_loss;
        if (!wall_is_set(loss->at) || is_after_period(ledger, loss->from) ||
            !wall_before(ledger->from, loss_expires_at(loss->at)))
                return 0;
        LedgerEntry *e = entry_ensure(ledger, holder_key(f));
        if (!e)
                return -E2BIG;
        e->erased_loss = fmax(e->erased_loss, loss->amount.number);
        if (wall_before(loss->at, ledger->from))
                return prior_add(ledger, f, loss->at, (Real){ 0, true });
        e->standing.has_loss = e->has_erased_loss = true;
        loss_date(e, loss->at);
        return 0;
}

int ledger_add_loss(Ledger *ledger, const Fact *f)
{
        const int r = erased_loss_add(ledger, f);
        return r >= 0 && wall_is_set(f->lost_at) ? loss_add(ledger, f) : r;
}

Text ledger_unvalued(const Ledger *ledger, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        for (size_t i = 0; i < ledger->count; i++) {
                const LedgerEntry *e = &ledger->entries[i];
                if (e->key >> 62 == KEY_ACCOUNT && e->is_counted && !e->standing.is_value_firm)
                        json_put_integer(&w, (int64_t)e->key);
        }
        json_close(&w, ']');
        return b.len > 2 ? buffer_text(&b) : TEXT_NONE;
}

void ledger_add_earlier(Ledger *ledger, const Fact *f)
{
        LedgerEntry *e = entry_find(ledger, holder_key(f));
        if (e)
                standing_add_value(&e->standing, f, fact_value_class(f) < VALUE_CLASS_MAX);
}

/* ---- what a case is worth --------------------------------------------------------------------------------------- */

/* An account that gets a case after an erasure, and has exactly the erased case's value, is taken to be that case's own. The
 * account counts instead of the erased case. An erased loss wins, though, if the account is new and the only one with that
 * value. Since this is a guess, it never hides a loss. */
static bool is_counted_twice(const Ledger *ledger, const LedgerEntry *e)
{
        const LedgerEntry *same = ledger->has_erasures ? entry_find(ledger, value_key(e->standing.value)) : NULL;
        if (!same || e->standing.has_loss)
                return false;
        if (wall_is_set(e->erased_at))
                return wall_before(e->erased_at, same->opened_at);
        return e->key >> 62 == KEY_ACCOUNT && !same->has_several_accounts && wall_is_set(same->loss_erased_at) &&
               wall_before(same->loss_erased_at, same->first_opened_at);
}

/* What the ranks before this one leave of the value. Infinite: the value is unknown, and limits nothing. */
static double room_of(const Ledger *ledger, const LedgerEntry *e, const Fact *f, Rank rank)
{
        if (rank == RANK_MAX || is_counted_twice(ledger, e))
                return 0;
        double room = e->standing.value > 0 || e->is_detached ? e->standing.value : INFINITY;
        const bool has_prior = f->asked_at.us < e->prior_until.us;
        if (has_prior || e->has_erased_loss)
                room = fmax(room - e->erased_loss, 0);
        for (Rank before = has_prior ? RANK_PRIOR : RANK_LOST; before < rank; before++)
                room = e->wholes[before] > 0 ? 0 : fmax(room - e->amounts[before], 0);
        return room;
}

/* Of a case without an amount. Lost cases divide all that is left; others get an even share if their result is the account's. */
static double share_of(const LedgerEntry *e, Rank rank, ValueClass class, double left)
{
        if (rank < RANK_OTHER)
                return left / MAX_OF(e->wholes[rank], 1U);
        if (class != standing_class(&e->standing) || e->without_amount[class] == 0)
                return 0;
        return fmin(e->standing.value / e->cases[class], left / e->without_amount[class]);
}

Real ledger_worth(const Ledger *ledger, const Fact *f)
{
        const LedgerEntry *own = ledger->has_erasures ? entry_find(ledger, case_key(f)) : NULL;
        const LedgerEntry *e = own && own->is_detached ? own : entry_find(ledger, holder_key(f));
        if (!e)
                return f->worth;
        const Rank rank = rank_of(ledger, e, f);
        const Real amount = amount_of(ledger, f);
        const double room = room_of(ledger, e, f, rank);
        if (!(room > 0) || (isinf(room) && !amount.is_known))
                return (Real){ 0, f->worth.is_known || e->standing.value > 0 };
        if (amount.is_known)
                return (Real){ e->amounts[rank] > room ? amount.number * room / e->amounts[rank] : amount.number,
                               true };
        return (Real){ share_of(e, rank, fact_value_class(f), fmax(room - e->amounts[rank], 0)), true };
}

void ledger_totals(const Ledger *ledger, double *ret_value, double *ret_kept)
{
        *ret_value = *ret_kept = 0;
        for (size_t i = 0; i < ledger->count; i++) {
                const LedgerEntry *e = &ledger->entries[i];
                if (e->key >> 62 == KEY_VALUE || is_counted_twice(ledger, e))
                        continue;
                *ret_value += e->standing.value;
                *ret_kept += e->standing.has_loss ? 0 : e->standing.value;
        }
}
