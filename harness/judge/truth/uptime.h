/* uptime: the part of the ground truth (truth.h) that says who was up, and who reached whom.
 *
 *     n2        well ----------| absent |-- well ------------------------------>
 *     n1 -> n2  answers --------x                 .... answers ---------------->
 *                                       |<-- settling time -->|
 *     for n1, n2 is   linked   | unsure | returning           | linked
 *
 * Each node, and each link between a host and a node, is in one condition since some time. Nodes
 * need the settling time to notice a change. Only a link that is well counts sooner, once it has
 * carried an answer and both nodes say that they are ready: what a node believes can end an excuse,
 * and never gives one.
 *
 *     uptime_set_node(uptime, node, CONDITION_ABSENT, now);
 *     if (uptime_contact(history, node, other, request_begun) == CONTACT_LINKED) ...
 */
#ifndef DUNLIN_HARNESS_UPTIME_H
#define DUNLIN_HARNESS_UPTIME_H

#include "harness/judge/truth/truth.h"

enum condition {
    CONDITION_ABSENT,  /* the process does not run; the link is blocked in both directions */
    CONDITION_ONE_WAY, /* the link is blocked in one direction, so heartbeats may still pass */
    CONDITION_AILING,  /* it may work or not: paused, stopping, slowed, lossy, short of space */
    CONDITION_WELL,
};

struct spell {
    enum condition condition;
    uint64_t since; /* may lie ahead, while something of a fault is left */
};

/* Times of what has not happened are UINT64_MAX. */
struct node_uptime {
    struct spell spell;
    const struct node_config *config; /* of its process */
    bool is_slow; /* by the scenario's own settings, a request may not fit its timeout */
    /* The node's files place keys differently from the first ones, or once did. */
    bool has_other_files;
    bool is_still;       /* its process is paused */
    uint64_t resumed_at; /* when its last pause ended */
    bool lacks_memory;   /* the node refuses what others can send again */
    uint64_t full_at;    /* the last step in which its disk was full; 0: none */
    bool is_full;
    bool may_be_refused;     /* its disk may be of a cluster or a map that the others have left */
    uint64_t impaired_until; /* while the node is stopping: until when other faults impair it */
    uint64_t sheds_until;    /* its clients have lately waited in vain */
    uint64_t hurries_until;  /* one of them has given up */
    uint64_t slow_until;     /* its store works around damage, or its disk is overloaded */
    struct disk_load {
        uint64_t at, busy, excess;
    } disk_load;
    /* When the node was asked to stop, if nothing was wrong with any member then, and nothing else
     * has happened to it since; otherwise 0. */
    uint64_t drains_since;
    uint64_t suspended_for; /* in all; the node's monotonic clock has stood still that long */
    uint64_t disk_bytes;
    uint64_t map;          /* the map version after the node's last step; 0: not known */
    uint64_t removed_at;   /* from the cluster; 0 if it was well until then */
    uint64_t replanned_at; /* when the node last took another map or other settings; 0: never */
    /* When the node last found a loss, or missed a map. `has_settled` says whether, since then or
     * since its disk was empty, it has had its floor and all partitions long enough to remember. */
    uint64_t doubted_at;
    uint64_t complete_since;     /* Since then, no loss or broken log has kept it from voting. */
    uint64_t lacked_unsynced_at; /* It last compared for writes that a power loss has taken. */
    uint64_t incomplete_changes,
        incomplete_changed_at; /* the node's own count, and when that last grew */
    bool has_settled;
    uint32_t starts; /* of its process */
    /* The peers whose welcome has reached the node, and those whose write floor has reached it
     * before any node could have had hints. */
    struct node_set welcomed_by, assured_by;
    /* What the node's process reports: */
    uint64_t ready_since;    /* it takes clients */
    uint64_t marked_since;   /* it may found the cluster, or has met a member that may */
    uint64_t informed_since; /* it knows its write floor, and how the founders place keys */
    uint64_t whole_since;    /* no partition needs repair */
    uint64_t *synced_at;     /* by partition: when it last came in sync; 0: before the start */
};

/* From a host to a node. The spell is the same in both directions. */
struct link_uptime {
    struct spell spell;
    uint64_t cut_at;      /* when a fault last may have killed its connections silently; 0: never */
    uint64_t answered_at; /* the first answer in this spell, on a connection that is still open */
    uint64_t outdated_at; /* when the host was last told to replace its connection */
    bool is_outdated;     /* that connection is still open, and its answers show nothing */
};

/* Where a key lives, by the map or the settings that one node goes by. */
struct key_replicas {
    uint64_t map;
    uint32_t partition;
    struct node_set was, will, uncounted; /* as in struct roles */
    struct node_set of_partition;         /* the partition's replicas in any keyspace */
    bool moves, is_joint;
    struct node_set of_any_key; /* those replicas that own some key of the partition now */
    const struct keyspace_config *before, *after;
    struct keyspace_config keyspaces[2]; /* storage for `before` and `after` */
    bool is_in_sync;                     /* what that node says of its own copy */
    bool lacks_promises;                 /* It says that it has lost its ceiling. */
};

