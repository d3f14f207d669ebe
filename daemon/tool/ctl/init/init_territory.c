#include "init_territory.h"

#include "base/clock.h"
#include "init_mapping.h"
#include "setup/field_match.h"

static bool territory_prompt(InitRun *x, FieldMatch match, const SampleLeaf **leaf)
{
        const ResponseSample *s = &x->input.sample;
        const char *menu = leaves_menu_text(s->arena, sample_menu_leaves(s));
        if (match.leaf)
                fprintf(stderr, "The field %s matches a territory in %zu of %zu sampled responses. The fields are:%s\n",
                        sample_example_text(s->arena, match.leaf->path), match.matched, s->count, menu);
        else
                fprintf(stderr, "In the sample, no field looks like the territory:%s\n", menu);
        return init_field_ask(&x->prompt, s, "Which field is the territory? Enter its number or path", false, leaf);
}

static bool territory_choose(InitRun *x, const Roster *roster)
{
        const ResponseSample *s = &x->input.sample;
        const WallTime now = clock_wall();
        const FieldMatch match = territory_field_find(s, &x->source, roster, now);
        const SampleLeaf *leaf = match.certainty >= CERTAINTY_LIKELY ? match.leaf : NULL;

        /* A field that was found by its name stays, unless another one matches far more often. */
        const SampleLeaf *mapped = source_mapped_leaf(x->loaded, FIELD_TERRITORY, s);
        if (mapped && (!leaf || match.matched <= 2 * territory_match_count(s, mapped, roster, now)))
                return true;

        if (match.certainty != CERTAINTY_SURE) {
                if (x->prompt.is_interactive && !territory_prompt(x, match, &leaf))
                        return false;
                if (!x->prompt.is_interactive && leaf)
                        buffer_putf(&x->prompt.defaults, "  --territory %s\n", leaf->path.data);
        }
        x->source.chosen[FIELD_TERRITORY] = leaf;
        return true;
}

bool init_territory_ask(InitRun *x, const Roster *roster, bool is_required)
{
        const ResponseSample *s = &x->input.sample;
        if (!x->source.chosen[FIELD_TERRITORY] && s->count > 0 && !territory_choose(x, roster))
                return false;
        const bool is_mapped = source_plan_leaf(&x->source, FIELD_TERRITORY) || x->loaded->place_of[FIELD_TERRITORY];
        if (is_mapped || !is_required)
                return true;
        return request_fail(x->q, ERROR_USAGE,
                            "--territories requires the field that contains the territory%s; choose it with "
                            "--territory PATH%s%s",
                            s->count > 0 ? ", and no field of the sample clearly matches that file" : "",
                            s->count > 0 ? ":" : "", leaves_menu_text(x->q->arena, sample_menu_leaves(s)));
}
