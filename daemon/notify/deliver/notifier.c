#include "deliver/notifier.h"

#include <stdio.h>
#include <stdlib.h>

#include "deliver/answer.h"
#include "store/id.h"

enum {
        MEMBERS_MAX = 20000
};

struct Notifier {
        SendDone done;
        void *userdata;
        Transport *transport;
        size_t in_flight;
        Arena *memory;
        struct Member *members;
        size_t member_count, member_capacity;
};

/* --- who they are at the receiver --- */

/* At some services people have ids, which their mail addresses lead to. They are asked for once; in another workspace, which
 * has another token, they are others. */
typedef struct Member {
        Text token, email, id;
} Member;

static Member *member_find(const Notifier *n, const Delivery *d)
{
        for (size_t i = 0; i < n->member_count; i++)
                if (text_equal(n->members[i].email, d->about->reader->email) &&
                    text_equal(n->members[i].token, d->about->channel->token.value))
                        return &n->members[i];
        return NULL;
}

static bool needs_address(const Notifier *n, Delivery *d)
{
        const Channel *channel = d->about->channel;
        if (!channel->driver->lookup || channel->to.data || d->changes.data || d->address.data || !d->about->reader)
                return false;
        const Member *known = member_find(n, d);
        if (known)
                d->address = arena_text(d->memory, known->id);
        return !known;
}

/* Who is refused may have another number by now: it is asked for again. */
static void address_forget(Notifier *n, const Delivery *d)
{
        Member *known = d->address.data ? member_find(n, d) : NULL;
        if (known)
                *known = n->members[--n->member_count];
}

static void address_learn(Notifier *n, Delivery *d, Text body)
{
        d->address = d->about->channel->driver->read_lookup(arena_text(d->memory, body), d->memory);
        if (!d->address.data)
                return;
        if (n->member_count == MEMBERS_MAX) { /* all of them are asked for again */
                arena_reset(n->memory);
                n->members = NULL;
                n->member_count = n->member_capacity = 0;
        }
        n->members = arena_grow(n->memory, n->members, n->member_count, &n->member_capacity, sizeof(Member));
        n->members[n->member_count++] =
                (Member){ arena_text(n->memory, d->about->channel->token.value),
                          arena_text(n->memory, d->about->reader->email), arena_text(n->memory, d->address) };
}

/* --- sending --- */

static void exchange_start(Notifier *n, Delivery *d, WallTime now)
{
        const ChannelDriver *driver = d->about->channel->driver;
        Channel channel = *d->about->channel;
        channel.timeout.us = MAX_OF(channel.timeout.us, d->timeout.us);
        Exchange *x = transport_open(n->transport, &channel);
        x->userdata = d;
        x->now = now;
        x->is_question = needs_address(n, d);
        if (x->is_question) {
                driver->lookup(d, x);
        } else {
                x->body = driver->render(d, now, x->arena);
                driver->request(d, x);
        }
        transport_start(x);
}

bool notifier_send(Notifier *n, Delivery *d, WallTime now)
{
        const Channel *channel = d->about->channel;
        const char *refusal = channel->driver->refuse ? channel->driver->refuse(d) : NULL;
        if (refusal) {
                answer_refuse(refusal, channel, &d->fate);
                return false;
        }
        if (d->about->digest && !d->about->digest->head.data) {
                d->fate = (Fate){ .kind = FATE_TEMPORARY, .detail = "could not read the message's content from the database" };
                return false;
        }
        n->in_flight++;
        exchange_start(n, d, now);
        return true;
}

/* The message itself was not sent, whatever the answer was. */
static void question_fail(Fate *fate)
{
        fate->is_unknown = false;
        if (fate->kind != FATE_ACCEPTED)
                return;
        fate->kind = FATE_TEMPORARY;
        (void)snprintf(fate->detail, sizeof(fate->detail), "HTTP %d, but the reply names no user for this address",
                       fate->code);
}

static void on_answer(void *userdata, Exchange *x, const Reply *answer)
{
        Notifier *n = userdata;
        Delivery *d = x->userdata;
        if (x->is_question && answer->fault == FAULT_NONE)
                address_learn(n, d, answer->body);
        if (x->is_question && d->address.data) {
                WallTime now = wall_add(x->now, answer->took);
                transport_close(x);
                exchange_start(n, d, now);
                return;
        }
        answer_judge(answer, d->about->channel, wall_add(x->now, answer->took), x->arena, &d->fate);
        if (d->message == MESSAGE_SYNC && d->fate.kind == FATE_GONE) /* one record is gone, not the channel */
                d->fate.kind = FATE_PERMANENT;
        bool is_refused = d->fate.kind == FATE_GONE || d->fate.kind == FATE_PERMANENT;
        if (x->is_question)
                question_fail(&d->fate);
        else if (is_refused && d->changes.data) /* says nothing of the channel, and nobody has to know */
                d->fate.kind = FATE_WITHDRAWN;
        else if (is_refused)
                address_forget(n, d);
        else if (d->fate.kind == FATE_ACCEPTED && delivery_opens_incident(d))
                (void)id_text(d->id, d->fate.receipt); /* see outbox_edit_sent() */
        transport_close(x);
        n->in_flight--;
        n->done(n->userdata, d);
}

size_t notifier_in_flight(const Notifier *n)
{
        return n->in_flight;
}

bool notifier_has_room(const Notifier *n)
{
        return n->in_flight < EXCHANGES_MAX;
}

/* A token that is part of the body may be escaped there, so it is never put in. */
Text notifier_preview(const Delivery *delivery, WallTime now, Arena *arena)
{
        Channel channel = *delivery->about->channel;
        About about = *delivery->about;
        Delivery shown = *delivery;
        if (channel.token.value.data)
                channel.token.value = TEXT("***");
        about.channel = &channel;
        shown.about = &about;
        const char *refusal = channel.driver->refuse ? channel.driver->refuse(delivery) : NULL;
        Text body = refusal ? text_from(refusal) : channel.driver->render(&shown, now, arena);
        return secrets_hide(delivery->about->channel, body, arena);
}

int notifier_new(sd_event *event, SendDone done, void *userdata, Notifier **ret)
{
        CLEANUP(notifier_freep) Notifier *n = calloc(1, sizeof(*n));
        must(n != NULL);
        *n = (Notifier){ .done = done, .userdata = userdata, .memory = arena_new(0) };
        int r = transport_new(event, on_answer, n, &n->transport);
        if (r >= 0)
                *ret = steal(n);
        return r;
}

Notifier *notifier_free(Notifier *n)
{
        if (n) {
                (void)transport_free(n->transport);
                (void)arena_free(n->memory);
                free(n);
        }
        return NULL;
}
