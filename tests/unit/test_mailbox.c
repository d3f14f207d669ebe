/* The mailbox against a small IMAP server on the same loop: the client waits on a thread of its own. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <arpa/inet.h>
#include <cmocka.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include "mail/mailbox.h"

#define TEST(subject, claim) static void subject##_##claim(void **state UNUSED)

enum {
        MAILS_MAX = 4,
};

typedef struct ServedMail {
        const char *text; /* NULL: it is listed, and cannot be handed out */
        uint32_t uid;
        bool is_seen, is_flagged;
        int fetched;
} ServedMail;

static struct {
        uint16_t port;
        int listener, client;
        sd_event_source *accepts, *hears;
        char heard[4096];
        size_t heard_len;
        ServedMail mails[MAILS_MAX];
        size_t mail_count;
        uint32_t validity;
        int searches, refused_stores, dropped_stores; /* the latter two: so many, one after the other */
        bool may_only_be_read;
} server;

static sd_event *event;
static Config config;
static Mailbox *mailbox;
static char taken[MAILS_MAX * 2][64];
static size_t taken_count;
static int put_off;  /* mails that are not taken at first */
static bool is_held; /* nobody says that a mail was dealt with */

/* ---- the server ------------------------------------------------------------------------------------------------- */

static void server_say(const char *format, ...) PRINTF_LIKE(1, 2);
static void server_say(const char *format, ...)
{
        char line[512];
        va_list arguments;
        va_start(arguments, format);
        int len = vsnprintf(line, sizeof(line), format, arguments);
        va_end(arguments);
        assert_int_equal(send(server.client, line, (size_t)len, MSG_NOSIGNAL), len);
}

static void server_hang_up(void)
{
        server.hears = sd_event_source_disable_unref(server.hears);
        if (server.client >= 0)
                (void)close(server.client);
        server.client = -1;
        server.heard_len = 0;
}

static ServedMail *served(const char *command)
{
        unsigned uid = 0;
        (void)sscanf(command, "UID %*s %u", &uid);
        for (size_t i = 0; i < server.mail_count; i++)
                if (server.mails[i].uid == uid)
                        return &server.mails[i];
        fail_msg("asked for another mail: %s", command);
        return NULL;
}

static void answer_search(const char *tag)
{
        server.searches++;
        server_say("* SEARCH");
        for (size_t i = 0; i < server.mail_count; i++)
                if (!server.mails[i].is_seen)
                        server_say(" %u", server.mails[i].uid);
        server_say("\r\n%s OK\r\n", tag);
}

static void answer_fetch(const char *tag, const char *command)
{
        ServedMail *m = served(command);
        assert_non_null(strstr(command, " BODY.PEEK[]<0.1048576>"));
        m->fetched++;
        if (m->text)
                server_say("* 1 FETCH (UID %u BODY[]<0> {%zu}\r\n%s)\r\n%s OK\r\n", m->uid, strlen(m->text), m->text,
                           tag);
        else
                server_say("%s NO [SERVERBUG] its file is damaged\r\n", tag);
}

static void answer_store(const char *tag, const char *command)
{
        ServedMail *m = served(command);
        if (server.refused_stores > 0) {
                server.refused_stores--;
                server_say("%s NO not reloaded\r\n", tag);
                return;
        }
        m->is_seen |= strstr(command, "\\Seen") != NULL;
        m->is_flagged |= strstr(command, "\\Flagged") != NULL;
        server_say("%s OK\r\n", tag);
}

