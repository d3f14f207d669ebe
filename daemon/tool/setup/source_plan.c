#include "setup/source_plan.h"

#include "templates.h"
#include "values/spelling.h"

#define MAP_TEST_COMMENT "# Where each field is in a record. Check it with: closedloopctl map test"

const SourcePreset PRESET_GENERIC = {
        "survey",
        MAP_TEST_COMMENT " survey FILE\n"
                         "source = {\n"
                         "  name = \"survey\";\n"
                         "  topic = \"survey-responses\";\n"
                         "  fields = {\n"
                         "    nps       = { at = \"nps\"; type = \"number\"; scale = [0, 10]; };\n"
                         "  };\n"
                         "};\n",
        .rule = "nps <= 6",
};

static const SourcePreset PRESETS[] = {
        { "delighted", PRESET_DELIGHTED_CONF, "event_data.person", "nps <= 6", true },
        { "formbricks", PRESET_FORMBRICKS_CONF, "data.finished", "nps <= 6" },
        { "google-forms", PRESET_GOOGLE_FORMS_CONF, NULL, "nps <= 6", .polling = POLLING_GOOGLE_FORMS_CONF },
        { "hubspot", PRESET_HUBSPOT_CONF, NULL, "nps <= 6" },
        { "medallia", PRESET_MEDALLIA_CONF, "submitted.values", "nps <= 6" },
        { "microsoft-forms", PRESET_MICROSOFT_FORMS_CONF, NULL, "nps <= 6" },
        { "qualtrics", PRESET_QUALTRICS_CONF, "values.recordedDate|result.values.recordedDate", "nps <= 6" },
        { "qualtrics-workflow", PRESET_QUALTRICS_WORKFLOW_CONF, NULL, "nps <= 6" },
        { "salesforce", PRESET_SALESFORCE_CONF, NULL, "nps <= 6", .polling = POLLING_SALESFORCE_CONF },
        { "surveymonkey", PRESET_SURVEYMONKEY_CONF, "pages[0].questions", "nps <= 6",
          .polling = POLLING_SURVEYMONKEY_CONF },
        { "typeform", PRESET_TYPEFORM_CONF, "form_response.token", "nps <= 6" },
        { "zendesk", PRESET_ZENDESK_CONF, "requester_id|satisfaction_rating.requester_id", "csat <= 0", true,
          "good|bad|offered|unoffered", POLLING_ZENDESK_CONF },
        { "zendesk-csat", PRESET_ZENDESK_CSAT_CONF, NULL, "csat <= 0", true, "good|neutral|bad",
          POLLING_ZENDESK_CSAT_CONF },
};

const SourcePreset *preset_find(Text name)
{
        for (size_t i = 0; i < COUNT_OF(PRESETS); i++)
                if (text_is_in_any_case(name, PRESETS[i].name))
                        return &PRESETS[i];
        return NULL;
}

static bool score_words_fit(const SourcePreset *preset, const ResponseSample *s)
{
        const SampleLeaf *score = sample_find_non_staff_leaf(s, "score");
        return !preset->score_words || (score && spelling_is_one_of(score->example, preset->score_words));
}

const SourcePreset *preset_detect(const ResponseSample *s)
{
        for (size_t i = 0; i < COUNT_OF(PRESETS); i++)
                for (Text rest = text_from(PRESETS[i].signatures), path; text_split(&rest, '|', &path);)
                        if (sample_has_path(s, path) && score_words_fit(&PRESETS[i], s))
                                return &PRESETS[i];
        return &PRESET_GENERIC;
}

Text preset_names(Arena *arena, PresetKind kind)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < COUNT_OF(PRESETS); i++)
                if (kind == PRESETS_ALL || PRESETS[i].polling)
                        buffer_putf(&b, "%s%s", b.len > 0 ? ", " : "", PRESETS[i].name);
        return buffer_text(&b);
}

const char *conf_quote(Arena *arena, Text text)
{
        Buffer b = buffer_in(arena);
        buffer_put_char(&b, '"');
        for (size_t i = 0; i < text.len; i++) {
                uint8_t c = (uint8_t)text.data[i];
                buffer_putf(&b, c < ' ' ? "\\x%02x" : c == '"' || c == '\\' ? "\\%c" : "%c", c);
        }
        buffer_put_char(&b, '"');
        return buffer_text(&b).data;
}

/* Returns the standard field that a line of a preset maps, or FIELD_KNOWN_MAX for any other line. */
static FieldId preset_line_field(Text line)
{
        const FieldTable known = field_table_known();
        FieldId field;
        Text name;
        return text_scan(&line, "    ") && text_split(&line, ' ', &name) && field_find(&known, name, &field)
                       ? field
                       : FIELD_KNOWN_MAX;
}

