/* edition.c - a configuration as one value, for instances that share a store: every file that was read for it, and a
 * mark that is the same wherever they say the same. Secrets that are given by name are no part of it; each instance
 * reads its own. Nor is what only a restart can change, such as addresses and names: there each goes by its own file.
 *
 * The files are a line each: name and content in base64, a space between them. A folder's name ends with a slash, and so
 * does each of the names that are its content. */
#include <errno.h>
#include <stdlib.h>

#include "base/base64.h"
#include "config/loader.h"
#include "config/shipped.h"

struct SeenFile {
        SeenFile *next;
        Text name, content;
};

int edition_file(Text files, Text name, Arena *arena, Text *ret)
{
        Buffer head = buffer_in(arena);
        base64_put(&head, name);
        buffer_put_char(&head, ' ');
        for (Text line; text_split(&files, '\n', &line);)
                if (text_starts(line, buffer_text(&head))) {
                        Text content = base64_read(text_from_offset(line, head.len), arena);
                        *ret = arena_text(arena, content.data ? content : TEXT(""));
                        return 0;
                }
        return -ENOENT;
}

void loader_note(Loader *l, Text name, Text content)
{
        SeenFile *file = arena_new_of(l->scratch, SeenFile);
        *file = (SeenFile){ l->seen, name, content };
        l->seen = file;
        l->config->files_hash += text_hash(content);
}

const ConfigFile *config_file_find(const ConfigFile *first, Text name)
{
        while (first && !text_equal(first->name, name))
                first = first->next;
        return first;
}

void loader_remember_file(Loader *l, Text name, Text content)
{
        if (!l->tree || config_file_find(l->tree->files, name))
                return;
        for (ListId i = 0; i < LIST_MAX; i++)
                if (text_equal(name, setting_text(l->tree->main, list_name(i))))
                        return;
        ConfigFile *file = arena_new_of(l->arena, ConfigFile);
        *file = (ConfigFile){ l->tree->files, arena_text(l->arena, name), text_hash(content) };
        l->tree->files = file;
}

static int own_file_read(const Loader *l, Arena *arena, Text name, size_t bytes_max, Text *ret)
{
        for (const AddedFile *file = l->purpose.added; file; file = file->next)
                if (text_equal(file->name, name)) {
                        *ret = arena_text(arena, file->content);
                        return 0;
                }
        return file_read(arena, loader_path(l, name).data, bytes_max, ret);
}

int loader_read(Loader *l, Arena *arena, Text name, size_t bytes_max, Text *ret)
{
        Text kept_as = text_equal(name, l->main_file) ? TEXT("") : name; /* each may call it what it likes */
        (void)loader_charge_to(l, name);
        int r = l->purpose.own ? edition_file(l->purpose.edition.files, kept_as, arena, ret)
                               : own_file_read(l, arena, name, bytes_max, ret);
        if (r == -ENOENT && !l->purpose.own && text_starts(name, TEXT("holidays/")))
                r = shipped_file_read(arena, name, bytes_max, ret);
        if (r >= 0 && !l->purpose.own)
                loader_note(l, kept_as, *ret);
        if (r >= 0)
                loader_remember_file(l, name, *ret);
        return r;
}

static int edition_folder(Loader *l, Text kept_as, FolderList *ret)
{
        FolderList list = { 0 };
        size_t capacity = 0;
        Text names, name;
        int r = edition_file(l->purpose.edition.files, kept_as, l->scratch, &names);
        if (r < 0)
                return r;
        while (text_split(&names, '/', &name) && name.len > 0) {
                list.names = arena_grow(l->scratch, list.names, list.count, &capacity, sizeof(Text));
                list.names[list.count++] = arena_text(l->scratch, name);
        }
        *ret = list;
        return 0;
}

/* `prefix` is the folder's name with a slash. An added file also adds its folder. */
static int own_folder_list(const Loader *l, Text name, Text prefix, FolderList *ret)
{
        FolderList list = { 0 };
        int r = folder_list(l->scratch, loader_path(l, name).data, &list);
        for (const AddedFile *file = l->purpose.added; file && (r >= 0 || r == -ENOENT); file = file->next) {
                if (!text_starts(file->name, prefix))
                        continue;
                Text *names = arena_array(l->scratch, Text, list.count + 1);
                for (size_t i = 0; i < list.count; i++)
                        names[i] = list.names[i];
                names[list.count] = text_from_offset(file->name, prefix.len);
                list = (FolderList){ names, list.count + 1 };
                qsort(list.names, list.count, sizeof(Text), text_order);
                r = 0;
        }
        if (r >= 0)
                *ret = list;
        return r;
}

int loader_list(Loader *l, Text name, FolderList *ret)
{
        Text kept_as = arena_join(l->scratch, name, TEXT("/"));
        if (l->purpose.own)
                return edition_folder(l, kept_as, ret);
        int r = own_folder_list(l, name, kept_as, ret);
        if (r < 0)
                return r;
        Buffer names = buffer_in(l->scratch);
        for (size_t i = 0; i < ret->count; i++)
                buffer_putf(&names, TEXT_F "/", TEXT_ARG(ret->names[i]));
        loader_note(l, kept_as, buffer_text(&names));
        return 0;
}

