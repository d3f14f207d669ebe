/* customer.c - what a customer may ask of the company: all that is stored about them, and that it be erased. */
#include <errno.h>

#include "answers.h"
#include "cases/erasure.h"
#include "config/source_poll.h"
#include "config/syntax.h"
#include "jobs/commands.h"
#include "outbox/sync.h"
#include "query/customer_search.h"
#include "rules/lookup.h"
#include "runtime/rotation.h"
#include "store/case_scan.h"
#include "store/dead_letters.h"
#include "store/events.h"
#include "store/file.h"
#include "store/grouping.h"
#include "store/id.h"
#include "store/outbox.h"
#include "store/reporting.h"
#include "store/responses.h"
#include "store/retention.h"
#include "text/mask.h"

enum {
        ROWS_AT_ONCE = 64,
        LOOK_US = 20 * 1000, /* between two looks at how far it is ... */
        LOOKS_MAX = 500      /* ... and how often a reader is waited for */
};

/* Different texts, and how often each came. */
typedef struct Census {
        struct {
                Text name;
                int64_t count;
        } * items;
        size_t count, capacity;
} Census;

typedef struct Inquiry {
        Request *q;
        Text who;            /* as it was entered, or else ... */
        int64_t case_number; /* ... this */
        bool is_exact;
        bool is_export; /* else only what there is is said, and nothing of what it says */
        bool is_plan;
        Session *session;
        Arena *scratch;
        WallTime now;
        DataSubject subject;
        ErasureIds ids;
        size_t id_capacity;
        FoundLetters letters;
        FoundWebhooks webhooks;
        Census fields, kept_fields, readers;
        int64_t answers, notes, unsent;
        ForgetState state;
        int looks;
        DatabaseCopy *copies;
        Text *backups; /* of the database, which the program has made */
        size_t copy_count, backup_count;
        bool is_synced; /* the channels with sync get the erasure */
} Inquiry;

static void census_add(Census *t, Text name, Arena *arena)
{
        size_t i = 0;
        while (i < t->count && !text_equal(t->items[i].name, name))
                i++;
        if (i == t->count) {
                t->items = arena_grow(arena, t->items, t->count, &t->capacity, sizeof(*t->items));
                t->items[t->count++].name = arena_text(arena, name);
        }
        t->items[i].count++;
}

static void census_write(JsonWriter *w, const char *key, const Census *t)
{
        json_field_open(w, key, '[');
        for (size_t i = 0; i < t->count; i++)
                json_object(w, J_TEXT("name", t->items[i].name), J_INTEGER("count", t->items[i].count));
        json_close(w, ']');
}

/* ---- what there is ---------------------------------------------------------------------------------------------- */

static void answer_find(Inquiry *n, const ResponseRow *row)
{
        JsonWriter *w = &n->q->json;
        const JsonValue *fields;
        n->answers++;
        json_open(w, '{');
        place_write(w, row);
        if (n->is_export)
                json_members(w, J_TIME("submitted_at", row->submitted_at), J_RAW("fields", row->fields),
                             J_RAW("trail", row->trail), J_TEXT("traceparent", row->traceparent));
        else if (json_read_in(n->scratch, row->fields, &fields) == JSON_FAULT_NONE)
                for (JsonWalk walk = json_walk(fields); json_next(&walk);)
                        census_add(field_is_erased(session_config(n->session), row->source, walk.key, walk.value,
                                                   ERASURE_PERSON)
                                           ? &n->fields
                                           : &n->kept_fields,
                                   walk.key, n->q->arena);
        json_close(w, '}');
}

static int answers_find(Inquiry *n, int64_t case_number)
{
        int count = ROWS_AT_ONCE;
        json_field_open(&n->q->json, "responses", '[');
        for (int64_t after = 0; count == ROWS_AT_ONCE; arena_reset(n->scratch)) {
                ResponseRow *rows;
                count = store_responses_after(session_store(n->session), case_number, after, ROWS_AT_ONCE, n->scratch,
                                              &rows);
                for (int i = 0; i < count; after = rows[i++].row)
                        answer_find(n, &rows[i]);
        }
        json_close(&n->q->json, ']');
        return count;
}

