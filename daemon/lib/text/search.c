#include "text/search.h"

#include <unictype.h>
#include <uninorm.h>

#include "base/buffer.h"
#include "text/fold.h"
#include "text/outside.h"
#include "text/typography.h"

enum {
        CACHED_CODES = 0x20000, /* Code points below this are cached, which includes emoji. */
        PHONE_DIGITS_MIN = 4,
        NATIONAL_DIGITS_MIN = 7
};

/* The replacements that people type for characters that have no canonical decomposition. */
static const struct {
        uint32_t code;
        const char *typed;
} SUBSTITUTES[] = {
        { 0x00e6, "ae" }, { 0x00f0, "d" }, { 0x00f8, "o" },  { 0x0111, "d" },
        { 0x0131, "i" },  { 0x0142, "l" }, { 0x0153, "oe" }, { 0x0640, "" },
};

static void unaccented_put(Buffer *b, ucs4_t code)
{
        ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];
        while (uc_canonical_decomposition(code, parts) == 2 && uc_combining_class(parts[1]) > 0)
                code = parts[0];
        for (size_t i = 0; i < COUNT_OF(SUBSTITUTES); i++)
                if (SUBSTITUTES[i].code == code) {
                        buffer_put(b, text_from(SUBSTITUTES[i].typed));
                        return;
                }
        if (uc_decimal_value(code) >= 0)
                buffer_put_char(b, (char)('0' + uc_decimal_value(code)));
        else if (uc_combining_class(code) == 0 && !character_steers(code))
                buffer_put_character(b, code);
}

static void line_put_normalized(Buffer *b, Text line)
{
        for (Text rest = text_fold(b->arena, typography_normalize(b->arena, line)); rest.len > 0;) {
                const uint32_t code = text_next(&rest).code;
                if (code < 0x80)
                        buffer_put_char(b, (char)code);
                else
                        unaccented_put(b, code);
        }
}

/* The output of line_put_normalized() for one character. */
typedef struct NormalForm {
        char bytes[6];
        /* The length of `bytes`. A value above its size means that the cache cannot be used: the form is too long,
         * or may combine with the character before it. */
        uint8_t len;
        bool is_known;
} NormalForm;

/* Returns true if the character can combine with the preceding one. Apart from accents, only Hangul does so across
 * blocks of 256 code points. */
static bool combines_with_previous(ucs4_t code)
{
        for (ucs4_t first = code & ~0xffU; first <= (code | 0xff); first++)
                if (uc_composition(first, code))
                        return true;
        return uc_composition(0xac00, code) != 0;
}

static NormalForm normal_form_compute(Text character, Arena *scratch)
{
        Buffer b = buffer_in(scratch);
        line_put_normalized(&b, character);
        Text normal = buffer_text(&b);
        NormalForm form = { .len = (uint8_t)b.len, .is_known = true };
        memcpy(form.bytes, normal.data, MIN_OF(b.len, sizeof(form.bytes)));
        if (b.len > 0 && combines_with_previous(text_next(&normal).code))
                form.len = UINT8_MAX;
        return form;
}

/* Normalizing is the largest cost of a search, so each character's form is cached, for all threads. */
static NormalForm normal_form_cached(Character c, Arena *scratch)
{
        static _Atomic NormalForm cache[CACHED_CODES];
        if (c.code >= CACHED_CODES || c.is_broken)
                return (NormalForm){ .len = UINT8_MAX };
        NormalForm form = cache[c.code];
        if (!form.is_known) {
                form = normal_form_compute(c.bytes, scratch);
                cache[c.code] = form;
        }
        return form;
}

/* Like line_put_normalized(), but uses the cache. Returns false, and appends nothing, if a character has no cached form or
 * interacts with its neighbour, as combining characters and repeated spaces do. */
