# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 500030952. It failed by a check of
# the engine: check failed: host->instance == NULL (sim/simulated_host.c:52)
# proof: harness/faults/injector.c
# - injector->meant_down[node] || world_host_is_up(injector->world, node)
# + injector->meant_down[node]
# unit test: injector_test
name: newcomer_started_twice
duration: 1481ms
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 4
  founders: 1
  keyspace: {n: 2, r: 1, w: 2, dw: 0, sloppy: true, strict: true, siblings: error}
  keyspaces:
    - {name: other, prefix: "other:", n: 4, r: 2, w: 4, sloppy: true, strict: true, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, clock: {offset: -17083ms, drift_per_million: 661}}
  partitions: 8
  vnodes: 55
  request_timeout: 1603ms
  hedge_after: 0
  gossip_interval: 499ms
  suspect_after: 1154ms
  dead_after: 459ms
  reconnect_after: 333ms
  handoff_interval: 419ms
  anti_entropy_interval: 1611ms
  read_repair: true
  ask_all: true
  store:
    sync: interval
    sync_interval: 113ms
    memtable: 16KiB
    cache: 16KiB
    block: 1KiB
    log_segment: 64KiB
    log_spares: 4
    compaction_rate: 1MiB
    compression: none
  limits: {}
network:
  connection_timeout: 1789ms
  link: {stall: {low: 1ms, high: 1899ms}, latency: {low: 300us}}
disk:
  sector: 64
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
clients:
  - {name: client, count: 1}
operations:
  - {at: 1040ms, client: client1, merge: k3}
  - {at: 1080ms, client: client1, set: k3}
faults:
  - {at: 100ms, kind: join, nodes: n4}
  - {at: 1103ms, kind: lose, nodes: "n1 n3"}
expect: {activity: measured}
