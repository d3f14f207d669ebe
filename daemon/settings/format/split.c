#include "split.h"

#include "extras.h"
#include "rules/connect.h"

enum {
        ITEMS_MAX = 10000,              /* All items of a record go into one transaction. */
        ENVELOPES_BYTES_MAX = 64 << 20, /* The total size of the envelope's copies, one per item. */
};

/* What the envelope leaves out, because each response gets a copy of it. */
typedef struct Omission {
        const JsonValue *list;
        const EmbeddedJson *embedded; /* the strings on the path to the list, which are written as their JSON */
} Omission;

static void value_write(JsonWriter *w, const JsonValue *value, const Omission *omission);

static void children_write(JsonWriter *w, const JsonValue *container, const Omission *omission)
{
        for (JsonWalk child = json_walk(container); json_next(&child);) {
                if (child.is_object)
                        json_key_text(w, child.key);
                value_write(w, child.value, omission);
        }
}

static void value_write(JsonWriter *w, const JsonValue *value, const Omission *omission)
{
        const JsonValue *document = omission ? embedded_json_opened(omission->embedded, value) : NULL;
        if (document)
                value = document;
        const JsonType type = omission && value == omission->list ? JSON_NULL : json_type(value);
        char digits[INTEGER_BYTES];
        double number;
        if (type == JSON_OBJECT || type == JSON_ARRAY) {
                json_open(w, type == JSON_OBJECT ? '{' : '[');
                children_write(w, value, omission);
                json_close(w, type == JSON_OBJECT ? '}' : ']');
        } else if (type == JSON_TEXT) {
                json_put_text(w, json_text(value));
        } else if (type == JSON_INTEGER || type == JSON_HUGE) {
                json_put_raw(w, type == JSON_HUGE ? json_text(value) : integer_text(value, digits));
        } else if (type == JSON_BOOL) {
                json_put_bool(w, json_is_true(value));
        } else if (json_number(value, &number)) {
                json_put_number(w, number);
        } else {
                json_put_null(w);
        }
}

/* Returns whether the value is, or contains, an array whose first item has a score where the source expects one. */
static bool holds_responses(const Source *source, const JsonValue *value)
{
        const JsonValue *first = json_type(value) == JSON_ARRAY ? json_at(value, 0) : NULL;
        for (size_t i = 0; first && i < source->place_count; i++)
                for (size_t j = 0; source->places[i].has_scale && j < source->places[i].path_count; j++)
                        if (path_find(&source->places[i].paths[j], first, NULL))
                                return true;
        for (JsonWalk member = json_walk(value); member.is_object && json_next(&member);)
                if (holds_responses(source, member.value))
                        return true;
        return false;
}

const char *split_begin(const Source *source, DecodedRecord *d, Arena *arena)
{
        const RecordFormat *format = source->format;
        const JsonValue *root;
        const JsonFault fault = json_read(arena, d->json, source->limits, &root);
        if (fault != JSON_FAULT_NONE)
                return json_fault_text(fault);
        if (connect_is_deletion(root))
                return NULL; /* A deletion is passed on whole, and ignored later. */
        EmbeddedJson embedded = { arena, source->limits };
        const JsonValue *list = root;
        if (format->split->count > 0)
                list = path_find(format->split, root, &embedded);
        if (embedded_json_open(&embedded, list))
                list = embedded_json_open(&embedded, list);
        d->unsplit = list ? NULL : root;
        if (embedded.fault != JSON_FAULT_NONE)
                return embedded_json_fault_text(embedded.fault);
        if (json_type(list) != JSON_ARRAY && json_type(list) != JSON_OBJECT)
                return "no array of responses at the source's split path";
        if (json_type(list) == JSON_ARRAY && json_count(list) == 0 && holds_responses(source, root))
                return "the array at the source's split path is empty, but another array contains responses";
        /* Some producers leave out the array around a single item. */
        d->items = json_type(list) == JSON_ARRAY ? json_walk(list) : (JsonWalk){ .next = list, .left = 1 };
        if (format->uses_envelope) {
                Buffer envelope = buffer_in(arena);
                JsonWriter w = json_writer(&envelope);
                value_write(&w, root, &(Omission){ list, &embedded });
                d->envelope = buffer_text(&envelope);
        }
        if (d->items.left > ITEMS_MAX)
                return arena_textf(arena, "more than %d responses in one record", ITEMS_MAX).data;
        if ((uint64_t)d->items.left * (d->envelope.len + d->extras.key.len + d->extras.headers.len) >
            ENVELOPES_BYTES_MAX)
                return arena_textf(arena, "copies of " ENVELOPE_KEY " would exceed %d MiB", ENVELOPES_BYTES_MAX >> 20)
                        .data;
        d->count = (int32_t)d->items.left;
        d->response = buffer_in(arena);
        return NULL;
}

static Text item_write(DecodedRecord *d, const JsonValue *item)
{
        JsonWriter w = json_writer(&d->response);
        d->response.len = 0;
        const bool has_additions = d->envelope.data || d->extras.key.data || d->extras.headers.data;
        if (has_additions && json_type(item) == JSON_OBJECT) {
                json_open(&w, '{');
                children_write(&w, item, NULL);
                if (d->envelope.data)
                        json_members(&w, J_RAW(ENVELOPE_KEY, d->envelope));
                extras_write(&d->extras, item, &w);
                json_close(&w, '}');
        } else {
                value_write(&w, item, NULL);
        }
        return buffer_text(&d->response);
}

bool decoded_next(DecodedRecord *d, Text *ret_json)
{
        if (d->error || d->item + 1 >= d->count)
                return false;
        d->item++;
        *ret_json = json_next(&d->items) ? item_write(d, d->items.value) : d->json;
        return true;
}
