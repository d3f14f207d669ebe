/* erase.c - what is personal is taken out of one case; its rows stay, and with them the figures. Nothing else ever changes
 * an event. What is changed in one does not reach the case as it stands, so they still replay to it (promise S5): notes are
 * not part of it, promises only until they are kept, and who the customer is goes by an event of its own. */
#include <errno.h>

#include "cases/actions.h"
#include "cases/erasure.h"
#include "cases/events.h"
#include "outbox/sync.h"
#include "store/customer_log.h"
#include "store/events.h"
#include "store/id.h"
#include "store/responses.h"
#include "store/retention.h"
#include "store/reviews.h"
#include "text/mask.h"
#include "txn/contact_details.h"

enum {
        ROWS_AT_ONCE = 32
};

/* ---- answers ---------------------------------------------------------------------------------------------------- */

/* In place of the trail, which quotes the fields. */
static const char *const TRAILS[ERASURE_MAX] = {
        [ERASURE_COMMENTS] = "{\"erased\":\"comments\"}",
        [ERASURE_PERSON] = "{\"erased\":\"person\"}",
};

bool response_comments_are_erased(const ResponseRow *row)
{
        return text_is(row->trail, TRAILS[ERASURE_COMMENTS]);
}

static FieldType stored_type(const JsonValue *value)
{
        if (json_type(value) == JSON_BOOL)
                return FIELD_TYPE_FLAG;
        return json_type(value) == JSON_TEXT || json_type(value) == JSON_ARRAY ? FIELD_TYPE_TEXT : FIELD_TYPE_NUMBER;
}

/* Of a field that the configuration has no more, only what was stored is known. */
bool field_is_erased(const Config *config, Text source, Text name, const JsonValue *value, Erasure erasure)
{
        const Source *found = config_response_source(config, source);
        FieldId field = FIELD_KNOWN_MAX;
        const bool is_known = field_find(&config->fields, name, &field);
        const FieldPlace *place = is_known && found ? found->place_of[field] : NULL;
        const bool is_statistic = is_known && (config->fields.fields[field].has_scale || field == config->reports.value);
        Erasure with = place ? place->erased_with : field_erased_with(field, stored_type(value), is_statistic);
        return with != ERASURE_NONE && with <= erasure;
}

/* Returns what remains of a territory once the customer is erased; absent: nothing. */
static Text territory_left(const Txn *tx, Text source_name, Text territory, WallTime given_at)
{
        const Source *source = config_response_source(tx->config, source_name);
        const FieldPlace *place = source ? source->place_of[FIELD_TERRITORY] : NULL;
        if (place && place->erased_with == ERASURE_PERSON)
                return TEXT_NONE;
        return roster_retained_territory(&tx->config->roster, territory, given_at, tx->now);
}

static void field_left_write(const Txn *tx, const ResponseRow *row, JsonWalk field, Erasure erasure, JsonWriter *left)
{
        if (field_is_erased(tx->config, row->source, field.key, field.value, erasure))
                return;
        const char *territory = field_known(FIELD_TERRITORY)->name;
        if (erasure != ERASURE_PERSON || !text_is(field.key, territory)) {
                json_key_text(left, field.key);
                value_copy(field.value, left);
                return;
        }
        const Text kept = territory_left(tx, row->source, json_text(field.value), row->recorded_at);
        if (kept.data)
                json_field_text(left, territory, kept);
}

static Text fields_left(const Txn *tx, const ResponseRow *row, Erasure erasure)
{
        const JsonValue *fields = NULL;
        Buffer b = buffer_in(tx->arena);
        JsonWriter left = json_writer(&b);
        json_open(&left, '{');
        if (json_read_in(tx->arena, row->fields, &fields) == JSON_FAULT_NONE)
                for (JsonWalk walk = json_walk(fields); json_next(&walk);)
                        field_left_write(tx, row, walk, erasure, &left);
        json_close(&left, '}');
        return buffer_text(&b);
}

