#include "stats/case_funnel.h"

#include "case/resolution_history.h"
#include "resolution_figures.h"

#define NOT_ASKED(question) (STAGE_NOT_ASKED + QUESTION_##question)
#define KEYS(name)                               \
        {                                        \
                "funnel-" name, "progress-" name \
        }

static const struct {
        const char *keys[FUNNEL_VIEW_MAX], *title;
} ITEMS[FUNNEL_ITEM_MAX] = {
        [STAGE_WAITING] = { KEYS("waiting"), PHRASE("Not contacted yet") },
        [STAGE_UNREACHABLE] = { KEYS("unreachable"), PHRASE("Unreachable") },
        [STAGE_NOT_CONTACTED] = { KEYS("not-contacted"), PHRASE("Closed without contact") },
        [STAGE_IN_PROGRESS] = { KEYS("in-progress"), PHRASE("In progress") },
        [STAGE_AFTER_NO] = { KEYS("after-no"), PHRASE("In progress after “not resolved”") },
        [STAGE_LOST] = { KEYS("lost"), PHRASE("Lost or declined") },
        [STAGE_CLOSED_AFTER_NO] = { KEYS("closed-after-no"), PHRASE("Closed after “not resolved”") },
        [STAGE_OTHER_OUTCOME] = { KEYS("other-outcome"), PHRASE("Closed with another outcome") },
        [NOT_ASKED(OFF)] = { KEYS("messages-off"), PHRASE("Messages turned off") },
        [NOT_ASKED(NO_ADDRESS)] = { KEYS("no-address"), PHRASE("No usable address") },
        [NOT_ASKED(STOPPED)] = { KEYS("stopped"), PHRASE("Unsubscribed or stopped") },
        [NOT_ASKED(BOUNCED)] = { KEYS("bounced"), PHRASE("Message bounced") },
        [NOT_ASKED(NOT_SENT)] = { KEYS("not-sent"), PHRASE("Message not sent") },
        [NOT_ASKED(COMMITMENT)] = { KEYS("commitment"), PHRASE("Waiting on a commitment or reply") },
        [NOT_ASKED(PENDING)] = { KEYS("pending"), PHRASE("Not asked yet") },
        [STAGE_SILENT] = { KEYS("silent"), PHRASE("Did not reply") },
        [STAGE_REJECTED] = { KEYS("rejected"), PHRASE("Not resolved, continued in another case") },
        [STAGE_OPEN_SINCE_NO] = { KEYS("open-since-no"), PHRASE("In progress after “not resolved”") },
        [STAGE_CLOSED_SINCE_NO] = { KEYS("closed-since-no"), PHRASE("Closed after “not resolved”") },
        [STAGE_RESOLVED_AGAIN] = { KEYS("resolved-again"), PHRASE("Resolved again, not yet confirmed") },
        [STAGE_CHANGED_SINCE_YES] = { KEYS("changed-since-yes"), PHRASE("Reopened or changed after confirming") },
        [STAGE_CONFIRMED] = { KEYS("confirmed"), PHRASE("Confirmed by customer") },
        [FUNNEL_CONTACTED] = { KEYS("contacted"), PHRASE("Contacted") },
        [FUNNEL_RESOLVED] = { KEYS("resolved"), PHRASE("Marked resolved") },
        [FUNNEL_ASKED] = { KEYS("asked"), PHRASE("Asked to confirm") },
        [FUNNEL_HANDLED] = { KEYS("handled"), PHRASE("Already handled, no contact needed") },
        [FUNNEL_SAID_NO] = { KEYS("said-no"), PHRASE("Replied “not resolved” at least once") },
        [FUNNEL_CORRECTED] = { KEYS("corrected"), PHRASE("Confirmed after staff changed the address") },
        [FUNNEL_REDIRECTED] = { KEYS("redirected"), PHRASE("No reply after staff changed the address") },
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

const char *funnel_item_key(FunnelView view, FunnelItem item)
{
        return ITEMS[item].keys[view];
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

static CaseStage furthest_stage(const Fact *f, CaseStage current, WallTime now)
{
        if (current > STAGE_SILENT || !fact_last_answer(f, now))
                return current;
        if (current >= STAGE_NOT_ASKED)
                return STAGE_RESOLVED_AGAIN;
        if (resolution_answer(fact_last_answer(f, now), now) == CUSTOMER_CONFIRMS)
                return STAGE_CHANGED_SINCE_YES;
        return f->outcome == OUTCOME_MAX ? STAGE_OPEN_SINCE_NO : STAGE_CLOSED_SINCE_NO;
}

/* Returns the bits of the stage, and of the steps that lead to it. */
static uint32_t stage_items(const Fact *f, CaseStage stage)
{
        uint32_t items = 1U << stage;
        for (size_t i = 0; i < COUNT_OF(STEPS) && stage >= STEPS[i].from; i++)
                items |= 1U << STEPS[i].item;
        if (stage >= STAGE_NOT_ASKED && !wall_is_set(f->reached_at))
                items |= 1U << FUNNEL_HANDLED;
        return items;
}

static uint32_t remark_items(const Fact *f, CaseStage current, WallTime now)
{
        const Resolution *last = resolution_last(f->resolutions);
        const bool has_changed_address = last && last->is_corrected;
        uint32_t items = fact_first_no(f, now) ? 1U << FUNNEL_SAID_NO : 0;
        if (has_changed_address && current == STAGE_CONFIRMED)
                items |= 1U << FUNNEL_CORRECTED;
        if (has_changed_address && current == STAGE_SILENT)
                items |= 1U << FUNNEL_REDIRECTED;
        return items;
}

uint32_t funnel_items(const Fact *f, FunnelView view, WallTime now)
{
        const CaseStage current = case_stage(f, now);
        const CaseStage stage = view == FUNNEL_FURTHEST ? furthest_stage(f, current, now) : current;
        return stage_items(f, stage) | remark_items(f, current, now);
}

void funnel_add(CaseFunnel *funnel, const Fact *f, WallTime now)
{
        for (FunnelView view = 0; view < FUNNEL_VIEW_MAX; view++)
                for (uint32_t items = funnel_items(f, view, now); items != 0; items &= items - 1)
                        funnel->counts[view][__builtin_ctz(items)]++;
}

typedef struct FunnelWriter {
        JsonWriter *w;
        FunnelView view;
        const int64_t *counts; /* by FunnelItem */
        const Language *language;
} FunnelWriter;

static void item_write(const FunnelWriter *out, const char *key, const char *title, int64_t count)
{
        json_members(out->w, J_WORD("key", key), J_WORD("title", phrase(out->language, title)),
                     J_INTEGER("count", count));
}

/* Writes an array of the items in [from, until) whose count is not zero. */
static void items_write(const FunnelWriter *out, const char *key, int from, int until)
{
        json_field_open(out->w, key, '[');
        for (int item = from; item < until; item++) {
                if (out->counts[item] == 0)
                        continue;
                json_open(out->w, '{');
                item_write(out, ITEMS[item].keys[out->view], ITEMS[item].title, out->counts[item]);
                json_close(out->w, '}');
        }
        json_close(out->w, ']');
}

static void step_write(const FunnelWriter *out, size_t index, int64_t cases)
{
        const int64_t *counts = out->counts;
        const FunnelItem item = STEPS[index].item;
        const bool has_handled = item == FUNNEL_CONTACTED && counts[FUNNEL_HANDLED] > 0;
        const bool asks_nobody = counts[FUNNEL_SAID_NO] == 0 && counts[NOT_ASKED(OFF)] == counts[FUNNEL_RESOLVED];
        json_open(out->w, '{');
        item_write(out, ITEMS[item].keys[out->view],
                   has_handled ? PHRASE("Contacted or already handled") : ITEMS[item].title, counts[item]);
        json_members(out->w, J_INTEGER("percent", (100 * counts[item] + cases / 2) / cases),
                     J_BOOL("is_hidden", STEPS[index].from >= STAGE_SILENT && asks_nobody));
        items_write(out, "remainders", index > 0 ? (int)STEPS[index - 1].from : 0, (int)STEPS[index].from);
        json_close(out->w, '}');
}

void funnel_write(JsonWriter *w, const CaseFunnel *funnel, FunnelView view, int64_t at_least, Text first_time,
                  const Notation *notation)
{
        const FunnelWriter out = { w, view, funnel->counts[view], notation->language };
        int64_t cases = 0;
        for (CaseStage stage = 0; stage < STAGE_MAX; stage++)
                cases += out.counts[stage];
        json_key(w, view == FUNNEL_CURRENT ? "funnel" : "progress");
        if (cases == 0 || cases < at_least) {
                json_put_null(w);
                return;
        }
        json_open(w, '{');
        json_members(w, J_INTEGER("cases", cases), J_INTEGER("asked", out.counts[FUNNEL_ASKED]),
                     J_INTEGER("confirmed", out.counts[STAGE_CONFIRMED]), J_TEXT("first_time", first_time));
        items_write(&out, "remarks", FUNNEL_SAID_NO, FUNNEL_ITEM_MAX);
        json_field_open(w, "steps", '[');
        json_open(w, '{');
        item_write(&out, "cases", PHRASE("Cases"), cases);
        json_members(w, J_INTEGER("percent", 100), J_BOOL("is_hidden", false));
        items_write(&out, "remainders", 0, 0);
        json_close(w, '}');
        for (size_t i = 0; i < COUNT_OF(STEPS); i++)
                step_write(&out, i, cases);
        json_close(w, ']');
        json_close(w, '}');
}
