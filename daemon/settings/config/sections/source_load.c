/* Sources: which topic, and where in its messages the fields are. */
#include "config/format_load.h"
#include "config/loader.h"
#include "config/lookup_load.h"
#include "config/source_poll.h"
#include "config/source_webhook.h"
#include "rules/timestamp.h"

enum {
        DELAY_DAYS_MAX = 14, /* how late a response may be, unless max_age is written */
        EDIT_DAYS = 30,      /* how long it may be edited, unless updates is written */
};

/* ---- fields ----------------------------------------------------------------------------------------------------- */

static bool is_of_lookup(const Setting *field)
{
        return text_starts(text_from(field->option->path), TEXT("lookups."));
}

/* One field's row in the table of all, made if it is new. */
static bool field_number(Loader *l, const Setting *s, FieldType type, bool has_type, FieldId *ret)
{
        FieldTable *table = &l->config->fields;
        if (!field_find(table, s->name, ret)) {
                if (table->count == FIELDS_MAX) {
                        setting_error(l, s, "cannot add field %s: too many fields (limit: %d across all sources)",
                                      quoted(l, s->name), FIELDS_MAX);
                        return false;
                }
                *ret = (FieldId)table->count++;
                table->fields[*ret].name = s->name;
                table->fields[*ret].type = type;
                return true;
        }
        FieldType known = table->fields[*ret].type;
        if (known == type || (*ret < FIELD_KNOWN_MAX && !has_type))
                return true;
        setting_error(l, s, "field %s has type %s%s, not %s", quoted(l, s->name), field_type_text(known),
                      *ret < FIELD_KNOWN_MAX ? "" : is_of_lookup(s) ? " in a source or another lookup" : " in another source",
                      field_type_text(type));
        return false;
}

static void paths_read(Loader *l, const Setting *s, FieldPlace *place)
{
        size_t count = 1;
        const Text *texts = s->type == SETTING_TEXT ? &s->text : setting_texts(l->arena, s, "at", &count);
        Path *paths = arena_array(l->arena, Path, count + 1);
        TextFault fault;
        place->paths = paths;
        for (size_t i = 0; i < count; i++)
                if (path_parse(l->arena, texts[i], &paths[place->path_count], &fault) == 0)
                        place->path_count++;
                else
                        setting_error(l, s, "field %s: " TEXT_F "%s", quoted(l, s->name), TEXT_ARG(fault.message),
                                      report_caret(l->scratch, texts[i], fault.offset));
        if (count == 0 && setting_get(s, "at"))
                setting_error(l, s, "field %s: at is empty", quoted(l, s->name));
}

static void scale_read(Loader *l, const Setting *s, FieldType type, FieldPlace *place)
{
        const Setting *scale = setting_get(s, "scale");
        place->is_reversed = setting_flag(s, "reversed");
        if (place->is_reversed && !setting_child(s, "scale"))
                setting_error(l, s, "field %s: reversed requires a scale", quoted(l, s->name));
        if (!scale) {
                /* The one score whose scale is part of its name. */
                place->has_scale = place->field == FIELD_NPS;
                place->scale_max = place->has_scale ? 10 : 0;
                if ((place->field == FIELD_CSAT || place->field == FIELD_CES) && !setting_child(s, "scale"))
                        setting_warning(l, s, "field %s has no scale, so any number is accepted", quoted(l, s->name));
                return;
        }
        place->has_scale = true;
        place->scale_min = setting_number(scale->first);
        place->scale_max = setting_number(scale->last);
        if (type != FIELD_TYPE_NUMBER)
                setting_error(l, scale, "field %s: scale requires type = \"number\"",
                              quoted(l, s->name));
        else if (!(place->scale_min < place->scale_max))
                setting_error(l, scale, "field %s: the scale must begin with its minimum", quoted(l, s->name));
        place->has_scale = place->scale_min < place->scale_max;
}

