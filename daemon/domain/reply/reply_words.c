#include "reply_words.h"

#include <unictype.h>

#include "base/buffer.h"
#include "reply_tbl.h"
#include "text/fold.h"
#include "text/unaccent.h"

enum {
        LINE_BYTES_MAX = 4096,
        SKIPS_MAX = 6, /* SMALL phrases within one pattern */
};

#define ROW(meaning, language, phrases) { meaning, language, phrases },
static const struct {
        Meaning meaning;
        const char *language, *phrases;
} ROWS[] = { REPLY_WORDS(ROW) };

/* --- words --- */

static bool is_apostrophe(uint32_t code)
{
        return code == '\'' || code == 0x2019 || code == 0x2018 || code == '`' || code == 0xb4;
}

static bool is_letter(uint32_t code)
{
        return uc_is_alnum(code) || uc_combining_class(code) > 0;
}

bool sign_is_question(uint32_t sign)
{
        return sign == '?' || sign == 0x61f;
}

bool sign_ends_sentence(uint32_t sign)
{
        return sign == '.' || sign == '!' || sign_is_question(sign);
}

/* A word at the start of the line, with its apostrophes; plain without them. */
static Text word_at(Text line, Arena *arena, Text *ret_plain)
{
        Buffer b = buffer_in(arena);
        Text rest = line;
        size_t len = 0;
        for (Character c; rest.len > 0 && (c = text_next(&rest), is_letter(c.code) || is_apostrophe(c.code));) {
                len += c.bytes.len;
                if (!is_apostrophe(c.code))
                        buffer_put(&b, c.bytes);
        }
        if (b.len == 0)
                return TEXT_NONE;
        /* Without the umlaut these subjunctives would read as the past tense. */
        static const char *const subjunctives[] = { "könnte", "könnten", "hätte", "hätten", "wären", "würde" };
        Text folded = text_fold(arena, buffer_text(&b));
        *ret_plain = text_is_one_of(folded, subjunctives) ? folded : text_unaccent(folded, arena);
        return (Text){ line.data, len };
}

/* A hyphen between letters makes two words and ends no clause. */
ReplyWords words_read(Text line, Arena *arena)
{
        ReplyWords w = { .is_all = line.len <= LINE_BYTES_MAX };
        bool is_behind_word = false;
        line = text_cut(line, LINE_BYTES_MAX);
        while (line.len > 0) {
                Text as_plain, word = word_at(line, arena, &as_plain);
                if (word.data && w.count == REPLY_WORDS_MAX) {
                        w.is_all = false;
                        break;
                }
                if (word.data) {
                        Text after_and =
                                text_starts(as_plain, TEXT("و")) ? text_from_offset(as_plain, strlen("و")) : TEXT_NONE;
                        w.list[w.count++] = (ReplyWord){ as_plain, word, w.sign, after_and };
                        w.sign = 0;
                        line = text_from_offset(line, word.len);
                } else {
                        Character c = text_next(&line);
                        bool is_hyphen = c.code == '-' && is_behind_word && !text_starts(line, TEXT(" "));
                        bool is_in_number = is_behind_word && char_is_digit(c.bytes.data[-1]) && line.len > 0 &&
                                            char_is_digit(line.data[0]);
                        bool is_sign = !is_in_number && text_blank_bytes(c.bytes, 0) == 0 &&
                                       !character_steers(c.code) && !is_apostrophe(c.code) && !is_hyphen;
                        if (is_sign && (!sign_ends_sentence(w.sign) || sign_is_question(c.code)))
                                w.sign = c.code;
                }
                is_behind_word = word.data != NULL;
        }
        return w;
}

void names_mark(ReplyWords *w, Text names, Arena *arena)
{
        const ReplyWords known = words_read(names, arena);
        w->knows_name = known.count > 0;
        for (size_t i = 0; i < w->count; i++)
                for (size_t j = 0; j < known.count; j++)
                        if (w->list[i].plain.len > 1 && text_equal(w->list[i].plain, known.list[j].plain))
                                w->list[i].is_name = true;
}

/* --- phrases --- */

