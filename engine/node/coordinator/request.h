/* request: one operation that waits for replicas or for the store, and the pool that it lives in.
 *
 *     a read     FREE --> COLLECTING --> (REPAIRING) --> ANSWERED --> FREE
 *     a write    FREE --> (QUERYING) --> (MINTING) --> WRITING --> COLLECTING --> ANSWERED --> FREE
 *                                          |    ^                      |
 *                                          v    +------ repeated ------+
 *                     AWAITING_MAP <--> HANDED --> FREE, or repeated
 *     an update  FREE --> ROUTING --> COLLECTING --> APPLYING --> WRITING --> as a write
 *                          |   ^      (as a read)       |
 *                          v   +---- the next owner ----+
 *                         DELEGATED --> FREE
 *
 * Requests are numbered (kind, generation, index in the pool), so a reply finds its request without
 * a search, and a reply to a request that is gone finds nothing. A request that has answered its
 * client stays until every replica has answered or its deadline: that tail is what read repair and
 * hints live on. Tails are bounded too: the oldest ends early when there are too many.
 *
 *     struct request *request = request_acquire(node, REQUEST_PUT);   // null: overloaded
 *     request_move(node, request, REQUEST_COLLECTING);
 *     ... struct request *found = request_find(node, message->request);
 *     request_release(node, request);
 */
#ifndef DUNLIN_NODE_REQUEST_H
#define DUNLIN_NODE_REQUEST_H

#include "engine/base/deadlines.h"
#include "engine/node/coordinator/admission.h"
#include "engine/node/coordinator/operation.h"
#include "engine/node/coordinator/quorum.h"

/* An update is a REQUEST_GET while it reads, and a REQUEST_PUT once it was applied. */
enum request_kind {
    REQUEST_GET,
    REQUEST_PUT,
    REQUEST_HANDED_PUT,
    REQUEST_UPDATE,
    REQUEST_LOCAL,
    REQUEST_SCAN,
    REQUEST_LISTING,
};

enum request_phase {
    REQUEST_FREE,
    REQUEST_READING,  /* of a local read, a scan or a listing: waits for blocks or lists */
    REQUEST_QUERYING, /* a strict write asks replicas for their greatest timestamp */
    REQUEST_MINTING, /* waits for a block, or for room in the store; this copy is not written yet */
    REQUEST_WRITING, /* minted, and not yet in this node's log: no other node knows of it */
    REQUEST_HANDED,  /* a replica coordinates; its answer is awaited */
    REQUEST_AWAITING_MAP, /* all replicas refused it, because they have a newer map */
    REQUEST_ROUTING,      /* an update has no owner; it stays so only to wait for a newer map */
    REQUEST_DELEGATED,    /* another owner has the update; its answer is awaited */
    REQUEST_APPLYING,     /* an update has read, and waits for a block or for room in the store */
    REQUEST_COLLECTING,   /* replicas were asked, too few have answered */
    REQUEST_REPAIRING,    /* a strict read: enough have answered, too few hold the result */
    REQUEST_ANSWERED,     /* the client has its answer, some replicas still owe theirs */
    REQUEST_PHASES,
};

/* What may still become of a write's timestamp. A stored copy keeps the one that it has.
 *
 *                  no copy exists                    a copy may exist
 *                  TENTATIVE ----------------------> EXPOSED
 *                      |                                | repeated
 *     strict:      UNORDERED --- query --> ORDERED --> FINAL
 *     an update:   UNAPPLIED ----------------------> APPLIED
 *                      '--> UNCHANGED
 */
enum write_stage {
    STAGE_TENTATIVE,
    STAGE_EXPOSED,
    STAGE_UNORDERED,
    STAGE_ORDERED,
    STAGE_FINAL,
    STAGE_UNAPPLIED,
    STAGE_UNCHANGED,
    STAGE_APPLIED,
    WRITE_STAGES,
};

/* Of a write with DW that this node has minted. */
enum own_sync { OWN_SYNC_NONE, OWN_SYNC_AWAITED, OWN_SYNC_DONE };

