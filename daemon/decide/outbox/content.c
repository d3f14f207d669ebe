/* content.c - collects what a notification is about, so that the event loop can word it without the database. */
#include "access/link_address.h"
#include "case/delivery_key.h"
#include "deliver/link.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"
#include "outbox/rejected_words.h"
#include "outbox/state.h"
#include "roster/person_label.h"
#include "stats/ledger.h"
#include "store/id.h"
#include "text/grapheme.h"
#include "txn/situation.h"

enum {
        MERGED_NOTES_BYTES = 2000
};

/* Returns the name of the owner's manager. For an owner who is their own manager, it names whoever a request for
 * help would go to. */
static Text manager_name(const Txn *tx, const LadderScene *scene)
{
        const Person *manager =
                roster_person(scene->roster, roster_manager(scene->roster, scene->owner, tx->now), tx->now);
        if (manager && manager == scene->owner.person) {
                const StepList above = ladder_tell_above(scene, MESSAGE_HELP_NEEDED, tx->arena);
                manager = above.count > 0 ? roster_person(scene->roster, above.items[0].recipient, tx->now) : NULL;
        }
        return manager ? manager->name : TEXT_NONE;
}

static Text owner_name(const Txn *tx, const Case *c)
{
        const Party owner = roster_party(&tx->config->roster, c->owner, tx->now);
        return party_is_somebody(owner) ? party_name(owner) : TEXT_NONE;
}

static Text follow_up_assignee_name(const Subject *s, const Case *c, const Delivery *row)
{
        const FollowUp *f = delivery_follow_up(c, row);
        Party keeper = f ? roster_party(s->scene.roster, f->who, s->scene.now) : (Party){ 0 };
        return party_is_somebody(keeper) ? party_name(keeper) : TEXT_NONE;
}

/* Returns when the owner would next be reminded if she recorded an attempt now. */
static WallTime next_reminder_time(const Subject *s, const Case *c)
{
        const WallTime retry_at = ladder_early_retry_time(&s->scene, c, s->scene.now);
        return wall_is_set(retry_at) ? retry_at : ladder_pause_end(&s->scene);
}

static void about_add_case(const Txn *tx, const Subject *s, const Case *c, About *about)
{
        Arena *arena = s->memory;
        Case *copy = arena_new_of(arena, Case);
        Policy *policy = arena_new_of(arena, Policy);
        *copy = case_copy(arena, c);
        /* A survey's alert has the latest value already. If the lookup fails, the message shows the case's own. */
        if (c->state == CASE_CLOSED || source_is_manual(c->source))
                (void)!case_value_resolve(tx->store, tx->config, copy);
        /* An archived policy's strings live as long as the session, and a current one's as long as the Config. */
        *policy = *s->policy;
        about->c = copy;
        about->policy = policy;
        about->credit = s->credit;
        about->handover = s->handover;
        about->next_steps = s->next_steps;
        about->occasion = s->occasion;
        about->owner_name = party_name(s->scene.owner);
        about->manager_name = manager_name(tx, &s->scene);
        about->told_at = c->told_at;
        if (c->state == CASE_OPEN)
                about->next_at = next_reminder_time(s, c);
}

/* Returns why the message goes to somebody else than it was meant for. */
static CoverWhy cover_reason(const Txn *tx, const Delivery *row)
{
        if (!row->instead_of.data)
                return COVER_NONE;
        const CoverWhy cover = recipient_message_cover_reason(tx, row, row->instead_of, tx->now);
        if (cover != COVER_NONE)
                return cover;
        return absence_until_return(session_absences(tx->session), row->instead_of, tx->now) ? COVER_AWAY
                                                                                             : COVER_DAY_OFF;
}

/* Lists the members of the owning group for whom a team channel gets this one message: see
 * team_message_is_duplicate(). If a colleague has claimed the case, the group is the one that had it before. */
static void about_add_team_channel_peers(const Txn *tx, const Subject *s, const Delivery *row, About *about)
{
        const Case *c = about->c;
        const Group *group = about->channel->is_team
                                     ? roster_group(&tx->config->roster, c->owner_is_group ? c->owner : s->c.owner)
                                     : NULL;
        if (!group || row->why != RECIPIENT_OWNER || !group_has(group, row->recipient) ||
            text_equal(row->recipient, c->owner))
                return;
        about->peers = arena_array(s->memory, const Person *, group->member_count);
        for (size_t i = 0; i < group->member_count; i++) {
                Delivery theirs = *row;
                theirs.recipient = group->members[i];
                if (!text_equal(theirs.recipient, c->owner) &&
                    recipient_cover_reason(tx, theirs.recipient, tx->now) == COVER_NONE &&
                    outbox_first_channel(tx, &theirs) == about->channel)
                        about->peers[about->peer_count++] = txn_recipient(tx, &theirs);
        }
}

