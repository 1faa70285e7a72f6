# Each of the three replicas in the west got its own copy of a backlog of 2 MB. The writes begin
# once the split is noticed, because earlier ones also wait in the blocked connections.
# proof: engine/node/repair/hints/hint_relay.c
# - if (companions->all == 0) return;
# + companions->all = 0; if (companions->all == 0) return;
name: backlog_crosses_to_a_region_once
proves: "hints for the replicas of another data centre cross the distance once"
edition: 2
duration: 20s
cluster:
  nodes: 6
  hedge_after: 120ms
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
  keyspace: {n: {east: 3, west: 3}, r: local, w: local}
  anti_entropy_interval: 0
network: {datacentres: [{from: east, to: west, shared: true, link: {latency: 30ms, bandwidth: 1MB}}]}
clients:
  - {datacentre: east, count: 3, rate: 250, start: 7s, stop: 9s, keys: 100000, value_size: 4KB,
     values: random, mix: {set: 1}}
faults: [{at: 2s, for: 9s, kind: partition, groups: ["datacentre:east", "datacentre:west"]}]
expect:
  figures: [{figure: bytes_between_datacentres, at_least: 2MB, at_most: 3MB}]
