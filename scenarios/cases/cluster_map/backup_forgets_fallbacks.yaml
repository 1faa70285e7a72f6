# A backup without some members counts only replicas, although fallbacks acknowledge writes too.
# proof: engine/cluster/backup_risk.c
# - for (uint32_t i = 0; writes->has_hints && i < others; i++) {
# + for (uint32_t i = 0; writes->has_hints && writes->has_moved && i < others; i++) {
# scenario: disks/backup_without_members by lost_writes write_order resurrected_deletes
name: backup_forgets_fallbacks
duration: 2600ms
converge_within: 60s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 2, dw: 0}
  partitions: 16
  request_timeout: 200ms
  gossip_interval: 100ms
  anti_entropy_interval: 300ms
  store: {log_segment: 256KiB}
clients:
  - {name: anywhere, count: 1, in_flight: 4096, keys: 200}
  - {name: cut_off, count: 1, in_flight: 4096, keys: 200}
operations:
  - {at: 100ms, client: cut_off1, node: n1, set: k114, size: 100}
  - {at: 2380ms, client: anywhere1, node: n4, set: k114, size: 100}
faults:
  - {at: 100ms, kind: partition, for: 2400ms, groups: ["n1 n4", "n2 n3 n5"]}
  - {at: 2400ms, kind: crash, nodes: "n1 n4", for: 100ms}
  - {at: 2400ms, kind: backup, nodes: n2}
expect: {activity: off, marks: [forward_hedged, restarted, log_tail_rewritten]}
network: {link: {latency: {low: 300us}}}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 2}
  - {figure: hints_stored, at_least: 6}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 2}
