/* replica_state: all that a replica keeps in memory. Only this folder includes it. Other modules
 * ask duty.h whether the replica counts, and see its parts through replica_parts.h.
 */
#ifndef DUNLIN_NODE_REPLICA_STATE_H
#define DUNLIN_NODE_REPLICA_STATE_H

#include "engine/node/replica/replica.h"

/* A job that waits for a block or for room. */
struct replica_job {
    uint64_t number;
    bool in_use, is_write, any_size, wants_digest, wants_outline, verifies;
    struct buffer key, object;
    uint64_t target;
    struct dot dot;
    bool timestamp_only;
    struct bid bid;
    struct origin origin;
    struct instant until; /* of a read that waits for its link: the peer has given up by then */
    uint32_t next_free;   /* index + 1 */
};

/* An answer that waits until a sequence number is safe. */
struct acknowledgement {
    uint64_t sequence;
    struct origin origin;
    bool durable_part; /* the second answer of a write that counts for W and for DW */
};

/* First in, first out: sequence numbers only grow. */
struct acknowledgement_queue {
    struct instant timed_since; /* One item at a time is timed: the first with `timed`. */
    uint64_t timed;             /* its sequence number; 0: none */
    struct acknowledgement *items;
    size_t first, count, capacity; /* capacity is a power of two */
};

struct number_queue {
    uint64_t *items;
    size_t first, count, capacity;
};

enum { REPLICA_PLACES = 4096 };

struct replica {
    struct buffer prefetched; /* the entries of replica_prefetch() */
    LIST_OF(struct replica_job *) jobs;
    uint32_t job_free, jobs_in_use;
    uint64_t job_bytes; /* of the objects that jobs wait with */
    struct acknowledgement_queue written, durable;
    size_t released, to_release;         /* of `written`: see replica_stop_awaiting_log() */
    struct number_queue busy[ROOMS];     /* who waits for room in the store, in order */
    LIST_OF(struct number_queue) unsent; /* by member: its reads that wait for its link */
    LIST_OF(uint64_t) held;              /* waiters: replica_hold() */
    uint64_t last_sequence;
    /* sequence of the last write that this node minted, by the leaf of its key */
    uint64_t minted[MERKLE_LEAVES];
    /* the same of the last write of any kind, by where its key lies */
    uint64_t changed[REPLICA_PLACES];
    uint64_t awaited[MERKLE_LEAVES]; /* up to which a read waits that has waited once before */
    bool is_waking;                  /* a read that has waited for the log */
    struct deadline answers_timer;   /* brings the next step while answers are left over */
    bool log_is_late;                /* nothing waits for it until it has caught up */
    struct buffer entry;             /* the last that replica_entry() has made */
    struct buffer merged;            /* the last object that a merge has made */
    struct arena bodies;             /* of the object at hand; whoever uses it clears it first */
    struct clock_lead clock_lead;

    struct records records;
    struct trust trust;
    uint64_t streamed_sequence; /* of the store, when a partition of a move was last synced */
    struct former_layout former;
    struct horizon horizon;
    struct clearance clearance;
    struct keepers keepers;
    struct hint_census hint_census;
    struct partition_horizon partition_horizon;
    struct reaper reaper;
    struct expiry expiry;
    struct removal_front removal_front;
    struct hint_shedding hint_shedding;
    struct recount recount;
    struct leftovers leftovers;
    struct scrub scrub;
    struct conversion conversion;
    uint64_t unreadable; /* how often this process has met a stored object that it cannot decode */
    uint64_t filed;      /* filing.h */
    struct filing_progress filing;
    bool has_refused_lost_key; /* only_copy.h: the log has told of it */
    uint64_t accepted_last;    /* The operator has given up the damages up to this id. */
    struct hints hints;
    struct hint_doubts hint_doubts;
    struct intact intact;
    struct database_counts database_counts;
    struct disk_forecast disk_forecast;
    struct voting voting;
    struct closing closing;
    struct loss_state loss;
    struct rollback rollback;
    struct set_aside set_aside;
};

#endif
