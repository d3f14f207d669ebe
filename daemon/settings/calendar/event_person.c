#include "calendar/event_person.h"

#include <stdlib.h>
#include <strings.h>

#include "base/buffer.h"
#include "calendar/event_title.h"
#include "text/fold.h"
#include "text/name_index.h"

enum {
        NAME_WORDS_MAX = 10
};

/* The ways in which a title can name a person, from the weakest evidence to the strongest. */
typedef enum NameForm {
        FORM_ID,
        FORM_ROTATED, /* The name's words in another order: "Lima, Ana". */
        FORM_NAME,
        FORM_ADDRESS,
} NameForm;

typedef struct PersonKey {
        Text key;
        NameForm form;
        const Person *person;
        Text written; /* The ID, name or address from which the key was made. */
} PersonKey;

struct PersonIndex {
        PersonKey *keys; /* sorted */
        size_t count, capacity;
        NameIndex *given_names;
};

typedef struct PersonSearch {
        const PersonIndex *index;
        const IcsEvent *event;
        WallTime at;
        Arena *scratch;
        TitleWords title;
} PersonSearch;

/* Joins `count` words from `first` into a lookup key, wrapping around after the last word. */
static Text key_from_words(const TitleWords *words, size_t first, size_t count, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (size_t i = first; i < first + count; i++) {
                buffer_put(&b, words->list[i < words->count ? i : i - words->count].key);
                buffer_put_char(&b, ' ');
        }
        return buffer_text(&b);
}

static void keys_add(PersonIndex *index, const Person *p, Text text, NameForm form, Arena *arena)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        const TitleWords words = title_words(text, scratch);
        for (size_t first = 0; first < words.count && (first == 0 || form == FORM_NAME); first++) {
                Text key = arena_text(arena, key_from_words(&words, first, words.count, scratch));
                index->keys = arena_grow(arena, index->keys, index->count, &index->capacity, sizeof(PersonKey));
                index->keys[index->count++] = (PersonKey){ key, first == 0 ? form : FORM_ROTATED, p, text };
        }
        if (form == FORM_NAME && words.count > 0)
                name_index_add(index->given_names, words.list[0].key, p->id);
}

/* An event keeps the name under which it was entered. */
static void former_keys_add(PersonIndex *index, const Person *p, TextList former, NameForm form, Arena *arena)
{
        for (size_t i = 0; i < former.count; i++)
                keys_add(index, p, former.texts[i], form, arena);
}

static int key_order(const void *a, const void *b)
{
        return text_compare(((const PersonKey *)a)->key, ((const PersonKey *)b)->key);
}

PersonIndex *person_index_new(const Roster *roster, Arena *arena)
{
        PersonIndex *index = arena_new_of(arena, PersonIndex);
        index->given_names = name_index_new(arena);
        for (size_t i = 0; i < roster->person_count; i++) {
                const Person *p = &roster->persons[i];
                keys_add(index, p, p->id, FORM_ID, arena);
                keys_add(index, p, p->name, FORM_NAME, arena);
                keys_add(index, p, p->email, FORM_ADDRESS, arena);
                former_keys_add(index, p, p->former_ids, FORM_ID, arena);
                former_keys_add(index, p, p->former_names, FORM_NAME, arena);
                former_keys_add(index, p, p->former_addresses, FORM_ADDRESS, arena);
        }
        if (index->count > 1)
                qsort(index->keys, index->count, sizeof(PersonKey), key_order);
        return index;
}

/* Returns the next index entry with this key whose person is employed, or NULL at the end. Pass NULL as `previous`
 * for the first entry. */
static const PersonKey *employed_person_key_next(const PersonSearch *s, Text key, const PersonKey *previous)
{
        const PersonKey *keys = s->index->keys;
        size_t at = previous ? (size_t)(previous - keys) + 1
                             : FIRST_INDEX(s->index->count, i, text_compare(keys[i].key, key) >= 0);
        for (; at < s->index->count && text_equal(keys[at].key, key); at++)
                if (!wall_before(s->at, keys[at].person->from) && wall_before(s->at, keys[at].person->until))
                        return &keys[at];
        return NULL;
}

static bool has_address(const Person *p, Text address)
{
        for (size_t i = 0; i < p->former_addresses.count; i++)
                if (email_addresses_match(address, p->former_addresses.texts[i]))
                        return true;
        return p->email.len > 0 && text_is_in_any_case(address, p->email.data);
}

/* Returns whether the title begins with the ID as a word of its own. For the ID ana, "ana", "Ana: leave" and "ana
 * (ill)" do, but "Ana Souza" does not. */
static bool begins_with_id(const PersonSearch *s, Text id, size_t words)
{
        Text title = s->event->summary;
        if (title.len < id.len || strncasecmp(title.data, id.data, id.len) != 0)
                return false;
        Text rest = text_trim(text_from_offset(title, id.len));
        if (rest.len == 0 || rest.data[0] == ':')
                return true;
        if (title.data[id.len] != ' ')
                return false;
        const bool surname_follows = character_is_capital(rest.data) && title_word_may_be_name(&s->title, words);
        return !surname_follows;
}

