/* input_tokens.h - removes staff tokens from the texts of a batch's inputs, before a case or a notification can get them.
 * Every interface's actions and every survey response pass here. See deliver/token_removal.h. */
#pragma once

#include "txn/txn.h"

/* A changed text is in the batch's arena, or in that of its response. Call this before the mark to which a failed
 * transaction rewinds the batch. */
void inputs_tokens_remove(Batch *batch);
