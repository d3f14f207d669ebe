#include "init_channel.h"

#include <netdb.h>
#include <signal.h>

#include "base/clock.h"
#include "case/delivery_key.h"
#include "config/loader.h"
#include "config/syntax.h"
#include "deliver/address.h"
#include "deliver/notifier.h"
#include "init_secret.h"
#include "store/id.h"
#include "text/sink.h"

/* ---- Questions ---- */

/* Returns true for the channel types that init can set up: those that need only a mail server or a URL. */
static bool driver_is_offered(const ChannelDriver *driver)
{
        return driver->is_system || !(driver_takes(driver, TEXT("to")) || driver_takes(driver, TEXT("token")));
}

static const ChannelDriver *offered_driver_find(Text type)
{
        for (const ChannelDriver *const *driver = CHANNEL_DRIVERS; *driver; driver++)
                if (driver_is_offered(*driver) && text_is_in_any_case(type, (*driver)->type))
                        return *driver;
        return NULL;
}

static bool is_offered_channel_type(Text text)
{
        return offered_driver_find(text) != NULL;
}

static bool is_smtp_url(Text text)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        return !url_fault(text, "smtp|smtps", false, scratch);
}

static const InitQuestion NOTIFY = { "notify", "Send alerts by (" INIT_CHANNEL_TYPES ")", is_offered_channel_type,
                                     "one of " INIT_CHANNEL_TYPES };
static const InitQuestion SMTP = { "smtp", "Mail server", is_smtp_url, "smtp://HOST:PORT or smtps://HOST:PORT" };
static const InitQuestion SMTP_USER = { "smtp-user", "Username for the mail server, if it needs one" };
static const InitQuestion SENDER = { "from", "Sender address", prompt_is_mailbox, AN_ADDRESS };

static bool has_mail_flag(const InitArgs *args)
{
        return args->smtp.data || args->smtp_user.data || args->smtp_password_file.data || args->from.data;
}

static bool mail_ask(InitPrompt *p, const InitArgs *args, InitAnswers *a)
{
        Text name, domain, local;
        if (mailbox_parse(a->rep, &name, &domain) && text_split(&domain, '@', &local))
                a->from = arena_join(p->q->arena, TEXT("closedloop@"), domain);
        if (!prompt_ask(p, &SMTP, args->smtp, &a->smtp) || !prompt_ask(p, &SMTP_USER, args->smtp_user, &a->smtp_user) ||
            !init_secret_read(p->q, args->smtp_password_file, &a->smtp_password))
                return false;
        if (a->smtp_user.len > 0 && !a->smtp_password.data && p->is_interactive &&
            !prompt_secret(p, "Password for the mail server", &a->smtp_password))
                return false;
        if ((a->smtp_user.len > 0) != (a->smtp_password.len > 0))
                return request_fail(p->q, ERROR_USAGE, "--smtp-user and --smtp-password-file must be used together");
        return prompt_ask(p, &SENDER, args->from, &a->from);
}

/* Returns true if the URL's host has a private address. A name that does not resolve yet counts as private, because
 * it may belong to a container that starts later. */
static bool url_host_may_be_private(Text url, Arena *arena)
{
        struct addrinfo *found;
        char text[ADDRESS_BYTES];
        bool is_private = false;
        if (getaddrinfo(arena_text(arena, init_url_split(url).host).data, NULL, &(struct addrinfo){ 0 }, &found) != 0)
                return true;
        for (const struct addrinfo *info = found; info; info = info->ai_next)
                is_private |= address_is_private(info->ai_addr, info->ai_addrlen, text);
        freeaddrinfo(found);
        return is_private;
}

/* Reads the channel's URL from a file or a hidden prompt. A chat webhook's URL contains its secret, so the URL is
 * never a flag and is never printed. */
static bool url_ask(InitPrompt *p, Text file, InitChannel *c)
{
        const char *prompt = c->driver->is_system  ? "URL that receives the alerts (input hidden)"
                             : c->driver->url_help ? "Webhook URL of the team's channel (input hidden)"
                                                   : "Incoming webhook URL of the team's channel (input hidden)";
        if (!file.data && !p->is_interactive)
                return request_fail(p->q, ERROR_USAGE, "--notify %s requires --notify-url-file", c->driver->type);
        if (!file.data && c->driver->url_help)
                fprintf(stderr, "%s\n", c->driver->url_help);
        while (file.data ? init_secret_read(p->q, file, &c->url) : prompt_secret(p, prompt, &c->url)) {
                c->url = arena_text(p->q->arena, text_trim(c->url));
                const char *fault = url_fault(c->url, "https|http", true, p->q->arena);
                if (!fault)
                        return true;
                if (file.data)
                        return request_fail(p->q, ERROR_USAGE, "the URL in \"%s\" %s", file.data, fault);
                fprintf(stderr, "The URL %s.\n", fault);
        }
        return false;
}

