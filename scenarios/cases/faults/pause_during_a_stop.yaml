# A node was suspended after it was told to stop, and the oracle then took it for well while it
# drained.
# proof: harness/faults/injector_uptime.c
# - || injector->nodes[node].was_told_to_stop
# + || injector->stop_asked[node].nanoseconds != INSTANT_NEVER.nanoseconds
# proof: harness/judge/oracles/reachable_quorum.c
# - uptime->fault_at != 0 &&
# + false &&
name: pause_during_a_stop
duration: 47ms
converge_within: 408s
seed_offset: 578630
cluster:
  nodes: 2
  keyspace:
    n: 2
    r: 2
    w: 1
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: false
    atomicity: best_effort
    siblings: winner
  partitions: 2
  vnodes: 1
  placement: balanced
  request_timeout: 380ms
  gossip_interval: 190ms
  suspect_after: 440ms
  dead_after: 710ms
  hedge_after: 0
  handoff_interval: 2700ms
  anti_entropy_interval: 3800ms
  read_repair: false
  restart_after_halt: 1200ms
  store: {sync: never, sync_interval: 33ms, log_segment: 64KiB, table: 32KiB}
  node_settings:
    - {nodes: n1, old_program: true}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 670ms, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  unsynced: lost
  write_latency: {low: 6800us}
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
clients:
  - {name: b, count: 1, key_prefix: "xk:"}
operations:
  - {at: 35ms, client: b1, incr: "xk:0"}
faults:
  - {at: 36ms, kind: upgrade, nodes: n2, for: 1ms}
  - {at: 36ms, kind: suspend, nodes: n2, for: 1ms}
  - {at: 40ms, kind: audit}
expect: {sample_every: 25ms, activity: off}
