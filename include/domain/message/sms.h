/* sms.h - a message in short form. One character outside the GSM alphabet cuts an SMS segment from 153 characters to 67.
 * Pure.    Results are in the arena.
 * Source:  3GPP TS 23.038. */
#pragma once

#include "message/wording.h"

typedef struct Sms {
        Text text;
        bool is_unicode;
} Sms;

/* The title and the link; for a customer also the company, the time or staff's text that it is about, and the opt-out.
 * values: by wording_names.h. Accents and typography are simplified if that makes all of the text fit the GSM alphabet. */
Sms sms_make(const Wording *wording, const Text *values, bool is_for_customer, const Language *language, Arena *arena);
