/* map_flock: nodes that agree on maps, in a little world of their own.
 *
 * Everything is drawn from one seed. Messages are lost, doubled, delayed and overtake each other. A
 * save takes time; a crash loses what was not saved yet. After each event the flock checks that no
 * version has two maps, and that each map stems from those before it.
 *
 *     struct flock *flock = flock_create(seed, 3);        // n0, n1 and n2 found the cluster
 *     flock_propose(flock, 0, map);                       // takes the map
 *     flock_run(flock, 500);                              // milliseconds
 *     if (flock->nodes[0].outcome == AGREEMENT_CHOSEN) ...
 *     flock_destroy(flock);
 */
#ifndef DUNLIN_TESTS_MAP_FLOCK_H
#define DUNLIN_TESTS_MAP_FLOCK_H

#include "engine/base/list.h"
#include "engine/base/prng.h"
#include "engine/cluster/agreement/agreement.h"
#include "engine/cluster/map/cluster_map_change.h"

enum { FLOCK_NODES = 12, FLOCK_VERSIONS = 1024, FLOCK_PENDING = -1 };

struct flock_node {
    struct agreement *agreement; /* null while it is down */
    uint32_t run;                /* counts its starts */
    uint64_t lives;
    struct buffer disk;      /* what agreement_restore() gets */
    uint64_t last_save_ends; /* saves end in their order */
    uint64_t version;        /* of the map that was checked last */
    int outcome;             /* of its last proposal: FLOCK_PENDING or an agreement_outcome */
    uint64_t proposed, proposed_version; /* the digest, and the version */
    bool proposed_alone;                 /* no other node can have proposed the same map */
};

struct flock_event {
    uint64_t at, order; /* milliseconds */
    uint32_t from, to;
    uint32_t run;         /* a save ends with the process that began it */
    uint64_t save_number; /* 0: a message arrives */
    struct peer_message message;
    struct buffer bytes; /* the payload, or what is saved */
};

struct flock_refusal {
    uint64_t version, digest;
};

struct flock {
    uint32_t founders;  /* the first so many nodes */
    uint64_t seed, now; /* milliseconds */
    struct prng prng;
    struct flock_node nodes[FLOCK_NODES];
    uint32_t loss_percent, twice_percent;
    uint64_t delay_max;
    uint32_t side; /* one bit for each node: the network is parted between ones and zeros */
    uint32_t lost; /* one bit for each node that is to be given up: it may believe what it likes */
    uint64_t orders;
    LIST_OF(struct flock_event) events;
    uint64_t chosen[FLOCK_VERSIONS];        /* the digest of each map in turn; 0: none known */
    struct cluster_map *newest;             /* that any node ever knew */
    LIST_OF(struct flock_refusal) refusals; /* maps of which the proposer was told: never */
    uint64_t names, new_name; /* how many were given; the digest of the last map with one */
};

/* Ids are those of n0, n1 ...; the first `founders` are members. */
struct flock *flock_create(uint64_t seed, uint32_t founders);
void flock_destroy(struct flock *flock);
/* Also lets nodes gossip about their maps. */
void flock_run(struct flock *flock, uint64_t milliseconds);
/* False when the node is down or busy, or the map is null or no successor. */
bool flock_propose(struct flock *flock, uint32_t node, struct cluster_map *map);
/* Loses what was not saved; of what was being saved, some more may be there. */
void flock_crash(struct flock *flock, uint32_t node);
void flock_start(struct flock *flock, uint32_t node);
void flock_wipe(struct flock *flock, uint32_t node);
/* Some nodes die and others lose their disks, one bit for each; the rest runs. The flock forgets
 * the maps that none of the rest knows. */
void flock_lose(struct flock *flock, uint32_t dead, uint32_t wiped);

const struct cluster_map *flock_map(const struct flock *flock, uint32_t node);
/* The place of the node in its own map, or MAP_MEMBER_NONE. */
uint16_t flock_place(const struct cluster_map *map, uint32_t node);
struct map_member flock_member(uint32_t node);
/* Changes as the functions of cluster_map_change.h make them; null when they are refused. Of the
 * two nodes, `old` is the one that a change is about, and `new` the one that it brings. */
struct cluster_map *flock_stage(const struct cluster_map *map, enum map_change_kind kind,
                                uint32_t old, uint32_t new);
struct cluster_map *flock_commit(const struct cluster_map *map);
struct cluster_map *flock_cancel(const struct cluster_map *map);
/* Ends the moves of these partitions, one bit for each, where they move. */
struct cluster_map *flock_finish(const struct cluster_map *map, uint32_t partitions);
/* The map that names the node's present life. */
struct cluster_map *flock_renew(const struct flock *flock, uint32_t node);
/* Gives these nodes up, one bit for each. The others get the lives that they have. */
struct cluster_map *flock_force(const struct flock *flock, const struct cluster_map *map,
                                uint32_t lost);
/* A map that only this call makes: a keyspace gets a new name. */
struct cluster_map *flock_new_name(struct flock *flock, const struct cluster_map *map);

/* For users of cmocka. */
#define CLAIM(flock, claim)                                                                        \
    do {                                                                                           \
        if (!(claim))                                                                              \
            fail_msg("seed %llu at %llu ms: not %s", (unsigned long long)(flock)->seed,            \
                     (unsigned long long)(flock)->now, #claim);                                    \
    } while (0)

#endif
