/* delivery.c - messages decided, handed out, and what became of them: next try, next channel, next person. */
#include <errno.h>

#include "cluster/cluster.h"
#include "core/retry.h"
#include "deliver/link.h"
#include "engine/in_force.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "store/id.h"

/* What waits for a broken channel looks at its patience, and at its end, at least so often. */
static const Span PUT_OFF = { INT64_C(1800) * 1000000 };

/* ---- which channel ---------------------------------------------------------------------------------------------- */

bool work_is_disabled(const Work *w, Text channel, Text recipient)
{
        for (size_t i = 0; i < w->turn->disabled_count; i++)
                if (text_equal(w->turn->disabled[i].channel, channel) &&
                    text_equal(w->turn->disabled[i].recipient, recipient))
                        return true;
        return false;
}

static bool is_mail(const Work *w, Text channel)
{
        const Channel *found = config_channel(w->config, channel);
        return found && found->type == CHANNEL_EMAIL;
}

static size_t channel_index(const Person *reader, Text name)
{
        size_t i = 0;
        while (i < reader->channel_count && !text_equal(reader->channels[i], name))
                i++;
        return i;
}

/* The reader's channels in their order, behind `after`; from the first if that is absent, or no longer one of theirs.
 * NULL: there is none left. A digest is a mail. */
static const Channel *channel_next(const Work *w, const Person *reader, Message message, Text after)
{
        size_t from = after.data ? channel_index(reader, after) + 1 : 0;
        for (size_t i = from > reader->channel_count ? 0 : from; i < reader->channel_count; i++) {
                Text name = reader->channels[i];
                const Channel *channel = config_channel(w->config, name);
                if (channel && !channel->is_shared && !work_is_disabled(w, name, reader->id) &&
                    (message != MESSAGE_DIGEST || channel->type == CHANNEL_EMAIL))
                        return channel;
        }
        return NULL;
}

static bool recipient_channel(Text recipient, Text *ret_name)
{
        if (!text_starts(recipient, TEXT("channel:")))
                return false;
        *ret_name = text_from_offset(recipient, sizeof("channel:") - 1);
        return true;
}

static const Channel *channel_first(const Work *w, const Delivery *row)
{
        Text name, recipient = row->recipient;
        if (recipient_channel(recipient, &name)) {
                const Channel *channel = config_channel(w->config, name);
                return channel && !work_is_disabled(w, name, recipient) ? channel : NULL;
        }
        const Person *reader = work_reader(w, row);
        return reader ? channel_next(w, reader, row->message, TEXT_NONE) : NULL;
}

/* ---- what leaves now ---------------------------------------------------------------------------------------------- */

static Text manager_name(const Work *w, const LadderScene *scene)
{
        const Person *manager = roster_person(scene->roster, party_manager(scene->owner), w->now);
        return manager ? manager->name : TEXT_NONE;
}

static Text keeper_name(const Subject *s, const Case *c, const Delivery *row)
{
        const FollowUp *f = is_of_follow_up(row->message) ? follow_up_find(c->follow_ups, row->occurrence) : NULL;
        Party keeper = f ? roster_party(s->scene.roster, f->who, s->scene.now) : (Party){ 0 };
        return party_is_somebody(keeper) ? party_name(keeper) : TEXT_NONE;
}

static void about_add_case(const Work *w, const Subject *s, const Case *c, About *about)
{
        Arena *arena = s->memory;
        Case *copy = arena_new_of(arena, Case);
        Policy *policy = arena_new_of(arena, Policy);
        *copy = case_copy(arena, c);
        *policy = *s->policy; /* an old policy's texts live as long as the turn, a current one's as the Config */
        about->c = copy;
        about->policy = policy;
        about->linked = s->linked;
        about->credit = s->credit;
        about->owner_name = party_name(s->scene.owner);
        about->manager_name = manager_name(w, &s->scene);
        about->told_at = c->told_at;
        if (c->state == CASE_OPEN)
                about->next_at = ladder_pause_end(&s->scene);
}

/* A message to operators has no case, nor has a list: its id follows from what is said and when, never from a row's
 * number, which a restored backup would use again. A list that has grown since its last try is another message: a
 * receiver that knows the first must not pass over it. */
static CaseId id_of_row(const Delivery *row, const About *about)
{
        CaseId said =
                about->c ? about->c->id
                         : id_of_case(row->due_at, about->response ? about->response->id : row->note, row->recipient);
        int32_t occurrence = about->c ? row->occurrence : about->list ? (int32_t)about->list->counts.entries : 0;
        return id_of_delivery(said, row->epoch, row->rung, occurrence, row->recipient, row->channel);
}