static void labels_read(Loader *l, const Setting *s, FieldType type, FieldPlace *place)
{
        const Setting *list = setting_get(s, "labels");
        if (list && type != FIELD_TYPE_NUMBER)
                setting_error(l, list, "field %s: labels requires type = \"number\"", quoted(l, s->name));
        if (!list || type != FIELD_TYPE_NUMBER)
                return;
        Label *labels = arena_array(l->arena, Label, setting_count(list) + 1);
        place->labels = labels;
        for (const Setting *group = setting_item(list, NULL); group; group = setting_item(list, group)) {
                const Setting *number = setting_get(group, "number");
                Text text = setting_text(group, "label");
                if (!number || !text.data)
                        continue;
                double value = setting_number(number);
                if (place->has_scale && (value < place->scale_min || value > place->scale_max))
                        setting_error(l, number, "number %g is outside the scale of %g to %g", value, place->scale_min,
                                      place->scale_max);
                for (size_t i = 0; i < place->label_count; i++)
                        if (text_equal(labels[i].label, text))
                                setting_error(l, group, "field %s has the label %s twice", quoted(l, s->name),
                                              quoted(l, text));
                labels[place->label_count++] = (Label){ text, value };
        }
}

/* What tells customers apart stands in one place: with a part missing, strangers would be taken for one. */
static void join_read(Loader *l, const Setting *s, FieldType type, FieldPlace *place)
{
        bool is_whole = place->field == FIELD_SUBMITTED || place->field == FIELD_CUSTOMER;
        place->join = setting_text(s, "join");
        if (place->join.data && (type != FIELD_TYPE_TEXT || is_whole))
                setting_error(l, s, "field %s: join applies only to text fields other than submitted and customer",
                              quoted(l, s->name));
}

static void erased_with_read(Loader *l, const Setting *s, FieldType type, FieldPlace *place)
{
        static const char *const words[ERASURE_MAX] = { "nothing", "comments", "people" };
        const Setting *with = setting_get(s, "erased_with");
        place->erased_with = with ? (Erasure)text_index(with->text, words, COUNT_OF(words))
                                  : field_erased_with(place->field, type, place->has_scale);
        const bool is_category =
                place->field >= FIELD_KNOWN_MAX || place->field == FIELD_TOUCHPOINT || place->field == FIELD_LANGUAGE;
        const bool is_declared_kept = with && place->erased_with == ERASURE_NONE;
        if (is_category && is_declared_kept && type == FIELD_TYPE_TEXT)
                l->config->fields.score_fields |= UINT64_C(1) << place->field;
        if (with && place->field == FIELD_TERRITORY && place->erased_with != ERASURE_PERSON)
                setting_error(l, with, "field %s is part of the case, so erased_with can only be \"people\"",
                              quoted(l, s->name));
        if (with && place->field <= FIELD_CUSTOMER)
                setting_error(l, with, "field %s is part of the case, so its retention cannot be changed",
                              quoted(l, s->name));
}

/* Some of these would end a link in a chat's markup. */
static Text link_escape(Text link, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < link.len; i++) {
                const unsigned char c = (unsigned char)link.data[i];
                buffer_putf(&b, c >= 0x7f || strchr("\"()*<>[\\]`|", c) ? "%%%02X" : "%c", c);
        }
        return buffer_text(&b);
}

static void field_link_read(Loader *l, const Setting *field, const Setting *link, FieldPlace *place)
{
        static const char *const NAMES[] = { "value" };
        const Text origin = url_origin(link->text);
        const Text source = arena_join(l->arena, origin, link_escape(text_from_offset(link->text, origin.len), l->scratch));
        Mustache *template;
        TextFault error;
        if (mustache_compile(l->arena, source, NAMES, COUNT_OF(NAMES), &template, &error) < 0) {
                setting_error(l, link, "field %s: link: " TEXT_F, quoted(l, field->name), TEXT_ARG(error.message));
                return;
        }
        Text fragment = mustache_render(template, &TEXT("x"), l->scratch, SIZE_MAX), url = TEXT("");
        (void)text_split(&fragment, '#', &url);
        const char *fault = url_fault(arena_join(l->scratch, url, TEXT("/"), fragment), "https|http", true, l->scratch);
        if (!fault && (mustache_use(template, 0) == MUSTACHE_UNUSED || memchr(origin.data, '{', origin.len)))
                fault = "must contain {{value}} after the host, as in \"https://help.example.com/t/{{value}}\"";
        if (fault)
                setting_error(l, link, "field %s: link %s", quoted(l, field->name), fault);
        place->link = template;
}

