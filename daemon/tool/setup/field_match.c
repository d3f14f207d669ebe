#include "setup/field_match.h"

enum {
        DISTINCT_VALUES_MIN = 3 /* Fewer may match by chance. */
};

/* Returns whether the leaf may select a table's row. Scores, times and response IDs match only by chance. */
static bool leaf_may_be_key(const ResponseSample *s, const SourcePlan *plan, const SampleLeaf *leaf)
{
        if (leaf->is_label || leaf->filled == 0 || leaf->owner == REFERENT_STAFF)
                return false;
        if (leaf == source_plan_leaf(plan, FIELD_ID) || leaf == source_plan_leaf(plan, FIELD_SUBMITTED))
                return false;
        if (leaf == plan->scores->leaf || leaf_is_labelled_as_score(s, leaf))
                return false;
        return !count_is_majority_of_values(leaf, leaf->times) || count_is_majority_of_values(leaf, leaf->numbers);
}

size_t territory_match_count(const ResponseSample *s, const SampleLeaf *leaf, const Roster *roster, WallTime now)
{
        size_t count = 0;
        for (size_t i = 0; i < s->count; i++)
                count += roster_covers(roster, leaf->values[i], now);
        return count;
}

static bool leaf_is_named_as_place(const SampleLeaf *leaf)
{
        return words_have(leaf->words, "postcode|post code|postal*|zip*|outcode|plz|postleitzahl|cp|cep|territory|"
                                       "region|area|district|county|state|country|city|town");
}

/* Any number falls into some range of postcodes, so a field of numbers also needs a fitting name. */
static Certainty territory_certainty(const SampleLeaf *leaf, size_t matched)
{
        const bool is_named = leaf_is_named_as_place(leaf);
        if (matched == 0)
                return CERTAINTY_NONE;
        if (!count_is_majority_of_values(leaf, matched))
                return is_named ? CERTAINTY_LIKELY : CERTAINTY_POSSIBLE;
        if (is_named)
                return leaf->distinct >= DISTINCT_VALUES_MIN ? CERTAINTY_SURE : CERTAINTY_LIKELY;
        return count_is_majority_of_values(leaf, leaf->numbers) ? CERTAINTY_POSSIBLE : CERTAINTY_LIKELY;
}

FieldMatch territory_field_find(const ResponseSample *s, const SourcePlan *plan, const Roster *roster, WallTime now)
{
        FieldMatch best = { 0 };
        size_t sure_count = 0;
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                if (!leaf_may_be_key(s, plan, leaf) || leaf == source_plan_leaf(plan, FIELD_CUSTOMER))
                        continue;
                const size_t matched = territory_match_count(s, leaf, roster, now);
                const Certainty certainty = territory_certainty(leaf, matched);
                sure_count += certainty == CERTAINTY_SURE;
                if (certainty > best.certainty || (certainty == best.certainty && matched > best.matched))
                        best = (FieldMatch){ leaf, matched, certainty };
        }
        /* A billing address matches as well as the site's. */
        if (sure_count > 1)
                best.certainty = CERTAINTY_LIKELY;
        return best;
}
