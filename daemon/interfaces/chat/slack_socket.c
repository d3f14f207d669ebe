#include "chat/slack_socket.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/job_thread.h"
#include "base/notice.h"
#include "case/retry.h"
#include "channels/receiver.h"
#include "chat/press.h"
#include "deliver/fetch.h"
#include "text/sink.h"
#include "websocket.h"

enum {
        ENVELOPES_MAX = 256, /* The limit on envelopes in progress. Further ones are not acknowledged. */
        STOP_SECONDS_MAX = 5,
        STABLE_SECONDS = 10,      /* A connection that ends sooner than this counts as a failure. */
        QUICK_RECONNECTS_MAX = 3, /* After this many failures in a row, reconnecting is delayed. */
};

/* One attempt to connect. Only the worker thread may use it while the attempt runs. */
typedef struct SlackAttempt {
        Arena *arena;
        Config *config;
        const Channel *channel;
        WebSocket *socket; /* The new connection, or NULL if the attempt failed with `error`. */
        Text error;
        Span retry_after;
} SlackAttempt;

typedef struct SlackApp {
        SlackSocket *owner;
        struct SlackApp *next;
        Config *config;
        /* NULL if a reload has removed the channel. The app is then freed when its connection attempt ends. */
        const Channel *channel;
        SlackAttempt attempt;
        WebSocket *socket;
        WebSocket *draining; /* The previous connection, which is read until Slack closes it. */
        bool is_expiring;    /* `socket` is about to be replaced. */
        MonoTime stable_at;
        sd_event_source *timer;
        int failures;
        char error[512];
} SlackApp;

typedef struct SlackEnvelope {
        SlackSocket *owner;
        struct SlackEnvelope *next;
        WebSocket *socket; /* The connection that delivered it; NULL if that has since closed. */
        Text id;
        Press press;
} SlackEnvelope;

struct SlackSocket {
        sd_event *event;
        const Backend *backend;
        JobThread *thread;
        atomic_bool is_cancelled;
        SlackApp *apps;
        SlackEnvelope *envelopes;
        size_t envelope_count;
};

/* ---- Connecting, outside the event loop ---- */

static void connection_attempt_run(SlackAttempt *a, const atomic_bool *is_cancelled)
{
        const Channel *channel = a->channel;
        const HttpRequest request = {
                .method = TEXT("POST"),
                .url = receiver_method(channel, "apps.connections.open", a->arena),
                .headers = TEXT("content-type: application/x-www-form-urlencoded\r\n"),
                .body = TEXT(""),
                .bearer = channel->app_token.value,
                .proxy = channel->proxy,
                .ca_file = channel->ca_file,
                .allows_private_network = channel->allows_private_network,
                .allows_plain_http = channel->allows_plain_http,
                .is_cancelled = is_cancelled,
        };
        HttpResponse response;
        const JsonValue *root = NULL;
        if (http_fetch(&request, a->arena, &response) < 0) {
                a->error = response.error;
                return;
        }
        a->retry_after = response.retry_after;
        (void)json_read_in(a->arena, response.body, &root);
        Text url = json_text(json_get(root, TEXT("url"))), error = json_text(json_get(root, TEXT("error")));
        if (url.data)
                a->socket = websocket_connect(channel, url, is_cancelled, a->arena, &a->error);
        else if (response.status == 200 && error.data)
                a->error = arena_join(a->arena, TEXT("apps.connections.open: "), error,
                                      TEXT(" (app_token must be an app-level token with the scope connections:write)"));
        else
                a->error = arena_textf(a->arena, "apps.connections.open: HTTP %d " TEXT_F, response.status,
                                       TEXT_ARG(error));
}

static void connection_attempt_clear(SlackAttempt *a)
{
        (void)websocket_free(a->socket);
        (void)config_unref(a->config);
        (void)arena_free(a->arena);
        *a = (SlackAttempt){ 0 };
}

bool slack_socket_probe(const Channel *channel, Arena *arena, Text *reterr_message)
{
        SlackAttempt a = { .arena = arena, .channel = channel };
        connection_attempt_run(&a, NULL);
        if (!a.socket) {
                *reterr_message = sink_log(arena, a.error);
                return false;
        }
        (void)websocket_free(a.socket);
        return true;
}

/* ---- envelopes --------------------------------------------------------------------------------------------------- */

static void envelope_unlink_and_free(SlackSocket *s, SlackEnvelope *e)
{
        SlackEnvelope **at = &s->envelopes;
        while (*at != e)
                at = &(*at)->next;
        *at = e->next;
        s->envelope_count--;
        press_abandon(&e->press);
        (void)arena_free(e->press.arena);
}

/* Acknowledges the envelope, unless the action could not be stored. Without an acknowledgement, Slack shows the user
 * that the press failed. */
