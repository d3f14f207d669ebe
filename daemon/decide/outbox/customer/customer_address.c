#include "outbox/customer_address.h"

#include <errno.h>
#include <stdlib.h>

#include "cluster/cluster.h"
#include "outbox/customer.h"
#include "outbox/opt_out.h"
#include "store/erasure_journal.h"
#include "store/id.h"
#include "store/outbox.h"
#include "text/phrase.h"
#include "txn/scheduler.h"
#include "values/contact_address.h"

enum {
        HASH_DIGITS = 16,
        LEGACY_SPELLINGS_MAX = PHONE_SPELLINGS_MAX + 1,
        KNOWN_DAYS = 90, /* how far back customer_last_messaged_case_or_zero() searches */
};

bool customer_channel_is_email(const Config *config)
{
        return !config->customers.channel || channel_addresses_by_email(config->customers.channel);
}

/* An email domain without a dot is rejected, because it would be a host in the company's own network. */
Text customer_address_choose(const Config *config, Text email, Text phone, Arena *arena)
{
        if (!customer_channel_is_email(config))
                return phone_normalise(phone, config->customers.calling_code, arena);
        const Text address = email_normalise(email, arena);
        return address.data && strchr(strchr(address.data, '@'), '.') ? address : TEXT_NONE;
}

Text customer_address(const Config *config, Response *response, Arena *arena)
{
        return response ? customer_address_choose(config, response_text(response, FIELD_EMAIL),
                                                  response_text(response, FIELD_PHONE), arena)
                        : TEXT_NONE;
}

/* Returns the canonical spelling of an address. An email address is in lower case, without a "+tag" and without the
 * dots that Gmail ignores. A phone number loses its leading "+" and zeros. */
static Text address_normalise(Text address, Arena *arena)
{
        Text domain = arena_lower(arena, address), mailbox;
        if (!memchr(address.data, '@', address.len) || !text_split(&domain, '@', &mailbox))
                return text_from_offset(address, strspn(address.data, "+0"));
        const bool is_gmail = text_is(domain, "gmail.com") || text_is(domain, "googlemail.com");
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < mailbox.len && mailbox.data[i] != '+'; i++)
                if (!is_gmail || mailbox.data[i] != '.')
                        buffer_put_char(&b, mailbox.data[i]);
        return arena_join(arena, buffer_text(&b), TEXT("@"), is_gmail ? TEXT("gmail.com") : domain);
}

static Text address_hash_with_key(const Txn *tx, Text key, Text address)
{
        const Text mark = id_mark(key, TEXT(":address"), address_normalise(address, tx->arena), tx->arena);
        return text_from_offset(mark, mark.len - HASH_DIGITS);
}

/* Lists the other spellings under which a phone number's hash may be stored, and returns their count. Release 0.4.0
 * hashed a number as it was written, releases up to 0.8.0 took the ".0" in `written` for a digit, and a hash cannot be
 * converted. */
static size_t phone_legacy_spellings(const Txn *tx, Text address, Text written, Text ret[static LEGACY_SPELLINGS_MAX])
{
        const Text calling_code = tx->config->customers.calling_code;
        if (!address.data || customer_channel_is_email(tx->config))
                return 0;
        const size_t count = phone_other_spellings(address, calling_code, tx->arena, ret);
        ret[count] = phone_key_with_fraction(written, calling_code, tx->arena);
        return ret[count].data ? count + 1 : count;
}

static bool address_is_suppressed(const Txn *tx, Text hash)
{
        CustomerLogRow *rows;
        int count = store_customer_log_of_address(tx->store, hash, tx->arena, &rows);
        while (count > 0 && rows[count - 1].delivery != 0)
                count--;
        return count != 0;
}

/* Returns the address's hash. An address whose unsubscription is stored under an earlier spelling or key keeps that
 * hash. A database error is not reported here, since the caller gets it again when it looks the hash up. */
static Text written_address_stored_hash(const Txn *tx, Text address, Text written)
{
        Text spellings[LEGACY_SPELLINGS_MAX + 1] = { address };
        const size_t count = 1 + phone_legacy_spellings(tx, address, written, spellings + 1);
        const Text current = address_hash_with_key(tx, session_reply_key(tx->session), address);
        for (Text keys = session_hash_keys(tx->session), key; text_split(&keys, ' ', &key);)
                for (size_t i = count; i > 0; i--) {
                        const Text hash = address_hash_with_key(tx, key, spellings[i - 1]);
                        if (!text_equal(hash, current) && address_is_suppressed(tx, hash))
                                return hash;
                }
        return current;
}

Text address_stored_hash(const Txn *tx, Text address)
{
        return written_address_stored_hash(tx, address, TEXT_NONE);
}

