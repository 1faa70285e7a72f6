/* When the replicas first agreed: at the start, and after the last fault. The workload may go on
 * for long after that, so the run looks at the nodes' trees meanwhile. That changes no event.
 *
 * Under load some partition always has a write on its way. So it is enough that each has been the
 * same on all its owners at one look. */
#include "harness/run/watch/watchers.h"

#include "engine/node/core/core.h"
#include "engine/node/core/key_class.h"
#include "harness/judge/record/request_log.h"

struct agreement_watch {
    uint32_t unready;                /* while the cluster forms: a founder that is not ready */
    uint64_t faults_ended, found_at; /* 0: the replicas have not agreed since */
    LIST_OF(uint16_t) differing;     /* partitions, at every look so far; empty: no look yet */
};

WATCHER_STATE(run_begin_agreement, agreement, 1)

void run_forget_agreement(struct run *run) {
    LIST_DEINIT(&run->agreement->differing);
}

static bool is_ready(const struct node *node) {
    if (node == NULL || node_phase(node) != NODE_SERVING)
        return false;
    for (uint32_t i = 0; i < node_ring(node)->partition_count * (uint32_t)KEY_CLASSES; i++) {
        struct node_copy copy;
        if (node_copy(node, (uint16_t)(i / KEY_CLASSES), i % KEY_CLASSES, &copy) && !copy.is_held)
            return false;
    }
    return true;
}

/* A founder learns the cluster's version when it has met all others. */
static bool has_met_all(const struct node *node) {
    return node->takes_clients && node->identity.is_valid && node_cluster_version(node) != 0;
}

/* A node gets ready only by a step of its own, so one that is not stands for all. */
void run_watch_forming(struct run *run, const struct watched_step *step) {
    struct request_log *requests = run->history->requests;
    uint64_t now = world_now(run->world).nanoseconds;
    if (requests->formed_at != UINT64_MAX || now > FORMING_NANOSECONDS_MAX ||
        step->host != run->agreement->unready)
        return;
    uint32_t founders = run->scenario->cluster.founder_count;
    for (uint32_t i = 0; i < founders; i++) {
        run->agreement->unready = (step->host + i) % founders;
        const struct node *node = run->nodes[run->agreement->unready].node;
        if (!is_ready(node) || !has_met_all(node))
            return;
    }
    run->stored.has_cluster = true;
    if (run->stored.is_awaited)
        return;
    requests->formed_at = now;
    (void)run_watch_load(run);
}

void run_note_fault(struct run *run) {
    run->agreement->faults_ended = world_now(run->world).nanoseconds;
    run_doubt_agreement(run);
}

void run_doubt_agreement(struct run *run) {
    run->agreement->found_at = 0;
    run->agreement->differing.count = 0;
}

static bool copies_agree(const struct run *run, uint16_t partition, uint32_t key_class) {
    struct node_copy copy, first = {0};
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (!run_has_node(run, i) || !node_copy(run->nodes[i].node, partition, key_class, &copy))
            continue;
        if (!copy.is_counted || (first.is_counted && copy.digest != first.digest))
            return false;
        first = copy;
    }
    return true;
}

static bool partition_agrees(const struct run *run, uint16_t partition) {
    for (uint32_t key_class = 0; key_class < KEY_CLASSES; key_class++) {
        if (!copies_agree(run, partition, key_class))
            return false;
    }
    return true;
}

void run_watch_agreement(struct run *run) {
    struct agreement_watch *watch = run->agreement;
    uint64_t now = world_now(run->world).nanoseconds;
    if (run->setup.real != NULL)
        return;
    if (watch->found_at != 0 || run->history->figures[FIGURE_FAULTS] == 0 ||
        run->history->faults_active > 0 || now == watch->faults_ended || !run_nodes_rest(run))
        return;
    if (watch->differing.count == 0) {
        for (uint32_t i = 0; i < node_ring(run_any_member(run))->partition_count; i++)
            *LIST_ADD(&watch->differing) = (uint16_t)i;
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < watch->differing.count; i++) {
        if (!partition_agrees(run, watch->differing.items[i]))
            watch->differing.items[kept++] = watch->differing.items[i];
    }
    watch->differing.count = kept;
    watch->found_at = kept == 0 ? now : 0;
}

void run_confirm_agreement(struct run *run, uint64_t at) {
    struct agreement_watch *watch = run->agreement;
    at = watch->found_at != 0 ? watch->found_at : at;
    run->is_agreement_confirmed = true;
    run->history->figures[FIGURE_CONVERGED_AFTER_MILLISECONDS] =
        (at - watch->faults_ended) / 1000000;
}
