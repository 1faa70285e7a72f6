/* listing: one page of the keys of the whole cluster, for SCAN, KEYS and FLUSHDB.
 *
 *     coordinator --PEER_LIST, a range--> each reachable replica of a partition in the range
 *     coordinator <--PEER_LIST_REPLY----- its keys there (replica/key_range.h)
 *
 * The coordinator waits for all of them, because a write that fallbacks have acknowledged may be on
 * a single replica. After half of `request_timeout` it does without the slow ones, if the others
 * are enough (listing_merge.h). It keeps nothing between pages, so any node can give the next one.
 *
 * Only replicas with the coordinator's cluster map answer, so all mean the same by a replica and
 * by a class of keys. The page is empty when the coordinator's own map changes meanwhile.
 *
 * DBSIZE first asks in the same way for counts in place of keys (PEER_CENSUS, census_merge.h).
 *
 * A request of the kind REQUEST_LISTING is either side of this. After each call it may be gone.
 */
#ifndef DUNLIN_NODE_LISTING_H
#define DUNLIN_NODE_LISTING_H

#include "engine/cluster/peer_message.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/listing/key_flush.h"

void listing_begin(struct node *node, const struct operation *operation);
/* PEER_LIST or PEER_CENSUS. False when the message is malformed. */
MUST_USE bool listing_for_peer(struct node *node, uint32_t member, struct link_id link,
                               const struct peer_message *message);
/* The reply to either. */
void listing_on_reply(struct node *node, uint32_t member, const struct peer_message *message);
void listing_lost(struct node *node, struct request *request, uint32_t member);
void listing_wake(struct node *node, struct request *request);
/* The request's timer, before its deadline. */
void listing_on_timer(struct node *node, struct request *request);
void listing_expire(struct node *node, struct request *request);
/* Ends the request without an answer. */
void listing_release(struct node *node, struct request *request);
/* Before the coordinator's. */
void listing_deinit(struct node *node);

/* --- scan.c: one page of the keys that this node holds, as a request of the kind REQUEST_SCAN */

void scan_begin(struct node *node, const struct operation *operation);
void scan_wake(struct node *node, struct request *request);

#endif
