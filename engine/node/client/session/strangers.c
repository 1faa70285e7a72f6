#include "engine/node/client/session/strangers.h"

#include "engine/node/client/session/crowd.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

void strangers_init(struct node *node) {
    node->clients->strangers.timer.kind = TIMER_STRANGERS;
}

static uint32_t most(const struct node *node) {
    uint32_t share = node->config.clients_max / STRANGERS_SHARE;
    uint64_t fit = node->budget.bytes_max / STRANGERS_MEMORY_SHARE / STRANGER_BYTES;
    if (share > fit)
        share = (uint32_t)fit;
    if (share > STRANGERS_MAX)
        return STRANGERS_MAX;
    return share == 0 ? 1 : share;
}

static void arm(struct node *node) {
    struct strangers *strangers = &node->clients->strangers;
    if (strangers->oldest == NULL) {
        deadlines_cancel(&node->deadlines, &strangers->timer);
        return;
    }
    struct instant due = instant_after(strangers->oldest->stranger_since,
                                       duration_of_seconds(STRANGER_PATIENCE_SECONDS));
    deadlines_set(&node->deadlines, &strangers->timer, due);
}

static void end(struct node *node, struct node_link *link, enum close_reason reason) {
    strangers_remove(node, link);
    link_close(node, link, reason);
}

void strangers_make_room(struct node *node) {
    if (node->clients->strangers.count >= most(node))
        end(node, node->clients->strangers.oldest, CLOSE_CLIENT_LIMIT);
}

bool strangers_give_up_place(struct node *node) {
    struct node_link *link = node->clients->strangers.oldest;
    while (link != NULL && link->is_in_reserve)
        link = link->stranger_behind;
    if (link != NULL)
        end(node, link, CLOSE_CLIENT_LIMIT);
    return link != NULL;
}

void strangers_add(struct node *node, struct node_link *link) {
    struct strangers *strangers = &node->clients->strangers;
    CHECK(!link->is_stranger);
    link->is_stranger = true;
    link->stranger_since = node->now;
    link->stranger_before = strangers->newest;
    if (strangers->newest == NULL)
        strangers->oldest = link;
    else
        strangers->newest->stranger_behind = link;
    strangers->newest = link;
    strangers->count++;
    if (strangers->count == 1)
        arm(node);
}

void strangers_remove(struct node *node, struct node_link *link) {
    struct strangers *strangers = &node->clients->strangers;
    if (!link->is_stranger)
        return;
    struct node_link *before = link->stranger_before;
    struct node_link *behind = link->stranger_behind;
    *(before == NULL ? &strangers->oldest : &before->stranger_behind) = behind;
    *(behind == NULL ? &strangers->newest : &behind->stranger_before) = before;
    link->is_stranger = false;
    link->stranger_before = link->stranger_behind = NULL;
    strangers->count--;
    if (before == NULL)
        arm(node);
}

void strangers_begin_waiting(struct node *node) {
    /* Ends: a list of at most STRANGERS_MAX links. */
    for (struct node_link *link = node->clients->strangers.oldest; link != NULL;
         link = link->stranger_behind)
        link->stranger_since = node->now;
    arm(node);
}

void strangers_on_timer(struct node *node) {
    if (!node->takes_clients) {
        strangers_begin_waiting(node);
        return;
    }
    struct duration patience = duration_of_seconds(STRANGER_PATIENCE_SECONDS);
    /* Ends: each round takes one out of the list. */
    while (node->clients->strangers.oldest != NULL &&
           instant_reached(
               node->now, instant_after(node->clients->strangers.oldest->stranger_since, patience)))
        end(node, node->clients->strangers.oldest, CLOSE_NO_LOGIN);
}
