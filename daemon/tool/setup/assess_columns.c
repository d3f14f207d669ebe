#include "setup/assess_columns.h"

#include <math.h>

#include "detect/answer_columns.h"
#include "rules/response.h"
#include "rules/timestamp.h"
#include "setup/contradiction.h"
#include "setup/score_direction.h"
#include "values/number.h"

/* ---- Scores ---- */

static const char *column_option_read(AssessColumns *c, const char *option, Text given, const SampleLeaf **ret)
{
        const char *problem = given.data ? sample_find_chosen_leaf(&c->sample, given, ret) : NULL;
        return problem ? arena_textf(c->sample.arena, "--%s: %s", option, problem).data : NULL;
}

/* Returns the column for overall satisfaction, which a survey may ask for beside NPS, or NULL if there is none or
 * several. */
static const SampleLeaf *overall_satisfaction_column_find(const ResponseSample *s)
{
        const SampleLeaf *found = NULL;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                const Text words = arena_join(s->arena, leaf->words, leaf->about);
                if (score_kind(leaf) != FIELD_CSAT || !leaf_is_labelled_as_score(s, leaf) ||
                    !(words_are_all(leaf->words, "csat|osat|satisf*|*zufriedenheit|customer|score|rating") ||
                      words_have(words, "overall|insgesamt|global*|general|geral")))
                        continue;
                if (score_is_nearly_empty(s, leaf) || answer_columns_question(s, leaf).data)
                        continue;
                if (found)
                        return NULL;
                found = leaf;
        }
        return found;
}

static const char *scores_detect(AssessColumns *c, const SampleLeaf **ret)
{
        const ResponseSample *s = &c->sample;
        const ScoreCandidates found = score_candidates(s);
        const SampleLeaf *second = overall_satisfaction_column_find(s);
        LeafList others = { 0 };
        for (size_t i = 0; i < found.leaves.count; i++)
                if (found.leaves.items[i] != second)
                        leaves_add(s->arena, &others, found.leaves.items[i]);
        const bool is_pair = second && others.count == 1 && score_kind(others.items[0]) == FIELD_NPS &&
                             !score_is_nearly_empty(s, others.items[0]);
        if (!is_pair && !found.is_certain)
                return arena_textf(s->arena, "%s; choose one with --score COLUMN:%s",
                                   score_uncertainty_message(s, found),
                                   leaves_menu_text(s->arena, score_menu_leaves(s, found)))
                        .data;
        *ret = is_pair ? others.items[0] : found.leaves.items[0];
        c->plan.is_score_guessed = !found.is_named;
        if (is_pair)
                c->plan.scores[1] = score_scale_detect(s, second);
        return NULL;
}

/* Returns true if the score seems to measure satisfaction, as opposed to people's own knowledge, health or pain.
 * Without other evidence, every word of the question must fit the rating of a service. */
static bool measures_satisfaction(const ResponseSample *s, const ScoreChoice *score)
{
        static const char WORDS[] =
                "*score|*rating|ratings|rate|star|stars|review|overall|experience|quality|service|services|support|"
                "product|visit|stay|order|customer|feedback|survey|how|would|do|did|was|you|your|please|us|our|the|"
                "this|it|with|today|on|a|scale|of|from|to|q|0*|1*|2*|3*|4*|5*|6*|7*|8*|9*|*bewertung|*note|nota|cijfer|"
                "puntuacion|calificacion|valoracion|avaliacao|global*|general*|geral|*تقييم*|"
                "very|good|poor|bad|excellent|best|worst|low|high|von|bis|sehr|gut|schlecht|mangelhaft|de|otimo";
        static const char SATISFIED[] = "satisf*|zufrieden|راض";
        const Text question = sample_question(s, score->leaf);
        if (score_kind(score->leaf) != FIELD_KNOWN_MAX || score->evidence == EVIDENCE_COMMENTS)
                return true;
        if (score->labels && words_have(words_from(s->arena, text_from(score->labels)), SATISFIED))
                return true;
        return words_are_all(question.len > 0 ? words_from(s->arena, question) : score->leaf->words, WORDS);
}

