/* traces.c - finds a response or a customer for `why`: in the database, which has the flagged responses, and in Kafka, which
 * has all. Nothing is changed. */
#include <errno.h>

#include "answers.h"
#include "classify/judge.h"
#include "diagnosis.h"
#include "query/case_list.h"
#include "query/customer_search.h"
#include "recent.h"
#include "text/name_index.h"

enum {
        FOUND_MAX = 50,
        CASES_MAX = 50,
        CANDIDATES_MAX = 1000, /* the case search also matches comments */
        VALUE_SLACK_BYTES = 16, /* by which another spelling may be longer */
};

/* Only the best kind of match is shown: "Ana" is not Diana if there is an Ana. */
typedef enum Likeness {
        LIKENESS_NONE,
        LIKENESS_UNMAPPED, /* a value that the source does not map */
        LIKENESS_WORDS,    /* each word is a part of the name or account */
        LIKENESS_EXACT,
} Likeness;

typedef struct Found {
        Arena *arena;
        ResponseRow row; /* id, source, place and case; no case: 0 */
        Text value;
        const char *error; /* why it cannot be decoded */
} Found;

typedef struct Trace {
        RecentScan recent;
        const WhyArgs *args;
        Text wanted;
        Clue clue;
        Classifier *classifier;
        Arena *scratch;
        Likeness best;
        Found found[FOUND_MAX];
        size_t found_count, more;
        Case cases[CASES_MAX];
        size_t case_count;
        CallDiagnosis *diagnoses;
        size_t diagnosis_count, diagnosis_capacity;
} Trace;

/* ---- matching --------------------------------------------------------------------------------------------------- */

static bool is_same_phone(const Trace *t, Text phone)
{
        return clue_match(&t->clue, &(Respondent){ .phone = phone }, t->scratch) != MATCH_NONE;
}

static Likeness response_likeness(const Trace *t, Response *r)
{
        const Respondent who = { .customer = response_text(r, FIELD_CUSTOMER),
                               .name = response_text(r, FIELD_NAME),
                               .email = response_text(r, FIELD_EMAIL),
                               .phone = response_text(r, FIELD_PHONE),
                               .account = response_text(r, FIELD_ACCOUNT) };
        const MatchKind kind = clue_match(&t->clue, &who, t->scratch);
        if (kind == MATCH_NONE)
                return LIKENESS_NONE;
        return kind == MATCH_PART || kind == MATCH_SPELLING ? LIKENESS_WORDS : LIKENESS_EXACT;
}

static bool json_has_wanted(const Trace *t, const JsonValue *value)
{
        char digits[INTEGER_BYTES];
        const Text text = json_type(value) == JSON_INTEGER ? integer_text(value, digits) : json_text(value);
        for (JsonWalk walk = json_walk(value); json_next(&walk);)
                if (json_has_wanted(t, walk.value))
                        return true;
        return text.data && text.len < t->wanted.len + VALUE_SLACK_BYTES && (names_match(text, t->wanted) || is_same_phone(t, text));
}

/* Not as a part of another word. */
static bool bytes_have(Text bytes, Text wanted)
{
        const char *end = bytes.data + bytes.len;
        for (const char *at = bytes.data; at && (at = memmem(at, (size_t)(end - at), wanted.data, wanted.len)); at++)
                if ((at == bytes.data || !text_is_word((Text){ at - 1, 1 }, "")) &&
                    (at + wanted.len == end || !text_is_word((Text){ at + wanted.len, 1 }, "")))
                        return true;
        return false;
}

static bool bytes_have_each_word(Text bytes, Text words)
{
        size_t found = 0;
        for (Text word; text_split(&words, ' ', &word);) {
                word.len -= text_ends(word, TEXT(","));
                if (word.len > 0 && !bytes_have(bytes, word))
                        return false;
                found += word.len > 0;
        }
        return found > 0;
}

/* Appends the texts that are short enough to be a part of what is wanted. That leaves out comments. */
static void short_texts_put(const Trace *t, const JsonValue *value, Buffer *b)
{
        const Text text = json_text(value);
        if (text.len > 0 && text.len < t->wanted.len + VALUE_SLACK_BYTES)
                buffer_putf(b, TEXT_F "\n", TEXT_ARG(text));
        for (JsonWalk walk = json_walk(value); json_next(&walk);)
                short_texts_put(t, walk.value, b);
}

