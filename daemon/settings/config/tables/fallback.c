/* fallback.c - reports faults in imported data. Faults for which a fallback is used are also recorded in
 * Config.faults, so that they remain visible after the reload. */
#include "config/loader.h"

static void fault_record(Loader *l, Text subject, Text detail)
{
        RowFaults *faults = &l->config->faults;
        const Text shown = text_from(quoted(l, subject));
        subject = (Text){ shown.data + 1, shown.len - 2 };
        for (size_t i = 0; i < faults->count; i++)
                if (text_equal(faults->first[i].subject, subject))
                        return;
        Text line = detail;
        (void)text_split(&detail, '\n', &line); /* Keep only the first line, without the line with the caret. */
        if (faults->count < COUNT_OF(faults->first))
                faults->first[faults->count++] =
                        (RowFault){ arena_text(l->arena, subject), arena_text(l->arena, line) };
        else
                faults->more++;
}

static void fault_report(Loader *l, Text file, unsigned line, Text subject, const char *context, Text message)
{
        report_warning(l->report, file, line, "%s" TEXT_F, context, TEXT_ARG(message));
        fault_record(l, subject,
                     arena_textf(l->scratch, TEXT_F ":%u: " TEXT_F, TEXT_ARG(file), line, TEXT_ARG(message)));
}

void loader_fault(Loader *l, Text file, unsigned line, Text subject, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        fault_report(l, file, line, subject, "", arena_textv(l->scratch, format, args));
        va_end(args);
}

static const char *const NOUNS[LIST_MAX] = {
        [LIST_PEOPLE] = "person", [LIST_TERRITORIES] = "territory", [LIST_GROUPS] = "group"
};

static const char *row_message_prefix(const RosterRow *row)
{
        return row->id.len > 0
                       ? arena_textf(row->l->scratch, "in %s %s: ", NOUNS[row->list], quoted(row->l, row->id)).data
                       : "";
}

void row_report(const RosterRow *row, bool is_warning, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        const Text message = arena_textv(row->l->scratch, format, args);
        va_end(args);
        report_put(row->l->report, is_warning, row->file, row->line, "%s" TEXT_F, row_message_prefix(row),
                   TEXT_ARG(message));
}

void row_fault(const RosterRow *row, const char *format, ...)
{
        Loader *l = row->l;
        const Text subject = arena_join(l->scratch, text_from(NOUNS[row->list]), TEXT(" "),
                                        row->id.len > 0 ? row->id : TEXT("without an id"));
        va_list args;
        va_start(args, format);
        fault_report(l, row->file, row->line, subject, row_message_prefix(row), arena_textv(l->scratch, format, args));
        va_end(args);
}

void setting_fault(Loader *l, const Setting *setting, Text name, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        fault_report(l, setting->file, setting->line, arena_join(l->scratch, setting->name, TEXT(" "), name),
                     setting_context(l, setting), arena_textv(l->scratch, format, args));
        va_end(args);
}
