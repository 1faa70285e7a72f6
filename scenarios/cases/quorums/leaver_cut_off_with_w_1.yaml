# Made by dunlin-sim shrink from scenarios/anything.yaml, seed 16226. It failed by
# lost_concurrency: write #2 to k2 (acknowledged at 2.405801 s) is gone, and #1, whose writer had
# not seen it, is there alone
# proof: case map_deaf_leaver_ignored
name: leaver_cut_off_with_w_1
duration: 2421ms
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 3
  keyspace: {n: 2, r: 1, w: 1, dw: 1, sloppy: false, strict: true}
  keyspaces: []
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: random, clock: {offset: -1ms, drift_per_million: -1716}}
  partitions: 64
  vnodes: 38
  request_timeout: 160ms
  hedge_after: 16ms
  gossip_interval: 158ms
  suspect_after: 1181ms
  dead_after: 546ms
  reconnect_after: 176ms
  handoff_interval: 949ms
  anti_entropy_interval: 1101ms
  read_repair: true
  ask_all: true
  store:
    sync: interval
    sync_interval: 250ms
    memtable: 8KiB
    cache: 16KiB
    block: 1KiB
    table: 32KiB
    log_segment: 16KiB
    log_allocate: false
    log_spares: 2
    filter_bits_per_key: 9
    compression: none
  limits: {hints: 64KiB}
network:
  connection_timeout: 1866ms
  link: {stall: {low: 1ms, high: 1793ms}, segment: 2177B, latency: {low: 300us}}
disk:
  after_sync_error: shows
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 1ms}
clients:
  - {name: client_b, count: 1}
operations:
  - {at: 2400ms, client: client_b1, put: k2}
  - {at: 2400ms, client: client_b1, node: n3, set: k2}
faults:
  - {at: 100ms, kind: partition, for: 2400ms, groups: [n3, "n1 n2"]}
  - {at: 1800ms, kind: leave, nodes: n3}
expect: {activity: measured}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: reads, at_least: 1}
  - {figure: flushes, at_least: 1}
seed_offset: 1
