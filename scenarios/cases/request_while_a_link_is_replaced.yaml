# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 1813. It failed by availability: a
# read of f19 through n2, begun at 0.203897 s, failed although a quorum had been within its reach:
# -UNAVAILABLE too few replicas can be reached: too few owners of the key answered the read
name: request_while_a_link_is_replaced
duration: 246459511ns
converge_within: 180s
cluster:
  nodes: 4
  keyspace:
    sloppy: false
    strict: false
    siblings: error
    atomicity: refuse
    n: 3
    r: 3
    w: 3
    dw: 2
    pr: 3
  keyspaces:
    - {name: registers, prefix: "r:", sloppy: false, strict: true, n: 3, r: 2, w: 2, dw: 2}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: all, old_version: 6}
  partitions: 8
  vnodes: 49
  scan: cluster
  request_timeout: 1635ms
  hedge_after: 8ms
  gossip_interval: 400ms
  suspect_after: 930ms
  dead_after: 1788ms
  reconnect_after: 195ms
  handoff_interval: 924ms
  anti_entropy_interval: 1388ms
  restart_after_halt: 2850ms
  read_repair: true
  store:
    sync: interval
    sync_interval: 652ms
    memtable: 64KiB
    cache: 16KiB
    block: 512
    log_segment: 1MiB
    log_allocate: false
    log_spares: 2
    compaction_rate: 1MiB
  limits: {}
  clock: {offset: 334ms, drift_per_million: 207}
network:
  connection_timeout: 1256ms
  link:
    latency: {kind: pareto, low: 1438us, high: 500ms}
    messages:
      - kinds: "write read_reply"
        latency: {kind: pareto, low: 1ms, high: 5s, shape_hundredths: 100}
    bandwidth: 256KiB
    stall: {low: 1ms, high: 1871ms}
    segment: 7346B
    flip: 1/1000
disk:
  sector: 4KiB
  after_sync_error: forgets
  write_latency: {low: 112us}
  read_latency: {low: 7800us}
  sync_latency: {low: 1ms}
clients:
  - {name: client, count: 3}
  - {name: client_b, count: 2}
  - {name: client_c, count: 4, key_prefix: "r:"}
  - {name: client_d, count: 3}
  - {name: client_e, count: 1}
  - {name: flow, count: 5, key_prefix: f}
operations:
  - {at: 71077892ns, client: client2, delete: k13}
  - {at: 184ms, client: client_c1, get: "r:45"}
  - {at: 200ms, client: flow1, read: f19}
faults:
  - {at: 190ms, kind: relink, nodes: n2}
expect: {activity: off}
reaches:
  - {figure: reads, at_least: 1}
seed_offset: 53
# release: 0.3.0+2824ae331c2d
