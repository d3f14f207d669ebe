/* promise.c - the promises S1 to S5, L1, L2, L5 and the manners, checked after each turn. */
#include "venue.h"

#include "audit/consistency.h"
#include "case/delivery_key.h"
#include "outbox/outbox.h"
#include "query/query.h"
#include "store/cases.h"
#include "store/events.h"
#include "store/grouping.h"
#include "store/offsets.h"
#include "store/outbox.h"
#include "store/responses.h"

/* ---- promises --------------------------------------------------------------------------------------------------- */

static void same_number(const char **found, const char *field, int64_t a, int64_t b)
{
        if (a != b && !*found)
                *found = field;
}

static void same_text(const char **found, const char *field, Text a, Text b)
{
        if (!text_equal(a, b) && !*found)
                *found = field;
}

#define SAME_NUMBER(field) same_number(&found, #field, (int64_t)a->field, (int64_t)b->field)
#define SAME_TIME(field) same_number(&found, #field, a->field.us, b->field.us)
#define SAME_TEXT(field) same_text(&found, #field, a->field, b->field)

static const char *steps_difference(const Case *a, const Case *b)
{
        const char *found = NULL;
        SAME_NUMBER(steps.count);
        for (size_t i = 0; i < a->steps.count && !found; i++) {
                SAME_NUMBER(steps.items[i].rung);
                SAME_NUMBER(steps.items[i].occurrence);
                SAME_NUMBER(steps.items[i].why);
                SAME_NUMBER(steps.items[i].message);
                SAME_TEXT(steps.items[i].recipient);
                SAME_TIME(steps.items[i].due_at);
        }
        return found;
}

static const char *shift_difference(const Case *a, const Case *b)
{
        const char *found = NULL;
        SAME_NUMBER(shift.count);
        for (size_t i = 0; i < a->shift.count && !found; i++) {
                SAME_TIME(shift.items[i].from);
                SAME_TIME(shift.items[i].until);
        }
        return found;
}

