#include "config/diff.h"

#include "base/memory.h"
#include "config/loader.h"

enum {
        /* The memory budget per edit: the edit with its copies in the reply. */
        EDIT_MEMORY_BYTES = 4 << 10,
        EDIT_TEXT_COPIES = 24, /* The same for each byte of its values. */
        EDITS_ALWAYS_LISTED = 100,
};

static const char NOT_LISTED[] = "not listed because of the memory limit";

typedef struct Differ {
        Arena *arena;
        size_t budget_bytes; /* What further edits may cost. */
        size_t unlisted;     /* The edits that the budget did not allow. */
        ConfigDiff diff;
} Differ;

static void edit_append(Differ *d, ConfigEdit edit)
{
        ConfigDiff *diff = &d->diff;
        diff->edits = arena_grow(d->arena, diff->edits, diff->count, &diff->capacity, sizeof(edit));
        diff->edits[diff->count++] = edit;
}

static void edit_add(Differ *d, ConfigEdit edit)
{
        const size_t bytes = MAX_OF((size_t)EDIT_MEMORY_BYTES, EDIT_TEXT_COPIES * (edit.old.len + edit.new.len));
        if (bytes > d->budget_bytes) {
                d->unlisted++;
                return;
        }
        d->budget_bytes -= bytes;
        edit_append(d, edit);
}

static size_t edits_found(const Differ *d)
{
        return d->diff.count + d->unlisted;
}

static Text path_join(const Differ *d, Text path, Text name)
{
        return arena_join(d->arena, path, path.len > 0 ? TEXT(".") : TEXT(""), name);
}

static Text path_with_index(const Differ *d, Text path, Text key)
{
        return arena_join(d->arena, path, TEXT("["), key, TEXT("]"));
}

/* ---- Settings ---- */

static void settings_compare(Differ *d, Text path, const Setting *was, const Setting *is);

/* Formats a value for comparison. A list of one item is formatted like that item alone, because they mean the same. */
static Text value_text(const Differ *d, const Setting *s)
{
        Buffer b = buffer_in(d->arena);
        if (!s)
                return TEXT_NONE;
        setting_write_value(s->type == SETTING_LIST && s->first && !s->first->next ? s->first : s, &b);
        return buffer_text(&b);
}

static void values_compare(Differ *d, Text path, const Setting *was, const Setting *is)
{
        const Option *option = (is ? is : was)->option;
        ConfigEdit edit = { option->path, path, value_text(d, was), value_text(d, is) };
        const bool reads_same = was && is && text_equal(edit.old, edit.new);
        if (reads_same && was->hidden_hash == is->hidden_hash)
                return;
        if (option->is_secret) {
                edit.old = was ? TEXT("***") : TEXT_NONE;
                edit.new = is ? TEXT("***") : TEXT_NONE;
        }
        if (option->needs_restart && !reads_same)
                edit.note = "needs a restart";
        edit_add(d, edit);
}

static bool member_is_skipped(const Setting *s, bool skips_defaults, bool skips_name)
{
        return (skips_defaults && s->is_default) || (skips_name && text_is(s->name, "name"));
}

static void groups_compare(Differ *d, Text path, const Setting *was, const Setting *is)
{
        must(was || is);
        const size_t found = edits_found(d), listed = d->diff.count;
        const ArenaMark mark = arena_mark(d->arena);
        /* Skip the member `name` if the path already shows it. Skip the defaults of a new or removed group, because
         * they would bury what the user wrote. */
        const bool has_name = text_ends(path, TEXT("]")), skips_defaults = !was || !is;
        for (const Setting *s = is ? is->first : NULL; s; s = s->next)
                if (!member_is_skipped(s, skips_defaults, has_name))
                        settings_compare(d, path_join(d, path, s->name), setting_child(was, s->name.data), s);
        for (const Setting *s = was ? was->first : NULL; s; s = s->next)
                if (!member_is_skipped(s, skips_defaults, has_name) && !setting_child(is, s->name.data))
                        settings_compare(d, path_join(d, path, s->name), s, NULL);
        if (d->diff.count == listed) /* Nothing refers to the texts that were compared. */
                arena_rewind(d->arena, mark);
        if (skips_defaults && edits_found(d) == found)
                edit_add(d, (ConfigEdit){ (is ? is : was)->option->path, path, was ? TEXT("{ }") : TEXT_NONE,
                                          is ? TEXT("{ }") : TEXT_NONE });
}

typedef struct Elements {
        const Setting **items;
        size_t count;
} Elements;

static Elements elements_of(const Differ *d, const Setting *list)
{
        Elements e = { arena_array(d->arena, const Setting *, setting_count(list) + 1) };
        for (const Setting *s = setting_item(list, NULL); s; s = setting_item(list, s))
                e.items[e.count++] = s;
        return e;
}

static Text element_name(const Setting *element)
{
        return setting_text(element, "name");
}

static bool all_have_names(Elements list)
{
        for (size_t i = 0; i < list.count; i++)
                if (!element_name(list.items[i]).data)
                        return false;
        return true;
}

