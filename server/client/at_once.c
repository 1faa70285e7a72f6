#include "server/client/at_once.h"

#include <pthread.h>
#include <stdatomic.h>

enum { THREADS_MAX = 256 };

struct jobs {
    at_once_job *job;
    void *context;
    uint32_t count;
    atomic_uint next;
};

static void *run_the_next(void *argument) {
    struct jobs *jobs = argument;
    for (uint32_t i; (i = atomic_fetch_add(&jobs->next, 1)) < jobs->count;)
        jobs->job(jobs->context, i);
    return NULL;
}

void at_once(uint32_t count, at_once_job *job, void *context) {
    struct jobs jobs = {.job = job, .context = context, .count = count};
    pthread_t threads[THREADS_MAX];
    uint32_t started = 0;
    while (started + 1 < count && started < THREADS_MAX && atomic_load(&jobs.next) < count &&
           pthread_create(&threads[started], NULL, run_the_next, &jobs) == 0)
        started++;
    (void)run_the_next(&jobs);
    for (uint32_t i = 0; i < started; i++)
        pthread_join(threads[i], NULL);
}