struct ended_request;

struct uptime {
    uint32_t node_count;
    uint64_t links_changed_at; /* the latest spell or replacement of any link between nodes */
    uint64_t fault_at;   /* when a fault last began or ended; planned work is none. 0: never */
    bool may_have_hints; /* some node has stored a hint, or has restarted */
    /* Since then, nothing but short pauses has disturbed the cluster; 0: more has, or none. */
    uint64_t only_paused_since;
    void *context;
    /* False when the node does not serve. Null: nobody knows, so nothing is demanded. */
    bool (*find_replicas)(void *context, uint32_t node, uint32_t key, struct key_replicas *found);
    /* Called for each request that is refused as unavailable; may be null. */
    void (*check_refusal)(void *context, const struct ended_request *request);
    struct link_uptime *links; /* hosts are the nodes, and then the clients */
    /* Successes before any fault that had their quorum for certain (oracle_availability.c). */
    struct proven_quorum {
        uint64_t kind, begun;
    } proven[1024];
    struct node_uptime nodes[];
};

/* All nodes are absent, and all links well. */
struct uptime *uptime_create(const struct scenario *scenario);
void uptime_destroy(struct uptime *uptime);

/* --- what happens. Setting a condition that already holds changes nothing. */

void uptime_set_node(struct history *history, uint32_t node, enum condition condition,
                     struct instant now);
void uptime_set_link(struct uptime *uptime, uint32_t host, uint32_t node, enum condition condition,
                     struct instant now);
/* Something has happened to the node or the link, with effects that last until `until`. */
void uptime_disturb_node(struct uptime *uptime, uint32_t node, uint64_t until);
void uptime_disturb_link(struct uptime *uptime, uint32_t host, uint32_t node, uint64_t until);
/* The node's disk has answered a read with an error, or with spoilt bytes. */
void uptime_note_damage(struct uptime *uptime, uint32_t node, struct instant now);
/* `busy`: for how long the node's disk has had anything under way, since the run began. */
void uptime_note_disk(struct uptime *uptime, uint32_t node, struct duration busy,
                      struct instant now);
void uptime_note_start(struct uptime *uptime, uint32_t node);
/* The peer's welcome, or else its write floor, has reached the node. */
void uptime_note_greeting(struct uptime *uptime, uint32_t node, uint32_t peer, bool is_welcome);
/* On the connection that `node` has dialled. */
void uptime_note_answer(struct uptime *uptime, uint32_t node, uint32_t peer, struct instant now);
void uptime_note_outdated(struct uptime *uptime, uint32_t node, uint32_t peer, struct instant now);
void uptime_note_closed(struct uptime *uptime, uint32_t node, uint32_t peer);

/* --- questions, each about the time from `begun` until now */

enum contact {
    CONTACT_APART,     /* the node cannot have waited in vain for the other */
    CONTACT_UNSURE,    /* something is wrong between them */
    CONTACT_RETURNING, /* nothing is wrong any more, but they may not have met again */
    CONTACT_LINKED,
};

static inline struct link_uptime *uptime_link(const struct uptime *uptime, uint32_t host,
                                              uint32_t node) {
    return &uptime->links[host * uptime->node_count + node];
}

uint64_t uptime_settling_time(const struct history *history);
/* Whether all nodes had noticed by `begun` what changed at `changed`. */
bool uptime_has_settled(const struct history *history, uint64_t changed, uint64_t begun);
/* Whether the node drains or has drained, and nothing else is wrong with the cluster. */
bool uptime_drains_calmly(const struct uptime *uptime, uint32_t node);
/* A node that is ready is linked with itself. */
enum contact uptime_contact(const struct history *history, uint32_t node, uint32_t other,
                            uint64_t begun);
/* The nodes that a request through `node` can count on, if the cluster has been calm; otherwise
 * none. Calm means that the node's group is apart from all other members, that the request's
 * `parties` in it are linked, and that nothing is wrong between them and the rest of the group.
 * That rest counts once all of it is linked too. */
struct node_set uptime_calm_group(const struct history *history, uint32_t node,
                                  struct node_set parties, struct node_set members, uint64_t begun);
/* Whether each of the nodes has been linked with every other. */
bool uptime_are_linked(const struct history *history, struct node_set nodes, uint64_t begun);
/* Since when all `others`, and their links with `node`, have been well; else UINT64_MAX. */
uint64_t uptime_well_since(const struct uptime *uptime, uint32_t node, struct node_set others);
/* Whether a request among these nodes may take longer than request_timeout, although they are
 * linked. */
bool uptime_may_be_slow(const struct uptime *uptime, struct node_set nodes, uint64_t begun);
/* Whether nothing has been wrong with the cluster, except that one node at a time was paused for
 * less than a quarter of request_timeout. */
bool uptime_was_only_paused(const struct uptime *uptime, uint64_t begun, struct instant now);
/* The nodes that have taken clients, and to which nothing blocks the host's way now. */
struct node_set uptime_within_reach(const struct uptime *uptime, uint32_t host, uint64_t begun);

#endif
