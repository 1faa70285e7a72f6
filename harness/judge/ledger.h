/* ledger: every version of every key, and every copy of it, as the nodes' stores have them now.
 *
 *     k3    n1  {#7 #9}             a copy: what one node stores, as data or as a hint
 *           n2  {#7}
 *           n4  {#9} for n2         #9 is a version: one dot, where it has been, how it ended
 *
 * The history knows what clients did, and the ledger what became of their writes. The ledger is
 * told each entry that a node gives to its store, and what a node finds on its disk when it starts.
 * It also keeps each copy that a fault has destroyed (ledger_losses.c), from which the ground truth
 * derives its excuses (truth_copies.c). It judges nothing: claims.h does.
 *
 *     struct stored stored = {.key = key, .node = 0, .target = AS_DATA};
 *     ledger_store(ledger, &stored, &object, now);
 *     ledger_advance(ledger, 0, written, durable);
 *     if (!copy_knows(ledger_copy(ledger, key, 1, AS_DATA), sibling)) ...
 */
#ifndef DUNLIN_HARNESS_LEDGER_H
#define DUNLIN_HARNESS_LEDGER_H

#include "engine/base/arena.h"
#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "engine/data/object/object.h"
#include "harness/judge/truth/truth_notes.h"

enum {
    AS_DATA = SCENARIO_NODES_MAX, /* in place of the target of a hint */
    /* A copy that holds a version's successor counts for the version's acknowledgement. The ledger
     * tracks that for this many of a key's newest versions. */
    LEDGER_RECENT = 16,
};

/* What has happened to a version on one node, as bits. A version has reached a node that has stored
 * it or a successor, as data or as a hint. A loss clears no bit. */
enum trace {
    DATA_STORED = 1 << 0,
    DATA_LOGGED = 1 << 1, /* as safely as the node's sync policy demands for an acknowledgement */
    DATA_SYNCED = 1 << 2,
    HINT_STORED = 1 << 3,
    HINT_LOGGED = 1 << 4,
    HINT_SYNCED = 1 << 5,
    COPY_LOST = 1 << 6,      /* a fault has destroyed the copy */
    COPY_DISCARDED = 1 << 7, /* the node has discarded the version as already deleted */
};

struct effect_record;
struct step;
struct generation;

struct version {
    struct dot dot;
    struct timestamp at;
    uint64_t minted_at, acknowledged_at;
    struct version *older;         /* of the same key */
    struct generation *generation; /* generations.h; null: a tombstone, or nobody follows them */
    uint64_t least_deadline, redated_at; /* lapses.c: of its copies, and since when */
    uint32_t key;
    uint32_t number; /* among those of its key, from 0 */
    uint32_t write;  /* 0: a delete, and it is not known which */
    uint32_t minter;
    uint8_t promised_copies; /* copies that the acknowledgement promised; 0: not acknowledged */
    bool has_full_quorum;    /* those were as many copies as the keyspace asks for */
    bool was_acknowledged_in_move;
    bool deletes;
    bool is_superseded; /* on some node */
    bool is_removed;    /* by some node, as expired */
    bool is_hidden;     /* a wrong tree has hidden the loss of a copy */
    bool has_lapsed;    /* one of the version's deadlines has passed, and counts no more */
    bool is_excused;    /* faults have destroyed all its copies, or let it be minted too early */
    uint16_t node_count;
    uint8_t traces[]; /* by node */
};

static inline bool version_has(const struct version *version, uint32_t node, enum trace trace) {
    return node < version->node_count && (version->traces[node] & trace) != 0;
}

static inline void version_note(struct version *version, uint32_t node, enum trace trace) {
    CHECK(node < version->node_count);
    version->traces[node] |= (uint8_t)trace;
}

/* The nodes on which the version has this trace. */
struct node_set version_nodes(const struct version *version, enum trace trace);

struct held_sibling {
    struct version *version;
    struct timestamp at;
    uint64_t since;    /* since when this copy has had the sibling without a break */
    uint64_t sequence; /* of the store's write that brought the sibling */
    size_t value_size; /* as it is stored */
};

struct copy {
    uint32_t node, target;
    struct timestamp reach; /* the copy hides versions that are not later than this */
    LIST_OF(struct dot) vector;
    LIST_OF(struct dots) gaps;
    LIST_OF(struct held_sibling) siblings;
    uint64_t sequence, size; /* of the store's write that brought the copy; bytes */
    uint64_t stored_at, digest;
    /* The disk is damaged there. The node may have this copy, an older one, or nothing. */
    bool is_doubtful;
    bool is_intact; /* The copy is doubtful, but no fault has harmed its bytes. */
    bool is_unread; /* the disk is being read, and has not shown the copy yet */
};

/* A version or an update, and a client's command that can have made it. */
struct change {
    struct version *version;
    const struct step *steps; /* of an update to that version */
    uint32_t write;           /* 0: none is known */
    uint32_t written_off;  /* the last node, plus one, that was given up with the change as data */
    uint64_t destroyed_at; /* 0: some copy knows the change */
};

