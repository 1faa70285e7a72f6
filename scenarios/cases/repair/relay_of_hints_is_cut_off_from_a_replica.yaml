# The replicas in the west cannot reach each other, so none can pass a hint on. Without anti-entropy
# only their own hints bring them the writes, and no pass may wait for the others for ever.
# proof: engine/node/repair/handoff.c
# - if (hint_pass_is_running(pass)) hint_relay_on_timer(node, member);
# + if (false) hint_relay_on_timer(node, member);
name: relay_of_hints_is_cut_off_from_a_replica
proves: "a replica gets its hints although the one that should pass them on cannot reach it"
edition: 2
duration: 20s
cluster:
  nodes: 6
  hedge_after: 120ms
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
  keyspace: {n: {east: 3, west: 3}, r: 1, w: local}
  anti_entropy_interval: 0
network: {datacentres: [{from: east, to: west, link: {latency: 30ms}}]}
clients:
  - {name: writer, datacentre: east, rate: 100, start: 4s, stop: 7s, keys: 300, mix: {set: 1}}
  - {name: reader, datacentre: west, count: 3, rate: 200, start: 18s, keys: 300, mix: {get: 1}}
faults:
  - {at: 2s, for: 6s, kind: partition, groups: ["datacentre:east", "datacentre:west"]}
  - {at: 8s, kind: partition, groups: [n4, n5, n6]}
expect:
  marks: [write_relayed]
  figures: [{figure: stale_reads, clients: reader, at_most: 0}]
