/* An audit is due every six hours, and after a discontinuity or a change of settings. It is also repeated while a
 * finding or warning is open, so that these clear however they were resolved. The database decides what is due, so a
 * restart or another instance picks it up. */
#include "audit_watch.h"

#include "audit/consistency.h"
#include "base/clock.h"
#include "detect/score_guess.h"
#include "store/discontinuities.h"
#include "store/meta.h"

#define CHANGE_SETTLES span_times(SPAN_SECOND, 10) /* an edit may take several reloads */
#define MARK_EVERY SPAN_HOUR
#define OVERDUE_AFTER span_times(SPAN_DAY, 2)
#define BACKOFF_MIN SPAN_MINUTE
#define BACKOFF_MAX SPAN_HOUR
/* The meta key that holds the number of the newest discontinuity that a complete audit has covered. */
#define AUDITED_KEY "audited_discontinuity"

enum {
        FIRST_HOUR = 3, /* the hour of the day's first audit, in the configured time_zone */
        EVERY_HOURS = 6
};

struct AuditSummary {
        AuditSummary *next;
        AuditWatch *watch;
        Arena *arena; /* holds this struct and its data */
        int error;
        SourceFindings *sources;
        size_t source_count;
        int64_t discontinuity; /* the number of the newest discontinuity that awaits an audit, or 0 */
        WallTime in_doubt_since;
        /* The previous summary, whose unnotified cases may be reused until its rests_until; or NULL. */
        const AuditSummary *cached;
        MonoTime rests_until;
        Text html_accepted;
        ProblemRow *problems; /* read with the findings, so that a dismissal clears both at once */
        int problem_count;
};

/* ---- the database ----------------------------------------------------------------------------------------------- */

static int unaudited_discontinuities_load(AuditSummary *s, Session *session)
{
        const Config *config = session_config(session);
        Discontinuity *rows = NULL;
        Text stored = TEXT_NONE;
        int64_t audited = 0;
        Span max_age = SPAN_ZERO;
        for (size_t i = 0; i < config->source_count; i++)
                max_age.us = MAX_OF(max_age.us, config->sources[i].max_age.us);
        const int r = store_meta_get(session_store(session), AUDITED_KEY, s->arena, &stored);
        (void)text_integer(stored, &audited);
        const int count = r < 0 ? r : store_discontinuities(session_store(session), audited, s->arena, &rows);
        for (int i = 0; i < count; i++) {
                WallTime since;
                const int found = store_discontinuity_missing_since(session_store(session), &rows[i], max_age, &since);
                if (found < 0)
                        return found;
                s->in_doubt_since = i > 0 ? wall_earlier(s->in_doubt_since, since) : since;
                s->discontinuity = rows[i].number;
        }
        return count;
}

/* Loads each source's unnotified cases. That scans the open cases, so the previous result is reused to spend at most
 * 1 % of the reader's time on it. */
static int unnotified_cases_load(AuditSummary *s, Store *store, WallTime now)
{
        const MonoTime began = clock_mono();
        const bool is_cached =
                s->cached && s->cached->source_count == s->source_count && mono_before(began, s->cached->rests_until);
        int r = 0;
        for (size_t i = 0; i < s->source_count && r >= 0; i++)
                if (is_cached && s->sources[i].row.dismissed_at.us == s->cached->sources[i].row.dismissed_at.us)
                        s->sources[i].unnotified = s->cached->sources[i].unnotified;
                else
                        r = unnotified_find(store, s->sources[i].row.source, now, &s->sources[i].unnotified);
        s->rests_until =
                is_cached ? s->cached->rests_until : mono_add(began, span_times(mono_since(clock_mono(), began), 100));
        return r;
}

