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

/* ---- Territories ---- */

size_t territory_match_count(const ResponseSample *s, const SampleLeaf *leaf, const Roster *roster, WallTime now)
{
        size_t count = 0;
        for (size_t i = 0; i < s->count; i++)
                count += roster_covers(roster, leaf->values[i], now);
        return count;
}

/* Any number falls into some range of postcodes, so a field of numbers also needs a fitting name. */
static Certainty territory_certainty(const SampleLeaf *leaf, size_t matched)
{
        const bool is_named = words_have(leaf->words, PLACE_WORDS);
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

/* ---- The keys of lookups ---- */

bool words_name_id(Text words)
{
        return words_have(words, IDENTIFIER_WORDS);
}

bool words_name_account(Text words)
{
        const Referent referent = words_referent(words);
        return referent == REFERENT_ACCOUNT || referent == REFERENT_PERSON ||
               (referent == REFERENT_UNKNOWN && words_have(words, "id|name|acct|site|business|debtor|crm|konto"));
}

size_t key_match_count(const ResponseSample *s, const SampleLeaf *leaf, const LookupTable *table)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        size_t count = 0;
        for (size_t i = 0; i < s->count; i++) {
                const uint64_t key = lookup_key_add(LOOKUP_KEY_START, leaf->values[i], scratch);
                count += key != 0 && lookup_table_find(table, key);
        }
        return count;
}

FieldMatch key_field_find(const ResponseSample *s, const SourcePlan *plan, const LookupTable *table)
{
        FieldMatch best = { 0 };
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++) {
                /* A count or a rating matches some account's number by chance. */
                const bool is_bare_number = count_is_majority_of_values(leaf, leaf->numbers) &&
                                            !words_name_account(leaf->words) && !words_name_id(leaf->words);
                if (!leaf_may_be_key(s, plan, leaf) || is_bare_number)
                        continue;
                const size_t matched = key_match_count(s, leaf, table);
                if (matched > best.matched)
                        best = (FieldMatch){ leaf, matched, CERTAINTY_LIKELY };
        }
        return best;
}
