/* budget: the memory that clients and peers can make this node hold, counted in one place.
 *
 *     limits.memory   |  input  |  small  writes  large  | replies |  peers  |    beside it: the
 *                        1/4              1/4               1/4       1/4        store
 *
 *     input     requests that have not arrived in full, or wait for an earlier one, or for EXEC
 *     small     operations under way, OPERATION_ROOM_SMALL each: one with a larger answer is begun
 *               again as a large one
 *     writes    those with more bytes than that. They have a line of their own, because their
 *               replies are short: clients that take nothing do not hold them up
 *     large     reads with more bytes than that, with what they have
 *     replies   what clients are owed and have not taken
 *     peers     what other members have not taken, and pieces of what they send
 *
 * A client that wants more than there is waits in line, until it is served in order or its deadline
 * passes. Nothing in one part waits for room in a part before it, so what was begun can always be
 * finished. What is larger than its whole part is taken in when that is empty. A crowd of large
 * operations does not hold up small ones.
 *
 * Clients that do not take their replies pay before the others do:
 *
 *     replies   |  plenty  |  scarce: who has unread replies gets no more  |  short: who has
 *               0         1/2                                             3/4 stalled is closed
 *
 *     if (!budget_take(budget, BUDGET_LARGE, size, false))
 *         budget_wait(budget, BUDGET_LARGE, link, size);    // budget_next() will name this link
 *     ...
 *     budget_give(budget, BUDGET_LARGE, size);
 */
#ifndef DUNLIN_NODE_BUDGET_H
#define DUNLIN_NODE_BUDGET_H

#include "engine/base/event.h"

enum budget_room_kind { BUDGET_INPUT, BUDGET_SMALL, BUDGET_WRITES, BUDGET_LARGE, BUDGET_ROOMS };

enum {
    BUDGET_PARTS = 4,
    BUDGET_BYTES_MIN = 16 << 20,
    BUDGET_CLIENT_BYTES = 1 << 10, /* what each client may have sent in any case */
    /* More at a time would stand in the way of the life signs between members. */
    BUDGET_LARGE_MOST = 16 << 20,
    BUDGET_SEND_TOLD =
        64
        << 10, /* a host tells of the draining of no less; so much fits into its system's buffers */
};

struct budget_waiter {
    struct link_id link;
    uint64_t bytes;
};

struct budget_room {
    uint64_t taken, most;
    struct budget_waiter *line; /* a ring */
    size_t first, count, capacity;
};

struct budget {
    uint64_t bytes_max;
    struct budget_room rooms[BUDGET_ROOMS];
    uint64_t pieces, pieces_most; /* of requests that have taken no room */
    uint64_t queued, queued_most; /* of commands between MULTI and EXEC */
    uint64_t slack; /* kept by clients for their next commands, given back when they rest */
    /* What large reads were asked with and have not been answered, also for clients that are gone:
     * their room is free, but the objects are still on their way. */
    uint64_t asked, asked_most;
    uint64_t tails, tails_most; /* of operations that are answered, for replicas that owe theirs */
    uint64_t replies, replies_most;
    uint64_t stalled_replies, stalled_input; /* what clients hold that have stopped reading */
    uint64_t peers, peers_most;
    uint64_t used_most; /* ever at the end of a step */
    /* The link that may complete its reply though replies have no room: what it has gathered goes
     * only then. 0: none. */
    struct link_id finisher;
};

void budget_init(struct budget *budget, uint64_t bytes_max);
void budget_deinit(struct budget *budget);

/* False when there is no room, or others wait for it. `is_served`: budget_next() has just named
 * this one. */
MUST_USE bool budget_take(struct budget *budget, enum budget_room_kind kind, uint64_t bytes,
                          bool is_served);
/* For the finisher, and for input that has its turn. */
void budget_take_anyway(struct budget *budget, enum budget_room_kind kind, uint64_t bytes);
void budget_give(struct budget *budget, enum budget_room_kind kind, uint64_t bytes);
void budget_wait(struct budget *budget, enum budget_room_kind kind, struct link_id link,
                 uint64_t bytes);
/* The link that has just joined the line goes to its front. */
void budget_put_last_first(struct budget *budget, enum budget_room_kind kind);
/* The link stands in this line. */
void budget_leave_line(struct budget *budget, enum budget_room_kind kind, struct link_id link);
/* Takes the first of the line out when there is room for it. */
MUST_USE bool budget_next(struct budget *budget, enum budget_room_kind kind, struct link_id *link);

/* What one client may be owed: half of what is left, so that many share and one alone has much. */
uint64_t budget_replies_share(const struct budget *budget);
static inline bool budget_replies_are_scarce(const struct budget *budget) {
    return budget->replies >= budget->replies_most / 2;
}
/* With so many bytes more. */
static inline bool budget_replies_are_short(const struct budget *budget, uint64_t more) {
    return budget->replies + more >= budget->replies_most - budget->replies_most / 4;
}
/* Bytes that were counted as `*counted` are `now` so many. */
static inline void budget_recount(uint64_t *sum, uint64_t *counted, uint64_t now) {
    *sum = *sum - *counted + now;
    *counted = now;
}
/* So many clients have sent pieces of requests that each must be content with
 * BUDGET_CLIENT_BYTES. */
static inline bool budget_is_crowded(const struct budget *budget) {
    return budget->pieces > budget->pieces_most;
}
uint64_t budget_used(const struct budget *budget);
/* Once a step: keeps the most that was ever used. */
void budget_note_peak(struct budget *budget);
/* What operations hold, and those that are answered: nothing when none is under way. */
uint64_t budget_operations(const struct budget *budget);

#endif
