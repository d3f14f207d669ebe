#include "former_wording.h"

#include "former_wording_tbl.h"
#include "text/fold.h"
#include "text/localize.h"

typedef struct WordList {
        Text *items;
        size_t count, capacity;
} WordList;

/* Returns the length in bytes of the separator at the start of the text, or 0. Separators are ASCII spaces and
 * punctuation other than "*", U+0080 to U+00BF, U+2000 to U+203F, and U+2080 to U+20BF (currency signs). */
static size_t separator_length(Text text)
{
        const unsigned char first = (unsigned char)text.data[0];
        if (first < 0x80)
                return text_is_word((Text){ text.data, 1 }, "*") ? 0 : 1;
        if (first == 0xc2)
                return 2;
        return text_starts(text, TEXT("\xe2\x80")) || text_starts(text, TEXT("\xe2\x82")) ? 3 : 0;
}

static WordList words_split(Text text, Arena *arena)
{
        WordList words = { 0 };
        while (text.len > 0) {
                size_t length = 0;
                while (length < text.len && separator_length(text_from_offset(text, length)) == 0)
                        length++;
                if (length > 0) {
                        words.items = arena_grow(arena, words.items, words.count, &words.capacity, sizeof(Text));
                        words.items[words.count++] = (Text){ text.data, length };
                }
                text = text_from_offset(text, length > 0 ? length : MIN_OF(separator_length(text), text.len));
        }
        return words;
}

/* Scores how well the quote's word at index `at` fits into a former text. Returns -1 if it does not, and otherwise
 * the number of its neighbours (0 to 2) that are equal too. */
static int word_fit_score(const WordList *quote, size_t at, const WordList *fragment)
{
        int best = -1;
        for (size_t i = 1; i + 1 < fragment->count; i++) {
                const bool is_first = at == 0, is_last = at + 1 == quote->count;
                const bool has_left = !is_first && text_equal(quote->items[at - 1], fragment->items[i - 1]);
                const bool has_right = !is_last && text_equal(quote->items[at + 1], fragment->items[i + 1]);
                const bool left_fits = has_left || is_first || text_is(fragment->items[i - 1], "*");
                const bool right_fits = has_right || is_last || text_is(fragment->items[i + 1], "*");
                if (text_equal(quote->items[at], fragment->items[i]) && left_fits && right_fits)
                        best = MAX_OF(best, has_left + has_right);
        }
        return best;
}

/* Returns true if the quote's words occur in a title line, in any order. Titles used to begin with the customer, so
 * their order has changed. */
static bool quote_words_are_in_title(Text quote, Text said, Arena *arena)
{
        Text start = quote;
        (void)text_split(&quote, ')', &start);
        const WordList wanted = words_split(start, arena);
        for (Text line, title; text_split(&said, '\n', &line);) {
                if (!memmem(line.data, line.len, "(#", 2) || !text_split(&line, ')', &title))
                        continue;
                const WordList present = words_split(title, arena);
                size_t found = 0;
                while (found < wanted.count && text_is_among(wanted.items[found], present.items, present.count))
                        found++;
                if (found == wanted.count)
                        return true;
        }
        return false;
}

/* Drops each currency code whose symbol is in the message, because "48 000 EUR" is now written "€48,000". */
static WordList currency_codes_drop(WordList words, Text said)
{
        const size_t count = words.count;
        words.count = 0;
        for (size_t i = 0; i < count; i++) {
                const Text symbol = localize_currency_symbol(words.items[i]);
                if (!symbol.data || !memmem(said.data, said.len, symbol.data, symbol.len))
                        words.items[words.count++] = words.items[i];
        }
        return words;
}

/* Returns true if the quote differs from the message only in punctuation, or in words that were added to the formats
 * of times and amounts. */
static bool quote_differs_only_in_format(const WordList *quote, const WordList *said)
{
        static const char *const ADDED[] = { "at",  "on", "um", "am", "à",      "le", "a",
                                             "las", "el", "às", "R",  "الساعة", "يوم" };
        for (size_t start = 0; start < said->count; start++) {
                size_t found = 0;
                for (size_t i = start; i < said->count && found < quote->count; i++)
                        if (text_equal(said->items[i], quote->items[found]))
                                found++;
                        else if (!text_is_one_of(said->items[i], ADDED))
                                break;
                if (found == quote->count)
                        return true;
        }
        return false;
}

bool quote_matches_former_wording(Text quote, Text said, Arena *arena)
{
        const WordList wanted = currency_codes_drop(words_split(quote, arena), said),
                       present = words_split(said, arena);
        int *fits = arena_array(arena, int, wanted.count + 1);
        for (size_t i = 0; i < wanted.count; i++)
                fits[i] = -1;
        for (size_t line = 0; line < COUNT_OF(FORMER_WORDING); line++) {
                const WordList fragment = words_split(text_from(FORMER_WORDING[line]), arena);
                for (size_t i = 0; i < wanted.count; i++) {
                        const int fit = word_fit_score(&wanted, i, &fragment);
                        fits[i] = MAX_OF(fits[i], fit);
                }
        }
        const WordList folded = words_split(text_fold(arena, said), arena);
        /* The digits of a wrong time often occur elsewhere in the message, so such a quote needs a closer fit. */
        const bool has_number = strpbrk(arena_text(arena, quote).data, "0123456789") != NULL;
        bool has_former = false;
        for (size_t i = 0; i < wanted.count; i++) {
                const bool is_present = text_is_among(wanted.items[i], present.items, present.count);
                if (!is_present && fits[i] < 0 &&
                    !text_is_among(text_fold(arena, wanted.items[i]), folded.items, folded.count))
                        return false;
                has_former |= is_present && has_number ? fits[i] > 0 : fits[i] >= 0;
        }
        return has_former || quote_differs_only_in_format(&wanted, &present) ||
               quote_words_are_in_title(text_fold(arena, quote), text_fold(arena, said), arena);
}
