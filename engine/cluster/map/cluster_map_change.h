/* cluster_map_change: from one map to the next, as pure functions.
 *
 *     stage, stage ...     the plan: part of the map, so that it survives restarts
 *        |    \--> cancel  drops the plan
 *        v
 *     commit               members join and leave, partitions get their next owners
 *        |
 *        v
 *     finish, finish ...   the next owners of some partitions hold them: they are the owners now.
 *                          A newcomer serves after its last move; a leaver is gone for ever
 *
 * Each function makes the map of the next version, or returns null and appends one sentence that
 * says why not. Nothing has changed then, and nothing has changed before the members have agreed
 * either (agreement.h). To show a plan, commit it and look at what the result would move.
 *
 *     struct cluster_map *next = cluster_map_stage(map, &change, &problem);
 *     if (next != NULL && agreement_propose(agreement, next, now)) ...
 */
#ifndef DUNLIN_CLUSTER_CLUSTER_MAP_CHANGE_H
#define DUNLIN_CLUSTER_CLUSTER_MAP_CHANGE_H

#include "engine/cluster/map/cluster_map.h"

/* The first map, version 1. Of `founding` only birth, members, keyspaces, partition_count and
 * protocol are read, in any order; ids are computed, everybody serves, and an empty host becomes
 * the name. Founders that make it each for themselves must make the same. */
MUST_USE struct cluster_map *cluster_map_found(const struct map_contents *founding,
                                               struct buffer *problem);

/* Refuses a change that could not be committed after those that are staged. */
MUST_USE struct cluster_map *cluster_map_stage(const struct cluster_map *map,
                                               const struct map_change *change,
                                               struct buffer *problem);
/* The same for a change that brings a newcomer, instead of all that is staged of that newcomer. */
MUST_USE struct cluster_map *cluster_map_stage_anew(const struct cluster_map *map,
                                                    const struct map_change *change,
                                                    struct buffer *problem);
/* In place of all that is staged, for changes that are valid only together. */
MUST_USE struct cluster_map *cluster_map_set_plan(const struct cluster_map *map,
                                                  const struct map_change *changes, uint32_t count,
                                                  struct buffer *problem);
MUST_USE struct cluster_map *cluster_map_cancel(const struct cluster_map *map,
                                                struct buffer *problem);
/* False while the last change is about to end. But it may be a lost member that it waits for, so
 * one can be given up all the time, unless it is a newcomer that never came. */
bool cluster_map_may_commit(const struct cluster_map *map);
/* Partitions may still be moving from an earlier commit: then they get new next owners, so that a
 * newcomer that died can be removed. A partition whose owners only change their order moves, too:
 * a keyspace with few replicas has them on the first owners. */
MUST_USE struct cluster_map *cluster_map_commit(const struct cluster_map *map,
                                                struct buffer *problem);
/* The same, and these members are given up in that step (give_up.h). They leave already, or by the
 * plan, which may be empty. */
MUST_USE struct cluster_map *cluster_map_commit_giving_up(const struct cluster_map *map,
                                                          const uint64_t *ids, uint32_t count,
                                                          struct buffer *problem);
/* All next owners hold their partitions: from now on reads go to them, and writes still to both. */
MUST_USE struct cluster_map *cluster_map_join(const struct cluster_map *map,
                                              struct buffer *problem);
/* Only for partitions whose next owners in this very map all hold them, but for one that was given
 * up since: then its partitions begin to move on. */
MUST_USE struct cluster_map *cluster_map_finish(const struct cluster_map *map,
                                                const uint16_t *partitions, uint32_t count,
                                                struct buffer *problem);
/* The member votes with this life of its disk from now on. A newcomer says so as soon as it knows
 * the map, and does not serve before: a voter that never came, for a mistake in its address, would
 * stand in the way of every later change. A member whose disk was lost says so when it comes
 * back. */
MUST_USE struct cluster_map *cluster_map_renew(const struct cluster_map *map, uint64_t id,
                                               uint64_t life, struct buffer *problem);
/* The same for several members at once. */
MUST_USE struct cluster_map *cluster_map_renew_all(const struct cluster_map *map,
                                                   const uint64_t *ids, const uint64_t *lives,
                                                   uint32_t count, struct buffer *problem);

/* The member has other addresses. Nothing moves, so this needs no plan. */
MUST_USE struct cluster_map *cluster_map_readdress(const struct cluster_map *map, uint64_t id,
                                                   struct bytes address,
                                                   struct bytes client_address,
                                                   struct buffer *problem);

/* Raises the cluster's version. With PROTOCOL_DEFAULTS, keyspaces begin to change as
 * keyspace_config_raised() says. Those named in `keep_dw` keep `dw: 0`. No partition gets other
 * owners, so this needs no plan. */
MUST_USE struct cluster_map *cluster_map_upgrade(const struct cluster_map *map, uint32_t protocol,
                                                 const struct bytes *keep_dw, uint32_t keep_count,
                                                 struct buffer *problem);
/* What that makes of one keyspace. */
struct keyspace_config map_keyspace_raised(const struct keyspace_config *keyspace,
                                           const struct bytes *keep_dw, uint32_t keep_count);

/* What an operator has found of a member. */
struct map_fate {
    bool is_lost;  /* for good */
    bool is_heir;  /* Its data centre takes the keyspaces that have no other one left. */
    uint64_t life; /* else: of the disk that it has now */
};
/* The last resort, when most voters are lost: gives the lost members up at once, however many they
 * are, names the present lives of the others, and drops the plan. Keyspaces cease to name data
 * centres that have no member left (lost_centres.h). `fates` has one for each member,
 * by its place. All that are not given up must agree on this map (agreement.h). */
MUST_USE struct cluster_map *cluster_map_force(const struct cluster_map *map,
                                               const struct map_fate *fates,
                                               struct buffer *problem);

#endif
