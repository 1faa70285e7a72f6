# A write is on n1 and, as a hint, on n2. n1 loses its disk and meets n2, which cannot deliver the
# hint yet. Then n2 is cut off and removed: the move must wait for it.
# proof: case map_deaf_leaver_ignored
name: dead_leaver_was_seen_with_its_hint
duration: 3140ms
converge_within: 120s
cluster:
  nodes: 4
  keyspace: {n: 3, r: 2, w: 2, sloppy: true, dw: 0}
  keyspaces: []
  node_settings: []
  partitions: 8
  request_timeout: 125ms
  gossip_interval: 64ms
  suspect_after: 205ms
  dead_after: 212ms
  reconnect_after: 196ms
  handoff_interval: 338ms
  anti_entropy_interval: 196ms
  read_repair: false
  store: {sync: interval, memtable: 16KiB, block: 256, log_segment: 16KiB}
network: {connection_timeout: 730ms, link: {latency: {low: 300us}}}
clients:
  - {name: flow, count: 1, key_prefix: f}
operations:
  - {at: 100ms, client: flow1, set: f2}
  - {at: 550ms, client: flow1, set: f2}
faults:
  - {at: 110ms, kind: partition, for: 530ms, groups: ["n1 n2", "n3 n4"]}
  - {at: 560ms, kind: disk_wipe, nodes: n1, for: 10ms}
  - {at: 600ms, kind: leave, nodes: n2}
  - {at: 640ms, kind: partition, for: 2500ms, groups: [n2, "n1 n3 n4"]}
expect: {activity: off}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  unsynced: lost
  sync_latency: {low: 1ms}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
