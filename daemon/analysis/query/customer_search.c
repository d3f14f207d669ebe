#include "query/customer_search.h"

#include "cases/erasure.h"
#include "store/case_scan.h"
#include "store/events.h"
#include "text/name_index.h"
#include "txn/contact_details.h"
#include "values/contact_address.h"
#include "values/customer_id.h"
#include "values/placeholder.h"

enum {
        PHONE_DIGITS_MIN = 6,
        PHONE_ID_BYTES_MIN = 9, /* A customer ID of this length may be a phone number, as in manual cases. */
        WORD_BYTES_MIN = 3,     /* Shorter words of a name are initials and particles. */
        DETAILS_MAX = 32        /* The most contact details per subject. Each is compared with every stored response. */
};

static const char *const match_kind_texts[MATCH_KIND_MAX] = {
        "nothing",     "part of a name or number", "sender of a message", "name",
        "response ID", "ID in another spelling",   "phone number",        "email address",
        "customer ID",
};
DEFINE_TEXT(MatchKind, match_kind)

/* ---- comparing --------------------------------------------------------------------------------------------------- */

static Text address_key(Text text, Arena *arena)
{
        if (!customer_is_address(text))
                return TEXT_NONE;
        (void)text_scan(&text, "mailto:");
        const Text address = email_normalise(text, arena);
        return name_key(arena, address.data ? address : text);
}

Clue clue_new(Text text, Arena *arena)
{
        return (Clue){ text, name_key(arena, text), address_key(text, arena), search_parse(text, arena) };
}

static bool clue_equals_name(const Clue *clue, Text text, Arena *scratch)
{
        return text.len > 0 && text_equal(name_key(scratch, text), clue->key);
}

static Text without_leading_zeros(Text id)
{
        while (id.len > 1 && id.data[0] == '0')
                id = text_from_offset(id, 1);
        return id;
}

/* Compares the clue with an ID, ignoring case, spacing and the leading zeros that spreadsheets drop. */
static bool clue_equals_id_loosely(const Clue *clue, Text id, Arena *scratch)
{
        return id.len > 0 && text_equal(without_leading_zeros(name_key(scratch, id)), without_leading_zeros(clue->key));
}

static bool clue_equals_address(const Clue *clue, Text text, Arena *scratch)
{
        return clue->address.data && text_equal(address_key(text, scratch), clue->address);
}

static bool clue_matches_phone_partly(const Clue *clue, Text phone, Arena *scratch)
{
        return clue->search.digits.len >= PHONE_DIGITS_MIN && search_matches_phone(&clue->search, phone, scratch);
}

static bool clue_equals_phone(const Clue *clue, Text phone, Arena *scratch)
{
        return clue_matches_phone_partly(clue, phone, scratch) &&
               detail_equal(DETAIL_PHONE, phone, clue->text, scratch);
}