static bool field_is_score(FieldId field)
{
        return field >= FIELD_NPS && field <= FIELD_CES;
}

/* Returns the leaves for a preset line's paths, which are the quoted strings before its first semicolon. */
static LeafList preset_line_leaves(Text line, const ResponseSample *s)
{
        LeafList list = { 0 };
        Text rest, before, path;
        (void)text_split(&line, ';', &rest);
        while (text_split(&rest, '"', &before) && text_split(&rest, '"', &path))
                leaves_add(s->arena, &list, sample_leaf_or_empty(s, path));
        return list;
}

/* Returns the first of the line's paths that the sample has, or simply the first if the sample is empty. */
static Text preset_line_path(Text line, const ResponseSample *s)
{
        const LeafList all = preset_line_leaves(line, s);
        for (size_t i = 0; i < all.count; i++)
                if (s->count == 0 || sample_has_path(s, all.items[i]->path))
                        return all.items[i]->path;
        return TEXT_NONE;
}

const SampleLeaf *preset_score_leaf(const SourcePreset *preset, const ResponseSample *s)
{
        for (Text rest = text_from(preset->text), line; text_split(&rest, '\n', &line);)
                if (field_is_score(preset_line_field(line)) && preset_line_path(line, s).data)
                        return sample_leaf_or_empty(s, preset_line_path(line, s));
        return NULL;
}

Text source_plan_name(const SourcePlan *plan)
{
        return plan->name.data ? plan->name : text_from(plan->preset->name);
}

const SampleLeaf *source_plan_leaf(const SourcePlan *plan, FieldId field)
{
        const SampleLeaf *leaf = plan->chosen[field] ? plan->chosen[field] : plan->detected.fields[field];
        const SampleLeaf *customer = plan->chosen[FIELD_CUSTOMER];
        if (!leaf && field == FIELD_EMAIL && customer && leaf_holds_email_addresses(customer))
                leaf = customer;
        return leaf && leaf->path.data ? leaf : NULL;
}

void source_plan_add_custom(SourcePlan *plan, CustomField field, Arena *arena)
{
        plan->custom = arena_grow(arena, plan->custom, plan->custom_count, &plan->custom_capacity, sizeof(CustomField));
        plan->custom[plan->custom_count++] = field;
}

const SampleLeaf *source_mapped_leaf(const Source *source, FieldId field, const ResponseSample *s)
{
        const FieldPlace *place = source->place_of[field];
        if (!place || place->path_count == 0)
                return NULL;
        for (size_t i = 0; i < place->path_count; i++) {
                const SampleLeaf *leaf = sample_leaf_or_empty(s, place->paths[i].text);
                if (leaf->filled > 0)
                        return leaf;
        }
        return sample_leaf_or_empty(s, place->paths->text);
}

bool source_plan_leaf_is_available(const SourcePlan *plan, const ResponseSample *s, const SampleLeaf *leaf)
{
        if (leaf->is_label || leaf->owner == REFERENT_STAFF)
                return false;
        const bool is_planned_score = leaf == plan->scores[0].leaf || leaf == plan->scores[1].leaf;
        return !is_planned_score && leaf != source_plan_leaf(plan, FIELD_CUSTOMER) &&
               !leaf_is_labelled_as_score(s, leaf);
}

LeafList source_plan_comments(const SourcePlan *plan, Arena *arena)
{
        LeafList list = { 0 };
        if (source_plan_leaf(plan, FIELD_COMMENT))
                leaves_add(arena, &list, plan->chosen[FIELD_COMMENT]);
        return plan->chosen[FIELD_COMMENT] ? list : plan->detected.comments;
}

static void scale_label_put(Buffer *b, Text label, double number, size_t *count)
{
        buffer_putf(b, "%s\n      { label = %s; number = %.0f; }", (*count)++ > 0 ? "," : " labels = (",
                    conf_quote(b->arena, label), number);
}

/* `name` is absent for the standard one. */
static void score_put(Buffer *b, const ScoreChoice *score, Text name)
{
        Text rest = text_from(score->labels), labels, label;
        size_t count = 0;
        buffer_putf(b, "    %-9s = { at = %s; type = \"number\"; scale = [%lld, %lld];",
                    name.data ?: field_known(score->field)->name, conf_quote(b->arena, score->leaf->path),
                    (long long)score->min, (long long)score->max);
        if (score->is_reversed)
                buffer_put_literal(b, " reversed = true;");
        for (int number = !score->labels_start_at_0; text_split(&rest, '|', &labels); number++)
                while (text_split(&labels, ',', &label))
                        scale_label_put(b, label, number, &count);
        for (size_t i = 0; i < COUNT_OF(score->end_words); i++)
                if (score->end_words[i].data)
                        scale_label_put(b, score->end_words[i],
                                        score_mirror_if_reversed(score, (double)(i == 0 ? score->min : score->max)),
                                        &count);
        buffer_putf(b, "%s };\n", count > 0 ? " );" : "");
}

