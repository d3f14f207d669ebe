#include "config/loader.h"

#include <errno.h>
#include <string.h>

Text loader_path(const Loader *l, Text name)
{
        if (text_starts(name, TEXT("/")) || text_is_empty(l->config->folder))
                return arena_text(l->arena, name);
        return arena_textf(l->arena, TEXT_F "/" TEXT_F, TEXT_ARG(l->config->folder), TEXT_ARG(name));
}

const Zone *loader_zone(Loader *l, Text name, const char **reterr_message)
{
        const Zone *zone = l->zone;
        int r = text_is_empty(name) ? 0 : zone_find(l->zones, name, &zone);
        if (r == 0)
                return zone;
        const char *why;
        if (r == -ENOENT) {
                Text nearest = report_wants_suggestions(l->report) ? zone_nearest(l->zones, name) : TEXT_NONE;
                why = nearest.data ? arena_textf(l->scratch, "; did you mean %s?", quoted(l, nearest)).data
                                   : "; use a name such as \"Europe/Berlin\"";
        } else if (r == -ENOPKG) {
                why = "; for old zone names, install the package tzdata-legacy";
        } else if (r == -ENOTDIR) {
                why = " cannot be read; install the package tzdata";
        } else {
                why = arena_textf(l->scratch, " could not be read: %s", strerror(-r)).data;
        }
        *reterr_message =
                arena_textf(l->scratch, "%stime zone %s%s", why[0] == ';' ? "unknown " : "", quoted(l, name), why).data;
        return NULL;
}

Setting *loader_next(Loader *l, Section section, const Setting *before)
{
        Setting *s = before ? before->next : l->tree->sections[section]->first;
        for (; s && (s->is_bad || (section != SECTION_ROUTE && !setting_get(s, "name"))); s = s->next)
                l->is_incomplete[section] = true;
        if (s)
                (void)loader_charge_to(l, s->file);
        return s;
}

const char *loader_nearest(const Loader *l, Section section, Text name)
{
        Suggestion nearest = suggestion_for(name);
        for (const Setting *s = l->tree->sections[section]->first; s; s = s->next)
                suggestion_offer(&nearest, setting_text(s, "name"));
        return suggestion_text(&nearest, l->scratch);
}
