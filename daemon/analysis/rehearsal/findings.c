#include "rehearsal/findings.h"

#include <math.h>
#include <stdlib.h>

#include "report/plot.h"

static int64_t days_of(const Rehearsal *r)
{
        return zone_day(r->stage.config->zone, r->until) - zone_day(r->stage.config->zone, r->from);
}

/* Two days are not made into a week. */
static double per_week(const Rehearsal *r, int64_t count)
{
        return (double)count * 7 / (double)MAX_OF(days_of(r), INT64_C(7));
}

static int64_t most_in_a_week(const Rehearsal *r, const Burden *b)
{
        int64_t most = 0;
        for (size_t i = 0; b->weeks && i < r->week_count; i++)
                most = MAX_OF(most, b->weeks[i]);
        return most;
}

static Text week_name(const Rehearsal *r, size_t week, Arena *arena)
{
        return tally_day_text(arena, r->first_monday + 7 * (int64_t)week);
}

/* ---- all together ----------------------------------------------------------------------------------------------- */

typedef struct Total {
        const char *key, *title; /* NULL: the end */
        Quantity quantity;
        double value; /* NAN: it cannot be said */
} Total;

static Total total_of_figure(const Rehearsal *r, FigureId id)
{
        const Figure *f = &r->figures.of[id];
        const FigureKind *kind = &FIGURE_KINDS[id];
        return (Total){ kind->key, kind->title, kind->quantity, f->is_enough ? f->estimate.value : NAN };
}

static const Total *totals_of(const Rehearsal *r, Arena *arena)
{
        int64_t reps = 0, most = 0;
        for (size_t i = 0; i < r->stage.config->roster.person_count; i++) {
                reps += r->people[i].alerts > 0;
                most = MAX_OF(most, most_in_a_week(r, &r->people[i]));
        }
        const Total totals[] = {
                { "cases", "cases", QUANTITY_COUNT, (double)r->figures.cases },
                { "alerts", "alerts", QUANTITY_COUNT, (double)r->all.alerts },
                { "per_week", "alerts per rep per week", QUANTITY_SCORE,
                  reps > 0 ? per_week(r, r->all.alerts) / (double)reps : 0 },
                { "work", "work per rep per week", QUANTITY_SECONDS,
                  reps > 0 ? per_week(r, r->figures.cases * r->reaction.minutes * 60) / (double)reps : 0 },
                { "most", "one rep's weekly maximum", QUANTITY_COUNT, (double)most },
                { "reminders", "reminders", QUANTITY_COUNT, (double)r->all.reminders },
                { "escalated", "escalated cases", QUANTITY_COUNT, (double)r->escalated },
                { "messages", "notifications", QUANTITY_COUNT, (double)r->all.messages },
                { "off_hours", "outside working hours", QUANTITY_COUNT, (double)r->all.off_hours },
                total_of_figure(r, FIGURE_IN_TIME),
                total_of_figure(r, FIGURE_WAIT),
                { 0 },
        };
        return memcpy(arena_alloc(arena, sizeof(totals)), totals, sizeof(totals));
}

/* Of the two as they are shown, so that the row adds up. */
static Text change_text(const Total *new, const Total *old, const Notation *notation, Arena *arena)
{
        const bool is_share = new->quantity == QUANTITY_SHARE;
        const double step = is_share                            ? 0.01
                            : new->quantity == QUANTITY_SCORE   ? 0.1
                            : new->quantity == QUANTITY_SECONDS ? 60
                                                                : 1;
        const double steps = round(new->value / step) - round(old->value / step);
        if (!isfinite(steps) || fabs(steps) < 1)
                return isfinite(steps) ? TEXT("none") : TEXT_NONE;
        if (is_share)
                return arena_textf(arena, "%+.0f point%s", steps, fabs(steps) > 1 ? "s" : "");
        return arena_join(arena, steps < 0 ? TEXT("-") : TEXT("+"),
                          quantity_text(new->quantity, fabs(steps) * step, notation, arena));
}

