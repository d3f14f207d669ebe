#include "config/source_poll.h"

#include <inttypes.h>

#include "config/loader.h"
#include "config/outbound.h"
#include "text/sink.h"

static const char *const TAGS[] = { "since", "since_plain", "since_epoch", "since_epoch_ms" };

/* Spaces are allowed in the option, because filters and queries are unreadable without them. */
Text source_poll_url(const SourcePoll *poll, WallTime since, Arena *arena)
{
        char digits[ISO8601_BYTES];
        const Text plain = sink_url(arena, (Text){ wall_format(since, digits).data, strlen("2026-12-01T08:00:00") });
        const int64_t seconds = since.us / SPAN_SECOND.us;
        const Text values[COUNT_OF(TAGS)] = { arena_join(arena, plain, TEXT("Z")), plain,
                                              arena_textf(arena, "%" PRId64, seconds),
                                              arena_textf(arena, "%" PRId64, seconds * 1000) };
        return url_spaces_escape(mustache_render(poll->http.url_template, values, arena, SIZE_MAX), arena);
}

bool config_has_polls(const Config *config)
{
        for (size_t i = 0; i < config->source_count; i++)
                if (config->sources[i].poll)
                        return true;
        return false;
}

static void url_read(Loader *l, Setting *group, SourcePoll *poll)
{
        Channel *http = &poll->http;
        Setting *setting = setting_child(group, "url");
        if (!setting || setting->is_bad || !secret_read(l, group, "url", &http->url_secret))
                return;
        const bool is_secret = http->url_secret.kind != SECRET_NONE;
        Mustache *template;
        TextFault fault;
        http->url = arena_text(l->arena, is_secret ? http->url_secret.value : setting->text);
        setting_note_hidden(setting, http->url);
        if (!is_secret) /* Mask the URL: -T prints this setting, and some platforms take a key in the query. */
                setting->text = arena_textf(l->arena, TEXT_F "/***", TEXT_ARG(url_origin(http->url)));
        if (mustache_compile(l->arena, http->url, TAGS, COUNT_OF(TAGS), &template, &fault) < 0) {
                setting_error(l, setting, "poll.url: " TEXT_F, TEXT_ARG(fault.message));
                return;
        }
        http->url_template = template;
        const Text url = source_poll_url(poll, WALL_NONE, l->scratch);
        if (loader_check_url(l, setting, "poll.url", url, http->allows_plain_http))
                loader_check_private(l, group, http->proxy, url);
}

static void http_read(Loader *l, Setting *group, SourcePoll *poll)
{
        static const ChannelDriver NO_DRIVER = { 0 };
        const Setting *rate_limit = setting_get(group, "rate_limit");
        poll->http = (Channel){
                .driver = &NO_DRIVER,
                .allows_private_network = setting_flag(group, "private_network"),
                .allows_plain_http = setting_flag(group, "plain_http"),
                .timeout = setting_span(group, "timeout"),
                .rate_messages = (int)setting_integer(rate_limit, "requests"),
                .rate_window = setting_span(rate_limit, "per"),
                .proxy = loader_proxy(l, group),
                .oauth = loader_oauth(l, group),
                .ca_file = loader_setting_path(l, group, "ca_file"),
        };
        url_read(l, group, poll);
        channel_login_read(l, group, &poll->http);
        channel_token_read(l, group, &poll->http);
        channel_headers_read(l, group, &poll->http);
}

static const Path *path_read(Loader *l, const Setting *group, const char *name)
{
        const Setting *setting = setting_get(group, name);
        if (!setting)
                return NULL;
        Path *path = arena_new_of(l->arena, Path);
        TextFault fault;
        path->text = setting->text;
        if (!text_is(setting->text, ".") && path_parse(l->arena, setting->text, path, &fault) < 0)
                setting_error(l, setting, "poll.%s: " TEXT_F "%s", name, TEXT_ARG(fault.message),
                              report_caret(l->scratch, setting->text, fault.offset));
        return path;
}

void load_source_poll(Loader *l, const Setting *group, Source *source)
{
        if (!setting_get(group, "poll"))
                return;
        Setting *written = setting_child(group, "poll");
        SourcePoll *poll = arena_new_of(l->arena, SourcePoll);
        http_read(l, written, poll);
        poll->every = setting_span(written, "every");
        poll->overlap = setting_span(written, "overlap");
        poll->items = path_read(l, written, "items");
        poll->next = path_read(l, written, "next");
        poll->more = path_read(l, written, "more");
        poll->next_parameter = setting_text(written, "next_parameter");
        if (poll->next_parameter.data && !setting_child(written, "next"))
                setting_error(l, written, "poll.next_parameter requires poll.next, the path of the next page's token");
        poll->query_hash = (int64_t)text_hash(
                arena_textf(l->scratch, TEXT_F "\n" TEXT_F "\n" TEXT_F "\n" TEXT_F, TEXT_ARG(poll->http.url),
                            TEXT_ARG(setting_text(written, "items")), TEXT_ARG(setting_text(written, "next")),
                            TEXT_ARG(setting_text(group, "start"))));
        source->poll = poll;
}