static void display_read(Loader *l, const Setting *s, FieldPlace *place)
{
        const Setting *link = setting_get(s, "link");
        place->unit = setting_text(s, "unit");
        place->label = setting_text(s, "label");
        place->in_alerts = !setting_get(s, "in_alerts") || setting_flag(s, "in_alerts");
        if (place->label.len == 0 && (link || setting_flag(s, "in_alerts")))
                setting_error(l, s, "field %s: %s requires a label, because only labelled fields are shown", quoted(l, s->name),
                              link ? "link" : "in_alerts");
        if (link)
                field_link_read(l, s, link, place);
}

static void money_read(const Loader *l, const Setting *s, FieldPlace *place)
{
        const Text account_value = setting_text(setting_get(l->tree->main, "reports"), "value");
        place->currencies = currencies_of_unit(setting_text(s, "unit"));
        place->is_money = place->currencies != 0 || text_equal(s->name, account_value);
}

static bool place_options_read(Loader *l, const Setting *s, FieldPlace *ret)
{
        FieldPlace place = { 0 };
        FieldType type = FIELD_TYPE_TEXT;
        bool has_type = field_type_parse(setting_text(s, "type"), &type);
        if (!expr_is_field_name(s->name)) {
                setting_error(l, s,
                              "field name %s cannot be used in rules; use at most %d letters, digits and "
                              "underscores, and avoid keywords such as \"and\"",
                              quoted(l, s->name), FIELD_NAME_BYTES_MAX);
                return false;
        }
        if (!field_number(l, s, type, has_type, &place.field))
                return false;
        type = l->config->fields.fields[place.field].type;
        display_read(l, s, &place);
        place.placeholders = setting_texts(l->arena, s, "placeholders", &place.placeholder_count);
        place.decimal_mark = setting_get(s, "decimal_mark") ? setting_text(s, "decimal_mark").data[0] : '\0';
        money_read(l, s, &place);
        join_read(l, s, type, &place);
        scale_read(l, s, type, &place);
        labels_read(l, s, type, &place);
        erased_with_read(l, s, type, &place);
        load_field_default(l, s, type, &place);
        l->config->fields.fields[place.field].has_scale |= place.has_scale;
        *ret = place;
        return true;
}

/* Another name than the one that means something: "customer_id" is accepted, and no case would ever open. */
static void field_check_name(Loader *l, const Setting *s, const Source *source, uint64_t *meant)
{
        FieldId field = field_meant(s->name);
        if (field == FIELD_KNOWN_MAX || source->place_of[field] || setting_child(s->parent, field_known(field)->name))
                return;
        *meant |= UINT64_C(1) << field;
        setting_warning(l, s, "field %s is treated as a custom field; did you mean the built-in field \"%s\" (%s)?",
                        quoted(l, s->name), field_known(field)->name, field_known(field)->sentence);
}

static bool source_identifies_customers(const Source *source)
{
        for (FieldId field = FIELD_CUSTOMER; field <= FIELD_ACCOUNT; field++)
                if (source->place_of[field])
                        return true;
        return false;
}

/* What is missing and costs something, unless the source says that it is meant. */
static void fields_check(Loader *l, const Setting *group, const Setting *fields, const Source *source)
{
        uint64_t meant = 0;
        for (const Setting *s = fields->first; s; s = s->next)
                field_check_name(l, s, source, &meant);
        const FieldPlace *id = source->place_of[FIELD_ID], *customer = source->place_of[FIELD_CUSTOMER];
        if (id && customer && id->path_count > 0 && customer->path_count > 0 &&
            text_equal(id->paths[0].text, customer->paths[0].text))
                setting_warning(l, fields,
                                "id and customer have the same path, so a customer's second response would be "
                                "taken for an edit; map id to a value that identifies the response");
        if (!setting_child(fields, "id") && !(meant >> FIELD_ID & 1))
                setting_warning(l, fields, "no id field is mapped, so %s",
                                setting_child(group, "webhook") || setting_child(group, "poll")
                                        ? "only identical request bodies count as duplicates"
                                        : "duplicate responses are not detected");
        const bool is_only_counted = !setting_child(group, "anonymous") && !source_identifies_customers(source);
        if (is_only_counted && !setting_child(fields, "customer") && !(meant >> FIELD_CUSTOMER & 1))
                setting_warning(l, fields,
                                "no customer field is mapped, so dissatisfied responses are counted but nobody is "
                                "notified. Set anonymous = \"count\" if that is intended, or anonymous = \"case\" to "
                                "open a case for each");
}

