/* people.c - who is there and who is away, and how somebody's working time was counted. */
#include <errno.h>

#include "answers.h"
#include "base/memory_bound.h"
#include "case/substitute.h"
#include "commands/absences.h"
#include "commands/page_view.h"
#include "jobs/commands.h"
#include "query/query.h"
#include "roster/person_label.h"

/* ---- the roster ------------------------------------------------------------------------------------------------- */

static void texts_write(JsonWriter *w, const char *key, const Text *texts, size_t count)
{
        json_field_open(w, key, '[');
        for (size_t i = 0; i < count; i++)
                json_put_text(w, texts[i]);
        json_close(w, ']');
}

static void on_duty_write(JsonWriter *w, const OnDuty *on_duty)
{
        json_open(w, '{');
        json_field_text(w, "id", party_id(on_duty->party));
        json_field_open(w, "shifts", '[');
        for (size_t i = 0; i < on_duty->shift.count; i++) {
                const Interval *time = &on_duty->shift.items[i];
                json_object(w, J_TIME("from", time->from), J_TIME("until", time->until));
        }
        json_close(w, ']');
        json_close(w, '}');
}

static void duty_write(Request *q, Session *session, WallTime now)
{
        const Config *config = session_config(session);
        const Staff staff = { &config->roster, session_absences(session), .now = now };
        JsonWriter *w = &q->json;
        json_field_open(w, "duty", '[');
        for (const DutyPlan *plan = config->duty_plans; plan < config->duty_plans + config->duty_plan_count; plan++) {
                const OnDutyList week = duty_find_of_week(plan, &staff, q->arena);
                json_open(w, '{');
                json_members(w, J_TEXT("unit", plan->unit), J_TEXT("rota", plan->rota),
                             J_TIME("ends_at", plan->ends_at));
                json_field_open(w, "on_duty", '[');
                for (size_t i = 0; i < week.count; i++)
                        on_duty_write(w, &week.items[i]);
                json_close(w, ']');
                json_close(w, '}');
        }
        json_close(w, ']');
}

void command_people(Request *q, const PeopleArgs *a UNUSED, Session *session, WallTime now)
{
        const Roster *roster = &session_config(session)->roster;
        JsonWriter *w = &q->json;
        json_open(w, '{');
        json_field_open(w, "people", '[');
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++) {
                if (roster_person(roster, p->id, now) != p)
                        continue;
                json_open(w, '{');
                json_members(w, J_TEXT("id", p->id), J_TEXT("name", p->name), J_TEXT("email", p->email),
                             J_TEXT("manager", p->manager), J_TEXT("director", p->director),
                             J_TEXT("delegate", p->delegate), J_TEXT("unit", p->unit), J_TEXT("time_zone", p->zone->name));
                texts_write(w, "channels", p->channels, p->channel_count);
                json_close(w, '}');
        }
        json_close(w, ']');
        json_field_open(w, "joiners", '[');
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (roster_joiner(roster, p->id, now) == p)
                        json_object(w, J_TEXT("id", p->id), J_TEXT("name", p->name), J_TEXT("email", p->email),
                                    J_TEXT("manager", p->manager), J_TIME("from", p->from),
                                    J_TEXT("note", roster_start_text(roster, p->id, now, q->arena)));
        json_close(w, ']');
        json_field_open(w, "groups", '[');
        for (const Group *g = roster->groups; g < roster->groups + roster->group_count; g++) {
                json_open(w, '{');
                json_members(w, J_TEXT("id", g->id), J_TEXT("manager", g->manager));
                texts_write(w, "members", g->members, g->member_count);
                json_close(w, '}');
        }
        json_close(w, ']');
        duty_write(q, session, now);
        json_close(w, '}');
}

static Text owner_problem(const Roster *roster, Text owner, WallTime now, Arena *arena)
{
        const char *reason = person_gone_reason(roster, owner, now);
        const Text ambiguity = roster_ambiguity_text(roster, owner, arena);
        return ambiguity.data ? ambiguity : reason ? text_from(reason) : TEXT_NONE;
}

void command_territories(Request *q, const TerritoriesArgs *a UNUSED, Session *session, WallTime now)
{
        const Config *config = session_config(session);
        const Roster *roster = &config->roster;
        json_open(&q->json, '{');
        json_field_bool(&q->json, "used", config_uses_territories(config));
        json_field_open(&q->json, "territories", '[');
        for (const Territory *t = roster->territories; t < roster->territories + roster->territory_count; t++)
                if (!wall_before(now, t->from) && wall_before(now, t->until))
                        json_object(&q->json, J_TEXT("territory", t->pattern), J_TEXT("owner", t->owner),
                                    J_TIME("until", t->until.us == WALL_NEVER.us ? WALL_NONE : t->until),
                                    J_TEXT("owner_problem", owner_problem(roster, t->owner, now, q->arena)));
        json_close(&q->json, ']');
        json_close(&q->json, '}');
}

