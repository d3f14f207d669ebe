/* history.c - records which rules were in force when. Satisfied responses are not stored, so only the rules that
 * applied at the time can distinguish a response that was rightly skipped from one that was lost. */
#include "checks.h"
#include "cluster/cluster.h"
#include "format/decode.h"
#include "outbox/outbox.h"
#include "rules/guest.h"
#include "rules/lookup.h"

enum {
        PERIODS_MAX = 100
};

struct RulePeriod {
        WallTime until;
        RuleSet rules;
        const JsonValue *source; /* the audited source's settings then; NULL if no source had its name or topic */
        bool may_have_excluded;  /* A lookup's table has changed since, and an exclusion reads it. */
};

/* Hashes the source's `ignore` and `split` settings, which decide which records are responses. */
static int64_t ignore_and_split_hash(const Source *source)
{
        const Path *split = source->format ? source->format->split : NULL;
        return (int64_t)(text_hash(source->ignore_text) + (split ? 3 * text_hash(split->text) : 0));
}

static uint64_t shadow_routes_hash(const RouteTable *table)
{
        uint64_t hash = 0;
        for (const Route *route = table->routes; route < table->routes + table->count; route++)
                hash += route->is_shadow || route->is_control ? text_hash(route->when_text) | 1 : 0;
        return hash;
}

static bool is_about_mapping(NoticeId id)
{
        return id == NOTICE_FIELD_MISSING || id == NOTICE_NOTHING_JUDGED || id == NOTICE_SCORE_UNREADABLE ||
               id == NOTICE_NUMBER_AMBIGUOUS || id == NOTICE_TIME_SHIFTED;
}

/* Closes the problems of removed sources, and the mapping problems of changed_source, which may be absent. Problems
 * about missing responses, unnotified cases and the removal itself stay open. */
static int obsolete_source_problems_close(Txn *tx, Text changed_source)
{
        ProblemRow *rows = NULL;
        const int count = store_problems(tx->store, tx->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const ProblemType *type = text_is(rows[i].kind, "source") ? problem_type_named(rows[i].name) : NULL;
                const NoticeId id = type ? type->notice : NOTICE_MAX;
                if (!type || id == NOTICE_AUDIT_MISSING || id == NOTICE_CASES_UNNOTIFIED || id == NOTICE_SOURCE_REMOVED)
                        continue;
                int r = 0;
                if (!config_source(tx->config, rows[i].subject))
                        r = problem_close(tx, &rows[i], "the source was removed");
                else if (text_equal(rows[i].subject, changed_source) && is_about_mapping(id))
                        r = problem_close(tx, &rows[i],
                                          "the source's settings have changed, so the check has restarted");
                if (r < 0)
                        return r;
        }
        return 0;
}

/* Stores the source's topic and a hash of its settings. If the settings have changed, the next audit reads back
 * further, and the shares that were dismissed under the old settings are no longer accepted. */
static int source_settings_record(Txn *tx, const Source *source)
{
        const Config *config = tx->config;
        const WallTime now = tx->now;
        Store *store = tx->store;
        const uint64_t selection = (uint64_t)ignore_and_split_hash(source) + (source->anonymous == ANONYMOUS_CASE) +
                                   shadow_routes_hash(&config->routes);
        const uint64_t settings = fit_settings(source, &config->fields, &config->rules) + selection;
        const uint64_t former =
                fit_mapping(source, &config->rules) + selection; /* the hash as releases before 0.7.0 stored it */
        AuditRow row;
        int r = store_audit_add_if_absent(store, source->name, config->loaded_at);
        if (r < 0)
                return r;
        r = store_audit_load(store, source->name, tx->arena, &row);
        if (r < 0 || (row.settings == (int64_t)settings && text_equal(row.topic, source->topic)))
                return r;
        if (row.settings != 0 && row.settings != (int64_t)settings && row.settings != (int64_t)former) {
                row.changed_at = now;
                row.resume_at = wall_earlier(row.resume_at, wall_later(row.configured_at, wall_sub(now, LOOK_BACK)));
                r = store_shares_reset_accepted(store, source->name);
                if (r < 0)
                        return r;
                r = obsolete_source_problems_close(tx, source->name);
                if (r < 0)
                        return r;
        }
        if (row.topic.len > 0 && !text_equal(row.topic, source->topic))
                r = outbox_notify_operators(tx, arena_join(tx->arena,
                                                           TEXT("a source has switched to another "
                                                                "topic\nSource \""),
                                                           source->name, TEXT("\" no longer reads topic \""), row.topic,
                                                           TEXT("\". Its unread records will cause no alerts unless "
                                                                "you add a source for that topic.")));
        row.settings = (int64_t)settings;
        row.topic = source->topic;
        return r < 0 ? r : store_audit_save(store, &row);
}

