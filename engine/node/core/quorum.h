/* quorum: N, R and W. Which members have a key, and how many of them a request waits for.
 *
 *     list     n1  n4  n2 | n5  n3      the preference list; here n = 3
 *              owners       fallbacks, which may stand in for an owner in a sloppy keyspace
 *
 *     n        replicas of the key: the first n of the list
 *     r, w     answers that a read waits for, and a write. With r + w > n every read meets
 *              every acknowledged write on some owner, unless fallbacks have answered
 *     pr, pw   so many of these answers must come from owners
 *     dw       so many must have the write on disk. By default all that count for w
 *
 * The keyspace gives these numbers, and a request may wish for others. Where n names data centres,
 * r and w may also be a word:
 *
 *     n {east: 3, west: 2}      asked in east       asked in west
 *     local                     2 in east           2 in west         and no others are read
 *     each                      2 in east, 2 in west
 *
 * A node in a data centre without replicas of the key takes `local` for another one, which
 * coordinator/quorum/local_centre.h chooses.
 *
 * While a partition moves, a write waits for enough of the owners before, and for enough of the
 * next ones (core/moving.h). A number over all of them would be greater, and a dead one that leaves
 * would stop writes. Only in single data centres it is such a number: so many that enough are among
 * both, whoever answers.
 *
 * An update that may replace a value needs most of all owners, whatever r and w are, because it
 * takes a ballot. Before cluster version 14 it takes none, and `local` is enough for it.
 *
 * This module knows no node, and nothing of who is up. quorum_round.h counts the answers. A set of
 * members is a bit for each place in the list.
 *
 *     if (!quorum_plan(&quorum, &site, &place, &wished)) ...    // more are wished than there are
 *     if (!quorum_can_write(&quorum, owners_up, fallbacks_up, NULL)) ...
 */
#ifndef DUNLIN_NODE_QUORUM_H
#define DUNLIN_NODE_QUORUM_H

#include "engine/data/ring.h"
#include "engine/node/core/changeover.h"
#include "engine/node/core/placement.h"

enum {
    QUORUM_EVERY = 0xfe,   /* all replicas, however many there are */
    QUORUM_DEFAULT = 0xff, /* as the key's keyspace has it */
};

/* As the client asked for them, or one of the above. */
struct wished_quorums {
    uint8_t r, w, dw, pr, pw;
    bool needs_majority; /* of the owners, for reading and for writing; no fallback counts */
    bool takes_ballot;   /* That majority is of all data centres together. */
};
extern const struct wished_quorums QUORUMS_OF_KEYSPACE, QUORUMS_OF_BALLOT;

/* Where a quorum is planned. */
struct quorum_site {
    const struct member_config *members;
    uint32_t self;
    bool is_joint; /* the next owners answer reads already */
    /* A member in the data centre that `local` means if quorum_needs_centre(). Null: the first. */
    const struct member_config *elsewhere;
};

/* What is wanted of single data centres, beside the numbers. */
struct centre_quorums {
    uint8_t count;                              /* of data centres; 0: the numbers alone decide */
    uint8_t of[RING_LIST_MAX];                  /* by place in the list */
    uint8_t r[RING_LIST_MAX], w[RING_LIST_MAX]; /* by data centre; 0: none need answer there */
    bool reads_own;                             /* only replicas in `own` count for a read's `r` */
    uint8_t own;
    bool must_sync; /* only synced copies count for `w` here */
};

/* While a partition moves: so many of those that were its owners, or of those that will be. */
struct side_quorum {
    uint32_t owners; /* 0: the partition stays */
    uint8_t w, dw, pw;
};

struct quorum {
    const struct keyspace *keyspace;
    uint16_t partition;
    uint16_t list[RING_LIST_MAX]; /* of the owners, those in the site's data centre come first */
    uint8_t list_size;
    uint8_t n, r, w, dw, pr, pw;
    struct wished_quorums wished;
    bool self_is_owner;
    bool self_is_reader;           /* an own answer counts, where the partition is in sync */
    uint32_t readers;              /* the owners that answer reads, and mint if they can */
    uint32_t witnesses;            /* The places that every read must hear too (changeover.h). */
    /* A bit for each of the first n list positions whose node does not count as a replica. */
    uint32_t left_out;
    uint32_t own;                  /* the place of this node, for sides and for `must_sync` */
    struct side_quorum sides[2];   /* of the owners before, and of the next ones */
    struct centre_quorums centres; /* last; all zero if its count is */
};