/* The first field in which they differ; NULL: none. */
static const char *case_difference(const Case *a, const Case *b)
{
        const char *found = memcmp(a->id.bytes, b->id.bytes, sizeof(a->id.bytes)) == 0 ? NULL : "id";
        SAME_NUMBER(state);
        SAME_NUMBER(mode);
        SAME_NUMBER(severity);
        SAME_NUMBER(epoch);
        SAME_NUMBER(sequence);
        SAME_TEXT(source);
        SAME_TEXT(customer);
        SAME_NUMBER(account);
        SAME_TEXT(territory);
        SAME_TEXT(unit);
        SAME_TEXT(rule);
        SAME_TEXT(policy_name);
        SAME_NUMBER(policy_version);
        SAME_TEXT(owner);
        SAME_NUMBER(owner_is_group);
        SAME_NUMBER(cover.why);
        SAME_TEXT(cover.of);
        SAME_TIME(submitted_at);
        SAME_TIME(opened_at);
        SAME_TIME(window_ends_at);
        SAME_TIME(told_at);
        SAME_TIME(notice_from);
        SAME_TIME(news_at);
        SAME_TIME(paused_until);
        SAME_TIME(agreed_at);
        SAME_TIME(agreed_until);
        SAME_TIME(retry_at);
        SAME_TIME(resolve_by);
        SAME_TIME(resolve_by_policy);
        SAME_NUMBER(appointments);
        SAME_NUMBER(unread_note);
        SAME_NUMBER(informs_customer);
        SAME_NUMBER(customer_view);
        SAME_NUMBER(measure.deadlines.count);
        SAME_NUMBER(resolutions.count);
        for (size_t i = 0; i < a->resolutions.count && !found; i++) {
                SAME_TIME(resolutions.items[i].due_at);
                SAME_TIME(resolutions.items[i].missed_at);
                SAME_TEXT(resolutions.items[i].missed_by);
                SAME_TIME(resolutions.items[i].closed_at);
                SAME_NUMBER(resolutions.items[i].answer);
                SAME_NUMBER(resolutions.items[i].is_corrected);
                SAME_TIME(resolutions.items[i].ended_at);
        }
        SAME_NUMBER(attempts);
        SAME_TIME(last_attempt_at);
        SAME_NUMBER(attempts_apart);
        SAME_TIME(apart_until);
        SAME_TEXT(last_attempt_result);
        SAME_TEXT(last_attempt_channel);
        SAME_NUMBER(level);
        SAME_NUMBER(responses);
        SAME_TIME(first_contact_at);
        SAME_TIME(contacted_at);
        SAME_TIME(closed_at);
        SAME_TIME(forgotten_at);
        SAME_TEXT(outcome);
        SAME_TEXT(cause);
        SAME_NUMBER(is_held);
        SAME_NUMBER(is_drill);
        SAME_NUMBER(silence);
        SAME_TIME(silenced_until);
        SAME_TIME(due_at);
        SAME_NUMBER(measure.mode);
        SAME_NUMBER(measure.is_woken);
        SAME_NUMBER(measure.is_told);
        SAME_NUMBER(measure.amount.number);
        SAME_NUMBER(measure.value.number);
        SAME_NUMBER(measure.score.number);
        SAME_NUMBER(measure.worked.number);
        SAME_TIME(measure.asked_at);
        SAME_TIME(measure.promised_at);
        SAME_TIME(measure.our_delay);
        SAME_TEXT(measure.rep);
        SAME_TEXT(measure.unit);
        SAME_TEXT(measure.department);
        SAME_TIME(ladder_at);
        SAME_NUMBER(follow_ups.count);
        for (size_t i = 0; i < a->follow_ups.count && !found; i++) {
                SAME_NUMBER(follow_ups.items[i].number);
                SAME_NUMBER(follow_ups.items[i].kind);
                SAME_NUMBER(follow_ups.items[i].asked);
                SAME_TEXT(follow_ups.items[i].who);
                SAME_TEXT(follow_ups.items[i].what);
                SAME_TIME(follow_ups.items[i].due_at);
                SAME_TIME(follow_ups.items[i].next_at);
                SAME_TIME(follow_ups.items[i].notified_at);
        }
        return found ?: shift_difference(a, b) ?: steps_difference(a, b);
}

/* S5: the events replayed give the stored case. */
static void promise_replay(World *w, Case *c, Arena *arena)
{
        EventRow *events; /* the newest first */
        Case replayed = { 0 };
        replayed.number = c->number;
        int count = store_events(session_store(w->stage.session), c->number, PAGE_ALL, arena, &events);
        check(w, MIN_OF(count, 0), "read events");
        for (int i = count - 1; i >= 0; i--) {
                CaseOutcome outcome;
                if (case_is_forgotten(c) && (c->account != 0 || events[i].event.account != 0 || events[i].event.new_account != 0))
                        fail(w, "case %lld is forgotten, and still linked to its account", (long long)c->number);
                if (events[i].sequence != count - i)
                        fail(w, "S5: expected event %d of case %lld, got %d", count - i, (long long)c->number,
                             events[i].sequence);
                case_step(&replayed, &events[i].event, arena, &outcome);
                if (!outcome.is_recorded)
                        fail(w, "S5: event %d of case %lld (%s) is refused when it is replayed", events[i].sequence,
                             (long long)c->number, event_kind_text(events[i].event.kind));
                replayed = outcome.next;
        }
        const char *field = case_difference(&replayed, c);
        if (field)
                fail(w, "S5: case %lld replayed has another %s than the stored one", (long long)c->number, field);
}

