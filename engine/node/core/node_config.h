/* node_config: what a node is created with, and the rows of its settings.
 *
 * A setting is a row below, which also makes its field in the struct of the configuration. The
 * daemon, the simulator and docs/settings.md walk the rows (engine/base/setting.h explains them).
 * The store's settings are in engine/store/store_config.h.
 *
 *     struct node_config config;
 *     node_config_default(&config);
 *     config.members = members;                      // and cluster, name, keyspaces
 *     if (!node_config_is_valid(&config, &problem)) ...
 */
#ifndef DUNLIN_NODE_NODE_CONFIG_H
#define DUNLIN_NODE_NODE_CONFIG_H

#include "engine/base/effect.h"
#include "engine/data/centres.h"
#include "engine/node/core/user_config.h"
#include "engine/store/store_config.h"

enum { NODE_NAME_MAX = 63, NODE_KEYSPACES_MAX = 32, NODE_REPLICAS_MAX = 8 };

#define GENERAL_SETTINGS(X)                                                                        \
    X(general, partitions, SETTING_POWER_OF_TWO(16384), partition_count, "1024",                   \
      "how many parts the ring has; fixed when the cluster is born")                               \
    X(general, vnodes, SETTING_NUMBER(1, 1024), vnodes, "256",                                     \
      "tokens of a member of weight 1; fixed when the cluster is born")                            \
    X(general, placement, SETTING_CHOICE(founding_rule, "auto, ring, balanced"), placement,        \
      "auto",                                                                                      \
      "how a new cluster shares out its partitions: see [Placement](deploy.md#placement). An "     \
      "existing cluster keeps what it was born with")                                              \
    X(general, read_repair, SETTING_SWITCH, read_repair, "true",                                   \
      "a read brings replicas up to date that have missed a write")                                \
    X(general, ask_all, SETTING_SWITCH, ask_all, "false",                                          \
      "a read asks every replica and takes the first answers, not only as many as it needs. With " \
      "`read_repair` it always does")                                                              \
    X(general, scan, SETTING_CHOICE(scan_scope, "node, cluster"), scan, "node",                    \
      "which keys `SCAN` walks: this node's share, or all. See "                                   \
      "[Scanning all keys](clients.md#scanning-all-keys)")                                         \
    X(general, dbsize, SETTING_CHOICE(scan_scope, "node, cluster"), dbsize, "node",                \
      "which keys `DBSIZE` counts: this node's share, or all, by a walk as for `KEYS`")            \
    X(general, refusal_code, SETTING_CHOICE(refusal_code, "err, unsupported"), refusal_code,       \
      "err",                                                                                       \
      "the first word of the error for a command that Dunlin lacks. Some clients hide `-ERR` and " \
      "raise `-UNSUPPORTED`: see [What is refused](clients.md#what-is-refused)")                   \
    X(general, log_level, SETTING_CHOICE(note_level, "none, error, warning, info, detail"),        \
      note_level, "info", "how much the node tells of itself")

#define TIMING_SETTINGS(X)                                                                         \
    X(timing, request_timeout, SETTING_DURATION(1), request_timeout, "2s",                         \
      "how long a request may take: see [Distant nodes](deploy.md#distant-nodes)")                 \
    X(timing, client_patience, SETTING_DURATION(1), client_patience, "30s",                        \
      "how long a client may take none of its replies: see [Memory](deploy.md#memory)")            \
    X(timing, client_idle_timeout, SETTING_DURATION(0), client_idle_timeout, "0",                  \
      "closes a client's connection that has been idle for so long; 0: never")                     \
    X(timing, tcp_keepalive, SETTING_DURATION(0), tcp_keepalive, "300s",                           \
      "probes a silent connection after this time, and closes it after twice this time if the "    \
      "other machine is gone; 0: no probes")                                                       \
    X(timing, slowlog_after, SETTING_DURATION(0), slowlog_after, "10ms",                           \
      "a command that takes this long enters the slow log, see `SLOWLOG`")                         \
    X(timing, hedge_after, SETTING_DURATION(0), hedge_after, "50ms",                               \
      "when another replica helps a slow one; 0: never")                                           \
    X(timing, gossip_interval, SETTING_DURATION(1), gossip_interval, "500ms",                      \
      "how often a node gossips with another")                                                     \
    X(timing, suspect_after, SETTING_DURATION(1), suspect_after_min, "2s",                         \
      "when a silent member is suspected, at the earliest")                                        \
    X(timing, dead_after, SETTING_DURATION(1), dead_after, "10s",                                  \
      "how long after the suspicion it counts as dead")                                            \
    X(timing, reconnect_after, SETTING_DURATION(1), reconnect_after, "200ms",                      \
      "pause before a lost link is dialled again")                                                 \
    X(timing, handoff_interval, SETTING_DURATION(0), handoff_interval, "5s",                       \
      "how often hints are looked through for delivery; 0: they are kept, never delivered")        \
    X(timing, anti_entropy_interval, SETTING_DURATION(0), anti_entropy_interval, "30s",            \
      "how often the node compares its trees with those of other owners; 0: never")