static void totals_write(JsonWriter *w, const Total *new, const Total *old, const Notation *notation, Arena *arena)
{
        json_field_open(w, "totals", '{');
        for (size_t i = 0; new[i].key; i++) {
                json_field_open(w, new[i].key, '{');
                json_members(w, J_WORD("title", new[i].title),
                             J_TEXT("text", quantity_text(new[i].quantity, new[i].value, notation, arena)));
                json_field_number(w, "value", new[i].value);
                if (old) {
                        json_field_number(w, "old", old[i].value);
                        json_members(w, J_TEXT("old_text", quantity_text(old[i].quantity, old[i].value, notation, arena)),
                                     J_TEXT("change", change_text(&new[i], &old[i], notation, arena)));
                }
                json_close(w, '}');
        }
        json_close(w, '}');
}

static void answers_write(JsonWriter *w, const Rehearsal *r)
{
        const int64_t *judged = r->judged;
        json_key(w, "answers");
        json_object(
                w, J_INTEGER("read", judged[RECORD_SATISFIED] + judged[RECORD_FLAGGED] + judged[RECORD_UNCLASSIFIED]),
                J_INTEGER("flagged", judged[RECORD_FLAGGED]), J_INTEGER("unjudgeable", judged[RECORD_UNCLASSIFIED]),
                J_INTEGER("unreadable", judged[RECORD_UNREADABLE]), J_INTEGER("repeated", r->turns.repeated),
                J_INTEGER("anonymous", r->turns.anonymous), J_INTEGER("joined", r->turns.joined + r->turns.reopened),
                J_INTEGER("too_old", r->turns.too_old), J_INTEGER("shadow", r->shadow));
}

/* ---- each person ------------------------------------------------------------------------------------------------ */

typedef struct Bearer {
        const Person *person;
        const Burden *new, *old;
} Bearer;

static int bearer_order(const void *left, const void *right)
{
        const Bearer *a = left, *b = right;
        const int64_t more = b->new->alerts + b->new->escalations - a->new->alerts - a->new->escalations;
        return more != 0 ? (more > 0 ? 1 : -1) : text_compare(a->person->id, b->person->id);
}

static void burden_write(JsonWriter *w, const Rehearsal *r, const Burden *b, Arena *arena)
{
        json_field_open(w, "per_week", '{');
        json_field_number(w, "value", per_week(r, b->alerts));
        json_field_text(w, "text", localize_tenths(per_week(r, b->alerts), false, NULL, arena));
        json_close(w, '}');
        json_members(w, J_INTEGER("alerts", b->alerts), J_INTEGER("most", most_in_a_week(r, b)),
                     J_INTEGER("reminders", b->reminders), J_INTEGER("escalations", b->escalations),
                     J_INTEGER("stood_in", b->stood_in), J_INTEGER("messages", b->messages),
                     J_INTEGER("off_hours", b->off_hours));
}

/* Whoever gets anything by either; the busiest first. */
static size_t bearers_find(const Rehearsal *r, const Rehearsal *old, Arena *arena, Bearer **ret)
{
        const Rehearsal *both[] = { r, old };
        Bearer *all = NULL;
        size_t count = 0, capacity = 0;
        for (size_t k = 0; k < COUNT_OF(both) && both[k]; k++)
                for (size_t i = 0; i < both[k]->stage.config->roster.person_count; i++) {
                        const Person *p = &both[k]->stage.config->roster.persons[i];
                        const Bearer b = { p, rehearsal_burden(r, p->id), old ? rehearsal_burden(old, p->id) : NULL };
                        if (both[k]->people[i].messages == 0 || (k > 0 && b.new->messages > 0))
                                continue;
                        all = arena_grow(arena, all, count, &capacity, sizeof(Bearer));
                        all[count++] = b;
                }
        if (count > 0)
                qsort(all, count, sizeof(Bearer), bearer_order);
        *ret = all;
        return count;
}

