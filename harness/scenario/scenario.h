/* scenario: what one file under scenarios/ asks for, checked and in units.
 *
 *     plain file --libcyaml--> struct scenario_file: texts --scenario_read--> struct scenario
 *
 * A scenario is data: the same scenario and seed give the same run. The ranges in it are drawn for
 * each seed when the schedule is made (schedule.h).
 *
 *     struct buffer problem = {0};
 *     struct scenario *scenario = scenario_load("scenarios/crash_restart.yaml", 7, &problem);
 *     scenario_destroy(scenario);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_H
#define DUNLIN_HARNESS_SCENARIO_H

#include "engine/node/node.h"
#include "harness/tables/actions.h"
#include "harness/tables/faults.h"
#include "harness/tables/needs.h"
#include "harness/tables/oracles.h"
#include "server/yaml/config_problem.h"
#include "sim/world.h"

enum {
    SCENARIO_NODES_MAX = 1000,
    SCENARIO_NODES_FEW = 64, /* above so many, defaults and bounds follow the size */
    SCENARIO_GROUPS_MAX = 16,
    SCENARIO_CLIENTS_MAX = 128, /* all groups together */
    SCENARIO_POOL_MAX = 4096,   /* connections of one group */
    SCENARIO_CONNECTIONS_MAX = 32768,
    SCENARIO_FAULTS_MAX = 4096,
    SCENARIO_MEBIBYTES_MAX = 128, /* of a file: a case may have a million operations */
    SCENARIO_KEYS_MAX = 1000000,
    SCENARIO_COMMAND_KEYS_MAX = 1000,
    SCENARIO_COUNTER_KEYS_MAX = 1200000, /* no stored counter's key has a higher number */
    SCENARIO_KEYS_DEFAULT = 100,
    SCENARIO_BY_MAX = 1000000, /* of one increment */
    SCENARIO_LIMITS_MAX = 64,
    SCENARIO_OBJECTIVES_MAX = 16,
    SCENARIO_TRADEOFF_MAX = NODE_REPLICAS_MAX,
    SCENARIO_PARTITION_GROUPS_MAX = 16,
    SCENARIO_NAME_MAX = NODE_NAME_MAX,
};

/* A value between both ends, drawn once per seed. */
struct value_range {
    uint64_t low, high;
};

/* What a step costs for the work in it (run_work.c). */
struct work_cost {
    struct duration entry, kibibyte, socket;
    struct duration stored_kibibyte, peer_kibibyte; /* on top of `kibibyte` */
};

static inline bool work_is_free(const struct work_cost *cost) {
    return cost->entry.nanoseconds == 0 && cost->kibibyte.nanoseconds == 0 &&
           cost->socket.nanoseconds == 0 && cost->stored_kibibyte.nanoseconds == 0 &&
           cost->peer_kibibyte.nanoseconds == 0;
}

struct scenario_node {
    char name[SCENARIO_NAME_MAX + 1];
    const char *datacentre, *rack, *host; /* empty when not given */
    uint32_t weight;
    bool only_coordinates; /* its copies count as no replicas */
    bool old_program;      /* at the start */
    struct clock_settings clock;
    struct disk_settings disk;
    struct distribution step_cost, asking_cost;
    struct work_cost work_cost;
};

struct datacentre_link {
    const char *from, *to;
    struct link_settings link, back; /* they differ only in their shared line */
    bool one_way;
};

struct scenario;

/* From one data centre to another; null: the file has none. */
const struct datacentre_link *scenario_link_between(const struct scenario *scenario,
                                                    const char *from, const char *to);

struct scenario_cluster {
    uint32_t node_count;
    uint32_t founder_count; /* the others come by the fault `join` */
    /* a key has no more copies than there are machines, whatever n says */
    uint32_t machine_count;
    bool forms_first;            /* timed faults wait until the cluster has formed */
    bool has_patient_operator;   /* its commands wait for silent nodes as long as real ones */
    bool has_flow_control;       /* sim/client_line.h */
    struct scenario_node *nodes; /* owned by the scenario */
    struct keyspace_config keyspaces[NODE_KEYSPACES_MAX];
    struct node_config node; /* members, name and keyspaces are set per node by the run */
    struct duration
        /* a node that gave up is started again after this; 0: only at the end */
        restart_after_halt;
};

