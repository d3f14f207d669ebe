#include "deliver/link.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "base/base64.h"
#include "base/buffer.h"
#include "deliver/token_removal.h"

enum {
        VERSION = 1,
        VERSION_WITH_ID = 2,
        MAC_BYTES = LINK_MAC_BYTES,
        SHORT_MAC_BYTES = 10, /* beside an ID in a reply address, whose local part has 64 characters at most */
        TOKEN_BYTES = 400     /* a longer one is none of ours */
};

/* So that nothing else that is ever signed with this key can pass for a link, or for the address of a reply. */
static const char LINK[] = "closedloop link", REPLY[] = "closedloop reply",
                  REPLY_WITH_ID[] = "closedloop reply 2";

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

/* --- tokens --- */

static Text id_bytes(const Link *link, size_t count)
{
        return (Text){ (const char *)link->id.bytes, count };
}

/* implied: signed, but not part of the token. */
static void mac_put(Buffer *b, Text key, const char *purpose, Text implied, size_t bytes)
{
        uint8_t mac[EVP_MAX_MD_SIZE];
        Buffer signed_bytes = buffer_in(b->arena);
        buffer_put(&signed_bytes, (Text){ purpose, strlen(purpose) + 1 });
        buffer_put(&signed_bytes, (Text){ b->data, b->len });
        buffer_put(&signed_bytes, implied);
        must(HMAC(EVP_sha256(), key.data, (int)key.len, (const uint8_t *)signed_bytes.data, signed_bytes.len, mac,
                  NULL));
        buffer_put(b, (Text){ (const char *)mac, bytes });
}

/* A team link's channel and scope are only signed, so that it is no longer than a personal link. */
static const char *purpose_of(const Link *link, Arena *arena)
{
        if (!link->team.data)
                return LINK;
        return arena_textf(arena, "closedloop team %s " TEXT_F, link->is_summary ? "summary" : "alert", TEXT_ARG(link->team)).data;
}

Text link_token(Text key, const Link *link, Arena *arena)
{
        Buffer b = buffer_in(arena);
        const int64_t number = link->case_number ?: link->sequence;
        if (link->is_stable)
                return number > 0 ? arena_textf(arena, "%lld", (long long)number) : TEXT("");
        must(!text_is_empty(key));
        buffer_put_char(&b, id_is_set(link->id) ? VERSION_WITH_ID : VERSION);
        number_put(&b, link->until.us / SPAN_MINUTE.us);
        number_put(&b, link->case_number);
        number_put(&b, link->sequence);
        if (id_is_set(link->id))
                buffer_put(&b, id_bytes(link, sizeof(link->id.bytes)));
        buffer_put(&b, link_holder(link));
        mac_put(&b, key, purpose_of(link, arena), TEXT_NONE, MAC_BYTES);
        return base64url_write(buffer_text(&b), arena);
}

static bool has_page(const WebAccess *web)
{
        return web->url.data && !text_is_empty(web->key.value);
}

Text link_page_url(const WebAccess *web, const Link *link, const char *page, Text query, Arena *arena)
{
        if (!has_page(web))
                return TEXT_NONE;
        Text token = link_token(web->key.value, link, arena);
        Text url = arena_textf(arena, TEXT_F "/%s/" TEXT_F TEXT_F, TEXT_ARG(web->url), page, TEXT_ARG(token), TEXT_ARG(query));
        return url.len <= LINK_BYTES_MAX ? url : TEXT_NONE;
}

Text link_url(const WebAccess *web, const Link *link, Arena *arena)
{
        const char *page = link->team.data ? "t" : link->case_number > 0 ? "c" : link->sequence > 0 ? "list" : "me";
        return link_page_url(web, link, page, TEXT(""), arena);
}

