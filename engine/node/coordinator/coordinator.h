/* coordinator: carries one operation out over the replicas of its key.
 *
 *     get:  ask the first n --> merge r answers --> (strict: repair) --> answer --> repair the rest
 *           a stand-in counts for a value that it keeps; that there is none, only r owners can say
 *     put:  (strict: ask a quorum for the greatest timestamp)
 *           not a replica: hand over to one
 *           mint here (no space: hand over) --> own log --> write to the other n - 1
 *                --> w acknowledgements --> answer --> hints
 *           not strict, and one of them held something newer: once more, as a later write
 *     update:  to the first owner --> read as a get --> apply --> replicate as a put
 *
 * Where one of the first n cannot be reached, or has no space, and the keyspace is sloppy, the next
 * usable host of the preference list stands in for it.
 */
#ifndef DUNLIN_NODE_COORDINATOR_H
#define DUNLIN_NODE_COORDINATOR_H

#include "engine/cluster/peer_message.h"
#include "engine/node/coordinator/farewell.h"
#include "engine/node/coordinator/forward_watch.h"
#include "engine/node/coordinator/listed.h"
#include "engine/node/coordinator/listing.h"
#include "engine/node/coordinator/node_backup.h"
#include "engine/node/coordinator/node_checkpoint.h"
#include "engine/node/coordinator/node_map.h"
#include "engine/node/coordinator/node_probe.h"
#include "engine/node/coordinator/relay.h"
#include "engine/node/coordinator/relink.h"
#include "engine/node/coordinator/request.h"
#include "engine/node/coordinator/standstill.h"

struct replica_answer;

/* Repairs of reads that were answered already: nobody waits for them. */
struct repairs_under_way {
    uint32_t count;
    uint64_t bytes; /* sent since there were none */
};

struct coordinator {
    struct request_pool requests;
    struct admission admission;
    struct node_checkpoint checkpoint;
    struct node_backups backups;
    struct node_map map;
    struct node_probes probes;
    struct standstill standstill;
    struct farewell *farewells;        /* by member */
    struct repairs_under_way *repairs; /* by member */
    struct forward_watch *forwards;    /* by member */
    struct bytes *scan_keys;           /* room for the answer of a scan */
    size_t scan_key_capacity;
};

void coordinator_init(struct node *node);
void coordinator_deinit(struct node *node);
/* One that goes is lost before: coordinator_member_lost(). */
void coordinator_add_member(struct node *node, uint32_t member);
/* Between two steps. */
void coordinator_check(const struct node *node);

/* Clients' sessions ask by node_submit(), see operation.h. These are a put and an update that
 * another node hands over. */
void coordinator_put_for_peer(struct node *node, struct link_id link,
                              const struct peer_message *message);
void coordinator_update_for_peer(struct node *node, struct link_id link,
                                 const struct peer_message *message);

/* --- what a request waits for. One that is gone is not missed. */

/* PEER_PUT_REPLY, PEER_UPDATE_REPLY, PEER_WRITE_REPLY or PEER_READ_REPLY. */
void coordinator_on_reply(struct node *node, uint32_t member, const struct peer_message *message);
/* This node's own replica has answered. Without an origin, it has not yet. */
void coordinator_answered(struct node *node, const struct replica_answer *answer);
/* The member's link closed. */
void coordinator_member_lost(struct node *node, uint32_t member);
/* Partitions have other owners since a map later than `former`. */
void coordinator_owners_changed(struct node *node, uint64_t former);
/* A block has come, or there is room in the store. */
void coordinator_wake(struct node *node, uint64_t number);
void coordinator_on_timer(struct node *node, uint64_t number);

/* --- how requests end that nobody ends */

/* Of those that have answered their client, only so many wait for their last replicas. */
void coordinator_end_surplus(struct node *node);
/* The store is to be closed: all have had their time. */
void coordinator_end_all(struct node *node);
/* The store has failed. */
void coordinator_fail_all(struct node *node);

#endif
