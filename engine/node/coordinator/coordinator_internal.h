/* coordinator_internal: what the files of this room share.
 *
 *     coordinator.c              what gets and puts share
 *     admission.c                how much is begun, and whether a slow replica is asked
 *     coordinator_events.c       finds the request that something is for
 *     coordinator_get_local.c    a read that this node answers alone, and how every read ends
 *     coordinator_get.c          a read that asks several replicas
 *     read_repair.c              its answers as one object
 *     quorum.c                   how many must answer, and where
 *     coordinator_large.c        an answer that there is no room for
 *     coordinator_put_begin.c, coordinator_put_mint.c, coordinator_put_ask.c, coordinator_put.c
 *                                a write: it begins, gets its dot, is sent, and is answered
 *     write_order.c              which timestamp it gets, and when it is repeated
 *     write_query.c              the first round trip of a strict write
 *     coordinator_hand.c         a write that another replica coordinates
 *     coordinator_hand_hedge.c   the same, when that replica falls silent
 *     update_route.c             which owner applies an update
 *     update_apply.c             what that owner does
 *     relay.c                    a write that crosses the distance once
 */
#ifndef DUNLIN_NODE_COORDINATOR_INTERNAL_H
#define DUNLIN_NODE_COORDINATOR_INTERNAL_H

#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

/* --- coordinator.c: what gets and puts share */

/* Fills the plan's list and quorums (quorum.h). False when a quorum is greater than the number of
 * replicas. */
MUST_USE bool coordinator_plan(const struct node *node, const struct placement *place,
                               const struct wished_quorums *wished, struct request *plan);
/* Works out the quorums and the key's place; false when it answered with a refusal. */
MUST_USE bool coordinator_prepare(struct node *node, const struct operation *operation,
                                  struct request *plan);
/* Takes the next usable fallback of the list that may stand in for this one of the first n, or
 * MEMBER_NONE. */
uint32_t coordinator_next_fallback(struct node *node, struct request *request, uint8_t owner);
/* A bit for each place in the list. */
uint32_t coordinator_usable_fallbacks(struct node *node, const struct request *request);
/* The same of the owners whose answers count. */
uint32_t coordinator_usable_owners(struct node *node, const struct request *plan);
struct request *coordinator_acquire(struct node *node, const struct request *plan,
                                    enum request_kind kind, const struct operation *operation);

/* --- coordinator_get_local.c */
void coordinator_local_wake(struct node *node, struct request *request);
/* Whether this node's own answer counts for a read as planned. */
bool coordinator_local_counts(const struct node *node, const struct request *plan);
/* Answers from this node's store, at once or when the disk has done its part. */
void coordinator_local_read(struct node *node, const struct operation *operation,
                            const struct request *plan);
/* Gives the session an encoded object; an empty one says that the key is not there. */
void coordinator_get_complete(struct node *node, struct link_id link, uint64_t tag,
                              struct bytes encoded);
/* Too few have answered. The request is gone afterwards. */
void coordinator_get_fail(struct node *node, struct request *request);
/* The reason for the client: `otherwise`, unless this node has yet to compare the partition. */
const char *coordinator_why_unavailable(const struct node *node, uint16_t partition,
                                        const char *otherwise);

/* --- coordinator_get.c */
/* Asks the replicas. The request may be gone afterwards. */
void coordinator_get_begin(struct node *node, struct request *request);
/* Whether a read can begin. `centre` as for coordinator_put_reaches_enough(). */
bool coordinator_get_reaches_enough(struct node *node, const struct request *plan,
                                    struct bytes *centre);
/* The same with only these places of the plan's list. */
bool coordinator_put_has_enough(const struct node *node, const struct request *plan,
                                uint32_t owners, uint32_t fallbacks, struct bytes *centre);
/* Whether this one of the first n can be asked. */
bool coordinator_can_read(struct node *node, const struct request *request, uint32_t place);
/* Whether enough replicas can be reached for a get as planned, whatever its key. */
bool coordinator_get_is_possible(struct node *node, const struct request *plan);
void coordinator_get_take(struct node *node, struct request *request, uint32_t member,
                          enum peer_status status, struct bytes payload, struct timestamp known);
void coordinator_get_repaired(struct node *node, struct request *request, uint32_t member,
                              bool done);
void coordinator_get_lost(struct node *node, struct request *request, uint32_t member);
void coordinator_get_hedge(struct node *node, struct request *request);
void coordinator_get_expire(struct node *node, struct request *request);

void coordinator_send_read(struct node *node, struct request *request, struct request_slot *slot);

