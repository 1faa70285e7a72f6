/* The oracle `founding`: empty directories serve nothing by themselves, and one that has been a
 * member's needs no new mark. */
#include "harness/run/watch/watchers.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "harness/judge/oracles/oracle.h"

struct founding_watch {
    uint64_t confirmed_at; /* The node was last seen durably confirmed then. 0: never. */
};

WATCHER_STATE(run_begin_founding, founding, run->scenario->cluster.node_count)

static bool lets_a_key_pass(const struct node *node) {
    bool passes = false;
    for (uint32_t i = 0; !passes && i < node->keyspace_count * node->config.partition_count; i++)
        passes = gate_refusal(node, &node->keyspaces[i % node->keyspace_count],
                              (uint16_t)(i / node->keyspace_count)) == NULL;
    return passes;
}

void run_check_founding(struct run *run, const struct watched_step *step) {
    struct history *history = run->history;
    uint32_t host = step->host;
    const struct node *node = run->nodes[host].node;
    struct instant now = world_now(run->world);
    const char *name = run->scenario->cluster.nodes[host].name;
    if (node_phase(node) != NODE_SERVING || !injector_has_own_disk(run->injector, host))
        return;
    if (node_is_durably_confirmed(node))
        run->founding[host].confirmed_at = now.nanoseconds;
    if (truth_lacks_past(history, host) && lets_a_key_pass(node))
        history_fail(history, VIOLATION(ORACLE_FOUNDING, now),
                     "%s serves on an empty disk, although no member that it has met has data or "
                     "the founding mark",
                     name);
    if (node_awaits_mark(node) &&
        run->founding[host].confirmed_at > truth_data_lost_at(history, host) &&
        !truth_disk_is_harmed(history, host))
        history_fail(history, VIOLATION(ORACLE_FOUNDING, now),
                     "%s waits for the founding mark, although it has kept a member's disk", name);
}
