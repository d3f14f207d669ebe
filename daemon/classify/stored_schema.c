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
        return r < 0 ? r : bundle.data && schema_cache_put(schema_url, bundle, WALL_NONE);
}

Text dead_letter_json(Store *store, const Config *config, const DeadLetterRow *row, Arena *arena)
{
        const Source *source = config_source_of(config, row->place.topic);
        if (!source || text_is(row->reason, DEAD_LETTER_POISON))
                return json_unframed(row->value);
        const SchemaHeader header = schema_header_of_letter(row->headers, arena);
        DecodedRecord d = record_decode(source, row->value, header, arena);
        if (d.schema_url.data && !d.has_schema && stored_schema_load(store, d.schema_url, arena) > 0)
                d = record_decode(source, row->value, header, arena);
        return json_unframed(d.json);
}
