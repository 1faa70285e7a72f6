# A busy owner measured the time that an update had left against its own request_timeout. That was
# longer than the sender's, so it refused updates that had just begun.
# proof: engine/node/coordinator/admission/admission.c
# - request_halfway(request)) && own[LANE_UPDATE].held >= LANE_FIRST / 2
# + request->began) && own[LANE_UPDATE].held > LANE_FIRST / 4
name: owner_has_a_longer_timeout
duration: 1337ms
converge_within: 228s
seed_offset: 499780
cluster:
  forms_first: false
  nodes: 4
  keyspace:
    linearizable: false
    n: 2
    r: 2
    w: 2
    dw: 0
    pr: 0
    pw: 0
    sloppy: true
    strict: false
    atomicity: best_effort
  partitions: 8
  vnodes: 16
  placement: ring
  request_timeout: 400ms
  gossip_interval: 164ms
  suspect_after: 580ms
  dead_after: 520ms
  reconnect_after: 32ms
  hedge_after: 138ms
  handoff_interval: 700ms
  anti_entropy_interval: 800ms
  read_repair: true
  ask_all: true
  restart_after_halt: 360ms
  store: {sync: never, sync_interval: 164ms, log_segment: 64KiB}
  limits: {row_cache: 0}
  node_settings:
    - {nodes: n3, step_cost: {low: 10us, high: 3600us}}
network: {connection_timeout: 1580ms, link: {latency: {low: 19200us}}}
disk: {read_latency: {low: 100us}, sync_latency: {low: 240us}, write_latency: {low: 50us}}
clients:
  - {name: a, count: 1, in_flight: 1024, key_prefix: "gg:"}
  - {name: b, count: 1, key_prefix: "gg:"}
operations:
  - {at: 400ms, client: b1, keepttl: "gg:1"}
  - {at: 1333ms, client: a1, getset: "gg:1"}
  - {at: 1333ms, client: a1, getset: "gg:1"}
  - {at: 1333ms, client: a1, getset: "gg:0"}
  - {at: 1335ms, client: a1, getset: "gg:1"}
faults:
  - {at: 10ms, kind: settings, nodes: n2, for: 10ms, how: power, cluster: {request_timeout: 3s}}
  - {at: 170ms, kind: reweigh, nodes: n1}
  - {at: 430ms, kind: partition, for: 540ms, groups: ["n3 n2", "n1 n4"]}
expect:
  sample_every: 126ms
  activity: off
  marks: [session_stopped, sender_has_older_map, update_replanned]
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
