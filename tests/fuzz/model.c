/* A model file with a correct checksum, so that the checks behind it are reached; the same bytes also serve as a comment. */
#include "base/buffer.h"
#include "harness.h"
#include "model/model_file.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Text bytes = { (const char *)data, size };
        Buffer file = buffer_in(arena), comment = buffer_in(arena);
        Model model;
        double probabilities[MODEL_LABELS_MAX];
        Text words[MODEL_WORDS_MAX];
        buffer_put(&file, bytes);
        for (unsigned shift = 0; shift < 64; shift += 8)
                buffer_put_char(&file, (char)(text_hash(bytes) >> shift));
        if (model_decode(buffer_text(&file), arena, &model))
                return 0;
        buffer_put_literal(&comment, "rude 糟糕 ");
        for (Text rest = bytes; rest.len > 0;)
                buffer_put_character(&comment, text_next(&rest).code);
        must(model_predict(&model, buffer_text(&comment), arena, probabilities));
        for (size_t label = 0; label < model.label_count; label++)
                must(probabilities[label] >= 0 && probabilities[label] <= 1);
        for (size_t count = model_heaviest_words(&model, buffer_text(&comment), 0, false, arena, words); count > 0;
             count--)
                must(text_is_utf8(words[count - 1]));
        return 0;
}
