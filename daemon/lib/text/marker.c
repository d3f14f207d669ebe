#include "text/marker.h"

#include <strings.h>

static bool marker_is_at_offset(Text text, size_t offset, Text marker)
{
        return text.len - offset >= marker.len && strncasecmp(text.data + offset, marker.data, marker.len) == 0;
}

size_t marker_prefix_length(Text text, const char *markers)
{
        for (Text rest = text_from(markers), marker; text.len > 0 && text_split(&rest, '|', &marker);)
                if (marker_is_at_offset(text, 0, marker))
                        return marker.len;
        return 0;
}

bool marker_occurs(Text text, const char *markers)
{
        for (Text rest = text_from(markers), marker; text_split(&rest, '|', &marker);)
                for (size_t offset = 0; offset < text.len; offset++)
                        if (marker_is_at_offset(text, offset, marker))
                                return true;
        return false;
}