/* --- coordinator_large.c: an answer that there was no room for */
/* Tells the session, which submits the operation again when there is room. */
void coordinator_postpone(struct node *node, const struct operation *again, uint64_t bytes);
/* The same for a request that waits for its answer; it is gone afterwards. */
void coordinator_get_postpone(struct node *node, struct request *request, uint64_t bytes);
/* A replica has a large object. */
void coordinator_get_large(struct node *node, struct request *request, uint32_t member,
                           uint64_t bytes);

/* --- read_repair.c */
/* Merges one answer into the request's object; false when it is not an object. What the answer
 * lacks although its replica knows every write up to `known` was superseded. */
MUST_USE bool read_merge(struct request *request, struct request_slot *slot, struct bytes payload,
                         struct timestamp known);
/* Whether the slot's member is known to hold the merged object. */
bool read_repair_is_held(const struct request *request, const struct request_slot *slot);
/* Sends the merged object to every one of the first n that answered with less. With `tracked`,
 * their acknowledgements count for the request, which may be gone afterwards. */
void read_repair_send(struct node *node, struct request *request, bool tracked);
/* The member has answered a repair that no request waits for. */
void read_repair_answered(struct node *node, uint32_t member);

/* --- write_order.c */
#define WRITE_ORDER_TOO_LATE                                                                       \
    "this node stood still or took the client for gone, and something newer was written"
/* Whether the write may get a later timestamp now. */
bool write_order_may_restamp(const struct node *node, const struct request *request);
/* Gives the write the timestamp right after `newer`. False when its client may be gone. */
MUST_USE bool write_order_pass(struct node *node, struct request *request, struct timestamp newer);
/* A quorum has the write. True when it must be repeated before the client is answered. */
bool write_order_needs_repeat(const struct request *request);
/* Begins the repeat from the request's value and context; the request may be gone afterwards. False
 * when its client may be gone: then the write is in doubt. */
MUST_USE bool write_order_repeat(struct node *node, struct request *request);

/* --- write_query.c */
bool write_query_is_needed(const struct request *plan);
/* After each of the following the request may be gone. */
void write_query_begin(struct node *node, struct request *request);
/* From the start, also when the key has got other owners. */
void write_query_ask(struct node *node, struct request *request);
/* A quorum holds nothing later than the request's `latest`. */
void write_query_finish(struct node *node, struct request *request);
void write_query_take(struct node *node, struct request *request, uint32_t member,
                      enum peer_status status, struct timestamp latest);
void write_query_fail(struct node *node, struct request *request);

/* --- coordinator_put_begin.c, coordinator_put.c */
/* False when no write may begin for this client now; then it has its answer. */
MUST_USE bool coordinator_put_is_welcome(struct node *node, const struct operation *operation);
struct duration coordinator_timeout_for_peer(const struct node *node,
                                             const struct peer_message *message);
/* Whether an owner's put can begin. If not, and one data centre is the reason, `centre` is its
 * name; it may be null. */
bool coordinator_put_reaches_enough(struct node *node, const struct request *plan,
                                    struct bytes *centre);
/* The same for a put. */
bool coordinator_put_is_possible(struct node *node, const struct request *plan);
void coordinator_put_anew(struct node *node, struct request *request);
/* Mints a write that has waited, or hands it over. The request may be gone afterwards. */
void coordinator_put_resume(struct node *node, struct request *request);
/* Answers the client: a quorum has the write. */
void coordinator_put_complete(struct node *node, struct request *request);
/* This copy was not written. If another may be, the write is in doubt. The request is gone
 * afterwards. */
void coordinator_put_refuse(struct node *node, struct request *request,
                            enum operation_status status, const char *reason);
/* This node's log holds what was minted: now others may know of it. */
void coordinator_put_written(struct node *node, uint64_t number);
void coordinator_put_take(struct node *node, struct request *request, uint32_t member,
                          enum peer_status status, bool durable, struct timestamp newer);
void coordinator_put_self(struct node *node, struct request *request, enum peer_status status,
                          bool durable_part);
void coordinator_put_lost(struct node *node, struct request *request, uint32_t member);
void coordinator_put_hedge(struct node *node, struct request *request);
void coordinator_put_expire(struct node *node, struct request *request);
/* Ends the tail: replicas that have not acknowledged will get a hint. */
void coordinator_put_finish(struct node *node, struct request *request);

/* --- coordinator_put_mint.c */
/* Copies what a write needs while it waits, unless it has waited before. */
void coordinator_put_keep(struct request *request, struct bytes value,
                          const struct version_vector *context);
/* What was kept, decoded into `room`; null for a blind write. */
const struct version_vector *coordinator_put_context(const struct request *request,
                                                     struct version_vector *room);
void coordinator_put_mint(struct node *node, struct request *request, struct bytes value,
                          const struct version_vector *context);
/* Sends the request's object once this node's log has `sequence`. The request may be gone
 * afterwards. */
