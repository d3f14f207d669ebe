#include "config/setting.h"

#include <errno.h>
#include <libconfig.h>
#include <math.h>

#include "base/memory_bound.h"
#include "config/grammar.h"
#include "files/file.h"

static const char *const setting_type_texts[SETTING_TYPE_MAX] = {
        [SETTING_GROUP] = "a group { }",
        [SETTING_LIST] = "a list",
        [SETTING_TEXT] = "a string",
        [SETTING_INTEGER] = "a whole number",
        [SETTING_NUMBER] = "a decimal number",
        [SETTING_FLAG] = "true or false",
};
DEFINE_TEXT(SettingType, setting_type)

/* ---- from libconfig's tree to ours ------------------------------------------------------------------------------ */

static void value_copy(Arena *arena, const config_setting_t *from, Setting *to)
{
        switch (config_setting_type(from)) {
        case CONFIG_TYPE_GROUP:
                to->type = SETTING_GROUP;
                break;
        case CONFIG_TYPE_INT:
        case CONFIG_TYPE_INT64:
                to->type = SETTING_INTEGER;
                to->integer = config_setting_get_int64(from);
                break;
        case CONFIG_TYPE_FLOAT:
                to->type = SETTING_NUMBER;
                to->number = config_setting_get_float(from);
                break;
        case CONFIG_TYPE_STRING:
                to->type = SETTING_TEXT;
                to->text = arena_text(arena, text_from(config_setting_get_string(from)));
                break;
        case CONFIG_TYPE_BOOL:
                to->type = SETTING_FLAG;
                to->flag = config_setting_get_bool(from) != 0;
                break;
        default:
                break;
        }
}

static void children_copy(Arena *arena, Report *report, const config_setting_t *from, Setting *to, unsigned depth)
{
        int count = config_setting_is_aggregate(from) ? config_setting_length(from) : 0;
        if (count > 0 && depth == SETTING_DEPTH_MAX) {
                report_error(report, to->file, to->line, "groups and lists are nested too deeply (limit: %d levels)",
                             SETTING_DEPTH_MAX);
                return;
        }
        for (int i = 0; i < count; i++) {
                const config_setting_t *child = config_setting_get_elem(from, (unsigned)i);
                Text name = arena_text(arena, text_from(config_setting_name(child)));
                Setting *copy = setting_add(arena, to, name, SETTING_LIST);
                copy->line = config_setting_source_line(child);
                value_copy(arena, child, copy);
                children_copy(arena, report, child, copy, depth + 1);
        }
}

static Text line_text(Text content, unsigned line)
{
        Text rest = content, part = TEXT_NONE;
        for (unsigned i = 0; i < line && text_split(&rest, '\n', &part); i++)
                ;
        return text_trim(part);
}

static void syntax_report(Text file, Text content, const config_t *parsed, Report *report)
{
        unsigned line = (unsigned)MAX_OF(config_error_line(parsed), 1);
        Text reason = text_from(config_error_text(parsed));
        const char *hint =
                "; check for a missing \";\", \",\", quote or bracket here or just before";
        if (text_is(reason, "duplicate setting name"))
                hint = "; a name may appear only once in its group";
        else if (text_is(reason, "mismatched element type in array"))
                hint = "; use ( ) instead of [ ] to mix types";
        Text text = line_text(content, line);
        const char *caret = report_caret(report->arena, text, 0);
        /* No column is known, so the last line, the caret's, is left out. */
        Text shown = { caret, text_is_empty(text) ? 0 : (size_t)(strrchr(caret, '\n') - caret) };
        report_error(report, file, line, TEXT_F "%s" TEXT_F, TEXT_ARG(reason), hint, TEXT_ARG(shown));
}

/* libconfig allocates outside the arenas, and crashes if that fails. It takes a node for each value, a vector for each
 * group or list, and copies of the text: for its scanner, for the string that it reads, and in the tree. */
static size_t libconfig_bytes_estimate(char *text, size_t len)
{
        const GrammarCounts counts = grammar_count(text, len);
        return 96 * counts.words + 120 * counts.strings + 272 * counts.aggregates + 3 * len;
}

static void parsed_destroy(void *parsed)
{
        config_destroy(parsed);
}

