/* status.c - how it goes: for the service manager, Prometheus, a load balancer and an administrator. */
#include <math.h>
#include <stdio.h>
#include <systemd/sd-daemon.h>

#include "base/clock.h"
#include "base/memory.h"
#include "parts.h"
#include "store/counts.h"
#include "store/due.h"
#include "store/responses.h"

static KafkaHealth kafka_health(const Service *s)
{
        Text words;
        return intake_health(feed_intake(s->feed), &words);
}

static bool is_healthy(const Service *s, const Problems *problems)
{
        return problems_count(problems, KIND_PROBLEM) == 0 && kafka_health(s) != KAFKA_CONNECTING;
}

/* ---- figures ---------------------------------------------------------------------------------------------------- */

static void answer_count(Service *s, const ResponseInput *input)
{
        if (!input->kept.rule)
                return; /* counted when it was read */
        feed_note_again(s->feed, input);
        const CaseResult *result = &input->result;
        Text outcome = result->kind == CASE_RESULT_REPEATED    ? TEXT("repeated")
                       : result->kind == CASE_RESULT_CHANGED   ? TEXT("changed")
                       : result->kind == CASE_RESULT_ANONYMOUS ? TEXT("anonymous")
                       : result->is_too_old                    ? TEXT("too_old")
                                                               : TEXT("flagged");
        metrics_add(s->metrics, METRIC_RESPONSES, input->kept.response->source->name, outcome, 1);
        if (result->kind == CASE_RESULT_OPENED)
                metrics_add(s->metrics, METRIC_CASES_OPENED, input->kept.rule->name, TEXT_NONE, 1);
}

static void act_count(Service *s, const Act *act)
{
        Text outcome = act->is_repeated ? TEXT("repeated") : act->is_done ? TEXT("done") : TEXT("refused");
        metrics_add(s->metrics, METRIC_ACTS, act->door, outcome, 1);
        if (act->complaint && act->is_done && !act->is_repeated && act->after.responses == 1)
                metrics_add(s->metrics, METRIC_CASES_OPENED, act->after.rule, TEXT_NONE, 1);
        if (act->is_first_contact)
                metrics_observe(s->metrics, METRIC_FIRST_CONTACT, TEXT_NONE, (double)act->contact_took.us / 1e6);
        if (act->record)
                feed_note_act(act);
}

void service_figures_add(Service *s, const Batch *batch)
{
        const BatchCounts *f = &batch->result.figures;
        feed_letters_budget(s->feed, s->overview.counts.dead_letter_bytes, f->dead_dropped);
        for (size_t i = 0; i < batch->input_count; i++) {
                const Input *input = &batch->inputs[i];
                if (input->kind == INPUT_RESPONSE)
                        answer_count(s, &input->response);
                else if (input->kind == INPUT_ACT && !input->act->after.is_drill)
                        act_count(s, input->act);
        }
        for (const Settled *o = f->settled; o; o = o->next)
                metrics_add(s->metrics, METRIC_CASES_OPENED, o->rule->name, TEXT_NONE, 1);
        for (int i = 0; i < MESSAGE_MAX; i++)
                if (f->rungs[i] > 0)
                        metrics_add(s->metrics, METRIC_RUNGS, text_from(message_text((Message)i)), TEXT_NONE,
                                    (double)f->rungs[i]);
        if (f->rung_late_us > 0)
                metrics_observe(s->metrics, METRIC_RUNG_LATENESS, TEXT_NONE, (double)f->rung_late_us / 1e6);
        if (batch->result.commit_took.us > 0)
                metrics_observe(s->metrics, METRIC_STORE_COMMIT, TEXT_NONE, (double)batch->result.commit_took.us / 1e6);
}

/* Each answer counts once: what was flagged when it was read is counted when it is stored, by what it then was. All
 * outcomes of a source are there from the start. */
