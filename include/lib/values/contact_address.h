/* contact_address.h - converts typed email addresses and phone numbers to the form that providers accept.
 * Owns:    nothing; results are in the arena. All functions are pure.
 * Errors:  TEXT_NONE if the text is not exactly one valid address or number.
 * Source:  RFC 5321 and 5891 (IDNA); ITU-T E.164, and the ITU's list of dialling procedures. */
#pragma once

#include "base/arena.h"

/* Returns the bare address with an ASCII domain: "Anna <anna@müller.example>" becomes "anna@xn--mller-kva.example". */
Text email_normalise(Text typed, Arena *arena);

/* Returns the number in E.164 form: "07700 900123" with the calling code "+44" becomes "+447700900123". A national
 * number needs a calling code. Short codes such as 999 are rejected. */
Text phone_normalise(Text typed, Text calling_code, Arena *arena);
bool calling_code_is_valid(Text text); /* A valid calling code looks like "+44". */

/* Returns what a call button dials for the first number in the text. An international number is normalised, and is
 * TEXT_NONE if that fails. Any other number keeps its digits, because it is dialled in its own country. */
Text phone_dialled(Arena *arena, Text phone);

/* Customer IDs and hashes of opt-outs are derived from the following, so their results must stay the same. */

/* Returns the first number's "+" and digits as they were typed, without a "(0)" after the calling code. */
Text phone_digits(Text phone, Arena *arena);
/* Returns the normalised number, or else its digits. */
Text phone_key(Text typed, Text calling_code, Arena *arena);
/* Returns the key that stored data may have for a number like "447700900123.0", with the fraction as further digits.
 * Returns TEXT_NONE if the text has no ".0". */
Text phone_key_with_fraction(Text typed, Text calling_code, Arena *arena);

enum {
        PHONE_SPELLINGS_MAX = 4
};

/* Fills ret with other notations under which a normalised number may be stored, such as its national form. Returns
 * their count. */
size_t phone_other_spellings(Text number, Text calling_code, Arena *arena, Text ret[static PHONE_SPELLINGS_MAX]);
