#include "engine/node/opening.h"

#include "engine/node/client/clients.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/lifecycle.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

static bool is_linked_both_ways(struct node *node, const struct peer *peer) {
    return peer_is_usable(node, peer->member) && peer->accepted != NULL && peer->has_told_floor;
}

/* The member refused, or no process listens there. It is dialled again and again, so this is true
 * now and then. */
static bool is_away(const struct peer *peer) {
    return peer->phase == PEER_AWAY && peer->accepted == NULL;
}

static bool has_met_its_peers(struct node *node) {
    uint32_t away = 0;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct peer *peer = node->peers->members[member];
        if (is_self(node, member))
            continue;
        if (peer->map > node->map)
            return false;
        if (is_linked_both_ways(node, peer))
            continue;
        if (!is_away(peer))
            return false;
        away++;
    }
    return away == 0 || node_serves_all(node);
}

void opening_begin(struct node *node) {
    struct duration patience = {node->config.request_timeout.nanoseconds / 2};
    node->lifecycle->opening_timer.kind = TIMER_OPENING;
    deadlines_set(&node->deadlines, &node->lifecycle->opening_timer,
                  instant_after(node->now, patience));
}

/* Until now the node could not know that it had heard all members. */
static void resume_conclusions(struct node *node) {
    gate_look(node);
    voting_refresh(node);
    loss_note_news(node);
    module_wake(node, MODULE_SHAPE);
}

bool opening_ends(struct node *node) {
    struct deadline *timer = &node->lifecycle->opening_timer;
    if (node->takes_clients)
        return false;
    if (newer_members_end_wait(node))
        resume_conclusions(node);
    if (newer_members_are_awaited(node))
        return false;
    bool is_late = timer->position == 0;
    if (!is_late && !has_met_its_peers(node))
        return false;
    deadlines_cancel(&node->deadlines, timer);
    node->takes_clients = true;
    narrate(node, NOTE_INFO,
            is_late ? "takes clients, though it has not met all its peers" : "takes clients");
    return true;
}
