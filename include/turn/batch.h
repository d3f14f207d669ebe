/* Moved to txn/batch.h. */
#pragma once

#include "txn/batch.h"
#include "turn/turn.h"