/* What the cluster's nodes are told of this one; the addresses are kept by the caller. */
struct member_config scenario_member(const struct scenario_node *node, const char *address,
                                     const char *client_address);

/* The keyspace of a key: the one with the longest prefix. */
const struct keyspace_config *scenario_keyspace_of(const struct scenario_cluster *cluster,
                                                   struct bytes key);
const struct keyspace_config *scenario_keyspace_at(const struct scenario_cluster *cluster,
                                                   struct key_scope scope);

struct host_set;
bool scenario_share_machine(const struct scenario_cluster *cluster, uint32_t one, uint32_t other);
/* On how many machines these nodes are; and the founders. */
uint32_t scenario_count_machines(const struct scenario_cluster *cluster,
                                 const struct host_set *nodes);
uint32_t scenario_count_founding_machines(const struct scenario_cluster *cluster);
/* Nodes that only coordinate. */
uint32_t scenario_count_coordinators(const struct scenario_cluster *cluster);
/* How many replicas each of its keys has at least: no two copies lie on one machine, and those on
 * nodes that only coordinate count for nothing. */
uint32_t scenario_replicas_of(const struct scenario_cluster *cluster,
                              const struct keyspace_config *keyspace);

/* True when nothing that changes during the run gives keys other owners. */
bool scenario_keys_stay(const struct scenario *scenario);
/* Whether both give every key the same owners. */
bool scenario_places_alike(const struct scenario_cluster *left,
                           const struct scenario_cluster *right);

/* Whether the cluster is founded with the release before this one. Its keyspaces then have the
 * defaults of that release. */
bool scenario_has_old_program(const struct scenario *scenario);
/* The keyspaces that say `dw: 0`, and so keep it when the version is raised. Returns how many. */
uint32_t scenario_name_caches(const struct scenario *scenario,
                              struct bytes names[NODE_KEYSPACES_MAX]);
/* The weakest promise that a key's writes get while settings change: the least of all settings that
 * the scenario gives its nodes. */
struct keyspace_config scenario_least_keyspace(const struct scenario *scenario, struct bytes key);

/* `when` of a fault or an operation: it waits for a mark of the engine (mark_wait.h). */
struct scenario_trigger {
    bool is_set;
    uint32_t mark;       /* enum mark */
    const char *nodes;   /* whose hits count, as a set of names; null: all */
    uint32_t occurrence; /* from 1 */
    struct duration delay;
    /* In place of a mark, a command of a program: names, `reads`, `writes` or `any`. */
    const char *command;
    const char *key, *clients; /* a pattern, and a set of names; null: all */
    uint32_t per_million;      /* it strikes again and again with this chance; 0: once */
    bool is_at_request;        /* else when the node's reply arrives */
};

/* --- clients ---------------------------------------------------------------------------------- */

enum context_policy {
    CONTEXT_FRESH, /* read right before the write */
    CONTEXT_LAST,  /* the one of the client's last reply about this key, if any */
    CONTEXT_NONE,  /* the empty context: concurrent with everything */
};
enum key_distribution { KEYS_UNIFORM, KEYS_ZIPF, KEYS_SEQUENTIAL, KEYS_FRESH };
enum node_choice { CHOICE_STICKY, CHOICE_ANY };
enum discovery_habit {
    DISCOVERY_NONE,
    DISCOVERY_SENTINEL_EVENTS,
    DISCOVERY_SENTINEL_RANDOM,
    DISCOVERY_SENTINEL_FIRST,
    DISCOVERY_CLUSTER
};
enum gap_choice { GAPS_RANDOM, GAPS_EVEN };
enum value_choice { VALUES_REPEATING, VALUES_RANDOM, VALUES_COUNTERS };
/* What a group uses its keys for (applications.h). */
enum application {
    APPLICATION_NONE,
    APPLICATION_CART,
    APPLICATION_RATE_LIMIT,
    APPLICATION_LOCK,
    APPLICATION_SESSION,
};

/* A client that is a process of the user's (harness/programs). */
struct scenario_program {
    const char **words;    /* ends with null. Null: the clients are built in */
    const char *directory; /* in which it runs, from that of the scenario's file */
    bool has_virtual_time;
    bool runs_last; /* `expect.program`: after convergence. No fault names it */
};

