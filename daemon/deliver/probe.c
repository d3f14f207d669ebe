#include "deliver/probe.h"

#include <curl/curl.h>

#include "deliver/answer.h"

typedef struct Probe {
        const Channel *channel;
        Arena *arena;
        Text words;
        bool is_over, is_reached;
} Probe;

static void on_answer(void *userdata, Exchange *x, const Reply *answer)
{
        Probe *p = userdata;
        Fate fate;
        p->is_over = true;
        p->is_reached = answer->fault == FAULT_NONE && answer->status == 0;
        answer_judge(answer, p->channel, WALL_NONE, p->arena, &fate);
        p->words = p->is_reached ? TEXT("") : arena_text(p->arena, text_from(fate.detail));
        transport_close(x);
}

bool channel_probe(const Channel *channel, Span patience, Arena *arena, Text *ret_words)
{
        Channel way = *channel;
        Probe probe = { .channel = channel, .arena = arena, .words = TEXT("could not start connecting") };
        sd_event *event = NULL;
        Transport *transport = NULL;
        way.timeout = patience;
        if (sd_event_new(&event) >= 0 && transport_new(event, on_answer, &probe, &transport) >= 0) {
                Exchange *x = transport_open(transport, &way);
                x->url = way.target;
                x->only_connects = true;
                transport_start(x);
                while (!probe.is_over && sd_event_run(event, UINT64_MAX) >= 0)
                        ;
        }
        (void)transport_free(transport);
        (void)sd_event_unref(event);
        *ret_words = probe.words;
        return probe.is_reached;
}

Text channel_library(Arena *arena)
{
        const curl_version_info_data *curl = curl_version_info(CURLVERSION_NOW);
        return arena_textf(arena, "libcurl %s, %s", curl->version, curl->ssl_version ? curl->ssl_version : "no TLS");
}
