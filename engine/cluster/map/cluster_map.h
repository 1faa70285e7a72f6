/* cluster_map: the one value that all members must agree on. Who belongs to the cluster, which
 * members own which partition, what moves, and what keyspaces promise.
 *
 *     version 7 ---change---> version 8 ---change---> version 9      agreement.h chooses each step
 *        ^                       |
 *        +------- lineage -------+        a map names the digests of those that it stems from
 *
 * A map never changes. A new one is made whole, from its bytes or from contents that were filled
 * in, and only when it keeps every rule (cluster_map_rules.c): so no part of the program ever meets
 * an invalid map. docs/formats/cluster_map.md has the bytes.
 *
 *     struct cluster_map *map = cluster_map_decode(received, &problem);     // null: see `problem`
 *     const struct map_contents *now = cluster_map_contents(map);
 *     for (uint32_t i = 0; i < now->partitions[7].owners.count; i++)
 *         ask(now->members[now->partitions[7].owners.members[i]].id);
 *     cluster_map_destroy(map);
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_H

#include "engine/base/bytes.h"
#include "engine/data/keyspace_config.h"
#include "engine/data/ring.h"

enum {
    /* Only of a map that needs it: docs/formats/cluster_map.md */
    MAP_FORMAT_VERSION = 1 + KEYSPACE_ADDED,
    MAP_FORMAT_WIDE = 0x80, /* is added to it where a key has more than 8 replicas */
    MAP_MEMBERS_MAX = 1024,
    MAP_PARTITIONS_MAX = 16384,
    MAP_OWNERS_MAX = REPLICAS_MAX,
    MAP_KEYSPACES_MAX = 32,
    MAP_CLASSES_MAX = KEYSPACE_CLASSES_MAX,
    MAP_STAGED_MAX = 1024,
    MAP_BANNED_MAX = 65536,
    MAP_WEIGHT_MAX = 64,
    /* Bytes: of a member's name, and of every other text. */
    MAP_NAME_MAX = 63,
    MAP_TEXT_MAX = 255,
    /* Bytes of a whole map. One of 1,000 members and 16,384 partitions has about 200 KB. */
    MAP_BYTES_MAX = 4 << 20,
    /* A node that missed as many versions can still tell whether its own change is among them. */
    MAP_LINEAGE_MAX = 16,
    /* A forced map is so many versions ahead of the one that it was made from: more than the
     * members that it gives up can have added among themselves. */
    MAP_FORCED_LEAP = 1000000,
    MAP_VOTERS_MAX = 7,
    MAP_MEMBER_NONE = UINT16_MAX,
};

enum member_standing {
    STANDING_JOINING = 1, /* receives partitions; does not vote yet */
    STANDING_SERVING,
    STANDING_LEAVING, /* gives its partitions away; does not vote any more */
    STANDING_LOST,    /* leaves, and will never come back: nobody waits for what it has */
};

struct map_member {
    uint64_t id;                         /* hash64(name) */
    struct bytes name;                   /* unique */
    struct bytes address;                /* "host:port" for other members */
    struct bytes client_address;         /* "host:port" for clients */
    struct bytes host, rack, datacentre; /* names; the host's is not empty */
    uint32_t weight;
    enum member_standing standing;
    /* Which life of its disk may vote: see agreement.h. 0: that of a founder, or of a newcomer that
     * was not there yet. */
    uint64_t life;
};

static inline bool map_member_leaves(const struct map_member *member) {
    return member->standing >= STANDING_LEAVING;
}

/* A newcomer that has not reported the life of its disk: its machine may never come. */
static inline bool map_member_is_absent(const struct map_member *member) {
    return member->standing == STANDING_JOINING && member->life == 0;
}

/* What the ring needs to know of the member. */
struct ring_member map_member_on_ring(const struct map_member *member);

/* Members by their place in the map, the first owner first. A keyspace has its keys on some of
 * them: map_owners_of(). */
struct map_owners {
    uint16_t members[MAP_OWNERS_MAX];
    uint8_t count;
};

struct map_partition {
    struct map_owners owners;
    struct map_owners next; /* count 0: the partition does not move */
    uint64_t since;         /* the version with which these owners, or the phase, began */
    uint32_t moved;         /* how often it has got other owners */
};

/* Whether each read asks a replica that has the last write: anywhere, or in its data centre. */
static inline bool map_reads_meet_writes(const struct keyspace_config *keyspace) {
    return keyspace->r + keyspace->w > keyspace->n ||
           (keyspace->r_place == QUORUM_LOCAL && keyspace->w_place != QUORUM_ANYWHERE);
}

enum map_change_kind {
    MAP_ADD = 1,  /* `member` joins */
    MAP_REMOVE,   /* the member called `name` leaves */
    MAP_REPLACE,  /* `member` joins and takes the partitions of `name`, which leaves */
    MAP_WEIGHT,   /* `name` gets the weight of `member` */
    MAP_PLACE,    /* `name` gets host, rack and data centre of `member` */
    MAP_KEYSPACE, /* `keyspace` is added, or takes the place of the one with its prefix */
    MAP_GIVE_UP,  /* `name` is lost for good: it leaves, and nobody waits for what it has */
};

