/* Policies: what is promised, and who is told when. */
#include "config/default_steps.h"
#include "config/loader.h"

#define TELL_FORMS                                                                                                   \
        "owner, manager, director, delegate, inform, territory, group:ID, person:ID, field:NAME, channel:NAME, or the ID of a person or group"

static bool rung_recipients(Loader *l, const Setting *group, Rung *rung)
{
        const Text *texts = setting_texts(l->arena, group, "tell", &rung->tell_count);
        const Setting *setting = setting_get(group, "tell");
        Recipient *tell = arena_array(l->arena, Recipient, rung->tell_count + 1);
        size_t errors_before = l->report->errors;
        rung->tell = tell;
        for (size_t i = 0; i < rung->tell_count; i++)
                if (!recipient_parse(texts[i], &tell[i]) || tell[i].kind == RECIPIENT_CATCH_ALL)
                        setting_error(l, setting, "tell %s is not allowed; expected " TELL_FORMS, quoted(l, texts[i]));
        if (rung->tell_count == 0 && setting)
                setting_error(l, setting, "tell is empty; name at least one recipient");
        return l->report->errors == errors_before;
}

static void reassign_check(const Loader *l, const Setting *setting, const Rung *rung)
{
        const RecipientKind kind = rung->tell[0].kind;
        if (rung->tell_count != 1 || kind == RECIPIENT_OWNER || kind == RECIPIENT_INFORM || kind == RECIPIENT_CHANNEL)
                setting_error(l, setting,
                              "reassign requires exactly one new owner in tell, such as \"manager\" or \"group:ID\"; "
                              "notify others in a separate step");
        if (rung->repeats || rung->message == MESSAGE_ALERT)
                setting_error(l, setting,
                              "a step with reassign cannot repeat or have message \"alert\"; use \"help-needed\", "
                              "which is sent if the case cannot be reassigned");
}

static bool rung_read(Loader *l, const Setting *group, Rung *ret)
{
        Rung rung = {
                .after = setting_delay(group, "after"),
                .any_time = text_is(setting_text(group, "at"), "any time"),
                .repeats = setting_get(group, "repeat") != NULL,
                .repeat = setting_delay(group, "repeat"),
                .reassigns = setting_flag(group, "reassign"),
        };
        const Setting *repeat = setting_child(group, "repeat");
        if (rung.repeats && rung.repeat.kind != DELAY_WORKING_DAYS && rung.repeat.span.us < SPAN_HOUR.us)
                setting_warning(l, repeat,
                                "this step notifies its recipients every %s until the customer is reached; consider a longer interval",
                                delay_text(l->arena, rung.repeat).data);
        bool is_good = rung_recipients(l, group, &rung) && !(repeat && repeat->is_bad);
        is_good &= message_parse(setting_text(group, "message"), &rung.message);
        if (is_good && rung.reassigns)
                reassign_check(l, setting_get(group, "reassign"), &rung);
        *ret = rung;
        return is_good;
}

/* No ladder ends in silence, and none begins without the owner. */
static void ladder_check(const Loader *l, const Setting *ladder, const Policy *policy)
{
        bool alerts = false, repeats = false;
        for (const Rung *rung = policy->ladder; rung < policy->ladder + policy->rung_count; rung++)
                for (size_t i = 0; i < rung->tell_count; i++) {
                        RecipientKind kind = rung->tell[i].kind;
                        alerts |= rung->message == MESSAGE_ALERT && kind == RECIPIENT_OWNER;
                        /* Somebody who acts, not only a room or those who are merely informed. */
                        repeats |= rung->repeats && kind != RECIPIENT_CHANNEL && kind != RECIPIENT_INFORM;
                }
        if (!alerts)
                setting_error(l, ladder, "no escalation step sends the alert to the owner");
        if (!repeats)
                setting_error(l, ladder,
                              "escalation would stop while the case is still open; add repeat, such as \"1 working "
                              "day\", to a step that notifies people");
}

/* The least that it can be: working hours run no faster than the clock, and a working day may begin in a moment. */
static int64_t delay_least_us(Delay delay)
{
        return delay.kind == DELAY_WORKING_DAYS ? (delay.days - 1) * INT64_C(86400000000) : delay.span.us;
}

static bool fills_window(const Policy *policy, Delay delay)
{
        if (policy->window.kind == DELAY_ELAPSED)
                return delay_least_us(delay) >= policy->window.span.us;
        return delay_nominal(delay).us >= delay_nominal(policy->window).us;
}

/* Holidays can stretch a window in working time beyond any elapsed time. An equal delay moves with a new owner. */
static bool may_end_before_window(const Policy *policy, Delay delay)
{
        if (policy->window.kind == DELAY_ELAPSED)
                return delay.kind == DELAY_ELAPSED && delay.span.us < policy->window.span.us;
        return delay.kind == DELAY_ELAPSED || delay_nominal(delay).us <= delay_nominal(policy->window).us;
}

static bool rung_is_held(const Rung *rung)
{
        for (size_t i = 0; i < rung->tell_count && rung->message != MESSAGE_ALERT; i++)
                if (rung->tell[i].kind != RECIPIENT_OWNER)
                        return true;
        return false;
}

/* A ladder that was copied from a policy with another window: its rungs stand on one side of the window's end, and come
 * on the other. */