void service_outcomes_flush(Service *s)
{
        static const struct {
                const char *name;
                RecordClass judged;
        } OUTCOMES[] = {
                { "satisfied", RECORD_SATISFIED }, { "unjudgeable", RECORD_UNCLASSIFIED },
                { "dead", RECORD_UNREADABLE },           { "flagged", RECORD_CLASS_MAX },
                { "repeated", RECORD_CLASS_MAX },        { "too_old", RECORD_CLASS_MAX },
                { "anonymous", RECORD_CLASS_MAX },       { "changed", RECORD_CLASS_MAX },
                { "ignored", RECORD_IGNORED },
        };
        static const char *const ACTS[] = { "done", "repeated", "refused" };
        for (size_t i = 0; s->config->acts && i < COUNT_OF(ACTS); i++)
                metrics_add(s->metrics, METRIC_ACTS, TEXT("kafka"), text_from(ACTS[i]), 0);
        for (size_t i = 0; i < s->config->source_count; i++)
                for (size_t j = 0; j < COUNT_OF(OUTCOMES); j++) {
                        const RecordClass judged = OUTCOMES[j].judged;
                        const int64_t count = judged < RECORD_CLASS_MAX ? feed_judged_take(s->feed, i, judged) : 0;
                        metrics_add(s->metrics, METRIC_RESPONSES, s->config->sources[i].name,
                                    text_from(OUTCOMES[j].name), (double)count);
                        funnel_count_judged(&s->funnel, judged, count);
                }
}

static void lags_set(Service *s)
{
        char number[16];
        metrics_forget(s->metrics, METRIC_CONSUMER_LAG);
        for (PartitionView view = { 0 }; intake_partition_next(feed_intake(s->feed), &view);) {
                (void)snprintf(number, sizeof(number), "%d", view.partition);
                if (view.end_offset >= 0 && view.next_offset >= 0)
                        metrics_set(s->metrics, METRIC_CONSUMER_LAG, view.topic, text_from(number),
                                    (double)MAX_OF(view.end_offset - view.next_offset, INT64_C(0)));
        }
}

static void channels_set(Service *s)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        ChannelView view;
        metrics_forget(s->metrics, METRIC_OUTBOX_MESSAGES);
        for (size_t place = 0; channels_view(s->channels, &place, arena, &view);) {
                if (!view.is_used && view.waiting + view.out == 0)
                        continue;
                metrics_set(s->metrics, METRIC_OUTBOX_MESSAGES, view.name, TEXT_NONE,
                            (double)(view.waiting + view.out));
                metrics_set(s->metrics, METRIC_CHANNEL_UP, view.name, TEXT_NONE, view.failures == 0);
        }
}

static void gauge_set(Service *s, MetricId id, double value)
{
        metrics_set(s->metrics, id, TEXT_NONE, TEXT_NONE, value);
}

/* What was left when the option was taken out waits for nobody. */
static int64_t events_waiting(const Service *s)
{
        return s->config->kafka.events.data ? s->overview.counts.events_out : 0;
}

/* What is too few to say has no series. */
static void recent_set(Service *s)
{
        static const char *const parts[] = { "n", "value", "low", "high" };
        metrics_forget(s->metrics, METRIC_FIGURE);
        for (FigureId id = 0; id < FIGURE_MAX && wall_is_set(s->overview.recent.at); id++) {
                const Figure *f = &s->overview.recent.figures.of[id];
                const double numbers[] = { (double)f->estimate.n, f->estimate.value, f->estimate.low,
                                           f->estimate.high };
                for (size_t i = 0; i < (f->is_enough ? COUNT_OF(parts) : 1); i++)
                        if (isfinite(numbers[i]))
                                metrics_set(s->metrics, METRIC_FIGURE, text_from(FIGURE_KINDS[id].key),
                                            text_from(parts[i]), numbers[i]);
        }
}

/* What all instances read from the one store is said by the first of them, so that a sum is right and an alert comes once. */
static void company_set(Service *s)
{
        static const MetricId OF_THE_STORE[] = { METRIC_CASES,          METRIC_CASES_OVERDUE,  METRIC_OUTBOX_OLDEST,
                                                 METRIC_EVENTS_WAITING, METRIC_EVENTS_OLDEST,  METRIC_RUNGS_HELD,
                                                 METRIC_POISON,         METRIC_DRILL_FAILED,   METRIC_FIGURE,
                                                 METRIC_BACKUP_AGE,     METRIC_INSTANCES,      METRIC_INCONSISTENCIES,
                                                 METRIC_AUDIT_MISSING,  METRIC_AUDIT_WARNINGS, METRIC_AUDIT_AGE };
        const Company *c = &s->overview.company;
        gauge_set(s, METRIC_INSTANCES, (double)c->count);
        gauge_set(s, METRIC_CONFIG_DIFFERS, service_files_differ(s));
        gauge_set(s, METRIC_CLOCK_SKEW, (double)clock_skew().us / 1e6);
        if (c->count > 0 && company_is_self(s, &c->instances[0]) && !committer_trouble(s->committer, NULL)[0])
                return;
        for (size_t i = 0; i < COUNT_OF(OF_THE_STORE); i++)
                metrics_forget(s->metrics, OF_THE_STORE[i]);
}

