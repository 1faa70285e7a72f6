/* give_up: whether the commit of a change may give up a leaving node that is dead.
 *
 * A move waits for every leaving node (move_quorum.h). So that a dead machine can be removed all
 * the same, whoever commits asks the members, and gives that machine up in the same map if
 *
 *     it does not answer, the cluster calls it dead, and no member needs it (replica/loss/trust.h)
 *     it is no read or write quorum together with those that do not answer or are given up
 *
 * The second rule keeps another copy of each write. And nothing fences a node that is given up: if
 * it is only cut off, it must not be able to serve. From then on it counts as one lost disk.
 *
 *     *LIST_ADD(&survey.answering) = id_of_n1;  ...  *LIST_ADD(&survey.unneeded) = id_of_n3;
 *     struct cluster_map *next = give_up_commit(map, &survey, &problem);
 */
#ifndef DUNLIN_CLUSTER_GIVE_UP_H
#define DUNLIN_CLUSTER_GIVE_UP_H

#include "engine/base/list.h"
#include "engine/cluster/move_quorum.h"

/* What was found of the members, by their ids. */
struct give_up_survey {
    LIST_OF(uint64_t) answering;
    LIST_OF(uint64_t) unneeded; /* dead, and none of those that answer reaches or needs them */
};

void give_up_survey_deinit(struct give_up_survey *survey);
/* The second rule, for the member at this place of a map in which it leaves. MOVE_GOES_ON: the rule
 * holds. */
struct move_wait give_up_check_quorums(const struct map_contents *map,
                                       const struct give_up_survey *survey, uint32_t member);
/* Whether the member leaves in this map, and both rules hold. */
bool give_up_is_due(const struct map_contents *map, const struct give_up_survey *survey,
                    uint32_t member);
/* cluster_map_commit() that also gives up each member for which that is due. With such a member the
 * plan may be empty. */
MUST_USE struct cluster_map *give_up_commit(const struct cluster_map *map,
                                            const struct give_up_survey *survey,
                                            struct buffer *problem);

#endif
