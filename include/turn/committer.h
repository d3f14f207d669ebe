/* Moved to runtime/committer.h. */
#pragma once

#include "runtime/committer.h"
#include "turn/turn.h"
