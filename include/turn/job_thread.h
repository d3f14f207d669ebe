/* Moved to base/job_thread.h. */
#pragma once

#include "base/job_thread.h"
