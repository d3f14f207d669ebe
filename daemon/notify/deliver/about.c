#include "deliver/about.h"

#include "case/delivery_key.h"
#include "case/shift.h"
#include "config/team_channel.h"
#include "message/layout.h"
#include "message/summary_wording.h"
#include "message/wording_customer.h"
#include "reply/reply.h"
#include "reply/reply_pattern.h"
#include "text/grapheme.h"
#include "text/sink.h"

Delivery *delivery_free(Delivery *d)
{
        if (d) {
                Config *config = (Config *)(uintptr_t)d->about->config;
                (void)arena_free(d->memory); /* the delivery lives in it */
                (void)config_unref(config);
        }
        return NULL;
}

/* An alert about a customer who was reached already, and has answered again. */
static bool is_again(const Delivery *d, const Case *c)
{
        bool is_reached_before = c && wall_is_set(c->first_contact_at) &&
                                 c->first_contact_at.us != c->contacted_at.us; /* not in this epoch */
        return d->message == MESSAGE_ALERT && d->epoch > 1 && is_reached_before;
}

/* A case that was handed over has a new epoch, too, but still the answer that it was opened with. */
static bool is_reopened(const Delivery *d, const Case *c)
{
        return is_again(d, c) || (d->epoch > 1 && c && wall_before(c->opened_at, c->submitted_at));
}

static const char *rung_type(const Delivery *d, const Case *c)
{
        if (d->message == MESSAGE_ALERT)
                return is_reopened(d, c) ? "case.reopened" : "case.opened";
        return d->why == RECIPIENT_OWNER ? "case.reminded" : "case.escalated";
}

static const char *const LIST_TYPES[LIST_KIND_MAX] = {
        [LIST_OF_ALERTS] = "cases.alerts",   [LIST_OF_UPDATES] = "cases.updates", [LIST_OF_WAITING] = "cases.waiting",
        [LIST_OF_TOO_OLD] = "cases.too-old", [LIST_OF_THANKS] = "promoters", [LIST_OF_COMMITMENTS] = "cases.commitments",
        [LIST_OF_REVIEWS] = "reviews", [LIST_OF_SUMMARY] = "cases.summary",
};

const char *delivery_type_in(const Delivery *d, const Case *c)
{
        const Message m = d->message;
        if (m == MESSAGE_COMMITMENT_DUE || m == MESSAGE_UNRESOLVED || m == MESSAGE_OUTCOME_QUESTIONED || m == MESSAGE_UNANSWERED)
                return delivery_is_to_keeper(d) ? "case.reminded" : "case.escalated";
        if (m == MESSAGE_CHANGED || m == MESSAGE_NO_SECOND_CALL)
                return c && c->state == CASE_CLOSED ? "case.closed" : "case.updated";
        if (m == MESSAGE_SYNC)
                return case_is_forgotten(c) ? "case.forgotten" : "case.changed";
        if (m == MESSAGE_LIST)
                return LIST_TYPES[list_kind(d, NULL)];
        return message_kind(m)->event_type ?: rung_type(d, c);
}

const char *delivery_type(const Delivery *d)
{
        return delivery_type_in(d, d->about->c);
}

/* ---- words ------------------------------------------------------------------------------------------------------ */

const Language *delivery_language(const Delivery *d)
{
        return d->about->reader && !d->about->channel->is_shared ? language_find(d->about->reader->language) : NULL;
}

/* RFC 6068 */
static Text mailto(const Delivery *d, ReplyKind kind, Text words, Arena *arena)
{
        if (kind == REPLY_KEPT)
                words = phrase_with(arena, delivery_language(d), REPLY_KEPT_PATTERN, { "n", arena_textf(arena, "%d", (int)delivery_follow_up_number(d)) });
        return arena_textf(arena, "mailto:" TEXT_F "?subject=%%23%lld&body=" TEXT_F, TEXT_ARG(d->about->reply_to),
                           (long long)d->about->c->number, TEXT_ARG(sink_url(arena, words)));
}

