#include "roster/person_label.h"

#include "base/buffer.h"
#include "text/name_index.h"

/* The phrases in which the daemon's sentences name a person. % stands for that person, @ for any person or group, *
 * for any word, and # for a case number. */
static const char *const PERSON_PHRASES[] = {
        "% is away|back|next|least|first",
        "% is not|no in|longer",
        "% was alerted",
        "% has a day",
        "% has planned|given|had|already|reached|left",
        "% has no|not usable|started|working",
        "% stands|takes in|it|over",
        "% over *",
        "% named @",
        "@ named %",
        "next after %",
        "alert|notification|belongs|goes to %",
        "case|failed|again for %",
        "weekly|review list of %",
        "is|stay|stays with %",
        "recorded|action by %",
        "channel of %",
        "over from %",
        "silence * of %",
        "case * by %",
        "owner|person %",
        /* These phrases occur in the messages about a reload. */
        "owner @ to %",
        "owner|manager|director|delegate|member = %",
        "owner|manager|director|delegate|member = * -> %",
        "~|+|- people %",
        "#|commitment|appointment from %",
        "#|commitment|appointment from * to %",
        "territory * % to @",
        "territory * @ to %",
        "reassigned|called * of %",
        "removed %",
        "% formerly",
        "address or channel %",
};

/* The word after one of these nouns is not a person, even if it looks like an employee number. */
static const char OTHER_NOUNS[] = "customer|response|territory|territories|source|rule|unit|group|formerly";

enum {
        NUMBER_DIGITS_MIN = 4 /* Shorter numbers, such as "05", may be part of a date. */
};

static bool is_among(Text word, Text choices, char separator)
{
        for (Text choice; text_split(&choices, separator, &choice);)
                if (text_equal(word, choice))
                        return true;
        return false;
}

/* Normalises a name, and replaces the punctuation in "ana.lima" or "Lima, Ana" with spaces. */
static Text name_to_plain_words(Text name, Arena *scratch)
{
        const Text normal = name_normalize_and_fold_case(scratch, name);
        Buffer b = buffer_in(scratch);
        for (size_t i = 0; i < normal.len; i++)
                buffer_put(&b, strchr(".,_-", normal.data[i]) ? TEXT(" ") : (Text){ &normal.data[i], 1 });
        return buffer_text(&b);
}

static bool name_lacks_word_of_id(Text id, Text name, Arena *scratch)
{
        if (name.len == 0)
                return false;
        const Text known = name_to_plain_words(name, scratch);
        for (Text rest = name_to_plain_words(id, scratch), word; text_split(&rest, ' ', &word);)
                if (word.len > 0 && !is_among(word, known, ' '))
                        return true;
        return false;
}

static Text informative_name(const Roster *roster, Text id, Arena *scratch)
{
        const Person *p = roster_named(roster, id);
        return p && name_lacks_word_of_id(id, p->name, scratch) ? p->name : TEXT_NONE;
}

Text person_label(const Roster *roster, Text id, Arena *arena)
{
        const Text name = informative_name(roster, id, arena);
        return name.data ? arena_join(arena, name, TEXT(" ("), id, TEXT(")")) : id;
}

const char *person_gone_reason(const Roster *roster, Text id, WallTime at)
{
        if (roster_has(roster, id, at))
                return NULL;
        if (roster_group(roster, id))
                return "has no member today";
        if (roster_joiner(roster, id, at))
                return "has not started yet";
        if (roster_person_last(roster, id, at) || (roster_named(roster, id) && text_ends(id, TEXT(":former"))))
                return "has left";
        return roster_named(roster, id) ? "is no longer in people.csv" : "is not in people.csv";
}

typedef struct Sentence {
        const Roster *roster;
        Text *words;
        size_t count;
} Sentence;

/* Splits the text into words without their punctuation. Skips each closedloopctl command, up to the end of its line
 * or sentence. */
