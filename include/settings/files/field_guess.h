/* field_guess.h - recognises the standard fields by the names that survey tools give their keys and columns. Pure. */
#pragma once

#include "rules/field.h"

/* Returns how well the name fits the field: 0 means not at all, and higher is better. */
int field_name_rank(FieldId field, Text name);
