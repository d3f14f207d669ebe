/* field_guess.h - recognises the standard fields by the names that survey tools give their keys and columns. Pure. */
#pragma once

#include "rules/field.h"

/* How well the name fits the field: 0 not at all, higher is better. */
int field_guess(FieldId field, Text name);
