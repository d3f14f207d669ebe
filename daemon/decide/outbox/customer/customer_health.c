#include "outbox/customer_health.h"

#include "outbox/customer_address.h"
#include "store/meta.h"

#define KEY "customer_health"
#define BOUNCES_WITHIN span_times(SPAN_MINUTE, 10)

enum {
        /* While a single domain rejects our sender, a message that another domain accepts proves little. This many
         * end the fault anyway, since the first domain may never get another message. */
        OTHER_DOMAINS_ENOUGH = 10,
        DOMAIN_HASH_VALUES = 4093,
};

typedef struct FaultState {
        CustomerFault fault;
        bool came_back;   /* A bounce revealed the fault, so an acceptance alone does not end it. */
        int64_t domain;   /* a short hash of the only domain that has rejected messages; 0: not limited to one */
        int64_t accepted; /* the number of messages accepted since the last rejection */
        int64_t witness;  /* the delivery that ends the fault at over_at unless it bounces; 0: none */
        WallTime over_at;
} FaultState;

typedef struct Health {
        FaultState faults[CUSTOMER_FAULT_MAX];
        /* The numbers of the last cases with a result, oldest first. A number is negated if the message was
         * rejected. */
        int64_t cases[CUSTOMER_REFUSALS_IN_A_ROW];
        size_t case_count;
} Health;

static int64_t json_member_integer(const JsonValue *object, const char *key)
{
        int64_t value = 0;
        (void)json_integer(json_get(object, text_from(key)), &value);
        return value;
}

static int health_load(Store *store, WallTime now, Arena *arena, Health *ret)
{
        Text stored = TEXT_NONE;
        const JsonValue *root = NULL;
        const int r = store_meta_get(store, KEY, arena, &stored);
        (void)json_read_in(arena, stored, &root);
        *ret = (Health){ 0 };
        for (size_t i = 0; i < CUSTOMER_FAULT_MAX; i++) {
                const JsonValue *o = json_at(json_get(root, TEXT("faults")), i);
                const FaultState f = {
                        .fault = { { json_member_integer(o, "since") }, json_text(json_get(o, TEXT("detail"))) },
                        .came_back = json_is_true(json_get(o, TEXT("came_back"))),
                        .domain = json_member_integer(o, "domain"),
                        .accepted = json_member_integer(o, "accepted"),
                        .witness = json_member_integer(o, "witness"),
                        .over_at = { json_member_integer(o, "over_at") },
                };
                if (f.witness == 0 || wall_before(now, f.over_at))
                        ret->faults[i] = f;
        }
        for (JsonWalk w = json_walk(json_get(root, TEXT("cases")));
             ret->case_count < COUNT_OF(ret->cases) && json_next(&w);)
                ret->case_count += json_integer(w.value, &ret->cases[ret->case_count]);
        return r;
}

static int health_save(Store *store, const Health *h, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_field_open(&w, "faults", '[');
        for (const FaultState *f = h->faults; f < h->faults + CUSTOMER_FAULT_MAX; f++)
                json_object(&w, J_INTEGER("since", f->fault.since.us), J_TEXT("detail", f->fault.detail),
                            J_BOOL("came_back", f->came_back), J_INTEGER("domain", f->domain),
                            J_INTEGER("accepted", f->accepted), J_INTEGER("witness", f->witness),
                            J_INTEGER("over_at", f->over_at.us));
        json_close(&w, ']');
        json_field_open(&w, "cases", '[');
        for (size_t i = 0; i < h->case_count; i++)
                json_put_integer(&w, h->cases[i]);
        json_close(&w, ']');
        json_close(&w, '}');
        return store_meta_set(store, KEY, buffer_text(&b));
}

/* Returns a hash of the address's domain, or 0 if it has none. The hash is too short to identify a customer who has
 * their own domain. */
static int64_t domain_hash(Text address, Arena *arena)
{
        Text domain = address, mailbox;
        return text_split(&domain, '@', &mailbox) && domain.len > 0
                       ? 1 + (int64_t)(text_hash(arena_lower(arena, domain)) % DOMAIN_HASH_VALUES)
                       : 0;
}

/* ---- the last cases --------------------------------------------------------------------------------------------- */

static size_t recent_case_index(const Health *h, int64_t number)
{
        size_t i = 0;
        while (i < h->case_count && h->cases[i] != number && h->cases[i] != -number)
                i++;
        return i;
}

static void recent_case_append(Health *h, int64_t signed_number)
{
        const size_t known = recent_case_index(h, signed_number), gone = known == COUNT_OF(h->cases) ? 0 : known;
        if (gone < h->case_count)
                memmove(&h->cases[gone], &h->cases[gone + 1], (--h->case_count - gone) * sizeof(*h->cases));
        h->cases[h->case_count++] = signed_number;
}