static void window_check(const Loader *l, const Setting *ladder, const Policy *policy)
{
        const Setting *group = setting_item(ladder, NULL);
        const char *window = delay_text(l->scratch, policy->window).data;
        size_t end = policy->rung_count;
        while (end > 0 && policy->ladder[end - 1].after.kind != DELAY_WINDOW)
                end--;
        for (size_t i = 0; i < policy->rung_count; i++, group = setting_item(ladder, group)) {
                must(group != NULL); /* one for each rung */
                const Rung *rung = &policy->ladder[i];
                const char *after = delay_text(l->scratch, rung->after).data;
                if (rung->after.kind == DELAY_WINDOW || !setting_get(group, "after") || delay_nominal(policy->window).us <= 0)
                        continue;
                if (i < end && fills_window(policy, rung->after))
                        setting_warning(l, group,
                                        "this step should come before the deadline, but it is due after %s and the "
                                        "window is %s; use a shorter time",
                                        after, window);
                else if (rung->message == MESSAGE_ALERT && fills_window(policy, rung->after))
                        setting_warning(l, group,
                                        "this alert is due %s after the response, when the window (%s) has already "
                                        "ended; use a shorter time",
                                        after, window);
                else if (i < end && rung_is_held(rung) && fills_window(policy, policy->least_notice))
                        setting_warning(l, group,
                                        "this step should come before the deadline, but least_notice delays it past "
                                        "the window (%s); shorten least_notice",
                                        window);
                else if (rung->message == MESSAGE_WINDOW_MISSED && may_end_before_window(policy, rung->after))
                        setting_warning(l, group,
                                        "this step reports a missed deadline %s after the response, but the window "
                                        "is %s; use after = \"window\"",
                                        after, window);
        }
}

static bool ladder_read(Loader *l, const Setting *group, Policy *policy)
{
        const Setting *ladder = setting_get(group, "ladder");
        if (!ladder)
                return false;
        bool is_good = true;
        size_t count = ladder->type == SETTING_GROUP ? 1 : setting_count(ladder);
        Rung *rungs = arena_array(l->arena, Rung, count + 1);
        policy->ladder = rungs;
        policy->rung_count = count;
        for (const Setting *s = setting_item(ladder, NULL); s; s = setting_item(ladder, s), rungs++)
                is_good &= !s->is_bad && rung_read(l, s, rungs);
        if (count > RUNGS_MAX)
                setting_error(l, ladder, "ladder has %zu escalation steps; at most %d are allowed", count, RUNGS_MAX);
        is_good &= count <= RUNGS_MAX;
        if (is_good) {
                ladder_check(l, ladder, policy);
                window_check(l, ladder, policy);
        }
        return is_good;
}

static void reached_by_read(Loader *l, const Setting *group, Policy *policy)
{
        static const char *const results[] = { "spoke", "visited", "customer-replied" };
        const Setting *setting = setting_get(group, "reached_by");
        policy->reached_by = setting_texts(l->arena, group, "reached_by", &policy->reached_by_count);
        for (size_t i = 0; i < policy->reached_by_count; i++)
                if (!text_is_one_of(policy->reached_by[i], results))
                        setting_error(l, setting,
                                      "reached_by %s is not a contact result; expected \"spoke\", \"visited\" or "
                                      "\"customer-replied\"",
                                      quoted(l, policy->reached_by[i]));
        if (setting && policy->reached_by_count == 0)
                setting_error(l, setting, "reached_by is empty, so no result would count as a contact");
}

bool policy_read(Loader *l, Setting *group, Policy *ret)
{
        default_steps_fit(group, l->arena);
        const Setting *attempt = setting_get(group, "attempt"), *resolution = setting_get(group, "resolution");
        Policy policy = {
                .name = setting_text(group, "name"),
                .version = (int)setting_integer(group, "version"),
                .approved = setting_text(group, "approved"),
                .window = setting_delay(group, "window"),
                .attempt_pause = setting_delay(attempt, "pause"),
                .appointment_within = setting_delay(setting_get(group, "appointment"), "within"),
                .appointments_max = (int)setting_integer(setting_get(group, "appointment"), "at_most"),
                .attempts_max = (int)setting_integer(attempt, "at_most"),
                .least_notice = setting_delay(group, "least_notice"),
                .joins = text_is(setting_text(group, "joins"), "customer"),
                .reopens = setting_span(group, "reopens"),
                .returns = text_is(setting_text(group, "after_absence"), "return"),
                .unreachable_after = (int)setting_integer(group, "unreachable_after"),
                .requires_cause = setting_flag(group, "requires_cause"),
                .has_resolution = resolution != NULL,
                .resolve_within = setting_delay(resolution, "within"),
                .resolve_repeat = setting_delay(resolution, "repeat"),
                .resolve_at_most = setting_delay(resolution, "at_most"),
        };
        Buffer text = buffer_in(l->arena);
        setting_write(group, false, 0, &text);
        policy.text = buffer_text(&text);
        reached_by_read(l, group, &policy);
        bool is_good = ladder_read(l, group, &policy);
        *ret = policy;
        return is_good;
}

void load_policies(Loader *l)
{
        size_t *count = &l->config->policy_count;
        Policy *policies = arena_array(l->arena, Policy, setting_count(l->tree->sections[SECTION_POLICY]) + 1);
        l->config->policies = policies;
        /* One that has an error is known by its name all the same, and whom its other rungs tell is checked. */
        for (Setting *group = NULL; (group = loader_next(l, SECTION_POLICY, group)); (*count)++)
                (void)policy_read(l, group, &policies[*count]);
}