static void server_answer(const char *tag, const char *command)
{
        if (strcmp(command, "CAPABILITY") == 0)
                server_say("* CAPABILITY IMAP4rev1\r\n%s OK\r\n", tag);
        else if (strcmp(command, "LOGIN loop hunter2") == 0)
                server_say("%s OK\r\n", tag);
        else if (strncmp(command, "LOGIN ", 6) == 0)
                server_say("%s NO [AUTHENTICATIONFAILED] who are you\r\n", tag);
        else if (strcmp(command, "SELECT \"Field reps\"") == 0)
                server_say("* %zu EXISTS\r\n* OK [UIDVALIDITY %u] valid\r\n%s OK [READ-%s] done\r\n", server.mail_count,
                           server.validity, tag, server.may_only_be_read ? "ONLY" : "WRITE");
        else if (strcmp(command, "UID SEARCH UNSEEN UNDELETED") == 0)
                answer_search(tag);
        else if (strncmp(command, "UID FETCH ", 10) == 0)
                answer_fetch(tag, command);
        else if (strncmp(command, "UID STORE ", 10) == 0 && server.dropped_stores > 0)
                server_hang_up();
        else if (strncmp(command, "UID STORE ", 10) == 0)
                answer_store(tag, command);
        else
                fail_msg("not a command that is expected: %s", command);
}

static int on_bytes(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata UNUSED)
{
        char *end, *begin = server.heard;
        ssize_t count = recv(fd, server.heard + server.heard_len, sizeof(server.heard) - 1 - server.heard_len, 0);
        if (count <= 0) {
                server_hang_up();
                return 0;
        }
        server.heard_len += (size_t)count;
        server.heard[server.heard_len] = '\0';
        while (server.client >= 0 && (end = strstr(begin, "\r\n"))) {
                char *space = strchr(begin, ' ');
                assert_true(space && space < end);
                *space = *end = '\0';
                bool is_dropped = server.dropped_stores > 0 && strncmp(space + 1, "UID STORE ", 10) == 0;
                server_answer(begin, space + 1);
                server.dropped_stores -= is_dropped;
                begin = end + 2;
        }
        if (server.client >= 0)
                server.heard_len = strlen(begin);
        memmove(server.heard, begin, server.heard_len + 1);
        return 0;
}

static int on_connection(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata UNUSED)
{
        int yes = 1;
        server_hang_up();
        server.client = accept(fd, NULL, NULL);
        assert_int_equal(setsockopt(server.client, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof(yes)), 0);
        assert_true(sd_event_add_io(event, &server.hears, server.client, EPOLLIN, on_bytes, NULL) >= 0);
        server_say("* OK ready\r\n");
        return 0;
}

static void server_open(void)
{
        struct sockaddr_in address = { .sin_family = AF_INET,
                                       .sin_port = htons(server.port),
                                       .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
        socklen_t len = sizeof(address);
        int yes = 1;
        server.listener = socket(AF_INET, SOCK_STREAM, 0);
        (void)setsockopt(server.listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes));
        assert_int_equal(bind(server.listener, (struct sockaddr *)&address, len), 0);
        assert_int_equal(listen(server.listener, 4), 0);
        assert_int_equal(getsockname(server.listener, (struct sockaddr *)&address, &len), 0);
        server.port = ntohs(address.sin_port);
        assert_true(sd_event_add_io(event, &server.accepts, server.listener, EPOLLIN, on_connection, NULL) >= 0);
}

static void server_close(void)
{
        server_hang_up();
        server.accepts = sd_event_source_disable_unref(server.accepts);
        (void)close(server.listener);
}

static void server_put(const char *text)
{
        ServedMail *m = &server.mails[server.mail_count++];
        *m = (ServedMail){ .text = text, .uid = (uint32_t)(10 + server.mail_count) };
}

/* ---- the client ------------------------------------------------------------------------------------------------- */

static bool may_read(void *userdata UNUSED)
{
        return true;
}

static void on_mail(void *userdata UNUSED, Text mail, Arena *arena)
{
        assert_non_null(arena);
        (void)snprintf(taken[taken_count++ % COUNT_OF(taken)], sizeof(taken[0]), TEXT_F, TEXT_ARG(mail));
        if (!is_held)
                mailbox_done(mailbox, put_off-- <= 0);
}

#define SETTLE_UNTIL(condition) \
        while (!(condition))    \
        assert_true(sd_event_run(event, 20000000) > 0)

