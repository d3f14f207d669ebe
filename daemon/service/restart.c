/* restart.c - settings that a reload has read but that only a restart applies. */
#include "parts.h"

void restart_status(const Service *s, JsonWriter *w, Arena *arena)
{
        Text keys = config_restart_keys(s->started_with, s->own, arena);
        json_field_open(w, "restart_needed", '[');
        for (Text key; keys.len > 0 && text_split(&keys, ',', &key);)
                json_put_text(w, text_trim(key));
        json_close(w, ']');
}

void restart_problems_add(const Service *s, Problems *list)
{
        const Config *own = s->own;
        const struct {
                bool applies;
                const char *text;
        } effects[] = {
                { own->web.listen.data && !own->web.url.data, "notifications have no links" },
                { own->customers.channel && !own->customers.url.data, "messages to customers wait" },
                { own->intake_listen.data && !s->intake_web && !s->pages, "survey webhooks are not received" },
        };
        Buffer b = buffer_in(list->arena);
        for (size_t i = 0; i < COUNT_OF(effects); i++)
                if (effects[i].applies)
                        buffer_putf(&b, "%s%s", b.len > 0 ? "; " : "until then, ", effects[i].text);
        if (b.len > 0)
                problems_add(list, NOTICE_RESTART_NEEDED, "a pending restart", buffer_text(&b), WALL_NONE);
}
