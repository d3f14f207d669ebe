#include "config/file_encoding.h"

#include <string.h>

#include "base/encoding.h"
#include "calendar/ics.h"

static bool name_check(Loader *l, const Setting *name)
{
        if (name->is_bad)
                return false;
        if (encoding_of_option(name->text, l->scratch))
                return true;
        setting_error(l, name,
                      "unknown encoding %s; use a name such as \"windows-1252\", \"macintosh\" or \"shift_jis\"",
                      quoted(l, name->text));
        return false;
}

void load_encodings(Loader *l)
{
        static const char *const TABLES[] = { "people", "territories", "groups", "absences", "duty", "holidays" };
        const Setting *encodings = setting_get(l->tree->main, "encodings");
        for (const Setting *s = encodings ? encodings->first : NULL; s; s = s->next) {
                if (text_is_one_of(s->name, TABLES))
                        (void)name_check(l, s);
                else
                        setting_error(l, s,
                                      "encodings: unknown table %s; the tables are people, territories, groups, "
                                      "absences, duty and holidays, and a lookup has the option encoding",
                                      quoted(l, s->name));
        }
}

/* `table` is the file's key in `encodings`, or NULL. */
static const char *declared_encoding(const Loader *l, const Setting *name, const char *table)
{
        if (name)
                return encoding_of_option(name->text, l->scratch);

        /* An edition in the database was accepted when it was stored, and up to 0.8.0 Windows-1252 needed no
         * declaration. */
        if (l->purpose.own)
                return "windows-1252";

        /* The start has reported the file, and now has no accepted copy. Without the file, everybody on leave would get
         * cases, whereas a misread name only matches nobody. */
        const bool is_last_resort = l->lists != NULL;
        const bool is_absence_file = table && strcmp(table, "absences") == 0;
        return is_last_resort && is_absence_file ? "windows-1252" : NULL;
}

bool loader_decode(Loader *l, Arena *arena, const char *table, Text file, Text *content)
{
        const Setting *name = table ? setting_get(setting_get(l->tree->main, "encodings"), table) : NULL;
        FileEncoding encoding = { .declared = declared_encoding(l, name, table) };
        if (table)
                encoding.example = arena_textf(l->scratch, "encodings = { %s = \"windows-1252\"; };", table).data;
        return file_decode(arena, file, encoding, content, l->report);
}

bool loader_decode_lookup(Loader *l, const Setting *lookup, Text *content)
{
        const Setting *name = setting_child(lookup, "encoding");
        if (name && !name_check(l, name))
                return false;
        const FileEncoding encoding = { declared_encoding(l, name, NULL),
                                        "encoding = \"windows-1252\"; in the lookup" };
        return file_decode(l->scratch, setting_text(lookup, "file"), encoding, content, l->report);
}

bool loader_decode_calendar(Loader *l, const char *table, Text file, Text *content)
{
        return ics_is_utf8(*content) || loader_decode(l, l->scratch, table, file, content);
}