static int events_find(Inquiry *n, int64_t case_number)
{
        int count = ROWS_AT_ONCE;
        if (n->is_export)
                json_field_open(&n->q->json, "events", '[');
        for (int32_t after = 0; count == ROWS_AT_ONCE; arena_reset(n->scratch)) {
                EventRow *rows;
                count = store_events_after(session_store(n->session), case_number, after, ROWS_AT_ONCE, n->scratch,
                                           &rows);
                for (int i = 0; i < count; after = rows[i++].sequence) {
                        n->notes += rows[i].event.note.data && !text_is(rows[i].event.note, WORDS_ERASED);
                        if (n->is_export)
                                event_write(&n->q->json, rows[i].sequence, &rows[i].event);
                }
        }
        if (n->is_export)
                json_close(&n->q->json, ']');
        return count;
}

/* Also one that was not accepted may have arrived, and one that is due may be on its way. Rooms hear no names. */
static void reader_add(Inquiry *n, const Delivery *d)
{
        const Channel *channel = config_channel(session_config(n->session), d->channel);
        bool is_due = d->state == DELIVERY_PENDING && d->next_at.us <= n->now.us;
        if ((d->state == DELIVERY_ACCEPTED || d->attempts > 0 || is_due) && !d->changes.data &&
            !(channel && (channel->is_shared || (channel->is_sync && d->message == MESSAGE_SYNC))))
                census_add(&n->readers, arena_join(n->scratch, d->recipient, TEXT(" over "), d->channel), n->q->arena);
}

/* One on a list has gone the ways of that. */
static int deliveries_find(Inquiry *n, const char *key, Delivery *newest, int count)
{
        int r = count;
        if (n->is_export) {
                json_field_open(&n->q->json, key, '[');
                while (count-- > 0)
                        delivery_write(&n->q->json, &newest[count], WALL_NONE);
                json_close(&n->q->json, ']');
                return r;
        }
        while (count-- > 0 && r >= 0) {
                Delivery *ways = &newest[count];
                n->is_synced |= ways->message == MESSAGE_SYNC;
                n->unsent += ways->state == DELIVERY_PENDING && ways->message != MESSAGE_SYNC; /* that one still goes */
                r = ways->list > 0 ? store_list(session_store(n->session), ways->list, n->scratch, &ways) : 1;
                for (int i = 0; i < r; i++)
                        reader_add(n, &ways[i]);
        }
        return r;
}

static int second_score_find(Inquiry *n, int64_t number)
{
        SecondScore second;
        int r = store_second_score_of(session_store(n->session), number, &second);
        if (r >= 0 && second.score.is_known) {
                json_field_number(&n->q->json, "second_score", second.score.number);
                json_field_time(&n->q->json, "second_at", second.at);
        }
        return r;
}

static void id_add(Inquiry *n, Text id)
{
        if (id.len == 0 || text_is_among(id, n->ids.items, n->ids.count))
                return;
        n->ids.items = arena_grow(n->q->arena, n->ids.items, n->ids.count, &n->id_capacity, sizeof(Text));
        n->ids.items[n->ids.count++] = arena_text(n->q->arena, id);
}