struct client_group {
    char name[SCENARIO_NAME_MAX + 1];
    uint32_t count;
    /* Each client opens up to so many connections (client_pool.h); 0: no pool. */
    uint32_t pool_size;
    const char **datacentres; /* its clients stand in these, in turn */
    uint32_t datacentre_count;
    const char *nodes;      /* which nodes it speaks to, as a set of names (name_set.h) */
    enum node_choice choice;
    enum discovery_habit discovery;
    bool half_closes;     /* a connection for each operation, closed for sending behind it */
    bool is_pipelined;    /* writes go behind others that change nothing */
    bool failover;        /* after an error go on with another node */
    uint64_t rate_millis; /* operations per 1,000 seconds of one client; 0: closed loop */
    uint64_t ramp_millis; /* the same at its stop, reached in a straight line; 0: the rate stays */
    enum gap_choice gaps; /* between operations at a rate */
    struct distribution think_time;
    /* What the pause falls to when a fault begins or ends, or a map changes. 0: it stays. */
    struct duration after_changes;
    /* After each acknowledged write the client reads the key again, so long after the answer. */
    struct distribution read_after;
    bool reads_after;
    struct duration start, stop; /* active from .. to; stop 0: the whole duration */
    struct duration timeout;     /* gives an operation up and closes the connection */
    uint32_t retries;
    const char *key_prefix;
    uint8_t database;
    uint32_t keys;
    uint32_t keys_per_get, keys_per_set; /* above 1: by MGET and MSET */
    enum key_distribution distribution;
    uint32_t mix[ACTION_COUNT]; /* weights */
    struct value_range value_size;
    bool has_random_values; /* which do not compress */
    bool draws;             /* it sends random operations even if the file lists others */
    bool preloads;          /* it writes each of its keys once, and stops */
    bool is_stored;         /* its keys have a value before the load begins (run_stored.c) */
    bool stores_counters;   /* these values are numbers */
    struct value_range ttl; /* milliseconds; 0: values do not expire */
    enum ttl_form ttl_form;
    enum expire_if expire_if;
    enum context_policy context;
    uint8_t r, w, dw, pr, pw; /* 0: as the keyspace has it */
    enum application application;
    /* Of a rate limit, which has a key for each user in each window. */
    uint32_t limit, users;
    struct duration window;
    struct duration hold; /* of a lock */
    bool releases_own;    /* a lock, by DELIFEQ instead of DEL */
    struct scenario_program program;
    bool audits; /* the last group of a scenario with an `audit`; no file lists or names it */
};

static inline struct key_scope scenario_scope_of(const struct client_group *group) {
    return key_scope_of((struct key_name){bytes_of_text(group->key_prefix), group->database});
}

/* Whether it is part of the workload, and neither prepares nor examines it. */
static inline bool client_group_is_load(const struct client_group *group) {
    return !group->preloads && !group->audits && !group->program.runs_last;
}

/* One operation that is written out: then only the groups with `draws` send random ones. */
struct scenario_operation {
    struct duration at; /* or as soon as the client's last one is over */
    uint32_t client;    /* among all clients */
    uint32_t node; /* SCENARIO_OWN_NODE: the one that the client speaks to when nothing is said */
    uint32_t key;  /* the number behind its group's prefix */
    uint32_t value_size; /* bytes; 0: as the group has it */
    uint64_t ttl;        /* milliseconds; 0: as the group has it */
    uint32_t by;         /* of an increment or decrement; 0: 1 */
    const char *reply;   /* expected_reply.h; null: any */
    enum client_action action;
    enum ttl_form ttl_form;
    enum expire_if expire_if;
    struct scenario_trigger when;
};
#define SCENARIO_OWN_NODE UINT32_MAX
#define SCENARIO_MARKED_NODE (UINT32_MAX - 1) /* the one that reached the mark */

/* --- faults ----------------------------------------------------------------------------------- */

const char *fault_kind_name(enum fault_kind kind);
enum fault_need { FAULT_HAS_NO, FAULT_MAY_HAVE, FAULT_NEEDS };
/* Whether a fault of this kind has this key of the file. */
enum fault_need fault_kind_need(enum fault_kind kind, const char *key);

/* Whether a disk with these settings may lose what it was given, or answer with something else. */
bool disk_settings_harm(const struct disk_settings *disk);

enum partition_shape { SHAPE_GROUPS, SHAPE_BRIDGE, SHAPE_RING };
enum outage_manner { OUTAGE_KILL, OUTAGE_POWER, OUTAGE_NETWORK };

