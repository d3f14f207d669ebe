#include "txn/case_view.h"

#include <errno.h>

#include "store/accounts.h"
#include "txn/contact_details.h"

enum {
        /* Only so many survey responses are merged, since a shared customer ID can put thousands into one case. */
        SURVEYS_MAX = 16
};

typedef struct CaseResponses {
        ResponseRow *rows; /* the newest first */
        Response *items;
        int count;
} CaseResponses;

static int responses_load(Txn *tx, const Case *c, bool is_complaint, Arena *arena, CaseResponses *ret)
{
        const Page page = is_complaint ? PAGE_ALL : (Page){ .limit = SURVEYS_MAX };
        const int count = store_responses_of_case(tx->store, c->number, page, arena, &ret->rows);
        for (int surveys = 0; ret->count < count && surveys < SURVEYS_MAX; ret->count++)
                surveys += !source_is_manual(ret->rows[ret->count].source);
        ret->items = arena_array(arena, Response, (size_t)ret->count);
        for (int i = 0; i < ret->count; i++)
                response_restore(tx, &ret->rows[i], arena, &ret->items[i]);
        return count;
}

static void field_fill_if_unknown(Response *view, const Response *from, FieldId field)
{
        if (view->values[field].type == VALUE_UNKNOWN)
                view->values[field] = from->values[field];
}

/* Fills the unknown fields of a complaint's view from the newest survey response. The view keeps its source's name,
 * but takes the scales and labels of the survey's source. */
static void complaint_view_fill_from_survey(const CaseResponses *all, Response *view)
{
        int found = -1;
        for (int i = 0; i < all->count; i++) {
                field_fill_if_unknown(view, &all->items[i], FIELD_TERRITORY);
                if (!source_is_manual(all->rows[i].source) &&
                    (found < 0 || (all->rows[found].is_withdrawn && !all->rows[i].is_withdrawn)))
                        found = i;
        }
        if (found < 0)
                return;
        for (FieldId field = FIELD_DEPARTMENT; field < view->fields->count; field++)
                if (field != FIELD_COMMENT)
                        field_fill_if_unknown(view, &all->items[found], field);
        Source *source = arena_new_of(view->arena, Source);
        *source = *all->items[found].source;
        source->name = view->source->name;
        view->source = source;
}

/* Fills the view's unknown contact details and language from the same person's other responses. Returns whether
 * several people share the case. A complaint that joined the case later contributes its details only through its
 * corrections. */
static bool contact_fields_merge_and_check_shared(const Case *c, const CaseResponses *all, Corrections known,
                                                  Response *view, Arena *scratch)
{
        static const FieldId PERSONAL_FIELDS[] = { FIELD_NAME, FIELD_PHONE, FIELD_EMAIL, FIELD_LANGUAGE };
        const int opening = source_is_manual(c->source) ? c->responses - 1 : -1;
        bool is_shared = false;
        for (size_t f = 0; f < COUNT_OF(PERSONAL_FIELDS) && source_is_manual(view->source->name); f++)
                view->values[PERSONAL_FIELDS[f]] = (Value){ 0 };
        for (int pass = 0; pass < 2; pass++) /* withdrawn responses come last */
                for (int i = 0; i < all->count; i++) {
                        if (all->rows[i].is_withdrawn != (pass == 1) ||
                            (source_is_manual(all->rows[i].source) && i != opening))
                                continue;
                        const Truth is_same = responses_are_from_same_person(known, view, &all->items[i], scratch);
                        is_shared |= is_same == TRUTH_FALSE;
                        for (size_t f = 0; f < COUNT_OF(PERSONAL_FIELDS) && (is_same == TRUTH_TRUE || !is_shared); f++)
                                field_fill_if_unknown(view, &all->items[i], PERSONAL_FIELDS[f]);
                }
        return is_shared;
}

/* Sets the view's account. If no response names the case's account any more, as after an edit, the first account
 * that is named is used. */
static int account_merge(Store *store, const Case *c, const CaseResponses *all, Response *view, Arena *scratch)
{
        Text name = TEXT_NONE;
        const int r = c->account != 0 ? store_account_name(store, c->number, c->account, scratch, &name) : 0;
        for (int i = all->count - 1; i >= 0 && !name.data; i--)
                if (response_account(&all->items[i], scratch) != 0)
                        name = response_text(&all->items[i], FIELD_ACCOUNT);
        if (name.data)
                view->values[FIELD_ACCOUNT] = (Value){ .type = VALUE_TEXT, .text = name };
        return r;
}

/* Sets the view's field to the account's latest value. A response without an account counts for the case's account.
 * Zero does not replace a positive value, because many systems write it for "unknown". */
static void account_value_merge(const Case *c, const CaseResponses *all, FieldId field, Response *view, Arena *scratch)
{
        const int64_t account = response_account(view, scratch);
        Value latest = { c->measure.value.is_known ? VALUE_NUMBER : VALUE_UNKNOWN, .number = c->measure.value.number };
        WallTime latest_at = WALL_NONE;
        for (int i = all->count - 1; i >= 0; i--) {
                Response *r = &all->items[i];
                const int64_t named = response_account(r, scratch);
                const bool is_of_other_account = named != 0 && named != account;
                if (r->values[field].type != VALUE_NUMBER || is_of_other_account)
                        continue;
                const bool is_unknown_or_older = r->values[field].number <= 0 || wall_before(r->submitted, latest_at);
                if (latest.number > 0 && is_unknown_or_older)
                        continue;
                latest = r->values[field];
                latest_at = r->submitted;
        }
        view->values[field] = latest;
}

/* Merges the case's other responses into the view. Returns 1 if several people share the case, 0 if not, or a
 * negative errno. */
static int responses_merge_and_check_shared(Txn *tx, const Case *c, Corrections known, Response *view)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 14);
        const bool is_complaint = source_is_manual(view->source->name);
        const FieldId value = tx->config->reports.value;
        CaseResponses all = { 0 };
        int r = responses_load(tx, c, is_complaint, scratch, &all);
        if (r < 0)
                return r;
        r = account_merge(tx->store, c, &all, view, scratch);
        if (r < 0)
                return r;
        if (is_complaint)
                complaint_view_fill_from_survey(&all, view);
        if (!tx->config->reports.is_value_per_case && view->fields->fields[value].type == FIELD_TYPE_NUMBER)
                account_value_merge(c, &all, value, view, scratch);
        const bool is_shared = contact_fields_merge_and_check_shared(c, &all, known, view, scratch);
        response_keep(view, view->arena);
        return is_shared;
}

int case_view_load(Txn *tx, const Case *c, Arena *arena, Response *ret)
{
        ResponseRow row = { .fields = TEXT("{}") };
        int r = store_response_of_case(tx->store, c->number, arena, &row);
        if (r < 0 && r != -ENOENT)
                return r;
        response_restore(tx, &row, arena, ret);
        if (r == -ENOENT)
                return 0;
        /* An erasure clears the newest response first, so older responses and corrections may still be there. */
        if (case_is_forgotten(c))
                return 1;
        CLEANUP(arena_freep) Arena *scratch = c->is_corrected ? arena_new(4096) : NULL;
        Corrections known;
        r = contact_corrections_load(tx->store, c, scratch, &known);
        if (r < 0)
                return r;
        const int is_shared = c->responses > 1 ? responses_merge_and_check_shared(tx, c, known, ret) : 0;
        if (is_shared < 0)
                return is_shared;
        if (c->is_corrected)
                contact_corrections_apply(known, is_shared > 0, ret, scratch);
        return 1;
}