/* Of a group's case somebody has to take it first. REPLY_NOTE ends a list. */
typedef ReplyKind ReplyList[READY_REPLIES_MAX + 1];
static const ReplyList BY_MAIL[] = { { REPLY_SPOKE, REPLY_NO_ANSWER, REPLY_NOT_MINE },
                                     { REPLY_CLAIM, REPLY_SPOKE, REPLY_NO_ANSWER } };
static const ReplyList OPEN[] = { { REPLY_SPOKE, REPLY_VOICEMAIL, REPLY_NO_ANSWER, REPLY_NOT_MINE },
                                  { REPLY_CLAIM, REPLY_SPOKE, REPLY_VOICEMAIL, REPLY_NO_ANSWER } };
static const ReplyList HELPS = { REPLY_SPOKE, REPLY_VOICEMAIL, REPLY_NO_ANSWER };
static const ReplyList REACHED[] = { { REPLY_RECOVERED, REPLY_PARTLY, REPLY_LOST },
                                     { REPLY_RECOVERED, REPLY_PARTLY, REPLY_LOST, REPLY_UNDO } };
static const ReplyList DONE[] = { { REPLY_NOTE }, { REPLY_UNDO } };
static const ReplyList PROMISED = { REPLY_KEPT };
static const ReplyList MEANINGS = { REPLY_MARK_YES, REPLY_MARK_NO, REPLY_LEAVING, REPLY_DISMISS };

/* A chat's buttons are what there is to say as the case stands now. */
static const ReplyKind *buttons_of(const Delivery *d)
{
        const About *about = d->about;
        const Case *c = about->c;
        bool is_owner = text_equal(c->owner, about->reader->id) || (c->owner_is_group && d->why == RECIPIENT_OWNER) ||
                        d->why == RECIPIENT_DELEGATE;
        if (is_of_commitment(d->message))
                return d->message == MESSAGE_COMMITMENT_SETTLED ? DONE[false] : PROMISED;
        if (about->occasion.awaits_mark)
                return MEANINGS;
        if (c->mode == MODE_UNIT)
                return DONE[false];
        if (c->state == CASE_OPEN && d->message != MESSAGE_CLAIMED)
                return is_owner ? OPEN[c->owner_is_group] : HELPS;
        return c->state == CASE_CONTACTED && is_owner ? REACHED[about->undoes > 0] : DONE[about->undoes > 0];
}

/* "spoke+TOKEN"; what is about one promise or one act names it, whatever else there is when it is pressed: "kept-5+TOKEN". */
static Text pressed_text(const Delivery *d, ReplyKind kind, Arena *arena)
{
        int32_t event = kind == REPLY_KEPT ? delivery_follow_up_number(d) : kind == REPLY_UNDO ? d->about->undoes : 0;
        Text number = event > 0 ? arena_textf(arena, "-%d", event) : TEXT("");
        return arena_textf(arena, "%s" TEXT_F TEXT_F, reply_kind_text(kind), TEXT_ARG(number),
                           TEXT_ARG(d->about->reply_to));
}

static bool is_superior(const About *about, WallTime at)
{
        Party owner = roster_party(&about->config->roster, about->c->owner, at);
        return party_is_somebody(owner) && (text_equal(party_manager(owner), about->reader->id) ||
                                            text_equal(party_director(owner), about->reader->id));
}

/* The prewritten mails: after a request to call, and with a question about what happened. */
static const ReplyKind *mails_of(const Delivery *d, const Wording *wording)
{
        const About *about = d->about;
        const Case *c = about->c;
        if (wording->asks_for_call)
                return BY_MAIL[c->owner_is_group];
        const bool is_question = about->occasion.awaits_mark || d->message == MESSAGE_ANSWER || message_has(d->message, KIND_ASKS_FOR_RESULT) ||
                                 (wording->is_asked && !message_has(d->message, KIND_IS_NEWS) && d->message != MESSAGE_COMMITMENT_SETTLED);
        if (!is_question || (wording->link.data && !about->channel->driver->is_mail))
                return DONE[false];
        if (is_of_commitment(d->message))
                return PROMISED;
        if (about->occasion.awaits_mark)
                return MEANINGS;
        if (c->state != CASE_OPEN && (d->message == MESSAGE_DID_YOU_MEET || d->message == MESSAGE_UNANSWERED))
                return HELPS;
        bool is_owner = text_equal(c->owner, about->reader->id);
        if (c->state != CASE_OPEN)
                return c->state == CASE_CONTACTED && is_owner ? REACHED[false] : DONE[false];
        if (is_owner || (c->owner_is_group && (d->why == RECIPIENT_OWNER || d->message == MESSAGE_ANSWER)))
                return BY_MAIL[c->owner_is_group];
        return wording->is_asked || is_superior(about, d->due_at) ? HELPS : DONE[false];
}

