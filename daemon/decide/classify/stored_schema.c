#include "classify/stored_schema.h"

#include "format/schema_cache.h"
#include "store/meta.h"

const char *stored_schema_key(Text schema_url, Arena *arena)
{
        return arena_join(arena, TEXT("schema "), schema_url).data;
}

int stored_schema_load(Store *store, Text schema_url, Arena *arena)
{
        Text bundle = TEXT_NONE;
        const int r = store_meta_get(store, stored_schema_key(schema_url, arena), arena, &bundle);
        return r < 0 ? r : bundle.data && schema_cache_compile_and_put(schema_url, bundle, WALL_NONE);
}

/* Release 0.2.0 stored schemas by their id alone, which can be ambiguous. That is good enough to search a dead letter
 * for a customer, but the schema must stay out of the cache. */
static Text decode_with_legacy_stored_schema(Store *store, const Source *source, Text id, Text value,
                                             RecordContext context, Arena *arena)
{
        RecordFormat format = *source->format;
        Source copy = *source;
        const Text url = arena_join(arena, format.registry_url, TEXT("/schemas/ids/"), id);
        Text bundle = TEXT_NONE;
        const char *error;
        if (store_meta_get(store, stored_schema_key(url, arena), arena, &bundle) < 0 || !bundle.data)
                return value;
        format.schema = schema_from_bundle(bundle, arena, &error);
        format.framing = FRAMING_PREFIX;
        copy.format = &format;
        return record_decode(&copy, value, context, arena).json;
}

Text dead_letter_json(Store *store, const Config *config, const DeadLetterRow *row, Arena *arena)
{
        const Source *source = config_source_of(config, row->place.topic);
        if (!source || text_is(row->reason, DEAD_LETTER_POISON))
                return json_unframed(row->value);
        const RecordContext context = record_context_of_letter(row->key, row->headers, arena);
        DecodedRecord d = record_decode(source, row->value, context, arena);
        for (int i = 0; i < RECORD_SCHEMAS_MAX; i++)
                if (d.schema_url.data && !d.has_schema && stored_schema_load(store, d.schema_url, arena) > 0)
                        d = record_decode(source, row->value, context, arena);
        if (d.schema_url.data && !d.has_schema)
                d.json = decode_with_legacy_stored_schema(store, source, d.schema_id, row->value, context, arena);
        return json_unframed(d.json);
}

Text dead_letter_salvage(Store *store, const Config *config, const Source *source, const DeadLetterRow *row,
                         Arena *arena)
{
        const RecordContext context = record_context_of_letter(row->key, row->headers, arena);
        const Text key_schema_url = record_missing_schema(source, TEXT(""), context, arena);
        if (key_schema_url.data)
                (void)!stored_schema_load(store, key_schema_url, arena); /* Without it, the key is read as it is. */
        return record_salvage(source, dead_letter_json(store, config, row, arena), context, arena);
}
