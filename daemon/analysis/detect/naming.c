#include "detect/naming.h"

#include "base/buffer.h"
#include "text/unaccent.h"

static const char *const REFERENT_WORDS[REFERENT_MAX] = {
        [REFERENT_RESPONSE] =
                "response|responses|respond|reply|submission|answer|answers|feedback|rating|review|result|"
                "entry|record|vote|interview|antwort|ruckmeldung|respuesta|resposta|reponse",
        [REFERENT_EVENT] = "event|message|notification|webhook|request|trace|correlation",
        [REFERENT_PERSON] = "customer|customers|cust|client|contact|contacts|person|respondent|responder|user|member|"
                            "requester|recipient|visitor|patient|guest|subscriber|consumer|participant|reviewer|"
                            "shopper|buyer|passenger|kunde|kunden|mitglied|mitglieds|cliente|klant|عميل|العميل",
        [REFERENT_ACCOUNT] = "account|company|organization|organisation|org|tenant|firma",
        [REFERENT_STAFF] =
                "rep|agent|owner|manager|technician|employee|assignee|assigned|teammate|admin|staff|operator|"
                "advisor|sender|creator|interviewer",
        [REFERENT_SURVEY] = "survey|form|questionnaire|campaign|project|collector|workspace|template|umfrage",
        [REFERENT_OTHER] =
                "ticket|order|conversation|thread|session|visit|invoice|contract|policy|subscription|booking|"
                "case|card|loyalty|transaction|product|store|shop|branch|location|group|team|channel|link|"
                "mailbox|device|app|page|question|choice|phone|mobile|telefon|ip|house|segment|plan|notes",
};

static bool is_word_byte(char c)
{
        return char_is_letter(c) || char_is_digit(c) || (c & 0x80);
}

/* With spaces for the punctuation outside ASCII. */
static Text unicode_punctuation_to_spaces(Arena *arena, Text name)
{
        Buffer b = buffer_in(arena);
        while (name.len > 0) {
                const Character c = text_next(&name);
                const bool is_mark =
                        c.code >= 0x80 && ((c.code >= 0x2010 && c.code <= 0x2027) ||
                                           memmem("¿¡«»؟،؛", sizeof("¿¡«»؟،؛"), c.bytes.data, c.bytes.len));
                buffer_put(&b, is_mark ? TEXT(" ") : c.bytes);
        }
        return buffer_text(&b);
}

static bool is_capital(char c)
{
        return c != char_lower(c);
}

/* The boundaries in "replyId", "NPSScore" and "q1". */
static bool starts_word(Text name, size_t i)
{
        const char before = name.data[i - 1], c = name.data[i], after = i + 1 < name.len ? name.data[i + 1] : ' ';
        if (char_is_digit(before) != char_is_digit(c))
                return true;
        if (!is_capital(c) || !char_is_letter(before))
                return false;
        const bool precedes_lower_case = char_is_letter(after) && !is_capital(after);
        return !is_capital(before) || precedes_lower_case;
}

static void word_put_splitting_suffix(Buffer *b, Text word)
{
        enum {
                STEM_BYTES_MIN = 3
        };
        for (Text rest = TEXT("uuid|id|nummer|nr|date|datum|time"), end; text_split(&rest, '|', &end);) {
                if (!text_ends(word, end))
                        continue;
                if (word.len >= end.len + STEM_BYTES_MIN) {
                        buffer_putf(b, "%.*s ", (int)(word.len - end.len), word.data);
                        word = end;
                }
                break;
        }
        buffer_putf(b, TEXT_F " ", TEXT_ARG(word));
}

Text words_from(Arena *arena, Text name)
{
        Buffer b = buffer_in(arena);
        const bool is_valid = text_is_utf8(name);
        name = is_valid ? unicode_punctuation_to_spaces(arena, name) : name;
        buffer_put_char(&b, ' ');
        for (size_t start = 0, end; start < name.len && is_valid; start = MAX_OF(end, start + 1)) {
                for (end = start; end < name.len && is_word_byte(name.data[end]);)
                        if (++end < name.len && starts_word(name, end))
                                break;
                if (end > start)
                        word_put_splitting_suffix(&b, text_unaccent((Text){ name.data + start, end - start }, arena));
        }
        return buffer_text(&b);
}

size_t words_count(Text words)
{
        size_t count = 0;
        for (size_t i = 1; i < words.len; i++)
                count += words.data[i] == ' ' && words.data[i - 1] != ' ';
        return count;
}

Text words_first(Text words)
{
        const char *end = words.len > 1 ? memchr(words.data + 1, ' ', words.len - 1) : NULL;
        return end ? (Text){ words.data, (size_t)(end + 1 - words.data) } : words;
}

Text words_without_last(Text words)
{
        const char *space = words.len > 1 ? memrchr(words.data, ' ', words.len - 1) : NULL;
        return space ? (Text){ words.data, (size_t)(space + 1 - words.data) } : words;
}

Text words_last(Text words)
{
        return words.len > 1 ? text_from_offset(words, words_without_last(words).len - 1) : words;
}

static bool words_contain_pattern(Text words, Text word)
{
        const bool has_any_start = text_scan(&word, "*"), has_any_end = text_ends(word, TEXT("*"));
        word.len -= has_any_end;
        for (size_t i = 1; i + word.len < words.len; i++) {
                const bool start_matches = has_any_start || words.data[i - 1] == ' ';
                if (!start_matches || memcmp(words.data + i, word.data, word.len) != 0)
                        continue;
                if (has_any_end || words.data[i + word.len] == ' ')
                        return true;
        }
        return false;
}

bool words_have(Text words, const char *wanted)
{
        for (Text rest = text_from(wanted), word; text_split(&rest, '|', &word);)
                if (words_contain_pattern(words, word))
                        return true;
        return false;
}

bool words_are_all(Text words, const char *wanted)
{
        for (; words.len > 1; words = words_without_last(words))
                if (!words_have(words_last(words), wanted))
                        return false;
        return true;
}

bool words_are_question(Text words)
{
        return words_count(words) > 4;
}

Referent words_referent(Text words)
{
        for (; words.len > 1; words = words_without_last(words)) {
                if (text_ends(words, TEXT(" team member ")))
                        return REFERENT_STAFF;
                for (Referent referent = REFERENT_RESPONSE; referent < REFERENT_MAX; referent++)
                        if (words_have(words_last(words), REFERENT_WORDS[referent]))
                                return referent;
        }
        return REFERENT_UNKNOWN;
}
