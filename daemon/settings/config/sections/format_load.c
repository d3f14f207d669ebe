/* format_load.c - loads the options for how a source's records are encoded and split, and the defaults of its
 * fields. */
#include "config/format_load.h"
#include "base/encoding.h"
#include "config/kafka_access.h"
#include "config/loader.h"
#include "format/decode.h"

enum {
        SCHEMA_FILE_BYTES_MAX = 4 << 20
};

static const RecordSchema *schema_read(Loader *l, const Setting *group)
{
        const Setting *where = setting_get(group, "schema_file");
        size_t count;
        const Text *names = setting_texts(l->arena, group, "schema_file", &count);
        if (count == 0)
                return NULL;
        Text *files = arena_array(l->arena, Text, count);
        for (size_t i = 0; i < count; i++) {
                const int r = loader_read(l, l->arena, names[i], SCHEMA_FILE_BYTES_MAX, &files[i]);
                if (r < 0) {
                        setting_error(l, where, "could not read schema_file %s: %s", quoted(l, names[i]),
                                      file_error_text(l->scratch, r, SCHEMA_FILE_BYTES_MAX));
                        return NULL;
                }
                files[i] = text_decode_if_marked(l->arena, files[i]);
        }
        const char *error;
        const RecordSchema *schema = schema_from_avro_or_descriptor_set(files, count, l->arena, &error);
        if (!schema)
                setting_error(l, where, "invalid schema_file: %s", error);
        return schema;
}

static const Path *split_read(Loader *l, const Setting *split)
{
        Path *path = arena_new_of(l->arena, Path);
        TextFault fault;
        if (!text_is(split->text, ".") && path_parse(l->arena, split->text, path, &fault) < 0)
                setting_error(l, split, "invalid split path: " TEXT_F "%s", TEXT_ARG(fault.message),
                              report_caret(l->scratch, split->text, fault.offset));
        return path;
}

/* Finds the parts of a record, beside its responses, that the source's paths read. */
static void record_parts_find(Loader *l, const Source *source, RecordFormat *format)
{
        Text *headers = NULL;
        size_t capacity = 0;
        for (const FieldPlace *place = source->places; place < source->places + source->place_count; place++) {
                for (const Path *path = place->paths; path < place->paths + place->path_count; path++) {
                        const Text first = path->segments[0].key;
                        format->uses_envelope |= text_is(first, ENVELOPE_KEY);
                        format->uses_key |= text_is(first, RECORD_KEY);

                        const bool names_header =
                                text_is(first, HEADERS_KEY) && path->count > 1 && path->segments[1].kind == SEGMENT_KEY;
                        if (!names_header || text_is_among(path->segments[1].key, headers, format->header_count))
                                continue;
                        headers = arena_grow(l->arena, headers, format->header_count, &capacity, sizeof(Text));
                        headers[format->header_count++] = path->segments[1].key;
                }
        }
        format->headers = headers;
}

/* Warns if `split` is probably missing: the paths of the ID and of a score both lead into an array's first item, as
 * in "responses[0].id", so the items are responses. */
static void unsplit_array_check(Loader *l, const Setting *group, const Source *source)
{
        const FieldPlace *id = source->place_of[source->place_of[FIELD_ID] ? FIELD_ID : FIELD_CUSTOMER];
        const Text path = id && id->path_count > 0 ? id->paths[0].text : TEXT("");
        const char *index = memmem(path.data, path.len, "[0].", strlen("[0]."));
        if (!index)
                return;
        const Text array = { path.data, (size_t)(index - path.data) }, item = { path.data, array.len + strlen("[0].") };
        for (const FieldPlace *place = source->places; place < source->places + source->place_count; place++)
                if (place->has_scale && place->path_count > 0 && text_starts(place->paths[0].text, item)) {
                        setting_warning(l, group,
                                        "only the first response of each record is read; set split = %s and make the "
                                        "field paths relative to one item",
                                        quoted(l, array));
                        return;
                }
}

static Framing framing_parse(Text framing)
{
        if (text_is(framing, "none"))
                return FRAMING_NONE;
        return text_is(framing, "prefix") ? FRAMING_PREFIX : FRAMING_AUTO;
}

