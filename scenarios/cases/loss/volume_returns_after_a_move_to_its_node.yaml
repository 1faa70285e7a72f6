# The only copy of a key moves to n5 while n5 runs without its volume. The volume returns with a
# map in which n5 has no such key, so n5 must fetch the new map before it decides what is lost.
# proof: mark loss_reported
name: volume_returns_after_a_move_to_its_node
duration: 1950ms
converge_within: 120s
cluster:
  nodes: 5
  keyspace: {linearizable: true}
  keyspaces:
    - {name: one, prefix: k1, n: 1, r: 1, w: 1, dw: 0}
  partitions: 2
  request_timeout: 250ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 557ms
  restart_after_halt: 200ms
  store: {sync: interval, memtable: 16KiB, cache: 0, block: 256, log_segment: 16KiB}
clients:
  - {name: client, count: 3}
operations:
  - {at: 100ms, client: client1, set: k10}
faults:
  - {at: 100ms, kind: disk_absent, nodes: "n2 n5", period: 525ms, for: 1s}
  - {at: 10ms, kind: disk_absent, nodes: n2, for: 300ms}
  - {at: 300ms, kind: reweigh, nodes: n5}
expect: {activity: off, marks: [partition_dropped, loss_reported]}
network: {link: {latency: {low: 300us}}}
disk: {unsynced: lost, read_latency: {low: 100us}, write_latency: {low: 50us}}
reaches:
  - {figure: writes_lost, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 92053
