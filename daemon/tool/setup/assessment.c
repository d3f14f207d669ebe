#include "setup/assessment.h"

#include <math.h>

#include "base/number_set.h"
#include "detect/tone.h"
#include "rehearsal/rehearsal.h"
#include "rules/guest.h"
#include "text/mask.h"
#include "text/name_index.h"
#include "values/customer_id.h"
#include "values/placeholder.h"

enum {
        SIMULATED_MAX = 3000,
        UNIT_BYTES_MAX = 80,
        EXCERPT_BYTES_BEST = 90,
        EXCERPT_BYTES_MAX = 200,
        TELLING_COMMENT_BYTES = 60,
        /* The most comments per topic that are considered as its quote, because rating one is slow. */
        OFFERS_MAX = 1000,
        ON_SCALE_MAX = 2001,
        OFF_SCALE_MAX = 50,
        KEYWORDS_MAX = 500,
};

const char ASSESS_SIMULATED_SOURCE[] =
        "source = { name = \"survey\"; topic = \"export\"; fields = { id = \"id\"; customer = \"customer\";\n"
        "  nps = { at = \"nps\"; type = \"number\"; scale = [0, 10]; }; }; };\n";

typedef struct Complaint {
        uint64_t customer; /* A hash that identifies the customer. */
        WallTime at;
} Complaint;

typedef struct Counter {
        Assessment a;
        const Config *config;
        Arena *arena, *scratch;
        WallTime now;
        Path time, unit, value, account, currency, question, scores[2], *names, *comments;
        size_t name_count, comment_count;
        NumberSet ids, versions, customers;
        char (*quotes)[EXCERPT_BYTES_MAX];
        /* The sample for the simulation: all complaints of the customers whose hash has none of sampled_bits set. */
        Complaint *complaints;
        size_t complaint_count;
        uint64_t sampled_bits;
} Counter;

/* Returns the text's hash with its bits mixed further, because FNV's low bits are weak. */
static uint64_t mixed_hash(Text text)
{
        const uint64_t hash = text_hash(text) * UINT64_C(0x9e3779b97f4a7c15);
        return hash ^ hash >> 32;
}

/* Adds the hash to the set, and returns true if it is new. A full set is emptied first. */
static bool hash_remember_if_new(Counter *x, NumberSet *seen, uint64_t hash)
{
        const int64_t number = (int64_t)(hash >> 1 | 1);
        if (number_set_has(seen, number))
                return false;
        if (seen->count == ASSESS_REMEMBERED_MAX) {
                number_set_clear(seen);
                x->a.has_forgotten = true;
        }
        number_set_add(seen, number);
        return true;
}

static Text cell_text(const Counter *x, const Path *path, Response *r)
{
        return path->count > 0 ? sample_value_text(x->scratch, path_find(path, r->root, &r->embedded)) : TEXT("");
}

/* ---- Groups ---- */

/* Returns the group with this key, and adds it if necessary. Returns NULL if the key is new and the list is full. */
static GroupCount *group_find_or_add(Arena *arena, GroupList *list, int64_t key)
{
        size_t low = 0;
        for (size_t high = list->count; low < high;) {
                const size_t middle = (low + high) / 2;
                if (list->items[middle].key < key)
                        low = middle + 1;
                else
                        high = middle;
        }
        if (low < list->count && list->items[low].key == key)
                return &list->items[low];
        if (list->count == list->limit)
                return NULL;
        list->items = arena_grow(arena, list->items, list->count, &list->capacity, sizeof(GroupCount));
        memmove(list->items + low + 1, list->items + low, (list->count++ - low) * sizeof(GroupCount));
        list->items[low] = (GroupCount){ key };
        return &list->items[low];
}

/* Returns the group for the response's unit, or other_units. Names are normalised, so "Nord" and "NORD " are one
 * unit. */
static GroupCount *unit_group_find_or_add(Counter *x, Response *r)
{
        const bool is_na = x->unit.count > 0 && sample_is_na(path_find(&x->unit, r->root, &r->embedded));
        const Text name = is_na ? TEXT("NA") : text_cut(cell_text(x, &x->unit, r), UNIT_BYTES_MAX);
        GroupCount *unit =
                name.len > 0 ? group_find_or_add(x->arena, &x->a.units, (int64_t)mixed_hash(name_key(x->scratch, name)))
                             : NULL;
        if (unit && !unit->name.data)
                unit->name = arena_text(x->arena, name);
        return unit ? unit : &x->a.other_units;
}

