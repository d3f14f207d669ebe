#include "detect/score_guess.h"

#include "detect/score_detect.h"

/* Returns the numeric leaves named just "nps". `init` distrusts such a field if it has values above 10, which may
 * have been computed from scores. For the audit it counts, because the score may have been rescaled. */
static LeafList leaves_named_nps(const ResponseSample *s)
{
        LeafList list = { 0 };
        for (const SampleLeaf *leaf = s->leaves; leaf < s->leaves + s->leaf_count; leaf++)
                if (!leaf->is_label && text_is(leaf->words, " nps ") &&
                    count_is_majority_of_values(leaf, leaf->numbers))
                        leaves_add(s->arena, &list, leaf);
        return list;
}

ScoreGuesses score_guesses(const Text *responses, size_t count, Arena *arena)
{
        ResponseSample *s = arena_new_of(arena, ResponseSample);
        s->arena = arena;
        for (size_t i = 0; i < count; i++)
                (void)sample_add(s, responses[i]);
        sample_analyse(s);
        const ScoreCandidates candidates = score_candidates(s);
        const LeafList leaves = candidates.is_named || candidates.is_certain ? candidates.leaves : leaves_named_nps(s);
        ScoreGuesses found = { arena_array(arena, ScoreGuess, leaves.count + 1) };
        for (size_t i = 0; i < leaves.count; i++) {
                const SampleLeaf *leaf = leaves.items[i];
                const ScoreChoice score = score_scale_detect(s, leaf);
                const FieldId kind = score_kind(leaf);
                /* If the scale is in doubt, `init` proposes the widest one. The audit assumes the narrowest, which
                 * raises no false alarms. */
                const bool is_short = score.doubt && score.max == 10 && kind != FIELD_NPS;
                ScoreGuess guess = { .min = score.min, .max = is_short ? 5 : score.max, .labels = score.labels };
                TextFault fault;
                guess.is_overall = kind == FIELD_NPS || kind == FIELD_CSAT;
                if (leaf->filled > 0 && kind != FIELD_CES && !score.is_reversed &&
                    path_parse(arena, leaf->path, &guess.path, &fault) >= 0)
                        found.items[found.count++] = guess;
        }
        return found;
}
