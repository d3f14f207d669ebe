#include "deliver/link.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "base/base64.h"
#include "base/buffer.h"

enum {
        VERSION = 1,
        MAC_BYTES = 16,   /* of 32: 128 bits that nobody guesses, and a shorter link */
        TOKEN_BYTES = 400 /* a longer one is none of ours */
};

/* So that nothing else that is ever signed with this key can pass for a link, or for the address of a reply. */
static const char LINK[] = "closedloop link", REPLY[] = "closedloop reply";

/* --- numbers --- */

/* Seven bits a byte, the lowest first; the highest bit says that more follow. */
static void number_put(Buffer *b, int64_t number)
{
        uint64_t rest = (uint64_t)number;
        for (; rest > 0x7f; rest >>= 7)
                buffer_put_char(b, (char)(0x80 | (rest & 0x7f)));
        buffer_put_char(b, (char)rest);
}

static bool number_cut(Text *rest, int64_t *ret)
{
        uint64_t number = 0;
        for (unsigned shift = 0; rest->len > 0 && shift < 63; shift += 7) {
                unsigned char byte = (unsigned char)rest->data[0];
                *rest = text_from_offset(*rest, 1);
                number |= (uint64_t)(byte & 0x7f) << shift;
                if (byte < 0x80) {
                        *ret = (int64_t)number;
                        return true;
                }
        }
        return false;
}

/* --- base64url --- */

/* Of the same length: RFC 4648, section 5. */
static Text signs_change(Text text, const char *from, const char *to, Arena *arena)
{
        Text changed = arena_text(arena, text);
        for (size_t i = 0; i < changed.len; i++)
                for (size_t j = 0; j < 2; j++)
                        if (text.data[i] == from[j])
                                *(char *)(uintptr_t)(changed.data + i) = to[j];
        return changed;
}

static Text base64url_write(Text bytes, Arena *arena)
{
        Buffer b = buffer_in(arena);
        base64_put(&b, bytes);
        b.len = (bytes.len * 4 + 2) / 3; /* without the padding */
        return signs_change(buffer_text(&b), "+/", "-_", arena);
}

/* Empty if it is none. Its last character may hold bits that count for nothing: see link_read(). */
static Text base64url_read(Text text, Arena *arena)
{
        if (text.len > TOKEN_BYTES || !text_is_word(text, "-_"))
                return TEXT("");
        return base64_read(signs_change(text, "-_", "+/", arena), arena);
}

/* --- tokens --- */

static void mac_put(Buffer *b, Text key, const char *purpose, Text person)
{
        uint8_t mac[EVP_MAX_MD_SIZE];
        Buffer signed_bytes = buffer_in(b->arena);
        buffer_put(&signed_bytes, (Text){ purpose, strlen(purpose) + 1 });
        buffer_put(&signed_bytes, (Text){ b->data, b->len });
        buffer_put(&signed_bytes, person);
        must(HMAC(EVP_sha256(), key.data, (int)key.len, (const uint8_t *)signed_bytes.data, signed_bytes.len, mac,
                  NULL));
        buffer_put(b, (Text){ (const char *)mac, MAC_BYTES });
}

Text link_token(Text key, const Link *link, Arena *arena)
{
        Buffer b = buffer_in(arena);
        must(!text_is_empty(key));
        buffer_put_char(&b, VERSION);
        number_put(&b, link->until.us / SPAN_MINUTE.us);
        number_put(&b, link->case_number);
        number_put(&b, link->sequence);
        buffer_put(&b, link->person);
        mac_put(&b, key, LINK, TEXT_NONE);
        return base64url_write(buffer_text(&b), arena);
}

static bool has_page(const WebAccess *web)
{
        return web->url.data && !text_is_empty(web->key.value);
}

Text link_url(const WebAccess *web, const Link *link, Arena *arena)
{
        if (!has_page(web))
                return TEXT_NONE;
        Text token = link_token(web->key.value, link, arena);
        Text url = arena_textf(arena, TEXT_F "/%s/" TEXT_F, TEXT_ARG(web->url),
                               link->case_number > 0 ? "c"
                               : link->sequence > 0  ? "list"
                                                     : "me",
                               TEXT_ARG(token));
        return url.len <= LINK_BYTES_MAX ? url : TEXT_NONE;
}

