#include "stats/case_funnel.h"

#include "case/resolution_history.h"
#include "resolution_figures.h"

#define NOT_ASKED(question) (STAGE_NOT_ASKED + QUESTION_##question)

static const struct {
        const char *key, *title;
} ITEMS[FUNNEL_ITEM_MAX] = {
        [STAGE_WAITING] = { "funnel-waiting", PHRASE("Not contacted yet") },
        [STAGE_UNREACHABLE] = { "funnel-unreachable", PHRASE("Unreachable") },
        [STAGE_NOT_CONTACTED] = { "funnel-not-contacted", PHRASE("Closed without contact") },
        [STAGE_IN_PROGRESS] = { "funnel-in-progress", PHRASE("In progress") },
        [STAGE_AFTER_NO] = { "funnel-after-no", PHRASE("In progress after “not resolved”") },
        [STAGE_LOST] = { "funnel-lost", PHRASE("Lost or declined") },
        [STAGE_CLOSED_AFTER_NO] = { "funnel-closed-after-no", PHRASE("Closed after “not resolved”") },
        [STAGE_OTHER_OUTCOME] = { "funnel-other-outcome", PHRASE("Closed with another outcome") },
        [NOT_ASKED(OFF)] = { "funnel-messages-off", PHRASE("Messages turned off") },
        [NOT_ASKED(NO_ADDRESS)] = { "funnel-no-address", PHRASE("No usable address") },
        [NOT_ASKED(STOPPED)] = { "funnel-stopped", PHRASE("Unsubscribed or stopped") },
        [NOT_ASKED(BOUNCED)] = { "funnel-bounced", PHRASE("Message bounced") },
        [NOT_ASKED(NOT_SENT)] = { "funnel-not-sent", PHRASE("Message not sent") },
        [NOT_ASKED(COMMITMENT)] = { "funnel-commitment", PHRASE("Waiting on a commitment or reply") },
        [NOT_ASKED(PENDING)] = { "funnel-pending", PHRASE("Not asked yet") },
        [STAGE_SILENT] = { "funnel-silent", PHRASE("Did not reply") },
        [STAGE_REJECTED] = { "funnel-rejected", PHRASE("Not resolved, continued in another case") },
        [STAGE_CONFIRMED] = { "funnel-confirmed", PHRASE("Confirmed by customer") },
        [FUNNEL_CONTACTED] = { "funnel-contacted", PHRASE("Contacted") },
        [FUNNEL_RESOLVED] = { "funnel-resolved", PHRASE("Marked resolved") },
        [FUNNEL_ASKED] = { "funnel-asked", PHRASE("Asked to confirm") },
        [FUNNEL_HANDLED] = { "funnel-handled", PHRASE("Already handled, no contact needed") },
        [FUNNEL_SAID_NO] = { "funnel-said-no", PHRASE("Replied “not resolved” at least once") },
        [FUNNEL_CORRECTED] = { "funnel-corrected", PHRASE("Confirmed after staff changed the address") },
        [FUNNEL_REDIRECTED] = { "funnel-redirected", PHRASE("No reply after staff changed the address") },
};
_Static_assert(FUNNEL_ITEM_MAX <= 32, "a bit for each");

/* A step counts the cases from this stage on. */
static const struct {
        FunnelItem item;
        CaseStage from;
} STEPS[] = {
        { FUNNEL_CONTACTED, STAGE_IN_PROGRESS },
        { FUNNEL_RESOLVED, STAGE_NOT_ASKED },
        { FUNNEL_ASKED, STAGE_SILENT },
        { (FunnelItem)STAGE_CONFIRMED, STAGE_CONFIRMED },
};

const char *funnel_item_key(FunnelItem item)
{
        return ITEMS[item].key;
}

const char *funnel_item_title(FunnelItem item)
{
        return ITEMS[item].title;
}

static CaseStage resolved_case_stage(const Fact *f, WallTime now)
{
        const Resolution *last = resolution_last(f->resolutions);
        const CustomerView answer = last ? resolution_answer(last, now) : CUSTOMER_SILENT;
        if (answer == CUSTOMER_SILENT)
                return (CaseStage)(STAGE_NOT_ASKED + f->question);
        return answer == CUSTOMER_CONFIRMS ? STAGE_CONFIRMED : STAGE_REJECTED;
}

CaseStage case_stage(const Fact *f, WallTime now)
{
        if (outcome_claims_resolution(f->outcome))
                return resolved_case_stage(f, now);
        if (!wall_is_set(f->reached_at)) {
                if (f->outcome == OUTCOME_MAX)
                        return STAGE_WAITING;
                return f->outcome == OUTCOME_UNREACHABLE ? STAGE_UNREACHABLE : STAGE_NOT_CONTACTED;
        }
        if (f->outcome == OUTCOME_MAX)
                return fact_first_no(f, now) ? STAGE_AFTER_NO : STAGE_IN_PROGRESS;
        if (f->outcome == OUTCOME_LOST || f->outcome == OUTCOME_DECLINED)
                return STAGE_LOST;
        return fact_customer_says_unresolved(f) ? STAGE_CLOSED_AFTER_NO : STAGE_OTHER_OUTCOME;
}