/* Only an alert that is on its way, or still to be decided, can end the wait. */
static bool alert_is_to_come(World *w, const Case *c)
{
        AlertState alert;
        check(w, store_alert_state(session_store(w->stage.session), c->number, c->epoch, &alert, &(WallTime){ 0 }),
              "read an alert");
        bool is_to_come = alert == ALERT_PENDING;
        for (size_t i = 0; i < c->steps.count; i++)
                is_to_come |= is_owner_alert(c->steps.items[i].message, c->steps.items[i].why);
        return is_to_come;
}

static bool has_appointment_after_absence(const Case *c, const Staff *staff)
{
        const WallTime back = absence_ends(staff->absences, c->owner, staff->now);
        return follow_up_appointment(c->follow_ups, (WallTime){ back.us - 1 });
}

/* The owner is on duty before the call is due, and not absent then. */
static bool has_shift_to_come(const Case *c, const Staff *staff)
{
        for (size_t i = 0; i < c->shift.count; i++) {
                const Interval *time = &c->shift.items[i];
                const WallTime from = absence_ends(staff->absences, c->owner, wall_later(time->from, staff->now));
                if (wall_before(from, wall_earlier(time->until, case_call_by(c))))
                        return true;
        }
        return false;
}

/* S3: an owner, and a next time. L1: nothing stays due. */
static void promise_ladder(World *w, const Case *c)
{
        bool climbs = c->state == CASE_OPEN && c->mode == MODE_LIVE;
        if (c->owner.len == 0)
                fail(w, "S3: case %lld has no owner", (long long)c->number);
        const Staff staff = query_staff(w->stage.session, w->stage.now);
        const Party owner = roster_party(staff.roster, c->owner, w->stage.now);
        if (climbs && !w->in_doubt && w->stage.wake_at.us > w->stage.now.us && staff_is_away(&staff, owner) &&
            !has_appointment_after_absence(c, &staff) && !has_shift_to_come(c, &staff) &&
            party_is_somebody(staff_stand_in(&staff, owner, TEXT_NONE, w->arena).party))
                fail(w, "S3: case %lld is with " TEXT_F ", who is away", (long long)c->number, TEXT_ARG(c->owner));
        if (climbs && !wall_is_set(c->due_at) && !c->is_held)
                fail(w, "S3: case %lld is open and waits for nothing", (long long)c->number);
        if (c->is_held && w->stage.wake_at.us > w->stage.now.us && !alert_is_to_come(w, c)) /* a sweep may be next */
                fail(w, "S3: case %lld waits for an alert that is not on its way", (long long)c->number);
        if (!climbs && ((wall_is_set(c->due_at) && c->follow_ups.count == 0) || c->steps.count > 0))
                fail(w, "S3: case %lld is not to be followed up and has a ladder", (long long)c->number);
        if (wall_is_set(c->due_at) && c->due_at.us <= w->stage.now.us && !w->in_doubt)
                fail(w, "L1: case %lld stays due after a turn", (long long)c->number);
}

/* S1: each flagged answer belongs to one case. */
static void promise_answers(World *w, const CaseList *list)
{
        int64_t stored = 0, said = 0, taken = w->figures.opened + w->figures.joined + w->figures.reopened;
        for (size_t i = 0; i < list->count; i++) {
                taken += list->cases[i].is_drill; /* which no figure counts */
                said += list->cases[i].responses;
                ResponseRow *rows;
                int count = store_responses_of_case(session_store(w->stage.session), list->cases[i].number, PAGE_ALL,
                                                    list->arena, &rows);
                check(w, MIN_OF(count, 0), "read answers");
                stored += count;
        }
        if (stored != taken || said != taken)
                fail(w, "S1: expected %lld answers in cases, got %lld, and %lld by the cases' own count",
                     (long long)taken, (long long)stored, (long long)said);
}

