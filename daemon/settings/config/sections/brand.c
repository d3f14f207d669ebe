/* brand.c - loads the configuration group `company`. */
#include "config/brand.h"

#include <math.h>
#include <stdlib.h>

#include "base/base64.h"
#include "config/loader.h"

enum {
        LOGO_BYTES_MAX = 128 * 1024,
        SHADE_STEPS = 100,
        BLACK = 0x000000,
        WHITE = 0xffffff,
        DARK_CARD = 0x1c2221, /* --card of page.css */
};

/* WCAG 2.2 AA requires a contrast of 4.5. The extra margin covers the tinted backgrounds of page.css. */
static const double CONTRAST_MIN = 6;

/* Returns the relative luminance, as defined by WCAG 2.2. */
static double luminance(unsigned rgb)
{
        static const double WEIGHTS[] = { 0.0722, 0.7152, 0.2126 };
        double sum = 0;
        for (unsigned i = 0; i < COUNT_OF(WEIGHTS); i++) {
                const double channel = (rgb >> 8 * i & 0xff) / 255.0;
                sum += WEIGHTS[i] * (channel <= 0.04045 ? channel / 12.92 : pow((channel + 0.055) / 1.055, 2.4));
        }
        return sum;
}

static double contrast(unsigned a, unsigned b)
{
        const double ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05);
        return MAX_OF(ratio, 1 / ratio);
}

/* Returns the colour, mixed with just enough black or white to be legible on the background. */
static unsigned legible_shade(unsigned rgb, unsigned background)
{
        const unsigned target = background == WHITE ? BLACK : WHITE;
        unsigned shade = rgb;
        for (unsigned step = 1; contrast(shade, background) < CONTRAST_MIN; step++) {
                shade = 0;
                for (unsigned shift = 0; shift < 24; shift += 8)
                        shade |= ((rgb >> shift & 0xff) * (SHADE_STEPS - step) + (target & 0xff) * step) / SHADE_STEPS
                                 << shift;
        }
        return shade;
}

static void color_read(Loader *l, const Setting *color, Brand *brand)
{
        const Text text = color->text;
        if (text.len != 7 || text.data[0] != '#' || strspn(text.data + 1, "0123456789abcdefABCDEF") != 6) {
                setting_error(l, color, "company.color %s is not a valid colour; write it as \"#0b5d4e\"",
                              quoted(l, text));
                return;
        }
        const unsigned rgb = (unsigned)strtoul(text.data + 1, NULL, 16);
        brand->color = arena_textf(l->arena, "#%06x", legible_shade(rgb, WHITE));
        brand->style = arena_textf(l->arena,
                                   ":root { --brand: #%06x; --act: %s; }\n"
                                   "@media screen and (prefers-color-scheme: dark) { :root { --act: #%06x; } }\n",
                                   rgb, brand->color.data, legible_shade(rgb, DARK_CARD));
}

/* Returns the media type of a PNG, JPEG or SVG image, which every browser can show, or NULL for anything else. */
static const char *image_type(Text bytes)
{
        if (text_starts(bytes, TEXT("\x89PNG")))
                return "image/png";
        if (text_starts(bytes, TEXT("\xff\xd8\xff")))
                return "image/jpeg";
        return memmem(bytes.data, bytes.len, "<svg", 4) ? "image/svg+xml" : NULL;
}

static void logo_read(Loader *l, const Setting *logo, Brand *brand)
{
        const int r = loader_read(l, l->arena, logo->text, LOGO_BYTES_MAX, &brand->logo);
        brand->logo_type = r < 0 ? NULL : image_type(brand->logo);
        if (!brand->logo_type)
                setting_error(l, logo, "cannot use company.logo %s: %s", quoted(l, logo->text),
                              r < 0 ? file_error_text(l->scratch, r, LOGO_BYTES_MAX) : "not a PNG, JPEG or SVG image");
}

void load_brand(Loader *l)
{
        const Setting *company = setting_get(l->tree->main, "company");
        const Setting *color = setting_get(company, "color"), *logo = setting_get(company, "logo");
        l->config->brand.name = setting_text(company, "name");
        if (color)
                color_read(l, color, &l->config->brand);
        if (logo)
                logo_read(l, logo, &l->config->brand);
}

const char *brand_color(const Brand *brand)
{
        return brand && brand->color.data ? brand->color.data : "#0b5d4e";
}

Text brand_json(const Brand *brand, Arena *arena)
{
        Buffer b = buffer_in(arena), logo = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        if (brand->logo_type) {
                buffer_putf(&logo, "data:%s;base64,", brand->logo_type);
                base64_put(&logo, brand->logo);
        }
        json_object(&w, J_TEXT("name", brand->name), J_TEXT("logo", buffer_text(&logo)), J_TEXT("style", brand->style));
        return buffer_text(&b);
}
