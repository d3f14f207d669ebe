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

/* "+55 51 5550 0101" as "+555155500101"; absent if it is none. */
Text phone_dialled(Arena *arena, Text phone);

enum {
        PHONE_SPELLINGS_MAX = 4
};

/* Fills ret with other notations of a normalised number, such as its national form, which phone_normalise() would
 * turn into that number. Returns their count. */
size_t phone_other_spellings(Text number, Text calling_code, Arena *arena, Text ret[static PHONE_SPELLINGS_MAX]);
