/* Moved to txn/credit.h. */
#pragma once

#include "txn/credit.h"
#include "turn/turn.h"
