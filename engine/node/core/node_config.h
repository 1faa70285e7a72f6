/* node_config: what a node is created with, and the rows of its settings.
 *
 * A setting is a row below, which also makes its field in the struct of the configuration. The
 * daemon, the simulator and docs/reference/settings.md walk the rows (engine/base/setting.h
 * explains them). The store's settings are in engine/store/store_config.h, and a keyspace's in
 * engine/data/keyspace_config.h.
 *
 *     struct node_config config;
 *     node_config_default(&config);
 *     config.members = members;                      // and cluster, name, keyspaces
 *     if (!node_config_is_valid(&config, &problem)) ...
 */
#ifndef DUNLIN_NODE_NODE_CONFIG_H
#define DUNLIN_NODE_NODE_CONFIG_H

#include "engine/base/effect.h"
#include "engine/data/keyspace_config.h"
#include "engine/node/core/user_config.h"
#include "engine/store/store_config.h"

enum { NODE_NAME_MAX = 63, NODE_KEYSPACES_MAX = 32, NODE_REPLICAS_MAX = KEYSPACE_REPLICAS_MAX };
enum { NODE_KEY_BYTES_MAX = 32768 };

#define GENERAL_SETTINGS(X)                                                                        \
    X(general, partitions, SETTING_POWER_OF_TWO(16384), partition_count, "1024",                   \
      "how many parts the ring has; fixed when the cluster is born")                               \
    X(general, vnodes, SETTING_NUMBER(1, 1024), vnodes, "256",                                     \
      "tokens of a member of weight 1; fixed when the cluster is born")                            \
    X(general, placement, SETTING_CHOICE(founding_rule, "auto, ring, balanced"), placement,        \
      "auto",                                                                                      \
      "how a new cluster shares out its partitions: see [Placement](../deploy.md#placement). An "  \
      "existing cluster keeps what it was born with")                                              \
    X(general, read_repair, SETTING_SWITCH, read_repair, "true",                                   \
      "a read brings replicas up to date that have missed a write")                                \
    X(general, ask_all, SETTING_SWITCH, ask_all, "false",                                          \
      "a read asks every replica and takes the first answers, not only as many as it needs. With " \
      "`read_repair` it does anyway, but a replica answers a read with R = 1 alone")               \
    X(general, scripts, SETTING_SWITCH, runs_scripts, "true",                                      \
      "users with the right `scripting` may run [Lua scripts](../scripts.md). A cluster that was " \
      "upgraded runs them only if its files say so. Give all nodes the same value")                \
    X(general, redis_mode, SETTING_CHOICE(redis_mode, "cluster, standalone, both"), redis_mode,    \
      "cluster",                                                                                   \
      "whether the node presents itself as part of a Redis Cluster, as a single server, or as "    \
      "[both](../failover.md#a-single-server-a-cluster-or-both)")                                  \
    X(general, redirects, SETTING_CHOICE(redirects, "detected, all, hosts"), redirects, "hosts",   \
      "which clients get `-MOVED` from a node that cannot serve: see "                             \
      "[Failover](../failover.md#cluster-clients)")                                                \
    X(general, sentinel_names, SETTING_TEXT, sentinel_names, "mymaster master redis dunlin",       \
      "the names that `SENTINEL MASTERS` lists beside the cluster's, with spaces between them. "   \
      "See [Failover](client_details.md#the-masters-name)")                                        \
    X(general, databases, SETTING_NUMBER(1, DATABASES_MAX), databases, "16",                       \
      "how many [numbered databases](../clients.md#numbered-databases) `SELECT` accepts. A "       \
      "reload applies it")                                                                         \
    X(general, log_level, SETTING_CHOICE(note_level, "none, error, warning, info, detail"),        \
      note_level, "info", "how much the node tells of itself")