bool customer_address_has_hash(const Txn *tx, const Subject *s, Text hash)
{
        Text spellings[LEGACY_SPELLINGS_MAX + 3];
        const Text phone = s->response ? response_text(s->response, FIELD_PHONE) : TEXT_NONE;
        const Text address = customer_address(tx->config, s->response, tx->arena);
        size_t count = phone_legacy_spellings(tx, address, phone, spellings);
        if (s->response) { /* The link may date from another type of channel. */
                spellings[count++] = email_normalise(response_text(s->response, FIELD_EMAIL), tx->arena);
                spellings[count++] = phone_normalise(phone, tx->config->customers.calling_code, tx->arena);
                spellings[count++] = phone_digits(phone, tx->arena);
        }
        for (size_t i = 0; i < count; i++)
                for (Text keys = session_hash_keys(tx->session), key;
                     spellings[i].data && text_split(&keys, ' ', &key);)
                        if (text_equal(address_hash_with_key(tx, key, spellings[i]), hash))
                                return true;
        return false;
}

Text customer_current_address_hash(const Txn *tx, const Subject *s)
{
        const Text address = customer_address(tx->config, s->response, tx->arena);
        if (!address.data)
                return TEXT_NONE;
        return written_address_stored_hash(tx, address, response_text(s->response, FIELD_PHONE));
}

/* Such addresses get no messages, because a rep who entered their own would get the customer's link. */
bool customer_address_is_staffs(const Txn *tx, Text address)
{
        const Roster *roster = &tx->config->roster;
        const Text wanted = address_normalise(address, tx->arena);
        const Channel *channel = tx->config->customers.channel;
        const Text ours[] = { tx->config->inbox.address, channel ? channel->from_address : TEXT_NONE };
        for (size_t i = 0; i < COUNT_OF(ours); i++)
                if (ours[i].len > 0 && text_equal(address_normalise(ours[i], tx->arena), wanted))
                        return true;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++) {
                const Text theirs = customer_address_choose(tx->config, p->email, p->phone, tx->arena);
                if (theirs.len > 0 && text_equal(address_normalise(theirs, tx->arena), wanted))
                        return true;
        }
        return false;
}

int customer_address_state_by_hash(const Txn *tx, Text address_hash, AddressState *ret)
{
        static const AddressState STATES[CUSTOMER_LOG_KIND_MAX] = { [CUSTOMER_LOG_BOUNCED] = ADDRESS_BOUNCED,
                                                                    [CUSTOMER_LOG_STOPPED] = ADDRESS_STOPPED,
                                                                    [CUSTOMER_LOG_UNSUBSCRIBED] =
                                                                            ADDRESS_UNSUBSCRIBED };
        CustomerLogRow *rows;
        int64_t messages = 0;
        const int count = store_customer_log_of_address(tx->store, address_hash, tx->arena, &rows);
        *ret = ADDRESS_WORKING;
        for (int i = 0; i < count; i++) {
                *ret = MAX_OF(*ret, STATES[rows[i].kind]);
                if (!rows[i].is_reply)
                        messages += llabs(wall_since(tx->now, rows[i].at).us) < CUSTOMER_LIMIT_DAYS * SPAN_DAY.us;
        }
        if (*ret == ADDRESS_WORKING && tx->config->customers.channel && messages >= tx->config->customers.per_address)
                *ret = ADDRESS_AT_LIMIT;
        return MIN_OF(count, 0);
}

static int address_state_for_person(const Txn *tx, const Subject *s, AddressState *ret)
{
        int r = customer_address_state_by_hash(tx, customer_current_address_hash(tx, s), ret);
        if (r < 0 || address_is_opted_out(*ret) || !tx->config->customers.channel)
                return r;
        r = opt_out_applies_to_person(tx, s);
        if (r > 0)
                *ret = ADDRESS_STOPPED;
        return MIN_OF(r, 0);
}

int customer_address_state(const Txn *tx, const Subject *s, AddressState *ret)
{
        const Text address = customer_address(tx->config, s->response, tx->arena);
        if (address.data &&
            !((s->c.is_corrected || s->response->entered_by.data) && customer_address_is_staffs(tx, address)))
                return address_state_for_person(tx, s, ret);
        *ret = address.data ? ADDRESS_OF_STAFF : ADDRESS_INVALID;
        return 0;
}

int customer_last_messaged_case_or_zero(const Txn *tx, Text address, int64_t *ret)
{
        CustomerLogRow *rows;
        const int count = store_customer_log_of_address(tx->store, address_stored_hash(tx, address), tx->arena, &rows);
        WallTime latest = wall_sub(tx->now, span_times(SPAN_DAY, KNOWN_DAYS));
        *ret = 0;
        for (int i = 0; i < count; i++)
                if (rows[i].delivery > 0 && !wall_before(rows[i].at, latest)) {
                        latest = rows[i].at;
                        *ret = rows[i].case_number;
                }
        return MIN_OF(count, 0);
}

static const char *const address_state_texts[ADDRESS_STATE_MAX] = { "working",      "at-limit", "bounced", "stopped",
                                                                    "unsubscribed", "of-staff", "invalid" };
DEFINE_TEXT(AddressState, address_state)

