/* format_load.h - reads the settings that say how a source's records are encoded, and the defaults of its fields. */
#pragma once

#include "config/loader.h"

/* Reads schema_file, message_type, framing and split. Call it after the source's fields are loaded. */
void load_source_format(Loader *l, const Setting *group, Source *source);
/* Reads a field's default. Call it after the field's scale and labels are loaded. */
void load_field_default(Loader *l, const Setting *field, FieldType type, FieldPlace *place);
