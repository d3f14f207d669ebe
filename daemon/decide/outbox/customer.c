#include "outbox/customer.h"

#include <errno.h>

#include "cluster/cluster.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "store/customer_log.h"
#include "store/discontinuities.h"
#include "store/id.h"
#include "store/outbox.h"
#include "text/sink.h"

enum {
        RESPONSE_HOURS_MAX = 48,
        LIMIT_DAYS = 7,             /* of per_address */
        ACKNOWLEDGEMENTS_A_DAY = 2, /* to one address; anybody who fills in a survey can cause one */
        LINK_DAYS_VALID = 30,
        HASH_DIGITS = 16,
        ROWS_MAX = 256, /* the newest messages of a case that are looked at */
};

/* ---- deciding --------------------------------------------------------------------------------------------------- */

bool customer_may_be_informed(const Txn *tx, const Answer *answer)
{
        return tx->config->customers.channel && !tx->batch->is_played && !answer->is_drill && !answer->is_again &&
               answer->dead_letter == 0 &&
               wall_since(tx->now, answer->response->submitted).us < RESPONSE_HOURS_MAX * SPAN_HOUR.us;
}

static bool awaits_confirmation(const Case *c)
{
        return c->state == CASE_CLOSED && case_claims_resolution(c) && c->customer_view == CUSTOMER_SILENT &&
               !follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT) && !case_outcome_is_questioned(c);
}

/* MESSAGE_MAX: none. */
static Message message_of_event(const Case *before, const CaseEvent *event, const Case *next)
{
        if (event->kind == EVENT_FLAGGED && event->informs_customer)
                return MESSAGE_CUSTOMER_RECEIVED;
        if (event->kind == EVENT_ATTEMPT && next->state == CASE_OPEN && !text_is(event->channel, "email"))
                return MESSAGE_CUSTOMER_TRIED;
        if (event->kind == EVENT_APPOINTMENT)
                return MESSAGE_CUSTOMER_APPOINTMENT;
        return awaits_confirmation(next) && !awaits_confirmation(before) ? MESSAGE_CUSTOMER_RESOLVED : MESSAGE_MAX;
}

static int earlier_questions_drop(Txn *tx, int64_t case_number)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = case_number, .limit = ROWS_MAX };
        const int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        int r = MIN_OF(count, 0);
        for (Delivery *row = rows; row < rows + count && r >= 0; row++)
                if (row->message == MESSAGE_CUSTOMER_RESOLVED && row->state == DELIVERY_PENDING &&
                    !outbox_is_in_flight(tx, row->row))
                        r = outbox_drop(tx, row, TEXT("not sent: the case has changed"));
        return r;
}

/* It grows when the case is reopened, but not when it is handed over. */
static int32_t round_of(const Case *c)
{
        return (int32_t)MAX_OF(c->measure.deadlines.count, (size_t)1);
}

int customer_messages_decide(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next)
{
        const CustomerPlan *plan = &tx->config->customers;
        if (!plan->channel || !next->informs_customer || next->mode != MODE_LIVE || case_is_forgotten(next))
                return 0;
        const Message message = message_of_event(&s->c, event, next);
        if (message == MESSAGE_MAX || !plan->sends[message])
                return 0;

        const bool is_question = message == MESSAGE_CUSTOMER_RESOLVED;
        WallTime due_at = is_question ? ladder_delay_from(&s->scene, plan->ask_after, tx->now) : tx->now;
        if (!channel_addresses_by_email(plan->channel) && message != MESSAGE_CUSTOMER_RECEIVED) /* no SMS at night */
                due_at = hours_next_open(party_hours(s->scene.owner), party_zone(s->scene.owner), due_at);
        Delivery row = {
                .case_number = next->number,
                .epoch = round_of(next),
                .rung = RUNG_OF_CUSTOMERS - (int32_t)message,
                .occurrence = is_question || message == MESSAGE_CUSTOMER_APPOINTMENT ? next->sequence : 0,
                .sequence = next->sequence,
                .recipient = TEXT("customer"),
                .channel = plan->channel->name,
                .why = RECIPIENT_CUSTOMER,
                .message = message,
                .due_at = due_at,
                .next_at = due_at,
        };
        const int r = is_question ? earlier_questions_drop(tx, next->number) : 0;
        channels_expect(tx->channels, row.channel, due_at);
        return r < 0 ? r : MIN_OF(store_delivery_add(tx->store, &row), 0);
}

