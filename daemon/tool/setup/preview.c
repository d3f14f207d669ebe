#include "setup/preview.h"

#include "classify/classify.h"
#include "rules/response_age.h"
#include "setup/contradiction.h"
#include "setup/score_direction.h"
#include "text/sink.h"

typedef struct Previewer {
        const Config *config;
        const Source *source;
        const ResponseSample *sample;
        WallTime now;
        Preview p;
        Response shown;
        Text flagged_ids[SAMPLE_RESPONSES_MAX], customers[SAMPLE_RESPONSES_MAX];
        size_t customer_count, with_customer;
        size_t unrouted; /* responses that match no territory */
        Text unknown_territory;
} Previewer;

static void flagged_response_tally(Previewer *x, Response *r)
{
        Preview *p = &x->p;
        if (text_is_among(r->id, x->flagged_ids, p->flagged))
                p->repeated++;
        else if (response_is_anonymous(r))
                p->anonymous++;
        else if (response_is_too_old_to_replay(r->source, r->submitted, x->now))
                p->too_old++;
        else
                p->alerted++;
        x->flagged_ids[p->flagged++] = r->id;
}

/* Returns whether a route finds the owner in a field of the response, such as its account manager. */
static bool response_names_owner(const Previewer *x, Response *r)
{
        for (uint64_t rest = routes_owner_fields(&x->config->routes); rest != 0; rest &= rest - 1) {
                const Text name = response_text(r, (FieldId)__builtin_ctzll(rest));
                if (name.data && roster_has(&x->config->roster, roster_canonical_id(&x->config->roster, name), x->now))
                        return true;
        }
        return false;
}

static void unknown_territory_tally(Previewer *x, Response *r)
{
        const Text territory = response_text(r, FIELD_TERRITORY);
        if (x->config->roster.territory_count == 0 || roster_territory(&x->config->roster, territory, x->now))
                return;
        if (!routes_have_owner(&x->config->routes, ROUTE_OWNER_TERRITORY) || response_names_owner(x, r))
                return;
        x->unrouted++;
        if (territory.data)
                x->unknown_territory = territory;
}

static void response_classify_and_tally(Previewer *x, size_t index)
{
        const Config *config = x->config;
        const Place place = { x->source->topic, .offset = (int64_t)index, .record_time = x->now };
        Response r;
        Verdict verdict;
        if (response_read(x->source, &config->fields, x->sample->responses[index], &place, x->sample->arena, &r))
                return;
        if (response_is_ignored(&r)) {
                x->p.ignored++;
                return;
        }
        rules_judge(&config->rules, &r, x->sample->arena, &verdict);
        response_date(&r);
        unknown_territory_tally(x, &r);
        lookup_previews_tally(x->p.lookups, &r);
        if (!x->shown.root || (verdict.kind == VERDICT_CALL && x->p.flagged == 0))
                x->shown = r;
        const Text customer = response_text(&r, FIELD_CUSTOMER);
        x->with_customer += customer.data != NULL;
        if (customer.data && !text_is_among(customer, x->customers, x->customer_count))
                x->customers[x->customer_count++] = customer;
        x->p.undated += r.submitted_note == SUBMITTED_UNREADABLE;
        x->p.judged += verdict.kind != VERDICT_UNJUDGEABLE;
        if (verdict.kind == VERDICT_CALL)
                flagged_response_tally(x, &r);
}

static void field_mapping_put(Buffer *b, Response *r)
{
        Arena *arena = b->arena;
        buffer_putf(b, "\nField mapping (source \"" TEXT_F "\"), with example values from one response:\n",
                    TEXT_ARG(r->source->name));
        for (FieldId field = 0; field < r->fields->count; field++) {
                const FieldPlace *place = r->source->place_of[field];
                if (!place || place->path_count == 0)
                        continue;
                const Value *value = response_value(r, field);
                const Path *path = place->paths, *end = place->paths + place->path_count;
                while (path + 1 < end && !path_find(path, r->root, &r->embedded))
                        path++;
                Text shown = value->type == VALUE_UNKNOWN  ? arena_textf(arena, "(%s)", value_why_text(value->why))
                             : value->type == VALUE_NUMBER ? number_written(value->number, arena)
                             : value->type == VALUE_TEXT   ? value->text
                                                           : response_raw_text(r, field);
                buffer_putf(b, "  %-10.*s  %-28s  %s\n", TEXT_ARG(r->fields->fields[field].name),
                            arena_text(arena, sink_terminal(arena, path->text)).data,
                            sample_example_text(arena, shown));
                for (const Path *more = place->paths; field == FIELD_COMMENT && place->join.data && more < end; more++)
                        if (more != path)
                                buffer_putf(b, "         and  " TEXT_F "\n",
                                            TEXT_ARG(sink_terminal(arena, more->text)));
        }
}