static void gauges_set(Service *s)
{
        WallTime now = clock_wall();
        const StoreCounts *counts = &s->overview.counts;
        KafkaHealth kafka = kafka_health(s);
        bool is_late = s->overview.arena && counts->oldest_pending.us < now.us;
        const Inconsistencies *found = &s->overview.consistency.found;
        metrics_set(s->metrics, METRIC_INCONSISTENCIES, TEXT("cases_without_step"), TEXT_NONE,
                    (double)found->cases_without_step);
        metrics_set(s->metrics, METRIC_INCONSISTENCIES, TEXT("steps_overdue"), TEXT_NONE, (double)found->steps_overdue);
        metrics_set(s->metrics, METRIC_INCONSISTENCIES, TEXT("steps_too_far"), TEXT_NONE, (double)found->too_far.count);
        metrics_set(s->metrics, METRIC_INCONSISTENCIES, TEXT("deliveries_without_attempt"), TEXT_NONE,
                    (double)found->deliveries_without_attempt);
        gauge_set(s, METRIC_CASES_OVERDUE, (double)counts->overdue);
        gauge_set(s, METRIC_OUTBOX_OLDEST, is_late ? (double)(now.us - counts->oldest_pending.us) / 1e6 : 0);
        gauge_set(s, METRIC_EVENTS_WAITING, (double)events_waiting(s));
        gauge_set(s, METRIC_EVENTS_OLDEST,
                  events_waiting(s) > 0 ? (double)(now.us - counts->events_since.us) / 1e6 : 0);
        gauge_set(s, METRIC_RELOAD_SUCCESSFUL, !s->reload_failed);
        gauge_set(s, METRIC_BACKUP_AGE, backup_age(&s->maintenance, now));
        gauge_set(s, METRIC_RUNGS_HELD, (double)s->clock.cases_held);
        gauge_set(s, METRIC_KAFKA_UP, kafka == KAFKA_OK);
        gauge_set(s, METRIC_POISON, (double)counts->poison);
        gauge_set(s, METRIC_DRILL_FAILED, s->overview.drill.fault.data != NULL);
        gauge_set(s, METRIC_DEATHS, (double)feed_figures(s->feed).deaths);
        gauge_set(s, METRIC_STORE_UP, committer_trouble(s->committer, NULL)[0] == '\0');
        metrics_set(s->metrics, METRIC_BUILD_INFO, TEXT(CLOSEDLOOP_VERSION), TEXT_NONE, 1);
        for (CaseState state = CASE_OPEN; state < CASE_STATE_MAX; state++)
                metrics_set(s->metrics, METRIC_CASES, text_from(case_state_text(state)), TEXT_NONE,
                            (double)counts->cases[state]);
        for (KafkaHealth health = 0; health < KAFKA_HEALTH_MAX; health++)
                metrics_set(s->metrics, METRIC_KAFKA_HEALTH, text_from(KAFKA_HEALTHS[health].text), TEXT_NONE,
                            kafka == health);
        metrics_forget(s->metrics, METRIC_SOURCE_MISFITS);
        for (size_t i = 0; i < s->config->source_count; i++)
                metrics_set(s->metrics, METRIC_SOURCE_MISFITS, s->config->sources[i].name, TEXT_NONE,
                            (double)feed_misfit_count(s->feed, i));
        audit_watch_metrics(&s->audit, s->metrics);
        recent_set(s);
        lags_set(s);
        channels_set(s);
        if (service_is_shared(s))
                company_set(s);
}