size_t delivery_ready_replies(const Delivery *d, const Wording *wording, Arena *arena,
                              ReadyReply ret[static READY_REPLIES_MAX])
{
        bool has_buttons = d->about->channel->has_buttons;
        size_t count = 0;
        if (!d->about->reply_to.data || !d->about->c)
                return 0;
        const ReplyKind *kind = has_buttons ? buttons_of(d) : mails_of(d, wording);
        for (; *kind != REPLY_NOTE; kind++) {
                Text words = text_from(phrase(delivery_language(d), reply_ready(*kind)));
                ret[count++] =
                        (ReadyReply){ words, has_buttons ? pressed_text(d, *kind, arena) : mailto(d, *kind, words, arena) };
        }
        return count;
}

/* Mails and chats with buttons can be answered; without a page, every other message offers the reply address. */
static bool takes_replies(const Delivery *d, Text link)
{
        const Channel *channel = d->about->channel;
        return d->about->c && d->about->reply_to.data &&
               (channel->driver->is_mail || channel->has_buttons || !link.data);
}

/* The address is spelled out unless the message has mailto: links that are known to work. */
static bool shows_reply_address(const Delivery *d, const Wording *wording)
{
        const Channel *channel = d->about->channel;
        return takes_replies(d, wording->link) && !channel->driver->is_mail && !channel->has_buttons &&
               !(channel->driver->has_mailto_links && wording->asks_for_call);
}

/* The new owner's next step is this appointment, and not a call. NULL: it is no such alert. */
static const FollowUp *alert_appointment(const Delivery *d)
{
        const Case *c = d->about->c;
        const FollowUp *f = c && d->message == MESSAGE_ALERT && d->why == RECIPIENT_OWNER
                                    ? follow_up_last(c->follow_ups, FOLLOW_UP_CALL)
                                    : NULL;
        const bool is_theirs = f && f->is_appointment && text_equal(f->who, c->owner);
        const WallTime sent_at = wall_add(d->due_at, d->about->delay);
        return is_theirs && wall_before(wall_later(d->due_at, sent_at), f->due_at) && wall_before(f->due_at, c->paused_until) ? f : NULL;
}

/* See deliver/sample_alert.h. */
static bool is_sample_alert(const Delivery *d)
{
        return d->message == MESSAGE_TEST && d->about->c;
}

/* A room hears of each call in the same words. */
static Message message_of(const Delivery *d)
{
        if (is_sample_alert(d))
                return MESSAGE_ALERT;
        if (d->about->channel->is_shared)
                return d->message == MESSAGE_REOPENED ? MESSAGE_ALERT : d->message;
        return alert_appointment(d) ? MESSAGE_APPOINTMENT : is_again(d, d->about->c) ? MESSAGE_REOPENED : d->message;
}

static const Mustache *template_of(const Delivery *d)
{
        size_t language = language_index(delivery_language(d));
        return d->about->config ? d->about->config->templates[language][message_of(d)][d->about->channel->is_shared]
                                : NULL;
}

static bool is_of_ladder(const Delivery *d)
{
        return d->message == MESSAGE_ALERT || (d->message == MESSAGE_HELP_NEEDED && delivery_is_of_step(d));
}

Hours delivery_reader_hours(const Delivery *d, WallTime now)
{
        const About *about = d->about;
        const DutyShift shift = about->c ? case_shift(about->c, &about->config->roster, now) : (DutyShift){ 0 };
        return shift_hours(&shift, (Party){ .person = about->reader });
}

