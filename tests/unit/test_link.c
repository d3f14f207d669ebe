#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "deliver/link.h"

#define TEST(subject, claim) static void subject##_##claim(void **state)
#define KEY "a key of thirty-two characters.."
#define OTHER_KEY "another key, of as many letters."

/* 2026-12-04 07:43 UTC */
#define UNTIL ((WallTime){ INT64_C(1796370180000000) })

static const WebAccess WEB = { .url = TEXT("https://loop.example.com"), .key = { SECRET_FILE, TEXT("k"), TEXT(KEY) } };

static int set_up(void **state)
{
        *state = arena_new(1024);
        return 0;
}

static int tear_down(void **state)
{
        *state = arena_free(*state);
        return 0;
}

static Link link_of(Text person)
{
        return (Link){ 12, 3, person, UNTIL, id_of_case(UNTIL, TEXT("survey"), TEXT("r-1")) };
}

static Text token_of(Text person, Arena *arena)
{
        Link link = link_of(person);
        return link_token(TEXT(KEY), &link, arena);
}

static LinkState state_of(Text token, Arena *arena)
{
        Link link;
        return link_read(&WEB, token, wall_sub(UNTIL, SPAN_DAY), arena, &link);
}

static void expect_back(const Link *link, Arena *arena)
{
        Link read;
        Text token = link_token(TEXT(KEY), link, arena);
        assert_true(text_is_word(token, "-_"));
        assert_int_equal(link_read(&WEB, token, wall_sub(link->until, SPAN_SECOND), arena, &read), LINK_GOOD);
        assert_true(text_equal(read.person, link->person));
        assert_int_equal(read.case_number, link->case_number);
        assert_int_equal(read.sequence, link->sequence);
        assert_int_equal(read.until.us, link->until.us);
        assert_memory_equal(&read.id, &link->id, sizeof(read.id));
}

TEST(link, comes_back_as_it_was_made)
{
        char longest[128];
        memset(longest, 'x', sizeof(longest));
        const Text people[] = { TEXT("ana"), TEXT("ana.lima@example.com"), TEXT("Анна"), TEXT("田中-01"), TEXT("é"),
                                TEXT("a"),   { longest, sizeof(longest) } };
        for (size_t i = 0; i < COUNT_OF(people); i++) {
                Link link = link_of(people[i]);
                expect_back(&link, *state);
        }
        Link list = { .case_number = 0, .person = TEXT("ana"), .until = UNTIL };
        expect_back(&list, *state);
        Link largest = { INT64_MAX, INT32_MAX, TEXT("ana"), UNTIL };
        expect_back(&largest, *state);
}

TEST(token, is_written_as_it_always_was)
{
        const Link without_id = { 12, 3, TEXT("ana"), UNTIL };
        assert_string_equal(link_token(TEXT(KEY), &without_id, *state).data, "Aa-uow4MA2FuYSfSwvFeqx6ElCBJS4LPZRg");
        expect_back(&without_id, *state);
}