/* Returns the group for the response's day, or counts the response as undated and returns NULL. Implausible years
 * count as undated, because spreadsheets write 1899 or 1970 for an empty date. */
static GroupCount *day_group_find_or_add(Counter *x, Response *r, WallTime *ret)
{
        int64_t day;
        const bool is_dated = columns_parse_time(x->a.columns, cell_text(x, &x->time, r), ret, &day) &&
                              day > civil_days(2001, 12, 31) && day < zone_day(&ZONE_UTC, x->now) + 366;
        x->a.undated += !is_dated;
        return is_dated ? group_find_or_add(x->arena, &x->a.days, day) : NULL;
}

/* ---- Dissatisfied responses ---- */

/* Adds the complaint to the simulation's sample if its customer is sampled. A full sample is halved by customer,
 * which keeps each remaining customer's responses together. */
static void complaint_add_to_sample(Counter *x, Complaint c)
{
        while (x->complaint_count == SIMULATED_MAX && x->sampled_bits != UINT64_MAX) {
                x->sampled_bits = x->sampled_bits << 1 | 1;
                x->complaint_count = 0;
                for (size_t i = 0; i < SIMULATED_MAX; i++)
                        if (!(x->complaints[i].customer & x->sampled_bits))
                                x->complaints[x->complaint_count++] = x->complaints[i];
        }
        if (!(c.customer & x->sampled_bits) && x->complaint_count < SIMULATED_MAX)
                x->complaints[x->complaint_count++] = c;
}

/* Rates a comment as a quote. Lower is better, and a plain complaint of medium length is best. Returns SIZE_MAX if
 * the comment praises something or has private content. */
static size_t quote_penalty(Counter *x, Text text)
{
        const Tone tone = tone_of(text, x->scratch);
        if (tone.praise > 0 || words_mention_sensitive_topic(words_from(x->scratch, text)))
                return SIZE_MAX;
        const size_t length_penalty =
                text.len > EXCERPT_BYTES_BEST ? text.len - EXCERPT_BYTES_BEST : EXCERPT_BYTES_BEST - text.len;
        if (tone.complaint > 0)
                return length_penalty;
        return length_penalty + (size_t)EXCERPT_BYTES_MAX * (tone.negations > 0 ? 1U : 2U);
}

/* Makes the comment, with names masked, the topic's quote, unless a topic already quotes it. Returns false if the
 * comment is no better than the current quote. */
static bool topic_quote_replace_if_better(Counter *x, size_t topic, Response *r, Text comment)
{
        AssessedTopic *t = &x->a.topics[topic];
        Mask mask = { 0 };
        const size_t misfit =
                comment.len > EXCERPT_BYTES_MAX || t->offers++ > OFFERS_MAX ? SIZE_MAX : quote_penalty(x, comment);
        if (misfit >= (t->quote.data ? t->misfit : SIZE_MAX))
                return false;
        for (size_t i = 0; i < x->name_count; i++) {
                Text name = cell_text(x, &x->names[i], r), local;
                mask_add(&mask, text_split(&name, '@', &local) ? local : TEXT(""), x->scratch);
        }
        const Text masked = text_cut(mask_apply(&mask, comment, x->scratch), EXCERPT_BYTES_MAX);
        for (size_t i = 0; i < x->a.topic_count; i++)
                if (text_equal(x->a.topics[i].quote, masked))
                        return true;
        if (masked.len > 0)
                t->quote = (Text){ memcpy(x->quotes[topic], masked.data, masked.len), masked.len };
        t->misfit = misfit;
        return true;
}

/* Joins the comment columns, stores the result as the response's comment and returns it. Unlike a source's mapping,
 * this drops fillers such as "NA" and ".". */
static Text response_set_joined_comment(Counter *x, Response *r)
{
        Text all = TEXT_NONE;
        for (size_t i = 0; i < x->comment_count; i++) {
                const Text part = cell_text(x, &x->comments[i], r);
                if (part.len > 0 && strspn(part.data, " .,;:-_*/?!") < part.len && !text_equal(part, all))
                        all = all.data ? arena_join(x->scratch, all, TEXT(" / "), part) : arena_text(x->scratch, part);
        }
        r->values[FIELD_COMMENT] = (Value){ .type = VALUE_TEXT, .text = all };
        r->read |= UINT64_C(1) << FIELD_COMMENT;
        return all;
}