/* The case is found by it, and whose answer it is. */
static Text reply_address(const Work *w, const Delivery *row, const About *about, Arena *memory)
{
        bool has_buttons = about->channel->has_buttons;
        if (!(has_buttons || w->config->inbox.address.data) || !about->reader || !about->c || w->batch->is_played)
                return TEXT_NONE;
        const Link link = { .case_number = about->c->number, .sequence = row->sequence, .person = about->reader->id };
        if (has_buttons &&
            about->channel->type != CHANNEL_TELEGRAM) /* which has no room for it, and says who they are */
                return arena_textf(memory, TEXT_F "@" TEXT_F, TEXT_ARG(link_button(w->turn->reply_key, &link, memory)),
                                   TEXT_ARG(link.person));
        return has_buttons ? link_button(w->turn->reply_key, &link, memory)
                           : link_address(w->turn->reply_key, w->config->inbox.address, &link, memory);
}

Delivery *work_dress(const Work *w, const Subject *s, const Case *c, const Delivery *row)
{
        Arena *memory = s->memory;
        Delivery *d = arena_new_of(memory, Delivery);
        About *about = arena_new_of(memory, About);
        *about = (About){
                .config = w->config,
                .channel = config_channel(w->config, row->channel),
                .reader = work_reader(w, row),
                .response = s->response,
                .list = s->list,
                .digest = row->message == MESSAGE_DIGEST ? arena_new_of(memory, AboutDigest) : NULL,
                .count = s->list ? s->list->counts.pending
                         : row->message == MESSAGE_JOINED || row->message == MESSAGE_NO_SECOND_CALL ? row->occurrence
                                                                                                    : 0,
                .delay = wall_since(w->now, s->list ? s->list->counts.since : row->due_at),
        };
        if (about->digest && about->reader && w->config->digest.asks_receipts)
                about->reply_to = link_address(w->turn->reply_key, w->config->inbox.address,
                                               &(Link){ 0, row->occurrence, about->reader->id }, memory);
        if (c) {
                about_add_case(w, s, c, about);
                about->keeper_name = keeper_name(s, c, row);
                about->reply_to = reply_address(w, row, about, memory);
                about->thread = arena_text(memory, s->thread);
                about->undoes =
                        s->last_act && text_equal(s->last_act->event.by, row->recipient) ? s->last_act->sequence : 0;
        }
        *d = *row;
        d->id = id_of_row(row, about);
        d->memory = memory;
        d->about = about;
        d->recipient = arena_text(memory, row->recipient);
        d->channel = about->channel->name;
        d->note = arena_text(memory, row->note);
        d->language = arena_text(memory, row->language);
        d->instead_of = arena_text(memory, row->instead_of);
        d->changes = arena_text(memory, row->changes);
        d->detail = d->receipt = TEXT_NONE;
        return d;
}

void work_send(Work *w, const Subject *s, const Case *c, const Delivery *row)
{
        Delivery *d = work_dress(w, s, c, row);
        Arena *memory = arena_ref(s->memory);
        (void)config_ref(w->config); /* both are given back by delivery_free() */
        *w->deliveries_end = d;
        w->deliveries_end = &d->next;
        w->batch->delivery_count++;
        w->batch->delivery_bytes += arena_weigh(memory);
        d->bytes = arena_bytes(memory);
        channels_hand_out(w->turn->channels, d->channel);
        work_note(w, sent, d->row);
}

/* ---- operators -------------------------------------------------------------------------------------------------- */

static int tell_nowhere(Work *w, Delivery *row);

int work_tell_apart(Work *w, Delivery *row)
{
        const Channel *channel = channel_first(w, row);
        if (row->rung == 0 && row->case_number == 0) {
                row->rung = -1;
                row->occurrence = OCCURRENCE_OWN;
        }
        row->next_at = row->due_at;
        row->first_tried_at = row->ended_at = WALL_NONE;
        if (!channel)
                return row->message == MESSAGE_OPERATOR ? 0 : tell_nowhere(w, row);
        row->channel = channel->name;
        channels_expect(w->turn->channels, row->channel, row->next_at);
        return MIN_OF(store_delivery_add(w->store, row), 0);
}

int turn_send_link(Turn *turn, Text person, WallTime now)
{
        const Span pause = { 10 * SPAN_MINUTE.us }; /* one in that time, however often somebody asks */
        arena_reset(turn->scratch);
        Work w = work_alone(turn, turn->scratch, now);
        Delivery row = {
                .rung = -2,
                .occurrence = (int32_t)(now.us / pause.us),
                .recipient = person,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_LINK,
                .due_at = now,
        };
        int r = turn_begin(turn);
        if (r >= 0)
                r = work_tell_apart(&w, &row);
        return turn_end(turn, r);
}

