#include "cases/edit.h"

enum {
        HASH_DIGITS = 8,
        VERSIONS_MAX = 32, /* Older ones are dropped. */
};

uint64_t edit_said_fields(const Source *source)
{
        uint64_t fields = 0;
        for (size_t i = 0; i < source->place_count; i++) {
                const FieldPlace *place = &source->places[i];
                const bool is_score = place->has_scale || (place->field >= FIELD_NPS && place->field <= FIELD_CES);
                if (is_score || place->field == FIELD_COMMENT || place->field == FIELD_CONTACT_ME)
                        fields |= UINT64_C(1) << place->field;
        }
        return fields;
}

uint64_t edit_contradicted_fields(Response *stored, Response *incoming, uint64_t fields)
{
        uint64_t contradicted = 0;
        for (uint64_t rest = fields; rest != 0; rest &= rest - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(rest);
                if (!response_has(stored, field) || !response_has(incoming, field))
                        continue;
                const Text was = value_written(response_value(stored, field), stored->arena);
                if (!text_equal(was, value_written(response_value(incoming, field), stored->arena)))
                        contradicted |= UINT64_C(1) << field;
        }
        return contradicted;
}

/* The hashes are stored, so they depend on the fields' names and not on their order in the configuration. */
uint32_t edit_version_hash(Response *r)
{
        uint64_t hash = 0;
        for (uint64_t rest = edit_said_fields(r->source); rest != 0; rest &= rest - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(rest);
                if (!response_has(r, field))
                        continue;
                const Text value = value_written(response_value(r, field), r->arena);
                hash += text_hash(arena_join(r->arena, r->fields->fields[field].name, TEXT("="), value));
        }
        return (uint32_t)(hash ^ hash >> 32);
}

static Text version_text(Response *r, Arena *arena)
{
        return arena_textf(arena, "%0*x", HASH_DIGITS, edit_version_hash(r));
}

static bool versions_have(Text versions, Text version)
{
        for (; versions.len >= HASH_DIGITS; versions = text_from_offset(versions, HASH_DIGITS))
                if (text_starts(versions, version))
                        return true;
        return false;
}

bool edit_is_submitted_later(const ResponseRow *row, const Response *r)
{
        const WallTime last_submitted = wall_later(row->submitted_at, row->changed_at);
        return r->submitted_note == SUBMITTED_GIVEN && wall_before(last_submitted, r->submitted);
}

bool edit_is_earlier_version(const ResponseRow *row, Response *r)
{
        if (!row->versions.data || edit_is_submitted_later(row, r))
                return false;
        return versions_have(row->versions, version_text(r, r->arena));
}

Text edit_versions_add(Text versions, Response *r, Arena *arena)
{
        const Text version = version_text(r, arena);
        if (versions_have(versions, version))
                return versions;
        if (versions.len >= (size_t)VERSIONS_MAX * HASH_DIGITS)
                versions = text_from_offset(versions, HASH_DIGITS);
        return arena_join(arena, versions, version);
}