static Sentence sentence_split(const Roster *roster, Text text, Arena *arena)
{
        Sentence s = { roster };
        size_t capacity = 0;
        bool is_command = false;
        for (size_t at = 0, end = 0; at < text.len; at = end + 1) {
                for (end = at; end < text.len && !strchr(" \n,;\"[]()", text.data[end]);)
                        end++;
                Text word = { text.data + at, end - at };
                const bool is_last = text_ends(word, TEXT(".")) || (end < text.len && strchr("\n;", text.data[end]));
                word.len -= text_ends(word, TEXT(".")) || text_ends(word, TEXT(":"));
                (void)text_scan(&word, "."); /* people[ana].manager */
                is_command |= text_is(word, "closedloopctl");
                if (word.len > 0 && !is_command) {
                        s.words = arena_grow(arena, s.words, s.count, &capacity, sizeof(Text));
                        s.words[s.count++] = word;
                }
                is_command &= !is_last;
        }
        return s;
}

static bool word_matches(const Sentence *s, Text word, Text choices)
{
        if (text_is(choices, "%") || text_is(choices, "*") || is_among(word, choices, '|'))
                return true;
        if (word.data[0] == '#' && is_among(TEXT("#"), choices, '|'))
                return true;
        return is_among(TEXT("@"), choices, '|') && (roster_named(s->roster, word) || roster_group(s->roster, word));
}

static bool phrase_matches_around_word(const Sentence *s, size_t at, const char *pattern)
{
        for (const char *c = pattern; *c != '%'; c++)
                if (*c == ' ' && at-- == 0)
                        return false;
        for (Text rest = text_from(pattern), choices; text_split(&rest, ' ', &choices); at++)
                if (at == s->count || !word_matches(s, s->words[at], choices))
                        return false;
        return true;
}

/* Returns whether the ID cannot be mistaken for a count or a word, like 010403 or E1042. */
static bool is_unmistakable_id(Text id)
{
        size_t digits = 0;
        for (size_t i = 0; i < id.len; i++)
                digits += char_is_digit(id.data[i]);
        return digits >= NUMBER_DIGITS_MIN && (id.data[0] == '0' || char_is_letter(id.data[0]));
}

static bool word_refers_to_person(const Sentence *s, size_t at, bool continues_list)
{
        const Text before = at > 0 ? s->words[at - 1] : TEXT("");
        if (is_among(before, text_from(OTHER_NOUNS), '|') || text_starts(before, TEXT("--")))
                return false;
        if (is_unmistakable_id(s->words[at]) || (continues_list && !phrase_matches_around_word(s, at, "% of")))
                return true;
        for (size_t i = 0; i < COUNT_OF(PERSON_PHRASES); i++)
                if (phrase_matches_around_word(s, at, PERSON_PHRASES[i]))
                        return true;
        return false;
}

/* Returns whether the text between two IDs continues a list, as in "A, B" or "3 of A, 2 of B". */
static bool is_list_gap(Text gap)
{
        Text count;
        if (!text_scan(&gap, ","))
                return false;
        gap = text_trim(gap);
        return gap.len == 0 || (text_split(&gap, ' ', &count) && text_is(text_trim(gap), "of"));
}

Text person_labels_insert(const Roster *roster, Text sentence, Arena *arena)
{
        const Sentence s = sentence_split(roster, sentence, arena);
        Buffer b = buffer_in(arena);
        size_t copied = 0;
        for (size_t i = 0; i < s.count; i++) {
                const Text id = s.words[i], name = informative_name(roster, id, arena);
                if (!name.data)
                        continue;
                const size_t start = (size_t)(id.data - sentence.data), end = start + id.len;
                const Text gap = { sentence.data + copied, start - copied };
                const bool is_named = text_ends(gap, arena_join(arena, name, TEXT(" ("))) ||
                                      text_ends(gap, arena_join(arena, name, TEXT(" has the ID ")));
                if (is_named || !word_refers_to_person(&s, i, copied > 0 && is_list_gap(gap)))
                        continue;
                /* Quoted text is cited from a file, so the name goes after the closing quote. */
                const bool is_quoted = text_ends(gap, TEXT("\"")) && end < sentence.len && sentence.data[end] == '"';
                buffer_put(&b, gap);
                buffer_put(&b, is_quoted ? arena_join(arena, id, TEXT("\" ("), name, TEXT(")"))
                                         : person_label(roster, id, arena));
                copied = end + is_quoted;
        }
        return copied == 0 ? sentence : arena_join(arena, buffer_text(&b), text_from_offset(sentence, copied));
}
