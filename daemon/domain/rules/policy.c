#include "rules/policy.h"

#include "base/buffer.h"
#include "values/spelling.h"

/* Ten years: longer than any promise to a customer, and far from where microseconds overflow. */
enum {
        DELAY_DAYS_MAX = 3660,
        DIGITS_MAX = 9 /* keeps the product with a day far inside 64 bits */
};

typedef struct DelayUnit {
        Text name; /* the plural; one of them has no "s" */
        DelayKind kind;
        int64_t seconds; /* 0: counted in days */
} DelayUnit;

/* Units of elapsed time in ascending order. */
static const DelayUnit DELAY_UNITS[] = {
        { { "seconds", 7 }, DELAY_ELAPSED, 1 },
        { { "minutes", 7 }, DELAY_ELAPSED, 60 },
        { { "hours", 5 }, DELAY_ELAPSED, 3600 },
        { { "days", 4 }, DELAY_ELAPSED, 86400 },
        { { "working minutes", 15 }, DELAY_WORKING_TIME, 60 },
        { { "working hours", 13 }, DELAY_WORKING_TIME, 3600 },
        { { "working days", 12 }, DELAY_WORKING_DAYS, 0 },
};

static Text unit_name(Text name, int64_t number)
{
        return (Text){ name.data, name.len - (number == 1) };
}

static const DelayUnit *delay_unit(Text word)
{
        for (size_t i = 0; i < COUNT_OF(DELAY_UNITS); i++)
                if (text_equal(word, DELAY_UNITS[i].name) || text_equal(word, unit_name(DELAY_UNITS[i].name, 1)))
                        return &DELAY_UNITS[i];
        return NULL;
}

/* "1h30m", "90 min", "2w", with the units of systemd and Prometheus. */
static bool abbreviated_parse(Text rest, Delay *ret)
{
        static const struct {
                const char *names;
                int64_t seconds;
        } UNITS[] = {
                { "w|week|weeks", 7 * 86400 },     { "d|day|days", 86400 },         { "h|hr|hrs|hour|hours", 3600 },
                { "m|min|minute|minutes", 60 }, { "s|sec|second|seconds", 1 },
        };
        int64_t seconds = 0, number;
        for (size_t i = 0; i < COUNT_OF(UNITS); i++) {
                Text digits = { rest.data, 0 };
                while (digits.len < rest.len && char_is_digit(rest.data[digits.len]))
                        digits.len++;
                Text after = text_from_offset(rest, digits.len);
                (void)text_scan(&after, " ");
                Text unit = { after.data, 0 };
                while (unit.len < after.len && char_is_letter(after.data[unit.len]))
                        unit.len++;
                if (digits.len > DIGITS_MAX || !text_integer(digits, &number) || !spelling_is_one_of(unit, UNITS[i].names) ||
                    char_lower(unit.data[0]) != unit.data[0]) /* "M" is a month to systemd */
                        continue;
                seconds += number * UNITS[i].seconds;
                rest = text_from_offset(after, unit.len);
                (void)text_scan(&rest, " ");
        }
        if (rest.len > 0 || seconds > DELAY_DAYS_MAX * INT64_C(86400))
                return false;
        *ret = (Delay){ DELAY_ELAPSED, span_times(SPAN_SECOND, seconds) };
        return true;
}

bool delay_parse(Text text, bool allows_window, bool allows_working, Delay *ret)
{
        Text number_text, rest = text_trim(text);
        if (text_is(rest, "window")) {
                if (allows_window)
                        *ret = (Delay){ .kind = DELAY_WINDOW };
                return allows_window;
        }
        if (rest.len > 0 && abbreviated_parse(rest, ret))
                return true;
        int64_t number;
        if (!text_split(&rest, ' ', &number_text) || !rest.data || number_text.len > DIGITS_MAX ||
            !text_is_word(number_text, "") || !text_integer(number_text, &number)) /* digits only, so no sign */
                return false;
        const DelayUnit *unit = delay_unit(rest);
        if (!unit || (unit->kind != DELAY_ELAPSED && !allows_working))
                return false;
        if (number * (unit->seconds ? unit->seconds : 86400) > DELAY_DAYS_MAX * INT64_C(86400))
                return false;
        *ret = (Delay){ .kind = unit->kind };
        if (unit->kind == DELAY_WORKING_DAYS)
                ret->days = (int)number;
        else
                ret->span = span_times(SPAN_SECOND, number * unit->seconds);
        return true;
}

static Text counted(Arena *arena, int64_t number, Text unit)
{
        Buffer digits = buffer_in(arena);
        buffer_put_integer(&digits, number);
        return arena_join(arena, buffer_text(&digits), TEXT(" "), unit_name(unit, number));
}

/* The largest unit that leaves no rest; nothing at all is "0 minutes". */
static Text elapsed_text(Arena *arena, int64_t seconds)
{
        size_t largest = 1;
        for (size_t i = 0; i < COUNT_OF(DELAY_UNITS) && seconds > 0; i++)
                if (DELAY_UNITS[i].kind == DELAY_ELAPSED && seconds % DELAY_UNITS[i].seconds == 0)
                        largest = i;
        return counted(arena, seconds / DELAY_UNITS[largest].seconds, DELAY_UNITS[largest].name);
}