#define LIMITS_SETTINGS(X)                                                                         \
    X(limits, key, SETTING_SIZE(1, 32768), key_bytes_max, "4KiB", "size of a key")                 \
    X(limits, value, SETTING_SIZE(1, 16 << 20), value_bytes_max, "1MiB", "size of a value")        \
    X(limits, requests, SETTING_NUMBER(1, 1 << 24), requests_max, "65536",                         \
      "requests under way; further ones are answered `-BUSY`")                                     \
    X(limits, clients, SETTING_NUMBER(1, UINT32_MAX), clients_max, "10000",                        \
      "connections of clients")                                                                    \
    X(limits, pipeline, SETTING_NUMBER(1, UINT32_MAX), pipeline_max, "1024",                       \
      "commands of one connection that run side by side; further ones wait")                       \
    X(limits, client_output, SETTING_SIZE(64 << 10, UINT64_MAX), client_output_bytes_max, "64MiB", \
      "bytes of replies that a client has not taken yet")                                          \
    X(limits, peer_output, SETTING_SIZE(1 << 20, UINT64_MAX), peer_output_bytes_max, "64MiB",      \
      "bytes that another member has not taken yet")                                               \
    X(limits, memory, SETTING_SIZE(BUDGET_BYTES_MIN, UINT64_MAX), memory_bytes_max, "256MiB",      \
      "everything that clients and other nodes can make this node hold: see "                      \
      "[Memory](deploy.md#memory). In a node's file, the default is a quarter of what the "        \
      "process may use, 1GiB at most")                                                             \
    X(limits, slowlog, SETTING_NUMBER(0, 10000), slowlog_max, "128",                               \
      "entries of the slow log; 0: none are kept")                                                 \
    X(limits, hints, SETTING_SIZE(0, UINT64_MAX), hint_bytes_max, "1GiB", "bytes of hints")        \
    X(limits, disk_reserve, SETTING_SIZE(0, UINT64_MAX), disk_reserve_bytes, "256MiB",             \
      "free space for deletes and dead keys' removal, at most a quarter of the disk: see "         \
      "[A full disk](runbook.md#a-disk-is-full-or-failing). 0: none")                              \
    X(limits, repair_rate, SETTING_SIZE(0, UINT64_MAX), repair_rate, "64MiB",                      \
      "bytes a second that the node sends and asks for to bring nodes up to date, while it "       \
      "answers requests: see [Streaming rate](topology.md#streaming-rate). 0: no "                 \
      "limit")

#define KEYSPACE_SETTINGS(X)                                                                       \
    X(keyspace, name, SETTING_TEXT, name, "default", "what messages call it")                      \
    X(keyspace, prefix, SETTING_TEXT, prefix, "",                                                  \
      "the keyspace has the keys that begin with it. The longest prefix that fits a key decides; " \
      "one keyspace must have the empty one")                                                      \
    X(keyspace, n, SETTING_WHOLE_OR(1, NODE_REPLICAS_MAX, "{east: 3, west: 2}"), n, "3",           \
      "replicas of each key, or how many in each data centre: see "                                \
      "[Data centres](deploy.md#data-centres). There may be fewer hosts than a plain `n`: "        \
      "then there are as many replicas as hosts, and quorums shrink to match")                     \
    X(keyspace, r, SETTING_PART_OR(1, keyspace_config, n, "local, each, all"), r, "2",             \
      "replicas that a read waits for; n / 2 + 1 when only `n` is given")                          \
    X(keyspace, w, SETTING_PART_OR(1, keyspace_config, n, "local, each, all"), w, "2",             \
      "replicas that a write waits for; n / 2 + 1 when only `n` is given")                         \
    X(keyspace, dw, SETTING_PART_OF(0, keyspace_config, n), dw, "0",                               \
      "replicas that must have a write on disk before it is acknowledged; 0: as `store.sync` has " \
      "it")                                                                                        \
    X(keyspace, pr, SETTING_PART_OF(0, keyspace_config, n), pr, "0",                               \
      "replicas of a read that must be among the first n, not fallbacks")                          \
    X(keyspace, pw, SETTING_PART_OF(0, keyspace_config, n), pw, "0",                               \
      "replicas of a write that must be among the first n, not fallbacks")                         \
    X(keyspace, sloppy, SETTING_SWITCH, sloppy, "true",                                            \
      "the next healthy nodes are fallbacks for replicas that cannot be reached, and keep hints "  \
      "for them")                                                                                  \
    X(keyspace, strict, SETTING_SWITCH, strict, "false",                                           \
      "a write first asks a quorum for the key's timestamp, a read repairs replicas before it "    \
      "answers, and `atomicity: auto` refuses. Keys are linearizable with r + w > n and `sloppy: " \
      "false`, and with `dw` = `w` [across power losses](guarantees.md#strict-keyspaces)")         \
    X(keyspace, siblings, SETTING_CHOICE(keyspace_siblings, "winner, error"), siblings, "winner",  \
      "what `GET` does with concurrent values: `winner` shows one, `error` answers `-SIBLINGS`")   \
    X(keyspace, atomicity, SETTING_CHOICE(keyspace_atomicity, "auto, best_effort, refuse"),        \
      atomicity, "auto",                                                                           \
      "conditional writes, and transactions on several keys, are only [best "                      \
      "effort](guarantees.md#updates): whether to run them. `auto` refuses them in a strict "      \
      "keyspace")