/* A name may be spread over several fields, such as a first and a last name. */
static bool json_has_each_word(const Trace *t, const JsonValue *root)
{
        Buffer texts = buffer_in(t->scratch);
        if (!memchr(t->wanted.data, ' ', t->wanted.len))
                return false;
        short_texts_put(t, root, &texts);
        return bytes_have_each_word(search_normalize(buffer_text(&texts), t->scratch), search_normalize(t->wanted, t->scratch));
}

/* A record that cannot be read, or has no customer, is searched as a whole: its mapping may be the fault. */
static Likeness record_likeness(Trace *t, const Record *record, Text *ret_id)
{
        const FieldTable *fields = &(*t->recent.q->backend->config)->fields;
        const JsonValue *root;
        Response r;
        if (!record->value.data || json_read(t->scratch, json_unframed(record->value), record->source->limits, &root) != JSON_FAULT_NONE)
                return bytes_have_each_word(record->value, t->wanted) ? LIKENESS_EXACT : LIKENESS_NONE;
        if (response_read(record->source, fields, root, &record->place, t->scratch, &r))
                return json_has_wanted(t, root) || json_has_each_word(t, root) ? LIKENESS_EXACT : LIKENESS_NONE;
        *ret_id = r.id;
        if (!t->args->customer.data && text_equal(r.id, t->wanted))
                return LIKENESS_EXACT;
        if (t->args->response.data)
                return LIKENESS_NONE;
        const Likeness mapped = response_likeness(t, &r),
                       unmapped = response_text(&r, FIELD_CUSTOMER).data ? LIKENESS_UNMAPPED : LIKENESS_EXACT;
        return mapped < unmapped && t->best <= unmapped && json_has_wanted(t, root) ? unmapped : mapped;
}

static void found_clear(Trace *t)
{
        while (t->found_count > 0)
                (void)arena_free(t->found[--t->found_count].arena);
}

/* Discards what was less alike. False: something better is known. */
static bool likeness_accept(Trace *t, Likeness likeness)
{
        if (likeness > t->best) {
                found_clear(t);
                t->best = likeness;
                t->more = t->case_count = 0;
        }
        return likeness == t->best && likeness != LIKENESS_NONE;
}

/* Keeps the last ones that were read. */
static void on_record(RecentScan *recent, const Record *record, const char *error)
{
        Trace *t = recent->userdata;
        Text id = TEXT_NONE;
        arena_reset(t->scratch);
        if (!likeness_accept(t, record_likeness(t, record, &id)))
                return;
        if (t->found_count == FOUND_MAX) {
                (void)arena_free(t->found[0].arena);
                memmove(t->found, t->found + 1, --t->found_count * sizeof(Found));
                t->more++;
        }
        Arena *arena = arena_new(1024);
        Found *f = &t->found[t->found_count++];
        *f = (Found){ arena,
                      { .id = arena_text(arena, id), .source = arena_text(arena, record->source->name), .place = record->place },
                      arena_text(arena, record->value),
                      arena_text(arena, text_from(error)).data };
        f->row.place.topic = arena_text(arena, record->place.topic);
}

/* ---- the database ----------------------------------------------------------------------------------------------- */

static void case_add(Trace *t, const Case *c, Likeness likeness)
{
        for (size_t i = 0; i < t->case_count && likeness <= t->best; i++)
                if (t->cases[i].number == c->number)
                        return;
        if (likeness_accept(t, likeness) && t->case_count < CASES_MAX)
                t->cases[t->case_count++] = *c;
}