Cover delivery_cover(const Delivery *d)
{
        if (d->instead_of.data)
                return (Cover){ d->about->cover ?: COVER_AWAY, d->instead_of };
        if (d->about->c && delivery_is_to_former_owner(d) && d->about->c->cover.why == COVER_DUTY)
                return text_equal(d->recipient, d->about->c->cover.of) ? d->about->c->cover : (Cover){ 0 };
        bool is_theirs = d->about->c && d->why == RECIPIENT_OWNER &&
                         (is_owner_alert(d->message, d->why) || d->about->c->cover.why == COVER_LEFT);
        return is_theirs ? d->about->c->cover : (Cover){ 0 };
}

bool delivery_is_to_group(const Delivery *d)
{
        return d->about->c && d->why == RECIPIENT_OWNER && d->about->c->owner_is_group;
}

/* Appends the person unless they are there already or cannot be mentioned. Returns the new count. */
static size_t mention_add(const MentionRules *rules, const Person *person, Arena *arena, Mention *mentions, size_t count)
{
        enum {
                NAME_CHARACTERS = 40
        };
        const Text id = mention_id(rules, person);
        if (!id.data || count == rules->per_message)
                return count;
        Text name = grapheme_excerpt(arena, party_name((Party){ person }), NAME_CHARACTERS);
        for (size_t i = 0; i < count; i++) {
                if (text_equal(mentions[i].id, id))
                        return count;
                if (text_equal(mentions[i].name, name)) /* Teams finds a mention by its text. */
                        name = id;
        }
        mentions[count] = (Mention){ id, name };
        return count + 1;
}

MentionList delivery_mentions(const Delivery *d, Arena *arena)
{
        const About *about = d->about;
        const MentionRules *rules = channel_mention_rules(about->channel);
        if (!rules || !about->channel->is_team || !about->reader)
                return (MentionList){ 0 };
        Mention *mentions = arena_array(arena, Mention, rules->per_message);
        size_t count = mention_add(rules, about->reader, arena, mentions, 0);
        for (size_t i = 0; i < (about->list ? about->list->shown_count : 1); i++) {
                const About *entry = about->list ? about->list->shown[i]->about : about;
                for (size_t j = 0; j < entry->peer_count; j++)
                        count = mention_add(rules, entry->peers[j], arena, mentions, count);
        }
        return (MentionList){ mentions, count };
}

Hold delivery_hold(const Delivery *d)
{
        return d->about->list ? d->about->list->shown[0]->hold : d->hold;
}

static const RuleSet *rules_of(const About *a)
{
        const bool is_known = a->config && a->response && a->response->fields == &a->config->fields;
        return is_known && !a->channel->is_shared ? &a->config->rules : NULL;
}

TextList delivery_words(const Delivery *d, Arena *arena)
{
        const RuleSet *rules = d->about->c ? rules_of(d->about) : NULL;
        return rules ? rules_words(rules, d->about->response, arena) : (TextList){ 0 };
}

/* A room reads the company's time. NULL: UTC, which the text then names. */
static const Zone *zone_of(const About *about)
{
        if (about->reader)
                return about->reader->zone;
        const Zone *zone = about->channel->is_shared && about->config ? about->config->zone : NULL;
        return zone && !text_is(zone->name, "UTC") ? zone : NULL;
}

bool delivery_is_for_system(const Delivery *d)
{
        return d->why == RECIPIENT_CHANNEL && channel_is_system(d->about->channel);
}

static bool is_full_copy(const Delivery *d)
{
        return delivery_is_for_system(d) || (d->about->is_full_copy && !d->about->channel->is_shared);
}

/* The facts that decide what the reader is asked and shown. */
static Facts reader_facts(const Delivery *d)
{
        return (Facts){
                .message = message_of(d),
                .c = d->about->c,
                .why = d->why,
                .reader_id = d->about->reader ? d->about->reader->id : TEXT_NONE,
                .is_shared = d->about->channel->is_shared,
                .is_restricted = d->about->is_restricted,
                .is_full_copy = is_full_copy(d),
        };
}

