# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 756. It failed by availability:
# nothing has been wrong for 31.800 s, and requests still fail through n4, a read: -UNAVAILABLE
# too few replicas can be reached
# proof: engine/node/core/quorum.c
# - quorum->centres.reads_own && quorum->pr > quorum->r
# + false
name: local_read_with_pr_beyond_its_centre
duration: 13ms
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 4
  keyspace:
    sloppy: false
    strict: true
    siblings: error
    atomicity: best_effort
    n: 3
    r: 3
    w: 2
    pr: 3
    pw: 2
    dw: 0
  keyspaces:
    - {name: registers, prefix: "r:", sloppy: false, strict: true, n: 3, r: 3, w: 2, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:3", datacentre: east}
  partitions: 8
  placement: balanced
  request_timeout: 361ms
  hedge_after: 15ms
  gossip_interval: 231ms
  suspect_after: 937ms
  dead_after: 528ms
  reconnect_after: 166ms
  handoff_interval: 933ms
  anti_entropy_interval: 3231ms
  read_repair: false
  ask_all: true
  store:
    sync: always
    sync_interval: 248ms
    memtable: 64KiB
    cache: 128KiB
    log_segment: 64KiB
    log_spares: 0
  limits: {repair_rate: 64MiB}
  step_cost: 5us
  work_cost: {entry: 0, kibibyte: 0, socket: 0}
  flow_control: false
  forms_first: false
network:
  connection_timeout: 4167ms
  datacentres:
    - {from: east, to: west, link: {latency: {low: 12ms}}}
  link: {stall: {low: 1ms, high: 631ms}, latency: {low: 300us}}
  host_bandwidth: 0
disk:
  after_sync_error: forgets
  read_latency: {low: 100us}
  sync_latency: {low: 1ms}
  write_latency: {low: 50us}
faults:
  - {at: 10ms, kind: keyspaces, cluster: {keyspace: {n: {east: 3, west: 1}, r: local, w: each}}}
expect: {activity: off}
# release: 0.3.0+2824ae331c2d
