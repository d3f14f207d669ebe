/* improvements.c - shows improvements and their effect. */
#include "commands/improvements.h"

#include <errno.h>
#include <math.h>

#include "commands/command.h"
#include "config/taxonomy.h"
#include "stats/improvement.h"

enum {
        /* A list shows at most this many effects, because computing one reads up to half a year of cases. */
        LIST_EFFECTS_MAX = 20
};

static const char *const FINDINGS[RATE_FINDING_MAX] = {
        [RATE_NO_DATA] = PHRASE("A comparison needs a week of responses both before and after completion."),
        [RATE_TOO_EARLY] = PHRASE("The comparison starts one full week after completion."),
        [RATE_TOO_FEW] = PHRASE("There are too few matching cases to compare."),
        [RATE_UNCLASSIFIED] = PHRASE("Cases without a cause, or with an erased comment, could explain the difference."),
        [RATE_WITHIN_CHANCE] = PHRASE("The difference could be due to chance."),
        [RATE_BETTER] = PHRASE("Matching cases have become less frequent."),
        [RATE_WORSE] = PHRASE("Matching cases have become more frequent."),
};

bool improvement_may_create(const Principal *principal)
{
        return access_decide(principal, OPERATION_READ_REPORTS, NULL) != ACCESS_NONE;
}

/* The person who created the improvement has the same rights as its owner. */
bool improvement_allows(const Improvement *m, const Principal *principal, Operation operation)
{
        return access_decide(principal, operation, &(Case){ .owner = m->owner }) != ACCESS_NONE ||
               (m->created_by.data &&
                access_decide(principal, operation, &(Case){ .owner = m->created_by }) != ACCESS_NONE);
}

bool improvement_is_own(const Improvement *m, const Principal *principal)
{
        return principal->kind == PRINCIPAL_PERSON && text_equal(m->owner, principal->person);
}

void improvement_note_editor(const Principal *editor, const Improvement *before, Improvement *m)
{
        const bool has_other_subject = !text_equal(before->cause, m->cause) || !text_equal(before->topic, m->topic) ||
                                       !text_equal(before->unit, m->unit);
        const bool is_taken_over = !text_equal(before->owner, m->owner) && improvement_is_own(m, editor);
        if (has_other_subject || is_taken_over)
                m->scoped_by = editor->person;
}

Grantors improvement_grantors(const PageView *p, const Improvement *m)
{
        /* The administrator and unrestricted tokens have no person, and set no limit. */
        const Text people[] = { m->created_by, m->scoped_by };
        Principal *principals = arena_array(p->q->arena, Principal, COUNT_OF(people));
        size_t count = 0;
        for (size_t i = 0; i < COUNT_OF(people); i++)
                if (people[i].data)
                        principals[count++] = principal_of_person(p->config, people[i], p->now);
        return (Grantors){ principals, count };
}

bool improvement_load_or_fail_request(const PageView *p, int64_t number, Improvement *ret)
{
        const int r = store_improvement_load(session_store(p->session), number, p->q->arena, ret);
        if (r == -ENOENT || (r >= 0 && !improvement_allows(ret, &p->principal, OPERATION_READ_IMPROVEMENTS)))
                return request_fail(p->q, ERROR_NOT_FOUND, "there is no improvement %lld", (long long)number);
        return store_answered(p->q, p->session, r);
}

/* The day is rounded down to the first of a month. Otherwise, comparing the costs of two periods that differ by one
 * day would reveal that day's few cases. */
int64_t improvement_cost_period_first_day(const PageView *p, const Improvement *m)
{
        const int64_t created = zone_day(p->config->zone, m->created_at);
        const Civil first = civil_from_days((m->done_day > 0 ? MIN_OF(m->done_day, created) : created) - RATE_DAYS_MAX);
        return civil_days(first.year, first.month, 1);
}

