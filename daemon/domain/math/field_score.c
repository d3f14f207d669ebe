#include "math/field_score.h"

#include <stdlib.h>

enum {
        KIND_BITS = 16
};

uint16_t score_steps(double fraction)
{
        return (uint16_t)(fraction * SCORE_STEPS + 0.5);
}

PackedScores packed_score(ScoreKind kind, uint16_t steps)
{
        return ((PackedScores)steps + 1) << (1 + KIND_BITS * kind);
}

void packed_scores_count(PackedScores scores, int64_t times, ScoreCounts *to)
{
        if (scores & PACKED_RESPONSE)
                to->responses += times;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const int stored = (uint16_t)(scores >> (1 + KIND_BITS * kind));
                if (stored > 0)
                        score_add_fraction(&to->of[kind], MIN_OF((double)(stored - 1) / SCORE_STEPS, 1.0), (int)times);
        }
}

void field_values_put(Buffer *values, Text field, Text value)
{
        if (values->len > 0)
                buffer_put_char(values, '\n');
        buffer_put(values, field);
        buffer_put_char(values, '\t');
        buffer_put(values, value);
}

static bool field_value_next(Text *rest, Text *ret_field, Text *ret_value)
{
        return rest->len > 0 && text_split(rest, '\n', ret_value) && text_split(ret_value, '\t', ret_field);
}

static bool field_values_have(Text values, Text wanted)
{
        for (Text field, value; field_value_next(&values, &field, &value);)
                if (text_equal(field, wanted))
                        return true;
        return false;
}

Text field_values_merge(Text older, Text newer, Arena *arena)
{
        if (older.len == 0 || newer.len == 0)
                return newer.len > 0 ? newer : older;
        Buffer merged = buffer_in(arena);
        buffer_put(&merged, newer);
        for (Text field, value; field_value_next(&older, &field, &value);)
                if (!field_values_have(newer, field))
                        field_values_put(&merged, field, value);
        return buffer_text(&merged);
}

static FieldScore *field_score_append(ScoreList *list, Arena *arena)
{
        list->by_field =
                arena_grow(arena, list->by_field, list->by_field_count, &list->by_field_capacity, sizeof(FieldScore));
        return &list->by_field[list->by_field_count++];
}

void field_scores_add(ScoreList *list, const ScoreCell *cell, Text values, PackedScores scores, int times, Arena *arena)
{
        for (Text field, value; field_value_next(&values, &field, &value);)
                *field_score_append(list, arena) =
                        (FieldScore){ field, cell->day, cell->source, cell->unit, cell->owner, value, scores, times };
}

/* The order is that of the table's key. */
static int field_score_order(const void *left, const void *right)
{
        const FieldScore *a = left, *b = right;
        int order = text_compare(a->field, b->field);
        if (order == 0)
                order = (a->day > b->day) - (a->day < b->day);
        const Text names[][2] = {
                { a->source, b->source }, { a->unit, b->unit }, { a->owner, b->owner }, { a->value, b->value }
        };
        for (size_t i = 0; order == 0 && i < COUNT_OF(names); i++)
                order = text_compare(names[i][0], names[i][1]);
        return order != 0 ? order : (a->scores > b->scores) - (a->scores < b->scores);
}

void field_scores_combine(ScoreList *list)
{
        FieldScore *rows = list->by_field;
        size_t kept = 0;
        if (list->by_field_count == 0)
                return;
        qsort(rows, list->by_field_count, sizeof(FieldScore), field_score_order);
        for (size_t i = 0; i < list->by_field_count; i++) {
                if (kept > 0 && field_score_order(&rows[kept - 1], &rows[i]) == 0)
                        rows[kept - 1].times += rows[i].times;
                else
                        rows[kept++] = rows[i];
                if (rows[kept - 1].times == 0)
                        kept--;
        }
        list->by_field_count = kept;
}

void field_scores_copy(const ScoreList *from, ScoreList *to, Arena *arena)
{
        for (size_t i = 0; i < from->by_field_count; i++) {
                FieldScore *copy = field_score_append(to, arena);
                *copy = from->by_field[i];
                Text *const names[] = { &copy->field, &copy->source, &copy->unit, &copy->owner, &copy->value };
                for (size_t n = 0; n < COUNT_OF(names); n++)
                        *names[n] = arena_text(arena, *names[n]);
        }
}
