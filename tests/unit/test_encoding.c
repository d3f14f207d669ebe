#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/buffer.h"
#include "base/encoding.h"

static void a_mark_decides_and_then_the_declaration(void **state UNUSED)
{
        const struct {
                Text bytes;
                const char *declared, *text;
                unsigned invalid_line;
        } rows[] = {
                { TEXT(""), "utf-16", "", 0 },
                { TEXT("Ji\xf8\xed"), "windows-1250", "Jiří", 0 },
                { TEXT("Ay\xfe\x65"), "Windows-1254", "Ayşe", 0 },
                { TEXT("Jos\x8e"), "macroman", "José", 0 },
                { TEXT("\x80"), "latin1", "€", 0 },
                { TEXT("\x93\x63\x92\x86"), "Shift-JIS", "田中", 0 },
                { TEXT("\x1b$BEDCf\x1b(B"), "iso-2022-jp", "田中", 0 },
                { TEXT("a\0b\0"), "UTF-16LE", "ab", 0 },
                { TEXT("Zoë"), "windows-1252", "Zoë", 0 },
                { TEXT("\ufeffZoë"), "windows-1252", "Zoë", 0 },
                { TEXT("\xff\xfe\xeb\0"), "windows-1252", "ë", 0 },
                { TEXT("\xfe\xff\0\xeb"), NULL, "ë", 0 },
                { TEXT("\xff\xfe\0\0\xeb\0\0\0"), NULL, "ë", 0 },
                { TEXT("\xff\xfe\x3d\xd8!\0"), NULL, "\ufffd!", 0 }, /* Half an emoji. */
                { TEXT("+/v8-a"), NULL, "+/v8-a", 0 },               /* The mark of UTF-7. */
                { TEXT("Zoë\n\ufffd"), NULL, "Zoë\n\ufffd", 0 },
                { TEXT("Zoë\nM\xfcller\n\xfc"), NULL, "Zoë\nM\ufffdller\n\ufffd", 2 },
                { TEXT("\ufeffa\n\n\xc3"), "windows-1252", "a\n\n\ufffd", 3 },
                { TEXT("a\n\xfc"), "utf-8", "a\n\ufffd", 2 },
                { TEXT("a\n\xff!"), "shift_jis", "a\n\ufffd!", 2 },
        };
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        for (size_t i = 0; i < COUNT_OF(rows); i++) {
                const char *declared = encoding_of_option(text_from(rows[i].declared), arena);
                const DecodedText decoded = text_decode(arena, rows[i].bytes, declared);
                assert_string_equal(arena_text(arena, decoded.text).data, rows[i].text);
                assert_int_equal(decoded.invalid_line, rows[i].invalid_line);
        }
}

static void the_invalid_line_is_found_wherever_a_piece_ends(void **state UNUSED)
{
        for (unsigned lines = 8180; lines < 8200; lines++) {
                CLEANUP(arena_freep) Arena *arena = arena_new(4096);
                Buffer b = buffer_in(arena);
                for (unsigned i = 0; i < lines; i++)
                        buffer_put_char(&b, '\n');
                buffer_put_literal(&b, "\xfc\n\xfc");
                assert_int_equal(text_decode(arena, buffer_text(&b), NULL).invalid_line, lines + 1);
        }
}

static void only_known_names_are_accepted(void **state UNUSED)
{
        static const char *const unknown[] = { "", "ansi", "../x", "utf-8,swaplfnl", "windows-125" };
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        for (size_t i = 0; i < COUNT_OF(unknown); i++)
                assert_null(encoding_of_option(text_from(unknown[i]), arena));
        assert_non_null(encoding_of_option(TEXT("cp850"), arena));
        assert_null(encoding_of_charset(TEXT("utf-7")));
        assert_null(encoding_of_content_type(TEXT_NONE, arena));
        assert_null(encoding_of_content_type(TEXT("application/json"), arena));
        assert_string_equal(encoding_of_content_type(TEXT("text/plain; Charset=\"KOI8-R\"; a=b"), arena), "koi8-r");
}

static void every_character_set_of_mail_can_be_converted(void **state UNUSED)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text names = TEXT("us-ascii latin1 iso-8859-1 iso-8859-2 iso-8859-3 iso-8859-4 iso-8859-5 iso-8859-6 "
                          "iso-8859-7 iso-8859-8 iso-8859-9 iso-8859-15 cp1252 windows-1250 windows-1251 windows-1252 "
                          "windows-1253 windows-1254 windows-1255 windows-1256 windows-1257 windows-1258 koi8-r koi8-u "
                          "macintosh gb2312 gbk gb18030 big5 shift_jis euc-jp iso-2022-jp euc-kr ks_c_5601-1987 utf-8");
        for (Text name; text_split(&names, ' ', &name);)
                assert_string_equal(text_convert(arena, TEXT("Hello"), encoding_of_charset(name)).text.data, "Hello");
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_mark_decides_and_then_the_declaration),
                cmocka_unit_test(the_invalid_line_is_found_wherever_a_piece_ends),
                cmocka_unit_test(only_known_names_are_accepted),
                cmocka_unit_test(every_character_set_of_mail_can_be_converted),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
