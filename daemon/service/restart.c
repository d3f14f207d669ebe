/* restart.c - finds changed settings and secrets that take effect only after a restart. */
#include "parts.h"

static void key_add(Buffer *keys, Text key)
{
        if (key.len > 0)
                buffer_putf(keys, "%s" TEXT_F, keys->len > 0 ? ", " : "", TEXT_ARG(key));
}

Text restart_stale_credentials(const Config *config, Arena *arena)
{
        Buffer names = buffer_in(arena);
        for (const CredentialCopy *copy = config->copies; copy < config->copies + config->copy_count; copy++)
                if (credential_copy_is_stale(copy))
                        key_add(&names, arena_join(arena, TEXT("credentials/"), copy->name));
        return names.len > 0 ? buffer_text(&names) : TEXT_NONE;
}

/* Returns whether the database password has both a new value and a new path. That needs a restart, because each new
 * connection reads it from the path that it had at startup, which may be systemd's copy. */
static bool store_password_needs_restart(const Secret *at_start, const Secret *now)
{
        const bool is_same_credential = at_start->kind == SECRET_CREDENTIAL && now->kind == SECRET_CREDENTIAL &&
                                        text_equal(at_start->name, now->name);
        return is_same_credential && !text_equal(at_start->path, now->path) && !text_equal(at_start->value, now->value);
}

Text restart_keys(const Service *s, const Config *config, Arena *arena)
{
        Buffer keys = buffer_in(arena);
        key_add(&keys, config_restart_keys(s->started_with, config, arena));
        if (store_password_needs_restart(&s->started_with->postgresql.password, &config->postgresql.password))
                key_add(&keys, TEXT("store.password"));
        key_add(&keys, restart_stale_credentials(config, arena));
        return keys.len > 0 ? buffer_text(&keys) : TEXT_NONE;
}

void restart_problems_add(const Service *s, Problems *list)
{
        const Config *own = s->own;
        const struct {
                bool applies;
                const char *text;
        } effects[] = {
                { own->web.listen.data && !own->web.url.data, "notifications have no links" },
                { own->customers.channel && !own->customers.url.data, "messages to customers are held" },
                { own->intake_listen.data && !s->intake_web && !s->pages, "survey webhooks are not received" },
        };
        Buffer b = buffer_in(list->arena);
        for (size_t i = 0; i < COUNT_OF(effects); i++)
                if (effects[i].applies)
                        buffer_putf(&b, "%s%s", b.len > 0 ? "; " : "until then, ", effects[i].text);
        const Text stale = restart_stale_credentials(own, list->arena);
        if (stale.data)
                buffer_putf(&b,
                            "%sthe service cannot read the changed " TEXT_F " and is still using the previous secret",
                            b.len > 0 ? "; " : "", TEXT_ARG(stale));
        if (b.len > 0)
                problems_add(list, NOTICE_RESTART_NEEDED, "a pending restart", buffer_text(&b), WALL_NONE);
}