/* Returns true if the source maps the leaf to any field. It compares the JSON nodes, because differently spelt paths
 * may lead to the same node. */
static bool source_maps_leaf(const Previewer *x, const SampleLeaf *leaf)
{
        const Path path = leaf_path(x->sample->arena, leaf);
        size_t row = 0;
        while (leaf->values[row].len == 0)
                row++;
        EmbeddedJson embedded = { x->sample->arena, SAMPLE_LIMITS };
        const JsonValue *root = x->sample->responses[row], *value = path_find(&path, root, &embedded);
        for (FieldId field = 0; field < x->config->fields.count; field++) {
                const FieldPlace *place = x->source->place_of[field];
                for (size_t i = 0; place && i < place->path_count; i++) {
                        const JsonValue *read = path_find(&place->paths[i], root, &embedded);
                        if (read && (read == value || read == json_at(value, 0)))
                                return true;
                }
        }
        return false;
}

static void unused_fields_list(Previewer *x, const SourcePlan *plan)
{
        const ResponseSample *s = x->sample;
        Buffer *b = &x->p.text;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                if (leaf->is_label || leaf->filled == 0 || source_maps_leaf(x, leaf))
                        continue;
                if (x->p.unused.count == 0)
                        buffer_putf(b,
                                    "\nThese fields are not used. To use one later, add a line such as\n"
                                    "territory = \"PATH\"; to the fields in sources.d/%s.conf.\n",
                                    source_plan_name(plan).data);
                leaves_add(s->arena, &x->p.unused, leaf);
                const Text question = sample_question(s, leaf);
                buffer_putf(b, "  " TEXT_F "%s%s%s\n", TEXT_ARG(sink_terminal(s->arena, leaf->path)),
                            question.len > 0 ? "  " : "",
                            question.len > 0 ? sample_example_text(s->arena, question) : "",
                            leaves_have(plan->detected.other_texts, leaf) ? "  (text, not used as a comment)" : "");
        }
}

static void count_line_put_unless_zero(Buffer *b, const char *indent, size_t count, const char *predicate)
{
        if (count > 0)
                buffer_putf(b, "%s%zu response%s %s.\n", indent, count, count == 1 ? "" : "s", predicate);
}

static void counts_put(Preview *p, size_t count, Text rule)
{
        Buffer *b = &p->text;
        buffer_putf(b, "\nDissatisfied (%s): %zu of %zu sampled response%s.\n", rule.data, p->flagged,
                    count - p->ignored, count - p->ignored == 1 ? "" : "s");
        count_line_put_unless_zero(b, "  ", p->alerted, "would trigger an alert if received today");
        count_line_put_unless_zero(b, "  ", p->too_old, "would be too old for an alert (source.max_age)");
        count_line_put_unless_zero(b, "  ", p->anonymous,
                                   "had no customer ID or contact details and would only be counted");
        count_line_put_unless_zero(b, "  ", p->repeated, "repeated an earlier response ID");
        count_line_put_unless_zero(b, "", p->ignored, "came from previews or tests and would be ignored");
        count_line_put_unless_zero(b, "", count - p->ignored - p->judged, "had no ID or no valid score");
        count_line_put_unless_zero(
                b, "", p->undated,
                "had an unreadable time, so Kafka's timestamp is used (see source.timestamp_format)");
}

static const char *no_alerts_explanation(const Preview *p)
{
        if (p->flagged == 0)
                return p->judged == 0 ? "all responses are previews or tests"
                                      : "no response is dissatisfied. Check --score, --scale and --threshold";
        return p->too_old == 0 ? "the dissatisfied customers are anonymous. Check --customer"
                               : "the dissatisfied responses are too old. If they are recent, check --time";
}

static void alert_and_routing_warnings_add(Previewer *x, const SourcePlan *plan)
{
        Preview *p = &x->p;
        if (p->alerted == 0)
                buffer_putf(&p->warnings, "the sample would trigger no alerts because %s\n", no_alerts_explanation(p));
        if (p->judged > 0 && p->flagged == p->judged)
                buffer_put_literal(&p->warnings,
                                   "every scored response is dissatisfied, so everybody who responds from now on "
                                   "may trigger an alert. Check --score, --scale and --threshold\n");
        else if (p->judged >= 10 && p->flagged * 3 > p->judged * 2)
                buffer_put_literal(&p->warnings, "most responses are dissatisfied. Check that low scores are bad\n");
        if (x->unrouted > 0)
                buffer_putf(&p->warnings,
                            "%zu of %zu sampled responses would go to %s because of an unknown territory%s%s\n",
                            x->unrouted, x->sample->count - p->ignored,
                            plan->name.data ? "a later route's owner" : "the catch-all rep",
                            x->unknown_territory.data ? ", such as " : "",
                            sample_example_text(x->sample->arena, x->unknown_territory));
        if (x->customer_count == 1 && x->with_customer - p->repeated >= 3)
                buffer_put_literal(&p->warnings,
                                   "all responses have the same customer and would share one case. Check --customer\n");
}