static void range_widen(Loader *l, const FieldPlace *place)
{
        FieldRange *all = &l->ranges[place->field];
        FieldRange range = { place->has_scale, place->scale_min, place->scale_max };
        if (l->mapped_fields & UINT64_C(1) << place->field)
                range = (FieldRange){ all->is_known && range.is_known, MIN_OF(all->min, range.min),
                                      MAX_OF(all->max, range.max) };
        *all = range;
        l->mapped_fields |= UINT64_C(1) << place->field;
}

bool loader_field_read(Loader *l, const Setting *s, FieldPlace *place)
{
        FieldId unsure;
        if (s->is_bad || !place_options_read(l, s, place)) {
                /* It has an error of its own; rules that read it are left in peace. */
                if (field_find(&l->config->fields, s->name, &unsure))
                        l->unsure_fields |= UINT64_C(1) << unsure;
                else
                        l->is_incomplete[SECTION_SOURCE] = true;
                return false;
        }
        range_widen(l, place);
        if (!setting_get(s, "erased_with"))
                loader_note_default_erasure(l, place);
        return true;
}

static bool is_of_confirmations(const Loader *l, const Source *source)
{
        const Text name = setting_text(setting_get(setting_get(l->tree->main, "reports"), "confirm"), "source");
        return name.data && text_equal(name, source->name);
}

static void places_read(Loader *l, const Setting *group, Source *source)
{
        const Setting *fields = setting_get(group, "fields");
        FieldPlace *places = arena_array(l->arena, FieldPlace, setting_count(fields) + 1);
        bool has_score = false;
        source->places = places;
        for (const Setting *s = fields ? fields->first : NULL; s; s = s->next) {
                FieldPlace *place = &places[source->place_count];
                if (!loader_field_read(l, s, place))
                        continue;
                paths_read(l, s, place);
                source->place_of[place->field] = place;
                source->place_count++;
                has_score |= l->config->fields.fields[place->field].type == FIELD_TYPE_NUMBER;
        }
        if (!fields)
                return;
        /* With pilot.left it may hold churn records; reports_load.c checks that once the rules are known. */
        source->is_of_churn = !has_score && !is_of_confirmations(l, source);
        if (source->is_of_churn && !setting_get(setting_get(l->tree->main, "pilot"), "left"))
                setting_error(l, fields, "no score field is mapped; add a field of type \"number\", such as nps");
        fields_check(l, group, fields, source);
}

/* ---- the rest of a source --------------------------------------------------------------------------------------- */

static void timestamp_format_read(Loader *l, const Setting *group, Source *source)
{
        static const char *const known[] = { "iso8601", "epoch seconds", "epoch milliseconds" };
        const Setting *format = setting_get(group, "timestamp_format");
        TextFault fault;
        if (!format)
                return;
        source->timestamp_format = (TimestampFormat)text_index(format->text, known, COUNT_OF(known));
        if (source->timestamp_format != TIMESTAMP_PATTERN)
                return;
        source->timestamp_pattern = format->text;
        if (!memchr(format->text.data, '%', format->text.len))
                setting_error(l, format,
                              "unknown timestamp_format %s; expected \"iso8601\", \"epoch seconds\", \"epoch "
                              "milliseconds\" or a pattern such as \"%%d.%%m.%%Y %%H:%%M\"",
                              quoted(l, format->text));
        else if (timestamp_pattern_check(format->text, &fault) < 0)
                setting_error(l, format, "timestamp_format: " TEXT_F "%s", TEXT_ARG(fault.message),
                              report_caret(l->scratch, format->text, fault.offset));
}

static void start_read(Loader *l, const Setting *group, Source *source)
{
        const Setting *start = setting_get(group, "start");
        bool has_zone = false;
        if (!start || text_is(start->text, "latest")) {
                source->start = START_LATEST;
        } else if (text_is(start->text, "earliest")) {
                source->start = START_EARLIEST;
        } else if (wall_parse(start->text, &source->start_time, &has_zone) && has_zone) {
                source->start = START_TIME;
        } else {
                setting_error(l, start,
                              "start %s is not allowed; expected \"latest\", \"earliest\" or a time with its zone, "
                              "such as \"2026-01-31T08:00Z\"",
                              quoted(l, start->text));
        }
}