/* The value of a write has reached a node for the first time. */
struct arrival {
    uint32_t node;
    uint64_t at;
    const struct arrival *earlier; /* of the same write */
};

enum loss_kind {
    LOSS_UNCOUNTED,   /* no acknowledgement can have counted on the copy */
    LOSS_UNSYNCED,    /* the power failed first */
    LOSS_REPLACED,    /* the disk was emptied, restored, rolled back or given up */
    LOSS_QUARANTINED, /* the copy lies in a range that the store reports as damaged */
    LOSS_SILENT,      /* the disk has damaged the copy in a way that no store can detect */
    LOSS_UNEXPLAINED, /* no fault can have taken the copy */
};

/* A fault has taken a change from a node. */
struct lost_copy {
    uint32_t change, write; /* as in the key's list of changes */
    uint32_t node, target;
    enum loss_kind kind;
    uint64_t at;
    uint64_t since; /* The node had held the change since then; UINT64_MAX: not known. */
    /* Until the node next stores the key or starts, its trees still show the change. UINT64_MAX:
     * they do so now. 0: they never did, or its store has reported damage there. */
    uint64_t hidden_until;
    struct span lacked;  /* by the node, or by the target of its hint; UINT64_MAX: still */
    uint32_t machines;   /* that served at the time of the loss */
    uint32_t replicas;   /* The key had so many then, without those that were given up. */
    bool is_irreparable; /* No replica had the change, so no comparison can make up for it. */
    bool lacks_receipt;  /* A fault may have taken the proof of it before a start had noted it. */
    struct lost_copy *earlier; /* of the same write */
};

static inline bool loss_is_of_hint(const struct lost_copy *loss) {
    return loss->target != AS_DATA;
}

/* A node has removed what it held of a key up to this time, because all replicas know of it. */
struct collected {
    uint32_t node;
    struct timestamp up_to;
    uint64_t at; /* when the node last removed something */
};

/* A change that a node knew before a fault. */
struct remembered {
    uint32_t key, change, target;
    uint64_t sequence; /* the node had the change after this write of the store, at the latest */
    uint64_t copy_sequence; /* of the copy's last write */
    uint64_t since;         /* as in struct lost_copy */
    bool is_held;           /* as a sibling */
};

struct loss_cause {
    struct disk_fate fate;
    bool doubts_silently; /* the store has not reported what makes copies doubtful */
};

struct ledger_key {
    bool was_transferred;    /* some node has stored a hint of the key that a leaving node sent */
    bool was_set_aside;      /* some node keeps a value of the key for the operator */
    struct bytes name, text; /* the full key, and what reports call it */
    uint32_t partition;
    uint32_t next; /* the next key of the same partition, plus one */
    /* The ledger's change_count when a copy of the key last changed. Then the key's neighbours in
     * that order, which are keys of the same partition, plus one. */
    uint64_t change;
    uint32_t changed_before, changed_after;
    struct version *newest;
    struct timestamp reach; /* the greatest of any copy so far */
    /* The version with that timestamp; null: several, which may hide each other. */
    const struct version *reach_of;
    LIST_OF(struct version *) open; /* not superseded */
    LIST_OF(struct copy) copies;
    LIST_OF(struct change) changes;
    LIST_OF(struct lost_copy *) unrepaired;
    LIST_OF(struct lost_copy *) hidden; /* at some time, by their nodes' trees */
    uint64_t lacking;                   /* a filter of the nodes in that list: see bit_of() */
    struct span lacked; /* from the first loss of a command's change to the last repair */
    uint64_t buried_at; /* when its last tombstone was minted */
    uint64_t astray_at; /* when a node last took a write for former replicas */
    LIST_OF(struct collected) collected;
    LIST_OF(uint32_t) under_way; /* commands, of the first `writes_listed` of the history */
    uint32_t writes_listed;
    bool has_destroyed; /* some change of the key has been destroyed */
    bool has_lost;      /* `lacked` has begun */
};

struct unsynced {
    uint64_t sequence;
    struct version *version;
    bool is_hint;
};

struct ledger_node {
    bool syncs_always;
    uint64_t written, durable;
    LIST_OF(struct unsynced) unsynced; /* by sequence */
    uint32_t logged_count, synced_count;
    uint32_t hint_count;
    struct timestamp oldest_hint; /* no sibling in the node's hints is older */
    uint64_t *sums;               /* by partition: equal for nodes with the same versions as data */
};

struct ledger_names {
    struct id_map keys; /* by the hash of the name */
    struct arena memory;
};

struct ledger {
    struct history *history;
    uint32_t node_count, partition_count;
    struct ledger_key *keys; /* as the history numbers them */
    uint32_t *first_keys;    /* by partition: a key plus one */
    uint32_t *last_changed;  /* by partition: the key that changed last, plus one */
    uint64_t change_count;   /* how often any copy has changed */
    struct ledger_names *names;
    struct id_map versions; /* hash of key and dot -> version */
    struct arena memory;
    struct ledger_node *nodes;
    struct node_set given_up; /* what these nodes store counts as lost */
    LIST_OF(struct remembered) remembered;
    LIST_OF(struct held_sibling) scratch;
};

