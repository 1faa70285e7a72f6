# Both tables of a flush fail to sync. If that counted as two attempts, the pauses would grow
# fourfold, and the node would wait long after its disk works again.
# proof: engine/store/live/trouble.c
# - if (trouble->failures == 0 || !trouble_waits(troubles, kind)) {
# + if (true) {
name: flush_backs_off_too_fast
duration: 1501ms
converge_within: 120s
seed_offset: 141707
cluster:
  nodes: 1
  keyspace: {linearizable: true}
  partitions: 8
  request_timeout: 250ms
  gossip_interval: 100ms
  suspect_after: 300ms
  dead_after: 300ms
  anti_entropy_interval: 379ms
  restart_after_halt: 200ms
  store: {sync: always, memtable: 4KiB, cache: 16KiB, block: 4KiB, log_segment: 16KiB}
clients:
  - {name: client, count: 1}
operations:
  - {at: 4ms, client: client1, remove: k2}
  - {at: 10ms, client: client1, set: k2, size: 1956}
  - {at: 1500ms, client: client1, get: k2}
faults:
  - {at: 10ms, kind: disk, nodes: n1, for: 520ms, disk: {sync_error: "100%"}}
expect: {activity: off, marks: [proposal_in_doubt, log_write_failed]}
disk: {sync_latency: {low: 1ms}, read_latency: {low: 100us}, write_latency: {low: 50us}}
network: {link: {latency: {low: 300us}}}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: disk_errors, at_least: 1}
