# A one-way partition after two restarts: gossip has yet to use the link to the first fallback, so
# its node has not found it blocked.
name: fallback_behind_a_one_way_link_after_restarts
duration: 8680ms
converge_within: 120s
cluster:
  nodes: 6
  keyspace: {n: 2, r: 2, w: 2, sloppy: true}
  keyspaces: []
  node_settings: []
  partitions: 8
  request_timeout: 200ms
  gossip_interval: 91ms
  suspect_after: 284ms
  dead_after: 271ms
  reconnect_after: 74ms
  handoff_interval: 210ms
  anti_entropy_interval: 276ms
  read_repair: true
  store: {sync: interval, memtable: 16KiB, log_segment: 16KiB}
network: {connection_timeout: 977ms, link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
  write_latency: {low: 50us}
clients:
  - {name: client_b, count: 1, key_prefix: u}
operations:
  - {at: 8200ms, client: client_b1, node: n6, set: u6}
faults:
  - {at: 2100ms, kind: crash, nodes: n5, for: 3s}
  - {at: 2130ms, kind: disk_snapshot, nodes: n6, for: 10ms}
  - {at: 7200ms, kind: partition, for: 1500ms, groups: ["n4 n6", "n1 n2 n3 n5"], one_way: true}
expect: {activity: off}
reaches:
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
