#include "init_secret.h"

#include <stdio.h>
#include <unistd.h>

#include "base/base64.h"
#include "base/hex.h"
#include "files/file.h"

enum {
        SECRET_FILE_BYTES_MAX = 16384
};

bool init_secret_read(Request *q, Text path, Text *ret)
{
        if (!path.data)
                return true;
        if (text_is(path, "-")) {
                char *data = arena_alloc(q->arena, SECRET_FILE_BYTES_MAX + 1);
                *ret = (Text){ data, fread(data, 1, SECRET_FILE_BYTES_MAX, stdin) };
                return feof(stdin) ||
                       request_fail(q, ERROR_REFUSED, "could not read the secret; it must be shorter than %d bytes",
                                    SECRET_FILE_BYTES_MAX);
        }
        int r = file_read(q->arena, path.data, SECRET_FILE_BYTES_MAX, ret);
        return r >= 0 || request_fail(q, ERROR_NOT_FOUND, "could not read \"%s\": %s", path.data,
                                      file_error_text(q->arena, r, SECRET_FILE_BYTES_MAX));
}

Text init_secret_make(Arena *arena, const char *base64_prefix)
{
        char bytes[24];
        must(getentropy(bytes, sizeof(bytes)) == 0);
        if (!base64_prefix)
                return hex_text((Text){ bytes, sizeof(bytes) }, arena);
        Buffer b = buffer_in(arena);
        buffer_put(&b, text_from(base64_prefix));
        base64_put(&b, (Text){ bytes, sizeof(bytes) });
        return buffer_text(&b);
}
