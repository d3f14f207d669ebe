#include "init_mapping.h"

#include "base/clock.h"
#include "detect/answer_columns.h"
#include "setup/contradiction.h"
#include "setup/preview.h"
#include "setup/score_direction.h"
#include "setup/value_column.h"

typedef struct MappingDialog {
        Request *q;
        InitPrompt *prompt;
        ResponseSample *sample;
        SourcePlan *source;
        Text rule;
} MappingDialog;

static bool is_scale(Text text)
{
        const SampleLeaf leaf = { 0 };
        return score_scale_set(&(ScoreChoice){ .leaf = &leaf }, text);
}

static bool is_number(Text text)
{
        return text_number(text, &(double){ 0 });
}

static const InitQuestion SCALE = { "scale", "Scale of the score", is_scale, SCALE_FORMS };
static const InitQuestion REVERSED_THRESHOLD = { "threshold", "Lowest score that needs a call", is_number, "a number" };
static const InitQuestion THRESHOLD = { "threshold", "Highest score that needs a call", is_number, "a number" };

static bool path_option_read(MappingDialog *x, const char *option, Text given, const SampleLeaf **ret)
{
        const char *problem = given.data ? sample_find_chosen_leaf(x->sample, given, ret) : NULL;
        return !problem || request_fail(x->q, ERROR_REFUSED, "--%s: %s", option, problem);
}

bool init_field_ask(InitPrompt *p, const ResponseSample *s, const char *prompt, bool is_required,
                    const SampleLeaf **leaf)
{
        const Text fallback = *leaf ? (*leaf)->path : text_from(is_required ? "" : "none");
        for (Text answer; prompt_line(p, prompt, fallback, &answer);) {
                const SampleLeaf *chosen = NULL;
                const bool is_none = !is_required && text_is(answer, "none");
                if (is_none || (!sample_find_chosen_leaf(s, answer, &chosen) && chosen->filled > 0)) {
                        *leaf = chosen;
                        return true;
                }
                fprintf(stderr, "Please choose a field that has a value in the sample.\n");
        }
        return false;
}

static bool score_choose(MappingDialog *x, const SampleLeaf **ret)
{
        const ScoreCandidates found = score_candidates(x->sample);
        if (x->sample->leaf_count == 0)
                return request_fail(x->q, ERROR_REFUSED, "the sampled records have no fields");
        if (found.is_certain) {
                x->source->is_score_guessed = !found.is_named;
                *ret = found.leaves.items[0];
                return true;
        }
        const LeafList choices = score_menu_leaves(x->sample, found);
        const char *problem = score_uncertainty_message(x->sample, found),
                   *list = leaves_menu_text(x->q->arena, choices);
        if (!x->prompt->is_interactive)
                return request_fail(x->q, ERROR_USAGE, "%s; choose one with --score PATH:%s", problem, list);
        fprintf(stderr, "In the sample, %s:%s\n", problem, list);
        *ret = NULL;
        return init_field_ask(x->prompt, x->sample, "Which field is the score? Enter its number or path", true, ret);
}

static bool missing_field_ask(MappingDialog *x, FieldId field, const char *name)
{
        const ResponseSample *s = x->sample;
        if (!x->prompt->is_interactive || s->count == 0 || x->source->chosen[field])
                return true;
        const LeafList choices = sample_menu_leaves(s);
        fprintf(stderr, "In the sample, no field looks like the %s:%s\n", name, leaves_menu_text(s->arena, choices));
        Text prompt = arena_textf(s->arena, "Which field is the %s? Enter its number or path", name);
        return init_field_ask(x->prompt, s, prompt.data, false, &x->source->chosen[field]);
}

/* Determines the score's scale. A wrong scale alerts for everybody or nobody, so without a terminal a scale that the
 * sample contradicts needs --scale or --yes. */
