#include "model/model_file.h"

#include "base/buffer.h"

#define MAGIC "CLMODEL\n"

enum {
        HEADER_BYTES = sizeof(MAGIC) - 1 + 4 * sizeof(uint32_t),
        CHECKSUM_BYTES = sizeof(uint64_t),
        FLAG_MULTI_LABEL = 1
};

static const char DAMAGED[] = "the file is damaged or incomplete; copy it again or retrain the model";

/* Returns the combined size of the hashes, the IDF values and the weights in a file. */
static uint64_t table_bytes(uint64_t feature_count, uint64_t label_count)
{
        return feature_count * (sizeof(uint32_t) + sizeof(int16_t)) +
               (feature_count + 1) * label_count * sizeof(int16_t);
}

size_t model_features_max(size_t label_count)
{
        const uint64_t empty = table_bytes(0, label_count), labels = label_count * (MODEL_LABEL_BYTES_MAX + 1);
        return (MODEL_FILE_BYTES_MAX - HEADER_BYTES - CHECKSUM_BYTES - labels - empty) /
               (table_bytes(1, label_count) - empty);
}

static void number_put(Buffer *b, uint64_t number, size_t bytes)
{
        for (size_t i = 0; i < bytes; i++)
                buffer_put_char(b, (char)(number >> 8 * i));
}

static uint64_t number_take(Text *rest, size_t bytes)
{
        uint64_t number = 0;
        must(rest->len >= bytes);
        for (size_t i = 0; i < bytes; i++)
                number |= (uint64_t)(uint8_t)rest->data[i] << 8 * i;
        *rest = text_from_offset(*rest, bytes);
        return number;
}

Text model_encode(const Model *model, Arena *arena)
{
        Buffer labels = buffer_in(arena), b = buffer_in(arena);
        for (size_t i = 0; i < model->label_count; i++)
                buffer_putf(&labels, TEXT_F "\n", TEXT_ARG(model->labels[i]));
        buffer_put_literal(&b, MAGIC);
        number_put(&b, MODEL_VERSION, sizeof(uint32_t));
        number_put(&b, model->is_multi_label ? FLAG_MULTI_LABEL : 0, sizeof(uint32_t));
        number_put(&b, model->feature_count, sizeof(uint32_t));
        number_put(&b, labels.len, sizeof(uint32_t));
        buffer_put(&b, buffer_text(&labels));
        for (size_t i = 0; i < model->feature_count; i++)
                number_put(&b, model->hashes[i], sizeof(uint32_t));
        for (size_t i = 0; i < model->feature_count; i++)
                number_put(&b, (uint16_t)model->idf[i], sizeof(int16_t));
        for (size_t i = 0; i < (model->feature_count + 1) * model->label_count; i++)
                number_put(&b, (uint16_t)model->weights[i], sizeof(int16_t));
        number_put(&b, text_hash(buffer_text(&b)), CHECKSUM_BYTES);
        return buffer_text(&b);
}

static bool labels_decode(Text lines, Arena *arena, Model *model)
{
        if (!text_ends(lines, TEXT("\n")) || !text_is_utf8(lines))
                return false;
        lines.len--;
        for (Text label; text_split(&lines, '\n', &label);) {
                if (label.len == 0 || label.len > MODEL_LABEL_BYTES_MAX || text_has_control(label) ||
                    model->label_count == MODEL_LABELS_MAX)
                        return false;
                model->labels[model->label_count++] = arena_text(arena, label);
        }
        return model->label_count >= 2;
}

static bool table_decode(Text rest, Arena *arena, Model *model)
{
        const size_t count = model->feature_count;
        bool is_valid = true;
        if (rest.len != table_bytes(count, model->label_count))
                return false;
        model->hashes = arena_array(arena, uint32_t, count + 1);
        model->idf = arena_array(arena, int16_t, count + 1);
        model->weights = arena_array(arena, int16_t, (count + 1) * model->label_count);
        for (size_t i = 0; i < count; i++) {
                model->hashes[i] = (uint32_t)number_take(&rest, sizeof(uint32_t));
                is_valid &= i == 0 || model->hashes[i] > model->hashes[i - 1];
        }
        for (size_t i = 0; i < count; i++) {
                model->idf[i] = (int16_t)number_take(&rest, sizeof(int16_t));
                is_valid &= model->idf[i] > 0;
        }
        for (size_t i = 0; rest.len > 0; i++)
                model->weights[i] = (int16_t)number_take(&rest, sizeof(int16_t));
        return is_valid;
}

const char *model_decode(Text bytes, Arena *arena, Model *ret)
{
        if (!text_starts(bytes, TEXT(MAGIC)))
                return "it is not a model file; create one with closedloopctl model train";
        if (bytes.len < HEADER_BYTES + CHECKSUM_BYTES)
                return DAMAGED;
        const Text body = { bytes.data, bytes.len - CHECKSUM_BYTES };
        Text rest = text_from_offset(body, sizeof(MAGIC) - 1), end = text_from_offset(bytes, body.len);
        const uint64_t version = number_take(&rest, sizeof(uint32_t)), flags = number_take(&rest, sizeof(uint32_t));
        if (version != MODEL_VERSION)
                return arena_textf(arena,
                                   "it has format version %u, but this release reads version %d; retrain the "
                                   "model",
                                   (unsigned)version, MODEL_VERSION)
                        .data;
        Model model = { .is_multi_label = flags == FLAG_MULTI_LABEL, .checksum = number_take(&end, CHECKSUM_BYTES) };
        model.feature_count = number_take(&rest, sizeof(uint32_t));
        const size_t label_bytes = number_take(&rest, sizeof(uint32_t));
        if (model.checksum != text_hash(body) || flags > FLAG_MULTI_LABEL || label_bytes > rest.len ||
            !labels_decode((Text){ rest.data, label_bytes }, arena, &model) ||
            !table_decode(text_from_offset(rest, label_bytes), arena, &model))
                return DAMAGED;
        *ret = model;
        return NULL;
}
