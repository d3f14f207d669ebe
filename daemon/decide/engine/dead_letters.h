/* dead_letters.h - stores the records that cannot be read, so that none is lost (guarantee S6).
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

/* Stores the record, unless it is stored already. If there is a dead-letter topic, the batch's result then lists the record. */
int dead_letter_record(Txn *tx, const DeadLetterRow *record) MUST_CHECK;

/* Drops stored bytes until the size limit holds, as far as the configuration allows that. */
int dead_letters_trim(Txn *tx) MUST_CHECK;