static const char *rule_make(AssessColumns *c, Text threshold)
{
        Arena *arena = c->sample.arena;
        const ScoreChoice *scores = c->plan.scores;
        double given = NAN;
        for (size_t i = 0; i < COUNT_OF(c->thresholds); i++)
                c->thresholds[i] = (double)score_dissatisfied_max(&scores[i]);
        if (threshold.data)
                c->thresholds[0] = text_number(threshold, &given) ? score_mirror_if_reversed(scores, given) : INFINITY;
        if (c->thresholds[0] < (double)scores->min || c->thresholds[0] >= (double)scores->max)
                return "--threshold must be a number on the scale, and less than its maximum";
        Buffer rule = buffer_in(arena);
        for (size_t i = 0; i < COUNT_OF(c->thresholds) && scores[i].leaf; i++)
                buffer_putf(&rule, "%s%s <= %s", i > 0 ? " or " : "", field_known(scores[i].field)->name,
                            number_written(c->thresholds[i], arena).data);
        c->rule = buffer_text(&rule);
        return NULL;
}

/* Returns the error message for an uncertain scale. Giving --scale silences the warning about the direction, so a
 * guess without evidence names both directions. */
static const char *uncertain_scale_error_format(const ScoreChoice *score, Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_putf(
                &b,
                "cannot determine the scale of %s: %s. Choose another column with --score, or use --scale " SCALE_FORMS
                "; the best guess is --scale %s",
                score->leaf->path.data, score->doubt, score_scale_text(score, arena).data);
        if (score->evidence == EVIDENCE_NONE)
                buffer_putf(&b, ", or %d-%d if the lowest score is the best", (int)score->max, (int)score->min);
        return buffer_text(&b).data;
}

/* A second score is used only beside NPS, and only if its scale is beyond doubt. */
static bool second_score_is_usable(const ResponseSample *s, const ScoreChoice *first, const ScoreChoice *second)
{
        return first->field == FIELD_NPS && !second->doubt && !score_warning_template(second) &&
               !contradiction_check_off_scale_words(s, second).message;
}

static const char *scores_choose(AssessColumns *c, const ColumnOptions *o)
{
        Arena *arena = c->sample.arena;
        ScoreChoice *scores = c->plan.scores;
        const SampleLeaf *leaf = NULL;
        const char *fault = o->score.data ? column_option_read(c, "score", o->score, &leaf) : scores_detect(c, &leaf);
        if (fault || !leaf || !leaf->path.data)
                return fault ? fault : "--score must be a column";
        const Text spread = answer_columns_question(&c->sample, leaf);
        if (spread.data && !o->scale.data)
                return answer_columns_message(spread, arena);
        c->plan.detected = fields_detect(&c->sample, leaf, WALL_NONE, false);
        if ((fault = sample_narrow_to_chosen_question(&c->sample, leaf, o->question, &c->plan)))
                return fault;
        if (c->plan.question.data) {
                c->plan.is_score_guessed = false;
                c->plan.detected = fields_detect(&c->sample, leaf, WALL_NONE, false);
        }
        scores[0] = score_scale_detect(&c->sample, leaf);
        if ((fault = contradiction_check_summary_table(&c->sample, &c->plan))) {
                c->is_refused = true;
                return fault;
        }
        if (o->scale.data && !score_scale_set(scores, o->scale))
                return "--scale must be " SCALE_FORMS;
        score_direction_check_and_correct(&c->sample, source_plan_comments(&c->plan, arena), NULL, scores);
        const UnreadAnswers unread = contradiction_check_off_scale_words(&c->sample, scores);
        if (unread.needs_scale && !o->scale.data)
                return unread.message;
        if (scores[0].doubt)
                return uncertain_scale_error_format(scores, arena);
        c->is_subject_unclear = !o->score.data && !measures_satisfaction(&c->sample, scores);
        if (scores[1].leaf)
                score_direction_check_and_correct(&c->sample, (LeafList){ 0 }, scores, &scores[1]);
        if (scores[1].leaf && !second_score_is_usable(&c->sample, &scores[0], &scores[1])) {
                c->unused_score = scores[1].leaf;
                scores[1].leaf = NULL;
        }
        return rule_make(c, o->threshold);
}