static bool scale_ask(MappingDialog *x, ScoreChoice *score)
{
        const LeafList comments = source_plan_comments(x->source, x->q->arena);
        const ScoreChoice detected = *score;
        score_direction_check_and_correct(x->sample, comments, NULL, score);
        const Text proposed = score_scale_text(score, x->q->arena);
        Text scale = proposed;
        const bool is_answered = x->prompt->is_interactive || x->prompt->args->scale.data;
        const char *doubt = x->sample->count > 0 ? score->doubt : NULL;
        const UnreadAnswers unread = contradiction_check_off_scale_words(x->sample, score);
        if (unread.needs_scale && !is_answered && !x->prompt->args->yes)
                return request_fail(x->q, ERROR_USAGE, "%s", unread.message);
        if (unread.needs_scale && x->prompt->is_interactive && !x->prompt->args->scale.data) {
                fprintf(stderr, "In the sample, %s\n", unread.message);
                scale = unread.scale.data ? unread.scale : TEXT("");
        }
        if (doubt && score->needs_answer && !is_answered && !x->prompt->args->yes)
                return request_fail(x->q, ERROR_USAGE, "cannot determine the scale of %s: %s. Use --scale " SCALE_FORMS,
                                    score->leaf->path.data, doubt);
        if (doubt && x->prompt->is_interactive)
                fprintf(stderr, "The scale is uncertain: %s.\n", doubt);
        if (!prompt_ask(x->prompt, &SCALE, x->prompt->args->scale, &scale))
                return false;
        if (x->prompt->args->scale.data || !text_equal(scale, proposed)) {
                *score = detected;
                must(score_scale_set(score, scale));
                score_direction_check_and_correct(x->sample, comments, NULL, score);
        }
        score->doubt = is_answered ? NULL : doubt;
        return true;
}

static bool scale_and_threshold_ask(MappingDialog *x, const SampleLeaf *leaf)
{
        ScoreChoice *score = x->source->scores;
        double highest;
        const Text spread = answer_columns_question(x->sample, leaf);
        if (spread.data && !x->prompt->args->scale.data)
                return request_fail(x->q, ERROR_USAGE, "%s", answer_columns_message(spread, x->q->arena));
        *score = score_scale_detect(x->sample, leaf);
        const char *summary = contradiction_check_summary_table(x->sample, x->source);
        if (summary)
                return request_fail(x->q, ERROR_REFUSED, "cannot use the sample: %s", summary);
        if (!scale_ask(x, score))
                return false;
        Text threshold =
                number_written(score_mirror_if_reversed(score, (double)score_dissatisfied_max(score)), x->q->arena);
        if (!prompt_ask(x->prompt, score->is_reversed ? &REVERSED_THRESHOLD : &THRESHOLD, x->prompt->args->threshold,
                        &threshold))
                return false;
        must(text_number(threshold, &highest));
        highest = score_mirror_if_reversed(score, highest);
        x->rule = arena_join(x->q->arena, text_from(field_known(score->field)->name), TEXT(" <= "),
                             number_written(highest, x->q->arena));
        return (highest >= (double)score->min && highest < (double)score->max) ||
               request_fail(x->q, ERROR_USAGE, "the threshold must be on the scale %s and cannot be the best score",
                            score_scale_text(score, x->q->arena).data);
}

static bool preset_threshold_ask(MappingDialog *x)
{
        const char *rule = x->source->preset->rule, *number = strrchr(rule, ' ') + 1;
        Text threshold = text_from(number);
        if (x->prompt->args->scale.data)
                return request_fail(x->q, ERROR_USAGE, "with a preset, --scale requires --score PATH");
        if (!prompt_ask(x->prompt, &THRESHOLD, x->prompt->args->threshold, &threshold))
                return false;
        x->rule = arena_textf(x->q->arena, "%.*s%s", (int)(number - rule), rule, threshold.data);
        return true;
}

/* Returns true if the sample fits the preset's scale. Presets with a numeric score expect NPS, but their platforms
 * run other surveys too. */
static bool preset_scale_fits(MappingDialog *x, const SampleLeaf *leaf)
{
        const ScoreChoice score = score_scale_detect(x->sample, leaf);
        if (x->source->preset->score_words || leaf->filled == 0)
                return true;
        const bool has_nps_scale = score.field == FIELD_NPS && score.max == 10 && !score.is_reversed;
        const bool has_little_evidence = leaf->filled < 3 && leaf->about.len == 0;
        return has_nps_scale && (!score.doubt || has_little_evidence);
}

/* Returns the only NPS question, answered from 0 to 10, or NULL if there is none or several. */
static const SampleLeaf *nps_question_find(const ResponseSample *s)
{
        const SampleLeaf *found = NULL;
        const ScoreCandidates named = score_candidates(s);
        if (named.is_certain && score_kind(named.leaves.items[0]) == FIELD_NPS)
                return named.leaves.items[0];
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                if (!leaf->is_question || !count_is_majority_of_values(leaf, leaf->numbers) || leaf->highest > 10 ||
                    score_scale_detect(s, leaf).field != FIELD_NPS)
                        continue;
                if (found)
                        return NULL;
                found = leaf;
        }
        return found;
}

