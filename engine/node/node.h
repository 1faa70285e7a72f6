/* node: the one door of the engine.
 *
 *     event --> node_step() --> effects --> the host performs them --> event ...
 *
 * A node is a pure state machine. It holds no thread, clock, socket or file; whatever it knows of
 * the world came in as an event, whatever it does to the world goes out as an effect. The same
 * events give the same effects, byte for byte.
 *
 *     struct node *node = node_create(&config);        // copies what it keeps of the configuration
 *     struct effects effects = {0};
 *     node_step(node, &start, &effects);               // EVENT_START first, once
 *     for (;;) { ... perform effects; wait for the next event or node_deadline(); node_step(...); }
 *     node_destroy(node);
 *
 * node_step() clears `effects` first: effects and their bytes live until the node's next step.
 * After EFFECT_HALT no further event may be given.
 */
#ifndef DUNLIN_NODE_NODE_H
#define DUNLIN_NODE_NODE_H

#include "engine/base/effect.h"
#include "engine/cluster/membership.h"
#include "engine/data/ring.h"
#include "engine/node/core/node_config.h"
#include "engine/store/store.h"

struct mark_log;
struct node;

/* The configuration must be valid. */
struct node *node_create(const struct node_config *config);
void node_destroy(struct node *node);
/* Before the first step: the node adds the marks that it passes to this log (engine/base/mark.h),
 * which must outlive it. */
void node_lend_marks(struct node *node, struct mark_log *log);
void node_step(struct node *node, const struct event *event, struct effects *effects);
struct instant node_deadline(const struct node *node);
/* Whether the node has put work off because more events were to follow. */
bool node_awaits_end_of_turn(const struct node *node);
/* Between two steps: stops at a failed check when a room of the node contradicts itself. For
 * simulations and tests: it looks at all that the node keeps in memory, and changes nothing. */
void node_check(struct node *node);
/* How many bytes from this link are welcome in its next event. None while they would only pile up
 * inside the node: the host may stop reading it, and asks again after later steps. */
uint64_t node_wants_bytes(const struct node *node, struct link_id link);

/* --- for those who look without touching: operators, narration, oracles ----------------------- */

enum node_phase { NODE_NEW, NODE_RECOVERING, NODE_SERVING, NODE_STOPPING, NODE_HALTED };
enum node_phase node_phase(const struct node *node);
/* The node has tried its peers, and neither it nor any of them may found (founding_mark.h). */
bool node_awaits_mark(const struct node *node);
/* From now on, its directory needs no founding mark. */
bool node_is_durably_confirmed(const struct node *node);
const struct ring *node_ring(const struct node *node);
/* The same lists, with the owners of the key's keyspace first. */
const struct ring *node_ring_of(const struct node *node, struct bytes key);
/* Of the cluster's map that the node goes by; 1 until it is changed for the first time. */
uint64_t node_map_version(const struct node *node);
/* The version that limits what the node sends and stores; 0 until a new node has found it out. */
uint32_t node_cluster_version(const struct node *node);
/* What it knows of the agreement on that map; null: nobody has asked for a map yet. */
const struct agreement *node_agreement(const struct node *node);
/* Whether some partition is changing its owners. */
bool node_moves(const struct node *node);
const struct store *node_store(const struct node *node);
const struct membership *node_membership(const struct node *node);
/* Members in ring order (sorted by id); index of this node. */
const struct member_config *node_member(const struct node *node, uint32_t index);
uint32_t node_self(const struct node *node);
/* The Merkle root of a partition as this node has it; 0 when empty. */
uint64_t node_partition_root(const struct node *node, uint16_t partition);
bool node_holds_partition(const struct node *node, uint16_t partition);
/* Also as a next owner. */
bool node_owns(const struct node *node, struct bytes key);
const struct keyspace_config *node_keyspace_of(const struct node *node, struct bytes key);
const struct keyspace_config *node_keyspace_at(const struct node *node, struct key_scope scope);
/* What it is before or after the change under way, whichever is not linearizable. It is that only
 * when both are. */
const struct keyspace_config *node_weaker_keyspace_of(const struct node *node, struct bytes key);

