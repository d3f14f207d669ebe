#include "db/dialect.h"

#include <string.h>

#include "base/buffer.h"

Text sql_in(Dialect dialect, const char *sql, Arena *arena)
{
        const char of_other = dialect == DIALECT_SQLITE ? '\002' : '\001';
        Buffer b = buffer_in(arena);
        for (char sign = '\003'; sign != '\0'; sign = *sql++) {
                size_t len = strcspn(sql, EITHER("", ""));
                if (sign != of_other)
                        buffer_put(&b, (Text){ sql, len });
                sql += len;
        }
        return buffer_text(&b);
}

bool sql_is_about_old_rows(Text sql)
{
        return text_starts(sql, TEXT("UPDATE ")) || text_starts(sql, TEXT("DELETE ")) || strstr(sql.data, "SELECT ");
}
