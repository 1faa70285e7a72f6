# A node started empty and then from an old copy of its disk. The oracle still took it for one
# without a write floor.
# proof: harness/judge/claims/decisions_map.c
# - && !truth_was_rolled_back(decisions->history, node)
name: old_disk_after_an_empty_one
duration: 35300us
converge_within: 306s
seed_offset: 245148
cluster:
  nodes: 2
  keyspace: {n: 2, r: 1, w: 1, dw: 0, pr: 0, pw: 0, sloppy: true, strict: false}
  partitions: 8
  vnodes: 4
  placement: ring
  request_timeout: 100ms
  gossip_interval: 58ms
  suspect_after: 620ms
  dead_after: 2800ms
  reconnect_after: 10ms
  hedge_after: 13ms
  handoff_interval: 2100ms
  anti_entropy_interval: 380ms
  read_repair: true
  restart_after_halt: 510ms
  store: {sync: always, sync_interval: 800ms, log_segment: 16KiB}
  node_settings: []
network: {connection_timeout: 27s, link: {latency: {low: 300us}}}
disk:
  unsynced: drawn
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: flow, count: 1, key_prefix: "jk:f"}
operations:
  - {at: 35ms, client: flow1, node: n2, put: "jk:f0"}
faults:
  - {at: 10ms, kind: disk_snapshot, nodes: "n1 n2", for: 10ms}
  - {at: 20ms, kind: link, from: "n1 n2", to: "n1 n2", for: 20ms, link: {latency: {low: 100ms}}}
  - {at: 15ms, kind: disk_wipe, nodes: n2, for: 10ms}
  - {at: 27ms, kind: disk_rollback, nodes: "n1 n2", for: 1ms}
expect: {sample_every: 75ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: restarts, at_least: 1}
