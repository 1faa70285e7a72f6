/* move_quorum: for which members a phase of a move must wait (docs/internals/map.md).
 *
 *     streaming   all members have the map and are ready
 *     joint       leaving nodes keep no hints, and enough members have the map that no read can
 *                 miss a later write. If `linearizable` changes, all members are ready too
 *
 * A leaving node is waited for whether it is up or not. Only give_up.h ends that wait.
 *
 * The nodes apply this to what they hear by gossip, and `dunlin cluster plan` to a proposed map.
 * Members go by their places in the map.
 *
 *     struct move_wait wait = move_quorum_check(map, members);
 *     if (wait.reason != MOVE_GOES_ON)
 *         move_quorum_explain(&wait, &text);       // of map->members[wait.member]
 */
#ifndef DUNLIN_CLUSTER_MOVE_QUORUM_H
#define DUNLIN_CLUSTER_MOVE_QUORUM_H

#include "engine/cluster/map/cluster_map.h"

struct move_member {
    bool is_down;
    bool has_map;
    bool is_ready; /* with that map: it has its partitions, and has delivered its hints */
};

enum move_reason {
    MOVE_GOES_ON,
    MOVE_NEEDS_MEMBER,   /* The member stays, and streaming will need it. */
    MOVE_NEEDS_LEAVER,   /* The member leaves, and every phase will need it. */
    MOVE_NEEDS_MAP,      /* the member is needed, and has not reported the map */
    MOVE_NEEDS_READY,    /* The member has the map, and is not ready. */
    MOVE_NEEDS_WRITES,   /* with others that are down, it may have all copies of a write */
    MOVE_NEEDS_READS,    /* with others that are down, it may answer reads by the old map */
    MOVE_NEEDS_REPLICAS, /* all replicas of a partition are down */
    MOVE_NEEDS_HINTS,    /* The member's hints may be all that the next replicas were given. */
};

struct move_wait {
    enum move_reason reason;
    uint32_t member;
    const struct keyspace_config *keyspace; /* The keyspace whose quorum is missing, or null. */
};

/* The first member for which the map's present phase waits. */
struct move_wait move_quorum_check(const struct map_contents *map,
                                   const struct move_member *members);
/* Whether any remaining phase will wait for this member, which is down, once the joining nodes have
 * come and all that are up have done their part. */
struct move_wait move_quorum_forecast(const struct map_contents *map, const bool *is_down,
                                      uint32_t member);
/* Appends a sentence in which "it" is the member. */
void move_quorum_explain(const struct move_wait *wait, struct buffer *to);

#endif