/* ---- Units ---- */

static bool holds_ratings(const ResponseSample *s, const SampleLeaf *leaf)
{
        const ScoreChoice scale = { leaf, .max = 10 };
        size_t count = 0;
        for (size_t i = 0; i < s->count; i++)
                count += isnan(score_parse_and_mirror(&scale, leaf->values[i])) ? 0 : 1;
        return count == leaf->filled && leaf->distinct > 2;
}

/* Returns true if the column is one of several rating columns. A heading such as "Service" or "Location" then names
 * what was rated, not a unit. */
static bool is_one_of_several_ratings(const AssessColumns *c, const SampleLeaf *subject)
{
        const ResponseSample *s = &c->sample;
        size_t ratings = 0;
        for (const SampleLeaf *leaf = s->leaves; holds_ratings(s, subject) && leaf < s->leaves + s->leaf_count; leaf++)
                ratings += holds_ratings(s, leaf);
        return ratings > 2;
}

static const char *const UNIT_NAMES[] = {
        "unit|einheit|unite|unidad|unidade",
        ("branch|ward|clinic|hotel|dealer|store|shop|site|location|office|filiale|standort|niederlassung|agence|"
         "magasin|sucursal|tienda|loja|فرع|الفرع"),
        "department|division|team|abteilung|bereich|service|departement|equipe|departamento|القسم",
        "territory|region|area|district|gebiet|territoire|secteur|territorio|regiao|zona|المنطقه",
};

static bool has_name_or_id_suffix(const SampleLeaf *leaf)
{
        return words_have(words_last(leaf->words), "name|id|code|no|nr|number");
}

/* Returns false if the heading has a word that does not belong in a unit's name, because "Distance to store" and
 * "qualité service" are questions about a unit. Any heading that ends in a word such as "name" or "ID" passes. */
static bool heading_may_name_unit(const SampleLeaf *leaf)
{
        for (Text words = leaf->words; words.len > 1 && !has_name_or_id_suffix(leaf);
             words = words_without_last(words)) {
                bool fits = words_have(words_last(words), "business|sales|support|account|customer|hospital|home|"
                                                          "assigned|name|nom|nombre|nome|code|id|of|de|du|da|la|اسم");
                for (size_t i = 0; i < COUNT_OF(UNIT_NAMES); i++)
                        fits |= words_have(words_last(words), UNIT_NAMES[i]);
                if (!fits)
                        return false;
        }
        return true;
}

static const SampleLeaf *unit_column_find(const AssessColumns *c, bool may_guess)
{
        const ResponseSample *s = &c->sample;
        for (size_t i = 0; i < COUNT_OF(UNIT_NAMES); i++) {
                const SampleLeaf *found = NULL;
                for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                        const bool has_suffix = has_name_or_id_suffix(leaf);
                        const Text name = has_suffix ? words_without_last(leaf->words) : leaf->words;
                        const bool has_several_values = leaf->distinct + (leaf->na_count > 0) > 1;
                        const bool is_mostly_filled = (leaf->filled + leaf->na_count) * 2 > s->count;
                        if (!has_several_values || !is_mostly_filled)
                                continue;
                        const Text last_word = name.len > 1 ? words_last(name) : words_from(s->arena, leaf->parent);
                        if (!words_have(last_word, UNIT_NAMES[i]))
                                continue;
                        if (found && !words_have(leaf->words, "name"))
                                continue;
                        if (!has_suffix && is_one_of_several_ratings(c, leaf))
                                continue;
                        if (leaf->distinct >= SAMPLE_RESPONSES_MAX || (!may_guess && !heading_may_name_unit(leaf)))
                                continue;
                        if (!words_are_question(leaf->words) && source_plan_leaf_is_available(&c->plan, s, leaf))
                                found = leaf;
                }
                if (found)
                        return found;
        }
        return NULL;
}

