#include "detect/scale_wording.h"

#include "detect/tone.h"
#include "values/number.h"
#include "values/spelling.h"

enum {
        MARKS_MAX = 16,
        LABEL_WORDS_MAX = 6,
};

/* A number found in a question, with the text between it and the previous and next numbers. */
typedef struct Mark {
        int64_t value;
        Text before, after;
} Mark;

bool scale_is_higher_worse(const SampleLeaf *leaf)
{
        static const char WORDS[] = "effort*|*aufwand|esfuerzo|esforco|*جهد|dissatisfaction|unzufriedenheit|difficulty";
        return words_have(leaf->words, WORDS) || words_have(leaf->about, WORDS);
}

bool scale_is_worded_answer(Text cell)
{
        static const char NO_ANSWER[] =
                "know|not sure|unsure|undecided|applicable|apply|opinion|*answer*|response|prefer*|rather not|t say|"
                "cannot say|declin*|refus*|skip*|remember|recall|not used|did not use|do not use|didn t use|don t "
                "use|never used|not rated|unrated|no rating|"
                "no score|*offered|pending|missing|unknown|blank|angabe|antwort|weiss|weiß|beurteil*|zutreffend|"
                "trifft nicht zu|meinung|genutzt|sabe|no se|no lo se|*aplica*|no contesta|respon*|respuesta|procede|"
                "sais|sait|avis|prononce*|concerne*|reponse|sans objet|sei|opiniao|resposta|"
                "اعرف|اعلم|ادري|ينطبق|راي|اجابه|متاكد*";
        CLEANUP(arena_freep) Arena *scratch = arena_new(1024);
        double number;
        bool has_letter = false;
        for (size_t i = 0; i < cell.len; i++)
                has_letter |= char_is_letter(cell.data[i]) || (cell.data[i] & 0x80);
        if (!has_letter || cell.len >= PLAIN_BYTES)
                return false;
        if (cell.data[0] == '#') /* A spreadsheet's error, such as "#REF!". */
                return false;
        if (text_number(cell, &number))
                return false;
        const bool is_score = score_parse(cell, 10, &number) || score_parse(cell, 5, &number) ||
                              score_parse(cell, 100, &number) || score_parse(cell, 7, &number);
        if (is_score)
                return false;
        const Text words = words_from(scratch, cell);
        if (tone_sign(tone_of(cell, scratch)) < 0) /* A complaint such as "Poor response" is an answer. */
                return true;
        return !words_have(words, NO_ANSWER) && !words_are_all(words, "n|a|d|k|r|s|c|x|na|dk|ka|nr|ns|nc|nd|nsp|nil");
}

/* Returns 1 if the label describes a good result, -1 for a bad one, and 0 for neither. */
static int label_sentiment(const SampleLeaf *leaf, Text label, Arena *arena)
{
        const Text words = words_from(arena, label);
        const int sign = tone_sign(tone_of(label, arena));
        const int amount = words_have(words, "low|lowest|least|little|not at all|niedrig*|gering*|wenig|gar nicht|"
                                             "baj*|poco|faible*|peu|baix*|pouco|منخفض*|قليل*")
                                   ? -1
                                   : words_have(words, "high|highest|most|lot|much|hoch|hochste*|viel|alto|alta|mucho|"
                                                       "eleve*|beaucoup|مرتفع*|عال*|كبير*");
        if (words_count(words) > LABEL_WORDS_MAX + 2 || words_have(words, "neither|weder|ni|nem"))
                return 0;
        if (sign != 0)
                return sign;
        return scale_is_higher_worse(leaf) ? -amount : amount;
}

/* Finds the numbers in a question and returns their count. Skips the question's own number, as in "Q1" or a leading
 * "1.". */
static size_t question_numbers_find(Text text, Mark marks[static MARKS_MAX])
{
        size_t count = 0, gap = 0;
        for (size_t i = 1; i < text.len && count < MARKS_MAX; i++) {
                if (!char_is_digit(text.data[i]) || char_is_digit(text.data[i - 1]) || char_is_letter(text.data[i - 1]))
                        continue;
                const Text digits = { text.data + i, strspn(text.data + i, "0123456789") };
                marks[count] = (Mark){ -1, { text.data + gap, i - gap }, text_from_offset(text, i + digits.len) };
                (void)text_integer(digits, &marks[count].value);
                if (count++ > 0)
                        marks[count - 2].after = marks[count - 1].before;
                gap = i + digits.len;
        }
        return count;
}

static bool is_usual_range(int64_t min, int64_t max)
{
        const bool is_usual_max = (max >= 3 && max <= 10) || max == 100;
        return (min == 0 || min == 1) && is_usual_max;
}

static bool number_starts_range(const Mark *from, Arena *arena)
{
        const Text between = words_from(arena, from->after);
        const Text next = words_first(words_from(arena, from[1].after));
        if (!is_usual_range(MIN_OF(from->value, from[1].value), MAX_OF(from->value, from[1].value)))
                return false;
        const bool is_dash = text_is(text_trim(from->after), "-") || text_is(text_trim(from->after), "–");
        const bool is_range_word = words_count(between) == 1 && words_have(between, "to|through|bis|a|al|ate|الي");
        return (is_dash || is_range_word) &&
               !words_have(next, "day*|week*|month*|year*|times|tage*|monat*|jahr*|dias|meses|anos|jours|mois|ans");
}

