/* lone_clocks: which nodes may, and which must, refuse clients because their clock stands alone.
 *
 * Both answers go by the clocks that the run has given the nodes, and never by what a node says.
 * A node knows another's clock as it last heard it, so all that a clock has ever shown may count.
 *
 *     if (clock_may_stand_alone(history, node, request->begun)) ...     // a refusal is no failure
 *     oracle_check_lone_clock(history, request, now);                   // an answer may be one
 */
#ifndef DUNLIN_HARNESS_LONE_CLOCKS_H
#define DUNLIN_HARNESS_LONE_CLOCKS_H

#include "harness/judge/oracles/oracle.h"

/* At any time from `begun` until now. */
bool clock_may_stand_alone(const struct history *history, uint32_t node, uint64_t begun);
/* The same once these members have heard what all clocks show now. */
bool clock_may_stay_alone(const struct history *history, uint32_t node, struct node_set members);
/* Whether the request's node may have refused for its clock, or each of these owners. */
bool clocks_may_refuse(const struct history *history, const struct ended_request *request,
                       struct node_set owners);
/* Fails `expiry` if a node has served a request although its clock certainly stood alone. */
void oracle_check_lone_clock(struct history *history, const struct ended_request *request,
                             struct instant now);

#endif
