/* Moved to classify/judge.h. */
#pragma once

#include "classify/judge.h"