/* Its id leads to the person in the survey tool: the mark of it stays, by which the answer is known if it comes again. */
static int response_erase(const Txn *tx, ResponseRow row, Erasure erasure)
{
        if (text_is(row.trail, TRAILS[ERASURE_PERSON]))
                return 0;
        row.fields = fields_left(tx, &row, erasure);
        row.trail = text_from(TRAILS[erasure]);
        if (erasure == ERASURE_PERSON) {
                /* An earlier page of the response may be on the review list, under a guest ID. */
                const int r = store_review_remove(tx->store, row.source, row.id);
                if (r < 0)
                        return r;
                row.id = id_mark(session_reply_key(tx->session), row.source, row.id, tx->arena);
                row.traceparent = row.versions = TEXT_NONE;
        }
        return store_response_erase(tx->store, &row);
}

/* Applies today's rules to the fields of a response that is erased already. Its ID is a mark, and stays. */
static int response_erase_again(const Txn *tx, ResponseRow row)
{
        const Text fields = fields_left(tx, &row, ERASURE_PERSON);
        if (text_equal(fields, row.fields))
                return 0;
        row.fields = fields;
        return store_response_erase(tx->store, &row);
}

static bool is_taken(Erasing *e, WallTime at)
{
        if (at.us >= e->before.us)
                e->oldest_left = wall_earlier(e->oldest_left, at);
        return at.us < e->before.us;
}

/* How many were looked at. */
static int responses_erase(const Txn *tx, Erasing *e)
{
        ResponseRow *rows;
        int count = store_responses_after(tx->store, e->case_number, e->response, ROWS_AT_ONCE, tx->arena, &rows);
        int r = count;
        for (int i = 0; i < count && r >= 0; i++) {
                e->response = rows[i].row;
                if (e->is_repair && text_is(rows[i].trail, TRAILS[ERASURE_PERSON]))
                        r = response_erase_again(tx, rows[i]);
                else if (is_taken(e, rows[i].submitted_at))
                        r = response_erase(tx, rows[i], e->erasure);
        }
        return r < 0 ? r : count;
}

/* ---- events ----------------------------------------------------------------------------------------------------- */

/* A source may erase contact details together with comments. Returns whether the event has changed. */
static bool correction_erase(const Txn *tx, Erasing *e, Text source_name, CaseEvent *event)
{
        const Source *source = config_response_source(tx->config, source_name);
        Correction *c = &event->correction;
        bool is_changed = false;
        for (ContactDetail d = 0; source && d < DETAIL_MAX; d++) {
                const FieldPlace *place = source->place_of[detail_field(d)];
                if (place && place->erased_with == ERASURE_COMMENTS && (c->value[d].data || c->original[d].data) &&
                    is_taken(e, event->at)) {
                        c->value[d] = c->original[d] = TEXT_NONE;
                        is_changed = true;
                }
        }
        return is_changed;
}

/* The first event gave the case its territory, and must go on doing so whatever has become of territories.csv. */
static Text event_territory_left(const Txn *tx, const Case *c, const EventRow *row)
{
        if (row->sequence == 1)
                return c->territory;
        return territory_left(tx, row->event.source, row->event.territory, row->event.at);
}

static int event_erase(const Txn *tx, Erasing *e, const Case *c, EventRow *row)
{
        CaseEvent *event = &row->event;
        Text cause = config_cause(tx->config, event->cause);
        bool is_ours = event->kind == EVENT_DUE || text_is(event->by, AUTHOR_ROSTER);
        bool has_note = event->note.data && !is_ours && is_taken(e, event->at);
        if (e->erasure == ERASURE_PERSON) {
                case_event_erase(event, tx->arena);
                event->cause = cause;
                event->territory = event_territory_left(tx, c, row);
        } else if (!correction_erase(tx, e, c->source, event) && !has_note && event->follow_ups.count == 0) {
                return 0;
        }
        if (has_note)
                event->note = TEXT(WORDS_ERASED);
        for (size_t i = 0; i < event->follow_ups.count; i++) /* copies of notes */
                if (event->follow_ups.items[i].what.len > 0)
                        event->follow_ups.items[i].what = TEXT(WORDS_ERASED);
        return store_event_rewrite(tx->store, row);
}