static int operator_tell(Work *w, Text recipient, Text text)
{
        Delivery row = {
                .recipient = recipient,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_OPERATOR,
                .due_at = w->now,
                .note = text,
        };
        return work_tell_apart(w, &row);
}

int work_tell_operators(Work *w, Text text)
{
        int r = 0;
        for (size_t i = 0; i < w->config->operator_count && r >= 0; i++)
                r = operator_tell(w, w->config->operators[i], text);
        return r;
}

int work_tell_signal(Work *w, const Person *reader, WallTime at, Text text)
{
        Delivery row = {
                .recipient = reader->id,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_SIGNAL,
                .due_at = at,
                .note = text,
        };
        return work_tell_apart(w, &row);
}

/* False: it was known. */
static bool recipient_note(Work *w, const Delivery *row, bool is_troubled)
{
        Text trouble = arena_textf(w->arena, TEXT_F " " TEXT_F, TEXT_ARG(row->channel), TEXT_ARG(row->recipient));
        bool is_news = troubled_set(w->turn, trouble, is_troubled);
        if (is_news)
                news_say(w->turn, &(NewsItem){ NEWS_TROUBLED, { is_troubled }, trouble });
        return is_news;
}

/* Somebody cannot be reached over a channel that works: once until they can. */
static int recipient_trouble(Work *w, const Delivery *row, Text text)
{
        return recipient_note(w, row, true) ? work_tell_operators(w, text) : 0;
}

static int channel_save(Work *w, Text channel, bool is_host)
{
        const ChannelRow row = channels_row(w->turn->channels, channel, is_host, w->arena);
        return store_channel_save(w->store, &row);
}

/* A channel begins to fail: said once, whomever it was to reach and whatever the receiver answers each time, and again
 * when it is over. One that comes and goes is told of once an hour. */
static int channel_trouble(Work *w, Text channel, Text text)
{
        Text name;
        TroubleNews news = channels_trouble(w->turn->channels, channel, w->now, &name);
        if (news == TROUBLE_KNOWN)
                return 0;
        if (news == TROUBLE_OF_HOST)
                text = arena_textf(w->arena, TEXT_F ". It is all of " TEXT_F ": its other channels wait, too",
                                   TEXT_ARG(text), TEXT_ARG(host_text(name)));
        int r = channel_save(w, channel, news == TROUBLE_OF_HOST);
        return r < 0 ? r : work_tell_operators(w, text);
}

static int trouble_over(Work *w, const Channel *channel, HealthNews works)
{
        WallTime since = WALL_NEVER;
        Text name;
        int r = 0;
        while (r >= 0 && (name = channels_relief(w->turn->channels, channel->name, works, &since)).data)
                r = store_channel_forget(w->store, name);
        if (r < 0 || since.us == WALL_NEVER.us)
                return r;
        Text who = works == HEALTH_HOST_WORKS
                           ? host_text(channel->target)
                           : arena_textf(w->arena, "channel \"" TEXT_F "\"", TEXT_ARG(channel->name));
        return work_tell_operators(w, arena_textf(w->arena, TEXT_F " works again, %lld minutes after you were told",
                                                  TEXT_ARG(who),
                                                  (long long)(wall_since(w->now, since).us / SPAN_MINUTE.us)));
}

static int trouble(Work *w, const Delivery *row, bool is_of_target, Text text)
{
        return is_of_target ? channel_trouble(w, row->channel, text) : recipient_trouble(w, row, text);
}

/* ---- telling ---------------------------------------------------------------------------------------------------- */

/* The ladder waits for what becomes of it. */
static void ladder_wake(Work *w, const Delivery *row)
{
        if (is_owner_alert(row->message, row->why) && row->case_number > 0)
                work_wake(w, row->case_number);
}

/* So do the entries of a list. And what was too old has no ladder: it is on the next list if nobody has heard of it. */
static int fate_pass_on(Work *w, Delivery *row)
{
        ladder_wake(w, row);
        if (row->message == MESSAGE_TOO_OLD && row->state == DELIVERY_FAILED && !work_channel_after(w, row) &&
            config_channel(w->config, row->channel))
                return work_entry_release(w, row, HOLD_UNASKED);
        return row->message == MESSAGE_LIST ? work_sweep_ask(w, row, DELIVERY_PENDING) : 0;
}

/* Nobody can be reached this way: kept as failed, so that the ladder goes on and an operator hears of it. */
static int tell_nowhere(Work *w, Delivery *row)
{
        row->channel = TEXT("");
        delivery_end(row, DELIVERY_FAILED, w->now);
        row->detail = TEXT("no channel works for this recipient");
        int r = store_delivery_add(w->store, row);
        if (r <= 0)
                return r;
        ladder_wake(w, row);
        return recipient_trouble(w, row,
                                 arena_textf(w->arena, "\"" TEXT_F "\" cannot %s of theirs works",
                                             TEXT_ARG(row->recipient),
                                             row->message == MESSAGE_DIGEST ? "get their digest: no mail channel"
                                                                            : "be told of a case: no channel"));
}

