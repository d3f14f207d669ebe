#include "mail/door.h"

#include <stdlib.h>

#include "addressee.h"
#include "banner.h"
#include "base/clock.h"
#include "commands/digest.h"
#include "commands/message_reply.h"
#include "customer_mail.h"
#include "jobs/unmatched_mail.h"
#include "mail/mailbox.h"
#include "mail/message.h"
#include "outbox/commands.h"
#include "outbox/customer.h"
#include "position.h"
#include "store/cases.h"
#include "store/id.h"

typedef struct Letter Letter;

struct MailDoor {
        const Backend *backend;
        Mailbox *mailbox;
        StoredPosition position;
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
        Config *config;       /* a reference: the person's */
        const Person *sender; /* NULL: not in the roster */
        Addressee addressee;
        CustomerMail from_customer;
        MailFate fate; /* once it is taken */
        Text answer_key; /* one answer is sent per key */
        MessageReply reply;
        Request q;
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
        const MailFate fate = is_taken ? d->fate : MAIL_PUT_OFF;
        letter_free(d);
        done(userdata, fate);
}

static void on_last(Request *q)
{
        mail_end(q->userdata, q->error == 0);
}

/* What else has to be done for it is written to the store. */
static void letter_work(Letter *d, RequestRun run)
{
        request_init(&d->q, d->door->backend, d->arena, on_last, d);
        request_update(&d->q, run);
}