static int cases_find(Trace *t, Session *session)
{
        Request *q = t->recent.q;
        Store *store = session_store(session);
        const CaseQuery query = { q->principal, session_config(session), { .limit = CANDIDATES_MAX }, .search = t->wanted };
        CaseResults hits = { 0 };
        Case *cases;
        const int count = store_cases(store, &(CaseFilter){ .customer = t->wanted, .limit = CASES_MAX }, q->arena, &cases);
        for (int i = 0; i < count; i++)
                case_add(t, &cases[i], LIKENESS_EXACT);
        int r = count != 0 ? count : case_list(store, &query, q->arena, &hits);
        for (size_t i = 0; i < hits.count * 2 && r >= 0; i++) { /* each with and without its corrections */
                Response response;
                arena_reset(t->scratch);
                r = case_response_load(session, hits.hits[i / 2].c, i % 2, t->scratch, &response);
                if (r >= 0)
                        case_add(t, hits.hits[i / 2].c, response_likeness(t, &response));
        }
        return r;
}

/* One for each case, and one for each waiting response. */
static void diagnosis_add(Trace *t, CallDiagnosis d)
{
        for (const CallDiagnosis *known = t->diagnoses; known < t->diagnoses + t->diagnosis_count; known++)
                if (known->case_number == d.case_number && known->at.us == d.at.us && text_equal(known->reason, d.reason) &&
                    text_equal(known->who, d.who))
                        return;
        t->diagnoses = arena_grow(t->recent.q->arena, t->diagnoses, t->diagnosis_count, &t->diagnosis_capacity, sizeof(d));
        t->diagnoses[t->diagnosis_count++] = d;
}

static int case_diagnose(Trace *t, Session *session, int64_t number, WallTime now)
{
        CallDiagnosis d;
        const int r = diagnose_case(session, number, now, t->recent.q->arena, &d);
        if (r >= 0)
                diagnosis_add(t, d);
        return r;
}

static void row_write(JsonWriter *w, const ResponseRow *row)
{
        place_write(w, row);
        json_members(w, J_INTEGER("next_offset", row->place.offset + 1), J_INTEGER("case", row->case_number));
}

static int answers_write(Trace *t, Session *session, WallTime now)
{
        Request *q = t->recent.q;
        ResponseRow *rows;
        int count = store_responses_of_id(session_store(session), t->wanted, q->arena, &rows), r = count;
        json_field_open(&q->json, "answers", '[');
        for (int i = 0; i < count && r >= 0; i++) {
                (void)likeness_accept(t, LIKENESS_EXACT);
                json_open(&q->json, '{');
                row_write(&q->json, &rows[i]);
                json_close(&q->json, '}');
                if (rows[i].case_number > 0)
                        r = case_diagnose(t, session, rows[i].case_number, now);
                else
                        diagnosis_add(t, diagnose_waiting(session, &rows[i], now, q->arena));
        }
        json_close(&q->json, ']');
        return r;
}

static int cases_write(Trace *t, Session *session, WallTime now)
{
        JsonWriter *w = &t->recent.q->json;
        int r = cases_find(t, session);
        json_field_open(w, "cases", '[');
        for (size_t i = 0; i < t->case_count && r >= 0; i++) {
                case_write(w, &t->cases[i], TEXT_NONE, now);
                r = case_diagnose(t, session, t->cases[i].number, now);
        }
        json_close(w, ']');
        return r;
}

/* ---- Kafka ------------------------------------------------------------------------------------------------------ */

static bool place_is_before(const Place *a, const Place *b)
{
        return a->partition == b->partition ? a->offset < b->offset : wall_before(a->record_time, b->record_time);
}

static int found_write(Trace *t, Found *f, Session *session, WallTime now)
{
        Request *q = t->recent.q;
        const Source *source = config_source(session_config(session), f->row.source);
        ResponseRow stored = { .place = f->row.place };
        CallDiagnosis d;
        if (!source) /* a reload has removed it */
                return 0;
        int r = f->row.id.data ? store_response_find(session_store(session), source->name, f->row.id, q->arena, &stored) : 0;
        if (r >= 0 || r == -ENOENT)
                r = diagnose_record(session, source, &f->row.place, f->value, f->error, now, q->arena, &d);
        if (r < 0)
                return r;
        diagnosis_add(t, d);
        f->row.case_number = stored.case_number;
        f->row.settles_at = stored.settles_at;
        f->row.changes = stored.changes;
        json_open(&q->json, '{');
        row_write(&q->json, &f->row);
        json_field_bool(&q->json, "repeated",
                        stored.place.partition != f->row.place.partition || stored.place.offset != f->row.place.offset);
        json_field_bool(&q->json, "is_earlier", place_is_before(&f->row.place, &stored.place));
        json_key(&q->json, "judged_today");
        if (f->error)
                judge_explain_undecodable(source, f->error, TEXT_NONE, &q->json);
        else
                (void)judge_explain(t->classifier, session_config(session), source, &f->row.place, f->value, now, &q->json);
        json_close(&q->json, '}');
        return 0;
}