/* Writes a date twice: machine-readable as KEY, and localized as KEY_text. Both are null if `day` is 0. */
static void day_write(const PageView *p, const char *key, int64_t day)
{
        Arena *arena = p->q->arena;
        json_members(&p->q->json, J_TEXT(key, day > 0 ? tally_day_text(arena, day) : TEXT_NONE),
                     J_TEXT(arena_textf(arena, "%s_text", key).data,
                            day > 0 ? wording_full_date(arena, p->eyes.language, day) : TEXT_NONE));
}

static Text number_text(const PageView *p, Quantity quantity, double value)
{
        const Notation notation = request_notation(p->q, p->eyes.language, TEXT_NONE);
        return quantity_text(quantity, value, &notation, p->q->arena);
}

void improvement_write(const PageView *p, const Improvement *m)
{
        const Category *topic = m->topic.data ? topic_find(p->config, m->topic) : NULL;
        const Text label = m->cause.data ? cause_label(p->config, m->cause, p->eyes.language)
                           : topic       ? topic_label(topic, p->eyes.language)
                                         : m->topic;
        json_members(
                &p->q->json, J_INTEGER("number", m->number), J_INTEGER("version", m->version),
                J_TEXT("title", m->title), J_WORD("state", improvement_state_text(m->state)), J_TEXT("owner", m->owner),
                J_TEXT("owner_name", page_name(p, m->owner)), J_TEXT("department", m->department),
                J_TEXT("cause", m->cause), J_TEXT("topic", m->topic), J_TEXT("label", label),
                J_BOOL("is_topic_missing", m->topic.data && !topic), J_TEXT("unit", m->unit), J_TEXT("notes", m->notes),
                J_TEXT("created_by", m->created_by), J_TEXT("created_by_name", page_name(p, m->created_by)),
                J_TIME("created_at", m->created_at),
                J_BOOL("is_overdue", m->state == IMPROVEMENT_OPEN && m->due_day < zone_day(p->config->zone, p->now)));
        day_write(p, "due", m->due_day);
        day_write(p, "done_on", m->done_day);
}

static void period_write(const PageView *p, RateCounts counts, int64_t first, int64_t days)
{
        JsonWriter *w = &p->q->json;
        json_open(w, '{');
        day_write(p, "from", first);
        day_write(p, "until", first + days - 1);
        json_members(w, J_INTEGER("cases", counts.matching), J_INTEGER("unclassified", counts.unclassified),
                     J_INTEGER("responses", counts.responses),
                     J_TEXT("cases_text", number_text(p, QUANTITY_COUNT, (double)counts.matching)),
                     J_TEXT("responses_text", number_text(p, QUANTITY_COUNT, (double)counts.responses)),
                     J_TEXT("rate_text", number_text(p, QUANTITY_SCORE, rate_per_thousand(counts))));
        json_close(w, '}');
}

static void rates_write(const PageView *p, const RateChange *c, int64_t done_day, int64_t days)
{
        JsonWriter *w = &p->q->json;
        const double low = c->low.is_known ? c->low.number : NAN, high = c->high.is_known ? c->high.number : NAN;
        const bool is_conclusive = c->finding == RATE_BETTER || c->finding == RATE_WORSE;
        json_members(w, J_WORD("verdict", is_conclusive ? rate_finding_text(c->finding) : "unclear"),
                     J_WORD("finding", rate_finding_text(c->finding)),
                     J_WORD("text", phrase(p->eyes.language, FINDINGS[c->finding])),
                     J_TEXT("low_text", number_text(p, QUANTITY_SHARE, low)),
                     J_TEXT("high_text", c->low.is_known && !c->high.is_known ? TEXT("\u221e")
                                                                              : number_text(p, QUANTITY_SHARE, high)));
        json_field_number(w, "before", rate_per_thousand(c->before));
        json_field_number(w, "after", rate_per_thousand(c->after));
        json_field_number(w, "ratio_low", low);
        json_field_number(w, "ratio_high", high);
        json_field_open(w, "periods", '[');
        if (c->before.responses > 0) {
                period_write(p, c->before, done_day - days, days);
                period_write(p, c->after, done_day + 1, days);
        }
        json_close(w, ']');
}

