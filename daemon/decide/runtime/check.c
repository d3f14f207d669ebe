/* check.c - the store is looked through after the start: a table each second, not with PostgreSQL. */

#include "base/notice.h"
#include "runtime/maintenance.h"
#include "store/file.h"

static void check_run(void *userdata, Session *session, WallTime now UNUSED)
{
        Maintenance *m = userdata;
        (void)!store_check_step(session_store(session), &m->check_found); /* damage ends the process: store_failure() */
}

static void check_done(void *userdata)
{
        Maintenance *m = userdata;
        m->check = m->check_found;
        m->check_under_way = false;
        if (!m->check.is_done)
                return;
        if (m->check.is_too_large)
                notice_log(NOTICE_STORE_CHECKED, ABOUT_NOTHING,
                           "skipped because the database is too large; closedloopctl backup checks each backup "
                           "instead");
        else
                notice_log(NOTICE_STORE_CHECKED, ABOUT_NOTHING, "%d tables are intact", m->check.checked);
}

void maintenance_tick(Maintenance *m)
{
        backup_tick(m);
        if (m->check.is_done || m->check_under_way || (*m->config)->postgresql.conninfo.data)
                return;
        m->check_under_way = true;
        viewer_ask(m->viewer, *m->config, (Call){ .run = check_run, .done = check_done, .userdata = m });
}

void check_status(const Maintenance *m, JsonWriter *w)
{
        const StoreCheck *check = &m->check;
        if ((*m->config)->postgresql.conninfo.data)
                return;
        json_key(w, "store_check");
        json_object(w, J_BOOL("is_done", check->is_done), J_BOOL("is_too_large", check->is_too_large),
                    J_INTEGER("tables", check->tables), J_INTEGER("checked", check->checked));
}
