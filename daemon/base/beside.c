#include "base/beside.h"

#include <pthread.h>
#include <stdbool.h>

#include "base/must.h"

typedef struct BesideWork {
        void (*run)(void *piece);
        void *piece;
} BesideWork;

static void *work_run(void *userdata)
{
        const BesideWork *work = userdata;
        work->run(work->piece);
        return NULL;
}

void run_beside(void (*run)(void *piece), void *here, void *there)
{
        BesideWork work = { run, there };
        pthread_t thread;
        const bool has_thread = there && pthread_create(&thread, NULL, work_run, &work) == 0;
        run(here);
        if (has_thread)
                must(pthread_join(thread, NULL) == 0);
        else if (there)
                run(there);
}