static bool line_put_from_cache(Buffer *b, Text line)
{
        char *const start = buffer_room(b, line.len * sizeof(NormalForm) + 1), *end = start;
        must(start != NULL);
        for (size_t at = 0; at < line.len;) {
                const int8_t byte = (int8_t)line.data[at];
                if (byte > ' ' && byte != '`') { /* Visible ASCII only changes case. */
                        *end++ = char_lower(line.data[at++]);
                        continue;
                }
                const Character c = text_next(&(Text){ line.data + at, line.len - at });
                const NormalForm form = normal_form_cached(c, b->arena);
                if (form.len > sizeof(form.bytes) || (form.bytes[0] == ' ' && end > start && end[-1] == ' '))
                        return false;
                memcpy(end, &form, sizeof(form));
                end += form.len;
                at += c.bytes.len;
        }
        b->len += (size_t)(end - start);
        return true;
}

/* Works line by line, so that one unusual character does not send the whole text through the slow path. */
Text search_normalize(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        Text line;
        (void)buffer_room(&b, text.len * sizeof(NormalForm) + 1);
        while (text_split(&text, '\n', &line)) {
                if (b.len > 0)
                        buffer_put_char(&b, '\n');
                if (!line_put_from_cache(&b, line))
                        line_put_normalized(&b, line);
        }
        return buffer_text(&b);
}

/* Returns a phone number's digits without trunk and international prefixes: leading zeros, and the "(0)" of "+44
 * (0)20". */
static Text phone_significant_digits(Text phone, Arena *arena)
{
        Buffer b = buffer_in(arena);
        phone = outside_phone_without_fraction(phone);
        for (size_t i = 0; i < phone.len; i++) {
                const bool is_prefix = phone.data[i] == '0' && (b.len == 0 || phone.data[i - 1] == '(');
                if (char_is_digit(phone.data[i]) && !is_prefix)
                        buffer_put_char(&b, phone.data[i]);
        }
        return buffer_text(&b);
}

/* Replaces double quotation marks with spaces, because people put them around names. */
static Text quotes_replace_with_spaces(Text query, Arena *arena)
{
        const Text normal = typography_normalize(arena, query);
        char *blanked = arena_alloc(arena, normal.len + 1);
        for (size_t i = 0; i < normal.len; i++)
                blanked[i] = normal.data[i] == '"' ? ' ' : normal.data[i];
        return (Text){ blanked, normal.len };
}

TextSearch search_parse(Text query, Arena *arena)
{
        TextSearch search = { 0 };
        Text rest = search_normalize(text_trim(quotes_replace_with_spaces(query, arena)), arena), word;
        const bool has_hash = text_starts(rest, TEXT("#"));
        if (text_integer(text_from_offset(rest, has_hash), &search.number) && has_hash)
                return search;
        const Text digits = phone_significant_digits(rest, arena);
        if (strspn(rest.data, "0123456789+-./() ") == rest.len && digits.len >= PHONE_DIGITS_MIN)
                search.digits = digits;
        search.words = arena_array(arena, Text, rest.len / 2 + 1);
        /* A phone number is not split into words, because groups like "20" and "55" occur in too many other numbers. */
        while (text_split(&rest, search.digits.data ? '\0' : ' ', &word)) {
                word.len -= text_ends(word, TEXT(",")); /* Drop the comma in "Silva, Maria". */
                if (word.len > 0)
                        search.words[search.word_count++] = word;
        }
        return search;
}

bool search_matches(const TextSearch *search, Text text, Arena *scratch)
{
        const Text normalized = search_normalize(text, scratch);
        for (size_t i = 0; i < search->word_count; i++)
                if (!folded_contains(normalized, search->words[i]))
                        return false;
        return search->word_count > 0;
}

bool search_matches_phone(const TextSearch *search, Text phone, Arena *scratch)
{
        if (!search->digits.data)
                return false;
        const Text digits = phone_significant_digits(search_normalize(phone, scratch), scratch);
        return folded_contains(digits, search->digits) ||
               (digits.len >= NATIONAL_DIGITS_MIN && text_ends(search->digits, digits));
}
