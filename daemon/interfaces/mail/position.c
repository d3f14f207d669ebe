#include "position.h"

#include "cluster/cluster.h"
#include "txn/txn.h"

static const char FOLDER_KEY[] = "inbox_folder", NEXT_KEY[] = "inbox_next";

static void position_load(Request *q, Session *session, WallTime now)
{
        StoredPosition *p = q->userdata;
        Txn tx = txn_new(session, q->arena, now);
        if (txn_number_get(&tx, FOLDER_KEY, &p->value.folder) < 0 || txn_number_get(&tx, NEXT_KEY, &p->value.next) < 0)
                (void)request_fail(q, ERROR_IO, "could not read the database");
}

static void position_save(Request *q, Session *session, WallTime now)
{
        const StoredPosition *p = q->userdata;
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = txn_number_set(&tx, FOLDER_KEY, p->value.folder);
        if (r >= 0)
                r = txn_number_set(&tx, NEXT_KEY, p->value.next);
        if (cluster_end(&tx, r) < 0)
                (void)request_fail(q, ERROR_IO, "could not write to the database");
}

static void on_load_or_save_done(Request *q)
{
        StoredPosition *p = q->userdata;
        if (q->error != 0)
                p->value = (MailPosition){ 0 };
        else if (q->run == position_load)
                p->is_loaded = true;
        p->arena = arena_free(p->arena);
}

static Request *request_begin(StoredPosition *p, const Backend *backend)
{
        p->arena = arena_new(1024);
        request_init(&p->q, backend, p->arena, on_load_or_save_done, p);
        return &p->q;
}

bool stored_position_sync(StoredPosition *p, const Backend *backend, Mailbox *mailbox)
{
        if (p->arena)
                return p->is_applied;
        if (!p->is_loaded) {
                request_query(request_begin(p, backend), position_load);
                return false;
        }
        MailPosition *current = mailbox_position(mailbox);
        if (!p->is_applied)
                *current = p->value;
        p->is_applied = true;
        if (current->folder != p->value.folder || current->next != p->value.next) {
                p->value = *current;
                request_update(request_begin(p, backend), position_save);
        }
        return true;
}

void stored_position_invalidate(StoredPosition *p)
{
        p->is_loaded = p->is_applied = false;
}
