#include "engine/node/client/session/session_node.h"

#include "engine/node/client/session/crowd.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

enum { WEB_PAGE_TOLD_EVERY_SECONDS = 60 };

struct buffer *node_output(struct node *node, struct link_id id) {
    struct node_link *link = link_find(node, id);
    return link == NULL ? NULL : link_output(node, link);
}

void node_close_link(struct node *node, struct link_id id) {
    struct node_link *link = link_find(node, id);
    if (link != NULL)
        link_close(node, link);
}

void node_drop_link(struct node *node, struct link_id id) {
    struct node_link *link = link_find(node, id);
    if (link == NULL)
        return;
    link->drops = true;
    link_close(node, link);
}

struct command_stats *node_command_stats(struct node *node) {
    return &node->clients->stats;
}

const struct host_report *node_host_report(const struct node *node) {
    return node->clients->report;
}

struct budget *node_budget(struct node *node) {
    module_wake(node, MODULE_CLIENTS);
    return &node->budget;
}

void node_client_is_known(struct node *node, struct link_id id, bool is_known) {
    struct node_link *link = link_find(node, id);
    if (link == NULL)
        return;
    strangers_remove(node, link);
    if (!is_known)
        strangers_add(node, link);
}

void node_tell_of_web_page(struct node *node, struct bytes remote) {
    struct clients *clients = node->clients;
    if (!instant_reached(node->now, clients->web_page_quiet_until))
        return;
    clients->web_page_quiet_until =
        instant_after(node->now, duration_of_seconds(WEB_PAGE_TOLD_EVERY_SECONDS));
    narrate_bytes(node, NOTE_WARNING,
                  "a client speaks HTTP to the port for Redis clients, perhaps a web page that "
                  "wants to write here: its connection was closed",
                  remote);
}

struct session *node_next_session(const struct node *node, struct link_id *id) {
    for (size_t position = link_position_after(node, *id);; position++) {
        struct node_link *link = link_at(node, position);
        if (link == NULL)
            return NULL;
        *id = link->id;
        if (link->session != NULL)
            return link->session;
    }
}
