/* credit: how much this node may have in flight. A *lane* holds it for one replica, this node
 * included, one keyspace and one kind of question. It comes back with that replica's own answer,
 * however early the client had its. In each round trip:
 *
 *     limit = limit * threshold / time taken + one request / rivals
 *     threshold = request_timeout / 8, or / 4 if the replica asks others; more for a long way
 *
 * The factor bounds the queue, whether it stands before a disk, a processor or a link. The added
 * request gives equal shares to the lanes of all nodes and keyspaces that meet in one queue.
 *
 *     if (!lane->is_full)
 *         credit_take(&credit, &tickets, lane, bytes, number, now);
 *     ... credit_return(&credit, &tickets, credit_find(&tickets, member, LANE_WRITE), true, now);
 *
 * Source: Wei, Jin, Low and Hegde, "FAST TCP", 2006. */
#ifndef DUNLIN_NODE_CREDIT_H
#define DUNLIN_NODE_CREDIT_H

#include "engine/base/list.h"
#include "engine/base/min_max.h"
#include "engine/node/core/node_config.h"

/* The replica answers the first two by itself. For the others it coordinates. Only this node's own
 * lane for walks is used: a page of SCAN or its kin asks all members. */
enum lane_kind { LANE_READ, LANE_WRITE, LANE_FORWARD, LANE_UPDATE, LANE_WALK, LANE_KINDS };

/* Credit counts bytes. A request costs one unit, and the bytes that it writes or reads. */
enum { LANE_UNIT = 4096, LANE_FLOOR = 2 * LANE_UNIT, LANE_FIRST = 16 * LANE_UNIT };

struct lane {
    uint64_t limit, held, asked; /* `asked` is the part of `held` that awaits an answer */
    uint64_t timeout, threshold; /* nanoseconds, as are the next */
    uint64_t least, base; /* the time of an answer: the least ever, and that without a queue */
    uint64_t told_sync;   /* by the replica's last answer, if its syncs are slow */
    uint64_t leap;        /* that of a late one with little before it, when the lane became busy */
    struct instant moved_at;               /* the last answer, or the first question after none */
    struct instant busy_since, busy_until; /* answers have lately stood in a queue */
    struct instant doubles_until;          /* the limit is still being found */
    uint32_t member;
    uint8_t keyspace, kind;
    uint8_t rivals; /* a third of the nodes that share the queue; margins are divided by it */
    bool is_full, is_late, syncs_slowly, is_hurried; /* `is_late`: the last answer */
    /* The line of those who wait for it: admission_queue.c. */
    struct admission_place *first, *last;
    struct instant next_look; /* The first may be able to do without the lane by then. */
    struct lane *next_with_line;
};

/* What is known of the way before the first answer, which may already have stood in a queue. */
struct lane_path {
    struct duration trip, sync;
    struct duration longest_trip; /* to any member that the replica may ask */
    bool is_far;   /* in another data centre: each doubling takes long, so it begins with more */
    bool asks_far; /* for an update, the replica may ask another data centre */
    bool is_own;   /* this node: its disk serves 64 reads side by side, so it begins with those */
};

struct credit {
    struct duration timeout, sync; /* `sync`: this node's, when a command last had to ask */
    LIST_OF(struct lane *) members[NODE_KEYSPACES_MAX]; /* LANE_KINDS lanes each, or null */
    LIST_OF(struct lane *) lanes;                       /* all of them */
    /* Clients give up early, so queues are kept shorter. */
    struct instant hurried_until[NODE_KEYSPACES_MAX];
    const struct lane *late_writes; /* the last lane for writes whose answer was late, or null */
    uint32_t full;                  /* lanes */
};

/* A request has one at most for each member and kind. */
struct ticket {
    struct lane *lane;
    uint64_t number;     /* of the question; 0: the credit is reserved, and nothing was asked yet */
    uint64_t cost, load; /* `load`: what the lane held with it */
    struct instant asked_at;
};

struct credit_tickets {
    struct ticket *items;
    uint32_t count, capacity;
};

void credit_deinit(struct credit *credit);
/* What all lanes hold. Checks them. */
uint64_t credit_held(const struct credit *credit);
/* Makes the lanes of a member, and returns them. */
struct lane *credit_open(struct credit *credit, uint32_t keyspace, uint32_t member,
                         const struct lane_path *path);
/* Takes credit, also from a full lane. It replaces an earlier ticket of that member and kind. */
void credit_take(struct credit *credit, struct credit_tickets *tickets, struct lane *lane,
                 uint64_t bytes, uint64_t number, struct instant now);
void credit_return(struct credit *credit, struct credit_tickets *tickets, struct ticket *ticket,
                   bool is_answered, struct instant now);
/* Lowers the limits of the lanes in use, from the kind `first` on, to what they hold. */
void credit_withdraw_unused(struct credit *credit, enum lane_kind first);

/* Null if there is none. */
static inline struct ticket *credit_find(const struct credit_tickets *tickets, uint32_t member,
                                         enum lane_kind kind) {
    for (uint32_t i = 0; i < tickets->count; i++) {
        if (tickets->items[i].lane->member == member && tickets->items[i].lane->kind == kind)
            return &tickets->items[i];
    }
    return NULL;
}

static inline bool lane_is_for_writes(const struct lane *lane) {
    return lane->kind != LANE_READ && lane->kind != LANE_WALK;
}

static inline bool lane_is_silent(const struct lane *lane, uint64_t longer, struct instant now) {
    return lane->asked > 0 && duration_between(lane->moved_at, now).nanoseconds > longer;
}

static inline bool lane_is_busy(const struct lane *lane, struct instant now) {
    return instant_before(now, lane->busy_until);
}

/* Only an idle lane takes extra work: hedges, hints, and the share of a replica that is spared. */
static inline bool lane_is_idle(const struct lane *lane, struct instant now) {
    uint64_t most = min_u64(2 * lane->base + lane->timeout / 16, lane->threshold);
    return !lane_is_busy(lane, now) && !lane_is_silent(lane, most, now);
}

#endif
