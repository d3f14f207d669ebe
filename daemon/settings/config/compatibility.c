#include "config/compatibility.h"

#include "config/team_channel.h"

#define NEWEST_LEVEL "0.6"

void load_compatibility(Loader *l)
{
        const bool is_newest = text_is(setting_text(l->tree->main, "compatibility"), NEWEST_LEVEL);
        l->config->defaults = (Defaults){ .shows_fields_in_alerts = is_newest, .detects_team_channels = is_newest };
}

static bool has_hidden_field(const Config *config)
{
        for (const Setting *source = config->tree->sections[SECTION_SOURCE]->first; source; source = source->next) {
                const Setting *fields = setting_get(source, "fields");
                for (const Setting *field = fields ? fields->first : NULL; field; field = field->next)
                        if (setting_get(field, "label") && !setting_get(field, "in_alerts"))
                                return true;
        }
        return false;
}

static const struct {
        bool (*applies)(const Config *config);
        const char *effect;
} CHANGES[] = {
        { has_hidden_field, "alerts would show the fields that have a label" },
        { team_channel_is_undetected, "a chat channel that several people list would be a team channel" },
};

void compatibility_notice_write(const Config *config, Buffer *b)
{
        if (!setting_get(config->tree->main, "compatibility")->is_default)
                return;
        const size_t start = b->len;
        for (size_t i = 0; i < COUNT_OF(CHANGES); i++)
                if (CHANGES[i].applies(config))
                        buffer_putf(b, "%s%s",
                                    b->len > start ? "; " : "notice: with compatibility = \"" NEWEST_LEVEL "\", ",
                                    CHANGES[i].effect);
        if (b->len > start)
                buffer_put_literal(b, " (see \"Upgrading\" in the manual)\n");
}