Text delay_text(Arena *arena, Delay delay)
{
        switch (delay.kind) {
        case DELAY_ELAPSED:
                return elapsed_text(arena, delay.span.us / SPAN_SECOND.us);
        case DELAY_WORKING_TIME:
                if (delay.span.us % SPAN_HOUR.us != 0)
                        return counted(arena, delay.span.us / SPAN_MINUTE.us, TEXT("working minutes"));
                return counted(arena, delay.span.us / SPAN_HOUR.us, TEXT("working hours"));
        case DELAY_WORKING_DAYS:
                return counted(arena, delay.days, TEXT("working days"));
        case DELAY_WINDOW:
                break;
        }
        return TEXT("window");
}

Span delay_nominal(Delay delay)
{
        const int64_t day_us = delay.kind == DELAY_WORKING_TIME ? 8 * SPAN_HOUR.us : SPAN_DAY.us;
        return (Span){ (delay.days + delay.span.us / day_us) * SPAN_DAY.us + delay.span.us % day_us };
}

/* The number of days, hours, minutes or seconds, and what is left in the next smaller unit. */
static Text span_in(Arena *arena, int64_t whole, const char *unit, int64_t rest, const char *rest_unit)
{
        if (rest == 0)
                return arena_textf(arena, "%lld %s", (long long)whole, unit);
        return arena_textf(arena, "%lld %s %lld %s", (long long)whole, unit, (long long)rest, rest_unit);
}

Text span_text(Arena *arena, Span span)
{
        int64_t seconds = MAX_OF(span.us, INT64_C(0)) / SPAN_SECOND.us;
        int64_t minutes = seconds / 60, hours = minutes / 60, days = hours / 24;
        if (days > 0)
                return span_in(arena, days, days == 1 ? "day" : "days", hours % 24, "h");
        if (hours > 0)
                return span_in(arena, hours, "h", minutes % 60, "min");
        if (minutes > 0 || seconds == 0)
                return span_in(arena, minutes, "min", 0, "");
        return span_in(arena, seconds, "s", 0, "");
}

static const char *const recipient_kind_texts[RECIPIENT_KIND_MAX] = {
        [RECIPIENT_OWNER] = "owner",         [RECIPIENT_MANAGER] = "manager", [RECIPIENT_DIRECTOR] = "director",
        [RECIPIENT_DELEGATE] = "delegate",   [RECIPIENT_INFORM] = "inform",   [RECIPIENT_GROUP] = "group",
        [RECIPIENT_PERSON] = "person",       [RECIPIENT_FIELD] = "field",     [RECIPIENT_CHANNEL] = "channel",
        [RECIPIENT_CATCH_ALL] = "catch-all", [RECIPIENT_CUSTOMER] = "customer",
};
DEFINE_TEXT(RecipientKind, recipient_kind)

bool recipient_parse(Text text, Recipient *ret)
{
        Text word, name = text;
        if (!text_split(&name, ':', &word))
                return false;
        RecipientKind kind = (RecipientKind)text_index(word, recipient_kind_texts, RECIPIENT_KIND_MAX);
        if (kind == RECIPIENT_CUSTOMER) /* a person or group may have that id */
                kind = RECIPIENT_KIND_MAX;
        bool has_name = kind >= RECIPIENT_GROUP && kind <= RECIPIENT_CHANNEL;
        if (!name.data && (has_name || kind == RECIPIENT_KIND_MAX)) { /* a bare name, whatever it is */
                kind = RECIPIENT_PERSON;
                name = text;
                has_name = true;
        }
        if (has_name != (name.data != NULL) || (has_name && name.len == 0) || text_has_control(name) ||
            !text_equal(name, text_trim(name)))
                return false;
        *ret = (Recipient){ kind, name, .may_be_territory = text_is(text, "territory") };
        return true;
}

bool policy_alerts_any_time(const Policy *policy)
{
        for (const Rung *rung = policy->ladder; rung < policy->ladder + policy->rung_count; rung++)
                for (size_t i = 0; i < rung->tell_count; i++)
                        if (is_owner_alert(rung->message, rung->tell[i].kind))
                                return rung->any_time;
        return false;
}

bool policy_counts_as_reached(const Policy *policy, Text result)
{
        return text_is_among(result, policy->reached_by, policy->reached_by_count);
}

bool rung_tells(const Rung *rung, RecipientKind kind)
{
        for (size_t i = 0; i < rung->tell_count; i++)
                if (rung->tell[i].kind == kind)
                        return true;
        return false;
}

bool policy_tells(const Policy *policy, RecipientKind kind)
{
        for (const Rung *rung = policy->ladder; rung < policy->ladder + policy->rung_count; rung++)
                if (rung_tells(rung, kind))
                        return true;
        return false;
}