static bool recent_cases_are_all_refused(const Health *h)
{
        size_t refused = 0;
        for (size_t i = 0; i < h->case_count; i++)
                refused += h->cases[i] < 0;
        return refused == COUNT_OF(h->cases);
}

/* ---- results ---------------------------------------------------------------------------------------------------- */

static void fault_raise(FaultState *f, Text detail, bool came_back, int64_t domain, WallTime now)
{
        const bool is_new = !wall_is_set(f->fault.since);
        *f = (FaultState){ .fault = { is_new ? now : f->fault.since, detail },
                           .came_back = came_back,
                           .domain = is_new || domain == f->domain ? domain : 0 };
}

/* Records a rejected address, and raises the fault if all recent cases were rejected. A bounce updates its case's
 * existing entry, because the few bounces of a large batch arrive together although they were not sent in a row. */
static void address_refusal_record(Health *h, const Txn *tx, int64_t case_number, Text why, bool came_back)
{
        const size_t known = recent_case_index(h, case_number);
        if (!came_back)
                recent_case_append(h, -case_number);
        else if (known < h->case_count)
                h->cases[known] = -case_number;
        if (recent_cases_are_all_refused(h))
                fault_raise(&h->faults[CUSTOMER_FAULT_ADDRESSES],
                            arena_textf(tx->arena, "%d of the last %d customers; the latest is case %lld: " TEXT_F,
                                        CUSTOMER_REFUSALS_IN_A_ROW, CUSTOMER_REFUSALS_IN_A_ROW, (long long)case_number,
                                        TEXT_ARG(why)),
                            came_back, 0, tx->now);
}

int customer_health_record_acceptance(Txn *tx, const Delivery *row, Text address)
{
        Health h;
        const int r = health_load(tx->store, tx->now, tx->arena, &h);
        recent_case_append(&h, row->case_number);
        for (FaultState *f = h.faults; f < h.faults + CUSTOMER_FAULT_MAX; f++) {
                if (!wall_is_set(f->fault.since) || f->witness != 0)
                        continue;
                if (++f->accepted < OTHER_DOMAINS_ENOUGH && f->domain != 0 &&
                    f->domain != domain_hash(address, tx->arena))
                        continue;
                f->witness = row->row;
                f->over_at = f->came_back ? wall_add(tx->now, BOUNCES_WITHIN) : WALL_NONE;
        }
        return r < 0 ? r : health_save(tx->store, &h, tx->arena);
}

int customer_health_record_refusal(Txn *tx, const Delivery *row, Text address, bool came_back)
{
        Health h;
        const Text why = text_from(row->fate.detail);
        const int r = health_load(tx->store, tx->now, tx->arena, &h);
        for (FaultState *f = h.faults; f < h.faults + CUSTOMER_FAULT_MAX; f++)
                if (f->witness == row->row)
                        f->witness = 0;
        if (blame_is_ours(row->fate.blame))
                fault_raise(&h.faults[CUSTOMER_FAULT_SENDER],
                            arena_textf(tx->arena, "case %lld: " TEXT_F, (long long)row->case_number, TEXT_ARG(why)),
                            came_back, came_back ? domain_hash(address, tx->arena) : 0, tx->now);
        else if (row->fate.blame != BLAME_UNSUBSCRIBED)
                address_refusal_record(&h, tx, row->case_number, why, came_back);
        return r < 0 ? r : health_save(tx->store, &h, tx->arena);
}

int customer_health_record_invalid_address(Txn *tx, const Subject *s)
{
        const bool is_email = customer_channel_is_email(tx->config);
        if (!s->response || text_trim(response_text(s->response, is_email ? FIELD_EMAIL : FIELD_PHONE)).len == 0)
                return 0;
        Health h;
        const int r = health_load(tx->store, tx->now, tx->arena, &h);
        address_refusal_record(
                &h, tx, s->c.number,
                is_email ? TEXT("the email address is not valid") : TEXT("the phone number is not valid"), false);
        return r < 0 ? r : health_save(tx->store, &h, tx->arena);
}

int customer_faults_load(Store *store, WallTime now, Arena *arena, CustomerFault ret[static CUSTOMER_FAULT_MAX])
{
        Health h;
        const int r = health_load(store, now, arena, &h);
        if (r < 0)
                return r;
        for (size_t i = 0; i < CUSTOMER_FAULT_MAX; i++)
                ret[i] = h.faults[i].fault;
        return r;
}

int customer_faults_dismiss(Store *store, Arena *arena)
{
        return health_save(store, &(Health){ 0 }, arena);
}