/* Returns the message's stable ID. Without a case, as for a list or a notice to operators, the ID is derived from
 * the content and the time, never from the row number, which a restored backup would reuse. A list that has grown
 * since its last attempt gets a new ID, so that a receiver does not discard it as a duplicate. */
static CaseId delivery_stable_id(const Delivery *row, const About *about)
{
        CaseId said =
                about->c ? about->c->id
                         : id_of_case(row->due_at, about->response ? about->response->id : row->note, row->recipient);
        int32_t occurrence = about->c ? row->occurrence : about->list ? (int32_t)about->list->counts.entries : 0;
        /* A restore reuses occurrence numbers for other changes, so the ID includes the due time. */
        if (row->message == MESSAGE_SYNC)
                return id_of_delivery(said, (int32_t)(row->due_at.us & INT32_MAX), row->rung, occurrence,
                                      row->recipient, row->channel);
        return id_of_delivery(said, row->epoch + (about->list ? row->sequence : 0), row->rung, occurrence,
                              row->recipient, row->channel);
}

static void about_add_address_change(const Txn *tx, const Delivery *row, About *about)
{
        if (about->channel->is_team) {
                const AddressChange *departure = address_change_of_team(tx->session, about->channel->name, tx->arena);
                about->links_from = departure ? departure->links_from : WALL_NONE;
                return;
        }

        const AddressChange *change = about->customer ? NULL : address_change_of(tx->session, about->reader);
        if (!change)
                return;
        const bool edits_earlier_message = row->changes.data && wall_before(row->due_at, change->changed_at);
        about->links_from = change->links_from;
        about->is_former_address = edits_earlier_message || address_is_former(tx->session, about->reader);
}

/* Returns a time that is on the right side of the reader's change of address, even if the clock was set back. */
static WallTime button_issue_time(const Txn *tx, const About *about)
{
        const AddressChange *change = address_change_of(tx->session, about->reader);
        if (!change)
                return tx->now;
        return about->is_former_address ? wall_sub(change->changed_at, SPAN_SECOND)
                                        : wall_later(tx->now, change->changed_at);
}

/* Returns the signed reply address or button token, which identifies the case and the person who replies; absent if
 * the message takes no reply. */
static Text reply_address_or_button_token(const Txn *tx, const Delivery *row, const About *about, Arena *memory)
{
        bool has_buttons = about->channel->has_buttons;
        const bool can_receive_reply = has_buttons || tx->config->inbox.address.data;
        if (!can_receive_reply || about->channel->is_team || tx->batch->is_played)
                return TEXT_NONE;
        if (!about->reader || !about->c)
                return TEXT_NONE;
        const Link link = { .case_number = about->c->number,
                            .sequence = row->sequence,
                            .key = has_buttons || about->customer
                                           ? person_key(about->reader)
                                           : reply_address_signer(tx->session, about->reader, memory),
                            .id = about->c->id,
                            .issued_at = has_buttons ? button_issue_time(tx, about) : WALL_NONE };
        if (!has_buttons)
                return link_address(session_reply_key(tx->session), tx->config->inbox.address, &link, memory);
        Text token = link_button(session_reply_key(tx->session), &link, memory);
        /* Such a channel identifies the reader itself, and has no room for their ID. */
        bool knows_reader = about->channel->driver->replies == REPLIES_BY_POLLING;
        return knows_reader ? token : arena_join(memory, token, TEXT("@"), link.key);
}

/* Returns the delivery's note with its quotation replaced by a placeholder. A stored note is one sentence that ends
 * with the quotation, or with a commitment followed by the quotation in parentheses. */
static Text note_without_quotation(const Delivery *d, Text quoted, bool is_team)
{
        const Text note = d->note, reason = arena_join(d->memory, TEXT("("), quoted, TEXT(")"));
        const char *quote = memmem(note.data, note.len, "“", sizeof("“") - 1);
        size_t kept = note.len;
        if (quoted.len > 0 && text_ends(note, quoted))
                kept = note.len - quoted.len;
        else if (is_team && text_ends(note, reason))
                kept = note.len - reason.len;
        else if (quote)
                kept = (size_t)(quote - note.data);
        else if (quoted.len > 0)
                kept = 0;
        const char *instead = is_team ? NOTE_HIDDEN_FROM_TEAM : PHRASE("(The text is not shown here.)");
        return kept == note.len ? note
                                : arena_join(d->memory, (Text){ note.data, kept },
                                             text_from(phrase(delivery_language(d), instead)));
}

