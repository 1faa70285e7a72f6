/* needs: the words in which a scenario states its need to `dunlin-sim tradeoff`, a row each.
 *
 *     tradeoff:
 *       guarantees: [fresh_reads, survives_disk_loss]
 *       objectives: [{during: node_down, at_least: 99.9%}]
 *       minimise: write_latency
 */
#ifndef DUNLIN_HARNESS_NEEDS_H
#define DUNLIN_HARNESS_NEEDS_H

/* X(enumerator, name, sentence). keyspace_guarantees.c says which keyspaces give each. */
#define GUARANTEES(X)                                                                              \
    X(FRESH_READS, fresh_reads, "a read sees every acknowledged write")                            \
    X(FRESH_LOCAL_READS, fresh_local_reads, "a read sees the writes of its own data centre")       \
    X(OVERLAP, overlap, "reads are fresh unless a fallback takes part")                            \
    X(LOCAL_OVERLAP, local_overlap,                                                                \
      "reads are fresh within a data centre unless a fallback takes part")                         \
    X(MONOTONIC_LOCAL_READS, monotonic_local_reads, "reads within a data centre never go back")    \
    X(ORDERED_WRITES, ordered_writes, "the later of two writes wins, whatever the clocks say")     \
    X(LINEARIZABLE, linearizable, "GET, SET and DEL are linearizable")                             \
    X(LINEARIZABLE_UPDATES, linearizable_updates, "every command on one key is linearizable")      \
    X(SURVIVES_POWER_LOSS, survives_power_loss, "a write survives a power loss of all nodes")      \
    X(SURVIVES_DISK_LOSS, survives_disk_loss, "a write survives the loss of one disk")             \
    X(SURVIVES_DATACENTRE_LOSS, survives_datacentre_loss,                                          \
      "a write survives the loss of a data centre")

/* X(enumerator, name). tradeoff_topology.h fits the faults to a cluster. */
#define DURING_FAULTS(X)                                                                           \
    X(NO_FAULT, no_fault)                                                                          \
    X(NODE_DOWN, node_down)                                                                        \
    X(RACK_DOWN, rack_down)                                                                        \
    X(DATACENTRE_DOWN, datacentre_down)                                                            \
    X(PARTITION, partition)                                                                        \
    X(OWN_FAULTS, faults)

/* X(enumerator, name, what there is least of) */
#define COSTS(X)                                                                                   \
    X(LATENCY, latency, "latency of a read and a write together")                                  \
    X(READ_LATENCY, read_latency, "read latency")                                                  \
    X(WRITE_LATENCY, write_latency, "write latency")                                               \
    X(STALENESS, staleness, "time until reads are fresh")                                          \
    X(FAILURES, failures, "share of failed requests in its worst fault")                           \
    X(DISK, disk, "disk space")                                                                    \
    X(TRAFFIC, traffic, "traffic")

#define GUARANTEE_ENUMERATOR(enumerator, ...) GUARANTEE_##enumerator,
enum guarantee { GUARANTEES(GUARANTEE_ENUMERATOR) GUARANTEE_COUNT };
#define DURING_ENUMERATOR(enumerator, name) DURING_##enumerator,
enum during { DURING_FAULTS(DURING_ENUMERATOR) DURING_COUNT };
#define COST_ENUMERATOR(enumerator, ...) COST_##enumerator,
enum cost { COSTS(COST_ENUMERATOR) COST_COUNT };

/* A set of guarantees has a bit for each. */
#define GUARANTEE_BIT(enumerator) (1U << GUARANTEE_##enumerator)

#endif
