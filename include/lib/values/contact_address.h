/* contact_address.h - email addresses and phone numbers as people type them, in the form that providers accept.
 * Pure.    Results are in the arena, and absent if the text is not one such address.
 * Source:  RFC 5321 and 5891 (IDNA); ITU-T E.164, and the ITU's list of dialling procedures. */
#pragma once

#include "base/arena.h"

/* "Anna <anna@müller.example>" is "anna@xn--mller-kva.example". */
Text email_normalise(Text typed, Arena *arena);

/* "07700 900123" with the calling code "+44" is "+447700900123". A national number needs a calling code; a short code such
 * as 999 is never a result. */
Text phone_normalise(Text typed, Text calling_code, Arena *arena);
bool calling_code_is_valid(Text text); /* such as "+44" */

enum {
        PHONE_SPELLINGS_MAX = 4
};

/* The other digit sequences that phone_normalise() turns into this number. Returns their count. */
size_t phone_spellings(Text number, Text calling_code, Arena *arena, Text ret[static PHONE_SPELLINGS_MAX]);
