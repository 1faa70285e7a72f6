/* truth_notes: how the ground truth (truth.h) is written, and what its parts ask of each other.
 *
 *     the injector    tells what it does to disks and processes
 *     run_truth.c     tells what clocks show, and what the network delivers
 *
 * Copies come and go in the ledger (ledger.h).
 */
#ifndef DUNLIN_HARNESS_TRUTH_NOTES_H
#define DUNLIN_HARNESS_TRUTH_NOTES_H

#include "engine/cluster/map/cluster_map.h"
#include "engine/node/key_standing.h"
#include "harness/judge/history.h"

/* --- truth_copies.c */

/* Whether `absent` missing members may have the last copies of a write to the key, for a reason
 * that the others cannot know of during the backup: the write asked for fewer copies than the
 * keyspace does, or a disk has lost one unnoticed. */
bool truth_backup_cannot_know(const struct history *history, uint32_t key,
                              const struct keyspace_config *keyspace, uint32_t absent,
                              struct span backup);

/* Whether faults have taken all other copies that some write to the key was acknowledged with. */
bool truth_have_last_copies(const struct history *history, uint32_t key, struct node_set nodes,
                            struct span span);

/* --- truth_guesses.c */

/* Before an answered request is judged. Does nothing in a simulated run. */
void truth_guess_fallback(struct history *history, uint32_t key, uint64_t begun, uint64_t now);
/* How many copies of the write faults can have taken by `until`; how many of those losses may go
 * unnoticed by their nodes; and how many copies the write had. */
struct guessed_losses {
    uint32_t lost, unnoticed, copies;
};
struct guessed_losses truth_guess_losses(const struct history *history, uint32_t id,
                                         uint64_t until);

/* --- truth_disks.c */

/* What has happened to a disk since the ledger last read it. */
struct disk_fate {
    bool has_lost_power;
    bool was_shut_down; /* before the power loss, so the node must have synced everything */
    bool is_replaced;
    uint64_t spares;        /* the checkpoint has the writes that were complete before this time */
    bool may_drop_unsynced; /* the disk has failed writes or syncs */
    bool may_lose_silently; /* the disk has damaged a log or the manifest */
};

struct truth_disks *truth_disks_create(const struct scenario_cluster *cluster);
void truth_disks_destroy(struct truth_disks *disks);
void truth_note_power_loss(struct history *history, uint32_t node, bool was_shut_down,
                           uint64_t now);
void truth_note_wipe(struct history *history, uint32_t node, uint64_t now);
/* The disk has only a checkpoint left, with its copies of writes that were complete by `covers`. */
void truth_note_restore(struct history *history, uint32_t node, uint64_t covers, uint64_t now);
/* The node's disk has the founding mark or a backup, or its program needs neither. */
void truth_note_mark(struct history *history, uint32_t node);
/* Whether a disk that was replaced has had that. Otherwise emptied members have only waited. */
bool truth_may_have_begun_anew(const struct history *history);
/* Whether the node's disk was emptied, and nothing has entitled it to serve since. */
bool truth_lacks_past(const struct history *history, uint32_t node);
/* `is_volume`: the node has run on another directory since it last had this disk. */
void truth_note_rollback(struct history *history, uint32_t node, bool is_volume, uint64_t now);
void truth_note_disk_settings(struct history *history, uint32_t node,
                              const struct disk_settings *disk, uint64_t now);
/* The disk has corrupted something. In a table, corruption is always detected. */
void truth_note_accident(struct history *history, uint32_t node, bool is_in_table, uint64_t now);
/* The node has lost a value of the key, and its Merkle tree still counts that. */
void truth_note_hidden_value(struct history *history, uint32_t node, uint32_t key);
struct hidden_values {
    uint32_t nodes, most; /* how many nodes have lost some in this way, and the most that one has */
};
struct hidden_values truth_hidden_values(const struct history *history, uint32_t key);
/* The log has lost its end. `has_receipt`: no fault has kept the node from noting each sync. */
void truth_note_spoilt_log(struct history *history, uint32_t node, bool has_receipt, uint64_t now);
/* Whether a fault may have left the node's receipt without a record that it has had since then. */
bool truth_may_lack_receipt(const struct history *history, uint32_t node, uint64_t since);
const struct disk_fate *truth_fate_of(const struct history *history, uint32_t node);
/* The ledger has read the disk. */
void truth_note_disk_read(struct history *history, uint32_t node);

/* These mark periods in which the node syncs nothing: while it is paused or killed, and from when
 * its disk refuses writes until its store has tried again. */
void history_note_pause(struct history *history, uint32_t node, bool stands, struct instant now);
void history_note_refusals(struct history *history, uint32_t node, bool refuses, struct instant at);
/* Whether what the node had at `since` may still be unsynced at `at`. */
bool truth_may_be_unsynced(const struct history *history, uint32_t node, uint64_t since,
                           uint64_t at);

