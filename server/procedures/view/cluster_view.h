/* cluster_view: one picture of a cluster, put together from what all its nodes say.
 *
 * What one node says may be wrong: it may be cut off, or have other settings than the rest. So
 * those nodes count that answer here and reach one another; the others count as failed.
 *
 *     struct cluster_view view;
 *     AWAIT(cluster_view_take(tool, &view, addresses, 1));
 *     if (view.state == CLUSTER_UNREACHABLE) puts(view.problem);
 *     cluster_view_free(&view);
 */
#ifndef DUNLIN_SERVER_CLUSTER_VIEW_H
#define DUNLIN_SERVER_CLUSTER_VIEW_H

#include "engine/node/coordinator/quorum/verdict.h"
#include "server/procedures/view/node_answer.h"

/* The last column is the exit code of `dunlin cluster health`. */
#define CLUSTER_STATES(X)                                                                          \
    X(CLUSTER_HEALTHY, "healthy", 0)                                                               \
    X(CLUSTER_UNREACHABLE, "unreachable", 1)                                                       \
    X(CLUSTER_DEGRADED, "degraded", 3)                                                             \
    X(CLUSTER_AT_RISK, "at risk", 4)

#define NODE_STATES(X)                                                                             \
    X(STATE_UP, "up")                                                                              \
    X(STATE_DISK_FULL, "disk full")         /* answers reads */                                    \
    X(STATE_DISK_FAILS, "disk fails")       /* the same */                                         \
    X(STATE_STARTING, "starting")           /* recovers its data */                                \
    X(STATE_OTHER_SETTINGS, "misfit")       /* places keys by other settings: serves no clients */ \
    X(STATE_OTHER_CLUSTER, "foreign")       /* has the data of another cluster */                  \
    X(STATE_OTHER_VERSION, "other version") /* speaks another peer protocol */                     \
    X(STATE_CUT_OFF, "cut off")             /* answers here, but does not reach the others */      \
    X(STATE_REFUSES, "refuses")             /* wants another password, or has too many clients */  \
    X(STATE_SILENT, "silent")               /* does not answer here; others reach it */            \
    X(STATE_DOWN, "down")                   /* nobody reaches it */

#define CLUSTER_STATE_NAME(name, text, code) name,
#define NODE_STATE_NAME(name, text) name,
enum cluster_state { CLUSTER_STATES(CLUSTER_STATE_NAME) };
enum node_state { NODE_STATES(NODE_STATE_NAME) };

enum { CLUSTER_ID_SIZE = 17 };

struct node_view {
    const char *name, *address, *rack, *datacentre; /* borrowed from the view */
    enum node_state state;
    char problem[512];    /* a sentence, or empty */
    bool has_lone_clock;  /* and that is its problem */
    bool awaits_founding; /* so it serves nothing, and that is its problem */
    bool answers;         /* the figures below are known */
    bool agrees;          /* the same members and partitions: what it says of them counts */
    bool is_short_of_memory, is_full_of_hints;
    bool has_disk_fault; /* full or failing, also where `state` says that it is cut off */
    uint64_t uptime_seconds, clients, keys, bytes;
    uint64_t hints_kept; /* by it for others */
    uint64_t hints_due;  /* for it, kept by others */
    uint32_t share;      /* of all copies in the default keyspace, in hundredths of a percent */
    uint32_t not_held;   /* partitions of which its copy does not count yet */
    uint32_t to_compare; /* those that it compares before keyspaces change */
    uint32_t differing;  /* partitions of which another node has another copy, and nobody writes */
    uint64_t filled_percent, seconds_left; /* of `not_held` and `to_compare`; 0: not known */
    uint64_t damages, damages_lost;
    uint64_t partitions_with_holes, partitions_with_losses, blocks_unreadable, blocks_bad;
    uint64_t disk_growth, disk_lasts_seconds; /* while expired keys are kept; growth 0: not known */
};

/* What one node says of another. */
struct relation {
    bool is_reached;
    uint64_t hints; /* that it keeps for it */
};

struct cluster_view {
    enum cluster_state state;
    enum failure_unit unit;           /* whose failure `state` is about */
    char problem[512];                /* of an unreachable cluster */
    char cluster_id[CLUSTER_ID_SIZE]; /* that most nodes have; empty: none yet */
    char *seed;                       /* the address that told the members */
    bool is_changing;                 /* nodes told of different members */
    bool map_is_stuck;                /* too few nodes can vote on a change */
    bool map_awaits_voter; /* A new disk has yet to get its vote, and more could leave too few. */
    uint32_t node_count, partition_count, keyspace_count;
    struct node_view *nodes; /* as the nodes number them */
    uint32_t *by_name;       /* the numbers, in the order of the names: n2 before n10 */
    /* with the highest quorums that any node has */
    struct keyspace_verdict keyspaces[NODE_KEYSPACES_MAX];
    bool has_unit[FAILURE_UNITS]; /* there are several, and they are not the same as another unit */
    struct buffer moves_wait;     /* lines of change_wait.h; seeds_ask() fills them in */
    struct buffer settings;       /* lines of differing_settings.h */
    struct copies copies;
    struct node_answer lists, *answers;
    struct relation *relations; /* cluster_view_told() */
};

void cluster_view_take(struct tool *tool, struct cluster_view *view, const char *const *seeds,
                       uint32_t seed_count);
void cluster_view_free(struct cluster_view *view);
/* Lets the state say whether a whole host may fail. */
void cluster_view_judge_hosts(struct cluster_view *view);

/* The number of the node with this name; `node_count` when there is none. */
uint32_t cluster_view_find(const struct cluster_view *view, const char *name);
/* What node `from` says of node `to`; zero when it has not answered, or does not know it. */
static inline struct relation *cluster_view_told(const struct cluster_view *view, uint32_t from,
                                                 uint32_t to) {
    return &view->relations[(size_t)from * view->node_count + to];
}
/* Whether the node waits for lost data to return, or for `dunlin cluster accept-loss`. */
bool node_view_has_lost(const struct node_view *node);
/* Without harm that the settings would let it survive: healthy or degraded. A node whose clock
 * stands alone could not take over the clients, and without a map that can change no node could be
 * replaced. */
bool cluster_may_lose_a_node(const struct cluster_view *view);
/* It is up, has all its copies, and nothing is to be repaired. */
bool node_view_is_well(const struct node_view *node);
/* A keyspace whose n is more than the cluster has hosts; null when there is none. A lone node is
 * taken to be alone on purpose. */
const struct keyspace_config *cluster_view_short_of_hosts(const struct cluster_view *view);
/* The node whose disk expired keys will fill first; null when they fill none. */
const struct node_view *cluster_view_first_full(const struct cluster_view *view);
const char *cluster_state_name(enum cluster_state state);
int cluster_state_exit_code(enum cluster_state state);
const char *node_state_name(enum node_state state);
/* The name of a unit that may fail: that of a node, a host, a rack or a data centre. */
const char *cluster_unit_name(const struct cluster_view *view, enum failure_unit unit,
                              uint32_t number);

#endif
