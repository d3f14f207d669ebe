#include "commands/parameter.h"

#include <time.h>

#include "base/clock.h"
#include "calendar/date.h"
#include "rules/timestamp.h"

Text parameter_name(const Parameter *p, char separator, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (const char *c = p->name ? p->name : p->member; *c; c++)
                buffer_put(&b, (Text){ *c == '_' ? &separator : c, 1 });
        return buffer_text(&b);
}

Text parameter_choices(const Parameter *p, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text rest = text_from(p->choices), word; text_split(&rest, '|', &word);)
                buffer_putf(&b, "%s" TEXT_F, b.len > 0 ? ", " : "", TEXT_ARG(word));
        return buffer_text(&b);
}

bool parameter_is_flag(const Parameter *p)
{
        return p->type == PARAMETER_FLAG || p->type == PARAMETER_HTML || p->type == PARAMETER_CSV;
}

static bool parameter_is_text(const Parameter *p)
{
        return p->type >= PARAMETER_TEXT && p->type <= PARAMETER_VIEWER;
}

void *arguments_begin(Request *q, const Command *command)
{
        q->command = command;
        q->arguments = arena_alloc(q->arena, command->arguments_size + 1);
        return q->arguments;
}

const Parameter *arguments_option(const Request *q, Text name)
{
        for (const Parameter *p = q->command->parameters; p->member; p++) {
                if (!p->is_operand && text_equal(name, parameter_name(p, '-', q->arena)))
                        return p;
                if (q->interface == INTERFACE_API && p->api_name && text_is(name, p->api_name))
                        return p;
        }
        return NULL;
}

void *arguments_value(const Request *q, const Parameter *p)
{
        return (char *)q->arguments + p->offset;
}

void *arguments_find(const Request *q, ParameterType type)
{
        for (const Parameter *p = q->command->parameters; p->member; p++)
                if (p->type == type)
                        return arguments_value(q, p);
        return NULL;
}

bool argument_is_given(const Request *q, const Parameter *p)
{
        static const char zero[sizeof(Text) + sizeof(OptionalInteger)];
        return memcmp(arguments_value(q, p), zero, p->size) != 0;
}

static bool argument_reject(Request *q, const Parameter *p, const char *expected, Text value)
{
        const Text given = value.data ? arena_textf(q->arena, ", not \"" TEXT_F "\"", TEXT_ARG(value)) : TEXT("");
        return request_fail(q, ERROR_USAGE, "--%s %s%s", parameter_name(p, '-', q->arena).data, expected, given.data);
}

static bool positive_number_parse(Request *q, const Parameter *p, Text value, int64_t *ret)
{
        int64_t number;
        if (text_integer(value, &number) && number > 0 && (p->max == 0 || number <= p->max)) {
                *ret = number;
                return true;
        }
        return p->max == 0
                       ? request_fail(q, ERROR_USAGE, "\"" TEXT_F "\" is not a positive whole number", TEXT_ARG(value))
                       : request_fail(q, ERROR_USAGE, "--%s takes a whole number from 1 to %lld",
                                      parameter_name(p, '-', q->arena).data, (long long)p->max);
}

/* Returns today's date (days since 1970) in the machine's time zone, because some commands run without a
 * configuration. */
static int64_t machine_zone_today(void)
{
        const time_t now = clock_wall().us / SPAN_SECOND.us;
        struct tm t;
        must(localtime_r(&now, &t) != NULL);
        return civil_days(t.tm_year + 1900, t.tm_mon + 1, t.tm_mday);
}

/* Parses a duration before now, a day or a timestamp. A time without a UTC offset is read as UTC+14, its earliest
 * possible meaning, because reading more records than requested is harmless. */
static bool since_parse(Text since, WallTime *ret)
{
        Delay ago;
        DateTime t = { 0 };
        int64_t day;
        if (delay_parse(since, false, false, &ago)) {
                *ret = wall_sub(clock_wall(), ago.span);
                return true;
        }
        if (day_said(since, machine_zone_today(), false, &day))
                t.civil = civil_from_days(day);
        else if (!datetime_parse(since, DATE_ORDER_UNKNOWN, &t) || t.civil.year < 1970)
                return false;
        *ret = wall_sub(datetime_instant(&t, &ZONE_UTC), t.has_offset ? SPAN_ZERO : span_times(SPAN_HOUR, 14));
        return true;
}

