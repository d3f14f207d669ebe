/* Moved to base/child.h. */
#pragma once

#include "base/child.h"