MatchKind clue_match(const Clue *clue, const Respondent *who, Arena *scratch)
{
        if (who->customer.len > 0 && customer_equal(who->customer, clue->text))
                return MATCH_ID;
        if (clue_equals_address(clue, who->email, scratch) || clue_equals_address(clue, who->customer, scratch))
                return MATCH_EMAIL;
        if (clue_equals_phone(clue, who->phone, scratch) ||
            (who->customer.len >= PHONE_ID_BYTES_MIN && clue_equals_phone(clue, who->customer, scratch)))
                return MATCH_PHONE;
        if (clue_equals_id_loosely(clue, who->customer, scratch))
                return MATCH_SPELLING;
        if (clue_equals_name(clue, who->name, scratch))
                return MATCH_NAME;
        if (who->response.len > 0 && text_equal(who->response, clue->text))
                return MATCH_RESPONSE;
        const bool is_part =
                clue_matches_phone_partly(clue, who->phone, scratch) ||
                search_matches(&clue->search, arena_join(scratch, who->name, TEXT("\n"), who->account), scratch);
        return is_part ? MATCH_PART : MATCH_NONE;
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

typedef struct SubjectSearch SubjectSearch;
typedef void (*RespondentVisitor)(SubjectSearch *x, int64_t case_number, const Respondent *who);

struct SubjectSearch {
        Session *session;
        Arena *arena, *scratch;
        RespondentVisitor visit;
        DataSubject subject;
        Clue typed;    /* The text that the user entered, if any. */
        bool is_known; /* The entered text is a stored customer ID. */
        struct {
                Clue clue;
                MatchKind kind;
                bool is_shared; /* Another customer has this detail too. */
        } details[DETAILS_MAX];
        size_t detail_count;
};

static int response_visit(const void *row, void *userdata)
{
        const ResponseFields *response = row;
        SubjectSearch *x = userdata;
        const JsonValue *f;
        arena_reset(x->scratch);
        if (json_read_in(x->scratch, response->fields, &f) == JSON_FAULT_NONE)
                x->visit(x, response->case_number,
                         &(Respondent){ stored_field_text(f, FIELD_CUSTOMER), stored_field_text(f, FIELD_ID),
                                        stored_field_text(f, FIELD_NAME), stored_field_text(f, FIELD_EMAIL),
                                        stored_field_text(f, FIELD_PHONE), stored_field_text(f, FIELD_ACCOUNT) });
        return 0;
}

static int corrections_visit(SubjectSearch *x)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(1 << 16);
        EventRow *rows;
        const int count = store_contact_details_corrections(session_store(x->session), memory, &rows);
        for (int i = 0; i < count; i++) {
                const Text *value = rows[i].event.correction.value;
                Case c;
                if (!value[DETAIL_NAME].data && !value[DETAIL_EMAIL].data && !value[DETAIL_PHONE].data)
                        continue;
                arena_reset(x->scratch);
                const int r = store_case_load(session_store(x->session), rows[i].case_number, x->scratch, &c);
                if (r < 0)
                        return r;
                x->visit(x, c.number,
                         &(Respondent){ .customer = c.customer,
                                        .name = value[DETAIL_NAME],
                                        .email = value[DETAIL_EMAIL],
                                        .phone = value[DETAIL_PHONE] });
        }
        return MIN_OF(count, 0);
}

static int respondents_visit(SubjectSearch *x, RespondentVisitor visit)
{
        Store *store = session_store(x->session);
        x->visit = visit;
        int r = store_scan_responses(store, 0, WALL_NONE, response_visit, x);
        if (r < 0)
                return r;
        r = store_scan_promoters_and_reviews(store, response_visit, x);
        return r < 0 ? r : corrections_visit(x);
}

/* ---- collecting -------------------------------------------------------------------------------------------------- */

static bool number_is_among(int64_t number, const int64_t *numbers, size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (numbers[i] == number)
                        return true;
        return false;
}

static bool respondent_is_customer(Text customer, const int64_t *cases, size_t count, int64_t case_number,
                                   const Respondent *who)
{
        return who->customer.len > 0 ? customer_equal(who->customer, customer)
                                     : number_is_among(case_number, cases, count);
}

static bool respondent_is_subject(const SubjectSearch *x, int64_t case_number, const Respondent *who)
{
        return respondent_is_customer(x->subject.customer, x->subject.cases, x->subject.case_count, case_number, who);
}

static void match_add(SubjectSearch *x, int64_t case_number, const Respondent *who, MatchKind kind)
{
        DataSubject *s = &x->subject;
        CustomerMatch *m = s->others, *end = m + s->other_count;
        if (kind == MATCH_NONE || (who->customer.len == 0 && case_number == 0))
                return;
        while (m < end && !respondent_is_customer(m->customer, m->cases, m->case_count, case_number, who))
                m++;
        if (m == s->others + CUSTOMER_MATCHES_MAX) {
                s->has_more = true;
                return;
        }
        if (m == end) {
                *m = (CustomerMatch){ .customer = arena_text(x->arena, who->customer) };
                s->other_count++;
        }
        if (kind > m->kind && who->name.len > 0)
                m->name = arena_text(x->arena, who->name);
        m->kind = MAX_OF(m->kind, kind);
        if (case_number == 0 || number_is_among(case_number, m->cases, m->case_count))
                return;
        m->cases = arena_grow(x->arena, m->cases, m->case_count, &m->case_capacity, sizeof(int64_t));
        m->cases[m->case_count++] = case_number;
}

/* Matches the entered text against a respondent. Ignores coincidences: an unknown ID such as 4711 may happen to be
 * part of a phone number, or a response ID. */