static bool offset_or_day_parse(Request *q, const Parameter *p, Text value, OptionalInteger *ret)
{
        ret->is_given = true;
        if (p->type == PARAMETER_OFFSET) {
                const bool is_valid =
                        text_integer(value, &ret->value) && ret->value >= 0 && (p->max == 0 || ret->value <= p->max);
                return is_valid || argument_reject(q, p, "takes a number of 0 or more", value);
        }
        const char *fault = day_said(value, machine_zone_today(), false, &ret->value)
                                    ? NULL
                                    : date_parse(value, q->arena, &ret->value);
        return !fault || request_fail(q, ERROR_USAGE, "--%s \"" TEXT_F "\" %s", parameter_name(p, '-', q->arena).data,
                                      TEXT_ARG(value), fault);
}

bool arguments_set(Request *q, const Parameter *p, Text value)
{
        void *member = arguments_value(q, p);
        if (p->excluded & q->interface)
                return request_fail(q, ERROR_USAGE, "%s is available only in closedloopctl",
                                    parameter_name(p, '_', q->arena).data);
        if (p->type == PARAMETER_LIST) {
                TextList *list = member;
                size_t capacity = list->count;
                list->texts = arena_grow(q->arena, list->texts, list->count, &capacity, sizeof(Text));
                list->texts[list->count++] = value;
        } else if (argument_is_given(q, p))
                return true;
        else if (parameter_is_flag(p))
                *(bool *)member = true;
        else if (parameter_is_text(p))
                *(Text *)member = value;
        else if (p->type == PARAMETER_SINCE)
                return since_parse(value, member) ||
                       argument_reject(q, p, "takes a time, such as \"2026-11-20 15:10\" or \"2 days\"", value);
        else if (p->type == PARAMETER_OFFSET || p->type == PARAMETER_DAY)
                return offset_or_day_parse(q, p, value, member);
        else
                return positive_number_parse(q, p, value, member);
        return true;
}

bool arguments_parse(Request *q, const void *member, Text value)
{
        for (const Parameter *p = q->command->parameters; p->member && value.len > 0; p++)
                if (arguments_value(q, p) == member)
                        return arguments_set(q, p, value);
        return true;
}

bool choices_have(const char *choices, Text word)
{
        for (Text rest = text_from(choices), choice; text_split(&rest, '|', &choice);)
                if (text_equal(choice, word))
                        return true;
        return false;
}

bool arguments_check(Request *q)
{
        for (const Parameter *p = q->command->parameters; p->member; p++) {
                const Text text = parameter_is_text(p) ? *(Text *)arguments_value(q, p) : TEXT_NONE;
                if (p->type == PARAMETER_CHOICE && (text.data || p->is_required) && !choices_have(p->choices, text))
                        return argument_reject(
                                q, p,
                                arena_join(q->arena, TEXT("must be one of "), parameter_choices(p, q->arena)).data,
                                text);
                if (!p->is_required)
                        continue;
                if (p->is_operand && !argument_is_given(q, p))
                        return request_misused(q, TEXT(""));
                const bool is_missing = parameter_is_text(p) ? text_trim(text).len == 0 : !argument_is_given(q, p);
                if (!p->is_operand && is_missing)
                        return request_misused(q,
                                               arena_textf(q->arena, "--%s %s", parameter_name(p, '-', q->arena).data,
                                                           p->missing ? p->missing : "is required"));
        }
        return true;
}

bool arguments_are_storable(Request *q)
{
        for (const Parameter *p = q->command->parameters; p->member; p++) {
                const Text *text = arguments_value(q, p);
                if (parameter_is_text(p) && (text->len > REQUEST_TEXT_BYTES_MAX || !text_is_utf8(*text)))
                        return request_fail(q, ERROR_USAGE, "--%s takes UTF-8 text of at most %d bytes",
                                            parameter_name(p, '-', q->arena).data, REQUEST_TEXT_BYTES_MAX);
        }
        return true;
}