static const SampleLeaf *unit_column_detect(AssessColumns *c)
{
        const SampleLeaf *named = unit_column_find(c, false), *found = named ? named : unit_column_find(c, true);
        c->is_unit_guessed = found != named;
        return found;
}

/* ---- Dates ---- */

typedef struct OrderScan {
        Arena *scratch;
        Path path;
        DateOrder order;
} OrderScan;

static void date_order_scan_record(void *userdata, Text json)
{
        OrderScan *scan = userdata;
        const JsonValue *root;
        arena_reset(scan->scratch);
        EmbeddedJson embedded = { scan->scratch, SAMPLE_LIMITS };
        if (json_read_in(scan->scratch, json_unframed(json), &root) == JSON_FAULT_NONE)
                scan->order |=
                        datetime_order(sample_value_text(scan->scratch, path_find(&scan->path, root, &embedded)));
}

static const char *date_order_choose(ResponseFile *file, Text given, AssessColumns *c)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(16384);
        const SampleLeaf *time = source_plan_leaf(&c->plan, FIELD_SUBMITTED);
        OrderScan scan = { scratch };
        Text ambiguous = TEXT_NONE;
        DateTime t;
        if (given.data) {
                c->date_order = text_is(given, "day-first") ? DATE_ORDER_DAY_FIRST : DATE_ORDER_MONTH_FIRST;
                return NULL;
        }
        for (size_t i = 0; time && i < c->sample.count; i++) {
                scan.order |= datetime_order(time->values[i]);
                if (!datetime_parse_skipping_unknown_zone(time->values[i], DATE_ORDER_UNKNOWN, &t) &&
                    datetime_parse_skipping_unknown_zone(time->values[i], DATE_ORDER_DAY_FIRST, &t))
                        ambiguous = time->values[i];
        }
        if (ambiguous.data && scan.order == DATE_ORDER_UNKNOWN &&
            path_parse(c->sample.arena, time->path, &scan.path, &(TextFault){ 0 }) == 0) {
                const char *fault = response_file_read(file, date_order_scan_record, &scan);
                if (fault)
                        return fault;
        }
        c->date_order = scan.order;
        if (!ambiguous.data || scan.order == DATE_ORDER_DAY_FIRST || scan.order == DATE_ORDER_MONTH_FIRST)
                return NULL;
        return arena_textf(
                       c->sample.arena,
                       "the order of day and month in \"%s\" is ambiguous; use --date-order day-first or month-first",
                       ambiguous.data)
                .data;
}

/* Returns true if some dates seem to have day and month swapped. The unambiguous dates give the survey's period.
 * Several other dates must lie far outside it, and all of those must fall into it once swapped. */
static bool dates_seem_swapped(const AssessColumns *c)
{
        enum {
                MARGIN_DAYS = 31,
                OUTLIERS_MIN = 3,
        };
        const SampleLeaf *time = source_plan_leaf(&c->plan, FIELD_SUBMITTED);
        int64_t first = INT64_MAX, last = INT64_MIN;
        size_t outliers = 0;
        DateTime t;
        for (size_t i = 0; time && i < c->sample.count; i++) {
                if (datetime_order(time->values[i]) == DATE_ORDER_UNKNOWN ||
                    !datetime_parse_skipping_unknown_zone(time->values[i], c->date_order, &t))
                        continue;
                first = MIN_OF(first, datetime_day(&t) - MARGIN_DAYS);
                last = MAX_OF(last, datetime_day(&t) + MARGIN_DAYS);
        }
        for (size_t i = 0; first < last && i < c->sample.count; i++) {
                if (!datetime_parse_skipping_unknown_zone(time->values[i], c->date_order, &t) || t.civil.day > 12 ||
                    (datetime_day(&t) >= first && datetime_day(&t) <= last))
                        continue;
                const int64_t swapped = civil_days(t.civil.year, t.civil.day, t.civil.month);
                if (swapped < first || swapped > last)
                        return false;
                outliers++;
        }
        return outliers >= OUTLIERS_MIN;
}