/* ---- working time ----------------------------------------------------------------------------------------------- */

static Text minutes_text(Arena *arena, Span span)
{
        return arena_textf(arena, "%d:%02d", (int)(span.us / SPAN_HOUR.us), (int)(span.us / SPAN_MINUTE.us % 60));
}

static void line_write(Request *q, const Reader *eyes, const ClockLine *line)
{
        const WorkSpan *s = &line->span;
        Civil from = zone_local(eyes->zone, s->from), until = zone_local(eyes->zone, s->until);
        Span counted = s->closure ? SPAN_ZERO : wall_since(s->until, s->from);
        Text times = arena_textf(q->arena, "%02d:%02d-%02d:%02d", from.hour, from.minute,
                                 until.hour + until.minute == 0 ? 24 : until.hour, until.minute);
        json_object(&q->json, J_TIME("from", s->from), J_TIME("until", s->until),
                    J_INTEGER("seconds", counted.us / SPAN_SECOND.us),
                    J_TEXT("day", wording_day(q->arena, eyes, s->from)),
                    J_TEXT("times", line->what ? text_cut(times, 5) : times),
                    J_TEXT("counts", minutes_text(q->arena, counted)), J_TEXT("sum", minutes_text(q->arena, line->sum)),
                    J_WORD("what", line->what   ? line->what
                                   : s->closure ? "closed"
                                                : "work"),
                    J_TEXT("holiday", s->closure ? s->closure->name : TEXT_NONE),
                    J_BOOL("clock_changes", zone_offset(eyes->zone, s->from) != zone_offset(eyes->zone, s->until)),
                    J_TEXT("after", line->after), J_WORD("message", line->message));
}

int clock_write(Request *q, Session *session, int64_t number, const Language *language, size_t max, WallTime now)
{
        CaseClock clock;
        int r = query_working_time(session, number, now, max, q->arena, &clock);
        if (r < 0)
                return r;
        const Reader eyes = { party_zone(clock.owner), language };
        json_open(&q->json, '{');
        json_members(&q->json, J_INTEGER("case", number), J_TEXT("owner", party_name(clock.owner)),
                     J_TEXT("time_zone", eyes.zone->name), J_BOOL("is_cut", clock.is_cut));
        json_field_open(&q->json, "lines", '[');
        for (size_t i = 0; i < clock.count; i++)
                line_write(q, &eyes, &clock.lines[i]);
        json_close(&q->json, ']');
        json_close(&q->json, '}');
        return 0;
}

void command_explain(Request *q, const ExplainArgs *a, Session *session, WallTime now)
{
        enum {
                SPANS_MAX = 2500 /* a year of them */
        };
        int r = clock_write(q, session, a->number, NULL, SPANS_MAX, now);
        if (r < 0)
                (void)request_fail(q, r == -ENOENT ? ERROR_NOT_FOUND : ERROR_IO, "%s",
                                   store_error(session_store(session)));
}

/* ---- absences --------------------------------------------------------------------------------------------------- */

static bool is_midnight(const Zone *zone, WallTime t)
{
        return zone_day_begins(zone, zone_day(zone, t)).us == t.us;
}

/* Who stands in is said of its first moment that is still to come. */
void absences_write(Request *q, Session *session, Text person, const Language *language, WallTime now)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Staff staff = query_staff(session, now);
        json_open(&q->json, '[');
        for (size_t i = 0; i < staff.absences.count; i++) {
                const Absence *a = &staff.absences.items[i];
                staff.now = wall_later(now, a->from);
                const Person *p = !person.data || text_equal(person, a->person)
                                          ? roster_person(staff.roster, a->person, staff.now)
                                          : NULL;
                if (!p || !wall_before(now, a->until))
                        continue;
                arena_reset(scratch);
                const Reader eyes = { p->zone, language };
                const Substitute found = substitute_find(&staff, (Party){ p }, COVERING_CURRENT_WORK, TEXT_NONE, scratch);
                WallTime back = absence_back_at(staff.absences, p->id, a->from);
                bool is_found = party_is_somebody(found.party);
                json_object(&q->json, J_TEXT("person", a->person), J_TIME("from", a->from), J_TIME("until", a->until),
                            J_TIME("back_at", back), J_TEXT("first_day", wording_day(scratch, &eyes, a->from)),
                            J_TEXT("last_day", wording_day(scratch, &eyes, wall_sub(a->until, SPAN_SECOND))),
                            J_TEXT("back", wording_time(scratch, &eyes, now, back, DAY_NEAR)),
                            J_TEXT("stand_in", is_found ? party_id(found.party) : TEXT_NONE),
                            J_TEXT("stand_in_name", is_found ? party_name(found.party) : TEXT_NONE),
                            J_TEXT("why", found.trail), J_TEXT("origin", a->origin),
                            J_BOOL("has_times", !is_midnight(p->zone, a->until) ||
                                                        (wall_before(now, a->from) && !is_midnight(p->zone, a->from))),
                            J_BOOL("has_begun", !wall_before(now, a->from)));
        }
        json_close(&q->json, ']');
}