/* ---- what is each instance's own -------------------------------------------------------------------------------- */

static const Option *option_of(const Loader *l, const Setting *group, const Setting *s)
{
        static const Option UNKNOWN;
        const Option *option =
                option_find(arena_textf(l->scratch, TEXT_F "." TEXT_F, TEXT_ARG(group->name), TEXT_ARG(s->name)).data);
        return option ? option : &UNKNOWN;
}

/* Of a row of settings, those that need a restart or those that do not. */
static void group_take(const Loader *l, Setting *group, Setting *first, bool needs_restart)
{
        for (Setting *s = first, *next; s; s = next) {
                next = s->next;
                if (option_of(l, group, s)->needs_restart == needs_restart)
                        setting_append(group, s);
        }
}

static void own_graft(Loader *l)
{
        Setting *own;
        Text content;
        must(edition_file(l->purpose.own->edition.files, TEXT(""), l->arena, &content) >= 0);
        must(setting_read(l->arena, l->main_file, content, l->report, &own) >= 0);
        for (const Option *o = OPTIONS; o < OPTIONS + OPTION_COUNT; o++) {
                if (o->kind != OPTION_GROUP || !o->needs_restart)
                        continue;
                Setting *group = setting_child(l->tree->main, o->path), *ours = setting_child(own, o->path);
                if (!group && o->fallback)
                        group = setting_add(l->arena, l->tree->main, text_from(o->path), SETTING_GROUP);
                if (!group)
                        continue;
                group->last = NULL;
                group_take(l, group, steal(group->first), false);
                group_take(l, group, ours ? ours->first : NULL, true);
        }
}

/* ---- the mark --------------------------------------------------------------------------------------------------- */

static uint64_t setting_mark(const Loader *l, const Setting *s)
{
        Buffer b = buffer_in(l->scratch);
        buffer_put(&b, s->parent ? s->parent->name : TEXT_NONE);
        setting_write(s, false, 1, &b);
        return text_hash(buffer_text(&b));
}

/* Of what is said, without comments, layout and defaults, which another version may have more of. */
static uint64_t tree_mark(const Loader *l)
{
        uint64_t mark = 0;
        for (const Setting *group = l->tree->main->first; group; group = group->next) {
                const Option *option = option_find(arena_text(l->scratch, group->name).data);
                if (!option || !option->needs_restart || group->type != SETTING_GROUP) {
                        mark += setting_mark(l, group);
                        continue;
                }
                for (const Setting *s = group->first; s; s = s->next)
                        if (!option_of(l, group, s)->needs_restart || option_of(l, group, s)->is_of_all)
                                mark += setting_mark(l, s);
        }
        for (Section i = 0; i < SECTION_MAX; i++)
                mark += setting_mark(l, l->tree->sections[i]);
        return mark;
}

void edition_begin(Loader *l)
{
        if (l->purpose.own)
                own_graft(l);
        else if (setting_child(setting_child(l->tree->main, "store"), "postgresql"))
                l->mark = tree_mark(l);
        l->seen_for_tree = l->seen;
        l->tree->files = NULL;
}

static size_t edition_bytes(const Loader *l)
{
        size_t bytes = 1;
        for (const SeenFile *file = l->seen; file; file = file->next)
                bytes += (file->name.len + 2) / 3 * 4 + (file->content.len + 2) / 3 * 4 + strlen(" \n");
        return bytes;
}

static bool has_inactive_person(const Loader *l)
{
        for (size_t i = 0; i < l->config->roster.person_count; i++)
                if (l->person_rows[i].is_inactive)
                        return true;
        return false;
}

static void edition_make(Loader *l)
{
        Buffer b = buffer_in(l->arena);
        bool is_of_tree = false;
        (void)loader_charge_to(l, TEXT_NONE); /* all files have their share in it */
        (void)buffer_room(&b, edition_bytes(l));
        for (const SeenFile *file = l->seen; file; file = file->next) {
                const size_t start = b.len;
                base64_put(&b, file->name);
                buffer_put_char(&b, ' ');
                base64_put(&b, file->content);
                buffer_put_char(&b, '\n');
                is_of_tree |= file == l->seen_for_tree;
                if (!is_of_tree && !text_ends(file->name, TEXT("/")))
                        l->mark += text_hash(text_from_offset(buffer_text(&b), start));
        }
        /* The stored edition may have the same files but other people: see known_people_ignore_status(). */
        l->mark += has_inactive_person(l) ? text_hash(TEXT("inactive")) : 0;
        l->config->edition =
                (Edition){ arena_textf(l->arena, "%012llx", (unsigned long long)((l->mark ^ l->mark << 48) >> 16)),
                           buffer_text(&b) };
}

void edition_end(Loader *l)
{
        if (l->purpose.own)
                l->config->edition.mark = arena_text(l->arena, l->purpose.edition.mark);
        else if (l->config->postgresql.conninfo.data)
                edition_make(l);
}
