/* ballots: the oracle of that name. Consensus on a key rests on a few rules, and a broken one
 * seldom does harm. So each decision is checked when it is made:
 *
 *     a replica promises    a ballot above all that it has promised, and goes by a bound that is
 *                           no lower than these, also after a start or a lost disk
 *     a replica accepts     no ballot below these
 *     a replica is idle     only if it holds a value that is as late as these
 *     an owner stores       once a majority has promised its ballot; in a move, of both sides
 *     an owner answers      once a majority has accepted it
 *
 *     ballots_take(&ballots, claims, node, hit, has_new_map);
 */
#ifndef DUNLIN_HARNESS_BALLOTS_H
#define DUNLIN_HARNESS_BALLOTS_H

#include "engine/base/mark.h"
#include "harness/judge/claims/claims.h"

/* The zero value has seen no ballot. */
struct ballots {
    struct id_map bounds; /* by key and node */
    struct id_map rounds; /* by key and ballot */
    struct arena memory;
};

void ballots_deinit(struct ballots *ballots);
/* Takes any mark. `has_new_map`: the node may have decided by the map before its present one. */
void ballots_take(struct ballots *ballots, struct claims *claims, uint32_t node,
                  const struct mark_hit *hit, bool has_new_map);
/* After a step in which the node has adopted a map. */
void ballots_follow_map(struct ballots *ballots, struct claims *claims, uint32_t node);

#endif
