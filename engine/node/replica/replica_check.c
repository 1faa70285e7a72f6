/* What must hold between two steps. */
#include "engine/node/replica/replica_state.h"

static void check_jobs(const struct replica *replica) {
    uint32_t in_use = 0;
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < replica->jobs.count; i++) {
        const struct replica_job *job = replica->jobs.items[i];
        CHECK(number_index(job->number) == i);
        /* Whoever takes a job sets all else. */
        CHECK(job->in_use ||
              (job->key.size == 0 && job->object.size == 0 && job->until.nanoseconds == 0));
        in_use += job->in_use;
        bytes += job->object.size;
    }
    CHECK(in_use == replica->jobs_in_use && bytes == replica->job_bytes);
}

void replica_check(const struct node *node) {
    check_jobs(node->replica);
    replica_queues_check(node);
    acceptor_check(&node->replica->voting.acceptor);
    hints_check(node);
    replica_check_trust(node);
    recount_check(node);
    scrub_check(&node->replica->scrub);
    gc_check(node);
}