Text amount_options_text(Text unit, char decimal_mark, Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_put_literal(&b, " type = \"number\";");
        if (unit.len > 0)
                buffer_putf(&b, " unit = %s;", conf_quote(arena, unit));
        if (decimal_mark)
                buffer_putf(&b, " decimal_mark = \"%c\";", decimal_mark);
        return buffer_text(&b);
}

static void value_put(Buffer *b, const SourcePlan *plan)
{
        const Text name = plan->value.name.data ? plan->value.name : TEXT("value");
        buffer_putf(b, "    %-9.*s = { at = %s;%s };\n", TEXT_ARG(name), conf_quote(b->arena, plan->value.leaf->path),
                    amount_options_text(plan->value.unit, plan->value.decimal_mark, b->arena).data);
}

static void custom_field_put(Buffer *b, const CustomField *field)
{
        const char *path = conf_quote(b->arena, field->leaf->path);
        if (field->type == FIELD_TYPE_TEXT)
                buffer_putf(b, "    %-9.*s = %s;\n", TEXT_ARG(field->name), path);
        else
                buffer_putf(b, "    %-9.*s = { at = %s; type = \"%s\"; };\n", TEXT_ARG(field->name), path,
                            field_type_text(field->type));
}

/* Writes one field's mapping. Several paths are joined with the separator `join`; if that is NULL, the first path
 * that has a value is used. */
static void field_put(Buffer *b, FieldId field, LeafList leaves, const char *join)
{
        buffer_putf(b, "    %-9s = %s", field_known(field)->name, leaves.count > 1 ? "{ at = [ " : "");
        for (size_t i = 0; i < leaves.count; i++)
                buffer_putf(b, "%s%s", i > 0 ? ", " : "", conf_quote(b->arena, leaves.items[i]->path));
        if (leaves.count > 1 && join)
                buffer_putf(b, " ]; join = \"%s\"; }", join);
        else if (leaves.count > 1)
                buffer_put_literal(b, " ]; }");
        buffer_put_literal(b, ";\n");
}

static LeafList field_leaves(const SourcePlan *plan, const ResponseSample *s, FieldId field)
{
        const Detection *d = &plan->detected;
        const SampleLeaf *leaf = source_plan_leaf(plan, field), *email = source_plan_leaf(plan, FIELD_EMAIL);
        LeafList list = { 0 };
        if (field == FIELD_COMMENT)
                return source_plan_comments(plan, s->arena);
        if (leaf)
                leaves_add(s->arena, &list, leaf);
        if (plan->chosen[field])
                return list;
        const bool has_gaps = leaf && leaf->filled < s->count;
        if (field == FIELD_CUSTOMER && has_gaps && email && email != leaf)
                leaves_add(s->arena, &list, email);
        if (field == FIELD_NAME && !leaf && d->first_name && d->last_name) {
                leaves_add(s->arena, &list, d->first_name);
                leaves_add(s->arena, &list, d->last_name);
        }
        return list;
}

/* Maps the customer to these paths, and after them to the email address and the phone number. */
static void customer_put(Buffer *b, const SourcePlan *plan, LeafList paths)
{
        const SampleLeaf *contacts[] = { source_plan_leaf(plan, FIELD_EMAIL), source_plan_leaf(plan, FIELD_PHONE) };
        for (size_t i = 0; i < COUNT_OF(contacts); i++)
                if (contacts[i] && !leaves_have(paths, contacts[i]))
                        leaves_add(b->arena, &paths, contacts[i]);
        if (paths.count > 0)
                field_put(b, FIELD_CUSTOMER, paths, NULL);
}

/* Maps the field that marks previews and tests. Returns the condition that selects them, or NULL if there is no such
 * field. */
static const char *test_field_put_and_get_condition(Buffer *b, const Detection *d)
{
        if (d->test_flag) {
                buffer_putf(b, "    is_test   = { at = %s; type = \"flag\"; default = false; };\n",
                            conf_quote(b->arena, d->test_flag->path));
                return "is_test = yes";
        }
        if (!d->channel)
                return NULL;
        buffer_putf(b, "    distribution = { at = %s; default = \"unknown\"; };\n",
                    conf_quote(b->arena, d->channel->path));
        return "distribution in ['preview', 'test']";
}

