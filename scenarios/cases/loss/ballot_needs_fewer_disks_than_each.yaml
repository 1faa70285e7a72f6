# A plain write needs all five replicas here, but a lock only three. So three disks may take it.
# proof: engine/node/replica/loss/loss.c
# - && config->w_place != QUORUM_ANYWHERE
# + && false
name: ballot_needs_fewer_disks_than_each
duration: 4s
cluster:
  nodes: 5
  node_settings:
    - {nodes: n1 n2, datacentre: east}
    - {nodes: n3 n4, datacentre: west}
    - {nodes: n5, datacentre: north}
  keyspace: {n: {east: 2, west: 2, north: 1}, r: local, w: each, sloppy: false}
  partitions: 2
network:
  datacentres:
    - {from: east, to: west, link: {latency: 2ms}}
    - {from: east, to: north, link: {latency: 2ms}}
    - {from: west, to: north, link: {latency: 2ms}}
clients: [{name: a, count: 1}]
operations:
  - {at: 1s, client: a1, node: n1, setnx: k0}
faults:
  - {at: 2s, kind: disk_wipe, nodes: n1 n2 n3, for: 100ms}
expect: {activity: off, marks: [loss_reported]}
