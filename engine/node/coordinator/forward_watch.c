#include "engine/node/coordinator/forward_watch.h"

#include "engine/node/coordinator/coordinator_internal.h"

void forward_watch_hear(struct node *node, uint32_t member) {
    node->coordinator->members[member].watch.heard_at = node->now;
    node->coordinator->members[member].watch.is_silent = false;
}

void forward_watch_time(struct node *node, uint32_t member, struct instant sent_at) {
    struct duration *usual = &node->coordinator->members[member].watch.usual;
    uint64_t taken = duration_between(sent_at, node->now).nanoseconds + 1;
    uint64_t fallen = usual->nanoseconds - usual->nanoseconds / 16;
    usual->nanoseconds = taken > fallen ? taken : fallen;
}

struct instant forward_watch_due(const struct node *node, uint32_t member, struct instant sent_at) {
    const struct forward_watch *watch = &node->coordinator->members[member].watch;
    if (node->config.hedge_after.nanoseconds == 0)
        return INSTANT_NEVER;
    uint64_t usual = watch->usual.nanoseconds;
    if (usual == 0)
        usual = node->config.request_timeout.nanoseconds / 8;
    return instant_after(instant_before(sent_at, watch->heard_at) ? watch->heard_at : sent_at,
                         (struct duration){node->config.hedge_after.nanoseconds + 2 * usual});
}

void forward_watch_give_up(struct node *node, uint32_t member) {
    node->coordinator->members[member].watch.is_silent = true;
}

bool forward_watch_is_silent(const struct node *node, uint32_t member) {
    return node->coordinator->members[member].watch.is_silent;
}
