#include "engine/node/client/session/reserve.h"

#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/session.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

#include <string.h>

enum { REFUSAL_QUIET_SECONDS = 10 };

static uint32_t count_ordinary(const struct node *node) {
    return node->peers->links.client_count - node->clients->reserve.links.count;
}

/* The clients of one kind in the reserve. */
struct occupants {
    uint32_t count;
    struct node_link *idlest;
};

static bool is_idler(const struct node_link *link, const struct node_link *other) {
    return link->session != NULL && other->session != NULL &&
           instant_before(link->session->active_at, other->session->active_at);
}

static struct occupants find_occupants(const struct reserve *reserve, bool are_operators) {
    struct occupants found = {0};
    for (uint32_t i = 0; i < reserve->links.count; i++) {
        struct node_link *link = reserve->links.items[i];
        bool is_operator = link->session != NULL && link->session->is_operator;
        if (link->closing || is_operator != are_operators)
            continue;
        found.count++;
        if (found.idlest == NULL || is_idler(link, found.idlest))
            found.idlest = link;
    }
    return found;
}

void node_count_refused_client(struct node *node) {
    struct reserve *reserve = &node->clients->reserve;
    node->figures.clients_refused++;
    if (!instant_reached(node->now, reserve->quiet_until))
        return;
    reserve->quiet_until = instant_after(node->now, duration_of_seconds(REFUSAL_QUIET_SECONDS));
    narrate(node, NOTE_WARNING, "refuses clients: as many are connected as may be at once");
}

/* A client whose command is under way gets no error, for that would say that it has not run. */
static void push_out(struct node *node, struct node_link *link) {
    CHECK(link != NULL);
    node_count_refused_client(node);
    if (link->session != NULL &&
        (link->session->is_operator || reply_queue_count(&link->session->queue) > 0)) {
        session_drop(link->session, CLOSE_CLIENT_LIMIT);
        return;
    }
    buffer_append(link_output(node, link), bytes_of_text("-" RESERVE_REFUSAL "\r\n"));
    link_close(node, link, CLOSE_CLIENT_LIMIT);
}

void reserve_accept(struct node *node, struct node_link *link) {
    struct reserve *reserve = &node->clients->reserve;
    if (count_ordinary(node) <= node->config.clients_max)
        return;
    struct occupants undecided = find_occupants(reserve, false);
    struct occupants operators = find_occupants(reserve, true);
    /* Operators fill the reserve only after a reload has made it smaller. */
    if (undecided.count + operators.count >= reserve_size(node->config.clients_max))
        push_out(node, undecided.count > operators.count / 2 ? undecided.idlest : operators.idlest);
    *LIST_ADD(&reserve->links) = link; /* NOLINT(bugprone-sizeof-expression): it has pointers */
    link->is_in_reserve = true;
}

void reserve_remove(struct node *node, struct node_link *link) {
    struct reserve *reserve = &node->clients->reserve;
    if (!link->is_in_reserve)
        return;
    struct node_link **links = reserve->links.items;
    uint32_t at = 0;
    while (links[at] != link)
        at++;
    reserve->links.count--;
    memmove(links + at, links + at + 1, (reserve->links.count - at) * sizeof(struct node_link *));
    link->is_in_reserve = false;
}

bool node_client_is_within_limit(struct node *node, struct link_id id) {
    struct node_link *link = link_find(node, id);
    if (link == NULL || !link->is_in_reserve)
        return true;
    uint32_t ordinary = count_ordinary(node), limit = node->config.clients_max;
    if (ordinary > limit || (ordinary == limit && !strangers_give_up_place(node)))
        return false;
    reserve_remove(node, link);
    return true;
}

void node_make_room_for_operator(struct node *node) {
    struct occupants operators = find_occupants(&node->clients->reserve, true);
    if (operators.count >= reserve_size(node->config.clients_max) / 2)
        push_out(node, operators.idlest);
}
