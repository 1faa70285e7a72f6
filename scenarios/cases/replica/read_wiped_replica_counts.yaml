# A replica that lost its disk answers reads before it has its partitions back.
#
# Made by dunlin-sim shrink from scenarios/wiped_node_reads.yaml, seed 1. It failed by
# regular_reads: a read of k7 that began at 1.820600 s gave nothing and missed write #1, which had
# been acknowledged at 1.723145 s
# proof: engine/node/replica/replica.c
# - placement_is_heard(&place) && replica_may
# + placement_is_heard(&place) || replica_may
name: read_wiped_replica_counts
duration: 1820384170ns
converge_within: 60s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true, dw: 0}
  gossip_interval: 200ms
  suspect_after: 600ms
  dead_after: 1s
  request_timeout: 400ms
  handoff_interval: 0
  anti_entropy_interval: 20s
  read_repair: false
  store: {sync: always}
clients:
  - {name: writer, count: 1}
  - {name: reader, count: 1}
operations:
  - {at: 1700ms, client: writer1, node: n3, put: k7}
  - {at: 1820ms, client: reader1, node: n1, read: k7}
faults:
  - {at: 100ms, kind: partition, for: 1630ms, groups: [n1, "n2 n3 writer1"]}
  - {at: 1730ms, kind: disk_wipe, nodes: n3, for: 10ms}
  - {at: 1730ms, kind: partition, for: 90ms, groups: [n2, "n1 n3"]}
expect: {regular_reads: checked, stale_reads: checked}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
