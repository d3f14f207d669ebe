/* thanks.h - the weekly list of promoters whom a rep may thank.
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

/* Puts a recent promoter on the list of the person who would own their case. */
int promoter_record(Txn *tx, const KeptResponse *kept) MUST_CHECK;
