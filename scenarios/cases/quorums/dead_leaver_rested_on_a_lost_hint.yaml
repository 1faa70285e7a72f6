# A write is on n1 and, as a hint, on n3, which loses its disk and meets n1 again. Then n1 is cut
# off and removed. It has compared with nobody, so the move must wait for it.
# proof: case map_deaf_leaver_ignored
name: dead_leaver_rested_on_a_lost_hint
duration: 2140ms
converge_within: 120s
seed_offset: 904035
cluster:
  nodes: 7
  founders: 7
  keyspace: {n: 2, r: 1, w: 2, sloppy: true, dw: 0}
  keyspaces: []
  node_settings: []
  partitions: 8
  request_timeout: 29250us
  gossip_interval: 81ms
  suspect_after: 211ms
  dead_after: 208ms
  reconnect_after: 199ms
  handoff_interval: 101ms
  anti_entropy_interval: 194ms
  read_repair: true
  store: {sync: always, memtable: 16KiB, log_segment: 16KiB}
network: {connection_timeout: 1408ms, link: {latency: {low: 300us}}}
clients:
  - {name: client_b, count: 1, timeout: 300ms, key_prefix: u, keys: 20}
operations:
  - {at: 500ms, client: client_b1, node: n3, set: u15, size: 100, ttl: 1226ms}
faults:
  - {at: 100ms, kind: partition, for: 600ms, groups: ["n1 n3", "n2 n4 n5 n6 n7"]}
  - {at: 552ms, kind: disk_wipe, nodes: n3, for: 1ms}
  - {at: 600ms, kind: partition, for: 1600ms, groups: [n1, "n4 n3 n2 n5 n6 n7"]}
  - {at: 800ms, kind: backup, nodes: n5}
  - {at: 1200ms, kind: leave, nodes: n1}
expect: {activity: off}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