static KeyType key_type_read(Loader *l, const Setting *group)
{
        static const char *const NAMES[KEY_TYPE_MAX] = {
                [KEY_TYPE_TEXT] = "text",   [KEY_TYPE_JSON] = "json",     [KEY_TYPE_INT32] = "int32",
                [KEY_TYPE_INT64] = "int64", [KEY_TYPE_SCHEMA] = "schema",
        };
        const Setting *written = setting_get(group, "key_type");
        if (!written)
                return KEY_TYPE_DETECTED;
        if (text_is(written->text, NAMES[KEY_TYPE_SCHEMA]) && !l->config->kafka.registry)
                setting_error(l, written, "key_type \"schema\" needs kafka.schema_registry");
        for (KeyType type = KEY_TYPE_TEXT; type < KEY_TYPE_MAX; type++)
                if (text_is(written->text, NAMES[type]))
                        return type;
        return KEY_TYPE_DETECTED;
}

void load_source_format(Loader *l, const Setting *group, Source *source)
{
        const RegistryConfig *registry = l->config->kafka.registry;
        const Setting *split = setting_get(group, "split"), *message = setting_get(group, "message_type");
        const Text framing = setting_text(group, "framing");
        RecordFormat *format = arena_new_of(l->arena, RecordFormat);
        *format = (RecordFormat){
                .registry_url = registry ? registry->url : TEXT_NONE,
                .prefix_ids = registry ? registry->prefix_ids : SCHEMA_ID_PLAIN,
                .schema = schema_read(l, group),
                .message_type = setting_text(group, "message_type"),
                .framing = framing_parse(framing),
                .key_type = key_type_read(l, group),
        };
        record_parts_find(l, source, format);
        if (message && format->schema && !schema_has_message(format->schema, message->text))
                setting_error(l, message, "schema_file has no Protobuf message %s", quoted(l, message->text));
        if (split)
                format->split = split_read(l, split);
        else
                unsplit_array_check(l, group, source);
        /* An erasure searches the keys of dead letters by their type, even if no field is mapped to the key. */
        const bool reads_key = format->uses_key || format->key_type != KEY_TYPE_DETECTED;
        const bool decodes_value = registry || format->schema || split;
        if (decodes_value || reads_key || format->header_count > 0)
                source->format = format;
}

/* Writes the default value as JSON. Returns false if it does not fit the field's type or scale. */
static bool default_write(const Setting *value, FieldType type, const FieldPlace *place, JsonWriter *w)
{
        double number = 0;
        if (value->type == SETTING_FLAG) {
                json_put_bool(w, value->flag);
                return type == FIELD_TYPE_FLAG;
        }
        if (value->type == SETTING_TEXT && type != FIELD_TYPE_NUMBER) {
                json_put_text(w, value->text);
                return type != FIELD_TYPE_FLAG;
        }
        if (value->type == SETTING_INTEGER || value->type == SETTING_NUMBER)
                number = setting_number(value);
        else if (value->type != SETTING_TEXT || !text_number(value->text, &number))
                return false;
        json_put_number(w, number);
        return type == FIELD_TYPE_NUMBER &&
               (!place->has_scale || (number >= place->scale_min && number <= place->scale_max));
}

void load_field_default(Loader *l, const Setting *field, FieldType type, FieldPlace *place)
{
        const Setting *value = setting_get(field, "default");
        Buffer json = buffer_in(l->arena);
        JsonWriter w = json_writer(&json);
        if (!value)
                return;
        if (place->field == FIELD_ID || place->field == FIELD_SUBMITTED || place->field == FIELD_CUSTOMER)
                setting_error(l, value, "field %s cannot have a default", quoted(l, field->name));
        else if (!default_write(value, type, place, &w))
                setting_error(l, value, "field %s: the default must be of type %s%s", quoted(l, field->name),
                              field_type_text(type), place->has_scale ? " and within its scale" : "");
        else
                must(json_read_in(l->arena, buffer_text(&json), &place->fallback) == JSON_FAULT_NONE);
}