bool delivery_requests_action(const Delivery *d)
{
        const Facts facts = reader_facts(d);
        return wording_asks_to_act(&facts);
}

bool delivery_shows_response(const Delivery *d)
{
        const Facts facts = reader_facts(d);
        return !d->about->customer && wording_shows_response(&facts);
}

static Facts facts_of(const Delivery *d, WallTime now, Arena *arena)
{
        /* The minute for which a backlog is gathered does not explain a delay of days. */
        const Delivery *first = d->about->list ? d->about->list->shown[0] : d;
        const bool is_backlog = delivery_is_held_up_by_outage(first) || (d->about->list && first->late.us >= SPAN_HOUR.us);
        Hold hold = is_backlog && first->hold == HOLD_STORM ? HOLD_NONE : delivery_hold(d);
        const bool is_on_schedule = hold == HOLD_MORNING && d->about->reader && d->about->reader->gets_daily_summary;
        Text link = delivery_link(d, arena);
        return (Facts){
                .now = now,
                .message = message_of(d),
                .c = d->about->c,
                .response = d->about->response,
                .words = delivery_words(d, arena),
                .rules = rules_of(d->about),
                .reader_name = d->about->reader ? d->about->reader->name : TEXT_NONE,
                .reader_zone = zone_of(d->about),
                .language = delivery_language(d),
                .currency = d->about->config ? d->about->config->reports.currency : TEXT_NONE,
                .owner_name = d->about->owner_name,
                .manager_name = d->about->manager_name,
                .why = d->why,
                .is_shared = d->about->channel->is_shared,
                .late = hold > HOLD_NONE || d->late.us > d->about->delay.us ? d->late : d->about->delay,
                .hold = hold,
                .held = { is_on_schedule ? 0 : d->about->delay.us - d->late.us },
                .list_kind = d->about->list ? list_kind(d, NULL) : LIST_OF_ALERTS,
                .count = d->about->count,
                .review = d->message == MESSAGE_REVIEW ? delivery_review_number(d) : 0,
                .note = is_of_ladder(d) || d->message == MESSAGE_LINK ? TEXT_NONE : d->note, /* what it stands for as well */
                .follow_up =
                        is_of_follow_up(d->message) ? delivery_follow_up(d->about->c, d) : alert_appointment(d),
                .next_steps = d->about->next_steps,
                .linked = d->about->linked,
                .credit = d->about->credit,
                .keeper_name = d->about->keeper_name,
                .cover = d->about->handover.data ? d->about->handover
                         : d->about->config      ? wording_cover(arena, &d->about->config->roster, d->about->reader,
                                                                 delivery_cover(d), now)
                                                 : TEXT_NONE,
                .told_at = d->about->told_at,
                .next_at = d->about->next_at,
                .link = link,
                .occasion = d->about->occasion,
                .has_full_layout = d->about->channel->driver->has_full_layout,
                .is_mail = d->about->channel->driver->is_mail,
                .is_restricted = d->about->is_restricted,
                .is_full_copy = is_full_copy(d),
                .takes_replies = takes_replies(d, link),
                .takes_mail = takes_replies(d, link) && !d->about->channel->has_buttons,
                .reader_id = d->about->reader ? d->about->reader->id : TEXT_NONE,
        };
}

/* A list in a team channel has no page of its own, so each entry links to its case. */
static TableRow team_row(const Delivery *d, Delivery entry, Text line, Arena *arena)
{
        About about = *entry.about;
        about.channel = d->about->channel; /* the entry may have been decided for a private channel */
        entry.about = &about;
        return (TableRow){ arena_textf(arena, "#%lld", (long long)entry.case_number), line, delivery_link(&entry, arena) };
}