TEST(token, bears_no_other_character)
{
        static const char LETTERS[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_+/= .%";
        const Text people[] = { TEXT("a"), TEXT("an"), TEXT("ana") }; /* each leaves another number of bits over */
        for (size_t p = 0; p < COUNT_OF(people); p++) {
                Text token = token_of(people[p], *state);
                char *changed = (char *)(uintptr_t)token.data;
                for (size_t i = 0; i < token.len; i++) {
                        char right = changed[i];
                        for (const char *letter = LETTERS; *letter; letter++) {
                                changed[i] = *letter;
                                assert_int_equal(state_of(token, *state), *letter == right ? LINK_GOOD : LINK_BAD);
                        }
                        changed[i] = right;
                }
        }
}

TEST(token, bears_no_flipped_bit)
{
        Text token = token_of(TEXT("ana"), *state);
        char *changed = (char *)(uintptr_t)token.data;
        for (size_t bit = 0; bit < token.len * 8; bit++) {
                changed[bit / 8] = (char)(changed[bit / 8] ^ (1 << bit % 8));
                assert_int_equal(state_of(token, *state), LINK_BAD);
                changed[bit / 8] = (char)(changed[bit / 8] ^ (1 << bit % 8));
        }
        assert_int_equal(state_of(token, *state), LINK_GOOD);
}

TEST(token, is_of_one_length)
{
        Text token = token_of(TEXT("ana"), *state);
        for (size_t len = 0; len < token.len; len++) {
                assert_int_equal(state_of((Text){ token.data, len }, *state), LINK_BAD);
                assert_int_equal(state_of(text_from_offset(token, len + 1), *state), LINK_BAD);
        }
        const char *const ends[] = { "A", "=", "==", "AAAA", "\n", " ", "/" };
        for (size_t i = 0; i < COUNT_OF(ends); i++)
                assert_int_equal(state_of(arena_textf(*state, TEXT_F "%s", TEXT_ARG(token), ends[i]), *state),
                                 LINK_BAD);
        assert_int_equal(state_of(TEXT_NONE, *state), LINK_BAD);
}

TEST(token, that_is_long_or_nonsense_is_bad)
{
        char many[5000];
        for (int c = 0; c < 256; c++) {
                memset(many, c, sizeof(many));
                for (size_t len = 1; len <= sizeof(many); len = len * 3 + 1)
                        assert_int_equal(state_of((Text){ many, len }, *state), LINK_BAD);
        }
}

TEST(key, of_somebody_else_makes_no_link)
{
        Link link = link_of(TEXT("ana"));
        assert_int_equal(state_of(link_token(TEXT(OTHER_KEY), &link, *state), *state), LINK_BAD);
}

TEST(key, before_this_one_is_believed_and_not_used)
{
        Link link = link_of(TEXT("ana")), read;
        WebAccess web = WEB;
        WallTime now = wall_sub(UNTIL, SPAN_DAY);
        web.key.value = TEXT(OTHER_KEY);
        web.old_key.value = TEXT(KEY);
        Text old = link_token(TEXT(KEY), &link, *state), new = link_token(TEXT(OTHER_KEY), &link, *state);
        assert_int_equal(link_read(&web, old, now, *state, &read), LINK_GOOD);
        assert_int_equal(link_read(&web, new, now, *state, &read), LINK_GOOD);
        assert_true(text_ends(link_url(&web, &link, *state), new));
        web.old_key.value = TEXT_NONE;
        assert_int_equal(link_read(&web, old, now, *state, &read), LINK_BAD);
}

TEST(link, that_has_expired_still_says_whose_it_was)
{
        Link read;
        Text token = token_of(TEXT("ana"), *state);
        assert_int_equal(link_read(&WEB, token, wall_sub(UNTIL, SPAN_SECOND), *state, &read), LINK_GOOD);
        read = (Link){ 0 };
        assert_int_equal(link_read(&WEB, token, UNTIL, *state, &read), LINK_EXPIRED);
        assert_true(text_is(read.person, "ana") && read.case_number == 12);
}

TEST(url, is_short_or_absent)
{
        Link link = link_of(TEXT("ana.lima@example.com"));
        Text url = link_url(&WEB, &link, *state);
        assert_true(text_starts(url, TEXT("https://loop.example.com/c/")) && url.len < 120);
        char longest[128];
        memset(longest, 'x', sizeof(longest));
        for (size_t len = 1; len <= sizeof(longest); len++) {
                link.person = (Text){ longest, len };
                url = link_url(&WEB, &link, *state);
                assert_true(url.data ? url.len <= LINK_BYTES_MAX : len > 80);
        }
}

TEST(url, of_a_list_is_another_page)
{
        Link link = { .person = TEXT("ana"), .until = UNTIL };
        assert_true(text_starts(link_url(&WEB, &link, *state), TEXT("https://loop.example.com/me/")));
}

TEST(url, is_absent_without_a_page)
{
        Link link = link_of(TEXT("ana")), read;
        const WebAccess none = { 0 };
        assert_null(link_url(&none, &link, *state).data);
        assert_int_equal(link_read(&none, token_of(TEXT("ana"), *state), WALL_NONE, *state, &read), LINK_BAD);
}

/* As the daemon does, which looks the case up by the ID's prefix. */
static bool address_is_for(Text key, Text address, const Link *link, Text person, Arena *arena)
{
        Link read;
        if (!link_address_parse(address, arena, &read) || memcmp(&read.id, &link->id, LINK_ID_PREFIX_BYTES) != 0)
                return false;
        read.person = person;
        read.id = link->id;
        read.case_number = id_is_set(link->id) ? 7 : read.case_number;
        return link_address_is_signed(key, address, &read, arena) && read.sequence == link->sequence;
}

static void expect_one_person_and_case(const Link *link, Arena *arena)
{
        const Text address = link_address(TEXT(KEY), TEXT("loop@example.com"), link, arena);
        assert_true(text_starts(address, TEXT("loop+")) && text_ends(address, TEXT("@example.com")));
        assert_true(address_is_for(TEXT(KEY), address, link, TEXT("ana"), arena));
        assert_false(address_is_for(TEXT(KEY), address, link, TEXT("ben"), arena));
        assert_false(address_is_for(TEXT(OTHER_KEY), address, link, TEXT("ana"), arena));
        for (size_t i = strlen("loop+"); i < address.len - strlen("@example.com"); i++) {
                Text other = arena_text(arena, address);
                *(char *)(uintptr_t)&other.data[i] = other.data[i] == 'a' ? 'b' : 'a';
                assert_false(address_is_for(TEXT(KEY), other, link, TEXT("ana"), arena));
        }
}

TEST(address, of_a_reply_is_for_one_person_and_one_case)
{
        Link link = link_of(TEXT("ana")), read;
        for (link.sequence = 1; link.sequence < 100000; link.sequence *= 7) {
                expect_one_person_and_case(&link, *state);
                expect_one_person_and_case(&(Link){ 0, link.sequence, TEXT("ana") }, *state);
        }
        const Text address = link_address(TEXT(KEY), TEXT("loop@example.com"), &link, *state);
        link.id.bytes[sizeof(link.id.bytes) - 1] ^= 1;
        assert_false(address_is_for(TEXT(KEY), address, &link, TEXT("ana"), *state));
        const char *const bad[] = {
                "", "loop@example.com", "loop+@example.com", "loop+1@example.com", "+", "loop+aaaa"
        };
        for (size_t i = 0; i < COUNT_OF(bad); i++)
                assert_false(link_address_parse(text_from(bad[i]), *state, &read));
}

/* A local part has 64 characters at most, and so has the data of a Telegram button. */
TEST(address, and_button_fit_their_limits)
{
        Link link = link_of(TEXT("ana")), read;
        link.case_number = INT64_MAX;
        link.sequence = 16383;
        assert_true(link_button(TEXT(KEY), &link, *state).len <= 1 + 32);
        link.sequence = INT32_MAX;
        link.issued_at = UNTIL;
        const Text button = link_button(TEXT(KEY), &link, *state);
        assert_true(strlen("undo-2147483647") + button.len <= 64);
        assert_true(link_address_parse(button, *state, &read) && read.issued_at.us == UNTIL.us);
        assert_true(address_is_for(TEXT(KEY), button, &link, TEXT("ana"), *state));
}

int main(void)
{
#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
        const struct CMUnitTest tests[] = {
                CASE(link_comes_back_as_it_was_made),
                CASE(token_is_written_as_it_always_was),
                CASE(token_bears_no_other_character),
                CASE(token_bears_no_flipped_bit),
                CASE(token_is_of_one_length),
                CASE(token_that_is_long_or_nonsense_is_bad),
                CASE(key_of_somebody_else_makes_no_link),
                CASE(key_before_this_one_is_believed_and_not_used),
                CASE(link_that_has_expired_still_says_whose_it_was),
                CASE(url_is_short_or_absent),
                CASE(url_of_a_list_is_another_page),
                CASE(url_is_absent_without_a_page),
                CASE(address_of_a_reply_is_for_one_person_and_one_case),
                CASE(address_and_button_fit_their_limits),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
