# A strict local read answers while only one of three replicas holds what it shows. The next read
# asks the other two.
# proof: engine/node/coordinator/quorum/quorum_round.c
# - count_in(round, holders, own) + quorum->r >
# + count_in(round, holders, own) + quorum->r >=
name: centres_strict_read_early
seed_offset: 1
duration: 900ms
cluster:
  checks_strict: false
  nodes: 6
  keyspace: {n: {east: 3, west: 1}, r: local, w: local, sloppy: false, strict: true, dw: 0}
  read_repair: false
  node_settings:
    - {nodes: n1..n5, datacentre: east}
    - {nodes: n6, datacentre: west}
  partitions: 64
network: {link: {messages: [{kinds: write, latency: {low: 30ms}}]}}
clients:
  - {name: writer, nodes: n1..n5, keys: 1, start: 700ms, mix: {set: 1}}
  - {name: reader, count: 4, nodes: n1..n5, node: any, keys: 1, start: 700ms, mix: {read: 1}}