/* Returns a checksum of the lookups' tables that decide whether a response is flagged; 0 if none does. */
static int64_t deciding_tables_checksum(const Config *config)
{
        uint64_t reads = 0;
        for (const Rule *rule = config->rules.rules; rule < config->rules.rules + config->rules.count; rule++)
                reads |= expr_reads(rule->when);
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++)
                reads |= source->ignore ? expr_reads(source->ignore) : 0;
        return (int64_t)lookups_checksum(&config->fields, reads);
}

/* Returns the settings up to their last member, "tables", which changes with every nightly export. */
static Text settings_without_tables(Text settings)
{
        const Text member = TEXT(",\"tables\":");
        const char *at = memmem(settings.data, settings.len, member.data, member.len);
        return at ? (Text){ settings.data, (size_t)(at - settings.data) } : settings;
}

static Text settings_json(const Config *config, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        json_field_open(&w, "rules", '[');
        for (const Rule *rule = config->rules.rules; rule < config->rules.rules + config->rules.count; rule++)
                json_object(&w, J_TEXT("when", rule->when_text), J_BOOL("calls", rule->then == THEN_CALL),
                            J_BOOL("overrides", rule->overrides), J_INTEGER("models", expr_model_checksum(rule->when)),
                            J_INTEGER("flags", expr_flags(rule->when)));
        json_close(&w, ']');
        json_field_open(&w, "sources", '{');
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++) {
                json_key_text(&w, source->name);
                json_object(&w, J_TEXT("topic", source->topic), J_INTEGER("mapping", fit_field_mapping(source)),
                            J_INTEGER("selection", ignore_and_split_hash(source)),
                            J_BOOL("counts_anonymous", source->anonymous == ANONYMOUS_COUNT),
                            J_BOOL("replaces_empty_customer", true)); /* false in some stored periods */
        }
        json_close(&w, '}');
        if (deciding_tables_checksum(config) != 0)
                json_field_integer(&w, "tables", deciding_tables_checksum(config));
        json_close(&w, '}');
        return buffer_text(&b);
}

/* Adds `row` to the rule history unless the settings are unchanged, and updates each source's audit state. */
static int rule_history_and_sources_record(Txn *tx, const Config *config, const RuleHistoryRow *row)
{
        RuleHistoryRow *newest = NULL;
        const int count = store_rule_history(tx->store, 1, tx->arena, &newest);
        if (count < 0)
                return count;
        if (count == 0 || !text_equal(newest->settings, row->settings)) {
                const int r = store_rule_history_add(tx->store, row);
                if (r < 0)
                        return r;
        }
        for (size_t i = 0; i < config->source_count; i++) {
                const int r = source_settings_record(tx, &config->sources[i]);
                if (r < 0)
                        return r;
        }
        return obsolete_source_problems_close(tx, TEXT_NONE);
}

int audit_record_config(Session *session, WallTime now)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Config *config = session_config(session);
        const RuleHistoryRow row = { now, settings_json(config, arena) };
        Txn tx = txn_new(session, arena, now);
        const int r = cluster_begin(&tx);
        return cluster_end(&tx, r < 0 ? r : rule_history_and_sources_record(&tx, config, &row));
}