static void on_metrics(void *userdata, WebRequest *r)
{
        Service *s = userdata;
        Buffer b = buffer_in(r->arena);
        const Problems problems = service_problems(s, r->arena);
        service_outcomes_flush(s);
        gauges_set(s);
        gauge_set(s, METRIC_HEALTHY, is_healthy(s, &problems));
        problems_set_metrics(&problems, s->metrics);
        metrics_write(s->metrics, &b);
        web_answer(r, 200, "text/plain; version=0.0.4; charset=utf-8", buffer_text(&b), NULL);
}

/* ---- health ----------------------------------------------------------------------------------------------------- */

static void on_alive(void *userdata UNUSED, WebRequest *r)
{
        web_answer(r, 200, WEB_PLAIN, TEXT("ok\n"), NULL);
}

static bool is_ready(const Service *s, Buffer *words)
{
        Text kafka_words = TEXT_NONE;
        KafkaHealth kafka = intake_health(feed_intake(s->feed), &kafka_words);
        const char *store = committer_trouble(s->committer, NULL);
        if (store[0]) {
                buffer_putf(words, "store: %s\n", store);
                return false;
        }
        if (kafka == KAFKA_OK)
                buffer_put_literal(words, "ok\n");
        else
                buffer_putf(words, "kafka: %s: " TEXT_F "\n", KAFKA_HEALTHS[kafka].text, TEXT_ARG(kafka_words));
        return feed_is_ready(s->feed) && !s->is_stopping;
}

/* The words say why. No secrets. */
static void on_ready(void *userdata, WebRequest *r)
{
        Buffer words = buffer_in(r->arena);
        unsigned status = is_ready(userdata, &words) ? 200 : 503;
        web_answer(r, status, WEB_PLAIN, buffer_text(&words), NULL);
}

static void on_other(void *userdata UNUSED, WebRequest *r)
{
        web_answer(r, 404, WEB_PLAIN, TEXT("not found; try /healthz, /readyz or /metrics\n"), NULL);
}

const WebRoute SERVICE_PAGES[] = {
        { "/healthz", .answer = on_alive },
        { "/readyz", .answer = on_ready },
        { "/metrics", .answer = on_metrics },
        { "/", .answer = on_other },
        { NULL },
};

typedef struct Lag {
        int64_t answers, acts;
        size_t partitions, unknown;
} Lag;

/* w: writes each partition that has a place; NULL: none. */
static Lag lag_find(const Service *s, JsonWriter *w)
{
        Lag lag = { 0 };
        const Source *acts = s->config->acts;
        for (PartitionView view = { 0 }; intake_partition_next(feed_intake(s->feed), &view);) {
                int64_t *behind = acts && text_equal(view.topic, acts->topic) ? &lag.acts : &lag.answers;
                lag.partitions++;
                if (view.end_offset < 0 || view.next_offset < 0)
                        lag.unknown++;
                else
                        *behind += MAX_OF(view.end_offset - view.next_offset, INT64_C(0));
                if (w && view.next_offset >= 0)
                        json_object(w, J_TEXT("topic", view.topic), J_INTEGER("partition", view.partition),
                                    J_INTEGER("next_offset", view.next_offset),
                                    J_INTEGER("end_offset", view.end_offset));
        }
        return lag;
}

/* STATUS= of systemctl status: one line. */
void service_notify(Service *s, const char *state)
{
        const Lag lag = lag_find(s, NULL);
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Buffer b = buffer_in(arena);
        buffer_putf(&b, "%s\nSTATUS=Kafka %s, ", state, KAFKA_HEALTHS[kafka_health(s)].text);
        buffer_put_count(&b, (int64_t)lag.partitions, "partition");
        buffer_put_literal(&b, ", ");
        buffer_put_count(&b, lag.answers, "record");
        buffer_put_literal(&b, " behind; ");
        buffer_put_count(&b, s->overview.counts.cases[CASE_OPEN], "case");
        buffer_putf(&b, " open, %lld overdue; ", (long long)s->overview.counts.overdue);
        buffer_put_count(&b, (int64_t)channels_load(s->channels).count, "message");
        const char *store = committer_trouble(s->committer, NULL);
        buffer_putf(&b, " pending%s%s%s", s->clock.doubt.is_open ? "; CLOCK MAY BE WRONG, escalations are held" : "",
                    store[0] ? "; DATABASE: " : "", store);
        uint64_t words = text_hash(buffer_text(&b));
        if (words != s->notified)
                (void)sd_notify(0, buffer_text(&b).data);
        s->notified = words;
}

