#include "training/examples.h"

#include <stdlib.h>

#include "base/buffer.h"
#include "base/memory.h"
#include "files/report.h"
#include "text/grapheme.h"
#include "text/mask.h"
#include "values/spelling.h"

enum {
        NAMED_MAX = 6, /* The most labels that one message lists. */
        /* Bytes of memory per byte of text. The features take about 70, and the libraries need room too. */
        MEMORY_PER_BYTE = 128,
};

/* One occurrence of a label in an example's cell. */
typedef struct LabelUse {
        Text key, written;
        size_t example;
} LabelUse;

/* All occurrences of one label, in any spelling. */
typedef struct LabelGroup {
        const LabelUse *uses;
        size_t count;
        Text name; /* the most frequent spelling */
        Text other_spelling;
} LabelGroup;

/* Returns the most text, in bytes, that training reads. The limit bounds its time and memory. */
static size_t total_text_bytes_max(void)
{
        return (size_t)memory_share(MEMORY_PER_BYTE, 64 << 10, EXAMPLES_BYTES_MAX);
}

/* Drops about an eighth of the sample. The examples are chosen by rank and not by position, because the input may be
 * sorted. */
static void examples_shrink_sample(Examples *examples)
{
        size_t kept = 0;
        examples->rank_limit = (examples->rank_limit > 0 ? examples->rank_limit : UINT32_MAX) / 8 * 7 + 1;
        for (size_t i = 0; i < examples->count; i++)
                if (examples->items[i].rank < examples->rank_limit)
                        examples->items[kept++] = examples->items[i];
                else
                        examples->bytes -= examples->items[i].text.len;
        examples->count = kept;
}

void examples_add(Examples *examples, Text text, Text cell, bool has_case)
{
        Arena *arena = examples->arena;
        text = text_cut(text_trim(text), FEATURES_TEXT_BYTES_MAX);
        const bool has_text = text.len > 0 && !text_is(text, WORDS_ERASED) && !text_means_null(text) &&
                              !text_is_in_any_case(text, "na");
        examples->without_text += !has_text;
        examples->without_label += has_text && text_trim(cell).len == 0;
        if (!has_text || text_trim(cell).len == 0)
                return;
        /* Multiples of the golden ratio spread the ranks evenly. */
        const uint32_t rank = (uint32_t)(examples->seen++ * 2654435769U);
        if (examples->rank_limit > 0 && rank >= examples->rank_limit)
                return;
        examples->items = arena_grow(arena, examples->items, examples->count, &examples->capacity, sizeof(Example));
        examples->items[examples->count++] =
                (Example){ arena_text(arena, text), arena_text(arena, cell), .rank = rank, .has_case = has_case };
        examples->bytes += text.len;
        if (examples->bytes > total_text_bytes_max())
                examples_shrink_sample(examples);
}

Text example_score_label(double score, double max_score)
{
        return score <= max_score ? TEXT("yes") : score > max_score ? TEXT("no") : TEXT_NONE;
}

void examples_warn(Examples *examples, const char *format, ...)
{
        TextList *list = &examples->warnings;
        va_list args;
        va_start(args, format);
        list->texts = arena_grow(examples->arena, list->texts, list->count, &examples->warning_capacity, sizeof(Text));
        list->texts[list->count++] = arena_textv(examples->arena, format, args);
        va_end(args);
}

/* ---- labels ---- */

/* Merges spellings such as "Y", "true" and "1" into "yes" and "no", but only if at least 90 % of the labels are of
 * that kind. */
static void yes_no_spellings_merge(LabelUse *uses, size_t count)
{
        size_t flags = 0;
        bool value = false;
        for (size_t i = 0; i < count; i++)
                flags += model_label_parse_as_boolean(uses[i].key, &value);
        for (size_t i = 0; i < count && flags * 10 >= count * 9; i++)
                if (model_label_parse_as_boolean(uses[i].key, &value))
                        uses[i].key = value ? TEXT("yes") : TEXT("no");
}

static int label_use_order_by_key(const void *a, const void *b)
{
        const LabelUse *x = a, *y = b;
        const int by_key = text_compare(x->key, y->key);
        return by_key != 0 ? by_key : text_compare(x->written, y->written);
}

static size_t label_uses_collect(const Examples *examples, LabelUse **ret)
{
        Arena *arena = examples->arena;
        size_t count = 0, capacity = 0;
        LabelUse *uses = arena_grow(arena, NULL, 0, &capacity, sizeof(LabelUse));
        for (size_t i = 0; i < examples->count; i++)
                for (Text rest = examples->items[i].cell, part; text_split(&rest, '|', &part);) {
                        const Text written = grapheme_clean(arena, part, MODEL_LABEL_BYTES_MAX - sizeof("…"));
                        if (written.len == 0 || text_means_null(written))
                                continue;
                        uses = arena_grow(arena, uses, count, &capacity, sizeof(LabelUse));
                        uses[count++] = (LabelUse){ model_label_key(written, arena),
                                                    text_cut(written, MODEL_LABEL_BYTES_MAX), i };
                }
        yes_no_spellings_merge(uses, count);
        qsort(uses, count, sizeof(LabelUse), label_use_order_by_key);
        *ret = uses;
        return count;
}

