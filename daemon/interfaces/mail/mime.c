#include "mime.h"

#include "base/base64.h"
#include "base/buffer.h"
#include "base/encoding.h"
#include "decode.h"
#include "deliver/smime.h"
#include "html.h"
#include "line_breaks.h"
#include "mail/form_data.h"

typedef struct PartReader {
        Arena *arena;
        MailBody *body;
        size_t count;
} PartReader;

static Text part_read(PartReader *reader, const MailHeaders *headers, Text body, unsigned depth);

static Text transfer_read(const MailHeaders *headers, Text body, Arena *arena)
{
        Text way = header_word(header_find(headers, "Content-Transfer-Encoding"), arena);
        return text_is(way, "base64")             ? base64_read(body, arena)
               : text_is(way, "quoted-printable") ? quoted_printable_read(body, false, arena)
                                                  : body;
}

/* --- text --- */

/* Lines that end in a space go on in the next; a first space protects a line and is none of it. The "-- " of a signature
 * is a line of its own. */
static Text flowed_read(Text text, bool is_space_extra, Arena *arena)
{
        Buffer b = buffer_in(arena);
        Text line;
        while (text_split(&text, '\n', &line)) {
                if (text_starts(line, TEXT(" ")))
                        line = text_from_offset(line, 1);
                bool goes_on = text_ends(line, TEXT(" ")) && !text_is(line, "-- ") && !text_starts(line, TEXT(">")) &&
                               !text_starts(text, TEXT(">"));
                line.len -= goes_on && is_space_extra;
                buffer_put(&b, line);
                if (!goes_on && text.data)
                        buffer_put_char(&b, '\n');
        }
        return buffer_text(&b);
}

static Text words_read(const MailHeaders *headers, Text type, Text body, Arena *arena)
{
        Text value = header_find(headers, "Content-Type");
        Text bytes = transfer_read(headers, body, arena);
        Text text = text_repair(charset_read(bytes, header_parameter(value, "charset", arena), arena), arena);
        if (text_is(type, "text/html"))
                return html_read(text, arena);
        if (text_is_in_any_case(header_parameter(value, "format", arena), "flowed"))
                return flowed_read(text, text_is_in_any_case(header_parameter(value, "delsp", arena), "yes"), arena);
        return text;
}

/* --- parts --- */

/* Cuts off what stands before the next line with the boundary. False: there is none; then it is all the rest. */
static bool part_cut(Text *rest, Text boundary, Text *ret_part)
{
        Text ahead = *rest;
        const char *at;
        while (ahead.len > 0 && (at = memmem(ahead.data, ahead.len, boundary.data, boundary.len)) != NULL) {
                size_t before = (size_t)(at - rest->data), end = before + boundary.len;
                ahead = text_from_offset(*rest, end);
                if (before > 0 && at[-1] != '\n')
                        continue;
                if (ahead.len > 0 &&
                    !strchr("-\r\n \t", ahead.data[0])) /* that of a part within, which begins like it */
                        continue;
                Text line;
                *ret_part = (Text){ rest->data, before };
                bool is_last = text_starts(ahead, TEXT("--"));
                (void)text_split(&ahead, '\n', &line);
                *rest = is_last ? TEXT_NONE : ahead;
                return true;
        }
        *ret_part = *rest;
        *rest = TEXT_NONE;
        return false;
}

/* Returns the text of the next alternative, which is usually the HTML part. Its pictures are no attachments. */
static Text next_alternative_read(PartReader *reader, Text boundary, Text rest, unsigned depth)
{
        Text part;
        if (!rest.data)
                return TEXT_NONE;
        (void)part_cut(&rest, boundary, &part);
        const MailHeaders headers = headers_read(&part, reader->arena);
        MailBody ignored = {};
        PartReader apart = { .arena = reader->arena, .body = &ignored, .count = reader->count + 1 };
        const Text text = part_read(&apart, &headers, part, depth + 1);
        reader->count = apart.count;
        return text;
}

/* Of alternatives the first plain text that says something counts, else the last that does; of others all together. */
static Text parts_read(PartReader *reader, Text boundary, bool are_alternatives, Text rest, unsigned depth)
{
        Buffer b = buffer_in(reader->arena);
        Text part;
        (void)part_cut(&rest, boundary, &part); /* for programs that know no parts */
        while (rest.data && reader->count++ < PARTS_MAX) {
                (void)part_cut(&rest, boundary, &part);
                MailHeaders headers = headers_read(&part, reader->arena);
                Text text = part_read(reader, &headers, part, depth + 1);
                if (text_is_empty(text_trim(text)))
                        continue;
                if (are_alternatives)
                        b.len = 0;
                else if (b.len > 0)
                        buffer_put_char(&b, '\n');
                buffer_put(&b, text);
                Text type = header_word(header_find(&headers, "Content-Type"), reader->arena);
                if (are_alternatives && (text_is_empty(type) || text_is(type, "text/plain")))
                        return line_breaks_restore(text, next_alternative_read(reader, boundary, rest, depth), reader->arena);
        }
        return buffer_text(&b);
}

