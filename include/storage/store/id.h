/* id.h - identifiers that follow from what they name, so that a restored backup finds the same ones again.
 * Source: RFC 9562, UUID version 8; SHA-256 (FIPS 180-4). 48 bits of milliseconds first, so that they append in an
 * index, then 74 bits of hash. */
#pragma once

#include "case/case.h"

/* Of source and response id (a response without one has "topic/partition/offset" for it). */
CaseId id_of_case(WallTime submitted, Text source, Text response_id);

/* Of the delivery's key. rung below 0: minus the sequence of the event. */
CaseId id_of_delivery(CaseId case_id, int32_t epoch, int32_t rung, int32_t occurrence, Text recipient, Text channel);

/* Stands for the id of a customer or of an answer that was erased: who has key and id can tell that it was this one, but
 * the id cannot be read from it. "erased-" and 32 digits. */
Text id_mark(Text key, Text source, Text id, Arena *arena);

Text id_random(Arena *arena); /* 32 digits, for what has no ID of its own */

enum {
        ID_TEXT_BYTES = 37
};
Text id_text(CaseId id, char buffer[static ID_TEXT_BYTES]);
bool id_parse(Text text, CaseId *ret);

/* By its version number, which a zeroed ID lacks. */
static inline bool id_is_set(CaseId id)
{
        return id.bytes[6] >> 4 == 8;
}