static LabelGroup label_group_from_leading_uses(const LabelUse *uses, size_t count)
{
        LabelGroup group = { .uses = uses };
        for (size_t most = 0; group.count < count && text_equal(uses[group.count].key, uses[0].key);) {
                const size_t start = group.count;
                while (group.count < count && label_use_order_by_key(&uses[group.count], &uses[start]) == 0)
                        group.count++;
                const bool is_most_frequent = group.count - start > most;
                group.other_spelling = is_most_frequent ? group.name : uses[start].written;
                group.name = is_most_frequent ? uses[start].written : group.name;
                most = MAX_OF(most, group.count - start);
        }
        return group;
}

static int label_group_order(const void *a, const void *b)
{
        const LabelGroup *x = a, *y = b;
        return x->count != y->count ? (x->count > y->count ? -1 : 1) : text_compare(x->name, y->name);
}

/* Sets *ret to the distinct labels, most frequent first, and returns their number. */
static size_t label_groups_collect(const Examples *examples, LabelGroup **ret)
{
        LabelUse *uses = NULL;
        const size_t use_count = label_uses_collect(examples, &uses);
        LabelGroup *groups = arena_array(examples->arena, LabelGroup, use_count + 1);
        size_t count = 0;
        for (size_t at = 0; at < use_count; at += groups[count++].count)
                groups[count] = label_group_from_leading_uses(uses + at, use_count - at);
        qsort(groups, count, sizeof(LabelGroup), label_group_order);
        *ret = groups;
        return count;
}

/* Lists the labels with their counts: "yes" (200), "no" (3). */
static const char *label_groups_text(const LabelGroup *groups, size_t count, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < MIN_OF(count, (size_t)NAMED_MAX); i++)
                buffer_putf(&b, "%s%s (%zu)", i > 0 ? ", " : "", report_quote(arena, groups[i].name), groups[i].count);
        if (count > NAMED_MAX)
                buffer_putf(&b, " and %zu more", count - NAMED_MAX);
        return buffer_text(&b).data;
}

static void label_add(Examples *examples, const LabelGroup *group)
{
        for (size_t i = 0; i < group->count; i++)
                examples->items[group->uses[i].example].labels |= UINT64_C(1) << examples->label_count;
        examples->labels[examples->label_count++] = group->name;
        if (group->other_spelling.data)
                examples_warn(examples, "other spellings of %s, such as %s, count as the same label",
                              report_quote(examples->arena, group->name),
                              report_quote(examples->arena, group->other_spelling));
}

static void unlabelled_remove(Examples *examples)
{
        size_t kept = 0;
        for (size_t i = 0; i < examples->count; i++) {
                const uint64_t labels = examples->items[i].labels;
                examples->is_multi_label |= (labels & (labels - 1)) != 0;
                if (labels != 0)
                        examples->items[kept++] = examples->items[i];
        }
        examples->without_label += examples->count - kept;
        examples->count = kept;
}

/* Returns true if some label has enough comments with it and enough without it. */
static bool has_enough_positives_and_negatives(const Examples *examples)
{
        for (size_t label = 0; label < examples->label_count; label++) {
                size_t with = 0;
                for (size_t i = 0; i < examples->count; i++)
                        with += examples->items[i].labels >> label & 1;
                if (MIN_OF(with, examples->count - with) >= EXAMPLES_PER_SIDE_MIN)
                        return true;
        }
        return false;
}

const char *examples_prepare(Examples *examples)
{
        Arena *arena = examples->arena;
        LabelGroup *groups = NULL;
        const size_t empty_cells = examples->without_label;
        if (examples->count < examples->seen)
                examples_warn(examples,
                              "using a sample of %zu of the %zu comments; training reads at most %.1f MiB of text, and "
                              "less under a memory limit",
                              examples->count, examples->seen, (double)total_text_bytes_max() / (1 << 20));
        const size_t count = label_groups_collect(examples, &groups), labelled = examples->count;
        const size_t frequent = FIRST_INDEX(count, i, groups[i].count < EXAMPLES_PER_LABEL_MIN);
        if (frequent > MODEL_LABELS_MAX)
                return arena_textf(arena,
                                   "too many labels: %zu (limit: %d); merge some, and separate several in one "
                                   "cell with |",
                                   frequent, MODEL_LABELS_MAX)
                        .data;
        for (size_t i = 0; i < frequent; i++)
                label_add(examples, &groups[i]);
        unlabelled_remove(examples);
        if (labelled < EXAMPLES_MIN || count == 0)
                return arena_textf(arena,
                                   "too few labelled comments: %zu (rows without text: %zu, without a label: %zu); "
                                   "training needs at least %d, and gives useful results from about 300",
                                   count == 0 ? 0 : labelled, examples->without_text, empty_cells, EXAMPLES_MIN)
                        .data;
        if (examples->count < EXAMPLES_MIN || !has_enough_positives_and_negatives(examples))
                return arena_textf(arena,
                                   "the labels are too unbalanced or too varied: %s; training needs at least %d "
                                   "comments with one label and %d with other labels%s",
                                   label_groups_text(groups, count, arena), EXAMPLES_PER_SIDE_MIN,
                                   EXAMPLES_PER_SIDE_MIN, empty_cells > 0 ? ". An empty cell does not mean \"no\"" : "")
                        .data;
        if (frequent < count)
                examples_warn(examples, "labels with fewer than %d comments are skipped: %s", EXAMPLES_PER_LABEL_MIN,
                              label_groups_text(groups + frequent, count - frequent, arena));
        return NULL;
}
