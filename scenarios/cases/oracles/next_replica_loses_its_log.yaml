# n3 loses its log while a linearizable key moves to it. A write may fail just after n3 is back.
# proof: harness/judge/oracles/reachable_quorum.c
# - uptime->fault_at != 0 &&
# + false &&
name: next_replica_loses_its_log
duration: 1383ms
converge_within: 201s
seed_offset: 504178
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 2}
  partitions: 1
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 79ms
  suspect_after: 220ms
  dead_after: 210ms
  hedge_after: 0
  handoff_interval: 310ms
  anti_entropy_interval: 350ms
  read_repair: true
  restart_after_halt: 280ms
  store: {sync: interval, sync_interval: 110ms, log_segment: 16KiB, table: 32KiB, block: 512}
  limits: {row_cache: 100, inline_value: 64}
  reconnect_after: 33ms
network: {connection_timeout: 710ms, link: {latency: {low: 300us}}}
disk:
  unsynced: lost
  sector: 64
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, key_prefix: "ow:"}
operations:
  - {at: 1380ms, client: a1, remove: "ow:0"}
faults:
  - {at: 1200ms, kind: leave, nodes: "n1 n2"}
  - {at: 1350ms, kind: log_missing, nodes: n3, for: 10ms}
expect:
  sample_every: 41ms
  activity: off
  marks: [flush_installed, flush_installing, merge_job_begun]
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
