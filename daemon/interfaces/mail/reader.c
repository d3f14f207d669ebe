#include "reader.h"

#include "base/clock.h"
#include "graph.h"
#include "mail/probe.h"

enum {
        SCRATCH_BYTES = 4096
};

void reader_init(MailReader *r, int stop)
{
        *r = (MailReader){ .session = { .stop = stop } };
}

static void reader_drop_mail(MailReader *r)
{
        r->arena = arena_free(r->arena);
        r->mail = TEXT_NONE;
}

void reader_clear(MailReader *r)
{
        reader_drop_mail(r);
        session_close(&r->session);
        r->listing = arena_free(r->listing);
        r->config = config_unref(r->config);
        r->next_config = config_unref(r->next_config);
}

void reader_configure(MailReader *r, Config *config)
{
        (void)config_unref(r->next_config);
        r->next_config = config;
}

/* In another folder than before, what has been read already is not for us. */
static void position_start(MailReader *r, int64_t end, Arena *arena)
{
        const InboxAccess *inbox = &r->config->inbox;
        const Text name = arena_textf(arena, TEXT_F " " TEXT_F " %u", TEXT_ARG(inbox->graph.data ? inbox->graph : inbox->user),
                                      TEXT_ARG(inbox->folder), r->validity);
        const int64_t folder = (uint32_t)text_hash(name);
        if (r->position.folder != folder)
                r->position = (MailPosition){ folder, end };
}

/* Moves past the mail that the last run has fetched or given up. */
static void position_advance(MailReader *r)
{
        const ListedMail *m = &r->listed[r->listed_next - 1];
        const int64_t at = m->graph_id.data ? m->graph_received_at.us / SPAN_SECOND.us : m->uid;
        r->position.next = MAX_OF(r->position.next, at + 1);
}

void reader_settle(MailReader *r, bool is_taken)
{
        if (is_taken) {
                r->taken = r->uid;
                position_advance(r);
        } else {
                r->listed_next--;
        }
        reader_drop_mail(r);
}

/* ---- the folder ------------------------------------------------------------------------------------------------- */

static bool reader_refused(MailReader *r, const ImapAnswer *a)
{
        return session_fail(&r->session, MAIL_FAULT_REFUSED, a->why);
}

/* With new numbers, what is known of the old ones is worth nothing. */
static void reader_forget(MailReader *r)
{
        r->validity = 0;
        r->listed_count = r->listed_next = 0;
        r->taken = 0;
}

/* One that may only be read is refused before a mail is taken from it: the mail would come again at each start. */
static bool folder_select(MailReader *r, Arena *arena)
{
        Buffer name = buffer_in(arena);
        ImapAnswer a;
        ImapLine line;
        uint32_t validity = 0;
        imap_put_quoted(&name, r->config->inbox.folder);
        if (!session_ask(&r->session, arena, &a, "SELECT " TEXT_F, TEXT_ARG(buffer_text(&name))))
                return false;
        if (!a.is_ok)
                return reader_refused(r, &a);
        if (text_starts(a.why, TEXT("[READ-ONLY]")))
                return session_fail(&r->session, MAIL_FAULT_REFUSED, TEXT("emails in this folder cannot be marked "
                                                                          "as read"));
        r->uid_next = 0;
        while (imap_next(&a.lines, &line)) {
                validity = imap_validity(line.words) ?: validity;
                r->uid_next = imap_uid_next(line.words) ?: r->uid_next;
        }
        if (validity != r->validity)
                reader_forget(r);
        r->validity = validity;
        if (r->uid_next > 0)
                position_start(r, r->uid_next, arena);
        return true;
}

/* Without its folder a connection is worth nothing. */
static bool folder_open(MailReader *r, Arena *arena)
{
        if (folder_select(r, arena))
                return true;
        session_close(&r->session);
        return false;
}

static int tries_of(const MailReader *r, uint32_t uid)
{
        for (size_t i = 0; i < r->listed_count; i++)
                if (r->listed[i].uid == uid)
                        return r->listed[i].tries;
        return 0;
}

static bool folder_list(MailReader *r, Arena *arena)
{
        uint32_t uids[LISTED_MAX];
        ListedMail listed[LISTED_MAX];
        size_t count = 0;
        ImapAnswer a;
        ImapLine line;
        /* Not "n:*", which always includes the last mail. */
        const Text newer = r->position.next < r->uid_next
                                   ? arena_textf(arena, "OR UID %lld:%u ", (long long)r->position.next, r->uid_next - 1)
                                   : TEXT("");
        if (!session_ask(&r->session, arena, &a, "UID SEARCH " TEXT_F "UNSEEN UNDELETED", TEXT_ARG(newer)))
                return false;
        if (!a.is_ok)
                return reader_refused(r, &a);
        while (imap_next(&a.lines, &line))
                count += imap_search(line.words, uids + count, LISTED_MAX - count);
        for (size_t i = 0; i < count; i++)
                listed[i] = (ListedMail){ uids[i], tries_of(r, uids[i]) };
        memcpy(r->listed, listed, count * sizeof(ListedMail));
        r->listed_count = count;
        r->listed_next = 0;
        return true;
}

/* ---- one mail --------------------------------------------------------------------------------------------------- */

