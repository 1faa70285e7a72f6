/* roll: which nodes are members, as far as the administrators of a scenario know. They share it.
 *
 *     struct roll *roll = roll_create(scenario);
 *     roll_note(roll, MAP_ADD, node, map);          // the others have agreed on this map
 *     while (roll_next_newcomer(roll, &node)) ...
 */
#ifndef DUNLIN_HARNESS_ROLL_H
#define DUNLIN_HARNESS_ROLL_H

#include "engine/cluster/map/cluster_map.h"
#include "harness/scenario/scenario.h"

struct roll;

struct roll *roll_create(const struct scenario *scenario);
void roll_destroy(struct roll *roll);
/* `map` is the one that has what was asked for, or one that refuses it for good. */
void roll_note(struct roll *roll, enum map_change_kind kind, uint32_t node,
               const struct cluster_map *map);
/* A map that some node goes by. Whom it removes is gone, also when the administrators got no
 * answer. */
void roll_hear(struct roll *roll, const struct cluster_map *map);
/* The same map once that node has synced it; until then it tells nobody. If it has a new removal,
 * it counts as noted: who goes by an older one may wait for the removed node for ever. */
void roll_hear_synced(struct roll *roll, const struct cluster_map *map);
/* The newest map that any member has; null: the first. If a later one was heard of, that is lost,
 * and whom it had forced out must be forced out again. */
void roll_hear_newest(struct roll *roll, const struct cluster_map *map);
/* The node's machine is gone. Another one takes its place, with an empty disk, when the members
 * refuse to give it up. After roll_replace_lost() others do so for all that are lost: those that
 * were given up are refused for ever. */
void roll_lose(struct roll *roll, uint32_t node);
bool roll_has_lost(const struct roll *roll, uint32_t node);
void roll_replace_lost(struct roll *roll);
/* No machine takes this lost node's place: a forced map gives it up, however many go with it,
 * unless no serving member, or too few hosts, would be left. */
void roll_force_out(struct roll *roll, uint32_t node);
bool roll_is_forced_out(const struct roll *roll, uint32_t node);
bool roll_has_any_forced_out(const struct roll *roll);
/* No map can be forced that leaves a data centre fewer hosts than replicas. Empty machines then
 * take the places of the lost ones, as docs/recovery.md says. */
void roll_keep_enough_hosts(struct roll *roll, const struct cluster_map *map);
/* Whether such a map has left no member in this data centre. Others may have joined since. */
bool roll_has_forced_out(const struct roll *roll, struct bytes datacentre);
/* The node whose data centre takes the keyspaces that have no other one left. */
uint32_t roll_heir(const struct roll *roll);
/* Whether no node has gone by such a map yet. */
bool roll_awaits_force(const struct roll *roll);
/* Most voters have lost their disks, so only a forced map can follow. */
void roll_note_stuck(struct roll *roll, bool is_stuck);
bool roll_is_stuck(const struct roll *roll);
/* Before this map is forced. All members that stay must agree, so one is let in whose addition was
 * committed without an answer. If no map can be forced, empty machines take the lost places. */
void roll_prepare_force(struct roll *roll, const struct cluster_map *map);
/* What the last forcing command has said. */
void roll_note_force_refusal(struct roll *roll, struct bytes sentence);
struct bytes roll_force_refusal(const struct roll *roll);
/* Whether no newer map has been noted. */
bool roll_is_current(const struct roll *roll, const struct cluster_map *map);
/* An administrator sends this map to a node; one has done so. */
void roll_note_asked_for(struct roll *roll, const struct cluster_map *map);
bool roll_was_asked_for(const struct roll *roll, const struct cluster_map *map);
/* It was never let in. */
bool roll_is_outside(const struct roll *roll, uint32_t node);
/* A founder, or one that was let in, and nobody has asked to remove it. */
bool roll_has_member(const struct roll *roll, uint32_t node);
/* Also one that leaves: it has to give its partitions away, and ends by itself. */
bool roll_needs(const struct roll *roll, uint32_t node);
/* Also one that is gone: nobody can keep it from coming back. */
bool roll_lets_run(const struct roll *roll, uint32_t node);
/* A node that was let in and has not been started yet. */
bool roll_next_newcomer(struct roll *roll, uint32_t *node);
/* The newest that was noted; empty: none yet. */
struct bytes roll_map(const struct roll *roll);
/* Of the newest map that was seen. */
uint64_t roll_version(const struct roll *roll);

#endif