static int summary_rows_load(AuditSummary *s, Session *session, WallTime now)
{
        Store *store = session_store(session);
        AuditRow *rows = NULL;
        int r = store_audits(store, s->arena, &rows);
        if (r < 0)
                return r;
        s->source_count = (size_t)r;
        s->sources = arena_array(s->arena, SourceFindings, s->source_count);
        for (size_t i = 0; i < s->source_count; i++) {
                s->sources[i].row = rows[i];
                r = store_findings_open(store, rows[i].source, s->arena, &s->sources[i].open);
                if (r < 0)
                        return r;
        }
        r = unnotified_cases_load(s, store, now);
        if (r < 0)
                return r;
        r = store_meta_get(store, HTML_ACCEPTED_KEY, s->arena, &s->html_accepted);
        if (r < 0)
                return r;
        s->problem_count = store_problems(store, s->arena, &s->problems);
        if (s->problem_count < 0)
                return s->problem_count;
        return unaudited_discontinuities_load(s, session);
}

static void summary_load(void *userdata, Session *session, WallTime now)
{
        AuditSummary *s = userdata;
        s->error = summary_rows_load(s, session, now);
}

static void summary_free(AuditSummary *s)
{
        (void)arena_free(s ? s->arena : NULL);
}

static void on_summary_loaded(void *userdata)
{
        AuditSummary *s = userdata;
        AuditWatch *w = s->watch;
        w->loading = s->next;
        if (s->error < 0) {
                summary_free(s);
                return;
        }
        summary_free(w->summary);
        w->summary = s;
}

static void summary_load_start(AuditWatch *w, const AuditSummary *cached)
{
        Arena *arena = arena_new(4096);
        AuditSummary **end = &w->loading;
        while (*end)
                end = &(*end)->next;
        *end = arena_new_of(arena, AuditSummary);
        **end = (AuditSummary){ .watch = w, .arena = arena, .cached = cached };
        viewer_ask(w->viewer, *w->config, (Call){ .run = summary_load, .done = on_summary_loaded, .userdata = *end });
}

static void summary_reload(void *userdata)
{
        summary_load_start(userdata, NULL);
}

void audit_watch_poll(AuditWatch *w)
{
        if (!w->loading)
                summary_load_start(w, w->summary);
}

static void config_record(void *userdata, Session *session, WallTime now)
{
        AuditWatch *w = userdata;
        w->needs_config_record = audit_record_config(session, now) < 0;
}

void audit_watch_configure(AuditWatch *w)
{
        committer_add(w->committer, INPUT_CALL)->call =
                (Call){ .run = config_record, .done = summary_reload, .userdata = w };
}

/* ---- findings --------------------------------------------------------------------------------------------------- */

static size_t audit_watch_sources(const AuditWatch *w, const SourceFindings **ret)
{
        *ret = w->summary ? w->summary->sources : NULL;
        return w->summary ? w->summary->source_count : 0;
}

static bool source_is_configured(const AuditWatch *w, const SourceFindings *s)
{
        return config_source(*w->config, s->row.source) != NULL;
}

static WallTime audited_until(const SourceFindings *s)
{
        return wall_later(s->row.audited_at, s->row.configured_at);
}

/* Missing responses and unnotified cases are reported even if the source was removed from the configuration. */
void source_findings_problems(const SourceFindings *s, const Config *config, WallTime now, Problems *list)
{
        static const char FAULT[] = "unknown";
        if (s->open.count > 0)
                problems_add_of_source(list, NOTICE_AUDIT_MISSING, FAULT, s->row.source,
                                       audit_missing_text(&s->open, list->arena), WALL_NONE);
        problems_add_of_source(list, NOTICE_CASES_UNNOTIFIED, "a silence or the configuration", s->row.source,
                               unnotified_text(&s->unnotified, list->arena), WALL_NONE);
        if (audit_source_is_removed(&s->row, config))
                problems_add_of_source(list, NOTICE_SOURCE_REMOVED, "the configuration", s->row.source,
                                       arena_textf(list->arena, "topic \"" TEXT_F "\"", TEXT_ARG(s->row.topic)),
                                       WALL_NONE);
        if (!config_source(config, s->row.source))
                return;
        problems_add_of_source(list, NOTICE_FUNNEL_IMPLAUSIBLE, FAULT, s->row.source, s->row.warning, WALL_NONE);
        if (wall_since(now, audited_until(s)).us > OVERDUE_AFTER.us)
                problems_add_of_source(list, NOTICE_AUDIT_INCOMPLETE, FAULT, s->row.source, s->row.error, WALL_NONE);
}

