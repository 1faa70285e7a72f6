/* node_start: from an empty or recovered store to a node that serves.
 *
 *     RECOVERING --> READ_PROTOCOL --> READ_INCARNATION --> READ_MAP --> READ_CLUSTER
 *         --> READ_ADDRESSES --> READ_LAYOUT, or READ_FILED after a change --> READ_CONVERTED
 *         --> READ_INTACT --> CHECK_PARTITIONS --> SAVE_INCARNATION --> READ_HELD
 *         --> READ_HORIZON --> COUNT_HINTS --> DONE
 *
 * An actor names this node in dots, and claims to hold every dot that it gave. No directory can
 * prove that: it may be an older state that was put back. So every start draws a new actor.
 *
 * A store that was rolled back (it is a checkpoint, or was repaired) may lack what this node once
 * acknowledged: with the note of its new life it forgets, in one write, which partitions it held
 * and that it was confirmed. On a full disk the note is made later.
 */
#ifndef DUNLIN_NODE_NODE_START_H
#define DUNLIN_NODE_NODE_START_H

#include "engine/data/node_record.h"
#include "engine/data/object/causal.h"
#include "engine/store/store.h"

struct node;

enum start_phase {
    START_RECOVERING,
    START_READ_PROTOCOL,
    START_READ_INCARNATION,
    START_READ_MAP,
    START_READ_CLUSTER,
    START_READ_ADDRESSES,
    START_READ_LAYOUT,
    START_READ_FILED,
    START_READ_CONVERTED,
    START_READ_INTACT,
    START_READ_CEILING,
    START_READ_POSITIONS,
    START_CHECK_PARTITIONS,
    START_SAVE_INCARNATION,
    START_AWAIT_INCARNATION,
    START_READ_HELD,
    START_READ_HORIZON,
    START_READ_CLOCK,
    START_READ_DIRECTORIES,
    START_READ_DISKS,
    START_READ_ASIDE,
    START_MIGRATE,
    START_ACCEPT_ROLLBACK,
    START_COUNT_HINTS,
    START_AWAIT_CLOCK,
    START_DONE,
};

struct node_start {
    enum start_phase phase;
    bool has_saved_map, has_directories;
    bool migrates;     /* The directory is from before cluster version 13: migration.h. */
    bool is_stuck;     /* The start waits for a block that the disk does not read. */
    bool lacks_record; /* one of its own is damaged, or its layout is a guess */
    bool is_waiting;   /* for a block */
    uint64_t
        found; /* the incarnation that this disk remembered; 0: none, or it is doubted already */
    uint64_t first;  /* the incarnation with which this process began */
    uint32_t rivals; /* how often others have told of a later life than this one */
    struct buffer cursor;
    bool cursor_is_taken;
};

/* Goes as far as it can; true when the node may serve now. */
bool node_start_advance(struct node *node);
/* Stops the node, and returns true, if it has found that its cluster needs a newer program. */
bool node_start_fail_if_outdated(struct node *node);
/* A peer remembers this incarnation of ours, and perhaps a later promise than the disk does. When
 * others know of what came after the disk's last life, then the disk is an old copy. */
void node_start_check(struct node *node, uint32_t member, uint64_t remembered,
                      bool has_promised_more);
/* Others know a later incarnation of this member than ours: this disk is an old copy, or was lost
 * while the clock ran behind, or another process uses the name. Begins a later one still, and
 * compares all partitions before its reads count again. */
void node_start_anew(struct node *node, uint64_t rival_incarnation);
/* Begins a life of its own for the dots to come: no dot that was given before can be given
 * again. */
void node_start_renew(struct node *node, enum note_level level, const char *why);
/* Notes a life begun anew in the store, once that has room. */
void node_start_save(struct node *node);

/* --- for node_start.c, from node_start_life.c ------------------------------------------------- */

/* False when the directory belongs to another node: no node may go on from the promises of another.
 * `saved` is the note of the last life, or empty. */
bool node_start_owns_directory(struct node *node, struct node_record saved);
/* Goes on from the last life. Where the disk is damaged, `saved` may be that of an earlier one. */
void node_start_take_life(struct node *node, struct node_record saved);
/* The disk has lost what this node had promised. */
void node_start_lose_promise(struct node *node);
/* Writes the note of this life, and wants it durable. */
enum store_status node_start_save_life(struct node *node);

#endif
