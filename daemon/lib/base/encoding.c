#include "base/encoding.h"

#include <strings.h>
#include <unicode/ucnv.h>
#include <unicode/ucnv_cb.h>

#include "base/buffer.h"
#include "base/memory_bound.h"

enum {
        PIVOT_UNITS = 1024,
        PIECE_BYTES = 8192,
        INPUT_BYTES_MAX = 1 << 30, /* ICU takes under 2 GiB in one call. */
        MARK_BYTES_MAX = 4,
};

/* ---- names ------------------------------------------------------------------------------------------------------- */

/* Programs write the first name and mean the second, which has more characters. */
static const struct {
        const char *name, *meant;
} SUPERSETS[] = {
        { "us-ascii", "UTF-8" },      { "iso-8859-1", "windows-1252" },
        { "latin1", "windows-1252" }, { "iso-8859-9", "windows-1254" },
        { "gb2312", "gb18030" },      { "gbk", "gb18030" },
        { "euc-kr", "windows-949" },  { "ks_c_5601-1987", "windows-949" },
};

/* Strangers choose a mail's character set, so they cannot reach ICU's rarely used converters. */
static const char *const CHARSETS[] = {
        "utf-8",        "utf-16",       "utf-16le",     "utf-16be",     "cp1252",       "windows-1250",
        "windows-1251", "windows-1252", "windows-1253", "windows-1254", "windows-1255", "windows-1256",
        "windows-1257", "windows-1258", "iso-8859-2",   "iso-8859-3",   "iso-8859-4",   "iso-8859-5",
        "iso-8859-6",   "iso-8859-7",   "iso-8859-8",   "iso-8859-15",  "koi8-r",       "koi8-u",
        "macintosh",    "gb18030",      "big5",         "shift_jis",    "euc-jp",       "iso-2022-jp",
};

const char *encoding_of_charset(Text charset)
{
        for (size_t i = 0; i < COUNT_OF(SUPERSETS); i++)
                if (text_is_in_any_case(charset, SUPERSETS[i].name))
                        return SUPERSETS[i].meant;
        for (size_t i = 0; i < COUNT_OF(CHARSETS); i++)
                if (text_is_in_any_case(charset, CHARSETS[i]))
                        return CHARSETS[i];
        return NULL;
}

const char *encoding_of_content_type(Text content_type, Arena *arena)
{
        const char *parameter = strstr(arena_lower(arena, content_type).data, "charset=");
        if (!parameter)
                return NULL;
        const char *name = parameter + strlen("charset=");
        name += *name == '"';
        return encoding_of_charset((Text){ name, strcspn(name, "\"; \t") });
}

const char *encoding_of_option(Text name, Arena *arena)
{
        if (name.len == 0 || !text_is_word(name, "-_ "))
                return NULL;
        const char *encoding = encoding_of_charset(name) ?: arena_text(arena, name).data;
        UErrorCode error = U_ZERO_ERROR;
        ucnv_close(ucnv_open(encoding, &error));
        return U_SUCCESS(error) ? encoding : NULL;
}

/* ICU also knows the marks of UTF-7 and other rare encodings, but ordinary text can begin like those. */
static const char *encoding_of_mark(Text bytes)
{
        static const char *const MARKED[] = { "UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE" };
        UErrorCode error = U_ZERO_ERROR;
        const int32_t len = (int32_t)MIN_OF(bytes.len, (size_t)MARK_BYTES_MAX);
        const char *encoding = ucnv_detectUnicodeSignature(bytes.data, len, NULL, &error);
        return encoding && text_is_one_of(text_from(encoding), MARKED) ? encoding : NULL;
}

/* English text in UTF-16, and any text in ISO-2022-JP, is valid UTF-8 too, but has NUL or ESC. */
static bool is_utf8_already(Text bytes)
{
        if (bytes.len == 0)
                return true;
        return text_is_utf8(bytes) && !memchr(bytes.data, '\0', bytes.len) && !memchr(bytes.data, '\x1b', bytes.len);
}

const char *encoding_choose(Text bytes, const char *declared)
{
        const char *marked = encoding_of_mark(bytes);
        if (marked)
                return strcmp(marked, "UTF-8") == 0 ? NULL : marked;
        if (!declared || strcasecmp(declared, "UTF-8") == 0 || is_utf8_already(bytes))
                return NULL;
        return declared;
}

/* ---- conversion -------------------------------------------------------------------------------------------------- */

typedef struct Conversion {
        UConverter *from, *to;
        bool has_replaced;
        uint32_t last_bytes; /* The last three of the output, because a piece may end inside a character. */
        unsigned line, invalid_line;
} Conversion;