void audit_watch_add_problems(const AuditWatch *w, Problems *list)
{
        for (size_t i = 0; w->summary && i < w->summary->source_count; i++)
                source_findings_problems(&w->summary->sources[i], *w->config, clock_wall(), list);
}

Problems audit_watch_empty_problem_list(const AuditWatch *w, Arena *arena)
{
        return problems_new(w->summary ? w->summary->problems : NULL,
                            w->summary ? (size_t)w->summary->problem_count : 0, arena);
}

WallTime audit_watch_dismissed_at(const AuditWatch *w, Text source)
{
        for (size_t i = 0; w->summary && i < w->summary->source_count; i++)
                if (text_equal(w->summary->sources[i].row.source, source))
                        return w->summary->sources[i].row.dismissed_at;
        return WALL_NONE;
}

bool audit_watch_html_warning_is_dismissed(const AuditWatch *w, Text channel, Arena *scratch)
{
        return w->summary && audit_html_warning_is_dismissed(w->summary->html_accepted, channel, scratch);
}

void audit_watch_status(const AuditWatch *w, JsonWriter *json)
{
        const SourceFindings *sources;
        const size_t count = audit_watch_sources(w, &sources);
        WallTime audited_at = WALL_NEVER;
        int64_t missing = 0;
        json_field_open(json, "audit", '{');
        json_field_open(json, "sources", '[');
        for (const SourceFindings *s = sources; count > 0 && s < sources + count; s++) {
                missing += s->open.count;
                if (!source_is_configured(w, s))
                        continue;
                audited_at = wall_earlier(audited_at, s->row.audited_at);
                json_object(json, J_TEXT("source", s->row.source), J_TIME("audited_at", s->row.audited_at),
                            J_INTEGER("missing", s->open.count), J_TEXT("warning", s->row.warning),
                            J_TEXT("error", s->row.error));
        }
        json_close(json, ']');
        json_members(json, J_TIME("audited_at", audited_at.us == WALL_NEVER.us ? WALL_NONE : audited_at),
                     J_INTEGER("missing", missing), J_BOOL("running", auditor_is_busy(w->auditor)),
                     J_BOOL("due", w->summary && w->summary->discontinuity > 0));
        json_close(json, '}');
}

void audit_watch_metrics(const AuditWatch *w, Metrics *metrics)
{
        const SourceFindings *sources;
        const size_t count = audit_watch_sources(w, &sources);
        metrics_forget(metrics, METRIC_AUDIT_MISSING);
        metrics_forget(metrics, METRIC_AUDIT_WARNINGS);
        metrics_forget(metrics, METRIC_AUDIT_AGE);
        for (const SourceFindings *s = sources; count > 0 && s < sources + count; s++) {
                if (source_is_configured(w, s) || s->open.count > 0)
                        metrics_set(metrics, METRIC_AUDIT_MISSING, s->row.source, TEXT_NONE, (double)s->open.count);
                if (!source_is_configured(w, s))
                        continue;
                metrics_set(metrics, METRIC_AUDIT_WARNINGS, s->row.source, TEXT_NONE,
                            __builtin_popcount((unsigned)(s->row.warnings & ~s->row.dismissed)));
                metrics_set(metrics, METRIC_AUDIT_AGE, s->row.source, TEXT_NONE,
                            (double)wall_since(clock_wall(), audited_until(s)).us / (double)SPAN_SECOND.us);
        }
}

/* ---- arrivals --------------------------------------------------------------------------------------------------- */

