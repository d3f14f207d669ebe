/* brand.h - the company's name, logo and colour, for pages, report files and e-mail.
 * Owns:    nothing; the texts live in the configuration's arena. */
#pragma once

#include "base/json.h"

typedef struct Brand {
        Text name;             /* This and the other members are absent if not configured. */
        Text logo;             /* The content of the logo file. */
        const char *logo_type; /* The logo's media type. */
        Text color;            /* "#rrggbb", darkened until white text is legible on it */
        Text style;            /* CSS to append after page.css. */
} Brand;

/* Returns the colour for buttons in e-mail. If brand is NULL or has no colour, it is the default colour of page.css. */
const char *brand_color(const Brand *brand);
/* Returns the JSON object {"name", "logo", "style"} for a self-contained report file. The logo is a data URL. */
Text brand_json(const Brand *brand, Arena *arena);
