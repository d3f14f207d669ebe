/* forget.h - a customer asks to be forgotten. The wish is stored in one transaction; the turns that follow carry it out, in
 * bounded steps and also after a crash. Of the customer a mark stays, by which what Kafka brings again is known.
 * Errors:  the store's.
 * Called:  on the turn's thread, between turns; what only looks also with a reader. */
#pragma once

#include "engine/engine.h"

typedef struct FoundLetter {
        DeadLetterRow row;
        bool is_theirs; /* for sure; else their id stands somewhere in it, and its bytes are left out here */
} FoundLetter;

/* The dead letters about a customer. All zeros: none was looked at yet. */
typedef struct FoundLetters {
        FoundLetter *items;
        size_t count, capacity;
        int64_t up_to; /* the last one that was looked at */
} FoundLetters;

/* Only looks, and goes on where it was. */
int turn_letters_find(Turn *turn, Text customer, Arena *arena, FoundLetters *letters) MUST_CHECK;
/* Only looks. Unset: they never were. */
int turn_forgotten_at(Turn *turn, Text customer, Arena *arena, WallTime *ret) MUST_CHECK;

/* letters: as far as a reader has looked for them, so that the turn need not. */
int turn_forget(Turn *turn, Text customer, WallTime now, Arena *arena, FoundLetters *letters) MUST_CHECK;

typedef enum ForgetState {
        FORGET_DONE,
        FORGET_IN_TABLES, /* something of somebody who has asked is still there */
        FORGET_IN_FILES,  /* no longer, but its bytes are: somebody reads the store as it was before */
} ForgetState;
ForgetState turn_forget_state(const Turn *turn);

/* Does this field of an answer go with that erasure? value: as it is stored. */
bool field_is_erased(const Config *config, Text source, Text name, const JsonValue *value, Erasure erasure);