/* What this node has of a partition's keys in one class (core/key_class.h). */
struct node_copy {
    bool is_held;    /* in full: reads count here */
    bool is_counted; /* the digest says what is there; else it is being counted anew */
    uint64_t digest; /* the same for copies that are the same */
};
/* False when it should have none, or there is no such class. */
bool node_copy(const struct node *node, uint16_t partition, uint32_t key_class,
               struct node_copy *copy);

/* Another member, as it is seen from here; or this one. */
struct node_neighbour {
    bool is_reached;            /* by requests */
    bool is_slow;               /* slow_members.h */
    uint64_t hints, hint_bytes; /* that this node keeps for it */
    bool may_have_more;         /* of what this node may have lost (replica/loss/trust.h) */
};
struct node_neighbour node_neighbour(struct node *node, uint32_t member);

struct node_figures {
    uint64_t reads, writes, reads_failed, writes_failed, writes_in_doubt;
    uint64_t read_repairs, hints_pending, hints_stored, hints_delivered, hint_bytes;
    uint64_t hints_transferred;
    uint64_t scrubs, partitions_to_scrub, tree_mismatches; /* replica/scrub/scrub.h */
    uint64_t tree_exchanges, tree_keys_synced;
    uint64_t tree_timeouts, trees_to_repair, leaves_to_repair; /* repair/session_progress.h */
    uint64_t tree_bytes;      /* of messages of exchanges that this node has sent */
    uint64_t tree_data_bytes; /* keys and objects that its own exchanges have moved */
    /* of memory that clients' operations hold: none when nothing is under way */
    uint64_t operation_bytes;
    uint64_t requests_under_way, clients, clients_accepted, clients_refused, siblings_created;
    uint64_t reserve_used, reserve_size;
    uint64_t sentinel_switches;
    uint64_t flush_keys_spared, flushes_incomplete;                                /* key_flush.h */
    uint64_t clock_refusals;                                                      /* lone_clock.h */
    uint64_t clients_waiting, overload_refusals;                                   /* admission.h */
    uint64_t consensus_rounds, consensus_ballots_lost, consensus_updates_in_doubt; /* as owner */
    uint64_t consensus_writes_merged, scripts_stopped;
    uint64_t incarnation, actor;
    uint64_t cluster_id; /* 0: the cluster has no identity yet */
    /* Of the agreement on the map: the life of this disk; how many voters there are, 0 before the
     * first change; whether this node is one of them, and whether the map names its life. */
    uint64_t map_life, map_voters;
    bool is_voter, is_outlived;
    uint64_t checkpoint_at; /* wall time in milliseconds; 0: none in this life */
    bool checkpoint_is_made, checkpoint_failed;
    uint64_t partitions_not_held; /* owned, but reads do not count here yet */
    uint64_t disk_free_bytes;     /* as the host told last; 0: not known */
    /* While an expired key is stored (replica/disk_forecast.h): bytes a second, and unless that is
     * 0, how long the disk has room. */
    uint64_t disk_growth, disk_lasts_seconds;
    uint64_t partitions_to_compare;  /* held, and compared before keyspaces change */
    uint64_t partitions_recounted;   /* after damage */
    uint64_t partitions_to_convert;  /* they may hold data in the form of an earlier release */
    uint64_t objects_unreadable;     /* how often a stored one could not be decoded */
    uint64_t damages_beyond_healing; /* no other owner has all that they concern */
    uint64_t partitions_with_holes, partitions_with_losses; /* Too few replicas are intact there. */
    uint64_t blocks_unreadable, blocks_bad;
    uint64_t values_set_aside, values_not_set_aside;
    /* Members place keys by different settings (settings_match.h): whether this node refuses
     * clients for it, and the first difference. */
    bool is_outvoted;
    struct bytes settings_problem; /* borrowed until the next step; empty: none */
    /* since 1970: all members know all writes up to then; 0: none yet */
    uint64_t horizon_milliseconds;
    uint64_t tombstones, tombstones_removed;
    bool floor_is_valid; /* write_floor.h */
};
void node_figures(const struct node *node, struct node_figures *figures);
/* This node's share of the keys (listed.c). The shares of all nodes have each key once. */
uint64_t node_listed_keys(const struct node *node);
/* Whether a FLUSHDB or FLUSHALL is under way, which its client may have left. */
bool node_is_flushing(const struct node *node);

#endif
