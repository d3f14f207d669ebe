#include "txn/credit.h"

#include "store/outbox.h"
#include "store/responses.h"
#include "text/fold.h"
#include "text/outside.h"
#include "txn/subject.h"

enum {
        ACTS_MAX = 256,
        ANSWERS_MAX = 16,
        THANKED_MAX = 4, /* of each kind */
        CREDIT_PARTS_MAX = 8,
        DEPARTMENT_CHARACTERS = 30,
        MESSAGES_MAX = 64, /* the newest of a case */
};

Text credit_name(const Config *config, Text id, WallTime now)
{
        const Person *person = roster_person_last(&config->roster, id, now);
        if (text_is_among(id, config->reports.unnamed, config->reports.unnamed_count))
                return TEXT_NONE;
        return person ? party_name((Party){ person }) : roster_group(&config->roster, id) ? id : TEXT_NONE;
}

Mask deeds_mask(const Deeds *deeds, const Config *config, bool with_customer, Arena *arena)
{
        static const FieldId NAMES[] = { FIELD_NAME, FIELD_ACCOUNT, FIELD_CUSTOMER };
        Mask mask = { 0 };
        for (size_t i = 0; i < config->reports.unnamed_count; i++) {
                const Person *person = roster_person_last(&config->roster, config->reports.unnamed[i], WALL_NEVER);
                mask_add(&mask, config->reports.unnamed[i], arena);
                mask_add(&mask, person ? person->name : TEXT_NONE, arena);
        }
        for (size_t i = 0; with_customer && i < deeds->answer_count; i++)
                for (size_t j = 0; j < COUNT_OF(NAMES); j++)
                        mask_add(&mask, response_text(&deeds->answers[i], NAMES[j]), arena);
        for (size_t i = 0; with_customer && i < deeds->act_count; i++)
                mask_add(&mask, deeds->acts[i].event.correction.value[DETAIL_NAME], arena);
        return mask;
}

/* ---- whom to thank ---------------------------------------------------------------------------------------------- */

typedef struct Thanked {
        Text names[THANKED_MAX];
        size_t count;
} Thanked;

typedef struct Thanking {
        const Txn *tx;
        Thanked callers, helpers, departments;
} Thanking;

/* Each once, for the first that they have done. */
static void thanked_add(Thanking *t, Thanked *list, Text name)
{
        bool is_known = text_is_among(name, t->callers.names, t->callers.count);
        for (size_t i = 0; i < list->count; i++)
                is_known |= text_fold_equal(t->tx->arena, list->names[i], name);
        if (name.data && !is_known && list->count < THANKED_MAX)
                list->names[list->count++] = name;
}

static Text thanked_text(const Thanked *list, Arena *arena)
{
        Text all = TEXT_NONE;
        for (size_t i = 0; i < list->count; i++)
                all = i == 0 ? arena_text(arena, list->names[0]) : arena_join(arena, all, TEXT(", "), list->names[i]);
        return all;
}

static void helper_add(Thanking *t, Text id)
{
        const Config *config = t->tx->config;
        thanked_add(t, roster_group(&config->roster, id) ? &t->departments : &t->helpers,
                    credit_name(config, id, t->tx->now));
}

/* By id or name; by the first name, if only one has it. */
static Text id_meant(const Txn *tx, Text said)
{
        const Roster *roster = &tx->config->roster;
        Text found = TEXT_NONE;
        bool is_clear = true;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++) {
                Text rest = p->name, first;
                if (text_fold_equal(tx->arena, p->id, said) || text_fold_equal(tx->arena, p->name, said))
                        return p->id;
                if (text_split(&rest, ' ', &first) && text_fold_equal(tx->arena, first, said)) {
                        is_clear &= !found.data || text_equal(found, p->id);
                        found = p->id;
                }
        }
        return roster_group(roster, said) ? said : is_clear ? found : TEXT_NONE;
}

/* "eva, billing": what is no colleague is a department. But a rep has typed it, and a room will read it. */
static void credit_read(Thanking *t, const Deeds *deeds)
{
        Arena *arena = t->tx->arena;
        const Mask mask = deeds_mask(deeds, t->tx->config, true, arena);
        Text rest = deeds->close->credit, part;
        for (int i = 0; i < CREDIT_PARTS_MAX && text_split(&rest, ',', &part); i++) {
                part = text_trim(part);
                Text id = part.len > 0 ? id_meant(t->tx, part) : TEXT_NONE;
                if (id.data)
                        helper_add(t, id);
                else if (text_characters(part) <= DEPARTMENT_CHARACTERS &&
                         text_equal(mask_apply(&mask, part, arena), part))
                        thanked_add(t, &t->departments, outside_name(arena, part, DEPARTMENT_CHARACTERS));
        }
}

static Text keeper_of(const Deeds *deeds, const CaseEvent *kept)
{
        for (size_t i = 0; i < deeds->act_count; i++)
                if (deeds->acts[i].sequence == kept->keeps)
                        return deeds->acts[i].event.keeper;
        return kept->by;
}

/* For what was done since the customer was last unhappy. To own a case, or to have been asked, earns nothing. */
static Credit credit_make(const Txn *tx, const Case *c, const Deeds *deeds, Arena *arena)
{
        Thanking t = { .tx = tx };
        for (size_t i = deeds->act_count; i-- > 0;) {
                const CaseEvent *e = &deeds->acts[i].event;
                if (e->kind == EVENT_CONTACT && !wall_before(case_event_done_at(e), c->submitted_at))
                        thanked_add(&t, &t.callers, credit_name(tx->config, e->by, tx->now));
        }
        if (deeds->close)
                credit_read(&t, deeds);
        for (size_t i = deeds->act_count; i-- > 0;) {
                const CaseEvent *e = &deeds->acts[i].event;
                if (wall_before(e->at, c->submitted_at))
                        continue;
                if (e->kind == EVENT_KEPT)
                        helper_add(&t, keeper_of(deeds, e));
                else if (event_kind_is_attempt(e->kind) || e->kind == EVENT_APPOINTMENT)
                        helper_add(&t, e->by);
        }
        return (Credit){ thanked_text(&t.callers, arena), thanked_text(&t.helpers, arena),
                         thanked_text(&t.departments, arena) };
}