struct scenario_fault {
    enum fault_kind kind;
    struct value_range at; /* nanoseconds */
    struct scenario_trigger when;
    struct value_range
        /* undone after this long; high 0: at the end of the run, or never when there is nothing to
         * undo */
        last;
    const char *nodes, *from, *to;
    const char *groups[SCENARIO_PARTITION_GROUPS_MAX];
    uint32_t group_count;
    bool one_way;
    enum partition_shape shape;
    enum outage_manner how;
    struct value_range by; /* of a clock step: milliseconds as int64 in two's complement */
    int32_t drift_per_million;
    struct distribution step_cost;
    struct disk_settings disk;
    bool stops;                   /* of settings: gracefully, not `how` */
    uint32_t file_kinds, bits;    /* of bit rot: 1 << FILE_LOG ..., and how many flip */
    enum client_action operation; /* of an audit; ACTION_COUNT: the read that suits each key */
    struct link_settings link;
    struct scenario_cluster *cluster; /* the whole of other settings; owned */
    const char *datacentre;
    struct value_range period;
    struct value_range every, lasting; /* of random. With `every`, any other kind repeats */
    uint64_t kinds;                    /* of random: bits by fault_kind */
    bool survivable;
    bool is_placed; /* by a program while it runs, so it is none of the scenario's */
};

/* --- what is expected ------------------------------------------------------------------------- */

struct figure_limit {
    const char *figure;
    const char *clients; /* of one group; null: of the whole run */
    bool has_least, has_most;
    uint64_t least, most;
};

/* A request that reads before it writes is a write. GETEX is a read: it is sent for its reply. */
enum request_type { REQUEST_READ, REQUEST_WRITE, REQUEST_WALK, REQUEST_TYPES };

static inline enum request_type request_type_of(enum client_action action) {
    if (action_is(action, ACTION_WALKS))
        return REQUEST_WALK;
    if (action == ACTION_GETEX || action == ACTION_GETPERSIST)
        return REQUEST_READ;
    return action_is(action, ACTION_WRITES) ? REQUEST_WRITE : REQUEST_READ;
}

struct objective {
    const char *clients;        /* of one group; null: of all that neither preload nor audit */
    enum request_type requests; /* REQUEST_TYPES: all */
    struct duration within;     /* 0: in any time */
    struct duration per;        /* each window of this length must meet it; 0: the whole run */
    uint32_t least_per_million;
};

static inline bool objective_covers(const struct objective *objective,
                                    const struct client_group *group) {
    if (objective->clients != NULL)
        return strcmp(objective->clients, group->name) == 0;
    return client_group_is_load(group);
}

struct scenario_expectations {
    enum oracle_mode modes[ORACLE_COUNT];
    bool is_asked_for[ORACLE_COUNT]; /* the file itself gives its mode */
    struct duration sample_every;    /* how often a replica is asked what it holds; 0: never */
    bool progress_suffices;          /* repairs have no deadline while they advance */
    /* What becomes of a fault that silently sets back the last sound replica of some keys. */
    enum { BEYOND_MODEL_JUDGED, BEYOND_MODEL_PREVENTED, BEYOND_MODEL_EXCUSED } beyond_model;
    bool check_each_step;            /* in a release build, too (node_check()) */
    struct duration longest_step;    /* of the work in it; 0: any */
    uint32_t limit_count;
    struct figure_limit limits[SCENARIO_LIMITS_MAX];
    uint32_t *marks, mark_count; /* that each run must reach: enum mark */
    uint32_t objective_count;
    struct objective objectives[SCENARIO_OBJECTIVES_MAX];
};

/* Whether the file itself checks the oracle. It then judges what the clients saw, whatever the
 * keyspace promises, and must have had something to judge. */
static inline bool expectations_demand(const struct scenario_expectations *expect,
                                       enum oracle oracle) {
    return expect->is_asked_for[oracle] && expect->modes[oracle] == ORACLE_CHECKED;
}

/* An oracle that is off does no work, unless a bound may rest on what it measures. */
static inline bool expectations_skip(const struct scenario_expectations *expect,
                                     enum oracle oracle) {
    return expect->modes[oracle] == ORACLE_OFF && expect->limit_count == 0;
}

struct tradeoff_objective {
    struct objective objective;
    enum during during;
    /* It is about answered reads that begin so long after a write: they must show it. */
    bool is_of_freshness;
    struct duration fresh_after;
};

