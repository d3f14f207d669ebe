#include "format/record_file.h"

#include "frame.h"

enum {
        SNIFFED_BYTES = 256
};

/* Returns the offset after the text's first JSON object or array. Returns 0 if it is not closed, or a line ends
 * inside a string. */
static size_t object_or_array_end(Text text)
{
        static const bool MATTERS[256] = {
                ['\n'] = 1, ['\\'] = 1, ['"'] = 1, ['{'] = 1, ['}'] = 1, ['['] = 1, [']'] = 1
        };
        size_t depth = 0;
        bool is_string = false;
        for (size_t i = 0; i < text.len; i++) {
                char c = text.data[i];
                if (!MATTERS[(uint8_t)c])
                        continue;
                if (is_string && c == '\n')
                        return 0;
                if (is_string && c == '\\')
                        i++;
                else if (c == '"')
                        is_string = !is_string;
                else if (!is_string && (c == '{' || c == '['))
                        depth++;
                else if (!is_string && (c == '}' || c == ']') && --depth == 0)
                        return i + 1;
        }
        return 0;
}

/* A malformed value extends to the next line that begins with "{". */
bool json_text_next_value(Text *rest, Text *ret)
{
        while (rest->len > 0 && strchr(" \t\r\n,]", rest->data[0]))
                *rest = text_from_offset(*rest, 1);
        if (rest->len == 0)
                return false;
        bool is_value = rest->data[0] == '{' || rest->data[0] == '[';
        size_t bytes = is_value ? object_or_array_end(*rest) : 0;
        if (bytes == 0) {
                const char *next = memmem(rest->data, rest->len, is_value ? "\n{" : "\n", is_value ? 2 : 1);
                bytes = next ? (size_t)(next - rest->data) : rest->len;
        }
        *ret = text_trim((Text){ rest->data, bytes });
        *rest = text_from_offset(*rest, bytes);
        return true;
}

static Text bom_and_opening_bracket_skip(Text input)
{
        input = text_without_bom(input);
        Text inner = text_trim(input);
        return text_starts(inner, TEXT("[")) ? text_from_offset(input, (size_t)(inner.data - input.data) + 1) : input;
}

/* Prefixes, lengths and field tags show up as control characters. UTF-16 and gzip contain such bytes too, so they
 * are excluded. */
bool record_file_is_binary(Text bytes)
{
        static const char *const OTHER_STARTS[] = { "{", "[", "\xff\xfe", "\xfe\xff", "\xef\xbb\xbf", "\x1f\x8b" };
        for (size_t i = 0; i < COUNT_OF(OTHER_STARTS); i++)
                if (text_starts(bytes, text_from(OTHER_STARTS[i])))
                        return false;
        for (size_t i = 0; i < MIN_OF(bytes.len, (size_t)SNIFFED_BYTES); i++)
                if ((uint8_t)bytes.data[i] < ' ' && !memchr("\t\r\n", bytes.data[i], 3))
                        return true;
        return false;
}

/* Takes one record that is preceded by its length. kcat gives a tombstone the length -1. The length 0 is refused,
 * because Confluent's prefix can begin with the same bytes. */
static bool length_prefixed_next(Text *rest, Text *ret)
{
        ByteCursor in = { *rest };
        const uint64_t length = cursor_big_endian(&in, 4);
        const Text value = length == UINT32_MAX ? TEXT_NONE : cursor_bytes(&in, length);
        if (in.error || length == 0)
                return false;
        *ret = value;
        *rest = in.rest;
        return true;
}

static bool schema_prefixed_json_next(Text *rest, Text *ret)
{
        const Text json = json_unframed(*rest);
        const size_t length = json.len < rest->len ? object_or_array_end(json) : 0;
        if (length == 0)
                return false;
        *ret = (Text){ rest->data, ID_PREFIX_BYTES + length };
        *rest = text_trim(text_from_offset(json, length));
        return true;
}

static bool consists_of(Text bytes, bool (*next)(Text *rest, Text *ret))
{
        for (Text value; bytes.len > 0;)
                if (!next(&bytes, &value))
                        return false;
        return true;
}

RecordFile record_file_open(const Source *source, Text bytes)
{
        const RecordFormat *format = source->format;
        const bool has_schema = format && format->schema,
                   is_array = format && format->split && format->split->count == 0;
        if (!record_file_is_binary(bytes) && (!has_schema || begins_like_json(text_without_bom(bytes))))
                return (RecordFile){ RECORD_FILE_JSON,
                                     is_array ? text_without_bom(bytes) : bom_and_opening_bracket_skip(bytes) };
        if (consists_of(bytes, schema_prefixed_json_next))
                return (RecordFile){ RECORD_FILE_PREFIXED_JSON, bytes };
        return (RecordFile){ consists_of(bytes, length_prefixed_next) ? RECORD_FILE_LENGTHS : RECORD_FILE_SINGLE,
                             bytes };
}

bool record_file_next(RecordFile *file, Text *ret_value)
{
        if (file->rest.len == 0)
                return false;
        if (file->layout == RECORD_FILE_JSON)
                return json_text_next_value(&file->rest, ret_value);
        if (file->layout == RECORD_FILE_PREFIXED_JSON)
                return schema_prefixed_json_next(&file->rest, ret_value);
        if (file->layout == RECORD_FILE_LENGTHS)
                return length_prefixed_next(&file->rest, ret_value);
        *ret_value = file->rest;
        file->rest.len = 0;
        return true;
}