/* S2: the stored offset is that of the next record. */
static void promise_offsets(World *w, Arena *arena)
{
        OffsetRow *rows;
        int count = store_offsets(session_store(w->stage.session), arena, &rows);
        check(w, MIN_OF(count, 0), "read offsets");
        for (int i = 0; i < count; i++)
                for (size_t j = 0; j < w->topic_count; j++)
                        if (text_equal(w->topics[j].name, rows[i].topic) &&
                            w->topics[j].next_offset != rows[i].next_offset)
                                fail(w, "S2: expected offset %lld of " TEXT_F ", got %lld",
                                     (long long)w->topics[j].next_offset, TEXT_ARG(rows[i].topic),
                                     (long long)rows[i].next_offset);
}

/* A customer is asked right behind the event that it is about, and never in a shadow. Gives how many others there are. */
static int samples_take(World *w, const CaseList *list, EventOut *rows, int count)
{
        int kept = 0;
        for (int i = 0; i < count; i++) {
                if (!text_is(rows[i].type, "contact.sampled")) {
                        rows[kept++] = rows[i];
                        continue;
                }
                bool is_right =
                        i > 0 && rows[kept - 1].row == rows[i].row - 1 && rows[kept - 1].sequence == rows[i].sequence;
                for (size_t j = 0; j < list->count; j++)
                        is_right &= list->cases[j].number != rows[i].case_number ||
                                    !case_mode_tells_nobody(list->cases[j].mode);
                if (!is_right)
                        fail(w, "the customer of case %lld is asked about no contact of ours",
                             (long long)rows[i].case_number);
        }
        return kept;
}

/* For other systems: every event is to be published once, those of a case in their order. */
static void promise_events(World *w, const CaseList *list)
{
        EventOut *rows;
        int64_t expected = 0;
        int count = store_events_out(session_store(w->stage.session), 0, 100000, list->arena, &rows);
        check(w, MIN_OF(count, 0), "read what is to be published");
        count = samples_take(w, list, rows, count);
        for (size_t i = 0; i < list->count; i++)
                expected += list->cases[i].is_drill ? 0 : list->cases[i].sequence;
        if (count != (w->stage.config->kafka.events.data ? expected : 0))
                fail(w, "expected %lld events to be published, got %d", (long long)expected, count);
        for (int i = 0; i < count; i++) {
                bool is_first = i == 0 || rows[i].case_number != rows[i - 1].case_number;
                if (rows[i].sequence != (is_first ? 1 : rows[i - 1].sequence + 1) ||
                    is_first != text_is(rows[i].type, "case.opened"))
                        fail(w, "event %d of case %lld is to be published as " TEXT_F, rows[i].sequence,
                             (long long)rows[i].case_number, TEXT_ARG(rows[i].type));
        }
}

void promises_check(World *w)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Store *store = session_store(w->stage.session);
        check(w, store_begin(store), "begin");
        CaseList list = cases_read(w, arena);
        for (size_t i = 0; i < list.count; i++) {
                promise_ladder(w, &list.cases[i]);
                promise_replay(w, &list.cases[i], arena);
        }
        promise_answers(w, &list);
        promise_offsets(w, arena);
        promise_events(w, &list);
        check(w, store_commit(store), "commit");
}

/* Nothing waits on a list that will never go, and no ladder waits for an alert that is not on its way. */
void promise_lists(World *w)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Store *store = session_store(w->stage.session);
        Delivery *rows, *ways;
        int count = store_deliveries(store, &(DeliveryFilter){ .limit = 1000 }, arena, &rows);
        Consistency consistency = consistency_check(w->stage.session, w->stage.now, (Consistency){ 0 });
        if (w->in_doubt || w->stage.is_busy)
                consistency.found.steps_overdue = 0;
        if (w->jumped.us < 0 && !w->is_synchronised) /* nothing is rescheduled by a clock that may be behind */
                consistency.found.too_far = (CaseNumbers){ 0 };
        const Text stranded = consistency_text(&consistency.found, arena);
        if (stranded.len > 0)
                fail(w, "the consistency check finds " TEXT_F, TEXT_ARG(stranded));
        promise_work(w);
        check(w, MIN_OF(count, 0), "list messages");
        for (int i = 0; i < count; i++) {
                const Delivery *row = &rows[i];
                Case c;
                if (row->list == 0 && row->state == DELIVERY_PENDING && w->stage.flight_count == 0 &&
                    !w->stage.instance_count && wall_before(wall_add(row->next_at, SPAN_HOUR), w->stage.now))
                        fail(w, "L1: message %lld is long due, and nothing wakes it", (long long)row->row);
                if (row->list == 0)
                        continue;
                bool goes = row->state != DELIVERY_PENDING;
                for (int j = store_list(store, row->list, arena, &ways); j-- > 0;)
                        goes |= ways[j].state == DELIVERY_PENDING;
                if (!goes)
                        fail(w, "L3: message %lld waits on a list that is over", (long long)row->row);
                if (row->state == DELIVERY_ACCEPTED && is_owner_alert(row->message, row->why) &&
                    store_case_load(store, row->case_number, arena, &c) >= 0 && c.is_held && c.epoch == row->epoch)
                        fail(w, "L1: case %lld waits for a list that has arrived", (long long)c.number);
        }
}

