#include "config/default_steps.h"

#include "config/loader.h"

enum {
        /* The steps in the table of options are written for a deadline of one working day. */
        DESIGNED_WINDOW_HOURS = 8
};

/* Rounds down to what delay_text() can write. */
static Text delay_text_rounded(Arena *arena, DelayKind kind, int64_t us)
{
        const int64_t unit = kind == DELAY_WORKING_TIME ? SPAN_MINUTE.us : SPAN_SECOND.us;
        return delay_text(arena, (Delay){ kind, { us - us % unit } });
}

static Setting *default_find(Setting *group, const char *name)
{
        for (Setting *s = group->first; s; s = s->next)
                if (text_is(s->name, name) && s->is_default)
                        return s;
        return NULL;
}

void default_steps_fit(Setting *policy, Arena *arena)
{
        const Delay window = setting_delay(policy, "window");
        const bool is_short = window.span.us > 0 && window.span.us < DESIGNED_WINDOW_HOURS * SPAN_HOUR.us;
        Setting *ladder = default_find(policy, "ladder"), *notice = default_find(policy, "least_notice");
        if (!is_short || !ladder)
                return;

        for (Setting *step = ladder->first; step; step = step->next) {
                const Delay after = setting_delay(step, "after");
                if (after.kind != DELAY_WORKING_TIME)
                        continue;
                const int64_t us = window.span.us * (after.span.us / SPAN_HOUR.us) / DESIGNED_WINDOW_HOURS;
                default_find(step, "after")->text = delay_text_rounded(arena, window.kind, us);
        }
        if (notice && setting_span(policy, "least_notice").us > window.span.us / 2)
                notice->text = delay_text_rounded(arena, DELAY_WORKING_TIME, window.span.us / 2);
}
