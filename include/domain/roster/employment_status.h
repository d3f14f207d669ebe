/* employment_status.h - reads the status column of an HR or directory export. Pure. */
#pragma once

#include "base/text.h"

/* Returns true if the status says that the person has left. Only a whole value counts, in any supported language:
 * "Terminated" and "No" do, but "Active, not billable" and "Inactive (sick leave)" do not.
 * The values of several status columns are separated by '|'. */
bool employment_status_is_inactive(Text status);