static void on_press_done(Press *p)
{
        SlackEnvelope *e = p->userdata;
        if (e->socket && !p->reply.is_put_off) {
                Buffer b = buffer_in(p->arena);
                JsonWriter w = json_writer(&b);
                json_object(&w, J_TEXT("envelope_id", e->id));
                websocket_send(e->socket, buffer_text(&b));
        }
        envelope_unlink_and_free(e->owner, e);
}

/* Processes the button press in an envelope, and takes ownership of the arena. A payload without a closedloopd
 * button is only acknowledged. */
static void envelope_process(SlackSocket *s, WebSocket *socket, Text id, const JsonValue *payload, Arena *arena)
{
        SlackEnvelope *e = arena_new_of(arena, SlackEnvelope);
        *e = (SlackEnvelope){ .owner = s, .next = s->envelopes, .socket = socket, .id = id };
        e->press = (Press){
                .backend = s->backend, .arena = arena, .route = REPLIES_BY_EVENT, .done = on_press_done, .userdata = e
        };
        s->envelopes = e;
        s->envelope_count++;
        press_take_slack(&e->press, payload);
}

static WebSocket *socket_close(const SlackSocket *s, WebSocket *socket)
{
        for (SlackEnvelope *e = s->envelopes; e; e = e->next)
                if (e->socket == socket)
                        e->socket = NULL;
        return websocket_free(socket);
}

/* ---- The connection of one Slack app ---- */

static void app_free(SlackSocket *s, SlackApp *app)
{
        SlackApp **at = &s->apps;
        while (*at != app)
                at = &(*at)->next;
        *at = app->next;
        connection_attempt_clear(&app->attempt);
        (void)socket_close(s, app->socket);
        (void)socket_close(s, app->draining);
        (void)sd_event_source_disable_unref(app->timer);
        (void)config_unref(app->config);
        free(app);
}

static void app_schedule_connect(const SlackApp *app, Span delay)
{
        must(sd_event_source_set_time_relative(app->timer, (uint64_t)delay.us) >= 0);
        must(sd_event_source_set_enabled(app->timer, SD_EVENT_ONESHOT) >= 0);
}

/* Records a connection failure and schedules a retry. Buttons do not work while the app is disconnected, so the
 * delay is at most a minute, or an hour if Slack has sent Retry-After. */
static void app_record_failure_and_retry(SlackApp *app, Text error, Span retry_after)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Text name = app->channel->name, shown = sink_log(arena, error);
        bool is_new = !app->error[0];
        (void)snprintf(app->error, sizeof(app->error), "channel \"" TEXT_F "\": Socket Mode: " TEXT_F, TEXT_ARG(name),
                       TEXT_ARG(shown));
        if (is_new)
                notice_log(NOTICE_ANSWERS_UNREACHABLE, about_channel(name), "%s", app->error);
        Span delay = retry_after.us > 0 ? retry_after : retry_pause(app->failures);
        Span delay_max = retry_after.us > 0 ? SPAN_HOUR : SPAN_MINUTE;
        app->failures++;
        app_schedule_connect(app, (Span){ MIN_OF(delay.us, delay_max.us) });
}

/* Schedules a new connection. Slack replaces connections every few hours, so a disconnect is reported as an error
 * only if it keeps happening or Socket Mode is disabled. */
static void app_schedule_reconnect(SlackApp *app, Text reason)
{
        if (app->is_expiring)
                return;
        app->is_expiring = true;
        if (!mono_before(clock_mono(), app->stable_at))
                app->failures = 0;
        if (text_is(reason, "link_disabled")) {
                app_record_failure_and_retry(app, TEXT("link_disabled (turn Socket Mode on in the app's settings)"),
                                             SPAN_ZERO);
        } else if (app->failures >= QUICK_RECONNECTS_MAX) {
                app_record_failure_and_retry(app, reason, SPAN_ZERO);
        } else {
                app->failures++;
                app_schedule_connect(app, SPAN_ZERO);
        }
}

static void on_text(void *userdata, WebSocket *socket, Text text)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16384);
        SlackApp *app = userdata;
        const JsonValue *root = NULL;
        if (!app->channel || json_read_in(arena, arena_text(arena, text), &root) != JSON_FAULT_NONE)
                return;
        Text type = json_text(json_get(root, TEXT("type"))), id = json_text(json_get(root, TEXT("envelope_id")));
        if (text_is(type, "hello") && app->error[0]) {
                notice_log(NOTICE_ANSWERS_AGAIN, about_channel(app->channel->name), "channel \"" TEXT_F "\"",
                           TEXT_ARG(app->channel->name));
                app->error[0] = '\0';
        } else if (text_is(type, "disconnect") && socket == app->socket) {
                app_schedule_reconnect(app, json_text(json_get(root, TEXT("reason"))));
        } else if (id.data && app->owner->envelope_count < ENVELOPES_MAX) {
                envelope_process(app->owner, socket, id, json_get(root, TEXT("payload")), steal(arena));
        }
}