enum slot_state { SLOT_UNASKED, SLOT_ASKED, SLOT_ANSWERED, SLOT_FAILED };

/* One member that a request deals with. Slots 0 to n - 1 are the first n of the preference list,
 * those behind them stand in for one of these. */
struct request_slot {
    uint16_t member;
    uint8_t stands_for; /* the slot whose work it does; its own index for the first n */
    uint8_t relay; /* of a put: the slot whose member brings it the write; else its own index */
    bool has_stand_in;
    bool is_spared;  /* of a put: it could be asked, but is behind */
    bool is_full;    /* its disk has no space: nothing was done */
    bool any_size;   /* of a read: it was asked for a large object too */
    bool is_durable; /* a put that it has taken */
    /* of a read: it stands in for an owner and has nothing for it, which says nothing */
    bool keeps_nothing;
    /* after its owners changed: the first question may still be refused, the second one counts */
    bool was_asked_again;
    uint8_t refusals; /* because the member had another map */
    enum slot_state state;
    /* Of a strict read while the partition moves: a next owner that cannot answer yet. What it is
     * given counts, as with writes. */
    bool is_filling;
    bool is_unlogged;         /* of a read: what it holds would not outlive its process */
    uint32_t revision;        /* of a read: which revision of the merged object it held; 0 less */
    uint32_t repair_revision; /* of a read: which revision was last sent to it */
    uint8_t repairs_under_way;
};

enum { REQUEST_SLOTS_MAX = RING_LIST_MAX, REQUEST_KEPT_BYTES_MAX = 4096 };

struct keyspace;

/* As the client asked for them, or QUORUM_DEFAULT. */
struct wished_quorums {
    uint8_t r, w, dw, pr, pw;
};

struct request {
    uint64_t number; /* what replies and waiting reads carry */
    enum request_kind kind;
    enum request_phase phase;

    /* Its place in the pool and the budget. The check reads this part of free requests too. */
    uint32_t tail_previous, tail_next; /* indexes + 1 of the neighbours among answered requests */
    uint32_t next_free;
    uint64_t tail_bytes;  /* counted while it is answered and others owe their answer */
    uint64_t asked_bytes; /* counted while a large answer is awaited */
    struct deadline timer;
    struct admission_tickets tickets;

    /* Who asked: a session by its tag, or a peer by its request number. */
    bool from_peer;
    struct link_id link;
    uint64_t tag;

    const struct keyspace *keyspace;
    uint16_t list[RING_LIST_MAX]; /* the preference list */
    uint16_t partition;
    uint8_t n, r, w, dw, pr, pw;
    uint8_t list_size;
    struct wished_quorums wished;
    struct centre_quorums centres;
    struct side_quorum sides[2]; /* of the owners before, and of the next ones */
    uint16_t readers;            /* bits: the owners that answer reads, and mint if they can */
    bool self_is_reader;         /* an own answer counts, where the partition is held */
    uint8_t left_out;            /* bits: those of the first n that count as no replicas */
    bool self_is_owner;
    bool needs_majority;  /* of the owners, for reading and for writing; no stand-in counts */
    uint16_t passed_over; /* of an update, bits: owners that cannot apply it */
    bool must_hold;       /* of a local read: it answers for all owners */

    uint8_t slot_count;
    uint8_t next_fallback; /* the place in the preference list to look at next */
    uint8_t answers, durable_answers, primary_answers;
    struct request_slot slots[REQUEST_SLOTS_MAX];
    uint32_t revision; /* of a read: raised whenever the merged object grows */
    /* of a read: what the merged object lacks of the writes up to then was superseded */
    struct timestamp known;

    struct instant began, expires;
    struct instant handed_at; /* of a handed put: when it was last sent */

    /* Of a put. */
    enum write_stage stage;
    enum own_sync own_sync;
    bool blind;       /* it has no context */
    bool existed;     /* it has met a live value */
    bool has_company; /* other values stand beside it */
    uint8_t tries;    /* how often a handed put was sent back */
    /* What the replies of fallbacks carry. After a change of the map a member may be asked in both
     * roles, or for another owner, and its replies come in any order. */
    uint64_t fallback_number;
    struct dot dot;
    uint64_t deadline;
    struct timestamp at;
    struct timestamp latest; /* the greatest that it has met */
    struct timestamp newer;  /* it has its full effect only if it is later than this; 0: it has */

