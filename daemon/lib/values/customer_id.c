#include "values/customer_id.h"

bool customer_is_address(Text id)
{
        return id.len >= 3 && memchr(id.data + 1, '@', id.len - 2);
}

bool customer_equal(Text a, Text b)
{
        if (a.len != b.len || !customer_is_address(a))
                return text_equal(a, b);
        for (size_t i = 0; i < a.len; i++)
                if (char_lower(a.data[i]) != char_lower(b.data[i]))
                        return false;
        return true;
}

uint64_t customer_key_hash(Text id)
{
        char lower[320]; /* No valid email address is longer. */
        if (id.len > sizeof(lower) || !customer_is_address(id))
                return text_hash(id);
        for (size_t i = 0; i < id.len; i++)
                lower[i] = char_lower(id.data[i]);
        return text_hash((Text){ lower, id.len });
}

Text customer_key(Arena *arena, Text id)
{
        return customer_is_address(id) ? arena_lower(arena, id) : id;
}
