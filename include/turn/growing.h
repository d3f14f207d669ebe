/* Moved to classify/growing.h. */
#pragma once

#include "classify/growing.h"
