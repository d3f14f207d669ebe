/* Moved to runtime/viewer.h. */
#pragma once

#include "runtime/viewer.h"
