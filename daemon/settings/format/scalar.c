#include "scalar.h"

#include <float.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/base64.h"
#include "base/hex.h"

enum {
        DAY_SECONDS = 86400,
        FIRST_DAY = -719162, /* 0001-01-01 */
        LAST_DAY = 2932896,  /* 9999-12-31 */
};

void scalar_put_text_or_base64(JsonWriter *w, Text bytes)
{
        if (!text_is_utf8(bytes)) {
                Buffer encoded = buffer_in(w->buffer->arena);
                base64_put(&encoded, bytes);
                bytes = buffer_text(&encoded);
        }
        json_put_text(w, bytes);
}

/* Writes the shortest decimal form, so that a rating of 3.7 does not compare as 3.7000000477. */
void scalar_put_float(JsonWriter *w, uint32_t bits)
{
        float value;
        memcpy(&value, &bits, sizeof(value));
        for (int precision = FLT_DIG; precision <= FLT_DECIMAL_DIG; precision++) {
                char digits[32];
                (void)snprintf(digits, sizeof(digits), "%.*g", precision, (double)value);
                const double rounded = strtod(digits, NULL);
                if ((float)rounded == value) {
                        json_put_number(w, rounded);
                        return;
                }
        }
        json_put_null(w);
}

void scalar_put_double(JsonWriter *w, uint64_t bits)
{
        double value;
        memcpy(&value, &bits, sizeof(value));
        json_put_number(w, value);
}

static int64_t floor_divide(int64_t value, int64_t divisor)
{
        return value / divisor - (value % divisor < 0);
}

/* Formats a time like "2026-12-21T09:01:07.250Z", or returns an absent text if it is out of range. Ticks must be
 * milliseconds or finer. */
static Text instant_format(int64_t ticks, int64_t ticks_per_second, char buffer[static ISO8601_BYTES])
{
        const int64_t ms = floor_divide(ticks, ticks_per_second / 1000), day = floor_divide(ms, DAY_SECONDS * 1000);
        return day < FIRST_DAY || day > LAST_DAY ? TEXT_NONE : wall_format((WallTime){ ms * 1000 }, buffer);
}

void scalar_put_date(JsonWriter *w, int64_t days)
{
        char buffer[ISO8601_BYTES];
        if (days < FIRST_DAY || days > LAST_DAY)
                json_put_null(w);
        else
                json_put_text(w,
                              text_cut(instant_format(days * DAY_SECONDS * 1000, 1000, buffer), strlen("YYYY-MM-DD")));
}

void scalar_put_time_of_day(JsonWriter *w, int64_t ticks, int64_t ticks_per_second)
{
        char buffer[ISO8601_BYTES];
        if (ticks < 0 || ticks >= DAY_SECONDS * ticks_per_second) {
                json_put_null(w);
                return;
        }
        const Text instant = instant_format(ticks, ticks_per_second, buffer);
        json_put_text(w, (Text){ instant.data + strlen("YYYY-MM-DDT"), strlen("hh:mm:ss.sss") });
}

void scalar_put_timestamp(JsonWriter *w, int64_t ticks, int64_t ticks_per_second, bool is_utc)
{
        char buffer[ISO8601_BYTES];
        Text instant = instant_format(ticks, ticks_per_second, buffer);
        if (instant.data && !is_utc)
                instant.len -= strlen("Z");
        json_put_text(w, instant);
}

Text uuid_format(Text bytes, Arena *arena)
{
        if (bytes.len != UUID_BYTES)
                return TEXT("");
        return uuid_write(bytes.data, arena_alloc(arena, UUID_TEXT_BYTES));
}