/* Maps the status field. Returns the condition `ignore`, which may be NULL, extended to the rows whose status says
 * that they are not responses. */
static const char *status_field_put(Buffer *b, const Detection *d, const char *ignore)
{
        buffer_putf(b, "    response_status = { at = %s; default = \"unknown\"; };\n",
                    conf_quote(b->arena, d->status->path));
        return arena_textf(b->arena, "%s%sresponse_status matches /^(%s)$/i", ignore ? ignore : "",
                           ignore ? " or " : "", d->ignored_statuses.data)
                .data;
}

/* Maps the question field. Returns the condition `ignore`, which may be NULL, extended to the answers to other
 * questions. */
static const char *question_field_put(Buffer *b, const SourcePlan *plan, const char *ignore)
{
        Buffer literal = buffer_in(b->arena);
        for (size_t i = 0; i < plan->question.len; i++)
                buffer_put(&literal,
                           plan->question.data[i] == '\'' ? TEXT("''") : (Text){ plan->question.data + i, 1 });
        buffer_putf(b, "    question  = %s;\n", conf_quote(b->arena, plan->questions->path));
        return arena_textf(b->arena, "%s%snot exists question or question != '%s'", ignore ? ignore : "",
                           ignore ? " or " : "", buffer_text(&literal).data)
                .data;
}

/* Writes the fields that the preset has not mapped, closes the group `fields`, and adds the source's remaining
 * settings. */
static void remaining_fields_and_settings_put(Buffer *b, const SourcePlan *plan, const ResponseSample *s,
                                              bool *is_mapped)
{
        const SampleLeaf *id = source_plan_leaf(plan, FIELD_ID);
        const bool is_generic = plan->preset == &PRESET_GENERIC;
        for (FieldId field = 0; field < (FieldId)FIELD_KNOWN_MAX; field++) {
                const LeafList leaves = field_leaves(plan, s, field);
                if (is_mapped[field] || leaves.count == 0)
                        continue;
                field_put(b, field, leaves, field == FIELD_COMMENT ? " / " : field == FIELD_NAME ? " " : NULL);
                is_mapped[field] = true;
        }
        if (!is_mapped[FIELD_CUSTOMER] && !plan->chosen[FIELD_CUSTOMER] && plan->identifies_by_contact)
                customer_put(b, plan, (LeafList){ 0 });
        for (size_t i = 0; i < COUNT_OF(plan->scores) && plan->scores[i].leaf; i++)
                score_put(b, &plan->scores[i], i == 0 ? plan->score_name : TEXT_NONE);
        if (plan->value.leaf)
                value_put(b, plan);
        for (size_t i = 0; i < plan->custom_count; i++)
                custom_field_put(b, &plan->custom[i]);
        const char *ignore = is_generic ? test_field_put_and_get_condition(b, &plan->detected) : NULL;
        if (is_generic && plan->detected.status)
                ignore = status_field_put(b, &plan->detected, ignore);
        if (plan->question.data)
                ignore = question_field_put(b, plan, ignore);
        buffer_put_literal(b, "  };\n");
        if (ignore)
                buffer_putf(b, "  ignore = %s;    # %s\n", conf_quote(b->arena, text_from(ignore)),
                            plan->question.data ? "each record is one answer" : "previews and tests");
        if (is_generic && id && id->distinct < id->filled)
                buffer_put_literal(b, "  updates = \"7 days\";    # the sample has several records per response\n");
        else if (s->is_debezium && is_mapped[FIELD_ID])
                buffer_put_literal(b, "  updates = \"7 days\";    # a changed row updates its case and the scores\n");
        if (!is_mapped[FIELD_CUSTOMER])
                buffer_put_literal(
                        b, "  anonymous = \"case\";    # a response without a customer ID opens its own case\n");
        if (plan->webhook.data)
                buffer_putf(b, "  webhook = { %s };\n", plan->webhook.data);
        buffer_putf(b, "  start = \"%s\";    # \"earliest\" also reads the records already in the topic\n",
                    plan->start.data ? plan->start.data : "latest");
}

/* Returns true if the leaf is the answer to a question and detection has rejected it as a comment, perhaps under
 * another path. */
static bool is_rejected_as_comment(const SourcePlan *plan, const SampleLeaf *leaf)
{
        const LeafList others = plan->detected.other_texts;
        for (size_t i = 0; i < others.count && leaf->filled > 0; i++)
                if (text_equal(others.items[i]->example, leaf->example))
                        return others.items[i]->is_question || words_have(leaf->words, "qid");
        return false;
}

