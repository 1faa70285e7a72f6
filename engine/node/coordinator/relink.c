#include "engine/node/coordinator/relink.h"

#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/coordinator/quorum/reach.h"

void relink_begin(struct node *node, struct link_id id) {
    const struct node_link *link = link_find(node, id);
    if (link != NULL && link->dialled)
        peer_retire_link(node, link->member);
}

void relink_settle(struct node *node) {
    for (uint32_t member = 0; node->peers->retired_links > 0 && members_next(node, &member);
         member++) {
        struct instant retired_at = node->peers->members[member]->retired_at;
        if (instant_before(retired_at, INSTANT_NEVER) && !node_has_request_before(node, retired_at))
            peer_dial_again(node, member);
    }
}