/* Counts the word by which the comment matched the topic. Patterns match the beginning of a word, so the match is
 * extended to the word's end. */
static void matched_keyword_tally(Counter *x, AssessedTopic *t, Text comment)
{
        Text word = expr_match(t->topic->when, comment, x->scratch);
        if (word.len == 0)
                return;
        for (Text rest = text_from_offset(comment, (size_t)(word.data - comment.data) + word.len);
             rest.len > 0 && character_is_of_word(rest.data);)
                word.len += text_next(&rest).bytes.len;
        word = arena_lower(x->scratch, text_cut(word, UNIT_BYTES_MAX));
        GroupCount *g = group_find_or_add(x->arena, &t->keywords, (int64_t)mixed_hash(word));
        if (g && g->scored++ == 0)
                g->name = arena_text(x->arena, word);
}

static void comment_topics_tally(Counter *x, Response *r)
{
        const Text comment = response_set_joined_comment(x, r);
        bool is_matched = false, is_quoted = false;
        if (!comment.data)
                return;
        for (size_t i = 0; i < x->a.topic_count; i++) {
                if (expr_eval(x->a.topics[i].topic->when, r, x->scratch) != TRUTH_TRUE)
                        continue;
                x->a.topics[i].count++;
                matched_keyword_tally(x, &x->a.topics[i], comment);
                is_matched = true;
                is_quoted = is_quoted || topic_quote_replace_if_better(x, i, r, comment);
        }
        x->a.comments++;
        x->a.unmatched += !is_matched;
}

static void unit_add_revenue_share(void *userdata, int64_t key, double value)
{
        Counter *x = userdata;
        (key != 0 ? group_find_or_add(x->arena, &x->a.units, key) : &x->a.other_units)->value += value;
}

/* Adds the response's value to the revenue at risk. The value belongs to the account, or else to the customer, or
 * else to the response. */
static void response_revenue_add(Counter *x, Response *r, Text customer, RevenueEntry entry)
{
        const ValueColumn *column = &x->a.columns->value;
        const Text account = cell_text(x, &x->account, r);
        Amount amount = { NAN };
        if (account.len > 0 && !placeholder_is_identity(account))
                entry.account = ~mixed_hash(name_key(x->scratch, account));
        else
                entry.account = mixed_hash(customer.data && !column->is_per_case ? customer
                                                                                 : place_text(&r->place, x->scratch));
        if (!value_column_parse_cell(column, path_find(&x->value, r->root, &r->embedded), x->scratch, &amount))
                x->a.revenue.unreadable += cell_text(x, &x->value, r).len > 0;
        entry.value = amount.value;
        /* The currency column takes precedence, because a "$" in the amount does not say which dollar it is. */
        const Text named = text_cut(cell_text(x, &x->currency, r), UNIT_BYTES_MAX);
        if (revenue_add_and_check_full(&x->a.revenue, entry,
                                       named.len > 0             ? named
                                       : amount.currency.len > 0 ? amount.currency
                                                                 : column->currency)) {
                revenue_sum_and_free_entries(&x->a.revenue, unit_add_revenue_share, x);
                x->a.has_forgotten = true;
        }
}

/* Counts a dissatisfied response: its topics, customer and revenue. `at` is unset if the response has no time. */
static void flagged_response_tally(Counter *x, Response *r, Text customer, WallTime at, const GroupCount *unit)
{
        const bool is_anonymous = r->source->place_of[FIELD_CUSTOMER] && response_is_anonymous(r);
        const uint64_t hash = mixed_hash(customer.data ? customer : place_text(&r->place, x->scratch));
        comment_topics_tally(x, r);
        x->a.anonymous += is_anonymous;
        if (wall_is_set(at) && !is_anonymous)
                complaint_add_to_sample(x, (Complaint){ hash, at });
        x->a.customers += !customer.data || hash_remember_if_new(x, &x->customers, hash);
        if (x->value.count > 0)
                response_revenue_add(x, r, customer, (RevenueEntry){ .at = at, .unit = unit->key });
}