/* What it says, whoever wrote it. */
static bool fields_read(Text bytes, Link *ret)
{
        int64_t minutes, number, sequence;
        Text rest = text_from_offset(bytes, bytes.len > 0);
        if (bytes.len <= MAC_BYTES || (bytes.data[0] != VERSION && bytes.data[0] != VERSION_WITH_ID))
                return false;
        rest.len -= MAC_BYTES;
        if (!number_cut(&rest, &minutes) || !number_cut(&rest, &number) || !number_cut(&rest, &sequence))
                return false;
        const size_t id_len = bytes.data[0] == VERSION_WITH_ID ? sizeof(ret->id.bytes) : 0;
        if (minutes > WALL_NEVER.us / SPAN_MINUTE.us || sequence > INT32_MAX || rest.len < id_len)
                return false;
        *ret = (Link){ number, (int32_t)sequence, text_from_offset(rest, id_len), { minutes * SPAN_MINUTE.us } };
        memcpy(ret->id.bytes, rest.data, id_len);
        return true;
}

size_t link_holder_offset(Text bytes)
{
        /* Expiry times from 1974 to 2480 take four bytes. */
        enum { MINUTES_MIN = 1 << 21, MINUTES_MAX = 1 << 28 };
        int64_t minutes, number, sequence;
        if (bytes.len == 0 || (bytes.data[0] != VERSION && bytes.data[0] != VERSION_WITH_ID))
                return 0;
        Text rest = text_from_offset(bytes, 1);
        if (!number_cut(&rest, &minutes) || minutes < MINUTES_MIN || minutes >= MINUTES_MAX)
                return 0;
        if (!number_cut(&rest, &number) || !number_cut(&rest, &sequence))
                return 0;
        return bytes.len - rest.len + (bytes.data[0] == VERSION_WITH_ID ? sizeof((CaseId){ 0 }.bytes) : 0);
}

/* Would we have written it so? Compared as a whole, so that there is no second spelling of a link. */
static bool is_ours(Text key, const Link *link, Text token, Arena *arena)
{
        Text ours = link_token(key, link, arena);
        return ours.len == token.len && CRYPTO_memcmp(ours.data, token.data, token.len) == 0;
}

static LinkState token_read(const WebAccess *web, Text token, Text team, bool is_summary, WallTime now, Arena *arena, Link *ret)
{
        if (!has_page(web))
                return LINK_BAD;
        Link link = { .person = TEXT("") };
        Text key = web->key.value, old_key = text_is_empty(web->old_key.value) ? key : web->old_key.value;
        /* The last character may hold bits that count for nothing, so is_ours() compares the whole token. */
        bool is_token = token.len <= TOKEN_BYTES && text_is_word(token, "-_");
        bool is_read = fields_read(is_token ? base64url_read(token, arena) : TEXT(""), &link);
        link.team = team;
        link.is_summary = is_summary;
        bool is_of_key = is_ours(key, &link, token, arena), is_of_old_key = is_ours(old_key, &link, token, arena);
        if (!is_read || !(is_of_key || is_of_old_key))
                return LINK_BAD;
        *ret = link;
        return wall_before(now, link.until) ? LINK_GOOD : LINK_EXPIRED;
}

LinkState link_read(const WebAccess *web, Text token, WallTime now, Arena *arena, Link *ret)
{
        return token_read(web, token, TEXT_NONE, false, now, arena, ret);
}

Text link_renew(const WebAccess *web, Text address, const Link *fresh, Arena *arena)
{
        Text page, token;
        Link link;
        if (!text_split(&address, '/', &page) || !text_split(&address, '?', &token) ||
            link_read(web, token, WALL_NEVER, arena, &link) == LINK_BAD || !text_equal(link_holder(&link), link_holder(fresh)))
                return TEXT_NONE;
        link.until = fresh->until;
        return link_page_url(web, &link, arena_text(arena, page).data, arena_join(arena, address.data ? TEXT("?") : TEXT(""), address), arena);
}

