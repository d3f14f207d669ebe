#include "audition.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <unistd.h>

#include "base/child.h"

enum {
        PATIENCE_SECONDS = 60, /* systemd waits 90 for a reload */
        READ_BYTES = 64 << 10,
};

/* Its output is the verdict; of one that has crashed there is none. fault: why none is to be had. */
static void audition_end(Audition *a, const char *fault)
{
        Audition was = *a;
        CLEANUP(arena_freep) Arena *arena = a->said.arena;
        StoryResults results = { .json = text_trim(buffer_text(&was.said)) };
        const JsonValue *root = NULL;
        *a = (Audition){ 0 };
        (void)sd_event_source_disable_unref(was.output);
        (void)sd_event_source_disable_unref(was.deadline);
        if (was.pid > 0) {
                (void)kill(was.pid, SIGKILL);
                (void)child_wait(was.pid);
        }
        if (!fault && json_read_in(arena, results.json, &root) != JSON_FAULT_NONE)
                fault = "the test process exited early";
        if (fault)
                results = (StoryResults){ .refusal = arena_textf(
                                                  arena, "stories.d: could not run the scenario tests: %s\n", fault) };
        else
                results.refusal = json_text(json_get(root, TEXT("refusal")));
        was.done(was.userdata, &results);
}

static int on_output(sd_event_source *source UNUSED, int fd, uint32_t revents UNUSED, void *userdata)
{
        Audition *a = userdata;
        ssize_t n = read(fd, buffer_room(&a->said, READ_BYTES), READ_BYTES);
        if (n > 0)
                a->said.len += (size_t)n;
        else if (n == 0 || errno != EINTR)
                audition_end(a, NULL);
        return 0;
}

static int on_deadline(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        audition_end(userdata, "they take more than a minute in total");
        return 0;
}

static int player_start(Audition *a, const char *config_path)
{
        int ends[2];
        if (pipe2(ends, O_CLOEXEC) < 0)
                return -errno;
        int r = sd_event_add_io(a->event, &a->output, ends[0], EPOLLIN, on_output, a);
        if (r >= 0)
                r = sd_event_source_set_io_fd_own(a->output, true);
        else
                (void)close(ends[0]);
        if (r >= 0)
                r = sd_event_add_time_relative(a->event, &a->deadline, CLOCK_MONOTONIC,
                                               PATIENCE_SECONDS * UINT64_C(1000000), 0, on_deadline, a);
        if (r >= 0)
                r = child_spawn("--stories", config_path, ends[1], STDERR_FILENO, &a->pid);
        (void)close(ends[1]);
        return r;
}

void audition_start(Audition *a, sd_event *event, const char *config_path, StoriesDone done, void *userdata)
{
        if (a->done) {
                done(userdata,
                     &(StoryResults){ .refusal = TEXT("the scenario tests are already running for another request") });
                return;
        }
        *a = (Audition){ .event = event, .said = buffer_in(arena_new(READ_BYTES)), .done = done, .userdata = userdata };
        int r = player_start(a, config_path);
        if (r < 0)
                audition_end(a, strerror(-r));
}

void audition_stop(Audition *a)
{
        if (a->done)
                audition_end(a, "the service is stopping");
}
