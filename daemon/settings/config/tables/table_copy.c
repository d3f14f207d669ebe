#include "config/table_copy.h"

enum {
        TABLE_BYTES_MAX = 64 << 20
};

Text table_copy_name(Text file, const Text *headings, size_t heading_count, Arena *arena)
{
        uint64_t hash = text_hash(file);
        for (size_t i = 0; i < heading_count; i++)
                hash = hash * 31 + text_hash(headings[i]);
        return arena_textf(arena, TABLE_COPY_PREFIX "%016llx.txt", (unsigned long long)hash);
}

Text table_copy_find(const TableCopy *first, Text name)
{
        while (first && !text_equal(first->name, name))
                first = first->next;
        return first ? first->content : TEXT_NONE;
}

Text loader_table_read(Loader *l, const Setting *file, Text copy_name)
{
        (void)loader_charge_to(l, file->text);
        Text content = table_copy_find(l->purpose.copies, copy_name);
        if (content.data)
                return content;

        const int r = l->purpose.own
                              ? edition_file(l->purpose.edition.files, copy_name, l->scratch, &content)
                              : file_read(l->scratch, loader_path(l, file->text).data, TABLE_BYTES_MAX, &content);
        if (r < 0) {
                setting_error(l, file, TEXT_F ": %s could not be read: %s", TEXT_ARG(setting_key(l, file)),
                              quoted(l, file->text), file_error_text(l->scratch, r, TABLE_BYTES_MAX));
                return TEXT_NONE;
        }
        return content;
}

bool loader_copy_add(Loader *l, Text copy_name, Text content)
{
        if (table_copy_find(l->config->table_copies, copy_name).data)
                return false;
        TableCopy *copy = arena_new_of(l->arena, TableCopy);
        *copy = (TableCopy){ l->config->table_copies, copy_name, content };
        l->config->table_copies = copy;
        return true;
}

void loader_table_keep(Loader *l, Text file, Text copy_name, Text content)
{
        if (!loader_copy_add(l, copy_name, content))
                return;
        if (!l->purpose.own)
                loader_note(l, copy_name, content);
        loader_remember_file(l, file, content);
}
