/* Moved to cases/erasure.h. */
#pragma once

#include "cases/erasure.h"
#include "turn/turn.h"
