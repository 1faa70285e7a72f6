/* acceptance: the operator's word covers the losses that the operator has seen, and no others.
 *
 * The node describes what it reports, and later gets that description back. It keeps nothing in
 * between, and a description means something only to the process that has made it.
 *
 *     it describes        and does not cover
 *     ranges              other keyspaces or partitions; a partition in which a replica has since
 *                         changed its directory, been given up, or come to lack more
 *     damage, bad blocks  later ones. It covers the damage and the ranges that such a block becomes
 *     a lost map          one that the node has begun to report since
 *
 *     acceptance_describe(node, &description);
 *     if (acceptance_read(&acceptance, node, description, keyspaces) && acceptance.has_news) ...
 */
#ifndef DUNLIN_NODE_ACCEPTANCE_H
#define DUNLIN_NODE_ACCEPTANCE_H

#include "engine/store/store.h"

struct node;

/* What a description covers of the node's present losses, in the chosen keyspaces. */
struct acceptance {
    uint32_t *incomplete; /* by partition, a bit for each keyspace */
    uint64_t last_damage; /* The only copies in the damages up to this id. 0: none. */
    struct bytes blocks;  /* borrowed from the description */
    bool has_map;
    bool has_news; /* In any keyspace, the node has a loss that the description does not cover. */
};

void acceptance_describe(const struct node *node, struct buffer *to);
/* `keyspaces` has a bit for each. What cannot be given up for them alone is left out. False when
 * the description is malformed. Call acceptance_deinit() in either case. */
MUST_USE bool acceptance_read(struct acceptance *acceptance, const struct node *node,
                              struct bytes description, uint32_t keyspaces);
bool acceptance_has_block(const struct acceptance *acceptance, const struct store_damage *block);
void acceptance_deinit(struct acceptance *acceptance);

#endif