static void topic_check(Loader *l, const Setting *group)
{
        const Setting *topic = setting_get(group, "topic");
        if (!topic)
                return;
        if (!topic_is_good(topic->text))
                setting_error(l, topic, "topic %s is not a valid topic name; use at most 249 letters, digits, dots, underscores and hyphens",
                              quoted(l, topic->text));
        if (text_equal(topic->text, l->config->kafka.dead_letters))
                setting_error(l, topic, "topic %s is also used for kafka.dead_letters, so the daemon would consume its own output; use separate topics",
                              quoted(l, topic->text));
        if (text_equal(topic->text, l->config->kafka.events))
                setting_error(l, topic, "topic %s is also used for kafka.events, so the daemon would consume its own output; use separate topics",
                              quoted(l, topic->text));
        if (l->config->acts && text_equal(topic->text, l->config->acts->topic))
                setting_error(l, topic, "topic %s is also used for kafka.acts, which holds actions and not responses; use separate topics",
                              quoted(l, topic->text));
        for (size_t i = 0; i < l->config->source_count; i++)
                if (text_equal(l->config->sources[i].topic, topic->text))
                        setting_error(l, topic, "topic %s is already read by source %s", quoted(l, topic->text),
                                      quoted(l, l->config->sources[i].name));
}

static void growth_read(Loader *l, const Setting *group, Source *source)
{
        const Setting *at_most = setting_get(group, "settle_at_most");
        Span settle = setting_span(group, "settle"), longest = { MAX_OF(settle.us, 30 * SPAN_MINUTE.us) };
        if (at_most)
                longest = setting_span(group, "settle_at_most");
        if (settle.us > 0 || setting_child(group, "complete")) {
                source->settle = setting_get(group, "settle") ? settle : longest;
                source->settle_at_most = longest;
        } else if (at_most && !setting_child(group, "settle")) {
                setting_warning(l, at_most, "settle_at_most has no effect without complete or settle");
        }
        source->updates = setting_span(group, "updates");
        if (settle.us > longest.us)
                setting_error(l, at_most, "settle_at_most must not be shorter than settle");
        const bool has_id = setting_child(setting_child(group, "fields"), "id") != NULL;
        if (has_id)
                source->edit_period = setting_child(group, "updates") ? source->updates : span_times(SPAN_DAY, EDIT_DAYS);
        if (source_grows_for(source).us > 0 && !has_id)
                setting_error(l, group,
                              "complete, settle and updates need the id field to recognise an updated response; map "
                              "it, or remove them");
}

/* What the group does not say is as for all sources. */
static Retention retention_read(Loader *l, const Setting *group)
{
        const Setting *written = setting_get(group, "retention");
        Retention r = l->config->retention;
        bool says_comments = period_parse(setting_text(written, "comments"), &r.comments);
        (void)period_parse(setting_text(written, "people"), &r.people);
        if (says_comments && period_days(r.comments) > period_days(r.people))
                setting_error(l, written,
                              "retention.comments is longer than retention.people, but comments are erased with the "
                              "personal data because they may identify their author");
        l->config->has_retention |= MIN_OF(period_days(r.comments), period_days(r.people)) < INT32_MAX;
        return r;
}

static void local_time_read(Loader *l, const Setting *group, Source *source)
{
        const Setting *fields = setting_get(group, "fields"), *zone = setting_get(group, "time_zone");
        for (const Setting *field = fields ? fields->first : NULL; field; field = field->next) {
                if (!setting_flag(field, "local"))
                        continue;
                if (!text_is(field->name, "submitted"))
                        setting_error(l, field, "field %s: local applies only to submitted", quoted(l, field->name));
                else if (!zone || zone->is_default)
                        setting_error(l, field, "field %s: local requires the source's time_zone", quoted(l, field->name));
                else
                        source->counts_local_time = true;
        }
}

