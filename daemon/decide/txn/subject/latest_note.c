#include "txn/latest_note.h"

#include "case/delivery_key.h"
#include "store/events.h"
#include "text/outside.h"

enum {
        ACTIONS_MAX = 32, /* how many of a case's newest actions are searched */
        NOTE_CHARACTERS = 300,
        SHORT_NOTE_CHARACTERS = 80 /* for an SMS, a pager or a system, whose whole body has 400 */
};

static bool is_escalation(const Delivery *row)
{
        if (delivery_is_to_assignee(row) || row->why == RECIPIENT_INFORM)
                return false;
        if (row->message == MESSAGE_HELP_NEEDED) /* A colleague's request has a note of its own. */
                return delivery_is_of_step(row);
        return row->message == MESSAGE_WINDOW_MISSED || row->message == MESSAGE_WAITING_LIST ||
               row->message == MESSAGE_ALERT_FAILED || row->message == MESSAGE_UNRESOLVED;
}

static bool is_hand_over(const Delivery *row)
{
        const bool is_later_alert = is_owner_alert(row->message, row->why) && row->epoch > 1;
        return is_later_alert || row->message == MESSAGE_HANDED_OVER;
}

static bool event_has_staff_note(const CaseEvent *e)
{
        const bool is_report = e->kind == EVENT_NOTE || e->kind == EVENT_ATTEMPT || e->kind == EVENT_CONTACT;
        return is_report && !case_event_is_customers(e) && text_trim(e->note).len > 0;
}

/* Returns 1 if the person owns the case or has owned it, 0 if not, or a negative errno. */
static int person_has_had_case(Txn *tx, const Case *c, Party owner, const Person *person)
{
        if (party_includes(owner, person->id))
                return 1;
        EventRow *events;
        const int count = store_events(tx->store, c->number, PAGE_ALL, tx->arena, &events);
        return count < 0 ? count : events_name_owner(events, count, person->id);
}

static Text note_sentence_make(const Txn *tx, const Delivery *row, const Person *reader, const Person *author,
                               const CaseEvent *e, Arena *arena)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        const size_t characters = channel && channel->driver->has_full_layout ? NOTE_CHARACTERS : SHORT_NOTE_CHARACTERS;
        const Reader eyes = { reader->zone, language_find(reader->language) };
        return phrase_with(arena, eyes.language, PHRASE("%who% wrote %when%: %what%"), { "who", author->name },
                           { "when", wording_time(tx->arena, &eyes, tx->now, e->at, DAY_NAMED_AT) },
                           { "what", outside_words(tx->arena, text_trim(e->note), characters) });
}

static int latest_note_find(Txn *tx, Subject *s, const Case *c, const Delivery *row)
{
        EventRow *newest;
        const int count = store_acts(tx->store, c->number, (Page){ .limit = ACTIONS_MAX }, tx->arena, &newest);
        const Roster *roster = &tx->config->roster;
        const Person *reader = txn_recipient(tx, row);
        const Party owner = roster_party(roster, c->owner, tx->now);
        Occasion *occasion = &s->occasion;

        /* A note from before the customer's latest complaint is about an earlier call. */
        for (int i = 0; i < count && !wall_before(newest[i].event.at, c->submitted_at); i++) {
                const CaseEvent *e = &newest[i].event;
                const Person *author = roster_person_last(roster, e->by, tx->now);
                if (!author || !event_has_staff_note(e) || events_is_undone(newest, i))
                        continue;
                occasion->attempts.has_owner_note |= party_includes(owner, author->id);
                if (!reader || occasion->latest_note.data || text_equal(author->id, reader->id))
                        continue;

                const int is_rep = person_has_had_case(tx, c, owner, author);
                if (is_rep < 0)
                        return is_rep;
                if (is_rep)
                        occasion->latest_note = note_sentence_make(tx, row, reader, author, e, s->memory);
        }
        occasion->attempts.is_owner_missing &= !occasion->attempts.has_owner_note;
        return MIN_OF(count, 0);
}

int latest_note_describe(Txn *tx, Subject *s, const Case *c, const Delivery *row)
{
        if (row->changes.data || !(is_escalation(row) || is_hand_over(row)))
                return 0;

        /* A case that nobody has touched needs no query beyond the prefetched one. */
        const bool has_report = wall_is_set(c->last_attempt_at) || wall_is_set(c->first_contact_at);
        const int may_have_note = has_report ? 1 : store_case_has_event(tx->store, c->number, EVENT_NOTE);
        if (may_have_note <= 0)
                return may_have_note;

        const ArenaMark start = arena_mark(tx->arena);
        const int r = latest_note_find(tx, s, c, row);
        arena_rewind(tx->arena, start);
        return r;
}
