#include "reply/reply_pattern.h"

#include "text/fold.h"

enum {
        NAME_WORDS_MAX = 4,
        LINE_BYTES_MAX = 400
};

static size_t word_count(Text text)
{
        size_t count = 0;
        for (Text word; text_split(&text, ' ', &word);)
                count += word.len > 0;
        return count;
}

/* Returns the first non-empty line, case-folded. A short line that ends in a comma is skipped as a greeting. */
static Text first_line_after_greeting_folded(Text reply, Arena *arena)
{
        for (Text line; text_split(&reply, '\n', &line);) {
                line = text_cut(text_trim(line), LINE_BYTES_MAX);
                if (line.len > 0 && !(text_ends(line, TEXT(",")) && word_count(line) <= 2))
                        return text_is_utf8(line) ? text_fold(arena, line) : TEXT("");
        }
        return TEXT("");
}

static bool is_at_sentence_end(Text rest)
{
        if (rest.len == 0)
                return true;
        const bool is_stop = rest.data[0] == '.' || rest.data[0] == '!';
        return is_stop && (rest.len == 1 || rest.data[1] == ' ');
}

static Text placeholder_value_extract(Text line, Text pattern)
{
        Text before, placeholder;
        if (!text_split(&pattern, '%', &before) || !text_split(&pattern, '%', &placeholder) ||
            !text_starts(line, before))
                return TEXT_NONE;
        line = text_from_offset(line, before.len);
        for (size_t len = 1; len + pattern.len <= line.len; len++)
                if (text_starts(text_from_offset(line, len), pattern) &&
                    is_at_sentence_end(text_from_offset(line, len + pattern.len)))
                        return text_trim((Text){ line.data, len });
        return TEXT_NONE;
}

static Text phrase_placeholder_extract(Text line, const char *english, Arena *arena)
{
        Text found = TEXT_NONE;
        for (size_t i = 0; i < LANGUAGE_MAX && !found.data; i++)
                found = placeholder_value_extract(line, text_fold(arena, text_from(phrase(language_of(i), english))));
        return found;
}

Text reply_kept_event(Text reply, Arena *arena)
{
        const Text found =
                phrase_placeholder_extract(first_line_after_greeting_folded(reply, arena), REPLY_KEPT_PATTERN, arena);
        int64_t number;
        return text_integer(found, &number) && number > 0 && number <= INT32_MAX ? found : TEXT_NONE;
}

bool reply_begins_with(Text reply, ReplyKind kind, Arena *arena)
{
        const Text line = first_line_after_greeting_folded(reply, arena);
        for (size_t i = 0; i < LANGUAGE_MAX; i++) {
                const Text label = text_fold(arena, text_from(phrase(language_of(i), reply_ready(kind))));
                if (text_starts(line, label) && is_at_sentence_end(text_from_offset(line, label.len)))
                        return true;
        }
        return false;
}

Text reply_assignee(Text reply, Arena *arena)
{
        const Text line = first_line_after_greeting_folded(reply, arena);
        Text name = phrase_placeholder_extract(line, PHRASE("%name% should call"), arena);
        if (!name.data)
                name = phrase_placeholder_extract(line, PHRASE("Assign to %name%"), arena);
        return word_count(name) <= NAME_WORDS_MAX ? name : TEXT_NONE;
}

static bool full_or_first_name_matches(Text full_name, Text name, Arena *arena)
{
        Text rest = full_name, first;
        return text_split(&rest, ' ', &first) &&
               (text_fold_equal(arena, first, name) || text_fold_equal(arena, full_name, name));
}

const Person *reply_colleague(const Roster *roster, Text name, Text customer, WallTime now, Arena *arena)
{
        const Person *found = NULL;
        size_t count = 0;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if ((full_or_first_name_matches(p->name, name, arena) || text_fold_equal(arena, p->id, name) ||
                     text_fold_equal(arena, p->email, name)) &&
                    roster_person(roster, p->id, now) == p) {
                        found = p;
                        count++;
                }
        if (full_or_first_name_matches(customer, name, arena))
                return NULL;
        if (count > 0)
                return count == 1 ? found : NULL;

        /* Other spellings of a full name, such as one without its accents. */
        found = roster_person(roster, roster_resolve(roster, name), now);
        return found && !full_or_first_name_matches(customer, found->name, arena) ? found : NULL;
}