/* Returns the table that the lines are, if they are one. */
static FactTable lines_put(const Delivery *d, Facts *facts, Arena *arena)
{
        TableRow *rows = arena_array(arena, TableRow, d->about->list->shown_count);
        size_t row_count = 0;
        const AboutList *list = d->about->list;
        Buffer b = buffer_in(arena);
        Facts *entries = arena_array(arena, Facts, list->shown_count);
        bool is_one_cover = true; /* then it is said once, above them */
        for (size_t i = 0; i < list->shown_count; i++) {
                entries[i] = facts_of(list->shown[i], facts->now, arena);
                is_one_cover &= text_equal(entries[i].cover, entries[0].cover);
                facts->has_other_work |= !message_has(list->shown[i]->message, KIND_ASKS_FOR_CALL);
        }
        facts->cover = is_one_cover ? entries[0].cover : TEXT_NONE;
        for (size_t i = 0; i < list->shown_count; i++) {
                if (is_one_cover)
                        entries[i].cover = TEXT_NONE;
                Text line = wording_line(&entries[i], template_of(list->shown[i]), arena);
                buffer_putf(&b, "%s\u2022 " TEXT_F, i > 0 ? "\n" : "", TEXT_ARG(line));
                if (d->about->channel->is_team && list->shown[i]->case_number > 0)
                        rows[row_count++] = team_row(d, *list->shown[i], line, arena);
        }
        const FactTable table = layout_table(rows, row_count, facts->language, arena);
        facts->list_number = d->about->channel->is_team ? 0 : delivery_list_number(d);
        facts->lines = row_count > 0 ? table.text : buffer_text(&b);
        facts->more = list->counts.pending - (int64_t)list->shown_count;
        return table;
}

/* Short texts have no room for links. */
static TableRow summary_row(const Delivery *d, Delivery entry, WallTime now, Arena *arena)
{
        if (entry.case_number > 0) /* its link is valid as long as the summary's */
                entry.due_at = d->due_at;
        const Facts facts = facts_of(&entry, now, arena);
        TableRow row = summary_wording_row(&facts, daily_summary_section(&entry), &d->about->config->roster, arena);
        row.value = wording_join((Text[]){ row.value, entry.merged_notes }, 2, arena);
        if (!d->about->channel->driver->has_full_layout && !d->about->channel->is_team)
                row.url = TEXT_NONE;
        return row;
}

static FactTable summary_put(const Delivery *d, Facts *facts, Arena *arena)
{
        const AboutList *list = d->about->list;
        TableRow *rows = arena_array(arena, TableRow, list->shown_count);
        for (size_t i = 0; i < list->shown_count; i++)
                rows[i] = summary_row(d, *list->shown[i], facts->now, arena);
        const FactTable table = layout_table(rows, list->shown_count, facts->language, arena);
        const char *lead = rows->url.data || facts->link.data ? PHRASE("This is your daily summary.")
                                          : PHRASE("This is your daily summary. To act on a case, use an earlier notification about it.");
        facts->note = arena_join(arena, summary_wording_title(&list->summary, facts->language, arena), TEXT("\n"), text_from(phrase(facts->language, lead)));
        facts->hold = HOLD_NONE;
        facts->list_number = d->about->channel->is_team ? 0 : delivery_list_number(d);
        facts->lines = table.text;
        facts->more = list->counts.pending - (int64_t)list->shown_count;
        return table;
}

/* Anybody who has an ended link can cause this message, so it names no customer and mentions nobody. */
static Wording team_link_wording(const Delivery *d, Facts facts, Arena *arena)
{
        const Text number = arena_textf(arena, "%d", (int)d->sequence);
        const Text title = phrase_with(arena, facts.language, PHRASE("New link for case #%number%"), { "number", number });
        const char *reason = phrase(facts.language, PHRASE("Somebody asked for this link because an earlier one no longer works."));
        Delivery notice = *d;
        notice.message = facts.message = MESSAGE_SIGNAL;
        facts.note = arena_join(arena, title, TEXT("\n"), text_from(reason));
        return wording_make(&facts, template_of(&notice), arena);
}