static void rule_period_parse(const Audit *a, Text settings, RulePeriod *period)
{
        const JsonValue *root = NULL;
        (void)json_read_in(a->arena, settings, &root);
        for (JsonWalk walk = json_walk(json_get(root, TEXT("sources"))); json_next(&walk);)
                if (text_equal(json_text(json_get(walk.value, TEXT("topic"))), a->source->topic) ||
                    (!period->source && text_equal(walk.key, a->source->name)))
                        period->source = walk.value;
        int64_t tables = 0;
        (void)json_integer(json_get(root, TEXT("tables")), &tables);
        const uint64_t changed_fields =
                tables != deciding_tables_checksum(a->config) ? a->config->fields.lookup_fields : 0;
        period->may_have_excluded = a->source->ignore && (expr_reads(a->source->ignore) & changed_fields);

        const JsonValue *list = json_get(root, TEXT("rules"));
        Rule *rules = arena_array(a->arena, Rule, json_count(list));
        period->rules = (RuleSet){ .rules = rules, .scaled_fields = a->config->rules.scaled_fields };
        for (JsonWalk walk = json_walk(list); json_next(&walk) && period->rules.count < RULES_MAX;) {
                Expr *when = NULL;
                TextFault fault;
                int64_t models = 0, flags = 0;
                (void)json_integer(json_get(walk.value, TEXT("flags")), &flags);
                (void)json_integer(json_get(walk.value, TEXT("models")), &models);
                if (expr_compile(a->arena, json_text(json_get(walk.value, TEXT("when"))), &a->config->fields,
                                 (unsigned)flags, &when, &fault) < 0 ||
                    (uint64_t)models != expr_model_checksum(when))
                        continue; /* the rule's field or model is gone, so its verdict cannot be reproduced */
                const Rule rule = {
                        .when = when,
                        .then = json_is_true(json_get(walk.value, TEXT("calls"))) ? THEN_CALL : THEN_NOTE,
                        .overrides = json_is_true(json_get(walk.value, TEXT("overrides"))),
                };
                if ((expr_reads(when) & changed_fields) == 0)
                        rules[period->rules.count++] = rule;
                else /* Earlier tables are not kept, so this verdict cannot be reproduced either. */
                        period->may_have_excluded |= rule.overrides && rule.then != THEN_CALL;
        }
}

static bool is_mapped_differently(const Audit *a, const RulePeriod *p)
{
        /* Older releases did not record "selection", so it defaults to the current value. */
        int64_t mapping = 0, selection = ignore_and_split_hash(a->source);
        (void)json_integer(json_get(p->source, TEXT("mapping")), &mapping);
        (void)json_integer(json_get(p->source, TEXT("selection")), &selection);
        return p->source && (mapping != fit_field_mapping(a->source) || selection != ignore_and_split_hash(a->source));
}

/* Just after a start or reload, the current configuration has no row yet, and the newest row is a past period too. */
int rule_history_load(Audit *a, Store *store)
{
        RuleHistoryRow *rows = NULL;
        const int count = store_rule_history(store, PERIODS_MAX, a->arena, &rows);
        a->periods = arena_array(a->arena, RulePeriod, (size_t)MAX_OF(count, 1));
        a->period_count = 0;
        a->configured_since = a->mapped_since = WALL_NONE;
        const Text current = settings_json(a->config, a->arena);
        const bool is_recorded = count > 0 && text_equal(rows[0].settings, current);
        for (int i = is_recorded ? 1 : 0; i < count; i++) {
                const WallTime until = i > 0 ? rows[i - 1].since : wall_later(rows[0].since, a->config->loaded_at);
                if (!wall_before(a->since, until))
                        break;
                RulePeriod *period = &a->periods[a->period_count++];
                period->until = until;
                rule_period_parse(a, rows[i].settings, period);
                const bool is_same =
                        text_equal(settings_without_tables(rows[i].settings), settings_without_tables(current));
                if (period->source && !is_same)
                        a->configured_since = wall_later(a->configured_since, until);
                if (is_mapped_differently(a, period))
                        a->mapped_since = wall_later(a->mapped_since, until);
        }
        return MIN_OF(count, 0);
}

PastVerdict rule_history_classify(const Audit *a, Response *r, Arena *scratch)
{
        PastVerdict past = { 0 };
        for (const RulePeriod *p = a->periods; p < a->periods + a->period_count; p++) {
                if (!r->place.is_undated && wall_before(p->until, r->place.record_time))
                        break;
                if (!p->source)
                        continue;
                Verdict verdict;
                rules_judge(&p->rules, r, scratch, &verdict);
                const bool was_unflagged = verdict.kind != VERDICT_CALL || p->may_have_excluded;
                past.was_unflagged |= was_unflagged;
                past.was_last_unflagged |= was_unflagged && !wall_before(p->until, a->state.audited_at);
                const bool had_customer = json_is_true(json_get(p->source, TEXT("replaces_empty_customer")))
                                                  ? response_names_customer(r)
                                                  : response_has(r, FIELD_CUSTOMER);
                past.was_anonymous |= json_is_true(json_get(p->source, TEXT("counts_anonymous"))) && !had_customer;
                past.was_mapped_differently |= is_mapped_differently(a, p);
        }
        return past;
}