struct general_texts {
    GENERAL_SETTINGS(SETTING_AS_TEXT)
};
struct timing_texts {
    TIMING_SETTINGS(SETTING_AS_TEXT)
};
struct limits_texts {
    LIMITS_SETTINGS(SETTING_AS_TEXT)
};
struct keyspace_texts {
    KEYSPACE_SETTINGS(SETTING_AS_TEXT)
};
/* The first three fill a node_config, the last one a keyspace_config. */
extern const struct setting_table GENERAL_TABLE, TIMING_TABLE, LIMITS_TABLE, KEYSPACE_TABLE;

enum founding_rule { FOUNDING_AUTO, FOUNDING_RING, FOUNDING_BALANCED };
enum scan_scope { SCAN_NODE, SCAN_CLUSTER };
enum refusal_code { REFUSAL_ERR, REFUSAL_UNSUPPORTED };
enum keyspace_siblings { KEYSPACE_WINNER, KEYSPACE_ERROR };
enum keyspace_atomicity { ATOMICITY_AUTO, ATOMICITY_BEST_EFFORT, ATOMICITY_REFUSE };

/* A keyspace has the keys that begin with its prefix. One has the empty prefix: the default. */
struct keyspace_config {
    KEYSPACE_SETTINGS(SETTING_AS_FIELD)
    struct centres centres; /* n of each data centre; none: the replicas may be anywhere */
    /* Where those must be that r and w count. For `local` and `each` these are the fewest
     * replicas that they can mean, so that r + w > n still says that reads meet writes. */
    enum quorum_place r_place, w_place;
};

static inline bool keyspace_allows_best_effort(const struct keyspace_config *keyspace) {
    return keyspace->atomicity == ATOMICITY_AUTO ? !keyspace->strict
                                                 : keyspace->atomicity == ATOMICITY_BEST_EFFORT;
}

struct member_config {
    struct bytes name;                   /* unique; the member id is hash64(name) */
    struct bytes address;                /* "host:port" of its peer port */
    struct bytes client_address;         /* "host:port" that CLUSTER SLOTS shows */
    struct bytes host, rack, datacentre; /* names; empty host: the member's name */
    /* Where the member itself says that it takes clients: see member_client_address(). Of this node
     * the host may be empty, for "wherever you have reached me". */
    struct bytes announced;
    uint32_t weight;
    /* It takes copies, as who mints a write must, and counts as no replica: no read asks it, and no
     * quorum has it. Only simulations set this, because members do not compare it. */
    bool only_coordinates;
};

struct node_config {
    struct bytes cluster; /* peers of another cluster are refused */
    struct bytes name;    /* which of the members this node is */
    struct bytes map;     /* of a node that joins a cluster: what a member gave; else empty */
    struct bytes release; /* the lines of INFO about the program; empty in the simulator */
    struct bytes compared; /* with other members: setting_list.h. Empty in the simulator */
    /* The newest version of the peer protocol that the node speaks. 0: the program's. With a lower
     * one it behaves as the older program, for simulations of upgrades. */
    uint32_t protocol_newest;
    /* An empty secret is not set. The node's own copy of the configuration has none of these:
     * client/users.h and peers/peer_proof.h keep their digests. */
    struct bytes password, second_password; /* of the user default; of peers without their own */
    struct bytes peer_secret, second_peer_secret;
    const struct user_config *users;
    uint32_t user_count;

    const struct member_config *members;
    uint32_t member_count;
    const struct keyspace_config *keyspaces; /* the default (empty prefix) is among them */
    uint32_t keyspace_count;

    GENERAL_SETTINGS(SETTING_AS_FIELD)
    TIMING_SETTINGS(SETTING_AS_FIELD)
    LIMITS_SETTINGS(SETTING_AS_FIELD)
    struct store_config store;
};

/* Fills every field but cluster, name, members and keyspaces with what a production node uses. */
void node_config_default(struct node_config *config);
struct keyspace_config keyspace_config_default(void);
/* Sets what the texts say. Where they give only `n`, the quorums are a majority of it. Names of
 * data centres are borrowed from the texts. */
MUST_USE bool keyspace_config_read(struct keyspace_config *config,
                                   const struct keyspace_texts *texts,
                                   struct setting_problem *problem);
/* True when the configuration makes sense; otherwise appends one sentence that names the setting
 * and the reason. */
MUST_USE bool node_config_is_valid(const struct node_config *config, struct buffer *problem);

#endif
