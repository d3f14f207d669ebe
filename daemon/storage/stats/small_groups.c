#include "small_groups.h"

/* What was kept and lost says how the closed cases have ended, however many others are open. */
static void outcomes_hide(Figures *group)
{
        static const FigureId REVEALING[] = { FIGURE_KEPT, FIGURE_LOST, FIGURE_COST, FIGURE_KEPT_CONFIRMED };
        const Figure *ended = &group->of[FIGURE_RECOVERY];
        if (ended->moments.n > 0 && !ended->is_enough)
                for (size_t i = 0; i < COUNT_OF(REVEALING); i++)
                        group->of[REVEALING[i]].is_enough = false;
}

/* No case shows whether its customer has verified the contact. */
static bool group_can_be_recounted(const Figures *group, FigureId id)
{
        return !group->has_unreadable && id != FIGURE_CONFIRMED;
}

/* Small groups are hidden to prevent unfair comparisons, and to protect the amounts of single cases. A reader who may read
 * all of a group's cases could add them up, so that reader gets its amounts and the counts behind its shares. */
static void group_hide(const SmallGroups *rules, Grouping by, Figures *group)
{
        const bool is_of_account = by == BY_ACCOUNT || rules->scope == BY_ACCOUNT;
        const int64_t at_least = is_of_account && !group->has_unreadable ? 1 : rules->at_least;
        for (FigureId id = 0; id < FIGURE_MAX; id++) {
                Figure *f = &group->of[id];
                f->is_enough = f->moments.n >= MAX_OF(at_least, FIGURE_KINDS[id].at_least);
                f->shows_part = group_can_be_recounted(group, id) && f->moments.n > 0;
        }
        /* A total names even a single loss, unless it is one person's or could identify a customer. */
        const bool is_total = by == BY_NOTHING && !grouping_is_of_people(rules->scope) && rules->scope != BY_FIELD;
        group->of[FIGURE_LOST_EARLIER].is_enough = is_total || group->cases >= rules->at_least;
        outcomes_hide(group);
        const bool has_amounts = figures_have_amounts(rules->total);
        for (FigureId id = 0; id < FIGURE_MAX && has_amounts && !group->has_unreadable; id++) {
                const bool lacks_replies = id == FIGURE_KEPT_CONFIRMED && rules->total->of[id].moments.n == 0;
                group->of[id].is_enough |= FIGURE_KINDS[id].quantity == QUANTITY_MONEY && !lacks_replies;
        }
}

/* The period's losses would reveal a hidden loss in its own cases. A total without such a loss reveals nothing. */
static void period_loss_hide(Figures *group, bool is_total)
{
        const Figure *earlier = &group->of[FIGURE_LOST_EARLIER];
        Figure *all = &group->of[FIGURE_LOST_IN_PERIOD];
        const bool has_only_earlier = is_total && all->moments.n > 0 && all->moments.n == earlier->moments.n;
        all->is_enough = earlier->is_enough && (group->of[FIGURE_LOST].is_enough || has_only_earlier);
}

/* If exactly one person's figure is hidden, the total minus the others would give it: hide the smallest other row too.
 * Rows that the reader could count from their cases are left alone. */
static void second_row_hide(FigureGroups people, FigureId id)
{
        Figures *smallest = NULL;
        size_t hidden = 0;
        for (Figures *row = people.items; row < people.items + people.count; row++) {
                const Figure *f = &row->of[id];
                if (group_can_be_recounted(row, id))
                        continue;
                hidden += !f->is_enough && f->moments.n > 0;
                if (f->is_enough && (!smallest || f->moments.n < smallest->of[id].moments.n))
                        smallest = row;
        }
        if (hidden == 1 && smallest) {
                smallest->of[id].is_enough = false;
                outcomes_hide(smallest);
        }
}

void small_groups_hide(const SmallGroups *rules, FigureGroups groups, Grouping by)
{
        for (size_t i = 0; i < groups.count; i++)
                group_hide(rules, by, &groups.items[i]);
        for (FigureId id = 0; grouping_is_of_people(by) && id < FIGURE_MAX; id++)
                if (FIGURE_KINDS[id].quantity != QUANTITY_SECONDS) /* medians cannot be subtracted */
                        second_row_hide(groups, id);
        for (size_t i = 0; i < groups.count; i++)
                period_loss_hide(&groups.items[i], false);
}

void small_total_hide(const SmallGroups *rules, Figures *total)
{
        group_hide(rules, BY_NOTHING, total);
        period_loss_hide(total, true);
}
