# Of two keyspaces that name data centres, the one with fewer copies has them in the wrong ones.
#
# Made by dunlin-sim shrink from scenarios/drawn/drawn_datacentres.yaml, seed 27. It failed by
# placement: data centre west has 0 copies of k1, and is to have 1
# proof: engine/placement/spread.c
# - for (uint32_t total = 1; total <= CENTRE_REPLICAS_MAX; total++) {
# + for (uint32_t total = CENTRE_REPLICAS_MAX; total > 0; total--) {
# unit test: spread_test
name: centres_longest_list_first
duration: 105ms
converge_within: 180s
cluster:
  checks_strict: false
  nodes: 7
  keyspace: {n: {east: 1, west: 4}, r: 2, w: all, sloppy: false, strict: true, dw: 0}
  keyspaces:
    - {prefix: k1, n: {west: 1}, dw: 0}
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: n2..n4, datacentre: east}
    - {nodes: "random:2", rack: r1}
  partitions: 64
  request_timeout: 948ms
  hedge_after: 35ms
  gossip_interval: 489ms
  suspect_after: 1489ms
  dead_after: 2695ms
  handoff_interval: 998ms
  anti_entropy_interval: 1084ms
  read_repair: false
  store: {sync: always}
network: {connection_timeout: 662ms, datacentres: [], link: {latency: {low: 300us}}}
clients:
  - {name: client_b, count: 1}
operations:
  - {at: 101ms, client: client_b1, set: k1}
expect: {activity: measured}
disk:
  read_latency: {low: 100us}
  write_latency: {low: 50us}
  sync_latency: {low: 20ms}
  unsynced: lost
reaches:
  - {figure: writes, at_least: 1}
