# A cluster that an old program has founded refuses writes of linearizable keys, and need not
# serve them before its version is raised.
# proof: harness/judge/oracles/reachable_quorum.c
# - !may_lack_version(need) &&
# proof: harness/run/run_converge.c
# - if (needs_newer_version(run, key))
# + if (false)
name: consensus_before_its_version
edition: 2
duration: 100ms
converge_within: 190200ms
seed_offset: 105879
cluster:
  nodes: 3
  keyspace: {linearizable: true, n: 3, atomicity: best_effort}
  partitions: 16
  vnodes: 4
  request_timeout: 200ms
  gossip_interval: 86ms
  suspect_after: 650ms
  dead_after: 2500ms
  reconnect_after: 23ms
  hedge_after: 2100us
  handoff_interval: 160ms
  anti_entropy_interval: 170ms
  read_repair: false
  scan: cluster
  dbsize: cluster
  restart_after_halt: 120ms
  store: {sync: always, sync_interval: 35ms, log_segment: 64KiB}
  limits: {repair_rate: 1MiB}
  tcp_keepalive: 20m
  node_settings:
    - {nodes: n1, old_program: true, old_version: 7}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network: {connection_timeout: 4900ms, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
expect: {activity: off}
