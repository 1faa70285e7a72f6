# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 65395. It failed by availability: a
# write of k0 through n1, begun at 1.710600 s, failed although nothing had been wrong for 1.711 s:
# -INDOUBT the write may or may not have happened: too few replicas acknowledged the write in time
name: centres_relay_is_behind
duration: 1711ms
converge_within: 180s
cluster:
  nodes: 8
  keyspace: {n: 6, r: 2, w: 6, dw: 6, pw: 6, sloppy: false, strict: true, siblings: winner}
  keyspaces:
    - {name: other, prefix: "other:", n: 5, r: 5, w: 3, sloppy: false, strict: false}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:2", datacentre: east}
  partitions: 64
  vnodes: 53
  request_timeout: 313ms
  hedge_after: 0
  gossip_interval: 418ms
  suspect_after: 272ms
  dead_after: 2151ms
  reconnect_after: 168ms
  handoff_interval: 1736ms
  anti_entropy_interval: 2193ms
  restart_after_halt: 2216ms
  read_repair: true
  ask_all: true
  store:
    sync: always
    sync_interval: 154ms
    memtable: 8KiB
    cache: 16KiB
    table: 8KiB
    log_segment: 16KiB
    log_allocate: false
    log_spares: 1
    compression: none
  limits: {}
network:
  connection_timeout: 3202ms
  link: {stall: {low: 1ms, high: 1176ms}, segment: 524B, latency: {low: 300us}}
disk:
  sector: 64
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: client_c, count: 1}
operations:
  - {at: 1710ms, client: client_c1, set: k0}
faults:
  - {at: 1660ms, kind: leave, nodes: n4}
expect: {activity: measured}
reaches:
  - {figure: flushes, at_least: 1}
