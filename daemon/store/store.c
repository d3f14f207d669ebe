/* What does not depend on the backend. */
#include "store/store.h"

const char *gap_why_text(GapWhy why)
{
        static const char *const texts[GAP_WHY_MAX] = { [GAP_EXPIRED] = "expired", [GAP_SKIPPED] = "skipped" };
        must(why < GAP_WHY_MAX);
        return texts[why];
}

const char *dead_letter_state_text(DeadLetterState state)
{
        static const char *const texts[DEAD_LETTER_STATE_MAX] = {
                [DEAD_LETTER_KEPT] = "kept",           [DEAD_LETTER_PENDING] = "pending",
                [DEAD_LETTER_PUBLISHED] = "published", [DEAD_LETTER_REPLAYED] = "replayed",
                [DEAD_LETTER_LEFT] = "left",
        };
        must(state < DEAD_LETTER_STATE_MAX);
        return texts[state];
}

void dead_letter_erase(DeadLetterRow *row, Arena *arena)
{
        const char *quote = memchr(row->reason.data, '"', row->reason.len);
        if (quote)
                row->reason =
                        arena_textf(arena, "%.*s" WORDS_ERASED, (int)(quote - row->reason.data), row->reason.data);
        row->key = row->value = row->headers = TEXT_NONE;
}
