# A partition that is too short to be noticed takes most of a request's time, so the request may
# fail.
# proof: harness/judge/oracles/reachable_quorum.c
# - uptime->fault_at != 0 &&
# + false &&
name: drain_follows_a_brief_partition
duration: 1360ms
converge_within: 187800ms
seed_offset: 599419
cluster:
  nodes: 4
  keyspace: {linearizable: true, n: 4, atomicity: best_effort}
  partitions: 1
  vnodes: 4
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 88ms
  suspect_after: 250ms
  dead_after: 200ms
  hedge_after: 0
  handoff_interval: 110ms
  anti_entropy_interval: 130ms
  read_repair: true
  restart_after_halt: 98ms
  store:
    sync: interval
    sync_interval: 21ms
    log_segment: 16KiB
    memtable: 2KiB
    table: 16KiB
    block: 256
    cache: 16KiB
  reconnect_after: 15ms
  auto_commit_after: 130ms
  limits: {inline_value: 64}
network: {connection_timeout: 1100ms, link: {latency: {low: 11ms}}}
disk:
  unsynced: lost
  sector: 4KiB
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  write_latency: {low: 50us}
clients:
  - {name: b, count: 2, key_prefix: "zn:"}
operations:
  - {at: 1050ms, client: b2, node: n1, set: "zn:0"}
  - {at: 1075ms, client: b1, node: n3, get: "zn:0"}
faults:
  - {at: 1100ms, kind: partition, for: 170ms, groups: [n3, n1]}
  - {at: 1300ms, kind: stop, nodes: n1, for: 100ms}
expect: {progress_suffices: true, activity: off}
