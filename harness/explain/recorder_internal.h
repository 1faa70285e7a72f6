/* recorder_internal: what the files of the recorder share.
 *
 *     recorder.c          what nodes do and hold, faults, and the operations of clients
 *     recorder_writes.c   which writes an object holds, or a message or an answer carries
 */
#ifndef DUNLIN_HARNESS_RECORDER_INTERNAL_H
#define DUNLIN_HARNESS_RECORDER_INTERNAL_H

#include "engine/base/id_map.h"
#include "engine/data/object/object.h"
#include "harness/explain/claim_notes.h"
#include "harness/explain/disk_watch.h"
#include "harness/explain/key_places.h"
#include "harness/explain/recorder.h"
#include "harness/explain/standing_watch.h"
#include "harness/explain/tree_watch.h"
#include "harness/explain/wire.h"
#include "harness/observe/observer.h"
#include "harness/run/run_internal.h"

struct recorder {
    struct run *run;
    struct recording recording;
    struct wire *wire;
    struct disk_watch disks;
    struct claim_watch claims;
    struct tree_watch trees;
    struct standing_watch standings;
    /* The step that a node has not ended yet: what it does, and 0 when there is none. */
    const char *step;
    uint32_t step_host;
    struct instant step_at;
    bool is_within_step;      /* the run has ended there, so its node may contradict itself */
    LIST_OF(uint32_t) faults; /* [instance]: the place of the fact that began it, and one */
    /* The last fault's action, and the place of its fact. */
    struct action last_action;
    uint32_t last_action_place;
    struct id_map keys;    /* hash of a name -> key + 1 */
    struct id_map deletes; /* hash of a tombstone's dot -> the write's id */
    struct key_places places;
    struct world_observer narrator; /* without a context: there is none */
    struct key_clocks clocks;
    struct load_series *load;  /* goes with the observer */
    struct observer *observer; /* null: the run gets no page */
    struct object object;
    struct id_set ids;
};

/* KEY_NONE when no client uses this name. */
uint32_t recorder_key_of_name(const struct recorder *recorder, struct bytes name);
/* Fills recorder->ids with the writes that show in an encoded object. */
void recorder_read_object(struct recorder *recorder, uint32_t key, uint32_t host,
                          struct bytes encoded);
/* Learns the clocks of recorder->object, which this node stores under this name. */
void recorder_note_clocks(struct recorder *recorder, struct bytes name, uint32_t host);
struct observer_names recorder_names(struct recorder *recorder);
/* It makes a fact of each message between nodes, and of all that clients ask and hear. */
struct wire_listener recorder_listener(struct recorder *recorder);

#endif