/* Ranks people with equal keys, higher being better: first by NameForm, then by an exact match of accents, then by
 * being the event's organizer or attendee. */
static unsigned key_rank(const PersonSearch *s, const PersonKey *k)
{
        const IcsEvent *e = s->event;
        Text written = k->form == FORM_ID ? k->person->name : k->written;
        bool is_exact = folded_contains(text_fold(s->scratch, e->summary), text_fold(s->scratch, written));
        return 1 + 8U * k->form + 4U * is_exact + 2U * has_address(k->person, e->organizer) +
               has_address(k->person, e->attendee);
}

/* Returns whether these words of the title name anybody. Sets *ret to that person, or to NULL if two people match
 * equally. */
static bool person_find_by_words(const PersonSearch *s, size_t first, size_t count, const Person **ret)
{
        Text key = key_from_words(&s->title, first, count, s->scratch);
        unsigned best = 0;
        for (const PersonKey *k = employed_person_key_next(s, key, NULL); k; k = employed_person_key_next(s, key, k)) {
                if (k->form == FORM_ID && (first > 0 || !begins_with_id(s, k->written, count)))
                        continue;
                unsigned rank = key_rank(s, k);
                if (rank > best || (rank == best && k->person != *ret))
                        *ret = rank > best ? k->person : NULL;
                best = MAX_OF(best, rank);
        }
        return best > 0;
}

static const Person *person_of_address(const PersonSearch *s, Text address)
{
        const TitleWords words = title_words(address, s->scratch);
        Text key = key_from_words(&words, 0, words.count, s->scratch);
        const Person *found = NULL;
        for (const PersonKey *k = employed_person_key_next(s, key, NULL); k; k = employed_person_key_next(s, key, k)) {
                if (k->form != FORM_ADDRESS || !has_address(k->person, address))
                        continue;
                if (found && found != k->person)
                        return NULL;
                found = k->person;
        }
        return found;
}

static bool title_mentions(const PersonSearch *s, Text name)
{
        const TitleWords words = title_words(name, s->scratch);
        for (size_t i = 0; i < s->title.count; i++)
                if (title_has_word(&words, s->title.list[i].key) && title_word_may_be_name(&s->title, i))
                        return true;
        return false;
}

/* Returns whether the title seems to name somebody other than p, as in "Tom Weber: leave" or "Tom's vacation", or by
 * a colleague's given name. */
static bool title_names_someone_else(const PersonSearch *s, const Person *p)
{
        const TitleWords *title = &s->title, own = title_words(p->name, s->scratch);
        bool is_leave = title_says_leave(title);
        for (size_t i = 0; i < title->count; i++) {
                if (title_has_word(&own, title->list[i].key))
                        return false;
                if (!title_word_may_be_name(title, i))
                        continue;
                bool is_label = i == 0 && (title->list[1].sign == ':' || text_is(title->list[1].key, "s"));
                if (name_index_has(s->index->given_names, title->list[i].key) ||
                    (is_leave && (is_label || title_word_may_be_name(title, i + 1))))
                        return true;
        }
        return false;
}

/* Chooses between the organizer and the attendee. People invite their manager or delegate to their own leave, but
 * managers also enter leave for the people who report to them. */
static const Person *organizer_or_attendee_choose(const PersonSearch *s)
{
        const IcsEvent *e = s->event;
        const Person *organizer = person_of_address(s, e->organizer), *attendee = person_of_address(s, e->attendee);
        const Person *p = organizer ? organizer : attendee;
        if (organizer && !title_mentions(s, organizer->name)) {
                bool is_report = attendee && text_equal(attendee->manager, organizer->id) &&
                                 !text_equal(organizer->delegate, attendee->id);
                if (is_report || title_mentions(s, attendee ? attendee->name : e->attendee_name))
                        p = attendee;
        }
        return p && !title_names_someone_else(s, p) ? p : NULL;
}

/* Matches three words with a middle initial, so that "Ana M. Lima" finds Ana Lima. */
static bool person_find_with_middle_initial(const PersonSearch *s, size_t first, const Person **ret)
{
        const TitleWord *words = s->title.list + first;
        if (first + 2 >= s->title.count || words[1].key.len != 1 || !words[1].is_capitalised || words[2].sign != '.')
                return false;
        PersonSearch shorter = *s;
        shorter.title.list[first + 1] = words[0];
        return person_find_by_words(&shorter, first + 1, 2, ret);
}

const Person *event_person(const PersonIndex *index, const IcsEvent *e, WallTime at, Arena *scratch)
{
        PersonSearch s = { index, e, at, scratch, title_words(e->summary, scratch) };
        const Person *named = NULL;
        title_remove_substitute(&s.title);
        for (size_t first = 0; first < s.title.count; first++)
                for (size_t count = MIN_OF(s.title.count - first, (size_t)NAME_WORDS_MAX); count > 0; count--)
                        if (person_find_by_words(&s, first, count, &named) ||
                            (count == 3 && person_find_with_middle_initial(&s, first, &named)))
                                return named;
        return organizer_or_attendee_choose(&s);
}
