/* migrate.c - closedloopctl migrate-store: the one command that opens the database itself. */
#include <errno.h>
#include <libgen.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "commands/command.h"
#include "control/progress.h"
#include "files/file.h"
#include "store/transfer.h"

static const char *folder_name(Text path, Arena *arena)
{
        char *copy = arena_array(arena, char, path.len + 1);
        return dirname(memcpy(copy, path.data, path.len));
}

static bool access_read(Request *q, const char *where, Text *ret_conninfo, Text *ret_password)
{
        Text path = config_main_path(where ? where : "/etc/closedloop", q->arena);
        CLEANUP(report_freep) Report *report = report_new();
        CLEANUP(config_unrefp) Config *config = NULL;
        Buffer b = buffer_in(q->arena);
        (void)setenv("CREDENTIALS_DIRECTORY", arena_textf(q->arena, "%s/credentials", folder_name(path, q->arena)).data,
                     0);
        if (config_load(path.data, clock_wall(), report, &config) < 0) {
                report_write(report, &b);
                return request_fail(q, ERROR_CONFIG, TEXT_F, TEXT_ARG(text_trim(buffer_text(&b))));
        }
        *ret_conninfo = arena_text(q->arena, config->postgresql.conninfo);
        *ret_password = arena_text(q->arena, config->postgresql.password.value);
        return ret_conninfo->data ||
               request_fail(q, ERROR_CONFIG, "%s does not set store.postgresql; set it there or pass --postgresql",
                            path.data);
}

/* Root does it for the service: as the file's owner, or as that of a new one's folder. */
static bool user_become(Request *q, Text file)
{
        struct stat info;
        (void)umask(0077);
        if (geteuid() != 0 || (stat(file.data, &info) < 0 && stat(folder_name(file, q->arena), &info) < 0))
                return true;
        return (setegid(info.st_gid) == 0 && seteuid(info.st_uid) == 0) ||
               request_fail(q, ERROR_FORBIDDEN, "could not switch to user %u: %s", info.st_uid, strerror(errno));
}

static RequestError exit_of(int error)
{
        static const int codes[][2] = { { -EBUSY, ERROR_TEMPORARY },      { -ENOTCONN, ERROR_UNAVAILABLE },
                                        { -EEXIST, ERROR_CANNOT_CREATE }, { -ENOENT, ERROR_NOT_FOUND },
                                        { -EUCLEAN, ERROR_REFUSED },      { -EPERM, ERROR_FORBIDDEN },
                                        { -EACCES, ERROR_FORBIDDEN },     { -ENOTSUP, ERROR_CONFIG },
                                        { -EPROTO, ERROR_CONFIG } };
        for (size_t i = 0; i < COUNT_OF(codes); i++)
                if (codes[i][0] == error)
                        return (RequestError)codes[i][1];
        return ERROR_IO;
}

static bool migrate(Request *q, const MigrateStoreArgs *a, Transfer *t)
{
        Text from = a->from, to = a->to, file = arena_text(q->arena, to.data ? to : from);
        Text conninfo = arena_text(q->arena, a->postgresql), password = TEXT_NONE;
        if (!!from.data + !!to.data + a->tables != 1)
                return request_misused(q, TEXT("specify one of --from, --to and --tables"));
        if ((!conninfo.data && !access_read(q, a->config.data, &conninfo, &password)) ||
            (file.data && !user_become(q, file)))
                return false;
        CLEANUP(store_freep) Store *shared = NULL;
        *t = (Transfer){ .file = file.data, .is_back = to.data != NULL, .progress = progress_set };
        progress_begin("Migrating", "rows");
        int r = store_open_shared(conninfo.data, password.data, q->arena, &shared, &t->message);
        if (r >= 0 && file.data)
                r = store_transfer(shared, t, q->arena);
        progress_end();
        bool is_unchanged = file.data && !(shared && store_doubt(shared));
        return r >= 0 || request_fail(q, exit_of(r), TEXT_F "%s", TEXT_ARG(t->message),
                                      is_unchanged ? ". Nothing was copied" : "");
}

void command_migrate_store(Request *q, const MigrateStoreArgs *a, const ClientOptions *options UNUSED)
{
        Transfer *t = arena_new_of(q->arena, Transfer);
        if (!migrate(q, a, t))
                return;
        json_open(&q->json, '{');
        json_members(&q->json, J_TEXT("from", a->from), J_TEXT("to", a->to));
        json_field_open(&q->json, "tables", '[');
        for (size_t i = 0; i < t->table_count; i++)
                json_object(
                        &q->json, J_WORD("table", t->tables[i].table), J_INTEGER("rows", t->tables[i].rows),
                        J_TEXT("digest", arena_textf(q->arena, "%016llx", (unsigned long long)t->tables[i].digest)));
        json_close(&q->json, ']');
        json_close(&q->json, '}');
}