static int case_find(Inquiry *n, const Case *c)
{
        JsonWriter *w = &n->q->json;
        char id[ID_TEXT_BYTES];
        Delivery *rows;
        id_add(n, id_text(c->id, id));
        n->is_synced |= sync_takes(c);
        json_open(w, '{');
        json_key(w, "case");
        if (n->is_export)
                case_write(w, c, TEXT_NONE, n->now);
        else
                json_object(w, J_INTEGER("number", c->number), J_TEXT("id", id_text(c->id, id)),
                            J_WORD("state", case_state_text(c->state)), J_BOOL("is_anonymous", !c->customer.data));
        json_field_open(w, "task_holders", '[');
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (c->follow_ups.items[i].kind == FOLLOW_UP_COMMITMENT || c->follow_ups.items[i].is_appointment)
                        json_put_text(w, c->follow_ups.items[i].who);
        json_close(w, ']');
        int r = answers_find(n, c->number);
        if (r >= 0 && n->is_export)
                r = second_score_find(n, c->number);
        if (r >= 0)
                r = events_find(n, c->number);
        if (r >= 0)
                r = store_deliveries(session_store(n->session), &(DeliveryFilter){ .case_number = c->number, .with_sync = true },
                                     n->scratch, &rows);
        if (r >= 0)
                r = deliveries_find(n, "deliveries", rows, r);
        if (r >= 0 && n->is_export &&
            (r = store_confirmation(session_store(n->session), c->number)) > CONFIRMATION_ASKED)
                json_field_text(w, "confirmed", r == CONFIRMATION_YES ? TEXT("yes") : TEXT("no"));
        json_close(w, '}');
        return MIN_OF(r, 0);
}

static int case_visit(const void *c, void *userdata)
{
        return case_find(userdata, c);
}

static int cases_find(Inquiry *n)
{
        const DataSubject *s = &n->subject;
        Store *store = session_store(n->session);
        json_field_open(&n->q->json, "cases", '[');
        int r = s->customer.data ? store_cases_visit(store, (CaseFilter){ .customer = s->customer }, case_visit, n) : 0;
        for (size_t i = 0; i < s->case_count && r >= 0; i++)
                r = store_cases_visit(store, (CaseFilter){ .number = s->cases[i] }, case_visit, n);
        json_close(&n->q->json, ']');
        return r;
}

static void others_write(const Inquiry *n)
{
        JsonWriter *w = &n->q->json;
        const DataSubject *s = &n->subject;
        json_field_open(w, "other_matches", '[');
        for (const CustomerMatch *m = s->others; m < s->others + s->other_count; m++) {
                json_open(w, '{');
                json_members(w, J_TEXT("customer", m->customer), J_WORD("match", match_kind_text(m->kind)),
                             J_TEXT("name", s->is_ambiguous ? m->name : TEXT_NONE));
                json_field_open(w, "case_numbers", '[');
                for (size_t i = 0; i < m->case_count; i++)
                        json_put_integer(w, m->cases[i]);
                json_close(w, ']');
                json_close(w, '}');
        }
        json_close(w, ']');
        json_members(w, J_BOOL("has_more_matches", s->has_more), J_BOOL("is_ambiguous", s->is_ambiguous),
                     J_BOOL("is_shared", s->is_shared));
}

static void letters_write(const Inquiry *n)
{
        JsonWriter *w = &n->q->json;
        json_field_open(w, "dead_letters", '[');
        for (size_t i = 0; i < n->letters.count; i++) {
                const DeadLetterRow *row = &n->letters.items[i].row;
                json_open(w, '{');
                json_members(w, J_INTEGER("dead_letter", row->row), J_TEXT("topic", row->place.topic),
                             J_INTEGER("partition", row->place.partition), J_INTEGER("offset", row->place.offset),
                             J_BOOL("is_theirs", n->letters.items[i].is_theirs));
                if (n->is_export)
                        json_members(w, J_TEXT("reason", row->reason), J_TEXT("key", row->key),
                                     J_TEXT("value", row->value), J_RAW("headers", row->headers));
                json_close(w, '}');
        }
        json_close(w, ']');
}

static void webhooks_write(const Inquiry *n)
{
        JsonWriter *w = &n->q->json;
        json_field_open(w, "stored_webhooks", '[');
        for (const FoundWebhook *found = n->webhooks.items; found < n->webhooks.items + n->webhooks.count; found++)
                json_object(w, J_TEXT("topic", found->row.topic), J_TIME("received_at", found->row.received_at),
                            J_BOOL("is_theirs", found->is_theirs),
                            J_TEXT("value", n->is_export ? found->row.value : TEXT_NONE));
        json_close(w, ']');
}

