/* trial.c - a record that may kill the process is judged by another one first, which does nothing else.
 *
 *     waiting --(pause)--> judged in a child --it ends well------------> innocent
 *        ^                                   |--it dies by itself------> waiting; the second time: it kills
 *        '-----------------------------------'--somebody else ended it-> waiting, twice as long each time
 *
 * The child is a copy of this process, so that it meets what this one would meet, with bounds of its own on time and
 * memory: a record that never ends or takes all memory dies of these. An end from outside, by the kernel for want of
 * memory or by an operator, says nothing; but nobody has such bad luck as to be hit only here, so many times. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/memory.h"
#include "base/clock.h"
#include "feeding.h"
#include "store/dead_letters.h"

enum {
        OWN_DEATHS_MAX = 2,
        KILLS_MAX = 10,
        CHILD_SECONDS_MAX = 5,        /* of a processor; to judge a record takes microseconds */
        CHILD_BYTES_SPARE = 32 << 20, /* beyond what the process has ... */
        CHILD_BYTES_FOR_EACH = 64,    /* ... and for each byte of the record */
        PAUSE_FIRST_US = 100 * 1000,
        PAUSE_AGAIN_US = 1000 * 1000,
        PAUSE_DOUBLINGS_MAX = 6,
        LOOK_US = 5 * 1000,
};

struct Trial {
        Trial *next;
        Feed *feed;
        Arena *arena; /* holds this */
        Config *config;
        const Source *source;
        Place place;
        Text value;
        RecordContext context;
        sd_event_source *timer;
        pid_t child; /* 0: none */
        int deaths, kills, refusals;
        TrialDone done;
        void *userdata;
};

/* ---- the child -------------------------------------------------------------------------------------------------- */

static void limit_set(__rlimit_resource_t resource, rlim_t most)
{
        struct rlimit limit;
        if (getrlimit(resource, &limit) < 0)
                return;
        limit.rlim_cur = MIN_OF(limit.rlim_cur, most);
        (void)setrlimit(resource, &limit);
}

static void responses_judge(const Trial *t)
{
        observer_sample_mapping(t->feed->classifier->observer, NULL, 0); /* its fits may be those of a newer configuration */
        DecodedRecord d = record_decode(t->source, t->value, t->context, t->arena);
        for (Text json; decoded_next(&d, &json);) {
                KeptResponse answer;
                const char *reason;
                const SurveyRecord survey_record = { t->config, t->source, &t->place, json, clock_wall() };
                (void)classifier_process(t->feed->classifier, &survey_record, &answer, &reason);
                (void)arena_free(answer.memory);
        }
}

static _Noreturn void child_run(const Trial *t)
{
        Act act;
        (void)close_range(STDERR_FILENO + 1, ~0U, 0); /* neither the store nor a connection is its own */
        size_t mapped = (size_t)memory_use().mapped;
        limit_set(RLIMIT_CPU, CHILD_SECONDS_MAX);
        if (mapped > 0)
                limit_set(RLIMIT_AS, mapped + CHILD_BYTES_SPARE + t->value.len * CHILD_BYTES_FOR_EACH);
        if (t->source == t->config->acts)
                (void)t->feed->ops->act(t->feed->userdata, &(DeadLetterRow){ .place = t->place, .value = t->value },
                                        t->arena, &act);
        else
                responses_judge(t);
        _exit(0);
}

/* ---- the verdict ------------------------------------------------------------------------------------------------ */

static Trial *trial_free(Trial *t)
{
        for (Trial **at = &t->feed->trials; *at; at = &(*at)->next) {
                if (*at == t) {
                        *at = t->next;
                        break;
                }
        }
        if (t->child > 0 && kill(t->child, SIGKILL) == 0)
                (void)waitpid(t->child, NULL, 0);
        t->timer = sd_event_source_disable_unref(t->timer);
        (void)config_unref(t->config);
        (void)arena_free(t->arena);
        return NULL;
}

static void trial_end(Trial *t, bool kills)
{
        t->done(t->userdata, &t->place, kills);
        (void)trial_free(t);
}

static void trial_wait(Trial *t, uint64_t us)
{
        must(sd_event_source_set_time_relative(t->timer, us) >= 0);
        must(sd_event_source_set_enabled(t->timer, SD_EVENT_ONESHOT) >= 0);
}

static void trial_again(Trial *t)
{
        trial_wait(t, (uint64_t)PAUSE_AGAIN_US << MIN_OF(t->kills + t->refusals, (int)PAUSE_DOUBLINGS_MAX));
}

static bool is_from_outside(int status)
{
        int number = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
        return number == SIGKILL || number == SIGTERM || number == SIGINT || number == SIGHUP;
}

static void child_judge(Trial *t, int status)
{
        t->child = 0;
        if (WIFEXITED(status) && WEXITSTATUS(status) == 0) {
                trial_end(t, false);
                return;
        }
        if (is_from_outside(status))
                t->kills++;
        else
                t->deaths++;
        if (t->deaths >= OWN_DEATHS_MAX || t->kills >= KILLS_MAX)
                trial_end(t, true);
        else
                trial_again(t);
}

/* Where no process can be had, this one takes the risk. */
static void child_start(Trial *t)
{
        pid_t child = fork();
        if (child == 0)
                child_run(t);
        if (child > 0) {
                t->child = child;
                trial_wait(t, LOOK_US);
        } else if (++t->refusals >= KILLS_MAX) {
                trial_end(t, false);
        } else {
                trial_again(t);
        }
}

static int on_timer(sd_event_source *source UNUSED, uint64_t usec UNUSED, void *userdata)
{
        Trial *t = userdata;
        int status = 0;
        if (t->child == 0)
                child_start(t);
        else if (waitpid(t->child, &status, WNOHANG) == 0)
                trial_wait(t, LOOK_US);
        else
                child_judge(t, status);
        return 0;
}

void trial_start(Feed *f, const Source *source, const Place *place, Text value, RecordContext context, TrialDone done,
                 void *userdata)
{
        Arena *arena = arena_new(1024);
        Trial *t = arena_new_of(arena, Trial);
        *t = (Trial){
                .next = f->trials,
                .feed = f,
                .arena = arena,
                .config = config_ref(f->config),
                .source = source,
                .place = *place,
                .value = arena_text(arena, value),
                .context = record_context_copy(context, arena),
                .done = done,
                .userdata = userdata,
        };
        t->place.topic = arena_text(arena, place->topic);
        f->trials = t;
        must(sd_event_add_time_relative(f->event, &t->timer, CLOCK_MONOTONIC, PAUSE_FIRST_US, 1000, on_timer, t) >= 0);
}

void trials_forget(Feed *f)
{
        while (f->trials)
                (void)trial_free(f->trials);
}
