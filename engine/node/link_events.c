#include "engine/node/link_events.h"

#include "engine/node/client/clients.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/lifecycle.h"
#include "engine/node/node_switch.h"
#include "engine/node/peers/peers.h"

enum { EARLY_CLIENTS_PER_STEP_MAX = 64 };

void link_events_take_early_peers(struct node *node) {
    for (size_t position = 0; link_at(node, position) != NULL; position++) {
        struct node_link *link = link_at(node, position);
        if (!link->closing && !link->dialled && link->role == LINK_PEER)
            switch_peer_bytes(node, link, (struct bytes){0});
    }
}

bool link_events_take_early_clients(struct node *node) {
    uint32_t taken = 0;
    for (size_t position = 0; link_at(node, position) != NULL; position++) {
        struct node_link *link = link_at(node, position);
        if (link->closing || link->role != LINK_CLIENT || link->session != NULL)
            continue;
        if (taken == EARLY_CLIENTS_PER_STEP_MAX ||
            (taken > 0 && scheduler_step_is_long(&node->scheduler)))
            return false;
        clients_take(node, link);
        taken++;
    }
    return true;
}

void link_events_take_checked(struct node *node) {
    struct node_link *link;
    while ((link = dial_back_next_decided(node)) != NULL)
        switch_peer_bytes(node, link, (struct bytes){0});
}

static void accept_link(struct node *node, const struct event *event) {
    struct node_link *link = link_add(node, event->link, event->role);
    link->opened_at = node->now;
    buffer_append(&link->remote, event->remote);
    module_wake(node, MODULE_CLIENTS);
    if (event->role == LINK_PEER)
        unknown_peers_admit(node, link);
    if (node->phase == NODE_STOPPING)
        link_close(node, link, CLOSE_STOPPING);
    else if (event->role == LINK_CLIENT)
        clients_accept(node, link, !node->lifecycle->has_taken_early_clients);
}

static void open_link(struct node *node, const struct event *event) {
    struct node_link *link = link_find(node, event->link);
    if (link == NULL)
        return;
    buffer_append(&link->certified, event->bytes);
    if (link->dialled)
        peer_on_opened(node, link);
}

/* Before the node takes them, bytes wait; a client that sends too much is told to come back. A peer
 * has its greeting to say. */
static void keep_early_bytes(struct node *node, struct node_link *link, struct bytes bytes) {
    size_t most = link->role == LINK_PEER ? PEER_SMALL_FRAME_MAX : LINK_EARLY_BYTES_MAX;
    if (link->input.size == 0)
        link->heard = node->now;
    if (link->input.size + bytes.size <= most)
        buffer_append(&link->input, bytes);
    else if (link->role == LINK_CLIENT)
        clients_refuse_early(node, link);
    else
        link_close(node, link, CLOSE_PEER_UNIDENTIFIED);
}

static void receive(struct node *node, const struct event *event) {
    struct node_link *link = link_find(node, event->link);
    if (link == NULL || node->close_began)
        return;
    bool knows_peers = node->phase == NODE_SERVING || node->phase == NODE_STOPPING;
    if (event->ends_input)
        clients_end_input(node, link, event->silence);
    else if (link->role == LINK_PEER && knows_peers)
        switch_peer_bytes(node, link, event->bytes);
    else if (link->session != NULL && event->waited.nanoseconds == 0)
        session_receive(link->session, event->bytes);
    else if (link->session != NULL)
        clients_receive_late(node, link, event->bytes, event->waited);
    else
        keep_early_bytes(node, link, event->bytes);
}

static void drained(struct node *node, const struct event *event) {
    struct node_link *link = link_find(node, event->link);
    if (link == NULL)
        return;
    link->queued = event->left;
    link_count(node, link);
    if (link->session != NULL)
        session_drained(link->session, event->left);
    else if (link->role == LINK_PEER && link->member != MEMBER_NONE && !node->close_began)
        switch_taken(node, link->member);
}

void link_events_let_go(struct node *node) {
    struct node_link *link;
    while ((link = links_next_gone(node)) != NULL)
        clients_forget(node, link);
}

static void close_link(struct node *node, const struct event *event) {
    struct node_link *link = link_find(node, event->link);
    if (link == NULL)
        return;
    link_forget(node, link);
    link_events_let_go(node);
    if (link->role == LINK_PEER)
        peer_on_closed(node, link);
    switch_changes(node);
}

void link_events_take(struct node *node, const struct event *event) {
    switch (event->kind) {
    case EVENT_LINK_ACCEPTED:
        accept_link(node, event);
        break;
    case EVENT_LINK_OPENED:
        open_link(node, event);
        break;
    case EVENT_LINK_BYTES:
        receive(node, event);
        break;
    case EVENT_LINK_DRAINED:
        drained(node, event);
        break;
    case EVENT_LINK_CLOSED:
        close_link(node, event);
        break;
    case EVENT_START:
    case EVENT_TIMEOUT:
    case EVENT_DISK_DONE:
    case EVENT_STOP:
    case EVENT_RELOAD:
    case EVENT_LINK_OUTDATED:
    case EVENT_TURN_ENDED:
        CHECK_UNREACHABLE("node.c takes these");
    }
}
