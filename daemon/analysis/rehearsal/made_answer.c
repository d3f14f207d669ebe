/* made_answer.c - a source's mapping backwards: a story names fields as rules do, and each value is put where the
 * source looks for it. The record is then read like any other. */
#include "rehearsal/world.h"

typedef struct Twig {
        Segment by; /* from its parent */
        struct Twig *first, *next;
        Text value;
        bool is_list;
} Twig;

static Twig *twig_below(Arena *arena, Twig *parent, const Segment *by)
{
        Twig **at = &parent->first;
        while (*at && !((*at)->by.kind == by->kind && text_equal((*at)->by.key, by->key) &&
                        text_equal((*at)->by.wanted, by->wanted) && (*at)->by.index == by->index))
                at = &(*at)->next;
        if (!*at) {
                *at = arena_new_of(arena, Twig);
                (*at)->by = *by;
        }
        return *at;
}

static Twig *twig_of(Arena *arena, Twig *twig, const FieldPlace *place)
{
        for (size_t i = 0; i < place->paths->count; i++) {
                const Segment *s = &place->paths->segments[i];
                twig = twig_below(arena, twig, s);
                if (s->kind != SEGMENT_SEARCH)
                        continue;
                Twig *mark = twig_below(arena, twig, &(Segment){ SEGMENT_KEY, s->key });
                for (size_t j = 0; j < s->inner_count; j++)
                        mark = twig_below(arena, mark, &(Segment){ SEGMENT_KEY, s->inner[j] });
                mark->value = s->wanted;
        }
        return twig;
}

static void twig_write(JsonWriter *json, const Twig *twig);

/* Those with a number in their places, then those that are searched for. */
static void elements_write(JsonWriter *json, const Twig *twig)
{
        size_t count = 0;
        for (const Twig *t = twig->first; t; t = t->next)
                count = MAX_OF(count, t->by.kind == SEGMENT_INDEX ? t->by.index + 1 : 0);
        json_open(json, '[');
        for (size_t i = 0; i < count; i++) {
                const Twig *t = twig->first;
                while (t && !(t->by.kind == SEGMENT_INDEX && t->by.index == i))
                        t = t->next;
                twig_write(json, t ? t : &(Twig){ 0 });
        }
        for (const Twig *t = twig->first; t; t = t->next)
                if (t->by.kind == SEGMENT_SEARCH)
                        twig_write(json, t);
        json_close(json, ']');
}

/* Numbers and flags are read from texts as well, and 007 stays what it is. */
static void twig_write(JsonWriter *json, const Twig *twig)
{
        if (twig->is_list) {
                value_write(json, twig->value, true);
        } else if (!twig->first) {
                json_put_text(json, twig->value);
        } else if (twig->first->by.kind != SEGMENT_KEY) {
                elements_write(json, twig);
        } else {
                json_open(json, '{');
                for (const Twig *t = twig->first; t; t = t->next) {
                        json_key_text(json, t->by.key);
                        twig_write(json, t);
                }
                json_close(json, '}');
        }
}

static const FieldPlace *place_named(World *w, const Source *source, Text name)
{
        Buffer known = buffer_in(w->arena);
        for (size_t i = 0; i < source->place_count; i++) {
                Text field = w->stage.config->fields.fields[source->places[i].field].name;
                if (text_equal(field, name))
                        return &source->places[i];
                buffer_putf(&known, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(field));
        }
        misspelt(w, "source " TEXT_F " has no field \"" TEXT_F "\"; it has " TEXT_F, TEXT_ARG(source->name),
                 TEXT_ARG(name), TEXT_ARG(buffer_text(&known)));
}

Text answer_of_fields(World *w, const Source *source, const StoryLine *line, Text id)
{
        static const char *const NO_FIELDS[] = { "submitted", "source", "unhappy" };
        Twig root = { 0 };
        Buffer b = buffer_in(w->arena);
        JsonWriter json = json_writer(&b);
        if (source->place_of[FIELD_ID])
                twig_of(w->arena, &root, source->place_of[FIELD_ID])->value = id;
        for (size_t i = 0; i < line->option_count; i++) {
                if (text_is_one_of(line->options[i].name, NO_FIELDS))
                        continue;
                const FieldPlace *place = place_named(w, source, line->options[i].name);
                Twig *twig = twig_of(w->arena, &root, place);
                twig->value = line->options[i].value;
                twig->is_list = w->stage.config->fields.fields[place->field].type == FIELD_TYPE_LIST;
        }
        twig_write(&json, &root);
        return buffer_text(&b);
}