/* A name that only occurs in unreadable records may be anybody's. */
static int name_check(Inquiry *n)
{
        DataSubject *s = &n->subject;
        FoundLetters found = { 0 };
        const int r = erasure_find_letters(n->session, (ErasureIds){ &n->who, 1 }, n->q->arena, &found);
        s->is_ambiguous = found.count > 0;
        for (size_t i = 0; i < found.count; i++)
                s->is_ambiguous &= !found.items[i].is_theirs;
        s->details = &n->who;
        s->detail_count = s->is_ambiguous;
        return r;
}

/* -ENOENT: the case is unknown; -EALREADY: it is erased. */
static int subject_find(Inquiry *n)
{
        Store *store = session_store(n->session);
        CaseId id;
        Case c;
        int r = id_parse(n->who, &id) ? store_case_number(store, id, &n->case_number) : 0;
        if (r < 0 && r != -ENOENT)
                return r;
        if (n->case_number == 0)
                return data_subject_find(n->session, n->who, n->is_exact, n->q->arena, &n->subject);
        r = store_case_load(store, n->case_number, n->q->arena, &c);
        if (r < 0 || case_is_forgotten(&c))
                return r < 0 ? r : -EALREADY;
        return data_subject_of_case(n->session, &c, n->q->arena, &n->subject);
}

/* Those that contain a detail which may also be somebody else's. */
static int other_letters_find(Inquiry *n)
{
        FoundLetters found = { 0 };
        const ErasureIds details = { n->subject.details, n->subject.detail_count };
        const int r = details.count > 0 ? erasure_find_letters(n->session, details, n->q->arena, &found) : 0;
        json_field_open(&n->q->json, "other_dead_letters", '[');
        for (size_t i = 0; i < found.count; i++) {
                bool is_other = !found.items[i].is_theirs;
                for (size_t j = 0; j < n->letters.count; j++)
                        is_other &= n->letters.items[j].row.row != found.items[i].row.row;
                if (is_other)
                        json_put_integer(&n->q->json, found.items[i].row.row);
        }
        json_close(&n->q->json, ']');
        return r;
}

static int stored_find(Inquiry *n)
{
        Request *q = n->q;
        Store *store = session_store(n->session);
        const Text customer = n->subject.customer;
        Delivery *thanks = NULL;
        WallTime before = WALL_NONE;
        id_add(n, customer);
        for (size_t i = 0; i < n->subject.address_count; i++)
                id_add(n, n->subject.addresses[i]);
        int r = customer.data ? erasure_requested_at(n->session, customer, q->arena, &before) : 0;
        json_field_time(&q->json, "forgotten_before_at", before);
        if (r >= 0)
                r = cases_find(n);
        json_key(&q->json, "beside");
        if (r >= 0)
                r = store_beside_write(store, customer, n->is_export, n->scratch, &q->json);
        if (r >= 0)
                r = store_thanks_of_customer(store, customer, n->scratch, &thanks);
        if (r >= 0)
                r = deliveries_find(n, "thanks", thanks, r);
        Delivery *requests = NULL;
        if (r >= 0)
                r = store_review_requests_of_customer(store, customer, n->scratch, &requests);
        if (r >= 0)
                r = deliveries_find(n, "reviews", requests, r);
        if (r >= 0)
                r = erasure_find_webhooks(n->session, n->ids, q->arena, &n->webhooks);
        return r < 0 ? r : erasure_find_letters(n->session, n->ids, q->arena, &n->letters);
}

