/* duty_load.c - reads the option `duty`, of the company and of its units. */
#include "config/loader.h"
#include "config/rota.h"

static Hours hours_read(Loader *l, const Setting *group)
{
        const Setting *written = setting_get(group, "hours");
        Hours hours = { .is_always = true };
        const char *fault = NULL;
        size_t offset = 0;
        if (written && !hours_parse(written->text, &hours, &offset, &fault)) {
                setting_error(l, written, "duty.hours: %s%s", fault, report_caret(l->scratch, written->text, offset));
                return (Hours){ .is_always = true };
        }
        return hours;
}

static void desk_read(Loader *l, const Setting *group, const Setting *who, DutyPlan *plan)
{
        const Roster *roster = &l->config->roster;
        plan->who = roster_canonical_id(roster, who->text);
        if (setting_child(group, "hours"))
                setting_error(l, group,
                              "duty.hours applies only to a rota; give %s working hours in people.csv or groups.csv",
                              quoted(l, who->text));
        if (l->people_are_incomplete || roster_has(roster, plan->who, l->now))
                return;
        if (roster_resolve_with_leavers(roster, who->text).data)
                setting_fault(l, who, who->text, "duty.who: %s is not employed today (nobody is on duty)",
                              quoted(l, who->text));
        else
                setting_fault(l, who, who->text, "duty.who: %s (nobody is on duty)",
                              loader_unknown_party_text(l, who->text));
}

/* Returns false after reporting. */
static bool plan_read(Loader *l, const Setting *group, const Unit *unit, DutyPlan *plan)
{
        if ((setting_child(group, "rota") != NULL) == (setting_child(group, "who") != NULL)) {
                setting_error(l, group, "duty needs either rota, a file of shifts, or who, a person or group");
                return false;
        }

        const Setting *rota = setting_get(group, "rota"), *who = setting_get(group, "who");
        *plan = (DutyPlan){ .unit = unit->name };
        if (who)
                desk_read(l, group, who, plan);
        if (rota) {
                const Hours hours = hours_read(l, group);
                rota_load(l, rota, &hours, unit, plan);
                (void)loader_charge_to(l, l->main_file);
        }
        return true;
}

static void deadlines_check(Loader *l, const Setting *group)
{
        const Config *config = l->config;
        for (size_t i = 0; i < config->policy_count; i++)
                if (config->policies[i].window.kind == DELAY_ELAPSED)
                        return;
        if (!l->is_incomplete[SECTION_POLICY])
                setting_warning(
                        l, group,
                        "duty gets no new cases, because a deadline in working time waits for the owner; give a "
                        "policy a window such as \"24 hours\"");
}

void load_duty(Loader *l)
{
        Config *config = l->config;
        const Setting *units = setting_get(l->tree->main, "units"), *last = NULL;
        DutyPlan *plans = arena_array(l->arena, DutyPlan, config->unit_count + 1);
        config->duty_plans = plans;

        for (size_t i = 0; i <= config->unit_count; i++) {
                const Unit *unit = &config->units[i];
                const Setting *parent = unit->name.data ? setting_item(units, NULL) : l->tree->main;
                while (unit->name.data && !text_equal(setting_text(parent, "name"), unit->name))
                        parent = setting_item(units, parent);
                const Setting *group = setting_get(parent, "duty");
                if (group && plan_read(l, group, unit, &plans[config->duty_plan_count])) {
                        config->duty_plan_count++;
                        last = group;
                }
        }
        if (last)
                deadlines_check(l, last);
}
