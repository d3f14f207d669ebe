#include "ctl/file_writer.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
        IMAGE_USER = 10001 /* The service's user ID in the container; see the Containerfile. */
};

static const char SERVICE_GROUP[] = "closedloop";

void file_writer_record(FileWriter *w, Text path)
{
        w->created = arena_grow(w->q->arena, w->created, w->count, &w->capacity, sizeof(Text));
        w->created[w->count++] = path;
}

void file_writer_undo(FileWriter *w)
{
        while (w->count > 0)
                (void)remove(w->created[--w->count].data);
}

static int parent_directories_create(FileWriter *w, Text path)
{
        for (size_t i = 1; i < path.len; i++) {
                if (path.data[i] != '/')
                        continue;
                Text parent = arena_text(w->q->arena, (Text){ path.data, i });
                if (mkdir(parent.data, text_ends(parent, TEXT("/credentials")) ? 0700 : 0755) == 0)
                        file_writer_record(w, parent);
                else if (errno != EEXIST)
                        return -errno;
        }
        return 0;
}

static int file_create(FileWriter *w, Text path, Text content, mode_t mode)
{
        int fd = open(path.data, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
        if (fd < 0)
                return -errno;
        file_writer_record(w, path);
        ssize_t written = write(fd, content.data, content.len);
        int r = written < 0 ? -errno : (size_t)written < content.len ? -ENOSPC : 0;
        return close(fd) < 0 ? -errno : r;
}

bool file_writer_create(FileWriter *w, Text name, Text content, mode_t mode)
{
        Text path = arena_join(w->q->arena, w->directory, TEXT("/"), name);
        if (!content.data)
                return true;
        int r = parent_directories_create(w, path);
        if (r >= 0)
                r = file_create(w, path, content, mode);
        buffer_putf(&w->names, "%s%s", w->names.len > 0 ? "\n" : "", path.data);
        return r >= 0 ||
               request_fail(w->q, ERROR_CANNOT_CREATE, "could not create \"%s\": %s", path.data, strerror(-r));
}

/* Gives the service's group access to a new credentials/ directory, as systemd-tmpfiles does, so that a reload can
 * read its files. If that fails, the files stay readable by root alone, and systemd passes them to the service at
 * startup. */
static void credentials_grant_to_group(const FileWriter *w)
{
        const Text folder = arena_join(w->q->arena, w->directory, TEXT("/credentials"));
        const struct group *group = getgrnam(SERVICE_GROUP);
        for (size_t i = 0; group && i < w->count; i++) {
                const Text path = w->created[i];
                if (text_starts(path, folder) && chown(path.data, 0, group->gr_gid) == 0 && text_equal(path, folder))
                        (void)chmod(path.data, 02750);
        }
}

bool file_writer_grant_credentials(FileWriter *w, bool is_container)
{
        if (!is_container && geteuid() == 0)
                credentials_grant_to_group(w);
        for (size_t i = 0; i < w->count && is_container && geteuid() == 0; i++)
                if (text_starts(w->created[i], arena_join(w->q->arena, w->directory, TEXT("/credentials"))) &&
                    chown(w->created[i].data, IMAGE_USER, IMAGE_USER) < 0)
                        return request_fail(w->q, ERROR_CANNOT_CREATE,
                                            "could not change the owner of \"%s\" to user %d: %s", w->created[i].data,
                                            IMAGE_USER, strerror(errno));
        return true;
}