static void people_write(JsonWriter *w, const Rehearsal *r, const Rehearsal *old, Arena *arena)
{
        Bearer *all;
        const size_t count = bearers_find(r, old, arena, &all);
        json_field_open(w, "people", '[');
        for (size_t i = 0; i < count; i++) {
                const Bearer *b = &all[i];
                json_open(w, '{');
                json_members(w, J_TEXT("id", b->person->id), J_TEXT("name", party_name((Party){ b->person })));
                burden_write(w, r, b->new, arena);
                if (old) {
                        json_field_open(w, "old", '{');
                        burden_write(w, old, b->old, arena);
                        json_close(w, '}');
                }
                json_field_open(w, "weeks", '{');
                for (size_t week = 0; week < r->week_count; week++)
                        json_field_integer(w, week_name(r, week, arena).data, b->new->weeks ? b->new->weeks[week] : 0);
                json_close(w, '}');
                json_close(w, '}');
        }
        json_close(w, ']');
}

/* ---- over time -------------------------------------------------------------------------------------------------- */

static void plots_write(JsonWriter *w, const Rehearsal *r, const Notation *notation, Arena *arena)
{
        PlotPoint *weeks = arena_array(arena, PlotPoint, r->week_count), hours[COUNT_OF(r->hours)] = { 0 };
        size_t peak = 0;
        for (size_t i = 0; i < r->week_count; i++)
                weeks[i] = (PlotPoint){ week_name(r, i, arena), r->all.weeks ? (double)r->all.weeks[i] : 0 };
        for (size_t i = 0; i < COUNT_OF(hours); i++) {
                hours[i] = (PlotPoint){ arena_textf(arena, "%02zu:00", i), (double)r->hours[i] };
                peak = r->hours[i] > r->hours[peak] ? i : peak;
        }
        json_field_text(w, "peak", r->hours[peak] > 0 ? hours[peak].label : TEXT_NONE);
        json_key(w, "weeks");
        plot_write(w, &(Plot){ PLOT_COLUMNS, TEXT("Alerts per week"), QUANTITY_COUNT, weeks, r->week_count },
                   notation);
        json_key(w, "hours");
        plot_write(w,
                   &(Plot){ PLOT_COLUMNS, TEXT("Notifications by recipient's local hour"), QUANTITY_COUNT, hours,
                            COUNT_OF(hours) },
                   notation);
}

static void hindrance_write(JsonWriter *w, const Hindrance *h)
{
        json_object(w, J_TEXT("name", h->name), J_INTEGER("cases", h->cases), J_INTEGER("missed", h->missed));
}

void findings_write(JsonWriter *w, const Rehearsal *r, const Rehearsal *old, const Notation *notation, Arena *arena)
{
        const Config *config = r->stage.config;
        const int64_t first = zone_day(config->zone, r->from);
        json_members(w, J_TEXT("from", tally_day_text(arena, first)),
                     J_TEXT("until", tally_day_text(arena, first + days_of(r) - 1)), J_BOOL("is_compared", old != NULL),
                     J_INTEGER("calendars_not_read", config->absence_feed_count));
        json_key(w, "assumed");
        json_object(w, J_INTEGER("react", r->reaction.percent), J_INTEGER("minutes", r->reaction.minutes),
                    J_TEXT("within", delay_text(arena, (Delay){ DELAY_WORKING_TIME, r->reaction.within })));
        answers_write(w, r);
        totals_write(w, totals_of(r, arena), old ? totals_of(old, arena) : NULL, notation, arena);
        people_write(w, r, old, arena);
        plots_write(w, r, notation, arena);
        json_key(w, "absences");
        hindrance_write(w, &r->absences);
        json_field_open(w, "holidays", '[');
        for (size_t i = 0; i < r->holiday_count; i++)
                hindrance_write(w, &r->holidays[i]);
        json_close(w, ']');
}