ReplyLanguage language_words(const char *tag, Arena *arena)
{
        ReplyLanguage l = { 0 };
        for (size_t i = 0; i < COUNT_OF(ROWS); i++)
                if (strcmp(ROWS[i].language, tag) == 0)
                        l.phrases[ROWS[i].meaning] = text_unaccent(text_from(ROWS[i].phrases), arena);
        l.phrases[WHO] = arena_textf(arena, TEXT_F "|* *? *? *?", TEXT_ARG(l.phrases[WHO])); /* see names_mark() */
        return l;
}

static bool has_accent(Text word)
{
        return text_characters(word) < word.len;
}

/* "10", "3pm", "14h30", but not 0 or a year. */
static bool is_small_number(Text word)
{
        return word.len > 0 && char_is_digit(word.data[0]) && !text_is(word, "0") &&
               !(word.len > 2 && char_is_digit(word.data[1]) && char_is_digit(word.data[2]));
}

static size_t choice_words(const ReplyScan *s, Text choice, size_t at)
{
        const ReplyWord *word = &s->words->list[at];
        switch (choice.data[0]) {
        case '@':
                return s->who[at];
        case '~':
                return 1;
        case '*':
                return word->is_name;
        case '%':
                return word->is_name || !s->words->knows_name;
        case '#':
                return is_small_number(word->plain);
        case '=':
                return text_equal(text_from_offset(choice, 1), word->plain) && has_accent(word->source);
        default:
                return text_equal(choice, word->plain) || text_equal(choice, word->after_and);
        }
}

/* Matches the rest of a pattern that began at word `first`. Returns the index behind the match, or 0. */
static size_t pattern_end(const ReplyScan *s, Text pattern, size_t first, size_t at, int skips)
{
        const ReplyWords *w = s->words;
        Text rest = pattern, term, choice;
        if (!text_split(&rest, ' ', &term))
                return at;
        uint32_t sign = at < w->count ? w->list[at].sign : 0;
        bool is_after_title = sign == '.' && term.data[0] == '%'; /* "Mrs. Silva" */
        bool is_clause_end = at == w->count || (at > first && sign != 0 && !is_after_title);
        if (term.data[0] == '<')
                return at == 0 ? pattern_end(s, rest, first, at, skips) : 0;
        if (term.data[0] == '$' && is_clause_end)
                return at;
        bool is_optional = text_ends(term, TEXT("?"));
        size_t end = 0;
        term.len -= is_optional;
        while (end == 0 && !is_clause_end && text_split(&term, '/', &choice)) {
                size_t count = choice_words(s, choice, at);
                end = count > 0 ? pattern_end(s, rest, first, at + count, skips) : 0;
        }
        if (end == 0 && !is_clause_end && at > first && skips > 0 && s->small[at] > 0)
                end = pattern_end(s, pattern, first, at + s->small[at], skips - 1);
        return end == 0 && is_optional ? pattern_end(s, rest, first, at, skips) : end;
}

static size_t longest(const ReplyScan *s, Meaning meaning, size_t at)
{
        Text rest = s->language->phrases[meaning], pattern;
        size_t best = at;
        while (text_split(&rest, '|', &pattern)) {
                size_t end = pattern_end(s, pattern, at, at, meaning == SMALL || meaning == WHO ? 0 : SKIPS_MAX);
                best = MAX_OF(best, end);
        }
        return best - at;
}

ReplyScan reply_scan(const ReplyLanguage *l, const ReplyWords *w)
{
        ReplyScan s = { .language = l, .words = w };
        for (size_t at = 0; at < w->count; at++) {
                s.small[at] = (uint8_t)longest(&s, SMALL, at);
                s.who[at] = (uint8_t)longest(&s, WHO, at);
        }
        return s;
}

Meaning meaning_at(const ReplyScan *s, size_t at, size_t *ret_count)
{
        Meaning best = UNKNOWN;
        *ret_count = 1;
        for (Meaning m = UNKNOWN + 1; m < MEANING_MAX; m++) {
                size_t count = m == SMALL ? s->small[at] : m == WHO ? s->who[at] : longest(s, m, at);
                if (count > *ret_count || (count == *ret_count && best == UNKNOWN)) {
                        best = m;
                        *ret_count = count;
                }
        }
        return best;
}