bool customer_message_is_obsolete(const Txn *tx, const Case *c, const Delivery *row)
{
        if (case_is_forgotten(c) || row->epoch != round_of(c))
                return true;
        if (row->message == MESSAGE_CUSTOMER_RESOLVED)
                return !awaits_confirmation(c);
        if (row->message == MESSAGE_CUSTOMER_APPOINTMENT) {
                const FollowUp *appointment = follow_up_find(c->follow_ups, row->occurrence);
                return !appointment || !wall_before(tx->now, appointment->due_at);
        }
        const bool has_tried = c->attempts > 0;
        return c->state != CASE_OPEN || c->appointments > 0 ||
               (row->message == MESSAGE_CUSTOMER_TRIED
                        ? !has_tried
                        : has_tried && tx->config->customers.sends[MESSAGE_CUSTOMER_TRIED] &&
                                  !text_is(c->last_attempt_channel, "email"));
}

/* ---- addresses -------------------------------------------------------------------------------------------------- */

static bool uses_email(const Config *config)
{
        return !config->customers.channel || channel_addresses_by_email(config->customers.channel);
}

/* Absent: there is not exactly one valid address. A domain without a dot would be a host of the company's own network. */
static Text address_of(const Config *config, Response *response, Arena *arena)
{
        if (!response)
                return TEXT_NONE;
        if (!uses_email(config))
                return phone_dialled(arena, response_text(response, FIELD_PHONE));
        const Text email = text_trim(response_text(response, FIELD_EMAIL));
        Text domain = email, mailbox;
        return sink_mail_address_is_valid(email) && text_split(&domain, '@', &mailbox) &&
                               memchr(domain.data, '.', domain.len)
                       ? email
                       : TEXT_NONE;
}

/* One spelling for each mailbox: lower case, without a "+tag", and without the dots that Gmail ignores. */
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

static Text address_hash(const Txn *tx, Text address)
{
        const Text mark = id_mark(session_reply_key(tx->session), TEXT(":address"),
                                  address_normalise(address, tx->arena), tx->arena);
        return text_from_offset(mark, mark.len - HASH_DIGITS);
}

Text customer_address_hash(const Txn *tx, const Subject *s)
{
        const Text address = address_of(tx->config, s->response, tx->arena);
        return address.data ? address_hash(tx, address) : TEXT_NONE;
}

/* A rep who entered their own address would get the customer's link. */
static bool is_staff_address(const Txn *tx, Text address)
{
        const Roster *roster = &tx->config->roster;
        const Text wanted = address_normalise(address, tx->arena);
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++) {
                const Text theirs = uses_email(tx->config) ? p->email : phone_dialled(tx->arena, p->phone);
                if (theirs.len > 0 && text_equal(address_normalise(theirs, tx->arena), wanted))
                        return true;
        }
        return false;
}

int customer_is_unsubscribed(Store *store, Text address_hash, Arena *arena)
{
        CustomerLogRow *rows;
        const int count = store_customer_log_of_address(store, address_hash, arena, &rows);
        for (int i = 0; i < count; i++)
                if (rows[i].delivery == 0)
                        return 1;
        return MIN_OF(count, 0);
}

static int log_add(Txn *tx, CustomerLogRow entry)
{
        entry.at = tx->now;
        return store_customer_log_add(tx->store, &entry,
                                      wall_sub(txn_trusted_now(tx), span_times(SPAN_DAY, LIMIT_DAYS)));
}

static int address_suppress(Txn *tx, Text address_hash, CustomerLogKind why, int64_t case_number)
{
        const int r = customer_is_unsubscribed(tx->store, address_hash, tx->arena);
        return r != 0 ? MIN_OF(r, 0)
                      : log_add(tx,
                                (CustomerLogRow){ .address = address_hash, .kind = why, .case_number = case_number });
}

int customer_unsubscribe(Session *session, Text address_hash, int64_t case_number, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        const int r = cluster_begin(&tx);
        return cluster_end(&tx,
                           r < 0 ? r : address_suppress(&tx, address_hash, CUSTOMER_LOG_UNSUBSCRIBED, case_number));
}

/* A customer's mistyped address is no fault of the installation, so the row does not count as failed. The log knows where
 * it went, even if the address was corrected since. */
int customer_message_bounced(Txn *tx, Delivery *row)
{
        CustomerLogRow *entries;
        const CustomerLogRow *last = NULL;
        const int count = store_customer_log_of_case(tx->store, row->case_number, tx->arena, &entries);
        for (int i = 0; i < count; i++)
                if (entries[i].delivery == row->row && (!last || entries[i].row > last->row))
                        last = &entries[i];
        delivery_end(row, DELIVERY_DROPPED, tx->now);
        row->obstacle = OBSTACLE_BOUNCED;
        return last && row->fate.kind == FATE_GONE
                       ? address_suppress(tx, last->address, CUSTOMER_LOG_BOUNCED, row->case_number)
                       : MIN_OF(count, 0);
}