/* With the reader. The answer's object stays open. */
static void inquiry_run(void *userdata, Session *session, WallTime now)
{
        Inquiry *n = userdata;
        Request *q = n->q;
        n->session = session;
        n->now = now;
        n->scratch = arena_new(1 << 16);
        int r = subject_find(n);
        if (r >= 0 && n->subject.is_name)
                r = name_check(n);
        json_open(&q->json, '{');
        json_members(&q->json, J_TEXT("customer", n->subject.is_ambiguous ? n->who : n->subject.customer),
                     J_TIME("at", now), J_TEXT("by", q->caller));
        others_write(n);
        if (r >= 0 && !n->subject.is_ambiguous)
                r = stored_find(n);
        if (r >= 0)
                r = other_letters_find(n);
        n->copy_count = store_copies_beside(session_config(session)->sqlite_path.data,
                                            store_is_shared(session_store(session)), q->arena, &n->copies);
        n->backup_count = rotation_list(session_config(session), q->arena, &n->backups);
        if (r == -ENOENT || r == -EALREADY)
                request_fail(q, ERROR_NOT_FOUND, "case %lld %s", (long long)n->case_number,
                             r == -ENOENT ? "does not exist" : "is already erased");
        else if (r < 0)
                request_fail(q, ERROR_IO, "could not read the database: %s", store_error(session_store(session)));
        n->scratch = arena_free(n->scratch);
}

/* The lookups' files, each once. */
static void tables_write(const FieldTable *fields, JsonWriter *w)
{
        json_field_open(w, "tables", '[');
        for (const FieldLookup *lookup = fields->lookups; lookup < fields->lookups + fields->lookup_count; lookup++) {
                const FieldLookup *first = fields->lookups;
                while (!text_equal(first->file, lookup->file))
                        first++;
                if (first == lookup && !lookup->is_of_territories)
                        json_put_text(w, lookup->file);
        }
        json_close(w, ']');
}

static void proof_write(const Inquiry *n)
{
        JsonWriter *w = &n->q->json;
        const Config *config = *n->q->backend->config;
        const LastBackup *backup = &n->q->backend->maintenance->last_backup;
        json_members(w, J_BOOL("only_planned", n->is_plan), J_BOOL("is_in_files", n->state != FORGET_DONE),
                     J_INTEGER("answers", n->answers), J_INTEGER("notes", n->notes), J_INTEGER("unsent", n->unsent));
        census_write(w, "fields", &n->fields);
        census_write(w, "kept_fields", &n->kept_fields);
        json_field_open(w, "elsewhere", '{');
        json_field_open(w, "topics", '[');
        for (size_t i = 0; i < config->source_count; i++)
                json_put_text(w, config->sources[i].topic);
        json_close(w, ']');
        json_field_open(w, "platforms", '[');
        for (size_t i = 0; i < config->source_count; i++)
                if (config->sources[i].poll)
                        json_put_text(w, url_origin(config->sources[i].poll->http.url));
        json_close(w, ']');
        census_write(w, "messages", &n->readers);
        json_field_open(w, "sync_channels", '[');
        for (size_t i = 0; n->is_synced && i < config->sync_channel_count; i++)
                json_put_text(w, config->sync_channels[i]->name);
        json_close(w, ']');
        json_field_open(w, "digest_readers", '[');
        for (size_t i = 0; i < config->digest.reader_count; i++)
                json_put_text(w, config->digest.readers[i].id);
        json_close(w, ']');
        json_field_open(w, "copies", '[');
        for (size_t i = 0; i < n->copy_count; i++)
                json_put_text(w, n->copies[i].file);
        json_close(w, ']');
        json_field_open(w, "copy_details", '[');
        for (size_t i = 0; i < n->copy_count; i++)
                json_object(w, J_TEXT("file", n->copies[i].file), J_TIME("expires_at", n->copies[i].expires_at));
        json_close(w, ']');
        tables_write(&config->fields, w);
        json_field_open(w, "backups", '[');
        for (size_t i = 0; i < n->backup_count; i++)
                json_put_text(w, n->backups[i]);
        json_close(w, ']');
        json_members(w, J_TEXT("events_topic", config->kafka.events),
                     J_TEXT("acts_topic", config->acts ? config->acts->topic : TEXT_NONE),
                     J_TEXT("dead_letter_topic", config->kafka.dead_letters), J_TEXT("inbox", config->inbox.address),
                     J_BOOL("postgresql", config->postgresql.conninfo.data != NULL),
                     J_WORD("last_backup", wall_is_set(backup->at) ? backup->file : NULL));
        json_close(w, '}');
}

