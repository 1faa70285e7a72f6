# A decrement from before the upgrade counts as in doubt, and lapses with the next write. A GETEX
# then lets the key expire, so SET NX may succeed. The lapse must not use up that GETEX.
# proof: harness/judge/oracles/command_model.c
# - if (!has_kind(command)) return;
# +
name: increment_lapses_before_a_deadline
duration: 535600us
converge_within: 231600ms
seed_offset: 797293
spelling: sorted_sets
cluster:
  forms_first: false
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 1
  placement: balanced
  request_timeout: 100ms
  gossip_interval: 106ms
  suspect_after: 300ms
  dead_after: 700ms
  reconnect_after: 28ms
  hedge_after: 0
  handoff_interval: 860ms
  anti_entropy_interval: 500ms
  read_repair: false
  restart_after_halt: 200ms
  patient_operator: true
  store:
    sync: interval
    sync_interval: 1180ms
    log_segment: 16KiB
    memtable: 256
    table: 512
    block: 32
    cache: 0
    compression: none
  auto_commit_after: 340ms
  limits: {inline_value: 64}
  node_settings:
    - {nodes: n1, old_program: true}
network: {connection_timeout: 2200ms, link: {latency: {low: 68us}}}
disk:
  after_sync_error: forgets
  write_latency: {low: 17600ns}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: a, count: 1, key_prefix: "oj:"}
  - {name: b, count: 1, key_prefix: "oj:"}
operations:
  - {at: 100ms, client: a1, decr: "oj:30"}
  - {at: 267ms, client: a1, cas: "oj:30"}
  - {at: 300ms, client: b1, getex: "oj:30", ttl: 124ms}
  - {at: 500ms, client: a1, cas: "oj:30"}
faults:
  - {at: 1ms, kind: upgrade, nodes: "n1 n3 n2", for: 16ms}
  - {at: 1ms, kind: disk_snapshot, nodes: n3, for: 16ms}
  - {at: 1400us, kind: disk_rollback, nodes: n3, for: 6100us}
expect:
  within_fault_model: true
  progress_suffices: true
  activity: off
  marks: [databases_counted, write_waits_for_store, recount_begun]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
