/* greeting: the first frame each way on a peer's link, after the proof of peer_proof.h.
 *
 *     the member that dialled                              the one that accepted
 *     HELLO    cluster, layout, own life          -->      lets it in, or says why not
 *                  <--  WELCOME   what it remembers of the other: life, promise
 *
 * Both are of one cluster (introduction.h), find each other at the addresses on record
 * (dial_back.h), and agree on the settings that place keys (settings_match.h), or they do not use
 * each other.
 */
#ifndef DUNLIN_NODE_GREETING_H
#define DUNLIN_NODE_GREETING_H

#include "engine/cluster/peer_message.h"

struct node;
struct node_link;

/* On a link that this node dialled. */
void greeting_say(struct node *node, struct node_link *link);
/* On a link that this node accepted: tells the dialler no more than that, and this version. */
void greeting_refuse(struct node *node, struct node_link *link);
/* On a link that this node dialled, when the other side has asked for its map. */
void greeting_give_map(struct node *node, struct node_link *link, struct bytes told);
/* The first message of a link. False when its sender is not let in, or does not let this node
 * in. True also when a HELLO must wait for the dial back: then it is to be taken again. And
 * while a map is handed over in place of a greeting. */
MUST_USE bool greeting_take(struct node *node, struct node_link *link,
                            const struct peer_message *message);
/* What the other side remembers that this node has promised (horizon.h). */
struct timestamp greeting_promise(const struct peer_message *welcome);

#endif