static bool mail_mark(MailReader *r, Arena *arena, uint32_t uid, const char *flags)
{
        ImapAnswer a;
        if (!session_ask(&r->session, arena, &a, "UID STORE %u +FLAGS.SILENT (%s)", uid, flags))
                return false;
        return a.is_ok || reader_refused(r, &a);
}

/* Only this one: a server that cannot do that (UIDPLUS) says so, and deletes what is marked as it usually does. */
static bool taken_mark(MailReader *r, Arena *arena)
{
        bool deletes = r->config->inbox.deletes && !r->keeps;
        ImapAnswer a;
        if (!mail_mark(r, arena, r->taken, deletes ? "\\Seen \\Deleted" : "\\Seen"))
                return false;
        uint32_t uid = r->taken;
        r->taken = 0;
        return !deletes || session_ask(&r->session, arena, &a, "UID EXPUNGE %u", uid);
}

/* PEEK: it is not marked by being looked at. A mail that is gone has no bytes, and is not listed the next time. */
static bool mail_fetch(MailReader *r, uint32_t uid)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(SCRATCH_BYTES);
        ImapAnswer a;
        ImapLine line;
        if (!session_ask(&r->session, arena, &a, "UID FETCH %u (INTERNALDATE BODY.PEEK[]<0.%d>)", uid, MAIL_BYTES_MAX))
                return false;
        for (Text rest = a.lines; a.is_ok && !r->mail.data && imap_next(&rest, &line);)
                r->mail = line.literal;
        if (r->mail.data) {
                r->uid = uid;
                r->arrived_at = imap_internal_date(a.lines, r->mail);
                r->arena = steal(arena);
        }
        return true;
}

static bool mail_next(MailReader *r, Arena *arena)
{
        while (!r->mail.data && r->broken == 0 && r->listed_next < r->listed_count) {
                ListedMail *m = &r->listed[r->listed_next];
                if (m->tries >= MAIL_TRIES_MAX) {
                        if (!mail_mark(r, arena, m->uid, "\\Seen \\Flagged"))
                                return false;
                        r->broken = m->uid;
                } else if (!mail_fetch(r, m->uid)) {
                        return false;
                } else if (!r->mail.data) {
                        m->tries++;
                        r->is_partial = true;
                }
                r->listed_next++;
        }
        return true;
}

/* ---- a run ------------------------------------------------------------------------------------------------------ */

/* An OAuth login is repeated after each reload, so that changed credentials are tested at once. */
static bool access_is_same(const InboxAccess *a, const InboxAccess *b)
{
        return text_equal(a->imap, b->imap) && text_equal(a->folder, b->folder) && text_equal(a->user, b->user) &&
               text_equal(a->password.value, b->password.value) && text_equal(a->ca_file, b->ca_file) &&
               a->tls == b->tls && !a->oauth && !b->oauth;
}

static bool folder_is_same(const InboxAccess *a, const InboxAccess *b)
{
        return text_equal(a->imap, b->imap) && text_equal(a->folder, b->folder) && text_equal(a->user, b->user) &&
               text_equal(a->graph, b->graph);
}

/* A mail of a folder that is not read any more is marked now or never. */
static void reader_change(MailReader *r, Arena *arena)
{
        if (!r->next_config)
                return;
        const InboxAccess *now = r->config ? &r->config->inbox : NULL, *next = &r->next_config->inbox;
        if (now && !folder_is_same(now, next)) {
                if (r->taken > 0 && now->graph.data)
                        (void)!graph_mark_taken(r, arena);
                else if (r->taken > 0 && r->session.easy)
                        (void)!taken_mark(r, arena);
                reader_forget(r);
        }
        if (now && !access_is_same(now, next))
                session_close(&r->session);
        (void)config_unref(r->config);
        r->config = steal(r->next_config);
}

static bool reader_step(MailReader *r, Arena *arena)
{
        if (r->config->inbox.graph.data) {
                position_start(r, clock_wall().us / SPAN_SECOND.us, arena);
                return graph_step(r, arena);
        }
        bool is_new = !r->session.easy;
        if (is_new && !session_connect(&r->session, r->config))
                return false;
        bool lists = r->listed_next == r->listed_count;
        if ((is_new || lists) && !folder_open(r, arena))
                return false;
        if (r->taken > 0 && !taken_mark(r, arena))
                return false;
        return (r->listed_next < r->listed_count || folder_list(r, arena)) && mail_next(r, arena);
}

bool reader_probe(MailReader *r, Arena *scratch)
{
        reader_change(r, scratch);
        if (r->config->inbox.graph.data)
                return graph_probe(r, scratch);
        return session_connect(&r->session, r->config) && folder_open(r, scratch);
}

/* An idle connection may have ended, or its access token expired: then a new one is tried at once. */
void reader_run(MailReader *r)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(SCRATCH_BYTES);
        r->fault = MAIL_FAULT_NONE;
        r->broken = 0;
        r->is_partial = false;
        r->retry_after = SPAN_ZERO;
        reader_change(r, arena);
        if (!inbox_is_polled(&r->config->inbox))
                return;
        bool was_connected = r->session.easy != NULL, is_well = reader_step(r, arena);
        if (!is_well && was_connected && (r->session.fault == MAIL_FAULT_UNREACHABLE || r->config->inbox.oauth)) {
                session_close(&r->session);
                is_well = reader_step(r, arena);
        }
        if (!is_well)
                r->fault = r->session.fault;
        if (r->broken > 0)
                position_advance(r);
}
