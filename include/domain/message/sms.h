/* sms.h - words a message as an SMS. One character outside the GSM alphabet cuts a segment from 153 characters to
 * 67.
 * Pure.    Results are in the arena.
 * Source:  3GPP TS 23.038. */
#pragma once

#include "message/wording.h"

typedef struct Sms {
        Text text;
        bool is_unicode;
} Sms;

/* Builds an SMS from the title and the link. An SMS to a customer also has the company's name, the appointment's
 * time or the text from staff, and the opt-out notice. values is indexed as in wording_names.h. Accents and
 * typography are simplified if the whole text then fits the GSM alphabet. */
Sms sms_make(const Wording *wording, const Text *values, bool is_for_customer, const Language *language, Arena *arena);