/* Whether the keyspace has a local quorum, and no replica in the site's data centre answers reads.
 */
bool quorum_needs_centre(const struct quorum_site *site, const struct placement *place);
/* False when a wish is greater than the number of replicas. */
MUST_USE bool quorum_plan(struct quorum *quorum, const struct quorum_site *site,
                          const struct placement *place, const struct wished_quorums *wished);
/* Completes the plan for a keyspace in its changeover. */
void quorum_add_witnesses(struct quorum *quorum, uint32_t given_up);
/* Lets the plan's read, and perhaps its write, also wait for most of the replicas in the data
 * centre with this number. */
void quorum_add_centre(struct quorum *quorum, uint8_t centre, bool writes);
/* For a write that is under way and no longer fits: it waits for all owners instead. */
void quorum_shrink(struct quorum *quorum);
void quorum_check(const struct quorum *quorum);
bool quorum_equal(const struct quorum *left, const struct quorum *right);

/* `to` is zero or another plan. Most keyspaces name no data centres, and pay nothing for them. */
static inline void quorum_copy(struct quorum *to, const struct quorum *from) {
    memcpy(to, from, offsetof(struct quorum, centres));
    if (from->centres.count > 0 || to->centres.count > 0)
        to->centres = from->centres;
}

/* --- sets of places */

static inline bool quorum_has(uint32_t places, uint32_t place) {
    return (places >> place & 1) != 0;
}
static inline uint32_t quorum_count(uint32_t places) {
    static const uint8_t OF_FOUR[16] = {0, 1, 1, 2, 1, 2, 2, 3, 1, 2, 2, 3, 2, 3, 3, 4};
    uint32_t count = OF_FOUR[places & 15];
    while ((places >>= 4) != 0)
        count += OF_FOUR[places & 15];
    return count;
}
static inline uint32_t quorum_owners(const struct quorum *quorum) {
    return (1U << quorum->n) - 1;
}
/* The owners whose answers a read merges. */
static inline uint32_t quorum_heard(const struct quorum *quorum) {
    return quorum->readers | quorum->witnesses;
}

/* The member's place among the owners; none if it is no owner. */
uint32_t quorum_places_of(const struct quorum *quorum, uint32_t member);
/* The replicas in the data centre with this number. */
uint32_t quorum_owners_in(const struct quorum *quorum, uint32_t centre);
/* The owners that a read may ask. */
uint32_t quorum_to_read(const struct quorum *quorum);
/* The owners that mean the same as this node by the quorum of a write: what is local here must be
 * local there. */
uint32_t quorum_to_forward(const struct quorum *quorum);
/* Whether the fallback may stand in for the owner: in its data centre only, where the keyspace
 * names data centres. */
bool quorum_lets_stand_in(const struct quorum *quorum, uint32_t owner, uint32_t fallback);

/* --- what the numbers promise */

/* Whether each read waits for a replica that has each write before it. */
bool quorum_reads_meet_writes(const struct quorum *quorum);
/* Whether an update goes through consensus. */
static inline bool quorum_takes_ballot(const struct quorum *quorum) {
    return quorum->keyspace->config.linearizable || quorum->wished.takes_ballot;
}
/* Whether a read repairs before it answers: in a strict keyspace, if reads meet writes. */
bool quorum_repairs_first(const struct quorum *quorum);
/* Whether a write first asks a quorum for the key's greatest timestamp. */
bool quorum_queries_first(const struct quorum *quorum);
/* Whether a local read asks all data centres, because its `pr` is more than the local majority. */
bool quorum_reads_beyond_own(const struct quorum *quorum);

/* --- whether the members in these places would be enough, if all of them answered. If one data
 * centre has too few and `lacking` is not null, that becomes a member there. */

bool quorum_can_read(const struct quorum *quorum, uint32_t owners, uint32_t fallbacks,
                     uint32_t *lacking);
bool quorum_can_write(const struct quorum *quorum, uint32_t owners, uint32_t fallbacks,
                      uint32_t *lacking);
/* Like the function above, but only for `w`. */
bool quorum_can_reach_w(const struct quorum *quorum, uint32_t places, uint32_t *lacking);
/* Whether these places are enough for `dw`, and these owners for `pw`. */
bool quorum_can_reach_dw(const struct quorum *quorum, uint32_t places);
bool quorum_meets_pw(const struct quorum *quorum, uint32_t owners);

#endif
