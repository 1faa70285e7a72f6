/* delete_page: deletes many keys of a flush in one request, while all their replicas are well.
 *
 *     flush --DELETE_PAGE--> an owner: mints each tombstone, and waits for its log
 *                               +--WRITE_PAGE--> each other owner: merges all, and answers once
 *
 * The flush's own node mints if it is an owner. A page succeeds only when every owner has
 * acknowledged it, so it meets any quorum and needs no hints. On any trouble it fails, and the
 * flush deletes its keys one by one. Only that path knows fallbacks, moves, relays and ballots.
 *
 * The operation is a delete of the first key, with all entries (page_entry.h) in `value`. Its
 * result is in doubt if a tombstone may have been stored.
 *
 *     if (delete_page_route(node, key, &route)) ...       // collect the keys of one route
 *     delete_page_begin(node, &operation, &route);
 */
#ifndef DUNLIN_NODE_DELETE_PAGE_H
#define DUNLIN_NODE_DELETE_PAGE_H

#include "engine/node/coordinator/request.h"

struct replica_answer;

/* False when the key must be deleted by itself. */
MUST_USE bool delete_page_route(struct node *node, struct bytes key, struct page_route *route);
void delete_page_begin(struct node *node, const struct operation *operation,
                       const struct page_route *route);
/* These take PEER_DELETE_PAGE and PEER_WRITE_PAGE. False when the message makes no sense. */
MUST_USE bool delete_page_for_peer(struct node *node, struct link_id link,
                                   const struct peer_message *message);
MUST_USE bool write_page_for_peer(struct node *node, struct link_id link,
                                  const struct peer_message *message);

/* --- events of a request of the kind REQUEST_PAGE. After each it may be gone. */

void delete_page_take_reply(struct node *node, struct request *request, uint32_t member,
                            const struct peer_message *reply);
void delete_page_take_own(struct node *node, struct request *request,
                          const struct replica_answer *answer);
void delete_page_lost(struct node *node, struct request *request, uint32_t member);
/* A block has come, or there is room in the store. */
void delete_page_wake(struct node *node, struct request *request);
void delete_page_on_timer(struct node *node, struct request *request);
void delete_page_expire(struct node *node, struct request *request);

/* --- write_page.c, for delete_page.c */

void write_page_go_on(struct node *node, struct request *request);
void write_page_refuse(struct node *node, struct request *request, enum peer_status status);
/* Whether the step has done enough. Then the page is woken in a later one. */
bool page_pauses(struct node *node, struct request *request);

#endif
