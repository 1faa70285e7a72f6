# A node ignores that its peers remember synced writes which its disk lacks.
# proof: engine/node/replica/loss/rollback_notice.c
# - miss_life(node, told->incarnation); incomplete_roll_back(&loss->incomplete,
# - loss_draw_directory(node)); lose_writes(node, "hears that its disk has gone back to an earlier
# - state, and refills from " "the others");
# scenario: drawn/drawn_operators by margins regular_reads linearizability serial_updates
name: snapshot_goes_unnoticed
duration: 1930ms
converge_within: 120s
cluster:
  keyspace: {n: 3, r: 2, w: 2, sloppy: false}
  keyspaces:
    - {name: locks, prefix: "lock:", linearizable: true}
    - {name: other, prefix: "other:", n: 1, r: 1, w: 1}
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 100ms
  suspect_after: 200ms
  dead_after: 200ms
  handoff_interval: 500ms
  anti_entropy_interval: 1226ms
  restart_after_halt: 200ms
  nodes: 3
  node_settings: []
  store: {memtable: 512, cache: 512, block: 512, log_segment: 256KiB}
clients:
  - {name: locker, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "lock:", keys: 6}
  - {name: holder, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "lease:", keys: 6}
  - {name: writer, count: 1, in_flight: 4096, timeout: 700ms, keys: 12}
  - {name: other, count: 1, in_flight: 4096, timeout: 700ms, key_prefix: "other:", keys: 64}
operations:
  - {at: 1600ms, client: holder1, node: n2, setnx: "lease:2", size: 100}
  - {at: 1700ms, client: holder1, node: n2, setnx: "lease:5", size: 100}
faults:
  - {at: 1700ms, kind: live_snapshot, nodes: n2}
  - {at: 1910ms, kind: disk_rollback, nodes: n2, for: 20ms}
expect:
  margins: checked
  activity: off
  marks: [compaction_installed, compaction_installing, restarted]
network: {link: {latency: {low: 112us}}}
disk:
  write_latency: {low: 80us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