#define TIMING_SETTINGS(X)                                                                         \
    X(timing, request_timeout, SETTING_DURATION(1), request_timeout, "2s",                         \
      "how long a request may take: see [Distant nodes](../deploy.md#distant-nodes)")              \
    X(timing, client_patience, SETTING_DURATION(1), client_patience, "30s",                        \
      "how long a client may take none of its replies: see [Memory](../deploy.md#memory)")         \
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
      "pause before a lost link is dialled again; to a dead member it doubles, up to twice "       \
      "`suspect_after`. A start may [wait](disk_details.md#snapshots) three times as long")        \
    X(timing, handoff_interval, SETTING_DURATION(0), handoff_interval, "5s",                       \
      "how often hints are looked through for delivery; 0: they are kept, never delivered")        \
    X(timing, anti_entropy_interval, SETTING_DURATION(0), anti_entropy_interval, "30s",            \
      "how often the node compares its trees with those of other replicas; 0: never")              \
    X(timing, scrub_interval, SETTING_DURATION(0), scrub_interval, "168h",                         \
      "how often the node checks its Merkle trees against its data: see "                          \
      "[Scrubbing](../disks.md#scrubbing). 0: only on demand")                                     \
    X(timing, set_aside_for, SETTING_DURATION(0), set_aside_for, "168h",                           \
      "how long a node keeps a value that it has [set aside](../disks.md#values-set-aside)")       \
    X(timing, clock_bound, SETTING_DURATION(0), clock_bound, "100ms",                              \
      "how far ahead the node saves its clock, and so the longest wait of a start after a "        \
      "crash: see [Timestamps](../internals/causality.md#timestamps). 0: not ahead")               \
    X(timing, auto_commit_after, SETTING_DURATION(0), auto_commit_after, "0",                      \
      "the cluster commits a plan of joins that has been unchanged for so long: see "              \
      "[Growing by itself](../topology.md#growing-by-itself). 0: never")

#define LIMITS_SETTINGS(X)                                                                         \
    X(limits, key, SETTING_SIZE(1, NODE_KEY_BYTES_MAX), key_bytes_max, "4KiB",                     \
      "size of a key that is written")                                                             \
    X(limits, value, SETTING_SIZE(1, 16 << 20), value_bytes_max, "1MiB", "size of a value")        \
    X(limits, inline_value, SETTING_SIZE(0, UINT64_MAX), inline_value_bytes_max, "512",            \
      "size of a stored value that lies beside its key. Larger ones go to [value "                 \
      "tables](../internals/storage.md#large-values), which saves writing and costs one more "     \
      "read in a lookup. 0: no limit")                                                             \
    X(limits, row_cache, SETTING_NUMBER(0, 100), row_cache_percent, "75",                          \
      "percentage of `store.cache` that the [row cache](../internals/storage.md#the-row-cache) "   \
      "may take. Blocks get what it does not use. 0: there is none")                               \
    X(limits, requests, SETTING_NUMBER(1, 1 << 24), requests_max, "65536",                         \
      "requests under way; further ones are answered `-BUSY`")                                     \
    X(limits, clients, SETTING_NUMBER(1, UINT32_MAX), clients_max, "10000",                        \
      "connections of clients, beside [a reserve](resources.md#the-operators-reserve). A reload "  \
      "applies it")                                                                                \
    X(limits, pipeline, SETTING_NUMBER(1, UINT32_MAX), pipeline_max, "1024",                       \
      "commands of one connection that run side by side; further ones wait")                       \
    X(limits, client_output, SETTING_SIZE(64 << 10, UINT64_MAX), client_output_bytes_max, "64MiB", \
      "bytes of replies that a client has not taken yet")                                          \
    X(limits, peer_output, SETTING_SIZE(1 << 20, UINT64_MAX), peer_output_bytes_max, "64MiB",      \
      "bytes that another member has not taken yet. It is raised to four times `value`")           \
    X(limits, memory, SETTING_SIZE(BUDGET_BYTES_MIN, UINT64_MAX), memory_bytes_max, "256MiB",      \
      "everything that clients and other nodes can make this node hold: see "                      \
      "[Memory](../deploy.md#memory). In a node's file, the default is a quarter of what the "     \
      "process may use, 1GiB at most")                                                             \
    X(limits, slowlog, SETTING_NUMBER(0, 10000), slowlog_max, "128",                               \
      "entries of the slow log; 0: none are kept")                                                 \
    X(limits, script_steps, SETTING_NUMBER(1000, 1000000000), script_steps_max, "2000000",         \
      "work of one script, in Lua instructions or their like: see "                                \
      "[Limits](../scripts.md#limits)")                                                            \
    X(limits, hints, SETTING_SIZE(0, UINT64_MAX), hint_bytes_max, "1GiB",                          \
      "bytes of hints. A node whose file leaves it out takes a fiftieth of its disk, in whole "    \
      "GiB from 1 to 16")                                                                          \
    X(limits, disk_reserve, SETTING_SIZE(0, UINT64_MAX), disk_reserve_bytes, "256MiB",             \
      "free space for deletes and dead keys' removal, at most a quarter of the disk: see "         \
      "[A full disk](../runbook.md#a-disk-is-full-or-failing). 0: none")                           \
    X(limits, scrub_rate, SETTING_SIZE(1, UINT64_MAX), scrub_rate, "4MiB",                         \
      "bytes a second that a [scrub](../disks.md#scrubbing) reads")                                \
    X(limits, set_aside, SETTING_SIZE(0, UINT64_MAX), set_aside_bytes_max, "256MiB",               \
      "space for values that are [set aside](../disks.md#values-set-aside). 0: none is kept")      \
    X(limits, repair_rate, SETTING_SIZE_OR_AUTO, repair_rate, "auto",                              \
      "bytes a second that the node sends and asks for to bring nodes up to date: see "            \
      "[Streaming rate](../topology.md#streaming-rate). auto: as many as "                         \
      "the clients' latency allows. 0: no limit")

