#include "mail/mailbox.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "base/job_thread.h"
#include "base/notice.h"
#include "case/retry.h"
#include "mail/probe.h"
#include "reader.h"

/* A thread that waits for the server, instead of libcurl on the loop as for messages: there is one mail at a time, each
 * takes several commands in turn, and none of them is in a hurry. */

enum {
        STOP_SECONDS_MAX = 5,
        THROTTLES_TOLERATED = 3, /* in a row, before they count as a fault */
};

struct Mailbox {
        Config *next_config; /* from the next run on; NULL: the same */
        MailTake take;
        MailMay may;
        void *userdata;
        JobThread *thread;
        int stop; /* readable: the thread waits for nothing any more */
        sd_event_source *timer;
        MailReader reader; /* the thread's while is_running */
        bool is_running;
        bool has_mail;   /* that is being dealt with */
        int failures;    /* one after the other */
        MailFault fault; /* that holds */
        char state[MAIL_WORDS_BYTES + 128];
};

static const char *const FAULTS[MAIL_FAULT_MAX] = {
        [MAIL_FAULT_UNREACHABLE] = "the inbox cannot be reached",
        [MAIL_FAULT_LOGIN] = "the mail server rejected the inbox login",
        [MAIL_FAULT_REFUSED] = "the inbox folder cannot be opened or updated",
};

/* ---- when ------------------------------------------------------------------------------------------------------- */

static void on_run(void *userdata);

static void on_thread(void *userdata)
{
        Mailbox *m = userdata;
        reader_run(&m->reader);
}

static void mailbox_wait(Mailbox *m, Span pause)
{
        must(sd_event_source_set_time_relative(m->timer, (uint64_t)pause.us) >= 0);
        must(sd_event_source_set_enabled(m->timer, SD_EVENT_ONESHOT) >= 0);
}

static void mailbox_run(Mailbox *m)
{
        must(!m->is_running && !m->has_mail);
        if (inbox_is_polled(&(m->next_config ? m->next_config : m->reader.config)->inbox) && !m->may(m->userdata)) {
                m->reader.listed_next = m->reader.listed_count; /* the other one reads these */
                m->fault = MAIL_FAULT_NONE;
                mailbox_wait(m, SPAN_SECOND);
                return;
        }
        if (m->next_config)
                reader_configure(&m->reader, steal(m->next_config));
        must(sd_event_source_set_enabled(m->timer, SD_EVENT_OFF) >= 0);
        m->is_running = true;
        job_thread_add(m->thread, (Job){ .run = on_thread, .done = on_run, .userdata = m });
}

static int on_time(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        mailbox_run(userdata);
        return 0;
}

static void mailbox_wait_after_failure(Mailbox *m)
{
        Span pause = retry_pause(m->failures++), requested = m->reader.retry_after;
        if (m->reader.config->inbox.oauth) /* a permission may be granted any time, and a token locks no account */
                pause.us = MIN_OF(pause.us, SPAN_MINUTE.us);
        mailbox_wait(m, requested.us > 0 ? (Span){ MIN_OF(requested.us, SPAN_HOUR.us) } : pause);
}

/* ---- what came of it -------------------------------------------------------------------------------------------- */

static void mailbox_tell(Mailbox *m)
{
        const MailReader *r = &m->reader;
        const char *why = r->session.words;
        if (r->retry_after.us > 0 && r->retry_after.us <= SPAN_MINUTE.us && m->failures < THROTTLES_TOLERATED)
                return;
        if (r->fault != MAIL_FAULT_NONE) {
                notice_log(mail_fault_notice(r->fault), ABOUT_NOTHING, "\"%s\"", why);
                (void)snprintf(m->state, sizeof(m->state), "%s: \"%s\"", FAULTS[r->fault], why);
        } else if (m->fault != MAIL_FAULT_NONE) {
                notice_log_plain(NOTICE_INBOX_AGAIN, ABOUT_NOTHING);
        }
        if (r->broken > 0)
                notice_log(NOTICE_MAIL_BROKEN, ABOUT_NOTHING, "UID %u, after %d attempts", r->broken, MAIL_TRIES_MAX);
        m->fault = r->fault;
}

/* Who takes the mail may be done with it at once. */
static void on_run(void *userdata)
{
        Mailbox *m = userdata;
        const MailReader *r = &m->reader;
        m->is_running = false;
        mailbox_tell(m);
        if (r->mail.data) {
                m->has_mail = true;
                m->take(m->userdata, r->mail, r->arena);
        } else if (m->next_config || r->broken > 0) {
                mailbox_run(m);
        } else if (r->fault != MAIL_FAULT_NONE || r->is_partial) {
                mailbox_wait_after_failure(m);
        } else if (inbox_is_polled(&r->config->inbox)) {
                m->failures = 0;
                mailbox_wait(m, r->config->inbox.every);
        }
}

void mailbox_keep(Mailbox *m, bool is_kept)
{
        m->reader.keeps = is_kept;
}

WallTime mailbox_arrival(const Mailbox *m)
{
        return m->reader.arrived_at;
}

MailPosition *mailbox_position(Mailbox *m)
{
        must(!m->is_running);
        return &m->reader.position;
}

void mailbox_done(Mailbox *m, bool is_taken)
{
        must(m->has_mail);
        m->has_mail = false;
        reader_settle(&m->reader, is_taken);
        if (is_taken) {
                m->failures = 0;
                mailbox_run(m);
        } else {
                mailbox_wait_after_failure(m);
        }
}

const char *mailbox_state(const Mailbox *m)
{
        return m->fault != MAIL_FAULT_NONE ? m->state : NULL;
}

NoticeId mailbox_notice(const Mailbox *m)
{
        return mail_fault_notice(m->fault);
}

/* ---- its life --------------------------------------------------------------------------------------------------- */

void mailbox_configure(Mailbox *m, const Config *config)
{
        (void)config_unref(m->next_config);
        m->next_config = config_ref(config);
        m->failures = 0;
        if (!m->is_running && !m->has_mail)
                mailbox_run(m);
}

int mailbox_new(sd_event *event, const Config *config, MailTake take, MailMay may, void *userdata, Mailbox **ret)
{
        CLEANUP(mailbox_freep) Mailbox *m = calloc(1, sizeof(*m));
        must(m != NULL);
        m->take = take;
        m->may = may;
        m->userdata = userdata;
        m->stop = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
        must(m->stop >= 0);
        reader_init(&m->reader, m->stop);
        int r = sd_event_add_time(event, &m->timer, CLOCK_MONOTONIC, UINT64_MAX, 0, on_time, m);
        if (r >= 0)
                r = job_thread_new(event, "mailbox", 0, &m->thread);
        if (r < 0)
                return r;
        mailbox_configure(m, config);
        *ret = steal(m);
        return 0;
}

Mailbox *mailbox_free(Mailbox *m)
{
        if (!m)
                return NULL;
        m->reader.session.is_cancelled = true;
        (void)!eventfd_write(m->stop, 1);
        m->timer = sd_event_source_disable_unref(m->timer);
        if (!job_thread_stop(m->thread, span_times(SPAN_SECOND, STOP_SECONDS_MAX)))
                return NULL; /* the process ends, and the thread with it */
        reader_clear(&m->reader);
        (void)config_unref(m->next_config);
        (void)close(m->stop);
        free(m);
        return NULL;
}