void do_expect_stranded(World *w, StoryLine *line)
{
        const Consistency consistency = consistency_check(w->stage.session, w->stage.now, (Consistency){ 0 });
        const Text found = consistency_text(&consistency.found, w->arena);
        if (!text_equal(found, line->stars[0]))
                fail(w, "the consistency check finds \"" TEXT_F "\"", TEXT_ARG(found));
}

static bool awaits_staff(const Case *c)
{
        return c->mode == MODE_LIVE &&
               (c->state == CASE_OPEN || (c->state == CASE_CONTACTED && wall_is_set(c->resolve_by)) ||
                follow_up_last(c->follow_ups, FOLLOW_UP_REPLY));
}

/* Goes by what was accepted, not by any due time. */
void do_expect_l5(World *w, StoryLine *line)
{
        const CaseList waiting = cases_read(w, w->arena);
        int64_t last = 0;
        check(w, store_delivery_last(session_store(w->stage.session), &last), "read the last delivery");
        world_advance(w, wall_add(w->stage.now, span_read(w, words_join(w, line->rest, line->rest_count))), true);
        for (const Case *c = waiting.cases; c < waiting.cases + waiting.count; c++) {
                Delivery *rows;
                const DeliveryFilter filter = { .case_number = c->number, .limit = 1000 };
                bool is_escalated = false;
                for (int i = store_deliveries(session_store(w->stage.session), &filter, w->arena, &rows); i-- > 0;)
                        is_escalated |= rows[i].row > last && rows[i].state == DELIVERY_ACCEPTED &&
                                        (rows[i].why == RECIPIENT_MANAGER || rows[i].why == RECIPIENT_DIRECTOR ||
                                         rows[i].why == RECIPIENT_CATCH_ALL);
                if (awaits_staff(c) && !is_escalated)
                        fail(w, "L5: no manager has heard of case %lld", (long long)c->number);
        }
}

/* ---- what `when` says ------------------------------------------------------------------------------------------- */

/* What `when` says of a case. */
typedef struct Said {
        int64_t case_number;
        Step step;
        bool came_true;
} Said;

/* For the time that passes now. */
static struct {
        Said *said;
        size_t said_count, said_capacity;
        bool has_forecast;
        int64_t last_queued; /* when it was made */
} foreseen;