static bool note_may_quote(const Delivery *d)
{
        if (!d->note.data || delivery_is_of_step(d))
                return false;
        return message_has(d->message, KIND_SHOWS_NOTE) && d->message != MESSAGE_ANSWER && d->message != MESSAGE_SHIFT;
}

/* Removes what a mail server's filter may have objected to. The contact details stay, so that the reader can call. */
static void rejected_quotations_remove(const Subject *s, Delivery *d, About *about)
{
        Occasion *occasion = &about->occasion;
        if (note_may_quote(d))
                d->note = note_without_quotation(d, occasion->note, false);
        d->merged_notes = TEXT_NONE;
        if (about->next_steps.data)
                about->next_steps = s->unquoted_next_steps;
        occasion->note = occasion->latest_note = occasion->message = occasion->excerpt = TEXT_NONE;
        rejected_words_remove(d, about);
}

/* Removes what recipient_quoting() does not allow. */
static void quotations_remove(const Subject *s, Delivery *d, About *about, Quoting quoting)
{
        Occasion *occasion = &about->occasion;
        const bool is_team = quoting == QUOTING_WITHOUT_NOTES || quoting == QUOTING_WITHOUT_MESSAGES;
        const bool has_note = note_may_quote(d);
        const bool is_no = occasion->is_from_customer && occasion->kind == EVENT_REJECT;
        if (has_note && is_no && quoting == QUOTING_WITHOUT_MESSAGES)
                d->note = text_from(
                        phrase(delivery_language(d), PHRASE("The customer says the problem is not resolved.")));
        else if (has_note && (quoting != QUOTING_WITHOUT_NOTES || !occasion->is_from_customer))
                d->note = note_without_quotation(d, occasion->note, is_team && !occasion->is_from_customer);
        d->merged_notes = occasion->latest_note = TEXT_NONE;
        if (quoting == QUOTING_WITHOUT_MESSAGES) {
                about->next_steps = s->unquoted_next_steps;
                occasion->message = occasion->excerpt = TEXT_NONE;
                occasion->quoted_event = 0;
        }
        if (is_team)
                return;
        const FollowUpList work = about->c->follow_ups; /* This is the message's own copy, so it may be changed. */
        for (size_t i = 0; i < work.count && quoting == QUOTING_NONE; i++)
                if (work.items[i].what.data)
                        work.items[i].what =
                                text_from(phrase(delivery_language(d), PHRASE("(The text is not shown here.)")));
        about->is_restricted =
                d->message != MESSAGE_CLAIMED; /* A claim's webhook may need the customer's ID to close a task. */
        about->occasion = (Occasion){ .author = occasion->author,
                                      .attempts = occasion->attempts,
                                      .own_work = occasion->own_work,
                                      .follow_up_work = occasion->follow_up_work };
        about->next_steps = about->handover = TEXT_NONE;
        if (!about->response)
                return;
        Response *r = arena_new_of(d->memory, Response);
        *r = *about->response;
        r->values[FIELD_COMMENT] = r->values[FIELD_PHONE] = r->values[FIELD_EMAIL] = (Value){ VALUE_UNKNOWN };
        about->response = r;
}

/* Returns how many entries or responses the message reports, or 0 if its kind has no count. */
static int64_t message_item_count(const Subject *s, const Delivery *row)
{
        if (s->list)
                return s->list->counts.pending;
        if (row->message == MESSAGE_JOINED || row->message == MESSAGE_NO_SECOND_CALL)
                return delivery_further_response_count(row);
        return 0;
}