struct scenario_tradeoff {
    uint32_t n_count, r_count, w_count;
    const char *faults_mean; /* "a third of the nodes is cut off"; null: not told */
    uint8_t n[SCENARIO_TRADEOFF_MAX], r[SCENARIO_TRADEOFF_MAX], w[SCENARIO_TRADEOFF_MAX];
    bool states_need, lists_guarantees;
    uint32_t guarantees; /* GUARANTEE_BIT() */
    uint32_t objective_count;
    struct tradeoff_objective objectives[SCENARIO_OBJECTIVES_MAX];
    enum cost minimise;
};

/* How clients say what they do: harness/clients/simulated_client_commands.c. */
enum spelling {
    SPELLING_COMMANDS,
    SPELLING_SCRIPTS,
    SPELLING_HASHES,
    SPELLING_SETS,
    SPELLING_SORTED_SETS,
};

struct scenario {
    char *path;
    struct buffer text;     /* the plain file that it was read from */
    struct buffer warnings; /* one line for each value that was adapted */
    const char *name;
    const char *proves;
    struct duration duration, converge_within;
    struct duration lead_in; /* by which all times of the file were put off, for a preload */
    uint64_t seed_offset; /* added to the seed of each run */
    enum spelling spelling;
    struct world_defaults world;
    struct scenario_cluster cluster;
    uint32_t datacentre_link_count;
    struct datacentre_link *datacentre_links;
    struct link_settings *measured_links; /* [from * nodes + to]; null: none were measured */
    uint32_t group_count;
    struct client_group groups[SCENARIO_GROUPS_MAX];
    uint32_t operation_count;
    struct scenario_operation *operations;
    uint32_t fault_count;
    struct scenario_fault *faults;
    bool strikes_master; /* one of them names `master` */
    struct scenario_expectations expect;
    /* What a run must have done for its verdict to mean anything. */
    uint32_t reach_count;
    struct figure_limit reaches[SCENARIO_LIMITS_MAX];
    struct scenario_tradeoff tradeoff;
    struct scenario_file *file; /* owns every text */
    /* What distributions point to. */
    void **kept;
    uint32_t kept_count;
};

/* Whether the group's operations are random. Otherwise the file lists them. */
static inline bool scenario_draws_for(const struct scenario *scenario,
                                      const struct client_group *group) {
    return scenario->operation_count == 0 || group->draws;
}

/* From the bytes of a plain file, in which nothing is left open (scenario_source.h reads the
 * others); `path` is what reports call it. Null when it is wrong: the problem says why. */
struct scenario *scenario_read(struct bytes text, const char *path, struct config_problem *problem);
/* The same on the cluster of a node's configuration file; null: as the text says. */
struct scenario *scenario_read_on(struct bytes text, const char *path, const char *node_file,
                                  struct config_problem *problem);
/* As scenario_read(), with the problem as one line "path:line: key: why". */
struct scenario *scenario_load_bytes(struct bytes text, const char *path, struct buffer *problem);
void scenario_destroy(struct scenario *scenario);
/* Whether any client uses expiry, counters, conditional writes or transactions. */
bool scenario_has_updates(const struct scenario *scenario);
/* Whether any client sends conditional writes, or spells its commands as such. */
bool scenario_has_conditional_writes(const struct scenario *scenario);
/* As node_config_default(), which parses every setting, but only the first time. */
const struct node_config *scenario_default_node(void);
/* A key whose keyspace is not linearizable for the whole run can only be a string. */
enum spelling scenario_spelling_of(const struct scenario *scenario, struct bytes key);
enum spelling scenario_spelling_of_group(const struct scenario *scenario,
                                         const struct client_group *group);
bool scenario_is_always_linearizable(const struct scenario *scenario, struct bytes key);
bool scenario_has_stored_keys(const struct scenario *scenario);
/* When the group's last request is due at the latest. */
struct duration scenario_stop_of(const struct scenario *scenario, const struct client_group *group);
/* Clients are numbered through all groups, from 0. */
const struct client_group *scenario_group_of(const struct scenario *scenario, uint32_t client);
/* Null: the client stands in none. */
const char *scenario_datacentre_of(const struct scenario *scenario, uint32_t client);
/* From the first start of a group to the last stop, in nanoseconds, without preloads. */
struct value_range scenario_load_time(const struct scenario *scenario);

#endif