struct map_change {
    enum map_change_kind kind;
    struct bytes name;
    struct map_member member; /* its id and standing do not matter */
    struct keyspace_config keyspace;
};

struct map_contents {
    uint64_t version;     /* the first has 1 */
    uint64_t birth;       /* drawn when the cluster was founded: tells it from others */
    struct bytes cluster; /* its name, the same for ever */
    /* All next owners hold their partitions, and reads go to them: the moves end soon. */
    bool is_joint;
    uint64_t lineage[MAP_LINEAGE_MAX]; /* digests of the maps before it, the last one first */
    uint32_t protocol;                 /* the version of the peer protocol that all members speak */
    struct map_member *members;        /* by ascending id */
    uint32_t member_count;
    struct map_partition *partitions; /* as many as a power of two */
    uint32_t partition_count;
    struct keyspace_config *keyspaces; /* by ascending prefix; the first has the empty one */
    uint32_t keyspace_count;
    /* What keyspaces become when all partitions have moved, in the same order; none: they stay.
     * From the beginning keys are filed by the classes in here. */
    struct keyspace_config *next_keyspaces;
    uint32_t next_keyspace_count;
    uint64_t filed; /* the version with which keys got these classes; 0: they always had them */
    struct map_change *staged; /* planned, in this order, and not yet begun */
    uint32_t staged_count;
    uint64_t *banned; /* ids that never come back, ascending */
    uint32_t banned_count;
};

struct cluster_map;

/* Both return null when a rule is broken, and append one sentence that says which. */
MUST_USE struct cluster_map *cluster_map_decode(struct bytes bytes, struct buffer *problem);
MUST_USE struct cluster_map *cluster_map_make(const struct map_contents *contents,
                                              struct buffer *problem);
/* `map` may be null. */
void cluster_map_destroy(struct cluster_map *map);

/* All that is returned here lives as long as the map. */
const struct map_contents *cluster_map_contents(const struct cluster_map *map);
/* Two maps are equal when their bytes are. */
struct bytes cluster_map_bytes(const struct cluster_map *map);
/* hash64() of the bytes. */
uint64_t cluster_map_digest(const struct cluster_map *map);
/* The cluster's version. Maps of release 0.2 name a lower one than they count as. */
uint32_t cluster_map_protocol(const struct cluster_map *map);
/* True, with a sentence about `what`, when sound bytes are a map that needs a newer program. */
MUST_USE bool cluster_map_is_too_new(struct bytes bytes, const char *what, struct buffer *why);
/* Whether it is the map with this digest, or has that one in its lineage. */
bool cluster_map_stems_from(const struct cluster_map *map, uint64_t digest);

/* The member's place, or MAP_MEMBER_NONE. */
uint16_t cluster_map_find(const struct cluster_map *map, uint64_t id);
bool cluster_map_is_banned(const struct cluster_map *map, uint64_t id);
/* Whether this is a member that has not been given up. */
bool cluster_map_keeps(const struct cluster_map *map, uint64_t id);
/* Whether `next`, which was made from `map`, was made by cluster_map_force(). */
bool cluster_map_is_forced(const struct cluster_map *map, const struct cluster_map *next);
/* Which of the keyspaces has the keys of the scope, as far as no narrower one has them. */
const struct keyspace_config *map_keyspace_at(const struct keyspace_config *keyspaces,
                                              uint32_t count, struct key_scope scope);
static inline const struct keyspace_config *map_keyspace_of(const struct keyspace_config *keyspaces,
                                                            uint32_t count, struct bytes key) {
    return map_keyspace_at(keyspaces, count, key_scope_of(full_key_split(key)));
}
/* What keyspaces will be in the end: the next ones, or those that there are. */
const struct keyspace_config *map_target_keyspaces(const struct map_contents *map, uint32_t *count);
/* Whether the move turns `linearizable` on or off for some keys. */
bool map_changes_mode(const struct map_contents *map);
/* The class by which the key is filed: during a change, the one that it will have. */
static inline uint32_t map_class_of(const struct map_contents *map, struct bytes key) {
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(map, &count);
    return map_keyspace_of(targets, count, key)->key_class;
}
/* Those of a partition's owners that have the keyspace's keys. Present owners go with a present
 * keyspace, and next ones with a target keyspace. */
struct map_owners map_owners_of(const struct map_owners *all,
                                const struct keyspace_config *keyspace);
/* Where the partition's data will be in the end: its next owners, or those that it has. */
const struct map_owners *map_partition_target(const struct map_partition *partition);
/* Whether the partition is on its way to its next owners. It is not before all newcomers among them
 * have reported the life of their disk: a machine that never comes must cost nothing. */
bool map_partition_moves(const struct map_contents *map, const struct map_partition *partition);

/* Who decides on the next map: serving members, at most MAP_VOTERS_MAX of them, spread over data
 * centres, racks and hosts. It takes fewer if no host then has half of the votes. Returns how
 * many. */
uint32_t cluster_map_voters(const struct cluster_map *map, uint16_t voters[MAP_VOTERS_MAX]);

#endif
