/* board_duty.c - the Team page's list of who is on duty in the coming week. */
#include "page_parts.h"

static bool plan_serves(const PageView *p, const DutyPlan *plan, const Leaders *leaders)
{
        const Config *config = p->config;
        const Roster *roster = &config->roster;
        for (const Person *person = roster->persons; person < roster->persons + roster->person_count; person++) {
                if (duty_plan_find(config->duty_plans, config->duty_plan_count, person->unit) != plan)
                        continue;
                if (leaders->count == 0 || roster_is_under_any(roster, person->id, leaders, p->now))
                        return true;
        }
        return false;
}

static void on_duty_write(const PageView *p, const OnDuty *on_duty)
{
        JsonWriter *w = &p->q->json;
        json_open(w, '{');
        json_field_text(w, "name", page_name(p, party_id(on_duty->party)));
        json_field_open(w, "shifts", '[');
        for (size_t i = 0; i < on_duty->shift.count; i++) {
                const Interval *time = &on_duty->shift.items[i];
                json_object(w, J_TEXT("from", page_time(p, time->from)), J_TEXT("until", page_time(p, time->until)),
                            J_BOOL("has_begun", !wall_before(p->now, time->from)));
        }
        json_close(w, ']');
        json_close(w, '}');
}

void board_duty_write(const PageView *p, const Leaders *leaders)
{
        const Config *config = p->config;
        const Staff staff = { &config->roster, session_absences(p->session), .now = p->now };
        JsonWriter *w = &p->q->json;
        json_field_open(w, "duty", '[');
        for (const DutyPlan *plan = config->duty_plans; plan < config->duty_plans + config->duty_plan_count; plan++) {
                if (!plan_serves(p, plan, leaders))
                        continue;
                const OnDutyList week = duty_find_of_week(plan, &staff, p->q->arena);
                json_open(w, '{');
                json_field_text(w, "unit", plan->unit);
                json_field_open(w, "on_duty", '[');
                for (size_t i = 0; i < week.count; i++)
                        on_duty_write(p, &week.items[i]);
                json_close(w, ']');
                json_close(w, '}');
        }
        json_close(w, ']');
}
