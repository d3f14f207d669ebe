/* Who is away, from tables and calendars; and how much one person is given. */
#include <errno.h>
#include <string.h>

#include "calendar/ics.h"
#include "config/absence_table.h"
#include "config/file_encoding.h"
#include "config/leave_calendar.h"
#include "config/loader.h"
#include "config/syntax.h"
#include "config/table_copy.h"
#include "files/file.h"

/* ---- calendars -------------------------------------------------------------------------------------------------- */

/* The service starts without the file, because a missing absence does less harm than missing alerts. */
static void file_skip(Loader *l, Text file, const char *why)
{
        const Text earlier = l->config->skipped_absences;
        l->config->skipped_absences = arena_textf(l->arena, TEXT_F "%s" TEXT_F ": %s", TEXT_ARG(earlier),
                                                  earlier.data ? "\n" : "", TEXT_ARG(file), why);
}

static bool is_calendar(const Loader *l, Text file)
{
        return text_ends(arena_lower(l->scratch, file), TEXT(".ics"));
}

/* Other instances must find a file of this name in the shared configuration. */
static void file_skip_unread(Loader *l, Text file, const char *why)
{
        file_skip(l, file, why);
        loader_note(l, file, is_calendar(l, file) ? TEXT("BEGIN:VCALENDAR\nEND:VCALENDAR\n") : TEXT("person,from,until\n"));
}

static void calendar_read(Loader *l, Text file, Text content)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(64 * 1024);
        LeaveCalendar leave;
        const char *fault = leave_calendar_read(l->config, file, content, l->now, arena, &leave);
        for (size_t i = 0; i < leave.absences.count; i++)
                absences_add(&l->config->absences, &leave.absences.items[i], l->arena);
        for (size_t i = 0; i < leave.warning_count; i++)
                report_warning(l->report, file, 0, "%s", leave.warnings[i].data);
        if (l->purpose.is_start && ics_fault_is_size(fault))
                file_skip(l, file, fault);
        else if (fault)
                report_error(l->report, file, 0, "%s", fault);
        else if (leave.strangers > 0 && !l->people_are_incomplete)
                report_warning(l->report, file, 0, "ignoring events that match no name or email address in people.csv (%zu found)",
                               leave.strangers);
}

static void table_take(Loader *l, Text file, Text content)
{
        (void)loader_copy_add(l, table_copy_name(file, NULL, 0, l->arena), arena_text(l->arena, content));
        absence_table_read(l, file, content, leave_horizon(l->config, l->now));
}

static bool content_decode(Loader *l, Text file, Text *content)
{
        if (is_calendar(l, file))
                return loader_decode_calendar(l, "absences", file, content);
        return loader_decode(l, l->scratch, "absences", file, content);
}

static void file_take(Loader *l, const Setting *item)
{
        const Text file = item->text;
        if (loader_is_unaffordable(l, file)) {
                file_skip_unread(l, file, memory_shortage_text(file, l->scratch));
                return;
        }
        Text content = table_copy_find(l->purpose.copies, table_copy_name(file, NULL, 0, l->scratch));
        int r = 0;
        if (content.data)
                loader_note(l, file, content);
        else
                r = loader_read(l, l->scratch, file, ICS_BYTES_MAX, &content);

        if (r == -EFBIG && l->purpose.is_start)
                file_skip_unread(l, file, file_error_text(l->scratch, r, ICS_BYTES_MAX));
        else if (r < 0)
                setting_error(l, item, "absences: %s could not be read: %s", quoted(l, file),
                              file_error_text(l->scratch, r, ICS_BYTES_MAX));
        else if (content_decode(l, file, &content))
                (is_calendar(l, file) ? calendar_read : table_take)(l, file, content);
}

/* ---- the settings ----------------------------------------------------------------------------------------------- */

static AbsenceFeed feed_take(Loader *l, Setting *item)
{
        Text url = item->text;
        if (text_starts(url, TEXT("webcal:")))
                url = arena_join(l->arena, TEXT("https"), text_from_offset(url, strlen("webcal")));
        const char *fault = url_fault(url, "https|http", true, l->scratch), *host = strstr(url.data, "://") + 3;
        if (fault)
                setting_error(l, item, "absences: the URL %s", fault);
        Text name =
                arena_textf(l->arena, "%.*s/%04x", (int)strcspn(host, "/?"), host, (unsigned)(text_hash(url) & 0xffff));
        item->text =
                arena_join(l->arena, (Text){ url.data, (size_t)(host - url.data) }, name, TEXT("***")); /* for -T */
        return (AbsenceFeed){ url, name };
}

static void budget_read(Loader *l, Budget *ret)
{
        static const char *const ways[] = { "delegate", "manager", "list" };
        const Setting *quiet = setting_get(l->tree->main, "quiet"), *budget = setting_get(quiet, "budget");
        Text rest = setting_text(quiet, "budget"), number;
        if (budget && !(text_split(&rest, ' ', &number) && text_integer(number, &ret->cases) && ret->cases > 0 &&
                        text_is(rest, "a week")))
                setting_error(l, budget, "quiet.budget %s is invalid; write it as \"20 a week\"",
                              quoted(l, budget->text));
        ret->above = setting_texts(l->arena, quiet, "above_budget", &ret->above_count);
        for (size_t i = 0; i < ret->above_count; i++)
                if (!text_is_one_of(ret->above[i], ways))
                        setting_error(l, setting_get(quiet, "above_budget"),
                                      "quiet.above_budget %s is invalid; expected \"delegate\", \"manager\" or \"list\"",
                                      quoted(l, ret->above[i]));
}

void load_absences(Loader *l)
{
        const Setting *list = setting_get(l->tree->main, "absences");
        AbsenceFeed *feeds = arena_array(l->arena, AbsenceFeed, (list ? setting_count(list) : 0) + 1);
        l->config->absence_feeds = feeds;
        l->config->absences_every = setting_span(l->tree->main, "absences_every");
        for (const Setting *item = NULL; (item = setting_item(list, item));)
                if (!item->is_bad && strstr(item->text.data, "://"))
                        feeds[l->config->absence_feed_count++] = feed_take(l, (Setting *)(uintptr_t)item);
                else if (!item->is_bad)
                        file_take(l, item);
        budget_read(l, &l->config->budget);
}
