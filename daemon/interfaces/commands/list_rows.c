/* list_rows.c - loads one row of a list and applies the access, consent and masking rules to it. */
#include <errno.h>
#include <math.h>

#include "commands/lists.h"
#include "config/taxonomy.h"
#include "store/case_scan.h"
#include "store/cases.h"
#include "txn/credit.h"

static const char *status_phrase(const Case *c, WallTime now)
{
        if (c->state == CASE_CLOSED)
                return PHRASE("Closed");
        if (case_is_unresolved(c, now))
                return PHRASE("Unresolved");
        if (c->state == CASE_CONTACTED)
                return PHRASE("Contacted");
        if (case_is_overdue(c, now))
                return PHRASE("Overdue");
        if (c->mode != MODE_LIVE)
                return PHRASE("Open");
        return PHRASE("Waiting for a call");
}

static void status_and_outcome_set(const PageView *p, ListRow *row)
{
        const Case *c = &row->c;
        Outcome outcome;
        row->status = text_from(phrase(p->eyes.language, status_phrase(c, p->now)));
        if (outcome_parse(c->outcome, &outcome))
                row->outcome = text_from(phrase(p->eyes.language, outcome_words(outcome)));
}

/* Masks personal data in the row's comment. As in digests and case stories, the customer is named only if they have
 * consented. */
static int comment_mask(const PageView *p, Arena *arena, ListRow *row)
{
        Deeds deeds;
        const int r = deeds_load(p->session, &row->c, p->now, arena, &deeds);
        if (r < 0)
                return r;
        Mask mask = deeds_mask(&deeds, p->config, !deeds.may_quote, arena);
        row->may_quote = deeds.may_quote;
        /* If a case has many responses, `deeds` holds only the latest, so add this response's names. */
        if (!deeds.may_quote) {
                mask_add(&mask, row->customer, arena);
                mask_add(&mask, row->account, arena);
                row->customer = row->account = TEXT_NONE;
        }
        row->comment = mask_apply(&mask, response_text(&row->response, FIELD_COMMENT), arena);
        return 0;
}

/* Leaves only the masked comment, so that no page or export can show what would match it to a case. */
static void row_detach_from_case(ListRow *row)
{
        static const Source NO_SOURCE = { .name = { "", 0 }, .zone = &ZONE_UTC };
        ListRow bare = {
                .c = { .state = CASE_CLOSED },
                .response = { .source = &NO_SOURCE,
                              .fields = row->response.fields,
                              .arena = row->response.arena,
                              .read = row->response.read },
                .is_masked = true,
                .comment = row->comment,
        };
        bare.response.values[FIELD_COMMENT] = row->response.values[FIELD_COMMENT];
        *row = bare;
}

int list_row_load(const PageView *p, const CaseHit *hit, Arena *arena, ListRow *ret)
{
        ListRow row = { .c = hit->c ? *hit->c : (Case){ 0 } };
        const Case *c = &row.c;
        int r = hit->c ? 0 : store_case_load(session_store(p->session), hit->number, arena, &row.c);
        if (r < 0)
                return r;
        r = page_response_load(p, c, hit->response, arena, &row.response);
        if (r < 0)
                return r;
        /* Check access again for each row, because an export reads its rows some time after selecting them. */
        const AccessLevel level =
                access_decide(&p->principal, hit->response > 0 ? OPERATION_READ_COMMENTS : OPERATION_READ_CASES, c);
        if (level == ACCESS_NONE)
                return -ENOENT;
        row.is_full = level == ACCESS_FULL;
        row.is_masked = hit->response > 0 && !row.is_full;
        const Text name = response_text(&row.response, FIELD_NAME);
        row.customer = c->unit.data ? c->unit : name.data ? name : c->customer;
        row.account = response_text(&row.response, FIELD_ACCOUNT);
        row.comment = row.is_full ? response_text(&row.response, FIELD_COMMENT) : TEXT_NONE;
        row.unit = c->unit.data ? c->unit : c->measure.unit;
        row.submitted_at = hit->response > 0 ? row.response.submitted : c->submitted_at;
        const bool is_amount = hit->counted_of == 0 && fabs(hit->counted) > 0;
        row.counted = (Real){ hit->counted, is_amount && principal_sees_value(&p->principal, c) };
        row.share_part = llround(hit->counted);
        row.share_of = hit->counted_of;
        status_and_outcome_set(p, &row);
        r = row.is_masked ? comment_mask(p, arena, &row) : 0;
        if (r < 0)
                return r;
        if (row.is_masked && !row.may_quote && principal_could_identify_comment(&p->principal, c))
                row_detach_from_case(&row);
        if (!row.customer.data)
                row.customer = arena_capital(arena, text_from(phrase(p->eyes.language, PHRASE("a customer"))));
        *ret = row;
        return 0;
}

TextList list_row_topics(const PageView *p, ListRow *row, Arena *arena)
{
        const size_t count = p->config->reports.taxonomy->topic_count;
        TextList labels = { arena_array(arena, Text, count), 0 };
        for (size_t i = 0; i < count && row->comment.data; i++) {
                const Category *topic = &p->config->reports.taxonomy->topics[i];
                if (expr_eval(topic->when, &row->response, arena) == TRUTH_TRUE)
                        labels.texts[labels.count++] = topic_label(topic, p->eyes.language);
        }
        return labels;
}