static Text file_name(const MailHeaders *headers, Arena *arena)
{
        const Text name = header_parameter(header_find(headers, "Content-Type"), "name", arena);
        return name.data ? name : header_parameter(header_find(headers, "Content-Disposition"), "filename", arena);
}

/* Gateways may replace the type with application/octet-stream. With another name, it is a signed document. */
static bool is_smime_container(Text type, Text name)
{
        if (name.data)
                return text_is_in_any_case(name, "smime.p7m");
        return text_is(type, "application/pkcs7-mime") || text_is(type, "application/x-pkcs7-mime");
}

/* These hold the mail's text: Outlook's TNEF, a message under Microsoft's rights management, and OpenPGP. */
static bool is_unreadable_container(Text type, Text name)
{
        static const char *const TYPES[] = { "application/ms-tnef", "application/vnd.ms-tnef",
                                             "application/x-microsoft-rpmsg-message", "application/pgp-encrypted" };
        return text_is_one_of(type, TYPES) || text_is_in_any_case(name, "winmail.dat");
}

static Text unreadable_part_note(PartReader *reader)
{
        reader->body->has_attachment = reader->body->has_unreadable_part = true;
        return TEXT_NONE;
}

static Text smime_read(PartReader *reader, const MailHeaders *headers, Text body, unsigned depth)
{
        Arena *arena = reader->arena;
        Text entity = depth < DEPTH_MAX ? smime_signed_content(transfer_read(headers, body, arena), arena) : TEXT_NONE;
        if (!entity.data)
                return unreadable_part_note(reader);
        const MailHeaders inner = headers_read(&entity, arena);
        return part_read(reader, &inner, entity, depth + 1);
}

/* What it says to people; other things are put into the body. */
static Text part_read(PartReader *reader, const MailHeaders *headers, Text body, unsigned depth)
{
        Arena *arena = reader->arena;
        Text value = header_find(headers, "Content-Type"), type = header_word(value, arena);
        Text boundary = header_parameter(value, "boundary", arena);
        if (text_starts(type, TEXT("multipart/")) && !text_is_empty(boundary))
                return depth >= DEPTH_MAX ? TEXT_NONE
                                          : parts_read(reader, arena_textf(arena, "--" TEXT_F, TEXT_ARG(boundary)),
                                                       text_is(type, "multipart/alternative"), body, depth);
        const Text name = file_name(headers, arena);
        if (is_smime_container(type, name))
                return smime_read(reader, headers, body, depth);
        if (is_unreadable_container(type, name))
                return unreadable_part_note(reader);
        if (text_is(type, "message/delivery-status") || text_is(type, "message/global-delivery-status"))
                reader->body->report = transfer_read(headers, body, arena);
        else if (text_is(type, "message/disposition-notification") ||
                 text_is(type, "message/global-disposition-notification"))
                reader->body->receipt = transfer_read(headers, body, arena);
        else if (text_is(type, "message/feedback-report"))
                reader->body->feedback = transfer_read(headers, body, arena);
        else if (text_is(type, "message/rfc822") || text_is(type, "text/rfc822-headers") ||
                 text_is(type, "message/global") || text_is(type, "message/global-headers"))
                reader->body->returned = transfer_read(headers, body, arena);
        else if (!text_is(header_word(header_find(headers, "Content-Disposition"), arena), "attachment") &&
                 (text_is_empty(type) || text_is(type, "text/plain") || text_is(type, "text/html") ||
                  text_starts(type, TEXT("multipart/"))))
                return words_read(headers, type, body, arena);
        else
                reader->body->has_attachment = true;
        return TEXT_NONE;
}

void body_read(const MailHeaders *headers, Text body, Arena *arena, MailBody *ret)
{
        *ret = (MailBody){ 0 };
        PartReader reader = { .arena = arena, .body = ret };
        ret->text = part_read(&reader, headers, body, 0);
}

static Text form_value_read(const MailHeaders *headers, Text part, Arena *arena)
{
        const Text bytes = transfer_read(headers, part, arena);
        const char *declared = encoding_of_content_type(header_find(headers, "Content-Type"), arena);
        return declared ? text_decode(arena, bytes, declared).text : bytes;
}

bool form_data_read(Text content_type, Text body, Arena *arena, FormDataVisitor visit, void *userdata)
{
        const Text boundary = arena_join(arena, TEXT("--"), header_parameter(content_type, "boundary", arena));
        Text part;
        bool is_whole = boundary.len > 2 && part_cut(&body, boundary, &part) && body.data;
        while (is_whole && body.data) {
                is_whole = part_cut(&body, boundary, &part);
                const MailHeaders headers = headers_read(&part, arena);
                const Text disposition = header_find(&headers, "Content-Disposition");
                const Text name = header_parameter(disposition, "name", arena);
                part.len -= text_ends(part, TEXT("\n")); /* the line end before a boundary belongs to it */
                part.len -= text_ends(part, TEXT("\r"));
                is_whole &= name.data != NULL;
                if (is_whole && !header_parameter(disposition, "filename", arena).data &&
                    !header_parameter(disposition, "filename*", arena).data)
                        visit(userdata, name, part.data ? form_value_read(&headers, part, arena) : TEXT(""));
        }
        return is_whole;
}
