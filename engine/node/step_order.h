/* step_order: what a step runs after its event, in which order, and why.
 *
 *     WOKEN(module, stages, call, has work)    runs only while it is awake
 *     ALWAYS(stages, call)                     hands on what a layer that knows no node has queued
 *
 * The function that gives a module work calls module_wake(). The module then runs in this step if
 * its row is still to come, else in the next one, and stays awake for as long as it has work.
 * Waking causes no step: a module that waits for a time sets a timer in node->deadlines.
 *
 * node_check() asks and runs every sleeping module, and fails if one had work. Should a wake-up be
 * lost all the same, the next heartbeat of gossip wakes all.
 */
#ifndef DUNLIN_NODE_STEP_ORDER_H
#define DUNLIN_NODE_STEP_ORDER_H

/* Once the store is being closed nothing may be written any more, and no client is left to
 * answer. */
enum stage {
    STARTING = 1,
    SERVING = 2,
    DRAINING = 4,
    CLOSING = 8,
    WORKING = SERVING | DRAINING,
    NOT_CLOSING = STARTING | WORKING,
    ALIVE = NOT_CLOSING | CLOSING,
};

/* clang-format off */
#define STEP_ORDER(WOKEN, ALWAYS)                                                                  \
    /* Nothing may be read or written under an actor whose keys are lost. */                       \
    WOKEN(DAMAGE, WORKING, look_for_damage(node), healing_is_looking(node))                        \
    /* What is due. Timers come first, because they wake tasks. */                                 \
    ALWAYS(NOT_CLOSING, switch_timers(node))                                                       \
    ALWAYS(NOT_CLOSING, background_run(node))                                                      \
    /* Members go, and the node begins to serve, while nothing is half done. */                    \
    WOKEN(LEAVERS, NOT_CLOSING, node_members_settle(node), node->lifecycle->leavers.count > 0)     \
    WOKEN(START, STARTING, advance_start(node), node->phase == NODE_RECOVERING)                    \
    /* Old work before new: what has waited for a block, for room, or for a link to be checked. */ \
    ALWAYS(WORKING, switch_ready(node))                                                            \
    WOKEN(ROOM, WORKING, offer_room(node, event), replica_lacks_room(node))                        \
    WOKEN(DIAL_BACK, WORKING, link_events_take_checked(node), node->peers->unknown.has_news)       \
    /* A member's death fails requests, and a rival changes the identity that is saved next. */    \
    WOKEN(GOSSIP, WORKING, carry_gossip(node), has_gossip(node))                                   \
    WOKEN(IDENTITY, WORKING, node_start_save(node), node->identity.is_unsaved)                     \
    /* Requests end. They leave hints, so the handoff looks afterwards. */                         \
    WOKEN(SURPLUS, WORKING, coordinator_end_surplus(node), request_surplus_tail(node) != NULL)     \
    WOKEN(ANSWERS, WORKING, give_answers(node), replica_owes_answers(node))                        \
    WOKEN(HINTS, WORKING, handoff_look(node), hints_are_new_or_orphaned(node))                     \
    WOKEN(ADMIN, WORKING, admin_settle(node), admin_is_busy(node))                                 \
    /* Clients that wait get the room that all of the above have freed. */                         \
    WOKEN(CLIENTS, WORKING, serve_clients(node, event), clients_want_service(node))                \
    /* The node's records are staged, when nothing else changes them any more... */                \
    WOKEN(FILING, SERVING, filing_stage(node), node->map != 1 && !filing_is_done(node))            \
    WOKEN(CONVERSION, SERVING, conversion_settle(node), conversion_is_pending(node))               \
    WOKEN(SHAPE, SERVING, follow_map(node), shape_is_unsettled(node))                              \
    WOKEN(HORIZON, SERVING, horizon_settle(node), horizon_awaits_disk(node))                       \
    WOKEN(CLOCK_LEAD, SERVING, clock_lead_settle(node), clock_lead_is_unnoted(node))               \
    /* ...an outdated link is replaced once the requests that used it have ended... */             \
    WOKEN(RELINK, SERVING, relink_settle(node), node->peers->retired_links > 0)                    \
    /* ...and the records go to the log in one batch. */                                           \
    ALWAYS(WORKING, save_records(node))                                                            \
    /* The node's own stage changes last, so that the rows above see one stage. */                 \
    WOKEN(REMOVED, SERVING, stop_if_removed(node), node->lifecycle->is_removed)                    \
    WOKEN(OPENING, SERVING, open_to_clients(node), is_opening(node))                               \
    WOKEN(OUTDATED, ALIVE, (void)node_start_fail_if_outdated(node), node->peers->protocol.too_new) \
    WOKEN(STOPPING, WORKING | CLOSING, stopping_go_on(node), stopping_has_begun(node))             \
    /* One write of the log takes all that the step has stored. */                                 \
    ALWAYS(ALIVE, pump_store(node))                                                                \
    /* Any row may have lost a link. */                                                            \
    WOKEN(LINK_CHANGES, ALIVE, switch_changes(node), node->peers->changes.count > 0)
/* clang-format on */

struct node;

/* In node.c, which runs the rows. */
void node_check_wake_ups(struct node *node);

#endif
