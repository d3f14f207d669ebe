#include "rehearsal/rehearsal.h"

#include <errno.h>
#include <stdlib.h>

#include "base/number_set.h"
#include "case/delivery_key.h"
#include "query/query.h"
#include "store/cases.h"
#include "store/grouping.h"
#include "store/reporting.h"
#include "txn/batch.h"

enum {
        OUTBOX_ROOM = 4096,
        ANSWERS_A_TURN = 256,
        WINDOW_SPANS_MAX = 64
};

typedef struct PastRecord {
        const Source *source;
        Place place;
        Text value;
        Sifted sifted;
} PastRecord;

typedef struct PlayedCase {
        const Policy *policy;
        const Closure *holiday;
        int32_t reached_epoch;
        bool is_alerted, is_covered, is_escalated;
} PlayedCase;

typedef struct PlannedCall {
        WallTime at;
        int64_t case_number;
        const Person *by;
        int32_t epoch;
} PlannedCall;

/* ---- people who call -------------------------------------------------------------------------------------------- */

/* By the answer and the rung, not by the order of things: two configurations meet the same luck, and differ only by what
 * they say. All readers of a rung share it, or a large group would never fail. The mixing is SplitMix64's. */
static uint64_t luck_of(const Case *c, const Delivery *d)
{
        uint64_t x =
                text_hash((Text){ (const char *)c->id.bytes, sizeof(c->id.bytes) }) +
                0x9e3779b97f4a7c15 * (((uint64_t)d->epoch << 40) + ((uint64_t)d->occurrence << 16) + (uint64_t)d->rung);
        x = (x ^ x >> 30) * 0xbf58476d1ce4e5b9;
        x = (x ^ x >> 27) * 0x94d049bb133111eb;
        return x ^ x >> 31;
}

static void call_plan(Rehearsal *r, const Case *c, const Delivery *d, const Person *reader)
{
        const uint64_t luck = luck_of(c, d);
        const Span after = { (int64_t)(luck / 100 % (uint64_t)(r->reaction.within.us + 1)) };
        const DutyShift shift = case_shift(c, &session_config(r->stage.session)->roster, r->stage.now);
        const Hours hours = shift_hours(&shift, (Party){ .person = reader });
        if ((int64_t)(luck % 100) < r->reaction.percent)
                heap_push(&r->calls, &(PlannedCall){ hours_add(&hours, reader->zone, r->stage.now, after),
                                                     c->number, reader, d->epoch });
}

static void act_add(Batch *batch, Act act)
{
        Act *kept = arena_new_of(batch->arena, Act);
        *kept = act;
        batch_add(batch, INPUT_ACT)->act = kept;
}

static bool call_takes_place(Rehearsal *r, const PlannedCall *call)
{
        return r->cases[call->case_number].reached_epoch < call->epoch &&
               roster_person(&r->stage.config->roster, call->by->id, call->at) &&
               !absence_at(query_staff(r->stage.session, call->at).absences, call->by->id, call->at);
}

/* Who calls reaches the customer, and closes the case. */
static void calls_make(void *userdata, Batch *batch)
{
        Rehearsal *r = userdata;
        batch->is_played = true;
        while (heap_next_at(&r->calls).us <= batch->now.us) {
                PlannedCall call;
                heap_pop(&r->calls, &call);
                PlayedCase *played = &r->cases[call.case_number];
                if (!call_takes_place(r, &call))
                        continue;
                played->reached_epoch = call.epoch;
                act_add(batch, (Act){ EVENT_CONTACT, call.case_number, call.by->id, .channel = TEXT("phone"),
                                      .result = played->policy->reached_by[0] });
                act_add(batch, (Act){ EVENT_CLOSE, call.case_number, call.by->id, .outcome = OUTCOME_PARTLY });
        }
}

/* ---- what they are told ----------------------------------------------------------------------------------------- */

static Burden *burden_of(const Rehearsal *r, const Person *p)
{
        return &r->people[roster_first_row(&r->stage.config->roster, p->id)];
}

const Burden *rehearsal_burden(const Rehearsal *r, Text person)
{
        static const Burden NONE;
        const Person *p = roster_person_last(&r->stage.config->roster, person, r->until);
        return p ? burden_of(r, p) : &NONE;
}