/* After an outage a thousand of them are late: people and receivers get them one after the other, the oldest first. */
static bool is_of_a_crowd(const Delivery *row)
{
        return row->late.us >= SPAN_MINUTE.us && row->message != MESSAGE_ALERT;
}

/* An update that still waits for its channel when the next one is decided. There is one at most, on one channel or
 * several: the next one speaks of its answers, too. */
static int news_gather(Work *w, Delivery *next)
{
        enum {
                NEWEST = 64
        };
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = next->case_number, .limit = NEWEST };
        int count = store_deliveries(w->store, &filter, w->arena, &rows), r = MIN_OF(count, 0);
        int32_t missed = 0;
        for (int i = 0; i < count && r >= 0; i++) {
                Delivery *row = &rows[i];
                if (row->message != next->message || row->state != DELIVERY_PENDING ||
                    !text_equal(row->recipient, next->recipient) || work_is_out(w, row->row))
                        continue;
                missed = row->occurrence;
                delivery_end(row, DELIVERY_DROPPED, w->now);
                r = store_delivery_save(w->store, row);
        }
        next->occurrence += missed;
        return r;
}

static Text note_of(const Work *w, const Subject *s, Text recipient)
{
        const Person *reader = roster_person(&w->config->roster, recipient, w->now),
                     *sayer = roster_person(&w->config->roster, s->sayer, w->now);
        const Language *language = reader ? language_find(reader->language) : NULL;
        if (!s->saying)
                return s->note;
        Text who = sayer ? sayer->name : text_from(phrase(language, PHRASE("an administrator")));
        return arena_capital(w->arena, phrase_with(w->arena, language, s->saying, { "who", who }, { "what", s->note }));
}

/* A pager is for calls that are wanted: what asks for none goes to its reader's next channel, if they have one. */
static const Channel *channel_for(const Work *w, const Case *c, const Delivery *row)
{
        const Channel *first = channel_first(w, row);
        if (!first || first->type != CHANNEL_PAGERDUTY || !is_postscript(row->message) || c->state == CASE_OPEN)
                return first;
        const Channel *next = work_channel_after(w, &(Delivery){ .recipient = row->recipient, .channel = first->name });
        return next ? next : first;
}

/* A postscript is no step of a ladder, which a silence holds by itself: it waits for the end that is known now. */
static WallTime silence_end(const Work *w, const Case *c)
{
        Case open = *c;
        open.state = CASE_OPEN;
        const Silence *silence = silence_find(w->turn->silences, &w->config->roster, &open, w->now);
        return silence ? silence->until : WALL_NONE;
}

/* Its owner has been asked to call, and must hear at once that they need not. */
static bool is_relief(const Case *before, const Case *c)
{
        for (size_t i = 0; i < before->steps.count; i++)
                if (is_owner_alert(before->steps.items[i].message, before->steps.items[i].why))
                        return false;
        return before->steps.count > 0 && c->state == CASE_CLOSED;
}

int work_tell(Work *w, Subject *s, const Case *c, const Delivery *told)
{
        Delivery row = *told;
        if (is_postscript(row.message) && !is_relief(&s->c, c))
                row.due_at = wall_later(row.due_at, silence_end(w, c));
        row.next_at = wall_later(row.due_at, w->now);
        if (row.rung < 0)
                row.note = note_of(w, s, row.recipient);
        int r = row.message == MESSAGE_JOINED || is_postscript(row.message) ? news_gather(w, &row) : 0;
        if (r < 0)
                return r;
        const Channel *channel = channel_for(w, c, &row);
        if (!channel)
                return tell_nowhere(w, &row);
        row.channel = channel->name;
        if (is_of_a_crowd(&row))
                row.next_at = channels_late_at(w->turn->channels, channel, w->now);
        r = store_delivery_add(w->store, &row);
        if (r <= 0)
                return r; /* 0: promise S4, it was decided before */
        bool is_away = absence_at(w->turn->absences, row.recipient, w->now);
        r = row.due_at.us <= w->now.us && !is_away ? work_gate(w, s, c, &row) : 0;
        if (r < 0 || row.list > 0)
                return r;
        bool is_now = row.next_at.us <= w->now.us && !is_away && batch_room(w->batch) > 0 &&
                      channels_has_room(w->turn->channels, row.channel, w->now);
        if (!is_now) {
                channels_expect(w->turn->channels, row.channel, row.next_at);
                return 0;
        }
        r = w->batch->is_played ? 0 : subject_answer(w, s);
        if (r >= 0)
                r = subject_link(w, s, c);
        if (r >= 0)
                r = subject_credit(w, s, c, &row);
        if (r >= 0)
                work_send(w, s, c, &row);
        return r;
}