static void answer_run(Request *q, Session *session, WallTime now)
{
        const Letter *d = q->userdata;
        const MessageReply *r = &d->reply;
        if (outbox_reply(session, message_reply_receipt_case(r), r->person->id, REPLIES_BY_MAIL, d->answer_key,
                         text_from(r->said), now) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

static bool has_address(const Person *person, Text address)
{
        return address.len > 0 && person->email.len == address.len &&
               strncasecmp(person->email.data, address.data, address.len) == 0;
}

/* If the unknown address is one that the person's mail is forwarded to, their own stays in use. */
static void bounce_run(Request *q, Session *session, WallTime now)
{
        const Letter *d = q->userdata;
        const MailMessage *m = &d->mail;
        const Person *person = d->addressee.person;
        const bool is_forwarded =
                m->failed_recipient.data && !d->addressee.is_customer && !has_address(person, m->failed_recipient);
        const Bounce bounce = { .case_number = d->addressee.case_number,
                                .list = d->addressee.list,
                                .person = person->id,
                                .sequence = d->addressee.is_customer ? d->addressee.sequence : 0,
                                .blame = m->blame == BLAME_ADDRESS && is_forwarded ? BLAME_MAILBOX : m->blame,
                                .status = m->status,
                                .address = m->failed_recipient };
        if (outbox_bounce(session, &bounce, now) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

static void receipt_run(Request *q, Session *session, WallTime now UNUSED)
{
        const Letter *d = q->userdata;
        Text addresses[REPLY_ADDRESSES_MAX];
        size_t count = MIN_OF(d->mail.to_count, COUNT_OF(addresses) - 1);
        memcpy(addresses, d->mail.to, count * sizeof(*addresses));
        addresses[count++] = d->mail.in_reply_to;
        if (digest_opened(session, d->sender->id, addresses, count, q->arena) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

static void ignored_log(const Letter *d, const char *reason)
{
        notice_log(NOTICE_MAIL_IGNORED, (NoticeAbout){ .case_number = d->addressee.case_number },
                   "%s from " TEXT_F ": %s", d->mail.is_spam_report ? "spam report" : d->mail.is_report ? "bounce" : "email",
                   TEXT_ARG(d->addressee.is_customer ? TEXT("the customer") : d->sender ? d->sender->id : TEXT("a sender who is not in people.csv")), reason);
}

/* At most once an hour, like letter_refuse(). */
static int unmatched_answer(const Letter *d, Session *session, WallTime now)
{
        const Language *language = language_find(d->sender->language);
        const Text words = arena_textf(d->arena, "%s\n%s", phrase(language, PHRASE("Nothing was recorded")),
                                       phrase(language, PHRASE("We couldn't match your email to a case. You can't reply to summaries or lists, so use their links or reply to a notification about the case.")));
        const Text key = arena_textf(d->arena, "unmatched %lld", (long long)(now.us / SPAN_HOUR.us));
        return outbox_reply(session, 0, d->sender->id, REPLIES_BY_MAIL, key, words, now);
}

static void unmatched_run(Request *q, Session *session, WallTime now)
{
        const Letter *d = q->userdata;
        if ((d->sender && !d->mail.is_report ? unmatched_answer(d, session, now) : unmatched_mail_count(session, now)) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

/* Unless it is a bounce, it stays in the mailbox. Staff get an answer; operators are notified of other senders. */
static void letter_unmatched(Letter *d, const char *reason)
{
        ignored_log(d, reason);
        if (d->mail.has_failed) {
                mail_end(d, true);
                return;
        }
        d->fate = MAIL_TAKEN_IN_PART;
        letter_work(d, unmatched_run);
}

static void spam_report_run(Request *q, Session *session, WallTime now)
{
        const Letter *d = q->userdata;
        if (customer_spam_report(session, d->addressee.case_number, d->addressee.sequence, now) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

/* Tells the addressee, never the sender, that nothing was recorded. At most once an hour for each reason, which ends a
 * loop with an autoresponder that does not identify itself. */
static void letter_refuse(Letter *d, const char *reason)
{
        Text from = d->mail.from.data ? d->mail.from : TEXT("?");
        const Language *language = language_find(d->reply.person->language);
        d->reply.said = arena_textf(d->arena, "%s\n%s", phrase_with(d->arena, language, reason, { "address", from }).data,
                                    phrase(language, PHRASE("The case has not changed."))).data;
        d->fate = MAIL_TAKEN_IN_PART;
        d->answer_key = arena_textf(d->arena, "%s %lld", reason, (long long)(clock_wall().us / SPAN_HOUR.us));
        letter_work(d, answer_run);
}

/* The subject counts if the body is empty, or if the sender wrote it and the body decides nothing. */
static Text letter_words(const Letter *d)
{
        bool is_edited;
        Text body = d->mail.text, subject = subject_own_text(d->mail.subject, &is_edited), note;
        if (!body.data)
                return subject;
        if (!is_edited || reply_read(subject, d->reply.customer, d->arena, &note) == REPLY_NOTE ||
            reply_read(body, d->reply.customer, d->arena, &note) != REPLY_NOTE)
                return body;
        return arena_join(d->arena, subject, TEXT("\n"), body);
}

/* Returns whether the reply is in a part that cannot be read. A subject that decides the matter suffices. */
static bool letter_is_unreadable(const Letter *d)
{
        if (d->mail.text.data || !d->mail.has_unreadable_part)
                return false;
        const Text subject = letter_words(d);
        if (!subject.data)
                return true;
        const ReplyIntent intent = reply_intent(subject, d->reply.customer, d->arena);
        return intent.kind == REPLY_NOTE && !intent.outcome;
}

static void on_reply(MessageReply *r)
{
        Letter *d = r->userdata;
        if (r->is_put_off) {
                mail_end(d, false);
        } else if (r->case_number == 0) {
                letter_unmatched(d, "the case no longer exists");
        } else if (r->said) {
                letter_work(d, answer_run);
        } else if (letter_is_unreadable(d)) {
                letter_refuse(d, PHRASE("your reply could not be read because of its format (encrypted, or winmail.dat); please use the link in the notification, or reply in plain text"));
        } else {
                r->words = letter_words(d);
                if (r->words.data)
                        message_reply_act(r);
                else
                        letter_refuse(d,
                                      PHRASE("your reply was empty; please write above the quoted message"));
        }
}

static void refusal_run(Request *q, Session *session, WallTime now)
{
        const Letter *d = q->userdata;
        if (customer_mail_refusal_report(session, d->addressee.case_number, now) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

static void on_customer_note(void *userdata, Act *act)
{
        Letter *d = userdata;
        if (act->is_done || act->is_put_off || d->mail.is_automatic) {
                mail_end(d, !act->is_put_off);
                return;
        }
        ignored_log(d, act->reason);
        d->fate = MAIL_REFUSED;
        letter_work(d, refusal_run);
}

/* Whatever it says, it is a message and never a yes or a no. */
static void customer_note_record(Letter *d)
{
        d->fate = d->from_customer.is_partial ? MAIL_TAKEN_IN_PART : MAIL_TAKEN;
        d->q.act = (Act){ .kind = EVENT_NOTE,
                          .case_number = d->addressee.case_number,
                          .channel = d->from_customer.channel,
                          .key = d->reply.key,
                          .told_at = d->mail.received_at,
                          .note = d->from_customer.note,
                          .done = on_customer_note,
                          .userdata = d };
        act_by_customer(&d->q.act);
        committer_act(d->door->backend->committer, &d->q.act);
}

static void on_undelivered(void *userdata, Act *act)
{
        mail_end(userdata, !act->is_put_off);
}

/* If staff wrote the mail that has come back, the case has to know. */
static void on_customer_bounce(Request *q)
{
        Letter *d = q->userdata;
        if (q->error != 0) {
                mail_end(d, false);
                return;
        }
        q->act = (Act){ EVENT_UNDELIVERED, d->addressee.case_number, .door = TEXT("mail"), .done = on_undelivered,
                        .userdata = d };
        committer_act(d->door->backend->committer, &q->act);
}

/* Without a signature, "#12" in the subject is enough to tell the case's owner that their mail was not recorded. */
static void addressee_run(Request *q, Session *session, WallTime now)
{
        Letter *d = q->userdata;
        Txn tx = txn_new(session, q->arena, now);
        int r = addressee_find(session, &d->mail, &d->config->roster, d->sender, now, &d->addressee);
        if (r >= 0 && d->addressee.is_customer && !d->mail.is_report)
                r = customer_mail_read(&tx, &d->mail, d->addressee.case_number, &d->from_customer);
        if (r < 0) {
                (void)request_fail(q, ERROR_IO, "could not read the database");
                return;
        }
        const char *hash = d->mail.subject.data ? strrchr(arena_text(q->arena, d->mail.subject).data, '#') : NULL;
        int64_t number;
        Case c;
        if (!d->addressee.person && !d->addressee.is_outdated && d->sender && !d->mail.is_report && hash &&
            text_integer((Text){ hash + 1, strspn(hash + 1, "0123456789") }, &number) &&
            store_case_load(session_store(session), number, q->arena, &c) >= 0 && text_equal(c.owner, d->sender->id))
                d->addressee = (Addressee){ .person = d->sender, .case_number = number };
}

static void on_addressee(Request *q)
{
        Letter *d = q->userdata;
        const Addressee *to = &d->addressee;
        d->answer_key = d->mail.message_id;
        d->reply = (MessageReply){ .backend = d->door->backend,
                                   .arena = d->arena,
                                   .door = TEXT("mail"),
                                   .config = d->config,
                                   .person = to->person,
                                   .address = to->address,
                                   .case_number = to->case_number,
                                   .key = arena_join(d->arena, TEXT("mail "), d->mail.message_id),
                                   .sent_at = d->mail.received_at,
                                   .done = on_reply,
                                   .userdata = d };
        if (q->error != 0) {
                mail_end(d, false);
        } else if (d->mail.is_automatic && !d->mail.is_report && !to->is_customer) {
                d->fate = MAIL_TAKEN_IN_PART; /* a person may have written it after all */
                mail_end(d, true);
        } else if (d->mail.is_spam_report && to->is_customer) {
                letter_work(d, spam_report_run);
        } else if (d->mail.is_spam_report) {
                letter_unmatched(d, "it does not refer to a message sent to a customer");
        } else if (to->is_outdated && d->sender && !d->mail.is_report) {
                ignored_log(d, "its reply address is invalid or predates a restore");
                d->fate = MAIL_TAKEN_IN_PART;
                d->reply.person = d->sender;
                d->reply.has_address_changed = to->has_sender_changed_address;
                d->reply.said = message_reply_outdated(&d->reply);
                letter_work(d, answer_run);
        } else if (to->is_outdated && !d->mail.is_report && d->config->customers.channel) {
                ignored_log(d, "its reply address is invalid or predates a restore");
                d->fate = MAIL_REFUSED;
                letter_work(d, refusal_run);
        } else if (!to->person) {
                letter_unmatched(d, "it has no valid reply address");
        } else if (d->mail.is_report && to->is_customer) {
                request_init(q, d->door->backend, d->arena, on_customer_bounce, d);
                request_update(q, bounce_run);
        } else if (d->mail.is_report) {
                letter_work(d, bounce_run);
        } else if (to->is_customer) {
                customer_note_record(d);
        } else if (!to->address.data) {
                ignored_log(d, "it has no valid reply address");
                letter_refuse(d, PHRASE("your email was not recorded because it was not sent to the case's reply address; please reply to this message"));
        } else if (!has_address(to->person, d->mail.from)) {
                ignored_log(d, "the notification was sent to a different address");
                letter_refuse(d, PHRASE("a reply from %address% was not recorded; please reply to this message from the address it was sent to"));
        } else if (to->has_ended) {
                ignored_log(d, "the notification was sent before their email address changed");
                letter_refuse(d, PHRASE("your reply was not recorded because your email address has changed; please reply to this message"));
        } else {
                message_reply_find(&d->reply);
        }
}

/* Out of office and the like say nothing of the customer. */
static void letter_take(MailDoor *door, Text bytes, WallTime arrived_at, MailDone done, void *userdata)
{
        char id[ID_TEXT_BYTES];
        Arena *arena = arena_new(16384);
        Letter *d = arena_new_of(arena, Letter);
        *d = (Letter){ .door = door,
                       .next = door->letters,
                       .arena = arena,
                       .fate = MAIL_TAKEN,
                       .done = done,
                       .userdata = userdata,
                       .config = config_ref(*door->backend->config) };
        door->letters = d;
        mail_read(bytes, arena, &d->mail);
        if (wall_is_set(arrived_at))
                d->mail.received_at = arrived_at;
        if (!d->mail.message_id.data) /* then it is known by all that it says */
                d->mail.message_id = arena_text(arena, id_text(id_of_case(WALL_NONE, TEXT("mail"), bytes), id));
        d->sender = roster_person_by_email(&d->config->roster, d->mail.from, clock_wall());
        if (d->mail.was_opened && d->sender) {
                letter_work(d, receipt_run);
        } else if (d->mail.is_report ? d->mail.has_failed || d->mail.is_spam_report
                                     : !d->mail.is_automatic || d->mail.may_be_personal) {
                request_init(&d->q, door->backend, arena, on_addressee, d);
                request_query(&d->q, addressee_run);
        } else {
                notice_debug("inbox: skipped an automatic reply");
                mail_end(d, true);
        }
}

void mail_door_take(MailDoor *door, Text bytes, MailDone done, void *userdata)
{
        letter_take(door, bytes, WALL_NONE, done, userdata);
}

static void on_done(void *userdata, MailFate fate)
{
        const MailDoor *door = userdata;
        mailbox_keep(door->mailbox, fate >= MAIL_TAKEN_IN_PART);
        mailbox_done(door->mailbox, fate != MAIL_PUT_OFF);
}

static void on_mail(void *userdata, Text bytes, Arena *arena UNUSED)
{
        MailDoor *door = userdata;
        letter_take(door, bytes, mailbox_arrival(door->mailbox), on_done, door);
}

static bool may_read(void *userdata)
{
        MailDoor *door = userdata;
        if (committer_has_duty(door->backend->committer, DUTY_MAILBOX))
                return stored_position_sync(&door->position, door->backend, door->mailbox);
        stored_position_invalidate(&door->position);
        return false;
}

/* ---- building ---------------------------------------------------------------------------------------------------- */

int mail_door_new(sd_event *event, const Backend *backend, MailDoor **ret)
{
        MailDoor *d = calloc(1, sizeof(*d));
        must(d != NULL);
        d->backend = backend;
        int r = mailbox_new(event, *backend->config, on_mail, may_read, d, &d->mailbox);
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

NoticeId mail_door_notice(const MailDoor *d)
{
        return mailbox_notice(d->mailbox);
}

void mail_door_configure(MailDoor *d)
{
        mailbox_configure(d->mailbox, *d->backend->config);
}

MailDoor *mail_door_free(MailDoor *d)
{
        if (!d)
                return NULL;
        d->mailbox = mailbox_free(d->mailbox);
        (void)arena_free(d->position.arena);
        while (d->letters)
                letter_free(d->letters);
        free(d);
        return NULL;
}
