# WATCH was taken at cluster version 8, and its EXEC sent a step that the old program cannot read.
# proof: engine/node/client/commands/command_watch.c
# - !cluster_allows(session->node, PROTOCOL_NOTICES)
# + false
name: consensus_watch_before_its_version
edition: 2
duration: 410ms
converge_within: 1470s
seed_offset: 749149
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 2
  vnodes: 1
  request_timeout: 1s
  gossip_interval: 345ms
  suspect_after: 1s
  dead_after: 2550ms
  hedge_after: 0
  handoff_interval: 21500ms
  anti_entropy_interval: 18s
  read_repair: false
  dbsize: cluster
  restart_after_halt: 250ms
  store: {sync: always, sync_interval: 5s, log_segment: 16KiB, memtable: 2KiB, block: 1KiB}
  log_level: warning
  reconnect_after: 380ms
  node_settings:
    - {nodes: all, old_program: true, old_version: 8}
  founders: 2
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 9s, link: {latency: {low: 49ms}}, host_bandwidth: 0}
disk:
  unsynced: lost
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: a, count: 1, timeout: 750ms, key_prefix: "gw:"}
operations:
  - {at: 400ms, client: a1, watch: "gw:3"}
faults:
  - {at: 400ms, kind: reweigh, nodes: "n1 n2"}
expect:
  sample_every: 330ms
  activity: off
reaches:
  - {figure: flushes, at_least: 1}
