#include "engine/node/repair/session_progress.h"

#include "engine/base/mark.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

enum { REPORT_SECONDS = 5 };

static bool is_long_ago(const struct node *node, struct instant at) {
    return instant_reached(node->now, instant_after(at, duration_of_seconds(REPORT_SECONDS)));
}

static void report(struct node *node, struct tree_reply *reply) {
    if (reply->phase == TREE_REPLY_IDLE || !is_long_ago(node, reply->silent_since))
        return;
    if (!leaf_walk_take_progress(node, &reply->walk) &&
        !scheduler_holds_back(&node->scheduler, &reply->task))
        return;
    MARK(node, SESSION_PROGRESS_TOLD);
    reply->silent_since = node->now;
    struct peer_message message = {
        .kind = PEER_TREE_SUMS, .request = reply->request, .advanced = 1};
    peer_reply(node, reply->link, &message);
}

void session_progress_beat(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct exchange *exchange = exchange_at(node, member);
        bool walks = exchange->phase == EXCHANGE_SUMMING || exchange->phase == EXCHANGE_PUSHING;
        bool awaits_rate =
            exchange_has_set(exchange) && scheduler_holds_back(&node->scheduler, &exchange->task);
        if ((walks && leaf_walk_take_progress(node, &exchange->walk)) || awaits_rate)
            exchange_touch(node, member);
        report(node, tree_reply_at(node, member));
    }
}

struct session_backlog session_progress_backlog(const struct node *node) {
    struct session_backlog backlog = {0};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct exchange *exchange = &node->repair->partners[member]->exchange;
        if (exchange->phase == EXCHANGE_IDLE || !is_long_ago(node, exchange->began_at))
            continue;
        backlog.trees += exchange->trees.count - exchange_finished_trees(exchange);
        if (!exchange_has_set(exchange))
            continue;
        uint32_t done =
            exchange->leaf_next + (exchange->phase == EXCHANGE_FETCHING ? exchange->place : 0);
        CHECK(done <= exchange->leaves.count);
        backlog.leaves += exchange->leaves.count - done;
    }
    return backlog;
}