/* ---- sending ---------------------------------------------------------------------------------------------------- */

const Language *customer_language(const Config *config, Response *response)
{
        const Text tag = response ? text_trim(response_text(response, FIELD_LANGUAGE)) : TEXT_NONE;
        return tag.len > 0 && language_is_known(tag) ? language_find(tag) : config->customers.language;
}

Text customer_links_remove(Text text, Arena *arena)
{
        const Text path = TEXT("/customer/");
        Buffer b = buffer_in(arena);
        for (const char *at; text.len > 0 && (at = memmem(text.data, text.len, path.data, path.len));) {
                size_t end = (size_t)(at - text.data) + path.len;
                buffer_put(&b, (Text){ text.data, end });
                while (end < text.len && text_is_word((Text){ text.data + end, 1 }, "-_"))
                        end++;
                text = text_from_offset(text, end);
        }
        buffer_put(&b, text);
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

/* The owner; for a group, or an owner without an address, a member or the manager. */
static const Person *reply_recipient(const Txn *tx, Party owner)
{
        const Roster *roster = &tx->config->roster;
        const size_t count = owner.group ? owner.group->member_count : 0;
        for (size_t i = 0; i < count + 2; i++) {
                const Person *p = i == 0       ? owner.person
                                  : i <= count ? roster_person(roster, owner.group->members[i - 1], tx->now)
                                               : roster_person(roster, party_manager(owner), tx->now);
                if (p && sink_mail_address_is_valid(p->email))
                        return p;
        }
        return NULL;
}

static void message_send(Txn *tx, Subject *s, const Delivery *row, Text address)
{
        const Config *config = tx->config;
        const Link link = { .person = arena_join(tx->arena, TEXT(":"), address_hash(tx, address)),
                            .until = wall_add(row->due_at, span_times(SPAN_DAY, LINK_DAYS_VALID)),
                            .id = s->c.id };
        const Text url = arena_join(s->memory, config->customers.url, TEXT("/customer/"),
                                    link_token(config->web.key.value, &link, tx->arena));
        AboutCustomer *customer = arena_new_of(s->memory, AboutCustomer);
        *customer = (AboutCustomer){
                .reader = { .id = TEXT(CUSTOMER_SIGNER),
                            .zone = party_zone(s->scene.owner),
                            .language = text_from(language_tag(customer_language(config, s->response))) },
                .url = url,
                .unsubscribe_url = arena_join(s->memory, url, TEXT("?unsubscribe")),
                .replies_to = reply_recipient(tx, s->scene.owner),
        };
        *(uses_email(config) ? &customer->reader.email : &customer->reader.phone) = arena_text(s->memory, address);
        s->customer = customer;
        outbox_send(tx, s, &s->c, row);
}

/* *ret: why the address does not get it; NULL: it does. Returns 1 if an earlier try was counted. */
static int address_check(Txn *tx, Delivery *row, Text address_hash, const char **ret)
{
        CustomerLogRow *entries;
        int64_t messages = 0, acknowledgements = 0;
        bool is_counted = false;
        const int count = store_customer_log_of_address(tx->store, address_hash, tx->arena, &entries);
        for (const CustomerLogRow *e = entries; e < entries + count; e++) {
                const Span age = wall_since(tx->now, e->at);
                if (e->delivery == 0) {
                        row->obstacle = e->kind == CUSTOMER_LOG_BOUNCED ? OBSTACLE_BOUNCED : OBSTACLE_STOPPED;
                        *ret = e->kind == CUSTOMER_LOG_BOUNCED ? "the address does not exist"
                                                               : "the customer has unsubscribed";
                }
                is_counted |= e->delivery == row->row;
                messages += age.us < LIMIT_DAYS * SPAN_DAY.us;
                acknowledgements += e->kind == CUSTOMER_LOG_ACKNOWLEDGEMENT && age.us < SPAN_DAY.us;
        }
        const bool is_over = messages >= tx->config->customers.per_address ||
                             (row->message == MESSAGE_CUSTOMER_RECEIVED && acknowledgements >= ACKNOWLEDGEMENTS_A_DAY);
        if (!*ret && !is_counted && is_over)
                *ret = "the limit of messages to this address is reached";
        return count < 0 ? count : is_counted;
}

/* A restored database cannot know what was sent after its backup. */
static int case_check(Txn *tx, const Subject *s, Delivery *row, Text address, const char **ret)
{
        Discontinuity restore;
        const int r = store_last_restore(tx->store, WALL_NEVER, &restore);
        if (customer_message_is_obsolete(tx, &s->c, row))
                *ret = "the case has changed";
        else if (r >= 0 && wall_before(s->c.submitted_at, restore.at))
                *ret = "it may have been sent before the database was restored";
        else if (!address.data || (s->c.is_corrected && is_staff_address(tx, address))) {
                row->obstacle = OBSTACLE_NO_ADDRESS;
                *ret = address.data             ? "the address is in people.csv"
                       : uses_email(tx->config) ? "there is no valid email address"
                                                : "there is no valid phone number";
        }
        return r;
}

static int message_drop(Txn *tx, Delivery *row, const char *why)
{
        return outbox_drop(tx, row, arena_join(tx->arena, TEXT("not sent: "), text_from(why)));
}

/* 1: the hourly limit is reached, and it waits. Operators are notified once a day. */
static int hourly_limit_apply(Txn *tx, Delivery *row)
{
        static const char KEY[] = "customer_limit_day";
        const int64_t limit = tx->config->customers.per_hour, today = zone_day(tx->config->zone, tx->now);
        int64_t sent = 0, notified = 0;
        int r = store_customer_messages_count(tx->store, wall_sub(tx->now, SPAN_HOUR), &sent);
        if (r < 0 || sent < limit)
                return MIN_OF(r, 0);

        r = txn_number_get(tx, KEY, &notified);
        if (r >= 0 && notified != today)
                r = txn_number_set(tx, KEY, today);
        if (r >= 0 && notified != today)
                r = outbox_notify_operators(
                        tx,
                        arena_textf(tx->arena,
                                    "messages to customers have reached customer_messages.per_hour (%lld). Further "
                                    "ones wait, and are dropped after a day. Check whether the responses are genuine",
                                    (long long)limit));
        row->detail = TEXT("waits: the hourly limit of messages to customers is reached");
        if (r >= 0)
                r = outbox_postpone(tx, row, wall_add(tx->now, span_times(SPAN_MINUTE, 15)));
        return r < 0 ? r : 1;
}

static int subject_dispatch(Txn *tx, Subject *s, Delivery *row)
{
        const char *why_not = NULL;
        const Text address = address_of(tx->config, s->response, tx->arena);
        int r = case_check(tx, s, row, address, &why_not);
        const Text hash = address.data ? address_hash(tx, address) : TEXT_NONE;
        if (r >= 0 && !why_not)
                r = address_check(tx, row, hash, &why_not);
        if (r < 0 || why_not)
                return r < 0 ? r : message_drop(tx, row, why_not);

        if (r == 0) {
                const bool is_first = row->message == MESSAGE_CUSTOMER_RECEIVED;
                r = hourly_limit_apply(tx, row);
                if (r != 0)
                        return MIN_OF(r, 0);
                r = log_add(tx,
                            (CustomerLogRow){ .address = hash,
                                              .kind = is_first ? CUSTOMER_LOG_ACKNOWLEDGEMENT : CUSTOMER_LOG_MESSAGE,
                                              .case_number = row->case_number,
                                              .delivery = row->row });
        }
        if (r >= 0)
                message_send(tx, s, row, address);
        return MIN_OF(r, 0);
}

int customer_message_dispatch(Txn *tx, Delivery *row)
{
        const CustomerPlan *plan = &tx->config->customers;
        const Span patience = span_times(SPAN_DAY, row->message == MESSAGE_CUSTOMER_RESOLVED ? LIMIT_DAYS : 1);
        if (!plan->channel || !text_equal(row->channel, plan->channel->name) || !plan->sends[row->message])
                return message_drop(tx, row, "customer_messages no longer has this message or channel");
        if (outbox_awaits_restore_check(tx->writer->outbox) || txn_clock_in_doubt(tx))
                return outbox_postpone(tx, row, wall_add(tx->now, txn_clock_in_doubt(tx) ? SPAN_MINUTE : SPAN_SECOND));
        if (wall_since(tx->now, row->due_at).us > patience.us)
                return message_drop(tx, row, "it has waited too long");

        CLEANUP(arena_freep) Arena *memory = arena_new(4096);
        Subject s = { .memory = memory };
        const int r = subject_of_message(tx, row, memory, &s);
        if (r < 0)
                return r == -ENOENT ? message_drop(tx, row, "the case no longer exists") : r;
        return subject_dispatch(tx, &s, row);
}