/* Returns true if the preset's line for the comment agrees with the sample. Some presets only assume which question
 * is the comment, and a path by position shifts when the customer skips a question. */
static bool preset_comment_path_fits_sample(const SourcePlan *plan, const ResponseSample *s, Text line)
{
        const LeafList found = plan->detected.comments;
        const LeafList mapped = preset_line_leaves(line, s);
        const Text path = preset_line_path(line, s);
        bool joins_all = found.count > 0 && memmem(line.data, line.len, " join = ", strlen(" join = "));
        for (size_t i = 0; i < found.count; i++)
                joins_all = joins_all && leaves_have(mapped, found.items[i]);
        if (joins_all)
                return true;
        if (!path.data || found.count > 1)
                return found.count == 0; /* a small sample may well have no comment */
        const SampleLeaf *assumed = sample_leaf_or_empty(s, path);
        if (found.count == 0)
                return plan->preset->has_one_score ||
                       !(leaf_holds_short_labels(s, assumed) || is_rejected_as_comment(plan, assumed));
        for (size_t i = 0; i < s->count; i++)
                if (!text_equal(assumed->values[i], found.items[0]->values[i]))
                        return false;
        return assumed == found.items[0] || !strstr(assumed->path.data, "[0].");
}

static bool preset_line_has_values(Text line, const ResponseSample *s)
{
        const LeafList all = preset_line_leaves(line, s);
        for (size_t i = 0; i < all.count; i++)
                if (all.items[i]->filled > 0)
                        return true;
        return false;
}

static bool preset_line_is_kept(const SourcePlan *plan, const ResponseSample *s, Text line)
{
        const FieldId field = preset_line_field(line);
        if (field == FIELD_KNOWN_MAX || field_is_score(field))
                return field == FIELD_KNOWN_MAX || !plan->scores[0].leaf;
        if (plan->chosen[field])
                return false;
        if (field == FIELD_COMMENT)
                return preset_comment_path_fits_sample(plan, s, line);
        /* A platform sends empty contact fields if the survey itself asks for the details. */
        if ((field == FIELD_NAME || field == FIELD_EMAIL || field == FIELD_PHONE) && source_plan_leaf(plan, field))
                return preset_line_has_values(line, s);
        return preset_line_path(line, s).data != NULL;
}

/* Copies the line, with the plan's names for the source and its score. */
static void preset_line_put(Buffer *b, const SourcePlan *plan, Text line)
{
        Text settings = line, name;
        if (plan->name.data && text_starts(line, TEXT("  name =")))
                buffer_putf(b, "  name = %s;\n", conf_quote(b->arena, source_plan_name(plan)));
        else if (text_starts(line, TEXT(MAP_TEST_COMMENT)))
                buffer_putf(b, MAP_TEST_COMMENT " %s FILE\n", source_plan_name(plan).data);
        else if (plan->score_name.data && field_is_score(preset_line_field(line)) && text_split(&settings, '=', &name))
                buffer_putf(b, "    %s =" TEXT_F "\n", plan->score_name.data, TEXT_ARG(settings));
        else
                buffer_putf(b, TEXT_F "\n", TEXT_ARG(line));
}

Text source_plan_text(const SourcePlan *plan, const ResponseSample *s)
{
        Buffer b = buffer_in(s->arena);
        bool is_mapped[FIELD_KNOWN_MAX + 1] = { 0 };
        for (Text rest = text_trim(text_from(plan->preset->text)), line; text_split(&rest, '\n', &line);) {
                const FieldId field = preset_line_field(line);
                const bool is_kept = preset_line_is_kept(plan, s, line);
                if (plan->split.data && text_is(line, "  fields = {"))
                        buffer_putf(&b, "  split = %s;    # the array of responses; paths are relative to each item\n",
                                    conf_quote(s->arena, plan->split));
                if (plan->polling.data && text_is(line, "};"))
                        buffer_put(&b, plan->polling);
                if (text_starts(line, TEXT("  topic =")))
                        buffer_putf(&b, "  topic = %s;\n", conf_quote(s->arena, plan->topic));
                else if (text_is(line, "  };"))
                        remaining_fields_and_settings_put(&b, plan, s, is_mapped);
                else if (is_kept && field == FIELD_CUSTOMER && (plan->chosen[FIELD_EMAIL] || plan->chosen[FIELD_PHONE]))
                        customer_put(&b, plan, preset_line_leaves(line, s));
                else if (is_kept)
                        preset_line_put(&b, plan, line);
                is_mapped[field] |= is_kept;
        }
        return buffer_text(&b);
}