/* Returns the label of a number. It follows the number, except in "poor (1)" and "poor = 1". */
static Text number_label(const Mark *m)
{
        const Text before = text_trim(m->before), after = text_trim(m->after);
        if (!(text_ends(before, TEXT("(")) && text_starts(after, TEXT(")"))) && !text_ends(before, TEXT("="))) {
                size_t len = 0;
                while (len < after.len && !strchr(",;)?]", after.data[len]))
                        len++;
                return (Text){ after.data, len };
        }
        size_t start = before.len - 1;
        while (start > 0 && !strchr(",;()?:[", before.data[start - 1]))
                start--;
        return text_from_offset(before, start);
}

static bool number_has_definition(const Mark *m, Arena *arena)
{
        return text_starts(text_trim(m->after), TEXT("=")) || text_ends(text_trim(m->before), TEXT("=")) ||
               words_have(words_first(words_from(arena, m->after)),
                          "being|is|means|ist|bedeutet|es|siendo|significa|est|etant|signifie|sendo|يعني|تعني|هو");
}

/* Reads the range and direction that a question states. A direction needs opposite labels at both ends, or a
 * definition of one end, such as "5 = best". */
static StatedScale question_parse_scale(const SampleLeaf *leaf, Text question, Arena *arena)
{
        Mark marks[MARKS_MAX];
        StatedScale scale = { 0 };
        const size_t count = question_numbers_find(question, marks);
        int low = 0, high = 0, defined = 0;
        int64_t first = 0, last = 0;
        for (const Mark *m = marks; m < marks + count; m++) {
                if (m + 1 < marks + count && number_starts_range(m, arena))
                        scale = (StatedScale){ MIN_OF(m->value, m[1].value), MAX_OF(m->value, m[1].value) };
                const int sign = m->value >= 0 && m->value <= 10 ? label_sentiment(leaf, number_label(m), arena) : 0;
                if (sign != 0 && m->value <= 1) {
                        low = sign;
                        first = m->value;
                } else if (sign != 0 && m->value >= MAX_OF(last, 3)) {
                        high = sign;
                        last = m->value;
                }
                if (sign != 0 && m->value != 2 && number_has_definition(m, arena))
                        defined = m->value <= 1 ? -sign : sign;
        }
        if (scale.max == 0 && low * high < 0)
                scale = (StatedScale){ first, last };
        scale.direction = low * high < 0 ? high : defined;
        return scale;
}

/* Infers the direction from values like "1 - Very good". Returns 1 if higher numbers have better labels, -1 if lower
 * numbers do, and 0 if it is unclear. */
static int labels_direction(const ResponseSample *s, const SampleLeaf *leaf, Arena *arena)
{
        /* The sum and count of the distinct numbers with a bad [0], neutral [1] and good [2] label. */
        double sums[3] = { 0 }, counts[3] = { 0 };
        for (size_t i = 0; i < s->count; i++) {
                double number;
                if (text_is_among(leaf->values[i], leaf->values, i) || !score_parse(leaf->values[i], 10, &number) ||
                    number > 10 || number < 0)
                        continue;
                const int kind = 1 + label_sentiment(leaf, leaf->values[i], arena);
                sums[kind] += number;
                counts[kind]++;
        }
        if (counts[0] + counts[2] == 0)
                return 0;
        /* The only values are like "1: very good" and "2: good". */
        if (counts[0] + counts[1] == 0 && counts[2] == 2 && sums[2] == 1 + 2)
                return -1;
        const int bad = counts[0] > 0 ? 0 : 1, good = counts[2] > 0 ? 2 : 1;
        if (counts[bad] == 0 || counts[good] == 0)
                return 0;
        /* An unlabelled number may be a code. So if there are only good or only bad labels, they count only at the
         * low end of the scale. */
        if (good - bad == 1 && sums[good == 2 ? 2 : 0] / counts[good == 2 ? 2 : 0] > 1.5)
                return 0;
        return sums[good] / counts[good] > sums[bad] / counts[bad] ? 1 : -1;
}

StatedScale scale_read_from_wording(const ResponseSample *s, const SampleLeaf *leaf)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        char buffer[PLAIN_BYTES];
        const Text question = sample_question(s, leaf);
        const Text whole = arena_join(arena, leaf->name, TEXT("; "), question.data ? question : leaf->about);
        StatedScale scale =
                question_parse_scale(leaf, whole.len < PLAIN_BYTES ? spelling_plain(whole, buffer) : whole, arena);
        const int by_labels = labels_direction(s, leaf, arena);
        if (scale.direction == 0 && words_have(leaf->words, "schulnote*"))
                scale = (StatedScale){ 1, 6, -1 };
        scale.direction = by_labels != 0 ? by_labels : scale.direction;
        return scale;
}