static void burden_add(Rehearsal *r, const Person *reader, Burden more)
{
        Burden *both[] = { &r->all, burden_of(r, reader) };
        for (size_t i = 0; i < COUNT_OF(both); i++) {
                Burden *b = both[i];
                b->alerts += more.alerts;
                b->reminders += more.reminders;
                b->escalations += more.escalations;
                b->stood_in += more.stood_in;
                b->messages += more.messages;
                b->off_hours += more.off_hours;
                if (more.alerts == 0)
                        continue;
                if (!b->weeks)
                        b->weeks = arena_array(r->stage.arena, int64_t, r->week_count);
                b->weeks[(zone_day(r->stage.config->zone, r->stage.now) - r->first_monday) / 7]++;
        }
}

static const Closure *holiday_in_window(const Case *c, const Person *owner)
{
        WorkSpan spans[WINDOW_SPANS_MAX];
        size_t count = owner->hours.closure_count == 0 ? 0
                                                       : hours_spans(&owner->hours, owner->zone, c->submitted_at,
                                                                     c->window_ends_at, spans, COUNT_OF(spans));
        for (size_t i = 0; i < count; i++)
                if (spans[i].closure)
                        return spans[i].closure;
        return NULL;
}

static PlayedCase *played_of(Rehearsal *r, const Case *c)
{
        while (r->case_capacity <= (size_t)c->number)
                r->cases =
                        arena_grow(r->stage.arena, r->cases, r->case_capacity, &r->case_capacity, sizeof(PlayedCase));
        r->cases[c->number].policy = config_policy(r->stage.config, c->policy_name);
        return &r->cases[c->number];
}

static bool asks_for_a_call(const Delivery *d)
{
        return d->message == MESSAGE_REMINDER || d->message == MESSAGE_HELP_NEEDED ||
               d->message == MESSAGE_WINDOW_MISSED || d->message == MESSAGE_WAITING_LIST ||
               is_owner_alert(d->message, d->why);
}

static void request_count(Rehearsal *r, const Case *c, const Delivery *d, const Person *reader)
{
        PlayedCase *played = played_of(r, c);
        if (is_owner_alert(d->message, d->why)) {
                bool stands_in = c->cover.why == COVER_AWAY || d->instead_of.data;
                burden_add(r, reader, (Burden){ .alerts = 1, .stood_in = stands_in });
                played->is_covered |= stands_in && played->reached_epoch == 0;
                if (!played->is_alerted)
                        played->holiday = holiday_in_window(c, reader);
                played->is_alerted = true;
        } else if (d->why == RECIPIENT_OWNER) {
                burden_add(r, reader, (Burden){ .reminders = 1 });
        } else {
                burden_add(r, reader, (Burden){ .escalations = 1 });
                r->escalated += !played->is_escalated;
                played->is_escalated = true;
        }
        call_plan(r, c, d, reader);
}

/* All of them: the message shows the first few. */
static int entries_count(Rehearsal *r, const Delivery *list)
{
        Store *store = session_store(r->stage.session);
        CLEANUP(arena_freep) Arena *arena = arena_new(16 * 1024);
        int count = STORE_LIST_MAX;
        for (Page page = { 0, STORE_LIST_MAX }; count == STORE_LIST_MAX; page.skip += page.limit) {
                Delivery *rows;
                Case c;
                arena_reset(arena);
                count = store_entries(store, delivery_list_number(list), true, page, arena, &rows);
                for (int i = 0; i < count; i++) {
                        if (!asks_for_a_call(&rows[i]))
                                continue;
                        int error = store_case_load(store, rows[i].case_number, arena, &c);
                        if (error < 0)
                                return error;
                        request_count(r, &c, &rows[i], list->about->reader);
                }
        }
        return MIN_OF(count, 0);
}

