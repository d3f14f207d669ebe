#include "text/unaccent.h"

#include <unictype.h>
#include <uninorm.h>

#include "base/buffer.h"
#include "text/fold.h"

enum {
        ARABIC_TEH_MARBUTA = 0x629,
        ARABIC_TATWEEL = 0x640,
        ARABIC_HEH = 0x647,
        ARABIC_ALEF_MAKSURA = 0x649,
        ARABIC_YEH = 0x64a,
};

Text text_unaccent(Text text, Arena *arena)
{
        Text folded = text_fold(arena, text);
        if (text_characters(folded) == folded.len) /* ASCII text has no accents. */
                return arena_text(arena, folded);
        size_t len = folded.len * FOLD_GROWTH + 1;
        uint8_t *room = arena_alloc(arena, len);
        Text rest = { (const char *)u8_normalize(UNINORM_NFD, (const uint8_t *)folded.data, folded.len, room, &len),
                      len };
        must(rest.data == (const char *)room);
        Buffer b = buffer_in(arena);
        while (rest.len > 0) {
                uint32_t code = text_next(&rest).code;
                if (uc_combining_class(code) != 0 || code == ARABIC_TATWEEL)
                        continue;
                if (code == ARABIC_ALEF_MAKSURA)
                        code = ARABIC_YEH;
                else if (code == ARABIC_TEH_MARBUTA)
                        code = ARABIC_HEH;
                buffer_put_character(&b, code);
        }
        return buffer_text(&b);
}
