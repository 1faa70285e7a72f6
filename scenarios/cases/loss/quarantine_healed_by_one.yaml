# A partition counts as held again after it was compared with one other owner instead of all.
#
# Made by dunlin-sim shrink from scenarios/disks/damaged_replica_reads.yaml, seed 1. It failed by
# stale_reads: a read of k55 gave nothing and missed write #1, which had been acknowledged before
# it began
# proof: engine/node/replica/loss/trust.c
# - if (!trust_must_sync(trust, partition) || trust_awaited(trust, partition) != 0)
# + if (!trust_must_sync(trust, partition) || (trust_awaited(trust, partition) != 0 &&
# + trust->partitions[partition].synced == 0))
# scenario: disks/damaged_replica_reads by stale_reads regular_reads
name: quarantine_healed_by_one
duration: 1350ms
converge_within: 60s
cluster:
  nodes: 3
  # At version 8 the files have the bytes that the rot was drawn for.
  node_settings: [{nodes: all, old_program: true}]
  keyspace: {sloppy: false, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  store: {sync: always, memtable: 8KiB}
  partitions: 64
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {host_bandwidth: 0}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 1100ms, client: writer1, node: n3, put: k55, size: 6400}
  - {at: 1100ms, client: writer1, node: n3, put: k18}
  - {at: 1300ms, client: reader1, node: n3, read: k55}
faults:
  - {at: 100ms, kind: partition, for: 1200ms, groups: [n1, "n2 n3 writer1"]}
  - {at: 1200ms, kind: partition, groups: [n2, "n1 n3"]}
  - {at: 1200ms, kind: crash, nodes: n3, for: 10ms}
  - {at: 1200ms, kind: bit_rot, nodes: n3, files: table}
expect: {stale_reads: checked}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: reads, at_least: 3}
  - {figure: flushes, at_least: 3}
  - {figure: restarts, at_least: 1}
