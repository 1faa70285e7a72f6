# All members are restored and one is cut off, so the others stay unconfirmed and refuse a hint. It
# is offered again in each interval, which is no repeated work.
# proof: harness/judge/claims/repeated_work.c
# - && receiver->informed_since != UINT64_MAX
name: hint_for_an_unconfirmed_node
duration: 12010ms
converge_within: 195s
seed_offset: 831099
cluster:
  nodes: 6
  node_settings:
    - {nodes: all, rack: r1}
    - {nodes: n2, rack: r2}
    - {nodes: "n1 n3"}
    - {nodes: n6, clock: {offset: 25h}}
    - {nodes: n2, clock: {offset: -2m}}
    - {nodes: all, old_program: true}
  keyspace:
    n: 3
    r: 3
    w: 2
    dw: 1
    pr: 1
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 4
  vnodes: 16
  placement: balanced
  request_timeout: 200ms
  gossip_interval: 86ms
  suspect_after: 200ms
  dead_after: 200ms
  hedge_after: 6800us
  handoff_interval: 90ms
  anti_entropy_interval: 250ms
  read_repair: false
  restart_after_halt: 1400ms
  store: {sync: always, sync_interval: 290ms, log_segment: 16KiB, block: 1KiB}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
  limits: {repair_rate: 64MiB}
network: {connection_timeout: 730ms, link: {latency: {low: 300us}}, host_bandwidth: 0}
disk:
  after_sync_error: forgets
  read_latency: {low: 1600us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: flow, count: 1, key_prefix: "gc:f", context: none}
operations:
  - {at: 100ms, client: flow1, put: "gc:f79"}
faults:
  - {at: 10ms, kind: checkpoint, nodes: "n1 n2 n3 n4 n5 n6"}
  - {at: 100ms, kind: partition, for: 9900ms, groups: ["n1 n2 n3 n4 n5", n6]}
  - {at: 80ms, kind: restore, nodes: "n1 n2 n3 n4 n5 n6", for: 10ms}
  - {at: 100ms, kind: audit}
  - {at: 110ms, kind: lose, nodes: n5}
  - {at: 100ms, kind: partition, for: 11900ms, groups: [n6, "n1 n2 n3 n4 n5"]}
expect:
  sample_every: 50ms
  activity: off
  marks: [session_repaired, next_phase_proposed, voter_outlived]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: hints_stored, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
