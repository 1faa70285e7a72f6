# The clock of n1 is behind, and it starts twice from the same copy of its disk. The two starts must
# have different incarnations, or no peer tells it that it has lost a write.
name: old_disk_repeats_an_incarnation
duration: 1132300us
converge_within: 294s
seed_offset: 946759
cluster:
  nodes: 4
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
  keyspace: {n: 4, r: 1, w: 4, dw: 0, pr: 0, pw: 0, sloppy: false, strict: false}
  partitions: 2
  vnodes: 4
  request_timeout: 220ms
  gossip_interval: 150ms
  suspect_after: 340ms
  dead_after: 490ms
  reconnect_after: 65ms
  hedge_after: 0
  handoff_interval: 1900ms
  anti_entropy_interval: 220ms
  read_repair: false
  scan: cluster
  restart_after_halt: 160ms
  store: {sync: interval, sync_interval: 40ms, log_segment: 64KiB, cache: 16KiB}
network: {connection_timeout: 51s, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  after_sync_error: forgets
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  read_latency: {low: 100us}
clients:
  - {name: a, count: 1, key_prefix: "lz:"}
  - {name: b, count: 1, key_prefix: "lz:"}
operations:
  - {at: 20ms, client: a1, set: "lz:7"}
  - {at: 1130ms, client: b1, node: n1, put: "lz:7"}
faults:
  - {at: 10ms, kind: clock_step, nodes: "n1 n2", by: -63000000000ms}
  - {at: 10ms, kind: disk_snapshot, nodes: n1, for: 10ms}
  - {at: 1130200us, kind: disk_rollback, nodes: n1, for: 100us}
expect: {sample_every: 48ms, activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: restarts, at_least: 1}