    struct buffer key;
    struct buffer value; /* of a put that waits, or was handed over; an update's steps */
    struct buffer
        context;          /* encoded: of a put that waits, then its result; an update's key_state */
    struct buffer object; /* encoded: what is written, or what was merged so far */
    uint64_t cursor;      /* of a scan */
    uint32_t wanted, found;
    uint64_t room;             /* of a read: bytes that the answer may have */
    enum operation_kind asked; /* what it began as */
    bool scans_held;           /* of a scan: all that is here */
    bool is_past_key;          /* of a scan: the entry at `key` was taken */
    struct listing *listing;   /* listing.h */
};

/* The pool grows by so many. Few, because several walks visit every place, also the free ones. */
enum { REQUEST_CHUNK = 8 };

/* The zero value is an empty pool. */
struct request_pool {
    struct request **chunks;
    uint32_t chunk_count, chunk_capacity;
    uint32_t free_first; /* index + 1 */
    uint32_t under_way;  /* not yet answered */
    uint32_t tails;
    uint32_t tail_first, tail_last; /* indexes + 1, oldest first */
};

/* Null when requests_max are under way. */
struct request *request_acquire(struct node *node, enum request_kind kind);
void request_release(struct node *node, struct request *request);
/* Null when the number belongs to a request that is gone. */
struct request *request_find(struct node *node, uint64_t number);
void request_move(struct node *node, struct request *request, enum request_phase phase);
void request_set_stage(struct request *request, enum write_stage stage);
/* A replica may have done what it was asked to: unless that was a query, a copy may be stored. */
void request_expose(struct request *request);
static inline bool request_is_exposed(const struct request *request) {
    return request->stage == STAGE_EXPOSED || request->stage == STAGE_FINAL ||
           request->stage == STAGE_APPLIED;
}
static inline bool request_is_update(const struct request *request) {
    return request->asked == OPERATION_UPDATE;
}
/* For a node that the request is handed to; at least 1. */
uint32_t request_milliseconds_left(const struct node *node, const struct request *request);
/* So many bytes are awaited by a read whose client has room for a large answer. */
void request_count_asked(struct node *node, struct request *request, uint64_t bytes);
/* Forgets whom it has asked, and what they answered. Their later replies will find nothing. */
void request_restart(struct node *node, struct request *request);
/* The same for the replies of its fallbacks alone. */
void request_renumber_fallbacks(struct request *request);
/* For walks over all: null for a free place. */
struct request *request_at(struct node *node, uint32_t index);
uint32_t request_capacity(const struct node *node);
/* The oldest answered request, when there are more of them than there may be; else null. */
struct request *request_surplus_tail(struct node *node);
/* Sets the deadline from now on, and the hedge before it. */
void request_start_timer(struct node *node, struct request *request, struct duration timeout);
/* Replicas are asked once more: they have hedge_after from now on before others help them. */
void request_hedge_anew(struct node *node, struct request *request);
/* Where no hedge is to come, one comes after half of the time that is left. */
void request_hedge_in_any_case(struct node *node, struct request *request);
/* Whether only the deadline is left to wait for. */
static inline bool request_is_hedged(const struct request *request) {
    return !instant_before(request->timer.due, request->expires);
}

/* What a read or an update that waits would be submitted as again. Key and steps are borrowed. */
struct operation request_operation(const struct request *request);
/* The slot in which this member was asked and has not answered; null when there is none. */
struct request_slot *request_asked_slot(struct request *request, uint32_t member);
/* Whether its answer counts towards the quorums. */
static inline bool request_slot_counts(const struct request *request,
                                       const struct request_slot *slot) {
    return (request->left_out >> slot->stands_for & 1) == 0;
}
bool request_slot_is_primary(const struct request *request, const struct request_slot *slot);
uint32_t request_asked_count(const struct request *request);

void request_pool_deinit(struct request_pool *pool);

#endif