/* ---- closedloopctl status --------------------------------------------------------------------------------------- */

static void kafka_status(Service *s, JsonWriter *w)
{
        Text words = TEXT_NONE;
        KafkaHealth health = intake_health(feed_intake(s->feed), &words);
        json_field_open(w, "kafka", '{');
        json_members(w, J_WORD("health", KAFKA_HEALTHS[health].text), J_TEXT("words", words));
        json_field_open(w, "partitions", '[');
        const Lag lag = lag_find(s, w);
        json_close(w, ']');
        FeedFigures figures = feed_figures(s->feed);
        json_members(w, J_INTEGER("partitions_unknown", lag.unknown), J_INTEGER("lag", lag.answers),
                     J_TEXT("acts", s->config->acts ? s->config->acts->topic : TEXT_NONE),
                     J_INTEGER("acts_lag", lag.acts), J_TEXT("cluster", figures.cluster),
                     J_INTEGER("gaps", figures.gaps), J_INTEGER("gap_records", figures.gap_records),
                     J_INTEGER("undecided", committer_answers(s->committer)));
        json_close(w, '}');
}

static void cases_status(Service *s, JsonWriter *w)
{
        const StoreCounts *c = &s->overview.counts;
        json_field_open(w, "cases", '{');
        for (int state = CASE_OPEN; state < CASE_STATE_MAX; state++)
                json_field_integer(w, case_state_text((CaseState)state), c->cases[state]);
        json_field_integer(w, "overdue", c->overdue);
        json_close(w, '}');
        json_members(w, J_INTEGER("dead_letters", c->dead_letters),
                     J_INTEGER("dead_letter_bytes", c->dead_letter_bytes),
                     J_BOOL("paused_by_dead_letters", feed_figures(s->feed).is_full),
                     J_INTEGER("events_waiting", events_waiting(s)), J_TIME("events_since", c->events_since));
}

static void recent_status(const Service *s, const Notation *notation, JsonWriter *w)
{
        if (!wall_is_set(s->overview.recent.at))
                return;
        json_field_open(w, "figures", '{');
        json_field_time(w, "at", s->overview.recent.at);
        for (FigureId id = 0; id < FIGURE_MAX; id++) {
                json_key(w, FIGURE_KINDS[id].key);
                figure_write(w, &s->overview.recent.figures, id, notation);
        }
        json_close(w, '}');
}

static void anonymous_status(const Service *s, JsonWriter *w)
{
        int64_t answers = 0;
        json_field_open(w, "anonymous", '[');
        for (int i = 0; i < s->overview.anonymous_count; i++) {
                const AnonymousRow *row = &s->overview.anonymous[i];
                json_object(w, J_TEXT("source", row->source), J_TEXT("territory", row->territory),
                            J_INTEGER("answers", row->answers), J_TIME("last_at", row->last_at));
                answers += row->answers;
        }
        json_close(w, ']');
        json_field_integer(w, "anonymous_answers", answers);
}

static void routing_status(const Service *s, const char *key, NoticeId notice, JsonWriter *w, Arena *arena)
{
        json_field_open(w, key, '[');
        for (size_t i = 0; i < s->config->source_count; i++) {
                Text words = feed_misfits(s->feed, i, notice, arena);
                if (words.len > 0)
                        json_object(w, J_TEXT("source", s->config->sources[i].name), J_TEXT("words", words));
        }
        json_close(w, ']');
}

static void channel_load_write(JsonWriter *w, const ChannelView *view)
{
        json_object(w, J_TEXT("channel", view->name), J_INTEGER("waiting", view->waiting), J_INTEGER("out", view->out));
}

static void channel_health_write(JsonWriter *w, const ChannelView *view)
{
        json_open(w, '{');
        json_members(w, J_TEXT("channel", view->name), J_BOOL("works", view->failures == 0));
        if (view->failures > 0) {
                json_members(w, J_INTEGER("failures", view->failures), J_TIME("since", view->failing_since),
                             J_TEXT("words", view->detail));
        }
        json_close(w, '}');
}