/* Compares list elements by name. Each search continues where the last one ended, so lists in the same order take
 * one pass. */
static void elements_compare_by_name(Differ *d, Text path, Elements was, Elements is)
{
        Buffer old_order = buffer_in(d->arena), new_order = buffer_in(d->arena);
        bool *is_kept = arena_array(d->arena, bool, was.count + 1);
        for (size_t i = 0, at = 0; i < is.count; i++) {
                const Text name = element_name(is.items[i]);
                size_t tries = 0;
                for (; tries < was.count && !text_equal(element_name(was.items[at]), name); tries++)
                        at = (at + 1) % was.count;
                groups_compare(d, path_with_index(d, path, name), tries < was.count ? was.items[at] : NULL,
                               is.items[i]);
                if (tries == was.count)
                        continue;
                is_kept[at] = true;
                buffer_putf(&new_order, "%s" TEXT_F, new_order.len > 0 ? ", " : "", TEXT_ARG(name));
        }
        for (size_t i = 0; i < was.count; i++)
                if (is_kept[i])
                        buffer_putf(&old_order, "%s" TEXT_F, old_order.len > 0 ? ", " : "",
                                    TEXT_ARG(element_name(was.items[i])));
                else
                        groups_compare(d, path_with_index(d, path, element_name(was.items[i])), was.items[i], NULL);
        if (!text_equal(buffer_text(&old_order), buffer_text(&new_order)))
                edit_add(d, (ConfigEdit){ is.items[0]->option->path, path, buffer_text(&old_order),
                                          buffer_text(&new_order), "order" });
}

/* Compares list elements by position, after dropping the equal elements at the end. So an inserted route or step
 * does not show all later ones as changed. */
static void elements_compare_by_position(Differ *d, Text path, Elements was, Elements is)
{
        for (; was.count > 0 && is.count > 0; was.count--, is.count--) {
                Differ trial = { d->arena };
                groups_compare(&trial, path, was.items[was.count - 1], is.items[is.count - 1]);
                if (edits_found(&trial) > 0)
                        break;
        }
        for (size_t i = 0; i < MAX_OF(was.count, is.count); i++)
                groups_compare(d, path_with_index(d, path, arena_textf(d->arena, "%zu", i + 1)),
                               i < was.count ? was.items[i] : NULL, i < is.count ? is.items[i] : NULL);
}

static void lists_compare(Differ *d, Text path, const Setting *old_list, const Setting *new_list)
{
        const Elements was = elements_of(d, old_list), is = elements_of(d, new_list);
        if (was.count + is.count == 0 && !old_list != !new_list)
                values_compare(d, path, old_list, new_list);
        else if (all_have_names(was) && all_have_names(is))
                elements_compare_by_name(d, path, was, is);
        else
                elements_compare_by_position(d, path, was, is);
}

static bool is_option_group(const Setting *s)
{
        return s && s->type == SETTING_GROUP &&
               (s->option->kind == OPTION_GROUP || s->option->kind == OPTION_TEXT_OR_GROUP);
}

/* One of `was` and `is` may be NULL. */
static void settings_compare(Differ *d, Text path, const Setting *was, const Setting *is)
{
        if ((is ? is : was)->option->kind == OPTION_GROUPS) {
                lists_compare(d, path, was, is);
        } else if (was && is && is_option_group(was) != is_option_group(is)) {
                settings_compare(d, path, was, NULL);
                settings_compare(d, path, NULL, is);
        } else if (is_option_group(is ? is : was)) {
                groups_compare(d, path, was, is);
        } else {
                values_compare(d, path, was, is);
        }
}

/* ---- People, territories and groups ---- */

static Text cell_text(const Differ *d, Text cell)
{
        return cell.len > 0 ? value_text(d, &(Setting){ .type = SETTING_TEXT, .text = cell }) : TEXT_NONE;
}

static Text row_text(const Differ *d, const ListTable *table, const Text *row)
{
        Buffer b = buffer_in(d->arena);
        for (size_t i = 1; row && i < table->column_count; i++)
                if (row[i].len > 0)
                        buffer_putf(&b, "%s %s = %s;", b.len > 0 ? "" : "{", table->columns[i].data,
                                    cell_text(d, row[i]).data);
        buffer_put(&b, b.len > 0 ? TEXT(" }") : TEXT("{ }"));
        return row ? buffer_text(&b) : TEXT_NONE;
}

static void rows_compare(Differ *d, ListId list, const ListTable *table, const Text *was, const Text *is)
{
        must(was || is);
        const Text path = path_with_index(d, text_from(list_name(list)), is ? is[0] : was[0]);
        if (!was || !is)
                edit_add(d, (ConfigEdit){ list_name(list), path, row_text(d, table, was), row_text(d, table, is) });
        for (size_t i = 1; was && is && i < table->column_count; i++)
                if (!text_equal(was[i], is[i]))
                        edit_add(d, (ConfigEdit){ list_name(list), path_join(d, path, table->columns[i]),
                                                  cell_text(d, was[i]), cell_text(d, is[i]) });
}

