/* former_wording.c - recognises a quotation of text that has been reworded since an earlier release. */
#include "former_wording_tbl.h"
#include "rehearsal/outdated.h"
#include "text/fold.h"

typedef struct WordList {
        Text *items;
        size_t count, capacity;
} WordList;

/* The length of the space or punctuation at the start of the text: ASCII, U+0080 to U+00BF, or U+2000 to U+203F. */
static size_t separator_length(Text text)
{
        const unsigned char first = (unsigned char)text.data[0];
        if (first < 0x80)
                return text_is_word((Text){ text.data, 1 }, "*") ? 0 : 1;
        return first == 0xc2 ? 2 : text_starts(text, TEXT("\xe2\x80")) ? 3 : 0;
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

/* How well the quote's word `at` fits a word of the former text: -1 if not, else its number of equal neighbours. */
static int word_fit(const WordList *quote, size_t at, const WordList *fragment)
{
        int best = -1;
        for (size_t i = 1; i + 1 < fragment->count; i++) {
                const bool is_first = at == 0, is_last = at + 1 == quote->count;
                const bool has_left = !is_first && text_equal(quote->items[at - 1], fragment->items[i - 1]);
                const bool has_right = !is_last && text_equal(quote->items[at + 1], fragment->items[i + 1]);
                if (text_equal(quote->items[at], fragment->items[i]) &&
                    (has_left || is_first || text_is(fragment->items[i - 1], "*")) &&
                    (has_right || is_last || text_is(fragment->items[i + 1], "*")))
                        best = MAX_OF(best, has_left + has_right);
        }
        return best;
}

/* Titles used to begin with the customer, so a quote may have the words of one in another order. */
static bool is_in_a_title(Text quote, Text said, Arena *arena)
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

bool wording_is_former(Text quote, Text said, Arena *arena)
{
        const WordList wanted = words_split(quote, arena), present = words_split(said, arena);
        int *fits = arena_array(arena, int, wanted.count + 1);
        for (size_t i = 0; i < wanted.count; i++)
                fits[i] = -1;
        for (size_t line = 0; line < COUNT_OF(FORMER_WORDING); line++) {
                const WordList fragment = words_split(text_from(FORMER_WORDING[line]), arena);
                for (size_t i = 0; i < wanted.count; i++) {
                        const int fit = word_fit(&wanted, i, &fragment);
                        fits[i] = MAX_OF(fits[i], fit);
                }
        }
        const WordList folded = words_split(text_fold(arena, said), arena);
        bool has_former = false;
        for (size_t i = 0; i < wanted.count; i++) {
                const bool is_present = text_is_among(wanted.items[i], present.items, present.count);
                if (!is_present && fits[i] < 0 &&
                    !text_is_among(text_fold(arena, wanted.items[i]), folded.items, folded.count))
                        return false;
                has_former |= is_present ? fits[i] > 0 : fits[i] >= 0;
        }
        return has_former || is_in_a_title(text_fold(arena, quote), text_fold(arena, said), arena);
}
