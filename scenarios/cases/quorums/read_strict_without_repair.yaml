# Strict reads with R + W = N + 1 answer without repairing first.
#
# Made from scenarios/quorums/strict_reads.yaml.
# proof: engine/node/core/quorum.c
# - return quorum->keyspace->config.strict && quorum_reads_meet_writes(quorum);
# + return quorum->keyspace->config.strict && quorum_reads_meet_writes(quorum) && quorum->r +
# + quorum->w > quorum->n + 1;
# scenario: quorums/strict_reads by regular_reads
# scenario: family/failed_write_vanishes
name: read_strict_without_repair
seed_offset: 231
duration: 27ms
converge_within: 60s
cluster:
  partitions: 1
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}
  store:
    sync: always
    log_segment: 256KiB
    memtable: 2048
    cache: 2048
    block: 2048
    compression: none
clients:
  - {name: reader, count: 3}
  - {name: stuck_a, count: 1}
operations:
  - {at: 0, client: reader1, read: k3}
  - {at: 0, client: stuck_a1, put: k3}
  - {at: 25ms, client: reader1, read: k3}
disk: {read_latency: {low: 10ms}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 3}
  - {figure: flushes, at_least: 1}