static bool destination_ask(InitPrompt *p, const InitArgs *args, InitAnswers *a)
{
        Text type = a->http.driver ? text_from(a->http.driver->type) : TEXT(INIT_CHANNEL_DEFAULT);
        const bool needs_answer = p->is_interactive && (args->notify_url_file.data || !has_mail_flag(args));
        if ((args->notify.data || needs_answer) && !prompt_ask(p, &NOTIFY, args->notify, &type))
                return false;
        const ChannelDriver *driver = offered_driver_find(type);
        a->http = (InitChannel){ .driver = driver->is_mail ? NULL : driver };
        a->has_mail = driver->is_mail || has_mail_flag(args);
        a->smtp_user = a->smtp_password = TEXT_NONE;
        if (driver->is_mail && args->notify_url_file.data)
                return request_fail(p->q, ERROR_USAGE,
                                    "--notify-url-file requires --notify with a chat service or webhook");
        if (!driver->is_mail) {
                if (!url_ask(p, args->notify_url_file, &a->http))
                        return false;
                a->http.is_private = url_host_may_be_private(a->http.url, p->q->arena);
                a->http.signing_secret = driver->is_system ? init_secret_make(p->q->arena, "whsec_") : TEXT_NONE;
        }
        return !a->has_mail || mail_ask(p, args, a);
}

/* ---- The test notification ---- */

static void on_sent(void *userdata, Delivery *delivery UNUSED)
{
        *(bool *)userdata = true;
}

/* Sends a test notification to the rep, blocking for at most the channel's timeout. Returns NULL if the receiver
 * accepts it, or else the reason. */
static const char *test_notification_send(Config *config, const InitAnswers *a, Arena *arena)
{
        const WallTime now = clock_wall();
        const Person *rep = roster_person(&config->roster, init_rep_id(arena, a), now);
        if (!rep || rep->channel_count == 0)
                return "the rep is not active in people.csv, or has no channel";
        About about = { .config = config, .channel = config_channel(config, rep->channels[0]), .reader = rep };
        Delivery d = { .memory = arena,
                       .about = &about,
                       .id = id_of_case(now, TEXT("test"), rep->id),
                       .channel = about.channel->name,
                       .recipient = rep->id,
                       .why = RECIPIENT_PERSON,
                       .message = MESSAGE_TEST,
                       .key = delivery_key_plain(0),
                       .due_at = now };
        CLEANUP(sd_event_unrefp) sd_event *event = NULL;
        CLEANUP(notifier_freep) Notifier *notifier = NULL;
        bool is_done = false;
        (void)signal(SIGPIPE, SIG_IGN);
        int r = sd_event_new(&event);
        if (r < 0)
                return strerror(-r);
        r = notifier_new(event, on_sent, &is_done, &notifier);
        if (r < 0)
                return strerror(-r);
        if (notifier_send(notifier, &d, now)) {
                while (!is_done) {
                        r = sd_event_run(event, UINT64_MAX);
                        if (r < 0)
                                return strerror(-r);
                }
        }
        const Text reason = text_from(d.fate.said[0] && !d.fate.is_page ? d.fate.said : d.fate.detail);
        return d.fate.kind == FATE_ACCEPTED ? NULL : arena_text(arena, sink_terminal(arena, reason)).data;
}

static bool test_notification_offer(InitPrompt *p, const InitAnswers *a, bool *ret_asks_again)
{
        bool wants_test = p->is_interactive;
        *ret_asks_again = false;
        if (!prompt_confirm(p, "Send a test notification now?", &wants_test))
                return false;
        if (!wants_test)
                return true;
        CLEANUP(config_unrefp) Config *config = init_config_try_load(p->q, a);
        if (!config)
                return false;
        const char *reason = test_notification_send(config, a, p->q->arena);
        if (!reason) {
                fprintf(stderr, "The server accepted the test. Check that a message marked [TEST] has arrived.\n");
                return true;
        }
        fprintf(stderr, "The test failed: %s\n", reason);
        if (a->http.signing_secret.data)
                fprintf(stderr, "Answer no if the receiver checks signatures, because it does not have the signing "
                                "secret yet.\n");
        *ret_asks_again = true;
        return prompt_confirm(p, "Change where alerts go?", ret_asks_again);
}

bool init_channel_ask(InitPrompt *p, InitAnswers *a)
{
        static const InitArgs NO_FLAGS;
        bool asks_again = true;
        for (const InitArgs *args = p->args; asks_again; args = &NO_FLAGS)
                if (!destination_ask(p, args, a) || !test_notification_offer(p, a, &asks_again))
                        return false;
        return true;
}
