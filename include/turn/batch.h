/* Moved to txn/batch.h. */
#pragma once

#include "txn/batch.h"