LinkState link_read_team(const Config *config, Text token, WallTime now, Arena *arena, Link *ret)
{
        LinkState state = LINK_BAD;
        for (const Channel *channel = config->channels; channel < config->channels + config->channel_count; channel++)
                for (int is_summary = 0; is_summary < 2 && channel->is_team && state == LINK_BAD; is_summary++)
                        state = token_read(&config->web, token, channel->name, is_summary, now, arena, ret);
        return state;
}

static bool starts_with_staff_address(const WebAccess *web, Text text)
{
        const Text path = text_starts(text, web->url) ? text_from_offset(text, web->url.len) : TEXT("");
        return text_starts(path, TEXT("/")) && !text_starts(path, TEXT("/customer/"));
}

bool link_is_in_text(const Config *config, Text text, Arena *scratch)
{
        for (Text rest = text; config->web.url.data && rest.len > 0; rest = text_from_offset(rest, 1))
                if (starts_with_staff_address(&config->web, rest))
                        return true;
        return staff_tokens_remove(config, text, scratch).data != text.data;
}

void link_identify(Link *link, const Roster *roster)
{
        link->key = link_holder(link);
        const Text id = roster_id_of_key(roster, link->key);
        link->person = id.data ? id : TEXT("");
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

/* About a case: sequence, ID prefix, a button's time, short MAC. A digest's receipt or a list's bounce address:
 * case number (0), sequence, MAC. The two differ in length after the second number, since an ID starts with a small byte. */
static Text reply_tag(Text key, const Link *link, Arena *arena)
{
        Buffer b = buffer_in(arena);
        const bool has_id = id_is_set(link->id), names_id = has_id && link->case_number > 0;
        if (!names_id)
                number_put(&b, link->case_number);
        number_put(&b, link->sequence);
        if (names_id)
                buffer_put(&b, id_bytes(link, LINK_ID_PREFIX_BYTES));
        if (names_id && wall_is_set(link->issued_at))
                number_put(&b, (link->issued_at.us + 999) / 1000);
        mac_put(&b, key, has_id ? REPLY_WITH_ID : REPLY,
                arena_join(arena, id_bytes(link, has_id ? sizeof(link->id.bytes) : 0), link_holder(link)),
                names_id ? SHORT_MAC_BYTES : MAC_BYTES);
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

static Text tag_of(Text address)
{
        Text mailbox, tag;
        const bool has_tag = text_split(&address, '+', &mailbox) && text_split(&address, '@', &tag);
        return has_tag && tag.len <= TOKEN_BYTES ? tag : TEXT("");
}

bool link_address_parse(Text address, Arena *arena, Link *ret)
{
        Text rest = base32_read(tag_of(address), arena);
        int64_t first, second, ms = 0;
        if (!number_cut(&rest, &first))
                return false;
        Text mac = rest;
        if (number_cut(&mac, &second) && mac.len == MAC_BYTES && second <= INT32_MAX) {
                *ret = (Link){ .case_number = first, .sequence = (int32_t)second };
                return true;
        }
        if (first > INT32_MAX || rest.len < LINK_ID_PREFIX_BYTES + SHORT_MAC_BYTES)
                return false;
        mac = text_from_offset(rest, LINK_ID_PREFIX_BYTES);
        if (mac.len > SHORT_MAC_BYTES && (!number_cut(&mac, &ms) || ms >= WALL_NEVER.us / 1000))
                return false;
        *ret = (Link){ .sequence = (int32_t)first, .issued_at = { ms * 1000 } };
        memcpy(ret->id.bytes, rest.data, LINK_ID_PREFIX_BYTES);
        return mac.len == SHORT_MAC_BYTES && id_is_set(ret->id);
}

bool link_address_is_signed(Text key, Text address, const Link *link, Arena *arena)
{
        const Text tag = tag_of(address), ours = reply_tag(key, link, arena);
        return ours.len == tag.len && CRYPTO_memcmp(ours.data, arena_lower(arena, tag).data, tag.len) == 0;
}
