#include "detect/verbal_scale.h"

#include "base/buffer.h"
#include "text/name_index.h"
#include "values/spelling.h"

enum {
        STEPS_MAX = 5,
        DISTINCT_VALUES_MAX = 40, /* Five steps in six languages, and some other answers. */
};

/* The scales of a family have the same steps, in other languages or other words. */
typedef enum ScaleFamily {
        FAMILY_SATISFACTION,
        FAMILY_QUALITY,
        FAMILY_LIKELIHOOD,
        FAMILY_HAPPINESS,
        FAMILY_THREE_STEPS,
        FAMILY_MAX,
} ScaleFamily;

struct VerbalScale {
        const char *labels;
        bool is_score;
        ScaleFamily family;
};

/* If several fit equally well, the first is used. */
static const VerbalScale VERBAL_SCALES[] = {
        { "very dissatisfied,extremely dissatisfied,highly dissatisfied,very unsatisfied,not at all satisfied,"
          "not satisfied at all|dissatisfied,somewhat dissatisfied,unsatisfied,not very satisfied,not so satisfied,"
          "not satisfied|neutral,neither satisfied nor dissatisfied|"
          "satisfied,somewhat satisfied|very satisfied,extremely satisfied,highly satisfied",
          true, FAMILY_SATISFACTION },
        { "very poor,terrible|poor|neither good nor poor,fair,average|good|very good,excellent", true, FAMILY_QUALITY },
        { "extremely unlikely,very unlikely,not at all likely|unlikely,not very likely,not so likely|"
          "neither likely nor unlikely,neutral|likely|"
          "extremely likely,very likely",
          true, FAMILY_LIKELIHOOD },
        { "sehr unzufrieden,gar nicht zufrieden,überhaupt nicht zufrieden|"
          "unzufrieden,eher unzufrieden,weniger zufrieden,wenig zufrieden,nicht zufrieden,nicht sehr zufrieden|"
          "neutral,teils/teils,weder noch|zufrieden,eher zufrieden|"
          "sehr zufrieden",
          true, FAMILY_SATISFACTION },
        { "très insatisfait,pas du tout satisfait|insatisfait,plutôt insatisfait,peu satisfait,pas très satisfait,"
          "pas satisfait|neutre|"
          "satisfait,plutôt satisfait|très satisfait",
          true, FAMILY_SATISFACTION },
        { "muy insatisfecho,nada satisfecho|insatisfecho,poco satisfecho|neutral,indiferente,regular|"
          "satisfecho|muy satisfecho",
          true, FAMILY_SATISFACTION },
        { "muito insatisfeito,nada satisfeito|insatisfeito,pouco satisfeito|neutro,indiferente,regular|"
          "satisfeito|muito satisfeito",
          true, FAMILY_SATISFACTION },
        { "غير راض جدا,غير راض إطلاقا,غير راض على الإطلاق,غير راضٍ جدًا,غير راضٍ إطلاقًا,غير راضٍ على الإطلاق|"
          "غير راض,غير راضٍ|محايد|راض,راضٍ|راض جدا,راضٍ جدًا",
          true, FAMILY_SATISFACTION },
        { "sehr schlecht|schlecht|mittel,mittelmäßig|gut|sehr gut,ausgezeichnet", false, FAMILY_QUALITY },
        { "très mauvais,très mauvaise|mauvais,mauvaise|moyen,moyenne|bien,bon,bonne|très bien,très bon,très "
          "bonne,excellent,excellente",
          false, FAMILY_QUALITY },
        { "muy malo,muy mala,pésimo,pésima|malo,mala|regular|bueno,buena|muy bueno,muy buena,excelente", false,
          FAMILY_QUALITY },
        { "muito ruim,péssimo,péssima|ruim,mau|regular|bom,boa|muito bom,muito boa,ótimo,ótima,excelente", false,
          FAMILY_QUALITY },
        { "very unhappy|unhappy|neutral|happy|very happy", false, FAMILY_HAPPINESS },
        { "bad,not good,negative|okay,ok,neutral|good,great,positive", false, FAMILY_THREE_STEPS },
        { "very bad,very poor,terrible,horrible,awful|bad,poor|okay,ok,fair,average,neutral|good|"
          "very good,great,excellent",
          false, FAMILY_QUALITY },
};