static void offset_marks_store(void *userdata, Session *session, WallTime now UNUSED)
{
        const AuditWatch *w = userdata;
        /* A failure is ignored, because the next marks make up for these. */
        (void)!audit_record_arrivals(session, w->marks.items, w->marks.count);
}

static void on_offset_marks_stored(void *userdata)
{
        AuditWatch *w = userdata;
        w->marks.arena = arena_free(w->marks.arena);
}

/* Stores the end offsets of this instance's partitions: when they first become known, and then at most hourly if
 * they have grown. */
static void end_offsets_sample_if_due(AuditWatch *w, WallTime now)
{
        size_t count = 0;
        int64_t sum = 0;
        for (PartitionView view = { 0 }; intake_partition_next(feed_intake(w->feed), &view);) {
                count += view.end_offset >= 0;
                sum += view.end_offset;
        }
        const bool is_recent = wall_before(w->marks.at, now) && wall_since(now, w->marks.at).us < MARK_EVERY.us;
        if (w->marks.arena || (count == w->marks.count && (sum == w->marks.offset_sum || is_recent)))
                return;
        w->marks.arena = arena_new(4096);
        w->marks.items = arena_array(w->marks.arena, OffsetMark, count);
        w->marks.count = 0;
        w->marks.offset_sum = sum;
        w->marks.at = now;
        for (PartitionView view = { 0 }; intake_partition_next(feed_intake(w->feed), &view) && w->marks.count < count;)
                if (view.end_offset >= 0)
                        w->marks.items[w->marks.count++] = (OffsetMark){ arena_text(w->marks.arena, view.topic),
                                                                         view.partition, now, view.end_offset };
        committer_call(w->committer,
                       (Call){ .run = offset_marks_store, .done = on_offset_marks_stored, .userdata = w });
}

/* ---- automatic audits ------------------------------------------------------------------------------------------- */

static void audited_discontinuity_store(void *userdata, Session *session, WallTime now UNUSED)
{
        const AuditWatch *w = userdata;
        Store *store = session_store(session);
        const Text number = arena_textf(session_scratch(session), "%lld", (long long)w->discontinuity);
        const int r = store_begin(store);
        /* After a failure, the audit simply runs again. */
        (void)!store_end(store, r < 0 ? r : store_meta_set(store, AUDITED_KEY, number));
}

static void automatic_audit_release(void *userdata)
{
        AuditWatch *w = userdata;
        w->request.arena = arena_free(w->request.arena);
}

static void on_audited_discontinuity_stored(void *userdata)
{
        AuditWatch *w = userdata;
        auditor_reload_findings(w->auditor, automatic_audit_release, w);
}

/* Logs the automatic audit's result and schedules the next attempt. Rechecks are spaced so that they take at most 1
 * % of the time. */
static void on_automatic_audit_done(void *userdata)
{
        AuditWatch *w = userdata;
        const AuditReport *report = &w->request.report;
        const MonoTime now = clock_mono();
        const Span rest = { MAX_OF(w->backoff.us, mono_since(now, w->started_at).us * 100) };
        notice_log(NOTICE_AUDIT_DONE, ABOUT_NOTHING, "%zu record%s checked, %lld missing%s", report->records,
                   report->records == 1 ? "" : "s", (long long)report->outcomes[AUDIT_MISSING],
                   report->is_incomplete ? "; incomplete" : "");
        w->retry_at = report->is_incomplete ? mono_add(now, w->backoff) : now;
        w->recheck_at = mono_add(now, rest);
        w->backoff.us = MIN_OF(w->backoff.us * 2, BACKOFF_MAX.us);
        if (report->is_incomplete || w->discontinuity == 0)
                automatic_audit_release(w);
        else
                committer_call(w->committer, (Call){ .run = audited_discontinuity_store,
                                                     .done = on_audited_discontinuity_stored,
                                                     .userdata = w });
}

