# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 730040091. It failed by placement:
# the 1 copies of k0 lie on 1 hosts, and could lie on 3
#
# The bug: An operator is told of a commit before its map is on disk.
# proof: engine/node/shape/shape.c
# - if (shape->is_awaited && may_forget_map(node))
# + if (shape->agreement == NULL && may_forget_map(node))
# scenario: itself
name: agreed_map_not_yet_in_force
duration: 805ms
converge_within: 180s
cluster:
  nodes: 3
  keyspace: {n: 1, r: 1, w: 1, pr: 1, pw: 1, sloppy: false, strict: false, dw: 0}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:3", datacentre: east}
  partitions: 64
  vnodes: 55
  request_timeout: 1887ms
  hedge_after: 0
  gossip_interval: 182ms
  suspect_after: 1605ms
  dead_after: 1370ms
  reconnect_after: 321ms
  handoff_interval: 379ms
  anti_entropy_interval: 3452ms
  read_repair: true
  store:
    sync: interval
    sync_interval: 991ms
    memtable: 64KiB
    cache: 16KiB
    block: 512
    table: 8KiB
    log_segment: 16KiB
    log_allocate: false
    log_spares: 4
    compaction_rate: 1MiB
    compression: none
  limits: {}
  clock: {offset: 3883ms, drift_per_million: -17}
network:
  connection_timeout: 3050ms
  link: {latency: {low: 40ms}, stall: {low: 1ms, high: 140ms}, flip: 1/10000}
disk:
  read_latency: {low: 50us, high: 19ms}
  sync_latency: {low: 500us, high: 15ms}
  after_sync_error: shows
  unsynced: lost
clients:
  - {name: client_b, count: 1}
operations:
  - {at: 790ms, client: client_b1, set: k0}
faults:
  - at: 100ms
    kind: keyspaces
    cluster: {keyspace: {n: 4, r: 1, w: 4, sloppy: true, strict: false}}
  - {at: 600ms, kind: stop, nodes: "n1 n2", for: 200ms}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
seed_offset: 4