uint32_t funnel_items(const Fact *f, WallTime now)
{
        const CaseStage stage = case_stage(f, now);
        uint32_t items = 1U << stage;
        for (size_t i = 0; i < COUNT_OF(STEPS) && stage >= STEPS[i].from; i++)
                items |= 1U << STEPS[i].item;
        if (stage >= STAGE_NOT_ASKED && !wall_is_set(f->reached_at))
                items |= 1U << FUNNEL_HANDLED;
        if (fact_first_no(f, now))
                items |= 1U << FUNNEL_SAID_NO;
        const Resolution *last = resolution_last(f->resolutions);
        const bool has_changed_address = last && last->is_corrected;
        if (has_changed_address && stage == STAGE_CONFIRMED)
                items |= 1U << FUNNEL_CORRECTED;
        if (has_changed_address && stage == STAGE_SILENT)
                items |= 1U << FUNNEL_REDIRECTED;
        return items;
}

void funnel_add(CaseFunnel *funnel, const Fact *f, WallTime now)
{
        for (uint32_t items = funnel_items(f, now); items != 0; items &= items - 1)
                funnel->counts[__builtin_ctz(items)]++;
}

static void item_write(JsonWriter *w, const char *key, const char *title, int64_t count, const Notation *notation)
{
        json_members(w, J_WORD("key", key), J_WORD("title", phrase(notation->language, title)),
                     J_INTEGER("count", count));
}

/* Writes an array of the items in [from, until) whose count is not zero. */
static void items_write(JsonWriter *w, const char *key, const CaseFunnel *funnel, int from, int until,
                        const Notation *notation)
{
        json_field_open(w, key, '[');
        for (int item = from; item < until; item++) {
                if (funnel->counts[item] == 0)
                        continue;
                json_open(w, '{');
                item_write(w, ITEMS[item].key, ITEMS[item].title, funnel->counts[item], notation);
                json_close(w, '}');
        }
        json_close(w, ']');
}

static void step_write(JsonWriter *w, const CaseFunnel *funnel, size_t index, int64_t cases, const Notation *notation)
{
        const int64_t *counts = funnel->counts;
        const FunnelItem item = STEPS[index].item;
        const bool has_handled = item == FUNNEL_CONTACTED && counts[FUNNEL_HANDLED] > 0;
        json_open(w, '{');
        item_write(w, ITEMS[item].key, has_handled ? PHRASE("Contacted or already handled") : ITEMS[item].title,
                   counts[item], notation);
        json_members(w, J_INTEGER("percent", (100 * counts[item] + cases / 2) / cases),
                     J_BOOL("is_hidden", STEPS[index].from >= STAGE_SILENT && counts[FUNNEL_SAID_NO] == 0 &&
                                                 counts[NOT_ASKED(OFF)] == counts[FUNNEL_RESOLVED]));
        items_write(w, "remainders", funnel, index > 0 ? (int)STEPS[index - 1].from : 0, (int)STEPS[index].from,
                    notation);
        json_close(w, '}');
}

void funnel_write(JsonWriter *w, const CaseFunnel *funnel, int64_t at_least, Text first_time, const Notation *notation)
{
        const int64_t *counts = funnel->counts;
        int64_t cases = 0;
        for (CaseStage stage = 0; stage < STAGE_MAX; stage++)
                cases += counts[stage];
        json_key(w, "funnel");
        if (cases == 0 || cases < at_least) {
                json_put_null(w);
                return;
        }
        json_open(w, '{');
        json_members(w, J_INTEGER("cases", cases), J_INTEGER("asked", counts[FUNNEL_ASKED]),
                     J_INTEGER("confirmed", counts[STAGE_CONFIRMED]), J_TEXT("first_time", first_time));
        items_write(w, "remarks", funnel, FUNNEL_SAID_NO, FUNNEL_ITEM_MAX, notation);
        json_field_open(w, "steps", '[');
        json_open(w, '{');
        item_write(w, "cases", PHRASE("Cases"), cases, notation);
        json_members(w, J_INTEGER("percent", 100), J_BOOL("is_hidden", false));
        items_write(w, "remainders", funnel, 0, 0, notation);
        json_close(w, '}');
        for (size_t i = 0; i < COUNT_OF(STEPS); i++)
                step_write(w, funnel, i, cases, notation);
        json_close(w, ']');
        json_close(w, '}');
}