int setting_read(Arena *arena, Text file, Text content, Report *report, Setting **ret)
{
        size_t errors_before = report->errors;
        Text text = content;
        if (!file_is_text(file, &text, report))
                return -EINVAL;
        char *copy = arena_alloc(arena, text.len + 2); /* libconfig wants a line's end behind a comment */
        memcpy(copy, text.data, text.len);
        copy[text.len++] = '\n';
        if (!grammar_check(file, copy, text.len, report))
                return -EINVAL;
        Setting *root = arena_new_of(arena, Setting);
        root->type = SETTING_GROUP;
        root->file = arena_text(arena, file);
        config_t parsed;
        MemoryHold hold = { parsed_destroy, &parsed };
        memory_bound_request(libconfig_bytes_estimate(copy, text.len));
        config_init(&parsed);
        memory_bound_hold(&hold);
        if (config_read_string(&parsed, copy) == CONFIG_TRUE)
                children_copy(arena, report, config_root_setting(&parsed), root, 0);
        else
                syntax_report(file, (Text){ copy, text.len }, &parsed, report);
        memory_bound_release(&hold);
        config_destroy(&parsed);
        if (report->errors > errors_before)
                return -EINVAL;
        *ret = root;
        return 0;
}

/* ---- the tree --------------------------------------------------------------------------------------------------- */

void setting_append(Setting *parent, Setting *child)
{
        if (parent->last)
                parent->last->next = child;
        else
                parent->first = child;
        parent->last = child;
        child->next = NULL;
        child->parent = parent;
}

Setting *setting_add(Arena *arena, Setting *parent, Text name, SettingType type)
{
        Setting *child = arena_new_of(arena, Setting);
        child->name = name;
        child->type = type;
        child->file = parent->file;
        child->line = parent->line;
        setting_append(parent, child);
        return child;
}

Setting *setting_child(const Setting *group, const char *name)
{
        for (Setting *child = group ? group->first : NULL; child; child = child->next)
                if (text_is(child->name, name))
                        return child;
        return NULL;
}

const Setting *setting_get(const Setting *group, const char *name)
{
        const Setting *child = setting_child(group, name);
        return child && !child->is_bad ? child : NULL;
}

Text setting_text(const Setting *group, const char *name)
{
        const Setting *child = setting_get(group, name);
        return child && child->type == SETTING_TEXT ? child->text : TEXT_NONE;
}

int64_t setting_integer(const Setting *group, const char *name)
{
        const Setting *child = setting_get(group, name);
        int64_t value = 0;
        if (child && child->type == SETTING_INTEGER)
                value = child->integer;
        else if (child && child->type == SETTING_TEXT)
                (void)bytes_parse(child->text, &value);
        return value;
}

bool setting_flag(const Setting *group, const char *name)
{
        const Setting *child = setting_get(group, name);
        return child && child->type == SETTING_FLAG && child->flag;
}

Delay setting_delay(const Setting *group, const char *name)
{
        Delay delay = { .kind = DELAY_ELAPSED };
        (void)delay_parse(setting_text(group, name), true, true, &delay);
        return delay;
}

Span setting_span(const Setting *group, const char *name)
{
        return setting_delay(group, name).span;
}

const Setting *setting_item(const Setting *list, const Setting *before)
{
        if (before)
                return before == list ? NULL : before->next;
        return list && list->type == SETTING_LIST ? list->first : list;
}

size_t setting_count(const Setting *list)
{
        size_t count = 0;
        for (const Setting *child = list ? list->first : NULL; child; child = child->next)
                count++;
        return count;
}

const Text *setting_texts(Arena *arena, const Setting *group, const char *name, size_t *ret_count)
{
        const Setting *list = setting_get(group, name);
        Text *texts = arena_array(arena, Text, setting_count(list) + 1);
        size_t count = 0;
        for (const Setting *s = setting_item(list, NULL); s; s = setting_item(list, s))
                if (s->type == SETTING_TEXT && !s->is_bad)
                        texts[count++] = s->text;
        *ret_count = count;
        return texts;
}

double setting_number(const Setting *setting)
{
        must(setting->type == SETTING_INTEGER || setting->type == SETTING_NUMBER);
        return setting->type == SETTING_INTEGER ? (double)setting->integer : setting->number;
}

bool bytes_parse(Text text, int64_t *ret)
{
        static const struct {
                const char *unit;
                int shift;
        } units[] = { { "bytes", 0 }, { "KiB", 10 }, { "MiB", 20 }, { "GiB", 30 } };
        Text number_text, rest = text_trim(text);
        int64_t number;
        if (!text_split(&rest, ' ', &number_text) || !text_integer(number_text, &number) || number < 0)
                return false;
        for (size_t i = 0; i < COUNT_OF(units); i++) {
                if (!text_is(rest, units[i].unit) || number > INT64_MAX >> units[i].shift)
                        continue;
                *ret = number << units[i].shift;
                return true;
        }
        return false;
}