static MatchKind search_text_match(const SubjectSearch *x, const Respondent *who)
{
        const MatchKind kind = clue_match(&x->typed, who, x->scratch);
        if (kind == MATCH_PART && strpbrk(x->typed.key.data, "0123456789"))
                return MATCH_NONE;
        return kind == MATCH_RESPONSE && x->typed.search.number != 0 ? MATCH_NONE : kind;
}

static void search_text_matches_collect(SubjectSearch *x, int64_t case_number, const Respondent *who)
{
        const MatchKind kind = search_text_match(x, who);
        x->is_known |= kind == MATCH_ID;
        match_add(x, case_number, who, kind);
}

/* Records a match if the name shares a word with the entered text, so that "Mrs Lang" or "Petra M. Lang" finds Petra
 * Lang. */
static void name_word_matches_collect(SubjectSearch *x, int64_t case_number, const Respondent *who)
{
        const TextSearch *typed = &x->typed.search, name = search_parse(who->name, x->scratch);
        for (size_t i = 0; i < typed->word_count; i++)
                if (typed->words[i].len >= WORD_BYTES_MIN &&
                    text_is_among(typed->words[i], name.words, name.word_count))
                        match_add(x, case_number, who, MATCH_PART);
}

static void detail_add(SubjectSearch *x, MatchKind kind, Text text)
{
        if (text.len == 0 || placeholder_is_identity(text) || x->detail_count == DETAILS_MAX)
                return;
        const Text key = name_key(x->scratch, text);
        bool is_second = false;
        for (size_t i = 0; i < x->detail_count; i++) {
                if (x->details[i].kind == kind && text_equal(x->details[i].clue.key, key))
                        return;
                is_second |= x->details[i].kind == kind;
        }
        x->subject.is_shared |= is_second && kind != MATCH_PHONE;
        x->details[x->detail_count].clue = clue_new(arena_text(x->arena, text), x->arena);
        x->details[x->detail_count++].kind = kind;
}

static void subject_details_collect(SubjectSearch *x, int64_t case_number, const Respondent *who)
{
        if (!respondent_is_subject(x, case_number, who))
                return;
        detail_add(x, MATCH_EMAIL, who->email);
        detail_add(x, MATCH_PHONE, who->phone);
        detail_add(x, MATCH_NAME, who->name);
}

static void similar_customers_collect(SubjectSearch *x, int64_t case_number, const Respondent *who)
{
        if (respondent_is_subject(x, case_number, who))
                return;
        MatchKind best = clue_match(&x->typed, who, x->scratch);
        if (best < MATCH_SPELLING)
                best = MATCH_NONE;
        for (size_t i = 0; i < x->detail_count; i++) {
                const MatchKind kind = clue_match(&x->details[i].clue, who, x->scratch);
                if (kind < x->details[i].kind)
                        continue;
                best = MAX_OF(best, x->details[i].kind);
                x->details[i].is_shared = true;
        }
        match_add(x, case_number, who, best);
}

static bool is_sought_address(const SubjectSearch *x, Text address)
{
        bool is_sought = clue_equals_address(&x->typed, address, x->scratch);
        for (size_t i = 0; i < x->detail_count; i++)
                is_sought |= clue_equals_address(&x->details[i].clue, address, x->scratch);
        return is_sought;
}

static int message_senders_match(SubjectSearch *x)
{
        CLEANUP(arena_freep) Arena *memory = arena_new(1 << 16);
        EventRow *rows;
        const int count = store_events_by_other_senders(session_store(x->session), memory, &rows);
        for (int i = 0; i < count; i++) {
                Text note = rows[i].event.note, address;
                Case c;
                arena_reset(x->scratch);
                if (!text_scan(&note, OTHER_SENDER_MARK) || !text_split(&note, ']', &address) ||
                    !is_sought_address(x, arena_text(x->scratch, address)))
                        continue;
                const int r = store_case_load(session_store(x->session), rows[i].case_number, x->scratch, &c);
                if (r < 0)
                        return r;
                const Respondent who = { .customer = c.customer };
                if (!respondent_is_subject(x, c.number, &who))
                        match_add(x, c.number, &who, MATCH_SENDER);
        }
        return MIN_OF(count, 0);
}

/* ---- deciding ---------------------------------------------------------------------------------------------------- */

