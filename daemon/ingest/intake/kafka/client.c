#include "client.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

static int inbox_ready(sd_event_source *source UNUSED, int fd, uint32_t events UNUSED, void *userdata)
{
        const Inbox *inbox = userdata;
        uint64_t count;
        /* Before the queue is read, or a wake-up in between is lost. */
        ssize_t n = read(fd, &count, sizeof(count));
        must(n == sizeof(count) || errno == EAGAIN || errno == EINTR);
        inbox->read(inbox->userdata);
        return 0;
}

int inbox_open(Inbox *inbox, sd_event *event, rd_kafka_queue_t *queue, void (*read)(void *userdata), void *userdata)
{
        static const uint64_t one = 1;
        /* Not blocking: librdkafka writes to it with its queue locked. */
        *inbox = (Inbox){
                .queue = queue, .fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK), .read = read, .userdata = userdata
        };
        if (inbox->fd < 0)
                return -errno;
        rd_kafka_queue_io_event_enable(queue, inbox->fd, &one, sizeof(one));
        return sd_event_add_io(event, &inbox->source, inbox->fd, EPOLLIN, inbox_ready, inbox);
}

void inbox_close(Inbox *inbox)
{
        if (!inbox->queue)
                return;
        sd_event_source_disable_unref(inbox->source);
        rd_kafka_queue_io_event_enable(inbox->queue, -1, NULL, 0);
        rd_kafka_queue_destroy(inbox->queue);
        if (inbox->fd >= 0)
                close(inbox->fd);
        *inbox = (Inbox){ .fd = -1 };
}

static void *end_run(void *client)
{
        client_free(client);
        return NULL;
}

static void *farewell_run(void *client)
{
        (void)rd_kafka_consumer_close(client);
        return end_run(client);
}

/* librdkafka ends by joining its threads, which has no time limit and has hung in several versions. So a thread of our
 * own waits for it, and is left behind when it takes too long. Without a thread the client stays: a leak of some memory,
 * at a time when there are worse troubles. */
ClientEnding client_end(rd_kafka_t *client, bool leaves_group)
{
        ClientEnding ending = { 0 };
        ending.is_under_way = pthread_create(&ending.thread, NULL, leaves_group ? farewell_run : end_run, client) == 0;
        return ending;
}

bool client_await(ClientEnding *ending, int seconds)
{
        struct timespec until;
        must(clock_gettime(CLOCK_MONOTONIC, &until) == 0);
        until.tv_sec += seconds;
        if (!ending->is_under_way)
                return false;
        ending->is_under_way = false;
        if (pthread_clockjoin_np(ending->thread, NULL, CLOCK_MONOTONIC, &until) == 0)
                return true;
        pthread_detach(ending->thread);
        return false;
}

bool client_destroy(rd_kafka_t *client, int seconds)
{
        ClientEnding ending = client_end(client, false);
        return client_await(&ending, seconds);
}
