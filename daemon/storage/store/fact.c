/* fact.c - what a case's outcome and the customer's answers mean for its revenue. Pure. */
#include "store/reporting.h"

bool fact_customer_says_unresolved(const Fact *f)
{
        bool has_no = false;
        for (size_t i = 0; i < f->resolutions.count && !wall_is_set(f->contacted_at); i++)
                has_no |= f->resolutions.items[i].answer == CUSTOMER_REJECTS;
        return f->customer_view == CUSTOMER_REJECTS || (has_no && f->customer_view != CUSTOMER_CONFIRMS);
}

/* Returns the first attempt since the last recovery that was closed as lost and then reopened, or NULL. */
static const Resolution *reopened_loss(const Fact *f)
{
        const Resolution *first = NULL;
        for (size_t i = 0; i < f->resolutions.count && !f->has_own_value; i++) {
                const Resolution *r = &f->resolutions.items[i];
                if (!wall_is_set(r->ended_at))
                        continue;
                if (r->outcome == OUTCOME_RECOVERED || r->outcome == OUTCOME_PARTLY)
                        first = NULL;
                else if (r->outcome == OUTCOME_LOST && !first)
                        first = r;
        }
        return first;
}

bool fact_is_lost(const Fact *f)
{
        return f->outcome == OUTCOME_LOST || (f->outcome > OUTCOME_LOST && reopened_loss(f));
}

WallTime fact_lost_at(const Fact *f)
{
        const Resolution *first = reopened_loss(f);
        return wall_later(wall_later(f->lost_at, f->asked_at), first ? first->closed_at : f->closed_at);
}

ValueClass fact_value_class(const Fact *f)
{
        if (fact_is_lost(f))
                return VALUE_LOST;
        if (fact_customer_says_unresolved(f))
                return VALUE_AT_RISK;
        const Outcome outcome = f->outcome;
        const bool is_confirmed = !f->has_own_value && f->customer_view == CUSTOMER_CONFIRMS;
        const bool is_recovered = outcome == OUTCOME_RECOVERED || (outcome == OUTCOME_PARTLY && is_confirmed);
        if (is_recovered)
                return f->mark == MARK_AT_RISK && !f->has_own_value ? VALUE_AT_RISK : VALUE_KEPT;
        const bool is_at_risk = outcome == OUTCOME_MAX || outcome == OUTCOME_PARTLY || outcome == OUTCOME_DECLINED ||
                                outcome == OUTCOME_UNREACHABLE || outcome == OUTCOME_FORGOTTEN;
        return is_at_risk ? VALUE_AT_RISK : VALUE_CLASS_MAX;
}