/* Makes the owner of the entered email address the subject, together with the cases without a customer ID that have
 * the address. Returns false if nobody or several customer IDs have it, or the matches were truncated. */
static bool subject_choose_by_address(SubjectSearch *x)
{
        DataSubject *s = &x->subject;
        size_t ids = 0;
        s->cases = arena_array(x->arena, int64_t, s->other_count);
        for (const CustomerMatch *m = s->others; m < s->others + s->other_count; m++) {
                if (m->kind == MATCH_EMAIL && m->customer.data) {
                        s->customer = m->customer;
                        ids++;
                } else if (m->kind == MATCH_EMAIL) {
                        s->cases[s->case_count++] = m->cases[0];
                }
        }
        return !s->has_more && (ids == 1 || (ids == 0 && s->case_count > 0));
}

static int similar_customers_and_details_collect(SubjectSearch *x)
{
        DataSubject *s = &x->subject;
        s->other_count = 0;
        s->has_more = false;
        const int r = respondents_visit(x, similar_customers_collect);
        s->addresses = arena_array(x->arena, Text, x->detail_count);
        s->details = arena_array(x->arena, Text, x->detail_count);
        for (size_t i = 0; i < x->detail_count; i++) {
                const Clue *clue = &x->details[i].clue;
                if (x->details[i].kind == MATCH_EMAIL && clue->address.data && !x->details[i].is_shared)
                        s->addresses[s->address_count++] = clue->text;
                else
                        s->details[s->detail_count++] = clue->text;
        }
        return r < 0 ? r : message_senders_match(x);
}

static SubjectSearch *search_new(Session *session, Text typed, Arena *arena, Arena *scratch)
{
        SubjectSearch *x = arena_new_of(arena, SubjectSearch);
        *x = (SubjectSearch){ .session = session, .arena = arena, .scratch = scratch, .typed = clue_new(typed, arena) };
        x->subject.others = arena_array(arena, CustomerMatch, CUSTOMER_MATCHES_MAX);
        return x;
}

/* If `who` was erased before, a match by address counts as ambiguous. Otherwise, repeating the erasure of an ID that
 * is an email address would erase the next customer who has that address. */
int data_subject_find(Session *session, Text who, bool is_exact, Arena *arena, DataSubject *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        SubjectSearch *x = search_new(session, who, arena, scratch);
        DataSubject *s = &x->subject;
        WallTime erased_at = WALL_NONE;
        int r = erasure_requested_at(session, who, arena, &erased_at);
        if (r < 0)
                return r;
        if (!is_exact) {
                r = respondents_visit(x, search_text_matches_collect);
                if (r < 0)
                        return r;
        }
        if (!is_exact && s->other_count == 0 && x->typed.address.data) {
                r = message_senders_match(x);
                if (r < 0)
                        return r;
        }
        if (!is_exact && s->other_count == 0 && x->typed.search.word_count > 1) {
                r = respondents_visit(x, name_word_matches_collect);
                if (r < 0)
                        return r;
        }
        const bool is_id = x->is_known || s->other_count == 0;
        s->is_name = !is_exact && s->other_count == 0 && !strpbrk(x->typed.key.data, "0123456789@");
        if (is_id)
                s->customer = who;
        else
                s->is_ambiguous = wall_is_set(erased_at) || !subject_choose_by_address(x);
        if (!s->is_ambiguous) {
                r = respondents_visit(x, subject_details_collect);
                if (r < 0)
                        return r;
        }
        s->is_ambiguous |= !is_id && s->is_shared;
        if (!s->is_ambiguous) {
                r = similar_customers_and_details_collect(x);
                if (r < 0)
                        return r;
        }
        *ret = *s;
        return r;
}

int data_subject_of_case(Session *session, const Case *c, Arena *arena, DataSubject *ret)
{
        if (c->customer.data)
                return data_subject_find(session, c->customer, true, arena, ret);
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        SubjectSearch *x = search_new(session, TEXT(""), arena, scratch);
        x->subject.cases = arena_new_of(arena, int64_t);
        x->subject.cases[x->subject.case_count++] = c->number;
        int r = respondents_visit(x, subject_details_collect);
        if (r < 0)
                return r;
        r = similar_customers_and_details_collect(x);
        if (r < 0)
                return r;
        *ret = x->subject;
        return r;
}