static Facts customer_facts(const Delivery *d, WallTime now)
{
        const About *about = d->about;
        return (Facts){
                .now = now,
                .message = d->message,
                .c = about->c,
                .response = about->response,
                .reader_name = about->config->brand.name,
                .reader_zone = about->reader->zone,
                .language = delivery_language(d),
                .owner_name = about->customer->staff_name,
                .note = about->customer->text,
                .appointment = about->customer->appointment,
                .former_appointment = about->customer->former_appointment,
                .link = about->customer->url,
                .is_mail = about->channel->driver->is_mail,
        };
}

/* Everybody in a team channel reads it, so it says who is meant. */
static Text team_title(const Delivery *d, Text title, Arena *arena)
{
        enum {
                NAME_CHARACTERS = 36
        };
        const Text who = delivery_is_to_group(d) ? d->about->c->owner : party_name((Party){ d->about->reader });
        const Text name = grapheme_excerpt(arena, who, NAME_CHARACTERS);
        return arena_join(arena, phrase_with(arena, delivery_language(d), PHRASE("For %name%"), { "name", grapheme_isolate(arena, name) }),
                          TEXT(" \u00b7 "), title);
}

/* For the administrator, who has to check the result by eye: no service reports a mention that reached nobody. */
static Text mention_test_note(const About *about, Arena *arena)
{
        const MentionRules *rules = channel_mention_rules(about->channel);
        const Text name = party_name((Party){ about->reader });
        return arena_textf(arena,
                           mention_id(rules, about->reader).data
                                   ? "This message should mention and notify " TEXT_F ". If not, set chat_name in people.csv to %s."
                                   : "Messages here cannot mention " TEXT_F ", who may miss them. Set chat_name in people.csv to %s.",
                           TEXT_ARG(name), rules->chat_name_help);
}

static bool reader_shares_address(const About *about, WallTime now)
{
        const Roster *roster = &about->config->roster;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (!text_equal(p->id, about->reader->id) && p->email.len > 0 &&
                    email_addresses_match(p->email, about->reader->email) && roster_person(roster, p->id, now) == p)
                        return true;
        return false;
}

Wording delivery_wording(const Delivery *d, WallTime now, Arena *arena)
{
        if (d->about->customer) {
                const Facts facts = customer_facts(d, now);
                Wording wording = wording_customer_make(&facts, template_of(d), arena);
                if (d->about->customer->is_sample)
                        wording.title = arena_join(arena, TEXT("[TEST] "), wording.title);
                return wording;
        }
        Facts facts = facts_of(d, now, arena);
        const FactTable entries = d->about->list ? (facts.list_kind == LIST_OF_SUMMARY ? summary_put : lines_put)(d, &facts, arena) : (FactTable){ 0 };
        if (d->about->digest) {
                facts.note = d->about->digest->head;
                facts.lines = d->about->digest->text;
        }
        if (d->message == MESSAGE_TEST && d->about->channel->is_team && d->about->reader && channel_mention_rules(d->about->channel))
                facts.note = mention_test_note(d->about, arena);
        if (delivery_is_team_link(d))
                return team_link_wording(d, facts, arena);
        Wording wording = wording_make(&facts, template_of(d), arena);
        if (is_sample_alert(d))
                wording.title = arena_join(arena, TEXT("[TEST] "), wording.title);
        if (entries.count > 0 && facts.has_full_layout) {
                wording.table = entries;
                wording.is_list = true;
                wording.more = (size_t)MAX_OF(facts.more, INT64_C(0));
        }
        if (wording.link.data && delivery_links_to_team(d))
                wording.label = text_from(phrase(facts.language, PHRASE("View your team")));
        /* Each person at a shared address gets a sign-in link, so the title must say whose it is. */
        if (d->message == MESSAGE_LINK && d->about->config && d->about->reader && reader_shares_address(d->about, now))
                wording.title = arena_join(arena, wording.title, TEXT(": "),
                                           grapheme_isolate(arena, party_name((Party){ d->about->reader })));
        if (wording.link.data && delivery_is_work_list(d))
                wording.label = text_from(phrase(facts.language, PHRASE("My work")));
        if (d->about->channel->is_team && d->about->reader)
                wording.title = team_title(d, wording.title, arena);
        if (shows_reply_address(d, &wording))
                wording.body =
                        arena_join(arena, wording.body, TEXT("\n"),
                                   phrase_with(arena, facts.language, PHRASE("To reply, send an email to %address%"),
                                               { "address", d->about->reply_to }));
        return wording;
}

