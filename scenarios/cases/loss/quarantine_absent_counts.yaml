# A replica that may have lost keys of a partition goes on counting towards reads of it.
#
# Made by dunlin-sim shrink from scenarios/disks/damaged_replica_reads.yaml, seed 1. It failed by
# stale_reads: a read of k8 gave nothing and missed write #1, which had been acknowledged before it
# began
# proof: engine/node/replica/loss/trust.c
# - if (is_alone(&next))
# + if (is_alone(&next) || why == TRUST_DAMAGED)
# scenario: disks/damaged_replica_reads by stale_reads regular_reads
# scenario: family/old_value_entrenched
name: quarantine_absent_counts
seed_offset: 10
duration: 1038265128ns
converge_within: 60s
cluster:
  nodes: 3
  gossip_interval: 200ms
  suspect_after: 600ms
  store: {sync: always, memtable: 64, cache: 8}
  keyspace: {dw: 0}
  partitions: 64
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 990ms, client: writer1, node: n2, put: k8}
  - {at: 995ms, client: writer1, node: n3, put: k28}
  - {at: 1s, client: reader1, read: k27}
  - {at: 1038ms, client: reader1, node: n3, read: k8}
faults:
  - {at: 10ms, kind: partition, groups: [n1, "n2 n3 writer1"]}
  - {at: 1s, kind: bit_rot, nodes: n3, files: table, bits: 40}
expect: {stale_reads: checked}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 2}
  - {figure: flushes, at_least: 1}
