# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 710067516. It failed by
# availability: a read of k{a}0 through n1, begun at 1.820000 s, failed although enough owners had
# been there for 1.666 s: -UNAVAILABLE too few replicas can be reached
name: owner_that_only_coordinates
duration: 1780ms
converge_within: 180s
cluster:
  nodes: 5
  keyspace: {n: 3, r: 2, w: 1, pr: 0, pw: 1, sloppy: false, strict: false, siblings: winner}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:2", rack: r2}
    - {nodes: random, only_coordinates: true}
  partitions: 8
  request_timeout: 389ms
  hedge_after: 0
  gossip_interval: 184ms
  suspect_after: 286ms
  dead_after: 1470ms
  reconnect_after: 364ms
  handoff_interval: 222ms
  anti_entropy_interval: 1649ms
  restart_after_halt: 485ms
  read_repair: false
  store:
    sync: never
    sync_interval: 139ms
    cache: 16KiB
    block: 1KiB
    table: 8KiB
    log_segment: 16KiB
    log_allocate: false
    log_spares: 4
    filter_bits_per_key: 14
  limits: {}
network: {connection_timeout: 1362ms, link: {latency: {low: 25ms}, stall: {low: 1ms, high: 1007ms}}}
disk:
  sector: 4KiB
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: client, count: 1, key_prefix: "k{a}"}
operations:
  - {at: 1770ms, client: client1, merge: "k{a}0"}
faults:
  - {at: 100ms, kind: stop, nodes: n4, for: 1800ms}
expect: {activity: measured}
reaches:
  - {figure: flushes, at_least: 1}
  - {figure: restarts, at_least: 1}