/* ---- results ---------------------------------------------------------------------------------------------------- */

/* Nothing more to say: the customer was reached, the case opened again or changed hands since it was decided, or what
 * is asked about was kept. It was with a transport then, or a crash has brought it back. */
bool work_is_over(const Work *w, const Case *c, const Delivery *row)
{
        if (case_is_forgotten(c) && row->sequence < c->sequence)
                return true;
        if (row->message == MESSAGE_ANSWER || row->changes.data)
                return row->changes.data && work_change_is_old(w, c, row);
        if (is_of_follow_up(row->message))
                return row->message != MESSAGE_COMMITMENT_SETTLED && !follow_up_find(c->follow_ups, row->occurrence);
        if (is_postscript(row->message)) /* but for an alert since, which has said it */
                return c->state == CASE_OPEN && row->epoch != c->epoch &&
                       (!wall_is_set(c->told_at) || wall_before(row->due_at, c->told_at) ||
                        !text_equal(row->recipient, c->owner));
        if (row->message == MESSAGE_WIN_UNDONE)
                return text_is(c->outcome, outcome_text(OUTCOME_RECOVERED));
        if (work_is_win(w, row) && !text_equal(row->note, c->outcome))
                return true;
        bool is_plea = row->message == MESSAGE_HELP_NEEDED && row->rung < 0 && c->state == CASE_CONTACTED;
        bool is_news = row->message == MESSAGE_CONTACTED || row->message == MESSAGE_CLOSED || is_plea;
        if (row->epoch != c->epoch || (c->state != CASE_OPEN && !is_news))
                return true;
        bool is_owners = row->why == RECIPIENT_OWNER && !is_news && row->message != MESSAGE_CLAIMED;
        return is_owners && !c->owner_is_group &&
               !text_equal(row->instead_of.data ? row->instead_of : row->recipient, c->owner);
}

const Channel *work_channel_after(const Work *w, const Delivery *row)
{
        const Person *reader = work_reader(w, row);
        return reader ? channel_next(w, reader, row->message, row->channel) : NULL;
}

/* The same message on the person's next channel. */
static int fall_over(Work *w, Delivery *row)
{
        const Channel *next = work_channel_after(w, row);
        row->fell_over = true;
        if (!next)
                return 0;
        Delivery other = *row;
        other.row = 0;
        other.channel = next->name;
        other.state = DELIVERY_PENDING;
        other.next_at = w->now;
        other.first_tried_at = other.ended_at = WALL_NONE;
        other.attempts = other.fate.code = 0;
        other.detail = TEXT_NONE;
        other.fell_over = false;
        if (other.hold == HOLD_NONE && other.message != MESSAGE_LIST) /* that channel has a gate of its own */
                other.hold = HOLD_UNASKED;
        channels_expect(w->turn->channels, other.channel, w->now);
        return MIN_OF(store_delivery_add(w->store, &other), 0);
}

int work_withdraw(Work *w, Withdrawal withdrawal)
{
        if (w->turn->out.count + w->sent_count == 0 && !instance_others_send(w->turn->instance))
                return 0;
        int r = store_delivery_last(w->store, &withdrawal.up_to);
        batch_withdraw(w->batch, withdrawal);
        news_withdraw(w->turn, &withdrawal);
        return r;
}

/* Also a change that cannot be made: its message was deleted, or is too old. Nobody misses it. */
static int result_withdrawn(Work *w, Delivery *row)
{
        if (row->state != DELIVERY_PENDING)
                return 0;
        delivery_end(row, DELIVERY_DROPPED, w->now);
        return store_delivery_save(w->store, row);
}

static int result_accepted(Work *w, Delivery *row, const Delivery *sent)
{
        delivery_end(row, DELIVERY_ACCEPTED, w->now);
        if (w->turn->troubled_count > 0)
                (void)recipient_note(w, row, false);
        int r = store_delivery_save(w->store, row);
        if (r >= 0)
                r = work_catch_up(w, sent, row);
        const bool is_late = instance_is_late(w->turn->instance, row->row);
        if (r >= 0 && (sent->was_kept || is_late) && sent->about->reader && sent->about->reader->channel_count > 1) {
                const MessageKey key = { sent->row, sent->epoch, sent->rung, sent->occurrence, sent->recipient };
                r = store_delivery_drop_others(w->store, row, w->now);
                if (r >= 0)
                        r = work_withdraw(w, (Withdrawal){ .case_number = row->case_number, .accepted = key });
        }
        const Case *c = sent->about->c;
        bool may_be_held = number_set_has(&w->turn->held, row->case_number) || (c && c->is_held) || is_late;
        if (r >= 0 && (may_be_held || row->message == MESSAGE_LIST))
                r = fate_pass_on(w, row);
        return r;
}