static int deeds_read(Txn *tx, const Case *c, Deeds *ret)
{
        EventRow *acts;
        ResponseRow *rows;
        int count = store_acts(tx->store, c->number, (Page){ .limit = ACTS_MAX }, tx->arena, &acts);
        int answers = count < 0 ? count
                                : store_responses_of_case(tx->store, c->number, (Page){ .limit = ANSWERS_MAX },
                                                          tx->arena, &rows);
        if (answers < 0)
                return answers;
        EventRow *standing = arena_array(tx->arena, EventRow, (size_t)count);
        *ret = (Deeds){ .acts = standing, .answers = arena_array(tx->arena, Response, (size_t)answers) };
        for (int i = 0; i < answers; i++)
                response_restore(tx, &rows[i], tx->arena, &ret->answers[ret->answer_count++]);
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &acts[i].event;
                if (e->kind == EVENT_UNDO || events_is_undone(acts, i))
                        continue;
                standing[ret->act_count++] = acts[i];
                if (!ret->close && e->kind == EVENT_CLOSE && c->state == CASE_CLOSED && case_event_done_at(e).us == c->closed_at.us)
                        ret->close = &standing[ret->act_count - 1].event;
        }
        return 0;
}

/* By the order of events: a comment that is changed later keeps the time of its answer. */
static int consent_read(Txn *tx, const Case *c, Deeds *deeds)
{
        EventRow *newest;
        if (!deeds->close || !deeds->close->may_quote)
                return 0;
        int count = store_events(tx->store, c->number, (Page){ .limit = ACTS_MAX }, tx->arena, &newest);
        for (int i = 0; i < count && newest[i].event.kind != EVENT_FLAGGED && newest[i].event.kind != EVENT_CHANGED;
             i++)
                deeds->may_quote |= newest[i].event.kind == EVENT_CLOSE && newest[i].event.at.us == deeds->close->at.us;
        return MIN_OF(count, 0);
}

int deeds_load(Session *session, const Case *c, WallTime now, Arena *arena, Deeds *ret)
{
        Txn tx = txn_new(session, arena, now);
        int r = deeds_read(&tx, c, ret);
        if (r >= 0)
                ret->credit = credit_make(&tx, c, ret, arena);
        return r < 0 ? r : consent_read(&tx, c, ret);
}

/* ---- telling ---------------------------------------------------------------------------------------------------- */

int subject_credit(Txn *tx, Subject *s, const Case *c, const Delivery *row)
{
        Deeds deeds;
        if (row->message != MESSAGE_CLOSED || !case_is_won(c))
                return 0;
        int r = deeds_read(tx, c, &deeds);
        if (r < 0)
                return r;
        s->credit = arena_new_of(s->memory, Credit);
        *s->credit = credit_make(tx, c, &deeds, s->memory);
        return 0;
}

static void room_tell(Txn *tx, const Subject *s, Text room, Message message, StepList *tells)
{
        Text recipient = arena_join(tx->arena, TEXT("channel:"), room);
        for (size_t i = 0; i < tells->count; i++)
                if (text_equal(tells->items[i].recipient, recipient))
                        return;
        steps_append(tells, ladder_tell(&s->scene, recipient, RECIPIENT_CHANNEL, message, tx->arena), tx->arena);
}

static bool is_recovered(Text outcome)
{
        return text_is(outcome, outcome_text(OUTCOME_RECOVERED));
}

bool delivery_is_win(const Txn *tx, const Delivery *row)
{
        const Channel *channel = row->message == MESSAGE_CLOSED && is_recovered(row->note)
                                         ? config_channel(tx->config, row->channel)
                                         : NULL;
        return channel && channel->is_shared;
}

/* Rooms that have heard of it, or may have: a try without an answer, or one that a crash has made us forget. */
static int win_take_back(Txn *tx, const Subject *s, CaseEvent *undo)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = s->c.number, .limit = MESSAGES_MAX };
        int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                if (delivery_is_win(tx, &rows[i]) && !wall_before(rows[i].due_at, s->c.closed_at) &&
                    rows[i].state <= DELIVERY_ACCEPTED)
                        room_tell(tx, s, rows[i].channel, MESSAGE_WIN_UNDONE, &undo->tells);
        return MIN_OF(count, 0);
}

int win_announce(Txn *tx, const Subject *s, CaseEvent *event)
{
        const ReportPlan *plan = &tx->config->reports;
        const bool ends_win = event->kind == EVENT_UNDO ? !is_recovered(event->back->outcome)
                              : event->kind == EVENT_AMEND ? event->outcome != OUTCOME_RECOVERED
                                                           : event->kind == EVENT_REJECT;
        if (ends_win && is_recovered(s->c.outcome))
                return win_take_back(tx, s, event);
        if (event->kind == EVENT_CLOSE && event->outcome == OUTCOME_RECOVERED && !s->c.is_drill &&
            !case_mode_tells_nobody(s->c.mode))
                for (size_t i = 0; i < plan->room_count; i++)
                        room_tell(tx, s, plan->rooms[i], MESSAGE_CLOSED, &event->tells);
        return 0;
}