/* Receivers that fail, clocks that somebody sets, people who leave and what other cases hold up cannot be foreseen. */
static bool is_foreseeable(World *w, WallTime until)
{
        size_t late = 0;
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        Delivery *rows;
        int count = store_deliveries(session_store(w->stage.session), &(DeliveryFilter){ .limit = 1000 }, arena, &rows);
        check(w, MIN_OF(count, 0), "list messages");
        foreseen.last_queued = 0;
        for (int i = 0; i < count; i++) {
                late += rows[i].state == DELIVERY_PENDING && wall_is_set(rows[i].first_tried_at);
                late += rows[i].state == DELIVERY_PENDING && rows[i].list > 0 &&
                        !roster_person(&w->stage.config->roster, rows[i].recipient, w->stage.now);
                late += rows[i].message == MESSAGE_LIST && rows[i].state != DELIVERY_PENDING && /* by a wrong clock */
                        wall_before(w->stage.now, rows[i].due_at) && wall_before(rows[i].due_at, rows[i].ended_at);
                foreseen.last_queued = MAX_OF(foreseen.last_queued, rows[i].row);
        }
        ResponseRow waiting; /* has no case yet of which `when` could speak */
        late += store_response_waiting(session_store(w->stage.session), arena, &waiting) == 0;
        late += absences_next_change(query_staff(w->stage.session, w->stage.now).absences, w->stage.now).us !=
                WALL_NEVER.us;
        const Roster *roster = &w->stage.config->roster;
        for (size_t i = 0; i < roster->person_count; i++)
                late += roster->persons[i].until.us > w->stage.now.us && roster->persons[i].until.us <= until.us;
        for (size_t i = 0; i < w->behaviour_count; i++)
                if (w->behaviours[i].fate != FATE_ACCEPTED || w->behaviours[i].takes.us > 0)
                        return false;
        const CaseList all = cases_read(w, arena);
        for (const Case *c = all.cases; c < all.cases + all.count; c++) { /* a backlog is grouped, as by `quiet` */
                const Source *source = config_source(w->stage.config, c->source);
                late += source && c->measure.mode == MODE_LIVE && !c->measure.is_woken &&
                        wall_since(c->opened_at, c->submitted_at).us > source->max_age.us;
        }
        for (size_t i = 0; i < w->slow_count; i++)
                late += w->slow[i].answer_at.us > w->stage.now.us;
        late += w->stage.config->quiet.has_daily_summary; /* which merges messages and carries them over */
        return late == 0 && !quiet_is_on(&w->stage.config->quiet) && !w->in_doubt && !w->clock_waits &&
               !w->stage.is_busy && w->stage.flight_count == 0;
}

void forecast_take(World *w, WallTime until)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        foreseen.said = NULL;
        foreseen.said_count = foreseen.said_capacity = 0;
        foreseen.has_forecast = is_foreseeable(w, until) && until.us > w->stage.now.us;
        if (!foreseen.has_forecast)
                return;
        CaseList list = cases_read(w, arena);
        for (size_t i = 0; i < list.count; i++) {
                if (list.cases[i].is_drill) /* it is closed before its ladder ends */
                        continue;
                CaseOutlook outlook;
                check(w, query_forecast(w->stage.session, list.cases[i].number, w->stage.now, 200, w->arena, &outlook),
                      "foresee");
                for (size_t j = 0; j < outlook.said.count && outlook.said.items[j].due_at.us <= until.us; j++) {
                        foreseen.said = arena_grow(w->arena, foreseen.said, foreseen.said_count,
                                                   &foreseen.said_capacity, sizeof(Said));
                        foreseen.said[foreseen.said_count++] =
                                (Said){ list.cases[i].number, outlook.said.items[j], false };
                }
        }
}

static void forecast_met(World *w, const Delivery *d)
{
        /* What an act says was not to be foreseen. A question was: an event before this one has planned it. What waits
         * already for its reader's hours is no longer foreseen. */
        bool is_of_act = d->rung < 0 && d->message != MESSAGE_JOINED && d->message != MESSAGE_REMINDER &&
                         !(is_of_follow_up(d->message) && d->rung != -d->occurrence);
        if (!foreseen.has_forecast || !d->about->c || d->about->c->is_drill || is_of_act ||
            d->row <= foreseen.last_queued)
                return;
        for (size_t i = 0; i < foreseen.said_count; i++) {
                Said *s = &foreseen.said[i];
                if (!s->came_true && s->case_number == d->about->c->number && s->step.due_at.us == w->stage.now.us &&
                    s->step.message == d->message && text_equal(s->step.recipient, d->recipient)) {
                        s->came_true = true;
                        return;
                }
        }
        fail(w, "when: " TEXT_F " gets %s of case %lld at " TEXT_F ", which was not foreseen", TEXT_ARG(d->recipient),
             message_text(d->message), (long long)d->about->c->number, TEXT_ARG(time_text(w, w->zone, w->stage.now)));
}

