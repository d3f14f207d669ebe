#include "dead_letters.h"

#include "cases/erasure.h"
#include "store/dead_letters.h"

static void letter_queue_for_topic(Batch *batch, const DeadLetterRow *letter)
{
        BatchResult *result = &batch->result;
        if (!result->letters)
                result->letters = arena_array(batch->arena, DeadLetterRow, batch->input_count);
        result->letters[result->letter_count++] = *letter;
}

int dead_letter_record(Txn *tx, const DeadLetterRow *record)
{
        const int is_erased = dead_letter_is_erased(tx, record);
        if (is_erased < 0)
                return is_erased;

        DeadLetterRow letter = *record;
        letter.recorded_at = tx->now;
        if (is_erased)
                dead_letter_erase(&letter, tx->arena);
        const bool is_published = !is_erased && tx->config->kafka.dead_letters.data;
        letter.state = is_published ? DEAD_LETTER_PENDING : DEAD_LETTER_KEPT;

        const int r = store_dead_letter_add(tx->store, &letter);
        if (r <= 0)
                return r;

        tx->batch->result.figures.dead++;
        tx->effects.has_dead_letters = true;
        if (is_published)
                letter_queue_for_topic(tx->batch, &letter);
        return 0;
}

int dead_letters_trim(Txn *tx)
{
        const bool may_lose = !tx->config->pauses_for_dead_letters;
        int64_t lost = 0;
        const int r = store_dead_letters_trim(tx->store, tx->config->dead_letter_bytes_max, may_lose, &lost);
        tx->batch->result.figures.dead_dropped += lost;
        return r;
}