static WallTime message_count(void *userdata, const Delivery *d)
{
        Rehearsal *r = userdata;
        const Person *reader = d->about->reader;
        const WallTime now = r->stage.now;
        r->to_customers += d->about->customer != NULL;
        if (!reader || d->about->customer || (!d->about->c && !d->about->list && !message_has(d->message, KIND_OF_RESPONSE)))
                return now;
        if (batch_withdraws(r->stage.last, d)) /* the daemon does not send it either */
                return now;
        const Hours hours = delivery_reader_hours(d, now);
        burden_add(r, reader,
                   (Burden){ .messages = 1, .off_hours = !hours_is_open(&hours, reader->zone, now) });
        r->hours[zone_local(reader->zone, now).hour]++;
        if (d->about->list && r->error == 0)
                r->error = entries_count(r, d);
        else if (d->about->c && asks_for_a_call(d))
                request_count(r, d->about->c, d, reader);
        return now;
}

static void turn_review(void *userdata, const Batch *batch)
{
        Rehearsal *r = userdata;
        r->turns.opened += batch->result.figures.opened;
        r->turns.joined += batch->result.figures.joined;
        r->turns.reopened += batch->result.figures.reopened;
        r->turns.repeated += batch->result.figures.repeated;
        r->turns.anonymous += batch->result.figures.anonymous;
        r->turns.too_old += batch->result.figures.too_old;
        r->stage.wake_at = wall_earlier(r->stage.wake_at, heap_next_at(&r->calls));
}

static Hindrance *holiday_named(Rehearsal *r, Text name)
{
        for (size_t i = 0; i < r->holiday_count; i++)
                if (text_equal(r->holidays[i].name, name))
                        return &r->holidays[i];
        r->holidays =
                arena_grow(r->stage.arena, r->holidays, r->holiday_count, &r->holiday_capacity, sizeof(Hindrance));
        r->holidays[r->holiday_count].name = name;
        return &r->holidays[r->holiday_count++];
}

static void hindrance_add(Hindrance *h, const Fact *fact, WallTime now)
{
        double in_time;
        h->cases++;
        h->missed += fact_value(fact, FIGURE_IN_TIME, now, &in_time) && in_time < 1;
}

static int case_count(const Fact *fact, void *userdata)
{
        Rehearsal *r = userdata;
        const PlayedCase played = (size_t)fact->number < r->case_capacity ? r->cases[fact->number] : (PlayedCase){ 0 };
        r->shadow += case_mode_tells_nobody(fact->mode);
        if (played.holiday)
                hindrance_add(holiday_named(r, played.holiday->name), fact, r->until);
        if (played.is_covered)
                hindrance_add(&r->absences, fact, r->until);
        return 0;
}

static int cases_count(Rehearsal *r)
{
        Store *store = session_store(r->stage.session);
        FigureTable table;
        int error = figures_make(store, r->stage.config, &(FigureQuery){ .now = r->until }, r->stage.arena, &table);
        if (error < 0)
                return error;
        r->figures = table.all;
        return store_facts(store, WALL_NONE, WALL_NONE, case_count, r);
}

/* ---- the play --------------------------------------------------------------------------------------------------- */

Rehearsal *rehearsal_new(Config *config, Reaction reaction)
{
        Arena *arena = arena_new(1 << 20);
        Rehearsal *r = arena_new_of(arena, Rehearsal);
        /* Nobody reads along, there is no Kafka to write to, and satisfied answers do not come as far as the stage. */
        config->digest = (DigestPlan){ 0 };
        config->customers.channel = NULL;
        config->drill = (DrillPlan){ 0 };
        config->kafka.events = TEXT_NONE;
        config->pilot = (PilotPlan){ 0 };
        config->signals = (SignalPlan){ 0 };
        config->reports.second_score = SPAN_ZERO;
        config->reports.confirm.percent = 0;
        config->links_cases = config->links_colleagues = false; /* which only adds words */
        r->stage = (Stage){ .arena = arena,
                            .config = config,
                            .hooks = { .prepare = calls_make, .send = message_count, .review = turn_review },
                            .userdata = r,
                            .outbox_room = OUTBOX_ROOM };
        r->reaction = reaction;
        r->calls = heap_of(PlannedCall, arena);
        r->people = arena_array(arena, Burden, config->roster.person_count);
        r->past.arena = arena_new(1 << 16);
        return r;
}

Rehearsal *rehearsal_free(Rehearsal *r)
{
        if (r) {
                (void)arena_free(r->past.arena);
                stage_end(&r->stage);
                (void)arena_free(r->stage.arena);
        }
        return NULL;
}

