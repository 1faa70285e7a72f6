# PERSIST changes a linearizable key while a flush runs. The key stays, as the manual says.
# proof: harness/judge/oracles/oracle_walks.c
# - truth_consensus_has_begun(history, key) &&
# + false &&
name: flush_spares_a_new_deadline
duration: 1080ms
converge_within: 190800ms
seed_offset: 391495
cluster:
  forms_first: false
  nodes: 5
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 1
  vnodes: 16
  placement: ring
  request_timeout: 200ms
  gossip_interval: 75ms
  suspect_after: 260ms
  dead_after: 200ms
  reconnect_after: 10ms
  hedge_after: 51ms
  handoff_interval: 110ms
  anti_entropy_interval: 180ms
  read_repair: true
  restart_after_halt: 78ms
  store:
    sync: always
    sync_interval: 590ms
    log_segment: 16KiB
    memtable: 2048
    cache: 2048
    block: 2048
    compression: none
  clock: {offset: 1s, drift_per_million: 500}
  auto_commit_after: 210ms
  fixed_limits: {block_waiters: 4}
  node_settings:
    - {nodes: n1, old_program: true}
network: {connection_timeout: 500ms, link: {latency: {low: 200us, high: 22ms}}}
disk:
  write_latency: {low: 1200us}
  after_sync_error: shows
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: a, count: 7, key_prefix: "ns:", keys: 200, context: fresh}
  - {name: b, count: 7, key_prefix: "ns:", keys: 200, context: fresh}
  - {name: eraser, count: 3, key_prefix: eraser, keys: 30}
  - {name: guided, count: 3, key_prefix: guided, keys: 8}
operations:
  - {at: 400ms, client: b5, node: n2, setnx: "ns:16", size: 800, ttl: 1300ms}
  - {at: 880ms, client: a2, node: n2, flush: "ns:19"}
  - {at: 920ms, client: b1, node: n2, persist: "ns:16"}
  - {at: 1070ms, client: b4, node: n2, get: "ns:16"}
faults:
  - {at: 140ms, kind: upgrade, nodes: "n1 n3 n2 n4 n5", for: 60ms}
  - {at: 200ms, kind: raise_version}
expect:
  availability: off
  activity: off
  marks: [delete_spares_key, session_repaired, change_confirmed]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
