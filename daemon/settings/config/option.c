#include "config/loader.h"

#include <math.h>

const Option *option_find(const char *path)
{
        for (size_t i = 0; i < OPTION_COUNT; i++)
                if (strcmp(OPTIONS[i].path, path) == 0)
                        return &OPTIONS[i];
        return NULL;
}

static bool is_one_of(Text word, Text words)
{
        Text rest = words, part;
        while (text_split(&rest, '|', &part))
                if (text_equal(part, word))
                        return true;
        return false;
}

const ChannelDriver *loader_driver(const Loader *l, Text type)
{
        const ChannelDriver *const *driver = l->drivers;
        while (*driver && !text_is(type, (*driver)->type))
                driver++;
        return *driver;
}

bool driver_takes(const ChannelDriver *driver, Text option)
{
        return is_one_of(option, text_from(driver->options));
}

/* The channel types that take this option, as "a|b"; all of them if it is not ONLY_BY_DRIVER. */
static const char *types_of(const Option *o, const ChannelDriver *const *drivers, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (; *drivers; drivers++)
                if (!o->only || driver_takes(*drivers, text_from(strchr(o->path, '.') + 1)))
                        buffer_putf(&b, "%s%s", b.len > 0 ? "|" : "", (*drivers)->type);
        return buffer_text(&b).data;
}

/* ---- words of messages ------------------------------------------------------------------------------------------ */

static bool is_element(const Setting *s)
{
        return s->option && s->option->kind == OPTION_GROUPS && s->type == SETTING_GROUP;
}

static unsigned element_number(const Setting *element)
{
        unsigned number = 1;
        bool is_in_list = element->parent && element->parent->type == SETTING_LIST;
        for (const Setting *s = is_in_list ? element->parent->first : element; s != element; s = s->next)
                number++;
        return number;
}

static void context_put(const Setting *setting, Buffer *b)
{
        if (!setting)
                return;
        context_put(setting->parent, b);
        if (!is_element(setting))
                return;
        buffer_putf(b, "%s%s ", b->len > 0 ? ", " : "in ", setting->option->words);
        Text name = setting_text(setting, "name");
        if (name.data)
                buffer_put(b, text_from(report_quote(b->arena, name)));
        else
                buffer_putf(b, "%u", element_number(setting));
}

const char *setting_context(const Loader *l, const Setting *setting)
{
        Buffer b = buffer_in(l->scratch);
        context_put(setting, &b);
        if (b.len > 0)
                buffer_put_literal(&b, ": ");
        return buffer_text(&b).data;
}

/* Text that is pasted from a web page or a document may have them, and they look like ordinary spaces. They are not replaced,
 * because a survey's keys and labels may really contain them. */
static const char *const NO_BREAK_SPACES[] = { "\u00a0", "\u202f" };

static bool has_no_break_space(Text text, bool only_at_ends)
{
        for (size_t i = 0; i < COUNT_OF(NO_BREAK_SPACES) && text.len > 0; i++) {
                const Text space = text_from(NO_BREAK_SPACES[i]);
                if (only_at_ends ? text_starts(text, space) || text_ends(text, space)
                                 : memmem(text.data, text.len, space.data, space.len) != NULL)
                        return true;
        }
        return false;
}

void setting_report(const Loader *l, bool is_warning, const Setting *setting, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        Text message = arena_textv(l->scratch, format, args);
        va_end(args);
        report_put(l->report, is_warning, setting->file, setting->line, "%s" TEXT_F, setting_context(l, setting),
                   TEXT_ARG(message));
        if (!is_warning && setting->type == SETTING_TEXT && has_no_break_space(setting->text, false))
                setting_warning(l, setting, TEXT_F " contains a non-breaking space; replace it with an ordinary space",
                                TEXT_ARG(setting_key(l, setting)));
}

Text setting_key(const Loader *l, const Setting *setting)
{
        const Setting *parent = setting->parent;
        if (!setting->name.data)
                return parent ? setting_key(l, parent) : TEXT("the file");
        if (!parent || is_element(parent) || !parent->parent)
                return setting->name;
        return arena_textf(l->scratch, TEXT_F "." TEXT_F, TEXT_ARG(setting_key(l, parent)), TEXT_ARG(setting->name));
}

/* "a|b|c" as "a", "b" or "c". */
static const char *words_text(Arena *arena, const char *words)
{
        Buffer b = buffer_in(arena);
        Text rest = text_from(words), word;
        while (text_split(&rest, '|', &word)) {
                if (b.len > 0)
                        buffer_put(&b, text_from(rest.data ? ", " : " or "));
                buffer_putf(&b, "\"" TEXT_F "\"", TEXT_ARG(word));
        }
        return buffer_text(&b).data;
}