/* Returns the rows of `table` that `other` does not have. Both tables must be sorted by their first column. */
static ListTable rows_only_in(const Differ *d, const ListTable *table, const ListTable *other)
{
        ListTable only = { table->columns, table->column_count, arena_array(d->arena, const Text *, table->count + 1) };
        for (size_t i = 0, first = 0; i < table->count; i++) {
                const Text *row = table->rows[i];
                size_t same = 0;
                while (first < other->count && text_compare(other->rows[first][0], row[0]) < 0)
                        first++;
                for (size_t j = first;
                     j < other->count && same < only.column_count && text_equal(other->rows[j][0], row[0]); j++)
                        for (same = 1; same < only.column_count && text_equal(other->rows[j][same], row[same]);)
                                same++;
                if (same < only.column_count)
                        only.rows[only.count++] = row;
        }
        return only;
}

static void tables_compare(Differ *d, ListId list, const ListTable *before, const ListTable *next)
{
        /* A lookup may have added columns to one of them. */
        ListTable old = *before, new = *next;
        old.column_count = new.column_count = MIN_OF(before->column_count, next->column_count);
        const ListTable was = rows_only_in(d, &old, &new), is = rows_only_in(d, &new, &old);
        size_t i = 0, j = 0;
        while ((i < was.count || j < is.count) && d->budget_bytes >= EDIT_MEMORY_BYTES) {
                const int order = i == was.count ? 1 : j == is.count ? -1 : text_compare(was.rows[i][0], is.rows[j][0]);
                rows_compare(d, list, &new, order <= 0 ? was.rows[i] : NULL, order >= 0 ? is.rows[j] : NULL);
                i += order <= 0;
                j += order >= 0;
        }
        if (i < was.count || j < is.count)
                edit_append(d, (ConfigEdit){ list_name(list), text_from(list_name(list)),
                                             arena_textf(d->arena, "%zu more old rows", was.count - i),
                                             arena_textf(d->arena, "%zu more new rows", is.count - j), NOT_LISTED });
}

/* ---- Other files ---- */

static Text checksum_text(const Differ *d, const ConfigFile *file)
{
        return file ? arena_textf(d->arena, "checksum %08x", (unsigned)(file->hash ^ file->hash >> 32)) : TEXT_NONE;
}

static void files_compare(Differ *d, const ConfigFile *before, const ConfigFile *next)
{
        for (const ConfigFile *is = next; is; is = is->next) {
                const ConfigFile *was = config_file_find(before, is->name);
                if (!was || was->hash != is->hash)
                        edit_add(d, (ConfigEdit){ "file", path_with_index(d, TEXT("file"), is->name),
                                                  checksum_text(d, was), checksum_text(d, is) });
        }
        for (const ConfigFile *was = before; was; was = was->next)
                if (!config_file_find(next, was->name))
                        edit_add(d, (ConfigEdit){ "file", path_with_index(d, TEXT("file"), was->name),
                                                  checksum_text(d, was) });
}

ConfigDiff config_diff(const Config *before, const Config *next, Arena *arena)
{
        const size_t available = memory_available() / 2; /* The rest is for the plan's details and its preview. */
        Differ d = { arena, MAX_OF(available, (size_t)EDITS_ALWAYS_LISTED * EDIT_MEMORY_BYTES) };
        groups_compare(&d, TEXT(""), before->tree->main, next->tree->main);
        for (Section i = 0; i < SECTION_MAX; i++)
                lists_compare(&d, text_from(SECTIONS[i].one), before->tree->sections[i], next->tree->sections[i]);
        for (ListId i = 0; i < LIST_MAX; i++)
                tables_compare(&d, i, &before->roster.tables[i], &next->roster.tables[i]);
        files_compare(&d, before->tree->files, next->tree->files);
        if (d.unlisted > 0)
                edit_append(&d, (ConfigEdit){ "file", TEXT("more changes"), TEXT_NONE,
                                              arena_textf(arena, "%zu", d.unlisted), NOT_LISTED });
        return d.diff;
}

/* ---- Output ---- */

void config_diff_put(const ConfigDiff *diff, Buffer *b)
{
        for (const ConfigEdit *e = diff->edits; e < diff->edits + diff->count; e++) {
                if (!e->old.data || !e->new.data)
                        buffer_putf(b, "%c %s = %s", e->new.data ? '+' : '-', e->path.data,
                                    e->new.data ? e->new.data : e->old.data);
                else if (text_equal(e->old, e->new))
                        buffer_putf(b, "~ %s = %s (the hidden value changed)", e->path.data, e->new.data);
                else
                        buffer_putf(b, "~ %s = %s -> %s", e->path.data, e->old.data, e->new.data);
                buffer_putf(b, e->note ? " (%s)\n" : "\n", e->note);
        }
}

void config_diff_write(const ConfigDiff *diff, JsonWriter *w)
{
        json_open(w, '[');
        for (const ConfigEdit *e = diff->edits; e < diff->edits + diff->count; e++)
                json_object(w, J_WORD("option", e->option), J_TEXT("path", e->path), J_TEXT("old", e->old),
                            J_TEXT("new", e->new), J_WORD("note", e->note));
        json_close(w, ']');
}
