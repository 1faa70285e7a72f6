/* What people write who know other databases and fault injectors. */
#include "harness/scenario/corrections.h"
#include "harness/scenario/name_set.h"

#define PERCENTILE(keys, share)                                                                    \
    {"expect", keys, "objectives: [{within: $, at_least: " share "}]", .why = OBJECTIVE}, {        \
        "objectives", keys, "within: $, at_least: " share, .why = OBJECTIVE                        \
    }
#define KIND(guesses, instead) {"faults", "kind", "kind: " instead, .values = (guesses)}
#define RENAME(mappings, keys, key) {mappings, keys, key ": $", .why = "it is called " key}

static const char OBJECTIVE[] =
    "write an objective: the share of requests that are answered in time";
static const char ON_LINK[] = "it is a setting of a link";

/* The first row that fits is taken. Lists have blanks between their words. */
static const struct guess {
    const char *mappings; /* "top" is the file itself */
    const char *keys;
    const char *instead;       /* for mistake_replace() */
    const char *values;        /* null: any */
    struct config_cause cause; /* What is left out here may be anything. */
    bool is_percentage;
    const char *why;
} GUESSES[] = {
    {"top", "seed seeds runs iterations", "",
     .why = "seeds are given on the command line: `dunlin-sim run FILE --seeds 1..20`"},
    {"faults", "name comment description", "", .why = "write a comment, after #"},
    RENAME("top", "title summary comment claim", "proves"),
    RENAME("top", "workload workloads load", "clients"),
    RENAME("top", "events failures nemesis chaos", "faults"),
    RENAME("top", "assert assertions checks expectations invariants", "expect"),
    RENAME("top", "time time_limit length", "duration"),

    RENAME("cluster", "size count node_count", "nodes"),
    {"cluster", "nodes", "names: $", .cause = {.kind = CONFIG_NEEDS_ONE_VALUE},
     .why = "it is their number"},
    {"top cluster keyspace", "hinted_handoff handoff hints sloppy_quorum",
     "/cluster: {keyspace: {sloppy: $}}", .why = "fallbacks keep hints in a sloppy keyspace"},
    {"cluster", "anti_entropy", "anti_entropy_interval: 0", .values = "false off no"},
    {"cluster", "anti_entropy", "", .values = "true on yes", .why = "it is on by default"},
    {"top cluster", "replicas replication replication_factor rf", "/cluster: {keyspace: {n: $}}",
     .why = "it is the n of a keyspace"},
    RENAME("cluster", "quorum quorums", "keyspace"),
    RENAME("keyspace keyspaces", "replicas replication replication_factor rf", "n"),
    RENAME("keyspace keyspaces", "read_quorum", "r"),
    RENAME("keyspace keyspaces", "write_quorum", "w"),
    {"keyspace keyspaces", "r w", "", .values = "quorum QUORUM majority",
     .why = "a majority is the default"},
    RENAME("node_settings clients faults", "dc region", "datacentre"),
    RENAME("node_settings", "zone az", "rack"),

    {"network faults", "delay latency", "link: {latency: $}", .why = ON_LINK},
    {"network faults", "packet_loss drop drop_rate rate probability", "link: {loss: $}",
     .why = ON_LINK},
    RENAME("link", "delay", "latency"),
    RENAME("link", "packet_loss drop drop_rate", "loss"),
    RENAME("latency think_time", "min", "low"),
    RENAME("latency think_time", "max", "high"),

    RENAME("clients", "qps rps throughput ops_per_second", "rate"),
    RENAME("clients", "concurrency threads connections", "count"),
    RENAME("clients", "operations ops commands", "mix"),
    RENAME("mix", "reads", "get"),
    RENAME("mix", "write writes update", "set"),
    RENAME("mix", "dget DGET", "read"),
    RENAME("mix", "dset DSET", "put"),
    RENAME("mix", "DEL", "remove"),
    RENAME("mix", "ddel DDEL", "delete"),

    KIND("disk_full full_disk enospc", "disk, disk: {capacity: 4KiB}"),
    KIND("slow_disk disk_slow", "disk, disk: {read_latency: 20ms, sync_latency: 50ms}"),
    KIND("disk_error disk_failure io_error", "disk, disk: {read_error: 10%, write_error: 10%}"),
    KIND("wipe disk_loss", "disk_wipe"),
    KIND("corrupt corruption disk_corruption", "bit_rot"),
    KIND("kill down fail node_down node_crash node_failure", "crash"),
    KIND("power power_loss power_cut power_failure reboot", "crash, how: power"),
    KIND("start recover", "restart"),
    KIND("shutdown", "stop"),
    KIND("freeze hang gc_pause", "pause"),
    KIND("slow_node slow_cpu", "slow"),
    KIND("isolate split netsplit split_brain network_partition", "partition"),
    KIND("latency delay slow_network network_delay", "link"),
    KIND("loss packet_loss drop", "link, link: {loss: 1%}"),
    KIND("skew clock_skew clock_jump", "clock_step"),
    KIND("add add_node bootstrap scale_up", "join"),
    KIND("remove remove_node scale_down", "leave"),
    KIND("dc_outage region_outage", "datacentre_outage"),
    RENAME("faults", "time start after", "at"),
    RENAME("faults", "target targets host hosts", "nodes"),
    RENAME("faults", "fault action", "kind"),
    RENAME("faults", "offset skew", "by"),
    RENAME("faults", "interval", "period"),
    {"faults", "nodes", "groups: [$, rest]", .cause = {CONFIG_FOREIGN_KEY, .wrong = "partition"}},
    {"faults", "nodes", "from: $", .cause = {CONFIG_FOREIGN_KEY, .wrong = "link"}},

    PERCENTILE("p50 median", "50%"),
    PERCENTILE("p90", "90%"),
    PERCENTILE("p95 p95_latency latency_p95", "95%"),
    PERCENTILE("p99 p99_latency latency_p99", "99%"),
    PERCENTILE("p999 p99.9", "99.9%"),
    PERCENTILE("max_latency", "100%"),
    {"expect", "availability", "objectives: [{at_least: $}]", .is_percentage = true,
     .why = OBJECTIVE},
    RENAME("expect", "slo slos", "objectives"),
    RENAME("expect", "linearizable", "linearizability"),
    RENAME("expect", "data_loss no_data_loss no_lost_writes", "durability"),
    RENAME("objectives", "availability percentile target", "at_least"),
    RENAME("objectives", "latency under below at_most", "within"),
    RENAME("figures metrics", "name", "figure"),
    RENAME("figures metrics", "max", "at_most"),
    RENAME("figures metrics", "min", "at_least"),
};

static bool fits(const struct guess *guess, const struct mistake *mistake) {
    const struct tree *node = mistake->node;
    return mistake_is_at(mistake, guess->mappings, guess->keys) &&
           (guess->cause.kind == CONFIG_OTHER || guess->cause.kind == mistake->problem.kind) &&
           (guess->cause.wrong == NULL ||
            strcmp(guess->cause.wrong, mistake->problem.wrong) == 0) &&
           (!guess->is_percentage || (node->text != NULL && strchr(node->text, '%') != NULL)) &&
           (guess->values == NULL ||
            (node->text != NULL && name_set_has_term(guess->values, node->text)));
}

bool correct_common_guess(struct mistake *mistake) {
    for (size_t i = 0; i < sizeof GUESSES / sizeof GUESSES[0]; i++) {
        if (!fits(&GUESSES[i], mistake))
            continue;
        mistake->explanation = GUESSES[i].why;
        mistake_replace(mistake, "%s", GUESSES[i].instead);
        return true;
    }
    return false;
}