struct stored {
    uint32_t key, node, target;
    uint64_t sequence; /* 0: the copy was found on the disk */
    uint64_t size, digest;
};

/* It stays empty where nobody sees into the stores (truth_follows_stores()). */
struct ledger *ledger_create(struct history *history);
void ledger_destroy(struct ledger *ledger);
/* A key's name, text and partition are set by its first copy, or by this function. */
const struct ledger_key *ledger_named_key(const struct ledger *ledger, uint32_t number);
/* False when no client uses this name. */
bool ledger_find_key(const struct ledger *ledger, struct bytes name, uint32_t *key);
/* Null when no store has had the version. */
struct version *ledger_version(const struct ledger *ledger, uint32_t key, struct dot dot);
/* A node writes this value once more, with a later timestamp. */
void ledger_note_repeat(struct history *history, uint32_t id);
/* Null when the node has no such copy. Valid until the key's copies change. */
const struct copy *ledger_copy(const struct ledger *ledger, uint32_t key, uint32_t node,
                               uint32_t target);

/* The object replaces the node's copy. Returns the version that no store has had before, if any. */
struct version *ledger_store(struct ledger *ledger, const struct stored *stored,
                             const struct object *object, struct instant now);
void ledger_remove(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target);
/* The node's copy, which may be none, is doubtful until the node stores the key again. */
void ledger_doubt(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target);
/* After ledger_doubt(): the disk still shows the copy, so the damage has not destroyed it. */
void ledger_note_intact(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target);
void ledger_end_doubt(struct ledger *ledger, uint32_t key, uint32_t node, uint32_t target);
/* The watermarks of the node's store. */
void ledger_advance(struct ledger *ledger, uint32_t node, uint64_t written, uint64_t durable);

/* Whether damage has taken the copy from its disk. */
static inline bool copy_is_destroyed(const struct copy *copy) {
    return copy->is_doubtful && !copy->is_intact;
}
/* Null when the copy does not hold the version. The copy may be null. */
const struct held_sibling *copy_sibling(const struct copy *copy, const struct version *version);
/* Whether the copy has the sibling, or what supersedes or hides it. The copy may be null. */
bool copy_knows(const struct copy *copy, const struct held_sibling *sibling);
/* The opposite of copy_knows(), but false for a doubtful copy. */
bool copy_lacks(const struct copy *copy, const struct held_sibling *sibling);
/* Like copy_knows(), but a dot in a gap of the copy's vector counts as unknown. */
bool copy_has_heard_of(const struct copy *copy, const struct version *version);
/* Whether no write has taken the version's place anywhere. */
bool ledger_is_current(const struct ledger *ledger, const struct version *version);

/* --- ledger_losses.c */

/* A new version, or with `effect` an update to it. */
void ledger_note_change(struct ledger *ledger, struct version *version,
                        const struct effect_record *effect);
void ledger_note_collected(struct ledger *ledger, uint32_t key, uint32_t node,
                           struct timestamp up_to, uint64_t now);
/* After the node has stored the key. */
void ledger_note_repairs(struct ledger *ledger, uint32_t key, uint32_t node, uint64_t now);
/* After a copy was given away, or the replicas have changed: what is left of the changes that
 * faults have hit? */
void ledger_review(struct ledger *ledger, uint32_t key, uint64_t now);
/* After the newest map has changed: the copies on the nodes that it gives up are lost. */
void ledger_follow_map(struct ledger *ledger, uint64_t now);
/* Writes off what given-up nodes have stored of the key since, from senders with an older map. */
void ledger_write_off(struct ledger *ledger, uint32_t key, uint64_t now);
/* Call these before and after a fault changes the node's copies. The second returns a sibling that
 * is lost although the cause cannot have taken it, if there is one. */
void ledger_remember(struct ledger *ledger, uint32_t node);
const struct remembered *ledger_find_losses(struct ledger *ledger, uint32_t node,
                                            const struct loss_cause *cause, uint64_t now);

/* --- ledger_writes.c */

void ledger_note_arrival(struct ledger *ledger, uint32_t id, uint32_t node, uint64_t now);
/* Enters a loss whose fields up to `hidden_until` are set. */
struct lost_copy *ledger_add_loss(struct ledger *ledger, uint32_t key, struct lost_copy loss);
/* Sets `hidden_until` of the losses that the node's trees hide now. */
void ledger_end_hiding(struct ledger *ledger, uint32_t key, uint32_t node, uint64_t until);
/* Whether the node's trees have hidden its loss of the version at any time after `since`. */
bool ledger_was_hidden(const struct ledger *ledger, const struct version *version, uint32_t node,
                       uint64_t since);
/* A fault has hit the node during a start: sets `lacks_receipt` of its losses. */
void ledger_review_receipts(struct ledger *ledger, uint32_t node);

#endif