/* For what is kept beside the case, and is not erased with it: a mail server's own words may quote the message. */
static Text trouble_words(const Work *w, const Delivery *row)
{
        if (row->fate.detail[0])
                return text_from(row->fate.detail);
        bool is_of_login = row->fate.code / 10 == 53; /* it has not seen the message then */
        bool is_quoted = row->fate.code >= 400 && !is_of_login && is_mail(w, row->channel);
        return is_quoted ? arena_textf(w->arena, "SMTP %d", row->fate.code) : row->detail;
}

int work_fail(Work *w, Delivery *row, bool is_of_target, bool has_ended)
{
        if (row->changes.data)
                return result_withdrawn(w, row);
        delivery_end(row, DELIVERY_FAILED, w->now);
        Text words = trouble_words(w, row);
        int r = row->fell_over || has_ended ? 0 : fall_over(w, row);
        if (r >= 0)
                r = store_delivery_save(w->store, row);
        if (r >= 0)
                r = trouble(w, row, is_of_target,
                            arena_textf(w->arena, "channel \"" TEXT_F "\" failed for \"" TEXT_F "\": " TEXT_F,
                                        TEXT_ARG(row->channel), TEXT_ARG(row->recipient), TEXT_ARG(words)));
        return r < 0 ? r : fate_pass_on(w, row);
}

static int result_gone(Work *w, Delivery *row, bool has_ended)
{
        int r = store_address_lose(w->store, row->channel, row->recipient, w->now, trouble_words(w, row));
        if (r < 0)
                return r;
        Turn *turn = w->turn;
        Arena *memory = turn->disabled_memory;
        news_stale(turn, STALE_ADDRESSES);
        turn->disabled =
                arena_grow(memory, turn->disabled, turn->disabled_count, &turn->disabled_capacity, sizeof(LostAddress));
        turn->disabled[turn->disabled_count++] =
                (LostAddress){ arena_text(memory, row->channel), arena_text(memory, row->recipient) };
        return work_fail(w, row, false, has_ended);
}

/* Patience is at its end: the next channel is asked as well, while this one goes on being tried. */
static int patience_lost(Work *w, Delivery *row, bool is_of_target, Span tried)
{
        Text words = trouble_words(w, row);
        int r = fall_over(w, row);
        if (r >= 0)
                r = trouble(w, row, is_of_target,
                            arena_textf(w->arena, "channel \"" TEXT_F "\" has not worked for %lld minutes: " TEXT_F,
                                        TEXT_ARG(row->channel), (long long)(tried.us / 60000000), TEXT_ARG(words)));
        return r < 0 ? r : fate_pass_on(w, row);
}

/* It stays pending: until its delay is over, but not longer than until the next channel is due. */
static int delivery_wait(Work *w, Delivery *row, const Channel *channel, bool is_of_target, Span delay)
{
        row->first_tried_at = wall_earlier(row->first_tried_at, w->now); /* not by a clock that ran ahead */
        Span tried = wall_since(w->now, row->first_tried_at);
        bool loses_patience = tried.us >= channel->patience.us && !row->fell_over;
        row->next_at = wall_add(w->now, delay);
        if (!row->fell_over && !loses_patience)
                row->next_at = wall_earlier(row->next_at, wall_add(row->first_tried_at, channel->patience));
        channels_expect(w->turn->channels, row->channel, row->next_at);
        int r = loses_patience ? patience_lost(w, row, is_of_target, tried) : 0;
        return r < 0 ? r : store_delivery_save(w->store, row);
}

/* How long it may still be tried. A clock in doubt ends nothing, one that ran ahead counts from now. */
static Span time_left(const Work *w, Delivery *row, const Channel *channel)
{
        row->first_tried_at = wall_earlier(row->first_tried_at, w->now);
        return work_holds(w) ? channel->give_up : wall_since(wall_add(row->first_tried_at, channel->give_up), w->now);
}

static int result_temporary(Work *w, Delivery *row, const Channel *channel, bool has_ended)
{
        const Fate *fate = &row->fate;
        if (has_ended) {
                delivery_end(row, DELIVERY_DROPPED, w->now);
                return store_delivery_save(w->store, row);
        }
        if (time_left(w, row, channel).us <= 0)
                return work_fail(w, row, fate->is_of_target, false);
        Span delay = retry_delay(row->attempts, fate->retry_after, delivery_chance(row));
        return delivery_wait(w, row, channel, fate->is_of_target, delay);
}

