# n7 joins, but an administrator still asks for a change when the run ends. The last inspection
# must ask the present replicas of the key, and not those that the founders' map named.
# proof: harness/run/run_converge.c
# - run->map_is_changing && run_any_member(run) != NULL
# + false
name: last_inspection_after_a_move
duration: 4991ms
converge_within: 1s
seed_offset: 949257
cluster:
  checks_strict: false
  nodes: 7
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
    - {nodes: n2, clock: {offset: 500ms}}
  keyspace:
    n: {east: 2, west: 2}
    r: local
    w: each
    dw: 1
    pr: 0
    pw: 0
    sloppy: false
    strict: true
  partitions: 16
  vnodes: 4
  request_timeout: 310ms
  gossip_interval: 110ms
  suspect_after: 270ms
  dead_after: 580ms
  reconnect_after: 530ms
  hedge_after: 2400us
  handoff_interval: 190ms
  anti_entropy_interval: 0
  read_repair: false
  restart_after_halt: 1200ms
  store:
    sync: always
    sync_interval: 810ms
    log_segment: 16KiB
    memtable: 4096
    cache: 4096
    block: 4096
    compression: none
  limits: {repair_rate: 1MiB}
  founders: 6
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 2300us}}}
  connection_timeout: 19s
  link: {latency: {low: 4800us}}
disk: {unsynced: lost, after_sync_error: forgets, read_latency: {low: 19ms}}
clients:
  - {name: a, count: 6, key_prefix: "jr:", keys: 20, context: fresh}
  - {name: b, count: 6, timeout: 11ms, key_prefix: "jr:", keys: 20, context: last}
  - {name: flow, count: 6, key_prefix: "jr:f", keys: 60}
operations:
  - {at: 4990ms, client: flow4, node: n7, set: "jr:f7", size: 90}
faults:
  - {at: 300ms, kind: plan_leave, nodes: n7, for: 100ms}
  - {at: 400ms, kind: crash, nodes: n6, for: 100ms, how: power}
  - {at: 460ms, kind: arrive, nodes: n7}
  - {at: 500ms, kind: audit}
  - {at: 514ms, kind: crash, nodes: n4, for: 2ms, how: power}
expect:
  convergence: off
  activity: off
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