/* ---- Rows ---- */

static void histogram_add_score(ScoreHistogram *h, Response *r, const ScoreChoice *score)
{
        const Value *value = score->leaf ? response_value(r, score->field) : NULL;
        if (value && value->type == VALUE_NUMBER)
                score_add(h, value->number, (double)score->min, (double)score->max);
}

/* Returns true if `label` is among the labels, which are separated by '/', or if the list is too long to take
 * another. */
static bool label_is_listed_or_list_full(Text labels, Text label)
{
        if (labels.len > UNIT_BYTES_MAX || names_match(labels, label))
                return true;
        for (Text listed; text_split(&labels, '/', &listed);)
                if (names_match(text_trim(listed), label))
                        return true;
        return false;
}

static void score_tally_add(Counter *x, Response *r, size_t index)
{
        const ScoreChoice *score = &x->a.columns->plan.scores[index];
        const Text cell = text_cut(cell_text(x, &x->scores[index], r), UNIT_BYTES_MAX);
        ScoreTally *t = &x->a.tallies[index];
        if (cell.len == 0)
                return;
        const Value *value = response_value(r, score->field);
        const bool is_scored = value->type == VALUE_NUMBER;
        GroupCount *g = is_scored ? group_find_or_add(x->arena, &t->on_scale, llround(1000 * value->number))
                                  : group_find_or_add(x->arena, &t->off_scale, (int64_t)mixed_hash(cell));
        /* If the list is full, a fractional score is counted with the next whole score. */
        g = g || !is_scored ? g : group_find_or_add(x->arena, &t->on_scale, 1000 * llround(ceil(value->number)));
        double number;
        t->exceeds_scale |= !is_scored && text_number(cell, &number) && number == (double)score->max + 1;
        t->off_scale_count += !is_scored;
        t->unknown_count += !is_scored && value->why != WHY_NULL;
        if (g && g->scored++ == 0)
                g->name = arena_text(x->arena, cell);
        else if (g && is_scored && score->labels && !label_is_listed_or_list_full(g->name, cell))
                g->name = arena_join(x->arena, g->name, TEXT(" / "), cell);
}

/* Initialises the tally with every whole score, so that scores that nobody gave are listed too. */
static void score_tally_init(Counter *x, size_t index)
{
        const ScoreChoice *score = &x->a.columns->plan.scores[index];
        ScoreTally *t = &x->a.tallies[index];
        *t = (ScoreTally){ .on_scale.limit = ON_SCALE_MAX, .off_scale.limit = OFF_SCALE_MAX };
        x->scores[index] = leaf_path(x->arena, score->leaf);
        for (int64_t point = score->min; score->leaf && point <= score->max; point++)
                (void)group_find_or_add(x->arena, &t->on_scale, 1000 * point);
}

static void scored_response_tally(Counter *x, Response *r, Text customer, bool is_flagged)
{
        const ScoreChoice *scores = x->a.columns->plan.scores;
        WallTime at = WALL_NONE;
        GroupCount *day = x->time.count > 0 ? day_group_find_or_add(x, r, &at) : NULL,
                   *groups[] = { &x->a.all, unit_group_find_or_add(x, r), day };
        if (is_flagged)
                flagged_response_tally(x, r, customer, day ? at : WALL_NONE, groups[1]);
        for (size_t i = 0; i < COUNT_OF(groups) && groups[i]; i++) {
                groups[i]->scored++;
                groups[i]->flagged += is_flagged;
                histogram_add_score(&groups[i]->scores, r, &scores[0]);
        }
        histogram_add_score(&x->a.second_scores, r, &scores[1]);
}

/* Remembers the row, and returns true if an earlier row had the same comment, score, time and customer. Only long
 * comments count, because short ones such as "Good" recur by chance. */
static bool lookalike_check_and_remember(Counter *x, Response *r, Text customer)
{
        const Text comment = response_set_joined_comment(x, r);
        return comment.len >= TELLING_COMMENT_BYTES &&
               !hash_remember_if_new(x, &x->ids,
                                     mixed_hash(arena_join(x->scratch, comment, cell_text(x, &x->scores[0], r),
                                                           cell_text(x, &x->time, r), customer)));
}

