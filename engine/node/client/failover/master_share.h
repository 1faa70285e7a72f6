/* master_share: when SCAN and DBSIZE show only the slots that this node is the master of.
 *
 * A plain client asks one node, and must get all keys. A client of Redis Cluster may ask every
 * master and add up, and should get each key once. Too many keys are the lesser harm, so a
 * connection gets the share only on evidence of its own. Its host is none, since both kinds of
 * client may run there. Nor are its keys: those of one page of a scan belong to one master.
 *
 *     the connection                                    SCAN    DBSIZE, INFO keyspace
 *     has asked for the slots, and for no key           share   share
 *     has asked for them, and since used only own keys  share   all
 *     any other                                         all     all
 *
 * People and monitors look at CLUSTER NODES, so that does not count for SCAN. Nor does any question
 * count after COMMAND, which redis-cli sends at a terminal. KEYS always has all keys.
 *
 * Shares add up only if the client and all masters go by the same slots. So evidence ends when the
 * slots may have changed, and nobody gets a share while members may disagree about them.
 *
 *     const struct partition_set *only = master_share_of(session, SHARE_FOR_SCAN);    // null: all
 */
#ifndef DUNLIN_NODE_MASTER_SHARE_H
#define DUNLIN_NODE_MASTER_SHARE_H

#include "engine/node/core/partition_set.h"

struct node;
struct session;

enum share_use { SHARE_FOR_SCAN, SHARE_FOR_COUNT };

/* With each heartbeat, so that a change is noticed also when it is undone before the next use. */
void master_share_review(struct node *node);
void master_share_note_question(struct session *session);
/* The first key of a command, as a full key. */
void master_share_note_key(struct session *session, struct bytes key);
/* The partitions to show to this connection, or null for all. Borrowed until the step ends. */
const struct partition_set *master_share_of(struct session *session, enum share_use use);

#endif