/* ---- writing ---------------------------------------------------------------------------------------------------- */

static void setting_write_text(Text text, Buffer *b)
{
        buffer_put_char(b, '"');
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                if (c == '"' || c == '\\')
                        buffer_putf(b, "\\%c", c);
                else if ((unsigned char)c < 0x20 || c == 0x7f)
                        buffer_putf(b, "\\x%02x", (unsigned)(unsigned char)c);
                else
                        buffer_put_char(b, c);
        }
        buffer_put_char(b, '"');
}

static void number_write(double number, Buffer *b)
{
        char text[40];
        for (int precision = 1; precision <= 17; precision++) {
                (void)snprintf(text, sizeof(text), "%.*g", precision, number);
                double back;
                if (text_number(text_from(text), &back) && back == number)
                        break;
        }
        /* Without a point it would be read as a whole number, or not at all. */
        size_t digits = strcspn(text, "e");
        buffer_put(b, (Text){ text, digits });
        if (!strchr(text, '.'))
                buffer_put_literal(b, ".0");
        buffer_put(b, text_from(text + digits));
}

static void value_write(const Setting *setting, bool with_defaults, unsigned indent, Buffer *b);

static bool is_one_value(const Setting *setting)
{
        return setting->type != SETTING_GROUP && setting->type != SETTING_LIST;
}

static void list_write(const Setting *list, bool with_defaults, unsigned indent, Buffer *b)
{
        bool flat = !list->first || is_one_value(list->first);
        buffer_put_char(b, '(');
        for (const Setting *child = list->first; child; child = child->next) {
                if (flat)
                        buffer_put_char(b, ' ');
                else
                        buffer_putf(b, "\n%*s", (int)indent + 2, "");
                value_write(child, with_defaults, indent + 2, b);
                if (child->next)
                        buffer_put_char(b, ',');
        }
        if (flat)
                buffer_put_literal(b, " )");
        else
                buffer_putf(b, "\n%*s)", (int)indent, "");
}

static void group_write(const Setting *group, bool with_defaults, unsigned indent, Buffer *b)
{
        if (group->first && !group->first->next && is_one_value(group->first)) { /* a secret, most of the time */
                buffer_putf(b, "{ " TEXT_F " = ", TEXT_ARG(group->first->name));
                value_write(group->first, with_defaults, indent, b);
                buffer_put_literal(b, "; }");
                return;
        }
        buffer_put_literal(b, "{\n");
        for (const Setting *child = group->first; child; child = child->next)
                setting_write(child, with_defaults, indent + 2, b);
        buffer_putf(b, "%*s}", (int)indent, "");
}

static void value_write(const Setting *setting, bool with_defaults, unsigned indent, Buffer *b)
{
        switch (setting->type) {
        case SETTING_GROUP:
                group_write(setting, with_defaults, indent, b);
                break;
        case SETTING_LIST:
                list_write(setting, with_defaults, indent, b);
                break;
        case SETTING_TEXT:
                setting_write_text(setting->text, b);
                break;
        case SETTING_INTEGER:
                buffer_put_integer(b, setting->integer);
                if (setting->integer > INT32_MAX || setting->integer < INT32_MIN)
                        buffer_put_char(b, 'L');
                break;
        case SETTING_NUMBER:
                number_write(setting->number, b);
                break;
        case SETTING_FLAG:
                buffer_put(b, text_from(setting->flag ? "true" : "false"));
                break;
        case SETTING_TYPE_MAX:
                break;
        }
}

void setting_note_hidden(const Setting *setting, Text value)
{
        ((Setting *)(uintptr_t)setting)->hidden_hash = text_hash(value);
}

void setting_write_value(const Setting *setting, Buffer *b)
{
        value_write(setting, true, 0, b);
}

void setting_write(const Setting *setting, bool with_defaults, unsigned indent, Buffer *b)
{
        if (setting->is_bad || (setting->is_default && !with_defaults))
                return;
        buffer_putf(b, "%*s" TEXT_F " = ", (int)indent, "", TEXT_ARG(setting->name));
        value_write(setting, with_defaults, indent, b);
        buffer_put_literal(b, ";\n");
}
