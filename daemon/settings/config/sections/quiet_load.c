/* quiet_load.c - how much one reader gets. */
#include "config/loader.h"

enum {
        MESSAGES_MAX = 1000
};

static void limit_read(Loader *l, const Setting *limit, Quiet *quiet)
{
        Text rest = limit->text, number;
        int64_t count = 0;
        bool is_read = text_split(&rest, ' ', &number) && text_integer(number, &count);
        quiet->within = text_is(rest, "an hour") ? SPAN_HOUR : text_is(rest, "a day") ? SPAN_DAY : SPAN_ZERO;
        if (is_read && count >= 1 && count <= MESSAGES_MAX && quiet->within.us > 0)
                quiet->at_most = (int)count;
        else
                setting_error(l, limit,
                              "quiet.at_most %s is invalid; write it as \"6 an hour\" or \"20 a day\", with a number from 1 to %d",
                              quoted(l, limit->text), MESSAGES_MAX);
}

/* The customer's window runs while an alert waits. */
static void wait_check(Loader *l, const Setting *setting, Span wait)
{
        for (size_t i = 0; i < l->config->policy_count; i++) {
                const Policy *p = &l->config->policies[i];
                const Span window = delay_nominal(p->window);
                if (window.us > 0 && wait.us >= window.us)
                        setting_warning(l, setting,
                                        "quiet." TEXT_F " can delay an alert for the whole window of policy %s",
                                        TEXT_ARG(setting->name), quoted(l, p->name));
        }
}

/* A pager keeps an incident for each case, which a summary would neither open nor end. */
void config_summary_recipients_mark(Config *config)
{
        for (size_t i = 0; i < config->roster.person_count; i++) {
                Person *person = (Person *)(uintptr_t)&config->roster.persons[i];
                const Channel *first = person->channel_count > 0 ? config_channel(config, person->channels[0]) : NULL;
                const bool is_paged = first && first->driver && first->driver->has_incidents;
                person->gets_daily_summary = config->quiet.has_daily_summary && !is_paged;
        }
}

void load_quiet(Loader *l)
{
        const Setting *group = setting_get(l->tree->main, "quiet"), *together = setting_get(group, "together"),
                      *limit = setting_get(group, "at_most");
        Quiet *quiet = &l->config->quiet;
        quiet->has_daily_summary = !setting_get(group, "daily_summary") || setting_flag(group, "daily_summary");
        config_summary_recipients_mark(l->config);
        quiet->together = setting_span(group, "together");
        if (together)
                wait_check(l, together, quiet->together);
        if (limit)
                limit_read(l, limit, quiet);
        if (limit && quiet->at_most > 0)
                wait_check(l, limit, quiet->within);
}