/* Checks the preset's score field against the sample, because some presets assume that the first question is the
 * score. Returns that field, or an NPS question that fits better, or NULL if the sample contradicts the preset and
 * shows no alternative. */
static const SampleLeaf *preset_score_check_or_replace(MappingDialog *x, const SampleLeaf *assumed)
{
        if (x->source->preset->has_one_score || x->prompt->args->scale.data || assumed->filled == 0 ||
            count_is_majority_of_values(assumed, assumed->numbers))
                return assumed;
        const SampleLeaf *found = nps_question_find(x->sample);
        if (found)
                return found;
        return score_scale_detect(x->sample, assumed).doubt ? NULL : assumed;
}

/* Detects the fields other than the score. A --sample file is an export, so its times need not be recent. */
static void other_fields_detect(MappingDialog *x, const SampleLeaf *score)
{
        x->source->detected =
                fields_detect(x->sample, score, x->prompt->args->sample.data ? WALL_NONE : clock_wall(), true);
        const SampleLeaf **found = x->source->detected.fields;
        if (found[FIELD_CUSTOMER] && found[FIELD_CUSTOMER] == found[FIELD_EMAIL]) /* --email corrects both */
                found[FIELD_CUSTOMER] = source_plan_leaf(x->source, FIELD_EMAIL);
}

/* If the score field holds the answers to several questions, has the user choose one. With --yes, the preview only
 * warns. Presets are skipped, because their records hold whole responses. */
static bool score_question_choose_if_mixed(MappingDialog *x, const SampleLeaf *score)
{
        const InitArgs *a = x->prompt->args;
        if (x->source->preset != &PRESET_GENERIC)
                return !a->question.data || request_fail(x->q, ERROR_USAGE, "--question does not apply to a preset");
        const char *problem = sample_narrow_to_chosen_question(x->sample, score, a->question, x->source);
        if (problem && !x->prompt->is_interactive && (a->question.data || !a->yes))
                return request_fail(x->q, ERROR_USAGE, "%s", problem);
        for (Text answer; problem && x->prompt->is_interactive;) {
                fprintf(stderr, "%s\n", problem);
                if (!prompt_line(x->prompt, "Which question is the score? Enter part of its text, or all", TEXT(""),
                                 &answer))
                        return false;
                problem = sample_narrow_to_chosen_question(x->sample, score, answer, x->source);
        }
        if (x->source->question.data) {
                x->source->is_score_guessed = false;
                other_fields_detect(x, score);
        }
        return true;
}

static bool path_options_read(MappingDialog *x)
{
        const InitArgs *a = x->prompt->args;
        const struct {
                const char *option;
                Text given;
                FieldId field;
        } paths[] = {
                { "id", a->id, FIELD_ID },
                { "time", a->time, FIELD_SUBMITTED },
                { "customer", a->customer, FIELD_CUSTOMER },
                { "comment", a->comment, FIELD_COMMENT },
                { "name", a->name, FIELD_NAME },
                { "email", a->email, FIELD_EMAIL },
                { "phone", a->phone, FIELD_PHONE },
                { "territory", a->territory, FIELD_TERRITORY },
                { "account", a->account, FIELD_ACCOUNT },
        };
        for (size_t i = 0; i < COUNT_OF(paths); i++)
                if (!path_option_read(x, paths[i].option, paths[i].given, &x->source->chosen[paths[i].field]))
                        return false;
        return true;
}

static bool mapping_ask(MappingDialog *x)
{
        SourcePlan *plan = x->source;
        const SampleLeaf *score = NULL;
        if (!path_options_read(x) || !path_option_read(x, "score", x->prompt->args->score, &score))
                return false;
        if (score && !score->path.data)
                return request_fail(x->q, ERROR_USAGE, "--score must be a path");
        const bool uses_preset = !score && (plan->preset->has_one_score || x->prompt->args->preset.data);
        const SampleLeaf *assumed = uses_preset ? preset_score_leaf(plan->preset, x->sample) : NULL;
        if (assumed)
                score = preset_score_check_or_replace(x, assumed);
        if (!score && !score_choose(x, &score))
                return false;
        if (x->prompt->is_interactive && score && score->filled > 0)
                fprintf(stderr, "The score is read from the field %s.\n", leaf_path_with_example(x->q->arena, score));
        other_fields_detect(x, score);
        if (!score_question_choose_if_mixed(x, score))
                return false;
        return assumed && score == assumed && preset_scale_fits(x, score) ? preset_threshold_ask(x)
                                                                          : scale_and_threshold_ask(x, score);
}