int work_put_off(Work *w, Delivery *row)
{
        const Channel *channel = config_channel(w->config, row->channel);
        if (!channel)
                return 0;
        if (!wall_is_set(row->first_tried_at))
                row->first_tried_at = w->now;
        if (row->attempts == 0)
                row->detail = TEXT("not tried yet: the channel does not work");
        Span left = time_left(w, row, channel);
        if (left.us <= 0)
                return work_fail(w, row, true, false);
        return delivery_wait(w, row, channel, true, (Span){ MIN_OF(left.us, PUT_OFF.us) });
}

/* It was dropped while it was with a transport, or there is nothing more to say. */
static int delivery_has_ended(Work *w, const Delivery *row, bool *ret)
{
        Case c;
        *ret = row->state != DELIVERY_PENDING;
        if (*ret || row->case_number == 0)
                return 0;
        int r = store_case_load(w->store, row->case_number, w->arena, &c);
        if (r >= 0)
                *ret = work_is_over(w, &c, row);
        return r == -ENOENT ? 0 : r;
}

static int result_refused(Work *w, Delivery *row, const Channel *channel)
{
        bool has_ended;
        int r = delivery_has_ended(w, row, &has_ended);
        if (r < 0)
                return r;
        if (row->fate.kind == FATE_TEMPORARY)
                return result_temporary(w, row, channel, has_ended);
        return row->fate.kind == FATE_GONE ? result_gone(w, row, has_ended)
                                           : work_fail(w, row, row->fate.is_of_target, has_ended);
}

/* What the loop has learnt from it already: who is told, what a restart has to know, and what may go out again. */
static int result_news(Work *w, const Delivery *sent)
{
        HealthNews news = sent->fate.health;
        if (news == HEALTH_CHANNEL_BREAKS || news == HEALTH_HOST_BREAKS)
                return channel_save(w, sent->channel, news == HEALTH_HOST_BREAKS);
        if (news != HEALTH_SAME)
                channels_wake(w->turn->channels, sent->channel, news, w->now);
        return news == HEALTH_HOST_WORKS || sent->fate.kind == FATE_ACCEPTED
                       ? trouble_over(w, sent->about->channel, news)
                       : 0;
}

/* One that is accepted at once is as it was sent; of others the store may know more. */
static int result_row(Work *w, const Delivery *sent, Delivery *ret)
{
        *ret = *sent;
        int r = sent->attempts > 0 || sent->fate.kind != FATE_ACCEPTED || instance_is_late(w->turn->instance, sent->row)
                        ? store_delivery_load(w->store, sent->row, w->arena, ret)
                        : 0;
        ret->id = sent->id;
        ret->fate = sent->fate;
        ret->attempts = sent->attempts + 1;
        Case c = { 0 };
        if (r >= 0 && sent->fate.said[0] && sent->case_number > 0 && work_forgets(w))
                r = store_case_load(w->store, sent->case_number, w->arena, &c);
        /* the receiver's own words only where they will be erased with the customer */
        bool may_quote = sent->case_number > 0 ? !case_is_forgotten(&c) : sent->message == MESSAGE_OPERATOR;
        ret->detail = text_from(sent->fate.said[0] && may_quote ? sent->fate.said : sent->fate.detail);
        ret->receipt = sent->fate.receipt[0] && !sent->changes.data ? text_from(sent->fate.receipt) : TEXT_NONE;
        if (!wall_is_set(ret->first_tried_at))
                ret->first_tried_at = w->now;
        return r;
}

/* Others have taken the message over meanwhile. Only that it has arrived is still true, and not of a list that has grown. */
static int result_late(Work *w, const Delivery *sent)
{
        Delivery row;
        ListCounts counts;
        const AboutList *list = sent->about->list;
        if (sent->fate.kind != FATE_ACCEPTED)
                return 0;
        int r = result_row(w, sent, &row);
        if (r >= 0 && list)
                r = store_list_counts(w->store, sent->occurrence, &counts);
        if (r < 0 || row.state == DELIVERY_ACCEPTED || (list && counts.entries != list->counts.entries))
                return r;
        news_stale(w->turn, STALE_LANES);
        return result_accepted(w, &row, sent);
}

int work_result(Work *w, const Delivery *sent)
{
        Delivery row;
        work_note(w, returned, sent->row);
        int r = result_news(w, sent);
        if (r < 0 || delivery_is_untried(sent))
                return r;
        if (instance_is_late(w->turn->instance, sent->row))
                return result_late(w, sent);
        if (sent->fate.kind == FATE_WITHDRAWN) {
                r = store_delivery_load(w->store, sent->row, w->arena, &row);
                if (r >= 0 && sent->fate.detail[0])
                        row.detail = text_from(sent->fate.detail);
                return r < 0 ? r : result_withdrawn(w, &row);
        }
        r = result_row(w, sent, &row);
        if (r < 0)
                return r;
        return sent->fate.kind == FATE_ACCEPTED ? result_accepted(w, &row, sent)
                                                : result_refused(w, &row, sent->about->channel);
}

