#include "mail/door.h"

#include <stdlib.h>
#include <sysexits.h>

#include "base/clock.h"
#include "desk/digest.h"
#include "desk/message_reply.h"
#include "desk/page.h"
#include "mail/mailbox.h"
#include "mail/message.h"
#include "store/id.h"

typedef struct Letter Letter;

struct MailDoor {
        const Desk *desk;
        Mailbox *mailbox;
        Letter *letters;
};

/* A mail under way. */
struct Letter {
        MailDoor *door;
        Letter *next;
        Arena *arena;
        MailDone done;
        void *userdata;
        MailMessage mail;
        Config *config; /* a reference: the person's */
        MessageReply reply;
        Ask ask;
};

static void letter_free(Letter *d)
{
        Letter **at = &d->door->letters;
        while (*at != d)
                at = &(*at)->next;
        *at = d->next;
        (void)config_unref(d->config);
        (void)arena_free(d->arena);
}

static void mail_end(Letter *d, bool is_taken)
{
        MailDone done = d->done;
        void *userdata = d->userdata;
        letter_free(d);
        done(userdata, is_taken);
}

static void on_last(Ask *q)
{
        mail_end(q->userdata, q->exit == 0);
}

/* What else has to be done for it is written to the store. */
static void letter_work(Letter *d, AskRun run)
{
        ask_init(&d->ask, d->door->desk, d->arena);
        d->ask.answered = on_last;
        d->ask.userdata = d;
        ask_work(&d->ask, run);
}

static void answer_run(Ask *q, Turn *turn, WallTime now)
{
        const Letter *d = q->userdata;
        const MessageReply *r = &d->reply;
        if (turn_answer(turn, r->case_number, r->person->id, CHANNEL_EMAIL, d->mail.message_id, text_from(r->said),
                        now) < 0)
                (void)ask_fail(q, EX_IOERR, "the store could not be written to");
}

static void bounce_run(Ask *q, Turn *turn, WallTime now)
{
        const Letter *d = q->userdata;
        Text detail = arena_textf(q->arena, "the mail came back: " TEXT_F, TEXT_ARG(d->mail.status));
        if (turn_bounce(turn, d->reply.case_number, d->reply.person->id, detail, now) < 0)
                (void)ask_fail(q, EX_IOERR, "the store could not be written to");
}

static void receipt_run(Ask *q, Turn *turn, WallTime now UNUSED)
{
        const MessageReply *r = &((const Letter *)q->userdata)->reply;
        if (digest_opened(turn, r->person->id, r->addresses, r->address_count, q->arena) < 0)
                (void)ask_fail(q, EX_IOERR, "the store could not be written to");
}

static void on_reply(MessageReply *r)
{
        Letter *d = r->userdata;
        if (r->is_put_off || r->case_number == 0) /* 0: the address is not signed for them */
                mail_end(d, !r->is_put_off);
        else if (d->mail.is_report)
                letter_work(d, bounce_run);
        else if (r->said)
                letter_work(d, answer_run);
        else
                message_reply_act(r);
}

/* Out of office and the like say nothing of the customer. What is signed for nobody who works here is left alone. */
void mail_door_take(MailDoor *door, Text bytes, MailDone done, void *userdata)
{
        char id[ID_TEXT_BYTES];
        Arena *arena = arena_new(16384);
        Letter *d = arena_new_of(arena, Letter);
        *d = (Letter){ .door = door,
                       .next = door->letters,
                       .arena = arena,
                       .done = done,
                       .userdata = userdata,
                       .config = config_ref(*door->desk->config) };
        door->letters = d;
        mail_read(bytes, arena, &d->mail);
        if (!d->mail.message_id.data) /* then it is known by all that it says */
                d->mail.message_id = arena_text(arena, id_text(id_of_case(WALL_NONE, TEXT("mail"), bytes), id));
        Text who = d->mail.is_report ? d->mail.failed_recipient : d->mail.from;
        bool says_something = d->mail.is_report || d->mail.was_opened || (!d->mail.is_automatic && d->mail.text.data);
        const Person *person = says_something ? page_person(&d->config->roster, who, clock_wall()) : NULL;
        if (!person) {
                mail_end(d, true);
                return;
        }
        MessageReply *r = &d->reply;
        *r = (MessageReply){ .desk = door->desk,
                             .arena = arena,
                             .door = TEXT("mail"),
                             .person = person,
                             .key = arena_textf(arena, "mail " TEXT_F, TEXT_ARG(d->mail.message_id)),
                             .words = d->mail.text,
                             .done = on_reply,
                             .userdata = d };
        for (size_t i = 0; i < d->mail.to_count && r->address_count < REPLY_ADDRESSES_MAX - 1; i++)
                r->addresses[r->address_count++] = d->mail.to[i];
        /* The ids of our mails are signed as well. */
        r->addresses[r->address_count++] = d->mail.is_report ? d->mail.failed_id : d->mail.in_reply_to;
        if (d->mail.was_opened)
                letter_work(d, receipt_run);
        else
                message_reply_find(r);
}

static void on_done(void *userdata, bool is_taken)
{
        const MailDoor *door = userdata;
        mailbox_done(door->mailbox, is_taken);
}

static void on_mail(void *userdata, Text bytes, Arena *arena UNUSED)
{
        mail_door_take(userdata, bytes, on_done, userdata);
}

static bool may_read(void *userdata)
{
        const MailDoor *door = userdata;
        return committer_has_duty(door->desk->committer, DUTY_MAILBOX);
}

/* ---- building ---------------------------------------------------------------------------------------------------- */

int mail_door_new(sd_event *event, const Desk *desk, MailDoor **ret)
{
        MailDoor *d = calloc(1, sizeof(*d));
        must(d != NULL);
        d->desk = desk;
        int r = mailbox_new(event, *desk->config, on_mail, may_read, d, &d->mailbox);
        if (r < 0) {
                free(d);
                return r;
        }
        *ret = d;
        return 0;
}

const char *mail_door_state(const MailDoor *d)
{
        return d ? mailbox_state(d->mailbox) : NULL;
}

void mail_door_configure(MailDoor *d)
{
        mailbox_configure(d->mailbox, *d->desk->config);
}

MailDoor *mail_door_free(MailDoor *d)
{
        if (!d)
                return NULL;
        d->mailbox = mailbox_free(d->mailbox);
        while (d->letters)
                letter_free(d->letters);
        free(d);
        return NULL;
}
