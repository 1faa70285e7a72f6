# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 45650. It failed by availability: a
# write of k2 through n1, begun at 3.490600 s, failed although nothing had been wrong for 3.441 s:
# -UNAVAILABLE nothing was written, too few replicas can be reached
name: dial_from_before_a_greeting
duration: 3496ms
converge_within: 180s
cluster:
  clock_bound: 0
  nodes: 2
  keyspace: {n: 1, r: 1, w: 1, dw: 1, pw: 1, sloppy: true, strict: false}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "random:2", rack: r1}
  partitions: 64
  vnodes: 59
  request_timeout: 350ms
  gossip_interval: 372ms
  suspect_after: 1162ms
  dead_after: 2308ms
  reconnect_after: 496ms
  handoff_interval: 824ms
  anti_entropy_interval: 3258ms
  read_repair: true
  store:
    sync: interval
    sync_interval: 407ms
    block: 512
    table: 8KiB
    log_segment: 1MiB
    log_spares: 1
    filter_bits_per_key: 11
    compression: zstd
  limits: {}
network:
  connection_timeout: 2655ms
  link: {stall: {low: 1ms, high: 1237ms}, latency: {low: 300us}}
disk:
  sector: 4KiB
  after_sync_error: forgets
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 3490ms, client: client1, remove: k2}
faults:
  - {at: 15ms, kind: settings, nodes: "n1 n2", for: 7ms, how: power, cluster: {}}
  - at: 100ms
    kind: keyspaces
    cluster: {keyspace: {n: 3, r: 3, w: 1, sloppy: false, strict: true}}
  - at: 10ms
    kind: disk
    nodes: n2
    for: 40ms
    disk: {write_latency: {low: 1ms, high: 200ms}, sync_latency: {low: 1ms, high: 900ms}}
  - {at: 30ms, kind: crash, nodes: n2, for: 10ms, how: power}
expect: {activity: measured}
reaches:
  - {figure: restarts, at_least: 1}