/* As a reload, which does not wait for the end of a pause. */
static void try_again(void)
{
        mailbox_configure(mailbox, &config);
}

static void begin(void)
{
        static char url[64];
        (void)snprintf(url, sizeof(url), "imap://127.0.0.1:%u", server.port);
        config = (Config){ .references = 1,
                           .inbox = { .imap = text_from(url),
                                      .folder = TEXT("Field reps"),
                                      .user = TEXT("loop"),
                                      .password = { SECRET_FILE, TEXT("x"), TEXT("hunter2") },
                                      .tls = MAIL_TLS_NONE,
                                      .every = { 1000 } } };
        assert_int_equal(mailbox_new(event, &config, on_mail, may_read, NULL, &mailbox), 0);
}

static int setup(void **state UNUSED)
{
        memset(&server, 0, sizeof(server));
        server.client = -1;
        server.validity = 7;
        taken_count = 0;
        put_off = 0;
        is_held = false;
        if (sd_event_new(&event) < 0)
                return -1;
        server_open();
        return 0;
}

static int teardown(void **state UNUSED)
{
        mailbox = mailbox_free(mailbox);
        assert_int_equal(config.references, 1);
        server_close();
        event = sd_event_unref(event);
        return 0;
}

/* ---- claims ----------------------------------------------------------------------------------------------------- */

TEST(mailbox, is_looked_into_again_and_again)
{
        begin();
        SETTLE_UNTIL(server.searches == 3);
        assert_int_equal(taken_count, 0);
        assert_null(mailbox_state(mailbox));
}

TEST(mails, are_taken_one_after_the_other_and_marked)
{
        server_put("first");
        server_put("second");
        begin();
        SETTLE_UNTIL(server.mails[1].is_seen);
        int searches = server.searches;
        SETTLE_UNTIL(server.searches == searches + 2);
        assert_int_equal(taken_count, 2);
        assert_string_equal(taken[0], "first");
        assert_string_equal(taken[1], "second");
        assert_true(server.mails[0].is_seen && !server.mails[0].is_flagged);
}

TEST(mail, that_is_being_dealt_with_holds_up_the_next)
{
        server_put("first");
        server_put("second");
        is_held = true;
        begin();
        SETTLE_UNTIL(taken_count == 1);
        assert_int_equal(sd_event_run(event, 20000), 0);
        assert_false(server.mails[0].is_seen);
        is_held = false;
        mailbox_done(mailbox, true);
        SETTLE_UNTIL(server.mails[1].is_seen);
        assert_int_equal(taken_count, 2);
}

TEST(mail, that_could_not_be_kept_comes_again)
{
        server_put("first");
        put_off = 2;
        begin();
        SETTLE_UNTIL(taken_count == 1);
        try_again();
        SETTLE_UNTIL(taken_count == 2);
        assert_false(server.mails[0].is_seen);
        try_again();
        SETTLE_UNTIL(server.mails[0].is_seen);
        assert_int_equal(taken_count, 3);
}

TEST(mark, that_fails_is_made_up_for_and_the_mail_is_not_taken_twice)
{
        server_put("first");
        server_put("second");
        server.dropped_stores = 2;
        server.refused_stores = 1;
        begin();
        SETTLE_UNTIL(mailbox_state(mailbox));
        try_again();
        SETTLE_UNTIL(server.refused_stores == 0);
        SETTLE_UNTIL(mailbox_state(mailbox) && strstr(mailbox_state(mailbox), "cannot be opened"));
        assert_int_equal(taken_count, 1);
        try_again();
        SETTLE_UNTIL(server.mails[1].is_seen);
        assert_true(server.mails[0].is_seen);
        assert_int_equal(taken_count, 2);
}

