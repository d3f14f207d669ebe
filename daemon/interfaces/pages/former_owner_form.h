/* former_owner_form.h - keeps a form that arrives after its case was reassigned.
 * Called:  from the loop thread, after the form's actions are built and before they run. */
#pragma once

#include "visit.h"

/* Replaces the form's actions with one report, and sets Visit.unsaved_action. Returns false, and changes nothing, if the
 * form has an action that cannot be reported, such as a message to the customer. */
bool former_owner_form_convert(Visit *v);
