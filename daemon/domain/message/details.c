#include "message/details.h"

#include "message/wording.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "text/sink.h"

enum {
        PAGE_CHARACTERS = 1000,
        URL_BYTES_MAX = 500, /* half of Discord's limit for the length of a field */
        MESSAGE_CHARACTERS = 60
};

static Text value_format(const Value *value, Text unit, const Language *language, Arena *arena)
{
        Buffer b = buffer_in(arena);
        switch (value->type) {
        case VALUE_UNKNOWN:
                return TEXT_NONE;
        case VALUE_TEXT:
                return value->text;
        case VALUE_FLAG:
                return text_from(phrase(language, value->flag ? PHRASE("yes") : PHRASE("no")));
        case VALUE_NUMBER:
                return arena_join(arena, number_written(value->number, arena), unit.len > 0 ? TEXT(" ") : TEXT(""),
                                  unit);
        case VALUE_LIST:
                for (size_t i = 0; i < value->list.count; i++)
                        buffer_putf(&b, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(value->list.items[i]));
                break;
        }
        return buffer_text(&b);
}

/* Builds the field's link, or returns an absent text. The values "." and ".." get no link, because a browser would
 * resolve them to another page. */
static Text url_make(const FieldPlace *place, const Value *value, Arena *arena)
{
        if (!place->link || (value->type == VALUE_LIST && value->list.count > 1))
                return TEXT_NONE;
        const Text encoded =
                sink_url(arena, text_cut(text_trim(value_format(value, TEXT_NONE, NULL, arena)), URL_BYTES_MAX));
        const Text url = mustache_render(place->link, &encoded, arena, SIZE_MAX);
        return url.len > URL_BYTES_MAX || text_is(encoded, ".") || text_is(encoded, "..") ? TEXT_NONE : url;
}

Details details_of(Response *r, const Language *language, Arena *arena)
{
        Details details = { 0 };
        size_t capacity = 0;
        for (size_t i = 0; r && r->source && i < source_field_count(r->source); i++) {
                const FieldPlace *place = source_field_at(r->source, i);
                if (place->label.len == 0)
                        continue;
                const Text value = value_format(response_value(r, place->field), place->unit, language, arena);
                if (value.len == 0)
                        continue;
                details.items = arena_grow(arena, details.items, details.count, &capacity, sizeof(Detail));
                details.items[details.count++] =
                        (Detail){ place->field, place->label, grapheme_excerpt(arena, value, PAGE_CHARACTERS),
                                  url_make(place, response_value(r, place->field), arena) };
        }
        return details;
}

const char *const *details_template_names(const FieldTable *fields, const Source *sources, size_t source_count,
                                          Arena *arena)
{
        const char **names = arena_array(arena, const char *, WORDING_NAME_COUNT + fields->count);
        memcpy(names, WORDING_NAMES, WORDING_NAME_COUNT * sizeof(*names));
        for (size_t field = 0; field < fields->count; field++) {
                bool has_label = false;
                for (size_t i = 0; i < source_count; i++)
                        has_label |= sources[i].place_of[field] && sources[i].place_of[field]->label.len > 0;
                names[WORDING_NAME_COUNT + field] =
                        has_label ? arena_join(arena, TEXT("field_"), fields->fields[field].name).data : "";
        }
        return names;
}

void details_template_values(Response *r, const Language *language, Arena *arena, Text ret[static FIELDS_MAX])
{
        const Details details = details_of(r, language, arena);
        for (size_t i = 0; i < details.count; i++) {
                const Detail *d = &details.items[i];
                const ValueType type = response_value(r, d->field)->type;
                const bool is_plain = type == VALUE_NUMBER || type == VALUE_FLAG ||
                                      (d->value.len <= MESSAGE_CHARACTERS && text_is_word(d->value, "-_"));
                ret[d->field] = is_plain ? d->value : outside_words(arena, d->value, MESSAGE_CHARACTERS);
        }
}
