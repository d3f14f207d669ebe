#include "text/bidi.h"

#include <unictype.h>

enum {
        PHONE_DIGITS_MIN = 7,
        SEPARATORS_MAX = 3, /* in a row, as in "555 - 0100" */
        FIRST_RIGHT_TO_LEFT = 0x590,
};

bool bidi_has_right_to_left(Text text)
{
        while (text.len > 0) {
                const ucs4_t code = text_next(&text).code;
                const int class = code < FIRST_RIGHT_TO_LEFT ? UC_BIDI_L : uc_bidi_class(code);
                if (class == UC_BIDI_R || class == UC_BIDI_AL || class == UC_BIDI_AN)
                        return true;
        }
        return false;
}

static bool is_digit_of_any_script(ucs4_t code)
{
        return uc_decimal_value(code) >= 0;
}

static bool is_among(ucs4_t code, const char *ascii)
{
        return code > 0 && code < 0x80 && strchr(ascii, (int)code);
}

/* Returns whether a number that touches this character is part of something else, such as a link or an ID. */
static bool joins_number(ucs4_t code)
{
        return (code < 0x80 && char_is_letter((char)code)) || is_digit_of_any_script(code) ||
               is_among(code, "/@=_-#&%");
}

/* Digits and separators, up to the last digit. */
typedef struct DigitRun {
        Text text;
        size_t digits, characters;
} DigitRun;

static DigitRun run_read(Text text)
{
        DigitRun run = { { text.data, 0 } };
        Text rest = text;
        for (size_t count = 1; rest.len > 0 && count <= run.characters + SEPARATORS_MAX + 1; count++) {
                const ucs4_t code = text_next(&rest).code;
                if (is_digit_of_any_script(code))
                        run = (DigitRun){ { text.data, text.len - rest.len }, run.digits + 1, count };
                else if (!is_among(code, run.digits == 0 ? "+(" : " -()"))
                        break;
        }
        return run;
}

bool bidi_split_at_number(Text *rest, Text *ret_before, Text *ret_number)
{
        ucs4_t previous = ' ';
        for (Text tail = *rest; tail.len > 0;) {
                const Text start = tail;
                const bool is_word_start = !joins_number(previous);
                previous = text_next(&tail).code;
                if (!is_word_start || !(is_digit_of_any_script(previous) || is_among(previous, "+(")))
                        continue;
                const DigitRun run = run_read(start);
                if (run.digits == 0)
                        continue;
                tail = text_from_offset(start, run.text.len);
                Text after = tail;
                const bool is_word_end = after.len == 0 || !joins_number(text_next(&after).code);
                if (!is_word_end || run.digits < PHONE_DIGITS_MIN || run.digits == run.characters)
                        continue;
                *ret_before = (Text){ rest->data, rest->len - start.len };
                *ret_number = run.text;
                *rest = tail;
                return true;
        }
        return false;
}
