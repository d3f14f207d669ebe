/* customer_send.c - a message to the customer that is due is checked against the case, the address and the limits. */
#include <errno.h>

#include "outbox/customer.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "store/discontinuities.h"
#include "store/outbox.h"
#include "text/sink.h"

enum {
        ACKNOWLEDGEMENTS_A_DAY = 2, /* to one address; anybody who fills in a survey can cause one */
        LINK_DAYS_VALID = 30,
};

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
        const Link link = { .person = arena_join(tx->arena, TEXT(":"), customer_address_digest(tx, address)),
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
        const FollowUp *f = follow_up_find(s->c.follow_ups, row->occurrence);
        if (f && row->message == MESSAGE_CUSTOMER_APPOINTMENT)
                customer->appointment = f->due_at;
        *(customer_uses_email(config) ? &customer->reader.email : &customer->reader.phone) =
                arena_text(s->memory, address);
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
                messages += age.us < CUSTOMER_LIMIT_DAYS * SPAN_DAY.us;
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
        else if (!address.data || (s->c.is_corrected && customer_address_is_staffs(tx, address))) {
                row->obstacle = OBSTACLE_NO_ADDRESS;
                *ret = address.data                      ? "the address is in people.csv"
                       : customer_uses_email(tx->config) ? "there is no valid email address"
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
        const Text address = customer_address(tx->config, s->response, tx->arena);
        int r = case_check(tx, s, row, address, &why_not);
        const Text hash = address.data ? customer_address_digest(tx, address) : TEXT_NONE;
        if (r >= 0 && !why_not)
                r = address_check(tx, row, hash, &why_not);
        if (r < 0 || why_not)
                return r < 0 ? r : message_drop(tx, row, why_not);

        if (r == 0) {
                const bool is_first = row->message == MESSAGE_CUSTOMER_RECEIVED;
                r = hourly_limit_apply(tx, row);
                if (r != 0)
                        return MIN_OF(r, 0);
                r = customer_log_add(
                        tx, (CustomerLogRow){ .address = hash,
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
        const Span patience = span_times(SPAN_DAY, row->message == MESSAGE_CUSTOMER_RESOLVED ? CUSTOMER_LIMIT_DAYS : 1);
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