/* Remembers the row. If an earlier row has this ID and customer, counts a duplicate and returns true. */
static bool duplicate_check_and_tally(Counter *x, Response *r, Text id, Text customer)
{
        const Text key = arena_join(x->scratch, id, TEXT("\n"), customer);
        const Text version = arena_join(x->scratch, key, TEXT("\n"), cell_text(x, &x->time, r), TEXT("\n"),
                                        cell_text(x, &x->scores[0], r));
        const bool is_duplicate = !hash_remember_if_new(x, &x->ids, mixed_hash(key));
        x->a.conflicts += hash_remember_if_new(x, &x->versions, mixed_hash(version)) && is_duplicate;
        x->a.duplicates += is_duplicate;
        return is_duplicate;
}

static void row_classify_and_tally(void *userdata, Text json)
{
        Counter *x = userdata;
        const Source *source = x->config->sources;
        const Place place = { source->topic, .offset = x->a.responses, .record_time = x->now };
        Source without_id = *source; /* A row needs no ID to be counted. */
        const JsonValue *root;
        Response r;
        Verdict verdict;
        arena_reset(x->scratch);
        without_id.place_of[FIELD_ID] = NULL;
        if (!json.data)
                return;
        if (json_read_in(x->scratch, json_unframed(json), &root) != JSON_FAULT_NONE ||
            response_read(&without_id, &x->config->fields, root, &place, x->scratch, &r)) {
                x->a.unreadable++;
                return;
        }
        if (response_is_ignored(&r)) {
                const Text question = x->a.columns->plan.question;
                const bool is_other = question.data && !names_match(cell_text(x, &x->question, &r), question);
                x->a.other_answers += is_other;
                x->a.ignored += !is_other;
                return;
        }
        const Text id = source->place_of[FIELD_ID] ? cell_text(x, source->place_of[FIELD_ID]->paths, &r) : TEXT("");
        r.id = id.len > 0 ? id : r.id; /* a customer without an ID is named after the response */
        const Text written = response_text(&r, FIELD_CUSTOMER);
        const Text customer = written.data ? customer_key(x->scratch, written) : TEXT_NONE;
        if (id.len > 0 && duplicate_check_and_tally(x, &r, id, customer))
                return;
        x->a.responses++;
        x->a.lookalikes += !source->place_of[FIELD_ID] && lookalike_check_and_remember(x, &r, customer);
        for (size_t i = 0; i < COUNT_OF(x->scores); i++)
                score_tally_add(x, &r, i);
        rules_judge(&x->config->rules, &r, x->scratch, &verdict);
        if (verdict.kind != VERDICT_UNJUDGEABLE)
                scored_response_tally(x, &r, customer, verdict.kind == VERDICT_CALL);
}

/* ---- The simulation ---- */

/* Estimates the number of cases by simulating the policy on the sampled complaints. A customer's responses share a
 * case while it is open, so there can be fewer cases than responses. */
static const char *cases_simulate(Counter *x, Rehearsal *play)
{
        const Source *source = play->stage.config->sources;
        WallTime first = WALL_NEVER, last = WALL_NONE;
        x->a.cases = (double)(x->a.all.flagged - x->a.anonymous);
        if (x->complaint_count == 0)
                return NULL;
        for (size_t i = 0; i < x->complaint_count; i++) {
                const Complaint *c = &x->complaints[i];
                const Text json = arena_textf(x->scratch, "{\"id\":\"r%zu\",\"customer\":\"c%llx\",\"nps\":0}", i,
                                              (unsigned long long)c->customer);
                past_add(&play->past, source, &(Place){ source->topic, 0, (int64_t)i, c->at }, json,
                         (Sifted){ RECORD_FLAGGED, .is_for_turn = true });
                first = wall_earlier(first, c->at);
                last = wall_later(last, c->at);
        }
        if (rehearsal_begin(play, first, wall_add(last, SPAN_DAY)) < 0 || rehearsal_play(play) < 0)
                return arena_join(x->arena, TEXT("the simulation failed: "), play->stage.fault).data;
        x->a.cases *= (double)(play->turns.opened + play->turns.reopened) / (double)x->complaint_count;
        return NULL;
}

/* Returns false if the heading refers to the survey or to a thing such as a ticket, an order or a shop. */
static bool may_name_person_or_account(const SampleLeaf *leaf)
{
        return leaf_referent(leaf) < REFERENT_SURVEY;
}