/* A write floor that the network has delivered, on a link that was opened at `opened_at`. */
struct floor_seen {
    uint32_t from, to;
    uint64_t opened_at;
    uint64_t map; /* the version that the sender goes by */
    uint64_t at;
};

void truth_note_start(struct history *history, uint32_t node, uint64_t now);
/* After each step of the node: an old disk is a silent one once its witnesses have failed. */
void truth_review_old_disk(struct history *history, uint32_t node, uint64_t now);
/* The version of the cluster map in the node's store; 0: it has none. */
void truth_note_saved_map(struct history *history, uint32_t node, uint64_t version, uint64_t now);
void truth_note_floor(struct history *history, const struct floor_seen *seen);
/* Whether the node has started from a disk that had silently gone back, after `lost_at` and before
 * the span's end. The node then need not know what it has lost. */
bool truth_was_unaware(const struct history *history, uint32_t node, uint64_t lost_at,
                       struct span span);
/* Whether such a node, or all these founders, had lost the maps from this version on in the span.
 * Founders that meet only each other cannot tell that from a new cluster. */
bool truth_had_old_map(const struct history *history, struct node_set founders, uint64_t version,
                       struct span span);
/* The founders that serve the key in a new cluster once they have met. */
struct node_set truth_founding_replicas(const struct history *history, uint32_t key);
/* Whether the node has lost a map, and may take writes by an older one now. */
bool truth_is_astray(const struct history *history, uint32_t node);
/* After a step of a node that takes clients, and goes by this map. */
void truth_note_serving(struct history *history, uint32_t node, uint64_t map);
/* Whether it has ever done so by an older map than it had saved, on a disk that was not empty. */
bool truth_has_served_astray(const struct history *history, uint32_t node);
/* Whether the node's disk was last replaced by an old copy, and not by an empty or restored one. */
bool truth_was_rolled_back(const struct history *history, uint32_t node);
/* Whether that copy is of another directory than the disk that it has replaced. */
bool truth_has_former_volume(const struct history *history, uint32_t node);
/* How often any disk was emptied, restored or rolled back. */
uint64_t truth_replacements(const struct history *history);
/* Whether the node's write floor is from a rolled-back disk, and it has heard no intact member. */
bool truth_has_old_floor(const struct history *history, uint32_t node);
/* When all members last had empty or restored disks at once; 0: never. */
uint64_t truth_floor_lost_at(const struct history *history);

/* --- truth_clocks.c */

struct truth_clocks *truth_clocks_create(void);
void truth_clocks_destroy(struct truth_clocks *clocks);
/* Call this in each step of the node. `starts` is true in the first step of a process. */
void truth_note_clock(struct history *history, uint32_t node, struct wall_time wall, bool starts,
                      uint64_t now);

/* --- truth_maps.c */

struct replicas {
    enum moving_phase phase;
    struct node_set was, will; /* before and after the move; the same if there is none */
    uint64_t since;            /* the version of the map with which that began */
};

struct truth_maps *truth_maps_create(const struct scenario_cluster *cluster);
void truth_maps_destroy(struct truth_maps *maps);
/* `history->owners` are those by the founders' first settings. */
void truth_note_founding(struct history *history);
/* A node goes by this map from now on. `is_newest` is also true if all newer maps are lost. */
void truth_note_map(struct history *history, const struct cluster_map *map, bool is_newest,
                    uint64_t now);
/* A node is started with these settings from now on. */
void truth_note_settings(struct history *history, const struct scenario_cluster *cluster,
                         uint64_t now);
/* When a node last took other settings, or another map than the founders'; 0: never. */
uint64_t truth_map_changed_at(const struct history *history);
/* The nodes that the operator was asked to give up, and that the newest map has given up. */
struct node_set truth_given_up(const struct history *history);
/* The rack that the scenario gives the node, or the one that a `place` has put it in. */
const char *truth_rack_of(const struct history *history, uint32_t node);
/* The key's replicas by the newest map. */
struct replicas truth_replicas(const struct history *history, uint32_t key);
/* The keyspace's w, or less if the newest map has left it fewer replicas, as when a data centre is
 * given up. */
uint8_t truth_write_quorum(const struct history *history, struct bytes key,
                           const struct keyspace_config *keyspace);
/* Sets phase, owners and keyspaces as the map names them. `keyspaces` is storage for the result. */
void truth_standing_by(const struct history *history, const struct cluster_map *map,
                       struct bytes key, struct key_standing *standing,
                       struct keyspace_config keyspaces[2]);
/* Sets the owners by the founders' first settings, unless the node has had other settings. */
void truth_standing_at_founding(const struct history *history, uint32_t node, uint32_t key,
                                struct key_standing *standing);
/* SCENARIO_NODES_MAX when no node has this id. */
uint32_t truth_node_of(const struct history *history, uint64_t id);
uint64_t truth_id_of(const struct history *history, uint32_t node);

#endif