static const char *only_text(const Option *o, const ChannelDriver *const *drivers, Arena *arena)
{
        const char *words = strchr(o->only, '=') + 1;
        return words_text(arena, words[0] ? words : types_of(o, drivers, arena));
}

/* ---- checks of one value ---------------------------------------------------------------------------------------- */

/* With the key before the message; what is wrong is not read. */
#define bad(l, setting, format, ...) \
        ((setting)->is_bad = true,   \
         setting_error(l, (setting), TEXT_F " " format, TEXT_ARG(setting_key((l), (setting))), ##__VA_ARGS__))

static void check_type(Loader *l, Setting *s, const char *allowed)
{
        bad(l, s, "must be %s, not %s", allowed, setting_type_text(s->type));
}

static void check_text(Loader *l, Setting *s)
{
        if (s->type == SETTING_LIST && s->option)
                bad(l, s, "must be a single string, not a list (%s)", s->option->sentence);
        else if (s->type != SETTING_TEXT)
                check_type(l, s, "a string");
        else if (text_is_empty(s->text))
                bad(l, s, "is empty");
        else if (text_has_control(s->text))
                bad(l, s, "contains control characters, such as a line break");
        else if (!text_is_utf8(s->text))
                bad(l, s, "is not valid UTF-8");
        else if (has_no_break_space(s->text, true))
                setting_warning(l, s, TEXT_F " begins or ends with a non-breaking space, which counts as part of the value; remove it",
                                TEXT_ARG(setting_key(l, s)));
}

static void check_texts(Loader *l, Setting *s)
{
        for (Setting *item = s->first; item; item = item->next)
                check_text(l, item);
}

static void check_expression(Loader *l, Setting *s)
{
        if (!text_is_utf8(s->text))
                bad(l, s, "is not valid UTF-8");
}

static void check_choice(Loader *l, Setting *s)
{
        const char *choices = s->option->words ? s->option->words : types_of(s->option, l->drivers, l->scratch);
        const char *words = words_text(l->scratch, choices);
        if (s->type != SETTING_TEXT)
                bad(l, s, "must be one of %s, not %s", words, setting_type_text(s->type));
        else if (!is_one_of(s->text, text_from(choices)))
                bad(l, s, "%s is not allowed; expected one of %s", quoted(l, s->text), words);
}

static void check_integer(Loader *l, Setting *s)
{
        const Option *o = s->option;
        if ((double)s->integer < o->min || (double)s->integer > o->max)
                bad(l, s, "%lld is out of range (%.0f to %.0f)", (long long)s->integer, o->min, o->max);
}

static bool is_number(const Setting *s)
{
        return s->type == SETTING_INTEGER || (s->type == SETTING_NUMBER && isfinite(s->number));
}

static void check_number(Loader *l, Setting *s)
{
        if (!is_number(s))
                check_type(l, s, "a finite number");
}

static void check_numbers(Loader *l, Setting *s)
{
        if (s->type != SETTING_LIST || setting_count(s) != 2 || !is_number(s->first) || !is_number(s->last))
                bad(l, s, "must be two numbers, the minimum and the maximum, such as [0, 10]");
}

static const char *seconds_text(Arena *arena, double seconds)
{
        return delay_text(arena, (Delay){ .kind = DELAY_ELAPSED, .span = { (int64_t)seconds * SPAN_SECOND.us } }).data;
}

#define DELAY_FORM "a string such as \"4 hours\""

static void check_delay(Loader *l, Setting *s)
{
        const Option *o = s->option;
        Delay delay;
        if (!delay_parse(s->text, o->kind == OPTION_DELAY_OR_WINDOW, o->kind != OPTION_SPAN, &delay)) {
                bad(l, s, "%s is not a valid duration; write %sa whole number followed by seconds, minutes, hours%s",
                    quoted(l, s->text), o->kind == OPTION_DELAY_OR_WINDOW ? "\"window\", or " : "",
                    o->kind == OPTION_SPAN ? " or days" : ", days, working hours or working days");
                return;
        }
        double seconds = (double)delay.span.us / 1e6 + delay.days * 86400.0;
        if (delay.kind != DELAY_WINDOW && (seconds < o->min || seconds > o->max))
                bad(l, s, "%s is out of range (%s to %s)", quoted(l, s->text), seconds_text(l->scratch, o->min),
                    seconds_text(l->scratch, o->max));
}

static void check_period(Loader *l, Setting *s)
{
        Period period;
        if (!period_parse(s->text, &period))
                bad(l, s,
                    "%s is not a valid period; write \"for ever\", or a whole number followed by days, months or "
                    "years (1 day to 100 years)",
                    quoted(l, s->text));
}

static const char *bytes_text(Arena *arena, double bytes)
{
        static const char *const units[] = { "bytes", "KiB", "MiB", "GiB" };
        size_t unit = 0;
        for (; unit + 1 < COUNT_OF(units) && bytes >= 1024; unit++)
                bytes /= 1024;
        return arena_textf(arena, "%.0f %s", bytes, units[unit]).data;
}

static void check_bytes(Loader *l, Setting *s)
{
        int64_t bytes = s->type == SETTING_INTEGER ? s->integer : -1;
        if (s->type != SETTING_INTEGER && (s->type != SETTING_TEXT || !bytes_parse(s->text, &bytes)))
                bad(l, s, "must be a size such as \"256 KiB\"; the units are bytes, KiB, MiB and GiB");
        else if ((double)bytes < s->option->min || (double)bytes > s->option->max)
                bad(l, s, "is out of range (%s to %s)", bytes_text(l->scratch, s->option->min),
                    bytes_text(l->scratch, s->option->max));
}

#define SECRET_FORMS "{ credential = \"...\" }, { file = \"...\" } or { env = \"...\" }"

/* Its value never stands in a message: who wrote it here by mistake does not want it in a log. */
static void check_secret(Loader *l, Setting *s)
{
        static const char *const forms[] = { "credential", "file", "env" };
        const Setting *form = s->first;
        if (s->type != SETTING_GROUP)
                bad(l, s, "is a secret and must not be written in this file; use " SECRET_FORMS);
        else if (!form || !text_is_one_of(form->name, forms) || form->next || form->type != SETTING_TEXT ||
                 text_is_empty(form->text) || text_has_control(form->text))
                bad(l, s, "must be one of " SECRET_FORMS);
}

static void check_group(Loader *l, Setting *s)
{
        option_check(l, s, s->option->path);
}

static void check_groups(Loader *l, Setting *s)
{
        bool is_list = s->type == SETTING_LIST;
        for (Setting *group = is_list ? s->first : s; group; group = is_list ? group->next : NULL) {
                group->option = s->option;
                if (group->type == SETTING_GROUP)
                        check_group(l, group);
                else
                        check_type(l, group, "a list of groups: ( { }, { } )");
        }
}

static const struct {
        const char *text; /* for the manual */
        void (*check)(Loader *, Setting *);
        const char *allowed; /* for messages, where only one type is; NULL: the check looks at the type */
        SettingType type;
        bool or_text; /* a text may stand there, too */
} KINDS[OPTION_KIND_MAX] = {
        [OPTION_GROUP] = { "group", check_group, "a group { }", SETTING_GROUP },
        [OPTION_GROUPS] = { "groups", check_groups },
        [OPTION_TEXT] = { "string", check_text },
        [OPTION_TEXTS] = { "list of strings", check_texts, "a list of strings", SETTING_LIST, true },
        [OPTION_EXPRESSION] = { "condition", check_expression, "a string with a condition", SETTING_TEXT },
        [OPTION_CHOICE] = { "", check_choice },
        [OPTION_FLAG] = { "boolean", NULL, "true or false", SETTING_FLAG },
        [OPTION_INTEGER] = { "integer", check_integer, "a whole number", SETTING_INTEGER },
        [OPTION_NUMBER] = { "number", check_number },
        [OPTION_NUMBERS] = { "two numbers", check_numbers },
        [OPTION_SPAN] = { "duration", check_delay, DELAY_FORM, SETTING_TEXT },
        [OPTION_DELAY] = { "duration, also in working time", check_delay, DELAY_FORM, SETTING_TEXT },
        [OPTION_DELAY_OR_WINDOW] = { "duration, also in working time, or \"window\"", check_delay, DELAY_FORM, SETTING_TEXT },
        [OPTION_PERIOD] = { "days, months, years, or \"for ever\"", check_period, "a string such as \"13 months\"",
                            SETTING_TEXT },
        [OPTION_VALUE] = { "number, string or boolean" },
        [OPTION_BYTES] = { "size", check_bytes },
        [OPTION_SECRET] = { "secret", check_secret },
        [OPTION_TEXT_OR_SECRET] = { "string or secret", check_secret, .or_text = true },
        [OPTION_TEXT_OR_GROUP] = { "string or group", check_group, "a string or a group { }", SETTING_GROUP, true },
};

static void check_value(Loader *l, Setting *s)
{
        OptionKind kind = s->option->kind;
        if (s->type == SETTING_TEXT && KINDS[kind].or_text)
                check_text(l, s);
        else if (KINDS[kind].allowed && s->type != KINDS[kind].type)
                check_type(l, s, KINDS[kind].allowed);
        else if (KINDS[kind].check)
                KINDS[kind].check(l, s);
}

/* ---- checks of a group ------------------------------------------------------------------------------------------ */

/* The row's own name, if it stands directly below path; absent otherwise. */
static Text row_name(const Option *o, const char *path)
{
        size_t len = strlen(path);
        const char *rest = o->path;
        if (len > 0) {
                if (strncmp(o->path, path, len) != 0 || o->path[len] != '.')
                        return TEXT_NONE;
                rest = o->path + len + 1;
        }
        return strchr(rest, '.') ? TEXT_NONE : text_from(rest);
}

static const Option *row_find(const char *path, Text name)
{
        for (size_t i = 0; i < OPTION_COUNT; i++) {
                Text row = row_name(&OPTIONS[i], path);
                if (row.data && (text_is(row, "*") || text_equal(row, name)))
                        return &OPTIONS[i];
        }
        return NULL;
}

typedef enum RowUse {
        USE_MEANT,
        USE_NONE,
        USE_UNKNOWN, /* the group's kind is wrong itself, and the others are left in peace */
} RowUse;

/* "then=call": is the group of that kind, written or by default? */
static RowUse row_use(const Loader *l, const Option *o, const Setting *group, const char *path)
{
        Text words = text_from(o->only), key;
        if (!text_split(&words, '=', &key))
                return USE_MEANT;
        const Option *choice = row_find(path, key);
        const Setting *written = setting_child(group, row_name(choice, path).data);
        /* The default, without its quotes. */
        Text word = choice->fallback ? (Text){ choice->fallback + 1, strlen(choice->fallback) - 2 } : TEXT_NONE;
        if (written)
                word = written->type == SETTING_TEXT ? written->text : TEXT_NONE;
        const ChannelDriver *driver = choice->words ? NULL : loader_driver(l, word);
        if (!driver && !is_one_of(word, text_from(choice->words)))
                return USE_UNKNOWN;
        return (driver ? driver_takes(driver, row_name(o, path)) : is_one_of(word, words)) ? USE_MEANT : USE_NONE;
}

static const char *section_hint(Arena *arena, Text name)
{
        for (Section i = 0; i < SECTION_MAX; i++)
                if (text_is(name, SECTIONS[i].one) || text_is(name, SECTIONS[i].many))
                        return arena_textf(arena, "; %s are defined at the top level of closedloopd.conf%s%s",
                                           SECTIONS[i].many,
                                           SECTIONS[i].folder ? " or in " : "",
                                           SECTIONS[i].folder ? SECTIONS[i].folder : "")
                                .data;
        return NULL;
}

/* By the name or one of its parts, as in "response_deadline". */
static bool is_also_called(const Option *o, Text name)
{
        for (Text rest = name, part; text_split(&rest, '_', &part);)
                if (is_one_of(part, text_from(o->also)))
                        return true;
        return is_one_of(name, text_from(o->also));
}

/* The options of other groups that have this name or synonym; "" if there are none, or too many to help. */
static const char *elsewhere_hint(Arena *arena, Text name)
{
        Buffer b = buffer_in(arena);
        size_t count = 0;
        for (const Option *o = OPTIONS; o < OPTIONS + OPTION_COUNT; o++) {
                const char *dot = strrchr(o->path, '.');
                if (text_is(name, dot ? dot + 1 : o->path) || is_also_called(o, name))
                        buffer_putf(&b, "%s%s", count++ > 0 ? " or " : "; see ", o->path);
        }
        return count > 0 && count <= 4 ? buffer_text(&b).data : "";
}

static void report_unknown(Loader *l, Setting *s, const char *path)
{
        Arena *arena = l->scratch;
        Suggestion nearest = suggestion_for(s->name);
        const char *hint = section_hint(arena, s->name);
        for (size_t i = 0; i < OPTION_COUNT; i++)
                suggestion_offer(&nearest, row_name(&OPTIONS[i], path));
        for (Section i = 0; i < SECTION_MAX && path[0] == '\0'; i++)
                suggestion_offer(&nearest, text_from(SECTIONS[i].many));
        for (const Option *o = OPTIONS; o < OPTIONS + OPTION_COUNT; o++)
                if (row_name(o, path).data && is_also_called(o, s->name) && nearest.distance > 0)
                        nearest = (Suggestion){ s->name, row_name(o, path) };
        if (!hint && (!nearest.nearest.data || nearest.distance > 1) && *elsewhere_hint(arena, s->name))
                hint = elsewhere_hint(arena, s->name);
        if (text_is(s->name, "policy") && strcmp(path, "route") == 0)
                hint = "; the policy is chosen by a rule, and a route chooses only the owner";
        s->is_bad = true;
        setting_error(l, s, "unknown key %s%s", report_quote(arena, setting_key(l, s)),
                      hint ? hint : suggestion_text(&nearest, arena));
}

static void check_child(Loader *l, Setting *s, const Setting *group, const char *path)
{
        const Option *o = s->option = row_find(path, s->name);
        if (!o)
                report_unknown(l, s, path);
        else if (row_use(l, o, group, path) == USE_NONE)
                bad(l, s, "applies only with %.*s = %s", (int)strcspn(o->only, "="), o->only,
                    only_text(o, l->drivers, l->scratch));
        else
                check_value(l, s);
}

static void mark_default(Setting *s, const Setting *group)
{
        s->is_default = true;
        s->file = group->file;
        s->line = group->line;
        for (Setting *child = s->first; child; child = child->next)
                mark_default(child, group);
}

static void add_default(Loader *l, Setting *group, const Option *o, Text name)
{
        Setting *root;
        Text content = arena_textf(l->arena, TEXT_F " = %s;", TEXT_ARG(name), o->fallback);
        int r = setting_read(l->arena, TEXT("defaults"), content, l->report, &root);
        must(r == 0);
        Setting *child = root->first;
        mark_default(child, group);
        child->option = o;
        setting_append(group, child);
        check_value(l, child);
}

static void check_missing(Loader *l, Setting *group, const char *path)
{
        for (size_t i = 0; i < OPTION_COUNT; i++) {
                const Option *o = &OPTIONS[i];
                const Setting key = { .name = row_name(o, path), .parent = group };
                if (!key.name.data || setting_child(group, key.name.data) || row_use(l, o, group, path) != USE_MEANT)
                        continue;
                if (o->fallback)
                        add_default(l, group, o, key.name);
                else if (o->is_required)
                        setting_error(l, group, "key \"" TEXT_F "\" is missing (%s)", TEXT_ARG(setting_key(l, &key)),
                                      o->sentence);
        }
}

/* In the table's order, so that the same settings are written the same way; those of one row stay as they were. */
static void sort_children(Setting *group)
{
        Setting *sorted = NULL, *next;
        for (Setting *child = group->first; child; child = next) {
                next = child->next;
                Setting **place = &sorted;
                while (*place && (*place)->option <= child->option)
                        place = &(*place)->next;
                child->next = *place;
                *place = child;
        }
        group->first = group->last = sorted;
        while (group->last && group->last->next)
                group->last = group->last->next;
}

void option_check(Loader *l, Setting *group, const char *path)
{
        for (Setting *child = group->first; child; child = child->next)
                check_child(l, child, group, path);
        check_missing(l, group, path);
        sort_children(group);
}

/* ---- the manual ------------------------------------------------------------------------------------------------- */

static const char *range_text(const Option *o, const ChannelDriver *const *drivers, Arena *arena)
{
        if (o->kind == OPTION_CHOICE)
                return words_text(arena, o->words ? o->words : types_of(o, drivers, arena));
        if (o->kind == OPTION_INTEGER)
                return arena_textf(arena, ", %.0f..%.0f", o->min, o->max).data;
        if (o->kind == OPTION_BYTES)
                return arena_textf(arena, ", %s..%s", bytes_text(arena, o->min), bytes_text(arena, o->max)).data;
        if (KINDS[o->kind].check == check_delay)
                return arena_textf(arena, ", %s..%s", seconds_text(arena, o->min), seconds_text(arena, o->max)).data;
        return "";
}

void option_write_value(const Option *o, const ChannelDriver *const *drivers, Buffer *b)
{
        bool has_value = o->kind != OPTION_GROUP && o->kind != OPTION_GROUPS;
        buffer_putf(b, "%s%s", KINDS[o->kind].text, range_text(o, drivers, b->arena));
        if (o->is_required)
                buffer_put_literal(b, "; required");
        if (o->fallback && has_value)
                buffer_putf(b, "; default %s", o->fallback);
        if (o->only)
                buffer_putf(b, "; only for %s", only_text(o, drivers, b->arena));
        if (o->needs_restart && has_value)
                buffer_put_literal(b, "; needs a restart");
}