void forecast_forget(void)
{
        foreseen.has_forecast = false;
}

void forecast_check(World *w)
{
        for (size_t i = 0; foreseen.has_forecast && i < foreseen.said_count; i++)
                if (!foreseen.said[i].came_true)
                        fail(w, "when: " TEXT_F " was to get %s of case %lld at " TEXT_F,
                             TEXT_ARG(foreseen.said[i].step.recipient), message_text(foreseen.said[i].step.message),
                             (long long)foreseen.said[i].case_number,
                             TEXT_ARG(time_text(w, w->zone, foreseen.said[i].step.due_at)));
        foreseen.has_forecast = false;
}

/* Hours of duty count only for the case that has the shift. Whoever had it also hears in it of the event by which
 * somebody else has taken the case. */
static bool reader_is_at_work(World *w, const Delivery *d)
{
        const Person *reader = d->about->reader;
        const Hours hours = delivery_reader_hours(d, w->stage.now);
        if (hours_is_open(&hours, reader->zone, w->stage.now))
                return true;
        const int32_t sequence = d->about->c ? delivery_causing_event(d, d->about->c) : 0;
        const bool is_news = d->message == MESSAGE_CLAIMED || d->message == MESSAGE_CONTACTED ||
                             d->message == MESSAGE_CLOSED;
        if (sequence < 2 || !is_news)
                return false;

        CaseEvent event;
        Case before;
        check(w,
              store_case_then(session_store(w->stage.session), d->case_number, sequence - 1, w->arena, &event, &before),
              "read a case");
        const DutyShift shift = case_shift(&before, &w->stage.config->roster, w->stage.now);
        const Hours former = shift_hours(&shift, (Party){ .person = reader });
        return hours_is_open(&former, reader->zone, w->stage.now);
}

/* It comes at night only with something that may. */
static void promise_list(World *w, const Delivery *d)
{
        const AboutList *list = d->about->list;
        const Person *reader = d->about->reader;
        bool may_come = !reader || hours_is_open(&reader->hours, reader->zone, w->stage.now);
        for (size_t i = 0; i < list->shown_count; i++) {
                promise_message(w, list->shown[i]);
                may_come |= delivery_is_any_time(list->shown[i], list->shown[i]->about->policy);
                may_come |= list->shown[i]->about->reader && reader_is_at_work(w, list->shown[i]);
        }
        if (!may_come)
                fail(w, "manners: " TEXT_F " gets a list outside their hours", TEXT_ARG(d->recipient));
        Delivery *rest; /* that only its page shows */
        int count = store_entries(session_store(w->stage.session), d->occurrence, true,
                                  (Page){ .skip = list->shown_count }, w->arena, &rest);
        for (int i = 0; i < count; i++) {
                const About about = { .c = &(Case){ .number = rest[i].case_number } };
                Delivery entry = rest[i];
                entry.about = &about;
                forecast_met(w, &entry);
        }
}

static bool has_channels(World *w, Party party)
{
        const Txn tx = txn_new(w->stage.session, w->arena, w->stage.now);
        for (size_t i = 0; party.group && i < party.group->member_count; i++)
                if (!outbox_first_channel(&tx, &(Delivery){ .recipient = party.group->members[i] }))
                        return false;
        return party.group || (party.person && outbox_first_channel(&tx, &(Delivery){ .recipient = party.person->id }));
}