bool address_is_usable(AddressState state)
{
        return state == ADDRESS_WORKING || state == ADDRESS_AT_LIMIT;
}

bool address_is_opted_out(AddressState state)
{
        return state == ADDRESS_STOPPED || state == ADDRESS_UNSUBSCRIBED;
}

const char *address_state_problem(AddressState state)
{
        static const char *const PROBLEMS[ADDRESS_STATE_MAX] = {
                [ADDRESS_AT_LIMIT] = PHRASE("the message limit for this address has been reached"),
                [ADDRESS_BOUNCED] = PHRASE("the address does not exist"),
                [ADDRESS_STOPPED] = PHRASE("messages to this address were stopped"),
                [ADDRESS_UNSUBSCRIBED] = PHRASE("the customer has unsubscribed"),
                [ADDRESS_OF_STAFF] = PHRASE("the address belongs to a member of staff"),
                [ADDRESS_INVALID] = PHRASE("there is no valid address"),
        };
        return PROBLEMS[state];
}

static void consent_caches_invalidate(const Txn *tx)
{
        cluster_invalidate(tx->writer->cluster, STALE_CONSENT);
        scheduler_invalidate(tx->writer->scheduler, STALE_CONSENT);
}

static int address_suppress(Txn *tx, Text address_hash, CustomerLogKind why, int64_t case_number)
{
        const CustomerLogRow entry = {
                .address = address_hash, .kind = why, .at = tx->now, .case_number = case_number
        };
        if (why != CUSTOMER_LOG_BOUNCED)
                consent_caches_invalidate(tx);
        const int r = store_customer_log_remove(tx->store, address_hash, why);
        return r < 0 ? r : store_customer_log_add(tx->store, &entry);
}

int customer_address_unblock(Txn *tx, Text address_hash)
{
        consent_caches_invalidate(tx);
        int r = txn_number_set(tx, STORE_UNBLOCKED_AT, tx->now.us);
        if (r < 0)
                return r;
        r = store_customer_log_remove(tx->store, address_hash, CUSTOMER_LOG_BOUNCED);
        return r < 0 ? r : store_customer_log_remove(tx->store, address_hash, CUSTOMER_LOG_STOPPED);
}

int customer_address_stop_or_unblock(Txn *tx, const Subject *s, EventKind kind)
{
        const Text hash = customer_current_address_hash(tx, s);
        if (!hash.data)
                return 0;
        return kind == EVENT_UNBLOCK ? customer_address_unblock(tx, hash)
                                     : address_suppress(tx, hash, CUSTOMER_LOG_STOPPED, s->c.number);
}

int customer_unsubscribe(Session *session, Text address_hash, int64_t case_number, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        const int r = cluster_begin(&tx);
        return cluster_end(&tx,
                           r < 0 ? r : address_suppress(&tx, address_hash, CUSTOMER_LOG_UNSUBSCRIBED, case_number));
}

static int recipient_unsubscribe(Txn *tx, int64_t case_number, int32_t sequence)
{
        CustomerLogRow *entries;
        const int count = store_customer_log_of_case(tx->store, case_number, tx->arena, &entries);
        for (int i = 0; i < count; i++) {
                Delivery row;
                const int r = store_delivery_load(tx->store, entries[i].delivery, tx->arena, &row);
                if (r < 0 && r != -ENOENT)
                        return r;
                if (r >= 0 && row.sequence == sequence)
                        return address_suppress(tx, entries[i].address, CUSTOMER_LOG_UNSUBSCRIBED, case_number);
        }
        return MIN_OF(count, 0);
}

int customer_spam_report(Session *session, int64_t case_number, int32_t sequence, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        const int r = cluster_begin(&tx);
        return cluster_end(&tx, r < 0 ? r : recipient_unsubscribe(&tx, case_number, sequence));
}

/* The delivery counts as failed only if our sender is at fault; otherwise it is dropped. The address comes from the
 * log, because the case's address may have been corrected since. */
int customer_message_record_bounce(Txn *tx, Delivery *row)
{
        const Blame blame = row->fate.blame;
        const bool is_stopped = blame == BLAME_UNSUBSCRIBED;
        CustomerLogRow *entries;
        const CustomerLogRow *last = NULL;
        const int count = store_customer_log_of_case(tx->store, row->case_number, tx->arena, &entries);
        for (int i = 0; i < count; i++)
                if (entries[i].delivery == row->row && (!last || entries[i].row > last->row))
                        last = &entries[i];
        delivery_end(row, blame_is_ours(blame) ? DELIVERY_FAILED : DELIVERY_DROPPED, tx->now);
        row->obstacle = is_stopped ? OBSTACLE_STOPPED : OBSTACLE_BOUNCED;
        txn_undelivered(tx, row);
        return last && row->fate.kind == FATE_GONE
                       ? address_suppress(tx, last->address,
                                          is_stopped ? CUSTOMER_LOG_UNSUBSCRIBED : CUSTOMER_LOG_BOUNCED,
                                          row->case_number)
                       : MIN_OF(count, 0);
}
