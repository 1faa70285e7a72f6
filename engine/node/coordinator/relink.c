#include "engine/node/coordinator/relink.h"

#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/coordinator/reach.h"

void relink_begin(struct node *node, struct link_id id) {
    const struct node_link *link = link_find(node, id);
    if (link == NULL || !link->dialled)
        return;
    /* Requests of this very instant may have been sent already. */
    struct instant next = instant_after(node->now, (struct duration){1});
    struct peer *peer = node->peers->members[link->member];
    peer->retired_at = instant_earlier(peer->retired_at, next);
    node->peers->has_retired_links = true;
}

void relink_settle(struct node *node) {
    if (!node->peers->has_retired_links)
        return;
    node->peers->has_retired_links = false;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct peer *peer = node->peers->members[member];
        if (peer->dialled == NULL || !instant_before(peer->retired_at, INSTANT_NEVER))
            continue;
        if (node_has_request_before(node, peer->retired_at))
            node->peers->has_retired_links = true;
        else
            peer_dial_again(node, member);
    }
}
