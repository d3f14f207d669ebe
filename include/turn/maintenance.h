/* Moved to runtime/maintenance.h. */
#pragma once

#include "runtime/maintenance.h"
