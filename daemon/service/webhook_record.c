#include "webhook_record.h"

#include <stdlib.h>

#include "base/encoding.h"
#include "base/json.h"
#include "mail/form_data.h"

static bool is_json_container(Text text, Arena *arena)
{
        const JsonValue *root;
        return json_read_in(arena, text, &root) == JSON_FAULT_NONE &&
               (json_type(root) == JSON_OBJECT || json_type(root) == JSON_ARRAY);
}

typedef struct FormField {
        Text name, value;
        size_t position;
} FormField;

typedef struct WebhookForm {
        Arena *arena;
        const char *encoding; /* as the request declares it; may be NULL */
        FormField *fields;
        size_t count, capacity;
} WebhookForm;

static int form_field_compare(const void *left, const void *right)
{
        const FormField *a = left, *b = right;
        return strcmp(a->name.data, b->name.data) ?: (a->position > b->position) - (a->position < b->position);
}

static void field_add(void *userdata, Text name, Text value)
{
        WebhookForm *form = userdata;
        Arena *arena = form->arena;
        form->fields = arena_grow(arena, form->fields, form->count, &form->capacity, sizeof(FormField));
        form->fields[form->count] =
                (FormField){ arena_text(arena, text_decode(arena, name, form->encoding).text),
                             arena_text(arena, text_decode(arena, value, form->encoding).text), form->count };
        form->count++;
}

static void urlencoded_form_read(WebhookForm *form, Text body)
{
        for (Text value, name; text_split(&body, '&', &value);)
                if (value.len > 0 && text_split(&value, '=', &name))
                        field_add(form, web_decode(form->arena, name), web_decode(form->arena, value));
}

/* Converts form fields to a JSON object. A repeated field, as from checkboxes, becomes an array. A value that is a
 * JSON object, as in payload={...}, is embedded as JSON. */
static Text form_to_json(FormField *fields, size_t count, Arena *arena)
{
        if (count > 0)
                qsort(fields, count, sizeof(*fields), form_field_compare);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        for (size_t i = 0; i < count; i++) {
                const Text name = fields[i].name, value = fields[i].value;
                const bool is_first = i == 0 || !text_equal(name, fields[i - 1].name);
                const bool is_last = i + 1 == count || !text_equal(name, fields[i + 1].name);
                if (is_first)
                        json_key_text(&w, name);
                if (is_first && !is_last)
                        json_open(&w, '[');
                (text_starts(value, TEXT("{")) && is_json_container(value, arena) ? json_put_raw
                                                                                  : json_put_text)(&w, value);
                if (is_last && !is_first)
                        json_close(&w, ']');
        }
        json_close(&w, '}');
        return buffer_text(&b);
}

/* The record in Kafka has no Content-Type, so it must be UTF-8. */
static Text body_decode(Text body, const char *declared, Arena *arena)
{
        return encoding_choose(body, declared) ? text_decode(arena, body, declared).text : body;
}

/* A body that looks like JSON is kept even if it is labelled as a form, as curl and some platforms do. A malformed
 * body is kept too, and becomes a dead letter. */
Text webhook_record_value(const WebRequest *r)
{
        WebhookForm form = { r->arena, encoding_of_content_type(web_header(r, "Content-Type"), r->arena) };
        const Text start = text_trim(text_without_bom(r->body));
        const bool is_json = text_starts(start, TEXT("{")) || text_starts(start, TEXT("["));
        if (web_has_type(r, "application/x-www-form-urlencoded") && !is_json)
                urlencoded_form_read(&form, r->body);
        else if (!web_has_type(r, "multipart/form-data") ||
                 !form_data_read(web_header(r, "Content-Type"), r->body, r->arena, field_add, &form))
                return body_decode(r->body, form.encoding, r->arena);
        return form_to_json(form.fields, form.count, r->arena);
}