static void on_close(void *userdata, WebSocket *socket, const char *reason)
{
        SlackApp *app = userdata;
        notice_debug("Slack Socket Mode: %s", reason);
        if (socket == app->draining) {
                app->draining = socket_close(app->owner, socket);
                return;
        }
        app->socket = socket_close(app->owner, socket);
        if (app->channel)
                app_schedule_reconnect(app, text_from(reason));
}

static void app_switch_to_socket(SlackApp *app, WebSocket *socket)
{
        (void)socket_close(app->owner, app->draining);
        app->draining = app->socket;
        app->socket = socket;
        app->is_expiring = false;
        app->stable_at = mono_add(clock_mono(), span_times(SPAN_SECOND, STABLE_SECONDS));
        int r = websocket_start(socket, app->owner->event, (WebSocketHandler){ on_text, on_close, app });
        if (r < 0)
                on_close(app, socket, strerror(-r));
}

static void connection_job_run(void *userdata)
{
        SlackApp *app = userdata;
        connection_attempt_run(&app->attempt, &app->owner->is_cancelled);
}

static void on_connection_job_done(void *userdata)
{
        SlackApp *app = userdata;
        SlackAttempt *a = &app->attempt;
        if (!app->channel) {
                app_free(app->owner, app);
                return;
        }
        if (a->socket)
                app_switch_to_socket(app, steal(a->socket));
        else
                app_record_failure_and_retry(app, a->error, a->retry_after);
        connection_attempt_clear(a);
}

static int on_connect_timer(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        SlackApp *app = userdata;
        SlackSocket *s = app->owner;
        if (app->attempt.arena || (app->socket && !app->is_expiring))
                return 0;
        int r = s->thread ? 0 : job_thread_new(s->event, "slack", 0, &s->thread);
        if (r < 0) {
                app_record_failure_and_retry(app, text_from(strerror(-r)), SPAN_ZERO);
                return 0;
        }
        app->attempt =
                (SlackAttempt){ .arena = arena_new(4096), .config = config_ref(app->config), .channel = app->channel };
        job_thread_add(s->thread, (Job){ connection_job_run, on_connection_job_done, app });
        return 0;
}

/* ---- configuration ----------------------------------------------------------------------------------------------- */

static SlackApp *app_find_or_create(SlackSocket *s, const Channel *channel)
{
        for (SlackApp *app = s->apps; app; app = app->next)
                if (app->channel && text_equal(app->channel->app_token.value, channel->app_token.value) &&
                    text_equal(app->channel->url, channel->url))
                        return app;
        SlackApp *app = calloc(1, sizeof(*app));
        must(app != NULL);
        *app = (SlackApp){ .owner = s, .next = s->apps };
        must(sd_event_add_time(s->event, &app->timer, CLOCK_MONOTONIC, UINT64_MAX, 1000, on_connect_timer, app) >= 0);
        s->apps = app;
        return app;
}

/* A working connection survives a reload; a failing one is retried at once. */
void slack_socket_configure(SlackSocket *s)
{
        Config *config = *s->backend->config;
        for (size_t i = 0; i < config->channel_count; i++) {
                const Channel *channel = &config->channels[i];
                if (channel->app_token.value.len == 0)
                        continue;
                SlackApp *app = app_find_or_create(s, channel);
                (void)config_unref(app->config);
                app->config = config_ref(config);
                app->channel = channel;
                app->failures = 0;
                app_schedule_connect(app, SPAN_ZERO);
        }
        for (SlackApp *app = s->apps, *next; app; app = next) {
                next = app->next;
                if (app->config == config)
                        continue;
                app->channel = NULL;
                if (!app->attempt.arena)
                        app_free(s, app);
        }
}

const char *slack_socket_state(const SlackSocket *s)
{
        for (const SlackApp *app = s ? s->apps : NULL; app; app = app->next)
                if (app->channel && app->error[0])
                        return app->error;
        return NULL;
}

SlackSocket *slack_socket_new(sd_event *event, const Backend *backend)
{
        SlackSocket *s = calloc(1, sizeof(*s));
        must(s != NULL);
        s->event = event;
        s->backend = backend;
        slack_socket_configure(s);
        return s;
}

SlackSocket *slack_socket_free(SlackSocket *s)
{
        if (!s)
                return NULL;
        s->is_cancelled = true;
        if (!job_thread_stop(s->thread, span_times(SPAN_SECOND, STOP_SECONDS_MAX)))
                return NULL; /* Leak s: the thread still uses it, and the process is about to exit. */
        while (s->envelopes)
                envelope_unlink_and_free(s, s->envelopes);
        while (s->apps)
                app_free(s, s->apps);
        free(s);
        return NULL;
}