static void anonymous_read(const Setting *group, Source *source)
{
        const Text written = setting_text(group, "anonymous");
        if (written.data)
                source->anonymous = text_is(written, "case") ? ANONYMOUS_CASE : ANONYMOUS_COUNT;
        else
                source->anonymous = source_identifies_customers(source) ? ANONYMOUS_GUEST : ANONYMOUS_COUNT;
        source->is_confidential = text_is(written, "count") && !source->place_of[FIELD_CUSTOMER];
}

static void source_read(Loader *l, const Setting *group, Source *ret)
{
        const Setting *limits = setting_get(group, "limits"), *zone = setting_get(group, "time_zone");
        const char *fault = NULL;
        *ret = (Source){
                .name = setting_text(group, "name"),
                .topic = setting_text(group, "topic"),
                .zone = loader_zone(l, setting_text(group, "time_zone"), &fault),
                .max_age = setting_span(group, "max_age"),
                .max_delay = setting_get(group, "max_age")->is_default ? span_times(SPAN_DAY, DELAY_DAYS_MAX)
                                                                       : setting_span(group, "max_age"),
                .retention = retention_read(l, group),
                .stops_at_gap = text_is(setting_text(group, "expired"), "stop"),
                .ignores_tombstones = text_is(setting_text(group, "tombstones"), "ignore"),
                .limits = {
                        .bytes_max = (size_t)setting_integer(limits, "bytes"),
                        .depth_max = (unsigned)setting_integer(limits, "depth"),
                },
        };
        if (fault)
                setting_error(l, zone, "time_zone: %s", fault);
        if (source_is_manual(ret->name))
                setting_error(l, group, "the name " MANUAL_SOURCE " is reserved for complaints that staff enter; rename the source");
        topic_check(l, group);
        places_read(l, group, ret);
        anonymous_read(group, ret);
        timestamp_format_read(l, group, ret);
        local_time_read(l, group, ret);
        start_read(l, group, ret);
        growth_read(l, group, ret);
        load_source_format(l, group, ret);
        load_source_webhook(l, group, ret);
        load_source_poll(l, group, ret);
}

/* What holds over all of them. */
static void links_read(Loader *l)
{
        const Setting *quiet = setting_get(l->tree->main, "quiet"), *links = setting_get(quiet, "links");
        Config *config = l->config;
        config->quarantine = setting_span(quiet, "quarantine");
        config->links_cases =
                links ? setting_flag(quiet, "links") : config->source_count > 1 || config->quarantine.us > 0;
        const bool maps_contact = l->mapped_fields & (UINT64_C(1) << FIELD_EMAIL | UINT64_C(1) << FIELD_PHONE);
        const bool tells_people_apart = maps_contact && (l->mapped_fields >> FIELD_NAME & 1);
        config->links_colleagues = config->links_cases || (!links && tells_people_apart);
        if (config->quarantine.us > 0 && !config->links_cases)
                setting_error(l, links,
                              "quiet.quarantine requires links, so that owners can see who has already reached the customer");
}

static const Expr *condition_read(Loader *l, const Setting *group, const char *name)
{
        const Setting *condition = group->is_bad ? NULL : setting_get(group, name);
        return condition ? loader_expression(l, condition, config_source(l->config, setting_text(group, "name"))) : NULL;
}

void load_sources(Loader *l)
{
        Setting *list = l->tree->sections[SECTION_SOURCE];
        Source *sources = arena_array(l->arena, Source, setting_count(list) + 1);
        l->config->fields = field_table_known();
        l->config->sources = sources;
        l->config->retention = retention_read(l, l->tree->main);
        for (const Setting *group = NULL; (group = loader_next(l, SECTION_SOURCE, group)); l->config->source_count++)
                source_read(l, group, &sources[l->config->source_count]);
        links_read(l);
        load_lookups(l, sources);
        /* A source's conditions read the fields of all. */
        for (Setting *group = list->first; group; group = group->next) {
                const Expr *complete = condition_read(l, group, "complete"),
                           *ignore = condition_read(l, group, "ignore");
                for (size_t i = 0; i < l->config->source_count && (complete || ignore); i++)
                        if (text_equal(sources[i].name, setting_text(group, "name"))) {
                                sources[i].complete = complete;
                                sources[i].ignore = ignore;
                                sources[i].ignore_text = setting_text(group, "ignore");
                        }
        }
}