static void inquiry_end(const Inquiry *n)
{
        if (!n->q->reason.data && n->subject.is_ambiguous) {
                n->q->error = ERROR_REFUSED;
        } else if (!n->q->reason.data) {
                letters_write(n);
                webhooks_write(n);
                if (!n->is_export)
                        proof_write(n);
        }
        if (!n->q->reason.data)
                json_close(&n->q->json, '}');
        request_end(n->q);
}

/* ---- erasing it ------------------------------------------------------------------------------------------------- */

static void state_run(void *userdata, Session *session, WallTime now UNUSED)
{
        ((Inquiry *)userdata)->state = erasure_state(session);
}

static void state_done(void *userdata);

static int on_look(sd_event_source *source, uint64_t usec UNUSED, void *userdata)
{
        const Inquiry *n = userdata;
        (void)sd_event_source_set_floating(source, false); /* which ends it */
        committer_call(n->q->backend->committer, (Call){ .run = state_run, .done = state_done, .userdata = userdata });
        return 0;
}

/* The proof is given when it is true. If that takes too long, it says what is not yet: nobody could ask for it again. */
static void state_done(void *userdata)
{
        Inquiry *n = userdata;
        const Backend *backend = n->q->backend;
        n->looks += n->state == FORGET_IN_FILES || committer_is_failing(backend->committer);
        bool waits = n->state != FORGET_DONE && n->looks < LOOKS_MAX && !backend->maintenance->is_stopping;
        if (waits && sd_event_add_time_relative(backend->maintenance->event, NULL, CLOCK_MONOTONIC, LOOK_US, 1000,
                                                on_look, n) >= 0)
                return;
        if (n->state != FORGET_DONE)
                n->q->error = ERROR_TEMPORARY;
        inquiry_end(n);
}

static void wish_run(void *userdata, Session *session, WallTime now)
{
        Inquiry *n = userdata;
        if (erasure_request(session, n->ids, now, n->q->arena, &n->letters) < 0)
                request_fail(n->q, ERROR_TEMPORARY, "%s: could not write to the database: %s",
                             store_doubt(session_store(session)) ? "run the command again" : "nothing was erased",
                             store_error(session_store(session)));
        else
                n->state = FORGET_IN_TABLES;
}

static void wish_done(void *userdata)
{
        const Inquiry *n = userdata;
        if (!n->q->reason.data)
                notice_log(NOTICE_CUSTOMER_FORGOTTEN, ABOUT_NOTHING, "requested by " TEXT_F, TEXT_ARG(n->q->caller));
        state_done(userdata);
}

static void inquiry_done(void *userdata)
{
        Inquiry *n = userdata;
        if (n->is_export || n->q->reason.data || n->is_plan || n->subject.is_ambiguous)
                inquiry_end(n);
        else
                committer_call(n->q->backend->committer, (Call){ .run = wish_run, .done = wish_done, .userdata = n });
}

static bool inquiry_start(Inquiry given)
{
        Request *q = given.q;
        if ((given.who.len > 0) == (given.case_number > 0))
                return request_misused(q, TEXT("specify either --customer or --case"));
        Inquiry *n = arena_new_of(q->arena, Inquiry);
        *n = given;
        viewer_ask(q->backend->viewer, *q->backend->config,
                   (Call){ .run = inquiry_run, .done = inquiry_done, .userdata = n });
        return true;
}

bool command_export(Request *q, const ExportArgs *a)
{
        return inquiry_start((Inquiry){ q, text_trim(a->customer), a->number, a->exact, .is_export = true });
}

bool command_forget(Request *q, const ForgetArgs *a)
{
        return inquiry_start((Inquiry){ q, text_trim(a->customer), a->number, a->exact, .is_plan = a->plan });
}