static void doubts_warn(Previewer *x, const SourcePlan *plan)
{
        static const char *const OPTIONS[] = { [FIELD_ID] = "id",
                                               [FIELD_SUBMITTED] = "time",
                                               [FIELD_CUSTOMER] = "customer",
                                               [FIELD_ACCOUNT] = "account" };
        const ScoreChoice *score = plan->scores;
        Buffer *b = &x->p.warnings;
        for (FieldId field = 0; field < (FieldId)COUNT_OF(OPTIONS); field++) {
                const FieldPlace *place = x->source->place_of[field];
                const char *doubt = plan->chosen[field] ? NULL : plan->detected.doubts[field];
                const SampleLeaf *detected = plan->detected.fields[field];
                if (doubt && place && detected && text_equal(place->paths->text, detected->path))
                        buffer_putf(b, "please check --%s " TEXT_F ": %s\n", OPTIONS[field],
                                    TEXT_ARG(place->paths->text), doubt);
        }
        if (plan->is_score_guessed)
                buffer_putf(b,
                            "please check --score %s: its values look like scores, but its name does not suggest one\n",
                            score->leaf->path.data);
        if (plan->questions && !plan->question.data)
                buffer_putf(b, "%s contains answers to different kinds of question. Choose one with --question\n",
                            score->leaf->path.data);
        if (plan->value.mixes_currencies)
                buffer_putf(b, "%s has amounts in several currencies, which reports add up without converting them\n",
                            plan->value.leaf->path.data);
        if (plan->counts)
                buffer_putf(b, "%s\n",
                            phrase_with(b->arena, NULL, COUNTS_WARNING, { "column", leaf_title(plan->counts) }).data);
        const SampleLeaf *twin = contradiction_find_gap_filling_score(x->sample, plan);
        if (twin)
                buffer_putf(b, "%s\n", phrase_with(b->arena, NULL, TWIN_WARNING, { "column", leaf_title(twin) }).data);
        const char *unread = score->leaf ? contradiction_check_off_scale_words(x->sample, score).message : NULL;
        if (unread)
                buffer_putf(b, "%s\n", unread);
        if (score->doubt)
                buffer_putf(b, "please check --scale %s: %s\n", score_scale_text(score, b->arena).data, score->doubt);
        else if (score->leaf && x->sample->count > 0 && score_warning_template(score))
                buffer_putf(b, "%s\n",
                            score_phrase_format(score, leaf_title(score->leaf), score_warning_template(score), NULL,
                                                b->arena)
                                    .data);
}

Preview preview_make(const Config *config, const SourcePlan *plan, const ResponseSample *s, Text rule, WallTime now)
{
        Previewer x = { config,
                        config_source(config, source_plan_name(plan)),
                        s,
                        now,
                        { .text = buffer_in(s->arena), .warnings = buffer_in(s->arena) } };
        x.p.lookups = lookup_previews_new(&config->fields, s->arena);
        for (size_t i = 0; i < s->count; i++)
                response_classify_and_tally(&x, i);
        if (x.shown.root)
                field_mapping_put(&x.p.text, &x.shown);
        if (plan->scores->is_reversed)
                buffer_putf(&x.p.text,
                            "The scale runs %s, from worst to best. Scores are reversed so that higher is better.\n",
                            score_scale_text(plan->scores, s->arena).data);
        for (size_t i = 0; i < plan->detected.guessed_comments.count && !plan->chosen[FIELD_COMMENT]; i++)
                buffer_putf(&x.p.text, "Used as a comment, based on its content (see --comment): " TEXT_F "\n",
                            TEXT_ARG(sink_terminal(s->arena, plan->detected.guessed_comments.items[i]->path)));
        unused_fields_list(&x, plan);
        lookup_previews_put(x.p.lookups, &config->fields, &x.p.text, &x.p.warnings);
        if (x.p.judged + x.p.ignored > 0) {
                counts_put(&x.p, s->count, rule);
                alert_and_routing_warnings_add(&x, plan);
        }
        doubts_warn(&x, plan);
        return x.p;
}
