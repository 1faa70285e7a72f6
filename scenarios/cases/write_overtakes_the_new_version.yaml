# A write with a latency of its own overtook the announcement of the cluster's version, which no
# real link allows. Its receiver then stored a counter in a directory without the mark.
#
# Made by dunlin-sim explore. It failed by versions: n3 stores a deadline or a counter before the
# cluster's version was raised
name: write_overtakes_the_new_version
duration: 87ms
converge_within: 4m
seed_offset: 162570
cluster:
  clock_bound: 0
  nodes: 5
  node_settings:
    - {nodes: all, datacentre: west}
    - {nodes: "n1 n3", datacentre: east}
  keyspace: {n: 2, r: 1, w: 2, dw: 0, pr: 0, pw: 2, sloppy: true, strict: true}
  partitions: 4
  vnodes: 4
  request_timeout: 760ms
  gossip_interval: 120ms
  suspect_after: 2700ms
  dead_after: 500ms
  reconnect_after: 34ms
  handoff_interval: 630ms
  anti_entropy_interval: 1s
  read_repair: false
  restart_after_halt: 200ms
  store: {sync: interval, sync_interval: 36ms, log_segment: 64KiB, table: 32KiB, block: 512}
network:
  datacentres:
    - {from: east, to: west, link: {latency: {low: 39ms}}}
  connection_timeout: 4400ms
  link:
    latency: {low: 11ms}
    messages:
      - {kinds: write, latency: {kind: exponential, mean: 3600us}}
disk: {sync_latency: {low: 500us, high: 8700us}, unsynced: lost}
clients:
  - {name: b, count: 1, key_prefix: "kv:"}
operations:
  - {at: 70ms, client: b1, node: n5, incr: "kv:18"}
faults:
  - {at: 54ms, kind: crash, nodes: n1, for: 14ms, how: power}
expect: {activity: off}
reaches:
  - {figure: writes, at_least: 1}
  - {figure: restarts, at_least: 1}
