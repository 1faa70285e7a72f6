/* What must hold between two steps. */
#include "engine/node/client/clients.h"
#include "engine/node/client/commands/key_walk.h"
#include "engine/node/client/session/session.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

/* What sessions have taken of the budget, added up. */
struct taken {
    uint64_t rooms[BUDGET_ROOMS], pieces, slack, queued, replies, stalled_replies, stalled_input;
};

static bool stands_in_line(const struct budget *budget, enum budget_room_kind kind,
                           struct link_id link) {
    const struct budget_room *room = &budget->rooms[kind];
    for (size_t i = 0; i < room->count; i++) {
        if (room->line[(room->first + i) & (room->capacity - 1)].link.value == link.value)
            return true;
    }
    return false;
}

/* One that waits for room and is in no line would wait for ever. */
static void check_waiting(const struct budget *budget, const struct session *session) {
    CHECK((session->wait == SESSION_WAITS_FOR_TURN) == (session->place.line != NULL));
    CHECK(session->wait != SESSION_WAITS_FOR_ROOM ||
          stands_in_line(budget, BUDGET_SMALL, session->link) ||
          stands_in_line(budget, BUDGET_WRITES, session->link));
    CHECK(!session_is_in_line(session, BUDGET_LARGE) ||
          stands_in_line(budget, BUDGET_LARGE, session->link));
    CHECK(!session_is_in_line(session, BUDGET_INPUT) ||
          stands_in_line(budget, BUDGET_INPUT, session->link));
}

/* What is done at the head has left, and what is not done there will be answered. */
static void check_queue(const struct session *session) {
    const struct reply_queue *queue = &session->queue;
    uint64_t stored = 0, gathered = key_walk_found_bytes(session), claimed[BUDGET_ROOMS] = {0};
    uint32_t writes = 0;
    for (uint64_t i = queue->head; i < queue->tail; i++) {
        const struct reply_slot *slot = reply_queue_slot(queue, i);
        CHECK(i > queue->head || !slot->is_done);
        CHECK(slot->transaction == NULL || !slot->is_done);
        stored += slot->reply.size;
        gathered += slot->gather == NULL || slot->is_done ? 0 : slot->gather->values.size;
        claimed[slot->claim.kind] += slot->claim.bytes;
        writes += slot->footprint.writes && !slot->is_done;
    }
    for (uint32_t i = 0; i < LARGE_READS_AT_ONCE; i++)
        claimed[session->larges.running[i].kind] += session->larges.running[i].bytes;
    CHECK(stored == session->output_stored && gathered == session->gathered);
    CHECK(writes == queue->writes_running);
    CHECK(claimed[BUDGET_SMALL] == session->claimed[BUDGET_SMALL] &&
          claimed[BUDGET_WRITES] == session->claimed[BUDGET_WRITES] &&
          claimed[BUDGET_LARGE] == session->claimed[BUDGET_LARGE]);
}

static void add(struct taken *taken, const struct session *session) {
    taken->rooms[BUDGET_SMALL] += session->claimed[BUDGET_SMALL];
    taken->rooms[BUDGET_WRITES] += session->claimed[BUDGET_WRITES];
    taken->rooms[BUDGET_LARGE] += session->claimed[BUDGET_LARGE];
    taken->rooms[BUDGET_INPUT] += session->input_room;
    taken->pieces += session->counted_pieces;
    taken->slack += session->counted_slack;
    taken->queued += session->counted_queued;
    taken->replies += session->counted_replies;
    taken->stalled_replies += session->counted_stalled_replies;
    taken->stalled_input += session->counted_stalled_input;
}

static void check_sessions(const struct node *node) {
    const struct budget *budget = &node->budget;
    struct taken taken = {0};
    const struct node_link *link;
    for (size_t position = 0; (link = link_at(node, position)) != NULL; position++) {
        const struct session *session = link->session;
        if (session == NULL)
            continue;
        CHECK(session->link.value == link->id.value);
        CHECK(!session->is_running && session->direct == NULL);
        /* A client that could begin commands would keep the node from stopping. */
        CHECK(node->phase != NODE_STOPPING || session->phase != SESSION_OPEN);
        check_waiting(budget, session);
        /* Every wait has a deadline. */
        bool waits = session->wait == SESSION_WAITS_FOR_ROOM ||
                     session_is_in_line(session, BUDGET_LARGE) ||
                     session_is_in_line(session, BUDGET_INPUT) ||
                     (session->reader.is_behind && !session->reader.is_stalled);
        CHECK(!waits || link->wait_timer.position != 0);
        check_queue(session);
        add(&taken, session);
    }
    for (uint32_t kind = 0; kind < BUDGET_ROOMS; kind++)
        CHECK(taken.rooms[kind] == budget->rooms[kind].taken);
    CHECK(taken.pieces == budget->pieces && taken.slack == budget->slack &&
          taken.queued == budget->queued && taken.replies == budget->replies);
    CHECK(taken.stalled_replies == budget->stalled_replies &&
          taken.stalled_input == budget->stalled_input);
}

/* Linked both ways, the oldest first. */
static void check_strangers(const struct strangers *strangers) {
    const struct node_link *before = NULL;
    uint32_t count = 0;
    for (const struct node_link *link = strangers->oldest; link != NULL;
         link = link->stranger_behind) {
        CHECK(link->is_stranger && link->role == LINK_CLIENT && link->stranger_before == before);
        CHECK(before == NULL || !instant_before(link->stranger_since, before->stranger_since));
        CHECK(++count <= strangers->count);
        before = link;
    }
    CHECK(count == strangers->count && strangers->newest == before);
    CHECK((strangers->timer.position != 0) == (count > 0));
}

void clients_check(const struct node *node) {
    check_sessions(node);
    CHECK(node->figures.clients_waiting == 0 || node->clients->admission.timer.position != 0 ||
          node->close_began || node->phase == NODE_HALTED);
    check_strangers(&node->clients->strangers);
}