/* A channel that is no longer in the configuration: the next one, as after a failure. */
int work_lose_channel(Work *w, Delivery *row)
{
        row->detail = TEXT("the channel is no longer in the configuration");
        if (row->changes.data)
                return result_withdrawn(w, row);
        delivery_end(row, DELIVERY_FAILED, w->now);
        int r = row->fell_over ? 0 : fall_over(w, row);
        if (r >= 0)
                r = store_delivery_save(w->store, row);
        if (r >= 0)
                r = recipient_trouble(w, row,
                                      arena_textf(w->arena,
                                                  "channel \"" TEXT_F "\" is no longer in the configuration, but was "
                                                  "to reach \"" TEXT_F "\"",
                                                  TEXT_ARG(row->channel), TEXT_ARG(row->recipient)));
        return r < 0 ? r : fate_pass_on(w, row);
}

/* ---- mail from people --------------------------------------------------------------------------------------------- */

/* Who writes a mail is answered by mail, who presses a button in that chat. */
static const Channel *channel_of_type(const Work *w, const Person *reader, ChannelType type)
{
        for (size_t i = 0; i < reader->channel_count; i++) {
                const Channel *channel = config_channel(w->config, reader->channels[i]);
                if (channel && channel->type == type && !work_is_disabled(w, channel->name, reader->id))
                        return channel;
        }
        return channel_next(w, reader, MESSAGE_ANSWER, TEXT_NONE);
}

static int answer_add(const Work *w, const Person *reader, int64_t case_number, ChannelType type, Text key, Text words)
{
        Case c;
        const Channel *channel = reader ? channel_of_type(w, reader, type) : NULL;
        int r = channel ? store_case_load(w->store, case_number, w->arena, &c) : -ENOENT;
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        CaseId id = id_of_case(WALL_NONE, key, TEXT("mail"));
        Delivery row = {
                .case_number = case_number,
                .epoch = c.epoch,
                .rung = -(1 << 30), /* of no event ... */
                .occurrence =
                        id.bytes[12] << 16 | id.bytes[13] << 8 | id.bytes[14], /* ... but of their answer: heard once */
                .sequence = c.sequence,
                .recipient = reader->id,
                .channel = channel->name,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_ANSWER,
                .due_at = w->now,
                .next_at = w->now,
                .note = words,
        };
        channels_expect(w->turn->channels, row.channel, w->now);
        return MIN_OF(store_delivery_add(w->store, &row), 0);
}

int turn_answer(Turn *turn, int64_t case_number, Text person, ChannelType type, Text key, Text words, WallTime now)
{
        arena_reset(turn->scratch);
        const Work w = work_alone(turn, turn->scratch, now);
        int r = turn_begin(turn);
        if (r >= 0)
                r = answer_add(&w, roster_person(&turn->config->roster, person, now), case_number, type, key, words);
        return turn_end(turn, r);
}

/* The newest mail that has left for them. */
static int bounce_take(Work *w, int64_t case_number, Text person, Text detail)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = case_number, .limit = 64 };
        int count = store_deliveries(w->store, &filter, w->arena, &rows);
        for (int i = 0; i < count; i++) {
                Delivery *row = &rows[i];
                bool is_here = row->state == DELIVERY_PENDING && !work_is_out(w, row->row);
                if (!text_equal(row->recipient, person) || !is_mail(w, row->channel) || is_here || row->list > 0)
                        continue;
                if (row->state == DELIVERY_PENDING) /* the other server was faster than our store */
                        return -EAGAIN;
                if (row->state != DELIVERY_ACCEPTED)
                        continue;
                Case c;
                int r = store_case_load(w->store, case_number, w->arena, &c);
                row->fate.kind = FATE_GONE;
                row->detail = detail;
                delivery_end(row, DELIVERY_FAILED, w->now);
                if (r >= 0)
                        r = store_delivery_come_back(w->store, row);
                return r < 0 ? r : result_gone(w, row, work_is_over(w, &c, row));
        }
        return MIN_OF(count, 0);
}

int turn_bounce(Turn *turn, int64_t case_number, Text person, Text detail, WallTime now)
{
        arena_reset(turn->scratch);
        Work w = work_alone(turn, turn->scratch, now);
        int r = turn_begin(turn);
        if (r >= 0)
                r = bounce_take(&w, case_number, person, detail);
        return turn_end(turn, r);
}