bool columns_parse_time(const AssessColumns *c, Text text, WallTime *ret, int64_t *ret_day)
{
        DateTime t;
        int64_t count;
        if (datetime_parse_skipping_unknown_zone(text, c->date_order, &t)) {
                if (!t.has_time)
                        t.civil.hour = 12;
                *ret = datetime_instant(&t, &ZONE_UTC);
                *ret_day = datetime_day(&t);
                return true;
        }
        const char *dot = memchr(text.data, '.', text.len);
        if (!text_integer(dot ? (Text){ text.data, (size_t)(dot - text.data) } : text, &count) ||
            !timestamp_of_record(count, wall_sub(WALL_NEVER, span_times(SPAN_DAY, 2)), ret))
                return false;
        *ret_day = zone_day(&ZONE_UTC, *ret);
        return true;
}

/* ---- What is left out ---- */

static bool column_is_accounted_for(const AssessColumns *c, const SampleLeaf *leaf)
{
        const SourcePlan *plan = &c->plan;
        const Detection *d = &plan->detected;
        const SampleLeaf *used[] = {
                plan->scores[0].leaf,
                plan->scores[1].leaf,
                source_plan_leaf(plan, FIELD_ID),
                source_plan_leaf(plan, FIELD_SUBMITTED),
                source_plan_leaf(plan, FIELD_CUSTOMER),
                plan->chosen[FIELD_COMMENT],
                c->unit,
                c->value.leaf,
                c->value.account,
                c->value.currencies,
                d->status,
                d->test_flag,
                d->channel,
        };
        return leaves_have((LeafList){ used, COUNT_OF(used) }, leaf) ||
               (!plan->chosen[FIELD_COMMENT] && (leaves_have(d->comments, leaf) || leaves_have(d->other_texts, leaf)));
}

static void unused_columns_collect(AssessColumns *c)
{
        const ResponseSample *s = &c->sample;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++)
                if (!leaf->is_label && leaf->filled > 0 && !column_is_accounted_for(c, leaf))
                        leaves_add(s->arena, leaf_looks_like_rating(s, leaf) ? &c->unused_ratings : &c->unused, leaf);
}

const char *columns_choose(ResponseFile *file, const ColumnOptions *o, AssessColumns *c)
{
        const SampleLeaf **chosen = c->plan.chosen;
        const struct {
                const char *option;
                Text given;
                const SampleLeaf **leaf;
        } columns[] = {
                { "id", o->id, &chosen[FIELD_ID] },
                { "time", o->time, &chosen[FIELD_SUBMITTED] },
                { "customer", o->customer, &chosen[FIELD_CUSTOMER] },
                { "comment", o->comment, &chosen[FIELD_COMMENT] },
                { "unit", o->unit, &c->unit },
                { "value", o->value, &c->value.leaf },
                { "account", o->account, &c->value.account },
        };
        c->plan = (SourcePlan){ &PRESET_GENERIC, .topic = TEXT("export") };
        const char *fault = file->is_table ? contradiction_check_missing_headings(&c->sample) : NULL;
        c->is_refused = fault != NULL;
        for (size_t i = 0; i < COUNT_OF(columns) && !fault; i++)
                fault = column_option_read(c, columns[i].option, columns[i].given, columns[i].leaf);
        fault = fault ? fault : scores_choose(c, o);
        if (fault)
                return fault;
        if (!c->unit)
                c->unit = unit_column_detect(c);
        else if (!c->unit->path.data) /* The user gave --unit none. */
                c->unit = NULL;
        c->value.is_per_case = text_is(o->value_per, "case");
        value_column_detect_missing_settings(&c->sample, &c->plan, o->currency, &c->value);
        unused_columns_collect(c);
        c->plan.is_score_guessed |=
                !o->score.data && c->unused_ratings.count > 0 && score_kind(c->plan.scores->leaf) != FIELD_NPS;
        fault = date_order_choose(file, o->date_order, c);
        c->has_swapped_dates = !fault && dates_seem_swapped(c);
        return fault;
}
