#include "values/account_name.h"

#include <unictype.h>

#include "base/buffer.h"
#include "base/json.h"
#include "text/fold.h"
#include "text/typography.h"
#include "values/placeholder.h"

Text account_name_tidy(Text name, Arena *arena)
{
        Buffer b = buffer_in(arena);
        bool has_gap = false;
        while (name.len > 0) {
                const Character c = text_next(&name);
                const bool is_space = uc_is_property_white_space(c.code);
                if (!is_space && has_gap && b.len > 0)
                        buffer_put_char(&b, ' ');
                if (!is_space)
                        buffer_put(&b, c.bytes);
                has_gap = is_space;
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

static Text name_normalize(Text name, Arena *scratch)
{
        /* A name that needs no normalisation has no other white space than single spaces. */
        const Text normal = typography_normalize(scratch, name);
        return normal.data == name.data ? text_trim(name) : account_name_tidy(normal, scratch);
}

static int64_t normal_name_hash(Text name, Arena *scratch)
{
        return name.len > 0 ? (int64_t)(text_hash(text_fold(scratch, name)) >> 11) : 0;
}

int64_t account_name_hash(Text name, Arena *scratch)
{
        return normal_name_hash(name_normalize(name, scratch), scratch);
}

int64_t account_key(Text name, Arena *scratch)
{
        name = name_normalize(name, scratch);
        return name.len == 0 || placeholder_is_identity(name) ? 0 : normal_name_hash(name, scratch);
}

Text account_name_in(Text fields, Arena *arena)
{
        const JsonValue *root;
        if (!fields.data || json_read_in(arena, fields, &root) != JSON_FAULT_NONE)
                return TEXT_NONE;
        return account_name_tidy(json_text(json_get(root, TEXT("account"))), arena);
}
