#include "rules/threat.h"

#include "text/regex.h"
#include "text/typography.h"
#include "text/unaccent.h"
#include "threat_tbl.h"

enum {
        END_BYTES = 8192,
        SENTENCE_BYTES_MAX = 1024 /* This bounds the cost of each regular expression search. */
};

struct ThreatFinder {
        const Regex *is_english;
        struct {
                const Regex *threats[THREAT_PATTERNS_MAX], *innocent;
        } rows[COUNT_OF(THREAT_ROWS)];
};

const ThreatFinder *threat_finder_new(Arena *arena)
{
        ThreatFinder *finder = arena_new_of(arena, ThreatFinder);
        finder->is_english = regex_builtin(arena, THREAT_IS_ENGLISH);
        for (size_t i = 0; i < COUNT_OF(THREAT_ROWS); i++) {
                const ThreatRow *row = &THREAT_ROWS[i];
                for (size_t j = 0; j < THREAT_PATTERNS_MAX && row->threats[j]; j++)
                        finder->rows[i].threats[j] = regex_builtin(arena, row->threats[j]);
                finder->rows[i].innocent = regex_builtin(arena, row->innocent);
        }
        return finder;
}

/* Returns the text from the last clause that begins with "I" or "we". The first clause does not count; the result is
 * absent if there is no other. */
static Text last_first_person_clause(Text plain)
{
        static const char *const joints[] = { ", ", " so ", " and ", " but " };
        for (size_t at = plain.len; at-- > 1;) {
                const Text before = { plain.data, at }, rest = text_from_offset(plain, at);
                const size_t subject = text_starts(rest, TEXT("we")) ? 2 : text_starts(rest, TEXT("i"));
                for (size_t i = 0; i < COUNT_OF(joints) && subject > 0 && !char_is_letter(rest.data[subject]); i++)
                        if (text_ends(before, text_from(joints[i])))
                                return rest;
        }
        return TEXT_NONE;
}

/* plain must be NUL-terminated. If the English `innocent` pattern matches, the last clause is tested again alone,
 * because only the start may be harmless: "you cancelled my appointment, so I'm leaving". */
static bool is_threat(const ThreatFinder *finder, Text plain, Arena *scratch)
{
        const bool is_english = regex_search(finder->is_english, plain, scratch) == TRUTH_TRUE;
        for (size_t i = 0; i < (is_english ? THREAT_ENGLISH_ROWS : COUNT_OF(finder->rows)); i++) {
                const Regex *const *threats = finder->rows[i].threats;
                bool is_found = false;
                for (size_t j = 0; j < THREAT_PATTERNS_MAX && threats[j] && !is_found; j++)
                        is_found = regex_search(threats[j], plain, scratch) == TRUTH_TRUE;
                if (!is_found)
                        continue;
                if (regex_search(finder->rows[i].innocent, plain, scratch) != TRUTH_TRUE)
                        return true;
                const Text clause = i == 0 ? last_first_person_clause(plain) : TEXT_NONE;
                if (clause.data && is_threat(finder, clause, scratch))
                        return true;
        }
        return false;
}

/* Takes the next sentence from *rest, without its final punctuation. The point in "9.99" does not end a sentence. */
static Text sentence_take(Text *rest)
{
        Text sentence = text_cut(*rest, SENTENCE_BYTES_MAX);
        size_t end = 0;
        while (end < sentence.len && !strchr(".!?;\n", sentence.data[end])) {
                const bool precedes_decimal_point = end + 2 < sentence.len && sentence.data[end + 1] == '.' &&
                                                    char_is_digit(sentence.data[end + 2]);
                end += precedes_decimal_point ? 2 : 1;
        }
        *rest = text_from_offset(*rest, end < sentence.len ? end + 1 : end);
        sentence.len = end;
        return sentence;
}

Text threat_find(const ThreatFinder *finder, Text comment, Arena *scratch)
{
        for (Text rest = comment; rest.len > 0;) {
                if (comment.len - rest.len > END_BYTES && rest.len > END_BYTES)
                        rest = text_from_offset(rest, text_cut(rest, rest.len - END_BYTES).len);
                const Text sentence = text_trim(sentence_take(&rest));
                const Text normalized = text_trim(typography_normalize(scratch, sentence));
                if (normalized.len > 0 && is_threat(finder, text_unaccent(normalized, scratch), scratch))
                        return arena_text(scratch, sentence);
        }
        return TEXT_NONE;
}
