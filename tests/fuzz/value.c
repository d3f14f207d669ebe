/* A value in a record, a table or a form, through every value parser. */
#include <math.h>

#include "calendar/future_time.h"
#include "harness.h"
#include "rules/timestamp.h"
#include "text/name_index.h"
#include "values/contact_address.h"
#include "values/datetime.h"
#include "values/number.h"
#include "values/spelling.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        const Text text = { (const char *)data, size };
        const WallTime now = { civil_days(2026, 11, 17) * SPAN_DAY.us };
        const char *message;
        double number;
        size_t offset;
        DateTime t;
        Hours hours;
        must(!amount_parse(text, &number) || isfinite(number));
        must(!score_parse(text, 10, &number) || isfinite(number));
        (void)flag_parse(text, &(bool){ false });
        (void)timestamp_said(text, &ZONE_UTC, now, false, &(WallTime){ 0 });
        (void)future_time_read(text, &(TimeContext){ &ZONE_UTC, now }, arena, &(FutureTime){ 0 });
        for (DateOrder order = 0; order < DATE_ORDER_MIXED; order++)
                must(!datetime_parse(text, order, &t) ||
                     (civil_is_date(t.civil.year, t.civil.month, t.civil.day) && t.civil.hour < 24));
        if (hours_parse(text, &hours, &offset, &message))
                must(wall_since(hours_next_open(&hours, &ZONE_UTC, now), now).us <= 7 * SPAN_DAY.us);
        else
                must(offset <= size);
        must(text_is_utf8(name_key(arena, text)));
        (void)phone_normalise(text, TEXT("+44"), arena);
        (void)phone_dialled(arena, text);
        (void)phone_key_with_fraction(text, TEXT("+44"), arena);
        return 0;
}