static int kafka_write(Trace *t, Session *session, WallTime now)
{
        JsonWriter *w = &t->recent.q->json;
        int r = 0;
        json_field_open(w, "in_kafka", '[');
        for (size_t i = 0; i < t->found_count && r >= 0; i++)
                r = found_write(t, &t->found[i], session, now);
        json_close(w, ']');
        json_members(w, J_INTEGER("more", t->more), J_INTEGER("looked_through", t->recent.read),
                     J_BOOL("by_response", t->args->response.data != NULL), J_BOOL("since_given", wall_is_set(t->args->since)),
                     J_BOOL("unmapped", t->best == LIKENESS_UNMAPPED), J_TEXT("trouble", t->recent.error));
        return r;
}

/* ---- the request ------------------------------------------------------------------------------------------------ */

static void result_write(void *userdata, Session *session, WallTime now)
{
        Trace *t = userdata;
        Request *q = t->recent.q;
        json_open(&q->json, '{');
        int r = t->args->customer.data ? 0 : answers_write(t, session, now);
        if (r >= 0 && !t->args->response.data)
                r = cases_write(t, session, now);
        if (r >= 0 && t->classifier)
                r = kafka_write(t, session, now);
        diagnoses_write(&q->json, t->diagnoses, t->diagnosis_count);
        json_close(&q->json, '}');
        if (store_answered(q, session, r) && t->diagnosis_count == 0 && !t->args->customer.data)
                q->error = ERROR_NOT_FOUND;
}

static void trace_end(void *userdata)
{
        Trace *t = userdata;
        found_clear(t);
        (void)classifier_free(t->classifier);
        (void)arena_free(t->scratch);
        request_end(t->recent.q);
}

static void on_read(RecentScan *recent)
{
        const Backend *backend = recent->q->backend;
        viewer_ask(backend->viewer, *backend->config, (Call){ result_write, trace_end, recent->userdata });
}

/* Mail programs copy an address as "Name <address>" or "mailto:address". */
static Text address_unwrap(Text who)
{
        const char *open = memchr(who.data, '<', who.len);
        if (!memchr(who.data, '@', who.len))
                return who;
        if (open && text_ends(who, TEXT(">")))
                who = (Text){ open + 1, (size_t)(who.data + who.len - open) - 2 };
        (void)text_scan(&who, "mailto:");
        return who;
}

static Trace *trace_new(Request *q)
{
        Trace *t = arena_new_of(q->arena, Trace);
        const WhyArgs *a = t->args = q->arguments;
        t->recent = (RecentScan){ q, a->since, on_record, on_read, t };
        t->wanted = a->response.data ? a->response : a->customer.data ? a->customer : address_unwrap(text_trim(a->who));
        t->clue = clue_new(t->wanted, q->arena);
        return t;
}

static void kafka_search(Request *q)
{
        Trace *t = trace_new(q);
        t->classifier = classifier_new(NULL);
        t->scratch = arena_new(1 << 16);
        recent_read(&t->recent);
}

void traces_find(Request *q, const WhyArgs *a, Session *session, WallTime now)
{
        ResponseRow *rows;
        if ((a->who.len > 0) + (a->response.len > 0) + (a->customer.len > 0) != 1 || !arguments_are_storable(q)) {
                (void)request_misused(q, q->reason.data ? q->reason : TEXT(""));
                return;
        }
        if (a->response.data && !wall_is_set(a->since) &&
            store_responses_of_id(session_store(session), a->response, q->arena, &rows) != 0)
                result_write(trace_new(q), session, now);
        else
                q->then = kafka_search;
}