static int events_erase(const Txn *tx, Erasing *e, const Case *c)
{
        EventRow *rows;
        int count = store_events_after(tx->store, e->case_number, e->sequence, ROWS_AT_ONCE, tx->arena, &rows);
        int r = count;
        for (int i = 0; i < count && r >= 0; i++) {
                e->sequence = rows[i].sequence;
                r = event_erase(tx, e, c, &rows[i]);
        }
        return r < 0 ? r : count;
}

int case_erase_rows(Txn *tx, Erasing *e, const Case *c)
{
        int responses = responses_erase(tx, e), events = responses < 0 ? responses : events_erase(tx, e, c);
        if (events < 0)
                return events;
        e->is_done = responses < ROWS_AT_ONCE && events < ROWS_AT_ONCE;
        int r = e->is_done ? store_deliveries_erase(tx->store, e->case_number) : 0;
        if (r >= 0 && e->is_done) /* an automatic message follows its event by days, so it goes with the case's last text */
                r = store_customer_log_erase_texts(tx->store, e->case_number, e->oldest_left);
        if (r >= 0 && e->is_done && e->erasure == ERASURE_COMMENTS)
                r = sync_on_comments_erased(tx, e->case_number);
        return r < 0 ? r : responses + events;
}

/* ---- the case itself -------------------------------------------------------------------------------------------- */

static int forget_decide(Txn *tx, Subject *s, Text by)
{
        CaseOutcome outcome;
        CaseEvent event = { .kind = EVENT_FORGET, .engine = CASE_ENGINE, .at = tx->now, .by = by };
        event.cause = config_cause(tx->config, s->c.cause);
        int r = case_notify_end(tx, s, &event);
        if (r >= 0)
                r = store_deliveries_drop(tx->store, s->c.number, tx->now);
        if (r >= 0)
                r = store_customer_log_erase(tx->store, s->c.number);
        return r < 0 ? r : case_apply(tx, s, &event, &outcome);
}

static int case_territory_erase(const Txn *tx, Case *c)
{
        c->territory = territory_left(tx, c->source, c->territory, c->opened_at);
        return store_case_territory_replace(tx->store, c->number, c->territory);
}

/* The newest answer first: messages that say that it is over are made of it. */
int case_anonymise(Txn *tx, Case *c, Text by)
{
        const int64_t case_number = c->number;
        Subject s;
        ResponseRow newest;
        int r = case_territory_erase(tx, c);
        if (r < 0)
                return r;
        r = store_response_of_case(tx->store, case_number, tx->arena, &newest);
        if (r >= 0)
                r = response_erase(tx, newest, ERASURE_PERSON);
        if (r >= 0 || r == -ENOENT)
                r = subject_load(tx, case_number, false, &s);
        if (r < 0)
                return r;
        r = store_response_of_case(tx->store, case_number, s.memory, &newest);
        if (r >= 0) { /* not completed from earlier responses and corrections, which are erased later */
                s.response = s.scene.response = arena_new_of(s.memory, Response);
                response_restore(tx, &newest, s.memory, s.response);
        }
        if (r >= 0 || r == -ENOENT)
                r = forget_decide(tx, &s, by);
        subject_done(&s);
        return r;
}

int case_erase_again(Txn *tx, Case *c)
{
        Erasing e = { c->number, ERASURE_PERSON, .before = WALL_NEVER, .oldest_left = WALL_NEVER, .is_repair = true };
        int r = case_territory_erase(tx, c);
        while (r >= 0 && !e.is_done)
                r = case_erase_rows(tx, &e, c);
        return MIN_OF(r, 0);
}