static void channels_write(Service *s, JsonWriter *w, Arena *arena, void (*write)(JsonWriter *, const ChannelView *))
{
        ChannelView view;
        json_field_open(w, "channels", '[');
        for (size_t place = 0; channels_view(s->channels, &place, arena, &view);)
                if (view.is_used || view.waiting + view.out > 0)
                        write(w, &view);
        json_close(w, ']');
}

static void outbox_status(Service *s, JsonWriter *w, Arena *arena)
{
        json_field_open(w, "outbox", '{');
        json_members(w, J_INTEGER("pending", s->overview.counts.deliveries_pending),
                     J_INTEGER("failed", s->overview.counts.deliveries_failed),
                     J_INTEGER("on_their_way", (int64_t)channels_load(s->channels).count));
        channels_write(s, w, arena, channel_load_write);
        json_close(w, '}');
        const char *telegram = telegram_door_state(s->telegram);
        json_members(w, J_WORD("inbox", mail_door_state(s->mail)),
                     J_WORD("chats", telegram ? telegram : slack_socket_state(s->slack)));
}

static void times_status(Service *s, JsonWriter *w)
{
        int64_t up = wall_since(clock_wall(), s->started_at).us / 1000000;
        json_members(w, J_TEXT("version", TEXT(CLOSEDLOOP_VERSION)), J_INTEGER("uptime_seconds", up),
                     J_INTEGER("answers_read", feed_figures(s->feed).answers),
                     J_INTEGER("records_read", feed_figures(s->feed).records),
                     J_INTEGER("memory_limit", memory_limit()), J_TIME("configuration_loaded_at", s->reloaded_at),
                     J_BOOL("last_reload_successful", !s->reload_failed));
}

static void restore_status(const Service *s, JsonWriter *w, Arena *arena)
{
        enum {
                SHOWN_DAYS = 3 /* over a weekend */
        };
        const Discontinuity own = feed_figures(s->feed).restore; /* the overview is up to a second behind */
        const Discontinuity *restore = own.number > s->overview.restore.number ? &own : &s->overview.restore;
        json_key(w, "restore");
        if (wall_is_set(restore->at) && wall_since(clock_wall(), restore->at).us < SHOWN_DAYS * SPAN_DAY.us)
                json_object(w, J_TIME("at", restore->at), J_TIME("since", restore->since),
                            J_TEXT("words", restore_text(s->config, restore, arena)));
        else
                json_put_null(w);
}

/* As it was installed, or for a rehearsal: easily forgotten. */
static bool all_is_shadow(const RouteTable *routes)
{
        for (size_t i = 0; i < routes->count; i++)
                if (!routes->routes[i].is_shadow)
                        return false;
        return true;
}

bool service_status(Service *s, bool is_for_programs, JsonWriter *w, Arena *arena)
{
        const char *store = committer_trouble(s->committer, NULL);
        const Problems problems = service_problems(s, arena);
        problems_write_status(&problems, w);
        json_members(w, J_BOOL("starting", kafka_health(s) == KAFKA_CONNECTING),
                     J_BOOL("all_shadow", all_is_shadow(&s->config->routes)));
        times_status(s, w);
        json_field_text(w, "installation", s->backend.installation);
        restart_needed_write(w, restart_keys(s, s->own, arena));
        company_status(s, w);
        kafka_status(s, w);
        json_field_text(w, "store", text_from(store[0] ? store : "ok"));
        check_status(&s->maintenance, w);
        backup_status(&s->maintenance, w);
        restore_status(s, w, arena);
        clock_status(&s->clock, w);
        cases_status(s, w);
        funnel_status(&s->overview.funnel, w);
        webhooks_status(s->webhooks, w);
        poll_status(s, w);
        audit_watch_status(&s->audit, w);
        recent_status(s, &(Notation){ NULL, s->config->reports.currency, is_for_programs }, w);
        anonymous_status(s, w);
        routing_status(s, "unknown_territories", NOTICE_TERRITORY_UNKNOWN, w, arena);
        routing_status(s, "unknown_owners", NOTICE_OWNER_UNKNOWN, w, arena);
        json_field_integer(w, "silences", (int64_t)s->overview.silences);
        json_field_time(w, "drill_passed_at", s->overview.drill.told_at);
        outbox_status(s, w, arena);
        channels_write(s, w, arena, channel_health_write);
        return is_healthy(s, &problems);
}
