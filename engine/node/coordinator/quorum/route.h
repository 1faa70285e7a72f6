/* route: the quorum of a key as this node plans it, and which of its members can be asked now.
 *
 * Sets of members have a bit for each place in the quorum's list. `began` is when the request
 * began: it keeps a link that has been retired since (relink.h). Zero counts every link.
 *
 *     if (!route_plan(node, &place, &wished, &quorum)) ...
 *     const char *obstacle = route_write_obstacle(node, &quorum, request->began);
 */
#ifndef DUNLIN_NODE_ROUTE_H
#define DUNLIN_NODE_ROUTE_H

#include "engine/node/core/quorum.h"

/* False when a wish is greater than the number of replicas. */
MUST_USE bool route_plan(const struct node *node, const struct placement *place,
                         const struct wished_quorums *wished, struct quorum *quorum);
/* False if the plan also depends on who is up (local_centre.h). */
bool route_plan_lasts(const struct node *node, const struct placement *place);

/* The owners that can be sent a write, this node among them. */
uint32_t route_owners(struct node *node, const struct quorum *quorum, struct instant began);
/* The owners that a read can ask. */
uint32_t route_readers(struct node *node, const struct quorum *quorum, struct instant began);
/* A node reads the hints that it keeps itself, but sends itself none. Nor does it send any to a
 * leaving node: that may be skipped when it dies, and the write would then rest on one disk. */
uint32_t route_fallbacks(struct node *node, const struct quorum *quorum, struct instant began,
                         bool reads);
/* Whether this node's own answer counts for a read: only an owner that is in sync can say that a
 * key is not there. */
bool route_reads_here(const struct node *node, const struct quorum *quorum);
/* For an owner: whether its write floor is known to be above the key's watermark. */
bool route_may_mint(const struct node *node, const struct quorum *quorum);
/* Whether that answer is all that a read needs. */
bool route_reads_alone(const struct node *node, const struct quorum *quorum);

/* Null when enough members can be asked. Otherwise a reason for the client, which lives as long as
 * the effects of this step. It names a data centre, or is empty where the error says it all. */
const char *route_read_obstacle(struct node *node, const struct quorum *quorum,
                                struct instant began);
const char *route_write_obstacle(struct node *node, const struct quorum *quorum,
                                 struct instant began);
/* The reason for the client: `otherwise`, unless this node has yet to compare the partition. */
const char *route_why_unavailable(const struct node *node, uint16_t partition,
                                  const char *otherwise);
/* Takes the text over. It lives as long as the effects of this step. */
const char *route_keep_reason(struct node *node, struct buffer *text);

#endif