/* Its bytes are kept, and judged once more when their time has come: they take a tenth of the room of a KeptResponse. */
void past_add(PastAnswers *past, const Source *source, const Place *place, Text value, Sifted sifted)
{
        past->judged[sifted.judged]++;
        if (!sifted.is_for_turn && sifted.mark == 0)
                return;
        past->records = arena_grow(past->arena, past->records, past->count, &past->capacity, sizeof(PastRecord));
        past->records[past->count] = (PastRecord){ source, *place, arena_text(past->arena, value), sifted };
        past->records[past->count++].place.topic = source->topic;
}

static int record_order(const void *left, const void *right)
{
        const Place *a = &((const PastRecord *)left)->place, *b = &((const PastRecord *)right)->place;
        if (a->record_time.us != b->record_time.us)
                return wall_before(a->record_time, b->record_time) ? -1 : 1;
        if (a->offset != b->offset)
                return a->offset < b->offset ? -1 : 1;
        return a->partition != b->partition ? a->partition - b->partition : text_compare(a->topic, b->topic);
}

/* The loader has made sure of that only from today on. */
static int catch_all_check(Rehearsal *r)
{
        const Config *config = r->stage.config;
        const Text id = config->routes.routes[config->routes.count - 1].owner;
        if (party_is_somebody(roster_party(&config->roster, id, r->from)))
                return 0;
        r->stage.fault = arena_textf(r->stage.arena,
                                     TEXT_F ": the catch-all " TEXT_F " is not in people.csv on " TEXT_F
                                            "; choose a later --from, or give that person an earlier start date",
                                     TEXT_ARG(config->path), TEXT_ARG(id),
                                     TEXT_ARG(tally_day_text(r->stage.arena, zone_day(config->zone, r->from))));
        return -EINVAL;
}

/* To erase words changes nothing of what is counted, and most rehearsals are over before anybody is forgotten. */
static bool forgets_people(const Config *config, WallTime from, WallTime until)
{
        for (size_t i = 0; i < config->source_count; i++)
                if (wall_before(from, retention_start(&config->sources[i].retention, ERASURE_PERSON, until)))
                        return true;
        return false;
}

int rehearsal_begin(Rehearsal *r, WallTime from, WallTime until)
{
        const Zone *zone = r->stage.config->zone;
        r->from = r->stage.now = from;
        r->until = until;
        r->stage.config->has_retention = forgets_people(r->stage.config, from, until);
        r->first_monday = zone_day(zone, from) - zone_local(zone, from).weekday;
        r->week_count = (size_t)(zone_day(zone, wall_sub(until, (Span){ 1 })) - r->first_monday) / 7 + 1;
        int error = catch_all_check(r);
        if (error >= 0)
                error = stage_start(&r->stage, NULL);
        if (error < 0)
                return error;
        r->stage.classifier->keep.omits_trail = true;
        return 0;
}

int rehearsal_play(Rehearsal *r)
{
        Stage *s = &r->stage;
        int error = 0;
        memcpy(r->judged, r->past.judged, sizeof(r->judged));
        if (r->past.count > 0)
                qsort(r->past.records, r->past.count, sizeof(PastRecord), record_order);
        NumberSet flagged = { 0 };
        for (size_t at = 0, i = 0; error >= 0 && at < r->past.count; at++) {
                const PastRecord *record = &r->past.records[at];
                if (record->sifted.judged == RECORD_FLAGGED && record->sifted.mark != 0)
                        number_set_add(&flagged, record->sifted.mark);
                if (!record->sifted.is_for_turn && !number_set_has(&flagged, record->sifted.mark))
                        continue;
                if (r->progress)
                        r->progress(wall_since(record->place.record_time, r->from).us / SPAN_SECOND.us,
                                    wall_since(r->until, r->from).us / SPAN_SECOND.us);
                error = stage_advance(s, record->place.record_time, i++ % ANSWERS_A_TURN == 0);
                (void)stage_record(s, record->source, &record->place, record->value);
        }
        number_set_done(&flagged);
        if (error >= 0)
                error = stage_advance(s, r->until, false);
        if (error < 0)
                return error;
        error = r->error < 0 ? r->error : cases_count(r);
        if (error < 0)
                s->fault = arena_textf(s->arena, "could not compute the results: %s", strerror(-error));
        return error;
}