struct general_texts {
    GENERAL_SETTINGS(SETTING_AS_TEXT)
};
struct timing_texts {
    TIMING_SETTINGS(SETTING_AS_TEXT)
};
struct limits_texts {
    LIMITS_SETTINGS(SETTING_AS_TEXT)
};
extern const struct setting_table GENERAL_TABLE, TIMING_TABLE, LIMITS_TABLE;

enum founding_rule { FOUNDING_AUTO, FOUNDING_RING, FOUNDING_BALANCED };
enum redis_mode { REDIS_MODE_CLUSTER, REDIS_MODE_STANDALONE, REDIS_MODE_BOTH };
enum redirects { REDIRECTS_DETECTED, REDIRECTS_ALL, REDIRECTS_HOSTS };

static inline const char *redis_mode_name(enum redis_mode mode) {
    return mode == REDIS_MODE_CLUSTER ? "cluster" : "standalone";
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
    struct bytes cluster;  /* peers of another cluster are refused */
    struct bytes name;     /* which of the members this node is */
    struct bytes map;      /* of a node that joins a cluster: what a member gave; else empty */
    struct bytes release;  /* the lines of INFO about the program; empty in the simulator */
    struct bytes compared; /* with other members: setting_list.h. Empty in the simulator */
    /* The newest version of the peer protocol that the node speaks. 0: the program's. With a lower
     * one it behaves as the older program, for simulations of upgrades. */
    uint32_t protocol_newest;
    /* The node's file leaves these out, so they follow the version at which the cluster was
     * founded: only a new cluster runs scripts, and has keyspace_config_of_locks(). While that
     * version is not known, the safer choice holds: no scripts, and safe locks. */
    bool omits_scripts, omits_keyspaces;
    /* The host has found no founding mark, so an empty directory founds nothing: peers/gate.h. */
    bool lacks_mark;
    bool takes_jobs; /* the host performs EFFECT_JOB; otherwise the steps do all the work */
    /* An empty secret is not set. The node's own copy of the configuration has none of these:
     * users.h and peers/peer_proof.h keep their digests. */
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
    struct store_fixed_limits store_limits;
};

/* Fills every field but cluster, name, members and keyspaces with what a production node uses. */
void node_config_default(struct node_config *config);
/* True when the configuration makes sense; otherwise appends one sentence that names the setting
 * and the reason. */
MUST_USE bool node_config_is_valid(const struct node_config *config, struct buffer *problem);

#endif