static bool effect_write(const PageView *p, const Improvement *m)
{
        JsonWriter *w = &p->q->json;
        ImprovementEffect effect;
        if (m->state != IMPROVEMENT_DONE) {
                json_field_text(w, "effect", TEXT_NONE);
                return true;
        }
        if (!store_answered(p->q, p->session,
                            improvement_effect(session_store(p->session), p->config, m, p->now, &effect)))
                return false;
        json_field_open(w, "effect", '{');
        rates_write(p, &effect.own, m->done_day, effect.days);
        json_members(w, J_INTEGER("days", effect.days), J_BOOL("is_preliminary", effect.is_preliminary));
        if (m->unit.data) {
                json_field_open(w, "other_units", '{');
                rates_write(p, &effect.others, m->done_day, effect.days);
                json_close(w, '}');
        }
        json_close(w, '}');
        return true;
}

static bool cost_write(const PageView *p, const Improvement *m)
{
        JsonWriter *w = &p->q->json;
        const AccessLevel level = improvement_is_own(m, &p->principal)
                                          ? ACCESS_FULL
                                          : access_decide(&p->principal, OPERATION_READ_REPORTS, NULL);
        const FigureQuery query = { .from = zone_day_begins(p->eyes.zone, improvement_cost_period_first_day(p, m)),
                                    .now = p->now,
                                    .under = level == ACCESS_FULL ? (Leaders){ .count = 0 } : p->principal.teams };
        Figures figures;
        if (level == ACCESS_NONE)
                return true;
        if (!store_answered(p->q, p->session,
                            improvement_figures(session_store(p->session), p->config, m, query, &figures)))
                return false;
        json_field_open(w, "matching", '{');
        json_members(w, J_INTEGER("cases", figures.cases), J_BOOL("is_partial", level == ACCESS_PARTIAL));
        json_key(w, "cost");
        const Notation notation = request_notation(p->q, p->eyes.language, p->config->reports.currency);
        figure_write(w, &figures, FIGURE_COST, &notation);
        json_close(w, '}');
        return true;
}

bool improvement_write_with_effect_and_cost(const PageView *p, const Improvement *m)
{
        improvement_write(p, m);
        day_write(p, "since", improvement_cost_period_first_day(p, m));
        return effect_write(p, m) && cost_write(p, m);
}

bool improvements_write(const PageView *p, Text state)
{
        JsonWriter *w = &p->q->json;
        Improvement *rows;
        const int count = store_improvements(session_store(p->session), p->q->arena, &rows);
        int effects = 0;
        json_open(w, '[');
        for (int i = 0; i < count; i++) {
                const Improvement *m = &rows[i];
                if (!improvement_allows(m, &p->principal, OPERATION_READ_IMPROVEMENTS) ||
                    (state.data && !text_is(state, improvement_state_text(m->state))))
                        continue;
                json_open(w, '{');
                improvement_write(p, m);
                if ((m->state != IMPROVEMENT_DONE || effects++ < LIST_EFFECTS_MAX) && !effect_write(p, m))
                        return false;
                json_close(w, '}');
        }
        json_close(w, ']');
        return store_answered(p->q, p->session, count);
}

void command_improvement(Request *q, const ImprovementArgs *a, Session *session, WallTime now)
{
        const PageView p = page_view(q, session, now);
        Improvement m;
        json_open(&q->json, '{');
        if (improvement_load_or_fail_request(&p, a->number, &m) && improvement_write_with_effect_and_cost(&p, &m))
                json_close(&q->json, '}');
}

void command_improvements(Request *q, const ImprovementsArgs *a, Session *session, WallTime now)
{
        const PageView p = page_view(q, session, now);
        (void)improvements_write(&p, a->state);
}
