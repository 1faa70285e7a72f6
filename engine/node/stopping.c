#include "engine/node/stopping.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/node/client/clients.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/dispatch/dispatch.h"
#include "engine/node/lifecycle.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

static const struct duration HANDOVER_MAX = {1000000000};

static void halt(struct node *node, struct bytes why) {
    node->phase = NODE_HALTED;
    effects_halt(node->effects, arena_copy(&node->effects->arena, why));
}

/* --- because it cannot go on ------------------------------------------------------------------ */

void node_fail(struct node *node, struct bytes why) {
    if (node->phase == NODE_HALTED)
        return;
    MARK(node, NODE_GIVES_UP);
    struct bytes kept = arena_copy(&node->effects->arena, why);
    narrate_bytes(node, NOTE_ERROR, "cannot go on", kept);
    /* Sessions may answer with new operations: these are refused from now on. */
    node->phase = NODE_STOPPING;
    node->close_began = true;
    node->has_failed = true;
    dispatch_fail_all(node);
    halt(node, kept);
}

/* --- because it was told to ------------------------------------------------------------------- */

static void begin_close(struct node *node) {
    deadlines_cancel(&node->deadlines, &node->lifecycle->stop_timer);
    MARK_IF(node, node->coordinator->requests.under_way > 0, DRAIN_CUT_SHORT);
    dispatch_end_all(node);
    node->close_began = true;
    for (size_t position = 0; link_at(node, position) != NULL; position++)
        link_close(node, link_at(node, position), CLOSE_STOPPING);
    /* The disk has had no room for the note of this life, and would have none for a clean close. */
    if (node->identity.is_unsaved) {
        halt(node, bytes_of_text("stopped"));
        return;
    }
    clock_lead_note_stop(node);
    intact_note_stop(node);
    rollback_save(node);
    (void)replica_save_records(node);
    store_close(node->store, node->now, node->effects);
}

/* Their commands are answered, and no other begins: so the load ends, however heavy it is. */
static void stop_clients(struct node *node) {
    for (size_t position = 0; link_at(node, position) != NULL; position++) {
        struct node_link *link = link_at(node, position);
        if (link->session != NULL)
            session_stop(link->session, CLOSE_STOPPING);
        else if (link->role == LINK_CLIENT)
            link_close(node, link, CLOSE_STOPPING);
    }
}

/* Peers send nothing new after a farewell. But the one that coordinates a write for this node's
 * client may need this node as a replica. */
static void say_farewell_in_time(struct node *node) {
    if (node->lifecycle->has_said_farewell)
        return;
    for (uint32_t i = 0; i < request_capacity(node); i++) {
        const struct request *request = request_at(node, i);
        if (request != NULL && !request->from_peer &&
            (request->phase == REQUEST_HANDED || request->phase == REQUEST_DELEGATED) &&
            request->round.quorum.self_is_owner)
            return;
    }
    node->lifecycle->has_said_farewell = true;
    farewell_say(node);
}

static void begin_drain(struct node *node) {
    MARK(node, DRAIN_BEGUN);
    dial_back_wake(node, MEMBER_NONE);
    narrate(node, NOTE_INFO, "stops");
    node->phase = NODE_STOPPING;
    stop_clients(node);
    say_farewell_in_time(node);
    deadlines_set(&node->deadlines, &node->lifecycle->stop_timer,
                  instant_after(node->now, node->config.request_timeout));
}

static void hand_over_for(struct node *node, uint64_t quarters) {
    uint64_t whole =
        min_u64(node->config.request_timeout.nanoseconds / 2, HANDOVER_MAX.nanoseconds);
    deadlines_set(&node->deadlines, &node->lifecycle->stop_timer,
                  instant_after(node->now, (struct duration){whole / 4 * quarters}));
}

bool stopping_has_begun(const struct node *node) {
    return node->phase == NODE_STOPPING || node->is_handing_over;
}

void stopping_begin(struct node *node) {
    if (stopping_has_begun(node))
        return;
    module_wake(node, MODULE_STOPPING);
    if (node->phase != NODE_SERVING) {
        halt(node, bytes_of_text("stopped"));
    } else if (node->lifecycle->is_removed || !sentinel_can_hand_over(node)) {
        begin_drain(node);
    } else {
        narrate(node, NOTE_INFO, "sends its Sentinel clients to other nodes, and will then stop");
        node->is_handing_over = true;
        sentinel_withdraw(node);
        hand_over_for(node, 1);
    }
}

/* Clients that listen to a Sentinel have the first quarter of the time to leave by themselves. */
static void go_on_handing_over(struct node *node) {
    struct lifecycle *lifecycle = node->lifecycle;
    bool is_due = lifecycle->stop_timer.position == 0;
    if (lifecycle->is_removed || (is_due && lifecycle->has_dismissed_clients)) {
        begin_drain(node);
    } else if (is_due) {
        lifecycle->has_dismissed_clients = true;
        sentinel_dismiss_clients(node, CLOSE_STOPPING);
        hand_over_for(node, 3);
    }
}

/* Requests may finish, for as long as the longest may take; then the store is closed. */
void stopping_go_on(struct node *node) {
    if (node->phase == NODE_SERVING && node->is_handing_over)
        go_on_handing_over(node);
    if (node->phase == NODE_SERVING)
        return;
    if (!node->close_began)
        say_farewell_in_time(node);
    bool idle = node->coordinator->requests.under_way == 0 && replica_is_idle(node) &&
                farewell_is_over(node) && !node->identity.is_unsaved;
    if (!node->close_began && (idle || node->lifecycle->stop_timer.position == 0))
        begin_close(node);
    if (node->close_began && store_is_closed(node->store))
        halt(node, bytes_of_text("stopped"));
}
