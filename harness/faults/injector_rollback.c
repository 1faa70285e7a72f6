/* Whether a node can know that its disk was put back to an old copy.
 *
 * Nothing on the disk shows that. Only a witness can tell it: a peer whose process has met a later
 * incarnation of the node. If the node serves anybody before it has met a witness, its reads may be
 * stale (docs/guarantees.md). Why it met none does not matter. */
#include "harness/faults/injector_internal.h"

#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

/* What the running process of `node` knows of `other`. Null: nothing. */
static const struct peer *peer_of(const struct injector *injector, uint32_t node, uint32_t other) {
    const struct node *running = *injector->nodes[node].running;
    if (node == other || running == NULL || node_phase(running) != NODE_SERVING)
        return NULL;
    uint32_t member = member_of_id(running, injector->nodes[other].member_id);
    return member == MEMBER_NONE || is_self(running, member) ? NULL
                                                             : running->peers->members[member];
}

void injector_note_rollback(struct injector *injector, uint32_t node) {
    struct old_copy *copy = &injector->nodes[node].old_copy;
    *copy = (struct old_copy){.incarnation = copy->incarnation, .has_yet_to_hear = true};
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        const struct peer *peer = peer_of(injector, i, node);
        if (peer != NULL && peer->incarnation > copy->incarnation)
            copy->witnesses |= (uint64_t)1 << i;
    }
}

/* A peer that starts has forgotten the lost incarnation. And after a second start, the old disk has
 * a later incarnation than any peer remembers. */
void injector_note_start(struct injector *injector, uint32_t node) {
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++)
        injector->nodes[i].old_copy.witnesses &= ~((uint64_t)1 << node);
    struct old_copy *copy = &injector->nodes[node].old_copy;
    copy->witnesses = copy->has_started ? 0 : copy->witnesses;
    copy->has_started = true;
}

void injector_watch_old_copy(struct injector *injector, uint32_t node) {
    struct old_copy *copy = &injector->nodes[node].old_copy;
    if (!copy->has_yet_to_hear)
        return;
    bool takes_clients = (*injector->nodes[node].running)->takes_clients;
    uint64_t met = 0;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        const struct peer *peer = peer_of(injector, node, i);
        met |= (uint64_t)(peer != NULL && peer->phase == PEER_READY) << i;
    }
    copy->has_yet_to_hear = met == 0 && !takes_clients;
    if (!copy->has_yet_to_hear && (met & copy->witnesses) == 0)
        history_note_unaware(injector->history, node);
}