void delivery_values(const Delivery *d, WallTime now, Arena *arena, Text *ret_values)
{
        if (d->about->customer) {
                const Facts facts = customer_facts(d, now);
                wording_customer_values(&facts, arena, ret_values);
                return;
        }
        const Facts facts = facts_of(d, now, arena);
        wording_values(&facts, arena, ret_values);
        layout_plain_values(&facts, arena, ret_values);
}

Severity delivery_severity(const Delivery *d)
{
        if (d->about->list)
                d = d->about->list->shown[0];
        if (d->about->c && !d->about->customer)
                return d->about->c->severity;
        return d->message == MESSAGE_TEST || message_has(d->message, KIND_OF_RESPONSE) ? SEVERITY_LOW : SEVERITY_NORMAL;
}

bool delivery_opens_incident(const Delivery *d)
{
        const Channel *channel = d->about->channel;
        if (!channel->driver->has_incidents || channel->is_shared || d->changes.data)
                return false;
        if (d->message == MESSAGE_HELP_NEEDED || d->message == MESSAGE_WINDOW_MISSED || d->message == MESSAGE_ALERT_FAILED)
                return true;
        if (d->why == RECIPIENT_OWNER) /* a new owner, after another person on this channel */
                return d->message == MESSAGE_ALERT && d->epoch > 1 && channel->person_count > 1;
        return delivery_is_of_later_step(d) &&
               (d->message == MESSAGE_ALERT || d->message == MESSAGE_REMINDER || d->message == MESSAGE_WAITING_LIST);
}

static const char *const ROLES[] = {
        [RECIPIENT_OWNER] = PHRASE("Sent to you as the case owner."),
        [RECIPIENT_MANAGER] = PHRASE("Sent to you as a manager."),
        [RECIPIENT_DIRECTOR] = PHRASE("Sent to you as a director."),
        [RECIPIENT_DELEGATE] = PHRASE("Sent to you as the owner's delegate."),
};

/* A manager may also be notified as a substitute, or about a task of their own team. */
static bool manages_owner(const Delivery *d)
{
        const Person *owner = d->about->config ? roster_person(&d->about->config->roster, d->about->c->owner, d->due_at) : NULL;
        return owner && d->about->owner_name.data && text_equal(owner->manager, d->recipient);
}

Text delivery_small_print(const Delivery *d, Arena *arena)
{
        if (!d->about->c || d->about->customer)
                return TEXT("");
        const Language *language = delivery_language(d);
        const PhrasePart parts[] = {
                { "number", arena_textf(arena, "%lld", (long long)d->about->c->number) },
                { "severity", text_from(phrase(language, severity_text(d->about->c->severity))) },
                { "group", d->about->c->owner },
                { "owner", grapheme_isolate(arena, d->about->owner_name) },
                { NULL, TEXT_NONE },
        };
        const char *more = NULL;
        if (d->about->reader && delivery_is_to_group(d))
                more = PHRASE("Sent to everyone in the %group% group.");
        else if (d->about->reader && d->why == RECIPIENT_OWNER && !text_equal(d->recipient, d->about->c->owner))
                more = d->instead_of.data ? ROLES[RECIPIENT_DELEGATE] : NULL;
        else if (d->about->reader && d->why == RECIPIENT_MANAGER && manages_owner(d))
                more = PHRASE("Sent to you as %owner%'s manager.");
        else if (d->about->reader && d->why < COUNT_OF(ROLES))
                more = ROLES[d->why];
        Text head = phrase_make(arena,
                                phrase(language, d->about->channel->is_shared
                                                         ? PHRASE("Case #%number%.")
                                                         : PHRASE("Case #%number%, %severity% severity.")),
                                parts);
        return more ? arena_textf(arena, TEXT_F " " TEXT_F, TEXT_ARG(head),
                                  TEXT_ARG(phrase_make(arena, phrase(language, more), parts)))
                    : head;
}
