# A node takes the unsynced writes that a power loss has cost it for a rollback.
# proof: engine/node/replica/loss/rollback_notice.c
# - case LOG_LACKS_UNSYNCED:
# + case LOG_LACKS_UNSYNCED: lose_writes(node, "hears that its disk has gone back");
# scenario: drawn/drawn_operators cases/quorums/synced_copies_are_local by margins
name: power_loss_counts_as_rollback
duration: 1060ms
cluster:
  nodes: 6
  partitions: 1
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  node_settings:
    - {nodes: n1..n3, datacentre: east, disk: {sync_latency: {low: 50ms}}}
    - {nodes: n4..n6, datacentre: west}
  store: {log_segment: 256KiB, compression: none, memtable: 4096, cache: 4096, block: 4096}
  request_timeout: 125ms
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2ms}}}
  link: {latency: {low: 780us}}
disk:
  unsynced: lost
  sync_latency: {low: 5ms}
  write_latency: {low: 23360ns}
  read_latency: {low: 100us}
clients:
  - {name: plain, count: 2, in_flight: 1024, nodes: n1..n3, keys: 150}
operations:
  - {at: 10ms, client: plain1, node: n1, set: k55, size: 27}
  - {at: 1020ms, client: plain2, node: n3, set: k100, size: 16048}
faults:
  - {at: 1040ms, kind: crash, nodes: "n1 n2 n3 n6 n5 n4", for: 10ms, how: power}
expect: {durability: checked, activity: off, marks: [log_end_doubted, session_repaired, restarted]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 6}
