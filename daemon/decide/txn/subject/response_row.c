/* response_row.c - converts a response to its stored row, and back. */
#include "txn/subject.h"

/* A source that is no longer in the configuration: nothing is known of its fields' scales. */
static const Source SOURCE_GONE = { .name = { "", 0 }, .zone = &ZONE_UTC };

ResponseRow response_to_row(Txn *tx, Response *r)
{
        Buffer fields = buffer_in(tx->arena);
        JsonWriter writer = json_writer(&fields);
        response_store_fields(r, &writer);
        return (ResponseRow){
                .source = r->source->name,
                .id = r->id,
                .place = r->place,
                .submitted_at = r->submitted,
                .recorded_at = tx->now,
                .submitted_note = (int32_t)r->submitted_note,
                .fields = buffer_text(&fields),
                .traceparent = r->traceparent,
        };
}

void response_restore(Txn *tx, const ResponseRow *row, Arena *arena, Response *r)
{
        const JsonValue *object = NULL;
        const Source *source = config_response_source(tx->config, row->source);
        *r = (Response){
                .source = source ? source : &SOURCE_GONE,
                .fields = &tx->config->fields,
                .place = row->place,
                .id = row->id,
                .submitted = row->submitted_at,
                .submitted_note = (SubmittedNote)row->submitted_note,
                .traceparent = row->traceparent,
                .arena = arena,
        };
        if (json_read_in(arena, row->fields, &object) == JSON_FAULT_NONE)
                response_read_fields(object, r->fields, arena, r);
        r->read = ~UINT64_C(0); /* what is not stored is not there */
        response_hide_placeholders(r);
}