TEST(server, may_be_gone_for_a_while)
{
        begin();
        SETTLE_UNTIL(server.searches == 1);
        server_close();
        SETTLE_UNTIL(mailbox_state(mailbox));
        assert_non_null(strstr(mailbox_state(mailbox), "the inbox cannot be reached: "));
        server_open();
        server_put("first");
        try_again();
        SETTLE_UNTIL(server.mails[0].is_seen);
        assert_null(mailbox_state(mailbox));
}

TEST(password, that_is_wrong_is_mended_by_a_reload_and_never_said)
{
        server_put("first");
        begin();
        static Config wrong;
        wrong = config;
        wrong.references = 1;
        wrong.inbox.password.value = TEXT("hunter3");
        mailbox_configure(mailbox, &wrong);
        SETTLE_UNTIL(mailbox_state(mailbox));
        assert_non_null(strstr(mailbox_state(mailbox), "rejected the inbox login"));
        assert_non_null(strstr(mailbox_state(mailbox), "\"NO [AUTHENTICATIONFAILED] who are you\""));
        try_again();
        SETTLE_UNTIL(!mailbox_state(mailbox) && server.mails[0].is_seen);
        assert_int_equal(wrong.references, 1);
}

TEST(mail, that_cannot_be_fetched_is_flagged_after_ten_tries_and_holds_up_no_other)
{
        server_put(NULL);
        server_put("second");
        begin();
        SETTLE_UNTIL(server.mails[1].is_seen);
        for (int tries = server.mails[0].fetched; !server.mails[0].is_flagged; tries++) {
                try_again();
                SETTLE_UNTIL(server.mails[0].fetched > tries || server.mails[0].is_flagged);
        }
        assert_int_equal(server.mails[0].fetched, MAIL_TRIES_MAX);
        assert_true(server.mails[0].is_seen);
        assert_int_equal(taken_count, 1);
}

TEST(numbers, that_are_new_are_not_taken_for_old_ones)
{
        server_put("first");
        server_put("second");
        is_held = true;
        begin();
        SETTLE_UNTIL(taken_count == 1);
        server.validity = 8;
        server.mails[0].uid = 12;
        server.mails[1].uid = 11;
        server_hang_up();
        is_held = false;
        mailbox_done(mailbox, true);
        SETTLE_UNTIL(server.mails[0].is_seen && server.mails[1].is_seen);
        assert_int_equal(taken_count, 3); /* the first comes again; the second is not lost */
}

TEST(folder, that_may_only_be_read_is_refused_before_a_mail_is_taken)
{
        server_put("first");
        server.may_only_be_read = true;
        begin();
        SETTLE_UNTIL(mailbox_state(mailbox));
        assert_non_null(strstr(mailbox_state(mailbox), "cannot be marked as read"));
        assert_int_equal(taken_count, 0);
}

TEST(configuration, may_have_no_inbox)
{
        begin();
        static Config none = { .references = 1 };
        mailbox_configure(mailbox, &none);
        SETTLE_UNTIL(none.references == 2 && server.client < 0);
        try_again();
        SETTLE_UNTIL(server.searches > 0);
        assert_null(mailbox_state(mailbox));
}

int main(void)
{
#define CASE(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
        const struct CMUnitTest tests[] = {
                CASE(mailbox_is_looked_into_again_and_again),
                CASE(mails_are_taken_one_after_the_other_and_marked),
                CASE(mail_that_is_being_dealt_with_holds_up_the_next),
                CASE(mail_that_could_not_be_kept_comes_again),
                CASE(mark_that_fails_is_made_up_for_and_the_mail_is_not_taken_twice),
                CASE(server_may_be_gone_for_a_while),
                CASE(password_that_is_wrong_is_mended_by_a_reload_and_never_said),
                CASE(mail_that_cannot_be_fetched_is_flagged_after_ten_tries_and_holds_up_no_other),
                CASE(numbers_that_are_new_are_not_taken_for_old_ones),
                CASE(folder_that_may_only_be_read_is_refused_before_a_mail_is_taken),
                CASE(configuration_may_have_no_inbox),
        };
        return cmocka_run_group_tests(tests, NULL, NULL);
}
