/* A survey webhook sent as multipart/form-data. The first line is its Content-Type, the rest its body. */
#include "base/encoding.h"
#include "base/json.h"
#include "harness.h"
#include "mail/form_data.h"

/* Whatever its bytes, a field must become a member of a readable record. */
static void field_check(void *arena, Text name, Text value)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        const JsonValue *root;
        json_open(&w, '{');
        json_key_text(&w, text_decode(arena, name, NULL).text);
        json_put_text(&w, text_decode(arena, value, NULL).text);
        json_close(&w, '}');
        must(json_read_in(arena, buffer_text(&b), &root) == JSON_FAULT_NONE);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text body = { (const char *)data, size }, type;
        if (text_split(&body, '\n', &type))
                (void)form_data_read(arena_text(arena, type), body, arena, field_check, arena);
        return 0;
}