int label_position_or_zero(Text value, const char *labels)
{
        if (value.len == 0 || value.len >= PLAIN_BYTES)
                return 0;
        int number = 1;
        for (Text points = text_from(labels), point; text_split(&points, '|', &point); number++)
                for (Text label; text_split(&point, ',', &label);)
                        if (names_match(label, value))
                                return number;
        return 0;
}

bool verbal_label_is_known(Text label)
{
        for (size_t i = 0; i < COUNT_OF(VERBAL_SCALES); i++)
                if (label_position_or_zero(label, VERBAL_SCALES[i].labels) > 0)
                        return true;
        return false;
}

/* The number of values that each scale and each family has a label for, and that none has. */
typedef struct MatchCounts {
        size_t of_scale[COUNT_OF(VERBAL_SCALES)];
        size_t of_family[FAMILY_MAX];
        size_t unknown;
} MatchCounts;

static void matches_add(MatchCounts *counts, Text value, size_t uses)
{
        bool is_in_family[FAMILY_MAX] = { 0 };
        bool is_known = false;
        for (size_t i = 0; i < COUNT_OF(VERBAL_SCALES); i++) {
                if (label_position_or_zero(value, VERBAL_SCALES[i].labels) == 0)
                        continue;
                counts->of_scale[i] += uses;
                is_in_family[VERBAL_SCALES[i].family] = true;
                is_known = true;
        }
        for (ScaleFamily family = 0; family < FAMILY_MAX; family++)
                counts->of_family[family] += is_in_family[family] ? uses : 0;
        counts->unknown += is_known ? 0 : uses;
}

/* Matching a label is slow, so each distinct value is looked up once, and only while a majority is still possible. */
static MatchCounts matches_count(const ResponseSample *s, const SampleLeaf *leaf)
{
        MatchCounts counts = { 0 };
        for (size_t i = 0; i < s->count && counts.unknown * 2 < leaf->filled; i++) {
                const Text value = leaf->values[i];
                if (value.len == 0 || text_is_among(value, leaf->values, i))
                        continue;
                size_t uses = 0;
                for (size_t j = i; j < s->count; j++)
                        uses += text_equal(leaf->values[j], value);
                matches_add(&counts, value, uses);
        }
        return counts;
}

const VerbalScale *verbal_scale_find(const ResponseSample *s, const SampleLeaf *leaf)
{
        if (leaf->distinct > DISTINCT_VALUES_MAX)
                return NULL;
        const MatchCounts counts = matches_count(s, leaf);
        size_t best = 0;
        for (size_t i = 1; i < COUNT_OF(VERBAL_SCALES); i++) {
                const size_t own = counts.of_family[VERBAL_SCALES[i].family];
                const size_t most = counts.of_family[VERBAL_SCALES[best].family];
                if (own > most || (own == most && counts.of_scale[i] > counts.of_scale[best]))
                        best = i;
        }
        const VerbalScale *scale = &VERBAL_SCALES[best];
        return count_is_majority_of_values(leaf, counts.of_family[scale->family]) ? scale : NULL;
}

bool verbal_scale_identifies_score(const VerbalScale *scale)
{
        return scale->is_score;
}

/* Appends those of the comma-separated labels that the step does not have yet. */
static void step_extend(Buffer *step, Text labels)
{
        for (Text label; text_split(&labels, ',', &label);)
                if (step->len == 0 || label_position_or_zero(label, buffer_text(step).data) == 0)
                        buffer_putf(step, "%s" TEXT_F, step->len > 0 ? "," : "", TEXT_ARG(label));
}

const char *verbal_scale_labels(const VerbalScale *scale, Arena *arena)
{
        Buffer steps[STEPS_MAX];
        for (size_t i = 0; i < STEPS_MAX; i++)
                steps[i] = buffer_in(arena);
        for (const VerbalScale *other = VERBAL_SCALES; other < VERBAL_SCALES + COUNT_OF(VERBAL_SCALES); other++) {
                if (other->family != scale->family)
                        continue;
                Text rest = text_from(other->labels), labels;
                for (size_t i = 0; i < STEPS_MAX && text_split(&rest, '|', &labels); i++)
                        step_extend(&steps[i], labels);
        }

        Buffer all = buffer_in(arena);
        for (size_t i = 0; i < STEPS_MAX && steps[i].len > 0; i++)
                buffer_putf(&all, "%s%s", i > 0 ? "|" : "", buffer_text(&steps[i]).data);
        return buffer_text(&all).data;
}
