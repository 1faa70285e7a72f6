/* protocol_range: which versions of the peer protocol a node speaks, and with whom it may link.
 *
 *     oldest <= in use <= newest
 *
 * The program decides the oldest and the newest. The version in use is the cluster's: it limits
 * what a node originates, and never falls (shape/cluster_version.h). HELLO and WELCOME carry the
 * sender's newest, INTRODUCTION the other two. A link speaks the lesser of the two newest, and each
 * end refuses it if that is below its own oldest or its version in use.
 *
 * A node announces the version in use on a link before it sends anything of that version. So a
 * receiver knows of an upgrade before the first new byte, however late the map reaches it.
 *
 * A peer whose cluster is below the oldest version would raise it on hearing this node's, or stop.
 * Nobody has asked for that, so the two do not link (introduction.c).
 *
 *     if (hello->version < protocol_least(node)) refuse();
 */
#ifndef DUNLIN_NODE_PROTOCOL_RANGE_H
#define DUNLIN_NODE_PROTOCOL_RANGE_H

#include "engine/cluster/peer_message.h"

struct node;
struct node_link;

struct protocol_range {
    uint32_t in_use; /* 0: the node began empty, and has yet to find out */
    /* The version at which the cluster was founded, or the oldest if it is older. It decides about
     * some defaults (core/node_config.h). 0: not known. */
    uint32_t founded;
    /* The cluster's version, if it is above this program's newest: the node must stop. */
    uint32_t too_new;
};

struct link_protocol {
    uint32_t offered;     /* the other side's newest */
    uint32_t heard, told; /* the version in use, as each side has last announced it */
    uint32_t founded;     /* as the other side has announced it */
};

uint32_t protocol_newest(const struct node *node);
/* The oldest version that a link may speak, and the newest in which the node may originate. */
uint32_t protocol_least(const struct node *node);
/* Whether this program speaks a version that its cluster uses. If not, notes it in `too_new`. */
MUST_USE bool protocol_admit(struct node *node, uint32_t version);
/* Sets both versions. To mark the directory and to announce them is for the caller. */
void protocol_use(struct node *node, uint32_t version, uint32_t founded);
/* False once the node knows that its cluster was founded by an earlier release. */
bool protocol_may_be_new_cluster(const struct node *node);
/* Tells the version in use on a link that is past its handshake, unless that is done. Closes the
 * link if the other side cannot speak it. */
void protocol_announce(struct node *node, struct node_link *link);
/* The newest version that all members speak; 0 unless all are linked. */
uint32_t protocol_of_all(const struct node *node);
/* The newest version that a member speaks; 0 unless it is linked. */
uint32_t protocol_of_member(const struct node *node, uint32_t member);

#endif