static void conversion_close(void *userdata)
{
        const Conversion *c = userdata;
        ucnv_close(c->from);
        ucnv_close(c->to);
}

/* ICU's own substitute is a control character for some encodings. */
static void on_invalid_bytes(const void *userdata, UConverterToUnicodeArgs *arguments, const char *bytes UNUSED,
                             int32_t len UNUSED, UConverterCallbackReason reason, UErrorCode *error)
{
        if (reason > UCNV_IRREGULAR)
                return;
        Conversion *c = *(Conversion *const *)userdata;
        c->has_replaced = true;
        *error = U_ZERO_ERROR;
        ucnv_cbToUWriteUChars(arguments, u"\ufffd", 1, 0, error);
}

static void lines_count(Conversion *c, Text piece)
{
        enum {
                REPLACEMENT = 0xefbfbd /* U+FFFD in UTF-8 */
        };
        for (size_t i = 0; i < piece.len && c->invalid_line == 0; i++) {
                c->line += piece.data[i] == '\n';
                c->last_bytes = (c->last_bytes << 8 | (uint8_t)piece.data[i]) & 0xffffff;
                if (c->has_replaced && c->last_bytes == REPLACEMENT)
                        c->invalid_line = c->line;
        }
}

static void pieces_convert(Conversion *c, Text bytes, TextPut *put, void *userdata)
{
        UChar pivot[PIVOT_UNITS], *pivot_start = pivot, *pivot_end = pivot;
        const char *in = bytes.data, *const end = bytes.data + bytes.len;
        UErrorCode error = U_ZERO_ERROR;
        while (in < end || error == U_BUFFER_OVERFLOW_ERROR) {
                char piece[PIECE_BYTES], *out = piece;
                const char *limit = in + MIN_OF(end - in, (ptrdiff_t)INPUT_BYTES_MAX);
                error = U_ZERO_ERROR;
                ucnv_convertEx(c->to, c->from, &out, piece + sizeof(piece), &in, limit, pivot, &pivot_start, &pivot_end,
                               pivot + PIVOT_UNITS, false, limit == end ? 1 : 0, &error);
                must(U_SUCCESS(error) || error == U_BUFFER_OVERFLOW_ERROR);
                lines_count(c, (Text){ piece, (size_t)(out - piece) });
                put(userdata, (Text){ piece, (size_t)(out - piece) });
        }
}

unsigned encoding_convert(Text bytes, const char *encoding, TextPut *put, void *userdata)
{
        UErrorCode error = U_ZERO_ERROR;
        Conversion c = { .from = ucnv_open(encoding, &error), .to = ucnv_open("UTF-8", &error), .line = 1 };
        Conversion *const context = &c;
        ucnv_setToUCallBack(c.from, on_invalid_bytes, (const void *)&context, NULL, NULL, &error);
        must(U_SUCCESS(error));

        MemoryHold hold = { conversion_close, &c };
        memory_bound_hold(&hold);
        pieces_convert(&c, bytes, put, userdata);
        memory_bound_release(&hold);

        /* In UTF-16, an invalid unit is an emoji that some program has cut in two, and no sign of another encoding. */
        const bool is_wide = ucnv_getMinCharSize(c.from) > 1;
        conversion_close(&c);
        return is_wide ? 0 : c.invalid_line;
}

static void piece_append(void *buffer, Text piece)
{
        buffer_put(buffer, piece);
}

DecodedText text_convert(Arena *arena, Text bytes, const char *encoding)
{
        Buffer b = buffer_in(arena);
        (void)buffer_room(&b, bytes.len + bytes.len / 8 + 1); /* Growing would leave earlier copies in the arena. */
        const unsigned invalid_line = encoding_convert(bytes, encoding, piece_append, &b);
        return (DecodedText){ buffer_text(&b), invalid_line };
}

DecodedText text_decode(Arena *arena, Text bytes, const char *declared)
{
        const char *encoding = encoding_choose(bytes, declared);
        DecodedText decoded = { bytes, 0 };
        if (encoding || !text_is_utf8(bytes))
                decoded = text_convert(arena, bytes, encoding ?: "UTF-8");
        decoded.text = text_without_bom(decoded.text);
        return decoded;
}

Text text_decode_if_marked(Arena *arena, Text bytes)
{
        const char *encoding = encoding_choose(bytes, NULL);
        return text_without_bom(encoding ? text_convert(arena, bytes, encoding).text : bytes);
}
