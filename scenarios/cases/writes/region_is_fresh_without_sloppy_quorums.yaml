# With sloppy: false nobody kept hints, so the far side of a split was stale until anti-entropy.
# proof: engine/node/coordinator/write_round.c
# - keeps_own_hints(node, quorum->keyspace) && i
# + keeps_own_hints(node, quorum->keyspace) && quorum->keyspace->config.sloppy && i
name: region_is_fresh_without_sloppy_quorums
proves: "a replica keeps hints for the replicas that miss its write, also without sloppy quorums"
edition: 2
duration: 12s
cluster:
  nodes: 6
  hedge_after: 120ms
  node_settings: [{nodes: n1..n3, datacentre: east}, {nodes: n4..n6, datacentre: west}]
  keyspace: {n: {east: 3, west: 3}, r: local, w: local, sloppy: false}
network: {datacentres: [{from: east, to: west, link: {latency: 30ms}}]}
clients:
  - {name: writer, datacentre: east, rate: 50, keys: 100, stop: 7s, mix: {set: 1}}
  - {name: reader, datacentre: west, rate: 100, keys: 100, start: 11s, mix: {get: 1}}
faults: [{at: 2s, for: 6s, kind: partition, groups: ["datacentre:east", "datacentre:west"]}]
expect:
  marks: [coordinator_keeps_hint]
  figures: [{figure: stale_reads, clients: reader, at_most: 0}]