/* S3, L2: never early, never at night, and none about a case that is over. */
void promise_message(World *w, const Delivery *d)
{
        if (d->about->customer) {
                const Case *c = d->about->c;
                const bool is_written = d->message == MESSAGE_CUSTOMER_MESSAGE && c->mode <= MODE_TOO_OLD && c->mode != MODE_SHADOW;
                if (c->is_drill || case_is_forgotten(c) || !(is_written || (c->mode == MODE_LIVE && c->informs_customer)))
                        fail(w, "manners: the customer of case %lld gets a message", (long long)c->number);
                return;
        }
        if (d->about->list)
                promise_list(w, d);
        forecast_met(w, d);
        bool is_news =
                d->message == MESSAGE_CONTACTED || d->message == MESSAGE_CLOSED || d->message == MESSAGE_WIN_UNDONE;
        if (d->about->c && d->about->c->state == CASE_CONTACTED &&
            d->message == MESSAGE_JOINED) /* an answer from before the contact */
                is_news = d->due_at.us + w->set_back.us >= d->about->c->contacted_at.us;
        if (d->due_at.us > w->stage.now.us + w->set_back.us) /* or decided by a clock that ran ahead */
                fail(w, "L2: " TEXT_F " is told %s before its time", TEXT_ARG(d->recipient), message_text(d->message));
        if (!d->about->c)
                return;
        if (d->message == MESSAGE_CLOSED && d->about->channel->is_shared && text_is(d->note, "recovered") &&
            (!text_is(d->about->c->outcome, "recovered") || !d->about->credit))
                fail(w, "manners: a room hears of a win that is none, or is nobody's");
        Response *r = d->about->response;
        if (case_is_forgotten(d->about->c) &&
            ((d->message != MESSAGE_CLOSED && d->message != MESSAGE_SYNC) || (r && response_text(r, FIELD_CUSTOMER).data)))
                fail(w, "manners: " TEXT_F " is told of a customer who was forgotten", TEXT_ARG(d->recipient));
        bool is_beside = delivery_outlasts_contact(d) || is_of_follow_up(d->message) ||
                         (d->message == MESSAGE_HELP_NEEDED && d->rung < 0);
        if (d->about->c->state != CASE_OPEN && !is_news && !is_beside && d->message != MESSAGE_TOO_OLD)
                fail(w, "S3: " TEXT_F " is told %s of case %lld, which is %s", TEXT_ARG(d->recipient),
                     message_text(d->message), (long long)d->about->c->number, case_state_text(d->about->c->state));
        const Staff staff = query_staff(w->stage.session, w->stage.now);
        const Party reader = { d->about->reader };
        if (!w->in_doubt && staff_is_away(&staff, reader) &&
            has_channels(w,
                    staff_stand_in(&staff, reader,
                                   text_equal(d->recipient, d->about->c->owner) ? TEXT_NONE : d->about->c->owner,
                                   d->memory)
                            .party))
                fail(w, "manners: " TEXT_F " is told %s on leave, although somebody can stand in",
                     TEXT_ARG(d->recipient), message_text(d->message));
        const int32_t step = delivery_step(d);
        bool any_time = step >= 0 && step < (int32_t)d->about->policy->rung_count && d->about->policy->ladder[step].any_time;
        any_time |= (d->message == MESSAGE_REOPENED || (d->message == MESSAGE_NOTE && d->occurrence > 0)) &&
                    d->about->policy->ladder[0].any_time; /* the customer has spoken */
        any_time |= d->list > 0; /* see promise_list() */
        if (d->about->reader && !any_time && !reader_is_at_work(w, d))
                fail(w, "manners: " TEXT_F " is told %s outside their hours", TEXT_ARG(d->recipient),
                     message_text(d->message));
        if (d->about->channel->is_shared && !is_news && d->message != MESSAGE_ALERT && d->message != MESSAGE_CLAIMED &&
            d->message != MESSAGE_REOPENED) /* said as an alert */
                fail(w, "manners: the room " TEXT_F " is told %s", TEXT_ARG(d->channel), message_text(d->message));
}
