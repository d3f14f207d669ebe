#include "control/progress.h"

#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"

enum {
        REDRAW_MS = 500,
        LINE_COLUMNS = 72
};

static struct {
        const char *label, *unit;
        _Atomic(const char *) file;
        _Atomic int64_t done, total;
        pthread_t thread;
        int stop_fd;
} progress = { .stop_fd = -1 };

static void line_draw(int64_t seconds)
{
        static const char BAR[] = "####################";
        char amount[LINE_COLUMNS] = "";
        long long done = progress.done, total = progress.total;
        struct stat info;
        if (progress.file && stat(progress.file, &info) == 0)
                done = info.st_size >> 20;
        if (total > 0)
                (void)snprintf(amount, sizeof(amount), " [%-*.*s] %lld %%", (int)strlen(BAR),
                               (int)(MIN_OF(done, total) * (long long)strlen(BAR) / total), BAR,
                               MIN_OF(done, total) * 100 / total);
        else if (done > 0)
                (void)snprintf(amount, sizeof(amount), " %lld %s", done, progress.unit);
        fprintf(stderr, "\r%s...%s (%d:%02d) ", progress.label, amount, (int)(seconds / 60), (int)(seconds % 60));
}

static void *redraw_thread_run(void *userdata UNUSED)
{
        const MonoTime start = clock_mono();
        bool is_drawn = false;
        while (poll(&(struct pollfd){ progress.stop_fd, POLLIN }, 1, REDRAW_MS) <= 0) {
                line_draw(mono_since(clock_mono(), start).us / SPAN_SECOND.us);
                is_drawn = true;
        }
        if (is_drawn)
                fprintf(stderr, "\r%*s\r", LINE_COLUMNS, "");
        return NULL;
}

void progress_begin(const char *label, const char *unit)
{
        progress_end();
        progress_set(0, 0);
        progress.file = NULL;
        progress.label = label;
        progress.unit = unit;
        progress.stop_fd = isatty(STDERR_FILENO) ? eventfd(0, EFD_CLOEXEC) : -1;
        if (progress.stop_fd >= 0 && pthread_create(&progress.thread, NULL, redraw_thread_run, NULL) != 0) {
                (void)close(progress.stop_fd);
                progress.stop_fd = -1;
        }
}

void progress_begin_file(const char *label, const char *path)
{
        progress_begin(label, "MiB");
        progress.file = path;
}

void progress_set(int64_t done, int64_t total)
{
        progress.done = done;
        progress.total = total;
}

void progress_end(void)
{
        if (progress.stop_fd < 0)
                return;
        (void)eventfd_write(progress.stop_fd, 1);
        (void)pthread_join(progress.thread, NULL);
        (void)close(progress.stop_fd);
        progress.stop_fd = -1;
}
