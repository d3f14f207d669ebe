/* brand.h - the company's name, logo and colour, for pages, report files and e-mail.
 * Owns:    nothing; the texts live in the configuration's arena. */
#pragma once

#include "base/json.h"

typedef struct Brand {
        Text name;             /* absent: not configured, like the others */
        Text logo;             /* the file's bytes */
        const char *logo_type; /* its media type */
        Text color;            /* "#rrggbb", darkened until white text is legible on it */
        Text style;            /* CSS that follows page.css */
} Brand;

/* For buttons in e-mail. NULL or no colour: that of page.css. */
const char *brand_color(const Brand *brand);
/* {"name", "logo", "style"} for a self-contained file, in which the logo is a data URL. */
Text brand_json(const Brand *brand, Arena *arena);