void coordinator_put_replicate(struct node *node, struct request *request, uint64_t sequence);
void coordinator_put_wake(struct node *node, struct request *request);
/* A new map has raised the write's DW from 0. coordinator_put_anew() then asks all replicas. */
void coordinator_put_demand_syncs(struct node *node, struct request *request);

/* --- coordinator_put_ask.c */
/* Sends what was minted to all replicas, or to those that stand in for them. */
void coordinator_put_ask(struct node *node, struct request *request);
/* Asks the replicas that were left out because they are behind: the quorum needs them after all. */
void coordinator_put_ask_spared(struct node *node, struct request *request);
/* The same once half of its time is over: one that it counts on instead may be silent. */
void coordinator_put_ask_spared_late(struct node *node, struct request *request);
/* The next usable fallback takes the write with a hint for this one of the first n, unless another
 * one did so before. */
void coordinator_put_ask_stand_in(struct node *node, struct request *request, uint8_t primary);
/* This one of the first n does not pass the write on, or too late: the others are asked
 * directly. */
void coordinator_put_ask_without(struct node *node, struct request *request, uint32_t relay);
/* The replica goes by another map. False when the write neither asks it again nor waits for that
 * map. */
MUST_USE bool coordinator_put_ask_behind(struct node *node, struct request *request,
                                         struct request_slot *slot);

/* --- coordinator_anew.c: while partitions get other owners */

/* Whether the slot is open although its member owes no answer. */
bool coordinator_awaits_map(const struct request_slot *slot);

/* --- coordinator_full.c: sentences about those that are missing, or have no space, borrowed for
 * this step */
/* Takes the text over. */
const char *coordinator_keep_text(struct node *node, struct buffer *text);
/* "of node n1", "of nodes n1, n2", or nothing. */
const char *coordinator_full_nodes(struct node *node, const struct request *request);
/* In which data centre; nothing when it is none, because the error says the rest. */
const char *coordinator_too_few(struct node *node, struct bytes centre);
/* Why a write is in doubt. */
const char *coordinator_doubt(struct node *node, const struct request *request);

/* --- coordinator_hand.c: a put that another replica must coordinate */
/* Whether an owner that answers reads can take the put, from this place of the list on. While a
 * partition moves, the other owners may lack the key, so a put is more often repeated there. */
bool coordinator_hand_finds_reader(struct node *node, const struct request *plan, uint32_t first);
void coordinator_hand(struct node *node, struct request *request);
/* This owner's disk has no space, and nothing is done yet: another one is asked. The request may be
 * gone afterwards. False when that is for the peer to do that handed it over. */
MUST_USE bool coordinator_hand_over(struct node *node, struct request *request);
void coordinator_hand_reply(struct node *node, struct request *request, uint32_t member,
                            const struct peer_message *message);
/* Its key has other owners now. */
void coordinator_hand_anew(struct node *node, struct request *request);
void coordinator_hand_lost(struct node *node, struct request *request, uint32_t member);
void coordinator_hand_expire(struct node *node, struct request *request);
/* Hands the put to the next replica that can be reached; false when there is none left. */
bool coordinator_hand_on(struct node *node, struct request *request);

/* --- coordinator_hand_hedge.c: a put that several replicas may have */

/* Sets the timer to when the replica that was asked last is overdue. */
void coordinator_hand_watch(struct node *node, struct request *request);
void coordinator_hand_hedge(struct node *node, struct request *request);

/* --- update_route.c. After each of these the request may be gone. */
void update_route(struct node *node, struct request *request);
/* The member has done nothing, and cannot. The failure is the answer if no other owner is left. */
void update_pass_on(struct node *node, struct request *request, uint32_t member,
                    enum operation_status status, const char *reason);
void update_take_reply(struct node *node, struct request *request, uint32_t member,
                       const struct peer_message *message);
void update_lost(struct node *node, struct request *request, uint32_t member);
void update_expire(struct node *node, struct request *request);
/* Its key has other owners now, and this node has not applied it. */
void update_anew(struct node *node, struct request *request);

/* --- update_apply.c */
/* Whether this node could read, apply and replicate it now. If not, it sets `reason`. */
bool update_can_begin(struct node *node, const struct request *request, const char **reason);
/* A quorum and this node have answered the read. The request may be gone afterwards. */
void update_has_read(struct node *node, struct request *request);
/* Again, after a block has come or there is room. The request may be gone afterwards. */
void update_apply(struct node *node, struct request *request);
/* Answers with an encoded key_state. */
void update_complete(struct node *node, const struct request *request, struct bytes before);
/* Sets kind and number of the reply, and sends it to the node that has asked. */
void update_reply(struct node *node, const struct request *request, struct peer_message *reply);

#endif