/* Collects the columns whose values are masked in quotes: those that name the customer or anybody else. */
static void columns_to_mask_collect(Counter *x, const AssessColumns *c)
{
        const ResponseSample *s = &c->sample;
        const Detection *d = &c->plan.detected;
        x->names = arena_array(x->arena, Path, s->leaf_count + 1);
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                const Referent referent =
                        words_are_question(leaf->words) ? REFERENT_UNKNOWN : words_referent(words_last(leaf->words));
                const bool is_name = words_have(leaf->words, "*name|nom|prenom|nombre|apellido*|nome|sobrenome") &&
                                     may_name_person_or_account(leaf) && leaf != c->unit && leaf->sentences == 0;
                const bool is_answer =
                        count_is_majority_of_values(leaf, leaf->sentences) || leaf_is_labelled_as_score(s, leaf);
                const bool names_staff = referent == REFERENT_STAFF && !is_answer;
                const bool is_detected_name =
                        leaf == d->first_name || leaf == d->last_name || leaf == d->fields[FIELD_NAME];
                const bool is_account_or_customer = leaf == d->fields[FIELD_ACCOUNT] || leaf == c->value.account ||
                                                    leaf == source_plan_leaf(&c->plan, FIELD_CUSTOMER);
                const bool names_person = is_name || is_detected_name || names_staff;
                if (names_person || leaf_holds_email_addresses(leaf) || is_account_or_customer)
                        x->names[x->name_count++] = leaf_path(x->arena, leaf);
        }
}

const char *assessment_make(ResponseFile *file, const AssessColumns *columns, const Config *config, Config *simulated,
                            WallTime now, Assessment *ret)
{
        const Reaction reaction = { ASSESS_REACT_PERCENT, span_times(SPAN_HOUR, ASSESS_REACT_HOURS) };
        CLEANUP(rehearsal_freep) Rehearsal *play = rehearsal_new(simulated, reaction);
        CLEANUP(arena_freep) Arena *scratch = arena_new(64 * 1024);
        const Taxonomy *taxonomy = config->reports.taxonomy;
        Arena *arena = file->arena;
        Counter x = {
                .a = { file, columns, .revenue.arena = arena, .days.limit = SIZE_MAX, .units.limit = ASSESS_UNITS_MAX,
                       .topics = arena_array(arena, AssessedTopic, taxonomy->topic_count + 1),
                       .topic_count = taxonomy->topic_count },
                .config = config,
                .arena = arena,
                .scratch = scratch,
                .now = now,
                .time = leaf_path(arena, source_plan_leaf(&columns->plan, FIELD_SUBMITTED)),
                .unit = leaf_path(arena, columns->unit),
                .value = leaf_path(arena, columns->value.leaf),
                .account = leaf_path(arena, columns->value.account),
                .currency = leaf_path(arena, columns->value.currencies),
                .question = leaf_path(arena, columns->plan.questions),
                .quotes = arena_alloc(arena, (taxonomy->topic_count + 1) * EXCERPT_BYTES_MAX),
                .complaints = arena_array(arena, Complaint, SIMULATED_MAX),
        };
        for (size_t i = 0; i < taxonomy->topic_count; i++)
                x.a.topics[i] = (AssessedTopic){ &taxonomy->topics[i], .keywords.limit = KEYWORDS_MAX };
        columns_to_mask_collect(&x, columns);
        const LeafList comments = source_plan_comments(&columns->plan, arena);
        x.comments = arena_array(arena, Path, comments.count + 1);
        for (; x.comment_count < comments.count; x.comment_count++)
                x.comments[x.comment_count] = leaf_path(arena, comments.items[x.comment_count]);
        for (size_t i = 0; i < COUNT_OF(x.scores); i++)
                score_tally_init(&x, i);
        const char *fault = response_file_read(file, row_classify_and_tally, &x);
        revenue_sum_and_free_entries(&x.a.revenue, unit_add_revenue_share, &x);
        number_set_done(&x.ids);
        number_set_done(&x.versions);
        number_set_done(&x.customers);
        if (!fault && x.a.all.scored == 0)
                fault = "no response has a score on the scale; check --score and --scale";
        if (!fault)
                fault = cases_simulate(&x, play);
        *ret = x.a;
        return fault;
}
