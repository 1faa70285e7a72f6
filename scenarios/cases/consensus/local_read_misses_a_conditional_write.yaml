# The only replica in the east is down, and the west is a majority for an HSET that a client sends
# in the east. The write must be refused: the replica returns during a split, and reads without it.
# proof: engine/node/coordinator/proposal_ordinary.c
# - if (writes_locally(proposal)) add_centres_of(
# + if (false) add_centres_of(
name: local_read_misses_a_conditional_write
duration: 16s
spelling: hashes
cluster:
  nodes: 4
  partitions: 1
  node_settings: [{nodes: all, datacentre: west}, {nodes: n1 n3, datacentre: east}]
  keyspace: {n: {east: 1, west: 2}, r: local, w: local, sloppy: false}
network: {datacentres: [{from: east, to: west, link: {latency: {low: 20ms}}}]}
clients:
  - {name: writer, nodes: n1, rate: 5, keys: 1, mix: {set: 1}, start: 1s, stop: 8s}
  - {name: reader, nodes: n1, rate: 5, keys: 1, mix: {get: 1}, start: 11s}
faults:
  - {at: 3s, for: 7s, kind: crash, how: kill, nodes: n3}
  - {at: 9s, for: 6s, kind: partition, groups: [n2 n4, rest]}