/* What it says, whoever wrote it. */
static bool fields_read(Text bytes, Link *ret)
{
        int64_t minutes, number, sequence;
        Text rest = text_from_offset(bytes, bytes.len > 0);
        if (bytes.len <= MAC_BYTES || bytes.data[0] != VERSION)
                return false;
        rest.len -= MAC_BYTES;
        if (!number_cut(&rest, &minutes) || !number_cut(&rest, &number) || !number_cut(&rest, &sequence))
                return false;
        if (minutes > WALL_NEVER.us / SPAN_MINUTE.us || sequence > INT32_MAX)
                return false;
        *ret = (Link){ number, (int32_t)sequence, rest, { minutes * SPAN_MINUTE.us } };
        return true;
}

/* Would we have written it so? Compared as a whole, so that there is no second spelling of a link. */
static bool is_ours(Text key, const Link *link, Text token, Arena *arena)
{
        Text ours = link_token(key, link, arena);
        return ours.len == token.len && CRYPTO_memcmp(ours.data, token.data, token.len) == 0;
}

LinkState link_read(const WebAccess *web, Text token, WallTime now, Arena *arena, Link *ret)
{
        if (!has_page(web))
                return LINK_BAD;
        Link link = { .person = TEXT("") };
        Text key = web->key.value, old_key = text_is_empty(web->old_key.value) ? key : web->old_key.value;
        bool is_read = fields_read(base64url_read(token, arena), &link);
        bool is_of_key = is_ours(key, &link, token, arena), is_of_old_key = is_ours(old_key, &link, token, arena);
        if (!is_read || !(is_of_key || is_of_old_key))
                return LINK_BAD;
        *ret = link;
        return wall_before(now, link.until) ? LINK_GOOD : LINK_EXPIRED;
}

/* --- addresses of replies --- */

static const char BASE32[] = "abcdefghijklmnopqrstuvwxyz234567"; /* RFC 4648, small: some mail servers write all so */

static Text base32_write(Text bytes, Arena *arena)
{
        Buffer b = buffer_in(arena);
        unsigned bits = 0, count = 0;
        for (size_t i = 0; i < bytes.len; i++) {
                bits = bits << 8 | (uint8_t)bytes.data[i];
                for (count += 8; count >= 5; count -= 5)
                        buffer_put_char(&b, BASE32[bits >> (count - 5) & 31]);
        }
        if (count > 0)
                buffer_put_char(&b, BASE32[bits << (5 - count) & 31]);
        return buffer_text(&b);
}

static Text base32_read(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        unsigned bits = 0, count = 0;
        for (size_t i = 0; i < text.len; i++) {
                const char *at = text.data[i] ? strchr(BASE32, text.data[i] | 32) : NULL;
                if (!at)
                        return TEXT("");
                bits = bits << 5 | (unsigned)(at - BASE32);
                count += 5;
                if (count >= 8) {
                        count -= 8;
                        buffer_put_char(&b, (char)(bits >> count));
                }
        }
        return buffer_text(&b);
}

static Text reply_tag(Text key, const Link *link, Arena *arena)
{
        Buffer b = buffer_in(arena);
        number_put(&b, link->case_number);
        number_put(&b, link->sequence);
        mac_put(&b, key, REPLY, link->person);
        return base32_write(buffer_text(&b), arena);
}

Text link_address(Text key, Text mailbox, const Link *link, Arena *arena)
{
        const char *at = memchr(mailbox.data, '@', mailbox.len);
        must(at != NULL);
        return arena_textf(arena, "%.*s+" TEXT_F "%s", (int)(at - mailbox.data), mailbox.data,
                           TEXT_ARG(reply_tag(key, link, arena)),
                           arena_text(arena, text_from_offset(mailbox, (size_t)(at - mailbox.data))).data);
}

Text link_button(Text key, const Link *link, Arena *arena)
{
        return arena_textf(arena, "+" TEXT_F, TEXT_ARG(reply_tag(key, link, arena)));
}

bool link_address_read(Text key, Text address, Text person, Arena *arena, Link *ret)
{
        Text rest = address, mailbox, tag;
        int64_t number, sequence;
        if (!text_split(&rest, '+', &mailbox) || !text_split(&rest, '@', &tag) || tag.len > TOKEN_BYTES)
                return false;
        Text bytes = base32_read(tag, arena);
        if (!number_cut(&bytes, &number) || !number_cut(&bytes, &sequence) || sequence > INT32_MAX)
                return false;
        const Link link = { .case_number = number, .sequence = (int32_t)sequence, .person = person };
        Text ours = reply_tag(key, &link, arena);
        if (ours.len != tag.len || CRYPTO_memcmp(ours.data, arena_lower(arena, tag).data, tag.len) != 0)
                return false;
        *ret = link;
        return true;
}
