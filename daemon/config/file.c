#include "config/file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static int descriptor_read(int fd, Arena *arena, size_t bytes_max, Text *ret)
{
        struct stat status;
        if (fstat(fd, &status) < 0)
                return -errno;
        if (!S_ISREG(status.st_mode))
                return S_ISDIR(status.st_mode) ? -EISDIR : -EINVAL;
        if (status.st_size < 0 || (size_t)status.st_size > bytes_max)
                return -EFBIG;
        size_t size = (size_t)status.st_size, len = 0;
        char *data = arena_alloc(arena, size + 1);
        while (len < size) {
                ssize_t n = read(fd, data + len, size - len);
                if (n < 0 && errno == EINTR)
                        continue;
                if (n < 0)
                        return -errno;
                if (n == 0)
                        break;
                len += (size_t)n;
        }
        data[len] = '\0';
        *ret = (Text){ data, len };
        return 0;
}

int file_read(Arena *arena, const char *path, size_t bytes_max, Text *ret)
{
        /* Not blocking: or a pipe in its place would hold up the start. */
        int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
        if (fd < 0)
                return -errno;
        int r = descriptor_read(fd, arena, bytes_max, ret);
        (void)close(fd);
        return r;
}

bool file_is_public(const char *path)
{
        struct stat status;
        return stat(path, &status) == 0 && (status.st_mode & S_IROTH) != 0;
}

static int is_shown(const struct dirent *entry)
{
        return entry->d_name[0] != '.';
}

static int name_order(const struct dirent **a, const struct dirent **b)
{
        return strcmp((*a)->d_name, (*b)->d_name);
}

int folder_list(Arena *arena, const char *path, FolderList *ret)
{
        struct dirent **entries;
        int count = scandir(path, &entries, is_shown, name_order);
        if (count < 0)
                return -errno;
        *ret = (FolderList){ arena_array(arena, Text, (size_t)count + 1), (size_t)count };
        for (int i = 0; i < count; i++) {
                ret->names[i] = arena_text(arena, text_from(entries[i]->d_name));
                free(entries[i]);
        }
        free(entries);
        return 0;
}

/* Of the first line that is none of UTF-8, or has a byte 0. */
static unsigned first_foreign_line(Text content)
{
        Text rest = content, part;
        unsigned line = 1;
        while (text_split(&rest, '\n', &part) && text_is_utf8(part) &&
               (part.len == 0 || !memchr(part.data, '\0', part.len)))
                line++;
        return line;
}

bool file_is_text(Text name, Text *content, Report *report)
{
        bool is_utf16 = text_starts(*content, TEXT("\xff\xfe")) || text_starts(*content, TEXT("\xfe\xff"));
        *content = text_without_bom(*content);
        if (text_starts(*content, TEXT("PK\x03\x04")) || text_starts(*content, TEXT("\xd0\xcf\x11\xe0")))
                report_error(report, name, 0, "this is a spreadsheet's own format; save it there as \"CSV UTF-8\"");
        else if (!text_is_utf8(*content))
                report_error(report, name, first_foreign_line(*content),
                             "this line is not UTF-8 but %s; a spreadsheet saves as \"CSV UTF-8\", or run: "
                             "iconv -f %s -t UTF-8 " TEXT_F " >new",
                             is_utf16 ? "UTF-16" : "probably Windows-1252", is_utf16 ? "UTF-16" : "WINDOWS-1252",
                             TEXT_ARG(name));
        else if (content->len > 0 && memchr(content->data, '\0', content->len))
                report_error(report, name, first_foreign_line(*content), "a byte 0 stands here; this is no text file");
        else
                return true;
        return false;
}

bool name_is_put_aside(Text name)
{
        static const char *const marks[] = { "README", ".md",       ".bak",     ".old",    ".orig",  ".save", ".off",
                                             ".swp",   ".disabled", ".example", ".sample", ".dpkg-", ".ucf-", ".rpm" };
        for (size_t i = 0; i < COUNT_OF(marks); i++)
                if (strstr(name.data, marks[i]))
                        return true;
        return name.data[name.len - 1] == '~';
}
