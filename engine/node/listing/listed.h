/* listed: which of the keys that a node holds it shows to those who walk over it with SCAN or count
 * with DBSIZE.
 *
 *     preference list of a key:   n2   n3   n1        n2 lists it, and no other
 *                                 dead n3   n1        n3 does
 *
 * Every owner of a key holds it, so a tool that walks over all nodes would meet it n times. Only
 * the first of its living owners lists it: the one that CLUSTER SLOTS names first, as the "master"
 * of its slot. So a walk over all nodes, or over all "masters", meets each key once, and goes on to
 * do so when a node is down. While nodes have not yet agreed on who lives, a key may be met twice
 * or not at all. SCAN and DBSIZE with HELD show all that is here.
 *
 * A data centre that has a living owner of every key is a cluster of its own to such tools: its
 * nodes name only its members as masters, and these list all keys between them. A node of another
 * data centre names the masters of a complete one, and lists nothing. If no data centre is
 * complete, all go by the preference list alone.
 */
#ifndef DUNLIN_NODE_LISTED_H
#define DUNLIN_NODE_LISTED_H

#include "engine/base/bytes.h"

struct node;

/* The data centre whose members list the keys, for this node; null: any. Visits all partitions. */
const struct bytes *listed_centre(const struct node *node);
/* True when this node lists the keys of the partition that are in the class. */
bool listed_here(const struct node *node, const struct bytes *centre, uint16_t partition,
                 uint32_t key_class);
/* True when it lists none of the partition. */
bool listed_elsewhere(const struct node *node, const struct bytes *centre, uint16_t partition);

#endif