static bool scheduled_audit_is_due(const AuditWatch *w, const SourceFindings *s, WallTime now)
{
        const Zone *zone = (*w->config)->zone;
        bool has_passed = false;
        for (int hour = FIRST_HOUR; hour < 24; hour += EVERY_HOURS) {
                const Span at = span_times(SPAN_HOUR, hour);
                has_passed |= zone_day(zone, wall_sub(now, at)) != zone_day(zone, wall_sub(audited_until(s), at));
        }
        return has_passed && wall_since(now, s->row.configured_at).us >= SPAN_HOUR.us;
}

static bool settings_change_needs_audit(const SourceFindings *s, WallTime now)
{
        return wall_is_set(s->row.changed_at) && wall_since(now, s->row.changed_at).us >= CHANGE_SETTLES.us;
}

/* Returns whether this instance may start an audit now. While Kafka is unhealthy, which has its own alarm, it gives
 * up the audit duty; but only for an hour, because one broken topic must not stop all audits. */
static bool audit_may_start_or_resign_duty(AuditWatch *w, WallTime now)
{
        Text words;
        const WallTime out_since = feed_figures(w->feed).out_since;
        if (intake_health(feed_intake(w->feed), &words) == KAFKA_OK ||
            (wall_is_set(out_since) && wall_since(now, out_since).us > SPAN_HOUR.us))
                return committer_has_duty(w->committer, DUTY_AUDIT) && !auditor_is_busy(w->auditor);
        committer_resign(w->committer, DUTY_AUDIT);
        return false;
}

static void automatic_audit_start_if_due(AuditWatch *w, const AuditSummary *summary)
{
        const WallTime now = clock_wall();
        const MonoTime mono = clock_mono();
        bool is_nightly = false, is_open = false;
        for (const SourceFindings *s = summary->sources; s < summary->sources + summary->source_count; s++) {
                is_nightly |= source_is_configured(w, s) &&
                              (scheduled_audit_is_due(w, s, now) || settings_change_needs_audit(s, now));
                is_open |= source_is_configured(w, s) && (s->open.count > 0 || s->row.warning.data);
        }
        const bool is_due = is_nightly || w->is_requested || summary->discontinuity > 0,
                   is_new = summary->discontinuity > w->discontinuity;
        if (is_new || (!is_due && !is_open)) {
                w->backoff = BACKOFF_MIN;
                w->retry_at = mono;
                w->recheck_at = mono_add(mono, BACKOFF_MIN);
        }
        if (w->replays != feed_figures(w->feed).replays && is_open) /* a replay may have resolved a finding */
                w->recheck_at = mono;
        w->replays = feed_figures(w->feed).replays;
        if (mono_before(mono, is_due ? w->retry_at : w->recheck_at) || !audit_may_start_or_resign_duty(w, now))
                return;
        w->discontinuity = summary->discontinuity;
        w->started_at = mono;
        w->is_requested = false;
        w->request = (AuditRequest){
                .parameters = { .scope = { .at_least_since = summary->in_doubt_since,
                                           .is_nightly = !is_open && summary->discontinuity == 0 } },
                .arena = arena_new(4096),
                .done = on_automatic_audit_done,
                .userdata = w,
        };
        auditor_submit(w->auditor, &w->request);
}

void audit_watch_tick(AuditWatch *w)
{
        if (atomic_exchange(&w->needs_config_record, false))
                audit_watch_configure(w);
        end_offsets_sample_if_due(w, clock_wall());
        if (w->summary && !w->request.arena)
                automatic_audit_start_if_due(w, w->summary);
}

void audit_watch_start(AuditWatch *w)
{
        w->backoff = BACKOFF_MIN;
        w->auditor = auditor_new(w->feed, score_guesses, summary_reload, w);
        audit_watch_configure(w);
        audit_watch_poll(w);
}

void audit_watch_end(AuditWatch *w)
{
        w->auditor = auditor_free(w->auditor);
        summary_free(w->summary);
        for (AuditSummary *next; w->loading; w->loading = next) {
                next = w->loading->next;
                summary_free(w->loading);
        }
        (void)arena_free(w->request.arena);
        (void)arena_free(w->marks.arena);
}
