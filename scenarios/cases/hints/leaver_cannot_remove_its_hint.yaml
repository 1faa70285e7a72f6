# A leaving node delivers a hint, but has no space to remove it. It must not say that it is ready
# while it keeps the hint.
# proof: engine/node/repair/hints/handoff_settle.c
# - status == STORE_FULL && is_inherited(node, node->self)
# + false
name: leaver_cannot_remove_its_hint
duration: 291ms
converge_within: 6m
seed_offset: 900566
cluster:
  nodes: 3
  reconnect_after: 1ms
  keyspace: {n: 3, r: 1, w: 1, dw: 0}
  hedge_after: 10ms
  gossip_interval: 200ms
  handoff_interval: 2s
  anti_entropy_interval: 3s
  store: {sync: interval, memtable: 64KiB, log_allocate: false, log_segment: 64KiB}
  partitions: 8
clients:
  - {name: writer, count: 1}
operations:
  - {at: 267ms, client: writer1, put: k8}
faults:
  - {at: 100ms, kind: leave, nodes: n1}
  - {at: 250ms, kind: disk, nodes: n3, for: 20ms, disk: {capacity: 1KiB}}
  - {at: 250ms, kind: crash, nodes: "n1 n2 n3", for: 10ms}
  - {at: 270ms, kind: disk, nodes: n1, for: 20ms, disk: {capacity: 1KiB}}
  - {at: 270ms, kind: crash, nodes: "n3 n1 n2", for: 10ms}
expect: {activity: off, marks: [hint_sent, hint_stored]}
disk:
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
  read_latency: {low: 100us}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
  - {figure: disk_errors, at_least: 1}