bool init_mapping_ask(InitPrompt *prompt, ResponseSample *s, SourcePlan *source, Text *ret_rule)
{
        MappingDialog x = { prompt->q, prompt, s, source };
        if (!mapping_ask(&x))
                return false;
        *ret_rule = x.rule;
        return true;
}

bool init_ids_ask(InitPrompt *prompt, ResponseSample *s, const Source *loaded, SourcePlan *source)
{
        MappingDialog x = { prompt->q, prompt, s, source };
        /* This is set only now, so that the user is first asked for a real customer ID. */
        source->identifies_by_contact = true;
        if (!loaded->place_of[FIELD_ID] && !missing_field_ask(&x, FIELD_ID, "response ID"))
                return false;
        if (!loaded->place_of[FIELD_CUSTOMER] && !missing_field_ask(&x, FIELD_CUSTOMER, "customer ID"))
                return false;
        const bool may_have_phone = !loaded->place_of[FIELD_PHONE] && source->detected.possible_phone;
        return !may_have_phone || missing_field_ask(&x, FIELD_PHONE, "customer's phone number");
}

/* ---- The account's value ---- */

static const char *value_field_problem(const MappingDialog *x, const SampleLeaf *leaf)
{
        Arena *arena = x->q->arena;
        if (!leaf->path.data || x->sample->count == 0)
                return NULL;
        if (leaf == x->source->scores->leaf)
                return arena_textf(arena, "%s is the score, not an amount of money", leaf->path.data).data;
        if (value_column_is_mostly_numeric(x->sample, leaf))
                return NULL;
        return arena_textf(arena, "%s contains no numbers in the sample; choose a field with amounts of money",
                           leaf->path.data)
                .data;
}

static bool value_field_ask(MappingDialog *x, const Config *config, const SampleLeaf **ret)
{
        const SampleLeaf *candidate = x->source->value.candidate;
        const LeafList unused = preview_make(config, x->source, x->sample, x->rule, clock_wall()).unused;
        LeafList choices = { 0 };
        for (size_t i = 0; i < unused.count; i++)
                if (leaf_holds_amounts(x->sample, unused.items[i]))
                        leaves_add(x->q->arena, &choices, unused.items[i]);
        if (choices.count == 0)
                return true;
        fprintf(stderr,
                "Revenue figures need the account's value, such as its annual revenue. These fields are numeric:%s\n",
                leaves_menu_text(x->q->arena, choices));
        for (Text answer; prompt_line(x->prompt, "Which field has the value? Enter its number or path, or none",
                                      leaves_have(choices, candidate) ? candidate->path : TEXT("none"), &answer);) {
                if (!sample_find_chosen_leaf(x->sample, answer, ret) && !value_field_problem(x, *ret))
                        return true;
                fprintf(stderr, "Please choose a field with amounts of money, or none.\n");
        }
        return false;
}

bool init_currency_ask(InitPrompt *p, Text *unit)
{
        static const InitQuestion CURRENCY = { "currency", "Currency of that value, such as EUR" };
        return !p->is_interactive || prompt_ask(p, &CURRENCY, TEXT_NONE, unit);
}

bool init_value_ask(InitPrompt *prompt, ResponseSample *s, const Config *config, Text rule, SourcePlan *source)
{
        MappingDialog x = { prompt->q, prompt, s, source, rule };
        const InitArgs *a = prompt->args;
        ValueColumn found = { 0 }, v = { 0 };
        value_column_detect_missing_settings(s, source, TEXT_NONE, &found);
        source->value.candidate = found.leaf;
        if (!path_option_read(&x, "value", a->value, &v.leaf) ||
            (!v.leaf && prompt->is_interactive && !value_field_ask(&x, config, &v.leaf)))
                return false;
        if (!v.leaf || !v.leaf->path.data)
                return !a->currency.data || prompt->is_interactive ||
                       request_fail(x.q, ERROR_USAGE, "--currency requires --value PATH");
        const char *problem = value_field_problem(&x, v.leaf);
        if (problem)
                return request_fail(x.q, ERROR_REFUSED, "--value: %s", problem);
        value_column_detect_missing_settings(s, source, a->currency, &v);
        value_column_map(s, &v, source);
        if (source->value.unit.len == 0 && !init_currency_ask(prompt, &source->value.unit))
                return false;
        if (!config_source(config, source_plan_name(source))->place_of[FIELD_ACCOUNT])
                source->detected.fields[FIELD_ACCOUNT] = v.account;
        return true;
}