/* "Monday", "2026-12-31", "today", "tomorrow": the first such day from `since` on, all of it. Or a time. */
static bool day_take(Request *q, const char *option, Text said, const Zone *zone, WallTime now, WallTime since,
                     WallTime *ret)
{
        FutureTime t;
        if (!said.data)
                return true;
        if (!request_time_read(q, option, said, &(TimeContext){ zone, now, since }, &t))
                return false;
        *ret = t.is_day && strcmp(option, "until") == 0 ? zone_day_begins(zone, zone_day(zone, t.at) + 1) : t.at;
        return true;
}

static const char *argument_refuse(Request *q, const char *name, const char *reason)
{
        (void)request_fail(q, ERROR_REFUSED, "%s", reason);
        return name;
}

const char *absence_parse(Request *q, const AwayArgs *args, const Roster *roster, WallTime now, Absence *ret)
{
        const Zone *zone = roster_person(roster, args->person, now)->zone;
        Absence a = { .person = args->person, .from = now, .delegate = args->delegate };
        if (!day_take(q, "from", args->from, zone, now, now, &a.from))
                return "from";
        if (!day_take(q, "until", args->until, zone, now, a.from, &a.until))
                return "until";
        if (args->back) /* the absence of that moment */
                a.until = wall_later(a.until, wall_add(a.from, SPAN_SECOND));
        else if (!wall_before(now, a.until))
                return argument_refuse(q, "until", PHRASE("the time must be in the future"));
        else if (!wall_before(a.from, a.until))
                return argument_refuse(q, "until", PHRASE("the last day cannot be before the first day"));
        else if (wall_since(a.until, now).us > 366 * SPAN_DAY.us)
                return argument_refuse(q, "until", PHRASE("the date must be within the next 12 months"));
        else if (a.delegate.data &&
                 (text_equal(a.delegate, a.person) || !roster_has(roster, a.delegate, wall_later(now, a.from))))
                return argument_refuse(q, "delegate", "--delegate takes the ID of another person or of a group");
        *ret = a;
        return NULL;
}

/* Calendars may hold more absences than one reply can. */
static bool absence_list_fits(AbsenceList all, Text person)
{
        enum {
                ROW_BYTES = 2 << 10, /* with its copies in the reply */
                ROWS_ALWAYS_LISTED = 500,
        };
        size_t count = 0;
        for (size_t i = 0; i < all.count; i++)
                count += !person.data || text_equal(person, all.items[i].person);
        return count <= ROWS_ALWAYS_LISTED || memory_fits(count * ROW_BYTES);
}

static void away_run(Request *q, Session *session, WallTime now)
{
        const Roster *roster = &session_config(session)->roster;
        const AwayArgs *args = q->arguments;
        const bool is_change = args->until.data || args->back;
        Absence a = { .person = args->person };
        if (request_fail_joiner(q, ERROR_NOT_FOUND, roster, a.person, now))
                return;
        if (a.person.data && !roster_person(roster, a.person, now)) {
                (void)request_fail_stranger(q, ERROR_NOT_FOUND, "", roster, a.person);
                return;
        }
        if (is_change && absence_parse(q, args, roster, now, &a))
                return;
        if (is_change && absences_replace(session, &a, (AbsenceList){ &a, !args->back }, now) < 0)
                (void)request_fail(q, ERROR_IO, "%s", store_error(session_store(session)));
        else if (!is_change && !absence_list_fits(session_absences(session), a.person))
                (void)request_fail(q, ERROR_REFUSED,
                                   "there are too many absences to list within the memory limit; name a person or "
                                   "raise the limit");
        else
                absences_write(q, session, a.person, NULL, now);
}

bool command_away(Request *q, const AwayArgs *a)
{
        const bool is_change = a->until.data || a->back;
        if (is_change ? !a->person.data : a->from.data || a->delegate.data)
                return request_misused(q, TEXT("name the absent person, and give their last day with --until"));
        (is_change ? request_update : request_query)(q, away_run);
        return true;
}
