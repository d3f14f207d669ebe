/* Moved to runtime/subscriber.h. */
#pragma once

#include "runtime/subscriber.h"
#include "turn/turn.h"
