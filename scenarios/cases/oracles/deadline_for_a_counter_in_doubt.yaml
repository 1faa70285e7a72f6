# A value expires, an increment in doubt founds a counter, and PEXPIRE gives that a deadline. The
# search for an order tried the PEXPIRE only on the old value.
# proof: harness/judge/oracles/command_model.c
# - command->effect == KEEPS_VALUE && command->deadline_effect != KEEPS_DEADLINE
# + false
name: deadline_for_a_counter_in_doubt
duration: 997ms
converge_within: 636s
seed_offset: 216951
spelling: sets
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 1
  placement: ring
  request_timeout: 200ms
  gossip_interval: 82ms
  suspect_after: 240ms
  dead_after: 290ms
  reconnect_after: 35ms
  hedge_after: 3900us
  handoff_interval: 670ms
  anti_entropy_interval: 7600ms
  read_repair: false
  restart_after_halt: 100ms
  store:
    sync: never
    sync_interval: 560ms
    log_segment: 64KiB
    cache: 256
    compaction_rate: 64KiB
    memtable: 1024
    table: 16KiB
    block: 128
    compression: none
  node_settings:
    - {nodes: n1, clock: {offset: -100ms}}
  auto_commit_after: 210ms
  founders: 3
network: {connection_timeout: 2200ms, link: {latency: {low: 9800us}}}
disk: {read_latency: {low: 100us}, write_latency: {low: 50us}, sync_latency: {low: 1ms}}
clients:
  - {name: a, count: 1, key_prefix: "dw:"}
  - {name: b, count: 1, timeout: 51ms, key_prefix: "dw:"}
operations:
  - {at: 200ms, client: a1, cas: "dw:3", ttl: 490ms}
  - {at: 800ms, client: b1, incr: "dw:3"}
  - {at: 800ms, client: a1, node: n2, expire: "dw:3"}
  - {at: 996ms, client: a1, cas: "dw:3"}
expect: {activity: off, marks: [proposal_shared, expiry_waits_for_clock, update_runs_calls]}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
