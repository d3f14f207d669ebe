#include "files/file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/encoding.h"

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
        struct stat status;
        if (stat(path, &status) == 0 && (size_t)status.st_size <= bytes_max) /* before there is a descriptor to lose */
                arena_announce(arena, (size_t)status.st_size + 1);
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

const char *file_error_text(Arena *arena, int error, size_t bytes_max)
{
        bool is_mib = bytes_max >= 1 << 20;
        if (error != -EFBIG)
                return strerror(-error);
        return arena_textf(arena, "%s (limit: %zu %s)", strerror(EFBIG), bytes_max >> (is_mib ? 20 : 10),
                           is_mib ? "MiB" : "KiB")
                .data;
}

const char *file_encoding_fault(Text bytes, FileEncoding encoding, Arena *arena)
{
        if (encoding_choose(bytes, encoding.declared))
                return arena_textf(arena, "the text is not valid %s; save the file as UTF-8, or name its real encoding",
                                   encoding.declared).data;
        const bool is_marked = text_without_bom(bytes).len < bytes.len;
        if (is_marked || !encoding.example)
                return "the text is not UTF-8; save the file as UTF-8";
        return arena_textf(arena, "the text is not UTF-8; save the file as UTF-8 (\"CSV UTF-8\" in Excel), or name its "
                                  "encoding, such as %s for Western European text", encoding.example).data;
}

/* With only carriage returns, a leading comment would swallow the whole file. */
static Text line_ends_normalize(Text text, Arena *arena)
{
        if (text.len == 0 || memchr(text.data, '\n', text.len) || !memchr(text.data, '\r', text.len))
                return text;
        Buffer b = buffer_in(arena);
        for (size_t i = 0; i < text.len; i++)
                buffer_put_char(&b, text.data[i] == '\r' ? '\n' : text.data[i]);
        return buffer_text(&b);
}

bool file_decode(Arena *arena, Text name, FileEncoding encoding, Text *content, Report *report)
{
        if (text_starts(*content, TEXT("PK\x03\x04")) || text_starts(*content, TEXT("\xd0\xcf\x11\xe0"))) {
                report_error(report, name, 0, "this is a spreadsheet, not a text file; save it as \"CSV UTF-8\"");
                return false;
        }
        const DecodedText decoded = text_decode(arena, *content, encoding.declared);
        const Text text = line_ends_normalize(decoded.text, arena);
        const size_t len = text.len > 0 ? strnlen(text.data, text.len) : 0;
        if (len < text.len) {
                report_error(report, name, report_line(text, len),
                             "the file contains a NUL byte, so it is not UTF-8 text; if it is UTF-16, save it as UTF-8%s",
                             encoding.example ? ", or name its encoding as UTF-16LE" : "");
                return false;
        }
        if (decoded.invalid_line > 0) {
                report_error(report, name, decoded.invalid_line, "%s",
                             file_encoding_fault(*content, encoding, report->arena));
                return false;
        }
        *content = text;
        return true;
}

bool file_is_text(Text name, Text *content, Report *report)
{
        return file_decode(report->arena, name, (FileEncoding){ 0 }, content, report);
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

Text config_main_path(const char *where, Arena *arena)
{
        struct stat info;
        bool is_folder = stat(where, &info) == 0 && S_ISDIR(info.st_mode);
        return is_folder ? arena_join(arena, text_from(where), TEXT("/closedloopd.conf")) : text_from(where);
}