Delivery *outbox_prepare(const Txn *tx, const Subject *s, const Case *c, const Delivery *row)
{
        Arena *memory = s->memory;
        Delivery *d = arena_new_of(memory, Delivery);
        About *about = arena_new_of(memory, About);
        *about = (About){
                .config = tx->config,
                .channel = config_channel(tx->config, row->channel),
                .reader = s->customer ? &s->customer->reader : txn_recipient(tx, row),
                .customer = s->customer,
                .response = s->response,
                .linked = s->linked,
                .list = s->list,
                .digest = delivery_is_filled_by_reader(row) ? arena_new_of(memory, AboutDigest) : NULL,
                .count = message_item_count(s, row),
                .delay = wall_since(tx->now, s->list ? s->list->counts.since : row->due_at),
        };
        about_add_address_change(tx, row, about);
        if (row->message == MESSAGE_DIGEST && about->reader && tx->config->digest.asks_receipts)
                about->reply_to =
                        link_address(session_reply_key(tx->session), tx->config->inbox.address,
                                     &(Link){ 0, delivery_digest_number(row), .key = person_key(about->reader),
                                              .id = link_id(row->due_at, person_key(about->reader)) },
                                     memory);
        const bool is_list_or_review = s->list || row->message == MESSAGE_REVIEW;
        if (is_list_or_review && about->reader && about->channel->driver->is_mail && tx->config->inbox.address.data)
                about->reply_to = link_address(/* This address only identifies bounces. */
                                               session_reply_key(tx->session), tx->config->inbox.address,
                                               &(Link){ 0, (int32_t)row->row, .key = person_key(about->reader),
                                                        .id = link_id(row->due_at, person_key(about->reader)) },
                                               memory);
        if (c) {
                about_add_case(tx, s, c, about);
                about_add_team_channel_peers(tx, s, row, about);
                about->keeper_name = follow_up_assignee_name(s, c, row);
                about->reply_to = reply_address_or_button_token(tx, row, about, memory);
                about->thread = arena_text(memory, s->thread);
                about->undoes =
                        s->last_act && text_equal(s->last_act->event.by, row->recipient) ? s->last_act->sequence : 0;
        }
        *d = *row;
        d->id = delivery_stable_id(row, about);
        d->memory = memory;
        d->about = about;
        d->recipient = arena_text(memory, row->recipient);
        d->channel = about->channel->name;
        d->note = arena_text(memory, row->note);
        if (c && delivery_is_to_former_owner(row)) /* The case may have moved again while the notice waited. */
                d->note = owner_name(tx, c);
        if (row->message == MESSAGE_OPERATOR)
                d->note = person_labels_insert(&tx->config->roster, d->note, memory);
        d->language = arena_text(memory, row->language);
        d->instead_of = arena_text(memory, row->instead_of);
        d->changes = arena_text(memory, row->changes);
        d->detail = d->receipt = TEXT_NONE;
        d->merged_notes =
                row->merged_notes.data ? grapheme_clean(memory, row->merged_notes, MERGED_NOTES_BYTES) : TEXT_NONE;
        about->cover = cover_reason(tx, row);
        const Quoting quoting = c ? recipient_quoting(tx, s, c, row) : QUOTING_ALL;
        if (quoting != QUOTING_ALL)
                quotations_remove(s, d, about, quoting);
        about->is_full_copy = about->reader && is_alert_copy(row->message, row->why) && !about->is_restricted;
        if (row->obstacle == OBSTACLE_CONTENT && !s->list) /* A list passes it on to its entries. */
                rejected_quotations_remove(s, d, about);
        return d;
}

Text outbox_note(const Txn *tx, const Subject *subject, const Delivery *row)
{
        Subject answer = *subject;
        subject_say(&answer,
                    subject->answer.len > 0 ? PHRASE("%who% replied to your request for help: %what%")
                                            : PHRASE("%who% has acted on your request for help."),
                    subject->answered_by, subject->answer);
        const bool is_for_asker = subject->answered_by.data && row->why == subject->asker_role;
        const bool is_doubt = row->message == MESSAGE_OUTCOME_CHECK && subject->doubt;
        if (is_doubt)
                subject_say(&answer, subject->doubt, TEXT_NONE, TEXT_NONE);
        const Subject *s = (row->message == MESSAGE_NOTE && is_for_asker) || is_doubt ? &answer : subject;
        const Text recipient = row->recipient;
        const Person *reader = roster_person(&tx->config->roster, recipient, tx->now),
                     *sayer = roster_person(&tx->config->roster, s->sayer, tx->now);
        const Language *language = reader ? language_find(reader->language) : NULL;
        if (!s->saying)
                return s->note;
        Text who = sayer ? sayer->name : text_from(phrase(language, PHRASE("an administrator")));
        Text when = wording_time(tx->arena, &(Reader){ reader ? reader->zone : NULL, language }, WALL_NONE, s->when,
                                 DAY_NAMED_AT);
        Text what = s->is_note_phrase ? text_from(phrase(language, arena_text(tx->arena, s->note).data)) : s->note;
        return arena_capital(tx->arena, phrase_with(tx->arena, language, s->saying, { "who", who }, { "when", when },
                                                    { "what", what }));
}

void outbox_send(Txn *tx, const Subject *s, const Case *c, const Delivery *row)
{
        Delivery *d = outbox_prepare(tx, s, c, row);
        Arena *memory = arena_ref(s->memory);
        d->timeout = channels_timeout(tx->channels, d->about->channel);
        (void)config_ref(tx->config); /* delivery_free() releases both references. */
        tx->batch->result.delivery_count++;
        tx->batch->result.delivery_bytes += arena_weigh(memory);
        d->bytes = arena_bytes(memory);
        outbox_add_to_batch_result(tx, d);
}
